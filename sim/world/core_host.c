/*
 * The way between a node's core and the world: every call into a core, and all that a core does in return.
 * Both are told to observers that see SEES_CORE, so that what stands beside a node can be told exactly the same.
 */
#include <string.h>

#include "sim/world/core_ops.h"
#include "sim/world/participant.h"

/* Declares what every call into a core needs. */
#define ENTER(world, node) struct core_here here = {world, node}

static void show(struct world *world, struct observation *observation)
{
	if (world->sees >= SEES_CORE)
		observe(world, observation);
}

static void tell_of_core(struct world *world, struct observation observation)
{
	show(world, &observation);
}

static void tell_node(struct world *world, enum observation_kind kind, uint32_t node, uint64_t number)
{
	tell_of_core(world, (struct observation){.kind = kind, .node = node, .client = NONE, .number = number});
}

/* ---- what a core may do: struct vq_host ---- */

static bool host_multicast(void *ctx, const void *message, size_t size)
{
	const struct core_here *here = ctx;

	if (node_of(here->world, here->node)->queue_full) {
		tell_of_core(here->world, (struct observation){.kind = OBSERVE_CORE_UNSENT,
							       .node = here->node,
							       .client = NONE,
							       .data = message,
							       .size = size});
		return false;
	}
	ring_send(here->world, here->node, MESSAGE_VOTEQUORUM, message, size);
	return true;
}

static void host_timer_start(void *ctx, enum vq_timer timer, uint32_t delay_ms)
{
	const struct core_here *here = ctx;

	tell_of_core(here->world, (struct observation){.kind = OBSERVE_CORE_TIMER_START,
						       .node = here->node,
						       .client = NONE,
						       .number = timer,
						       .context = delay_ms});
	daemon_timer_start(here->world, here->node, timer, delay_ms);
}

static void host_timer_cancel(void *ctx, enum vq_timer timer)
{
	const struct core_here *here = ctx;

	tell_node(here->world, OBSERVE_CORE_TIMER_CANCEL, here->node, timer);
	daemon_timer_cancel(here->world, here->node, timer);
}

static void host_notify(void *ctx, uint32_t connection, const struct vq_notification *notification)
{
	const struct core_here *here = ctx;
	uint32_t client = application_at(here->world, here->node, connection);

	if (here->world->scenario->clients[client].real)
		participant_of_client(here->world, client)->notify(here->world, client, notification);
	else
		application_notify(here->world, here->node, connection, notification);
}

static void host_answer(void *ctx, uint32_t connection, const struct vq_reply *reply)
{
	const struct core_here *here = ctx;
	uint32_t client = application_at(here->world, here->node, connection);

	tell_of_core(here->world, (struct observation){.kind = OBSERVE_CORE_ANSWER,
						       .node = here->node,
						       .client = client,
						       .number = VQ_OK,
						       .reply = reply});
	if (here->world->scenario->clients[client].real)
		participant_of_client(here->world, client)->answer(here->world, client, reply);
	else
		application_answer(here->world, here->node, connection, reply);
}

static void host_sync_processed(void *ctx)
{
	const struct core_here *here = ctx;

	tell_node(here->world, OBSERVE_CORE_PROCESSED, here->node, 0);
	daemon_synced(here->world, here->node);
}

static void host_primary(void *ctx, bool quorate)
{
	const struct core_here *here = ctx;

	observe_node(here->world, OBSERVE_PRIMARY, here->node, quorate, NULL);
	participants_primary(here->world, here->node, quorate);
}

static bool host_store_barrier(void *ctx, uint32_t expected_votes)
{
	const struct core_here *here = ctx;

	node_of(here->world, here->node)->stored_barrier = expected_votes;
	observe_node(here->world, OBSERVE_STORED, here->node, expected_votes, NULL);
	return true;
}

static void host_notice(void *ctx, enum vq_notice notice)
{
	const struct core_here *here = ctx;

	observe_node(here->world, OBSERVE_NOTICE, here->node, notice, vq_notice_message(notice));
}

static void host_abort(void *ctx, const char *why)
{
	const struct core_here *here = ctx;

	tell_of_core(
		here->world,
		(struct observation){.kind = OBSERVE_CORE_ABORT, .node = here->node, .client = NONE, .text = why});
	daemon_abort(here->world, here->node);
}

const struct vq_host core_host = {
	.multicast = host_multicast,
	.timer_start = host_timer_start,
	.timer_cancel = host_timer_cancel,
	.notify = host_notify,
	.answer = host_answer,
	.sync_processed = host_sync_processed,
	.primary = host_primary,
	.store_barrier = host_store_barrier,
	.notice = host_notice,
	.abort = host_abort,
};

/* ---- what a core is told ---- */

/* Most runs have none. */
static void tell_participants(struct world *world, uint32_t node)
{
	if (world->taking_part)
		participants_core(world, node);
}

const char *core_start(struct world *world, uint32_t node, const struct vq_config *config)
{
	uint32_t stored = node_of(world, node)->stored_barrier;
	ENTER(world, node);

	tell_of_core(world, (struct observation){.kind = OBSERVE_CORE_START,
						 .node = node,
						 .client = NONE,
						 .number = stored,
						 .config = config});
	return world->core_ops->start(&here, config);
}

enum vq_refusal core_refusal_named(const char *text)
{
	for (enum vq_refusal refusal = VQ_ACCEPTED + 1; refusal < VQ_REFUSAL_COUNT; refusal++)
		if (strcmp(vq_refusal_message(refusal), text) == 0)
			return refusal;
	return VQ_ACCEPTED;
}

void core_leave(struct world *world, uint32_t node)
{
	ENTER(world, node);

	tell_node(world, OBSERVE_CORE_LEAVE, node, 0);
	world->core_ops->leave(&here);
}

static void reload(struct world *world, uint32_t node, const struct vq_config *config, bool cancels)
{
	ENTER(world, node);

	tell_of_core(world, (struct observation){
				    .kind = OBSERVE_CORE_RELOAD, .node = node, .client = NONE, .config = config});
	world->core_ops->reload(&here, config, cancels);
	tell_participants(world, node);
}

void core_reload(struct world *world, uint32_t node, const struct vq_config *config)
{
	reload(world, node, config, false);
}

void core_failed_reload(struct world *world, uint32_t node, bool was_parsed)
{
	ENTER(world, node);

	if (world->core_ops->failed_reload) {
		tell_node(world, OBSERVE_CORE_FAILED_RELOAD, node, 0);
		world->core_ops->failed_reload(&here, was_parsed);
	}
	participants_core(world, node);
}

/* The key is set back to 0 before anything is sent, and that change is read as a reload. */
void core_cancel_wait_for_all(struct world *world, uint32_t node, const struct vq_config *config)
{
	ENTER(world, node);

	reload(world, node, config, true);
	tell_node(world, OBSERVE_CORE_CANCEL_WFA, node, 0);
	world->core_ops->cancel_wait_for_all(&here);
}

void core_timer(struct world *world, uint32_t node, enum vq_timer timer)
{
	ENTER(world, node);

	if (world->sees >= SEES_MESSAGES)
		observe_node(world, OBSERVE_TIMER, node, timer, NULL);
	world->core_ops->timer_fired(&here, timer);
	tell_participants(world, node);
}

void core_ring(struct world *world, uint32_t node, struct vq_ring_id id, const uint32_t *ids, uint32_t count)
{
	struct observation observation = {
		.kind = OBSERVE_RING,
		.node = node,
		.client = NONE,
		.ring = id,
		.nodes = ids,
		.count = count,
	};
	ENTER(world, node);

	observe(world, &observation);
	world->core_ops->sync_init(&here, id, ids, count);
}

void core_turn(struct world *world, uint32_t node)
{
	ENTER(world, node);

	tell_node(world, OBSERVE_CORE_TURN, node, 0);
	world->core_ops->sync_process(&here);
}

void core_activate(struct world *world, uint32_t node)
{
	struct observation observation = {
		.kind = OBSERVE_ACTIVATED,
		.node = node,
		.client = NONE,
		.ring = ring_of(world, node_of(world, node)->ring)->id,
	};
	ENTER(world, node);

	observe(world, &observation);
	world->core_ops->sync_activate(&here);
}

bool core_deliver(struct world *world, uint32_t node, const struct message *message)
{
	uint32_t sender = world->scenario->nodes[message->sender].nodeid;
	bool is_known;
	ENTER(world, node);

	if (world->sees >= SEES_MESSAGES) {
		struct observation observation = {
			.kind = OBSERVE_DELIVERED,
			.node = node,
			.client = NONE,
			.number = sender,
			.context = message->number,
			.data = message + 1,
			.size = message->size,
		};

		observe(world, &observation);
	}
	is_known = world->core_ops->deliver(&here, sender, message + 1, message->size);
	tell_participants(world, node);
	return is_known;
}

void core_open(struct world *world, uint32_t node, uint32_t connection)
{
	tell_of_core(world, (struct observation){.kind = OBSERVE_CORE_OPEN,
						 .node = node,
						 .client = application_at(world, node, connection)});
	world->core_ops->open(&(struct core_here){world, node}, connection);
}

void core_close(struct world *world, uint32_t node, uint32_t connection)
{
	tell_of_core(world, (struct observation){.kind = OBSERVE_CORE_CLOSE,
						 .node = node,
						 .client = application_at(world, node, connection)});
	world->core_ops->close(&(struct core_here){world, node}, connection);
}

int core_request(struct world *world, uint32_t node, uint32_t connection, const struct vq_request *request,
		 struct vq_reply *reply)
{
	struct observation observation = {
		.kind = OBSERVE_CORE_REQUEST,
		.node = node,
		.client = application_at(world, node, connection),
		.number = node_of(world, node)->queue_full,
		.request = request,
	};
	int error;
	ENTER(world, node);

	show(world, &observation);
	error = world->core_ops->request(&here, connection, request, reply);
	tell_participants(world, node);
	observation.kind = OBSERVE_CORE_ANSWER;
	observation.number = (uint64_t)error;
	observation.reply = error == VQ_OK ? reply : NULL;
	show(world, &observation);
	return error;
}
