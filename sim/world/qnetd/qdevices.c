/* Quorum devices as participants of a run: their room in the block, what they are told, whether they rest. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/core_ops.h"
#include "sim/world/qnetd/qnetd_rules.h"
#include "sim/world/qnetd/qdevice.h"

#define HEARTBEATS_SEEN 15u /* by then a node has lost a vote that nobody renews, and each device its server */

/* NULL: the scenario has none. */
static struct qdevices *find_qdevices(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	struct qdevices *found = NULL;

	for (uint32_t i = 0; i < scenario->client_count; i++) {
		if (!scenario->clients[i].qdevice)
			continue;
		if (!found)
			found = allocate(1, sizeof *found + world->node_count * sizeof *found->clients);
		found->clients[scenario->clients[i].node] = i;
	}
	return found;
}

static size_t qdevices_join(struct world *world, size_t at, void **own)
{
	struct qdevices *devices = world->server_links_at ? find_qdevices(world) : NULL;
	size_t n = world->node_count;

	*own = devices;
	if (!devices)
		return at;
	devices->rules = qnetd_rules_of(world->scenario, scenario_device(world->scenario));
	devices->settings = allocate(n, sizeof *devices->settings);
	devices->poll = allocate(1, sizeof *devices->poll);
	devices->devices_at = at;
	at += n * sizeof(struct device_state);
	devices->members_at = at;
	at += n * member_bytes(world);
	devices->server_at = at;
	at += sizeof(struct server_state) + n * sizeof(struct server_client);
	devices->qnetd_at = at;
	return (at + qnetd_size(world->node_count) + 63) & ~(size_t)63;
}

static void free_qdevices(void *own)
{
	struct qdevices *devices = own;

	free(devices->settings);
	free(devices->poll);
	free(devices);
}

static void begin_qdevices(struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t timer = 0; timer < DEVICE_TIMER_COUNT; timer++)
			device_of(world, node)->due_ns[timer] = NEVER_NS;
	qnetd_init(qnetd_of(world), &devices(world)->rules, world->node_count);
	server_of(world)->up = 1;
	paths_go_on(world);
}

/* ---- do they rest? ---- */

/* Who is not connected will be, and who is will find out when nobody is there. */
static bool rests_beside_server(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);
	const struct server_state *server = server_of(world);
	bool answers = server->up && !server->paused && path_is_whole(world, node);

	if (device->way < WAY_OPEN) /* when its attempt fails it casts for the first time */
		return !answers && (device->holds != QNETD_NONE || !device_gives_up_vote(world, node));
	if (device->way == WAY_IDLE)
		return device_goes_on_alone(world, node);
	return (answers && server->clients[node].connection == device->connection);
}

/* It tries again and again, and the server refuses it each time. */
static bool is_turned_away(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);
	const struct server_state *server = server_of(world);

	return device->phase == DEVICE_RUNS && device->way < WAY_OPEN && server->up && !server->paused &&
	       path_is_whole(world, node) && !server_takes(world, node);
}

/* Does its node count the vote as it casts it? A message on its way may have undone that, until the next time. */
static bool is_counted(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);
	uint32_t wanted = VQ_INFO_QDEVICE_ALIVE | (device->holds == QNETD_ACK ? VQ_INFO_QDEVICE_CAST_VOTE : 0u);
	struct vq_info info;

	if (device->holds == QNETD_NONE || device->barred || world->core_ops->info(world, node, 0, &info) != VQ_OK)
		return true;
	return (info.flags & (VQ_INFO_QDEVICE_ALIVE | VQ_INFO_QDEVICE_CAST_VOTE)) == wanted;
}

static bool device_rests(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);
	const struct node_state *state = node_of(world, node);
	bool casts = device->holds != QNETD_NONE;

	if (!state->up || state->paused)
		return true;
	if (device->paused)
		return state->timers[VQ_TIMER_DEVICE].due_ns == NEVER_NS && !world->core_ops->holds_sync(world, node);
	if (device_timer_runs(world, node, DEVICE_BEGIN) || world->core_ops->holds_sync(world, node) ||
	    (!casts && state->timers[VQ_TIMER_DEVICE].due_ns != NEVER_NS)) /* the vote runs out */
		return false;
	if (device->phase != DEVICE_RUNS)
		return true;
	if (is_turned_away(world, node))
		return (casts || !device_gives_up_vote(world, node)) && is_counted(world, node);
	if (device_timer_runs(world, node, DEVICE_AWAKE) || device->checks != CHECKS_NOTHING ||
	    (device_settings(world, node)->heuristics == HEURISTICS_ON &&
	     device->found != device_run_heuristics(world, node)))
		return false;
	return !device->knows_ring || (is_counted(world, node) && rests_beside_server(world, node));
}

/* A device gives up a path that is too slow again and again. A node that is cut off in one direction forms ring after
 * ring, and tells of each. */
static bool is_never_done(const struct world *world, uint32_t node)
{
	return node_active(world, node) &&
	       (ring_of(world, node_of(world, node)->ring)->flags & RING_AGAIN || !path_is_in_time(world, node));
}

/* Has all been seen that comes of the step under way? */
static bool goes_on_for_ever(const struct world *world)
{
	const struct script *script = &state_of(world)->script;
	uint64_t since_ns = script->until_ns > script->began_ns && script->until_ns != NEVER_NS ? script->until_ns
												: script->began_ns;

	for (uint32_t node = 0; node < world->node_count; node++)
		if (state_of(world)->now_ns >
			    since_ns + HEARTBEATS_SEEN * device_settings(world, node)->times.heartbeat_ns &&
		    is_never_done(world, node))
			return true;
	return false;
}

static bool qdevices_rest(const struct world *world)
{
	if (!queue_of(world)->count)
		return true;
	for (uint32_t node = 0; node < world->node_count; node++)
		if ((path_moves(world, node) && !is_turned_away(world, node)) || !server_rests(world, node) ||
		    !device_rests(world, node))
			return goes_on_for_ever(world);
	return true;
}

/* ---- what they are told ---- */

static void qdevices_hear(struct world *world, enum node_news news, uint32_t node)
{
	switch (news) {
	case NODE_BOOTS:
		if (!device_of(world, node)->is_disabled && device_is_configured(world, node))
			device_boot(world, node);
		break;
	case NODE_STOPS: /* it needs corosync, and ends before it */
		device_stop(world, node);
		break;
	case NODE_DIES:
	case NODE_LOSES_POWER:
		device_end(world, node, news == NODE_DIES ? DEVICE_DIES : DEVICE_LOSES_POWER);
		break;
	case NODE_RESUMES:
		device_resume(world, node);
		break;
	case NODE_READS_FILE:
		device_reload(world, node);
		break;
	case NODE_LISTS_OTHERS:
		device_new_nodelist(world, node);
		break;
	default: /* of real daemons, which have no simulated device */
		break;
	}
}

static void step_on_server(struct world *world, const struct step *step)
{
	switch (step->verb) {
	case VERB_START:
		server_start(world);
		break;
	case VERB_STOP:
		server_end(world, false);
		break;
	case VERB_CRASH:
		server_end(world, !step->process);
		break;
	case VERB_PAUSE:
	case VERB_RESUME:
		if (server_of(world)->up && (step->freezes || step->verb == VERB_RESUME))
			server_of(world)->no_machine = step->freezes; /* its kernel accepts no connection either */
		server_pause(world, step->verb == VERB_PAUSE);
		break;
	default: /* the network does it */
		break;
	}
}

static void step_on_device(struct world *world, const struct step *step, uint32_t node)
{
	world_reserve_call(world);
	if (step->disables || step->verb == VERB_QDEVICE_START)
		device_of(world, node)->is_disabled = step->disables;
	if (step->verb == VERB_QDEVICE_START)
		device_start(world, node);
	else if (step->verb == VERB_QDEVICE_STOP)
		device_stop(world, node);
	else if (step->verb == VERB_QDEVICE_KILL)
		device_end(world, node, DEVICE_DIES);
	else if (step->verb == VERB_HEURISTICS)
		device_heuristics(world, node, index_list_has(&step->fails, node), step_takes_ns(step, node));
	else
		device_pause(world, node, step->verb == VERB_QDEVICE_PAUSE);
}

static void qdevices_step(struct world *world, const struct step *step)
{
	if (step->server)
		step_on_server(world, step);
	if (step->verb >= VERB_QDEVICE_START && step->verb <= VERB_HEURISTICS)
		for (uint32_t i = 0; i < step->nodes.count; i++)
			step_on_device(world, step, step->nodes.index[i]);
}

static void qdevices_network(struct world *world, const struct step *step)
{
	if (!step || step->server)
		paths_go_on(world);
}

void device_expect(struct world *world, uint64_t time_ns, enum device_event what, uint32_t node, uint32_t number,
		   uint32_t generation)
{
	world_reserve(world, 1, 0);
	participant_event(world, &quorum_devices, time_ns, true, /* rest() looks after what is under way */
			  (struct event){.detail = (uint16_t)what, .a = node, .b = number, .c = generation});
}

static void qdevices_event(struct world *world, struct event event)
{
	switch ((enum device_event)(uint8_t)event.detail) {
	case DEVICE_PARCEL:
		path_arrive(world, event.a, event.b, event.c);
		break;
	case DEVICE_TIMER:
		device_timer_fired(world, event.a, event.b, event.c);
		break;
	case DEVICE_SERVER_DROPS:
		server_drop(world, event.a, event.b);
		break;
	case DEVICE_SERVER_WAITS:
		server_wait_over(world, event.a, event.b);
		break;
	}
}

/* ---- their clients ---- */

static bool qdevices_own(const struct world *world, uint32_t client)
{
	return devices(world)->clients[world->scenario->clients[client].node] == client;
}

static void qdevices_told(struct world *world, uint32_t client, const struct vq_notification *notification)
{
	device_told(world, world->scenario->clients[client].node, notification);
}

static void qdevices_woken(struct world *world, uint32_t client)
{
	device_wake(world, world->scenario->clients[client].node);
}

const struct participant quorum_devices = {
	.place = PLACE_QUORUM_DEVICES,
	.join = qdevices_join,
	.begin = begin_qdevices,
	.free = free_qdevices,
	.rests = qdevices_rest,
	.hash = hash_devices,
	.hear = qdevices_hear,
	.step = qdevices_step,
	.network = qdevices_network,
	.event = qdevices_event,
	.is_stale = device_event_is_stale,
	.owns = qdevices_own,
	.told = qdevices_told,
	.woken = qdevices_woken,
};
