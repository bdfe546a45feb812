/* For tests: what came of the stories, a line each: tool_play corosync.conf cib.xml EVENTS SEEDS JOBS [MEND...] */
#include <stdio.h>
#include <stdlib.h>

#include "sim/search/outage/outcome.h"

static double seconds(uint64_t ns)
{
	return (double)ns / 1e9;
}

static void put_nodes(const struct outcome *outcome, uint32_t nodes)
{
	for (uint32_t node = 0; node < outcome->node_count; node++)
		if (nodes >> node & 1)
			printf(" %s", outcome->nodes[node]);
}

static void put_play(const struct outcome *outcome, const struct outcome_play *play)
{
	const struct cib_service *services = outcome->services.services;

	for (uint32_t i = 0; i < play->down_count; i++)
		printf("  down %s %.0f %.0f%s%s%s\n", outcome->nodes[play->downs[i].node],
		       seconds(play->downs[i].from_ns), seconds(play->downs[i].until_ns),
		       play->downs[i].fenced ? " fenced" : "", play->downs[i].by != OUTAGE_NOBODY ? " by " : "",
		       play->downs[i].by != OUTAGE_NOBODY ? outcome->nodes[play->downs[i].by] : "");
	for (uint32_t i = 0; i < play->away_count; i++)
		printf("  away %s %.0f %.0f%s\n", services[play->aways[i].service].id,
		       seconds(play->aways[i].from_ns), seconds(play->aways[i].until_ns),
		       play->aways[i].lasts ? " lasts" : "");
	for (uint32_t i = 0; i < play->twice_count; i++) {
		printf("  twice %s %.0f %.0f", services[play->twices[i].service].id, seconds(play->twices[i].from_ns),
		       seconds(play->twices[i].until_ns));
		put_nodes(outcome, play->twices[i].nodes);
		putchar('\n');
	}
	for (uint32_t i = 0; i < play->stale_count; i++)
		printf("  stale %s %.0f %s %s\n", services[play->stales[i].service].id,
		       seconds(play->stales[i].from_ns), outcome->nodes[play->stales[i].node],
		       outcome->nodes[play->stales[i].newer]);
}

static bool tell(void *ctx, const struct outcome *outcome, uint32_t story, uint32_t played, uint32_t total)
{
	const struct outcome_story *told = story == OUTAGE_NOBODY ? NULL : &outcome->stories[story];
	const struct outcome_play *play = told && told->play_count ? &told->plays[told->play_count - 1] : NULL;

	(void)ctx;
	printf("%u of %u", played, total);
	if (play) {
		printf(" %s seed %llu%s%s\n", told->name, (unsigned long long)play->seed, play->trouble ? ": " : "",
		       play->trouble ? play->trouble : "");
		put_play(outcome, play);
	} else {
		putchar('\n');
	}
	fflush(stdout);
	return true;
}

int main(int count, char **arguments)
{
	struct scenario_set set;
	struct outcome outcome;
	struct outage_plan plan = {.progress = tell};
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
	plan.mends = (const char *const *)(arguments + 6);
	plan.mend_count = (uint32_t)count - 6;
	if (!outage_play(&plan, &outcome, why, sizeof why)) {
		fprintf(stderr, "%s\n", why);
		return 2;
	}
	outcome_free(&outcome);
	scenario_free(&set);
	return 0;
}
