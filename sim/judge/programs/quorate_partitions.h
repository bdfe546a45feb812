/* The quorate partitions in which `holders` and `agree` compare instances, and for how long each has been undisturbed. */
#ifndef SIM_JUDGE_PROGRAMS_QUORATE_PARTITIONS_H
#define SIM_JUDGE_PROGRAMS_QUORATE_PARTITIONS_H

#include "sim/judge/checkers.h"

struct quorate_partition {
	uint32_t node;                      /* its first member */
	uint64_t calm_ns;                   /* since when it has had no fault, and no new ring */
	const struct program_range *ranges; /* the programs that are compared */
	uint32_t range_count;
	uint64_t within_ns;
	uint32_t living;  /* instances */
	bool knows_peers; /* each instance can know which others live */
	bool must_last;   /* a short right moment does not restart a state_clock */
};

/* When a wrong state has begun. A partition keeps these by its first member. */
struct state_clock {
	uint64_t unchecked_ns, right_ns; /* the last such moments; with must_last, of a right state that has lasted */
	uint64_t owed_ns;                /* how much longer the state must be right to have lasted */
	uint64_t interlude_ns, relapse_ns; /* since right_ns: the time in a right state; in a wrong one after that */
	uint64_t longest_gap_ns;           /* of the wrong states that have begun and ended without a fault */
};

enum clock_result { CLOCK_RUNS, CLOCK_IS_DUE, CLOCK_IS_OVERDUE };

size_t quorate_partitions_size(const struct scenario *scenario);
/* Before the checkers that use it, which precede lifecycle_observe(). */
void quorate_partitions_observe(const struct judge *judge);
/* The time since the previous observation. The rest describes that period, so it is valid only if this is not 0. */
uint64_t partitions_elapsed_ns(const struct judge *judge);
/* Finds the first partition from `partition->node` on. The caller has set the ranges and `within_ns`. */
bool quorate_partition_find(const struct judge *judge, struct quorate_partition *partition);
/* The same at this instant, for the end of a step. The partition may have formed just now. */
bool quorate_partition_find_present(const struct judge *judge, struct quorate_partition *partition);
/* Is it one of the partition's living instances? */
bool partition_has_instance(const struct judge *judge, const struct quorate_partition *partition, uint32_t program);
enum clock_result state_clock_advance(const struct judge *judge, const struct quorate_partition *partition,
				      struct state_clock *clock, bool is_checked, bool is_right);
/* For a state that is wrong at this instant: has the program recovered from such a gap before, as in a planned hand-over? */
bool state_clock_is_in_usual_gap(const struct judge *judge, const struct quorate_partition *partition,
				 const struct state_clock *clock);
/* Fills in the claim of a property whose `within` had not run out for `state` at the end of the last step. */
void describe_wrong_end(struct untested_claim *claim, const char *state, uint64_t within_ns);
/* " since 5.2 s, in an undisturbed quorate partition of 3 nodes". Also sets violated_ns. */
void append_wrong_period(struct verdict *verdict, const struct judge *judge,
			 const struct quorate_partition *partition, const struct state_clock *clock);

#endif
