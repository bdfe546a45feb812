/* Keeping results and counting them. */
#include "sim/report/formats/results.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/formats/history.h"
#include "sim/base/printable.h"

void results_keep(struct results *results, struct run_result *result)
{
	results->runs = grown_memory(results->runs, results->count, &results->room, sizeof *results->runs);
	results->runs[results->count++] = *result;
	memset(result, 0, sizeof *result);
}

/* A run that was not executed, with one failure whose text the caller writes. */
static struct run_result failure_without_run(const struct scenario *scenario, bool history)
{
	struct run_result result = {.scenario = scenario, .plain = true, .failures = 1, .verdict_count = 1};
	struct trace nothing;

	result.verdicts = allocate(1, sizeof *result.verdicts);
	result.verdicts[0] = verdict_of_scenario(scenario->at, 0);
	trace_init(&nothing, scenario, false, false, false);
	trace_hash(&nothing, result.hash);
	trace_free(&nothing);
	if (history)
		result.left[0] = (struct run_left){&history_watcher, history_watcher.begin(scenario, NULL)};
	return result;
}

/* The file bears its own name: whatever its scenario is called cannot be trusted. */
static void keep_mistake(struct results *results, struct scenario *scenario, const struct mistaken *mistaken,
			 bool history)
{
	const char *folder = strrchr(mistaken->path, '/');
	size_t size = utf8_cut(mistaken->what, strlen(mistaken->what), sizeof((struct verdict *)0)->came - 4);
	struct run_result result;

	*scenario = (struct scenario){.path = mistaken->path,
				      .name = folder && folder[1] ? folder + 1 : mistaken->path,
				      .variant = "",
				      .at = mistaken->at};
	result = failure_without_run(scenario, history);
	result.mistaken = true;
	snprintf(result.verdicts->came, sizeof result.verdicts->came, "%.*s%s", (int)size, mistaken->what,
		 mistaken->what[size] ? "..." : "");
	results_keep(results, &result);
}

struct run_result result_of_strict_skip(struct skipped_run skipped, bool is_strict_option, bool history)
{
	struct run_result result = failure_without_run(skipped.scenario, history);
	struct verdict *verdict = result.verdicts;

	result.is_skipped = true;
	snprintf(verdict->expected, sizeof verdict->expected, "the scenario runs (%s)",
		 is_strict_option ? "--strict" : "strict: true");
	snprintf(verdict->came, sizeof verdict->came, "not run: %s", skipped.reason);
	snprintf(verdict->why, sizeof verdict->why,
		 "a skipped run fails in strict mode: enable that run, or select only the others");
	return result;
}

void results_keep_mistakes(struct results *results, const struct collection *collection, bool history)
{
	results->mistaken = allocate(collection->mistakes, sizeof *results->mistaken);
	for (uint32_t i = 0; i < collection->mistakes; i++) {
		keep_mistake(results, &results->mistaken[i], &collection->mistaken[i], history);
		if (!collection->bad_selection &&
		    (i == 0 || strcmp(collection->mistaken[i].path, collection->mistaken[i - 1].path) != 0))
			results->files_with_errors++;
	}
	results->files = collection->set_count + results->files_with_errors;
	for (uint32_t i = 0; i < collection->run_count; i++)
		results_skip(results, (struct skipped_run){collection->runs[i],
							   collection->bad_selection ? "the selection has an error"
										     : "another file has an error"});
}

void results_skip(struct results *results, struct skipped_run skipped)
{
	results->unrun = doubled(results->unrun, results->unrun_count, sizeof *results->unrun);
	results->unrun[results->unrun_count++] = skipped;
}

const char *job_failure_id(const struct job_failure *failure)
{
	static const char *const ids[] = {[JOB_COVERAGE_TOO_LOW] = "coverage-min",
					  [JOB_NOTHING_RUN] = "nothing-run",
					  [JOB_INTERRUPTED] = "interrupted",
					  [JOB_OUTPUT_UNWRITTEN] = "output",
[JOB_NOT_CHECKED] = "not-checked",
[JOB_WEAKER_THAN_BASELINE] = "baseline"};

	return ids[failure->kind];
}

void results_fail(struct results *results, struct job_failure failure)
{
	results->failures = doubled(results->failures, results->failure_count, sizeof *results->failures);
	results->failures[results->failure_count++] = failure;
}

void results_free(struct results *results)
{
	for (uint32_t i = 0; i < results->failure_count; i++)
		free(results->failures[i].message);
	free(results->failures);
	check_account_free(&results->account);
	for (uint32_t i = 0; i < results->coverage_count; i++)
		free(results->coverage[i].name);
	free(results->coverage);
	free(results->coverage_excluded);
	free(results->coverage_link);
	for (uint32_t i = 0; i < results->count; i++)
		run_result_free(&results->runs[i]);
	free(results->runs);
	free(results->mistaken);
	free(results->unrun);
	memset(results, 0, sizeof *results);
}

void results_count(struct tally_of_runs *tally, const struct run_result *result)
{
	tally->runs++;
	tally->failed += result->failures > 0;
	tally->duplicates += run_is_duplicate(result);
	tally->with_finding += result->findings > 0;
	tally->with_hazard += result->hazards > 0;
	tally->with_warning += result->warnings > 0;
	tally->vacuous += result->vacuous;
	tally->inert += result->inert;
	tally->callbacks += result->callbacks;
}

struct tally_of_runs results_count_all(const struct results *results)
{
	struct tally_of_runs tally = {0};

	for (uint32_t i = 0; i < results->count; i++)
		results_count(&tally, &results->runs[i]);
	return tally;
}

const char *verdict_id(const struct run_result *result, const struct verdict *verdict)
{
	if (result->mistaken)
		return "mistake";
	if (result->is_skipped)
		return "not-run";
	if (verdict->warning)
		return warning_id((enum warning_kind)verdict->warning);
	return verdict->rule < check_rule_count ? check_rules[verdict->rule].id : "expectation";
}

const char *run_end_id(const struct run_result *result)
{
	if (result->interrupted)
		return "interrupted";
	return result->not_executed ? "not-executed" : "rest";
}

void results_directory(const struct scenario *scenario, char *name, size_t size)
{
	const char *end = strrchr(scenario->path, '/');
	const char *start = end;

	while (start && start > scenario->path && start[-1] != '/')
		start--;
	snprintf(name, size, "%.*s", end ? (int)(end - start) : 0, end ? start : "");
}

bool results_have_core(const struct results *results)
{
	return results->count && !results->mistaken && !results->runs[0].scenario->daemons;
}
