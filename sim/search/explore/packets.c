#include "sim/search/explore/packets.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/findings/search_finding.h"
#include "sim/search/findings/startup.h"
#include "sim/stage/batch.h"
#include "sim/stage/collect.h"
#include "sim/judge/claims.h"
#include "sim/judge/sanitizer_rules.h"

#define RUNS_PER_THREAD 8u /* in a batch; the runs after the last relevant packet are wasted */

/* ---- the times of steps ---- */

struct times {
	const struct scenario *scenario;
	uint64_t *started_ns, *ended_ns; /* by step */
	uint8_t *up;                     /* by step and node: was it up at the end of the step? */
	uint8_t *is_up;
	uint64_t down_ns; /* of the last crash */
};

static void *times_begin(const struct scenario *scenario, const void *)
{
	struct times *times = allocate(1, sizeof *times);

	times->scenario = scenario;
	times->started_ns = allocate(scenario->step_count, sizeof *times->started_ns);
	times->ended_ns = allocate(scenario->step_count, sizeof *times->ended_ns);
	times->up = allocate((size_t)scenario->step_count * scenario->node_count, 1);
	times->is_up = allocate(scenario->node_count, 1);
	return times;
}

static void times_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct times *times = ctx;

	if (observation->kind == OBSERVE_NODE_UP || observation->kind == OBSERVE_NODE_DOWN)
		times->is_up[observation->node] = observation->kind == OBSERVE_NODE_UP;
	if (observation->kind == OBSERVE_NODE_DOWN && observation->number == DOWN_CRASH)
		times->down_ns = observation->time_ns;
	if (observation->kind == OBSERVE_STEP_BEGIN)
		times->started_ns[observation->step] = observation->time_ns;
	if (observation->kind != OBSERVE_STEP_END)
		return;
	times->ended_ns[observation->step] = observation->time_ns;
	memcpy(times->up + (size_t)observation->step * times->scenario->node_count, times->is_up,
	       times->scenario->node_count);
}

static void *times_end(void *ctx)
{
	return ctx;
}

static void times_free(void *data)
{
	struct times *times = data;

	free(times->started_ns);
	free(times->ended_ns);
	free(times->up);
	free(times->is_up);
	free(times);
}

static const struct watcher times_watcher = {
	.sees = SEES_CLUSTER,
	.begin = times_begin,
	.observe = times_observe,
	.end = times_end,
	.free = times_free,
};

/* ---- scenarios ---- */

/* The scenario up to `step`, during which the node crashes after `packet`. A single allocation. */
static struct scenario *scenario_with_crash(const struct scenario *from, uint32_t step, uint32_t node,
					    uint32_t packet)
{
	struct {
		struct scenario scenario;
		uint32_t node;
		struct step steps[];
	} *block = allocate(1, sizeof *block + (step + 2) * sizeof *block->steps);

	block->scenario = *from;
	block->node = node;
	memcpy(block->steps, from->steps, (step + 1) * sizeof *block->steps);
	if (step == 0) /* `always` begins when that step is complete, and the crash cuts it short */
		block->steps[0].always_after = NULL;
	block->steps[step + 1] = (struct step){
		.verb = VERB_CRASH,
		.at = from->steps[step].at,
		.nodes = {1, &block->node},
		.packet = packet,
		.has_after = true,
	};
	block->scenario.steps = block->steps;
	block->scenario.step_count = step + 2;
	return &block->scenario;
}

static bool changes_cluster(const struct step *step)
{
	return step->verb == VERB_START || step->verb == VERB_RESUME || step->verb == VERB_PARTITION ||
	       step->verb == VERB_HEAL || step->verb == VERB_LINK || step->verb == VERB_STOP;
}

/* ---- the search ---- */

struct packet_trial { /* of one node in one step */
	struct packet_search *search;
	uint32_t step, node, packet;
	uint64_t duration_ns; /* how long the step takes without a crash */
	bool is_over;
};

static bool is_same_finding(const struct verdict *one, const struct verdict *other)
{
	const struct search_finding a = finding_of_verdict(one), b = finding_of_verdict(other);

	return findings_match(&a, &b, BY_RULE);
}

static void add_finding(struct packet_trial *trial, const struct verdict *verdict)
{
	struct packet_search *search = trial->search;
	struct packet_finding *last = search->finding_count ? &search->findings[search->finding_count - 1] : NULL;

	if (last && last->step == trial->step && last->node == trial->node && last->last + 1 == trial->packet &&
	    is_same_finding(&last->verdict, verdict)) {
		last->last = trial->packet;
		return;
	}
	search->findings = doubled(search->findings, search->finding_count, sizeof *search->findings);
	search->findings[search->finding_count++] = (struct packet_finding){
		.step = trial->step,
		.node = trial->node,
		.first = trial->packet,
		.last = trial->packet,
		.verdict = *verdict,
		.scenario = scenario_with_crash(search->scenario, trial->step, trial->node, trial->packet),
	};
}

static void add_error(struct packet_trial *trial, const char *reason)
{
	struct packet_search *search = trial->search;
	struct packet_error error = {.step = trial->step, .node = trial->node, .packet = trial->packet + 1};

	(void)snprintf(error.reason, sizeof error.reason, "%s", reason);
	search->errors = doubled(search->errors, search->error_count, sizeof error);
	search->errors[search->error_count++] = error;
	trial->is_over = true;
}

static bool is_interrupted(struct packet_search *search)
{
	search->interrupted = search->options.stop && atomic_load(search->options.stop);
	return search->interrupted;
}

static void run_finished(void *ctx, struct run_result *result)
{
	struct packet_trial *trial = ctx;
	const struct times *times = run_left(result, &times_watcher);
	const struct verdict *violation =
		worst_violation(trial->search->known, result->verdicts, result->verdict_count);

	if (trial->is_over || is_interrupted(trial->search))
		return;
	if (!violation && !trial->search->baseline.failures)
		violation = first_violated_property(trial->search->scenario, result->verdicts, result->verdict_count);
	if (result->not_executed || (result->stuck && !violation)) {
		add_error(trial, result->stuck);
		return;
	}
	trial->packet++;
	trial->search->runs++;
	if (violation)
		add_finding(trial, violation);
	trial->is_over = result->stuck || times->down_ns > times->started_ns[trial->step] + trial->duration_ns;
}

static void run_skipped(void *ctx, const struct scenario *)
{
	const struct packet_trial *trial = ctx;

	trial->search->interrupted = true;
}

static void try_node(struct packet_trial *trial)
{
	struct packet_search *search = trial->search;
	uint32_t count = RUNS_PER_THREAD * search->jobs;
	struct scenario **scenarios = allocate(count, sizeof *scenarios);

	while (!trial->is_over && trial->packet < PACKETS_MAX && !is_interrupted(search)) {
		struct batch batch = {.scenarios = (const struct scenario *const *)scenarios,
				      .count = count,
				      .jobs = search->jobs,
				      .options = search->options,
				      .done = run_finished,
				      .skipped = run_skipped,
				      .ctx = trial};

		for (uint32_t i = 0; i < count; i++)
			scenarios[i] = scenario_with_crash(search->scenario, trial->step, trial->node,
							   trial->packet + i + 1);
		batch.options.is_search = true;
		run_watch(&batch.options, &times_watcher, NULL);
		batch_run(&batch);
		for (uint32_t i = 0; i < count; i++)
			free(scenarios[i]);
	}
	free(scenarios);
	if (search->progress && trial->packet)
		search->progress(search->ctx, trial->step, trial->node, trial->packet);
}

bool packets_run_baseline(struct packet_search *search)
{
	struct run_options options = search->options;
	const struct verdict *violation;

	options.known = search->known;
	options.is_search = !is_scenario_name(basename(search->scenario->path));
	run_watch(&options, &times_watcher, NULL);
	run_watch(&options, &startup_watcher, NULL);
	run_scenario(search->scenario, &options, &search->baseline);
	if (is_interrupted(search))
		return false;
	search->error = startup_error(&search->baseline);
	if (!search->error && search->baseline.stuck)
		search->error = text_copy(search->baseline.stuck);
	violation = worst_violation(search->known, search->baseline.verdicts, search->baseline.verdict_count);
	return !search->error && (!violation || violation->defect || verdict_is_sanitizer_report(violation));
}

void packets_search(struct packet_search *search)
{
	const struct scenario *scenario = search->scenario;
	const struct times *times = run_left(&search->baseline, &times_watcher);

	for (uint32_t step = search->first_step; step <= search->last_step; step++)
		for (uint32_t node = 0; node < scenario->node_count; node++) {
			struct packet_trial trial = {
				search, step, node, 0, times->ended_ns[step] - times->started_ns[step], false};

			if (changes_cluster(&scenario->steps[step]) &&
			    times->up[(size_t)step * scenario->node_count + node])
				try_node(&trial);
		}
}

void packets_free(struct packet_search *search)
{
	for (uint32_t i = 0; i < search->finding_count; i++)
		free(search->findings[i].scenario);
	free(search->findings);
	free(search->errors);
	free(search->error);
	run_result_free(&search->baseline);
}
