/* libqb's own server for corosync's services on virtual nodes, led step by step. */
#include "sim/programs/corosync/ipc.h"

#include <stdio.h>

#if __has_include(<qb/qbipcs.h>)

#include <dlfcn.h>
#include <errno.h>
#include <poll.h>
#include <qb/qbipcs.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/corosync/channel_memory.h"
#include "sim/machine/node/node_files.h"
#include "sim/world/services/cpg_memory.h"
#include "sim/world/services/wire.h"

/* ---- libqb, loaded when it is first needed: votesim runs without it ---- */

#define LIBQB "libqb.so.100"
#define LIBQB_FUNCTIONS(of)                                                                     \
	of(qb_ipcs_create) of(qb_ipcs_poll_handlers_set) of(qb_ipcs_run) of(qb_ipcs_destroy)    \
		of(qb_ipcs_request_rate_limit) of(qb_ipcs_response_send) of(qb_ipcs_event_send) \
			of(qb_ipcs_context_set) of(qb_ipcs_context_get) of(qb_ipcs_connection_get_buffer_size)

#define DECLARE(name) static __typeof__(name) *call_##name;
LIBQB_FUNCTIONS(DECLARE)

static bool load_libqb(char *why, size_t why_size)
{
	void *library = dlopen(LIBQB, RTLD_NOW | RTLD_LOCAL);

	if (!library) {
		snprintf(why, why_size,
			 "real programs talk to corosync through libqb, and %s is not here: install libqb100", LIBQB);
		return false;
	}
#define FIND(name)                                                                               \
	call_##name = (__typeof__(call_##name))dlsym(library, #name);                            \
	if (!call_##name) {                                                                      \
		snprintf(why, why_size, "%s has no function %s: install libqb 2", LIBQB, #name); \
		return false;                                                                    \
	}
	LIBQB_FUNCTIONS(FIND)
	return true;
}

/* ---- what there is ---- */

enum ipc_phase {
	PHASE_FREE,
	PHASE_ASKS,    /* the world has not decided yet */
	PHASE_DECIDED, /* libqb is to tell the program */
	PHASE_OPEN,
	PHASE_ENDED, /* the world knows, or is to be told of nothing; libqb has not let go of it yet */
};

struct kept { /* an event that found its channel full */
	struct kept *next;
	size_t size;
	unsigned char bytes[];
};

struct ipc_connection { /* its place in the list is its number */
	enum ipc_phase phase;
	uint32_t node;
	pid_t process; /* that connects, for votesim */
	enum corosync_service service;
	int refusal; /* the errno that the world has decided on; 0: none */
	bool held;   /* its requests wait in their channel */
	qb_ipcs_connection_t *qb;
	struct kept *first, *last;
};

struct ipc_service {
	qb_ipcs_service_t *qb;
	uint32_t node;
	enum corosync_service number;
};

enum watch_kind { WATCH_LISTENER, WATCH_NEWCOMER, WATCH_CONNECTION };

struct watch { /* a descriptor that libqb wants to know of */
	int fd;
	int32_t events;
	void *data;
	qb_ipcs_dispatch_fn_t call;
	uint64_t age; /* counts up: no two have the same */
	enum watch_kind kind;
	const struct ipc_service *service;
	struct ipc_connection *connection; /* NULL: none yet */
};

struct loop_job {
	void *data;
	qb_loop_job_dispatch_fn call;
};

struct ipc_news { /* for the world */
	struct ipc_news *next;
	enum incoming_kind kind;
	uint32_t connection;
	size_t size;
	unsigned char bytes[];
};

struct ipc {
	int epoll;
	struct ipc_connection connections[CONNECTIONS_MAX + 1]; /* the last: for a program that finds no place */
	struct ipc_service **services;                          /* of the nodes whose daemon runs */
	uint32_t service_count;
	struct watch *watches;
	uint32_t watch_count, watch_room;
	struct epoll_event *ready;
	uint64_t ages, last_age; /* last: of the watch that had its turn */
	struct loop_job *jobs;
	uint32_t job_count;
	struct ipc_news *first, *last, *given;
	uint32_t behind; /* connections that have kept events */
	struct cpg_memory *memory;
	/* while libqb runs: for whom */
	enum watch_kind adds;
	const struct ipc_service *service;
	struct ipc_connection *decides;
	const struct ipc_service *calls; /* its node's memory is entered only where files change: that takes time */
	bool is_on_node;
};

static struct ipc *active; /* libqb hands its callbacks nothing of ours */

static uint32_t number_of(const struct ipc_connection *connection)
{
	return (uint32_t)(connection - active->connections);
}

/* ---- what the world is told ---- */

static void tell_connection(struct ipc *ipc, enum incoming_kind kind, const struct ipc_connection *connection,
			    const void *bytes, size_t size)
{
	struct ipc_news *news = allocate(1, sizeof *news + size);

	news->kind = kind;
	news->connection = number_of(connection);
	news->size = size;
	if (size)
		memcpy(news->bytes, bytes, size);
	if (ipc->last)
		ipc->last->next = news;
	else
		ipc->first = news;
	ipc->last = news;
}

static bool take_news(struct ipc *ipc, struct incoming *incoming)
{
	struct ipc_news *news = ipc->first;
	const struct ipc_connection *connection;

	free(ipc->given);
	ipc->given = news;
	if (!news)
		return false;
	ipc->first = news->next;
	if (!ipc->first)
		ipc->last = NULL;
	connection = &ipc->connections[news->connection];
	*incoming = (struct incoming){
		.kind = news->kind,
		.node = connection->node,
		.service = connection->service,
		.connection = news->connection,
		.data = news->size ? news->bytes : NULL,
		.size = news->size,
	};
	return true;
}

/* ---- events that found their channel full ---- */

static void forget_kept(struct ipc *ipc, struct ipc_connection *connection)
{
	ipc->behind -= connection->first != NULL;
	for (struct kept *kept = connection->first, *next; kept; kept = next) {
		next = kept->next;
		free(kept);
	}
	connection->first = connection->last = NULL;
}

static void keep_message(struct ipc *ipc, struct ipc_connection *connection, const void *bytes, size_t size)
{
	struct kept *kept = allocate(1, sizeof *kept + size);

	kept->size = size;
	memcpy(kept->bytes, bytes, size);
	ipc->behind += connection->first == NULL;
	if (connection->last)
		connection->last->next = kept;
	else
		connection->first = kept;
	connection->last = kept;
}

static bool is_full(ssize_t sent)
{
	return sent == -EAGAIN || sent == -ENOBUFS;
}

static void send_kept(struct ipc *ipc, struct ipc_connection *connection)
{
	while (connection->first) {
		struct kept *kept = connection->first;

		if (is_full(call_qb_ipcs_event_send(connection->qb, kept->bytes, kept->size)))
			return;
		connection->first = kept->next;
		free(kept);
	}
	connection->last = NULL;
	ipc->behind--;
}

static void send_all_kept(struct ipc *ipc)
{
	for (uint32_t i = 0; i < CONNECTIONS_MAX && ipc->behind; i++)
		if (ipc->connections[i].first)
			send_kept(ipc, &ipc->connections[i]);
}

/* ---- descriptors that libqb wants to know of ---- */

static struct watch *watch_of(struct ipc *ipc, int fd)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].fd == fd)
			return &ipc->watches[i];
	return NULL;
}

/* A newcomer is not looked at while the world decides, nor a request of a connection that is held: else poll() would
 * tell of them again and again. That a program has gone is always told. */
static uint32_t events_of(const struct watch *watch)
{
	uint32_t events = (uint32_t)watch->events & (POLLIN | POLLPRI | POLLOUT);

	if (watch->connection && (watch->connection->held || watch->connection->phase == PHASE_ASKS))
		events &= (uint32_t) ~(POLLIN | POLLPRI);
	return events;
}

static void watch_anew(struct ipc *ipc, const struct watch *watch, int how)
{
	struct epoll_event event = {.events = events_of(watch), .data.fd = watch->fd};

	ALWAYS_GETS(epoll_ctl(ipc->epoll, how, watch->fd, &event) == 0);
}

static int32_t add_watch(enum qb_loop_priority priority, int32_t fd, int32_t events, void *data,
			 qb_ipcs_dispatch_fn_t call)
{
	struct ipc *ipc = active;
	struct watch *watch;

	(void)priority;
	ipc->watches = grown_memory(ipc->watches, ipc->watch_count, &ipc->watch_room, sizeof *ipc->watches);
	ipc->ready = reallocate(ipc->ready, ipc->watch_room, sizeof *ipc->ready);
	watch = &ipc->watches[ipc->watch_count++];
	*watch = (struct watch){
		.fd = fd,
		.events = events,
		.data = data,
		.call = call,
		.age = ++ipc->ages,
		.kind = ipc->adds,
		.service = ipc->service,
		.connection = ipc->decides,
	};
	watch_anew(ipc, watch, EPOLL_CTL_ADD);
	return 0;
}

static int32_t change_watch(enum qb_loop_priority priority, int32_t fd, int32_t events, void *data,
			    qb_ipcs_dispatch_fn_t call)
{
	struct watch *watch = watch_of(active, fd);

	(void)priority;
	if (!watch)
		return -ENOENT;
	watch->events = events;
	watch->data = data;
	watch->call = call;
	watch_anew(active, watch, EPOLL_CTL_MOD);
	return 0;
}

static int32_t drop_watch(int32_t fd)
{
	struct watch *watch = watch_of(active, fd);

	if (!watch)
		return -ENOENT;
	epoll_ctl(active->epoll, EPOLL_CTL_DEL, fd, NULL); /* it may be closed already */
	*watch = active->watches[--active->watch_count];
	return 0;
}

static int32_t add_job(enum qb_loop_priority priority, void *data, qb_loop_job_dispatch_fn call)
{
	struct ipc *ipc = active;

	(void)priority;
	ipc->jobs = reallocate(ipc->jobs, ipc->job_count + 1, sizeof *ipc->jobs);
	ipc->jobs[ipc->job_count++] = (struct loop_job){data, call};
	return 0;
}

static void do_jobs(struct ipc *ipc)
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

/* ---- what libqb asks and tells ---- */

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

static int32_t accept_or_refuse(qb_ipcs_connection_t *qb, uid_t uid, gid_t gid)
{
	struct ipc_connection *connection = active->decides;

	(void)uid;
	(void)gid;
	if (connection->phase != PHASE_DECIDED)
		return -ECONNREFUSED;
	if (connection->refusal)
		return -connection->refusal;
	connection->qb = qb;
	call_qb_ipcs_context_set(qb, connection);
	return 0;
}

static void has_opened(qb_ipcs_connection_t *qb)
{
	struct ipc_connection *connection = call_qb_ipcs_context_get(qb);

	connection->phase = PHASE_OPEN;
}

static int32_t has_request(qb_ipcs_connection_t *qb, void *data, size_t size)
{
	const struct ipc_connection *connection = call_qb_ipcs_context_get(qb);
	size_t most = (size_t)call_qb_ipcs_connection_get_buffer_size(qb);

	/* the size is what the program says of itself */
	size = size < most ? size : most;
	tell_connection(active, IN_REQUEST, connection, data, size);
	wire_clear_gaps(active->last->bytes, size);
	return 0;
}

/* Its channels are deleted now, where the node has them. */
static int32_t has_closed(qb_ipcs_connection_t *qb)
{
	(void)qb;
	if (active->calls && !active->is_on_node)
		enter_node(active, active->calls->node);
	return 0;
}

/* The world is told when it had let the program in. */
static void end_connection(struct ipc_connection *connection)
{
	bool is_told =
		connection->phase == PHASE_OPEN || (connection->phase == PHASE_DECIDED && !connection->refusal);

	forget_kept(active, connection);
	connection->qb = NULL;
	if (is_told)
		tell_connection(active, IN_CLOSE, connection, NULL, 0);
	connection->phase = is_told ? PHASE_ENDED : PHASE_FREE;
}

static void is_gone(qb_ipcs_connection_t *qb)
{
	struct ipc_connection *connection = call_qb_ipcs_context_get(qb);

	if (connection)
		end_connection(connection);
}

static struct qb_ipcs_service_handlers service_handlers = {
	.connection_accept = accept_or_refuse,
	.connection_created = has_opened,
	.msg_process = has_request,
	.connection_closed = has_closed,
	.connection_destroyed = is_gone,
};

/* ---- a turn of one descriptor ---- */

/* libqb may add, change and drop descriptors meanwhile, this one too. */
static void call_watch(struct ipc *ipc, const struct watch *of, uint32_t events)
{
	struct watch watch = *of, *after;
	int32_t result;

	ipc->adds = watch.kind == WATCH_LISTENER ? WATCH_NEWCOMER : WATCH_CONNECTION;
	ipc->service = watch.service;
	ipc->decides = watch.connection;
	ipc->calls = watch.service;
	if (watch.kind != WATCH_CONNECTION)
		enter_node(ipc, watch.service->node); /* where the channels are */
	result = watch.call(watch.fd, (int32_t)events, watch.data);
	leave_node(ipc);
	ipc->calls = NULL;
	ipc->decides = NULL;
	after = watch_of(ipc, watch.fd);
	if (result < 0 && after && after->age == watch.age)
		drop_watch(watch.fd);
}

static struct ipc_connection *free_connection(struct ipc *ipc)
{
	uint32_t i = 0;

	while (i < CONNECTIONS_MAX && ipc->connections[i].phase != PHASE_FREE)
		i++;
	return &ipc->connections[i];
}

static struct watch *newcomer_of(struct ipc *ipc, const struct ipc_connection *connection)
{
	for (uint32_t i = 0; i < ipc->watch_count; i++)
		if (ipc->watches[i].kind == WATCH_NEWCOMER && ipc->watches[i].connection == connection)
			return &ipc->watches[i];
	return NULL;
}

/* libqb lets it in, or not, as the world has decided. */
static void let_in(struct ipc *ipc, struct ipc_connection *connection, uint32_t events)
{
	channel_memory_place();
	call_watch(ipc, newcomer_of(ipc, connection), events);
	if (!newcomer_of(ipc, connection) && !connection->qb && connection->phase != PHASE_FREE &&
	    connection->phase != PHASE_ENDED)
		end_connection(connection); /* refused, or gone before it could be told */
}

/* The last number behind "NSpid:" is the process id as the process itself knows it. */
static uint32_t own_pid(pid_t pid)
{
	char path[64], line[256];
	uint32_t own = (uint32_t)pid;
	FILE *file;

	snprintf(path, sizeof path, "/proc/%ld/status", (long)pid);
	file = fopen(path, "re");
	while (file && fgets(line, sizeof line, file)) {
		if (strncmp(line, "NSpid:", 6) != 0)
			continue;
		own = (uint32_t)strtoul(strrchr(line, '\t') ? strrchr(line, '\t') : line + 6, NULL, 10);
		break;
	}
	if (file)
		fclose(file);
	return own;
}

struct ipc_peer { /* connects: as WIRE_WHO_PID has it */
	uint32_t pid;
	char name[16];
};

static struct ipc_peer who_connects(int fd, pid_t *process)
{
	struct ucred credentials = {0};
	struct ipc_peer who = {0};
	char path[64];
	FILE *file;

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &credentials, &(socklen_t){sizeof credentials}) != 0)
		return who;
	*process = credentials.pid;
	who.pid = own_pid(credentials.pid);
	snprintf(path, sizeof path, "/proc/%ld/comm", (long)credentials.pid);
	file = fopen(path, "re");
	if (file && fgets(who.name, sizeof who.name, file))
		who.name[strcspn(who.name, "\n")] = 0;
	if (file)
		fclose(file);
	return who;
}

static void ask_world(struct ipc *ipc, struct watch *watch)
{
	struct ipc_connection *connection = free_connection(ipc);
	struct ipc_peer who;

	*connection = (struct ipc_connection){
		.phase = PHASE_ASKS, .node = watch->service->node, .service = watch->service->number};
	watch->connection = connection;
	if (connection == &ipc->connections[CONNECTIONS_MAX]) {
		connection->phase = PHASE_DECIDED;
		connection->refusal = EMFILE;
		return;
	}
	watch_anew(ipc, watch, EPOLL_CTL_MOD);
	who = who_connects(watch->fd, &connection->process);
	tell_connection(ipc, IN_CONNECT, connection, &who, sizeof who);
}

/* A program that asked and ended at once is heard: libqb would forget what it asked. */
static void listen_to(struct ipc *ipc, const struct watch *of, uint32_t events)
{
	struct watch watch = *of;

	if ((events & (POLLIN | POLLHUP)) == (POLLIN | POLLHUP)) {
		call_watch(ipc, &watch, POLLIN);
		of = watch_of(ipc, watch.fd);
		if (ipc->first || !of || of->age != watch.age)
			return;
	}
	call_watch(ipc, &watch, events);
}

static void take_turn(struct ipc *ipc, struct watch *watch, uint32_t events)
{
	struct ipc_connection *connection = watch->connection;

	ipc->last_age = watch->age;
	if (watch->kind != WATCH_NEWCOMER) {
		listen_to(ipc, watch, events);
	} else if (!connection) {
		ask_world(ipc, watch);
	} else if (connection->phase == PHASE_ASKS) { /* it gave up */
		connection->phase = PHASE_DECIDED;
		let_in(ipc, connection, events);
	} else {
		let_in(ipc, connection, events);
	}
}

/* Whose turn is it? In the order in which they came, each once before any has another: so the same things come in
 * the same order on each run. */
static bool look_at_sockets(struct ipc *ipc)
{
	int count = ipc->watch_count ? epoll_wait(ipc->epoll, ipc->ready, (int)ipc->watch_count, 0) : 0;
	struct watch *next = NULL, *first = NULL;
	uint32_t next_events = 0, first_events = 0;

	for (int i = 0; i < count; i++) {
		struct watch *watch = watch_of(ipc, ipc->ready[i].data.fd);

		if (!first || watch->age < first->age) {
			first = watch;
			first_events = ipc->ready[i].events;
		}
		if (watch->age > ipc->last_age && (!next || watch->age < next->age)) {
			next = watch;
			next_events = ipc->ready[i].events;
		}
	}
	if (!first)
		return false;
	take_turn(ipc, next ? next : first, next ? next_events : first_events);
	return true;
}

bool ipc_next(struct ipc *ipc, struct incoming *incoming)
{
	send_all_kept(ipc);
	do
		do_jobs(ipc);
	while (!ipc->first && look_at_sockets(ipc));
	if (!take_news(ipc, incoming))
		return false;
	if (incoming->kind == IN_CLOSE)
		ipc->connections[incoming->connection].phase = PHASE_FREE;
	cpg_memory_fill(ipc->memory, incoming);
	return true;
}

/* ---- what corosync says ---- */

static void decide_connection(struct ipc *ipc, struct ipc_connection *connection, int refusal)
{
	struct watch *watch = newcomer_of(ipc, connection);

	connection->phase = PHASE_DECIDED;
	connection->refusal = refusal;
	watch_anew(ipc, watch, EPOLL_CTL_MOD);
	let_in(ipc, connection, POLLIN);
}

static void send_event(struct ipc *ipc, struct ipc_connection *connection, const void *bytes, size_t size)
{
	if (connection->first || is_full(call_qb_ipcs_event_send(connection->qb, bytes, size)))
		keep_message(ipc, connection, bytes, size);
}

/* Who connects later is served at once. */
static void hold_service(struct ipc *ipc, uint32_t node, enum corosync_service number, bool held)
{
	for (uint32_t i = 0; i < ipc->service_count; i++)
		if (ipc->services[i]->node == node && ipc->services[i]->number == number)
			call_qb_ipcs_request_rate_limit(ipc->services[i]->qb,
							held ? QB_IPCS_RATE_OFF_2 : QB_IPCS_RATE_NORMAL);
	for (uint32_t i = 0; i < ipc->watch_count; i++) {
		struct watch *watch = &ipc->watches[i];

		if (watch->kind != WATCH_CONNECTION || watch->service->node != node ||
		    watch->service->number != number)
			continue;
		watch->connection->held = held;
		watch_anew(ipc, watch, EPOLL_CTL_MOD);
	}
}

void ipc_send(struct ipc *ipc, const struct outgoing *outgoing)
{
	struct ipc_connection *connection =
		outgoing->connection < CONNECTIONS_MAX ? &ipc->connections[outgoing->connection] : NULL;

	if (outgoing->kind == OUT_HOLD)
		hold_service(ipc, outgoing->node, outgoing->service, outgoing->is_held);
	else if (outgoing->kind == OUT_ACCEPT && connection && connection->phase == PHASE_ASKS)
		decide_connection(ipc, connection, (int)outgoing->error);
	else if (outgoing->kind == OUT_REPLY && connection && connection->phase == PHASE_OPEN)
		call_qb_ipcs_response_send(connection->qb, outgoing->data, outgoing->size);
	else if (outgoing->kind == OUT_EVENT && connection && connection->phase == PHASE_OPEN)
		send_event(ipc, connection, outgoing->data, outgoing->size);
}

pid_t ipc_client_pid(const struct ipc *ipc, const struct outgoing *outgoing)
{
	return outgoing->kind != OUT_HOLD && outgoing->connection < CONNECTIONS_MAX
		       ? ipc->connections[outgoing->connection].process
		       : 0;
}

/* ---- the life of a node's sockets ---- */

static const char *const names[SERVICE_COUNT] = {
	[SERVICE_CMAP] = "cmap",
	[SERVICE_CFG] = "cfg",
	[SERVICE_CPG] = "cpg",
	[SERVICE_QUORUM] = "quorum",
	[SERVICE_VOTEQUORUM] = "votequorum",
};

#define NAME_BYTES 108 /* of a unix address, the final zero and the first byte included */

static bool open_service(struct ipc *ipc, uint32_t node, enum corosync_service number, const char *prefix, char *why,
			 size_t why_size)
{
	struct ipc_service *service = allocate(1, sizeof *service);
	char name[NAME_BYTES];
	int error;

	*service = (struct ipc_service){.node = node, .number = number};
	snprintf(name, sizeof name, "%s%s", prefix, names[number]);
	service->qb = call_qb_ipcs_create(name, (int32_t)number, QB_IPC_SHM, &service_handlers);
	ALWAYS_GETS(service->qb != NULL);
	call_qb_ipcs_poll_handlers_set(service->qb, &poll_handlers);
	ipc->adds = WATCH_LISTENER;
	ipc->service = service;
	error = -call_qb_ipcs_run(service->qb);
	if (error) {
		snprintf(why, why_size, "the socket '%s' cannot be made: %s", name, strerror(error));
		free(service);
		return false;
	}
	ipc->services = reallocate(ipc->services, ipc->service_count + 1, sizeof(struct ipc_service *));
	ipc->services[ipc->service_count++] = service;
	return true;
}

bool ipc_open(struct ipc *ipc, uint32_t node, const char *prefix, char *why, size_t why_size)
{
	if (strlen(prefix) + sizeof "votequorum" >= NAME_BYTES || strchr(prefix, '/')) {
		snprintf(why, why_size,
			 "'%s' cannot stand before the name of a socket: expected up to %zu bytes without '/'",
			 prefix, NAME_BYTES - sizeof "votequorum" - 1);
		return false;
	}
	for (uint32_t i = 0; i < SERVICE_COUNT; i++) {
		if (names[i] && !open_service(ipc, node, (enum corosync_service)i, prefix, why, why_size)) {
			ipc_close(ipc, node);
			return false;
		}
	}
	return true;
}

/* Programs that the world has not let in yet find that the daemon is gone. */
static void turn_away(struct ipc *ipc, uint32_t node)
{
	for (uint32_t i = 0; i < ipc->watch_count;) {
		struct watch *watch = &ipc->watches[i];
		uint64_t age = watch->age;

		if (watch->kind == WATCH_NEWCOMER && watch->service->node == node)
			call_watch(ipc, watch, POLLHUP);
		i += i < ipc->watch_count && ipc->watches[i].age == age;
	}
}

static void forget_news(struct ipc *ipc, uint32_t node)
{
	struct ipc_news **at = &ipc->first;

	ipc->last = NULL;
	while (*at) {
		struct ipc_news *news = *at;

		if (ipc->connections[news->connection].node == node) {
			*at = news->next;
			free(news);
		} else {
			ipc->last = news;
			at = &news->next;
		}
	}
}

void ipc_close(struct ipc *ipc, uint32_t node)
{
	uint32_t left = 0;

	turn_away(ipc, node);
	for (uint32_t i = 0; i < ipc->service_count; i++) {
		struct ipc_service *service = ipc->services[i];

		if (service->node != node) {
			ipc->services[left++] = service;
			continue;
		}
		node_memory_enter(node);
		call_qb_ipcs_destroy(service->qb);
		node_memory_leave();
		free(service);
	}
	ipc->service_count = left;
	do_jobs(ipc);
	forget_news(ipc, node);
	for (uint32_t i = 0; i < CONNECTIONS_MAX; i++) {
		struct ipc_connection *connection = &ipc->connections[i];

		if (connection->phase == PHASE_FREE || connection->node != node)
			continue;
		connection->phase = PHASE_FREE;
		cpg_memory_end(ipc->memory, i);
	}
}

struct ipc *ipc_create(char *why, size_t why_size)
{
	ALWAYS(active == NULL);
	if (!load_libqb(why, why_size))
		return NULL;
	active = allocate(1, sizeof *active);
	active->epoll = epoll_create1(EPOLL_CLOEXEC);
	ALWAYS_GETS(active->epoll >= 0);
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
	cpg_memory_destroy(ipc->memory);
	free(ipc->given);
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
	return ipc->behind != 0;
}

#else /* built where libqb-dev is not installed */

struct ipc *ipc_create(char *why, size_t why_size)
{
	snprintf(why, why_size,
		 "this votesim was built without libqb, which real programs need: install libqb-dev, and build it "
		 "anew");
	return NULL;
}

void ipc_destroy(struct ipc *ipc)
{
	(void)ipc;
}

bool ipc_open(struct ipc *ipc, uint32_t node, const char *prefix, char *why, size_t why_size)
{
	(void)ipc;
	(void)node;
	(void)prefix;
	(void)why;
	(void)why_size;
	return false;
}

void ipc_close(struct ipc *ipc, uint32_t node)
{
	(void)ipc;
	(void)node;
}

bool ipc_next(struct ipc *ipc, struct incoming *incoming)
{
	(void)ipc;
	(void)incoming;
	return false;
}

void ipc_send(struct ipc *ipc, const struct outgoing *outgoing)
{
	(void)ipc;
	(void)outgoing;
}

pid_t ipc_client_pid(const struct ipc *ipc, const struct outgoing *outgoing)
{
	(void)ipc;
	(void)outgoing;
	return 0;
}

int ipc_fd(const struct ipc *ipc)
{
	(void)ipc;
	return -1;
}

bool ipc_has_backlog(const struct ipc *ipc)
{
	(void)ipc;
	return false;
}

#endif
