/*
 * Measures how many runs it takes to find known defects of corosync, with and without --learn: the median over many
 * seeds. Prints a line of JSON for each defect.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/scenario.h"
#include "sim/search/swarm/swarm.h"

#define SEEDS_MAX 100u

static const struct known_defect {
	const char *name, *cluster;
	uint32_t kind, hazard, features;
	const char *rule;
} known_defects[] = {
	{"two quorate parts: allow_downscale", "nodes: 5, quorum: {allow_downscale: 1}", FINDING_HAZARD, 2,
	 FEATURE_ALLOW_DOWNSCALE, "I1"},
	{"two quorate parts: last_man_standing", "nodes: 4, quorum: {last_man_standing: 1}", FINDING_HAZARD, 1,
	 FEATURE_LAST_MAN_STANDING, "I1"},
	{"two quorate parts: last_man_standing, wait_for_all",
	 "nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}", FINDING_VIOLATION, 0,
	 FEATURE_LAST_MAN_STANDING | FEATURE_WAIT_FOR_ALL, "I1"},
	{"two quorate parts: auto_tie_breaker", "nodes: 4, quorum: {auto_tie_breaker: 1}", FINDING_VIOLATION, 0,
	 FEATURE_AUTO_TIE_BREAKER, "I1"},
	{"one ring, two answers: allow_downscale", "nodes: 5, quorum: {allow_downscale: 1}", FINDING_HAZARD, 2,
	 FEATURE_ALLOW_DOWNSCALE, "I2"},
	{"one ring, two answers: last_man_standing, wait_for_all",
	 "nodes: 4, quorum: {last_man_standing: 1, wait_for_all: 1}", FINDING_VIOLATION, 0,
	 FEATURE_LAST_MAN_STANDING | FEATURE_WAIT_FOR_ALL, "I2"},
	{"one ring, two answers: wait_for_all", "nodes: 4, quorum: {wait_for_all: 1}", FINDING_VIOLATION, 0,
	 FEATURE_WAIT_FOR_ALL, "I2"},
};

static bool find_defect(const struct swarm *swarm, const struct known_defect *defect, uint64_t *run)
{
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		const struct swarm_finding *finding = &swarm->findings[i];
		const struct search_finding *found = &finding->found;

		if (found->kind != defect->kind || found->hazard != defect->hazard ||
		    finding->features != defect->features || strcmp(check_rules[found->rule].id, defect->rule) != 0)
			continue;
		*run = run_number(&finding->run);
		return true;
	}
	return false;
}

/* Returns the number of runs that it took, or `limit` if the defect was not found. */
static uint64_t runs_until_found(const struct known_defect *defect, const struct scenario *base, uint64_t seed,
				 uint64_t limit, bool learns)
{
	struct swarm_options options = {.workload = &workload_simulated,
					.draw = {.base = base, .events_max = 8, .no_administrator = true},
					.seed = seed,
					.jobs = 1};
	struct discoveries discoveries = {0};
	bool is_found = false;
	uint64_t run = limit;

	while (options.first < limit && !is_found) {
		struct swarm swarm;

		options.count = generation_of(LEARNING_SIMULATED, options.first).end - options.first;
		options.earlier = learns ? &discoveries : NULL;
		swarm_run(&options, &swarm);
		discoveries_merge(&discoveries, &swarm.discoveries);
		is_found = find_defect(&swarm, defect, &run);
		options.first += options.count;
		swarm_free(&swarm);
	}
	free(discoveries.list);
	return run < limit ? run + 1 : limit;
}

static int by_size(const void *x, const void *y)
{
	const uint64_t *a = x, *b = y;

	return (*a > *b) - (*a < *b);
}

static uint64_t median(const struct known_defect *defect, const struct scenario *base, uint32_t seeds, uint64_t limit,
		       bool learns)
{
	uint64_t runs[SEEDS_MAX];

	for (uint32_t i = 0; i < seeds; i++)
		runs[i] = runs_until_found(defect, base, i + 1, limit, learns);
	qsort(runs, seeds, sizeof *runs, by_size);
	return (runs[(seeds - 1) / 2] + runs[seeds / 2]) / 2;
}

int main(int argc, char **argv)
{
	uint32_t seeds = argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : 20;
	uint64_t limit = argc > 2 ? strtoull(argv[2], NULL, 10) : 20000;

	if (seeds == 0 || seeds > SEEDS_MAX || limit == 0) {
		fprintf(stderr, "usage: bench_learning [SEEDS [RUNS]], SEEDS up to %u\n", SEEDS_MAX);
		return 2;
	}
	for (size_t i = 0; i < countof(known_defects); i++) {
		const struct known_defect *defect = &known_defects[i];
		struct scenario_set set;
		char text[256], message[1024];

		(void)snprintf(text, sizeof text, "scenario: s\ncluster: {%s}\nsteps: [start: all]\n",
			       defect->cluster);
		ALWAYS_GETS(scenario_parse(text, strlen(text), "s.yaml", &set, message, sizeof message) == 0);
		printf("{\"bench\": \"learning\", \"defect\": \"%s\", \"seeds\": %u, \"runs\": %llu, ", defect->name,
		       seeds, (unsigned long long)limit);
		printf("\"blind\": %llu, ",
		       (unsigned long long)median(defect, &set.scenarios[0], seeds, limit, false));
		printf("\"learns\": %llu}\n",
		       (unsigned long long)median(defect, &set.scenarios[0], seeds, limit, true));
		fflush(stdout);
		scenario_free(&set);
	}
	return 0;
}
