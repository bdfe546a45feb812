/*
 * The script: when each step of the scenario begins and when it is done.
 *
 * A step begins when the cluster has settled, or at the moment it names; it ends
 * when the next one is about to begin.
 */
#include "sim/scenario/concurrent_steps.h"
#include "sim/scenario/stepwise.h"
#include "sim/world/clock_drift.h"
#include "sim/world/totem/join_checks.h"
#include "sim/world/daemon_ops.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf.h"
#include "sim/conf/unsimulated.h"
#include "sim/world/doubts.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/lossy.h"
#include "sim/world/races.h"
#include "sim/world/reloads.h"
#include "sim/world/real/playback.h"
#include "sim/world/real/sender_waits.h"
#include "sim/world/time_windows.h"

/* A cluster that is still busy after so much virtual time will not come to rest.
 * With thousands of nodes a single change of rings takes hours. */
#define REST_NS (3600000 * SCENARIO_MS) /* and four changes of rings */
/* Pacemaker may fence a node, or start a service, again and again. */
#define PACEMAKER_REST_NS (1800000 * SCENARIO_MS)
#define GOES_ON_NS (600000 * SCENARIO_MS)
/* A step waits this much longer than its `within`, so that a failure can say how long it did take. */
#define OVERTIME_NS (60000 * SCENARIO_MS)

static uint64_t changes_ns(const struct world *world)
{
	return 4 * longest_change_ms(world) * SCENARIO_MS;
}

static const struct step *step_of(const struct world *world, uint32_t step)
{
	return &world->scenario->steps[step];
}

static void tell_step(struct world *world, enum observation_kind kind)
{
	observe_node(world, kind, NONE, world_at_rest(world), NULL);
}

/* ---- what a step does ---- */

static void each_node(struct world *world, const struct step *step)
{
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		uint32_t node = step->nodes.index[i];

		world_reserve_call(world);
		if (step->verb == VERB_STOP)
			daemon_stop(world, node, step->wipe);
		else if (step->verb == VERB_CRASH)
			world->daemon_ops->crash(world, node, step);
		else if (step->verb == VERB_PAUSE)
			daemon_pause(world, node);
		else if (step->verb == VERB_RESUME)
			daemon_resume(world, node);
		else
			world->daemon_ops->cancel_wait_for_all(world, node);
	}
}

static void remark(struct world *world, const char *text)
{
	observe_node(world, OBSERVE_REMARK, NONE, 0, text);
}

void script_found_nobody(struct world *world)
{
	remark(world, "no node has that resource: the step did nothing");
}

/* A step about "the node that has" something, as one about that node; lists: for the nodes of two groups. */
static bool locate(struct world *world, const struct step *step, struct step *found, struct index_list groups[2])
{
	uint32_t node = programs_locate(world, step->located);
	uint32_t *rest = groups[1].index;

	if (node == NONE)
		return false;
	groups[0].index[0] = node;
	groups[0].count = 1;
	for (uint32_t i = 0; i < world->node_count; i++)
		if (i != node)
			rest[groups[1].count++] = i;
	*found = *step;
	found->nodes = groups[0];
	found->groups = groups;
	found->group_count = world->node_count > 1 ? 2 : 1;
	return true;
}

static void act_step(struct world *world, uint32_t index)
{
	const struct step *step = step_of(world, index);
	struct index_list groups[2] = {{0}};
	struct step found;

	if (!step->located || step->verb == VERB_RESTART) {
		script_act(world, index, step);
		return;
	}
	groups[0].index = allocate(world->node_count + 1, sizeof *groups[0].index);
	groups[1].index = groups[0].index + 1;
	if (locate(world, step, &found, groups))
		script_act(world, index, &found);
	else
		script_found_nobody(world);
	free(groups[0].index);
}

static void act(struct world *world, uint32_t index, const struct step *step)
{
	participants_step(world, step);
	switch (step->verb) {
	case VERB_NONE:
	case VERB_WAIT:
	case VERB_START:
	case VERB_RESTART:
		return; /* time, start_next() and restart_next() do it */
	case VERB_QDEVICE_START:
	case VERB_QDEVICE_STOP:
	case VERB_QDEVICE_KILL:
	case VERB_QDEVICE_PAUSE:
	case VERB_QDEVICE_RESUME:
	case VERB_HEURISTICS:
	case VERB_RUN:
	case VERB_SIGNAL:
	case VERB_DISK:
		return; /* whose program it is has done it */
	case VERB_CLOCK:
		clock_step(world, step);
		return;
	case VERB_RELOAD:
		reload_step(world, index);
		return;
	case VERB_STOP:
	case VERB_CRASH:
	case VERB_PAUSE:
	case VERB_RESUME:
	case VERB_CANCEL_WAIT_FOR_ALL:
		each_node(world, step);
		return;
	case VERB_PARTITION:
		network_partition(world, step);
		return;
	case VERB_INJECT:
		daemon_inject(world, step->nodes.index[0], step->injected);
		return;
	case VERB_HEAL:
		network_heal(world);
		return;
	case VERB_LINK:
		network_link(world, step);
		return;
	default:
		world->daemon_ops->client_step(world, index);
	}
}

void script_act(struct world *world, uint32_t index, const struct step *step)
{
	if (world->daemon_ops->simulates_totem)
		races_before_action(world, step);
	act(world, index, step);
	races_after_action(world, step);
}

/* ---- always, within ---- */

static bool is_sampled(const struct world *world)
{
	for (uint32_t i = 0; i < world->observer_count; i++)
		if (world->observers[i].sample)
			return true;
	return false;
}

/* How long after its beginning the current step gives up on its `within`; 0: it has none. */
static uint64_t patience_ns(const struct world *world)
{
	const struct expectation *expect = &step_of(world, state_of(world)->script.step)->expect;

	return expect->within_at.line ? expect->within_ns + OVERTIME_NS : 0;
}

/* True: the step's `within` is not met yet, and the step waits for it. */
static bool sample(struct world *world)
{
	const struct state *state = state_of(world);
	const struct observation now = {.step = state->script.step, .time_ns = world_now_ns(world)};
	bool is_unmet = false;

	for (uint32_t i = 0; i < world->observer_count; i++)
		if (world->observers[i].sample)
			is_unmet =
				world->observers[i].sample(world->observers[i].ctx, &world->view, &now) || is_unmet;
	windows_meet_deadline(world, is_unmet);
	return is_unmet && state->now_ns < state->script.began_ns + patience_ns(world);
}

/* ---- when ---- */

bool script_has_settled(struct world *world)
{
	return world->daemon_ops->has_settled(world);
}

void script_wait_until(struct world *world, uint64_t time_ns)
{
	state_of(world)->script.until_ns = time_ns;
	if (time_ns > state_of(world)->now_ns)
		event_push(world, time_ns, (struct event){.kind = EVENT_UNTIL});
}

static bool reached(const struct world *world)
{
	return state_of(world)->now_ns >= state_of(world)->script.until_ns;
}

/* The step whose parts are under way. */
static const struct step *long_step(const struct world *world)
{
	return step_of(world, state_of(world)->script.step - state_of(world)->script.behind);
}

static void begin_step(struct world *world)
{
	struct script *script = &state_of(world)->script;
	const struct step *step = step_of(world, script->step);

	script->phase = SCRIPT_DURING;
	script->arrival = 0;
	script->is_concurrent = step_is_concurrent(step);
	script->began_ns = state_of(world)->now_ns;
	if (!script->behind) {
		script->part = 0;
		script->until_ns = script->began_ns;
	}
	if (world->links_step)
		world_switch_links(world);
	tell_step(world, OBSERVE_STEP_BEGIN);
	if (step->settle && !script->behind)
		windows_settle(world, step->verb == VERB_NONE);
	else if (!step->is_in_group)
		(void)windows_meet_step(world, step_changes_cluster(step));
	if (step->verb != VERB_NONE && !step_is_concurrent(step))
		races_step_begins(world);
	act_step(world, script->step);
	if (step->during && step->wait_ns) /* until_ns belongs to the step that goes on */
		event_push(world, state_of(world)->now_ns + step->wait_ns, (struct event){.kind = EVENT_UNTIL});
	else if (!step->during && (step->verb == VERB_WAIT || step->for_ns))
		script_wait_until(world, state_of(world)->script.began_ns + step->wait_ns + step->for_ns);
	if (step->expect.within_at.line)
		event_push(world, state_of(world)->now_ns + patience_ns(world), (struct event){.kind = EVENT_UNTIL});
}

/* Nodes start one after the other, each settled before the next. True: it has started one. */
static bool start_next(struct world *world)
{
	struct script *script = &state_of(world)->script;
	const struct step *step = long_step(world);

	if (step->for_ns)
		return temporary_fault_undo(world, step);
	if (step->verb == VERB_RESTART)
		return restart_next(world, step);
	if (step->verb != VERB_START || script->part == step->nodes.count)
		return false;
	if (script->part > 0 && !step->together && !script_has_settled(world))
		return false;
	if (daemon_still_stops(world, step->nodes.index[script->part]))
		return false;
	if (script->part > 0 && !step->together)
		windows_settle(world, false);
	if (world->lossy)
		lossy_unsettle(world);
	daemon_start(world, step->nodes.index[script->part]);
	state_of(world)->script.part++;
	state_of(world)->script.until_ns = state_of(world)->now_ns; /* each has its own time to come to rest */
	return true;
}

static bool started(const struct world *world)
{
	const struct script *script = &state_of(world)->script;
	const struct step *step = long_step(world);

	if (step->for_ns)
		return script->part != 0;
	if (step->verb == VERB_RESTART)
		return restart_is_done(world, step);
	return step->verb != VERB_START || script->part == step->nodes.count;
}

bool script_is_busy(const struct world *world)
{
	return !started(world) || !reached(world);
}

/* True: it is over from now on. A session stops here, before the script has looked at the next step. */
static bool complete_concurrent_step(struct world *world)
{
	const struct step *step = step_of(world, state_of(world)->script.step);

	if (step->verb == VERB_RUN ? command_is_running(world, step->program)
				   : state_of(world)->now_ns < state_of(world)->script.began_ns + step->wait_ns)
		return false;
	if (world->daemon_ops->refresh && !world->daemon_ops->refresh(world))
		return false;
	state_of(world)->script.is_concurrent = false;
	return true;
}

static bool is_followed_by_during(const struct world *world)
{
	const uint32_t next = state_of(world)->script.step + 1;

	return next < world->scenario->step_count && step_of(world, next)->during;
}

/* The moment a step asks for: its own (at, after), or none. */
static bool own_moment(const struct world *world, uint32_t index, uint64_t *time_ns)
{
	const struct step *step = step_of(world, index);

	if (step->has_at)
		*time_ns = step->at_ns + playback_lag_ns(world);
	else if (step->has_after)
		*time_ns = state_of(world)->script.began_ns + step->after_ns;
	else
		return false;
	return true;
}

/* For how long may a step wait until the cluster rests? Time that the scenario itself allows is added. */
static uint64_t rest_ns(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const struct scenario_pacemaker *pacemaker = scenario->pacemaker;
	const struct step *step = step_of(world, state_of(world)->script.step);
	uint64_t timeout_ns = 0;

	if (pacemaker && pacemaker->continue_unsettled)
		return GOES_ON_NS;
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].timeout_ns > timeout_ns)
			timeout_ns = scenario->programs[i].timeout_ns;
	return (pacemaker ? PACEMAKER_REST_NS : REST_NS) + timeout_ns + (step->during ? step->wait_ns : 0) +
	       patience_ns(world);
}

/* So long after the moment that it waited for it should have come to rest. */
static bool is_restless(const struct world *world)
{
	uint64_t rested_ns = rest_due_ns(&state_of(world)->script) + rest_ns(world);
	uint64_t now_ns = state_of(world)->now_ns;

	if (state_of(world)->stuck != STUCK_NOT)
		return true;
	/* what is hardly ever needed is worked out last */
	return now_ns > rested_ns && now_ns > rested_ns + changes_ns(world);
}

/* Has it settled, or is it known that it never will? */
static bool has_waited(struct world *world)
{
	const struct scenario_pacemaker *pacemaker = world->scenario->pacemaker;

	return script_has_settled(world) || (pacemaker && pacemaker->continue_unsettled &&
					     state_of(world)->stuck == STUCK_NOT && is_restless(world));
}

/*
 * A late failover or a lossy path breaks the ring in the `wait` that follows, where `always` can see it. A step that expects
 * something still waits for the outcome.
 */
static bool leaves_link_fault_to_wait(const struct world *world, uint32_t index)
{
	const struct step *step = step_of(world, index);

	if (step->verb != VERB_WAIT || index == 0 || step[-1].verb != VERB_LINK || step[-1].expect.at.line ||
	    scenario_is_stepwise(world->scenario))
		return false;
	if (world->scenario->daemons)
		return step[-1].link_has_number || !step[-1].link_has_up;
	return step[-1].link_has_number && world->knet &&
	       knet_links_failover_ns(world) >= daemon_times(world, 0).token_ms * SCENARIO_MS;
}

/* May a step begin, whatever goes before it? One whose moment has passed may at once. */
static bool is_due(struct world *world, uint32_t index)
{
	struct script *script = &state_of(world)->script;
	uint64_t time_ns;

	if (own_moment(world, index, &time_ns)) {
		if (script->arrival != 1) {
			script->arrival = 1;
			script_wait_until(world, time_ns);
		}
		if (!reached(world))
			return false;
	}
	if (world->daemon_ops->may_begin_step && !world->daemon_ops->may_begin_step(world, index))
		return false;
	return !step_of(world, index)->settle || has_waited(world) || leaves_link_fault_to_wait(world, index);
}

/* The same for a step with `during`, while until_ns is taken. */
static bool is_due_during(struct world *world, uint32_t index)
{
	struct script *script = &state_of(world)->script;
	uint64_t time_ns;

	if (!own_moment(world, index, &time_ns) || state_of(world)->now_ns >= time_ns)
		return !world->daemon_ops->may_begin_step || world->daemon_ops->may_begin_step(world, index);
	if (!script->arrival) {
		script->arrival = 2;
		event_push(world, time_ns, (struct event){.kind = EVENT_UNTIL});
	}
	return false;
}

/* Is the step under way done, so that the next may begin? */
static bool may_go_on(struct world *world, bool awaits_within)
{
	uint32_t next = state_of(world)->script.step + 1;

	if (state_of(world)->script.is_concurrent)
		return false;
	if (script_is_busy(world))
		return is_followed_by_during(world) && is_due_during(world, next);
	if (next == world->scenario->step_count)
		return world->ending != ENDING_NEVER && !awaits_within && has_waited(world);
	return !(awaits_within && step_of(world, next)->settle) && is_due(world, next);
}

static void finish_step(struct world *world)
{
	state_of(world)->script.phase = SCRIPT_OVER;
	observe_node(world, OBSERVE_RUN_END, NONE, world_at_rest(world), NULL);
}

/* ---- what real clusters do otherwise ---- */

static bool is_first_start(const struct world *world, uint32_t index)
{
	if (step_of(world, index)->verb != VERB_START)
		return false;
	for (uint32_t i = 0; i < index; i++)
		if (step_of(world, i)->verb == VERB_START)
			return false;
	return true;
}

/* corosync takes such a file, and counts no votes. */
static void tell_no_provider(struct world *world, const struct conf *conf)
{
	char line[64] = "", text[256];

	if (conf->provider_line)
		(void)snprintf(line, sizeof line, " (see line %u)", conf->provider_line);
	(void)snprintf(text, sizeof text,
		       "with this corosync.conf, corosync runs without votequorum: a real cluster behaves as shown "
		       "here only if the quorum section has 'provider: corosync_votequorum'%s",
		       line);
	remark(world, text);
}

/* The cluster is another one than its file seems to say. */
static void tell_slips(struct world *world, const struct conf *conf)
{
	char text[512];

	for (uint32_t i = 0; i < conf->remark_count; i++)
		if (conf->remark[i].weighs) {
			(void)snprintf(text, sizeof text, "corosync.conf, line %u: %s", conf->remark[i].line,
				       conf->remark[i].text);
			remark(world, text);
		}
}

static void tell_unsimulated(struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const struct unsimulated_cluster cluster = {scenario->conf ? &scenario->conf->map : NULL, &scenario->totem,
						    scenario->nodelist_count, scenario_has_knet(scenario), false};
	struct unsimulated found;

	unsimulated_find(&cluster, &found);
	for (uint32_t i = 0; i < found.count; i++)
		if (found.settings[i].is_of_scenario && found.settings[i].changes_results)
			remark(world, found.settings[i].text);
}

static __attribute__((noinline)) void warn_of_configuration(struct world *world)
{
	const struct conf *conf = world->scenario->conf;

	if (conf && !conf->has_quorum)
		tell_no_provider(world, conf);
	if (conf)
		tell_slips(world, conf);
	if (world->scenario->totem.given_options)
		tell_unsimulated(world);
	if (world->scenario->nodelist_count == 0)
		remark(world, "corosync 3 does not start without a nodelist");
}

void script_warn_of_limits(struct world *world, uint32_t index)
{
	if (step_of(world, index)->packet)
		remark(world,
		       "simulated daemons send no packets, so the node crashes immediately; use votesim run --real "
		       "to crash it after a packet");
	if (step_of(world, index)->verb == VERB_DISK && !scenario_has_programs(world->scenario))
		remark(world,
		       "the simulated corosync does not notice a slow, full or failing disk; use votesim run --real");
	if (is_first_start(world, index) && !world->scenario->refusal)
		warn_of_configuration(world);
	if (world->race_watcher.step_ended)
		doubts_step_ends(world, index);
}

static void end_run(struct world *world)
{
	state_of(world)->script.phase = SCRIPT_ENDS;
	if (!participants_end(world))
		finish_step(world);
}

static void end_step(struct world *world, bool is_last)
{
	struct script *script = &state_of(world)->script;

	if (world->scenario->has_islands)
		join_warn_of_islands(world, step_of(world, script->step));
	if (world->daemon_ops->warn_of_limits)
		world->daemon_ops->warn_of_limits(world, script->step);
	tell_step(world, OBSERVE_STEP_END);
	script->behind = is_followed_by_during(world) && script_is_busy(world) ? script->behind + 1 : 0;
	if (is_last) {
		end_run(world);
	} else {
		script->step++;
		script->phase = SCRIPT_BEFORE;
	}
}

static void give_up(struct world *world)
{
	if (state_of(world)->stuck == STUCK_NOT)
		state_of(world)->stuck = STUCK_RESTLESS;
	if (state_of(world)->stuck != STUCK_LOST) /* what is expected would only be missing for that */
		tell_step(world, OBSERVE_STEP_END);
	finish_step(world);
}

/* The step under way goes on at its moment, or then when the cluster rests. Others than simulated daemons may end a
 * wait in more ways. */
static void fall_asleep(struct world *world)
{
	const struct script *script = &state_of(world)->script;
	uint64_t most_ns = rest_ns(world);

	if (!world->daemon_ops->simulates_totem || !started(world) || is_followed_by_during(world) ||
	    script->is_concurrent)
		return;
	if (world->lossy && world->lossy->calm_ns < most_ns)
		most_ns = world->lossy->calm_ns;
	if (!reached(world))
		world->sleep = (struct script_sleep){script->until_ns, world->lossy && !*lossy_settled(world)};
	else
		world->sleep = (struct script_sleep){rest_due_ns(script) + most_ns, true};
}

/* Programs that poll in a loop never cause an event, so the world must be told when to look again. */
static void limit_programs(struct world *world)
{
	uint64_t command_ns = commands_limit_ns(world);
	uint64_t restless_ns =
		rest_due_ns(&state_of(world)->script) + rest_ns(world) + changes_ns(world) + OVERTIME_NS;

	state_of(world)->script.limit_ns = command_ns < restless_ns ? command_ns : restless_ns;
}

/* By a recording that has inputs left for this step. */
static bool is_held(const struct world *world)
{
	return playback_is_on(world) && playback_holds_script(world);
}

static bool is_last_step(const struct world *world)
{
	return state_of(world)->script.step + 1 == world->scenario->step_count;
}

static bool advance_step(struct world *world)
{
	const bool samples = is_sampled(world), awaits_within = samples && sample(world);
	/* the checker reports it; later steps would only fail in its wake */
	const bool has_timed_out = world->outside.next && state_of(world)->now_ns >= commands_limit_ns(world);

	if (start_next(world) || (state_of(world)->script.is_concurrent && complete_concurrent_step(world)))
		return true;
	if (is_held(world))
		return false;
	if (world->outside.next)
		sender_prolong_wait(world);
	if (has_timed_out || may_go_on(world, awaits_within)) {
		end_step(world, has_timed_out || (is_last_step(world) && world->ending == ENDING_FINISH));
		return state_of(world)->script.phase != SCRIPT_OVER;
	}
	if (world->ending == ENDING_NEVER && is_last_step(world))
		return false;
	if (is_restless(world))
		give_up(world);
	else if (world->outside.next)
		limit_programs(world);
	else if (!samples)
		fall_asleep(world);
	if (samples && world->daemon_ops->poll)
		world->daemon_ops->poll(world);
	return false;
}

/* True: the script did something. False: it waits for the next event, or is over. */
bool script_advance(struct world *world)
{
	struct state *state = state_of(world);

	world->sleep.until_ns = 0;
	state->script.limit_ns = 0;
	if (world->lossy)
		lossy_note_rest(world);
	if (state->script.phase != SCRIPT_DURING && is_held(world))
		return false;
	switch (state->script.phase) {
	case SCRIPT_BEFORE:
		if (world->scenario->step_count == 0) {
			finish_step(world);
		} else if (state->script.step == world->scenario->step_count) { /* after ENDING_PAUSE */
			state->script.step--;
			end_run(world);
		} else if (state->script.step == 0 && !is_due(world, 0)) {
			return false;
		} else if (world->outside.next && state->script.step && sender_delays_step(world)) {
			(void)sample(world);
			return false;
		} else {
			begin_step(world);
		}
		return state_of(world)->script.phase != SCRIPT_OVER;
	case SCRIPT_DURING:
		return advance_step(world);
	case SCRIPT_ENDS:
		if (participants_rest(world) || state->stuck != STUCK_NOT)
			finish_step(world);
		return false;
	default:
		return false;
	}
}
