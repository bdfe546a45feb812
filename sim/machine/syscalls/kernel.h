/*
 * The kernel, without a C library: what is loaded into programs may call no function that makes a system call, as all
 * calls from outside of its own text come back to it.
 */
#ifndef SIM_MACHINE_SYSCALLS_KERNEL_H
#define SIM_MACHINE_SYSCALLS_KERNEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/syscall.h>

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
#else /* votesim is built there, too, without the library */
	(void)number, (void)a, (void)b, (void)c, (void)d, (void)e, (void)f;
	return -1;
#endif
}

/* K(read, fd, to, size): -errno when it fails. */
#define K_ALL(name, a, b, c, d, e, f, ...) \
	kernel_call(SYS_##name, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define K(...) K_ALL(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)

/* bytes.c: as in a C library. */
void *memcpy(void *restrict to, const void *restrict from, size_t size);
void *memset(void *to, int byte, size_t size);
int memcmp(const void *a, const void *b, size_t size);
/* libc_free_text.c */
size_t text_size(const char *text);
bool text_is(const char *a, const char *b);
bool text_begins(const char *text, const char *begin);
/* Behind what it wrote, which ends with a zero; never beyond end. */
char *text_add(char *to, const char *end, const char *text);
char *text_add_number(char *to, const char *end, uint64_t number);
uint64_t text_number(const char *text);
/* Ends the process with a line on its standard error. */
_Noreturn void die(const char *why);

#endif
