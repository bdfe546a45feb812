/*
 * Draws an operator's plan as a few episodes, such as "force quorum, and let a node return". Each run is about one client,
 * and uses a random subset of the kinds of episodes. An episode often repeats, because programs count failures.
 */
#include <stdcountof.h>
#include <sys/param.h>

#include "sim/judge/judge.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/operator_events.h"
#include "sim/world/rng.h"

#define SECOND_NS (1000 * SCENARIO_MS)
#define EPISODES_MIN 2u
#define EPISODES_MAX 5u
#define REPEATS_MAX 4u
#define ERROR_TIMES_MAX 4u
#define EPISODE_EVENTS (INJECT_PLAN_MAX * 2 / 3) /* no episode begins after so many; the rest is for the end */

#define DRAW_FROM(draw, list) ((list)[rng_below(&(draw)->random, countof(list))])

struct operator_draw {
	const struct inject_target *target;
	struct inject_plan *plan;
	struct operated_cluster cluster;
	uint64_t random;
	uint32_t client; /* a program */
	uint32_t home;   /* its node, as a mask */
};

static bool one_in(struct operator_draw *draw, uint64_t n)
{
	return rng_below(&draw->random, n) == 0;
}

/* ---- events ---- */

/* Most events follow each other quickly, while the client is still reacting. Some states last beyond each deadline. */
static uint64_t draw_wait(struct operator_draw *draw)
{
	static const uint64_t waits_s[] = {0, 1, 1, 2, 3, 3, 12};

	return one_in(draw, 6) ? operator_patience_ns(draw->target->scenario) : DRAW_FROM(draw, waits_s) * SECOND_NS;
}

/* False: the event is left out. */
static bool add_event(struct operator_draw *draw, struct inject_fault event)
{
	event.before = draw->target->scenario->step_count;
	event.program = draw->client;
	event.duration_ns = draw_wait(draw);
	if (draw->plan->count == INJECT_PLAN_MAX || operator_obstacle(draw->target, event.kind) ||
	    !operated_cluster_apply(&draw->cluster, &event))
		return false;
	draw->plan->faults[draw->plan->count++] = event;
	return true;
}

static bool add_on_nodes(struct operator_draw *draw, enum inject_kind kind, uint32_t nodes, int64_t amount)
{
	return add_event(draw, (struct inject_fault){.kind = kind, .nodes = nodes, .amount = amount});
}

static void add_repair(struct operator_draw *draw, enum inject_kind kind, uint32_t nodes)
{
	(void)add_event(draw, (struct inject_fault){.kind = kind, .nodes = nodes, .is_repair = true});
}

static void set_last_wait(struct operator_draw *draw, uint64_t wait_ns)
{
	draw->plan->faults[draw->plan->count - 1].duration_ns = wait_ns;
}

/* A client may exit after an error or a signal. Its supervisor then starts it again. */
static void revive_client(struct operator_draw *draw)
{
	const struct inject_life *life = inject_find_life(&draw->target->baseline, draw->client, UINT32_MAX);

	/* Another start of a daemon that has detached would be a second copy. */
	if (draw->target->scenario->programs[draw->client].boots ||
	    (life && (life->status == STATUS_RUNNING || life->was_ended_by_step)))
		add_repair(draw, INJECT_KILL_PROGRAM, 0);
}

static void add_start(struct operator_draw *draw, uint32_t nodes)
{
	add_repair(draw, INJECT_STOP, nodes);
	if (nodes & draw->home && !draw->target->scenario->programs[draw->client].boots)
		revive_client(draw);
}

static bool add_departure(struct operator_draw *draw, uint32_t nodes)
{
	static const enum inject_kind kinds[] = {INJECT_STOP, INJECT_STOP, INJECT_KILL, INJECT_CRASH};

	return add_on_nodes(draw, DRAW_FROM(draw, kinds), nodes, 0);
}

/* 0: the set is empty. */
static uint32_t draw_node(struct operator_draw *draw, uint32_t nodes)
{
	return nodes ? inject_random_node(&draw->random, nodes) : 0;
}

static uint32_t peers(const struct operator_draw *draw)
{
	return draw->cluster.up & ~draw->home;
}

static uint32_t absent_nodes(const struct operator_draw *draw)
{
	return draw->cluster.listed & draw->cluster.startable & ~draw->cluster.up;
}

/* Peers leave until the others have no majority, or until all have. */
static bool remove_majority(struct operator_draw *draw)
{
	const uint32_t total = operated_votes(&draw->cluster, draw->cluster.listed);
	const bool leaves_none = one_in(draw, 2);
	uint32_t leaving = 0;

	while (peers(draw) & ~leaving &&
	       (leaves_none || 2 * operated_votes(&draw->cluster, draw->cluster.up & ~leaving) > total))
		leaving |= draw_node(draw, peers(draw) & ~leaving);
	return add_departure(draw, leaving);
}

static bool add_restart(struct operator_draw *draw, uint32_t node)
{
	static const int64_t downs_s[] = {1, 1, 2, 5, 5, 30};
	const struct scenario *scenario = draw->target->scenario;
	const int64_t down_ns = DRAW_FROM(draw, downs_s) * (int64_t)SECOND_NS;

	/* With knet, a quick restart of a real daemon is a known defect. */
	return add_on_nodes(draw, INJECT_RESTART, node,
			    scenario->daemons ? MAX(down_ns, (int64_t)(2 * scenario_token_ms(scenario) * SCENARIO_MS))
					      : down_ns);
}

static bool add_signal(struct operator_draw *draw)
{
	const uint32_t signal = draw_node(draw, draw->target->baseline.clients[draw->client].signals);

	return signal && add_on_nodes(draw, INJECT_SIGNAL, 0, __builtin_ctz(signal));
}

/* ---- episodes ---- */

static void restart_own_corosync(struct operator_draw *draw)
{
	if (add_restart(draw, draw->home) && !draw->target->scenario->programs[draw->client].boots)
		revive_client(draw);
}

static void restart_peer(struct operator_draw *draw)
{
	(void)add_restart(draw, draw_node(draw, peers(draw)));
}

static void lose_peer(struct operator_draw *draw)
{
	const uint32_t peer = draw_node(draw, peers(draw));

	if (add_departure(draw, peer) && one_in(draw, 2))
		add_start(draw, peer);
}

static void lose_quorum(struct operator_draw *draw)
{
	if (((one_in(draw, 2) && add_on_nodes(draw, INJECT_PARTITION, draw->home, 0)) || remove_majority(draw)) &&
	    !one_in(draw, 3))
		set_last_wait(draw, operator_patience_ns(draw->target->scenario));
}

static void set_expected_votes(struct operator_draw *draw)
{
	if (one_in(draw, 4) &&
	    add_on_nodes(draw, INJECT_SET_EXPECTED, draw_node(draw, draw->cluster.up), CHANGE_RAISES))
		return;
	if (one_in(draw, 4))
		(void)add_departure(draw, draw_node(draw, peers(draw)));
	else
		(void)remove_majority(draw);
	if (add_on_nodes(draw, INJECT_SET_EXPECTED, draw_node(draw, draw->cluster.up), CHANGE_LOWERS))
		add_start(draw, draw_node(draw, absent_nodes(draw)));
}

static void cancel_wait(struct operator_draw *draw)
{
	if (draw->cluster.up == draw->cluster.listed)
		(void)add_departure(draw, draw_node(draw, peers(draw)));
	restart_own_corosync(draw);
	(void)add_on_nodes(draw, INJECT_CANCEL_WAIT, draw->home, CHANGE_LOWERS);
}

static bool add_node(struct operator_draw *draw, uint32_t node)
{
	if (!add_on_nodes(draw, INJECT_RELOAD, node, CHANGE_RAISES))
		return false;
	if (!one_in(draw, 4))
		add_start(draw, node);
	return true;
}

/* A client that starts while the node is unlisted meets it as a new one. */
static bool remove_node(struct operator_draw *draw)
{
	const uint32_t absent = absent_nodes(draw) & ~draw->home,
		       node = draw_node(draw, absent ? absent : peers(draw));

	if (!absent)
		(void)add_on_nodes(draw, INJECT_STOP, node, 0);
	if (!add_on_nodes(draw, INJECT_RELOAD, node, CHANGE_LOWERS))
		return false;
	if (one_in(draw, 3) && add_on_nodes(draw, INJECT_CRASH, draw->home, 0))
		add_start(draw, draw->home);
	if (one_in(draw, 2))
		(void)add_node(draw, node);
	return true;
}

static void reload(struct operator_draw *draw)
{
	const uint32_t unlisted = (draw->cluster.startable | draw->cluster.added) & ~draw->cluster.listed;

	if (one_in(draw, 6) || !((one_in(draw, 2) && add_node(draw, draw_node(draw, unlisted))) || remove_node(draw)))
		(void)add_on_nodes(draw, INJECT_RELOAD, 0, CHANGE_NOTHING);
}

/* Alone, just before a loss of quorum, or while corosync is away. */
static void signal_client(struct operator_draw *draw)
{
	const bool is_away =
		one_in(draw, 3) && add_on_nodes(draw, one_in(draw, 2) ? INJECT_STOP : INJECT_KILL, draw->home, 0);

	if (add_signal(draw) && !is_away && one_in(draw, 2)) {
		set_last_wait(draw, 0);
		lose_quorum(draw);
	}
	if (is_away)
		add_start(draw, draw->home);
	else
		revive_client(draw);
}

/* The call fails when it is next made, so an event follows that may cause it. */
static void fail_call(struct operator_draw *draw)
{
	const struct client_habits *habits = &draw->target->baseline.clients[draw->client];
	struct inject_fault event = {.kind = INJECT_LIBRARY_ERROR};

	if (!habits->error_count)
		return;
	event.amount = (int64_t)rng_below(&draw->random, habits->error_count);
	event.skipped = one_in(draw, 3) ? 1 + (uint32_t)rng_below(&draw->random, ERROR_TIMES_MAX - 1) : 0;
	event.repeats = one_in(draw, 3) ? 1 + (uint32_t)rng_below(&draw->random, ERROR_TIMES_MAX - 1) : 0;
	if (!add_event(draw, event))
		return;
	if (habits->errors[event.amount].call == VERB_INITIALIZE || !peers(draw) || one_in(draw, 2))
		restart_own_corosync(draw);
	else
		restart_peer(draw);
	revive_client(draw);
}

static const struct {
	void (*draw)(struct operator_draw *draw);
	enum inject_kind kind; /* that it is about */
} episodes[] = {
	{restart_own_corosync, INJECT_RESTART},
	{restart_peer, INJECT_RESTART},
	{lose_peer, INJECT_STOP},
	{lose_quorum, INJECT_STOP},
	{set_expected_votes, INJECT_SET_EXPECTED},
	{cancel_wait, INJECT_CANCEL_WAIT},
	{reload, INJECT_RELOAD},
	{signal_client, INJECT_SIGNAL},
	{fail_call, INJECT_LIBRARY_ERROR},
};
#define EPISODE_COUNT ((uint32_t)countof(episodes))

/* ---- plans ---- */

/* A bit for each episode. Few kinds in a run make it likely that one follows another. */
static uint32_t draw_episode_kinds(struct operator_draw *draw)
{
	uint32_t possible = 0, chosen = 0;

	for (uint32_t i = 0; i < EPISODE_COUNT; i++)
		possible |= (uint32_t)!operator_obstacle(draw->target, episodes[i].kind) << i;
	for (uint64_t left = 2 + rng_below(&draw->random, 3); left && possible & ~chosen; left--)
		chosen |= inject_random_node(&draw->random, possible & ~chosen);
	return chosen;
}

/* The nodes return one by one. */
static void add_repairs(struct operator_draw *draw)
{
	add_repair(draw, INJECT_PARTITION, 0);
	for (uint32_t left = absent_nodes(draw); left; left &= left - 1)
		add_repair(draw, INJECT_STOP, left & -left);
	revive_client(draw);
}

static void add_episodes(struct operator_draw *draw)
{
	const uint32_t kinds = draw_episode_kinds(draw);

	for (uint64_t left = EPISODES_MIN + rng_below(&draw->random, EPISODES_MAX - EPISODES_MIN + 1); left; left--) {
		const uint32_t episode = (uint32_t)__builtin_ctz(inject_random_node(&draw->random, kinds));
		const uint64_t times = one_in(draw, 2) ? 1 : 2 + rng_below(&draw->random, REPEATS_MAX - 1);
		const uint64_t random = draw->random;

		for (uint64_t i = 0; i < times && draw->plan->count < EPISODE_EVENTS; i++) {
			draw->random = random; /* so that it hits the same nodes */
			episodes[episode].draw(draw);
		}
		if (one_in(draw, 2))
			add_repairs(draw);
	}
}

/* Are fewer than half of the plan's events, apart from its repairs, of the operators' own kinds? */
static bool lacks_operator_events(const struct inject_plan *plan)
{
	uint32_t own = 0, others = 0;

	for (const struct inject_fault *event = plan->faults; event < plan->faults + plan->count; event++) {
		own += inject_is_of_operator(event->kind);
		others += !inject_is_of_operator(event->kind) && !event->is_repair;
	}
	return !own || own < others;
}

/* NOBODY: no client has run. */
static uint32_t draw_client(struct operator_draw *draw)
{
	uint32_t client = NOBODY, seen = 0;

	for (uint32_t i = 0; i < draw->target->scenario->program_count; i++)
		if (operator_is_client(draw->target->scenario, i) &&
		    inject_find_life(&draw->target->baseline, i, UINT32_MAX) && one_in(draw, ++seen))
			client = i;
	return client;
}

static uint64_t stream_of(uint64_t seed, const struct run_part *part)
{
	return rng_stream(seed + 10, (uint32_t)part->run);
}

bool operator_draw(const struct inject_target *target, uint64_t seed, const struct run_name *run,
		   struct inject_plan *plan)
{
	struct operator_draw draw = {.target = target, .plan = plan, .random = stream_of(seed, run->parts)};

	*plan = (struct inject_plan){.is_of_operator = true};
	draw.client = run->is_of_version_1 ? NOBODY : draw_client(&draw);
	if (draw.client == NOBODY)
		return false;
	draw.home = 1u << target->scenario->programs[draw.client].node;
	for (uint32_t i = 0; i < run->count; i++) {
		plan->count = i ? MIN(plan->count, run->parts[i - 1].until) : 0;
		draw.random = i ? stream_of(seed, &run->parts[i]) : draw.random;
		draw.cluster = operated_cluster_of(target->scenario);
		for (uint32_t k = 0; k < plan->count; k++)
			(void)operated_cluster_apply(&draw.cluster, &plan->faults[k]);
		if (!i && !(draw.cluster.up & draw.home))
			add_repairs(&draw);
		add_episodes(&draw);
		add_repairs(&draw);
		while (lacks_operator_events(plan) && add_restart(&draw, draw_node(&draw, draw.cluster.up)))
			continue;
	}
	return plan->count > 0;
}
