/* Which sanitizers the calling process has. Their runtimes export these symbols, as libraries and inside an executable. */
#ifndef SIM_MACHINE_PRELOAD_OWN_SANITIZERS_H
#define SIM_MACHINE_PRELOAD_OWN_SANITIZERS_H

#include "sim/machine/preload/report_ring.h"

extern char asan_symbol[] __asm__("__asan_init") __attribute__((weak));
extern char ubsan_symbol[] __asm__("__ubsan_handle_add_overflow") __attribute__((weak));
extern char tsan_symbol[] __asm__("__tsan_init") __attribute__((weak));

/* For the value of ACTION_CONNECTS: a bit for each, in the order of sanitizer_name(). */
static inline uint32_t own_sanitizers(void)
{
	return ((asan_symbol ? 1u : 0u) | (ubsan_symbol ? 2u : 0u) | (tsan_symbol ? 4u : 0u)) << SANITIZERS_SHIFT;
}

#endif
