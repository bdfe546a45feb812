/* The operations of the built-in core, whose instances lie in the world's block. */
#include "sim/world/core_ops.h"

#define CALL(here) core_of((here)->world, (here)->node), &(here)->world->host, (here)

static const char *start(struct core_here *here, const struct vq_config *config)
{
	struct world *world = here->world;
	const enum vq_refusal refusal =
		vq_start(core_of(world, here->node), &world->limits, world->scenario->nodes[here->node].nodeid,
			 config, node_of(world, here->node)->stored_barrier, &world->host, here);

	return refusal == VQ_ACCEPTED ? NULL : vq_refusal_message(refusal);
}

static void leave(struct core_here *here)
{
	vq_leave(CALL(here));
}

static void reload(struct core_here *here, const struct vq_config *config, bool)
{
	vq_reload(CALL(here), config);
}

static void cancel_wait_for_all(struct core_here *here)
{
	vq_cancel_wait_for_all(CALL(here));
}

static void timer_fired(struct core_here *here, enum vq_timer timer)
{
	vq_timer_fired(CALL(here), timer);
}

static void sync_init(struct core_here *here, struct vq_ring_id ring, const uint32_t *ids, uint32_t count)
{
	vq_sync_init(CALL(here), ring, ids, count);
}

static void sync_process(struct core_here *here)
{
	vq_sync_process(CALL(here));
}

static void sync_activate(struct core_here *here)
{
	vq_sync_activate(CALL(here));
}

static bool deliver(struct core_here *here, uint32_t sender, const void *message, size_t size)
{
	return vq_deliver(CALL(here), sender, message, size);
}

static void open_connection(struct core_here *here, uint32_t connection)
{
	vq_connection_open(core_of(here->world, here->node), connection);
}

static void close_connection(struct core_here *here, uint32_t connection)
{
	vq_connection_close(core_of(here->world, here->node), connection);
}

static int serve(struct core_here *here, uint32_t connection, const struct vq_request *request,
		 struct vq_reply *reply)
{
	return vq_request(CALL(here), connection, request, reply);
}

static int query(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	return (int)vq_info(core_of(world, node), nodeid, info);
}

static bool holds_sync(const struct world *world, uint32_t node)
{
	return vq_sync_held(core_of(world, node));
}

const struct core_ops builtin_core_ops = {
	.start = start,
	.leave = leave,
	.reload = reload,
	.cancel_wait_for_all = cancel_wait_for_all,
	.timer_fired = timer_fired,
	.sync_init = sync_init,
	.sync_process = sync_process,
	.sync_activate = sync_activate,
	.deliver = deliver,
	.open = open_connection,
	.close = close_connection,
	.request = serve,
	.info = query,
	.holds_sync = holds_sync,
};
