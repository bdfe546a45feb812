/* The documented behaviours of trackstart's flags: the list behind the first figure of the coverage report. */
#ifndef SIM_REPORT_COVERAGE_FLAG_BEHAVIOURS_H
#define SIM_REPORT_COVERAGE_FLAG_BEHAVIOURS_H

#include <stdint.h>

/* What a client can be seen to get, or not to get. */
enum flag_outcome {
	OUTCOME_SNAPSHOT,
	OUTCOME_NO_SNAPSHOT,
	OUTCOME_SNAPSHOT_CONTEXT,
	OUTCOME_SECOND_SNAPSHOT,
	OUTCOME_JOIN,
	OUTCOME_LEAVE,
	OUTCOME_MEMBERSHIP,
	OUTCOME_QUORUM_LOST,
	OUTCOME_QUORUM_GAINED,
	OUTCOME_QUORUM_ALONE,
	OUTCOME_EXPECTED_VOTES,
	OUTCOME_CHANGE_CONTEXT,
	OUTCOME_NO_MEMBERSHIP,
	OUTCOME_NO_QUORUM,
	OUTCOME_NO_EXPECTED_VOTES,
	OUTCOME_START_REFUSED,
	OUTCOME_STOPPED,
	OUTCOME_STOP_REFUSED,
	OUTCOME_RESUMED,
	OUTCOME_EXTRA_SNAPSHOT,
	OUTCOME_NO_EXTRA_SNAPSHOT,
	OUTCOME_EXTRA_SET,
	OUTCOME_EXTRA_CLEARED,
	OUTCOME_NO_EXTRA,
	OUTCOME_COUNT
};

struct flag_behaviour {
	const char *name;
	uint32_t flags; /* exactly these of the three VQ_TRACK_* bits */
	enum flag_outcome outcome;
	const char *description, *source;
};

#define FLAG_BEHAVIOUR_COUNT 43u
extern const struct flag_behaviour flag_behaviours[];
/* Those that only the next corosync has. They are counted apart, so that 3.1.7 can still be covered in full. */
#define NEXT_BEHAVIOUR_COUNT 8u
extern const struct flag_behaviour next_behaviours[];

/* "CURRENT|CHANGES" */
const char *flag_value_name(uint32_t flags);

/* The consecutive behaviours of one value of the flags. */
struct flag_group {
	const char *name; /* "CURRENT|CHANGES" */
	uint32_t first, count;
};

/* The group that starts at this behaviour; its count is 0 after the last. */
struct flag_group flag_group_at(uint32_t first);

#endif
