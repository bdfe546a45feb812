/*
 * The operations of corosync's own votequorum. Only its outputs drive the world.
 *
 * Its memory cannot be read or compared. So each node's built-in instance in the block gets the same inputs, and its
 * outputs are dropped: searches tell states apart by this shadow, and `votesim replay` shows it.
 */
#include <stdio.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"
#include "sim/conf/build_settings.h"
#include "sim/world/core_ops.h"
#include "sim/world/real_core/real_core.h"

struct real_core_node {                           /* saved with snapshots */
	uint32_t generation, previous_generation; /* of its last two rings */
	uint32_t steps_with_heap_check; /* only of node 0, for all: one node is checked in each reload step */
	bool has_failed_query, has_failed_peek;
};

struct real_cores {
	struct world *world;
	struct real_core_build *build;
	struct real_core **cores; /* by node; NULL until it first starts */
	struct real_core_node *nodes;
	struct vq_host shadow_host;
	struct real_core_keys *new_keys; /* NULL: there are none */
	bool are_new_keys_refused;
	uint32_t first_node; /* that has started; NONE: none has */
};

/* ---- hosts ---- */

static bool drop_message(void *ctx, const void *, size_t)
{
	const struct core_here *here = ctx;

	return !node_of(here->world, here->node)->queue_full;
}

static void drop_timer_start(void *, enum vq_timer, uint32_t)
{
}

static void drop_timer_cancel(void *, enum vq_timer)
{
}

static void drop_notification(void *, uint32_t, const struct vq_notification *)
{
}

static void drop_answer(void *, uint32_t, const struct vq_reply *)
{
}

static void drop_barrier(void *)
{
}

static void drop_primary(void *, bool)
{
}

static bool drop_stored_votes(void *, uint32_t)
{
	return true;
}

static void drop_notice(void *, enum vq_notice)
{
}

static void drop_text(void *, const char *)
{
}

static const struct vq_host silent_host = {
	drop_message, drop_timer_start,  drop_timer_cancel, drop_notification, drop_answer, drop_barrier,
	drop_primary, drop_stored_votes, drop_notice,       drop_text,         NULL,
};

static void report_check(const struct core_here *here, enum core_check check, const char *problem)
{
	observe_node(here->world, OBSERVE_CORE_CHECKED, here->node, check, problem);
}

static void quote_warning(void *ctx, const char *line)
{
	char text[600];

	(void)snprintf(text, sizeof text, "votequorum logs: %s", line);
	report_check(ctx, CORE_CHECK_LOG, text);
}

static struct real_core_call call_of(struct core_here *here)
{
	struct world *world = here->world;

	return (struct real_core_call){
		world->real_cores->cores[here->node],   &world->host,           quote_warning, here,
		node_of(world, here->node)->queue_full, state_of(world)->now_ns};
}

#define SHADOW(here) core_of((here)->world, (here)->node), &(here)->world->real_cores->shadow_host, (here)

/* ---- starting, reloading and stopping ---- */

static void open_connection(struct core_here *here, uint32_t connection)
{
	const struct real_core_call call = call_of(here);

	vq_connection_open(core_of(here->world, here->node), connection);
	real_core_connect(&call, connection, REAL_CORE_VOTEQUORUM, 0);
}

/* They hold for the build, so one node reports them. */
static void report_build_checks(const struct core_here *here, const struct real_core_build *build)
{
	char text[600];

	report_check(here, CORE_CHECK_LOG, NULL);
	report_check(here, CORE_CHECK_NODELIST, real_core_check_nodelists(build));
	report_check(here, CORE_CHECK_FIXED_KEYS, real_core_check_fixed_keys(build));
	if (!real_core_cmap_obstacle(build))
		return;
	(void)snprintf(text, sizeof text,
		       "read-only options were not checked, because votesim cannot call the build's cmap service: %s",
		       real_core_cmap_obstacle(build));
	observe_node(here->world, OBSERVE_REMARK, here->node, 0, text);
}

static const char *start(struct core_here *here, const struct vq_config *config)
{
	struct world *world = here->world;
	struct real_cores *own = world->real_cores;
	const struct node_state *node = node_of(world, here->node);
	const uint32_t nodeid = world->scenario->nodes[here->node].nodeid;
	struct real_core_call call;
	const char *refusal;

	if (own->are_new_keys_refused)
		return "its parser refuses a key of the quorum section";
	if (!own->cores[here->node])
		own->cores[here->node] = real_core_acquire(own->build, &world->limits);
	own->nodes[here->node] = (struct real_core_node){.generation = ring_of(world, node->ring)->generation};
	call = call_of(here);
	(void)vq_start(core_of(world, here->node), &world->limits, nodeid, config, node->stored_barrier,
		       &own->shadow_host, here);
	refusal = real_core_start(&call, nodeid, config, own->new_keys, node->stored_barrier);
	if (!refusal && own->first_node == NONE)
		own->first_node = here->node;
	if (!refusal && own->first_node == here->node)
		report_build_checks(here, own->build);
	return refusal;
}

static void leave(struct core_here *here)
{
	const struct real_core_call call = call_of(here);

	vq_leave(SHADOW(here));
	real_core_leave(&call);
}

static void check_heap(struct core_here *here, const struct vq_config *config)
{
	const size_t bytes = real_core_reload_growth(here->world->real_cores->cores[here->node], config);
	char text[80];

	(void)snprintf(text, sizeof text, "each reload leaks about %zu bytes", bytes);
	report_check(here, CORE_CHECK_HEAP, bytes ? text : NULL);
}

static void reload(struct core_here *here, const struct vq_config *config, bool cancels)
{
	const struct real_core_call call = call_of(here);
	struct real_cores *own = here->world->real_cores;
	const uint32_t steps = state_of(here->world)->script.step + 1;

	vq_reload(SHADOW(here), config);
	real_core_reload(&call, config, cancels);
	if (cancels || own->nodes[0].steps_with_heap_check == steps)
		return;
	own->nodes[0].steps_with_heap_check = steps;
	check_heap(here, config);
}

static void failed_reload(struct core_here *here, bool was_parsed)
{
	const struct real_core_call call = call_of(here);

	real_core_failed_reload(&call, was_parsed);
}

static void cancel_wait_for_all(struct core_here *here)
{
	const struct real_core_call call = call_of(here);

	real_core_cancel_wait_for_all(&call);
}

static void timer_fired(struct core_here *here, enum vq_timer timer)
{
	const struct real_core_call call = call_of(here);

	vq_timer_fired(SHADOW(here), timer);
	real_core_timer_fired(&call, timer);
}

static bool deliver(struct core_here *here, uint32_t sender, const void *message, size_t size)
{
	const struct real_core_call call = call_of(here);

	(void)vq_deliver(SHADOW(here), sender, message, size);
	real_core_deliver(&call, sender, message, size);
	return true;
}

/* ---- the sync ---- */

/* The members install a ring one after the other. */
static bool came_along(const struct real_core_node *node, const struct real_core_node *other)
{
	return node->previous_generation ==
	       (other->generation == node->generation ? other->previous_generation : other->generation);
}

static void sync_init(struct core_here *here, struct vq_ring_id id, const uint32_t *ids, uint32_t count)
{
	const struct world *world = here->world;
	const struct real_core_call call = call_of(here);
	const uint32_t slot = node_of(world, here->node)->ring;
	struct real_core_node *nodes = world->real_cores->nodes, *node = &nodes[here->node];
	uint32_t along[VQ_PROCESSORS_MAX];
	struct real_core_ring ring = {.id = id, .members = ids, .member_count = count, .came_along = along};

	node->previous_generation = node->generation;
	node->generation = ring_of(world, slot)->generation;
	for (uint32_t i = 0; i < count; i++)
		if (came_along(node, &nodes[ring_members(world, slot)[i]]))
			along[ring.came_along_count++] = ids[i];
	vq_sync_init(SHADOW(here), id, ids, count);
	real_core_sync_begin(&call, &ring);
}

static void quorum_sync(struct core_here *here)
{
	const struct real_core_call call = call_of(here);

	real_core_sync_quorum(&call);
}

static void sync_process(struct core_here *here)
{
	const struct real_core_call call = call_of(here);

	vq_sync_process(SHADOW(here));
	real_core_sync_process(&call);
}

/* A faulty build can end a sync that the shadow still holds. */
static void sync_activate(struct core_here *here)
{
	const struct real_core_call call = call_of(here);

	if (!vq_sync_held(core_of(here->world, here->node)))
		vq_sync_activate(SHADOW(here));
	real_core_sync_activate(&call);
}

/* Before its turn, the real one shows no hold. */
static bool holds_sync(const struct world *world, uint32_t node)
{
	return real_core_holds_sync(world->real_cores->cores[node], vq_sync_held(core_of(world, node)));
}

/* ---- clients ---- */

static void quorum_close(struct core_here *here, uint32_t connection)
{
	const struct real_core_call call = call_of(here);

	real_core_disconnect(&call, connection);
}

static void close_connection(struct core_here *here, uint32_t connection)
{
	vq_connection_close(core_of(here->world, here->node), connection);
	quorum_close(here, connection);
}

static int serve(struct core_here *here, uint32_t connection, const struct vq_request *request,
		 struct vq_reply *reply)
{
	const struct real_core_call call = call_of(here);

	(void)vq_request(SHADOW(here), connection, request, reply);
	return real_core_request(&call, connection, REAL_CORE_VOTEQUORUM, request, reply);
}

static void quorum_open(struct core_here *here, uint32_t connection, uint32_t model)
{
	const struct real_core_call call = call_of(here);

	real_core_connect(&call, connection, REAL_CORE_QUORUM, model);
}

static void quorum_request(struct core_here *here, uint32_t connection, const struct vq_request *request,
			   struct vq_reply *reply)
{
	const struct real_core_call call = call_of(here);

	(void)real_core_request(&call, connection, REAL_CORE_QUORUM, request, reply);
}

/* Observers query in the middle of an observation, so a query must cause none. */
static int query_with(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info,
		      bool is_passive)
{
	struct real_cores *own = world->real_cores;
	struct real_core_node *state = &own->nodes[node];
	struct real_core *core = own->cores[node];
	int error;

	if (!core || state->has_failed_query || (is_passive && state->has_failed_peek))
		return VQ_ERR_LIBRARY;
	if (real_core_fault(core)) /* it goes down at this instant */
		return (int)vq_info(core_of(world, node), nodeid, info);
	error = real_core_query(core, nodeid, info);
	if (!real_core_fault(core))
		return error;
	if (is_passive) {
		state->has_failed_peek = true;
		real_core_forget_fault(core);
	} else {
		state->has_failed_query = true;
		daemon_abort(own->world, node);
	}
	return error;
}

static int query(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	return query_with(world, node, nodeid, info, false);
}

static int peek(const struct world *world, uint32_t node, uint32_t nodeid, struct vq_info *info)
{
	return query_with(world, node, nodeid, info, true);
}

static const char *fault(const struct world *world, uint32_t node)
{
	return real_core_fault(world->real_cores->cores[node]);
}

/* ---- what lies outside the block ---- */

static size_t save(const struct world *world, void *snapshot)
{
	const struct real_cores *own = world->real_cores;
	size_t at = world->node_count * sizeof *own->nodes;

	if (snapshot)
		memcpy(snapshot, own->nodes, at);
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->up)
			at += real_core_save(own->cores[node], snapshot ? (char *)snapshot + at : NULL);
	return at;
}

static size_t restore(struct world *world, const void *snapshot)
{
	const struct real_cores *own = world->real_cores;
	size_t at = world->node_count * sizeof *own->nodes;

	memcpy(own->nodes, snapshot, at);
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->up)
			at += real_core_restore(own->cores[node], (const char *)snapshot + at);
	return at;
}

static void release(struct world *world)
{
	struct real_cores *own = world->real_cores;

	for (uint32_t node = world->node_count; node-- > 0;)
		if (own->cores[node])
			real_core_release(own->cores[node]);
	free(own->new_keys);
	free(own->cores);
	free(own->nodes);
	free(own);
}

static const struct core_ops real_core_ops = {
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
	.peek = peek,
	.quorum_sync = quorum_sync,
	.quorum_open = quorum_open,
	.quorum_close = quorum_close,
	.quorum_request = quorum_request,
	.failed_reload = failed_reload,
	.fault = fault,
	.save = save,
	.restore = restore,
	.free = release,
};

/* A changed votequorum may have options that votesim does not know. Only the build's own parser knows their types. */
static void parse_new_keys(struct real_cores *own, const struct conf_map *map)
{
	static const char section[] = "quorum.";
	struct text_stream text;
	FILE *to = text_open(&text);
	uint32_t count = 0;

	for (uint32_t i = 0; i < map->room; i++) {
		const char *path = map->slots[i].path;

		if (!path || !conf_is_new_quorum_key(path))
			continue;
		fprintf(to, "quorum {\n%s: %s\n}\n", path + strlen(section), map->slots[i].text);
		count++;
	}
	(void)text_close(&text);
	if (count) {
		own->new_keys = allocate(1, sizeof *own->new_keys);
		real_core_parse_keys(own->build, text.text, own->new_keys);
		own->are_new_keys_refused = own->new_keys->count < count;
	}
	free(text.text);
}

struct needs real_cores_attach(struct world *world, struct real_core_build *build)
{
	struct real_cores *own = allocate(1, sizeof *own);
	const size_t notifications = real_core_notifications_max(&world->limits);
	const size_t note_size =
		world->note_size_max + (world->scenario->version == VQ_VERSION_NEXT ? VQ_EXTRA_INFO_MAX : 0);
	const size_t messages = REAL_CORE_MESSAGE_BYTES_MAX + REAL_CORE_OUTPUTS_MAX * 64;

	ALWAYS(world->node_count <= VQ_PROCESSORS_MAX);
	*own = (struct real_cores){world,
				   build,
				   allocate(world->node_count, sizeof(struct real_core *)),
				   allocate(world->node_count, sizeof *own->nodes),
				   .shadow_host = silent_host,
				   .first_node = NONE};
	own->shadow_host.scratch = world->entries;
	world->real_cores = own;
	world->core_ops = &real_core_ops;
	signals_reclaim();
	if (world->scenario->conf)
		parse_new_keys(own, &world->scenario->conf->map);
	/* the pool rounds up to a power of two */
	return (struct needs){4 * REAL_CORE_OUTPUTS_MAX, 2 * (notifications * note_size + messages)};
}
