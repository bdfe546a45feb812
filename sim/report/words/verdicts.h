/*
 * What a person reads at a terminal or in a CI log: a line for each run, failures
 * with expected, got, where and how to reproduce, and the summary.
 */
#ifndef SIM_REPORT_WORDS_VERDICTS_H
#define SIM_REPORT_WORDS_VERDICTS_H

#include <stdio.h>

#include "sim/judge/known_ids.h"
#include "sim/report/words/repeated_causes.h"
#include "sim/report/words/seeded_warnings.h"
#include "sim/report/words/shared_causes.h"
#include "sim/stage/run.h"

#define VERDICTS_TITLES 20u

struct verdicts {
	FILE *out, *err;
	bool colour_out, colour_err;
	bool quiet, verbose;
	bool are_deferred;   /* verdicts_add() prints only the run's line: the caller prints the verdicts later */
	bool at_terminal;    /* standard output is one: a run's line is for people, not for scripts */
	const char *daemons; /* the version of the real daemons that ran; "": unknown; NULL: none ran */
	const char *again;   /* the command that brings such a run; NULL: votesim run, with the scenario's name */
	uint32_t files, runs, held, failed, with_finding, with_hazard, with_warning, with_remark, inert, vacuous;
	uint32_t accepted_undecided;
	uint32_t with_known;      /* runs with a finding, a hazard or a remark */
	bool has_program_finding; /* `--known` has accepted a defect of the user's program */
	uint32_t progress_runs;   /* so many get one character each instead of a line; 0: none do */
	uint32_t not_run;         /* set by the caller */
	uint32_t skipped_by_tag;  /* likewise; not among those */
	const char *job_failure;  /* likewise: why the job fails even if all runs pass; NULL: it does not */
	uint64_t only_seed; /* likewise: --seeds gave just this one, which reads like a count if it is above 1 */
	uint64_t callbacks, expectations;
	uint64_t waived[WAIVERS_MAX];   /* checks, by row of check_waivers */
	uint32_t unheard;               /* runs that check nothing, and have no tracker */
	char *mend_unheard;             /* what would change that, for the first of them; owned until verdicts_end */
	bool limits_told;               /* what the machine does not allow programs: once */
	struct repeated_causes repeats; /* on a real core */
	struct shared_causes shared;
	bool has_seeds;                 /* set by the caller: each scenario runs with several */
	struct seeded_warnings seeded;
	const struct known_ids *known;
	bool has_matched[KNOWN_FINDINGS_MAX]; /* by finding of `known` */
	const struct verdict *first_printed;  /* of the current run */
	char *titles[VERDICTS_TITLES];        /* of the first runs that failed; owned until verdicts_end */
};

void verdicts_init(struct verdicts *verdicts, bool quiet);
void verdicts_add(struct verdicts *verdicts, const struct run_result *result);
/* Ends the line of those characters. */
void verdicts_end_progress(const struct verdicts *verdicts);
void verdicts_end(struct verdicts *verdicts);
/* Parts of verdicts_add(), for a run that is still in progress. */
void verdicts_print_one(struct verdicts *verdicts, const struct run_result *result, const struct verdict *verdict);
void verdicts_print_stuck(struct verdicts *verdicts, const struct run_result *result);

#define TERMINAL_WIDTH_MIN 40u
/* Columns of the terminal, or of COLUMNS, from TERMINAL_WIDTH_MIN on; 100 where there is none. */
uint32_t terminal_width(int fd);
/* Is it a terminal that understands escape sequences? */
bool takes_escapes(int fd);
/* The same, and nobody set NO_COLOR. */
bool wants_colour(int fd);

/* "minority [two_node=1]" */
void run_title(const struct scenario *scenario, char *title, size_t size);
/* The same, as people may see it. */
void put_run_title(FILE *file, const struct scenario *scenario);
/* The options for its backend and its real programs, each after a space. `programs` may be NULL. */
void put_program_options(FILE *file, const struct scenario *scenario, const struct run_programs *programs,
			 const void *settings);
typedef void run_command_printer(FILE *file, const struct run_result *result);
/* A command of `run` or `probe` that repeats the run. */
run_command_printer put_own_run_command;
/* For a command that has its own way to repeat a run. NULL: put_own_run_command(). */
void set_run_command_printer(run_command_printer *printer);
/* What to type to see such a run. */
void put_run_command(FILE *file, const struct run_result *result);
/* The same for one verdict of the run, which may have another outcome than its first failure. */
void put_verdict_command(FILE *file, const struct run_result *result, const struct verdict *verdict);
/* " --only TITLE", with the outcome that shows the run's first failure. */
void put_only_option(FILE *file, const char *title, const struct run_result *result);
/* The same as text; the caller frees it. */
char *run_command_text(const struct run_result *result);

#endif
