/* For tests: prints the result of each run. Usage: tool_outage corosync.conf cib.xml EVENTS SEEDS JOBS [CHANGE...] */
#include <stdio.h>
#include <stdlib.h>

#include "sim/admin/outage/outage_text.h"

static double seconds(uint64_t ns)
{
	return (double)ns / 1e9;
}

static void write_nodes(const struct outcome *outcome, uint32_t nodes)
{
	for (uint32_t node = 0; node < outcome->node_count; node++)
		if (nodes >> node & 1)
			printf(" %s", outcome->nodes[node]);
}

static void write_run(const struct outcome *outcome, const struct outcome_run *run)
{
	const struct cib_service *services = outcome->services.services;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		printf("  down %s %.0f %.0f%s%s%s\n", outcome->nodes[run->power_offs[i].node],
		       seconds(run->power_offs[i].from_ns), seconds(run->power_offs[i].until_ns),
		       run->power_offs[i].fenced ? " fenced" : "", run->power_offs[i].by != OUTAGE_NONE ? " by " : "",
		       run->power_offs[i].by != OUTAGE_NONE ? outcome->nodes[run->power_offs[i].by] : "");
	for (uint32_t i = 0; i < run->confirmation_count; i++)
		printf("  confirmed %s %.0f\n", outcome->nodes[run->confirmations[i].node],
		       seconds(run->confirmations[i].at_ns));
	for (uint32_t i = 0; i < run->downtime_count; i++)
		printf("  away %s %.0f %.0f%s\n", services[run->downtimes[i].service].id,
		       seconds(run->downtimes[i].from_ns), seconds(run->downtimes[i].until_ns),
		       run->downtimes[i].persists ? " lasts" : "");
	for (uint32_t i = 0; i < run->overlap_count; i++) {
		printf("  twice %s %.0f %.0f", services[run->overlaps[i].service].id,
		       seconds(run->overlaps[i].from_ns), seconds(run->overlaps[i].until_ns));
		write_nodes(outcome, run->overlaps[i].nodes);
		putchar('\n');
	}
	for (uint32_t i = 0; i < run->stale_count; i++)
		printf("  stale %s %.0f %s %s\n", services[run->stales[i].service].id,
		       seconds(run->stales[i].from_ns), outcome->nodes[run->stales[i].node],
		       outcome->nodes[run->stales[i].newer]);
}

static bool print_progress(void *, const struct outcome *outcome, uint32_t sequence, uint32_t finished,
			   uint32_t total)
{
	const struct outcome_sequence *current = sequence == OUTAGE_NONE ? NULL : &outcome->sequences[sequence];
	const struct outcome_run *run = current && current->run_count ? &current->runs[current->run_count - 1] : NULL;

	printf("%u of %u", finished, total);
	if (run) {
		printf(" %s seed %llu%s%s\n", current->name, (unsigned long long)run->seed, run->error ? ": " : "",
		       run->error ? run->error : "");
		write_run(outcome, run);
	} else {
		putchar('\n');
	}
	fflush(stdout);
	return true;
}

/* The advice is the first candidate, without a trial. */
static void print_findings(const struct outcome *outcome)
{
	struct outage_analysis analysis;

	analysis_make(&analysis, outcome);
	for (uint32_t i = 0; i < analysis.finding_count; i++) {
		const struct outage_finding *finding = &analysis.findings[i];
		struct outage_advice list[ADVICE_MAX];

		(void)advice_candidates(&analysis, finding, list);
		printf("finding %s%s: %s\nadvice %s %s\n", outage_problem_id(finding->problem),
		       finding_is_fixable(finding) ? " fixable" : "", describe_problem(&analysis, finding),
		       list->text, list->setting ? list->setting : "");
	}
	analysis_free(&analysis);
}

int main(int count, char **arguments)
{
	struct scenario_set set;
	struct outcome outcome;
	struct outage_plan plan = {.progress = print_progress};
	char why[4096] = "";

	if (count < 6 || scenario_read_conf_for(arguments[1], 0, &set, why, sizeof why) != 0) {
		fprintf(stderr, "%s\n", why);
		return 2;
	}
	plan.cluster = set.scenarios;
	plan.cib_path = arguments[2];
	plan.events = (uint32_t)atoi(arguments[3]);
	plan.only = plan.events ? NULL : arguments[3];
	plan.events = plan.events ? plan.events : 2;
	plan.seeds = (uint32_t)atoi(arguments[4]);
	plan.jobs = (uint32_t)atoi(arguments[5]);
	plan.changes = (const char *const *)(arguments + 6);
	plan.change_count = (uint32_t)count - 6;
	if (!outage_run_all(&plan, &outcome, why, sizeof why)) {
		fprintf(stderr, "%s\n", why);
		return 2;
	}
	print_findings(&outcome);
	outcome_free(&outcome);
	scenario_free(&set);
	return 0;
}
