#include "sim/search/swarm/inject_timed.h"

#include <signal.h>

#include "sim/scenario/expect_keys.h"
#include "sim/world/rng.h"

#define NONE UINT32_MAX
#define SECOND_NS (1000 * SCENARIO_MS)
#define JUST_AFTER_NS UINT64_C(1000)
#define JUST_AFTER_DOUBLINGS 21u /* up to a second */
#define LONG_FAULT_MAX_NS (600 * SECOND_NS)
#define TRIES 8u /* to find a moment at which a program runs, or holds a role */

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
};

static bool one_in(struct timed_draw *draw, uint64_t n)
{
	return rng_below(&draw->random, n) == 0;
}

/* ---- where faults can go ---- */

/* These keys count from the start of the step, so a fault would change their meaning. */
static bool expects_cluster_events(const struct expectation *expect)
{
	return expect_total(expect, SPAN_EVENTS | ABOUT_CLIENT | ABOUT_DAEMON | ABOUT_RESOURCE);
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

/* Uniformly over the windows; if there are none, before some step. */
static bool aim_at_time(struct timed_draw *draw, struct fault_aim *aim)
{
	uint64_t total_ms = 0;

	for (uint32_t i = 0; i < draw->scenario->step_count; i++) {
		const uint64_t ms = takes_faults(draw->scenario, i) ? 1 + window_ns(draw, i) / SCENARIO_MS : 0;
		const uint64_t pick = ms ? rng_below(&draw->random, total_ms + ms) : UINT64_MAX;

		total_ms += ms;
		if (pick < ms)
			*aim = (struct fault_aim){i, pick * SCENARIO_MS, NONE, NONE};
	}
	return total_ms != 0;
}

static bool is_reaction(const struct program_moment *moment)
{
	return moment->kind == MOMENT_LINE || moment->kind == MOMENT_CALLBACK;
}

/* Each kind of line or callback is equally likely, so that a rare one is not lost among heartbeats. */
static const struct program_moment *draw_reaction(struct timed_draw *draw)
{
	const uint64_t salt = rng_next(&draw->random);
	const struct program_moment *picked = NULL;
	uint64_t lowest = UINT64_MAX, seen = 0;

	for (uint32_t i = 0; i < draw->timeline->count; i++) {
		const struct program_moment *moment = &draw->timeline->moments[i];
		const uint64_t rank = rng_stream(salt, moment->signature);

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

/* With `exclusive`, most faults hit the holder of a role. */
static bool draw_aim(struct timed_draw *draw, struct fault_aim *aim)
{
	const bool wants_holder = draw->scenario->role_count && !one_in(draw, 4);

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

/* Nothing is known of the programs' timeouts, and a fault that outlasts them shows the most. */
static uint64_t draw_duration(struct timed_draw *draw, uint32_t step)
{
	const uint64_t step_ns = draw->timeline->durations_ns[step];
	const uint64_t longest_ns = step_ns < 60 * SECOND_NS      ? 60 * SECOND_NS
				    : step_ns < LONG_FAULT_MAX_NS ? step_ns
								  : LONG_FAULT_MAX_NS;

	switch (rng_below(&draw->random, 5)) {
	case 0:
		return SCENARIO_MS << rng_below(&draw->random, 12);
	case 1:
		return (2 + rng_below(&draw->random, 10)) * SECOND_NS;
	default:
		return (12 + rng_below(&draw->random, longest_ns / SECOND_NS - 11)) * SECOND_NS;
	}
}

/* The closest fault that the host, the cluster and the step allow. */
static enum inject_kind feasible_kind(const struct timed_draw *draw, const struct inject_fault *fault)
{
	const struct step *step = &draw->scenario->steps[fault->before];
	const struct scenario_program *command = &draw->scenario->programs[step->program];
	const uint32_t node = draw->scenario->programs[fault->program].node;
	const bool is_crash = fault->kind == INJECT_CRASH || fault->kind == INJECT_ISOLATED_CRASH;
	const bool has_command = step->verb == VERB_RUN && !command->name && command->node == node;
	enum inject_kind kind = fault->kind;

	if (is_crash && has_command) /* a command cannot be restarted */
		kind = INJECT_KILL_PROGRAM;
	if (draw->scenario->node_count == 1 && (kind == INJECT_PARTITION || kind == INJECT_ISOLATED_CRASH))
		kind = is_crash ? INJECT_CRASH : INJECT_SUSPEND;
	if (node == SERVER_INDEX && kind != INJECT_KILL_PROGRAM)
		kind = is_crash ? INJECT_KILL_PROGRAM : INJECT_SUSPEND;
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

/* previous: the last fault of the plan, or NULL. False: no program runs at the moment that was drawn. */
static bool draw_fault(struct timed_draw *draw, enum inject_kind kind, const struct inject_fault *previous,
		       struct inject_fault *fault)
{
	struct fault_aim aim = {0};
	uint64_t before_ns = 0;

	if (!draw_aim(draw, &aim))
		return false;
	if (previous && aim.step <= previous->before) { /* the timeline does not say what happens after a fault */
		const uint64_t window_ms = window_ns(draw, previous->before) / SCENARIO_MS;

		if (!window_ms)
			return false;
		aim.step = previous->before;
		aim.offset_ns = (1 + rng_below(&draw->random, window_ms)) * SCENARIO_MS;
		if (one_in(draw, 2)) /* the first fault may have moved the role */
			aim.node = aim.program = NONE;
		before_ns = previous->elapsed_ns + previous->duration_ns;
	}
	*fault = (struct inject_fault){.kind = kind,
				       .before = aim.step,
				       .is_timed = true,
				       .offset_ns = aim.offset_ns,
				       .elapsed_ns = before_ns + aim.offset_ns,
				       .duration_ns = draw_duration(draw, aim.step)};
	fault->program = draw_victim(draw, &aim, fault->elapsed_ns);
	if (fault->program == NONE)
		return false;
	fault->kind = feasible_kind(draw, fault);
	if (fault->kind != INJECT_SUSPEND && fault->kind != INJECT_KILL_PROGRAM)
		fault->nodes = 1u << draw->scenario->programs[fault->program].node;
	if (fault->kind == INJECT_ISOLATED_CRASH)
		cut_off_before(draw, fault);
	if ((fault->kind == INJECT_CRASH || fault->kind == INJECT_ISOLATED_CRASH) && !draw->scenario->unsynced &&
	    draw->target->has_machine_faults && one_in(draw, 2))
		fault->unsynced = UNSYNCED_LOST;
	return true;
}

/* The kind of the first fault rotates, so that a short search tries each. Its length is coprime to 4 and 5. */
void inject_draw_timed(const struct inject_target *target, uint64_t seed, uint64_t run, struct inject_plan *plan)
{
	static const enum inject_kind kinds[] = {
		INJECT_FREEZE,    INJECT_PARTITION, INJECT_CRASH,          INJECT_SUSPEND, INJECT_KILL_PROGRAM,
		INJECT_PARTITION, INJECT_FREEZE,    INJECT_ISOLATED_CRASH, INJECT_PAUSE,
	};
	const uint64_t kind_count = sizeof kinds / sizeof *kinds;
	struct timed_draw draw = {target, target->scenario, &target->baseline.timeline,
				  rng_stream(seed + 8, (uint32_t)run)};
	uint64_t wanted = 1 + rng_below(&draw.random, INJECT_RANDOM_FAULTS_MAX), kind = seed % kind_count + run;

	if (!target->scenario->program_count ||
	    !target->is_deterministic) /* or the baseline's moments do not recur */
		return;
	for (uint32_t tries = 0; wanted && tries < TRIES && plan->count < INJECT_FAULTS_MAX; tries++) {
		const struct inject_fault *previous = plan->count ? &plan->faults[plan->count - 1] : NULL;

		if (!draw_fault(&draw, kinds[kind % kind_count], previous, &plan->faults[plan->count]))
			continue;
		plan->count++;
		wanted--;
		kind = rng_below(&draw.random, kind_count);
	}
}
