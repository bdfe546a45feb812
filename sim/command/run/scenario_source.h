/* A command that generates its scenarios, and leaves the options, the runs and the reports to `run` (command_run.c). */
#ifndef SIM_COMMAND_RUN_SCENARIO_SOURCE_H
#define SIM_COMMAND_RUN_SCENARIO_SOURCE_H

#include "sim/command/run/job_outputs.h"
#include "sim/probe/probe_selection.h"
#include "sim/report/formats/results.h"
#include "sim/report/words/verdicts.h"
#include "sim/stage/collect.h"

struct scenario_source {
	enum command command;
	void *ctx;
	take_option *parse_option; /* or OPTION_IS_OF_RUN */
	/* `options` can start programs. 0, or EXIT_USAGE after a message; the collection's errors reach the reports. */
	int (*collect)(void *ctx, char **operands, int count, const struct run_options *options,
		       struct collection *collection);
	/* After the runs, whose verdicts are not printed: before the reports are written, with the account; and before the summary. */
	void (*merge_results)(void *ctx, struct results *results, bool is_interrupted);
	void (*print_verdicts)(void *ctx, const struct check_account *account, struct verdicts *verdicts);
	bool (*ends_batch)(const struct run_result *result);
	/* After collect(). The names of all its scenarios, selected or not; NULL after the last. */
	const char *(*scenario_name)(const void *ctx, uint32_t index);
	/* After each run, in their order. */
	void (*announce)(void *ctx, const struct run_result *result, const struct verdicts *verdicts);
	const struct probe_selection *selection; /* parse_option() fills it in */
};

/* Returns the exit status. */
int run_from_source(const struct scenario_source *source, int argc, char **argv);

#endif
