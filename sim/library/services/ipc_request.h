/* What libcmap, libcfg and libcpg share: building a request, and sending it through libvotesim. */
#ifndef SIM_LIBRARY_SERVICES_IPC_REQUEST_H
#define SIM_LIBRARY_SERVICES_IPC_REQUEST_H

#include "core/votequorum.h"
#include "sim/library/companions.h"
#include "sim/world/services/wire.h"

/* Every function of the including file that is not static is exported. */
#pragma GCC visibility push(default)

/* `request` is zeroed. */
static inline void request_set_header(unsigned char *request, uint32_t id, size_t size)
{
	wire_set_u32(request, 0, id);
	wire_set_u32(request, 8, (uint32_t)size);
}

/* Sends call.request, whose body is filled in. Without call.response, only the status is returned. */
static inline int request_send(struct library_handle handle, uint32_t id, unsigned char *request,
			       struct ipc_call call)
{
	unsigned char status[WIRE_RESPONSE_SIZE];

	request_set_header(request, id, call.request_size);
	call.request = request;
	if (!call.response) {
		call.response = status;
		call.response_size = sizeof status;
	}
	return votesim_private_call(handle, &call);
}

/* For arrays. */
#define SEND(handle, id, request, ...) \
	request_send(handle, id, request, (struct ipc_call){.request_size = sizeof(request), __VA_ARGS__})
#define INTO(array) .response = (array), .response_size = sizeof(array)

#endif
