/* libvotesim-time defines functions of libc. Outside a session, each calls the next definition. */
#ifndef SIM_LIBRARY_TIME_INTERPOSED_H
#define SIM_LIBRARY_TIME_INTERPOSED_H

/* With these, libc's headers would define or rename the functions. */
#undef _FORTIFY_SOURCE
#undef _TIME_BITS

#include <dlfcn.h>
#include <stdatomic.h>

#define INTERPOSED __attribute__((visibility("default")))

static inline void *next_definition(void *_Atomic *cache, const char *name)
{
	void *function = atomic_load_explicit(cache, memory_order_relaxed);

	if (!function)
		atomic_store_explicit(cache, function = dlsym(RTLD_NEXT, name), memory_order_relaxed);
	return function;
}

#define NEXT(name)                                                   \
	__extension__({                                              \
		static void *_Atomic cache;                          \
		(__typeof__(&(name)))next_definition(&cache, #name); \
	})

#endif
