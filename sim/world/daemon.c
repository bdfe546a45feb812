/*
 * A node's daemon: its life (start, stop, crash, pause), its disk, its timers, and
 * the host functions through which its votequorum core acts on the world.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/conf_files.h"
#include "sim/world/core_ops.h"
#include "sim/world/clock_drift.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/totem/join_checks.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/lossy.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/races.h"
#include "sim/world/reloads.h"
#include "sim/world/time_windows.h"

/* A clean stop takes this long beyond the time its last message needs, and a ring of the others forms 50 ms later. */
#define STOP_NS 1000000u
/* Its services end one by one, each when a packet comes or 50 ms are over: all within 0.26 to 0.37 s in an idle ring, and
 * within 0.05 to 0.16 s where a process group is left, which wakes the ring (measured with 2, 3 and 5 nodes). */
#define UNLOAD_NS 250000000u
#define LATE_STOP_NS 100000000u

/* ---- timers ---- */

static void push_timer(struct world *world, uint32_t node, enum vq_timer timer)
{
	const struct node_timer *state = &node_of(world, node)->timers[timer];

	event_push(world, state->due_ns,
		   (struct event){.kind = EVENT_TIMER, .a = node, .b = timer, .c = state->generation});
}

void daemon_timer_start(struct world *world, uint32_t node, enum vq_timer timer, uint32_t delay_ms)
{
	struct node_timer *state = &node_of(world, node)->timers[timer];

	state->due_ns = state_of(world)->now_ns + drifted(world, node, delay_ms * SCENARIO_MS);
	state->generation++;
	push_timer(world, node, timer);
}

void daemon_timer_cancel(struct world *world, uint32_t node, enum vq_timer timer)
{
	struct node_timer *state = &node_of(world, node)->timers[timer];

	state->due_ns = NEVER_NS;
	state->generation++;
}

/* ---- the sync ---- */

/* A daemon asks whether the device's hold is over when the token comes, which an idle ring keeps for a
 * while each time round (recordings qdevice-release-*): how long until it goes on with the sync. */
static uint64_t release_after_ns(struct world *world, uint32_t node)
{
	uint64_t hold_ns = ring_hold_ns(world, node_of(world, node)->ring), age_ns;

	if (!node_of(world, node)->held || node_of(world, node)->leaving)
		return 0;
	age_ns = ring_token_age_ns(world, node_of(world, node)->ring);
	switch (world_pick(world, 3, CHOOSE_RELEASE)) {
	case 0:
		return state_of(world)->windows.releases_late ? hold_ns : age_ns ? hold_ns - age_ns : 0;
	case 1:
		return 0;
	default:
		return 2 * hold_ns - age_ns;
	}
}

void daemon_synced(struct world *world, uint32_t node)
{
	uint64_t after_ns = release_after_ns(world, node);
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	if (after_ns == 0) {
		ring_send(world, node, MESSAGE_BARRIER, NULL, 0);
		return;
	}
	node_of(world, node)->released = 1;
	ring->flags |= RING_RELEASED;
	event_push(world, state_of(world)->now_ns + after_ns,
		   (struct event){.kind = EVENT_RELEASE, .a = node, .b = ring->generation});
}

/* Tell when a device begins or ends to hold the sync. */
static void tell_held(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);
	bool held = state->up && world->core_ops->holds_sync(world, node);

	if (held == state->held)
		return;
	state->held = held;
	if (held)
		windows_note_effect(world);
	observe_node(world, OBSERVE_HELD, node, held, NULL);
}

bool daemon_runs(const struct world *world, uint32_t node)
{
	return node_active(world, node) && !node_of(world, node)->aborted;
}

/* ---- starting ---- */

static void boot(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	state->boots++;
	state->up = 1;
	state->paused = 0;
	state->leaving = STAYS;
	state->stop_later = 0;
	state->queue_full = 0;
	state->aborted = 0;
	state->held = 0;
	state->turn_missed = 0;
	state->off_list = ON_LIST;
	state->map = 0;
	state->keys_lost = 0;
	state->serves = 0;
	state->running_config = state->file_config;
	state->checks_version = conf_file_version(world, node, state->running_config) != 0;
	state->ring_seq++; /* recording two-node: 21, then 26 after a restart */
	state->last_arrival_ns = 0;
	ring_open_first(world, node);
}

static void tell_refused(struct world *world, uint32_t node, enum vq_refusal refusal, const char *text)
{
	struct observation observation = {
		.kind = OBSERVE_NODE_REFUSED,
		.node = node,
		.client = NONE,
		.number = refusal,
		.text = text,
		.config = daemon_config(world, node),
	};

	observe(world, &observation);
}

/* Corosync looks for its own entry before votequorum reads anything. */
static bool nodelist_lacks(const struct vq_config *config, uint32_t nodeid)
{
	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid == nodeid)
			return false;
	return config->node_count > 0;
}

/* Corosync does not take its file, and ends at once. */
static bool is_file_refused(struct world *world, uint32_t node)
{
	const struct corosync_conf conf = conf_file_of(world, node, node_of(world, node)->file_config);
	char words[CONF_WORDS_MAX];
	const char *refusal = daemon_refusal(&conf, words);

	if (!refusal && nodelist_lacks(conf.config, world->scenario->nodes[node].nodeid))
		refusal = "error   [MAIN  ] parse error in config: No valid name found for local host";
	if (!refusal)
		return false;
	node_of(world, node)->running_config = node_of(world, node)->file_config;
	tell_refused(world, node, VQ_ACCEPTED, refusal);
	return true;
}

static void simulated_start(struct world *world, uint32_t node)
{
	const char *refusal;

	if (!conf_file_require_simulated(world, node, node_of(world, node)->file_config) ||
	    is_file_refused(world, node))
		return;
	boot(world, node);
	refusal = core_start(world, node, daemon_config(world, node));
	if (refusal) {
		ring_forget_node(world, node);
		node_of(world, node)->up = 0;
		tell_refused(world, node, core_refusal_named(refusal), refusal);
		return;
	}
	daemon_tell_config(world, OBSERVE_NODE_UP, node, daemon_config(world, node));
	world->core_ops->open(&(struct core_here){world, node}, world->limits.connections - 1);
	membership_changed(world);
	participants_hear(world, NODE_BOOTS, node);
}

void daemon_start(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up)
		world->daemon_ops->start(world, node);
}

/* ---- ending ---- */

static void stop_timers(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++) {
		struct node_timer *timer = &node_of(world, node)->timers[i];

		timer->due_ns = NEVER_NS;
		timer->generation++;
	}
}

static void wipe_disk(struct world *world, uint32_t node)
{
	node_of(world, node)->ring_seq = 0;
	node_of(world, node)->stored_barrier = 0;
}

/* machine: it goes down, too, without a word to anybody. */
static void go_down(struct world *world, uint32_t node, enum down_cause cause, enum leaving leaving, bool machine,
		    const char *words)
{
	struct node_state *state = node_of(world, node);

	stop_timers(world, node);
	ring_forget_node(world, node);
	state->up = 0;
	state->paused = 0;
	state->leaving = (uint8_t)leaving;
	state->held = 0;
	observe_node(world, OBSERVE_NODE_DOWN, node, cause, words);
	participants_hear(world, machine ? NODE_LOSES_POWER : NODE_DIES, node);
	if (world->daemon_ops->disconnect_clients)
		world->daemon_ops->disconnect_clients(world, node);
	daemons_reach_changed(world);
}

static bool ring_id_is_written_back(struct world *world, uint32_t node)
{
	const uint64_t written_back_ns = node_of(world, node)->written_back_ns;

	return written_back_ns && written_back_ns <= state_of(world)->now_ns;
}

void daemon_crash(struct world *world, uint32_t node, const struct step *step)
{
	if (node_of(world, node)->up)
		go_down(world, node, DOWN_CRASH, STAYS, !step->process, NULL);
	if (step->wipe)
		wipe_disk(world, node);
	else if (step_loses_ring_id(world->scenario, step) && !ring_id_is_written_back(world, node))
		node_of(world, node)->ring_seq = 0;
}

void daemon_abort(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	state->aborted = 1;
	event_push(world, state_of(world)->now_ns, (struct event){.kind = EVENT_ABORT, .a = node, .b = state->boots});
}

void daemon_ended(struct world *world, uint32_t node, const char *words)
{
	const struct node_state *state = node_of(world, node);

	if (state->leaving && state->stop_later & 2)
		wipe_disk(world, node);
	go_down(world, node, state->leaving ? DOWN_STOP : DOWN_ABORT, state->leaving ? LEFT : STAYS, false, words);
}

void daemon_aborted(struct world *world, uint32_t node, uint32_t boots)
{
	if (node_of(world, node)->up && node_of(world, node)->boots == boots)
		go_down(world, node, DOWN_ABORT, STAYS, false,
			world->core_ops->fault ? world->core_ops->fault(world, node) : NULL);
}

void daemon_stop(struct world *world, uint32_t node, bool wipe)
{
	struct node_state *state = node_of(world, node);

	if (wipe)
		state->stop_later |= 2;
	if (!state->up || state->leaving) {
		if (!state->up && wipe)
			wipe_disk(world, node);
		return;
	}
	if (state->paused) {
		state->stop_later |= 1;
		return;
	}
	if (!participants_stop(world, node, wipe))
		daemon_stop_now(world, node);
}

void daemon_stop_now(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up || node_of(world, node)->paused || node_of(world, node)->leaving)
		return;
	participants_hear(world, NODE_STOPS, node);
	node_of(world, node)->leaving = LEAVES;
	if (world->daemon_ops->begin_stop)
		world->daemon_ops->begin_stop(world, node);
}

/* When its goodbye is sent. The others form their ring a join timeout later. */
static uint64_t choose_leave_ns(struct world *world, uint32_t node, uint64_t unload_ns)
{
	const uint32_t member_count = ring_of(world, node_of(world, node)->ring)->member_count;
	const uint64_t earliest_ns = state_of(world)->now_ns + 4 * world->scenario->network.latency_ns + STOP_NS;
	const uint64_t usual_ns = earliest_ns + unload_ns + (world_pick(world, 2, CHOOSE_STOP) ? LATE_STOP_NS : 0);
	const uint64_t join_ns = daemon_times(world, node).join_ms * SCENARIO_MS;
	const uint64_t last_leave_ns = earliest_ns + unload_ns + LATE_STOP_NS;
	struct window_times ring;
	uint64_t leave_ns;

	if (member_count == 1 || !windows_are_chosen(world))
		return usual_ns;
	ring = (struct window_times){earliest_ns + join_ns, usual_ns + join_ns,
				     last_leave_ns + join_ns + window_sync_ns(world, member_count)};
	leave_ns = window_draw_ns(world, WINDOW_LEAVE, ring) - join_ns;
	if (leave_ns > last_leave_ns) /* the rest delays the ring */
		ring_of(world, node_of(world, node)->ring)->leave_shift_ns = (uint32_t)sooner(leave_ns - last_leave_ns, UINT32_MAX);
	return sooner(leave_ns, last_leave_ns);
}

static void simulated_begin_stop(struct world *world, uint32_t node)
{
	uint64_t unload_ns = ring_awaits_group(world, node) ? 0 : UNLOAD_NS;

	core_leave(world, node);
	tell_held(world, node);
	event_push(world, choose_leave_ns(world, node, unload_ns),
		   (struct event){.kind = EVENT_LEAVE, .a = node, .b = node_of(world, node)->boots});
}

/* Real daemons form the ring without a node that has left before its process has exited. */
static bool is_leave_pending(const struct world *world, uint32_t node)
{
	const uint64_t form_ns = state_of(world)->form_ns;

	for (uint32_t other = 0; form_ns != NEVER_NS && other < world->node_count; other++) {
		const uint32_t slot = node_of(world, other)->ring;

		if (node_active(world, other) && ring_has_member(world, slot, node) &&
		    ring_of(world, slot)->contact_ns != NEVER_NS &&
		    form_ns <= ring_of(world, slot)->contact_ns + ring_of(world, slot)->leave_shift_ns +
				       daemon_times(world, other).join_ms * SCENARIO_MS)
			return true;
	}
	return false;
}

bool daemon_still_stops(const struct world *world, uint32_t node)
{
	const struct node_state *state = node_of(world, node);

	if (!state->up)
		return state->leaving == LEFT && is_leave_pending(world, node);
	return state->leaving == LEAVES && !state->paused;
}

/* Does its goodbye reach all that are still on its ring? Who does not hear it misses its token. */
static bool is_heard(const struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;

	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++) {
		uint32_t member = ring_members(world, slot)[i];

		if (node_of(world, member)->ring == slot && !link_up(world, node, member))
			return false;
	}
	return true;
}

void daemon_left(struct world *world, uint32_t node, uint32_t boots)
{
	const struct node_state *state = node_of(world, node);

	if (!state->up || state->boots != boots)
		return;
	if (state->paused) { /* paused while it stopped: it goes on with that later */
		node_of(world, node)->stop_later |= 1;
		node_of(world, node)->leaving = STAYS;
		return;
	}
	if (state->stop_later & 2)
		wipe_disk(world, node);
	if (world->knet)
		knet_links_leave(world, node);
	if (ring_of(world, state->ring)->leave_shift_ns)
		ring_of(world, state->ring)->shift_ns = ring_of(world, state->ring)->leave_shift_ns;
	go_down(world, node, DOWN_STOP, is_heard(world, node) ? LEFT : STAYS, false, NULL);
}

/* ---- pausing ---- */

void daemon_pause(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	if (!state->up || state->paused)
		return;
	state->paused = 1;
	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++)
		state->timers[i].generation++; /* what runs out meanwhile does so when it goes on */
	observe_node(world, OBSERVE_NODE_PAUSED, node, 0, NULL);
	world->daemon_ops->pause(world, node);
}

static void simulated_pause(struct world *world, uint32_t node)
{
	ring_lose_token(world, node_of(world, node)->ring); /* nobody else may be there to see it */
	membership_changed(world);
}

/* Was it paused until the others had gone on without it? */
static bool is_left_behind(const struct world *world, uint32_t node)
{
	const struct ring_state *ring = ring_of(world, node_of(world, node)->ring);
	const uint32_t *members = ring_members(world, node_of(world, node)->ring);

	if (ring->here == ring->member_count || ring->broken_ns == NEVER_NS ||
	    state_of(world)->now_ns < ring->broken_ns + daemon_times(world, node).token_ms * SCENARIO_MS)
		return false;
	for (uint32_t i = 0; i < ring->member_count && !(ring->flags & RING_FIRST); i++)
		if (members[i] != node && node_of(world, members[i])->ring == node_of(world, node)->ring &&
		    node_active(world, members[i]))
			return false;
	return true;
}

/* Does it then join the others at once? With up to four members, or as the lowest, daemons mostly do
 * (recordings pause-long-*). */
static bool hurries(const struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;

	return ring_of(world, slot)->member_count <= 4 || ring_members(world, slot)[0] == node;
}

/* Did members of its ring go while it was paused? counts_links: or are only their links still down? */
static bool misses_members(const struct world *world, uint32_t node, bool counts_links)
{
	uint32_t slot = node_of(world, node)->ring;

	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
		if (!nodes_reach(world, node, ring_members(world, slot)[i]) &&
		    (counts_links || !knet_links_await(world, node, ring_members(world, slot)[i])))
			return true;
	return false;
}

/* It takes up the others it finds, or first waits out the consensus time for those it does not. */
static void look_for_others(struct world *world, uint32_t node)
{
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	if (misses_members(world, node, true)) {
		ring->flags |= RING_SLEPT;
		if (misses_members(world, node, false) || knet_may_have_heard_drop(world, node))
			race_may_drop(world, DOUBT_REJOIN, node, false);
		else if (!state_of(world)->races.open.is_open) /* no race, but stored choices count this question */
			(void)world_ask(world, 1, CHOOSE_OUTAGE);
		ring->broken_ns = (world->knet ? knet_resumed_ns(world, node) : state_of(world)->now_ns) -
				  daemon_times(world, node).token_ms * SCENARIO_MS;
	} else
		ring->flags |= RING_FIRST | (hurries(world, node) ? RING_HURRIES : 0u);
}

static void take_missed_turn(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	if (!state->turn_missed)
		return;
	state->turn_missed = 0;
	event_push(world, state_of(world)->now_ns,
		   (struct event){.kind = EVENT_TURN, .a = node, .b = ring_of(world, state->ring)->generation});
}

/* What ran out in the pause does so now (recording pause-lets-timers-run). */
static void catch_up_timers(struct world *world, uint32_t node)
{
	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++) {
		const struct node_timer *timer = &node_of(world, node)->timers[i];

		if (timer->due_ns == NEVER_NS)
			continue;
		if (timer->due_ns > state_of(world)->now_ns) {
			push_timer(world, node, (enum vq_timer)i);
			continue;
		}
		world_reserve_call(world);
		daemon_timer(world, node, (enum vq_timer)i, node_of(world, node)->timers[i].generation);
	}
	world_reserve_call(world);
}

void daemon_resume(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	if (!state->up || !state->paused)
		return;
	state->paused = 0;
	observe_node(world, OBSERVE_NODE_RESUMED, node, 0, NULL);
	world->daemon_ops->resume(world, node);
	if (node_of(world, node)->stop_later & 1)
		daemon_stop(world, node, false);
}

static void simulated_resume(struct world *world, uint32_t node)
{
	if (world->knet)
		knet_links_update(world);
	catch_up_timers(world, node);
	if (is_left_behind(world, node))
		look_for_others(world, node);
	take_missed_turn(world, node);
	applications_daemon_back(world, node);
	participants_hear(world, NODE_RESUMES, node);
	state_of(world)->races.is_resuming = 1;
	membership_changed(world);
	state_of(world)->races.is_resuming = 0;
	ring_has_token(world, node_of(world, node)->ring);
}

/* ---- what comes to the core ---- */

void daemon_timer(struct world *world, uint32_t node, enum vq_timer timer, uint32_t generation)
{
	struct node_timer *state = &node_of(world, node)->timers[timer];

	if (state->generation != generation || state->due_ns == NEVER_NS || !daemon_runs(world, node))
		return;
	state->due_ns = NEVER_NS;
	if (timer == VQ_TIMER_LAST_MAN_STANDING)
		join_races_overlap(world, node);
	windows_note_effect(world);
	core_timer(world, node, timer);
	tell_held(world, node);
}

void daemon_ring(struct world *world, uint32_t node, struct vq_ring_id id, const uint32_t *ids, uint32_t count)
{
	if (!daemon_runs(world, node)) /* it died of the old ring's last messages */
		return;
	participants_sync(world, SYNC_BEGINS, node);
	core_ring(world, node, id, ids, count);
	tell_held(world, node);
}

static void activate(struct world *world, uint32_t node)
{
	windows_note_effect(world);
	core_activate(world, node);
	ring_synced(world, node);
	participants_sync(world, SYNC_ENDS, node);
	if (!node_of(world, node)->serves) {
		node_of(world, node)->serves = 1;
		applications_daemon_back(world, node);
	}
	if (node_of(world, node)->checks_version)
		join_check_version(world, node);
}

/* What no votequorum sends changes nothing. */
static void deliver_injected(struct world *world, uint32_t node, const struct message *message)
{
	size_t size = vq_size(&world->limits);
	void *before = allocate(1, size);

	memcpy(before, core_of(world, node), size);
	ALWAYS(!core_deliver(world, node, message));
	ALWAYS(memcmp(before, core_of(world, node), size) == 0);
	free(before);
}

void daemon_inject(struct world *world, uint32_t node, const struct injected *injected)
{
	if (node_active(world, node))
		ring_send(world, node, MESSAGE_INJECTED, injected->bytes, injected->size);
}

void daemon_release(struct world *world, uint32_t node, uint32_t generation)
{
	struct node_state *state = node_of(world, node);

	if (!state->released || ring_of(world, state->ring)->generation != generation)
		return;
	state->released = 0;
	ring_send(world, node, MESSAGE_BARRIER, NULL, 0);
}

/* The last member has sent its part of the sync, and so have the others, unless they are late. */
static void speak_in_turn(struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring, count = ring_of(world, slot)->member_count;
	const uint32_t *members = ring_members(world, slot);

	if (node == members[count - 1])
		ring_speak_from(world, slot, members[ring_first_to_speak(count)]);
}

void daemon_turn(struct world *world, uint32_t node, uint32_t generation)
{
	struct node_state *state = node_of(world, node);

	if (state->ring == NONE || ring_of(world, state->ring)->generation != generation)
		return;
	state->turn_missed = state->paused;
	if (!daemon_runs(world, node))
		return;
	core_turn(world, node);
	speak_in_turn(world, node);
}

/* The daemon looks whether it is its turn when the token comes, so that others' messages
 * may come first (recording setexpected-then-join): those of the nodes that are not late,
 * and of those late ones that the token met before (sync-order-stop-8). */
static void take_turn(struct world *world, uint32_t node)
{
	uint64_t latency_ns = world->scenario->network.latency_ns, round_ns = 2 * latency_ns + 1;
	uint32_t generation = ring_of(world, node_of(world, node)->ring)->generation;

	if (!race_for_turn(world, node))
		daemon_turn(world, node, generation);
	else
		event_push(world, state_of(world)->now_ns + round_ns + ring_place(world, node) * (latency_ns + 1),
			   (struct event){.kind = EVENT_TURN, .a = node, .b = generation});
}

void daemon_deliver(struct world *world, uint32_t node, const struct message *message)
{
	struct node_state *state = node_of(world, node);
	uint32_t members = ring_of(world, state->ring)->member_count;

	if (!daemon_runs(world, node))
		return;
	switch ((enum message_kind)message->kind) {
	case MESSAGE_VOTEQUORUM:
		ALWAYS(core_deliver(world, node, message));
		break;
	case MESSAGE_CPG:
	case MESSAGE_CPG_NAMED:
		participants_deliver(world, node, message);
		break;
	case MESSAGE_RELOAD:
		reload_deliver(world, node, message);
		break;
	case MESSAGE_INJECTED:
		deliver_injected(world, node, message);
		break;
	case MESSAGE_BARRIER_EARLY:
		if (++state->barriers_early < members)
			break;
		participants_sync(world, SYNC_TURN, node);
		if (world->core_ops->quorum_sync)
			world->core_ops->quorum_sync(&(struct core_here){world, node});
		take_turn(world, node);
		break;
	case MESSAGE_BARRIER:
		if (++state->barriers == members)
			activate(world, node);
		break;
	}
}

int daemon_request(struct world *world, uint32_t node, uint32_t connection, const struct vq_request *request,
		   struct vq_reply *reply)
{
	int error = core_request(world, node, connection, request, reply);

	tell_held(world, node);
	return error;
}

/* ---- struct daemon_ops ---- */

static int simulated_getinfo(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	return node_of(world, node)->up ? world->core_ops->info(world, node, nodeid, info) : VQ_ERR_LIBRARY;
}

static bool simulated_shares_ring(const struct world *world, uint32_t node, uint32_t other)
{
	return node_of(world, node)->ring != NONE && node_of(world, node)->ring == node_of(world, other)->ring;
}

static uint32_t simulated_device_file(const struct world *world, uint32_t node)
{
	return device_of(world, node)->file;
}

static bool simulated_has_settled(struct world *world)
{
	return world->lossy ? lossy_has_settled(world) : world_at_rest(world);
}

const struct daemon_ops simulated_daemon_ops = {
	.participants = 1u << PLACE_QUORUM_DEVICES | 1u << PLACE_QUORUM_SERVICE | 1u << PLACE_PROCESS_GROUPS |
			1u << PLACE_COROSYNC_SERVICES | 1u << PLACE_REAL_PROGRAMS | 1u << PLACE_LOSSY_NETWORK |
			1u << PLACE_PLAYBACK | 1u << PLACE_REQUEST_SENDER | 1u << PLACE_KNET_LINKS,
	.simulates_totem = true,
	.start = simulated_start,
	.pause = simulated_pause,
	.resume = simulated_resume,
	.crash = daemon_crash,
	.reload = daemon_reload,
	.cancel_wait_for_all = daemon_cancel_wait_for_all,
	.client_step = application_step,
	.getinfo = simulated_getinfo,
	.shares_ring = simulated_shares_ring,
	.device_file = simulated_device_file,
	.has_settled = simulated_has_settled,
	.begin_stop = simulated_begin_stop,
	.disconnect_clients = applications_daemon_gone,
	.reach_changed = membership_changed,
	.warn_of_limits = script_warn_of_limits,
};
