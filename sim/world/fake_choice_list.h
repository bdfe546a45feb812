/*
 * A source of choices for tests that enumerate interleavings by brute force.
 */
#ifndef SIM_WORLD_FAKE_CHOICE_LIST_H
#define SIM_WORLD_FAKE_CHOICE_LIST_H

#include <stdint.h>

#include "sim/world/choice.h"

/* Follows a list, then chooses 0. Records how many alternatives each choice had. */
struct choice_list {
	const uint32_t *taken; /* the list to follow */
	uint32_t taken_count;
	uint32_t asked_count; /* choices so far */
	uint32_t *asked;      /* the alternatives of each choice, up to asked_capacity; may be NULL */
	uint32_t asked_capacity;
};
struct choice choice_from_list(struct choice_list *list);

#endif
