/*
 * votesim bench changes: how many membership changes a second. A settled cluster,
 * a tracker on every node; its last node is split off and comes back, again and
 * again. Prints one JSON line.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/base/ensure.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/stage/run.h"

struct bench {
	uint64_t nodes, changes;
	bool checks;
	struct scenario scenario;
	struct vq_config config;
	struct index_list groups[2];
	uint32_t *all;
};

static void make_cluster(struct bench *bench)
{
	uint32_t n = (uint32_t)bench->nodes;
	struct vq_config_node *votes = allocate(n, sizeof *votes);
	struct scenario_node *nodes = allocate(n, sizeof *nodes);
	struct scenario_client *clients = allocate(n, sizeof *clients);

	bench->config.node_count = n;
	bench->config.nodes = votes;
	bench->all = allocate(n, sizeof *bench->all);
	for (uint32_t i = 0; i < n; i++) {
		votes[i] = (struct vq_config_node){i + 1, 1};
		nodes[i] = (struct scenario_node){.nodeid = i + 1, .config = &bench->config};
		clients[i] = (struct scenario_client){.name = "tracker", .node = i, .callbacks = 14};
		bench->all[i] = i;
	}
	bench->groups[0] = (struct index_list){n - 1, bench->all};
	bench->groups[1] = (struct index_list){1, bench->all + n - 1};
	bench->scenario = (struct scenario){
		.path = "bench",
		.name = "bench",
		.description = "",
		.variant = "",
		.node_count = n,
		.nodes = nodes,
		.client_count = n,
		.clients = clients,
		.totem = TOTEM_DEFAULTS,
		.network = {.latency_ns = 100000},
	};
}

static void make_steps(struct bench *bench)
{
	uint32_t n = (uint32_t)bench->nodes;
	uint32_t count = n + 1 + (uint32_t)bench->changes;
	struct step *steps = allocate(count, sizeof *steps);

	for (uint32_t i = 0; i < count; i++) {
		struct step *step = &steps[i];

		step->settle = true;
		step->at = (struct position){i + 1, 1};
		if (i == 0) {
			step->verb = VERB_START;
			step->nodes = (struct index_list){n, bench->all};
			step->together = true;
		} else if (i <= n) {
			step->verb = VERB_TRACKSTART;
			step->client = i - 1;
			step->request = (struct vq_request){.op = VQ_OP_TRACKSTART, .flags = VQ_TRACK_CHANGES};
		} else if ((i - n) % 2) {
			step->verb = VERB_PARTITION;
			step->group_count = 2;
			step->groups = bench->groups;
		} else {
			step->verb = VERB_HEAL;
		}
	}
	bench->scenario.steps = steps;
	bench->scenario.step_count = count;
}

static double seconds_now(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (double)now.tv_sec + 1e-9 * (double)now.tv_nsec;
}

static void count_verdict(void *ctx, const struct verdict *verdict)
{
	uint64_t *failures = ctx;

	*failures += verdict_fails(verdict);
}

/* False: the run failed, and its figures mean nothing. */
static bool measure_bench(struct bench *bench)
{
	struct stage stage = {0};
	struct trace trace;
	uint64_t failures = 0;
	double start, seconds;
	char hash[33];

	trace_init(&trace, &bench->scenario, false, false, false);
	stage_open(&stage,
		   &(struct stage_plan){.scenario = &bench->scenario,
					.choice = choice_plain,
					.report = bench->checks ? count_verdict : NULL,
					.ctx = &failures,
					.observers = &(struct observer){.ctx = &trace, .observe = trace_observe},
					.observer_count = 1});
	stage_take_step(&stage, (uint32_t)bench->nodes);
	start = seconds_now();
	stage_run(&stage);
	seconds = seconds_now() - start;
	failures += world_stuck(stage.world) != NULL;
	trace_hash(&trace, hash);
	printf("{\"bench\": \"changes\", \"nodes\": %llu, \"changes\": %llu, \"checks\": %s, \"seconds\": %.6f, "
	       "\"changes_per_second\": %.1f, \"events\": %llu, \"world_bytes\": %zu, \"judge_bytes\": %zu, "
	       "\"failures\": %llu, \"trace\": \"%s\"}\n",
	       (unsigned long long)bench->nodes, (unsigned long long)bench->changes, bench->checks ? "true" : "false",
	       seconds, (double)bench->changes / seconds, (unsigned long long)world_events(stage.world),
	       world_bytes(stage.world), check_size(&bench->scenario), (unsigned long long)failures, hash);
	trace_free(&trace);
	stage_close(&stage);
	return failures == 0;
}

static void free_bench(struct bench *bench)
{
	free((void *)(uintptr_t)bench->config.nodes);
	free((void *)(uintptr_t)bench->scenario.nodes);
	free((void *)(uintptr_t)bench->scenario.clients);
	free((void *)(uintptr_t)bench->scenario.steps);
	free(bench->all);
}

static int take_bench_option(void *ctx, const struct option_given *given)
{
	struct bench *bench = ctx;

	switch (given->option) {
	case OPTION_BENCH_NODES:
		bench->nodes = given->number;
		return 0;
	case OPTION_CHANGES:
		bench->changes = given->number;
		return 0;
	case OPTION_NO_CHECKS:
		bench->checks = false;
		return 0;
	default:
		option_without_code(given);
	}
}

int command_bench(int argc, char **argv)
{
	struct bench bench = {.nodes = 3, .changes = 20000, .checks = true};
	int status = take_options(COMMAND_BENCH, argc, argv, take_bench_option, &bench);

	if (status)
		return status;
	if (optind + 1 != argc || strcmp(argv[optind], "changes") != 0)
		return usage_error(
			"usage: votesim bench changes [--nodes 2..4096] [--changes 1..1000000] [--no-checks]");
	make_cluster(&bench);
	make_steps(&bench);
	status = real_core_option_require(&bench.scenario);
	if (status == 0 && !measure_bench(&bench))
		status = EXIT_FAILED;
	free_bench(&bench);
	return status;
}
