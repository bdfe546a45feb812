/*
 * The course of a run is what its cluster has done, as far as a client can tell: the rings, quorum and device votes of each
 * node, step by step. Programs need to run only once for all outcomes with one course.
 */
#ifndef SIM_STAGE_RACES_COURSE_H
#define SIM_STAGE_RACES_COURSE_H

#include "sim/stage/stage.h"
#include "sim/world/race_watcher.h"

struct course {             /* Each member is a digest. */
	uint64_t events;    /* in their order at each node, with their steps */
	uint64_t times;     /* the same, with the time since the step began */
	uint64_t questions; /* of its races */
};

/* If so, the same marks answer the same races in both runs. Programs shift times without changing anything. */
static inline bool courses_agree(struct course one, struct course other)
{
	return one.events == other.events && one.questions == other.questions;
}

struct course_recorder { /* It is zeroed before its first use. */
	uint32_t node_count;
	struct course *nodes; /* owned */
	uint64_t questions, step_ns;
};

/* Call this before the first step. The recorder must not move. */
void course_follow(struct course_recorder *recorder, struct stage *stage);
/* For the `asked` of the run's race watcher. */
void course_add_question(struct course_recorder *recorder, const struct race_question *question);
/* Also resets the recorder. */
struct course course_end(struct course_recorder *recorder);

#endif
