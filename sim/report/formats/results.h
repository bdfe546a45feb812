/*
 * The results of all runs, kept until the last has ended, and what is counted of them.
 */
#ifndef SIM_REPORT_FORMATS_RESULTS_H
#define SIM_REPORT_FORMATS_RESULTS_H

#include "sim/report/formats/check_account.h"
#include "sim/stage/collect.h"
#include "sim/stage/run.h"

enum job_failure_kind { JOB_COVERAGE_TOO_LOW, JOB_NOTHING_RUN, JOB_INTERRUPTED, JOB_OUTPUT_UNWRITTEN, JOB_NOT_CHECKED, JOB_WEAKER_THAN_BASELINE };

/* What sets the exit status without being the failure of a run. */
struct job_failure {
	enum job_failure_kind kind;
	char name[48];    /* of its test case */
	const char *path; /* the first scenario file, for formats that need a place */
	char *message;    /* owned */
};

/* A row of the coverage, as summaries show it. */
struct coverage_figure {
	char *name; /* owned */
	const char *meaning;
	uint32_t covered, all, permille;
	uint32_t required_permille; /* 0: it has no threshold */
};

struct results {
	struct run_result *runs; /* owned; in the order of the scenarios */
	uint32_t count, room;
	uint32_t files;             /* scenario files */
	struct scenario *mistaken;  /* stands for each error; then nothing is run; owned */
	uint32_t files_with_errors; /* 0 with `mistaken`: the selection matches nothing */
	struct skipped_run *unrun;  /* owned */
	uint32_t unrun_count;
	struct job_failure *failures; /* owned */
	uint32_t failure_count;
	struct check_account account;
	char finding_counts[80]; /* of probe: "2 findings, 0 warnings"; else "" */
	struct coverage_figure *coverage; /* owned; none unless it was measured */
	uint32_t coverage_count;
	char *coverage_excluded; /* how much code the figures leave out; owned; NULL: none */
	char *coverage_link;     /* from the HTML report to that of the coverage; owned; NULL: one is not written */
};

struct tally_of_runs {
	uint32_t runs, failed, with_finding, with_hazard, with_warning, vacuous, inert;
	uint32_t duplicates; /* of the failed ones */
	uint64_t callbacks;
};

/* Has it failed only by findings that other runs show? Reports then leave it out, or call it skipped. */
static inline bool run_is_duplicate(const struct run_result *result)
{
	return result->failures && result->same_as;
}

/* Takes what the result owns; it is empty afterwards. */
void results_keep(struct results *results, struct run_result *result);
/* A failed run for each file that has a mistake. history: of nothing, as the HTML report wants it. */
void results_keep_mistakes(struct results *results, const struct collection *collection, bool history);
void results_skip(struct results *results, struct skipped_run skipped);
/* The failed run that stands for one that was skipped in strict mode. history: as above. */
struct run_result result_of_strict_skip(struct skipped_run skipped, bool is_strict_option, bool history);
/* Takes the message. */
void results_fail(struct results *results, struct job_failure failure);
/* Its id in reports, such as "coverage-min". */
const char *job_failure_id(const struct job_failure *failure);
void results_free(struct results *results);

void results_count(struct tally_of_runs *tally, const struct run_result *result);
struct tally_of_runs results_count_all(const struct results *results);

/* The id of the rule or of the warning, or "expectation", "not-run", or "mistake" of a file in which there is one. */
const char *verdict_id(const struct run_result *result, const struct verdict *verdict);
/* The same for a run that is stuck: "rest", "not-executed" or "interrupted". */
const char *run_end_id(const struct run_result *result);
/* The name of the directory that has the scenario's file; "" for none. */
void results_directory(const struct scenario *scenario, char *name, size_t size);
/* Did simulated daemons run, which have a core? */
bool results_have_core(const struct results *results);

#endif
