#include "sim/search/swarm/inject.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/choice_kind.h"
#include "sim/search/explore/startup.h"
#include "sim/search/swarm/daemon_signatures.h"
#include "sim/world/outside.h"
#include "sim/world/rng.h"

#define STEPS_FOR_ONE 6u /* a failure, its end, a death in between, and room for programs that are started again */
#define PACKETS_OF_A_RETURN 200u

/* ---- what happens in a run ---- */

struct watch_settings {
	const struct inject_baseline *base; /* NULL: the story itself is played */
};

#define RESOURCES_MAX 256u

struct around_watched {
	const struct scenario *scenario;
	const struct inject_baseline *base;
	struct search_finding found;
	struct inject_baseline learnt;
	uint8_t *runs; /* by program */
	uint8_t *signalled;
	uint8_t *dark; /* by node */
	struct inject_resource resources[RESOURCES_MAX];
	uint32_t resource_count;
	bool is_over;
};

static void *watch_begin(const struct scenario *scenario, const void *settings)
{
	const struct watch_settings *watch = settings;
	struct around_watched *watched = allocate(1, sizeof *watched);
	uint32_t programs = scenario->program_count;

	watched->scenario = scenario;
	watched->base = watch->base;
	watched->runs = allocate(programs + 1, 1);
	watched->signalled = allocate(programs + 1, 1);
	watched->dark = allocate(scenario->node_count, 1);
	if (watch->base)
		return watched;
	watched->learnt.runs = allocate((size_t)scenario->step_count * programs + 1, 1);
	watched->learnt.statuses = allocate(programs + 1, sizeof(uint32_t));
	watched->learnt.resources = allocate(RESOURCES_MAX, sizeof *watched->learnt.resources);
	memset(watched->learnt.statuses, 0xff, programs * sizeof(uint32_t));
	return watched;
}

static bool is_new(const struct around_watched *watched)
{
	return watched->base && watched->found.kind == FINDING_NONE && !watched->is_over;
}

static const char *program_name(const struct scenario *scenario, uint32_t program)
{
	const char *name = scenario->programs[program].name;

	return name ? name : "the command";
}

static void program_ended(struct around_watched *watched, const struct observation *observation)
{
	uint32_t program = (uint32_t)observation->context, status = (uint32_t)observation->number;
	struct search_finding *found = &watched->found;
	bool is_dark = observation->node < watched->scenario->node_count && watched->dark[observation->node];

	watched->runs[program] = 0;
	if (watched->learnt.statuses && !watched->is_over)
		watched->learnt.statuses[program] = status;
	if (!is_new(watched) || status == 0 || is_dark || watched->signalled[program] ||
	    watched->base->statuses[program] == status)
		return;
	*found = (struct search_finding){
		.kind = FINDING_EXIT, .rule = UINT32_MAX, .verdict.time_ns = observation->time_ns};
	(void)snprintf(found->subject, sizeof found->subject, "program %u, status %u", program, status);
	(void)snprintf(found->verdict.came, sizeof found->verdict.came, "%s ends with exit status %u",
		       program_name(watched->scenario, program), status);
}

/* NULL: there is none of this name. */
static struct inject_resource *find_resource(struct inject_resource *resources, uint32_t count, const char *name)
{
	for (uint32_t i = 0; i < count; i++)
		if (strcmp(resources[i].name, name) == 0)
			return &resources[i];
	return NULL;
}

static struct inject_resource *take_resource(struct around_watched *watched, const char *name)
{
	struct inject_resource *known = find_resource(watched->resources, watched->resource_count, name);

	if (known || watched->resource_count == RESOURCES_MAX)
		return known;
	known = &watched->resources[watched->resource_count++];
	(void)snprintf(known->name, INJECT_RESOURCE_NAME_SIZE, "%s", name);
	return known;
}

static void resource_acts(struct around_watched *watched, const struct observation *observation)
{
	struct inject_resource *resource = take_resource(watched, observation->text);
	const struct inject_resource *before;
	bool promotes = observation->number == RESOURCE_PROMOTES;
	struct search_finding *found = &watched->found;
	uint32_t bit = 1u << observation->node, nodes, others, is;
	char ids[2][NODE_ROOM];

	if (!resource)
		return;
	is = resource_after((resource->on & bit ? RESOURCE_IS_ON : 0) |
				    (resource->promoted & bit ? RESOURCE_IS_PROMOTED : 0),
			    (enum resource_deed)observation->number);
	resource->on = is & RESOURCE_IS_ON ? resource->on | bit : resource->on & ~bit;
	resource->promoted = is & RESOURCE_IS_PROMOTED ? resource->promoted | bit : resource->promoted & ~bit;
	if (observation->number != RESOURCE_STARTS && !promotes)
		return;
	nodes = promotes ? resource->promoted : resource->on;
	others = nodes & ~bit;
	if ((uint32_t)__builtin_popcount(nodes) <= observation->context || !others)
		return;
	resource->twice = true;
	if (!is_new(watched))
		return;
	before = find_resource(watched->base->resources, watched->base->resource_count, resource->name);
	if (before && before->twice)
		return;
	*found = (struct search_finding){
		.kind = FINDING_MULTIPLE_ACTIVE, .rule = UINT32_MAX, .verdict.time_ns = observation->time_ns};
	(void)snprintf(found->subject, sizeof found->subject, "%s", observation->text);
	(void)snprintf(found->verdict.came, sizeof found->verdict.came, "%s %s on nodes %s and %s at once",
		       observation->text, promotes ? "is promoted" : "runs",
		       node_called(watched->scenario, (uint32_t)__builtin_ctz(others), ids[0]),
		       node_called(watched->scenario, observation->node, ids[1]));
}

/* All failures have ended, and the cluster has settled. */
static void look_for_gone(struct around_watched *watched, uint64_t now_ns)
{
	struct search_finding *found = &watched->found;

	for (uint32_t i = 0; i < watched->base->resource_count && is_new(watched); i++) {
		const struct inject_resource *before = &watched->base->resources[i];
		const struct inject_resource *resource =
			find_resource(watched->resources, watched->resource_count, before->name);

		if (!before->on || (resource && resource->on))
			continue;
		*found = (struct search_finding){
			.kind = FINDING_NOT_RECOVERED, .rule = UINT32_MAX, .verdict.time_ns = now_ns};
		(void)snprintf(found->subject, sizeof found->subject, "%s", before->name);
		(void)snprintf(found->verdict.came, sizeof found->verdict.came,
			       "%s does not come back: it runs on no node once all failures have ended",
			       before->name);
	}
}

static void story_ends(struct around_watched *watched, const struct observation *observation)
{
	if (watched->base && observation->number == 1)
		look_for_gone(watched, observation->time_ns);
	watched->is_over = true;
	if (watched->base)
		return;
	watched->learnt.resource_count = watched->resource_count;
	memcpy(watched->learnt.resources, watched->resources, watched->resource_count * sizeof *watched->resources);
}

static void step_begins(struct around_watched *watched, const struct observation *observation)
{
	const struct step *step = &watched->scenario->steps[observation->step];

	if (step->verb == VERB_SIGNAL)
		watched->signalled[step->program] = 1;
	if (watched->learnt.runs && watched->scenario->program_count)
		memcpy(watched->learnt.runs + (size_t)observation->step * watched->scenario->program_count,
		       watched->runs, watched->scenario->program_count);
}

static void watch_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct around_watched *watched = ctx;

	(void)view;
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		step_begins(watched, observation);
		break;
	case OBSERVE_STEP_END:
		if (observation->step + 1 == watched->scenario->step_count)
			story_ends(watched, observation);
		break;
	case OBSERVE_PROGRAM_STARTED:
		watched->runs[observation->context] = 1;
		watched->signalled[observation->context] = 0;
		break;
	case OBSERVE_PROGRAM_ENDED:
		program_ended(watched, observation);
		break;
	case OBSERVE_POWER_LOST:
		watched->dark[observation->node] = 1;
		for (uint32_t i = 0; i < watched->resource_count; i++) {
			watched->resources[i].on &= ~(1u << observation->node);
			watched->resources[i].promoted &= ~(1u << observation->node);
		}
		break;
	case OBSERVE_NODE_UP:
		watched->dark[observation->node] = 0;
		break;
	case OBSERVE_RESOURCE:
		resource_acts(watched, observation);
		break;
	default:
		break;
	}
}

static void watch_judged(void *ctx, const struct verdict *verdict)
{
	struct around_watched *watched = ctx;
	struct search_finding *found = &watched->found;

	if (!verdict_fails(verdict))
		return;
	watched->learnt.failed = true;
	if (!watched->base || found->kind != FINDING_NONE)
		return;
	*found = (struct search_finding){.kind = verdict->kind == VERDICT_BREACH ? FINDING_VIOLATION
										 : FINDING_EXPECTATION,
					 .rule = verdict->rule,
					 .verdict = *verdict};
	(void)snprintf(found->subject, sizeof found->subject, "line %u, column %u", verdict->at.line,
		       verdict->at.column);
}

static void *watch_end(void *ctx)
{
	struct around_watched *watched = ctx;

	free(watched->runs);
	free(watched->signalled);
	free(watched->dark);
	return watched;
}

static void watch_free(void *left)
{
	free(left);
}

static const struct watcher watcher = {
	.begin = watch_begin,
	.observe = watch_observe,
	.judged = watch_judged,
	.end = watch_end,
	.free = watch_free,
};

void inject_run_baseline(const struct scenario *story, const struct run_options *options,
			 struct inject_baseline *base, struct run_result *result)
{
	struct run_options watched = *options;
	const struct around_watched *left;

	run_watch(&watched, &watcher, &(struct watch_settings){NULL});
	run_watch(&watched, &startup_watcher, NULL);
	run_scenario(story, &watched, result);
	left = run_left(result, &watcher);
	*base = left ? left->learnt : (struct inject_baseline){0};
	base->failed = result->failures > 0;
}

void inject_baseline_free(struct inject_baseline *base)
{
	free(base->runs);
	free(base->statuses);
	free(base->resources);
}

/* ---- drawing ---- */

/* Who is up as the step begins, as far as the steps tell. */
static uint32_t nodes_up(const struct scenario *story, uint32_t before)
{
	uint32_t up = 0;

	for (uint32_t i = 0; i < before; i++) {
		const struct step *step = &story->steps[i];

		for (uint32_t k = 0; k < step->nodes.count; k++) {
			uint32_t bit = 1u << step->nodes.index[k];

			if (step->verb == VERB_START || step->verb == VERB_RESTART || step->verb == VERB_RESUME)
				up |= bit;
			else if (step->verb == VERB_STOP || step->verb == VERB_CRASH || step->verb == VERB_PAUSE)
				up &= ~bit;
		}
	}
	return up;
}

/* A step that says when it begins leaves no room before it. */
static bool has_room(const struct scenario *story, uint32_t before)
{
	return story->steps[before].settle && !story->steps[before].has_at && !story->steps[before].has_after &&
	       nodes_up(story, before) != 0;
}

bool inject_is_possible(const struct scenario *story)
{
	for (uint32_t i = 0; i < story->step_count; i++)
		if (has_room(story, i))
			return true;
	return false;
}

static uint32_t random_below(uint64_t *random, uint32_t n)
{
	return (uint32_t)((rng_next(random) >> 32) * n >> 32);
}

static uint32_t one_of(uint64_t *random, uint32_t nodes)
{
	for (uint32_t skip = random_below(random, (uint32_t)__builtin_popcount(nodes)); skip; skip--)
		nodes &= nodes - 1;
	return nodes & -nodes;
}

static struct inject_fault draw_one(const struct scenario *story, uint32_t before, uint64_t *random)
{
	static const uint32_t lasts_ms[] = {0, 0, 1, 300, 2000, 5000, 30000};
	uint32_t up = nodes_up(story, before);
	struct inject_fault mishap = {
		.kind = (enum inject_kind)random_below(random, story->node_count < 2 ? INJECT_PARTITION
							       : story->daemons      ? INJECT_REAL_COUNT
										     : INJECT_SIMULATED_COUNT),
		.before = before,
		.lasts_ns = lasts_ms[random_below(random, sizeof lasts_ms / sizeof *lasts_ms)] * SCENARIO_MS,
	};

	if (story->daemons && random_below(random, 2))
		mishap.packet = 1 + random_below(random, PACKETS_OF_A_RETURN);
	if (mishap.kind != INJECT_PARTITION) {
		mishap.nodes = one_of(random, up);
		if (mishap.kind == INJECT_ONE_WAY)
			mishap.unheard = one_of(random, (uint32_t)((1ull << story->node_count) - 1) & ~mishap.nodes);
		return mishap;
	}
	do
		mishap.nodes = random_below(random, UINT32_MAX) & (uint32_t)((1ull << story->node_count) - 1);
	while (mishap.nodes == 0 || mishap.nodes == (uint32_t)((1ull << story->node_count) - 1));
	return mishap;
}

/* Some turns in a row, early in the run as often as late: most races are between programs that begin. */
static void draw_turns(uint64_t random, struct inject_plan *mishaps)
{
	uint32_t first = random_below(&random, 2u << random_below(&random, 14));

	for (uint32_t i = 0; i < INJECT_CHOICES_MAX; i++)
		if (random_below(&random, 2))
			mishaps->turns[mishaps->turn_count++] =
				(struct choice_made){CHOOSE_PROGRAM, first + i, 1 + random_below(&random, 3)};
}

/* A few of some in a row: a change of rings is over within some hundred packets. */
static void draw_packets(uint64_t random, struct inject_plan *mishaps)
{
	uint32_t first = random_below(&random, 2u << random_below(&random, 12)), row = 1 + random_below(&random, 8);

	for (uint32_t i = 0; i < INJECT_CHOICES_MAX / 2; i++)
		if (random_below(&random, row) == 0 && mishaps->turn_count < INJECT_CHOICES_MAX)
			mishaps->turns[mishaps->turn_count++] = (struct choice_made){
				CHOOSE_PACKET, first + i, 1 + random_below(&random, PACKET_FATE_COUNT - 1)};
}

static void draw_blindly(const struct scenario *story, uint64_t seed, uint64_t run, struct inject_plan *mishaps)
{
	uint64_t random = rng_stream(seed, (uint32_t)run);
	uint32_t wanted = 1 + random_below(&random, INJECT_FAULTS_MAX), rooms = 0;

	mishaps->count = mishaps->turn_count = 0;
	if (run % 2 && !story->has_seed && !story->has_choices) /* the others are the story's own */
		draw_turns(rng_stream(seed + 1, (uint32_t)run), mishaps);
	if (story->daemons && run % 4 < 2 && !story->has_seed && !story->has_choices)
		draw_packets(rng_stream(seed + 2, (uint32_t)run), mishaps);
	for (uint32_t i = 0; i < story->step_count; i++)
		rooms += has_room(story, i);
	/* each room once at most, in the order of the steps: the others are skipped by chance */
	for (uint32_t i = 0; i < story->step_count && mishaps->count < wanted && rooms; i++) {
		if (!has_room(story, i))
			continue;
		if (random_below(&random, rooms--) < wanted - mishaps->count)
			mishaps->list[mishaps->count++] = draw_one(story, i, &random);
	}
}

/* Each node that returns dies after one of its first packets. */
static void draw_deaths(const struct scenario *story, uint64_t seed, uint32_t packets, uint64_t run,
			struct inject_plan *mishaps)
{
	uint64_t random = rng_stream(seed + 3, (uint32_t)run);

	draw_blindly(story, seed, run, mishaps);
	for (uint32_t i = 0; i < mishaps->count && packets; i++)
		mishaps->list[i].packet = 1 + random_below(&random, packets);
}

void inject_draw(const struct scenario *story, uint64_t seed, const struct run_name *run, struct inject_plan *mishaps)
{
	if (run->count == 1)
		draw_blindly(story, seed, run_number(run), mishaps);
	else
		draw_deaths(story, seed, run->parts[run->count - 2].until, run_number(run), mishaps);
}

/* ---- the story with them ---- */

struct around_making {
	const struct scenario *story;
	const struct inject_baseline *base;
	struct inject_scenario *made;
	struct step *steps;
	uint32_t *places; /* of the story's steps among those made */
	uint32_t count;
};

static struct step *put_step(struct around_making *making, enum verb verb)
{
	struct step *step = &making->steps[making->count];

	making->made->drawn[making->count++] = true;
	*step = (struct step){.verb = verb, .settle = true};
	return step;
}

static struct index_list list_of(uint32_t nodes)
{
	struct index_list list = {0, allocate(INJECT_NODES_MAX, sizeof(uint32_t))};

	for (uint32_t node = 0; node < INJECT_NODES_MAX; node++)
		if (nodes >> node & 1)
			list.index[list.count++] = node;
	return list;
}

static void lasts(struct step *end, const struct inject_fault *mishap)
{
	end->has_after = mishap->lasts_ns > 0;
	end->after_ns = mishap->lasts_ns;
	end->settle = mishap->lasts_ns == 0;
}

static void put_split(struct around_making *making, const struct inject_fault *mishap)
{
	struct step *split = put_step(making, VERB_PARTITION), *end;
	struct index_list *groups = allocate(2, sizeof *groups);
	const struct step *last = NULL;

	groups[0] = list_of(mishap->nodes);
	groups[1] = list_of(~mishap->nodes & (uint32_t)((1ull << making->story->node_count) - 1));
	split->group_count = 2;
	split->groups = groups;
	for (uint32_t i = 0; i < mishap->before; i++)
		if (making->story->steps[i].verb == VERB_PARTITION || making->story->steps[i].verb == VERB_HEAL)
			last = &making->story->steps[i];
	end = put_step(making, VERB_HEAL);
	if (last && last->verb == VERB_PARTITION) { /* as the story has it */
		*end = *last;
		end->name = NULL;
		end->expect = (struct expectation){0};
		end->has_at = false;
	}
	lasts(end, mishap);
}

static void put_deaf(struct around_making *making, const struct inject_fault *mishap)
{
	struct step *link = put_step(making, VERB_LINK), *end;

	link->link_from = (uint32_t)__builtin_ctz(mishap->unheard);
	link->link_to = (uint32_t)__builtin_ctz(mishap->nodes);
	link->link_has_up = true;
	end = put_step(making, VERB_HEAL); /* until then ring after ring forms, and nothing settles */
	end->has_after = true;
	end->after_ns = mishap->lasts_ns ? mishap->lasts_ns : 3000 * SCENARIO_MS;
	end->settle = false;
}

/* What a supervisor does: programs that a power loss has ended run again. */
static void put_restarts(struct around_making *making, const struct inject_fault *mishap)
{
	const uint8_t *runs = making->base->runs + (size_t)mishap->before * making->story->program_count;

	for (uint32_t i = 0; i < making->story->program_count; i++) {
		const struct scenario_program *program = &making->story->programs[i];

		if (runs[i] && program->trigger == PROGRAM_BY_STEP && program->node != SERVER_INDEX &&
		    mishap->nodes >> program->node & 1)
			put_step(making, VERB_RUN)->program = i;
	}
}

/* It dies in the midst of its return, and returns once more. */
static void put_death(struct around_making *making, const struct inject_fault *mishap)
{
	uint32_t node = mishap->nodes & -mishap->nodes;
	struct step *step = put_step(making, VERB_CRASH);

	step->nodes = list_of(node);
	step->packet = mishap->packet;
	step->has_after = true;
	step->settle = false;
	put_step(making, VERB_START)->nodes = list_of(node);
}

static void put_mishap(struct around_making *making, const struct inject_fault *mishap)
{
	static const enum verb begins[] = {
		[INJECT_CRASH] = VERB_CRASH,
		[INJECT_KILL] = VERB_CRASH,
		[INJECT_STOP] = VERB_STOP,
		[INJECT_PAUSE] = VERB_PAUSE,
	};
	struct step *step;

	if (mishap->kind == INJECT_ONE_WAY) {
		put_deaf(making, mishap);
		return;
	}
	if (mishap->kind == INJECT_PARTITION) {
		put_split(making, mishap);
		if (mishap->packet)
			put_death(making, mishap);
		return;
	}
	step = put_step(making, begins[mishap->kind]);
	step->nodes = list_of(mishap->nodes);
	step->process = mishap->kind == INJECT_KILL;
	step = put_step(making, mishap->kind == INJECT_PAUSE ? VERB_RESUME : VERB_START);
	step->nodes = list_of(mishap->nodes);
	lasts(step, mishap);
	if (mishap->packet)
		put_death(making, mishap);
	if (mishap->kind == INJECT_CRASH)
		put_restarts(making, mishap);
}

/* Programs that begin with a step of the story still do. */
static const struct scenario_program *move_programs(const struct around_making *making)
{
	const struct scenario *story = making->story;
	struct scenario_program *programs = allocate(story->program_count + 1, sizeof *programs);

	if (story->program_count)
		memcpy(programs, story->programs, story->program_count * sizeof *programs);
	for (uint32_t i = 0; i < story->program_count; i++)
		if (programs[i].trigger == PROGRAM_WITH_STEP)
			programs[i].step = making->places[programs[i].step];
	return programs;
}

void inject_scenario_build(const struct scenario *story, const struct inject_baseline *base,
			   const struct inject_plan *mishaps, struct inject_scenario *made)
{
	size_t room = story->step_count + (size_t)mishaps->count * (STEPS_FOR_ONE + story->program_count);
	struct around_making making = {.story = story, .base = base, .made = made};

	made->scenario = *story;
	made->drawn = allocate(room, sizeof *made->drawn);
	making.steps = allocate(room, sizeof *making.steps);
	making.places = allocate(story->step_count, sizeof *making.places);
	for (uint32_t i = 0; i < story->step_count; i++) {
		for (uint32_t k = 0; k < mishaps->count; k++)
			if (mishaps->list[k].before == i) {
				made->last = making.count;
				put_mishap(&making, &mishaps->list[k]);
			}
		making.places[i] = making.count;
		making.steps[making.count++] = story->steps[i];
	}
	made->scenario.steps = making.steps;
	made->scenario.step_count = making.count;
	made->scenario.programs = move_programs(&making);
	free(making.places);
	if (!mishaps->turn_count)
		return;
	made->scenario.has_choices = true;
	made->scenario.choice_count = mishaps->turn_count;
	made->scenario.choices = made->turns;
	memcpy(made->turns, mishaps->turns, sizeof made->turns);
}

void inject_scenario_free(struct inject_scenario *made)
{
	const struct step *steps = made->scenario.steps;

	for (uint32_t i = 0; i < made->scenario.step_count; i++) {
		if (steps[i].at.line) /* the story's own, or like one of these */
			continue;
		free(steps[i].nodes.index);
		for (uint32_t k = 0; k < steps[i].group_count; k++)
			free(steps[i].groups[k].index);
		free((void *)(uintptr_t)steps[i].groups);
	}
	free((void *)(uintptr_t)steps);
	free((void *)(uintptr_t)made->scenario.programs);
	free(made->drawn);
}

/* ---- playing ---- */

/* The step behind a failure ends it. */
static void look_at_return(const struct inputs *inputs, const struct inject_fault *mishap, uint32_t begins,
			   struct discoveries *sightings)
{
	if (mishap->kind != INJECT_ONE_WAY && !mishap->packet)
		daemon_signature_add(inputs, (uint32_t)__builtin_ctz(mishap->nodes), begins + 1, mishap->kind,
				     sightings);
}

bool inject_run(const struct scenario *story, const struct inject_baseline *base, const struct inject_plan *mishaps,
		const struct run_options *options, struct search_finding *found, struct discoveries *sightings)
{
	struct run_options watched = *options;
	struct inject_scenario made;
	struct run_result result;
	bool is_executed;

	inject_scenario_build(story, base, mishaps, &made);
	run_watch(&watched, &watcher, &(struct watch_settings){base});
	run_scenario(&made.scenario, &watched, &result);
	is_executed = !result.not_executed && !result.interrupted;
	*found = is_executed ? ((struct around_watched *)run_left(&result, &watcher))->found
			     : (struct search_finding){0};
	if (found->kind == FINDING_NONE && result.stuck) {
		*found = (struct search_finding){.kind = is_executed ? FINDING_UNSETTLED : FINDING_NONE,
						 .rule = UINT32_MAX,
						 .verdict.time_ns = result.virtual_ns};
		(void)snprintf(found->verdict.came, sizeof found->verdict.came, "%s", result.stuck);
	}
	if (is_executed && sightings && mishaps->count)
		look_at_return(&result.inputs, &mishaps->list[mishaps->count - 1], made.last, sightings);
	run_result_free(&result);
	inject_scenario_free(&made);
	return is_executed;
}

static bool is_stopped(const atomic_int *stop)
{
	return stop && atomic_load(stop);
}

static bool still_shows(const struct scenario *story, const struct inject_baseline *base,
			const struct inject_plan *mishaps, const struct run_options *options, uint32_t tries,
			const atomic_int *stop, struct search_finding *found)
{
	for (uint32_t i = 0; i < tries && !is_stopped(stop); i++) {
		struct search_finding again;

		inject_run(story, base, mishaps, options, &again, NULL);
		if (!finding_same(&again, found) || is_stopped(stop)) /* an interrupt ends programs, too */
			continue;
		*found = again;
		return true;
	}
	return false;
}

void around_shrink(const struct scenario *story, const struct inject_baseline *base, struct inject_plan *mishaps,
		   const struct run_options *options, uint32_t tries, const atomic_int *stop,
		   struct search_finding *found)
{
	/* A race may need no failure. */
	for (uint32_t i = 0; i < mishaps->count && mishaps->count + mishaps->turn_count > 1;) {
		struct inject_plan fewer = *mishaps;

		memmove(&fewer.list[i], &fewer.list[i + 1], (--fewer.count - i) * sizeof *fewer.list);
		if (still_shows(story, base, &fewer, options, tries, stop, found))
			*mishaps = fewer;
		else
			i++;
	}
	for (uint32_t i = 0, left = mishaps->turn_count; i < left;) {
		struct inject_plan fewer = *mishaps;

		memmove(&fewer.turns[i], &fewer.turns[i + 1], (--fewer.turn_count - i) * sizeof *fewer.turns);
		if (still_shows(story, base, &fewer, options, tries, stop, found))
			*mishaps = fewer, left--;
		else
			i++;
	}
	for (uint32_t i = 0; i < mishaps->count; i++) { /* calm is easier to follow than haste */
		struct inject_plan calmer = *mishaps;

		calmer.list[i].packet = 0;
		if (mishaps->list[i].packet && still_shows(story, base, &calmer, options, tries, stop, found))
			*mishaps = calmer;
		calmer = *mishaps;
		calmer.list[i].lasts_ns = 0;
		if (mishaps->list[i].lasts_ns && still_shows(story, base, &calmer, options, tries, stop, found))
			*mishaps = calmer;
	}
}
