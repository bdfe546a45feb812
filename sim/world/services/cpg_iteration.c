/* cpg iterators. Each is a snapshot of the groups and their members at the time it was created. */
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/world/services/cpg.h"
#include "sim/world/services/wire.h"

#define ITERATIONS_MAX 1000u /* per connection */
#define NO_MORE 27           /* CS_ERR_NO_SECTIONS */

enum iteration_type : uint32_t { NAMES = 1, ONE_GROUP, ALL };

enum cpg_iteration_response { INITIALIZED = 9, NEXT = 10, FINALIZED = 11 };

struct cpg_iteration { /* in the pool */
	uint32_t next;
	uint32_t number;
	enum iteration_type type;
	uint32_t count, at;
	/* followed by `count` processes */
};

static struct cpg_iteration *iteration_at(const struct world *world, uint32_t reference)
{
	return pool_at(world, reference);
}

static size_t iteration_size(uint32_t count)
{
	return sizeof(struct cpg_iteration) + count * sizeof(struct cpg_process);
}

static struct cpg_process *process_of(struct cpg_iteration *iteration, uint32_t i)
{
	return (struct cpg_process *)(void *)(iteration + 1) + i;
}

/* ---- corosync's iteration order ---- */

struct iteration_order {
	enum iteration_type type;
	struct cpg_process *processes;
	uint32_t count;
};

/* Inserts after the first member of its group, or at the front if it is the first. */
static void insert(struct iteration_order *order, const struct cpg_process *process)
{
	uint32_t at = 0;

	while (at < order->count && cpg_compare(&order->processes[at].group, &process->group) != 0)
		at++;
	if (order->type == NAMES && at < order->count)
		return;
	at = at < order->count ? at + 1 : 0;
	memmove(&order->processes[at + 1], &order->processes[at], (order->count - at) * sizeof *process);
	order->processes[at] = *process;
	order->count++;
}

static struct iteration_order ordered_processes(const struct world *world, uint32_t node, enum iteration_type type,
						const struct cpg_group *group)
{
	struct iteration_order order = {.type = type};
	uint32_t total = 0;

	for (uint32_t i = cpg_first(world, node); i; i = cpg_process_at(world, i)->next)
		total++;
	order.processes = allocate(total + 1, sizeof *order.processes);
	for (uint32_t i = cpg_first(world, node); i; i = cpg_process_at(world, i)->next)
		if (type != ONE_GROUP || cpg_compare(&cpg_process_at(world, i)->group, group) == 0)
			insert(&order, cpg_process_at(world, i));
	return order;
}

/* ---- requests ---- */

static uint32_t store_iteration(struct world *world, uint32_t connection, const struct iteration_order *order)
{
	struct cpg_connection *owner;
	struct cpg_iteration *iteration;
	uint32_t reference;

	world_reserve(world, world->for_call.events, world->for_call.pool_bytes + 2 * iteration_size(order->count));
	reference = pool_take(world, iteration_size(order->count));
	owner = cpg_connection_of(world, connection);
	iteration = iteration_at(world, reference);
	iteration->next = owner->iterations;
	iteration->number = ++owner->last_handle;
	iteration->type = order->type;
	iteration->count = order->count;
	if (order->count)
		memcpy(iteration + 1, order->processes, order->count * sizeof *order->processes);
	owner->iterations = reference;
	owner->iteration_count++;
	return owner->last_handle;
}

void cpg_iteration_initialize(struct world *world, uint32_t connection, const unsigned char *request)
{
	uint32_t type = wire_u32(request, 152);
	struct cpg_group group = {0};
	struct iteration_order order;

	/* libcpg leaves the group uninitialized unless the type is ONE_GROUP */
	if (type < NAMES || type > ALL || (type == ONE_GROUP && !cpg_read_group(&group, request, 16))) {
		connection_respond_u64(world, connection, INITIALIZED, VQ_ERR_INVALID_PARAM, 0);
		return;
	}
	if (cpg_connection_of(world, connection)->iteration_count == ITERATIONS_MAX) {
		connection_respond_u64(world, connection, INITIALIZED, VQ_ERR_NO_MEMORY, 0);
		return;
	}
	order = ordered_processes(world, connection_of(world, connection)->node, (enum iteration_type)type, &group);
	connection_respond_u64(world, connection, INITIALIZED, VQ_OK, store_iteration(world, connection, &order));
	free(order.processes);
}

/* The link to the iterator, or the list's terminating link. */
static uint32_t *find_iteration(const struct world *world, uint32_t connection, uint64_t number)
{
	uint32_t *link = &cpg_connection_of(world, connection)->iterations;

	while (*link && iteration_at(world, *link)->number != number)
		link = &iteration_at(world, *link)->next;
	return link;
}

void cpg_iteration_next(struct world *world, uint32_t connection, uint64_t number)
{
	uint32_t reference = *find_iteration(world, connection, number);
	struct cpg_iteration *iteration = reference ? iteration_at(world, reference) : NULL;
	unsigned char bytes[168] = {0};
	int error = !iteration ? VQ_ERR_BAD_HANDLE : iteration->at == iteration->count ? NO_MORE : VQ_OK;

	wire_set_header(bytes, NEXT, sizeof bytes, error);
	if (error == VQ_OK) {
		const struct cpg_process *process = process_of(iteration, iteration->at++);
		bool name_only = iteration->type == NAMES;

		cpg_write_group(bytes, 24, &process->group);
		wire_set_u32(bytes, 160, name_only ? 0 : world->scenario->nodes[process->node].nodeid);
		wire_set_u32(bytes, 164, name_only ? 0 : process->pid);
	}
	connection_respond(world, connection, bytes, sizeof bytes);
}

static void drop_iteration(struct world *world, uint32_t *link)
{
	uint32_t reference = *link, count = iteration_at(world, reference)->count;

	*link = iteration_at(world, reference)->next;
	pool_free(world, reference, iteration_size(count));
}

void cpg_iteration_finalize(struct world *world, uint32_t connection, uint64_t number)
{
	uint32_t *link = find_iteration(world, connection, number);
	int error = *link ? VQ_OK : VQ_ERR_BAD_HANDLE;

	if (*link) {
		drop_iteration(world, link);
		cpg_connection_of(world, connection)->iteration_count--;
	}
	connection_respond_status(world, connection, FINALIZED, error);
}

void cpg_iterations_free(struct world *world, struct cpg_connection *connection)
{
	while (connection->iterations)
		drop_iteration(world, &connection->iterations);
}

void cpg_iterations_hash(const struct world *world, const struct cpg_connection *connection, XXH3_state_t *hash)
{
	for (uint32_t i = connection->iterations; i; i = iteration_at(world, i)->next) {
		struct cpg_iteration iteration = *iteration_at(world, i);

		iteration.next = 0;
		XXH3_128bits_update(hash, &iteration, sizeof iteration);
		XXH3_128bits_update(hash, iteration_at(world, i) + 1, iteration.count * sizeof(struct cpg_process));
	}
}
