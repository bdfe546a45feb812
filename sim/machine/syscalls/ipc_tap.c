/*
 * libqb passes messages through shared memory, where no system call shows them. So its functions are wrapped on both sides.
 * A client reports its requests and what it reads. corosync reports its events, and the end of a client that has died.
 *
 * These functions run as part of the program, outside the handler of system calls.
 */
#include "sim/machine/syscalls/ipc_tap.h"

#include <errno.h>
#include <linux/futex.h>
#include <sys/uio.h>

#include "sim/machine/syscalls/library_calls.h"
#include "sim/machine/syscalls/loaded_objects.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/turn.h"

#define TAPPED_HANDLES 1024u
#define TAPPED_SERVICES 6u
#define WRAPPER __attribute__((visibility("default")))
#define WRAPPED(name)                                            \
	({                                                       \
		static struct cached_function cached;            \
		(__typeof__(name) *)find_cached(&cached, #name); \
	})

extern long program_syscall(long number, ...) __asm__("syscall") __attribute__((weak));
extern int *program_errno(void) __asm__("__errno_location") __attribute__((weak));

/* As in <qb/qbipcs.h>, which need not be installed. */
struct server_handlers {
	int32_t (*accept)(void *handle, uint32_t uid, uint32_t gid);
	void *created;
	int32_t (*process)(void *handle, void *request, size_t size);
	int32_t (*closed)(void *handle);
	void *destroyed;
};

struct server_statistics {
	uint32_t client_pid;
	uint64_t counters[15];
};

WRAPPER void *qb_ipcc_connect(const char *name, size_t size_max);
int32_t qb_ipcs_service_id_get(void *handle);
int32_t qb_ipcs_connection_stats_get(void *handle, struct server_statistics *statistics, int32_t clears);

static struct tapped_handle {
	const void *handle; /* libqb's; NULL: the entry is free */
	struct tapped_connection connection;
} tapped_handles[TAPPED_HANDLES];
static uint32_t tapped_handles_used;
static struct server_handlers daemon_handlers[TAPPED_SERVICES];

struct cached_function {
	uintptr_t address;
	const void *dynamic_section; /* of its library, which a program may unload */
};

static uintptr_t find_cached(struct cached_function *cached, const char *name)
{
	const struct link_map *object = object_of_code(cached->address);

	if (!object || object->l_ld != cached->dynamic_section) {
		cached->address = find_next_function(name);
		object = object_of_code(cached->address);
		cached->dynamic_section = object ? object->l_ld : NULL;
	}
	return cached->address;
}

/* corosync's id of the service; TAPPED_SERVICES: it is none, or the program is not on a virtual node. */
static uint32_t corosync_service(const char *name)
{
	static const char names[TAPPED_SERVICES][12] = {"cmap", "cfg", "cpg", "quorum", "", "votequorum"};

	for (uint32_t i = 0; i < TAPPED_SERVICES && shared; i++)
		if (*name && text_equals(name, names[i]))
			return i;
	return TAPPED_SERVICES;
}

static uint32_t tapped_service(const char *name)
{
	return shared && shared->ipc_tap.is_used ? corosync_service(name) : TAPPED_SERVICES;
}

static struct tapped_handle *find_handle(const void *handle)
{
	for (uint32_t i = 0; i < tapped_handles_used; i++)
		if (tapped_handles[i].handle == handle)
			return &tapped_handles[i];
	return NULL;
}

/* Only a program that leaks its handles fills the table. It loses one of them. */
static void add_handle(const void *handle, struct tapped_connection connection)
{
	struct tapped_handle *entry = find_handle(NULL);

	if (!entry)
		entry = &tapped_handles[tapped_handles_used < TAPPED_HANDLES ? tapped_handles_used++
									     : connection.serial % TAPPED_HANDLES];
	*entry = (struct tapped_handle){handle, connection};
}

static void remove_handle(const void *handle)
{
	struct tapped_handle *entry = find_handle(handle);

	if (entry)
		*entry = (struct tapped_handle){0};
}

static struct tapped_connection connection_of_handle(const void *handle)
{
	const struct tapped_handle *entry = find_handle(handle);

	return entry ? entry->connection : (struct tapped_connection){0};
}

/* ---- reports ---- */

static struct tapped_thread *my_tapped_thread(void)
{
	return &shared->tapped_threads[my_slot() - shared->threads];
}

/* Through libc, so that the call is intercepted like any other of the program. */
static void wait_while_equal(_Atomic uint32_t *word, uint32_t value)
{
	const int error = *program_errno();

	while (*word == value)
		program_syscall(SYS_futex, word, FUTEX_WAIT, value, NULL);
	*program_errno() = error;
}

static void report_parts(struct tapped_connection connection, enum tapped_action action, const struct iovec *parts,
			 size_t count)
{
	struct ipc_report *report;

	if (!connection.serial)
		return;
	wait_while_equal(&shared->ipc_tap.count, IPC_TAP_REPORTS);
	report = &shared->ipc_tap.reports[shared->ipc_tap.count++ % IPC_TAP_REPORTS];
	report->connection = connection;
	report->node = node;
	report->action = action;
	report->size = 0;
	for (size_t i = 0; i < count; i++) {
		const size_t left = TAPPED_BYTES_MAX - report->size;
		const size_t size = parts[i].iov_len < left ? parts[i].iov_len : left;

		memcpy(report->bytes + report->size, parts[i].iov_base, size);
		report->size += (uint32_t)size;
	}
	shared->handoff.clock_limit_ns = 0;
	if (!tapped_action_waits(action))
		return;
	my_tapped_thread()->held_serial = connection.serial;
	wait_while_equal(&my_tapped_thread()->held_serial, connection.serial);
}

static void report_bytes(struct tapped_connection connection, enum tapped_action action, void *bytes, size_t size)
{
	report_parts(connection, action, &(struct iovec){bytes, size}, size > 0);
}

static void report_closed(const void *handle)
{
	report_bytes(connection_of_handle(handle), TAPPED_CLOSED, NULL, 0);
	remove_handle(handle);
}

/* ---- in a client ---- */

static void *connect_and_report(const char *name, size_t size_max)
{
	struct tapped_connection connection = {.service = tapped_service(name)};
	void *handle;
	int error;

	connection.program = connection.service < TAPPED_SERVICES ? my_slot()->program_plus_one - 1 : SHARED_CLIENTS;
	if (connection.program >= SHARED_CLIENTS || !shared->ipc_tap.is_tapped[connection.program])
		return WRAPPED(qb_ipcc_connect)(name, size_max);
	connection.serial = ++shared->ipc_tap.serials;
	report_bytes(connection, TAPPED_CONNECTS, &my_slot()->host_pid, sizeof(uint32_t));
	my_tapped_thread()->opening = connection;
	handle = WRAPPED(qb_ipcc_connect)(name, size_max);
	my_tapped_thread()->opening.serial = 0;
	error = handle ? 0 : *program_errno();
	if (handle)
		add_handle(handle, connection);
	report_bytes(connection, TAPPED_CONNECTED, &error, sizeof error);
	return handle;
}

WRAPPER void *qb_ipcc_connect(const char *name, size_t size_max)
{
	void *handle = connect_and_report(name, size_max);

	library_call_report(__builtin_return_address(0), LIBRARY_CONNECT, handle ? 0 : *program_errno());
	return handle;
}

WRAPPER ssize_t qb_ipcc_sendv_recv(void *handle, const struct iovec *parts, uint32_t count, void *response,
				   size_t size_max, int32_t timeout_ms)
{
	const struct tapped_connection connection = connection_of_handle(handle);
	ssize_t size;

	report_parts(connection, TAPPED_REQUESTS, parts, count);
	size = WRAPPED(qb_ipcc_sendv_recv)(handle, parts, count, response, size_max, timeout_ms);
	if (size >= 0)
		report_bytes(connection, TAPPED_RESPONSE, response, (size_t)size);
	else
		report_bytes(connection, TAPPED_FAILURE, &(int){(int)-size}, sizeof(int));
	if (count && parts->iov_len >= sizeof(uint32_t))
		library_call_report(__builtin_return_address(0), *(const uint32_t *)parts->iov_base,
				    size < 0 ? (int)-size : 0);
	if (size == -ENOTCONN) /* a loop on a dead handle must not flood the run */
		remove_handle(handle);
	return size;
}

static bool is_in_libcpg(const void *code)
{
	const struct link_map *object = object_of_code((uintptr_t)code);

	return object && object_has_name(object, "libcpg.so");
}

/* Flow control fails a multicast inside the library, so not even the simulated corosync learns of it. */
WRAPPER ssize_t qb_ipcc_sendv(void *handle, const struct iovec *parts, size_t count)
{
	const ssize_t sent = WRAPPED(qb_ipcc_sendv)(handle, parts, count);

	if (sent == -EAGAIN && shared && my_slot()->program_plus_one - 1 < SHARED_CLIENTS &&
	    is_in_libcpg(__builtin_return_address(0))) {
		shared->clients[my_slot()->program_plus_one - 1].has_failed_multicast = 1;
		shared->handoff.clock_limit_ns = 0;
	}
	return sent;
}

WRAPPER ssize_t qb_ipcc_event_recv(void *handle, void *event, size_t size_max, int32_t timeout_ms)
{
	const ssize_t size = WRAPPED(qb_ipcc_event_recv)(handle, event, size_max, timeout_ms);

	if (size > 0)
		report_bytes(connection_of_handle(handle), TAPPED_READ, NULL, 0);
	if (size == -ENOTCONN)
		library_call_report(__builtin_return_address(0), LIBRARY_DISPATCH, ENOTCONN);
	return size;
}

WRAPPER void qb_ipcc_disconnect(void *handle)
{
	report_closed(handle);
	WRAPPED(qb_ipcc_disconnect)(handle);
}

/* ---- in corosync ---- */

static int32_t on_client_accepted(void *handle, uint32_t uid, uint32_t gid)
{
	const uint32_t service = (uint32_t)WRAPPED(qb_ipcs_service_id_get)(handle);
	struct server_statistics statistics = {0};

	remove_handle(handle); /* a refused connection may have had this address */
	WRAPPED(qb_ipcs_connection_stats_get)(handle, &statistics, 0);
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct tapped_connection *opening = &shared->tapped_threads[i].opening;

		if (opening->serial && opening->service == service && shared->threads[i].node == node &&
		    shared->threads[i].pid == statistics.client_pid) {
			add_handle(handle, *opening);
			opening->serial = 0;
			break;
		}
	}
	return daemon_handlers[service].accept(handle, uid, gid);
}

static int32_t on_client_closed(void *handle)
{
	report_closed(handle);
	return daemon_handlers[WRAPPED(qb_ipcs_service_id_get)(handle)].closed(handle);
}

static int32_t on_client_request(void *handle, void *request, size_t size)
{
	spin_count_request();
	return daemon_handlers[WRAPPED(qb_ipcs_service_id_get)(handle)].process(handle, request, size);
}

WRAPPER void *qb_ipcs_create(const char *name, uint32_t id, int type, struct server_handlers *handlers)
{
	struct server_handlers wrapped = *handlers;

	if (id < TAPPED_SERVICES && id == corosync_service(name) && handlers->process) {
		daemon_handlers[id] = *handlers;
		wrapped.process = on_client_request;
	}
	if (wrapped.process == on_client_request && shared->ipc_tap.is_used && handlers->accept && handlers->closed) {
		wrapped.accept = on_client_accepted;
		wrapped.closed = on_client_closed;
	}
	return WRAPPED(qb_ipcs_create)(name, id, type, &wrapped);
}

WRAPPER ssize_t qb_ipcs_event_sendv(void *handle, const struct iovec *parts, size_t count)
{
	const ssize_t sent = WRAPPED(qb_ipcs_event_sendv)(handle, parts, count);

	if (sent > 0)
		report_parts(connection_of_handle(handle), TAPPED_EVENT, parts, count);
	return sent;
}

WRAPPER ssize_t qb_ipcs_event_send(void *handle, void *event, size_t size)
{
	const ssize_t sent = WRAPPED(qb_ipcs_event_send)(handle, event, size);

	if (sent > 0)
		report_bytes(connection_of_handle(handle), TAPPED_EVENT, event, size);
	return sent;
}
