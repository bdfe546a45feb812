/* probe --baseline FILE [--update]. Functions that return int return 0, or EXIT_USAGE after a message. */
#ifndef SIM_COMMAND_RUN_BASELINE_OPTION_H
#define SIM_COMMAND_RUN_BASELINE_OPTION_H

#include "sim/command/run/scenario_source.h"
#include "sim/stage/findings/probe_baseline.h"

#define BASELINE_CHECK_ID "baseline" /* begins the ids that the file adds to the account */

struct baseline_option {
	const char *path; /* NULL: the option was not given, and these functions do nothing */
	const struct scenario_source *source;
	bool updates;
	bool is_complete, is_written;
	struct probe_baseline stored;
	struct probe_baseline present; /* of the runs that have ended */
	/* Stored failures of which the runs say nothing: their rule was not checked; their scenario no longer exists. */
	struct probe_baseline unchecked, unrun;
	char *weaker; /* lines for the summary; owned; NULL: there are none */
};

int baseline_option_read(struct baseline_option *option);
void baseline_option_add_run(struct baseline_option *option, const struct run_result *result);
/* Does the program have this scenario, whether or not it was selected? */
bool baseline_option_has_scenario(const struct baseline_option *option, const char *name);
/* After the runs. With --update, it replaces the file if they are complete: each has ended, and none is missing. */
int baseline_option_finish(struct baseline_option *option, const struct check_account *account, bool is_complete);
void baseline_option_free(struct baseline_option *option);

#endif
