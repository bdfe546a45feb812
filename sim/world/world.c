/*
 * The block: its layout, its growth, the events in it, and the ways out of it
 * (choice and observers).
 */
#include "sim/world/world.h"

#include <string.h>
#include <sys/mman.h>

#include "sim/base/ensure.h"
#include "sim/scenario/stepwise.h"
#include "sim/world/conf_files.h"
#include "sim/world/core_ops.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/lossy.h"
#include "sim/world/real/playback.h"
#include "sim/world/rng.h"
#include "sim/world/server_links.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/races.h"

#define UNIT 16u

static size_t rounded(size_t size)
{
	return (size + 63u) & ~(size_t)63u;
}

/* ---- layout ---- */

static void find_link(void *context, uint32_t from, uint32_t to)
{
	*(bool *)context |= from != SERVER_INDEX && to != SERVER_INDEX;
}

bool is_about_links(const struct scenario *scenario, const struct step *step)
{
	bool found = step->verb == VERB_PARTITION && groups_overlap(step, scenario->node_count);

	if (step->verb == VERB_LINK)
		link_each_way(step, find_link, &found);
	return found;
}

static uint32_t first_step_about_links(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (is_about_links(scenario, &scenario->steps[i]))
			return i;
	return NONE;
}

static bool has_links(const struct scenario *scenario)
{
	return first_step_about_links(scenario) != NONE;
}

bool world_has_changed_links(const struct world *world)
{
	return world->links_at && first_step_about_links(world->scenario) <= state_of(world)->script.step;
}

static bool is_uniform(const struct world *world)
{
	return !world->links_at && !world->scenario->network.jitter_ns && !world->scenario->network.loss_ppm;
}

void world_switch_links(struct world *world)
{
	const struct script *script = &state_of(world)->script;
	const uint32_t steps_begun = script->step + (script->phase != SCRIPT_BEFORE);

	world->links_at = steps_begun > world->links_step ? world->links_space_at : 0;
	world->uniform = is_uniform(world);
	world->is_reach_known = false;
}

static void number_connections(struct world *world)
{
	const struct scenario *scenario = world->scenario;
	uint32_t *count = allocate(world->node_count, sizeof *count);
	uint32_t most = world->clients_per_node_max;

	world->clients_at_node = allocate((size_t)world->node_count * most, sizeof *world->clients_at_node);
	for (uint32_t i = 0; i < scenario->client_count; i++) {
		uint32_t node = scenario->clients[i].node;

		client_of(world, i)->connection = count[node];
		world->clients_at_node[node * most + count[node]++] = i;
	}
	free(count);
}

static void lay_out(struct world *world)
{
	const struct scenario *scenario = world->scenario;
	size_t n = world->node_count;
	size_t at = rounded(sizeof(struct state));

	world->nodes_at = at;
	at += rounded(n * sizeof(struct node_state));
	world->rings_at = at;
	at += rounded((n + 1) * sizeof(struct ring_state));
	world->members_at = at;
	at += rounded((n + 1) * n * sizeof(uint32_t));
	world->clients_at = at;
	at += rounded(world->client_count * sizeof(struct client_state));
	if (has_links(scenario))
		world->links_at = at;
	if (world->links_at || scenario->has_reserve) {
		world->links_space_at = at;
		at += rounded(n * n * sizeof(struct link));
	}
	if (scenario_is_served(scenario) || scenario_has_server_programs(scenario)) {
		world->server_links_at = at;
		at += rounded(n * sizeof(struct server_links));
	}
	world->cores_at = at;
	at += rounded(n * world->core_size);
	world->libraries_at = at;
	at += rounded(world->client_count * world->library_size);
	world->fixed_size = participants_join(world, at);
}

static void init_links(struct world *world)
{
	struct link *links = (struct link *)(void *)(world->block + world->links_space_at);
	size_t count = (size_t)world->node_count * world->node_count;

	if (!world->links_space_at)
		return;
	for (size_t i = 0; i < count; i++)
		links[i] = link_default(&world->scenario->network);
}

/* What one event can need: every client of a node told six times, a message to
 * each member, and a few more. */
static void measure_needs(struct world *world)
{
	size_t notes = (size_t)world->clients_per_node_max * 6 * 2 * world->note_size_max;

	/* Extra information: a notification for each tracker, or for each node in a snapshot, and the messages. */
	if (world->scenario->version == VQ_VERSION_NEXT)
		notes += ((size_t)world->clients_per_node_max * 6 + world->node_count + 4) * 4 * VQ_EXTRA_INFO_MAX;
	world->for_event = (struct needs){4 * world->node_count + 2 * world->client_count + 32,
					  notes + 4096 + 64 * world->node_count};
	world->for_call = (struct needs){world->clients_per_node_max + 64, notes + 4096};
}

static uint64_t doubled_until(uint64_t from, uint64_t wanted)
{
	while (from < wanted)
		from *= 2;
	return from;
}

static void find_parts(struct world *world)
{
	uint8_t *block = world->block;

	world->parts = (struct block_parts){
		.nodes = (struct node_state *)(void *)(block + world->nodes_at),
		.rings = (struct ring_state *)(void *)(block + world->rings_at),
		.members = (uint32_t *)(void *)(block + world->members_at),
		.clients = (struct client_state *)(void *)(block + world->clients_at),
		.cores = block + world->cores_at,
		.libraries = block + world->libraries_at,
		.pool = block + state_of(world)->pool_at,
		.queue = (struct queue *)(void *)(block + state_of(world)->queue_at),
	};
}

/* Only a mapped block is zeroed: the queue and what is taken of the pool are when they are. */
static uint8_t *take_block(const struct world *world, size_t size)
{
	uint8_t *block = world->maps_block
				 ? mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)
				 : aligned_alloc(64, size);

	ALWAYS_GETS(block != NULL && block != MAP_FAILED);
	return block;
}

static void replace_block(struct world *world, uint8_t *block, size_t size)
{
	if (!world->maps_block)
		free(world->block);
	else if (world->block)
		(void)munmap(world->block, world->block_size);
	world->block = block;
	world->block_size = size;
}

static void init_block(struct world *world, uint64_t seed)
{
	/* room for what the first event could need, and as much under way: most runs never grow */
	uint32_t events = (uint32_t)doubled_until(128, world->for_event.events);
	uint32_t units = (uint32_t)doubled_until(256, 2 * world->for_event.pool_bytes / UNIT);
	size_t queue_bytes = queue_size(events);
	size_t size = world->fixed_size + queue_bytes + (size_t)units * UNIT;
	struct state *state;

	world->maps_block = scenario_has_programs(world->scenario);
	replace_block(world, take_block(world, rounded(size)), rounded(size));
	if (!world->maps_block)
		memset(world->block, 0, world->fixed_size);
	state = state_of(world);
	state->size = size;
	state->queue_at = world->fixed_size;
	state->pool_at = world->fixed_size + queue_bytes;
	find_parts(world);
	state->pool.used = 1; /* 0 is no reference */
	state->pool.capacity = units;
	memset(pool_at(world, 0), 0, UNIT);
	state->form_ns = NEVER_NS;
	for (uint32_t i = 0; i < CHOOSE_KIND_COUNT; i++)
		state->streams[i] = rng_choices(seed, (enum choice_kind)i);
	queue_init(queue_of(world), events);
	for (uint32_t i = 0; i < world->node_count; i++) {
		struct node_state *node = node_of(world, i);

		node->ring = NONE;
		node->met_ns = NEVER_NS;
		node->stored_barrier = world->scenario->nodes[i].stored_expected_votes;
		for (uint32_t timer = 0; timer < VQ_TIMER_COUNT; timer++)
			node->timers[timer].due_ns = NEVER_NS;
	}
	init_links(world);
	server_links_change(world, NULL);
	participants_begin(world);
}

/* Connections of one node, to size its core before the block exists. */
static uint32_t connections_max(const struct scenario *scenario)
{
	uint32_t *count = allocate(scenario->node_count, sizeof *count);
	uint32_t most = 1;

	for (uint32_t i = 0; i < scenario->client_count; i++) {
		uint32_t n = ++count[scenario->clients[i].node];

		most = n > most ? n : most;
	}
	free(count);
	return most;
}

/* Room for lists of nodes, all in one: most stories are short. */
static void take_lists(struct world *world)
{
	size_t n = world->node_count;
	uint32_t *room = allocate(7 * n, sizeof *room);

	world->component = room;
	world->list = room + n; /* of 2 n */
	world->ids = room + 3 * n;
	world->candidates = room + 4 * n;
	world->heads = room + 5 * n;
	world->heads_before = room + 6 * n;
	world->chosen = allocate(2 * n + 1, 1);
	world->pace = world->chosen + n + 1;
}

static void choose_core(struct world *world, struct real_core_build *build)
{
	struct needs more;

	world->core_ops = &builtin_core_ops;
	if (!build)
		return;
	more = real_cores_attach(world, build);
	world->for_call.events += more.events;
	world->for_call.pool_bytes += more.pool_bytes;
	world->for_event.events += more.events;
	world->for_event.pool_bytes += more.pool_bytes;
}

static int view_peek(const void *view, uint32_t node, uint32_t of, struct vq_info *info)
{
	const struct world *world = view;

	if (world->core_ops->peek && node_of(world, node)->up)
		return world->core_ops->peek(world, node, of, info);
	return world->daemon_ops->getinfo(world, node, of, info);
}

struct world *world_create(const struct scenario *scenario, struct choice choice, uint64_t seed,
			   struct real_core_build *build)
{
	struct world *world = allocate(1, sizeof *world);
	size_t n = scenario->node_count;

	world->scenario = scenario;
	world->daemon_ops = scenario->daemons ? &real_daemon_ops : &simulated_daemon_ops;
	world->view = world->passive_view = world_view(world);
	world->passive_view.getinfo = view_peek;
	world_choose(world, choice);
	world->node_count = scenario->node_count;
	world->client_count = scenario->client_count;
	world->limits.nodes = scenario->node_count;
	world->clients_per_node_max = connections_max(scenario);
	world->limits.connections = world->clients_per_node_max + 1; /* the last is the observers' own */
	world->limits.quirks_off = scenario->quirks_off;
	world->limits.reserved = scenario->version;
	world->core_size = vq_size(&world->limits);
	world->library_size = vq_client_size(1);
	world->note_size_max = sizeof(struct note) + (n + 1) * sizeof(struct vq_entry);
	world->entries = allocate(n + 1, sizeof *world->entries);
	measure_needs(world);
	choose_core(world, build);
	lay_out(world);
	world->uniform = is_uniform(world);
	init_block(world, seed);
	if (world->links_at && !scenario->daemons && scenario_is_stepwise(scenario))
		world->links_step = first_step_about_links(scenario);
	if (world->links_step)
		world_switch_links(world);
	number_connections(world);
	for (uint32_t i = 0; i < world->client_count; i++)
		vq_client_init(library_of(world, i), 1, scenario->quirks_off);
	world->times = allocate(n, sizeof *world->times);
	world->host = core_host;
	world->host.scratch = world->entries;
	take_lists(world);
	return world;
}

void world_destroy(struct world *world)
{
	if (!world)
		return;
	if (world->core_ops->free)
		world->core_ops->free(world);
	replace_block(world, NULL, 0);
	free(world->lost);
	conf_files_free(world);
	free(world->clients_at_node);
	participants_free(world);
	free(world->times);
	free(world->entries);
	free(world->reach);
	free(world->component);
	free(world->chosen);
	free(world);
}

/* ---- growth ---- */

static void regrow(struct world *world, uint32_t events, uint32_t units)
{
	struct state *old = state_of(world);
	size_t queue_bytes = queue_size(events);
	size_t size = world->fixed_size + queue_bytes + (size_t)units * UNIT;
	uint8_t *block = take_block(world, rounded(size));
	struct state *state = (struct state *)(void *)block;

	memcpy(block, world->block, world->fixed_size);
	state->size = size;
	state->pool_at = world->fixed_size + queue_bytes;
	state->pool.capacity = units;
	memcpy(block + state->pool_at, pool_at(world, 0), (size_t)old->pool.used * UNIT);
	queue_grow((struct queue *)(void *)(block + state->queue_at), events, queue_of(world));
	replace_block(world, block, rounded(size));
	find_parts(world);
}

void world_grow(struct world *world, uint32_t events, size_t pool_bytes)
{
	const struct state *state = state_of(world);
	const struct queue *queue = queue_of(world);
	uint64_t events_wanted = (uint64_t)queue->count + events;
	uint64_t units_wanted = state->pool.used + pool_bytes / UNIT + 1;
	uint64_t capacity = doubled_until(queue->capacity, events_wanted);
	uint64_t units = doubled_until(state->pool.capacity, units_wanted);

	ALWAYS(capacity <= QUEUE_CAPACITY_MAX);
	ALWAYS(units < UINT32_MAX);
	regrow(world, (uint32_t)capacity, (uint32_t)units);
}

static uint32_t pool_class(size_t bytes)
{
	uint32_t class = 0;

	while (((size_t)32 << class) < bytes)
		class ++;
	ALWAYS(class < POOL_CLASSES);
	return class;
}

uint32_t pool_take(struct world *world, size_t bytes)
{
	struct pool *pool = &state_of(world)->pool;
	uint32_t class = pool_class(bytes);
	uint32_t reference = pool->free_first[class];

	if (reference) {
		pool->free_first[class] = *(const uint32_t *)pool_at(world, reference);
	} else {
		reference = pool->used;
		pool->used += (32u << class) / UNIT;
		NEVER(pool->used > pool->capacity);
	}
	memset(pool_at(world, reference), 0, (size_t)32 << class); /* whole: snapshots are compared */
	return reference;
}

void pool_free(struct world *world, uint32_t reference, size_t bytes)
{
	struct pool *pool = &state_of(world)->pool;
	uint32_t class = pool_class(bytes);

	*(uint32_t *)pool_at(world, reference) = pool->free_first[class];
	pool->free_first[class] = reference;
}

/* ---- choice, observers, events ---- */

uint32_t world_ask(struct world *world, uint32_t n, enum choice_kind what)
{
	uint32_t picked = world->choice.choose(world->choice.ctx, state_of(world)->streams, n, what);

	ALWAYS(picked < n);
	return picked;
}

const uint32_t *world_candidates(const struct world *world, uint32_t *count, uint32_t *candidate)
{
	*count = world->candidate_count;
	*candidate = world->candidate;
	return world->candidates;
}

uint64_t world_alike(const struct world *world)
{
	return world->alike;
}

void world_choose(struct world *world, struct choice choice)
{
	world->choice = choice;
	world->draws_chance = choice_draws_chance(choice);
	world->chooses_windows = choice_has_windows(choice);
}

void world_observe(struct world *world, struct observer observer)
{
	ALWAYS(world->observer_count < OBSERVERS_MAX);
	world->observers[world->observer_count++] = observer;
	if (observer.sees > world->sees)
		world->sees = observer.sees;
}

void world_token_order(struct world *world, bool token_order)
{
	world->token_order = token_order;
}

void world_steady(struct world *world)
{
	world->lossy = NULL;
}

void world_set_ending(struct world *world, enum script_ending ending)
{
	world->ending = ending;
	world->sleep.until_ns = 0;
}

bool world_fits(const struct world *world, uint32_t first)
{
	struct scenario added = *world->scenario;

	added.steps += first;
	added.step_count -= first;
	return added.client_count == world->client_count && (world->links_space_at || !has_links(&added)) &&
	       (world->lossy || !lossy_is_needed(&added));
}

void world_halt(struct world *world, bool halts)
{
	world->halts = halts;
}

static enum observer_sees seen_by(enum observation_kind kind)
{
	if (kind < OBSERVE_SENT)
		return SEES_CLUSTER;
	return kind < OBSERVE_CORE_START ? SEES_MESSAGES : SEES_CORE;
}

void observe(struct world *world, struct observation *observation)
{
	enum observer_sees sees = seen_by(observation->kind);

	observation->time_ns = world_now_ns(world);
	observation->step = state_of(world)->script.step;
	for (uint32_t i = 0; i < world->observer_count; i++)
		if (world->observers[i].sees >= sees)
			world->observers[i].observe(
				world->observers[i].ctx,
				world->observers[i].is_passive ? &world->passive_view : &world->view, observation);
}

void observe_node(struct world *world, enum observation_kind kind, uint32_t node, uint64_t number, const char *text)
{
	struct observation observation = {
		.kind = kind,
		.node = node,
		.client = NONE,
		.number = number,
		.text = text,
	};

	observe(world, &observation);
}

bool event_is_timer(const struct world *world, struct event event)
{
	/* rings that are no longer due to form: nothing comes of that event */
	if (event.kind == EVENT_FORM)
		return event.a != state_of(world)->form_generation;
	return event.kind == EVENT_TIMER || event.kind == EVENT_UNTIL || event.kind == EVENT_AGAIN ||
	       event.kind == EVENT_PARTICIPANT_TIMER || event.kind == EVENT_DELIVER_STREAM;
}

void event_push(struct world *world, uint64_t time_ns, struct event event)
{
	state_of(world)->timers_queued += event_is_timer(world, event);
	queue_push(queue_of(world), time_ns, event);
}

bool world_at_rest(const struct world *world)
{
	return queue_of(world)->count == state_of(world)->timers_queued && participants_rest(world);
}

static void handle(struct world *world, const struct event *event)
{
	switch ((enum event_kind)event->kind) {
	case EVENT_ORDER:
		ring_order(world, event->a, event->b);
		break;
	case EVENT_DELIVER:
	case EVENT_DELIVER_TO:
	case EVENT_DELIVER_STREAM:
	case EVENT_DELIVER_EACH:
		ring_deliver(world, event);
		break;
	case EVENT_FORM:
		if (event->a == state_of(world)->form_generation)
			membership_form(world);
		break;
	case EVENT_DROP:
		daemon_dropped(world, event->a, event->b);
		break;
	case EVENT_REJOIN:
		race_end_drop(world);
		break;
	case EVENT_AGAIN:
		membership_again(world, event->a, event->b);
		break;
	case EVENT_LEAVE:
		daemon_left(world, event->a, event->b);
		break;
	case EVENT_RELEASE:
		daemon_release(world, event->a, event->b);
		break;
	case EVENT_TURN:
		daemon_turn(world, event->a, event->b);
		break;
	case EVENT_ABORT:
		daemon_aborted(world, event->a, event->b);
		break;
	case EVENT_TIMER:
		daemon_timer(world, event->a, (enum vq_timer)event->b, event->c);
		break;
	case EVENT_WAKE:
		application_wake(world, event->a, event->b);
		break;
	case EVENT_PARTICIPANT:
	case EVENT_PARTICIPANT_TIMER:
		participants_act(world, *event);
		break;
	case EVENT_UNTIL:
		break;
	}
}

/* One that comes to several members in turn stays until it has come to the last. */
static void take_event(struct world *world, struct event *event)
{
	struct soon_event *first = queue_first(queue_of(world));

	*event = first->event;
	state_of(world)->now_ns = first->time_ns;
	if (event->kind == EVENT_DELIVER_EACH && event->detail > 1)
		first->event.detail--;
	else
		queue_drop(queue_of(world));
}

uint64_t world_next_event_ns(const struct world *world)
{
	return queue_of(world)->count ? queue_first(queue_of(world))->time_ns : NEVER_NS;
}

static void next_event(struct world *world)
{
	struct event event;

	take_event(world, &event);
	state_of(world)->timers_queued -= event_is_timer(world, event);
	state_of(world)->events++;
	handle(world, &event);
}

/* ---- what is outside ---- */

void world_open(struct world *world, struct outside outside)
{
	world->outside = outside;
}

void world_put(struct world *world, const struct outgoing *output)
{
	if (playback_is_on(world))
		playback_note_output(world, output);
	if (world->outside.send)
		world->outside.send(world->outside.ctx, output);
}

/* What real programs do until then comes first. */
static bool hear_outside(struct world *world, uint64_t until_ns)
{
	struct state *state = state_of(world);
	struct incoming input = {0};

	if (!world->outside.next(world->outside.ctx, state->questions++, until_ns, &input))
		return false;
	if (input.time_ns < state->now_ns || input.time_ns > until_ns) {
		static const char why[] =
			"the recorded inputs belong to a different run or a different version of votesim";

		input = (struct incoming){.kind = IN_LOST, .data = why, .size = sizeof why - 1};
		input.time_ns = state->now_ns;
	}
	state->now_ns = input.time_ns;
	participants_input(world, &input);
	return true;
}

/* A program that only sleeps in a loop causes no input and no event, so the script's time limit bounds the wait. */
static bool await_outside(struct world *world)
{
	uint64_t limit_ns = state_of(world)->script.limit_ns;

	if (playback_is_on(world) && playback_deliver(world, world_next_event_ns(world)))
		return true;
	if (limit_ns <= state_of(world)->now_ns || limit_ns >= world_next_event_ns(world))
		return hear_outside(world, world_next_event_ns(world));
	if (!hear_outside(world, limit_ns))
		state_of(world)->now_ns = limit_ns;
	return true;
}

bool world_advance(struct world *world)
{
	if (world->outside.next && hear_outside(world, state_of(world)->now_ns))
		return true;
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	if (state_of(world)->forming.phase != FORMING_NOTHING) {
		membership_go_on(world);
		return true;
	}
	if (!script_sleeps(world)) {
		if (script_advance(world))
			return true;
		if (state_of(world)->script.phase == SCRIPT_OVER)
			return false;
	}
	if (world->outside.next && await_outside(world))
		return true;
	if (queue_of(world)->count)
		next_event(world);
	else if (world->ending == ENDING_NEVER)
		return false;
	else
		state_of(world)->stuck = STUCK_PROGRAMS; /* nothing will ever come */
	return true;
}

/* ---- what others may ask ---- */

uint64_t world_now_ns(const struct world *world)
{
	return playback_is_on(world) ? playback_now_ns(world) : state_of(world)->now_ns;
}

uint64_t world_until_token_ns(const struct world *world, uint32_t node)
{
	const uint32_t ring = node_of(world, node)->ring;
	const uint64_t age_ns = ring == NONE ? 0 : ring_token_age_ns(world, ring);

	return age_ns ? ring_hold_ns(world, ring) - age_ns : 0;
}

uint32_t world_step(const struct world *world)
{
	return state_of(world)->script.step;
}

uint64_t world_events(const struct world *world)
{
	return state_of(world)->events;
}

const char *world_stuck(const struct world *world)
{
	static const char *const words[] = {
		[STUCK_NOT] = NULL,
		[STUCK_LOST] = NULL,
		[STUCK_RESTLESS] = "the cluster did not settle",
		[STUCK_RINGS] = "nodes that are cut off keep forming rings, and a run is limited to 2 million rings: "
				"shorten the wait, or heal the cut first",
		[STUCK_PROGRAMS] = "a program is still blocked, and no remaining event can wake it",
	};

	return state_of(world)->stuck == STUCK_LOST ? world->lost : words[state_of(world)->stuck];
}

static bool view_reaches(const void *world, uint32_t node, uint32_t other)
{
	return nodes_reach(world, node, other) || knet_links_await(world, node, other);
}

static bool view_astray(const void *view, uint32_t node)
{
	const struct world *world = view;

	return world->daemon_ops->simulates_totem && node_active(world, node) &&
	       (ring_of(world, node_of(world, node)->ring)->flags & (RING_WHOLE | RING_UNSYNCED)) != RING_WHOLE;
}

static int view_getinfo(const void *view, uint32_t node, uint32_t of, struct vq_info *info)
{
	const struct world *world = view;

	return world->daemon_ops->getinfo(world, node, of, info);
}

static bool view_settled(const void *world)
{
	return world_at_rest(world);
}

static bool view_has_programs(const void *view)
{
	return ((const struct world *)view)->outside.next != NULL;
}

static struct network_way view_way(const void *world, uint32_t from, uint32_t to)
{
	return way_between_nodes(world, from, to);
}

static bool view_is_restarting(const void *world, uint32_t node)
{
	return restart_has_node(world, node);
}

struct world_view world_view(const struct world *world)
{
	return (struct world_view){world,        view_reaches,      view_astray, view_getinfo,
				   view_settled, view_has_programs, view_way,    view_is_restarting};
}

/* A snapshot has only what the block holds: the fixed part, the queue, and what is used of the pool.
 * Real cores add their memory. */
size_t world_bytes(const struct world *world)
{
	return world->fixed_size + queue_packed_bytes(queue_of(world)) + (size_t)state_of(world)->pool.used * UNIT +
	       (world->core_ops->save ? world->core_ops->save(world, NULL) : 0);
}

void world_save(const struct world *world, void *snapshot)
{
	uint8_t *at = snapshot;

	memcpy(at, world->block, world->fixed_size);
	queue_pack(queue_of(world), at += world->fixed_size);
	at += queue_packed_bytes(queue_of(world));
	at = mempcpy(at, pool_at(world, 0), (size_t)state_of(world)->pool.used * UNIT);
	if (world->core_ops->save)
		(void)world->core_ops->save(world, at);
}

void world_restore(struct world *world, const void *snapshot, size_t bytes)
{
	const struct state *saved = snapshot;
	const uint8_t *at = snapshot;

	if (saved->size > world->block_size)
		replace_block(world, take_block(world, rounded(saved->size)), rounded(saved->size));
	memcpy(world->block, at, world->fixed_size);
	find_parts(world);
	queue_unpack(queue_of(world), at += world->fixed_size);
	at += queue_packed_bytes(queue_of(world));
	memcpy(pool_at(world, 0), at, (size_t)saved->pool.used * UNIT);
	at += (size_t)saved->pool.used * UNIT;
	if (world->core_ops->restore)
		at += world->core_ops->restore(world, at);
	ALWAYS(at == (const uint8_t *)snapshot + bytes);
	if (world->links_step)
		world_switch_links(world);
	world->is_reach_known = false;
	world->sleep.until_ns = 0;
}
