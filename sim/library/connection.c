/*
 * Callbacks run outside the world and without the lock, one at a time. So they may call any library function, inject a fault,
 * or leave by longjmp() as a failed cmocka assertion does.
 */
#include "sim/library/connection.h"

#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/library/waiting.h"

static const char *const prefixes[] = {
	[API_VOTEQUORUM] = "votequorum", [API_QUORUM] = "quorum", [API_CMAP] = "cmap",
	[API_CFG] = "corosync_cfg",      [API_CPG] = "cpg",
};

/* Open connections in ascending order of handle. */
static struct library_connection **connections;
static size_t connection_count;
static uint64_t last_handle;

/* ---- the table ---- */

void *connection_new(const struct connection_kind *kind, enum library_api api, size_t size)
{
	struct library_connection head = {.kind = kind, .handle.api = api, .fd = -1, .peer_fd = -1};

	head.sim = simulation_selected(&head.nodeid);
	return head.sim ? memcpy(allocate(1, size), &head, sizeof head) : NULL;
}

uint64_t connection_add(struct library_connection *connection)
{
	connections = reallocate(connections, connection_count + 1, sizeof(struct library_connection *));
	connections[connection_count++] = connection;
	return connection->handle.number = ++last_handle;
}

void *connection_find(struct library_handle handle)
{
	for (size_t i = connection_count; i-- > 0;)
		if (connections[i]->handle.number == handle.number)
			return connections[i]->handle.api == handle.api && !connections[i]->is_finalized
				       ? connections[i]
				       : NULL;
	return NULL;
}

void *connection_each(const struct votesim *sim, const struct connection_kind *kind, size_t *index)
{
	while (*index < connection_count) {
		struct library_connection *connection = connections[(*index)++];

		if (connection->sim == sim && connection->kind == kind)
			return connection;
	}
	return NULL;
}

static void destroy(struct library_connection *connection)
{
	size_t i = 0;

	connection->kind->close(connection);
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
}

/* As in the real libraries, a dispatch that is blocked keeps a finalized connection open until its next event. */
static void destroy_if_unused(struct library_connection *connection)
{
	if (connection->is_finalized && !connection->blocked)
		destroy(connection);
}

int votesim_private_finalize(struct library_handle handle)
{
	struct library_connection *connection;

	library_lock();
	connection = connection_find(handle);
	if (!connection)
		return library_unlock_with(VQ_ERR_BAD_HANDLE);
	connection->is_finalized = true;
	destroy_if_unused(connection);
	return library_unlock_with(VQ_OK);
}

/* A handle that the test never finalized is not the test's leak. */
__attribute__((destructor)) static void free_connections(void)
{
	while (connection_count && !connections[connection_count - 1]->sim &&
	       !connections[connection_count - 1]->blocked)
		destroy(connections[connection_count - 1]);
}

/* ---- errors of the caller ---- */

int connection_blocked(const struct library_connection *connection, const char *function)
{
	simulation_error(connection->sim,
			 "%s_%s() on node %u is still blocked, and no remaining event wakes it within an hour of "
			 "virtual time: it returns CS_ERR_TIMEOUT",
			 prefixes[connection->handle.api], function, connection->nodeid);
	return VQ_ERR_TIMEOUT;
}

static void fail_call(struct library_handle handle, const char *function, const char *what)
{
	const struct library_connection *connection = connection_find(handle);
	struct votesim *sim = connection ? connection->sim : simulation_selected(&(uint32_t){0});

	if (!sim)
		return;
	simulation_error(sim, "FAILED %s_%s(): %s", prefixes[handle.api], function, what);
	simulation_fail(sim);
}

static int fail_null(struct library_handle handle, const char *function)
{
	fail_call(handle, function, "an argument is NULL, which crashes the real library");
	return VQ_ERR_INVALID_PARAM;
}

int votesim_private_null(struct library_handle handle, const char *function)
{
	library_lock();
	if (handle.number && !connection_find(handle))
		return library_unlock_with(VQ_ERR_BAD_HANDLE);
	return library_unlock_with(fail_null(handle, function));
}

int votesim_private_unsupported(struct library_handle handle, const char *function, const char *what)
{
	library_lock();
	fail_call(handle, function, what);
	return library_unlock_with(VQ_ERR_NOT_SUPPORTED);
}

/* ---- descriptors ---- */

static struct connection_status status_of(struct library_connection *connection)
{
	return connection->sim && !connection->is_broken && session_world(connection->sim->session)
		       ? connection->kind->status(connection)
		       : (struct connection_status){0};
}

static bool can_dispatch(void *connection)
{
	const struct connection_status status = status_of(connection);

	return status.has_events || !status.is_connected;
}

void connection_update(struct library_connection *connection)
{
	const struct connection_status status = status_of(connection);
	const bool was_readable = connection->is_readable;
	char byte = 0;

	connection->is_broken = !status.is_connected;
	connection->is_readable = status.has_events;
	if (connection->peer_fd < 0)
		return;
	if (connection->is_broken) {
		close(connection->peer_fd); /* POLLHUP, as from a daemon that died */
		connection->peer_fd = -1;
	} else if (connection->is_readable != was_readable) {
		(void)!(connection->is_readable ? send(connection->peer_fd, &byte, 1, MSG_NOSIGNAL)
						: recv(connection->fd, &byte, 1, 0));
	}
}

void connections_update(struct votesim *sim)
{
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->sim == sim)
			connection_update(connections[i]);
}

bool connections_have_changed(void *sim)
{
	for (size_t i = 0; i < connection_count; i++) {
		struct library_connection *connection = connections[i];
		struct connection_status status;

		if (connection->sim != sim || connection->is_broken)
			continue;
		status = status_of(connection);
		if (!status.is_connected || status.has_events != connection->is_readable)
			return true;
	}
	return false;
}

void connections_detach(struct votesim *sim)
{
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->sim == sim) {
			connections[i]->sim = NULL;
			connection_update(connections[i]);
		}
}

int votesim_private_fd_get(struct library_handle handle, int *fd)
{
	struct library_connection *connection;
	int pair[2], error;

	library_lock();
	connection = connection_find(handle);
	if (!connection || !fd)
		return library_unlock_with(connection ? fail_null(handle, "fd_get") : VQ_ERR_BAD_HANDLE);
	error = connection->kind->fd_error && !connection->is_broken ? connection->kind->fd_error(connection) : VQ_OK;
	if (error != VQ_OK)
		return library_unlock_with(error);
	if (connection->fd < 0) {
		if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, pair) != 0)
			return library_unlock_with(VQ_ERR_NO_RESOURCES);
		connection->fd = pair[0];
		connection->peer_fd = pair[1];
		connection->is_readable = false;
		connection_update(connection);
	}
	*fd = connection->fd;
	return library_unlock_with(VQ_OK);
}

bool connection_has_fd(int fd)
{
	for (size_t i = 0; i < connection_count; i++)
		if (connections[i]->fd == fd)
			return true;
	return false;
}

/* ---- dispatch ---- */

static void on_cancel(void *connection)
{
	((struct library_connection *)connection)->blocked--;
	destroy_if_unused(connection);
}

/*
 * Without libvotesim-time, only the simulation's own thread advances it, and the others wait for that. False: the own thread
 * has waited in vain until the deadline.
 */
static bool await_event(struct library_connection *connection, uint64_t deadline_ns)
{
	struct wait_condition condition = {.is_ready = can_dispatch, .cancelled = on_cancel, .ctx = connection};
	enum companion_wait result = WAIT_READY;

	while (!can_dispatch(connection) && result != WAIT_TIMED_OUT) {
		const bool is_owner = pthread_equal(connection->sim->owner, pthread_self());

		if (is_owner && !waiting_is_virtual(connection->sim))
			return simulation_wait(connection->sim, deadline_ns, can_dispatch, connection);
		condition.deadline_ns = is_owner ? deadline_ns : TIME_NEVER;
		connection->blocked++;
		result = waiting_wait(connection->sim, &condition);
		connection->blocked--;
	}
	return result != WAIT_TIMED_OUT;
}

void connection_release(struct library_connection *connection)
{
	destroy_if_unused(connection);
	library_unlock();
}

static int release_with(struct library_connection *connection, int error)
{
	connection_release(connection);
	return error;
}

int votesim_private_dispatch(struct library_handle handle, int type)
{
	const bool blocks = type != VQ_DISPATCH_ALL && type != VQ_DISPATCH_ONE_NONBLOCKING;
	const bool takes_one = type == VQ_DISPATCH_ONE || type == VQ_DISPATCH_ONE_NONBLOCKING;
	uint64_t deadline_ns = 0;

	/* The other libraries take an unknown type for CS_DISPATCH_BLOCKING. */
	if (handle.api < API_CMAP && blocks && !takes_one && type != VQ_DISPATCH_BLOCKING)
		return VQ_ERR_INVALID_PARAM;
	for (bool is_first = true;; is_first = false) {
		struct library_connection *connection;
		bool has_event = false;
		int error;

		library_lock();
		connection = connection_find(handle); /* a callback may have finalized it */
		if (!connection)
			return library_unlock_with(VQ_ERR_BAD_HANDLE);
		if (!is_first && (takes_one || (!blocks && !can_dispatch(connection))))
			return library_unlock_with(VQ_OK);
		if (is_first && connection->sim)
			deadline_ns = session_now_ns(connection->sim->session) + BLOCK_MAX_NS;
		if (blocks && !await_event(connection, deadline_ns))
			return release_with(connection, connection_blocked(connection, "dispatch"));
		error = connection->is_broken ? VQ_ERR_LIBRARY
					      : connection->kind->take(connection, takes_one, &has_event);
		if (error != VQ_OK || !has_event)
			return release_with(connection, error);
		error = connection->kind->deliver(connection);
		if (error != VQ_OK && takes_one)
			return error;
	}
}

/* ---- context ---- */

int votesim_private_context_get(struct library_handle handle, void **context)
{
	const struct library_connection *connection;

	library_lock();
	connection = connection_find(handle);
	if (!connection || !context)
		return library_unlock_with(connection ? fail_null(handle, "context_get") : VQ_ERR_BAD_HANDLE);
	*context = connection->context;
	return library_unlock_with(VQ_OK);
}

int votesim_private_context_set(struct library_handle handle, void *context)
{
	struct library_connection *connection;

	library_lock();
	connection = connection_find(handle);
	if (connection)
		connection->context = context;
	return library_unlock_with(connection ? VQ_OK : VQ_ERR_BAD_HANDLE);
}
