/*
 * The stage: all that one run needs, put together in one place. A world, its source of
 * choice, a judge beside it and whoever looks on. Nobody else makes a world.
 */
#ifndef SIM_STAGE_STAGE_H
#define SIM_STAGE_STAGE_H

#include "sim/judge/check.h"
#include "sim/world/world.h"

struct stage_plan {
	const struct scenario *scenario; /* outlives the stage */
	struct choice choice;
	uint64_t seed;
	check_report *report; /* is told verdicts, with ctx; NULL: nobody judges */
	void *ctx;
	const struct observer *observers; /* told of each thing before the judge is */
	uint32_t observer_count;
	struct outside outside;       /* real programs, or what they did once; next is NULL: none */
	struct real_core_build *core; /* NULL: core_default() */
	bool is_control;             /* control_runs.h: then a NULL core is the built-in one */
	bool steady;                  /* world_steady() */
};

struct stage {
	const struct scenario *scenario;
	struct world *world;
	struct real_core_build *core; /* that the nodes run; NULL: the built-in one, or real daemons */
	struct check *check;          /* NULL: nobody judges */
	size_t check_bytes;
	struct judge judge;
	struct control_runs *controls; /* NULL unless a real core is checked */
};

/* For a caller that watches a run which another module opens. */
struct stage_hook {
	void *ctx;
	void (*call)(void *ctx, struct stage *stage); /* before the first step; it may be NULL */
};

/* The stage is the caller's, zeroed, and stays where it is. */
void stage_open(struct stage *stage, const struct stage_plan *plan);
void stage_close(struct stage *stage);
/* Can it run the steps from `first` on, which were added to its scenario after stage_open()? */
bool stage_fits(const struct stage *stage, uint32_t first);
/* One more that looks on, from now on. */
void stage_observe(struct stage *stage, struct observer observer);

/* The next thing that happens; false: the run is over. */
bool stage_advance(struct stage *stage);
void stage_run(struct stage *stage);
/* Until the step of this number is over, and the cluster has settled where it is to. */
void stage_take_step(struct stage *stage, uint32_t step);

/* A stage as it stands at one moment, to go back to. What observers keep is theirs to save. */
struct stage_copy { /* zeroed before first use, may be used again */
	size_t world_bytes, room;
	uint8_t *world, *check;
	struct control_runs_copy *controls;
};
void stage_save(const struct stage *stage, struct stage_copy *copy);
void stage_restore(struct stage *stage, const struct stage_copy *copy);
/* Of memory. */
size_t stage_copy_bytes(const struct stage *stage, const struct stage_copy *copy);
void stage_copy_free(struct stage_copy *copy);

#endif
