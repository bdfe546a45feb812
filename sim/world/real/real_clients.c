/*
 * The scenario's clients in a real cluster. Each is a process (sim/programs/monitor/daemon_client.c): steps become commands
 * to it, and its messages become observations.
 */
#include <string.h>

#include "sim/world/real/real_daemons.h"

/* Before libqb closes a connection, it waits some 10 ms at a time for the daemon's process to be gone. */
#define DISCONNECT_NS (50 * SCENARIO_MS)

void real_command_send(struct world *world, uint32_t node, uint32_t client, const struct real_command *command)
{
	world_put(world, &(struct outgoing){.kind = OUT_COMMAND,
					    .node = node,
					    .client = client,
					    .connection = NONE,
					    .data = command,
					    .size = sizeof *command});
}

/* Its next step starts a new process. */
static void end_client(struct world *world, uint32_t client, uint32_t status)
{
	client_of(world, client)->phase = CLIENT_FRESH;
	client_of(world, client)->dispatch_step = 0;
	observe(world, &(struct observation){.kind = OBSERVE_CLIENT_DIED,
					     .node = world->scenario->clients[client].node,
					     .client = client,
					     .verb = VERB_KILL,
					     .number = status});
}

void real_client_step(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];
	uint32_t node = world->scenario->clients[step->client].node;
	struct real_command command = {
		.kind = step->verb == VERB_KILL ? REAL_CMD_KILL : REAL_CMD_CALL,
		.call = {index, step->verb, step->dispatch_type, node_of(world, node)->up, .request = step->request},
	};

	if (step->verb == VERB_CONTEXT_SET) {
		command.call.request.context = step->context;
	} else if (step->verb == VERB_QDEVICE_POLL && !step->ring_given) {
		command.call.request.ring = real_daemon_ring(world, node);
		command.call.request.ring.seq -= step->ring_stale;
	} else if (step->verb == VERB_SET_EXTRA_INFO && step->extra.size) {
		command.call.extra_size =
			step->extra.size < sizeof command.call.extra ? step->extra.size : sizeof command.call.extra;
		memcpy(command.call.extra, step->extra.bytes, command.call.extra_size);
	} else if (step->verb == VERB_DISPATCH) {
		client_of(world, step->client)->dispatch_step = 1 + index;
	} else if (step->verb == VERB_KILL) {
		end_client(world, step->client, 0);
	}
	real_command_send(world, node, step->client, &command);
}

bool real_clients_have_device(const struct world *world)
{
	for (uint32_t i = 0; i < world->client_count; i++)
		if (client_of(world, i)->registered_step)
			return true;
	return false;
}

uint64_t real_clients_slowest_ns(const struct world *world)
{
	uint64_t slowest_ns = 0;

	for (uint32_t i = 0; i < world->client_count; i++) {
		const struct scenario_client *client = &world->scenario->clients[i];
		const struct node_state *state = node_of(world, client->node);
		const uint64_t dispatch_ns = client_of(world, i)->dispatch_step ? DISCONNECT_NS : 0;
		const uint64_t reaction_ns = state->up ? client->slow_ns : dispatch_ns;

		if (client_of(world, i)->boots == state->boots && reaction_ns > slowest_ns)
			slowest_ns = reaction_ns;
	}
	return slowest_ns;
}

/* ---- messages; `observation` arrives with the members that all kinds have ---- */

static void observe_call(struct world *world, struct observation observation, const struct real_message *message)
{
	static const struct vq_request own_info = {.op = VQ_OP_GETINFO};
	const struct step *step = &world->scenario->steps[message->step];

	observation.kind = OBSERVE_CALL;
	if (message->origin == CALL_BY_STEP && message->verb == step->verb && message->verb >= VERB_GETINFO)
		observation.request = &step->request;
	else if (message->verb == VERB_GETINFO)
		observation.request = &own_info;
	if (message->origin == CALL_BY_STEP && message->verb == VERB_CONTEXT_SET)
		observation.context = step->context;
	observe(world, &observation);
}

static void observe_reply(struct world *world, struct observation observation, const struct real_message *message)
{
	const struct vq_reply reply = {.error = message->error, .info = message->info};
	struct client_state *client = client_of(world, observation.client);

	observation.kind = OBSERVE_REPLY;
	observation.number = (uint64_t)message->error;
	observation.context = message->context;
	observation.count = message->dispatched;
	observation.reply = message->verb == VERB_GETINFO || message->verb == VERB_GETQUORATE ? &reply : NULL;
	if (message->verb == VERB_GET_EXTRA_INFO) {
		observation.data = message->extra;
		observation.size = message->count;
	}
	if (message->verb == VERB_DISPATCH && client->dispatch_step == 1 + message->step)
		client->dispatch_step = 0;
	if (message->verb == VERB_QDEVICE_REGISTER && message->error == VQ_OK)
		client->registered_step = 1 + message->step;
	if (message->verb == VERB_QDEVICE_UNREGISTER && message->error == VQ_OK)
		client->registered_step = 0;
	if (message->verb == VERB_INITIALIZE && message->error == VQ_OK) {
		client->boots = node_of(world, observation.node)->boots;
		client->phase = CLIENT_OPEN;
	}
	if (message->verb == VERB_FINALIZE && message->error == VQ_OK)
		client->phase = CLIENT_FINALIZED;
	if (message->error == VQ_ERR_LIBRARY) {
		if (client->phase == CLIENT_OPEN)
			client->phase = CLIENT_GONE;
		real_daemon_disconnected(world, observation.node);
	}
	observe(world, &observation);
	real_daemons_unsettle(world);
}

/* A real client's queue is invisible, so a notification counts as queued when it is delivered. */
static void observe_notification(struct world *world, struct observation observation,
				 const struct vq_notification *notification)
{
	real_daemons_unsettle(world);
	observation.notification = notification;
	observation.kind = OBSERVE_QUEUED;
	observe(world, &observation);
	observation.kind = OBSERVE_CALLBACK;
	observe(world, &observation);
}

static void observe_callback(struct world *world, struct observation observation, enum vq_notification_kind kind,
			     const struct real_message *message)
{
	const struct vq_notification notification = {
		.context = message->context,
		.ring = message->ring,
		.kind = kind,
		.quorate = message->quorate,
		.expected_votes = message->expected_votes,
		.count = message->count <= world->node_count ? message->count : world->node_count + 1,
		.entries = kind == VQ_EXPECTED_VOTES ? NULL : message->entries,
	};

	observe_notification(world, observation, &notification);
}

/* Packed as vq_notification_extra_info() reads it. */
static void observe_extra_info(struct world *world, struct observation observation,
			       const struct real_message *message)
{
	struct vq_entry entries[1 + VQ_EXTRA_INFO_MAX / sizeof(struct vq_entry)] = {
		{message->nodeid, message->count}};
	const struct vq_notification notification = {
		.context = message->context,
		.kind = VQ_EXTRA_INFO,
		.count = (uint32_t)(1 + (message->count + sizeof *entries - 1) / sizeof *entries),
		.entries = entries,
	};

	memcpy(entries + 1, message->extra, message->count);
	observe_notification(world, observation, &notification);
}

void real_client_receive(struct world *world, uint32_t node, uint32_t client, const struct real_message *message)
{
	struct observation observation = {
		.node = node,
		.client = client,
		.verb = message->verb,
		.automatic = message->origin == CALL_AUTOMATIC,
		.inside = message->origin == CALL_IN_CALLBACK,
	};

	if (message->step >= world->scenario->step_count)
		return;
	if (message->kind == REAL_MSG_NODELIST || message->kind == REAL_MSG_LIBQUORUM_NODELIST)
		observe_callback(world, observation, VQ_NODELIST, message);
	else if (message->kind == REAL_MSG_QUORUM || message->kind == REAL_MSG_LIBQUORUM_QUORUM)
		observe_callback(world, observation, VQ_QUORUM, message);
	else if (message->kind == REAL_MSG_EXPECTED_VOTES)
		observe_callback(world, observation, VQ_EXPECTED_VOTES, message);
	else if (message->kind == REAL_MSG_EXTRA_INFO)
		observe_extra_info(world, observation, message);
	else if (message->kind == REAL_MSG_CALL)
		observe_call(world, observation, message);
	else if (message->kind == REAL_MSG_REPLY)
		observe_reply(world, observation, message);
	else if (message->kind == REAL_MSG_EXITED)
		end_client(world, client, message->value);
}
