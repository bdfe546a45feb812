/*
 * The course of a run is what its cluster has done, as far as a client can tell: the rings, quorum and device votes of each
 * node, step by step. Programs need to run only once for all outcomes with one course.
 */
#ifndef SIM_STAGE_RACES_COURSE_H
#define SIM_STAGE_RACES_COURSE_H

#include "sim/stage/stage.h"
#include "sim/world/race_watcher.h"

struct course {             /* The first three members are digests. */
	uint64_t events;    /* in their order at each node, with their steps */
	uint64_t times;     /* the same, with the time since the step began */
	uint64_t questions; /* of its races */
	/* The last step that excludes lines of programs, and in which knet's links have brought a member. */
	uint32_t excluding_join_plus_one;
};

/* If so, the same marks answer the same races in both runs. Programs shift times without changing anything. */
static inline bool courses_agree(struct course one, struct course other)
{
	return one.events == other.events && one.questions == other.questions;
}

struct course_recorder { /* It is zeroed before its first use. */
	uint32_t node_count;
	struct node_course *nodes; /* owned */
	const struct world *world;
	uint64_t questions, step_ns;
	uint32_t excluding_join_plus_one;
};

/* Call this before the first step. The recorder must not move. */
void course_follow(struct course_recorder *recorder, struct stage *stage);
/* For the `asked` of the run's race watcher. */
void course_add_question(struct course_recorder *recorder, const struct race_question *question);
/* Also resets the recorder. */
struct course course_end(struct course_recorder *recorder);

#endif
