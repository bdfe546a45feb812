/* Which function of corosync's libraries sends which request. */
#include <stdio.h>
#include <string.h>

#include "sim/world/services/services.h"

#define REQUEST_IDS 13u

/* By the id on the wire. Multicasts are left out, because a client does not wait for them. */
static const char *const functions[PROGRAM_LIBRARY_COUNT][REQUEST_IDS] = {
	[LIBRARY_QUORUM] = {[3] = "initialize", "initialize"}, /* it asks for the provider's type */
	[LIBRARY_CMAP] = {"set", "delete", "get", "inc", "iter_init", "iter_next", "iter_finalize", "track_add",
			  "track_delete", "initialize_map"},
	[LIBRARY_CFG] = {"ring_status_get", "ring_reenable", "kill_node", "try_shutdown", "replyto_shutdown",
			 "get_node_addrs", "local_get", "reload_config", "reopen_log_files", "node_status_get",
			 "trackstart", "trackstop"},
	[LIBRARY_CPG] = {"join", "leave", NULL, "membership_get", "local_get", "iteration_initialize",
			 "iteration_next", "iteration_finalize", "finalize", "zcb_alloc", "zcb_free"},
};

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

struct request_event request_of_id(const struct connection *connection, uint32_t id)
{
	static const enum verb quorum_calls[] = {VERB_GETQUORATE, VERB_TRACKSTART, VERB_TRACKSTOP};
	const enum client_library library = connection_library(connection);

	if (library == LIBRARY_VOTEQUORUM && id < service_votequorum.request_count)
		return request_of_call(connection, (enum verb)(VERB_GETINFO + id));
	if (library == LIBRARY_QUORUM && id < sizeof quorum_calls / sizeof *quorum_calls)
		return request_of_call(connection, quorum_calls[id]);
	return named(library, VERB_NONE, id < REQUEST_IDS ? functions[library][id] : NULL);
}

bool request_is_flow_controlled(const struct request_event *request)
{
	const enum client_library library = request->library;
	const uint32_t ids = library == LIBRARY_CPG   ? service_cpg.flow_controlled
			     : library == LIBRARY_CFG ? service_cfg.flow_controlled
						      : 0;

	for (uint32_t id = 0; id < REQUEST_IDS; id++)
		if (ids >> id & 1u &&
		    strcmp(named(library, VERB_NONE, functions[library][id]).function, request->function) == 0)
			return true;
	return false;
}
