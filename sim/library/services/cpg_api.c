/* libcpg's functions. sim/world/services/cpg.c answers them. A large message is sent whole, not in fragments. */
#include <stdlib.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/library/services/ipc_request.h"
#include "sim/world/services/cpg_requests.h"

enum { EVENT_CHANGE = 4, EVENT_MESSAGE = 5, EVENT_RING = 13 };
enum { ON_MESSAGE, ON_CHANGE, ON_RING }; /* ipc_callbacks.functions */
enum { ITERATE_NAMES = 1, ITERATE_ONE_GROUP, ITERATE_ALL };

#define MODEL_V1 1
#define GROUP_NAME_MAX 128u
#define MEMBERS_MAX 384u
#define PROCESS_SIZE 24u
#define MULTICAST_HEADER 40u
#define MEMORY_HEADER 24u
#define ATOMIC_MESSAGE_MAX ((1u << 20) - 1024u)
/* Stands for getpid() in requests, so that a saved session is the same in every run. */
#define OWN_PID 1u

struct cpg_api_name {
	uint32_t length;
	char value[GROUP_NAME_MAX];
};

struct cpg_api_member {
	uint32_t nodeid, pid, reason;
};

struct group_ring {
	uint32_t nodeid;
	uint64_t seq;
};

struct group_description {
	struct cpg_api_name group;
	uint32_t nodeid, pid;
};

typedef void message_function(uint64_t handle, const struct cpg_api_name *group, uint32_t nodeid, uint32_t pid,
			      void *message, size_t size);
typedef void change_function(uint64_t handle, const struct cpg_api_name *group, const struct cpg_api_member *members,
			     size_t member_count, const struct cpg_api_member *left, size_t left_count,
			     const struct cpg_api_member *joined, size_t joined_count);
typedef void ring_function(uint64_t handle, struct group_ring ring, uint32_t count, const uint32_t *members);

struct cpg_api_callbacks {
	message_function *on_message;
	change_function *on_change;
};

struct group_model {
	int model;
	struct cpg_api_callbacks callbacks;
	ring_function *on_ring;
	unsigned int flags;
};

static struct library_handle handle_of(uint64_t handle)
{
	return (struct library_handle){handle, API_CPG};
}

/* ---- decoding ---- */

static uint32_t read_pid(const unsigned char *bytes, size_t at)
{
	return wire_u32(bytes, at) == OWN_PID ? (uint32_t)getpid() : wire_u32(bytes, at);
}

static struct cpg_api_name read_group(const unsigned char *bytes)
{
	struct cpg_api_name group = {.length = wire_u32(bytes, 24)};

	memcpy(group.value, bytes + 32, sizeof group.value);
	return group;
}

static void read_members(const unsigned char *bytes, size_t count, struct cpg_api_member *members)
{
	for (size_t i = 0; i < count; i++, bytes += PROCESS_SIZE)
		members[i] = (struct cpg_api_member){wire_u32(bytes, 0), read_pid(bytes, 8), wire_u32(bytes, 16)};
}

static void deliver_change(change_function *on_change, uint64_t handle, const unsigned char *event)
{
	const size_t count = wire_u32(event, 160), joined = wire_u32(event, 168), left = wire_u32(event, 176);
	const struct cpg_api_name group = read_group(event);
	struct cpg_api_member members[count + left + joined + 1];

	read_members(event + 184, count + left + joined, members);
	on_change(handle, &group, members, count, members + count, left, members + count + left, joined);
}

static int deliver(const struct ipc_callbacks *callbacks, uint64_t handle, unsigned char *event, size_t)
{
	const uint32_t id = wire_u32(event, 0);

	if (id == EVENT_MESSAGE && callbacks->functions[ON_MESSAGE]) {
		const struct cpg_api_name group = read_group(event);

		((message_function *)callbacks->functions[ON_MESSAGE])(handle, &group, wire_u32(event, 168),
								       read_pid(event, 176), event + 184,
								       wire_u32(event, 160));
	} else if (id == EVENT_CHANGE && callbacks->functions[ON_CHANGE]) {
		deliver_change((change_function *)callbacks->functions[ON_CHANGE], handle, event);
	} else if (id == EVENT_RING && callbacks->functions[ON_RING]) {
		((ring_function *)callbacks->functions[ON_RING])(
			handle, (struct group_ring){wire_u32(event, 24), wire_u64(event, 32)}, wire_u32(event, 40),
			(const uint32_t *)(void *)(event + 44));
	}
	return VQ_OK;
}

/* ---- the connection ---- */

int cpg_model_initialize(uint64_t *handle, int model, const struct group_model *data, void *context)
{
	struct ipc_callbacks all = {.deliver = deliver};
	int error;

	if (model != MODEL_V1 || (data && data->flags > 1))
		return VQ_ERR_INVALID_PARAM;
	if (data) {
		all.functions[ON_MESSAGE] = (void (*)(void))data->callbacks.on_message;
		all.functions[ON_CHANGE] = (void (*)(void))data->callbacks.on_change;
		all.functions[ON_RING] = (void (*)(void))data->on_ring;
		all.flags = data->flags;
	}
	error = votesim_private_connect(API_CPG, &all, handle);
	return error == VQ_OK ? votesim_private_context_set(handle_of(*handle), context) : error;
}

int cpg_initialize(uint64_t *handle, const struct cpg_api_callbacks *callbacks)
{
	struct group_model data = {.model = MODEL_V1};

	if (callbacks)
		data.callbacks = *callbacks;
	return cpg_model_initialize(handle, MODEL_V1, &data, NULL);
}

/* Unlike the other libraries, it tells the daemon. The handle is closed even if that fails. */
int cpg_finalize(uint64_t handle)
{
	const int error = votesim_private_check(handle_of(handle));

	(void)votesim_private_finalize(handle_of(handle));
	return error;
}

int cpg_fd_get(uint64_t handle, int *fd)
{
	return votesim_private_fd_get(handle_of(handle), fd);
}

int cpg_dispatch(uint64_t handle, int type)
{
	return votesim_private_dispatch(handle_of(handle), type);
}

int cpg_context_get(uint64_t handle, void **context)
{
	return votesim_private_context_get(handle_of(handle), context);
}

int cpg_context_set(uint64_t handle, void *context)
{
	return votesim_private_context_set(handle_of(handle), context);
}

/* For what the library answers by itself. */
static int check_handle(uint64_t handle, const char *function, const void *argument)
{
	return argument ? votesim_private_callbacks(handle_of(handle), &(struct ipc_callbacks){0})
			: votesim_private_null(handle_of(handle), function);
}

int cpg_max_atomic_msgsize_get(uint64_t handle, uint32_t *size)
{
	const int error = check_handle(handle, "max_atomic_msgsize_get", size);

	if (size && error == VQ_OK)
		*size = ATOMIC_MESSAGE_MAX;
	return error;
}

int cpg_flow_control_state_get(uint64_t handle, int *is_enabled)
{
	const int error = check_handle(handle, "flow_control_state_get", is_enabled);

	if (is_enabled && error == VQ_OK)
		*is_enabled = 0;
	return error;
}

int cpg_local_get(uint64_t handle, unsigned int *nodeid)
{
	unsigned char request[WIRE_REQUEST_SIZE] = {0}, response[32];
	int error;

	if (!nodeid)
		return votesim_private_null(handle_of(handle), "local_get");
	error = SEND(handle_of(handle), LOCAL_GET, request, .function = "local_get", INTO(response));
	if (error == VQ_OK)
		*nodeid = wire_u32(response, 24);
	return error;
}

/* ---- groups ---- */

static int put_group(uint64_t handle, const char *function, unsigned char *request, const struct cpg_api_name *group)
{
	if (!group)
		return votesim_private_null(handle_of(handle), function);
	if (group->length > GROUP_NAME_MAX)
		return VQ_ERR_NAME_TOO_LONG;
	wire_set_u32(request, 16, group->length);
	memcpy(request + 24, group->value, group->length);
	return VQ_OK;
}

static int change_membership(uint64_t handle, uint32_t id, const char *function, const struct cpg_api_name *group)
{
	unsigned char request[168] = {0};
	struct ipc_callbacks callbacks;
	char name[GROUP_NAME_MAX + 1] = "";
	int error = put_group(handle, function, request, group);

	if (error == VQ_OK)
		error = votesim_private_callbacks(handle_of(handle), &callbacks);
	if (error != VQ_OK)
		return error;
	memcpy(name, request + 24, GROUP_NAME_MAX);
	wire_set_u32(request, 152, OWN_PID);
	wire_set_u32(request, 160, id == JOIN ? callbacks.flags : 0);
	return SEND(handle_of(handle), id, request, .function = function, .subject = name,
		    .repeats_while_busy = true);
}

int cpg_join(uint64_t handle, const struct cpg_api_name *group)
{
	return change_membership(handle, JOIN, "join", group);
}

int cpg_leave(uint64_t handle, const struct cpg_api_name *group)
{
	return change_membership(handle, LEAVE, "leave", group);
}

int cpg_membership_get(uint64_t handle, const struct cpg_api_name *group, struct cpg_api_member *members, int *count)
{
	unsigned char request[152] = {0}, response[32 + MEMBERS_MAX * PROCESS_SIZE];
	int error = members && count ? put_group(handle, "membership_get", request, group) : VQ_ERR_INVALID_PARAM;

	if (error == VQ_OK)
		error = SEND(handle_of(handle), MEMBERSHIP_GET, request, .function = "membership_get",
			     INTO(response));
	if (error != VQ_OK)
		return error;
	*count = (int)wire_u32(response, 24);
	read_members(response + 32, (size_t)*count, members);
	return VQ_OK;
}

/* ---- messages ---- */

/* A zero-copy request is a multicast behind another header, and unlike that it has a response. */
static int multicast(uint64_t handle, bool is_zero_copy, const struct iovec *parts, unsigned int count)
{
	const size_t at = is_zero_copy ? MEMORY_HEADER : 0;
	struct ipc_call call = {.function = is_zero_copy ? "zcb_mcast_joined" : "mcast_joined"};
	unsigned char *request;
	size_t size = 0;
	int error;

	for (unsigned int i = 0; i < count; i++) {
		if (!parts || (!parts[i].iov_base && parts[i].iov_len))
			return votesim_private_null(handle_of(handle), call.function);
		size += parts[i].iov_len;
	}
	request = calloc(at + MULTICAST_HEADER + size, 1);
	if (!request)
		return VQ_ERR_NO_MEMORY;
	request_set_header(request + at, MULTICAST, MULTICAST_HEADER + size);
	wire_set_u32(request, at + 32, (uint32_t)size);
	call.request = request;
	call.request_size = at + MULTICAST_HEADER;
	for (unsigned int i = 0; i < count; call.request_size += parts[i++].iov_len)
		if (parts[i].iov_len)
			memcpy(request + call.request_size, parts[i].iov_base, parts[i].iov_len);
	error = is_zero_copy ? request_send(handle_of(handle), MEMORY_MULTICAST, request, call)
			     : votesim_private_call(handle_of(handle), &call);
	free(request);
	return error;
}

int cpg_mcast_joined(uint64_t handle, int, const struct iovec *parts, unsigned int count)
{
	return multicast(handle, false, parts, count);
}

int cpg_zcb_alloc(uint64_t handle, size_t size, void **buffer)
{
	const int error = buffer ? votesim_private_check(handle_of(handle))
				 : votesim_private_null(handle_of(handle), "zcb_alloc");

	if (!buffer || error != VQ_OK)
		return error;
	*buffer = calloc(size ? size : 1, 1);
	return *buffer ? VQ_OK : VQ_ERR_NO_MEMORY;
}

int cpg_zcb_free(uint64_t handle, void *buffer)
{
	const int error = check_handle(handle, "zcb_free", buffer);

	if (error == VQ_OK)
		free(buffer);
	return error;
}

int cpg_zcb_mcast_joined(uint64_t handle, int, void *message, size_t size)
{
	return multicast(handle, true, &(struct iovec){message, size}, 1);
}

/* ---- iterators: the connection's handle in the upper half, the service's number in the lower ---- */

int cpg_iteration_initialize(uint64_t handle, int type, const struct cpg_api_name *group, uint64_t *iterator)
{
	unsigned char request[160] = {0}, response[32];
	int error = VQ_OK;

	if (!iterator || type < ITERATE_NAMES || type > ITERATE_ALL || (type == ITERATE_ONE_GROUP) != (group != NULL))
		return VQ_ERR_INVALID_PARAM;
	if (group)
		error = put_group(handle, "iteration_initialize", request, group);
	wire_set_u32(request, 152, (uint32_t)type);
	if (error == VQ_OK)
		error = SEND(handle_of(handle), ITERATION_INITIALIZE, request, .function = "iteration_initialize",
			     INTO(response));
	if (error == VQ_OK)
		*iterator = handle << 32 | wire_u64(response, 24);
	return error;
}

int cpg_iteration_next(uint64_t iterator, struct group_description *description)
{
	unsigned char request[24] = {0}, response[168];
	int error;

	if (!description)
		return VQ_ERR_INVALID_PARAM;
	wire_set_u64(request, 16, iterator & UINT32_MAX);
	error = SEND(handle_of(iterator >> 32), ITERATION_NEXT, request, .function = "iteration_next",
		     INTO(response));
	if (error == VQ_OK)
		*description = (struct group_description){read_group(response), wire_u32(response, 160),
							  read_pid(response, 164)};
	return error;
}

int cpg_iteration_finalize(uint64_t iterator)
{
	unsigned char request[24] = {0};

	wire_set_u64(request, 16, iterator & UINT32_MAX);
	return SEND(handle_of(iterator >> 32), ITERATION_FINALIZE, request, .function = "iteration_finalize");
}
