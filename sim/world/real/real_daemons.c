/*
 * The world's view of real daemons: their start and exit, their rings and quorum as the monitors report them, and the
 * decision that the cluster has settled (README.md).
 */
#include "sim/world/real/real_daemons.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/machine_faults.h"
#include "sim/scenario/write_conf.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/network.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/real/daemon_spin.h"
#include "sim/world/real/playback.h"
#include "sim/world/real/real_workload.h"
#include "sim/world/real/totem_event.h"

/* The scheduler delays a thread that polls or is preempted by less than this. */
#define DAEMON_REACTION_NS (1 * SCENARIO_MS)
/* Programs and quorum devices have timers and connections that no packet of totem shows. */
#define PROGRAM_REACTION_NS (300 * SCENARIO_MS)
#define DEVICE_REACTION_NS (1000 * SCENARIO_MS) /* corosync-qdevice takes 250 ms for each exchange */
/* Between checks for the timeout, and for the timers of devices. */
#define RECHECK_NS (300 * SCENARIO_MS)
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

enum settle_phase : uint8_t { UNSETTLED, DELIVERING, QUERYING, SETTLED };
enum armed_crash : uint8_t { NOT_ARMED, ARMED_BY_PACKET, ARMED_BY_REQUEST /* of corosync-cfgtool -k */ };
enum real_event { CHECK_SETTLED, RECHECK_SETTLED, SNAPSHOT_DONE, QUERY_TIMEOUT };

struct real_cluster {
	uint64_t change_ns;     /* from which the timeout counts */
	uint64_t activity_ns;   /* of the last change or message */
	uint64_t delivering_ns; /* when that phase began */
	uint64_t unrotated;     /* nodes whose token may get lost: a node or a path has changed since it went round */
	uint64_t storm_packets; /* above the limit, while rings were forming */
	uint64_t query_ns;      /* of the last query */
	uint64_t snapshot_end_ns; /* 1 + the time of the last take_snapshot() */
	uint32_t changes;         /* of nodes and paths, since the last wait has ended */
	uint32_t round;           /* of the last query; answers to earlier ones are ignored */
	uint32_t unanswered;      /* monitors that have yet to answer it */
	uint32_t recorded_round;  /* with anchored inputs: the last that was answered in this step; 0: none */
	enum settle_phase phase;
	uint8_t is_queued[2]; /* CHECK_SETTLED, RECHECK_SETTLED */
	uint8_t has_packets;
	uint8_t lacks_packets; /* a daemon is up without any, as in recordings of earlier releases */
	uint8_t has_delivered; /* the last wait has ended with that, and not with the timeout */
	uint8_t snapshot_is_pending;
	uint8_t is_refresh;          /* the last query only repeats one whose answers had become old */
	uint8_t changed_since_query; /* a sync has ended, so the answers may be from before it */
	uint8_t changed_node;        /* the last */
	uint8_t reserved[6];
};

struct real_node {
	struct vq_ring_id ring;   /* as its monitor has it; seq 0: none yet */
	uint64_t operational_seq; /* of its ring, by its packets; 0: it gathers or recovers */
	uint32_t recorded_round;  /* with anchored inputs: the last that it has answered */
	uint8_t is_up;            /* it has accepted its corosync.conf, and serves clients */
	uint8_t in_sync;
	uint8_t quorate;
	uint8_t is_held;                 /* a device holds its sync */
	uint8_t is_exiting;              /* in a clean stop it has disconnected its clients, and counts as down */
	enum armed_crash crash_is_armed; /* its next exit is the crash that a step has ordered */
	uint8_t is_queried;              /* and has not answered */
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
	const struct real_node *real = real_node(world, node);

	if (!real->is_up || !real->ring.seq ||
	    (cluster_of(world)->has_packets && real->operational_seq != real->ring.seq))
		return false;
	for (uint32_t other = 0; other < world->node_count; other++) {
		bool is_member = set_has(ring_set(world, node), other);

		if (is_member != nodes_reach(world, node, other) ||
		    (is_member && real_node(world, other)->is_up &&
		     real_node(world, other)->ring.seq != real->ring.seq))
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

/*
 * After some cuts the rings are unpredictable, or never stop changing. The cluster then counts as settled after a timeout.
 * Changes that overlap can cost the nodes three consensus timeouts before they meet again.
 */
static bool has_timed_out(const struct world *world)
{
	const uint64_t rounds =
		cluster_of(world)->changes > 1 && has_clean_partitions(world) && !all_have_expected_rings(world) ? 4
														 : 2;

	return state_of(world)->now_ns >=
	       cluster_of(world)->change_ns + rounds * longest_change_ms(world) * SCENARIO_MS + SETTLE_MARGIN_NS +
		       2 * real_clients_slowest_ns(world) + 4 * real_devices_slowest_ns(world);
}

/* When the clients and programs have had time to react to the last activity. */
static uint64_t reacted_ns(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const bool is_opaque = scenario->program_count || scenario->pacemaker || cluster_of(world)->lacks_packets;
	const uint64_t reaction_ns = scenario_is_served(scenario) ? DEVICE_REACTION_NS
				     : is_opaque                  ? PROGRAM_REACTION_NS
								  : DAEMON_REACTION_NS;

	return cluster_of(world)->activity_ns + longest_with_drift(scenario, real_clients_slowest_ns(world)) +
	       reaction_ns;
}

static bool takes_part(const struct world *world, uint32_t node)
{
	return can_answer(world, node) && node_of(world, node)->off_list != DROPPED;
}

/* A monitor that connects during a sync takes its snapshot for the end of it. */
static bool ring_is_in_sync(const struct world *world, uint32_t node)
{
	for (uint32_t member = 0; member < world->node_count; member++)
		if (set_has(ring_set(world, node), member) && real_node(world, member)->in_sync)
			return true;
	return false;
}

/* Is all done but for messages that may be under way? A monitor joins its group some time after the first sync. */
static bool awaits_only_delivery(const struct world *world)
{
	const uint64_t now_ns = state_of(world)->now_ns;

	for (uint32_t node = 0; node < world->node_count; node++)
		if (takes_part(world, node) && !set_has(group_set(world, node), node) &&
		    !ring_is_in_sync(world, node))
			return false;
	return now_ns >= reacted_ns(world) && all_have_expected_rings(world) &&
	       (real_devices_have_settled(world) ||
		now_ns >= cluster_of(world)->activity_ns + real_devices_slowest_ns(world));
}

static void schedule_check(struct world *world, enum real_event check, uint64_t time_ns)
{
	if (cluster_of(world)->is_queued[check])
		return;
	world_reserve(world, 1, 0);
	cluster_of(world)->is_queued[check] = 1;
	participant_event(world, &real_daemons, time_ns, check == RECHECK_SETTLED,
			  (struct event){.detail = (uint16_t)check});
}

bool real_daemons_are_busy(const struct world *world)
{
	return layout_of(world) && cluster_of(world)->phase < QUERYING;
}

static void withdraw_request(struct world *world)
{
	if (cluster_of(world)->phase == DELIVERING)
		real_command_send(world, 0, CLIENT_MONITOR, &(struct real_command){.kind = REAL_CMD_AWAIT_DELIVERY});
}

void real_daemons_unsettle(struct world *world)
{
	struct real_cluster *cluster = cluster_of(world);

	cluster->activity_ns = state_of(world)->now_ns;
	if (cluster->phase >= QUERYING && cluster->has_delivered)
		cluster->change_ns = cluster->activity_ns;
	if (cluster->phase >= QUERYING && has_timed_out(world))
		return;
	withdraw_request(world);
	cluster->phase = UNSETTLED;
	cluster->is_refresh = 0;
	schedule_check(world, CHECK_SETTLED, reacted_ns(world));
}

/* Restarts the timeout, too. */
static void note_change(struct world *world, bool may_lose_token)
{
	cluster_of(world)->change_ns = state_of(world)->now_ns;
	cluster_of(world)->unrotated |= may_lose_token ? UINT64_MAX : 0;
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

/* Waiting until it has missed its calls would cost CPU minutes. */
static void end_runaway(struct world *world, uint32_t node)
{
	if (can_answer(world, node))
		daemon_ended(world, node, "it hangs in an endless loop");
}

static void end_wait(struct world *world, enum srp_event how)
{
	struct real_cluster *cluster = cluster_of(world);
	const bool is_restless =
		cluster->phase == DELIVERING && !playback_is_on(world) &&
		state_of(world)->now_ns >= cluster->delivering_ns + longest_change_ms(world) * SCENARIO_MS;

	cluster->changes = 0;
	cluster->has_delivered = how == SRP_DELIVERED;
	if (cluster->has_delivered)
		cluster->unrotated = 0;
	else
		withdraw_request(world);
	observe(world, &(struct observation){.kind = OBSERVE_TOTEM,
					     .node = NONE,
					     .client = NONE,
					     .number = how,
					     .context = how == SRP_TIMEOUT && is_restless});
	send_final_queries(world);
}

/* A sync that a device has released resumes only with the token. */
static void await_delivery(struct world *world)
{
	struct real_cluster *cluster = cluster_of(world);
	struct real_command command = {.kind = REAL_CMD_AWAIT_DELIVERY};

	for (uint32_t node = 0; node < world->node_count && cluster->has_packets; node++)
		if (takes_part(world, node)) {
			command.delivery.nodes |= UINT64_C(1) << node;
			command.delivery.needs_rotation |=
				real_node(world, node)->in_sync || cluster->unrotated >> node & 1;
		}
	if (!command.delivery.nodes) {
		end_wait(world, SRP_DELIVERED);
		return;
	}
	cluster->phase = DELIVERING;
	cluster->delivering_ns = state_of(world)->now_ns;
	real_command_send(world, 0, CLIENT_MONITOR, &command);
	schedule_check(world, RECHECK_SETTLED, state_of(world)->now_ns + RECHECK_NS);
}

static void check_settled(struct world *world, enum real_event check)
{
	const uint64_t now_ns = state_of(world)->now_ns;

	cluster_of(world)->is_queued[check] = 0;
	if (cluster_of(world)->phase >= QUERYING)
		return;
	if (cluster_of(world)->phase == UNSETTLED && awaits_only_delivery(world))
		await_delivery(world);
	else if (has_timed_out(world))
		end_wait(world, SRP_TIMEOUT);
	else if (now_ns < reacted_ns(world))
		schedule_check(world, CHECK_SETTLED, reacted_ns(world));
	else
		schedule_check(world, RECHECK_SETTLED, now_ns + RECHECK_NS);
}

static bool is_stale(const struct world *world, struct event event)
{
	return (uint8_t)event.detail == QUERY_TIMEOUT &&
	       (cluster_of(world)->phase != QUERYING || event.a != cluster_of(world)->round);
}

static void daemons_event(struct world *world, struct event event)
{
	if ((uint8_t)event.detail <= RECHECK_SETTLED)
		check_settled(world, (enum real_event)(uint8_t)event.detail);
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
	cluster_of(world)->lacks_packets = !cluster_of(world)->has_packets;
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
					     .context = node_of(world, node)->running_config,
					     .text = has_wrong_prefix(error) ? WRONG_PREFIX_TEXT : error,
					     .config = daemon_config(world, node)});
	note_change(world, false);
}

void real_daemon_expect_kill(struct world *world, uint32_t node)
{
	real_node(world, node)->crash_is_armed = ARMED_BY_REQUEST;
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

/* An older message of a daemon can overwrite the vote that its device has cast. The next poll restores it. */
static void await_device_polls(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count && !has_timed_out(world); node++) {
		if (!can_answer(world, node) ||
		    !real_device_vote_differs(world, node, &last_info(world, node, node)->info) ||
		    state_of(world)->now_ns >= reacted_ns(world) + device_times(world, node).cast_ns)
			continue;
		cluster_of(world)->phase = UNSETTLED;
		schedule_check(world, CHECK_SETTLED, reacted_ns(world) + device_times(world, node).cast_ns);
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
	await_device_polls(world);
}

static void count_storm(struct world *world, const struct real_message *message)
{
	if (all_have_expected_rings(world) || !has_clean_partitions(world))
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

static void handle_totem(struct world *world, uint32_t node, const struct real_message *message)
{
	const enum srp_event event = (enum srp_event)(message->kind - REAL_MSG_GATHER + SRP_GATHER);
	uint64_t members[(REAL_NODES_MAX + 63) / 64];

	cluster_of(world)->has_packets = 1;
	observe_members(world,
			(struct observation){.kind = OBSERVE_TOTEM,
					     .node = node,
					     .number = event,
					     .context = message->value,
					     .ring = message->ring,
					     .text = event == SRP_GATHER && *message->text ? message->text : NULL},
			members, message);
	if (event > SRP_OPERATIONAL)
		return;
	real_node(world, node)->operational_seq = event == SRP_OPERATIONAL ? message->ring.seq : 0;
	cluster_of(world)->unrotated &= ~((uint64_t)(event == SRP_OPERATIONAL) << node);
	real_daemons_unsettle(world);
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
		observe_node(world, OBSERVE_PACKET_FAULT, node, message->value, NULL);
		break;
	case REAL_MSG_ADDRESSES:
		observe_node(world, OBSERVE_REACH, node, message->value, NULL);
		break;
	case REAL_MSG_GATHER:
	case REAL_MSG_RECOVERY:
	case REAL_MSG_OPERATIONAL:
	case REAL_MSG_LEAVE:
	case REAL_MSG_TOKEN_START:
		handle_totem(world, node, message);
		break;
	case REAL_MSG_DELIVERED: /* in an anchored replay it may come before the request */
		if (cluster_of(world)->phase < QUERYING)
			end_wait(world, SRP_DELIVERED);
		break;
	case REAL_MSG_UNDECODED:
		cluster_of(world)->has_packets = 0;
		cluster_of(world)->lacks_packets = 1;
		observe_node(world, OBSERVE_TOTEM, NONE, SRP_UNDECODED, NULL);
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
	case REAL_MSG_RUNAWAY:
		end_runaway(world, node);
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
	struct real_cluster *cluster = cluster_of(world);

	if (event == NODE_DIES || event == NODE_LOSES_POWER) {
		*real_node(world, node) =
			(struct real_node){.is_exiting = event == NODE_DIES && real_node(world, node)->is_exiting};
		memset(group_set(world, node), 0, set_bytes(world));
	}
	/* A restart that is quicker than knet's pings is one change. */
	cluster->changes +=
		event != NODE_BOOTS || cluster->changes != 1 || node != cluster->changed_node ||
		state_of(world)->now_ns >= cluster->change_ns + daemon_times(world, node).token_ms / 4 * SCENARIO_MS;
	cluster->changed_node = (uint8_t)node;
	note_change(world, true);
}

static void daemons_step(struct world *world, const struct step *step)
{
	if (step->verb != VERB_NONE)
		cluster_of(world)->recorded_round = 0;
	if (step->is_in_group && state_of(world)->script.behind) /* frequent polls would stall a rolling restart */
		return;
	if (step->verb != VERB_NONE && step->verb != VERB_WAIT)
		note_change(world, false);
}

static void daemons_network(struct world *world, const struct step *)
{
	cluster_of(world)->changes += 2; /* the paths of several nodes */
	note_change(world, true);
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
		real_daemon_expect_kill(world, node);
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
	struct real_cluster *cluster = cluster_of(world);
	const bool is_old = state_of(world)->now_ns > cluster->query_ns + FRESH_NS;

	/* Once only: rings may never stop changing. */
	if (world_at_rest(world) && (is_old || (cluster->changed_since_query && !cluster->is_refresh))) {
		cluster->is_refresh = 1;
		if (cluster->has_delivered && !playback_is_on(world)) {
			cluster->change_ns = state_of(world)->now_ns;
			await_delivery(world);
		} else {
			send_final_queries(world);
		}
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
		const struct expectation *expect = step->deferred ? step->deferred : &step->expect;

		if ((step->always_after && step->always_after->info_count) ||
		    (expect->always && expect->always->info_count) || sometimes_has_info(step->sometimes) ||
		    (expect->within_at.line && expect->info_count))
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
			1u << PLACE_REAL_ADMIN | 1u << PLACE_REAL_WORKLOAD | 1u << PLACE_TAPPED_CONNECTIONS |
			1u << PLACE_PLAYBACK | 1u << PLACE_REQUEST_SENDER,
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
	.refresh = take_snapshot,
	.poll = real_poll,
};
