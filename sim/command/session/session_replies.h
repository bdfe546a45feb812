/* The parts of a reply that describe a run. */
#ifndef SIM_COMMAND_SESSION_SESSION_REPLIES_H
#define SIM_COMMAND_SESSION_SESSION_REPLIES_H

#include "sim/base/json_text.h"
#include "sim/counters/code_counters.h"
#include "sim/stage/run.h"

struct sent_failures { /* zeroed before first use */
	uint64_t *ids;
	uint32_t count;
	uint32_t unlisted; /* a run keeps only its first failures */
};

/* An item of `events`, if a program starts, prints or exits. */
void reply_event(struct json *json, const struct scenario *scenario, const struct observation *observation);
/* `programs`: those with a name. `command`, `command_step`: the program and the index of the last step. */
void reply_programs(struct json *json, const struct scenario *scenario);
/* `failures`: the new ones. Each has an id that survives a replay and a restart. */
void reply_failures(struct json *json, const struct run_result *result, struct sent_failures *sent);
/* `notes`: all other verdicts. */
void reply_notes(struct json *json, const struct run_result *result);
/* `outcomes`: those in which the test must run again. */
void reply_outcomes(struct json *json, const struct run_result *result);
/* `accounts`: what a failure would quote of each named program, and of the last command; how to open gdb at debug_ns. */
void reply_accounts(struct json *json, const struct run_result *result, uint64_t debug_ns);
/* `coverage` and `counters`. */
void reply_coverage(struct json *json, const struct run_result *result, const struct code_counters *counters);

#endif
