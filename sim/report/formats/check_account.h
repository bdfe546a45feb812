/*
 * What a job has checked. Each thing that the user has asked for ends in one of three states. The summary, the exit
 * status, baselines and the reports all read this account, so none of them can take a missing check for a pass.
 */
#ifndef SIM_REPORT_FORMATS_CHECK_ACCOUNT_H
#define SIM_REPORT_FORMATS_CHECK_ACCOUNT_H

#include <stdio.h>

#include "sim/stage/run.h"

enum check_state {
	STATE_CHECKED,
	STATE_NOT_APPLICABLE, /* the program or the cluster has shown a design to which it does not apply */
	STATE_NOT_CHECKED,
};

/* What follows if it is not checked. */
enum check_demand {
	DEMAND_NONE,     /* nothing: no option asks for it, or a warning of its run has reported it */
	DEMAND_LEFT_OUT, /* nothing: the scenarios that can check it are not part of this job */
	DEMAND_FAILURE,  /* the job fails, unless `--known cannot-fail` accepts that */
	DEMAND_ERROR,    /* the status is 2, because the whole option has checked nothing */
};

struct check_entry {
	const char *id;      /* one word, which baselines store */
	const char *subject; /* its name in the summary; NULL: the id */
	enum check_state state;
	enum check_demand demand;
	uint32_t count;       /* how often it was checked, in */
	const char *unit;     /* these, in the singular */
	const char *reason;   /* why it is not checked, or the evidence that it is not applicable */
	const char *failure;  /* with DEMAND_ERROR: completes "3 passed, but" */
	uint32_t checked_by;  /* of probe: a scenario with one of these flags can check it; 0: no run matters */
	bool shows_count;     /* the summary says how often it was checked */
	bool is_summarized;   /* another line of the summary says why it is not checked */
	bool has_job_failure; /* which reports it, so that it needs no test case of its own */
};

/* A value that probe has derived from the program, and on which its checks depend. */
struct derived_fact {
	const char *name;
	char value[16];
};

struct check_account {               /* all zero: empty */
	struct check_entry *entries; /* owned, with their id, subject and reason */
	uint32_t count;
	struct derived_fact *facts; /* owned */
	uint32_t fact_count;
};

/* Copies the id, the subject and the reason. Unless it is not applicable, its count decides its state. */
void check_account_add(struct check_account *account, struct check_entry entry);
void check_account_add_fact(struct check_account *account, const char *name, const char *value);
/* For scenarios that users have written: their claims, and the warnings `cannot-fail`. */
void check_account_add_runs(struct check_account *account, const struct run_result *runs, uint32_t count);
/* NULL: there is none. */
const struct check_entry *check_account_find(const struct check_account *account, const char *id);
const char *check_account_fact(const struct check_account *account, const char *name);
void check_account_print_counts(const struct check_account *account, FILE *to);
void check_account_print_gaps(const struct check_account *account, FILE *to);
void check_account_free(struct check_account *account);

/* "checked", "not-applicable" or "not-checked" */
const char *check_state_name(enum check_state state);
/* What the summary calls its state, such as "not checked". "": it gives only the reason. NULL: it has neither. */
const char *check_entry_label(const struct check_entry *entry);
/* Also by a finding that is accepted. */
bool check_entry_is_violated_by(const struct check_account *account, const struct check_entry *entry,
				const struct verdict *verdict);
/* Its line of the summary. The caller frees it. */
char *check_entry_text(const struct check_entry *entry);

#endif
