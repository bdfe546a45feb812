#include "sim/search/swarm/inject_timed.h"

#include <signal.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/scenario/expect_keys.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/inject_machine.h"
#include "sim/world/rng.h"

#define NONE UINT32_MAX
#define SECOND_NS (1000 * SCENARIO_MS)
#define JUST_AFTER_NS UINT64_C(1000)
#define JUST_AFTER_DOUBLINGS 21u /* up to a second */
#define LONG_FAULT_MAX_NS (600 * SECOND_NS)
#define JUMP_DOUBLINGS 16u /* up to 18 hours */
#define KILL_ROUNDS 3u
#define SKEWS 4u
#define SKEWS_APART_NS (3 * SECOND_NS)
#define ROLLING_ROUND_NS (10 * SECOND_NS)
#define INJECT_ROLLING INJECT_KIND_COUNT /* several faults: see add_rolling_outage() */
#define TRIES 8u                         /* to find a moment at which a program runs, or holds a role */

struct fault_aim {
	uint32_t step;
	uint64_t offset_ns;
	uint32_t node, program; /* NONE: any */
};

struct timed_draw {
	const struct inject_target *target;
	const struct scenario *scenario;
	const struct inject_timeline *timeline;
	uint64_t random;
	struct inject_plan *plan;
	uint32_t victim; /* the first instance of the only program to hit; NONE: any */
};

static bool one_in(struct timed_draw *draw, uint64_t n)
{
	return rng_below(&draw->random, n) == 0;
}

/* ---- where faults can go ---- */

/* These keys count from the start of the step, so a fault would change their meaning. */
static bool expects_cluster_events(const struct expectation *expect)
{
	return expect_total(expect, SPAN_EVENTS | ABOUT_CLIENT | ABOUT_DAEMON | ABOUT_RESOURCE | ABOUT_CLUSTER) ||
	       expect->output_exclude_count;
}

static bool takes_faults(const struct scenario *scenario, uint32_t index)
{
	const struct step *step = &scenario->steps[index];

	if (step->verb == VERB_NONE && !step->expect.within_at.line)
		return false;
	return !expects_cluster_events(&step->expect) && inject_can_precede(scenario, index);
}

/*
 * For how long faults can start after the step has begun. A command is usually a set-up or a check that needs a
 * healthy cluster. Only a scenario with properties is taken to be written for faults at any time.
 */
static uint64_t window_ns(const struct timed_draw *draw, uint32_t index)
{
	const struct step *step = &draw->scenario->steps[index];
	const struct scenario_program *program = &draw->scenario->programs[step->program];
	const uint64_t duration_ns = draw->timeline->durations_ns[index];
	bool is_open = step->verb == VERB_WAIT || step->verb == VERB_NONE;

	if (step->verb == VERB_RUN && program->name)
		is_open = step->expect.within_at.line != 0;
	else if (step->verb == VERB_RUN)
		is_open = scenario_has_properties(draw->scenario) && !program->located && duration_ns >= SECOND_NS;
	return is_open && takes_faults(draw->scenario, index) ? duration_ns : 0;
}

/* ---- moments ---- */

/* Moves the aim to the first time at which a fault can start. False: there is none. */
static bool move_into_window(const struct timed_draw *draw, struct fault_aim *aim)
{
	if (window_ns(draw, aim->step))
		return true;
	aim->offset_ns = 0;
	do
		aim->step++;
	while (aim->step < draw->scenario->step_count && !takes_faults(draw->scenario, aim->step));
	return aim->step < draw->scenario->step_count;
}

/* The program that took a role last before that time; NONE: none did. */
static uint32_t last_holder(const struct timed_draw *draw, const struct fault_aim *aim)
{
	uint32_t holder = NONE;

	for (uint32_t i = 0; i < draw->timeline->count; i++) {
		const struct program_moment *moment = &draw->timeline->moments[i];

		if (moment->step > aim->step || (moment->step == aim->step && moment->offset_ns > aim->offset_ns))
			break;
		if (moment->takes_role)
			holder = moment->program;
	}
	return holder;
}

/* Uniformly over the windows, or over the steps: a long wait at the start must not take all faults. */
static bool aim_at_time(struct timed_draw *draw, struct fault_aim *aim)
{
	const bool is_by_step = one_in(draw, 2);
	uint64_t total = 0;

	for (uint32_t i = 0; i < draw->scenario->step_count; i++) {
		const uint64_t ms = takes_faults(draw->scenario, i) ? 1 + window_ns(draw, i) / SCENARIO_MS : 0;
		const uint64_t weight = ms && is_by_step ? 1 : ms;

		total += weight;
		if (weight && rng_below(&draw->random, total) < weight)
			*aim = (struct fault_aim){i, rng_below(&draw->random, ms) * SCENARIO_MS, NONE, NONE};
	}
	return total != 0;
}

static bool is_reaction(const struct program_moment *moment)
{
	return moment->kind == MOMENT_LINE || moment->kind == MOMENT_CALLBACK;
}

/*
 * Each kind of line or callback is equally likely, so that a rare one is not lost among heartbeats. Or first each
 * program is, so that a client's line is not lost in a server's log.
 */
static const struct program_moment *draw_reaction(struct timed_draw *draw)
{
	const uint64_t salt = rng_next(&draw->random);
	const bool is_by_program = one_in(draw, 2);
	const struct program_moment *picked = NULL;
	uint64_t lowest = UINT64_MAX, seen = 0;

	for (uint32_t i = 0; i < draw->timeline->count; i++) {
		const struct program_moment *moment = &draw->timeline->moments[i];
		const uint64_t rank = (is_by_program ? rng_stream(~salt, moment->program) << 32 : 0) |
				      rng_stream(salt, moment->signature) >> 32;

		if (!is_reaction(moment) || rank > lowest)
			continue;
		seen = rank < lowest ? 1 : seen + 1;
		lowest = rank;
		if (one_in(draw, seen))
			picked = moment;
	}
	return picked;
}

static bool aim_at_reaction(struct timed_draw *draw, struct fault_aim *aim)
{
	const struct program_moment *moment = draw_reaction(draw);

	if (!moment)
		return false;
	*aim = (struct fault_aim){moment->step, moment->offset_ns + JUST_AFTER_NS, moment->node, moment->program};
	if (one_in(draw, 2)) /* its next move may be the vulnerable one */
		aim->offset_ns += JUST_AFTER_NS << rng_below(&draw->random, JUST_AFTER_DOUBLINGS);
	if (one_in(draw, 4)) /* what a client prints is often about another program */
		aim->node = aim->program = NONE;
	return move_into_window(draw, aim);
}

/* Most faults hit the holder of a role, or the program that has last made progress. */
static bool draw_aim(struct timed_draw *draw, struct fault_aim *aim)
{
	const bool wants_holder =
		(draw->scenario->role_count || scenario_counts_holders(draw->scenario) || draw->scenario->progress) &&
		!one_in(draw, 4);

	for (uint32_t tries = 0; tries < TRIES; tries++) {
		if (!(one_in(draw, 2) && aim_at_reaction(draw, aim)) && !aim_at_time(draw, aim))
			return false;
		if (!wants_holder)
			break;
		aim->program = last_holder(draw, aim);
		if (aim->program != NONE)
			break;
	}
	return true;
}

/* ---- victims ---- */

static bool is_stopped_by_scenario(const struct scenario *scenario, uint32_t program)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == VERB_SIGNAL && scenario->steps[i].signal == SIGSTOP &&
		    range_has_program(step_programs(&scenario->steps[i]), program))
			return true;
	return false;
}

/* A named program that runs at that time: the one aimed at, else one on its node, else any. NONE: none runs. */
static uint32_t draw_victim(struct timed_draw *draw, const struct fault_aim *aim, uint64_t elapsed_ns)
{
	const uint32_t up = inject_up_nodes(draw->scenario, aim->step);
	uint32_t victim = NONE, best = 0, seen = 0;

	for (uint32_t i = 0; i < draw->scenario->program_count; i++) {
		const struct scenario_program *program = &draw->scenario->programs[i];
		const uint32_t rank = i == aim->program ? 3 : program->node == aim->node ? 2 : 1;

		if (rank < best || !program->name || (program->node != SERVER_INDEX && !(up >> program->node & 1)) ||
		    (draw->victim != NONE && inject_first_instance(draw->scenario, i) != draw->victim) ||
		    is_stopped_by_scenario(draw->scenario, i) ||
		    !inject_timeline_is_running(draw->timeline, i, aim->step, elapsed_ns))
			continue;
		seen = rank > best ? 1 : seen + 1;
		best = rank;
		if (one_in(draw, seen))
			victim = i;
	}
	return victim;
}

/* ---- faults ---- */

static bool is_of_program(enum inject_kind kind)
{
	return kind == INJECT_SUSPEND || kind == INJECT_KILL_PROGRAM;
}

static bool ends_program(enum inject_kind kind)
{
	return inject_cuts_power(kind) || kind == INJECT_KILL_PROGRAM;
}

/*
 * Nothing is known of the programs' timeouts, and a fault that outlasts them shows the most, unless what matters is the
 * restart. The period of `progress` begins only when the other nodes have settled.
 */
static uint64_t draw_duration(struct timed_draw *draw, const struct inject_fault *fault)
{
	const uint64_t step_ns = draw->timeline->durations_ns[fault->before];
	const uint64_t longest_ns = step_ns < 60 * SECOND_NS      ? 60 * SECOND_NS
				    : step_ns < LONG_FAULT_MAX_NS ? step_ns
								  : LONG_FAULT_MAX_NS;
	const uint64_t every_ns = draw->scenario->progress ? draw->scenario->progress->every_ns : 0;

	switch (rng_below(&draw->random, fault->kind == INJECT_OUTAGE ? 3 : ends_program(fault->kind) ? 5 : 10)) {
	case 0:
		return SCENARIO_MS << rng_below(&draw->random, 12);
	case 1:
		return (2 + rng_below(&draw->random, 10)) * SECOND_NS;
	default:
		return every_ns + (12 + rng_below(&draw->random, longest_ns / SECOND_NS - 11)) * SECOND_NS;
	}
}

/* From a microsecond to eight seconds, each order of magnitude being equally likely. */
static uint64_t draw_short_time(struct timed_draw *draw)
{
	return JUST_AFTER_NS << rng_below(&draw->random, JUST_AFTER_DOUBLINGS + 3);
}

/* The nodes that can lose power in that step. A command cannot be restarted. */
static uint32_t crashable_nodes(const struct timed_draw *draw, uint32_t index)
{
	const struct step *step = &draw->scenario->steps[index];
	const struct scenario_program *command = &draw->scenario->programs[step->program];
	const bool has_command =
		step->verb == VERB_RUN && !command->name && command->node != SERVER_INDEX && window_ns(draw, index);

	return inject_up_nodes(draw->scenario, index) & ~(has_command ? 1u << command->node : 0);
}

/* Those of them with replicas: the instances of the victim's program, or else of any that has several, or else all. */
static uint32_t peer_nodes(const struct timed_draw *draw, const struct inject_fault *fault)
{
	const struct scenario_program *programs = draw->scenario->programs;
	const char *name = programs[fault->program].instance_of;
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < draw->scenario->program_count; i++) {
		name = name ? name : programs[i].instance_of;
		if (programs[i].instance_of && strcmp(programs[i].instance_of, name) == 0 &&
		    programs[i].node != SERVER_INDEX)
			nodes |= 1u << programs[i].node;
	}
	return crashable_nodes(draw, fault->before) & (nodes ? nodes : UINT32_MAX);
}

/* The nodes that have lost power since the cluster last settled. Their programs may not have started yet. */
static uint32_t booting_nodes(const struct inject_plan *plan, const struct inject_fault *fault)
{
	uint32_t nodes = 0;

	for (uint32_t i = plan->count; fault->start != START_SETTLED; fault = &plan->faults[i])
		nodes |= inject_cuts_power(plan->faults[--i].kind) ? plan->faults[i].nodes : 0;
	return nodes;
}

/* The closest fault that the host, the cluster and the step allow. */
static enum inject_kind feasible_kind(const struct timed_draw *draw, const struct inject_fault *fault)
{
	const uint32_t node = draw->scenario->programs[fault->program].node;
	const bool is_cut = fault->kind == INJECT_PAIR_CUT || fault->kind == INJECT_ONE_WAY;
	enum inject_kind kind = fault->kind;

	if (node == SERVER_INDEX || (inject_cuts_power(kind) && !(crashable_nodes(draw, fault->before) >> node & 1)))
		return ends_program(kind) ? INJECT_KILL_PROGRAM : INJECT_SUSPEND;
	if (inject_obstacle(draw->target, kind) ||
	    (is_cut && inject_follows_link_step(draw->scenario, fault->before)))
		kind = inject_cuts_power(kind) ? INJECT_CRASH : INJECT_PARTITION;
	if (inject_obstacle(draw->target, kind))
		kind = INJECT_SUSPEND;
	if (booting_nodes(draw->plan, fault) >> node & 1)
		kind = kind == INJECT_SUSPEND ? INJECT_FREEZE : kind == INJECT_KILL_PROGRAM ? INJECT_CRASH : kind;
	return kind;
}

/* A write that is acknowledged while the node is cut off is lost with it. So the cut comes before the moment. */
static void cut_off_before(struct timed_draw *draw, struct inject_fault *fault)
{
	const uint64_t lead_ns = SCENARIO_MS << rng_below(&draw->random, 12);
	const uint64_t moved_ns = fault->offset_ns > lead_ns ? lead_ns : fault->offset_ns ? fault->offset_ns - 1 : 0;

	fault->offset_ns -= moved_ns;
	fault->amount = (int64_t)(moved_ns ? moved_ns : lead_ns);
}

/* All nodes, the replicas, or a majority of either. A client that is spared still knows what it was promised. */
static uint32_t draw_outage_nodes(struct timed_draw *draw, const struct inject_fault *fault)
{
	uint32_t nodes = one_in(draw, 2) ? peer_nodes(draw, fault) : crashable_nodes(draw, fault->before);
	const uint32_t minority = ((uint32_t)__builtin_popcount(nodes) - 1) / 2;

	if (!minority || one_in(draw, 2))
		return nodes;
	for (uint64_t spared = 1 + rng_below(&draw->random, minority); spared; spared--)
		nodes &= ~inject_random_node(&draw->random, nodes);
	return nodes;
}

/* A one-way cut makes the node deaf or mute. Between only two of its nodes, it would be a known defect of corosync. */
static void draw_paths(struct timed_draw *draw, struct inject_fault *fault)
{
	const uint32_t victim = fault->nodes, others = (uint32_t)((1ull << draw->scenario->node_count) - 1) & ~victim;

	fault->sender = fault->kind == INJECT_PAIR_CUT ? inject_random_node(&draw->random, others) : others;
	if (one_in(draw, 2)) {
		fault->nodes = fault->sender;
		fault->sender = victim;
	}
}

/* Faults that follow one before a step also come before its action, however long they take. Only a wait has none. */
static void set_elapsed(const struct timed_draw *draw, struct inject_fault *fault, uint64_t elapsed_ns)
{
	const enum verb verb = draw->scenario->steps[fault->before].verb;
	const bool precedes_action = fault->start != START_SETTLED && verb != VERB_WAIT && verb != VERB_NONE &&
				     !draw->plan->faults[draw->plan->count - 1].elapsed_ns;

	fault->elapsed_ns = precedes_action ? 0 : elapsed_ns;
}

/* What a power loss discards is the point of an outage. */
static void add_to_plan(struct timed_draw *draw, struct inject_fault fault)
{
	if (inject_cuts_power(fault.kind) && !draw->scenario->unsynced && draw->target->has_machine_faults &&
	    (fault.kind == INJECT_OUTAGE || one_in(draw, 2)))
		fault.unsynced = UNSYNCED_LOST;
	if (fault.kind == INJECT_OUTAGE && __builtin_popcount(fault.nodes) == 1)
		fault.kind = INJECT_CRASH;
	set_elapsed(draw, &fault, fault.elapsed_ns);
	if (draw->plan->count < INJECT_FAULTS_MAX && (fault.nodes || is_of_program(fault.kind)))
		draw->plan->faults[draw->plan->count++] = fault;
}

/* ---- faults that overlap ---- */

/* A short fault that starts that long after the last one of the plan has. */
static struct inject_fault overlapping(struct timed_draw *draw, enum inject_kind kind, uint32_t nodes,
				       uint64_t offset_ns)
{
	const struct inject_fault *last = &draw->plan->faults[draw->plan->count - 1];

	return (struct inject_fault){.kind = kind,
				     .before = last->before,
				     .nodes = nodes,
				     .duration_ns = SCENARIO_MS << rng_below(&draw->random, 12),
				     .is_timed = true,
				     .start = START_DURING,
				     .offset_ns = offset_ns,
				     .elapsed_ns = last->elapsed_ns + offset_ns};
}

/*
 * Turns the fault into a skew between the clocks of its node and of all others. Mostly the node falls behind: then its
 * lease seems longer to itself, and shorter to the others. A drift is that of the node alone, so that it stays bounded.
 */
static void add_skew(struct timed_draw *draw, struct inject_fault fault)
{
	const bool drifts = one_in(draw, 8) && !inject_obstacle(draw->target, INJECT_DRIFT);
	const int64_t amount =
		drifts ? INJECT_DRIFT_MAX_PPM : (int64_t)(2 * SECOND_NS << rng_below(&draw->random, JUMP_DOUBLINGS));
	struct inject_fault others;

	fault.kind = drifts ? INJECT_DRIFT : one_in(draw, 3) ? INJECT_JUMP : INJECT_LASTING_JUMP;
	fault.amount = one_in(draw, 4) ? amount : -amount;
	fault.duration_ns = fault.kind == INJECT_LASTING_JUMP ? 0 : fault.duration_ns;
	add_to_plan(draw, fault);
	others = overlapping(draw, fault.kind, inject_up_nodes(draw->scenario, fault.before) & ~fault.nodes, 0);
	others.amount = -fault.amount;
	others.duration_ns = fault.duration_ns;
	if (!drifts)
		add_to_plan(draw, others);
}

/* Alone, a skew matters only between the right two messages. So several follow each other. */
static void add_skews(struct timed_draw *draw, struct inject_fault fault)
{
	fault.duration_ns = SKEWS_APART_NS;
	for (uint32_t i = 0; i < SKEWS; i++) {
		add_skew(draw, fault);
		fault = overlapping(draw, INJECT_JUMP, fault.nodes,
				    rng_below(&draw->random, SKEWS_APART_NS / SCENARIO_MS) * SCENARIO_MS);
	}
}

/*
 * Real daemons have known defects when membership changes come in quick succession, and Pacemaker fences nodes
 * meanwhile. They get time to settle.
 */
static bool needs_to_settle(const struct scenario *scenario)
{
	return scenario->daemons || scenario->pacemaker;
}

/* While the victim is out of touch, the clocks may skew, and another node may lose power or be cut off. */
static void add_overlaps(struct timed_draw *draw, const struct inject_fault *fault, uint32_t victim)
{
	const uint32_t others = crashable_nodes(draw, fault->before) & ~victim;
	const bool can_partition = fault->kind != INJECT_PARTITION && fault->kind != INJECT_ISOLATED_CRASH;
	const uint64_t offset_ns = draw_short_time(draw) % fault->duration_ns;

	if (!ends_program(fault->kind) && !inject_obstacle(draw->target, INJECT_JUMP) && !one_in(draw, 3)) {
		struct inject_fault skew = overlapping(draw, INJECT_JUMP, victim, offset_ns);

		skew.duration_ns = fault->duration_ns - offset_ns;
		add_skew(draw, skew);
	} else if (others && !fault->sender && fault->kind != INJECT_OUTAGE && !needs_to_settle(draw->scenario) &&
		   one_in(draw, 3)) {
		const enum inject_kind kind = can_partition && one_in(draw, 2) ? INJECT_PARTITION : INJECT_CRASH;

		add_to_plan(draw, overlapping(draw, kind, inject_random_node(&draw->random, others), offset_ns));
	}
}

/*
 * One node after the other is away, while its peers lose power. They come back without the one that may remember what
 * they have promised: a vote, a term, a write. From the second round on, one of them has also missed the round before.
 * A node that is cut off keeps acting on what it knows; one that is down knows no more when it returns than before.
 * Returns the number of rounds.
 */
static uint32_t add_rolling_outage(struct timed_draw *draw, struct inject_fault fault)
{
	static const enum inject_kind rounds[] = {INJECT_PARTITION, INJECT_PARTITION, INJECT_CRASH,
						  INJECT_PARTITION, INJECT_CRASH,     INJECT_PARTITION};
	const uint32_t peers = peer_nodes(draw, &fault);
	uint32_t count = 1 + one_in(draw, 2);

	for (uint32_t i = 0; i < draw->scenario->role_count; i++) /* boots are slow, but terms need many elections */
		count = draw->scenario->roles[i].is_keyed ? countof(rounds) : count;
	fault.nodes = fault.nodes & peers ? fault.nodes : inject_random_node(&draw->random, peers);
	fault.kind = rounds[0];
	fault.duration_ns = draw_duration(draw, &fault);
	for (uint32_t round = 0; round < count; round++) {
		fault.kind = rounds[round];
		add_to_plan(draw, fault);
		add_to_plan(draw, overlapping(draw, INJECT_OUTAGE, peers & ~fault.nodes, 0));
		fault.nodes = inject_random_node(&draw->random, peers & ~fault.nodes);
		fault.start = START_IN_RECOVERY;
		fault.offset_ns = 0;
		fault.elapsed_ns += fault.duration_ns;
		fault.duration_ns = ROLLING_ROUND_NS;
	}
	return count;
}

/* ---- plans ---- */

/* Since the start of the step. */
static uint64_t end_of_faults_ns(const struct inject_plan *plan, uint32_t step)
{
	uint64_t end_ns = 0;

	for (const struct inject_fault *fault = plan->faults; fault < plan->faults + plan->count; fault++)
		if (fault->before == step && fault->elapsed_ns + fault->duration_ns > end_ns)
			end_ns = fault->elapsed_ns + fault->duration_ns;
	return end_ns;
}

/* Sets the moment and the victim. False: no program runs at the moment that was drawn. */
static bool draw_moment(struct timed_draw *draw, struct inject_fault *fault)
{
	const struct inject_fault *previous = draw->plan->count ? &draw->plan->faults[draw->plan->count - 1] : NULL;
	struct fault_aim aim = {0};

	if (!draw_aim(draw, &aim))
		return false;
	if (previous && !needs_to_settle(draw->scenario) && one_in(draw, 3))
		fault->start = START_IN_RECOVERY;
	/* The timeline does not say what happens after a fault. */
	if (previous && (aim.step <= previous->before || fault->start == START_IN_RECOVERY)) {
		const uint64_t window_ms = (window_ns(draw, previous->before) / SCENARIO_MS + 1) / 2;

		if (!window_ms && fault->start == START_SETTLED)
			return false;
		aim.step = previous->before;
		aim.offset_ns = fault->start == START_SETTLED
					? (1 + rng_below(&draw->random, window_ms)) * SCENARIO_MS
					: draw_short_time(draw);
		if (one_in(draw, 2)) /* the first fault may have moved the role */
			aim.node = aim.program = NONE;
	}
	fault->before = aim.step;
	fault->offset_ns = aim.offset_ns;
	set_elapsed(draw, fault, end_of_faults_ns(draw->plan, aim.step) + aim.offset_ns);
	fault->program = draw_victim(draw, &aim, fault->elapsed_ns);
	return fault->program != NONE;
}

/* Adds a fault, and those that overlap it. Returns how many of the run's faults that stands for. */
static uint32_t add_fault(struct timed_draw *draw, enum inject_kind kind)
{
	struct inject_fault fault = {.kind = kind == INJECT_ROLLING ? INJECT_OUTAGE : kind, .is_timed = true};
	uint32_t victim;

	if (!draw_moment(draw, &fault))
		return 0;
	victim = draw->scenario->programs[fault.program].node;
	victim = victim == SERVER_INDEX ? 0 : 1u << victim;
	fault.kind = feasible_kind(draw, &fault);
	fault.duration_ns = draw_duration(draw, &fault);
	fault.nodes = is_of_program(fault.kind) ? 0 : victim;
	if (kind == INJECT_ROLLING && fault.kind == INJECT_OUTAGE && !needs_to_settle(draw->scenario) &&
	    __builtin_popcount(peer_nodes(draw, &fault)) > 2)
		return add_rolling_outage(draw, fault);
	if (fault.kind == INJECT_JUMP) {
		add_skews(draw, fault);
		return 1;
	}
	if (fault.kind == INJECT_ISOLATED_CRASH)
		cut_off_before(draw, &fault);
	else if (fault.kind == INJECT_OUTAGE)
		fault.nodes = draw_outage_nodes(draw, &fault);
	else if (fault.kind == INJECT_PAIR_CUT || fault.kind == INJECT_ONE_WAY)
		draw_paths(draw, &fault);
	add_to_plan(draw, fault);
	if (victim)
		add_overlaps(draw, &fault, victim);
	return 1;
}

/* The kind of the first fault rotates, so that a short search tries each. The length of the list is coprime to 4 and 5. */
void inject_draw_timed(const struct inject_target *target, uint64_t seed, uint64_t run, struct inject_plan *plan)
{
	static const enum inject_kind first_kinds[] = {
		INJECT_FREEZE,         INJECT_PARTITION, INJECT_OUTAGE,       INJECT_CRASH,     INJECT_ROLLING,
		INJECT_SUSPEND,        INJECT_JUMP,      INJECT_KILL_PROGRAM, INJECT_PARTITION, INJECT_OUTAGE,
		INJECT_ISOLATED_CRASH, INJECT_ROLLING,   INJECT_FREEZE,
	};
	static const enum inject_kind later_kinds[] = {
		INJECT_FREEZE,         INJECT_PARTITION, INJECT_OUTAGE,    INJECT_CRASH,
		INJECT_SUSPEND,        INJECT_JUMP,      INJECT_PARTITION, INJECT_KILL_PROGRAM,
		INJECT_ISOLATED_CRASH, INJECT_PAUSE,     INJECT_PAIR_CUT,  INJECT_ONE_WAY,
	};
	const uint64_t first_count = countof(first_kinds);
	struct timed_draw draw = {
		target, target->scenario, &target->baseline.timeline, rng_stream(seed + 8, (uint32_t)run), plan,
		NONE};
	const uint64_t wanted = 1 + rng_below(&draw.random, INJECT_RANDOM_FAULTS_MAX);

	if (inject_obstacle(target, INJECT_SUSPEND))
		return;
	for (uint32_t tries = 0, added = 0; added < wanted && tries < TRIES && plan->count < INJECT_FAULTS_MAX;
	     tries++)
		added += add_fault(&draw, added ? later_kinds[rng_below(&draw.random, countof(later_kinds))]
						: first_kinds[(seed % first_count + run) % first_count]);
}

static bool is_named_first_instance(const struct scenario *scenario, uint32_t program)
{
	return scenario->programs[program].name && inject_first_instance(scenario, program) == program;
}

void inject_draw_kill(const struct inject_target *target, uint64_t seed, uint64_t turn, struct inject_plan *plan)
{
	const struct scenario *scenario = target->scenario;
	struct timed_draw draw = {target, scenario, &target->baseline.timeline, rng_stream(seed + 9, (uint32_t)turn),
				  plan,   NONE};
	struct inject_fault fault = {.kind = INJECT_KILL_PROGRAM, .is_timed = true};
	uint64_t count = 0;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		count += is_named_first_instance(scenario, i);
	if (count < 2 || turn >= KILL_ROUNDS * count || inject_obstacle(target, fault.kind))
		return;
	for (uint32_t i = 0, rank = 0; draw.victim == NONE; i++)
		if (is_named_first_instance(scenario, i) && rank++ == turn % count)
			draw.victim = i;
	for (uint32_t tries = 0; tries < TRIES * TRIES && !plan->count; tries++)
		if (draw_moment(&draw, &fault)) {
			fault.duration_ns = draw_duration(&draw, &fault);
			add_to_plan(&draw, fault);
		}
}
