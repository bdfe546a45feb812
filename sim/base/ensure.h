/*
 * Assertions that stay on in release: what must be, what must never be, and
 * where either is legal and a reader should know that both were thought of. And
 * memory: who asks for it here gets it, or is left for whoever can do without
 * what was asked for (sim/base/memory.h).
 */
#ifndef SIM_BASE_ENSURE_H
#define SIM_BASE_ENSURE_H

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXIT_INTERNAL 3

/* An internal error: exit status 3, never a verdict about the cluster. */
_Noreturn void ensure_failed(const char *file, int line, const char *what);
/* The same, unless errno says that memory or file descriptors ran out. */
_Noreturn void ensure_not_got(const char *file, int line, const char *what);
/* There is no memory for what was asked. */
_Noreturn void memory_out(void);

#define ALWAYS(condition) ((condition) ? (void)0 : ensure_failed(__FILE__, __LINE__, #condition))
/* For the result of a call that sets errno when it lacks memory or a descriptor, such as asprintf() or pipe(). */
#define ALWAYS_GETS(condition) ((condition) ? (void)0 : ensure_not_got(__FILE__, __LINE__, #condition))
#define NEVER(condition) ((condition) ? ensure_failed(__FILE__, __LINE__, "never: " #condition) : (void)0)
#define MAYBE(condition) ((void)(condition))

/* Zeroed memory, never NULL; free() it. */
static inline void *allocate(size_t count, size_t size)
{
	void *memory = calloc(count ? count : 1, size);

	if (!memory)
		memory_out();
	return memory;
}

static inline char *text_copy(const char *text)
{
	char *copy = strdup(text);

	if (!copy)
		memory_out();
	return copy;
}

/* Another size; what is new is not zeroed. The old memory stays where there is none for it. */
static inline void *reallocate(void *memory, size_t count, size_t size)
{
	memory = reallocarray(memory, count ? count : 1, size);
	if (!memory)
		memory_out();
	return memory;
}

/* Room for one more than `count` things of `size`; what is new is not zeroed. */
static inline void *grown_memory(void *memory, size_t count, uint32_t *room, size_t size)
{
	uint32_t wanted = *room ? 2 * *room : 64;

	if (count < *room)
		return memory;
	memory = reallocate(memory, wanted, size);
	*room = wanted;
	return memory;
}

/* The same for a list that keeps no note of its room: that is the power of two at or above `count`. */
static inline void *doubled(void *memory, size_t count, size_t size)
{
	if (count & (count - 1) || (count == 0 && memory))
		return memory;
	return reallocate(memory, count ? 2 * count : 1, size);
}

#endif
