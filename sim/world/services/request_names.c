/* Which function of corosync's libraries sends which request. */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/scenario/program_faults.h"
#include "sim/world/library_call.h"
#include "sim/world/services/services.h"
#include "sim/world/services/wire.h"

static struct request_event named(enum client_library library, enum verb call, const char *function)
{
	struct request_event request = {.library = library, .call = call};

	if (function)
		(void)snprintf(request.function, sizeof request.function, "%s%s_%s",
			       library == LIBRARY_CFG ? "corosync_" : "", client_library_name(library), function);
	return request;
}

struct request_event request_of_call(const struct connection *connection, enum verb call)
{
	return named(connection_library(connection), call, verb_name(call));
}

static enum verb call_of_request_id(enum client_library library, uint32_t id)
{
	static const enum verb quorum_calls[] = {VERB_GETQUORATE, VERB_TRACKSTART, VERB_TRACKSTOP};

	if (library == LIBRARY_VOTEQUORUM && id < service_votequorum.request_count)
		return (enum verb)(VERB_GETINFO + id);
	return library == LIBRARY_QUORUM && id < countof(quorum_calls) ? quorum_calls[id] : VERB_NONE;
}

enum verb verb_of_library_call(const struct library_call *call)
{
	if (call->id == LIBRARY_CONNECT || call->id == LIBRARY_DISPATCH)
		return call->id == LIBRARY_CONNECT ? VERB_INITIALIZE : VERB_DISPATCH;
	return call_of_request_id(call->is_of_libquorum ? LIBRARY_QUORUM : LIBRARY_VOTEQUORUM, call->id);
}

int error_of_errno(uint32_t number)
{
	for (int error = VQ_ERR_LIBRARY; number && error <= VQ_ERR_MESSAGE_ERROR; error++)
		if (fault_errno(error) == (int)number)
			return error;
	return number ? VQ_ERR_LIBRARY : VQ_OK;
}

struct request_event request_of_id(const struct connection *connection, uint32_t id)
{
	const enum client_library library = connection_library(connection);

	if (call_of_request_id(library, id) != VERB_NONE)
		return request_of_call(connection, call_of_request_id(library, id));
	return named(library, VERB_NONE, id < REQUEST_IDS ? request_functions[library][id] : NULL);
}

struct request_event request_of_bytes(const struct connection *connection, const unsigned char *bytes)
{
	struct request_event request = request_of_id(connection, wire_u32(bytes, 0));

	if (request.library == LIBRARY_CMAP)
		cmap_describe_request(bytes, &request);
	return request;
}

const char *request_call_name(const struct request_event *request)
{
	const char *library = client_library_name(request->library);

	if (!*request->function || (request->call == VERB_NONE && request->library < CLIENT_LIBRARY_COUNT))
		return NULL;
	return strstr(request->function, library) + strlen(library) + strlen("_");
}

bool request_is_flow_controlled(const struct request_event *request)
{
	const enum client_library library = request->library;
	const uint32_t ids = library == LIBRARY_CPG   ? service_cpg.flow_controlled
			     : library == LIBRARY_CFG ? service_cfg.flow_controlled
						      : 0;

	for (uint32_t id = 0; id < REQUEST_IDS; id++)
		if (ids >> id & 1u && strcmp(named(library, VERB_NONE, request_functions[library][id]).function,
					     request->function) == 0)
			return true;
	return false;
}
