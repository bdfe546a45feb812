/*
 * Quorum devices in a real cluster: a real corosync-qdevice on each node and a real corosync-qnetd on an extra machine. This
 * file decides when they start and stop, as systemd would, and when they have settled. sim/programs/corosync/devices.c runs
 * the processes.
 */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/real/real_daemons.h"

struct node_device {
	struct device_starts starts;
	uint64_t
		unsettled_until_ns; /* a timer of the device or its server may expire until then, without any message */
	uint32_t generation;        /* of the start event that is not stale */
	uint8_t is_active;          /* no step has stopped it, and systemd has not given up on it */
	uint8_t is_connected;
	uint8_t vote; /* enum qnetd_answer: what it casts */
	uint8_t paused;
	uint8_t is_disabled; /* it does not start with its node */
	uint8_t reserved[7];
};

struct real_devices_state {
	uint8_t has_started; /* the server starts with the first step */
	uint8_t server_is_up;
	uint8_t server_is_paused;
	uint8_t reserved[5];
	struct node_device nodes[];
};

static bool has_devices(const struct world *world)
{
	return participant_own(world, &real_devices) != NULL;
}

static struct real_devices_state *devices_of(const struct world *world)
{
	const size_t *offset = participant_own(world, &real_devices);

	return (struct real_devices_state *)(void *)(world->block + *offset);
}

static struct node_device *device_at(const struct world *world, uint32_t node)
{
	return &devices_of(world)->nodes[node];
}

static size_t state_bytes(const struct world *world)
{
	return sizeof(struct real_devices_state) + world->node_count * sizeof(struct node_device);
}

static size_t devices_join(struct world *world, size_t at, void **own)
{
	size_t *offset;

	if (!scenario_is_served(world->scenario))
		return at;
	*own = offset = allocate(1, sizeof *offset);
	*offset = at;
	return (at + state_bytes(world) + 63) & ~(size_t)63;
}

static void devices_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, devices_of(world), state_bytes(world));
	XXH3_128bits_update(hash, server_links_of(world), world->node_count * sizeof(struct server_links));
}

/* ---- the server ---- */

static void send_server_event(struct world *world, enum node_news event)
{
	world_put(world, &(struct outgoing){.kind = OUT_NODE,
					    .node = world->node_count,
					    .program = NONE,
					    .connection = NONE,
					    .node_event = (uint32_t)event});
}

static void start_server(struct world *world)
{
	if (devices_of(world)->server_is_up)
		return;
	devices_of(world)->server_is_up = 1;
	devices_of(world)->server_is_paused = 0;
	send_server_event(world, NODE_BOOTS);
	observe_device(world, NONE, SERVER_STARTS, NULL);
}

static void stop_server(struct world *world, enum node_news how)
{
	send_server_event(world, how);
	if (!devices_of(world)->server_is_up)
		return;
	devices_of(world)->server_is_up = devices_of(world)->server_is_paused = 0;
	observe_device(world, NONE, SERVER_ENDS, NULL);
}

static void pause_server(struct world *world, bool pause)
{
	if (!devices_of(world)->server_is_up || devices_of(world)->server_is_paused == pause)
		return;
	devices_of(world)->server_is_paused = pause;
	send_server_event(world, pause ? NODE_PAUSES : NODE_RESUMES);
	observe_device(world, NONE, pause ? SERVER_PAUSES : SERVER_RESUMES, NULL);
}

/* server_links.c handles the steps that change the network. */
static void step_on_server(struct world *world, const struct step *step)
{
	if (step->verb == VERB_START)
		start_server(world);
	else if (step->verb == VERB_STOP)
		stop_server(world, NODE_STOPS);
	else if (step->verb == VERB_CRASH)
		stop_server(world, step->process ? NODE_DIES : NODE_LOSES_POWER);
	else if (step->verb == VERB_PAUSE || step->verb == VERB_RESUME)
		pause_server(world, step->verb == VERB_PAUSE);
}

/* ---- devices ---- */

static void send_command(struct world *world, uint32_t node, enum real_command_kind kind)
{
	real_command_send(world, node, CLIENT_MONITOR, &(struct real_command){.kind = kind});
}

static void schedule_start(struct world *world, uint32_t node, uint64_t delay_ns)
{
	world_reserve(world, 1, 0);
	participant_event(world, &real_devices, state_of(world)->now_ns + delay_ns, false,
			  (struct event){.a = node, .b = ++device_at(world, node)->generation});
}

static void activate_device(struct world *world, uint32_t node, uint64_t delay_ns)
{
	device_at(world, node)->is_active = 1;
	device_starts_reset(&device_at(world, node)->starts, state_of(world)->now_ns + delay_ns);
	schedule_start(world, node, delay_ns);
}

static bool is_stale(const struct world *world, struct event event)
{
	return event.b != device_at(world, event.a)->generation || !node_of(world, event.a)->up;
}

static void devices_event(struct world *world, struct event event)
{
	if (is_stale(world, event))
		return;
	send_command(world, event.a, REAL_CMD_DEVICE_START);
	observe_device(world, event.a, DEVICE_STARTS, NULL);
}

static void forget_process(struct world *world, uint32_t node)
{
	device_at(world, node)->is_connected = 0;
	device_at(world, node)->paused = 0;
	device_at(world, node)->vote = QNETD_NONE;
}

/* Its last vote counts until votequorum's timeout for the next one expires. */
static void stop_device(struct world *world, uint32_t node, enum real_command_kind how)
{
	device_at(world, node)->generation++;
	device_at(world, node)->is_active = 0;
	device_at(world, node)->unsettled_until_ns = state_of(world)->now_ns + 3 * device_times(world, node).cast_ns;
	forget_process(world, node);
	send_command(world, node, how);
}

/* While it is paused its vote expires and the server drops it. It notices that when it resumes. */
static void pause_device(struct world *world, uint32_t node, bool pause)
{
	struct device_times times = device_times(world, node);

	device_at(world, node)->paused = pause;
	device_at(world, node)->unsettled_until_ns =
		state_of(world)->now_ns + 2 * times.heartbeat_ns + (pause ? 0 : times.sleep_most_ns);
	send_command(world, node, pause ? REAL_CMD_DEVICE_PAUSE : REAL_CMD_DEVICE_RESUME);
}

static void set_heuristics(struct world *world, const struct step *step, uint32_t node)
{
	const struct real_command command = {
		.kind = REAL_CMD_DEVICE_HEURISTICS,
		.heuristics = {index_list_has(&step->fails, node), step_takes_ns(step, node)},
	};
	bool is_periodic = device_heuristics_mode(world, node) == HEURISTICS_ON;

	device_at(world, node)->unsettled_until_ns =
		state_of(world)->now_ns + (is_periodic ? 2 * device_times(world, node).interval_ns : 0);
	real_command_send(world, node, CLIENT_MONITOR, &command);
}

static void step_on_device(struct world *world, const struct step *step, uint32_t node)
{
	if (step->disables || step->verb == VERB_QDEVICE_START)
		device_at(world, node)->is_disabled = step->disables;
	if (step->verb == VERB_QDEVICE_START && !device_at(world, node)->is_active)
		activate_device(world, node, 0);
	else if (step->verb == VERB_QDEVICE_STOP)
		stop_device(world, node, REAL_CMD_DEVICE_STOP);
	else if (step->verb == VERB_QDEVICE_KILL)
		stop_device(world, node, REAL_CMD_DEVICE_KILL);
	else if (step->verb == VERB_QDEVICE_PAUSE || step->verb == VERB_QDEVICE_RESUME)
		pause_device(world, node, step->verb == VERB_QDEVICE_PAUSE);
	else if (step->verb == VERB_HEURISTICS)
		set_heuristics(world, step, node);
}

static void devices_step(struct world *world, const struct step *step)
{
	if (!devices_of(world)->has_started)
		start_server(world);
	devices_of(world)->has_started = 1;
	if (step->server)
		step_on_server(world, step);
	if (step->verb >= VERB_QDEVICE_START && step->verb <= VERB_HEURISTICS)
		for (uint32_t i = 0; i < step->nodes.count; i++)
			step_on_device(world, step, step->nodes.index[i]);
}

/* Another partition gets the vote of a silent device only when the server has dropped it. */
static void await_drop(struct world *world, uint32_t node)
{
	for (uint32_t other = 0; device_at(world, node)->vote == QNETD_ACK && other < world->node_count; other++)
		if (device_at(world, other)->is_connected && device_at(world, other)->vote == QNETD_NACK)
			device_at(world, node)->unsettled_until_ns =
				state_of(world)->now_ns + 2 * device_times(world, node).heartbeat_ns;
}

static void devices_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event == NODE_PAUSES || event == NODE_LOSES_POWER)
		await_drop(world, node);
	if (event == NODE_BOOTS || event == NODE_DIES || event == NODE_LOSES_POWER)
		forget_process(world, node);
	if (event == NODE_BOOTS && !device_at(world, node)->is_disabled && device_is_configured(world, node))
		activate_device(world, node, DEVICE_BOOT_NS);
	else if (event == NODE_BOOTS)
		device_at(world, node)->is_active = 0;
}

/* ---- messages ---- */

/* systemd restarts a device that exits by itself, until it reaches the start limit. */
static void handle_exit(struct world *world, uint32_t node, const char *error)
{
	struct node_device *device = device_at(world, node);

	forget_process(world, node);
	observe_device(world, node, DEVICE_ENDS, *error ? error : NULL);
	if (!device->is_active || !node_of(world, node)->up || node_of(world, node)->leaving)
		return;
	if (device_starts_try_restart(&device->starts, state_of(world)->now_ns + DEVICE_RESTART_NS)) {
		schedule_start(world, node, DEVICE_RESTART_NS);
		return;
	}
	device->is_active = 0;
	remark_device_ends(world, node, error);
}

static void set_vote(struct world *world, uint32_t node, enum qnetd_answer vote)
{
	if (device_at(world, node)->vote == vote)
		return;
	device_at(world, node)->vote = (uint8_t)vote;
	if (vote != QNETD_NONE)
		observe_device(world, node, vote == QNETD_ACK ? DEVICE_CASTS_VOTE : DEVICE_CASTS_NO_VOTE, NULL);
}

static void set_connected(struct world *world, uint32_t node, bool is_connected)
{
	if (device_at(world, node)->is_connected == is_connected)
		return;
	device_at(world, node)->is_connected = is_connected;
	observe_device(world, node, is_connected ? DEVICE_FINDS_SERVER : DEVICE_LOSES_SERVER, NULL);
}

void real_device_receive(struct world *world, uint32_t node, const struct real_message *message)
{
	const enum real_message_kind kind = message->kind;

	if (!has_devices(world))
		return;
	if (kind == REAL_MSG_DEVICE_CONNECTED || kind == REAL_MSG_DEVICE_DISCONNECTED)
		set_connected(world, node, kind == REAL_MSG_DEVICE_CONNECTED);
	else if (kind == REAL_MSG_DEVICE_GOT_ACK || kind == REAL_MSG_DEVICE_GOT_NACK)
		observe_deed(world,
			     (struct observation){.node = node,
						  .number = kind == REAL_MSG_DEVICE_GOT_ACK ? DEVICE_GETS_VOTE
											    : DEVICE_GETS_NO_VOTE,
						  .ring = message->ring},
			     NULL);
	else if (kind == REAL_MSG_DEVICE_CASTS_ACK || kind == REAL_MSG_DEVICE_CASTS_NACK)
		set_vote(world, node, kind == REAL_MSG_DEVICE_CASTS_ACK ? QNETD_ACK : QNETD_NACK);
	else if (kind == REAL_MSG_DEVICE_CASTS_NOTHING)
		set_vote(world, node, QNETD_NONE);
	else if (kind == REAL_MSG_DEVICE_EXITED)
		handle_exit(world, node, message->text);
	else
		return;
	real_daemons_unsettle(world);
}

/* ---- settling ---- */

/* A running device has settled if it is connected exactly when its server is reachable, and has a vote to cast. */
static bool device_has_settled(const struct world *world, uint32_t node)
{
	const struct node_device *device = device_at(world, node);
	bool is_reachable = devices_of(world)->server_is_up && !devices_of(world)->server_is_paused &&
			    server_link_now(world, node, TO_SERVER).is_open &&
			    server_link_now(world, node, FROM_SERVER).is_open;

	if (state_of(world)->now_ns < device->unsettled_until_ns)
		return false;
	if (!node_of(world, node)->up || node_of(world, node)->paused || !device->is_active || device->paused)
		return true;
	return device->is_connected == is_reachable && device->vote != QNETD_NONE &&
	       !real_daemon_is_in_sync(world, node);
}

bool real_devices_have_settled(const struct world *world)
{
	for (uint32_t node = 0; has_devices(world) && node < world->node_count; node++)
		if (!device_has_settled(world, node))
			return false;
	return true;
}

bool real_device_vote_differs(const struct world *world, uint32_t node, const struct vq_info *info)
{
	const struct node_device *device = has_devices(world) ? device_at(world, node) : NULL;

	return device && !device->paused && device->vote != QNETD_NONE &&
	       (device->vote == QNETD_ACK) != ((info->flags & VQ_INFO_QDEVICE_CAST_VOTE) != 0);
}

uint64_t real_devices_slowest_ns(const struct world *world)
{
	uint64_t slowest_ns = 0;

	for (uint32_t node = 0; has_devices(world) && node < world->node_count; node++) {
		struct device_times times = device_times(world, node);
		uint64_t ns = 2 * times.heartbeat_ns + times.sleep_most_ns;

		if (device_heuristics_mode(world, node) == HEURISTICS_ON && times.interval_ns > ns)
			ns = times.interval_ns;
		if (ns > slowest_ns)
			slowest_ns = ns;
	}
	return slowest_ns;
}

static bool devices_own(const struct world *world, uint32_t client)
{
	return world->scenario->clients[client].qdevice;
}

const struct participant real_devices = {
	.place = PLACE_REAL_DEVICES,
	.join = devices_join,
	.free = free,
	.hash = devices_hash,
	.hear = devices_on_node_event,
	.step = devices_step,
	.event = devices_event,
	.is_stale = is_stale,
	.owns = devices_own,
};
