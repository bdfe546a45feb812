/* glibc's streams write by an internal call. So the functions that can end a line report their output themselves. */
#include <stdarg.h>
#include <stdio.h>
#include <unistd.h>

#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_thread.h"

/* Negative: it has none. fileno() would set errno then. */
static int descriptor_of(const FILE *file)
{
	return file ? file->_fileno : STDOUT_FILENO;
}

/* Defines the function of libc that has this name. */
#define REPORTED(type, name, fd, parameters, ...)                         \
	EXPORT type reported_##name parameters __asm__(#name);            \
	type reported_##name parameters                                   \
	{                                                                 \
		static __typeof__(&reported_##name) real;                 \
		type result;                                              \
                                                                          \
		if (!real)                                                \
			real = (__typeof__(real))dlsym(RTLD_NEXT, #name); \
		result = real(__VA_ARGS__);                               \
		if ((fd) >= 0)                                            \
			report_write(fd);                                 \
		return result;                                            \
	}

#define VARIADIC(name, parameters, call)                      \
	EXPORT int reported_##name parameters __asm__(#name); \
	int reported_##name parameters                        \
	{                                                     \
		va_list list;                                 \
		int result;                                   \
                                                              \
		va_start(list, format);                       \
		result = reported_##call;                     \
		va_end(list);                                 \
		return result;                                \
	}

#define AT_NEWLINE(file) (byte == '\n' ? descriptor_of(file) : -1)

REPORTED(int, puts, descriptor_of(stdout), (const char *text), text)
REPORTED(int, fputs, descriptor_of(file), (const char *text, FILE *file), text, file)
REPORTED(int, fputs_unlocked, descriptor_of(file), (const char *text, FILE *file), text, file)
REPORTED(size_t, fwrite, descriptor_of(file), (const void *bytes, size_t size, size_t count, FILE *file), bytes, size,
	 count, file)
REPORTED(size_t, fwrite_unlocked, descriptor_of(file), (const void *bytes, size_t size, size_t count, FILE *file),
	 bytes, size, count, file)
REPORTED(int, fflush, descriptor_of(file), (FILE * file), file)
REPORTED(int, fflush_unlocked, descriptor_of(file), (FILE * file), file)
REPORTED(int, putchar, AT_NEWLINE(stdout), (int byte), byte)
REPORTED(int, putchar_unlocked, AT_NEWLINE(stdout), (int byte), byte)
REPORTED(int, putc, AT_NEWLINE(file), (int byte, FILE *file), byte, file)
REPORTED(int, putc_unlocked, AT_NEWLINE(file), (int byte, FILE *file), byte, file)
REPORTED(int, fputc, AT_NEWLINE(file), (int byte, FILE *file), byte, file)
REPORTED(int, fputc_unlocked, AT_NEWLINE(file), (int byte, FILE *file), byte, file)
REPORTED(int, __overflow, AT_NEWLINE(file), (FILE * file, int byte), file, byte) /* of an inlined putc_unlocked() */

REPORTED(int, vprintf, descriptor_of(stdout), (const char *format, va_list list), format, list)
REPORTED(int, vfprintf, descriptor_of(file), (FILE * file, const char *format, va_list list), file, format, list)
REPORTED(int, vdprintf, fd, (int fd, const char *format, va_list list), fd, format, list)
VARIADIC(printf, (const char *format, ...), vprintf(format, list))
VARIADIC(fprintf, (FILE * file, const char *format, ...), vfprintf(file, format, list))
VARIADIC(dprintf, (int fd, const char *format, ...), vdprintf(fd, format, list))

/* What _FORTIFY_SOURCE makes of those. */
REPORTED(int, __vprintf_chk, descriptor_of(stdout), (int level, const char *format, va_list list), level, format,
	 list)
REPORTED(int, __vfprintf_chk, descriptor_of(file), (FILE * file, int level, const char *format, va_list list), file,
	 level, format, list)
REPORTED(int, __vdprintf_chk, fd, (int fd, int level, const char *format, va_list list), fd, level, format, list)
VARIADIC(__printf_chk, (int level, const char *format, ...), __vprintf_chk(level, format, list))
VARIADIC(__fprintf_chk, (FILE * file, int level, const char *format, ...), __vfprintf_chk(file, level, format, list))
VARIADIC(__dprintf_chk, (int fd, int level, const char *format, ...), __vdprintf_chk(fd, level, format, list))
