#include "sim/command/run/job_account.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/run/baseline_changes.h"

/* `summary` completes "3 passed, but". */
static void add_job_failure(const struct accounted_job *job, struct job_failure failure, const char *summary)
{
	failure.path = job->path;
	results_fail(job->results, failure);
	if (!job->verdicts->job_failure)
		job->verdicts->job_failure = summary;
}

/* What `run` reports as the warning cannot-fail, probe reports in its account. The same id accepts both. */
static bool accepts_unchecked(const struct accounted_job *job)
{
	const uint32_t index = known_ids_find(job->known, warning_id(WARNING_CANNOT_FAIL));

	if (index != UINT32_MAX)
		job->verdicts->has_matched[index] = true;
	return index != UINT32_MAX;
}

/* A failed run has priority, because it is often why something was not checked. Returns whether the job fails. */
static bool fail_unchecked(const struct accounted_job *job, enum check_demand demand)
{
	const struct check_account *account = &job->results->account;
	const uint32_t before = job->results->failure_count;

	for (uint32_t i = 0; i < account->count && !job->verdicts->failed; i++) {
		struct check_entry *entry = &account->entries[i];
		struct job_failure failure = {.kind = demand == DEMAND_ERROR ? JOB_NOTHING_RUN : JOB_NOT_CHECKED};

		if (entry->state != STATE_NOT_CHECKED || entry->demand != demand ||
		    (demand == DEMAND_FAILURE && accepts_unchecked(job)))
			continue;
		entry->has_job_failure = true;
		(void)snprintf(failure.name, sizeof failure.name, "check %.*s", (int)sizeof failure.name - 8,
			       entry->id);
		failure.message = demand == DEMAND_ERROR ? text_copy(entry->failure) : check_entry_text(entry);
		add_job_failure(
			job, failure,
			demand == DEMAND_ERROR ? entry->failure
			: job->known->is_of_project
				? "not everything was checked ('known: [cannot-fail]' under 'test' accepts that)"
				: "not everything was checked (--known cannot-fail accepts that)");
		if (demand == DEMAND_ERROR) /* The first one explains the others. */
			break;
	}
	return job->results->failure_count > before;
}

int job_account_decide(const struct accounted_job *job, int status)
{
	struct baseline_option *baseline = job->baseline;
	struct check_account *account = &job->results->account;
	char *weaker = baseline->path && job->has_run_all ? baseline_compare(baseline, account) : NULL;

	if (!job->results->failure_count && fail_unchecked(job, DEMAND_ERROR))
		status = EXIT_USAGE;
	if (weaker && !baseline->updates)
		add_job_failure(job,
				(struct job_failure){JOB_WEAKER_THAN_BASELINE, "the checks of the baseline apply",
						     .message = weaker},
				"less was checked than in the baseline");
	else
		free(weaker);
	if (baseline_option_finish(baseline, account,
				   status == EXIT_HELD && !job->verdicts->failed && job->has_run_all) != 0) {
		add_job_failure(job,
				(struct job_failure){JOB_OUTPUT_UNWRITTEN, "the baseline is written",
						     .message = text_copy("the baseline could not be written")},
				"a file could not be written");
		status = EXIT_USAGE;
	}
	if (status == EXIT_HELD && job->has_run_all)
		(void)fail_unchecked(job, DEMAND_FAILURE);
	return status;
}
