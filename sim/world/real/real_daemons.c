/*
 * The world's view of real daemons: their start and exit, their rings and quorum as the monitors report them, and the
 * decision that the cluster has settled (README.md).
 */
#include "sim/world/real/real_daemons.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/write_conf.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/network.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/real/daemon_spin.h"
#include "sim/world/real/playback.h"
#include "sim/world/real/real_workload.h"

/* How long no message may arrive before the cluster counts as settled. */
#define QUIET_NS (300 * SCENARIO_MS)
/* A sync that a device held resumes only with the token, which an idle ring holds back. */
#define QUIET_WITH_DEVICE_NS (1000 * SCENARIO_MS)
/* Query results that are older may have been outdated by the daemons' timers. */
#define FRESH_NS (50 * SCENARIO_MS)
#define SETTLE_MARGIN_NS (2000 * SCENARIO_MS)
/* A daemon that has not answered by then hangs. No device holds a sync this long. */
#define HANG_NS (120000 * SCENARIO_MS)
/* Daemons notify of quorum and membership, but have to be polled for the other fields of getinfo. */
#define POLL_UNSETTLED_NS (100 * SCENARIO_MS)
#define POLL_SETTLED_NS (1000 * SCENARIO_MS)

/* A storm of join messages can last for minutes, and each of its seconds costs several seconds of CPU time. */
#define STORM_PACKETS_MAX 300000u

/* These two texts are part of traces and their hashes. */
#define HANG_TEXT "it hangs: it has answered no call for 120 s"
#define WRONG_PREFIX_TEXT                                                                        \
	"it looks for its files outside /etc and /var: build it with ./configure --prefix=/usr " \
	"--sysconfdir=/etc --localstatedir=/var"

#define NO_ANSWER_TEXT "a daemon has answered no call for 120 s, on paths that carry no stable ring"

enum settle_phase { UNSETTLED, QUERYING, SETTLED };
enum armed_crash { NOT_ARMED, ARMED_BY_PACKET, ARMED_BY_REQUEST /* of corosync-cfgtool -k */ };
enum real_event { CHECK_SETTLED, SNAPSHOT_DONE, QUERY_TIMEOUT };

struct real_cluster {
	uint64_t change_ns;          /* of the last fault, start or other step that acts */
	uint64_t activity_ns;        /* of the last change or message */
	uint64_t loss_ns;            /* 1 + the time of the first loss since the cluster last settled; 0: none */
	uint64_t fault_ns;           /* of the last packet fault, or cut of a single link; 0: none */
	uint64_t changed_nodes;      /* as bits, since the cluster last settled; all for a change of the network */
	uint64_t storm_packets;      /* above the limit, while rings were forming */
	uint64_t query_ns;           /* of the last query */
	uint64_t snapshot_end_ns;    /* 1 + the time of the last take_snapshot() */
	uint32_t round;              /* of the last query; answers to earlier ones are ignored */
	uint32_t unanswered;         /* monitors that have yet to answer it */
	uint32_t recorded_round;     /* with anchored inputs: the last that was answered in this step; 0: none */
	uint32_t phase;              /* enum settle_phase */
	uint32_t check_is_queued;    /* a CHECK_SETTLED event */
	uint32_t was_unsettled;      /* just before change_ns */
	uint32_t lost_while_forming; /* a node or link was lost before the cluster had settled */
	uint32_t snapshot_is_pending;
	uint32_t is_refresh;          /* the last query only repeats one whose answers had become old */
	uint32_t changed_since_query; /* a sync has ended, so the answers may be from before it */
	uint32_t sends_message;       /* the last step that acts makes a daemon send a message to its ring */
};

struct real_node {
	struct vq_ring_id ring;  /* seq 0: none yet */
	uint32_t recorded_round; /* with anchored inputs: the last that it has answered */
	uint8_t is_up;           /* it has accepted its corosync.conf, and serves clients */
	uint8_t in_sync;
	uint8_t quorate;
	uint8_t is_held;        /* a device holds its sync */
	uint8_t is_exiting;     /* in a clean stop it has disconnected its clients, and counts as down */
	uint8_t crash_is_armed; /* enum armed_crash: its next exit is the crash that a step has ordered */
	uint8_t is_queried;     /* and has not answered */
	uint8_t reserved[5];
};

/* Offsets in the block. */
struct real_layout {
	size_t cluster_at, nodes_at, members_at, groups_at, infos_at;
};

static const struct real_layout *layout_of(const struct world *world)
{
	return participant_own(world, &real_daemons);
}

static struct real_cluster *cluster_of(const struct world *world)
{
	return (struct real_cluster *)(void *)(world->block + layout_of(world)->cluster_at);
}

static struct real_node *real_node(const struct world *world, uint32_t node)
{
	return (struct real_node *)(void *)(world->block + layout_of(world)->nodes_at) + node;
}

static size_t set_bytes(const struct world *world)
{
	return set_words(world) * sizeof(uint64_t);
}

/* The members of the node's ring. */
static uint64_t *ring_set(const struct world *world, uint32_t node)
{
	return (uint64_t *)(void *)(world->block + layout_of(world)->members_at + node * set_bytes(world));
}

/* The members of the monitors' process group, as the node sees it. */
static uint64_t *group_set(const struct world *world, uint32_t node)
{
	return (uint64_t *)(void *)(world->block + layout_of(world)->groups_at + node * set_bytes(world));
}

/* What getinfo about `other` returned on `node` in the last query. */
static struct vq_reply *last_info(const struct world *world, uint32_t node, uint32_t other)
{
	return (struct vq_reply *)(void *)(world->block + layout_of(world)->infos_at) +
	       (size_t)node * world->node_count + other;
}

static size_t daemons_join(struct world *world, size_t at, void **own)
{
	struct real_layout *layout = allocate(1, sizeof *layout);
	size_t count = world->node_count;

	layout->cluster_at = at;
	layout->nodes_at = layout->cluster_at + sizeof(struct real_cluster);
	layout->members_at = layout->nodes_at + count * sizeof(struct real_node);
	layout->groups_at = layout->members_at + count * set_bytes(world);
	layout->infos_at = layout->groups_at + count * set_bytes(world);
	*own = layout;
	return (layout->infos_at + count * count * sizeof(struct vq_reply) + 63) & ~(size_t)63;
}

static void daemons_begin(struct world *world)
{
	cluster_of(world)->phase = SETTLED; /* all nodes are down */
}

static void daemons_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, cluster_of(world), layout_of(world)->infos_at - layout_of(world)->cluster_at);
}

bool real_daemon_is_in_sync(const struct world *world, uint32_t node)
{
	return real_node(world, node)->in_sync;
}

struct vq_ring_id real_daemon_ring(const struct world *world, uint32_t node)
{
	return real_node(world, node)->ring;
}

/* ---- has the cluster settled? ---- */

static bool can_answer(const struct world *world, uint32_t node)
{
	return real_node(world, node)->is_up && !node_of(world, node)->paused && !node_of(world, node)->leaving;
}

/* Does its ring consist of exactly the nodes that it can reach, and are they on the same one? */
static bool has_expected_ring(const struct world *world, uint32_t node)
{
	if (!real_node(world, node)->is_up || !real_node(world, node)->ring.seq)
		return false;
	for (uint32_t other = 0; other < world->node_count; other++) {
		bool is_member = set_has(ring_set(world, node), other);

		if (is_member != nodes_reach(world, node, other) ||
		    (is_member && real_node(world, other)->is_up &&
		     real_node(world, other)->ring.seq != real_node(world, node)->ring.seq))
			return false;
	}
	return true;
}

/* A client of the scenario has registered a device, or the last query showed a real corosync-qdevice. */
static bool has_device(const struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->up && last_info(world, node, node)->info.flags & VQ_INFO_QDEVICE_REGISTERED)
			return true;
	return real_clients_have_device(world);
}

static bool all_have_expected_rings(const struct world *world)
{
	bool may_hold_sync = has_device(world);

	for (uint32_t node = 0; node < world->node_count; node++) {
		const struct node_state *state = node_of(world, node);
		const struct real_node *real = real_node(world, node);

		if (real->is_exiting || real->crash_is_armed)
			return false;
		if (state->up && !state->paused &&
		    ((real->in_sync && !may_hold_sync) || state->leaving ||
		     (state->off_list != DROPPED && !has_expected_ring(world, node))))
			return false;
	}
	return true;
}

/*
 * Does the process group match the ring on every node? A lost join message is retransmitted only with the token, which an
 * idle ring holds back, so a mismatch is accepted only after a token timeout.
 */
static bool groups_have_settled(const struct world *world)
{
	uint64_t token_ms = 0;
	bool all_match = true;

	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!can_answer(world, node) || real_node(world, node)->in_sync)
			continue;
		if (daemon_times(world, node).token_ms > token_ms)
			token_ms = daemon_times(world, node).token_ms;
		all_match = all_match && set_equals(set_words(world), group_set(world, node), ring_set(world, node));
	}
	return all_match || state_of(world)->now_ns >= cluster_of(world)->activity_ns + token_ms * SCENARIO_MS;
}

/* Do the links form separate, fully connected partitions? If not, daemons form ring after ring and serve no client. */
static bool has_clean_partitions(const struct world *world)
{
	for (uint32_t one = 0; one < world->node_count; one++)
		for (uint32_t other = 0; other < one; other++)
			for (uint32_t third = 0; third < world->node_count; third++)
				if (link_up(world, one, other) != link_up(world, other, one) ||
				    (link_up(world, one, other) && third != one && third != other &&
				     link_up(world, one, third) != link_up(world, other, third)))
					return false;
	return true;
}

/* Changes that overlap can cost the nodes three consensus timeouts before they meet again. */
static uint64_t rounds_to_settle(const struct world *world)
{
	const struct real_cluster *cluster = cluster_of(world);
	const bool may_overlap = cluster->lost_while_forming || cluster->changed_nodes & (cluster->changed_nodes - 1);

	return may_overlap && has_clean_partitions(world) && !all_have_expected_rings(world) ? 4 : 2;
}

/* After some cuts the rings are unpredictable, or never stop changing. The cluster then counts as settled after a timeout. */
static bool has_timed_out(const struct world *world)
{
	uint64_t change_ms = longest_change_ms(world);

	return state_of(world)->now_ns >=
	       cluster_of(world)->change_ns + rounds_to_settle(world) * change_ms * SCENARIO_MS + SETTLE_MARGIN_NS +
		       2 * real_clients_slowest_ns(world) + 4 * real_devices_slowest_ns(world);
}

/* After a lost packet, a message waits for the retransmission of the token, or for rotations that an idle ring holds back. */
static uint64_t retransmission_ns(const struct world *world)
{
	const struct real_cluster *cluster = cluster_of(world);
	uint64_t token_ns = daemon_times(world, 0).token_ms * SCENARIO_MS;

	return cluster->sends_message && cluster->fault_ns && cluster->fault_ns + token_ns >= cluster->change_ns
		       ? token_ns
		       : 0;
}

static uint64_t quiet_ns(const struct world *world)
{
	return (has_device(world) ? QUIET_WITH_DEVICE_NS : QUIET_NS) + real_clients_slowest_ns(world) +
	       retransmission_ns(world);
}

static void schedule_check(struct world *world, uint64_t time_ns)
{
	world_reserve(world, 1, 0);
	cluster_of(world)->check_is_queued = 1;
	participant_event(world, &real_daemons, time_ns, false, (struct event){.detail = CHECK_SETTLED});
}

void real_daemons_unsettle(struct world *world)
{
	struct real_cluster *cluster = cluster_of(world);

	cluster->activity_ns = state_of(world)->now_ns;
	if (cluster->phase != UNSETTLED && has_timed_out(world))
		return;
	cluster->phase = UNSETTLED;
	if (!cluster->check_is_queued)
		schedule_check(world, cluster->activity_ns + quiet_ns(world));
}

/* knet uses a path again only seconds after an outage, so the ring may still break although it looks as expected. */
static bool links_may_be_down(const struct world *world)
{
	uint64_t loss_ns = cluster_of(world)->loss_ns;

	return loss_ns && scenario_transport(world->scenario) == TRANSPORT_KNET &&
	       state_of(world)->now_ns >= loss_ns + daemon_times(world, 0).token_ms / 4 * SCENARIO_MS;
}

/* Restarts the timeout, too. is_loss: the change removes a node or a link. */
static void note_change(struct world *world, bool is_loss)
{
	struct real_cluster *cluster = cluster_of(world);

	if (cluster->change_ns != state_of(world)->now_ns)
		cluster->was_unsettled = cluster->phase != SETTLED;
	cluster->change_ns = state_of(world)->now_ns;
	cluster->lost_while_forming |= (is_loss || links_may_be_down(world)) && cluster->was_unsettled;
	if (is_loss && !cluster->loss_ns)
		cluster->loss_ns = 1 + cluster->change_ns;
	real_daemons_unsettle(world);
}

/* ---- queries: getinfo about every node, on every node ---- */

/* Only a device holds a sync for longer than a moment. */
static void set_held(struct world *world, uint32_t node, bool is_held)
{
	if (real_node(world, node)->is_held == is_held || (is_held && !has_device(world)))
		return;
	real_node(world, node)->is_held = is_held;
	observe_node(world, OBSERVE_HELD, node, is_held, NULL);
}

/*
 * In an anchored replay the world queries at other times than the recorded one did, and more or less often. Any answer in
 * this step then counts, unless other nodes have answered a later round.
 */
static bool has_recorded_answer(const struct world *world, uint32_t node)
{
	uint32_t round = cluster_of(world)->recorded_round;

	return round && real_node(world, node)->recorded_round == round;
}

static void send_queries(struct world *world)
{
	const struct real_command query = {.kind = REAL_CMD_QUERY, .round = ++cluster_of(world)->round};

	cluster_of(world)->unanswered = cluster_of(world)->changed_since_query = 0;
	cluster_of(world)->query_ns = state_of(world)->now_ns;
	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!can_answer(world, node) || has_recorded_answer(world, node))
			continue;
		cluster_of(world)->unanswered++;
		real_node(world, node)->is_queried = 1;
		real_command_send(world, node, CLIENT_MONITOR, &query);
	}
}

/* The cluster has settled once all monitors have answered. */
static void send_final_queries(struct world *world)
{
	cluster_of(world)->lost_while_forming = 0;
	cluster_of(world)->loss_ns = cluster_of(world)->changed_nodes = 0;
	cluster_of(world)->phase = QUERYING;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (can_answer(world, node))
			set_held(world, node, real_node(world, node)->in_sync);
	send_queries(world);
	if (!cluster_of(world)->unanswered)
		cluster_of(world)->phase = SETTLED;
	world_reserve(world, 1, 0);
	participant_event(world, &real_daemons, state_of(world)->now_ns + HANG_NS, true,
			  (struct event){.detail = QUERY_TIMEOUT, .a = cluster_of(world)->round});
}

/*
 * Queries a cluster that has not settled. Returns true once the answers are in: they arrive before the next event, at the
 * same virtual time.
 */
static bool take_snapshot(struct world *world)
{
	struct real_cluster *cluster = cluster_of(world);
	uint64_t now_ns = state_of(world)->now_ns;

	if (cluster->snapshot_end_ns == now_ns + 1)
		return !cluster->snapshot_is_pending;
	cluster->snapshot_end_ns = now_ns + 1;
	cluster->snapshot_is_pending = 1;
	if (cluster->phase != QUERYING)
		send_queries(world);
	world_reserve(world, 1, 0);
	participant_event(world, &real_daemons, now_ns, false, (struct event){.detail = SNAPSHOT_DONE});
	return false;
}

static void give_up(struct world *world, const char *why)
{
	if (state_of(world)->stuck != STUCK_NOT)
		return;
	free(world->lost);
	world->lost = text_copy(why);
	state_of(world)->stuck = STUCK_LOST;
}

static void report_hung_daemons(struct world *world)
{
	if (!has_clean_partitions(world)) {
		give_up(world, NO_ANSWER_TEXT);
		return;
	}
	for (uint32_t node = 0; node < world->node_count; node++)
		if (real_node(world, node)->is_queried && can_answer(world, node))
			daemon_ended(world, node, HANG_TEXT);
}

static void check_settled(struct world *world)
{
	uint64_t now_ns = state_of(world)->now_ns, activity_ns = cluster_of(world)->activity_ns;
	bool is_quiet = now_ns >= activity_ns + quiet_ns(world);
	bool devices_are_done =
		real_devices_have_settled(world) || now_ns >= activity_ns + real_devices_slowest_ns(world);

	cluster_of(world)->check_is_queued = cluster_of(world)->is_refresh = 0;
	/*
	 * If a node is lost while a ring forms, the others may be on a ring with it that they have not reported. They then seem to
	 * have the expected ring until they miss the token, so only the timeout can decide.
	 */
	if ((is_quiet && devices_are_done && !cluster_of(world)->lost_while_forming &&
	     all_have_expected_rings(world) && groups_have_settled(world)) ||
	    has_timed_out(world))
		send_final_queries(world);
	else
		schedule_check(world, (is_quiet ? now_ns : activity_ns) + quiet_ns(world));
}

static bool is_stale(const struct world *world, struct event event)
{
	return (uint8_t)event.detail == QUERY_TIMEOUT &&
	       (cluster_of(world)->phase != QUERYING || event.a != cluster_of(world)->round);
}

static void daemons_event(struct world *world, struct event event)
{
	if ((uint8_t)event.detail == CHECK_SETTLED)
		check_settled(world);
	else if ((uint8_t)event.detail == SNAPSHOT_DONE)
		cluster_of(world)->snapshot_is_pending = 0;
	else if (!is_stale(world, event))
		report_hung_daemons(world);
}

/* ---- starts and exits ---- */

void real_daemon_observe_file(struct world *world, enum observation_kind kind, uint32_t node)
{
	observe(world, &(struct observation){.kind = kind,
					     .node = node,
					     .client = NONE,
					     .context = node_of(world, node)->running_config,
					     .config = daemon_config(world, node)});
}

static void mark_up(struct world *world, uint32_t node)
{
	if (real_node(world, node)->is_up)
		return;
	real_node(world, node)->is_up = 1;
	real_daemon_observe_file(world, OBSERVE_NODE_UP, node);
}

/* Does corosync's error show that it was built for another prefix? */
static bool has_wrong_prefix(const char *error)
{
	return (strstr(error, "Can't read file ") && !strstr(error, " /etc/corosync/")) ||
	       (strstr(error, "Cannot chdir to") && !strstr(error, " /var/lib/corosync"));
}

static void handle_exit(struct world *world, uint32_t node, const char *error)
{
	const struct step crash = {.verb = VERB_CRASH,
				   .process = real_node(world, node)->crash_is_armed == ARMED_BY_REQUEST};

	if (real_node(world, node)->crash_is_armed) {
		mark_up(world, node); /* observers must see a node up before it goes down */
		daemon_crash(world, node, &crash);
		return;
	}
	if (real_node(world, node)->is_exiting) {
		real_node(world, node)->is_exiting = 0;
		note_change(world, false);
	}
	if (!node_of(world, node)->up)
		return;
	if (real_node(world, node)->is_up) {
		daemon_ended(world, node, error);
		return;
	}
	node_of(world, node)->up = 0;
	*real_node(world, node) = (struct real_node){0};
	observe(world, &(struct observation){.kind = OBSERVE_NODE_REFUSED,
					     .node = node,
					     .client = NONE,
					     .text = has_wrong_prefix(error) ? WRONG_PREFIX_TEXT : error,
					     .config = daemon_config(world, node)});
	note_change(world, false);
}

void real_daemon_kill_failed(struct world *world, uint32_t node)
{
	if (real_node(world, node)->crash_is_armed == ARMED_BY_REQUEST)
		handle_exit(world, node, "");
}

void real_daemon_disconnected(struct world *world, uint32_t node)
{
	if (!node_of(world, node)->up || node_of(world, node)->leaving != LEAVES || !real_node(world, node)->is_up)
		return;
	real_node(world, node)->is_exiting = 1;
	daemon_ended(world, node, NULL);
}

/* ---- messages of the monitors; the scenario's clients may be slow and report rings that are long gone ---- */

static int compare_ids(const void *one, const void *other)
{
	uint32_t a = *(const uint32_t *)one, b = *(const uint32_t *)other;

	return (a > b) - (a < b);
}

/* Stores the message's nodes in `set`, and observes them in ascending order. */
static void observe_members(struct world *world, struct observation observation, uint64_t *set,
			    const struct real_message *message)
{
	uint32_t ids[REAL_NODES_MAX + 1];
	/* A group can have stale processes besides one for each node. */
	const uint32_t limit = observation.kind == OBSERVE_GROUP ? REAL_NODES_MAX + 1 : world->node_count;

	memset(set, 0, set_bytes(world));
	for (uint32_t i = 0; i < message->count && observation.count < limit; i++) {
		int index = scenario_node_index(world->scenario, message->entries[i].nodeid);

		if (index >= 0)
			set_assign(set, (uint32_t)index, true);
		if (index >= 0 || observation.kind == OBSERVE_GROUP)
			ids[observation.count++] = message->entries[i].nodeid;
	}
	qsort(ids, observation.count, sizeof *ids, compare_ids);
	observation.client = NONE;
	observation.nodes = ids;
	observe(world, &observation);
}

/* A nodelist callback for a new ring starts a sync. */
static void handle_nodelist(struct world *world, uint32_t node, const struct real_message *message)
{
	struct real_node *real = real_node(world, node);

	if (real->ring.seq == message->ring.seq && real->ring.nodeid == message->ring.nodeid)
		return;
	real->ring = message->ring;
	real->in_sync = 1;
	observe_members(world, (struct observation){.kind = OBSERVE_RING, .node = node, .ring = message->ring},
			ring_set(world, node), message);
	participants_sync(world, SYNC_BEGINS, node);
}

/* The next quorum callback ends it. */
static void handle_quorum(struct world *world, uint32_t node, bool quorate)
{
	if (real_node(world, node)->in_sync) {
		real_node(world, node)->in_sync = 0;
		cluster_of(world)->changed_since_query = 1;
		observe(world, &(struct observation){.kind = OBSERVE_ACTIVATED,
						     .node = node,
						     .client = NONE,
						     .ring = real_node(world, node)->ring});
		participants_sync(world, SYNC_ENDS, node);
		set_held(world, node, false);
	}
	if (real_node(world, node)->quorate == quorate)
		return;
	real_node(world, node)->quorate = quorate;
	observe_node(world, OBSERVE_PRIMARY, node, quorate, NULL);
}

static void handle_node_info(struct world *world, uint32_t node, const struct real_message *message)
{
	int other = scenario_node_index(world->scenario, message->nodeid);

	if (other >= 0)
		*last_info(world, node, (uint32_t)other) = (struct vq_reply){message->error, message->info};
}

/* While each sync is interrupted, votequorum counts the members of a ring that the monitor never hears of. */
static bool misses_a_member(const struct world *world, uint32_t node)
{
	for (uint32_t other = 0; other < world->node_count; other++)
		if (set_has(ring_set(world, node), other) && last_info(world, node, other)->error == VQ_OK &&
		    last_info(world, node, other)->info.node_state == VQ_STATE_DEAD)
			return true;
	return false;
}

/* When to query again because the node's answer is about to change; 0: it is final. */
static uint64_t answer_changes_ns(const struct world *world, uint32_t node)
{
	if (misses_a_member(world, node))
		return state_of(world)->now_ns + quiet_ns(world);
	/* An older message of a daemon can overwrite the vote that its device has cast. The next poll restores it. */
	if (real_device_vote_differs(world, node, &last_info(world, node, node)->info))
		return cluster_of(world)->activity_ns + device_times(world, node).cast_ns + QUIET_NS;
	return 0;
}

static void await_final_answers(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count && !has_timed_out(world); node++) {
		const uint64_t due_ns = can_answer(world, node) ? answer_changes_ns(world, node) : 0;

		if (due_ns <= state_of(world)->now_ns)
			continue;
		cluster_of(world)->phase = UNSETTLED;
		if (!cluster_of(world)->check_is_queued)
			schedule_check(world, due_ns);
	}
}

static void handle_query_done(struct world *world, uint32_t node, uint32_t round)
{
	struct real_cluster *cluster = cluster_of(world);
	bool is_awaited = round == cluster->round;

	if (playback_is_on(world)) {
		is_awaited = real_node(world, node)->is_queried;
		real_node(world, node)->recorded_round = round;
		if (round > cluster->recorded_round)
			cluster->recorded_round = round;
	}
	real_node(world, node)->is_queried = 0;
	if (!is_awaited || cluster->phase != QUERYING || --cluster->unanswered)
		return;
	cluster->phase = SETTLED;
	if (cluster->is_refresh) /* a daemon that always answers slowly would otherwise be queried for ever */
		cluster->query_ns = state_of(world)->now_ns;
	await_final_answers(world);
}

/* Frames that are too large for a path are retransmitted without end, but only until the scenario heals it. */
static bool has_limited_mtu(const struct world *world)
{
	bool is_limited = false;

	for (uint32_t i = 0; i <= state_of(world)->script.step && i < world->scenario->step_count; i++)
		is_limited = world->scenario->steps[i].link_mtu ||
			     (is_limited && world->scenario->steps[i].verb != VERB_HEAL);
	return is_limited;
}

static void count_storm(struct world *world, const struct real_message *message)
{
	/* Messages over a path that is cut are retransmitted for as long as the token passes. */
	if (all_have_expected_rings(world) || has_limited_mtu(world) || !has_clean_partitions(world))
		return;
	cluster_of(world)->storm_packets += message->packets - message->packet_limit;
	if (cluster_of(world)->storm_packets > STORM_PACKETS_MAX)
		give_up(world, REAL_STORM_TEXT);
}

static void observe_spin(struct world *world, uint32_t node, const struct real_message *message,
			 enum spin_context context)
{
	observe(world, &(struct observation){.kind = OBSERVE_SPIN,
					     .node = node,
					     .client = NONE,
					     .number = message->value,
					     .context = context});
}

static void monitor_receive(struct world *world, uint32_t node, const struct real_message *message)
{
	switch (message->kind) {
	case REAL_MSG_CONNECTED:
		mark_up(world, node);
		break;
	case REAL_MSG_NODELIST:
		handle_nodelist(world, node, message);
		real_daemons_unsettle(world);
		break;
	case REAL_MSG_QUORUM:
		handle_quorum(world, node, message->quorate);
		real_daemons_unsettle(world);
		break;
	case REAL_MSG_EXPECTED_VOTES:
		real_daemons_unsettle(world);
		break;
	case REAL_MSG_GROUP:
		observe_members(world, (struct observation){.kind = OBSERVE_GROUP, .node = node},
				group_set(world, node), message);
		real_daemons_unsettle(world);
		break;
	case REAL_MSG_NODE_INFO:
		handle_node_info(world, node, message);
		break;
	case REAL_MSG_QUERY_DONE:
		handle_query_done(world, node, message->round);
		break;
	case REAL_MSG_SETTING:
		observe_node(world, OBSERVE_SETTING, node, message->value, message->text);
		break;
	case REAL_MSG_PACKET_FAULT:
		cluster_of(world)->fault_ns = state_of(world)->now_ns;
		observe_node(world, OBSERVE_PACKET_FAULT, node, message->value, NULL);
		break;
	case REAL_MSG_SPIN:
		observe_spin(world, node, message, message->has_input ? SPINS_ON_INPUT : SPINS_IDLE);
		break;
	case REAL_MSG_EXIT_SPINS:
		observe_spin(world, node, message, SPINS_AT_EXIT);
		break;
	case REAL_MSG_EXIT_HANGS:
		observe_spin(world, node, message, SPINS_UNTIL_KILLED);
		break;
	case REAL_MSG_STORM:
		observe(world, &(struct observation){.kind = OBSERVE_STORM,
						     .node = node,
						     .client = NONE,
						     .number = message->packets,
						     .context = message->packet_limit});
		count_storm(world, message);
		break;
	default:
		real_device_receive(world, node, message);
		real_admin_receive(world, node, message);
		/* The token was held up for longer than the quiet period, and other nodes have yet to reload. */
		if (message->kind == REAL_MSG_RELOAD_END && cluster_of(world)->phase == QUERYING)
			real_daemons_unsettle(world);
	}
}

bool real_daemon_announces_itself(const struct incoming *input)
{
	struct real_message message;

	real_message_parse(&message, input->data, input->size);
	return input->client == CLIENT_MONITOR && message.kind == REAL_MSG_CONNECTED;
}

static void daemons_input(struct world *world, const struct incoming *input)
{
	struct real_message message;

	if (input->kind != IN_CLIENT_MESSAGE && input->kind != IN_DAEMON_EXITED)
		return;
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	if (input->kind == IN_DAEMON_EXITED) {
		char *error = input_text(input);

		handle_exit(world, input->node, error);
		free(error);
		return;
	}
	real_message_parse(&message, input->data, input->size);
	/* A client that was waiting for the daemon can connect before the monitor does. */
	if (message.kind == REAL_MSG_REPLY && message.verb == VERB_INITIALIZE && message.error == VQ_OK &&
	    node_of(world, input->node)->up)
		mark_up(world, input->node);
	if (input->client == CLIENT_MONITOR)
		monitor_receive(world, input->node, &message);
	else if (input->client != CLIENT_WORKLOAD)
		real_client_receive(world, input->node, input->client, &message);
}

/* ---- struct participant ---- */

static bool daemons_have_settled(const struct world *world)
{
	return cluster_of(world)->phase == SETTLED;
}

static void daemons_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	bool is_loss = event == NODE_LOSES_POWER || event == NODE_PAUSES ||
		       (event == NODE_DIES && node_of(world, node)->leaving != LEFT);

	if (event == NODE_DIES || event == NODE_LOSES_POWER) {
		*real_node(world, node) =
			(struct real_node){.is_exiting = event == NODE_DIES && real_node(world, node)->is_exiting};
		memset(group_set(world, node), 0, set_bytes(world));
	}
	cluster_of(world)->changed_nodes |= UINT64_C(1) << node % REAL_NODES_MAX;
	note_change(world, is_loss);
}

static void daemons_step(struct world *world, const struct step *step)
{
	if (step->verb != VERB_NONE)
		cluster_of(world)->recorded_round = 0;
	if (step->verb == VERB_NONE || step->verb == VERB_WAIT)
		return;
	cluster_of(world)->sends_message = step->verb == VERB_SETEXPECTED || step->verb == VERB_SETVOTES ||
					   step->verb == VERB_RELOAD || step->verb == VERB_CANCEL_WAIT_FOR_ALL ||
					   (step->verb >= VERB_QDEVICE_REGISTER && step->verb <= VERB_SET_EXTRA_INFO);
	note_change(world, false);
}

static void daemons_network(struct world *world, const struct step *step)
{
	/* knet goes on sending over the link until it notices. */
	if (step && step->verb == VERB_LINK && step->link_has_number && step->link_has_up && !step->link_up)
		cluster_of(world)->fault_ns = state_of(world)->now_ns;
	cluster_of(world)->changed_nodes = UINT64_MAX;
	note_change(world, step && step->verb != VERB_HEAL);
}

const struct participant real_daemons = {
	.place = PLACE_REAL_DAEMONS,
	.join = daemons_join,
	.begin = daemons_begin,
	.free = free,
	.rests = daemons_have_settled,
	.hash = daemons_hash,
	.hear = daemons_on_node_event,
	.step = daemons_step,
	.network = daemons_network,
	.event = daemons_event,
	.is_stale = is_stale,
	.input = daemons_input,
};

/* ---- struct daemon_ops; a node event reaches the processes as OUT_NODE (program_runs.c) ---- */

static void real_start(struct world *world, uint32_t node)
{
	struct node_state *state = node_of(world, node);

	state->boots++;
	state->up = 1;
	state->paused = 0;
	state->leaving = STAYS;
	state->stop_later = 0;
	state->off_list = ON_LIST;
	state->running_config = state->file_config;
	participants_hear(world, NODE_BOOTS, node);
}

static bool can_kill(const struct world *world, uint32_t killer, uint32_t node)
{
	return can_answer(world, killer) && can_answer(world, node) && has_expected_ring(world, killer) &&
	       set_has(ring_set(world, killer), node);
}

static void real_crash(struct world *world, uint32_t node, const struct step *step)
{
	if (step->has_killer && can_kill(world, step->killer, node)) {
		real_node(world, node)->crash_is_armed = ARMED_BY_REQUEST;
		real_admin_kill(world, step->killer, node);
	} else if (!step->packet) {
		daemon_crash(world, node, step);
	} else if (node_of(world, node)->up) {
		real_node(world, node)->crash_is_armed = ARMED_BY_PACKET;
	}
}

static void real_pause(struct world *world, uint32_t node)
{
	participants_hear(world, NODE_PAUSES, node);
}

static void real_resume(struct world *world, uint32_t node)
{
	participants_hear(world, NODE_RESUMES, node);
}

/* Returns the answer to the last query. */
static int real_getinfo(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	int other = nodeid ? scenario_node_index(world->scenario, nodeid) : (int)node;

	if (!node_of(world, node)->up || !real_node(world, node)->is_up)
		return VQ_ERR_LIBRARY;
	if (other < 0)
		return VQ_ERR_NOT_EXIST;
	*info = last_info(world, node, (uint32_t)other)->info;
	return last_info(world, node, (uint32_t)other)->error;
}

static uint32_t real_device_file(const struct world *world, uint32_t node)
{
	return node_of(world, node)->running_config;
}

static bool real_has_settled(struct world *world)
{
	const struct real_cluster *cluster = cluster_of(world);
	const bool is_old = state_of(world)->now_ns > cluster->query_ns + FRESH_NS;

	/* Once only: rings may never stop changing. */
	if (world_at_rest(world) && (is_old || (cluster->changed_since_query && !cluster->is_refresh))) {
		cluster_of(world)->is_refresh = 1;
		send_final_queries(world);
	}
	return world_at_rest(world);
}

/* If a step does not wait for the cluster to settle, no query has yet fetched what the previous one expects. */
static bool real_may_begin_step(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];

	if (step->settle)
		return workload_lets_step_begin(world, index);
	if (step->has_at || step->has_after)
		return take_snapshot(world);
	return index == 0 || !step[-1].expect.at.line || (take_snapshot(world) && real_admin_is_done(world));
}

static bool expects_info_over_time(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if ((step->always_after && step->always_after->info_count) ||
		    (step->expect.always && step->expect.always->info_count) || sometimes_has_info(step->sometimes) ||
		    (step->expect.within_at.line && step->expect.info_count))
			return true;
	}
	return false;
}

static void real_poll(struct world *world)
{
	uint64_t now_ns = state_of(world)->now_ns;
	uint64_t period_ns = world_at_rest(world) ? POLL_SETTLED_NS : POLL_UNSETTLED_NS;
	uint64_t due_ns = state_of(world)->script.poll_ns;

	if ((now_ns < due_ns && due_ns <= now_ns + period_ns) || !expects_info_over_time(world->scenario))
		return;
	(void)take_snapshot(world);
	state_of(world)->script.poll_ns = now_ns + period_ns;
	event_push(world, now_ns + period_ns, (struct event){.kind = EVENT_UNTIL});
}

/* Nodes that reach each other may not have merged yet, as when a reload has just listed one of them again. */
static bool real_shares_ring(const struct world *world, uint32_t node, uint32_t other)
{
	return nodes_reach(world, node, other) && set_has(ring_set(world, node), other);
}

const struct daemon_ops real_daemon_ops = {
	.participants = 1u << PLACE_REAL_PROGRAMS | 1u << PLACE_REAL_DEVICES | 1u << PLACE_REAL_DAEMONS |
			1u << PLACE_REAL_ADMIN | 1u << PLACE_REAL_WORKLOAD | 1u << PLACE_PLAYBACK,
	.start = real_start,
	.crash = real_crash,
	.pause = real_pause,
	.resume = real_resume,
	.reload = real_admin_reload,
	.cancel_wait_for_all = real_admin_cancel_wait_for_all,
	.client_step = real_client_step,
	.getinfo = real_getinfo,
	.shares_ring = real_shares_ring,
	.device_file = real_device_file,
	.has_settled = real_has_settled,
	.may_begin_step = real_may_begin_step,
	.poll = real_poll,
};
