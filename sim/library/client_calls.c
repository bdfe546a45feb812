#include "sim/library/client_calls.h"

#include <stdarg.h>

#include "sim/base/ensure.h"
#include "sim/library/connection.h"
#include "sim/world/stepping.h"

#define STEP_TEXT_MAX (2 * VQ_EXTRA_INFO_MAX + 512)
#define NO_CLIENT UINT32_MAX

struct client_handle {
	struct library_connection base;
	struct connection_callbacks callbacks;
	char name[24];
	uint32_t index; /* in the scenario, if that has not been parsed again */
};

static const struct connection_kind client_kind;

/* ---- clients of the scenario ---- */

static bool is_client_of(const struct scenario *scenario, uint32_t index, const struct client_handle *client)
{
	return index < scenario->client_count &&
	       scenario->nodes[scenario->clients[index].node].nodeid == client->base.nodeid &&
	       strcmp(scenario->clients[index].name, client->name) == 0;
}

static uint32_t index_of(struct client_handle *client)
{
	const struct scenario *scenario = session_scenario(client->base.sim->session);

	for (uint32_t i = 0; !is_client_of(scenario, client->index, client); i++) {
		client->index = i < scenario->client_count ? i : NO_CLIENT;
		if (client->index == NO_CLIENT)
			break;
	}
	return client->index;
}

static bool has_options(const struct scenario *scenario, uint32_t index, const struct connection_callbacks *callbacks)
{
	const struct scenario_client *named = &scenario->clients[index];
	const bool has_library = named->library == callbacks->library && named->model == callbacks->model;

	if (named->callbacks != scenario_callbacks(scenario) || named->in_callback != VERB_NONE)
		return false;
	return named->awaits_first_call ? has_library || named->library == LIBRARY_VOTEQUORUM
					: has_library && named->manual;
}

static bool is_name_free(struct client_handle *client)
{
	const struct votesim *sim = client->base.sim;
	const struct world *world = session_world(sim->session);
	const uint32_t index = index_of(client);
	const struct client_handle *other;

	if (index == NO_CLIENT)
		return true;
	for (size_t i = 0; (other = connection_each(sim, &client_kind, &i));)
		if (is_client_of(session_scenario(sim->session), index, other))
			return false;
	return has_options(session_scenario(sim->session), index, &client->callbacks) &&
	       !(world && world_client(world, index).has_handle);
}

/* The first handle on a node is "client", the default name in steps. Names are reused, as each new one costs a replay. */
static void choose_name(struct client_handle *client)
{
	(void)snprintf(client->name, sizeof client->name, "client");
	for (uint32_t number = 2; !is_name_free(client); number++)
		(void)snprintf(client->name, sizeof client->name, "client%u", number);
}

/* ---- calls ---- */

void clients_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct votesim *sim = ctx;
	const struct vq_notification *notification = observation->notification;

	if (sim->call.verb == VERB_NONE ||
	    (observation->kind != OBSERVE_REPLY && observation->kind != OBSERVE_CALLBACK) ||
	    !is_client_of(session_scenario(sim->session), observation->client, sim->call.caller))
		return;
	if (observation->kind == OBSERVE_REPLY && observation->verb == sim->call.verb) {
		sim->call.has_reply = true;
		sim->call.error = (int)observation->number;
		if (observation->reply)
			sim->call.info = observation->reply->info;
		sim->call.extra_size = (uint32_t)observation->size;
		if (observation->size)
			memcpy(sim->call.extra, observation->data, observation->size);
	} else if (observation->kind == OBSERVE_CALLBACK) {
		sim->call.has_callback = true;
		sim->call.callback = *notification;
		sim->call.entries = reallocate(sim->call.entries, notification->count, sizeof *notification->entries);
		if (notification->count)
			memcpy(sim->call.entries, notification->entries,
			       notification->count * sizeof *notification->entries);
	}
}

static bool has_reply(void *sim)
{
	return ((const struct votesim *)sim)->call.has_reply;
}

static bool run_step(const struct client_handle *client, enum verb verb, const char *keys)
{
	char step[STEP_TEXT_MAX];

	(void)snprintf(step, sizeof step, "%s: {node: %u, client: %s%s}", verb_name(verb), client->base.nodeid,
		       client->name, keys);
	return simulation_call(client->base.sim, step);
}

/* The error is the caller's to handle. A saved session expects it. */
static void accept_error(struct votesim *sim, uint64_t step)
{
	char line[64];

	session_accept_error(sim->session, step, sim->call.error);
	(void)snprintf(line, sizeof line, "expect: {reply: %s}", vq_error_name(sim->call.error));
	if (step + 1 == session_step_count(sim->session))
		open_scenario_annotate(session_source(sim->session), line);
}

static int call(struct client_handle *client, enum verb verb, const char *keys)
{
	struct votesim *sim = client->base.sim;
	uint64_t steps;

	if (client->base.is_broken)
		return VQ_ERR_LIBRARY;
	sim->call.caller = client;
	sim->call.verb = verb;
	sim->call.has_reply = sim->call.has_callback = false;
	if (!run_step(client, verb, keys)) {
		sim->call.verb = VERB_NONE;
		return VQ_ERR_LIBRARY;
	}
	steps = session_step_count(sim->session);
	if (!sim->call.has_reply &&
	    !simulation_wait(sim, session_now_ns(sim->session) + BLOCK_MAX_NS, has_reply, sim))
		sim->call.error = connection_blocked(&client->base, verb_name(verb));
	sim->call.verb = VERB_NONE;
	if (sim->call.error != VQ_OK && sim->call.has_reply)
		accept_error(sim, steps - 1);
	if (sim->call.error == VQ_ERR_LIBRARY) {
		client->base.is_broken = true;
		connection_update(&client->base);
	}
	return sim->call.error;
}

int client_call(struct library_handle handle, enum verb verb, struct vq_info *info, const char *format, ...)
{
	struct client_handle *client;
	char keys[STEP_TEXT_MAX - 128];
	va_list arguments;
	int error;

	va_start(arguments, format);
	(void)vsnprintf(keys, sizeof keys, format, arguments);
	va_end(arguments);
	library_lock();
	client = connection_find(handle);
	error = client ? call(client, verb, keys) : VQ_ERR_BAD_HANDLE;
	if (error == VQ_OK && info)
		*info = client->base.sim->call.info;
	return library_unlock_with(error);
}

int client_get_extra_info(struct library_handle handle, uint32_t nodeid, uint32_t *size, void *bytes)
{
	struct client_handle *client;
	char keys[32];
	int error;

	(void)snprintf(keys, sizeof keys, ", of: %u", nodeid);
	library_lock();
	client = connection_find(handle);
	error = client ? call(client, VERB_GET_EXTRA_INFO, keys) : VQ_ERR_BAD_HANDLE;
	if (error == VQ_OK) {
		*size = client->base.sim->call.extra_size;
		memcpy(bytes, client->base.sim->call.extra, *size);
	}
	return library_unlock_with(error);
}

int client_open(uint64_t *handle, const struct connection_callbacks *callbacks)
{
	const enum library_api api = callbacks->library == LIBRARY_QUORUM ? API_QUORUM : API_VOTEQUORUM;
	struct client_handle *client;
	int error;

	if (!handle)
		return votesim_private_null((struct library_handle){0, api}, "initialize");
	library_lock();
	client = connection_new(&client_kind, api, sizeof *client);
	if (!client)
		return library_unlock_with(VQ_ERR_LIBRARY);
	client->callbacks = *callbacks;
	client->index = NO_CLIENT;
	choose_name(client);
	error = call(client, VERB_INITIALIZE,
		     api == API_VOTEQUORUM ? ", dispatch: manual"
		     : callbacks->model    ? ", dispatch: manual, library: quorum, model: 1"
					   : ", dispatch: manual, library: quorum");
	if (error != VQ_OK) {
		free(client);
		return library_unlock_with(error);
	}
	*handle = connection_add(&client->base);
	return library_unlock_with(VQ_OK);
}

/* ---- struct connection_kind ---- */

static struct client_handle *client_of(struct library_connection *connection)
{
	return (struct client_handle *)connection;
}

static struct connection_status status(struct library_connection *connection)
{
	const struct client_status seen =
		world_client(session_world(connection->sim->session), index_of(client_of(connection)));

	return (struct connection_status){seen.is_connected, seen.queued > 0};
}

static int take_event(struct library_connection *connection, bool takes_one, bool *has_event)
{
	const int error = call(client_of(connection), VERB_DISPATCH,
			       takes_one || connection->is_readable ? ", type: ONE_NONBLOCKING" : ", type: ALL");

	*has_event = connection->sim->call.has_callback;
	return error;
}

/* The lists are on the stack, so that a longjmp() leaks nothing. */
static int deliver(struct library_connection *connection)
{
	const struct connection_callbacks callbacks = client_of(connection)->callbacks;
	const uint64_t handle = connection->handle.number;
	struct vq_notification notification = connection->sim->call.callback;
	struct vq_entry entries[notification.count + 1];
	uint32_t lists[3 * notification.count + 1];

	notification.entries = memcpy(entries, connection->sim->call.entries, notification.count * sizeof *entries);
	connection_release(connection);
	callbacks.deliver(&callbacks, handle, &notification, lists);
	return VQ_OK;
}

/* fd_get is a step only if a fault names it. */
static int fd_error(struct library_connection *connection)
{
	const struct step *fault = world_pending_fault(session_world(connection->sim->session),
						       index_of(client_of(connection)), VERB_FD_GET);

	return fault && fault->fault_call == VERB_FD_GET ? call(client_of(connection), VERB_FD_GET, "") : VQ_OK;
}

static void close_client(struct library_connection *connection)
{
	const struct votesim *sim = connection->sim;

	if (!connection->is_broken)
		(void)call(client_of(connection), VERB_FINALIZE, "");
	else if (sim && session_world(sim->session) && !session_result(sim->session)->stuck)
		(void)run_step(client_of(connection), VERB_KILL,
			       ""); /* a scenario's client would reconnect to finalize */
}

static const struct connection_kind client_kind = {status, take_event, deliver, fd_error, close_client};
