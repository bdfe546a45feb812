/*
 * What a job writes about all its runs: the reports and the coverage. A job is one `run` or `probe`, or the parts of
 * `votesim test` together. Functions that return int return 0, or EXIT_USAGE after a message.
 */
#ifndef SIM_COMMAND_RUN_JOB_OUTPUTS_H
#define SIM_COMMAND_RUN_JOB_OUTPUTS_H

#include <limits.h>

#include "sim/command/backend/code_coverage.h"
#include "sim/command/options.h"
#include "sim/report/coverage/coverage_files.h"
#include "sim/report/coverage/minimum.h"
#include "sim/report/formats/results.h"

#define REPORTS_MAX 16u
#define OPTION_IS_OF_RUN (-1)

struct job_outputs {         /* all zero: nothing is wanted */
	struct report_file { /* by format */
		const char *path;
		FILE *file;
	} reports[REPORTS_MAX];
	const char *trace_path;
	FILE *trace;
	struct results results; /* the runs are kept when a report wants them */
	bool reporting, hashes_events, takes_stdout, is_open;
	const char *failure; /* completes "3 passed, but"; NULL: the job fails only by its runs */
	const char *page_folder;
	char page_path[PATH_MAX];
	FILE *page;
	bool measures_coverage;
	struct coverage_files {
		const char *folder;    /* NULL: none are wanted */
		const char *scenarios; /* the only operand, if it is a directory */
		char page_path[PATH_MAX], json_path[PATH_MAX];
		FILE *page, *json;
		struct coverage_total total;
		struct coverage_minimum minimum;
		char **inputs; /* tracefiles and directories to add to the runs' own coverage */
		uint32_t input_count;
	} coverage;
	struct code_coverage code;
};

/* Or OPTION_IS_OF_RUN, for an option that is not about these. */
[[nodiscard]] int job_outputs_option(struct job_outputs *outputs, const struct option_given *given);
/* KIND=PERCENT, or a file of those. Returns false with the reason in `message`. */
[[nodiscard]] bool job_outputs_add_minimum(struct job_outputs *outputs, const char *text, char *message, size_t size);
/* A threshold is about all runs, so a part of them does not apply it. Returns whether there was one. */
bool job_outputs_drop_thresholds(struct job_outputs *outputs);
[[nodiscard]] int job_outputs_check_options(const struct job_outputs *outputs);
bool job_outputs_use_stdout(const struct job_outputs *outputs);
/* Makes runs keep what the reports need, and count their coverage if that is asked for. */
void job_outputs_watch(const struct job_outputs *outputs, struct run_options *options, bool counts_coverage);

/* Before anything runs. */
[[nodiscard]] int job_outputs_open(struct job_outputs *outputs);
/* Adds what fails the job without being the failure of a run. `summary` is as `failure` above. */
void job_outputs_fail(struct job_outputs *outputs, struct job_failure failure, const char *summary);
/* After the runs. A figure that is too low is a failure of the job, and one that is missing is an error. */
[[nodiscard]] int job_outputs_check_coverage(struct job_outputs *outputs, const char *path);
/* Gives up the files of the coverage, and its figures. */
void job_outputs_drop_coverage(struct job_outputs *outputs);
[[nodiscard]] int job_outputs_close(struct job_outputs *outputs);
/* Instead of any run: a server that reads the reports must not find those of an earlier job. Returns EXIT_USAGE. */
[[nodiscard]] int job_outputs_write_mistakes(struct job_outputs *outputs, const struct collection *collection);
/* The figures on `to`, and each missed threshold on standard error. */
void job_outputs_print_coverage(struct job_outputs *outputs, FILE *to, enum coverage_detail detail);
void job_outputs_print_missed(const struct job_outputs *outputs);
/* They can be opened again afterwards. */
void job_outputs_free(struct job_outputs *outputs);

#endif
