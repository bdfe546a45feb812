/* One more run of a scenario with other choices, of which only the failures are kept. */
#ifndef SIM_STAGE_RACES_RERUN_H
#define SIM_STAGE_RACES_RERUN_H

#include <stdatomic.h>

#include "sim/judge/verdict_policy.h"
#include "sim/stage/stage.h"

struct rerun_setup {
	const struct scenario *scenario;
	struct real_core_build *core;
	const atomic_int *stop; /* may be NULL */
	uint64_t seed;          /* of the run, for the jitter and loss of packets */
	bool is_session;        /* as in run_options */
	struct verdict_policy policy;
};

struct mark_list { /* by kind, then number; owns its marks */
	uint32_t count;
	struct choice_made *marks;
};
/* A copy, in which `added` replaces the mark of the same kind and number. added: may be NULL. */
struct mark_list mark_list_copy(const struct choice_made *marks, uint32_t count, const struct choice_made *added);
/* "choices: {caller: {0: 2}}". The caller frees it. */
char *mark_list_text(struct mark_list list);

struct rerun {
	struct stage stage;
	struct choice_marks marks;
	const struct verdict_policy *policy;
	uint32_t failure_count;
	struct verdict *failures; /* the first thousand, violations of rules included */
	uint64_t work;            /* its events and steps, times the nodes */
	bool is_complete;         /* it came to its end */
};
/* The rerun stays where it is, and the list lasts until rerun_close(). */
void rerun_open(struct rerun *rerun, const struct rerun_setup *setup, struct mark_list list, uint64_t seed);
void rerun_open_with(struct rerun *rerun, const struct rerun_setup *setup, struct choice choice, uint64_t seed);
/* Gives up after so much work. */
void rerun_run(struct rerun *rerun, const struct rerun_setup *setup, uint64_t work_max);
void rerun_close(struct rerun *rerun);

#endif
