/* Valgrind and sanitizers take five to fifty times as long: there tests try some of their cases, spread over all. */
#ifndef VQ_TESTING_BRIEF_H
#define VQ_TESTING_BRIEF_H

#include <stdint.h>
#include <stdlib.h>

static inline bool is_brief(void)
{
	return getenv("TESTS_BRIEF") != NULL;
}

/* The step from one case to the next: `n` when tests are to be brief, else 1. */
static inline uint32_t one_in(uint32_t n)
{
	return is_brief() ? n : 1;
}

#endif
