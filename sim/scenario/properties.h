/* Properties of a whole run, or of several runs: the PROPERTY rows of SCENARIO_CHECKS. */
#ifndef SIM_SCENARIO_PROPERTIES_H
#define SIM_SCENARIO_PROPERTIES_H

#include <stddef.h>

#include "sim/scenario/program.h"

#define SOMETIMES_MAX 64u /* a run reports its conditions as a bit mask */

struct text_list {
	uint32_t count;
	const char *const *texts;
};

struct exclusive_role {
	struct position at;
	uint32_t range_count;
	const struct program_range *ranges; /* the programs that compete for it */
	struct text_list from;
	struct text_list until; /* empty: a holder keeps the role until it exits */
	bool is_keyed;          /* each word after these texts is a role of its own */
};

static inline bool role_has_program(const struct exclusive_role *role, uint32_t program)
{
	for (uint32_t i = 0; i < role->range_count; i++)
		if (range_has_program(role->ranges[i], program))
			return true;
	return false;
}

enum role_holders { HOLDERS_ANY, HOLDERS_ONE, HOLDERS_ALL };

static inline const char *holders_name(enum role_holders holders)
{
	return holders == HOLDERS_ONE ? "one" : holders == HOLDERS_ALL ? "all" : NULL;
}

#define OVERLAP_DEFAULT_NS 100000000u

struct quorum_need { /* an entry of `needs_quorum` */
	struct exclusive_role role;
	uint64_t within_ns, release_within_ns, overlap_ns;
	bool resumes;
	enum role_holders holders; /* in each quorate partition */
};

/* A run tests the role only if it waits for longer than this. */
static inline uint64_t quorum_need_deadline_ns(const struct quorum_need *need)
{
	return need->within_ns > need->release_within_ns ? need->within_ns : need->release_within_ns;
}

struct line_pattern { /* matches a line of any of the programs */
	struct position at;
	struct program_range programs;
	const char *text; /* a substring, as in output_pattern */
};

static inline bool patterns_have_program(const struct line_pattern *patterns, uint32_t count, uint32_t program)
{
	for (uint32_t i = 0; i < count; i++)
		if (range_has_program(patterns[i].programs, program))
			return true;
	return false;
}

#define COPIES_MAX 1000u
#define AT_ONCE_MAX 100u

/* Which words survive an exit of all instances. Each value includes the earlier ones. */
enum kept_words : uint32_t { KEEPS_NOTHING, KEEPS_CHECKED, KEEPS_ACKNOWLEDGED, KEEPS_COUNT };

static inline const char *keeps_name(enum kept_words keeps)
{
	return keeps == KEEPS_ACKNOWLEDGED ? "acknowledged" : keeps == KEEPS_CHECKED ? "checked" : "nothing";
}

struct agreement { /* an entry of `agree` */
	struct position at;
	struct program_range programs;
	const char *text; /* the instances agree on what follows it */
	uint64_t within_ns;
	const char *until;   /* at which that state ends; NULL: with the line */
	const char *command; /* for /bin/sh: it prints the state, and `text` is NULL; or NULL */
	bool has_requests;   /* that state has the word of each acknowledged request */
	uint32_t bound;      /* with has_requests: a state of so many items may lack older words; 0: none may */
	enum kept_words keeps;
	uint32_t copies; /* how often a state may have a word; 0: any number of times */
};

struct requests {
	struct position at;
	struct program_range programs;
	const char *command, *setup; /* for /bin/sh; the second may be NULL */
	bool is_served_by_all;
	uint32_t at_once; /* requests to each instance in the burst */
	uint64_t within_ns;
};

struct progress {
	struct position at;
	uint32_t count;
	const struct line_pattern *lines;
	uint64_t every_ns;
};

struct sometimes_condition {
	struct position at;
	const char *description;         /* as written: "quorate: {1: false}" */
	const struct expectation *state; /* one key of `always`; NULL: `line` applies */
	struct line_pattern line;
};

struct sometimes {
	uint32_t count;
	const struct sometimes_condition *conditions;
};

#endif
