/*
 * Exploration hands over every event that it tried; of each kind (signature of the way,
 * what came of it) the first is a candidate. Candidates are lessened with the probe, the
 * shortest first, and what comes to the same kind then is one way.
 */
#include "sim/admin/survey/ways.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/failure_path.h"
#include "sim/admin/survey/alike_nodes.h"
#include "sim/admin/survey/causes.h"

#define CANDIDATES_MAX 400u                                      /* lessened; those met after them are longer */
#define GOALS_MAX (EXPLORE_FINDINGS_TOLD + 2u * HAZARD_MAX + 3u) /* findings, first splits, losses */
#define CHOICES_MAX 200u                                         /* of like nodes: so many are all tried */
#define CHOICES_SAMPLED 60u /* of more; of clusters of more than SURVIVE_ALL_NODES nodes: */
#define SAMPLES_MAX 20u
#define NAMED_MAX 3u                /* nodes on which a way depends: more are not told one by one */
#define COST_MAX 30000000ull        /* of the exploration, in events x cost_of() */
#define LESSEN_COST_MAX 10000000ull /* of lessening, likewise */
#define STOPPED_COST_MAX 10000ull   /* cost_of(): whoever has interrupted the search waits no longer */
#define ORDERS_MAX 120u             /* of crashes in turn; of more, only ascending and descending are tried */
#define DESCENDING UINT32_MAX
#define STATES_DEFAULT 2000000u

/* The goal of ways after which nobody is quorate. */
static const struct verdict the_loss = {.rule = WAY_RULE_LOSS};

struct candidate {
	uint64_t signature;
	struct verdict goal; /* what a way must come to */
	struct failure_path path;
};

struct way_finder {
	struct ways *ways;
	const struct scenario *scenario;
	const struct classes *classes;
	struct probe *probe;
	bool served; /* it has quorum devices */
	uint32_t n;
	uint64_t *signatures;       /* by state of the exploration */
	struct explore_node *nodes; /* state * n + node */
	uint64_t state_count;
	struct candidate *candidates;
	uint32_t candidate_count;
	struct failure_path trial;
	const struct explore_options *options;
};

/* Of one event, in parts of COST_MAX: what a change of membership takes grows with the square of the nodes, and where
 * each has a device that is served, each of them speaks to all. */
static uint64_t cost_of(uint32_t node_count, bool served)
{
	uint64_t cost = (uint64_t)node_count * node_count + 60;

	return served ? cost * (node_count + 8) : cost;
}

/* ---- candidates ---- */

bool any_quorate(const struct explore_node *nodes, uint32_t count)
{
	for (uint32_t node = 0; node < count; node++)
		if (nodes[node].quorate)
			return true;
	return false;
}

static void keep_state(struct way_finder *finder, uint64_t signature, const struct explore_visit *visit)
{
	uint64_t number = finder->state_count++;

	ALWAYS(number == 0 || visit->to == number);
	finder->signatures = doubled(finder->signatures, number, sizeof signature);
	finder->nodes = doubled(finder->nodes, number, finder->n * sizeof *finder->nodes);
	finder->signatures[number] = signature;
	memcpy(&finder->nodes[number * finder->n], visit->nodes, finder->n * sizeof *visit->nodes);
}

/* Is none of the first `count` candidates of that goal? */
static bool is_new_goal(const struct way_finder *finder, const struct verdict *goal, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		if (verdicts_match(&finder->candidates[i].goal, goal, SAME_VIOLATION))
			return false;
	return true;
}

/* There is room for one of each goal, however many were kept of others. */
static struct candidate *new_candidate(struct way_finder *finder, uint64_t signature, const struct verdict *goal)
{
	struct candidate *candidate;

	for (uint32_t i = 0; i < finder->candidate_count; i++)
		if (finder->candidates[i].signature == signature &&
		    verdicts_match(&finder->candidates[i].goal, goal, SAME_VIOLATION))
			return NULL;
	if (finder->candidate_count >= CANDIDATES_MAX && !is_new_goal(finder, goal, finder->candidate_count))
		return NULL;
	candidate = &finder->candidates[finder->candidate_count++];
	candidate->signature = signature;
	candidate->goal = *goal;
	path_make(&candidate->path, finder->n, ways_steps_max(finder->n));
	return candidate;
}

static void keep_candidate(struct way_finder *finder, const struct explore_visit *visit, uint64_t signature,
			   const struct verdict *goal)
{
	struct candidate *candidate = new_candidate(finder, signature, goal);
	uint32_t events[EXPLORE_DEPTH_MAX];

	if (!candidate)
		return;
	explore_visit_events(visit, events);
	for (uint32_t i = 0; i <= visit->depth; i++)
		path_append(&candidate->path, &finder->ways->events.steps[events[i]]);
}

/* Of the way to a state, and one more step. */
static uint64_t signature_after(struct way_finder *finder, uint64_t state, const struct step *step)
{
	finder->trial.count = 0;
	path_append(&finder->trial, step);
	return path_mix(finder->signatures[state], path_signature(finder->classes, step->verb, finder->trial.marks,
								  &finder->nodes[state * finder->n]));
}

static void take_visit(void *ctx, const struct explore_visit *visit)
{
	struct way_finder *finder = ctx;
	const struct exploration *exploration = &finder->ways->exploration;
	bool lost = any_quorate(&finder->nodes[visit->from * finder->n], finder->n) &&
		    !any_quorate(visit->nodes, finder->n);
	uint64_t signature;

	if (!visit->is_new && !lost && !visit->findings)
		return;
	signature = signature_after(finder, visit->from, &finder->ways->events.steps[visit->event]);
	for (uint32_t i = 0; i < exploration->finding_count && i < EXPLORE_FINDINGS_TOLD; i++)
		if (visit->findings >> i & 1)
			keep_candidate(finder, visit, signature, &exploration->findings[i].verdict);
	if (lost)
		keep_candidate(finder, visit, signature, &the_loss);
	if (visit->is_new)
		keep_state(finder, signature, visit);
}

/* ---- does a path come to that? ---- */

static bool is_reached(struct way_finder *finder, const struct verdict *goal)
{
	if (goal->rule == WAY_RULE_LOSS)
		return probe_quorate(finder->probe) == 0;
	return probe_verdict(finder->probe, goal) != NULL;
}

/* How many steps it takes, 0: it does not come to that. */
static uint32_t steps_to(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal)
{
	struct arena arena = {0};
	struct step *steps = path_steps(path, &arena);
	uint32_t at = 0;

	probe_restart(finder->probe);
	for (uint32_t i = 0; i < path->count && !at; i++) {
		probe_do(finder->probe, &steps[i]);
		finder->ways->tried++;
		at = is_reached(finder, goal) ? i + 1 : 0;
	}
	probe_restart(finder->probe);
	arena_free(arena.blocks);
	return at;
}

/* ---- lessening ---- */

static bool accept_way(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	uint32_t count = steps_to(finder, &finder->trial, goal);

	if (!count)
		return false;
	finder->trial.count = count;
	path_copy(path, &finder->trial);
	return true;
}

static bool drop_a_step(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	for (uint32_t at = 0; at < path->count && path->count > 1; at++) {
		path_copy(&finder->trial, path);
		path_drop(&finder->trial, at);
		if (accept_way(finder, path, goal))
			return true;
	}
	return false;
}

static uint32_t count_marked(const uint32_t *marks, uint32_t n)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < n; node++)
		count += marks[node] != 0;
	return count;
}

/* In large clusters only the highest node of a set: any of them would do. */
static bool drop_a_node(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	for (uint32_t at = 0; at < path->count; at++) {
		if (path->verbs[at] == VERB_PARTITION || count_marked(path_marks(path, at), finder->n) < 2)
			continue;
		for (uint32_t node = finder->n, tried = 0; node-- > 0;) {
			if (!path_marks(path, at)[node] || (tried++ && finder->n > SURVIVE_ALL_NODES))
				continue;
			path_copy(&finder->trial, path);
			path_marks(&finder->trial, at)[node] = 0;
			if (accept_way(finder, path, goal))
				return true;
		}
	}
	return false;
}

static bool crash_instead(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	for (uint32_t at = 0; at < path->count; at++) {
		if (path->verbs[at] != VERB_STOP)
			continue;
		path_copy(&finder->trial, path);
		finder->trial.verbs[at] = VERB_CRASH;
		if (accept_way(finder, path, goal))
			return true;
	}
	return false;
}

static bool crash_at_once(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	for (uint32_t at = 0; at + 1 < path->count; at++) {
		uint32_t *marks;

		if (path->verbs[at] != VERB_CRASH || path->verbs[at + 1] != VERB_CRASH)
			continue;
		path_copy(&finder->trial, path);
		marks = path_marks(&finder->trial, at);
		for (uint32_t node = 0; node < finder->n; node++)
			marks[node] |= marks[finder->n + node];
		path_drop(&finder->trial, at + 1);
		if (accept_way(finder, path, goal))
			return true;
	}
	return false;
}

static uint32_t count_parts(const uint32_t *marks, uint32_t n)
{
	uint32_t most = 0;

	for (uint32_t node = 0; node < n; node++)
		most = marks[node] > most ? marks[node] : most;
	return most + 1;
}

static bool join_two_parts(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	for (uint32_t at = 0; at < path->count; at++) {
		uint32_t parts = count_parts(path_marks(path, at), finder->n);

		if (path->verbs[at] != VERB_PARTITION || parts < 3)
			continue;
		for (uint32_t a = 0; a < parts; a++)
			for (uint32_t b = a + 1; b < parts; b++) {
				path_copy(&finder->trial, path);
				for (uint32_t node = 0; node < finder->n; node++) {
					uint32_t *mark = &path_marks(&finder->trial, at)[node];

					*mark = *mark == b ? a : *mark > b ? *mark - 1 : *mark;
				}
				if (accept_way(finder, path, goal))
					return true;
			}
	}
	return false;
}

static bool lessen_once(struct way_finder *finder, struct failure_path *path, const struct verdict *goal)
{
	return drop_a_step(finder, path, goal) || crash_instead(finder, path, goal) ||
	       crash_at_once(finder, path, goal) || drop_a_node(finder, path, goal) ||
	       join_two_parts(finder, path, goal);
}

/* ---- what is to be said of a way ---- */

static uint64_t signature_of(struct way_finder *finder, const struct failure_path *path)
{
	struct arena arena = {0};
	struct step *steps = path_steps(path, &arena);
	uint64_t signature = 0;

	probe_restart(finder->probe);
	for (uint32_t i = 0; i < path->count; i++) {
		signature = path_mix(signature, path_signature(finder->classes, path->verbs[i], path_marks(path, i),
							       probe_nodes(finder->probe)));
		probe_do(finder->probe, &steps[i]);
		finder->ways->tried++;
	}
	probe_restart(finder->probe);
	arena_free(arena.blocks);
	return signature;
}

static uint32_t weight_of(const struct failure_path *path)
{
	uint32_t weight = 0;

	for (uint32_t i = 0; i < path->count; i++)
		if (path->verbs[i] == VERB_PARTITION)
			weight += count_parts(path_marks(path, i), path->node_count) - 1;
		else if (path->verbs[i] == VERB_CRASH || path->verbs[i] == VERB_STOP)
			weight += count_marked(path_marks(path, i), path->node_count);
		else
			weight++;
	return weight;
}

/* Removes and returns the marked node that has `place` marked nodes before it. */
static uint32_t pop_marked(uint32_t *marks, uint32_t place)
{
	uint32_t node = 0;

	while (!marks[node] || place--)
		node++;
	marks[node] = 0;
	return node;
}

/* The trial becomes the path with single crashes. Each digit of `order` selects the next node: 0 is ascending. */
static bool crash_in_turn(struct way_finder *finder, const struct failure_path *path, uint32_t order)
{
	struct failure_path *trial = &finder->trial;
	uint32_t *left = allocate(finder->n, sizeof *left), count = 0;

	trial->count = 0;
	for (uint32_t i = 0; i < path->count && !count; i++) {
		bool crash = path->verbs[i] == VERB_CRASH;

		memcpy(left, path_marks(path, i), finder->n * sizeof *left);
		for (count = crash ? count_marked(left, finder->n) : 1; count && trial->count < trial->room;
		     count--) {
			uint32_t *marks = path_marks(trial, trial->count);

			trial->verbs[trial->count++] = path->verbs[i];
			memcpy(marks, left, finder->n * sizeof *marks);
			if (!crash)
				continue;
			memset(marks, 0, finder->n * sizeof *marks);
			marks[pop_marked(left, order == DESCENDING ? count - 1 : order % count)] = 1;
			order = order == DESCENDING ? order : order / count;
		}
	}
	free(left);
	return !count;
}

/* More than ORDERS_MAX if there are more. */
static uint32_t count_orders(const struct failure_path *path)
{
	uint32_t orders = 1;

	for (uint32_t i = 0; i < path->count; i++)
		for (uint32_t k = path->verbs[i] == VERB_CRASH ? count_marked(path_marks(path, i), path->node_count)
							       : 0;
		     k > 1 && orders <= ORDERS_MAX; k--)
			orders *= k;
	return orders;
}

static bool has_tie_breaker(const struct way_finder *finder)
{
	for (uint32_t i = 0; i < finder->classes->count; i++)
		if (finder->classes->class[i].breaks_ties)
			return true;
	return finder->served;
}

/* A tie breaker passes from node to node, so the order can count. These runs do not use up the budget for ways. */
static void try_other_orders(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal,
			     struct way *way, bool all)
{
	uint32_t orders = count_orders(path);
	bool is_sample = !all || orders > ORDERS_MAX || finder->n > SURVIVE_ALL_NODES;
	uint64_t tried = finder->ways->tried;

	if (orders == 1 || !has_tie_breaker(finder))
		return;
	for (uint32_t order = 0; order < (is_sample ? 2 : orders) && !way->order_counts; order++)
		if (crash_in_turn(finder, path, is_sample && order ? DESCENDING : order))
			way->order_counts = (steps_to(finder, &finder->trial, goal) > 0) != way->in_turn_too;
	way->in_turn_too |= way->order_counts;
	finder->ways->tried = tried;
}

/* Nodes that crash at once: the same one after another? */
static void try_in_turn(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal,
			struct way *way)
{
	way->in_turn_too = count_orders(path) > 1 && crash_in_turn(finder, path, 0) &&
			   steps_to(finder, &finder->trial, goal) > 0;
	try_other_orders(finder, path, goal, way, true);
}

static bool comes_by_stop_too(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal)
{
	bool any = false;

	path_copy(&finder->trial, path);
	for (uint32_t i = 0; i < path->count; i++) {
		any = any || path->verbs[i] == VERB_CRASH;
		if (path->verbs[i] == VERB_CRASH)
			finder->trial.verbs[i] = VERB_STOP;
	}
	return any && steps_to(finder, &finder->trial, goal) > 0;
}

/* ---- how it comes back ---- */

static bool helps(struct way_finder *finder, const struct probe_mark *lost, bool heal, uint32_t *nodes,
		  uint32_t count)
{
	const struct step steps[] = {
		{.verb = VERB_HEAL},
		{.verb = VERB_START, .together = count > 1, .nodes = {count, nodes}},
		{.verb = VERB_WAIT, .wait_ns = EVENT_WAIT_NS},
	};
	bool quorate;

	probe_return(finder->probe, lost);
	if (heal)
		probe_do(finder->probe, &steps[0]);
	if (count)
		probe_do(finder->probe, &steps[1]);
	if (!heal && !count)
		probe_do(finder->probe, &steps[2]);
	finder->ways->tried++;
	quorate = probe_quorate(finder->probe) > 0;
	if (!quorate && heal && count) { /* with time, at last */
		probe_do(finder->probe, &steps[2]);
		quorate = probe_quorate(finder->probe) > 0;
	}
	return quorate;
}

/* All of them help. How many are needed? These runs do not use up the budget for ways. */
static void count_needed(struct way_finder *finder, const struct probe_mark *lost, const uint32_t *down,
			 uint32_t count, struct way *way)
{
	uint32_t some[SURVIVE_ALL_NODES], fewest = count, most_in_vain = 0;
	const uint64_t tried = finder->ways->tried;

	way->back_maybe_fewer = count > SURVIVE_ALL_NODES;
	if (way->back_maybe_fewer)
		return;
	for (uint32_t set = 1; set + 1 < 1u << count; set++) {
		uint32_t size = 0;

		for (uint32_t i = 0; i < count; i++)
			if (set >> i & 1)
				some[size++] = down[i];
		if (helps(finder, lost, way->back == BACK_BOTH, some, size))
			fewest = size < fewest ? size : fewest;
		else
			most_in_vain = size > most_in_vain ? size : most_in_vain;
	}
	way->back_count = most_in_vain + 1 < count ? most_in_vain + 1 : 0;
	way->back_maybe_fewer = fewest <= most_in_vain;
	finder->ways->tried = tried;
}

static void find_back(struct way_finder *finder, const struct probe_mark *lost, struct way *way)
{
	const struct explore_node *nodes = probe_nodes(finder->probe);
	uint32_t *down = allocate(finder->n, sizeof *down), count = 0, any = 0;

	for (uint32_t node = 0; node < finder->n; node++)
		if (nodes[node].component == UINT32_MAX)
			down[count++] = node;
	way->back = BACK_NEVER;
	if (helps(finder, lost, false, NULL, 0))
		way->back = BACK_TIME;
	else if (helps(finder, lost, true, NULL, 0))
		way->back = BACK_HEAL;
	for (uint32_t i = 0; i < count && way->back == BACK_NEVER; i++)
		if (helps(finder, lost, false, &down[i], 1) && any++ == 0)
			way->back_node = down[i];
	way->back_node_only = any == 1;
	if (way->back == BACK_NEVER && any)
		way->back = any == count ? BACK_START_ONE : BACK_START_SOME;
	else if (way->back == BACK_NEVER && count && helps(finder, lost, false, down, count))
		way->back = BACK_START_ALL;
	else if (way->back == BACK_NEVER && helps(finder, lost, true, down, count))
		way->back = BACK_BOTH;
	if (way->back == BACK_START_ALL || way->back == BACK_BOTH)
		count_needed(finder, lost, down, count, way);
	free(down);
}

static uint32_t votes_together(struct way_finder *finder)
{
	const struct explore_node *nodes = probe_nodes(finder->probe);
	uint32_t most = 0;

	for (uint32_t first = 0; first < finder->n; first++) {
		uint32_t votes = 0;

		for (uint32_t node = first; node < finder->n; node++)
			if (nodes[node].component == first)
				votes += classes_votes(finder->classes, node);
		most = votes > most ? votes : most;
	}
	return most;
}

static uint32_t *quorate_sides(struct way_finder *finder)
{
	const struct explore_node *nodes = probe_nodes(finder->probe);
	uint32_t *side = allocate(finder->n, sizeof *side), count = 0;

	for (uint32_t node = 0; node < finder->n; node++) {
		uint32_t first = 0;

		if (!nodes[node].quorate)
			continue;
		while (!(nodes[first].quorate && nodes[first].component == nodes[node].component))
			first++;
		side[node] = first == node ? ++count : side[first];
	}
	return side;
}

/* Leaves the probe at the end of the way. */
static char *tell_title(struct way_finder *finder, const struct classes *classes, const struct failure_path *path,
			const struct way *way)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	probe_restart(finder->probe);
	for (uint32_t i = 0; i < way->step_count; i++) {
		fputs(i ? ", then " : "", to);
		path_general(to, finder->scenario, classes, path->verbs[i], path_marks(path, i),
			     probe_nodes(finder->probe));
		probe_do(finder->probe, &way->steps[i]);
	}
	return text_close(&stream);
}

static void keep_script(struct way_finder *finder, struct way *way)
{
	const struct step *script = probe_script(finder->probe, &way->script_count);

	way->script = allocate(way->script_count, sizeof *way->script);
	memcpy(way->script, script, way->script_count * sizeof *script);
}

/* Run it once more: the words of it, the judge's, and the way back. */
static void run_way(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal,
		    struct way *way)
{
	struct probe_mark *end;

	way->title = tell_title(finder, finder->classes, path, way);
	if (goal->rule == WAY_RULE_LOSS) {
		way->votes_left = votes_together(finder);
		end = probe_mark(finder->probe);
		find_back(finder, end, way);
		probe_mark_free(end);
	} else {
		const struct verdict *verdict = probe_verdict(finder->probe, goal);

		ALWAYS(verdict != NULL);
		way->verdict = *verdict;
		way->side = quorate_sides(finder);
		if (finder->served)
			keep_script(finder, way);
	}
	probe_restart(finder->probe);
}

/* Is the last way, in words, one that was there before? */
static bool is_told(const struct ways *ways)
{
	const struct way *last = &ways->ways[ways->count - 1];

	for (uint32_t i = 0; i + 1 < ways->count; i++) {
		const struct way *way = &ways->ways[i];

		if (way->rule == last->rule && way->hazard == last->hazard && way->defect == last->defect &&
		    way->verdict.comparison == last->verdict.comparison && way->back == last->back &&
		    strcmp(way->title, last->title) == 0)
			return true;
	}
	return false;
}

struct like { /* whether a path comes to a goal, for alike_nodes.h */
	struct way_finder *finder;
	const struct verdict *goal;
	struct way *way;
};

static bool comes_to_the_same(void *ctx, const struct failure_path *path)
{
	const struct like *like = ctx;

	if (!steps_to(like->finder, path, like->goal))
		return false;
	try_other_orders(like->finder, path, like->goal, like->way, false);
	return true;
}

/* Which like nodes can take each other's places? */
static void try_alike(struct way_finder *finder, const struct failure_path *path, const struct verdict *goal,
		      struct way *way)
{
	bool few = finder->n <= SURVIVE_ALL_NODES;
	struct like like = {finder, goal, way};
	struct choices choices;
	struct classes classes;

	choices_try(&choices, finder->classes, path, few ? CHOICES_MAX : SAMPLES_MAX,
		    few              ? CHOICES_SAMPLED
		    : finder->n > 40 ? 4
				     : SAMPLES_MAX,
		    comes_to_the_same, &like);
	way->alike = choices.tried;
	way->alike_same = choices.same;
	way->alike_known = choices.all && choices.matter_count <= NAMED_MAX;
	way->alike_others = choices.others;
	if (way->alike_known && choices.matter_count) {
		classes_single_out(&classes, finder->classes, choices.matters);
		way->named = tell_title(finder, &classes, path, way);
		classes_free(&classes);
	} else {
		way->named = text_copy(way->title);
	}
	choices_free(&choices);
}

static void free_way(struct way *way)
{
	free(way->title);
	free(way->named);
	arena_free(way->arena.blocks);
	free(way->side);
	free(way->script);
}

static void add_way(struct way_finder *finder, const struct candidate *candidate)
{
	struct ways *ways = finder->ways;
	struct way *way;

	ways->ways = reallocate(ways->ways, ways->count + 1, sizeof *ways->ways);
	way = &ways->ways[ways->count++];
	*way = (struct way){.rule = candidate->goal.rule,
			    .hazard = candidate->goal.hazard,
			    .defect = candidate->goal.kind == VERDICT_BREACH,
			    .step_count = candidate->path.count,
			    .weight = weight_of(&candidate->path)};
	way->steps = path_steps(&candidate->path, &way->arena);
	run_way(finder, &candidate->path, &candidate->goal, way);
	if (is_told(ways)) {
		free_way(way);
		ways->count--;
		return;
	}
	try_in_turn(finder, &candidate->path, &candidate->goal, way);
	try_alike(finder, &candidate->path, &candidate->goal, way);
	way->stop_too = comes_by_stop_too(finder, &candidate->path, &candidate->goal);
}

/* Candidates become ways; the lessened path and signature replace the candidate's own. */
static void lessen_all(struct way_finder *finder)
{
	uint64_t cost = cost_of(finder->n, finder->served);

	for (uint32_t i = 0; i < finder->candidate_count; i++) {
		struct candidate *candidate = &finder->candidates[i];
		bool known = false;

		if ((finder->ways->exploration.stopped && cost > STOPPED_COST_MAX) ||
		    (finder->ways->tried * cost > LESSEN_COST_MAX && !is_new_goal(finder, &candidate->goal, i)))
			continue;
		candidate->path.count = steps_to(finder, &candidate->path, &candidate->goal);
		if (!candidate->path.count) {
			ALWAYS(survive_late_loss_ns(finder->scenario) > 0); /* later than a way can wait */
			continue;
		}
		while (lessen_once(finder, &candidate->path, &candidate->goal))
			;
		candidate->signature = signature_of(finder, &candidate->path);
		for (uint32_t k = 0; k < i && !known; k++)
			known = finder->candidates[k].signature == candidate->signature &&
				verdicts_match(&finder->candidates[k].goal, &candidate->goal, SAME_VIOLATION);
		if (!known)
			add_way(finder, candidate);
	}
}

static void sort_ways(struct ways *ways)
{
	for (uint32_t i = 1; i < ways->count; i++) {
		struct way way = ways->ways[i];
		uint32_t at = i;

		for (; at > 0 && ways->ways[at - 1].weight > way.weight; at--)
			ways->ways[at] = ways->ways[at - 1];
		ways->ways[at] = way;
	}
}

/* ---- what is known before exploration ---- */

static void seed_with(struct way_finder *finder, const struct step *step, const struct verdict *goal)
{
	struct candidate *candidate = new_candidate(finder, signature_after(finder, 0, step), goal);

	if (!candidate)
		return;
	path_append(&candidate->path, step);
	/* The goal may come late. What follows it is cut off. */
	path_append(&candidate->path, &(struct step){.verb = VERB_WAIT});
}

static void seed_loss(struct way_finder *finder, const struct step *step)
{
	seed_with(finder, step, &the_loss);
}

static void seed_split_brain(struct way_finder *finder, const struct step *step)
{
	const struct verdict *verdicts;
	uint32_t count, i = 0;

	probe_restart(finder->probe);
	probe_do(finder->probe, step);
	verdicts = probe_verdicts(finder->probe, &count);
	while (i < count && verdicts[i].rule != RULE_I1)
		i++;
	if (i < count)
		seed_with(finder, step, &verdicts[i]);
	probe_restart(finder->probe);
}

/* part_of: by node. */
static void seed_split(struct way_finder *finder, uint32_t part_count, const uint8_t *part_of,
		       void (*seed_step)(struct way_finder *finder, const struct step *step))
{
	struct index_list groups[3];
	uint32_t *index = allocate(finder->n, sizeof *index);
	const struct step step = survive_split_step(part_of, finder->n, part_count, groups, index);

	seed_step(finder, &step);
	free(index);
}

static void seed(struct way_finder *finder, const struct survive *survive)
{
	const struct survive_row *row = &survive->rows[SURVIVE_CRASH_AT_ONCE];

	if (row->lost_count)
		seed_loss(finder, &(struct step){.verb = VERB_CRASH, .nodes = {row->lost_count, row->lost}});
	for (uint32_t i = 0; i < survive->split_count; i++) {
		const struct survive_split *split = &survive->splits[i];

		if (split->lost)
			seed_split(finder, split->part_count, split->lost, seed_loss);
		if (split->several)
			seed_split(finder, split->part_count, split->several, seed_split_brain);
	}
}

/* ---- all of it ---- */

static void begin_ways(struct way_finder *finder)
{
	keep_state(finder, 0, &(struct explore_visit){.nodes = probe_nodes(finder->probe)});
	finder->candidates = allocate(CANDIDATES_MAX + GOALS_MAX, sizeof *finder->candidates);
	path_make(&finder->trial, finder->n, ways_steps_max(finder->n));
}

static void end_ways(struct way_finder *finder)
{
	for (uint32_t i = 0; i < finder->candidate_count; i++)
		path_free(&finder->candidates[i].path);
	path_free(&finder->trial);
	free(finder->candidates);
	free(finder->signatures);
	free(finder->nodes);
}

static void pass_progress(void *ctx, const struct explore_progress *progress)
{
	const struct way_finder *finder = ctx;

	finder->options->progress(finder->options->ctx, progress);
}

void ways_find(struct ways *ways, const struct scenario *scenario, const struct classes *classes,
	       const struct survive *survive, struct probe *probe, const struct probe_service *service,
	       const struct explore_options *options)
{
	struct way_finder finder = {.ways = ways,
				    .scenario = scenario,
				    .classes = classes,
				    .probe = probe,
				    .served = service != NULL,
				    .n = scenario->node_count,
				    .options = options};
	struct explore_options own = *options;

	memset(ways, 0, sizeof *ways);
	if (!own.depth && !own.transitions_max)
		own.transitions_max = COST_MAX / cost_of(scenario->node_count, finder.served);
	own.depth = own.depth ? own.depth : EXPLORE_DEPTH_MAX;
	own.states_max = own.states_max ? own.states_max : STATES_DEFAULT;
	own.events = &ways->events;
	own.service = service;
	own.visit = take_visit;
	own.progress = options->progress ? pass_progress : NULL;
	own.ctx = &finder;
	ways->all_events = events_make_some(&ways->events, scenario->node_count);
	probe_restart(probe);
	begin_ways(&finder);
	seed(&finder, survive);
	if (own.looks)
		own.looks(true);
	explore(scenario, &own, &ways->exploration);
	if (own.looks && !ways->exploration.stopped)
		own.looks(false);
	lessen_all(&finder);
	sort_ways(ways);
	end_ways(&finder);
}

static bool has_title(const struct ways *ways, const struct way *like)
{
	for (uint32_t i = 0; i < ways->count; i++) {
		const struct way *way = &ways->ways[i];

		if (way->rule == like->rule && way->hazard == like->hazard && way->defect == like->defect &&
		    strcmp(way->title, like->title) == 0)
			return true;
	}
	return false;
}

void ways_adopt(struct ways *ways, const struct ways *others, const struct scenario *scenario,
		const struct classes *classes, const struct probe_service *service)
{
	const uint32_t n = scenario->node_count;
	struct way_finder finder = {.ways = ways,
				    .scenario = scenario,
				    .classes = classes,
				    .probe = probe_create_with_device(scenario, service, ways_steps_max(n)),
				    .served = service != NULL,
				    .n = n};
	const bool is_quorate = probe_quorate(finder.probe) > 0;
	struct candidate candidate = {0};

	path_make(&finder.trial, n, ways_steps_max(n));
	path_make(&candidate.path, n, ways_steps_max(n));
	for (uint32_t i = 0; i < others->count && is_quorate; i++) {
		const struct way *way = &others->ways[i];

		if (has_title(ways, way))
			continue;
		candidate.goal = way->rule == WAY_RULE_LOSS ? the_loss : way->verdict;
		candidate.path.count = 0;
		for (uint32_t k = 0; k < way->step_count; k++)
			path_append(&candidate.path, &way->steps[k]);
		if (steps_to(&finder, &candidate.path, &candidate.goal) == way->step_count &&
		    !lessen_once(&finder, &candidate.path, &candidate.goal))
			add_way(&finder, &candidate);
	}
	sort_ways(ways);
	path_free(&candidate.path);
	path_free(&finder.trial);
	probe_destroy(finder.probe);
}

void ways_free(struct ways *ways)
{
	for (uint32_t i = 0; i < ways->count; i++)
		free_way(&ways->ways[i]);
	free(ways->ways);
	exploration_free(&ways->exploration);
	events_free(&ways->events);
	memset(ways, 0, sizeof *ways);
}

uint32_t ways_steps_max(uint32_t node_count)
{
	return EXPLORE_DEPTH_MAX + node_count + 4;
}
