/*
 * --coverage DIR for real programs: the lines and branches of their instrumented sources.
 *
 * Functions that return int return 0, or print an error and return EXIT_USAGE.
 */
#ifndef SIM_COMMAND_BACKEND_CODE_COVERAGE_H
#define SIM_COMMAND_BACKEND_CODE_COVERAGE_H

#include <stdio.h>

#include "sim/programs/live_run.h"
#include "sim/report/code/source_coverage.h"

#define CODE_COVERAGE_PAGE "code/index.html" /* in DIR */

struct code_coverage {
	const char *directory; /* NULL: --coverage was not given */
	bool is_optional;      /* the command writes coverage.html too, so it does without instrumented code */
	bool has_minimum;      /* --coverage-min needs the figures, even without a directory */
	bool is_open;
	struct code_counters counters;
	struct module_counters *core; /* what the real core has counted since it was last collected; owned */
	struct real_core_counter_range *core_ranges;
	struct source_coverage sources; /* set by code_coverage_write() */
};

/* --coverage-exclude, which holds for the whole process. The pattern must stay valid. */
int code_coverage_add_exclusion(const char *pattern);
/* Before the runs: checks that the needed tools exist, and makes the runs collect their counters. */
int code_coverage_open(struct code_coverage *coverage, struct live_settings *live, const struct scenario *const *runs,
		       uint32_t count);
/* The same for a command that runs no real program, but may run an instrumented --real-core. */
int code_coverage_open_core(struct code_coverage *coverage);
/* When no run is in progress: adds what that core has counted. */
void code_coverage_collect_core(struct code_coverage *coverage, struct code_counters *to);
/* For a command that runs no real code: fails if --coverage was given. */
int code_coverage_refuse(const struct code_coverage *coverage);
/* Fails if no instrumented code has run so far: a search asks this after its first run. */
int code_coverage_require(const struct code_coverage *coverage);
/* After the runs: writes the reports. */
int code_coverage_write(struct code_coverage *coverage);
/* Its first step: fills in `sources`. */
int code_coverage_read(struct code_coverage *coverage);
/* Its last two steps, for sources that were read from earlier reports. */
void code_coverage_exclude(struct code_coverage *coverage);
int code_coverage_write_sources(const struct code_coverage *coverage);
/* Prints the summary. */
void code_coverage_print(const struct code_coverage *coverage, FILE *to);
/* Prints the summary, unless `to` is NULL, and frees everything. */
void code_coverage_close(struct code_coverage *coverage, FILE *to);
/* Both of these, for a command that would end with `status`. Returns its final status. */
int code_coverage_finish(struct code_coverage *coverage, int status, FILE *to);
/* All of the above for counters that were saved, without any run. */
int code_coverage_report(const char *directory, const struct code_counters *counters, FILE *to);

#endif
