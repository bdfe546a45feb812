/*
 * One `votesim test`. Its parts are probe, the scenarios, and the scenarios again on corosync's own votequorum. Each is
 * an ordinary `probe` or `run`, and all share one set of outputs.
 */
#ifndef SIM_COMMAND_PROJECT_PROJECT_JOB_H
#define SIM_COMMAND_PROJECT_PROJECT_JOB_H

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/command/run/run_command.h"
#include "sim/command/search/command_probe.h"

#define RESULTS_DIRECTORY "votesim-results"

enum job_part_id { PART_PROBE, PART_SCENARIOS, PART_REAL_CORE, JOB_PART_COUNT };

struct job_part {
	bool is_wanted, has_run;
	char **operands;
	int operand_count;
	struct run_command command;
	struct collection collection;
	uint32_t first_result, end_result; /* among those of the outputs */
	char *notes, *summary;             /* what it has printed besides its failures; owned */
};

struct project_job { /* must not be moved */
	const char *directory;
	struct job_outputs outputs;
	struct job_part parts[JOB_PART_COUNT];
	struct probe_command probe;
	struct scenario_set project; /* empty without the file. It has a scenario only if the project is probed. */
	struct arena memory;
	bool names_scenarios; /* its command line does, so --update may correct them */
	bool is_partial;      /* a selection: thresholds and inherited properties are about the whole */
	bool is_quiet, is_verbose, updates;
	bool has_inputs; /* the CI action has added options, which `votesim test` would not repeat */
	bool has_only_probe, requires_real_core;
	char *real_core_note;              /* why some or all scenarios did not run on it; owned */
	struct scenario *real_core_copies; /* owned */
	const struct scenario **originals; /* of these; owned */
};

void project_job_init(struct project_job *job);
/* Its outputs go into this directory. */
void project_job_use_directory(struct project_job *job, const char *directory);
/* A copy in the job's memory. */
char *project_job_text(struct project_job *job, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* After the options. Returns the exit status. */
int project_job_run(struct project_job *job);
void project_job_free(struct project_job *job);

/* ---- project_checks.c: errors go into the collection ---- */

/* Reads the project file, and applies its key `test`. */
void project_apply(struct project_job *job, struct collection *errors);
/* Refuses programs that are not built, and thresholds that nothing would measure. */
void project_check_programs(struct project_job *job, struct collection *errors);

/* ---- real_core_part.c ---- */

/* After the scenarios have run on the built-in core. 0, or EXIT_USAGE after a message. */
int real_core_part_prepare(struct project_job *job);
/* After its runs, or if it has none. */
void real_core_part_end(struct project_job *job);
/* The scenario that this one repeats on the real core; NULL: it repeats none. */
const struct scenario *real_core_part_original(const struct project_job *job, const struct scenario *scenario);

/* ---- due_claims.c ---- */

/* Fails the job for each property of a base that came due in no run. */
void due_claims_check(struct project_job *job);

/* ---- job_summary.c ---- */

void job_summary_print(struct project_job *job, int status);
/* Makes each `reproduce` line a command that repeats this job's run, until it is called with NULL. */
void job_reproduces_with(const struct project_job *job);

#endif
