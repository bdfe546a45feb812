/* The top-level keys `exclusive`, `never` and `sometimes`: properties of a whole run, or of several runs. */
#ifndef SIM_SCENARIO_PROPERTIES_H
#define SIM_SCENARIO_PROPERTIES_H

#include "sim/scenario/program.h"

#define SOMETIMES_MAX 64u /* a run reports its conditions as a bit mask */

struct exclusive_role {
	struct position at;
	uint32_t range_count;
	const struct program_range *ranges; /* the programs that compete for it */
	const char *from;
	const char *until; /* NULL: a holder keeps the role until it exits */
};

static inline bool role_has_program(const struct exclusive_role *role, uint32_t program)
{
	for (uint32_t i = 0; i < role->range_count; i++)
		if (range_has_program(role->ranges[i], program))
			return true;
	return false;
}

struct quorum_need { /* an entry of `needs_quorum` */
	struct exclusive_role role;
	uint64_t within_ns;
};

struct line_pattern { /* matches a line of any of the programs */
	struct position at;
	struct program_range programs;
	const char *text; /* a substring, as in output_pattern */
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
