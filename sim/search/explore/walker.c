/*
 * Along the way that the walker stands on a snapshot is kept for each step, so that a
 * neighbour is reached by the steps in which its way differs.
 */
#include "sim/search/explore/walker.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/search/explore/interleave.h"
#include "sim/search/explore/shortcut.h"
#include "sim/search/explore/symmetry.h"
#include "sim/stage/control_runs.h"
#include "sim/stage/stage.h"
#include "sim/world/hash_served.h"
#include "sim/world/world.h"

#define CHANGES_BYTES (32ull << 20)
#define RUNS_TOLD 1024u /* at a time */

struct walker {
	const struct explore_options *options;
	const struct events *events;
	uint32_t node_count;
	bool has_essences;          /* they tell states apart; otherwise all of the world does */
	struct event_script script; /* with the events of the way */
	struct stage stage;
	struct stage_copy *snapshots; /* after so many events of the way */
	uint32_t *way;
	const uint32_t **way_departures;
	uint32_t way_count;
	bool started;
	struct interleaver *interleaver; /* NULL: everything goes the usual way */
	struct run_watch watch;
	uint32_t untold;             /* runs */
	struct shortcuts *shortcuts; /* NULL: every event is run */
	struct symmetry *symmetry;   /* NULL: names count */
	uint8_t *essences;           /* of all nodes */
	uint32_t *groups;
	size_t essence_bytes;
	bool requests;               /* some event makes calls */
	bool forgets_times;          /* walker_forget_times() */
	struct shortcut_node *nodes; /* as they are after an event */
	/* of the event that is tried */
	struct expansion *expansion;
	struct event_outcome *outcomes; /* by event; event UINT32_MAX: it was not tried */
	struct explore_node *seen;      /* by event, when visited */
	bool judging;
	uint32_t state, event;
};

/* ---- what is found ---- */

static void add_shown(struct expansion *expansion, uint64_t shown)
{
	expansion->shown =
		grown_memory(expansion->shown, expansion->shown_count, &expansion->shown_room, sizeof shown);
	expansion->shown[expansion->shown_count++] = shown;
}

/* Events of one state are tried in another order than they are told. */
static void keep_told(struct walker *walker, const struct verdict *verdict)
{
	struct expansion *expansion = walker->expansion;
	struct first_breach *told = expansion->told;
	uint32_t i = 0;

	while (i < expansion->told_count && !verdicts_match(verdict, &told[i].verdict, SAME_VIOLATION))
		i++;
	if (i < expansion->told_count && (told[i].state != walker->state || told[i].event <= walker->event))
		return;
	if (i == expansion->told_count) {
		expansion->told = grown_memory(told, i, &expansion->told_room, sizeof *told);
		expansion->told_count++;
	}
	expansion->told[i] = (struct first_breach){walker->state, walker->event, *verdict};
}

static void take_verdict(void *ctx, const struct verdict *verdict)
{
	struct walker *walker = ctx;
	struct event_outcome *outcome = &walker->outcomes[walker->event];

	if (!walker->judging ||
	    (verdict->kind != VERDICT_BREACH && verdict->kind != VERDICT_HAZARD && verdict->kind != VERDICT_EXPECTATION))
		return;
	outcome->breached = outcome->breached || verdict_ends_sequence(verdict);
	if (!outcome->shown_count)
		outcome->shown_first = walker->expansion->shown_count;
	outcome->shown_count++;
	add_shown(walker->expansion, verdict_identity(verdict, SAME_VIOLATION));
	keep_told(walker, verdict);
}

void expansion_clear(struct expansion *expansion)
{
	expansion->outcome_count = expansion->shown_count = expansion->told_count = expansion->word_count = 0;
	expansion->interleavings = (struct explore_interleavings){.complete = UINT32_MAX};
}

void expansion_free(struct expansion *expansion)
{
	free(expansion->outcomes);
	free(expansion->shown);
	free(expansion->told);
	free(expansion->nodes);
	free(expansion->words);
	memset(expansion, 0, sizeof *expansion);
}

/* ---- walking ---- */

static void go_back(struct walker *walker)
{
	stage_restore(&walker->stage, &walker->snapshots[walker->way_count]);
}

static void start_walker(struct walker *walker)
{
	if (walker->started)
		return;
	walker->started = true;
	stage_take_step(&walker->stage, walker->script.first_event - 1);
	stage_save(&walker->stage, &walker->snapshots[0]);
}

/* The checker reports a top-level `always` only when the run ends, so each event gets it as its own. */
static void expect_always(struct walker *walker, uint32_t step)
{
	const struct expectation *always = walker->options->always;

	if (always)
		walker->script.steps[step].expect = (struct expectation){.at = always->at, .always = always};
}

/* It is the next on the way. Returns the index of its step. */
static uint32_t write_event(struct walker *walker, uint32_t event)
{
	const uint32_t step = walker->script.first_event + walker->way_count;

	walker->script.steps[step] = walker->events->steps[event];
	expect_always(walker, step);
	return step;
}

static void walk_to(struct walker *walker, struct walked_way way)
{
	uint32_t same = 0;

	walker->judging = false;
	start_walker(walker);
	while (same < way.count && same < walker->way_count && way.events[same] == walker->way[same] &&
	       (!way.departures || way.departures[same] == walker->way_departures[same]))
		same++;
	walker->way_count = same;
	go_back(walker);
	for (; walker->way_count < way.count; stage_save(&walker->stage, &walker->snapshots[walker->way_count])) {
		uint32_t event = way.events[walker->way_count];

		walker->way_departures[walker->way_count] = way.departures ? way.departures[walker->way_count] : NULL;
		if (walker->interleaver)
			interleaver_follow(walker->interleaver, walker->way_departures[walker->way_count]);
		stage_take_step(&walker->stage, write_event(walker, event));
		walker->way[walker->way_count++] = event;
	}
}

/* ---- looking ---- */

static void look_at(struct walker *walker, uint32_t node)
{
	const struct world_view view = world_view(walker->stage.world);
	struct shortcut_node *seen = &walker->nodes[node];
	uint8_t *essence = walker->essences + node * walker->essence_bytes;
	struct vq_info info;

	info.flags = 0;
	seen->up = view.getinfo(view.world, node, 0, &info) == VQ_OK;
	seen->quorate = seen->up && info.flags & VQ_INFO_QUORATE;
	seen->by_votes = seen->up && info.total_votes >= info.quorum;
	seen->registered = seen->up && info.flags & VQ_INFO_QDEVICE_REGISTERED;
	seen->group = world_group(walker->stage.world, node);
	if (!walker->has_essences)
		return;
	walker->groups[node] = seen->group;
	world_essence(walker->stage.world, node, walker->requests, essence);
	if (walker->forgets_times)
		world_essence_forget_times(essence);
	if (!walker->symmetry)
		world_essence_digest(essence, seen->digest);
}

static void look_at_cluster(struct walker *walker)
{
	for (uint32_t node = 0; node < walker->node_count; node++)
		look_at(walker, node);
}

/* The state of a real core is hidden. While it agrees with the built-in one, that stands for it; afterwards its getinfo helps. */
static void hash_real_cores(const struct walker *walker, uint64_t hash[2])
{
	const struct world_view view = world_view(walker->stage.world);

	for (uint32_t node = 0; node < walker->node_count; node++) {
		struct vq_info info;

		if (view.getinfo(view.world, node, 0, &info) == VQ_OK)
			hash[0] = XXH3_64bits_withSeed(&info, offsetof(struct vq_info, qdevice_name), hash[0]);
	}
}

static void hash_state(const struct walker *walker, uint64_t hash[2])
{
	if (walker->options->service)
		world_hash_served(walker->stage.world, hash);
	else if (walker->options->exact)
		world_hash_settled(walker->stage.world, hash);
	else if (walker->symmetry)
		symmetry_hash(walker->symmetry, walker->essences, walker->groups, hash);
	else
		shortcut_hash(walker->nodes, walker->node_count, hash);
	if (walker->stage.controls && control_runs_have_diverged(walker->stage.controls))
		hash_real_cores(walker, hash);
}

static bool any_quorate(const struct walker *walker)
{
	for (uint32_t node = 0; node < walker->node_count; node++)
		if (walker->nodes[node].quorate)
			return true;
	return false;
}

static void tell_nodes(struct walker *walker, uint32_t event)
{
	uint32_t count = walker->node_count;
	struct explore_node *seen = walker->seen ? &walker->seen[(size_t)event * count] : NULL;

	for (uint32_t node = 0; seen && node < count; node++) {
		uint32_t other = 0;

		while (other < node &&
		       !(walker->nodes[other].up && walker->nodes[other].group == walker->nodes[node].group))
			other++;
		seen[node] = (struct explore_node){
			.component = walker->nodes[node].up ? other : UINT32_MAX,
			.quorate = walker->nodes[node].quorate,
		};
	}
}

/* ---- trying ---- */

static void begin_outcome(struct walker *walker, uint32_t event)
{
	walker->event = event;
	walker->outcomes[event] = (struct event_outcome){.state = walker->state, .event = event};
}

static void end_outcome(struct walker *walker, uint32_t event)
{
	hash_state(walker, walker->outcomes[event].hash);
	walker->outcomes[event].quorate = any_quorate(walker);
	tell_nodes(walker, event);
}

static void run_event(struct walker *walker, uint32_t event)
{
	begin_outcome(walker, event);
	walker->outcomes[event].simulated = true;
	stage_take_step(&walker->stage, write_event(walker, event));
	look_at_cluster(walker);
	end_outcome(walker, event);
	if (walker->shortcuts)
		shortcuts_learn(walker->shortcuts, event, walker->nodes, walker->outcomes[event].shown_count == 0);
	go_back(walker);
}

/* The same came of another event: the same was shown. */
static void copy_shown(struct walker *walker, uint32_t event, uint32_t from)
{
	struct event_outcome *outcome = &walker->outcomes[event];
	const struct event_outcome *like = &walker->outcomes[from];

	outcome->breached = like->breached;
	outcome->shown_count = like->shown_count;
	outcome->shown_first = walker->expansion->shown_count;
	for (uint32_t i = 0; i < like->shown_count; i++)
		add_shown(walker->expansion, walker->expansion->shown[like->shown_first + i]);
}

static bool take_shortcut(struct walker *walker, uint32_t event)
{
	uint32_t like;

	if (!walker->shortcuts || !shortcuts_take(walker->shortcuts, event, walker->nodes, &like))
		return false;
	begin_outcome(walker, event);
	if (like != SHORTCUT_NOTHING_SHOWN)
		copy_shown(walker, event, like);
	end_outcome(walker, event);
	return true;
}

/* A call that cannot reach anybody, or a device that says what is known. */
static bool is_idle_call(const struct step *event, const struct shortcut_node *now)
{
	const struct shortcut_node *node = &now[event->client];

	return !node->up || (event->verb == VERB_QDEVICE_REGISTER && node->registered) ||
	       (event->verb == VERB_QDEVICE_POLL && !node->registered);
}

/* An event that can change nothing is not tried: a start of a node that is up; time, if devices never fall silent. */
static bool is_idle(const struct walker *walker, const struct step *event)
{
	if (verb_is_call(event->verb))
		return is_idle_call(event, walker->nodes);
	if (event->verb == VERB_WAIT)
		return walker->options->service != NULL;
	for (uint32_t i = 0; i < event->nodes.count; i++)
		if (walker->nodes[event->nodes.index[i]].up != (event->verb == VERB_START))
			return false;
	return event->nodes.count > 0;
}

/* Nor are those after the one at which the search is certain to be cut. */
static void mark_idle(struct walker *walker)
{
	const uint64_t most = walker->options->transitions_max;

	for (uint32_t event = 0, tried = 0; event < walker->events->count; event++) {
		const bool is_tried = (!most || tried <= most) && !is_idle(walker, &walker->events->steps[event]);

		walker->outcomes[event].event = is_tried ? event : UINT32_MAX;
		tried += is_tried;
	}
}

static void add_outcome(struct walker *walker, uint32_t event)
{
	struct expansion *expansion = walker->expansion;
	uint32_t nodes = walker->node_count, at = expansion->outcome_count, room = expansion->outcome_room;

	expansion->outcomes =
		grown_memory(expansion->outcomes, at, &expansion->outcome_room, sizeof *expansion->outcomes);
	if (walker->seen && room != expansion->outcome_room) {
		expansion->nodes =
			realloc(expansion->nodes, (size_t)expansion->outcome_room * nodes * sizeof *expansion->nodes);
		ALWAYS_GETS(expansion->nodes != NULL);
	}
	expansion->outcomes[at] = walker->outcomes[event];
	if (walker->seen)
		memcpy(&expansion->nodes[(size_t)at * nodes], &walker->seen[(size_t)event * nodes],
		       nodes * sizeof *walker->seen);
	expansion->outcome_count++;
}

/* In the order of events, whatever order they were tried in. */
static void hand_over(struct walker *walker)
{
	for (uint32_t event = 0; event < walker->events->count; event++)
		if (walker->outcomes[event].event != UINT32_MAX)
			add_outcome(walker, event);
}

/* ---- all ways of an event ---- */

const uint32_t *expansion_departures(const struct expansion *expansion, const struct event_outcome *outcome)
{
	return outcome->departures ? expansion->words + outcome->departures : NULL;
}

static uint32_t keep_departures(struct expansion *expansion, const uint32_t *list)
{
	uint32_t at = expansion->word_count ? expansion->word_count : 1, count = list ? 1 + list[0] : 0;

	if (!count)
		return 0;
	if (at + count > expansion->word_room) {
		expansion->word_room = 2 * expansion->word_room + count + 64;
		expansion->words = realloc(expansion->words, expansion->word_room * sizeof *expansion->words);
		ALWAYS_GETS(expansion->words != NULL);
	}
	memcpy(expansion->words + at, list, count * sizeof *list);
	expansion->word_count = at + count;
	return at;
}

static bool same_outcome(const struct expansion *expansion, const struct event_outcome *a,
			 const struct event_outcome *b)
{
	return a->hash[0] == b->hash[0] && a->hash[1] == b->hash[1] && a->unfinished == b->unfinished &&
	       a->breached == b->breached && a->shown_count == b->shown_count &&
	       (a->shown_count == 0 || memcmp(expansion->shown + a->shown_first, expansion->shown + b->shown_first,
					      a->shown_count * sizeof *expansion->shown) == 0);
}

/* Keep what came of a run, unless the same came of another of the event's, the first of which is `first`. */
static void keep_run(struct walker *walker, uint32_t first)
{
	struct expansion *expansion = walker->expansion;
	struct event_outcome *outcome = &walker->outcomes[walker->event];
	uint32_t at = expansion->outcome_count;

	for (uint32_t i = first; i < at; i++)
		if (same_outcome(expansion, &expansion->outcomes[i], outcome)) {
			expansion->shown_count -= outcome->shown_count;
			return;
		}
	outcome->departures = keep_departures(expansion, interleaver_departures(walker->interleaver));
	add_outcome(walker, walker->event);
}

static void count_run(struct walker *walker)
{
	if (++walker->untold < RUNS_TOLD || !walker->watch.tell)
		return;
	walker->watch.tell(walker->watch.ctx, walker->untold);
	walker->untold = 0;
}

static void run_all_ways(struct walker *walker, uint32_t event)
{
	uint32_t step = write_event(walker, event), first = walker->expansion->outcome_count;
	struct event_outcome *outcome = &walker->outcomes[event];

	interleaver_begin(walker->interleaver, &walker->stage, &walker->snapshots[walker->way_count], step,
			  walker->options->interleavings);
	while (interleaver_next(walker->interleaver)) {
		begin_outcome(walker, event);
		outcome->simulated = true;
		outcome->unfinished = !interleaver_run(walker->interleaver, &outcome->breached);
		if (!outcome->unfinished) {
			look_at_cluster(walker);
			end_outcome(walker, event);
		}
		if (!outcome->unfinished || outcome->shown_count)
			keep_run(walker, first);
		count_run(walker);
	}
	go_back(walker);
	interleavings_add(&walker->expansion->interleavings, interleaver_done(walker->interleaver));
}

/* In large clusters a single event takes seconds. A search that is kept ends with whole states: it has to get on. */
static bool is_stopped(const struct walker *walker)
{
	const struct explore_options *options = walker->options;

	return options->stop && !options->resume_path && atomic_load(options->stop);
}

static bool expand_all_ways(struct walker *walker)
{
	for (uint32_t event = 0; event < walker->events->count; event++) {
		if (is_stopped(walker))
			return false;
		if (walker->outcomes[event].event != UINT32_MAX)
			run_all_ways(walker, event);
	}
	return true;
}

const struct choice_made *walker_choices(struct walker *walker, struct walked_way way, uint32_t event,
					 const uint32_t *departures, uint32_t *count)
{
	ALWAYS(!walker->started && walker->interleaver);
	walk_to(walker, way);
	interleaver_follow(walker->interleaver, departures);
	stage_take_step(&walker->stage, write_event(walker, event));
	return interleaver_made(walker->interleaver, count);
}

bool walker_expand(struct walker *walker, uint32_t state, struct walked_way way, struct expansion *expansion)
{
	walk_to(walker, way);
	walker->judging = true;
	walker->state = state;
	walker->expansion = expansion;
	look_at_cluster(walker);
	mark_idle(walker);
	if (walker->interleaver)
		return expand_all_ways(walker);
	if (walker->shortcuts)
		shortcuts_begin(walker->shortcuts, walker->nodes);
	for (uint32_t i = 0; i < walker->events->count; i++) {
		uint32_t event = walker->shortcuts ? shortcuts_order(walker->shortcuts, i) : i;

		if (is_stopped(walker))
			return false;
		if (walker->outcomes[event].event != UINT32_MAX && !take_shortcut(walker, event))
			run_event(walker, event);
	}
	hand_over(walker);
	return true;
}

void walker_hash(struct walker *walker, struct walked_way way, uint64_t hash[2])
{
	walk_to(walker, way);
	look_at_cluster(walker);
	hash_state(walker, hash);
}

/* ---- its life ---- */

static bool makes_requests(const struct events *events)
{
	for (uint32_t event = 0; event < events->count; event++)
		if (verb_is_call(events->steps[event].verb) || events->steps[event].verb == VERB_CANCEL_WAIT_FOR_ALL)
			return true;
	return false;
}

static void set_stage(struct walker *walker)
{
	struct stage_plan plan = {
		.scenario = &walker->script.scenario,
		.choice = choice_token,
		.report = take_verdict,
		.ctx = walker,
		.steady = true,
	};

	if (walker->options->interleavings) {
		walker->interleaver =
			interleaver_create(walker->options->exact, explore_interleaver_bytes(walker->options));
		plan.choice = interleaver_choice(walker->interleaver);
	}
	stage_open(&walker->stage, &plan);
	walker->essence_bytes = world_essence_size(walker->stage.world);
	walker->essences = allocate(walker->node_count, walker->essence_bytes);
	walker->groups = allocate(walker->node_count, sizeof *walker->groups);
	/* who called shows in where the token is: names matter */
	if (walker->options->symmetry && walker->has_essences && !walker->requests)
		walker->symmetry = symmetry_create(&walker->script.scenario, walker->essence_bytes);
}

uint64_t walker_changes_bytes(const struct explore_options *options)
{
	uint64_t share = options->memory_bytes / 8 / (options->jobs ? options->jobs : 1);

	return options->memory_bytes && share < CHANGES_BYTES ? share : CHANGES_BYTES;
}

struct walker *walker_create(const struct scenario *scenario, const struct explore_options *options,
			     const struct events *events)
{
	struct walker *walker = allocate(1, sizeof *walker);
	size_t nodes = scenario->node_count;

	walker->options = options;
	walker->events = events;
	walker->node_count = scenario->node_count;
	walker->has_essences = !options->exact && !options->service;
	walker->requests = makes_requests(events);
	event_script_open(&walker->script, scenario, options->service, walker->requests, options->depth);
	ALWAYS(!options->always || !(options->symmetry || options->interleavings || options->resume_path));
	expect_always(walker, walker->script.first_event); /* so that the checker is laid out for it */
	set_stage(walker);
	walker->snapshots = allocate(options->depth + 1, sizeof *walker->snapshots);
	walker->way = allocate(options->depth + 1, sizeof *walker->way);
	walker->way_departures = allocate(options->depth + 1, sizeof(const uint32_t *));
	walker->nodes = allocate(nodes, sizeof *walker->nodes);
	walker->outcomes = allocate(events->count, sizeof *walker->outcomes);
	if (options->visit)
		walker->seen = allocate(events->count * nodes, sizeof *walker->seen);
	if (walker->has_essences && !options->run_all && !walker->stage.core && !walker->symmetry &&
	    !walker->interleaver && !options->always)
		walker->shortcuts =
			shortcuts_create(scenario, events, walker->requests, walker_changes_bytes(options));
	return walker;
}

void walker_forget_times(struct walker *walker)
{
	walker->forgets_times = true;
}

void walker_watch(struct walker *walker, struct run_watch watch)
{
	walker->watch = watch;
}

void walker_destroy(struct walker *walker)
{
	stage_close(&walker->stage);
	shortcuts_destroy(walker->shortcuts);
	for (uint32_t i = 0; i <= walker->options->depth; i++) {
		stage_copy_free(&walker->snapshots[i]);
	}
	free(walker->snapshots);
	event_script_close(&walker->script);
	free(walker->way);
	free(walker->way_departures);
	interleaver_destroy(walker->interleaver);
	free(walker->essences);
	free(walker->groups);
	symmetry_destroy(walker->symmetry);
	free(walker->nodes);
	free(walker->outcomes);
	free(walker->seen);
	free(walker);
}
