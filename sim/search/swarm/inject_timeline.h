/* What the programs of a scenario do without injected faults, and when. Timed faults are aimed at these moments. */
#ifndef SIM_SEARCH_SWARM_INJECT_TIMELINE_H
#define SIM_SEARCH_SWARM_INJECT_TIMELINE_H

#include "sim/world/observe.h"

enum moment_kind { MOMENT_LINE, MOMENT_CALLBACK, MOMENT_START, MOMENT_EXIT };

struct program_moment {
	enum moment_kind kind;
	uint32_t step;
	uint64_t offset_ns; /* since that step began */
	uint32_t node;
	uint32_t program;   /* not of a callback */
	uint32_t signature; /* of a line or a callback: the same for those that differ only in numbers */
	bool takes_role;    /* it is a line with the `from` of an `exclusive`, or of `progress` */
};

struct inject_timeline {
	uint64_t *durations_ns;     /* by step */
	bool *has_recurring_output; /* by step: each text of its `output` is in several of its lines */
	uint32_t *text_counts;      /* of those lines in the current step, by text */
	uint64_t step_began_ns;     /* while it is recorded */
	uint32_t count;
	struct program_moment *moments; /* in order */
};

void inject_timeline_init(struct inject_timeline *timeline, const struct scenario *scenario);
void inject_timeline_observe(struct inject_timeline *timeline, const struct scenario *scenario,
			     const struct observation *observation);
/* Is the program running that long after the step began? With 0: just before the step. */
bool inject_timeline_is_running(const struct inject_timeline *timeline, uint32_t program, uint32_t step,
				uint64_t offset_ns);
/* The last process of the observed program has exited. */
void inject_timeline_end_program(struct inject_timeline *timeline, const struct observation *observation);
void inject_timeline_free(struct inject_timeline *timeline);

#endif
