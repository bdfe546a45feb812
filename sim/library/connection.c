/*
 * Callbacks run outside the world and without the lock, one per step. So they may call any library function, inject a fault,
 * or leave by longjmp() as a failed cmocka assertion does.
 */
#include "sim/library/connection.h"

#include <stdarg.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"

#define STEP_TEXT_MAX 4096u
#define NO_CLIENT UINT32_MAX
/* Of one call. Periodic events, such as a quorum device's polls, would otherwise keep it waiting forever. */
#define BLOCK_MAX_NS (3600000 * SCENARIO_MS)

struct library_connection {
	uint64_t handle;
	struct votesim *sim; /* NULL once it is closed */
	struct connection_callbacks callbacks;
	uint32_t nodeid;
	char name[24];
	uint32_t client; /* its index in the scenario, if that has not been parsed again */
	void *context;
	bool is_broken;  /* its daemon is gone, and libvotequorum does not reconnect */
	int fd, peer_fd; /* a socket pair; -1 until fd_get */
	bool is_readable;
};

/* Open connections in ascending order of handle. */
static struct library_connection **connections;
static size_t connection_count;
static uint64_t last_handle;

static struct library_connection *find(uint64_t handle, enum client_library library)
{
	for (size_t i = connection_count; i-- > 0;)
		if (connections[i]->handle == handle)
			return connections[i]->callbacks.library == library ? connections[i] : NULL;
	return NULL;
}

static int unlock_with(int error)
{
	library_unlock();
	return error;
}

/* ---- clients of the scenario ---- */

static bool is_client_of(const struct scenario *scenario, uint32_t client,
			 const struct library_connection *connection)
{
	return client < scenario->client_count &&
	       scenario->nodes[scenario->clients[client].node].nodeid == connection->nodeid &&
	       strcmp(scenario->clients[client].name, connection->name) == 0;
}

static uint32_t client_of(struct library_connection *connection)
{
	const struct scenario *scenario = session_scenario(connection->sim->session);

	for (uint32_t i = 0; !is_client_of(scenario, connection->client, connection); i++) {
		connection->client = i < scenario->client_count ? i : NO_CLIENT;
		if (connection->client == NO_CLIENT)
			break;
	}
	return connection->client;
}

static bool is_name_free(struct library_connection *connection)
{
	const uint32_t index = client_of(connection);
	const struct world *world = session_world(connection->sim->session);
	const struct scenario_client *client;

	if (index == NO_CLIENT)
		return true;
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->sim == connection->sim && connections[i]->client == index)
			return false;
	client = &session_scenario(connection->sim->session)->clients[index];
	return (client->manual || client->awaits_first_call) && client->library == connection->callbacks.library &&
	       client->model == connection->callbacks.model && client->callbacks == CLIENT_ALL_CALLBACKS &&
	       client->in_callback == VERB_NONE && !(world && world_client(world, index).has_handle);
}

/* The first handle on a node is "client", the default name in steps. Names are reused, as each new one costs a replay. */
static void choose_name(struct library_connection *connection)
{
	(void)snprintf(connection->name, sizeof connection->name, "client");
	for (uint32_t number = 2; !is_name_free(connection); number++)
		(void)snprintf(connection->name, sizeof connection->name, "client%u", number);
}

static struct client_status status_of(struct library_connection *connection)
{
	const struct world *world = connection->sim ? session_world(connection->sim->session) : NULL;

	return world && !connection->is_broken ? world_client(world, client_of(connection))
					       : (struct client_status){0};
}

static bool can_dispatch(void *connection)
{
	const struct client_status status = status_of(connection);

	return status.queued || !status.is_connected;
}

/* ---- descriptors ---- */

static void update(struct library_connection *connection)
{
	const struct client_status status = status_of(connection);
	char byte = 0;

	connection->is_broken = !status.is_connected;
	if (connection->peer_fd < 0)
		return;
	if (connection->is_broken) {
		close(connection->peer_fd); /* POLLHUP, as from a daemon that died */
		connection->peer_fd = -1;
	} else if (connection->is_readable != (status.queued > 0)) {
		connection->is_readable = !connection->is_readable;
		(void)!(connection->is_readable ? send(connection->peer_fd, &byte, 1, MSG_NOSIGNAL)
						: recv(connection->fd, &byte, 1, 0));
	}
}

void connections_update(struct votesim *sim)
{
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->sim == sim)
			update(connections[i]);
}

void connections_detach(struct votesim *sim)
{
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->sim == sim) {
			connections[i]->sim = NULL;
			update(connections[i]);
		}
}

int connection_fd(uint64_t handle, enum client_library library, int *fd)
{
	struct library_connection *connection;
	int pair[2];

	library_lock();
	connection = find(handle, library);
	if (!connection || !fd)
		return unlock_with(connection ? VQ_ERR_INVALID_PARAM : VQ_ERR_BAD_HANDLE);
	if (connection->fd < 0) {
		if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, pair) != 0)
			return unlock_with(VQ_ERR_NO_RESOURCES);
		connection->fd = pair[0];
		connection->peer_fd = pair[1];
		update(connection);
	}
	*fd = connection->fd;
	return unlock_with(VQ_OK);
}

/* ---- calls ---- */

void connections_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct votesim *sim = ctx;
	const struct vq_notification *notification = observation->notification;

	(void)view;
	if (sim->call.verb == VERB_NONE || observation->client != sim->call.client)
		return;
	if (observation->kind == OBSERVE_REPLY && observation->verb == sim->call.verb) {
		sim->call.has_reply = true;
		sim->call.error = (int)observation->number;
		if (observation->reply)
			sim->call.info = observation->reply->info;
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

static int report_blocked(const struct library_connection *connection, enum verb verb)
{
	simulation_error(connection->sim,
			 "%s_%s() on node %u is still blocked, and no remaining event wakes it within an hour of "
			 "virtual time: it returns CS_ERR_TIMEOUT",
			 client_library_name(connection->callbacks.library), verb_name(verb), connection->nodeid);
	return VQ_ERR_TIMEOUT;
}

/* A settled cluster is settled again afterwards. In the middle of a change, no more time passes than the reply takes. */
static int run_step(const struct library_connection *connection, enum verb verb, const char *keys)
{
	struct votesim *sim = connection->sim;
	const struct world *world = session_world(sim->session);
	const bool in_step = session_in_step(sim->session), settles = !in_step || world_view(world).settled(world);
	char step[STEP_TEXT_MAX];

	(void)snprintf(step, sizeof step, "%s: {node: %u, client: %s%s}%s", verb_name(verb), connection->nodeid,
		       connection->name, keys, in_step ? "\nsettle: false" : "");
	return simulation_run(sim, step, settles ? UNTIL_SETTLED : UNTIL_BEGUN);
}

static int call(struct library_connection *connection, enum verb verb, const char *keys)
{
	struct votesim *sim = connection->sim;
	uint32_t steps;
	char line[64];

	if (connection->is_broken)
		return VQ_ERR_LIBRARY;
	sim->call.client = client_of(connection) == NO_CLIENT ? session_scenario(sim->session)->client_count
							      : connection->client;
	sim->call.verb = verb;
	sim->call.has_reply = sim->call.has_callback = false;
	if (run_step(connection, verb, keys) == VOTESIM_INVALID) {
		sim->call.verb = VERB_NONE;
		return VQ_ERR_LIBRARY;
	}
	steps = session_scenario(sim->session)->step_count;
	if (!sim->call.has_reply &&
	    !simulation_wait(sim, session_now_ns(sim->session) + BLOCK_MAX_NS, has_reply, sim))
		sim->call.error = report_blocked(connection, verb);
	sim->call.verb = VERB_NONE;
	if (sim->call.error != VQ_OK && sim->call.has_reply && steps == session_scenario(sim->session)->step_count) {
		(void)snprintf(line, sizeof line, "expect: {reply: %s}", vq_error_name(sim->call.error));
		open_scenario_annotate(session_source(sim->session), line);
	}
	if (sim->call.error == VQ_ERR_LIBRARY) {
		connection->is_broken = true;
		update(connection);
	}
	return sim->call.error;
}

int connection_call(uint64_t handle, enum client_library library, enum verb verb, struct vq_info *info,
		    const char *format, ...)
{
	struct library_connection *connection;
	char keys[STEP_TEXT_MAX - 128];
	va_list arguments;
	int error;

	va_start(arguments, format);
	(void)vsnprintf(keys, sizeof keys, format, arguments);
	va_end(arguments);
	library_lock();
	connection = find(handle, library);
	error = connection ? call(connection, verb, keys) : VQ_ERR_BAD_HANDLE;
	if (error == VQ_OK && info)
		*info = connection->sim->call.info;
	return unlock_with(error);
}

int connection_open(uint64_t *handle, const struct connection_callbacks *callbacks)
{
	struct library_connection connection = {
		.callbacks = *callbacks, .client = NO_CLIENT, .fd = -1, .peer_fd = -1};
	int error;

	if (!handle)
		return VQ_ERR_INVALID_PARAM;
	library_lock();
	connection.sim = simulation_selected(&connection.nodeid);
	if (!connection.sim)
		return unlock_with(VQ_ERR_LIBRARY);
	choose_name(&connection);
	error = call(&connection, VERB_INITIALIZE,
		     callbacks->library == LIBRARY_VOTEQUORUM ? ", dispatch: manual"
		     : callbacks->model                       ? ", dispatch: manual, library: quorum, model: 1"
							      : ", dispatch: manual, library: quorum");
	if (error != VQ_OK)
		return unlock_with(error);
	*handle = connection.handle = ++last_handle;
	(void)client_of(&connection);
	connections = reallocate(connections, connection_count + 1, sizeof(struct library_connection *));
	connections[connection_count++] = memcpy(allocate(1, sizeof connection), &connection, sizeof connection);
	return unlock_with(VQ_OK);
}

int connection_close(uint64_t handle, enum client_library library)
{
	struct library_connection *connection;
	size_t i = 0;

	library_lock();
	connection = find(handle, library);
	if (!connection)
		return unlock_with(VQ_ERR_BAD_HANDLE);
	if (!connection->is_broken)
		(void)call(connection, VERB_FINALIZE, "");
	else if (connection->sim && session_world(connection->sim->session) &&
		 !session_result(connection->sim->session)->stuck)
		(void)run_step(connection, VERB_KILL,
			       ""); /* a scenario's client would reconnect in order to finalize */
	while (connections[i] != connection)
		i++;
	memmove(connections + i, connections + i + 1, (--connection_count - i) * sizeof(struct library_connection *));
	if (!connection_count) {
		free(connections);
		connections = NULL;
	}
	if (connection->fd >= 0)
		close(connection->fd);
	if (connection->peer_fd >= 0)
		close(connection->peer_fd);
	free(connection);
	return unlock_with(VQ_OK);
}

/* A handle that the test never finalized is not the test's leak. */
__attribute__((destructor)) static void free_connections(void)
{
	while (connection_count && !connections[connection_count - 1]->sim)
		free(connections[--connection_count]);
	if (!connection_count) {
		free(connections);
		connections = NULL;
	}
}

/* ---- dispatch ---- */

/* Unlocks, and calls the application. The lists are on the stack, so that a longjmp() leaks nothing. */
static void deliver_unlocked(const struct library_connection *connection)
{
	const struct connection_callbacks callbacks = connection->callbacks;
	const uint64_t handle = connection->handle;
	struct vq_notification notification = connection->sim->call.callback;
	struct vq_entry entries[notification.count + 1];
	uint32_t lists[3 * notification.count + 1];

	notification.entries = memcpy(entries, connection->sim->call.entries, notification.count * sizeof *entries);
	library_unlock();
	callbacks.deliver(&callbacks, handle, &notification, lists);
}

int connection_dispatch(uint64_t handle, enum client_library library, int type)
{
	const bool blocks = type == VQ_DISPATCH_ONE || type == VQ_DISPATCH_BLOCKING;
	const bool takes_one = type == VQ_DISPATCH_ONE || type == VQ_DISPATCH_ONE_NONBLOCKING;
	uint64_t deadline_ns = 0;

	if (!blocks && !takes_one && type != VQ_DISPATCH_ALL)
		return VQ_ERR_INVALID_PARAM;
	for (bool is_first = true;; is_first = false) {
		struct library_connection *connection;
		int error;

		library_lock();
		while ((connection = find(handle, library)) && blocks && !can_dispatch(connection) &&
		       !pthread_equal(connection->sim->owner, pthread_self()))
			library_wait();
		if (!connection)
			return unlock_with(VQ_ERR_BAD_HANDLE);
		if (is_first && connection->sim)
			deadline_ns = session_now_ns(connection->sim->session) + BLOCK_MAX_NS;
		if (blocks && !can_dispatch(connection) &&
		    !simulation_wait(connection->sim, deadline_ns, can_dispatch, connection))
			return unlock_with(report_blocked(connection, VERB_DISPATCH));
		if (!can_dispatch(connection) && !is_first)
			return unlock_with(VQ_OK);
		error = call(connection, VERB_DISPATCH,
			     takes_one || can_dispatch(connection) ? ", type: ONE_NONBLOCKING" : ", type: ALL");
		if (error != VQ_OK || !connection->sim->call.has_callback)
			return unlock_with(error);
		deliver_unlocked(connection);
		if (takes_one)
			return VQ_OK;
	}
}

/* ---- context ---- */

int connection_get_context(uint64_t handle, enum client_library library, void **context)
{
	const struct library_connection *connection;

	library_lock();
	connection = find(handle, library);
	if (connection && context)
		*context = connection->context;
	return unlock_with(!connection ? VQ_ERR_BAD_HANDLE : context ? VQ_OK : VQ_ERR_INVALID_PARAM);
}

int connection_set_context(uint64_t handle, enum client_library library, void *context)
{
	struct library_connection *connection;

	library_lock();
	connection = find(handle, library);
	if (connection)
		connection->context = context;
	return unlock_with(connection ? VQ_OK : VQ_ERR_BAD_HANDLE);
}
