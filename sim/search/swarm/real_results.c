#include "sim/search/swarm/real_results.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/search/swarm/client_findings.h"
#include "sim/stage/core_choice.h"

bool real_outcome_add(struct swarm_worker *worker, const struct run_name *name, struct real_outcome *outcome)
{
	/* The signal may also have hit the programs, so an interrupted run does not count. */
	bool is_interrupted = worker->options->stop && atomic_load(worker->options->stop);
	bool counts = outcome->is_executed && !is_interrupted;
	struct swarm_error error = {.run = run_number(name)};

	if (!outcome->is_executed && !is_interrupted) {
		(void)snprintf(error.reason, sizeof error.reason, "%s", outcome->error);
		swarm_add_error(&worker->part, &error);
	}
	if (counts)
		sometimes_tally_add(&worker->part.totals.sometimes, outcome->sometimes);
	for (uint32_t i = 0; i < outcome->findings.count && counts; i++)
		swarm_add(&worker->part, &(struct swarm_finding){.found = outcome->findings.list[i],
								 .features = outcome->features,
								 .runs = 1,
								 .run = *name});
	for (uint32_t i = 0; i < outcome->seen.count && counts; i++) {
		struct discovery seen = outcome->seen.list[i];

		seen.run = run_number(name);
		if (seen.events < worker->learning->known[seen.signature])
			discoveries_add(&worker->part.discoveries, seen);
	}
	free(outcome->seen.list);
	return counts;
}

/* One defect often breaks several rules, so the first findings get most of the runs. */
static uint32_t shrink_runs_of(uint32_t earlier_findings)
{
	return earlier_findings == 0 ? 60 : earlier_findings < 3 ? 25 : 8;
}

static bool is_same_defect(const struct search_finding *one, const struct search_finding *other)
{
	return findings_match(one, other, BY_RULE) ||
	       (one->verdict.defect && one->verdict.defect == other->verdict.defect);
}

/* A search of a client is not about corosync, unless it runs a build that may have defects of its own. */
static bool is_inherent(const struct swarm_options *options, const struct swarm_finding *finding)
{
	const struct scenario *scenario = options->target->scenario;
	const bool is_known = verdict_is_in_every_corosync(&finding->found.verdict);

	if (options->draw.real)
		return is_known && !options->draw.base;
	return scenario_has_client_rules(scenario) && !finding->run.is_of_version_1 &&
	       finding_is_of_corosync(&finding->found) && (is_known || (!scenario->daemons && !core_default()));
}

uint32_t real_results_group(const struct swarm_options *options, struct swarm *swarm, struct swarm_result *results)
{
	uint32_t count = 0, shrunk = 0;

	swarm_sort_by_run(swarm);
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		const struct swarm_finding *finding = &swarm->findings[i];
		struct swarm_result *result = results;
		uint64_t runs;

		while (result < results + count && !is_same_defect(&result->finding.found, &finding->found))
			result++;
		if (result == results + count) {
			results[count++] =
				(struct swarm_result){.finding = *finding, .earliest = run_number(&finding->run)};
			continue;
		}
		runs = result->finding.runs + finding->runs;
		if (result->finding.is_unreproduced && !finding->is_unreproduced)
			result->finding = *finding;
		result->finding.runs = runs;
	}
	for (uint32_t i = 0, number = 0; i < count; i++) {
		struct swarm_result *result = &results[i];

		result->is_inherent = !options->only && is_inherent(options, &result->finding);
		if (result->is_inherent)
			continue;
		if (!result->finding.is_unreproduced && finding_fails(&options->known, &result->finding.found))
			result->shrink_runs = shrink_runs_of(shrunk++);
		(void)snprintf(result->name, sizeof result->name, "finding-%u", ++number);
	}
	return count;
}

void real_result_describe(struct swarm_result *result, const struct scenario *scenario)
{
	const struct search_finding *finding = &result->finding.found;
	struct verdict_words words = verdict_words(scenario, &finding->verdict);
	struct search_finding first_line = *finding;
	char summary[FINDING_SUMMARY_SIZE];

	if (finding->kind != FINDING_EXPECTATION) /* the other lines are its details */
		first_line.verdict.came[strcspn(finding->verdict.came, "\n")] = '\0';
	finding_summary(scenario, &first_line, summary);
	for (char *at = summary; (at = strchr(at, '\n'));)
		*at = ' ';
	result->nodes = scenario->node_count;
	result->steps = scenario->step_count;
	result->title = finding_is_of_client(finding) && *finding->subject && !finding->verdict.defect
				? text_format("%s in %s()", summary, finding->subject)
				: text_copy(summary);
	result->observed = text_copy(finding->verdict.came);
	result->explanation = text_copy(words.why);
	verdict_words_free(&words);
}

const char *real_result_details(const struct swarm_result *result)
{
	return result->finding.found.kind == FINDING_EXPECTATION ? "" : strchrnul(result->observed, '\n');
}
