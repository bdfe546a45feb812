/* The exit status that follows from the account of what a job has checked, and from its baseline. */
#ifndef SIM_COMMAND_RUN_JOB_ACCOUNT_H
#define SIM_COMMAND_RUN_JOB_ACCOUNT_H

#include "sim/command/run/baseline_option.h"

struct accounted_job {
	struct results *results;
	struct verdicts *verdicts;
	struct baseline_option *baseline;
	const struct known_ids *known;
	const char *path; /* the first scenario file, for reports that need a place */
	bool has_run_all;
};

/* Adds the job's failures to its results, and updates the baseline. Returns `status`, or EXIT_USAGE. */
int job_account_decide(const struct accounted_job *job, int status);

#endif
