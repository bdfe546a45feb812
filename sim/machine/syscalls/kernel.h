/*
 * Raw system calls and string functions. The library cannot use libc: a system call made from libc's text would be
 * intercepted again.
 */
#ifndef SIM_MACHINE_SYSCALLS_KERNEL_H
#define SIM_MACHINE_SYSCALLS_KERNEL_H

#include <stddef.h>
#include <stdint.h>
#include <sys/syscall.h>
#ifndef __x86_64__
#include <errno.h>
#include <unistd.h>
#endif

/* Older headers lack these. */
#define NUMBER_OF_FCHMODAT2 452
#define NUMBER_OF_SETXATTRAT 463
#define NUMBER_OF_REMOVEXATTRAT 466

static inline long kernel_call(long number, long a, long b, long c, long d, long e, long f)
{
#ifdef __x86_64__
	register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
	long result;

	__asm__ volatile("syscall"
			 : "=a"(result)
			 : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
			 : "rcx", "r11", "memory");
	return result;
#else /* other architectures lack this library, but use common/ */
	const int saved = errno;
	long result = syscall(number, a, b, c, d, e, f);

	if (result == -1)
		result = -errno;
	errno = saved;
	return result;
#endif
}

/* A raw system call, such as K(read, fd, buffer, size). Returns -errno on failure. */
#define K_ALL(name, a, b, c, d, e, f, ...) \
	kernel_call(SYS_##name, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define K(...) K_ALL(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)

/* libc_free_memory.c */
void *memcpy(void *restrict to, const void *restrict from, size_t size);
void *memset(void *to, int byte, size_t size);
int memcmp(const void *a, const void *b, size_t size);
/* common/libc_free_text.c */
size_t text_length(const char *text);
bool text_equals(const char *a, const char *b);
bool text_has_prefix(const char *text, const char *prefix);
/* These truncate at `end`, always terminate the string, and return a pointer to the NUL. */
char *text_append(char *to, const char *end, const char *text);
char *text_append_number(char *to, const char *end, uint64_t number);
uint64_t text_parse_number(const char *text);
/* The descriptor's link in /proc/thread-self. /proc/self has no descriptors once the main thread has exited. */
#define DESCRIPTOR_LINK_SIZE 32u
const char *descriptor_link(long fd, char link[DESCRIPTOR_LINK_SIZE]);
/* Prints the message to stderr and exits with status 126. */
_Noreturn void die(const char *message);

#endif
