/*
 * One stage. Before each event the step that is next is written into the
 * script, which never comes to its end.
 */
#include "sim/search/explore/probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/stage/stage.h"
#include "sim/world/hash_served.h"

#define VERDICTS_KEPT 16u /* kinds */

struct past { /* what a mark keeps beside the world and the judge */
	uint32_t step;
	uint32_t verdict_count;
	struct verdict verdicts[VERDICTS_KEPT];
};

struct probe_mark {
	struct past past;
	struct stage_copy stage;
};

struct probe {
	struct event_script script;
	struct stage stage;
	struct past past;
	struct probe_mark *start;
	struct explore_node *nodes;
	char refusal[256]; /* "": none */
	uint32_t refused;
	uint32_t notices;
};

/* ---- what is seen ---- */

static void take_verdict(void *ctx, const struct verdict *verdict)
{
	struct probe *probe = ctx;

	if (verdict->kind != VERDICT_BREACH && verdict->kind != VERDICT_HAZARD)
		return;
	if (probe_verdict(probe, verdict))
		return;
	if (probe->past.verdict_count < VERDICTS_KEPT)
		probe->past.verdicts[probe->past.verdict_count++] = *verdict;
}

static void observe_probe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct probe *probe = ctx;

	(void)view;
	if (observation->kind == OBSERVE_NODE_REFUSED && !*probe->refusal) {
		(void)snprintf(probe->refusal, sizeof probe->refusal, "%s", observation->text);
		probe->refused = observation->node;
	}
	if (observation->kind == OBSERVE_NOTICE && !probe->start)
		probe->notices |= 1u << observation->number;
}

/* ---- running ---- */

static void take_step(struct probe *probe)
{
	stage_take_step(&probe->stage, probe->past.step++);
}

struct probe *probe_create_watched(const struct scenario *scenario, const struct probe_service *service,
				   const struct observer *watch, uint32_t steps_max)
{
	struct probe *probe = allocate(1, sizeof *probe);
	const struct observer observers[] = {{.ctx = probe, .observe = observe_probe},
					     watch ? *watch : (struct observer){0}};

	event_script_open(&probe->script, scenario, service, false, steps_max + 1);
	probe->nodes = allocate(scenario->node_count, sizeof *probe->nodes);
	stage_open(&probe->stage, &(struct stage_plan){.scenario = &probe->script.scenario,
						       .choice = choice_token,
						       .steady = true,
						       .report = take_verdict,
						       .ctx = probe,
						       .observers = observers,
						       .observer_count = watch ? 2 : 1});
	while (probe->past.step < probe->script.first_event)
		take_step(probe);
	probe->start = probe_mark(probe);
	return probe;
}

struct probe *probe_create(const struct scenario *scenario, uint32_t steps_max)
{
	return probe_create_watched(scenario, NULL, NULL, steps_max);
}

struct probe *probe_create_with_device(const struct scenario *scenario, const struct probe_service *service,
				       uint32_t steps_max)
{
	return probe_create_watched(scenario, service, NULL, steps_max);
}

void probe_destroy(struct probe *probe)
{
	probe_mark_free(probe->start);
	stage_close(&probe->stage);
	event_script_close(&probe->script);
	free(probe->nodes);
	free(probe);
}

void probe_restart(struct probe *probe)
{
	probe_return(probe, probe->start);
}

void probe_do(struct probe *probe, const struct step *step)
{
	ALWAYS(probe->past.step + 1 < probe->script.scenario.step_count);
	probe->script.steps[probe->past.step] = *step;
	probe->script.steps[probe->past.step].settle = true;
	take_step(probe);
}

void probe_do_both(struct probe *probe, const struct step *step, const struct step *soon)
{
	struct step *next = &probe->script.steps[probe->past.step + 1];

	ALWAYS(probe->past.step + 2 < probe->script.scenario.step_count);
	*next = *soon;
	next->settle = false;
	next->has_after = true;
	probe_do(probe, step);
	take_step(probe);
}

/* ---- marks ---- */

struct probe_mark *probe_mark(const struct probe *probe)
{
	struct probe_mark *mark = allocate(1, sizeof *mark);

	mark->past = probe->past;
	stage_save(&probe->stage, &mark->stage);
	return mark;
}

void probe_return(struct probe *probe, const struct probe_mark *mark)
{
	stage_restore(&probe->stage, &mark->stage);
	probe->past = mark->past;
}

void probe_mark_free(struct probe_mark *mark)
{
	stage_copy_free(&mark->stage);
	free(mark);
}

/* ---- answers ---- */

const char *probe_refusal(const struct probe *probe, uint32_t *node)
{
	*node = probe->refused;
	return *probe->refusal ? probe->refusal : NULL;
}

uint32_t probe_notices(const struct probe *probe)
{
	return probe->notices;
}

bool probe_getinfo(const struct probe *probe, uint32_t node, struct vq_info *info)
{
	const struct world_view view = world_view(probe->stage.world);

	return view.getinfo(view.world, node, 0, info) == VQ_OK;
}

const struct explore_node *probe_nodes(struct probe *probe)
{
	const struct world_view view = world_view(probe->stage.world);

	for (uint32_t node = 0; node < probe->script.scenario.node_count; node++) {
		struct vq_info info;
		bool up = probe_getinfo(probe, node, &info);
		uint32_t other = 0;

		while (up && other < node && !view.reaches(view.world, other, node))
			other++;
		probe->nodes[node] = (struct explore_node){
			.component = up ? other : UINT32_MAX,
			.quorate = up && info.flags & VQ_INFO_QUORATE,
		};
	}
	return probe->nodes;
}

uint32_t probe_quorate(struct probe *probe)
{
	const struct explore_node *nodes = probe_nodes(probe);
	uint32_t count = 0;

	for (uint32_t node = 0; node < probe->script.scenario.node_count; node++) {
		uint32_t other = 0;

		if (!nodes[node].quorate)
			continue;
		while (other < node && !(nodes[other].quorate && nodes[other].component == nodes[node].component))
			other++;
		count += other == node;
	}
	return count;
}

const struct verdict *probe_verdict(const struct probe *probe, const struct verdict *breach)
{
	for (uint32_t i = 0; i < probe->past.verdict_count; i++)
		if (verdicts_match(&probe->past.verdicts[i], breach, SAME_VIOLATION))
			return &probe->past.verdicts[i];
	return NULL;
}

const struct verdict *probe_verdicts(const struct probe *probe, uint32_t *count)
{
	*count = probe->past.verdict_count;
	return probe->past.verdicts;
}

const struct step *probe_script(const struct probe *probe, uint32_t *count)
{
	*count = probe->past.step - 1;
	return probe->script.steps + 1;
}

uint64_t probe_until_token_ns(const struct probe *probe)
{
	return world_until_token_ns(probe->stage.world, 0);
}

void probe_hash(const struct probe *probe, uint64_t hash[2])
{
	(probe->script.scenario.device ? world_hash_served : world_hash_settled)(probe->stage.world, hash);
}
