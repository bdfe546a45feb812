/* What the surveys show of a program's processes: their signals, their timers, and their descriptors. */
#ifndef SIM_PROBE_PROCESS_SURVEY_H
#define SIM_PROBE_PROCESS_SURVEY_H

#include "sim/stage/run.h"
#include "sim/world/program_sample.h"

#define IDLE_MINUTES 65u /* an hourly timer expires, even if it has some jitter */
#define IDLE_TEXT "65m"

/* The events at whose repetitions the rule `leak` compares the descriptors. */
enum repeated_event { REPEATED_CHANGE, REPEATED_RESTART, REPEATED_EVENT_COUNT };

struct process_survey {
	uint32_t caught_signals; /* bit N for signal N */
	bool has_timer;
	bool outlives_corosync;
	uint64_t idle_calls;                       /* the system calls that IDLE_MINUTES would take */
	bool opens_files_at[REPEATED_EVENT_COUNT]; /* it has had more descriptors after one such event */
	uint32_t cached_descriptors;               /* that it opens over several such events, and then no more */
};

/* Of one run. It begins with zeros. */
struct sample_follower {
	struct program_sample previous, at_rest; /* the latest; the latest after a `wait` */
	uint64_t previous_ns;
	bool has_restarted; /* its corosync, since `at_rest` */
};

/* Each observation of a survey. Only the first survey begins with all nodes, and ends with a restart. */
void process_survey_observe(struct process_survey *survey, struct sample_follower *follower,
			    const struct scenario *scenario, const struct observation *seen, bool is_first);
bool process_survey_affords_idling(const struct process_survey *survey);

/* The rounds of the first try to fill a cache, and of the second. */
#define CACHE_ROUNDS_FEW 8u
#define CACHE_ROUNDS_MANY 40u

/*
 * The scenario repeats one event, and each round ends with a `wait` of more than the grace period. False: the descriptors
 * still grow in its last rounds.
 */
bool process_survey_fill_cache(const struct scenario *scenario, const struct run_options *options,
			       struct process_survey *survey);

#endif
