/* Applies the rules to a reading, and reports the first violation of each in a run. */
#ifndef SIM_JUDGE_REQUESTS_REQUEST_VERDICTS_H
#define SIM_JUDGE_REQUESTS_REQUEST_VERDICTS_H

#include "sim/judge/check.h"
#include "sim/judge/requests/power_losses.h"
#include "sim/judge/requests/request_rules.h"

struct request_findings {
	uint8_t has_hang, has_failure, has_difference, has_crash, has_copy, has_no_restart;
	uint8_t has_loss[LOSS_KIND_COUNT], reserved[5];
	/* What the verdicts quote. */
	struct power_losses power;
	uint64_t overdue_plus_one; /* the command that the next two are about */
	char overdue_line[SENDER_LINE_BYTES], waits[200];
	char errors[REQUEST_INSTANCES_MAX][2][SENDER_LINE_BYTES]; /* of the last failed request, and state command */
};

/* At the end of a command. A shell reports a signal as a status, so the two cannot be told apart. */
void request_verdict_of_crash(const struct judge *judge, const struct request_history *history,
			      const struct command_record *command, struct request_findings *findings);
/* At a reading, whether or not it counts for the other rules. present: its instances if it does, or else 0. */
void request_verdict_of_restarts(const struct judge *judge, const struct request_history *history, uint64_t present,
				 struct request_findings *findings);
void request_verdicts_of_commands(const struct judge *judge, const struct request_history *history,
				  const struct checked_reading *reading, struct request_findings *findings);
void request_verdicts_of_states(const struct judge *judge, const struct request_history *history,
				const struct checked_reading *reading, struct request_findings *findings);

#endif
