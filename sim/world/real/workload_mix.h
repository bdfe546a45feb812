/* What the seed of the built-in workload selects, the same on all nodes. */
#ifndef SIM_WORLD_REAL_WORKLOAD_MIX_H
#define SIM_WORLD_REAL_WORKLOAD_MIX_H

#include "sim/scenario/workload.h"

enum size_class {
	SIZE_TINY,   /* no room for a header, including 0 */
	SIZE_SMALL,  /* many fit in one frame */
	SIZE_FRAME,  /* around the end of the first or second frame */
	SIZE_FRAMES, /* a few frames */
	SIZE_LARGE,  /* more than one token rotation can carry */
	SIZE_CLASSES
};

/* Chances are in percent. */
struct workload_mix {
	uint32_t size_weights[SIZE_CLASSES];
	uint32_t longest_burst;
	uint32_t huge_cue; /* at this cue two nodes send messages that libcpg fragments; 0: never */
	uint32_t groups;
	uint32_t second_member, slow_reader, zero_copy, scatter, reply_to_change;
	uint32_t churn;        /* of the visitor, at each cue */
	uint32_t caller;       /* that a node runs the client of the other libraries */
	uint32_t uses_library; /* that this client uses a particular one */
};

/* Saved findings name a seed, so its mix must stay the same. */
struct workload_mix workload_mix_of(const struct scenario_workload *settings);

#endif
