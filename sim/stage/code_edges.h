/* What a run has reached of the code of instrumented programs. A search that learns is guided by it. */
#ifndef SIM_STAGE_CODE_EDGES_H
#define SIM_STAGE_CODE_EDGES_H

#include <stdint.h>

struct code_edge {
	uint32_t feature;     /* a hash of the edge and of the class of its hit count */
	uint32_t steps_begun; /* when it was first reached */
};

struct code_edges {
	struct code_edge *list; /* owned; in the order of the steps */
	uint32_t count;
};

#endif
