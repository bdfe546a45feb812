/* The descriptors of a program's processes, as far as votesim may look at them, and since when each has been open. */
#ifndef SIM_PROGRAMS_OPEN_DESCRIPTORS_H
#define SIM_PROGRAMS_OPEN_DESCRIPTORS_H

#include <stdint.h>

struct engine;

struct open_descriptors {
	struct open_descriptor *all; /* the caller frees it */
	uint32_t count;
	uint32_t first_count;      /* of the first list */
	int32_t growth;            /* the sum of what each process has opened since it was first listed */
	uint32_t count_of_threads; /* of those: in a process with several threads, and no socket */
};

/* Replaces the list by the present one. A descriptor that is new gets this generation. */
void open_descriptors_update(struct open_descriptors *list, struct engine *engine, uint32_t program,
			     uint32_t generation);
/* How many of the generations below `limit` have a descriptor in the list. */
uint32_t open_descriptors_generations(const struct open_descriptors *list, uint32_t limit);

#endif
