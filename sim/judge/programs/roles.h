/* When an instance takes a role of `exclusive` or `needs_quorum`, and when that ends. */
#ifndef SIM_JUDGE_PROGRAMS_ROLES_H
#define SIM_JUDGE_PROGRAMS_ROLES_H

#include "sim/judge/programs/run_properties.h"

#define ROLE_TIMER_MIN_NS (10 * SCENARIO_MS) /* a role that is taken sooner is a direct reaction to an event */

enum role_change { ROLE_STAYS, ROLE_BEGINS, ROLE_ENDS };

struct role_hold {           /* of one role, by one instance */
	uint64_t claimed_ns; /* when it printed `line` */
	uint64_t owned_ns;   /* since when `process` has it */
	uint32_t process;    /* with which it ends; 0: with the instance */
	uint8_t is_held;
	uint8_t worker;      /* the descendant of `process` that has printed the line, while it lives; 0: none */
	uint8_t is_orphaned; /* `process` is such a worker, and has outlived its client */
	uint8_t has_other_writers;
	char line[ROLE_QUOTE_BYTES];
};

/* What a line means for the program that has printed it. */
enum role_change role_change_of(const struct exclusive_role *role, const char *line);
/* The same for the observed line, and by which text. It warns if the line is ambiguous. */
enum role_change role_change_of_line(const struct judge *judge, const struct exclusive_role *role, const char **text);
/* For a finding about the role: replaces its `why` if one of its texts has matched inside a longer word. */
void role_explain_longer_word(const struct judge *judge, const struct exclusive_role *role, struct verdict *verdict);
/* By the observed line. */
void role_take(const struct judge *judge, struct role_hold *hold, const char *text);

/* The observed line repeats a claim, perhaps for another process. */
void role_confirm(const struct judge *judge, struct role_hold *hold);
/* For each event of the holder, after lifecycle_observe(). True: the role ends, because its process has. */
bool role_loses_process(const struct judge *judge, struct role_hold *hold);

#endif
