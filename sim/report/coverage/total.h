/*
 * The cells that many runs fill: how often, and by which scenarios. Runs are added in
 * order, so that the threads that ran them change nothing.
 */
#ifndef SIM_REPORT_COVERAGE_TOTAL_H
#define SIM_REPORT_COVERAGE_TOTAL_H

#include "sim/report/code/source_coverage.h"
#include "sim/report/coverage/cells.h"
#include "sim/report/coverage/flag_behaviours.h"
#include "sim/report/coverage/program_coverage.h"
#include "sim/stage/run.h"

struct coverage_source {               /* a scenario, all runs of its matrix */
	char *path, *name, *first_run; /* owned */
	char *file; /* owned: what the report links to; NULL: there is no file, as for standard input */
	uint32_t line;
};

#define NO_RUN_TITLE UINT32_MAX

struct coverage_total {
	uint32_t runs;
	struct coverage_source *sources; /* owned */
	uint32_t source_count;
	struct texts run_titles;
	struct texts source_keys; /* numbered like the sources */
	struct coverage_filled {
		uint64_t count;
		struct coverage_credit {
			uint32_t source;
			uint32_t run; /* the first of it that did, in run_titles; NO_RUN_TITLE: its first run, or not known */
		} *sources; /* ascending; owned */
		uint32_t source_count;
	} * cells;     /* owned */
	bool has_next; /* some run had `corosync: 3.2.0` */
	uint64_t next_counts[NEXT_BEHAVIOUR_COUNT];
	bool has_counters; /* of instrumented programs, which a later sum reads into `code` */
	struct program_coverage programs;
	const struct source_coverage *code;     /* of instrumented programs; NULL until it has been read */
	const struct coverage_minimum *minimum; /* the thresholds, which the reports show */
};

/* A rule that needs `corosync: 3.2.0` lowers no figure of those who do not use that version. */
bool coverage_needs_other_version(const struct coverage_total *total, uint32_t cell);
bool coverage_is_impossible(const struct coverage_total *total, uint32_t cell);

/* What thresholds are for: each table, the pairs of the tracking table's axes, and the behaviours of one flag alone.
 * With a program, those are the ones that it has read. */
enum {
	COVERAGE_PAIRS = COVERAGE_KIND_COUNT,
	COVERAGE_OF_CURRENT,
	COVERAGE_OF_CHANGES,
	COVERAGE_OF_CHANGES_ONLY,
	COVERAGE_PROGRAM, /* that of the least covered one. Runs may give no figure for these four. */
	COVERAGE_LINES,
	COVERAGE_BRANCHES,
	COVERAGE_FUNCTIONS,
	COVERAGE_MEASURES
};
extern const char *const coverage_measures[COVERAGE_MEASURES]; /* their names */

struct coverage_share {
	uint32_t filled, never, all;
};

/* `minimum` outlives the total; NULL: there is no threshold. */
void coverage_total_init(struct coverage_total *total, const struct coverage_minimum *minimum);
void coverage_total_free(struct coverage_total *total);
/* coverage_watcher must have watched. */
void coverage_total_add(struct coverage_total *total, const struct run_result *result);
/* Takes its texts. Returns the scenario's number, which it may have had before. */
uint32_t coverage_total_add_source(struct coverage_total *total, struct coverage_source source);
/* Notes that this scenario covers the cell. */
void coverage_total_credit(struct coverage_total *total, uint32_t cell, struct coverage_credit credit);
/* Then the reports show the program's figures, and fold those of the scenarios. */
bool coverage_is_of_program(const struct coverage_total *total);
struct coverage_share coverage_share(const struct coverage_total *total, uint32_t measure);
/* Of what can be filled; tenths of a per cent, rounded down. */
uint32_t coverage_permille(struct coverage_share share);
/* False: all clients have used libquorum, whose flags behave differently. */
bool coverage_flags_apply(const struct coverage_total *total);

#endif
