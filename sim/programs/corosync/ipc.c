/* Drives libqb's IPC server one descriptor at a time, in a deterministic order. See ipc.h. */
#include "sim/programs/corosync/ipc.h"

#include <stdio.h>

#if __has_include(<qb/qbipcs.h>)

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <qb/qbipcs.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/syscalls/common/lazy_zero.h"
#include "sim/programs/corosync/ipc_names.h"
#include "sim/programs/corosync/ipc_peer.h"
#include "sim/programs/corosync/ipc_wakeups.h"
#include "sim/world/services/cpg_memory.h"
#include "sim/world/services/cpg_requests.h"
#include "sim/world/services/wire.h"

/* ---- libqb is loaded on demand, so that votesim runs without it ---- */

#define LIBQB "libqb.so.100"
#define LIBQB_FUNCTIONS(of)                                                                                    \
	of(qb_ipcs_create) of(qb_ipcs_poll_handlers_set) of(qb_ipcs_run) of(qb_ipcs_destroy)                   \
		of(qb_ipcs_request_rate_limit) of(qb_ipcs_response_send) of(qb_ipcs_event_send)                \
			of(qb_ipcs_context_set) of(qb_ipcs_context_get) of(qb_ipcs_connection_get_buffer_size) \
				of(qb_ipcs_connection_stats_get_2)

#define DECLARE(name) static __typeof__(name) *call_##name;
LIBQB_FUNCTIONS(DECLARE)

void ipc_preload(void)
{
	(void)dlopen(LIBQB, RTLD_NOW | RTLD_LOCAL);
}

static bool load_libqb(char *error, size_t error_size)
{
	void *library = dlopen(LIBQB, RTLD_NOW | RTLD_LOCAL);

	if (!library)
		return fail_with(
			error, error_size,
			"real programs need libqb to talk to corosync, but %s was not found: install libqb100",
			LIBQB);
#define FIND(name)                                                                                   \
	call_##name = (__typeof__(call_##name))dlsym(library, #name);                                \
	if (!call_##name) {                                                                          \
		snprintf(error, error_size, "%s has no function %s: install libqb 2", LIBQB, #name); \
		return false;                                                                        \
	}
	LIBQB_FUNCTIONS(FIND)
	lazy_zero_install();
	return true;
}

/* ---- state ---- */

enum ipc_phase {
	PHASE_FREE,
	PHASE_PENDING, /* waiting for OUT_ACCEPT */
	PHASE_DECIDED, /* libqb has yet to send the result to the client */
	PHASE_OPEN,
	PHASE_ENDED, /* closed; the slot is freed when IN_CLOSE is returned */
};

struct queued_event { /* waits for space in its channel */
	struct queued_event *next;
	size_t size;
	unsigned char bytes[];
};

struct ipc_connection { /* its index in ipc.connections is its number */
	enum ipc_phase phase;
	uint32_t node;
	pid_t process; /* the client, in votesim's pid namespace */
	uint32_t pid_on_node;
	enum corosync_service service;
	int refusal; /* errno from OUT_ACCEPT; 0: accepted */
	bool held;   /* its requests are not being read */
	bool reports_reads;
	uint32_t unread; /* events that no IN_READ has reported yet */
	qb_ipcs_connection_t *qb;
	struct wakeup_socket socket;
	struct queued_event *first, *last;
	uint32_t queued_count;
};

struct ipc_service {
	qb_ipcs_service_t *qb;
	uint32_t node;
	enum corosync_service number;
	bool is_held, is_throttled;
};

enum watch_kind { WATCH_LISTENER, WATCH_HANDSHAKE, WATCH_CONNECTION };

struct watch { /* a descriptor that libqb has registered for polling */
	int fd;
	int polled_fd; /* differs for a connection: see ipc_wakeups.h */
	uint32_t ready_events;
	int32_t events;
	void *data;
	qb_ipcs_dispatch_fn_t call;
	uint64_t serial; /* unique and increasing */
	enum watch_kind kind;
	const struct ipc_service *service;
	struct ipc_connection *connection; /* NULL: none yet */
};

struct loop_job {
	void *data;
	qb_loop_job_dispatch_fn call;
};

struct ipc_input { /* queued for ipc_next() */
	struct ipc_input *next;
	enum incoming_kind kind;
	uint32_t connection;
	size_t size;
	unsigned char bytes[];
};

struct ipc {
	int epoll;
	struct ipc_connection
		connections[CONNECTIONS_MAX + 1]; /* the last is for rejecting a client when all are in use */
	struct ipc_service **services;            /* of the nodes whose daemon runs */
	uint32_t service_count;
	struct watch *watches;
	uint32_t watch_count, watch_capacity;
	struct epoll_event *ready;
	uint64_t serial_counter, last_serial; /* last_serial: the watch that was dispatched last */
	struct loop_job *jobs;
	uint32_t job_count;
	struct ipc_input *first, *last, *returned;
	bool has_backlog;
	struct stub_socket stub;
	struct cpg_memory *memory;
	/* context for libqb's callbacks */
	enum watch_kind new_watch_kind;
	const struct ipc_service *service;
	struct ipc_connection *current_connection;
	const struct ipc_service
		*dispatching; /* its node's /dev/shm is entered only when files change, as that is slow */
	bool is_on_node;
};

static struct ipc *active; /* libqb's callbacks have no context argument */

static uint32_t number_of(const struct ipc_connection *connection)
{
	return (uint32_t)(connection - active->connections);
}

/* ---- inputs for the world ---- */

static void queue_input(struct ipc *ipc, enum incoming_kind kind, const struct ipc_connection *connection,
			const void *bytes, size_t size)
{
	struct ipc_input *input = allocate(1, sizeof *input + size);

	input->kind = kind;
	input->connection = number_of(connection);
	input->size = size;
	if (size)
		memcpy(input->bytes, bytes, size);
	if (ipc->last)
		ipc->last->next = input;
	else
		ipc->first = input;
	ipc->last = input;
}

static bool pop_input(struct ipc *ipc, struct incoming *incoming)
{
	struct ipc_input *input = ipc->first;
	const struct ipc_connection *connection;

	free(ipc->returned);
	ipc->returned = input;
	if (!input)
		return false;
	ipc->first = input->next;
	if (!ipc->first)
		ipc->last = NULL;
	connection = &ipc->connections[input->connection];
	*incoming = (struct incoming){
		.kind = input->kind,
		.node = connection->node,
		.service = connection->service,
		.connection = input->connection,
		.data = input->size ? input->bytes : NULL,
		.size = input->size,
	};
	return true;
}

/* ---- event backlog ---- */

static void pop_backlog(struct ipc_connection *connection)
{
	struct queued_event *queued = connection->first;

	connection->first = queued->next;
	connection->queued_count--;
	free(queued);
}

static void append_backlog(struct ipc_connection *connection, const void *bytes, size_t size)
{
	struct queued_event *queued = allocate(1, sizeof *queued + size);

	queued->size = size;
	memcpy(queued->bytes, bytes, size);
	*(connection->first ? &connection->last->next : &connection->first) = queued;
	connection->last = queued;
	connection->queued_count++;
}

/* False: the channel is full. */
static bool write_event(struct ipc_connection *connection, const void *bytes, size_t size)
{
	const ssize_t result = call_qb_ipcs_event_send(connection->qb, bytes, size);

	connection->socket.events += result >= 0 || result == -EPIPE; /* that error is the stub socket's */
	return result != -EAGAIN && result != -ENOBUFS;
}

bool ipc_flush(struct ipc *ipc)
{
	bool has_sent = false;

	if (!ipc->has_backlog)
		return false;
	ipc->has_backlog = false;
	for (uint32_t i = 0; i < ipc->watch_count; i++) {
		struct ipc_connection *connection = ipc->watches[i].connection;

		if (ipc->watches[i].kind != WATCH_CONNECTION)
			continue;
		while (connection->first &&
		       write_event(connection, connection->first->bytes, connection->first->size))
			pop_backlog(connection);
		has_sent |= wakeups_send(&connection->socket);
		ipc->has_backlog |= connection->first || connection->socket.events;
	}
	return has_sent;
}

/* ---- libqb's poll handlers ---- */

static struct watch *watch_of(struct ipc *ipc, int fd)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].fd == fd)
			return &ipc->watches[i];
	return NULL;
}

/* Masks input, but not hangups, while a handshake is pending or a connection is held: poll() would spin. */
static uint32_t events_of(const struct watch *watch)
{
	uint32_t events = (uint32_t)watch->events & (POLLIN | POLLPRI | POLLOUT);

	if (watch->connection && (watch->connection->held || watch->connection->phase == PHASE_PENDING))
		events &= (uint32_t)~(POLLIN | POLLPRI);
	return events | (watch->kind == WATCH_CONNECTION ? POLLRDHUP : 0u);
}

static void update_epoll(struct ipc *ipc, const struct watch *watch, int operation)
{
	struct epoll_event event = {.events = events_of(watch), .data.fd = watch->fd};

	ALWAYS_GETS(epoll_ctl(ipc->epoll, operation, watch->polled_fd, &event) == 0);
}

static int32_t add_watch(enum qb_loop_priority, int32_t fd, int32_t events, void *data, qb_ipcs_dispatch_fn_t call)
{
	struct ipc *ipc = active;
	struct watch *watch;
	int polled_fd = fd;

	if (ipc->new_watch_kind == WATCH_CONNECTION)
		polled_fd = ipc->current_connection->socket.fd = fcntl(fd, F_DUPFD_CLOEXEC, 0);
	if (polled_fd < 0)
		return -errno;
	ipc->watches = grown_memory(ipc->watches, ipc->watch_count, &ipc->watch_capacity, sizeof *ipc->watches);
	ipc->ready = reallocate(ipc->ready, ipc->watch_capacity, sizeof *ipc->ready);
	watch = &ipc->watches[ipc->watch_count++];
	*watch = (struct watch){
		.fd = fd,
		.polled_fd = polled_fd,
		.events = events,
		.data = data,
		.call = call,
		.serial = ++ipc->serial_counter,
		.kind = ipc->new_watch_kind,
		.service = ipc->service,
		.connection = ipc->current_connection,
	};
	update_epoll(ipc, watch, EPOLL_CTL_ADD);
	return 0;
}

static int32_t change_watch(enum qb_loop_priority, int32_t fd, int32_t events, void *data, qb_ipcs_dispatch_fn_t call)
{
	struct watch *watch = watch_of(active, fd);

	if (!watch)
		return -ENOENT;
	watch->events = events;
	watch->data = data;
	watch->call = call;
	update_epoll(active, watch, EPOLL_CTL_MOD);
	return 0;
}

static int32_t drop_watch(int32_t fd)
{
	struct watch *watch = watch_of(active, fd);

	if (!watch)
		return -ENOENT;
	epoll_ctl(active->epoll, EPOLL_CTL_DEL, watch->polled_fd, NULL); /* it may be closed already */
	if (watch->kind == WATCH_CONNECTION) {                           /* libqb shuts its socket down next */
		ALWAYS_GETS(dup3(watch->polled_fd, fd, O_CLOEXEC) == fd);
		close(watch->polled_fd);
	}
	*watch = active->watches[--active->watch_count];
	return 0;
}

static int32_t add_job(enum qb_loop_priority, void *data, qb_loop_job_dispatch_fn call)
{
	struct ipc *ipc = active;

	ipc->jobs = reallocate(ipc->jobs, ipc->job_count + 1, sizeof *ipc->jobs);
	ipc->jobs[ipc->job_count++] = (struct loop_job){data, call};
	return 0;
}

static void run_jobs(struct ipc *ipc)
{
	struct loop_job *jobs = ipc->jobs;
	uint32_t count = ipc->job_count;

	ipc->jobs = NULL;
	ipc->job_count = 0;
	for (uint32_t i = 0; i < count; i++)
		jobs[i].call(jobs[i].data);
	free(jobs);
}

static struct qb_ipcs_poll_handlers poll_handlers = {
	.job_add = add_job,
	.dispatch_add = add_watch,
	.dispatch_mod = change_watch,
	.dispatch_del = drop_watch,
};

/* ---- libqb's service handlers ---- */

static void enter_node(struct ipc *ipc, uint32_t node)
{
	node_memory_enter(node);
	ipc->is_on_node = true;
}

static void leave_node(struct ipc *ipc)
{
	if (ipc->is_on_node)
		node_memory_leave();
	ipc->is_on_node = false;
}

static int32_t accept_or_refuse(qb_ipcs_connection_t *qb, uid_t, gid_t)
{
	struct ipc_connection *connection = active->current_connection;

	if (connection->phase != PHASE_DECIDED)
		return -ECONNREFUSED;
	if (connection->refusal)
		return -connection->refusal;
	connection->qb = qb;
	call_qb_ipcs_context_set(qb, connection);
	return 0;
}

static void on_created(qb_ipcs_connection_t *qb)
{
	struct ipc_connection *connection = call_qb_ipcs_context_get(qb);

	connection->phase = PHASE_OPEN;
}

static int32_t on_request(qb_ipcs_connection_t *qb, void *data, size_t size)
{
	struct ipc_connection *connection = call_qb_ipcs_context_get(qb);
	size_t buffer_size = (size_t)call_qb_ipcs_connection_get_buffer_size(qb);

	/* the size comes from the client, and cannot be trusted */
	size = size < buffer_size ? size : buffer_size;
	queue_input(active, IN_REQUEST, connection, data, size);
	wire_clear_padding(active->last->bytes, size);
	connection->socket.requests--;
	return 0;
}

/* libqb deletes the channel files next, and they are in the node's /dev/shm. */
static int32_t on_closed(qb_ipcs_connection_t *)
{
	if (active->dispatching && !active->is_on_node)
		enter_node(active, active->dispatching->node);
	return 0;
}

/* The world gets IN_CLOSE only if it accepted the connection. */
static void end_connection(struct ipc_connection *connection)
{
	bool was_accepted =
		connection->phase == PHASE_OPEN || (connection->phase == PHASE_DECIDED && !connection->refusal);

	while (connection->first)
		pop_backlog(connection);
	connection->qb = NULL;
	if (was_accepted)
		queue_input(active, IN_CLOSE, connection, NULL, 0);
	connection->phase = was_accepted ? PHASE_ENDED : PHASE_FREE;
}

static void on_destroyed(qb_ipcs_connection_t *qb)
{
	struct ipc_connection *connection = call_qb_ipcs_context_get(qb);

	if (connection)
		end_connection(connection);
}

static struct qb_ipcs_service_handlers service_handlers = {
	.connection_accept = accept_or_refuse,
	.connection_created = on_created,
	.msg_process = on_request,
	.connection_closed = on_closed,
	.connection_destroyed = on_destroyed,
};

/* ---- dispatch ---- */

static void set_flow_control(const struct ipc_service *service, bool is_on)
{
	call_qb_ipcs_request_rate_limit(service->qb, is_on ? QB_IPCS_RATE_OFF_2 : QB_IPCS_RATE_NORMAL);
}

/* libqb may add, change or remove any watch during the call, including this one. */
static void dispatch(struct ipc *ipc, const struct watch *of, uint32_t events)
{
	struct watch watch = *of, *after;
	const bool is_throttled = watch.service->is_throttled && !watch.service->is_held;
	int32_t result;

	ipc->new_watch_kind = watch.kind == WATCH_LISTENER ? WATCH_HANDSHAKE : WATCH_CONNECTION;
	ipc->service = watch.service;
	ipc->current_connection = watch.connection;
	ipc->dispatching = watch.service;
	if (watch.kind != WATCH_CONNECTION)
		enter_node(ipc, watch.service->node); /* the channel files are created there */
	if (is_throttled)                             /* libqb reads no request under flow control */
		set_flow_control(watch.service, false);
	result = watch.call(watch.fd, (int32_t)events, watch.data);
	if (is_throttled)
		set_flow_control(watch.service, true);
	leave_node(ipc);
	ipc->dispatching = NULL;
	ipc->current_connection = NULL;
	after = watch_of(ipc, watch.fd);
	if (result < 0 && after && after->serial == watch.serial)
		drop_watch(watch.fd);
}

static struct ipc_connection *unused_connection(struct ipc *ipc)
{
	uint32_t i = 0;

	while (i < CONNECTIONS_MAX && ipc->connections[i].phase != PHASE_FREE)
		i++;
	return &ipc->connections[i];
}

static struct watch *handshake_watch(struct ipc *ipc, const struct ipc_connection *connection)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].kind == WATCH_HANDSHAKE && ipc->watches[i].connection == connection)
			return &ipc->watches[i];
	return NULL;
}

/* Has libqb accept or refuse the client, as the world decided. */
static void finish_handshake(struct ipc *ipc, struct ipc_connection *connection, uint32_t events)
{
	const int fd = handshake_watch(ipc, connection)->fd;

	ipc_names_set_client(connection->pid_on_node, number_of(connection));
	dispatch(ipc, watch_of(ipc, fd), events);
	if (connection->phase == PHASE_OPEN)
		ALWAYS_GETS(dup3(ipc->stub.libqb_end, fd, O_CLOEXEC) == fd);
	if (!handshake_watch(ipc, connection) && !connection->qb && connection->phase != PHASE_FREE &&
	    connection->phase != PHASE_ENDED)
		end_connection(connection); /* refused, or the client has gone */
}

static void begin_handshake(struct ipc *ipc, struct watch *watch)
{
	struct ipc_connection *connection = unused_connection(ipc);
	struct wire_peer peer;

	*connection = (struct ipc_connection){
		.phase = PHASE_PENDING, .node = watch->service->node, .service = watch->service->number};
	watch->connection = connection;
	if (connection == &ipc->connections[CONNECTIONS_MAX]) {
		connection->phase = PHASE_DECIDED;
		connection->refusal = EMFILE;
		return;
	}
	update_epoll(ipc, watch, EPOLL_CTL_MOD);
	peer = ipc_identify_peer(watch->fd, &connection->process);
	connection->pid_on_node = peer.pid;
	queue_input(ipc, IN_CONNECT, connection, &peer, sizeof peer);
}

void ipc_drain_sockets(struct ipc *ipc)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].kind == WATCH_CONNECTION)
			wakeups_receive(&ipc->watches[i].connection->socket);
}

static bool has_requests(const struct watch *watch)
{
	return watch->kind == WATCH_CONNECTION && watch->connection->socket.requests > 0 && !watch->connection->held;
}

/* If a client sent requests and hung up, read them first: libqb would discard them. */
static void serve_connection(struct ipc *ipc, const struct watch *watch, uint32_t events)
{
	struct wakeup_socket *socket = &watch->connection->socket;
	const int fd = watch->fd;

	if (events & POLLIN)
		wakeups_receive(socket);
	if (!has_requests(watch) && events & (POLLHUP | POLLRDHUP))
		dispatch(ipc, watch, POLLHUP);
	while ((watch = watch_of(ipc, fd)) && has_requests(watch)) {
		const int32_t announced = socket->requests;

		stub_socket_refill(&ipc->stub);
		dispatch(ipc, watch, POLLIN);
		if (socket->requests == announced) /* bytes without a request */
			socket->requests = 0;
	}
}

static void handle_ready(struct ipc *ipc, struct watch *watch, uint32_t events)
{
	struct ipc_connection *connection = watch->connection;

	ipc->last_serial = watch->serial;
	if (watch->kind == WATCH_LISTENER) {
		dispatch(ipc, watch, events);
	} else if (watch->kind == WATCH_CONNECTION) {
		serve_connection(ipc, watch, events);
	} else if (!connection) {
		begin_handshake(ipc, watch);
	} else if (connection->phase == PHASE_PENDING) { /* the client hung up */
		connection->phase = PHASE_DECIDED;
		finish_handshake(ipc, connection, events);
	} else {
		finish_handshake(ipc, connection, events);
	}
}

/* Dispatches one ready descriptor, round-robin in order of registration, so that every run has the same order. */
static bool poll_sockets(struct ipc *ipc)
{
	int count = ipc->watch_count ? epoll_wait(ipc->epoll, ipc->ready, (int)ipc->watch_count, 0) : 0;
	struct watch *next = NULL, *first = NULL;

	for (uint32_t i = 0; i < ipc->watch_count; i++)
		ipc->watches[i].ready_events = 0;
	for (int i = 0; i < count; i++)
		watch_of(ipc, ipc->ready[i].data.fd)->ready_events = ipc->ready[i].events;
	for (uint32_t i = 0; i < ipc->watch_count; i++) {
		struct watch *watch = &ipc->watches[i];

		if (!watch->ready_events && !has_requests(watch))
			continue;
		if (!first || watch->serial < first->serial)
			first = watch;
		if (watch->serial > ipc->last_serial && (!next || watch->serial < next->serial))
			next = watch;
	}
	if (!first)
		return false;
	next = next ? next : first;
	handle_ready(ipc, next, next->ready_events);
	return true;
}

static bool find_read(const struct ipc *ipc, struct ipc_connection *connection, struct incoming *incoming)
{
	struct qb_ipcs_connection_stats_2 *stats;
	uint32_t count, waiting;

	if (!connection->unread || connection->phase != PHASE_OPEN)
		return false;
	stats = call_qb_ipcs_connection_stats_get_2(connection->qb, 0);
	ALWAYS_GETS(stats != NULL);
	waiting = stats->event_q_length + connection->queued_count;
	count = waiting < connection->unread ? connection->unread - waiting : 0;
	free(stats);
	connection->unread -= count;
	*incoming = (struct incoming){.kind = IN_READ,
				      .node = connection->node,
				      .service = connection->service,
				      .connection = (uint32_t)(connection - ipc->connections),
				      .read_count = count};
	return count > 0;
}

bool ipc_next_read(struct ipc *ipc, struct incoming *incoming)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].kind == WATCH_CONNECTION && find_read(ipc, ipc->watches[i].connection, incoming))
			return true;
	return false;
}

bool ipc_next(struct ipc *ipc, struct incoming *incoming)
{
	if (ipc_next_read(ipc, incoming)) /* before the requests and hangups that followed it */
		return true;
	do
		run_jobs(ipc);
	while (!ipc->first && poll_sockets(ipc));
	if (!pop_input(ipc, incoming))
		return false;
	if (incoming->kind == IN_CLOSE)
		ipc->connections[incoming->connection].phase = PHASE_FREE;
	if (incoming->kind == IN_REQUEST && incoming->service == SERVICE_CPG && incoming->size >= WIRE_REQUEST_SIZE &&
	    wire_u32(incoming->data, 0) == MEMORY_ALLOC)
		enter_node(ipc, incoming->node); /* the buffer is a file in its /dev/shm */
	cpg_memory_fill(ipc->memory, incoming);
	leave_node(ipc);
	return true;
}

/* ---- outputs of the world ---- */

static void decide_connection(struct ipc *ipc, struct ipc_connection *connection, int refusal)
{
	struct watch *watch = handshake_watch(ipc, connection);

	connection->phase = PHASE_DECIDED;
	connection->refusal = refusal;
	update_epoll(ipc, watch, EPOLL_CTL_MOD);
	finish_handshake(ipc, connection, POLLIN);
}

static void send_event(struct ipc *ipc, struct ipc_connection *connection, const void *bytes, size_t size)
{
	connection->unread += connection->reports_reads;
	if (connection->first || !write_event(connection, bytes, size))
		append_backlog(connection, bytes, size);
	ipc->has_backlog = true;
}

/* The channels stay until libqb notices the hangup, so a response can still follow. */
static void hang_up(struct ipc_connection *connection)
{
	(void)wakeups_send(&connection->socket);
	shutdown(connection->socket.fd, SHUT_RDWR);
}

/* NULL: the node's daemon does not run. */
static struct ipc_service *find_service(const struct ipc *ipc, uint32_t node, enum corosync_service number)
{
	for (uint32_t i = 0; i < ipc->service_count; i++)
		if (ipc->services[i]->node == node && ipc->services[i]->number == number)
			return ipc->services[i];
	return NULL;
}

static void throttle_service(struct ipc_service *service, bool is_throttled)
{
	if (!service)
		return;
	service->is_throttled = is_throttled;
	if (!service->is_held)
		set_flow_control(service, is_throttled);
}

/* Holds only the existing connections; later ones are served at once. */
static void hold_service(struct ipc *ipc, uint32_t node, enum corosync_service number, bool held)
{
	struct ipc_service *service = find_service(ipc, node, number);

	if (!service)
		return;
	service->is_held = held;
	set_flow_control(service, held || service->is_throttled);
	for (uint32_t i = 0; i < ipc->watch_count; i++) {
		struct watch *watch = &ipc->watches[i];

		if (watch->kind != WATCH_CONNECTION || watch->service->node != node ||
		    watch->service->number != number)
			continue;
		watch->connection->held = held;
		update_epoll(ipc, watch, EPOLL_CTL_MOD);
	}
}

void ipc_send(struct ipc *ipc, const struct outgoing *outgoing)
{
	struct ipc_connection *connection =
		outgoing->connection < CONNECTIONS_MAX ? &ipc->connections[outgoing->connection] : NULL;

	if (outgoing->kind == OUT_HOLD)
		hold_service(ipc, outgoing->node, outgoing->service, outgoing->is_held);
	else if (outgoing->kind == OUT_THROTTLE)
		throttle_service(find_service(ipc, outgoing->node, outgoing->service), outgoing->is_held);
	else if (outgoing->kind == OUT_ACCEPT && connection && connection->phase == PHASE_PENDING)
		decide_connection(ipc, connection, (int)outgoing->error);
	else if (outgoing->kind == OUT_REPLY && connection && connection->phase == PHASE_OPEN)
		call_qb_ipcs_response_send(connection->qb, outgoing->data, outgoing->size);
	else if (outgoing->kind == OUT_EVENT && connection && connection->phase == PHASE_OPEN)
		send_event(ipc, connection, outgoing->data, outgoing->size);
	else if (outgoing->kind == OUT_DROP && connection && connection->phase == PHASE_OPEN)
		hang_up(connection);
}

void ipc_report_reads(struct ipc *ipc, uint32_t connection)
{
	ipc->connections[connection].reports_reads = true;
}

pid_t ipc_client_pid(const struct ipc *ipc, const struct outgoing *outgoing)
{
	return outgoing->kind != OUT_HOLD && outgoing->connection < CONNECTIONS_MAX
		       ? ipc->connections[outgoing->connection].process
		       : 0;
}

/* ---- opening and closing a node's sockets ---- */

static const char *const names[SERVICE_COUNT] = {
	[SERVICE_CMAP] = "cmap",
	[SERVICE_CFG] = "cfg",
	[SERVICE_CPG] = "cpg",
	[SERVICE_QUORUM] = "quorum",
	[SERVICE_VOTEQUORUM] = "votequorum",
};

#define NAME_BYTES 108 /* size of sun_path, including the leading and final NUL */

static bool open_service(struct ipc *ipc, uint32_t node, enum corosync_service number, const char *prefix,
			 char *error, size_t error_size)
{
	struct ipc_service *service = allocate(1, sizeof *service);
	char name[NAME_BYTES];
	int status;

	*service = (struct ipc_service){.node = node, .number = number};
	snprintf(name, sizeof name, "%s%s", prefix, names[number]);
	service->qb = call_qb_ipcs_create(name, (int32_t)number, QB_IPC_SHM, &service_handlers);
	ALWAYS_GETS(service->qb != NULL);
	call_qb_ipcs_poll_handlers_set(service->qb, &poll_handlers);
	ipc->new_watch_kind = WATCH_LISTENER;
	ipc->service = service;
	node_memory_enter(node); /* libqb must not find LIBQB_FILE_SOCKETS */
	status = -call_qb_ipcs_run(service->qb);
	node_memory_leave();
	if (status) {
		snprintf(error, error_size, "cannot create socket '%s': %s", name, strerror(status));
		free(service);
		return false;
	}
	ipc->services = reallocate(ipc->services, ipc->service_count + 1, sizeof(struct ipc_service *));
	ipc->services[ipc->service_count++] = service;
	return true;
}

bool ipc_open(struct ipc *ipc, uint32_t node, const char *prefix, char *error, size_t error_size)
{
	if (strlen(prefix) + sizeof "votequorum" >= NAME_BYTES || strchr(prefix, '/'))
		return fail_with(error, error_size,
				 "invalid socket name prefix '%s': expected up to %zu bytes without '/'", prefix,
				 NAME_BYTES - sizeof "votequorum" - 1);
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (names[i] && !open_service(ipc, node, (enum corosync_service)i, prefix, error, error_size)) {
			ipc_close(ipc, node);
			return false;
		}
	}
	return true;
}

/* Clients that are still connecting see that the daemon is gone. */
static void abort_handshakes(struct ipc *ipc, uint32_t node)
{
	for (uint32_t i = 0; i < ipc->watch_count;) {
		struct watch *watch = &ipc->watches[i];
		uint64_t serial = watch->serial;

		if (watch->kind == WATCH_HANDSHAKE && watch->service->node == node)
			dispatch(ipc, watch, POLLHUP);
		i += i < ipc->watch_count && ipc->watches[i].serial == serial;
	}
}

static void drop_inputs(struct ipc *ipc, uint32_t node)
{
	struct ipc_input **at = &ipc->first;

	ipc->last = NULL;
	while (*at) {
		struct ipc_input *input = *at;

		if (ipc->connections[input->connection].node == node) {
			*at = input->next;
			free(input);
		} else {
			ipc->last = input;
			at = &input->next;
		}
	}
}

void ipc_close(struct ipc *ipc, uint32_t node)
{
	uint32_t remaining = 0;

	abort_handshakes(ipc, node);
	for (uint32_t i = 0; i < ipc->service_count; i++) {
		struct ipc_service *service = ipc->services[i];

		if (service->node != node) {
			ipc->services[remaining++] = service;
			continue;
		}
		node_memory_enter(node);
		call_qb_ipcs_destroy(service->qb);
		node_memory_leave();
		free(service);
	}
	ipc->service_count = remaining;
	run_jobs(ipc);
	drop_inputs(ipc, node);
	for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
		struct ipc_connection *connection = &ipc->connections[i];

		if (connection->phase == PHASE_FREE || connection->node != node)
			continue;
		connection->phase = PHASE_FREE;
		cpg_memory_release(ipc->memory, i);
	}
}

struct ipc *ipc_create(char *error, size_t error_size)
{
	ALWAYS(active == NULL);
	if (!load_libqb(error, error_size))
		return NULL;
	active = allocate(1, sizeof *active);
	active->epoll = epoll_create1(EPOLL_CLOEXEC);
	ALWAYS_GETS(active->epoll >= 0);
	stub_socket_open(&active->stub);
	active->memory = cpg_memory_create();
	return active;
}

void ipc_destroy(struct ipc *ipc)
{
	if (!ipc)
		return;
	while (ipc->service_count)
		ipc_close(ipc, ipc->services[0]->node);
	close(ipc->epoll);
	stub_socket_close(&ipc->stub);
	cpg_memory_destroy(ipc->memory);
	free(ipc->returned);
	free(ipc->services);
	free(ipc->watches);
	free(ipc->ready);
	free(ipc->jobs);
	free(ipc);
	active = NULL;
}

int ipc_fd(const struct ipc *ipc)
{
	return ipc->epoll;
}

bool ipc_has_backlog(const struct ipc *ipc)
{
	return ipc->has_backlog;
}

#else /* built where libqb-dev is not installed */

void ipc_preload(void)
{
}

struct ipc *ipc_create(char *error, size_t error_size)
{
	snprintf(error, error_size,
		 "this votesim was built without libqb, which real programs need: install libqb-dev and rebuild "
		 "votesim");
	return NULL;
}

void ipc_destroy(struct ipc *)
{
}

bool ipc_open(struct ipc *, uint32_t, const char *, char *, size_t)
{
	return false;
}

void ipc_close(struct ipc *, uint32_t)
{
}

bool ipc_next(struct ipc *, struct incoming *)
{
	return false;
}

void ipc_send(struct ipc *, const struct outgoing *)
{
}

pid_t ipc_client_pid(const struct ipc *, const struct outgoing *)
{
	return 0;
}

bool ipc_next_read(struct ipc *ipc, struct incoming *incoming)
{
	return ipc_next(ipc, incoming);
}

void ipc_report_reads(struct ipc *, uint32_t)
{
}

bool ipc_flush(struct ipc *ipc)
{
	return ipc_has_backlog(ipc);
}

void ipc_drain_sockets(struct ipc *)
{
}

int ipc_fd(const struct ipc *)
{
	return -1;
}

bool ipc_has_backlog(const struct ipc *)
{
	return false;
}

#endif
