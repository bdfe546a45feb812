/* snprintf() and sscanf() for guests. votequorum spends much time in them, on formats that need little of their power. */
#ifndef SIM_WORLD_REAL_CORE_GUEST_TEXT_H
#define SIM_WORLD_REAL_CORE_GUEST_TEXT_H

#include <stdarg.h>
#include <stddef.h>

__attribute__((format(printf, 3, 0))) int guest_vsnprintf(char *to, size_t size, const char *format,
							  va_list arguments);
__attribute__((format(printf, 3, 4))) int guest_snprintf(char *to, size_t size, const char *format, ...);
__attribute__((format(scanf, 2, 3))) int guest_sscanf(const char *text, const char *format, ...);

#endif
