/* probe --baseline FILE [--update]. Functions that return int return 0, or EXIT_USAGE after a message. */
#ifndef SIM_COMMAND_RUN_BASELINE_OPTION_H
#define SIM_COMMAND_RUN_BASELINE_OPTION_H

#include "sim/stage/findings/probe_baseline.h"

struct baseline_option {
	const char *path; /* NULL: the option was not given, and these functions do nothing */
	bool updates;
	bool is_selection; /* --only was given */
	bool is_complete, is_written;
	struct probe_baseline stored;
	struct probe_baseline present; /* of the runs that have ended */
};

int baseline_option_read(struct baseline_option *option);
void baseline_option_add_run(struct baseline_option *option, const struct run_result *result);
/* After the runs. With --update, it replaces the file if they are complete: each has ended, and none is missing. */
int baseline_option_finish(struct baseline_option *option, bool is_complete);
/* How the runs differ from the file. */
void baseline_option_print(const struct baseline_option *option, FILE *to);
void baseline_option_free(struct baseline_option *option);

#endif
