/*
 * A step stays while the world, the checker or a verdict refers to it, and while it is the latest of its kind for one of its
 * nodes, paths or clients, since some checks and warnings search the scenario for that.
 */
#include "sim/stage/session/old_steps.h"

#include "sim/base/ensure.h"
#include "sim/judge/check_steps.h"
#include "sim/judge/warn_expectations.h"
#include "sim/stage/races/race_trials.h"
#include "sim/world/stepping.h"

#define RECENT_STEPS 4u /* the checker looks at the neighbours of the current step */

enum step_trait { TRAIT_FOR = 1, TRAIT_SPLIT_BRAIN = 2, TRAIT_WEAK = 4, TRAIT_LINK_UP = 8, TRAIT_COMBINATIONS = 16 };

struct step_census {
	const struct scenario *scenario;
	struct step_move *moves;
	bool *is_weak;        /* by step: it may get a warning at the end of the run */
	bool *is_seen;        /* by verb, traits and subject */
	bool *is_path_seen;   /* by both ends; the last of each is the quorum server */
	size_t subject_count; /* nodes or clients, and one for the server or nobody */
	bool has_new_path;
};

/* ---- steps that something refers to ---- */

static uint32_t keep_step(void *ctx, uint32_t step)
{
	const struct step_census *census = ctx;

	if (step < census->scenario->step_count)
		census->moves[step].is_kept = true;
	return step;
}

static uint32_t move_step(void *ctx, uint32_t step)
{
	const struct step_census *census = ctx;

	if (step >= census->scenario->step_count)
		return step;
	ALWAYS(census->moves[step].is_kept && census->moves[step].to <= step);
	return census->moves[step].to;
}

static void visit_all(struct stage *stage, struct run_result *result, struct step_visitor visitor)
{
	world_visit_steps(stage->world, visitor);
	check_visit_steps(&stage->judge, visitor);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		visit_step(visitor, &result->verdicts[i].step);
}

/* The `expect` steps after a hazard say whether it was intended. */
static void keep_after_hazards(struct step_census *census, const struct run_result *result)
{
	const struct scenario *scenario = census->scenario;

	for (uint32_t i = 0; i < result->verdict_count; i++)
		for (uint32_t step = result->verdicts[i].step + 1;
		     result->verdicts[i].kind == VERDICT_HAZARD && step < scenario->step_count &&
		     scenario->steps[step].verb == VERB_NONE;
		     step++)
			census->moves[step].is_kept = true;
}

/* ---- the latest of each kind ---- */

static void note_weakness(void *ctx, const struct weakness *weakness)
{
	const struct step_census *census = ctx;

	if (weakness->step < census->scenario->step_count)
		census->is_weak[weakness->step] = true;
}

static bool expects_split_brain(const struct expectation *expect)
{
	return expect && ((expect->has_split_brain && expect->split_brain) || expects_split_brain(expect->always));
}

/* True the first time. */
static bool see(bool *is_seen)
{
	const bool is_new = !*is_seen;

	*is_seen = true;
	return is_new;
}

static void see_path(void *ctx, uint32_t from, uint32_t to)
{
	struct step_census *census = ctx;
	const size_t server = census->scenario->node_count;

	if (see(&census->is_path_seen[(from < server ? from : server) * (server + 1) + (to < server ? to : server)]))
		census->has_new_path = true;
}

/* Call for each step, newest first. */
static bool is_latest(struct step_census *census, uint32_t index)
{
	const struct step *step = &census->scenario->steps[index];
	const size_t traits = (step->for_ns ? TRAIT_FOR : 0u) | (step->link_has_up ? TRAIT_LINK_UP : 0u) |
			      (expects_split_brain(&step->expect) ? TRAIT_SPLIT_BRAIN : 0u) |
			      (census->is_weak[index] ? TRAIT_WEAK : 0u);
	bool *is_seen = census->is_seen + ((size_t)step->verb * TRAIT_COMBINATIONS + traits) * census->subject_count;
	bool is_new = false;

	ALWAYS(step->verb < VERB_COUNT && traits < TRAIT_COMBINATIONS);
	if (verb_is_call(step->verb) || step->verb == VERB_FAULT || step->verb == VERB_KILL)
		return see(&is_seen[step->client]);
	if (step->server || !step->nodes.count || step->verb == VERB_IPC)
		is_new = see(&is_seen[census->subject_count - 1]);
	for (uint32_t i = 0; step->verb != VERB_IPC && i < step->nodes.count; i++)
		is_new = see(&is_seen[step->nodes.index[i]]) || is_new;
	census->has_new_path = false;
	if (step->verb == VERB_LINK && step->link_has_up)
		link_each_way(step, see_path, census);
	return is_new || census->has_new_path;
}

static void keep_latest(struct step_census *census, const struct race_log *races, uint32_t first)
{
	const struct scenario *scenario = census->scenario;
	const size_t ends = scenario->node_count + 1;

	census->subject_count = ends + scenario->client_count;
	census->is_weak = allocate(scenario->step_count, sizeof(bool));
	census->is_seen = allocate(census->subject_count * VERB_COUNT * TRAIT_COMBINATIONS, sizeof(bool));
	census->is_path_seen = allocate(ends * ends, sizeof(bool));
	for (uint32_t i = 0; i < races->step_count && i < scenario->step_count; i++)
		census->is_weak[i] = races->steps[i].during && scenario->steps[i].expect.at.line;
	weaknesses_find(scenario, note_weakness, census);
	/* A recent step may turn out to have had no effect, because of the one of its kind before. */
	for (uint32_t i = first > RECENT_STEPS ? first - RECENT_STEPS : 0; i-- > 0;)
		if (is_latest(census, i))
			census->moves[i].is_kept = true;
	free(census->is_weak);
	free(census->is_seen);
	free(census->is_path_seen);
}

/* ---- new places ---- */

/* Each run of forgotten steps becomes one gap. Nothing moves up to the last `reload`, whose index identifies a file. */
static void assign_places(struct step_census *census, uint32_t first)
{
	const struct scenario *scenario = census->scenario;
	struct step_move *moves = census->moves;
	uint32_t last_reload = 0;

	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const bool is_reload = scenario->steps[i].verb == VERB_RELOAD;

		moves[i].is_kept = moves[i].is_kept || i == 0 || is_reload || i + RECENT_STEPS >= first;
		last_reload = is_reload && i < first ? i : last_reload;
	}
	for (uint32_t i = 1; i < scenario->step_count; i++)
		moves[i].to = moves[i - 1].to + (i <= last_reload || moves[i].is_kept || moves[i - 1].is_kept);
	ALWAYS(moves[last_reload].to == last_reload);
	ALWAYS(moves[scenario->step_count - 1].to - moves[first].to == scenario->step_count - 1 - first);
}

uint32_t old_steps_forget(struct open_scenario *source, struct run *run, struct run_result *result, uint32_t first)
{
	const struct scenario *scenario = open_scenario_get(source);
	struct stage *stage = run_stage(run);
	struct step_census census = {.scenario = scenario,
				     .moves = allocate(scenario->step_count, sizeof *census.moves)};

	ALWAYS(first < scenario->step_count);
	visit_all(stage, result, (struct step_visitor){keep_step, &census});
	keep_after_hazards(&census, result);
	keep_latest(&census, run_races(run), first);
	assign_places(&census, first);
	visit_all(stage, result, (struct step_visitor){move_step, &census});
	first = census.moves[first].to;
	run_move_steps(run, census.moves);
	open_scenario_forget(source, census.moves);
	free(census.moves);
	return first;
}
