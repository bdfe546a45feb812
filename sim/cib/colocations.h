/* The colocation constraints of a CIB as pairs of resources, with resource sets expanded as Pacemaker does. */
#ifndef SIM_CIB_COLOCATIONS_H
#define SIM_CIB_COLOCATIONS_H

#include "sim/cib/cib.h"

struct colocated {
	const struct cib_element *resource;
	bool promoted; /* only its promoted instance */
	bool is_plain; /* not an unpromoted role, a template, a part of a clone, or a group that is not colocated itself */
};

struct colocation {
	const struct cib_element *constraint;
	struct colocated dependent, primary; /* the dependent is placed relative to the primary */
	int32_t score;                       /* 0 unless both sides are plain, and nodes are compared by name */
	uint32_t visit;                      /* the last search for a cycle that came here */
};

struct colocations {
	uint32_t count, visit;
	struct colocation *pairs;
};

/* Leaves out the pairs with a tag. */
struct colocations cib_colocations(struct reading *reading, const struct cib *cib);
/* Whether the pair's primary is in turn placed relative to its dependent. Pacemaker then ignores one of the pairs. */
bool colocation_is_cyclic(struct colocations *all, const struct colocation *pair);

#endif
