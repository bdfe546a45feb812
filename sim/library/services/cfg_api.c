/* libcfg's functions. sim/world/services/cfg.c answers them. */
#include <netinet/in.h>
#include <stdlib.h>

#include "sim/library/services/ipc_request.h"
#include "sim/world/services/cfg_requests.h"

#define LINKS_MAX 8u
#define NODE_STATUS_SIZE 4176u /* struct corosync_cfg_node_status_v1, which the response contains as it is */

typedef void shutdown_function(uint64_t handle, int flags);

struct cfg_api_address {
	int size;
	char address[sizeof(struct sockaddr_in6)];
};

static struct library_handle handle_of(uint64_t handle)
{
	return (struct library_handle){handle, API_CFG};
}

static int deliver(const struct ipc_callbacks *callbacks, uint64_t handle, unsigned char *event, size_t)
{
	if (callbacks->functions[0])
		((shutdown_function *)callbacks->functions[0])(handle, (int)wire_u32(event, 24));
	return VQ_OK;
}

int corosync_cfg_initialize(uint64_t *handle, shutdown_function *const *callbacks)
{
	const struct ipc_callbacks all = {.deliver = deliver,
					  .functions = {callbacks ? (void (*)(void))*callbacks : NULL}};

	return votesim_private_connect(API_CFG, &all, handle);
}

int corosync_cfg_finalize(uint64_t handle)
{
	return votesim_private_finalize(handle_of(handle));
}

int corosync_cfg_fd_get(uint64_t handle, int32_t *fd)
{
	return votesim_private_fd_get(handle_of(handle), fd);
}

int corosync_cfg_dispatch(uint64_t handle, int type)
{
	return votesim_private_dispatch(handle_of(handle), type);
}

/* ---- requests with one argument at most, and a status ---- */

static int send_number(uint64_t handle, uint32_t id, const char *function, uint32_t number)
{
	unsigned char request[24] = {0};

	wire_set_u32(request, 16, number);
	return SEND(handle_of(handle), id, request, .function = function);
}

int corosync_cfg_kill_node(uint64_t handle, unsigned int nodeid, const char *reason)
{
	if (!reason)
		return votesim_private_null(handle_of(handle), "kill_node");
	return strlen(reason) < WIRE_KEY_SIZE ? send_number(handle, KILL, "kill_node", nodeid) : VQ_ERR_NAME_TOO_LONG;
}

int corosync_cfg_trackstart(uint64_t handle, uint8_t flags)
{
	return send_number(handle, TRACKSTART, "trackstart", flags);
}

int corosync_cfg_trackstop(uint64_t handle)
{
	return send_number(handle, TRACKSTOP, "trackstop", 0);
}

int corosync_cfg_try_shutdown(uint64_t handle, int flags)
{
	return send_number(handle, SHUTDOWN, "try_shutdown", (uint32_t)flags);
}

int corosync_cfg_replyto_shutdown(uint64_t handle, int flags)
{
	const int error = send_number(handle, REPLY_TO_SHUTDOWN, "replyto_shutdown", (uint32_t)flags);

	/* The real library does not pass on that nobody has asked (questions.transcript). */
	return error == VQ_ERR_ACCESS ? VQ_OK : error;
}

int corosync_cfg_reload_config(uint64_t handle)
{
	return send_number(handle, RELOAD, "reload_config", 0);
}

int corosync_cfg_reopen_log_files(uint64_t handle)
{
	return send_number(handle, REOPEN_LOGS, "reopen_log_files", 0);
}

/* ---- queries ---- */

int corosync_cfg_local_get(uint64_t handle, unsigned int *nodeid)
{
	unsigned char request[WIRE_REQUEST_SIZE] = {0}, response[32];
	int error;

	if (!nodeid)
		return votesim_private_null(handle_of(handle), "local_get");
	error = SEND(handle_of(handle), LOCAL, request, .function = "local_get", INTO(response));
	if (error == VQ_OK)
		*nodeid = wire_u32(response, 24);
	return error;
}

static struct cfg_api_address to_address(uint32_t family, const unsigned char *bytes)
{
	struct sockaddr_in v4 = {.sin_family = AF_INET};
	struct sockaddr_in6 v6 = {.sin6_family = AF_INET6};
	struct cfg_api_address address = {.size = family == AF_INET ? (int)sizeof v4 : (int)sizeof v6};

	memcpy(&v4.sin_addr, bytes, sizeof v4.sin_addr);
	memcpy(&v6.sin6_addr, bytes, sizeof v6.sin6_addr);
	memcpy(address.address, family == AF_INET ? (const void *)&v4 : &v6, (size_t)address.size);
	return address;
}

int corosync_cfg_get_node_addrs(uint64_t handle, unsigned int nodeid, size_t capacity, int *count,
				struct cfg_api_address *addresses)
{
	unsigned char request[24] = {0}, response[32 + 16 * LINKS_MAX];
	int error;

	if (!count || (capacity && !addresses))
		return votesim_private_null(handle_of(handle), "get_node_addrs");
	wire_set_u32(request, 16, nodeid);
	error = SEND(handle_of(handle), ADDRESSES, request, .function = "get_node_addrs", INTO(response));
	if (error != VQ_OK)
		return error;
	*count = (int)wire_u32(response, 28);
	for (size_t i = 0; i < capacity && i < wire_u32(response, 28); i++)
		addresses[i] = to_address(wire_u32(response, 24), response + 32 + 16 * i);
	return VQ_OK;
}

int corosync_cfg_node_status_get(uint64_t handle, unsigned int nodeid, int version, void *status)
{
	unsigned char request[32] = {0}, response[WIRE_RESPONSE_SIZE + NODE_STATUS_SIZE];
	int error;

	if (!status || version != 1)
		return VQ_ERR_INVALID_PARAM;
	wire_set_u32(request, 16, nodeid);
	wire_set_u32(request, 24, (uint32_t)version);
	error = SEND(handle_of(handle), NODE_STATUS, request, .function = "node_status_get", INTO(response));
	if (error == VQ_OK)
		memcpy(status, response + WIRE_RESPONSE_SIZE, NODE_STATUS_SIZE);
	return error;
}

static void free_texts(char **texts, uint32_t count)
{
	for (uint32_t i = 0; texts && i < count; i++)
		free(texts[i]);
	free(texts);
}

/* NULL if memory runs out. */
static char **copy_texts(const unsigned char *first, size_t distance, uint32_t count)
{
	char **texts = calloc(count + 1, sizeof *texts);

	for (uint32_t i = 0; texts && i < count; i++) {
		texts[i] = strdup((const char *)first + i * distance);
		if (!texts[i]) {
			free_texts(texts, i);
			return NULL;
		}
	}
	return texts;
}

int corosync_cfg_ring_status_get(uint64_t handle, char ***names, char ***statuses, unsigned int *count)
{
	unsigned char request[WIRE_REQUEST_SIZE] = {0}, response[10272];
	int error;

	if (!names || !statuses || !count)
		return votesim_private_null(handle_of(handle), "ring_status_get");
	error = SEND(handle_of(handle), RING_STATUS, request, .function = "ring_status_get", INTO(response));
	if (error != VQ_OK)
		return error;
	*count = wire_u32(response, 24);
	*names = copy_texts(response + 32, 256, *count);
	*statuses = copy_texts(response + 2080, 1024, *count);
	if (*names && *statuses)
		return VQ_OK;
	free_texts(*names, *count);
	free_texts(*statuses, *count);
	return VQ_ERR_NO_MEMORY;
}
