/*
 * A client of libvotequorum or libquorum beside a real corosync on a virtual node. It reads commands from standard input and
 * prints messages to standard output (sim/world/real/client_protocol.h).
 *
 * usage: client monitor NODEID...                            the daemon's monitor; queries are about these nodes
 *        client client CALLBACKS MANUAL SLOW_NS IN_CALLBACK  a client of the scenario: struct scenario_client, as numbers
 *        client next CALLBACKS MANUAL SLOW_NS IN_CALLBACK    the same in a scenario with `corosync: 3.2.0`
 *        client quorum0 ..., client quorum1 ...              the same with libquorum, and that model
 *        client shutdown FORCE                               corosync-cfgtool -H; exits with 0 if that is granted
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/machine/syscalls/common/lazy_zero.h"
#include "sim/programs/monitor/quorum_callbacks.h"
#include "sim/programs/monitor/settings_reporter.h"
#include "sim/world/real/client_protocol.h"

#define INPUT_BYTES 16384
#define RETRY_NS 5000000
#define RETRIES 12000 /* one minute */
#define DISPATCH_ONE 1
#define DISPATCH_ALL 2
#define DISPATCH_BLOCKING 3
#define DISPATCH_ONE_NONBLOCKING 4
#define MODEL_V1 1
#define SHUTDOWN_REQUEST 0
#define SHUTDOWN_REGARDLESS 1
#define TRACK_ALL 3 /* CS_TRACK_CURRENT | CS_TRACK_CHANGES */

/* ---- the libraries, declared after votequorum_overview(3) and cpg_overview(3) and loaded at run time ---- */

typedef uint64_t handle;

struct library_model { /* of the next corosync */
	int model;
	struct libvotequorum_callbacks callbacks;
	void (*extra_info)(handle, uint64_t context, uint32_t nodeid, uint32_t size, void *bytes);
};

static struct {
	int (*initialize)(handle *, struct libvotequorum_callbacks *);
	int (*finalize)(handle);
	int (*dispatch)(handle, int type);
	int (*fd_get)(handle, int *fd);
	int (*context_get)(handle, void **context);
	int (*context_set)(handle, void *context);
	int (*getinfo)(handle, unsigned int nodeid, struct vq_info *info);
	int (*setexpected)(handle, unsigned int votes);
	int (*setvotes)(handle, unsigned int nodeid, unsigned int votes);
	int (*trackstart)(handle, uint64_t context, unsigned int flags);
	int (*trackstop)(handle);
	int (*qdevice_register)(handle, const char *name);
	int (*qdevice_unregister)(handle, const char *name);
	int (*qdevice_update)(handle, const char *name, const char *new_name);
	int (*qdevice_poll)(handle, const char *name, unsigned int cast_vote, struct library_ring ring);
	int (*qdevice_master_wins)(handle, const char *name, unsigned int allow);
	/* NULL up to 3.1.10 */
	int (*model_initialize)(handle *, struct library_model *);
	int (*set_qdevice_extra_info)(handle, uint32_t size, const void *bytes);
	int (*get_qdevice_extra_info)(handle, unsigned int nodeid, uint32_t *size, void *bytes);
} library; /* a client of libquorum has that library's functions for handles here */

struct libquorum_functions libquorum;

struct group_name {
	uint32_t length;
	char value[128];
};

struct group_member {
	uint32_t nodeid, pid, reason;
};

struct group_callbacks {
	void *deliver;
	void (*changed)(handle, const struct group_name *, const struct group_member *members, size_t count,
			const struct group_member *left, size_t left_count, const struct group_member *joined,
			size_t joined_count);
};

static void send_message(const struct real_message *message)
{
	char line[REAL_LINE_MAX];

	real_message_format(message, line);
	puts(line);
}

/* Reports the error and returns NULL if it does not exist. */
static void *load_function(const char *file, const char *name)
{
	void *loaded = dlopen(file, RTLD_NOW), *function = loaded ? dlsym(loaded, name) : NULL;
	struct real_message message = {.kind = REAL_MSG_NO_LIBRARY};

	if (function)
		return function;
	snprintf(message.text, sizeof message.text, "%s", dlerror());
	send_message(&message);
	return NULL;
}

static void load_votequorum(bool needs_extra_info)
{
#define LOAD(name) (library.name = load_function("libvotequorum.so.8", "votequorum_" #name))
	if (!(LOAD(initialize) && LOAD(finalize) && LOAD(dispatch) && LOAD(fd_get) && LOAD(context_get) &&
	      LOAD(context_set) && LOAD(getinfo) && LOAD(setexpected) && LOAD(setvotes) && LOAD(trackstart) &&
	      LOAD(trackstop) && LOAD(qdevice_register) && LOAD(qdevice_unregister) && LOAD(qdevice_update) &&
	      LOAD(qdevice_poll) && LOAD(qdevice_master_wins)))
		exit(1);
	if (!needs_extra_info)
		library.model_initialize =
			dlsym(dlopen("libvotequorum.so.8", RTLD_NOW), "votequorum_model_initialize");
	else if (!(LOAD(model_initialize) && LOAD(set_qdevice_extra_info) && LOAD(get_qdevice_extra_info)))
		exit(1);
}

static void load_quorum(void)
{
#define LOAD_INTO(table, name) (table.name = load_function("libquorum.so.5", "quorum_" #name))
	if (!(LOAD_INTO(library, finalize) && LOAD_INTO(library, dispatch) && LOAD_INTO(library, fd_get) &&
	      LOAD_INTO(library, context_get) && LOAD_INTO(library, context_set) && LOAD_INTO(library, trackstop) &&
	      LOAD_INTO(libquorum, initialize) && LOAD_INTO(libquorum, model_initialize) &&
	      LOAD_INTO(libquorum, getquorate) && LOAD_INTO(libquorum, trackstart)))
		exit(1);
}

/* ---- state ---- */

enum library_phase { FRESH, OPEN, DISCONNECTED /* a call has returned CS_ERR_LIBRARY */, FINALIZED };

static handle connection;
static enum library_phase phase;
static int fd = -1;
static struct library_ring last_ring; /* of the last nodelist callback */
static char device_name[VQ_NAME_MAX]; /* of the last qdevice_register */
static uint32_t dispatched;           /* notifications during the current dispatch */
static atomic_uint dispatches_running;

static _Thread_local bool has_skipped; /* a notification that the scenario's version does not have */

static _Thread_local handle dispatching_on;
static _Thread_local bool got_other_handle; /* a callback of the current dispatch */

static bool is_next, is_manual, uses_libquorum;
static uint32_t quorum_model;
static unsigned int wanted_callbacks = ~0u;
static uint64_t slow_ns;
static enum verb in_callback = VERB_NONE;

static bool is_monitor;
static char **nodeids; /* NULL-terminated */

/* ---- calls ---- */

/* Reports a call, and returns its reply with the results still to be filled in. */
static struct real_message begin_call(enum call_origin origin, uint32_t step, enum verb verb)
{
	struct real_message message = {.kind = REAL_MSG_CALL, .origin = origin, .step = step, .verb = verb};

	send_message(&message);
	message.kind = REAL_MSG_REPLY;
	return message;
}

static bool has_null_callback(void)
{
	const unsigned int all = CLIENT_ALL_CALLBACKS | (is_next ? 1u << VQ_EXTRA_INFO : 0);

	return (wanted_callbacks & all) != all;
}

/* Interposes libqb's function, since nothing else shows the notifications that a library drops for a NULL callback. */
__attribute__((visibility("default"))) ssize_t qb_ipcc_event_recv(void *ipc, void *event, size_t capacity,
								  int32_t timeout_ms)
{
	static ssize_t (*receive)(void *, void *, size_t, int32_t);
	ssize_t size;

	if (!receive)
		receive = load_function("libcmap.so.4",
					__func__); /* among its dependencies, whatever libqb is called */
	;
	size = receive(ipc, event, capacity, timeout_ms);
	dispatched += size > 0 && has_null_callback();
	return size;
}

/* A skipped notification does not count as the one that was asked for. */
static int dispatch_callbacks(int type)
{
	int error;

	dispatching_on = connection;
	got_other_handle = false;
	dispatches_running++;
	do {
		has_skipped = false;
		error = library.dispatch(connection, type);
	} while (error == VQ_OK && has_skipped && (type == DISPATCH_ONE || type == DISPATCH_ONE_NONBLOCKING));
	dispatches_running--;
	return error;
}

/* A dispatch keeps the connection until it returns. */
static int finalize_connection(struct real_message *reply)
{
	const bool must_close = !dispatches_running && phase != FINALIZED;
	const int error = library.finalize(connection);

	if (error != VQ_OK)
		return error;
	phase = FINALIZED;
	if (must_close)
		reply->context = fcntl(fd, F_GETFD) < 0 ? HANDLE_WAS_CLOSED : HANDLE_STAYS_CONNECTED;
	return error;
}

static int get_quorate(struct real_message *reply)
{
	int quorate = 0;
	const int error = libquorum.getquorate(connection, &quorate);

	reply->info.flags = quorate ? VQ_INFO_QUORATE : 0;
	return error;
}

static int get_extra_info(uint32_t nodeid, struct real_message *reply)
{
	uint32_t size = 0;
	const int error = library.get_qdevice_extra_info(connection, nodeid, &size, reply->extra);

	reply->count = size < sizeof reply->extra ? size : sizeof reply->extra;
	return error;
}

/* Returns the library's error code, or -1 if libvotequorum has no such function. */
static int invoke(const struct real_call *call, struct real_message *reply)
{
	const struct vq_request *request = &call->request;
	void *context = NULL;
	int error;

	switch (call->verb) {
	case VERB_FINALIZE:
		return finalize_connection(reply);
	case VERB_DISPATCH:
		dispatched = 0;
		error = dispatch_callbacks((int)call->dispatch_type);
		reply->dispatched = dispatched;
		reply->context = got_other_handle ? HANDLE_DIFFERS_IN_CALLBACK : 0;
		return error;
	case VERB_FD_GET:
		return library.fd_get(connection, &(int){0});
	case VERB_CONTEXT_GET:
		error = library.context_get(connection, &context);
		reply->context = (uintptr_t)context;
		return error;
	case VERB_CONTEXT_SET:
		return library.context_set(connection, (void *)(uintptr_t)request->context);
	case VERB_GETINFO:
		return library.getinfo(connection, request->nodeid, &reply->info);
	case VERB_SETEXPECTED:
		return library.setexpected(connection, request->votes);
	case VERB_SETVOTES:
		return library.setvotes(connection, request->nodeid, request->votes);
	case VERB_TRACKSTART:
		return uses_libquorum ? libquorum.trackstart(connection, request->flags)
				      : library.trackstart(connection, request->context, request->flags);
	case VERB_GETQUORATE:
		return get_quorate(reply);
	case VERB_TRACKSTOP:
		return library.trackstop(connection);
	case VERB_QDEVICE_REGISTER:
		memcpy(device_name, request->name, sizeof device_name);
		return library.qdevice_register(connection, request->name);
	case VERB_QDEVICE_UNREGISTER:
		return library.qdevice_unregister(connection, request->name);
	case VERB_QDEVICE_UPDATE:
		return library.qdevice_update(connection, request->name, request->new_name);
	case VERB_QDEVICE_POLL:
		return library.qdevice_poll(connection, request->name, request->cast_vote,
					    (struct library_ring){request->ring.nodeid, request->ring.seq});
	case VERB_QDEVICE_MASTER_WINS:
		return library.qdevice_master_wins(connection, request->name, request->allow);
	case VERB_SET_EXTRA_INFO:
		return is_next ? library.set_qdevice_extra_info(connection, call->extra_size, call->extra) : -1;
	case VERB_GET_EXTRA_INFO:
		return is_next ? get_extra_info(request->nodeid, reply) : -1;
	default:
		return -1;
	}
}

static void call_library(enum call_origin origin, const struct real_call *call)
{
	struct real_message reply = begin_call(origin, call->step, call->verb);

	reply.error = invoke(call, &reply);
	send_message(&reply);
	if (reply.error == VQ_ERR_LIBRARY && phase == OPEN)
		phase = DISCONNECTED;
}

/* ---- callbacks ---- */

/* The scenario's `in_callback`. A device polls only after it has registered and knows a ring. */
static void call_from_callback(void)
{
	struct real_call call = {
		.verb = in_callback,
		.request = {.cast_vote = 1, .ring = {.nodeid = last_ring.nodeid, .seq = last_ring.seq}},
	};

	if (in_callback == VERB_NONE || (in_callback == VERB_QDEVICE_POLL && (!device_name[0] || !last_ring.seq)))
		return;
	memcpy(call.request.name, device_name, sizeof device_name);
	call_library(CALL_IN_CALLBACK, &call);
}

static void report_callback(handle from, const struct real_message *message)
{
	got_other_handle |= from != dispatching_on;
	dispatched += !has_null_callback();
	send_message(message);
	if (message->kind != REAL_MSG_EXPECTED_VOTES && message->kind != REAL_MSG_EXTRA_INFO)
		call_from_callback();
}

static void on_nodelist(handle from, uint64_t context, struct library_ring ring, uint32_t count, uint32_t *nodes)
{
	struct real_message message = {
		.kind = REAL_MSG_NODELIST, .context = context, .ring = {.nodeid = ring.nodeid, .seq = ring.seq}};

	last_ring = ring;
	for (; message.count < count && message.count <= REAL_NODES_MAX; message.count++)
		message.entries[message.count].nodeid = nodes[message.count];
	report_callback(from, &message);
}

static void on_quorum(handle from, uint64_t context, uint32_t quorate, uint32_t count, struct vq_entry *nodes)
{
	struct real_message message = {.kind = REAL_MSG_QUORUM, .context = context, .quorate = quorate};

	for (; message.count < count && message.count <= REAL_NODES_MAX; message.count++)
		message.entries[message.count] = nodes[message.count];
	report_callback(from, &message);
}

static void on_expected_votes(handle from, uint64_t context, uint32_t expected_votes)
{
	report_callback(from, &(struct real_message){.kind = REAL_MSG_EXPECTED_VOTES,
						     .context = context,
						     .expected_votes = expected_votes});
}

static void on_extra_info(handle from, uint64_t context, uint32_t nodeid, uint32_t size, void *bytes)
{
	struct real_message message = {.kind = REAL_MSG_EXTRA_INFO, .context = context, .nodeid = nodeid};

	message.count = size < sizeof message.extra ? size : sizeof message.extra;
	if (size)
		memcpy(message.extra, bytes, message.count);
	report_callback(from, &message);
}

/* The next corosync sends this whenever a device unregisters. A scenario for 3.1.7 does not expect it. */
static void skip_extra_info(handle, uint64_t, uint32_t, uint32_t, void *)
{
	has_skipped = true;
	dispatched -= has_null_callback();
}

static void on_group(handle, const struct group_name *, const struct group_member *members, size_t count,
		     const struct group_member *, size_t, const struct group_member *, size_t)
{
	struct real_message message = {.kind = REAL_MSG_GROUP};

	for (; message.count < count && message.count <= REAL_NODES_MAX; message.count++)
		message.entries[message.count].nodeid = members[message.count].nodeid;
	send_message(&message);
}

/* ---- connecting ---- */

/* votesim sends SIGURG when the node's daemon has exited. It may arrive at any time, and is consumed only here. */
static bool daemon_exits_within(long timeout_ns)
{
	const struct timespec timeout = {0, timeout_ns};
	sigset_t signals;

	sigemptyset(&signals);
	sigaddset(&signals, SIGURG);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	return sigtimedwait(&signals, NULL, &timeout) == SIGURG;
}

static int initialize_connection(void)
{
	struct library_model model = {
		.model = MODEL_V1,
		.callbacks.quorum = wanted_callbacks & 1u << VQ_QUORUM ? on_quorum : NULL,
		.callbacks.expected_votes = wanted_callbacks & 1u << VQ_EXPECTED_VOTES ? on_expected_votes : NULL,
		.callbacks.nodelist = wanted_callbacks & 1u << VQ_NODELIST ? on_nodelist : NULL,
	};

	if (uses_libquorum)
		return quorum_callbacks_connect(&libquorum, &connection, quorum_model, wanted_callbacks,
						report_callback);
	if (!wanted_callbacks)
		return library.initialize(&connection, NULL);
	if (is_next && wanted_callbacks & 1u << VQ_EXTRA_INFO)
		model.extra_info = on_extra_info;
	else if (!is_next && !is_monitor && library.model_initialize)
		model.extra_info = skip_extra_info;
	return model.extra_info ? library.model_initialize(&connection, &model)
				: library.initialize(&connection, &model.callbacks);
}

static int connect_to_daemon(bool retry)
{
	int error = VQ_ERR_LIBRARY;

	if (phase == DISCONNECTED)
		library.finalize(connection);
	(void)daemon_exits_within(0); /* a pending signal is about an earlier daemon */
	for (int i = 0; i < (retry ? RETRIES : 1); i++) {
		if (i && daemon_exits_within(RETRY_NS))
			break;
		error = initialize_connection();
		if (error == VQ_OK)
			break;
	}
	phase = error == VQ_OK ? OPEN : FRESH;
	if (error == VQ_OK)
		library.fd_get(connection, &fd);
	return error;
}

/* ---- a client of the scenario ---- */

static void *call_in_thread(void *call)
{
	call_library(CALL_BY_STEP, call);
	free(call);
	return NULL;
}

/* Connects first if it has to. A dispatch that may block runs in a thread, so that later calls can proceed. */
static void run_step(const struct real_call *call)
{
	struct real_call *copy;
	pthread_t thread;

	if (phase == FRESH || (phase == DISCONNECTED && call->daemon_is_up) || call->verb == VERB_INITIALIZE) {
		struct real_message reply = begin_call(CALL_BY_STEP, call->step, VERB_INITIALIZE);

		reply.error = connect_to_daemon(call->daemon_is_up);
		send_message(&reply);
		if (reply.error != VQ_OK || call->verb == VERB_INITIALIZE)
			return;
	}
	if (call->verb != VERB_DISPATCH ||
	    (call->dispatch_type != DISPATCH_ONE && call->dispatch_type != DISPATCH_BLOCKING)) {
		call_library(CALL_BY_STEP, call);
		return;
	}
	copy = malloc(sizeof *copy);
	if (!copy)
		exit(1);
	*copy = *call;
	if (pthread_create(&thread, NULL, call_in_thread, copy) == 0)
		pthread_detach(thread);
}

/* ---- the monitor ---- */

/* Runs in a thread: cpg calls block during a sync, which a device may hold while the monitor has to answer queries. */
static void *watch_group(void *nothing)
{
	static const struct group_name name = {.length = 7, .value = "votesim"};
	static struct group_callbacks callbacks = {.changed = on_group};
	int (*initialize)(handle *, struct group_callbacks *) = load_function("libcpg.so.4", "cpg_initialize");
	int (*join)(handle, const struct group_name *) = load_function("libcpg.so.4", "cpg_join");
	int (*dispatch)(handle, int type) = load_function("libcpg.so.4", "cpg_dispatch");
	handle group;

	if (!initialize || !join || !dispatch || initialize(&group, &callbacks) != VQ_OK)
		return nothing;
	while (join(group, &name) == VQ_ERR_TRY_AGAIN)
		nanosleep(&(const struct timespec){0, RETRY_NS}, NULL);
	dispatch(group, DISPATCH_BLOCKING);
	return nothing;
}

/* The daemon may still reject its corosync.conf and exit; until then the monitor retries. */
static void start_monitor(void)
{
	pthread_t thread;

	if (connect_to_daemon(true) != VQ_OK)
		exit(0);
	send_message(&(struct real_message){.kind = REAL_MSG_CONNECTED});
	library.trackstart(connection, 0, TRACK_ALL);
	settings_reporter_start();
	if (pthread_create(&thread, NULL, watch_group, NULL) == 0)
		pthread_detach(thread);
}

static void answer_query(uint32_t round)
{
	for (char **id = nodeids; *id; id++) {
		struct real_message message = {.kind = REAL_MSG_NODE_INFO,
					       .nodeid = (uint32_t)strtoul(*id, NULL, 10)};

		message.error = library.getinfo(connection, message.nodeid, &message.info);
		send_message(&message);
	}
	send_message(&(struct real_message){.kind = REAL_MSG_QUERY_DONE, .round = round});
}

/* ---- the administrator ---- */

static bool open_cfg(handle *cfg)
{
	int (*initialize)(handle *, const void *callbacks) = load_function("libcfg.so.7", "corosync_cfg_initialize");
	static const void *const no_callbacks[4];

	return initialize && initialize(cfg, no_callbacks) == VQ_OK;
}

static void close_cfg(handle cfg)
{
	int (*finalize)(handle) = load_function("libcfg.so.7", "corosync_cfg_finalize");

	if (finalize)
		finalize(cfg);
}

/* As corosync-cfgtool -H. False: the daemon has not agreed. */
static bool request_shutdown(bool is_forced)
{
	int (*try_shutdown)(handle, int flags) = load_function("libcfg.so.7", "corosync_cfg_try_shutdown");
	struct real_message message = {.kind = REAL_MSG_SHUTDOWN_END, .value = is_forced};
	handle cfg;

	if (!try_shutdown || !open_cfg(&cfg))
		return false;
	message.error = try_shutdown(cfg, is_forced ? SHUTDOWN_REGARDLESS : SHUTDOWN_REQUEST);
	send_message(&message);
	close_cfg(cfg);
	return message.error == VQ_OK;
}

/* As corosync-cfgtool -k */
static void request_kill(uint32_t nodeid)
{
	int (*kill_node)(handle, unsigned int nodeid, const char *reason) =
		load_function("libcfg.so.7", "corosync_cfg_kill_node");
	struct real_message message = {.kind = REAL_MSG_KILL_END, .nodeid = nodeid, .error = VQ_ERR_LIBRARY};
	handle cfg;

	if (kill_node && open_cfg(&cfg)) {
		message.error = kill_node(cfg, nodeid, "Killed by votesim");
		close_cfg(cfg);
	}
	send_message(&message);
}

/* As corosync-cfgtool -R */
static void reload_daemon(void)
{
	int (*reload_config)(handle) = load_function("libcfg.so.7", "corosync_cfg_reload_config");
	handle cfg;

	if (!reload_config || !open_cfg(&cfg))
		return;
	send_message(&(struct real_message){.kind = REAL_MSG_RELOAD_BEGIN});
	send_message(&(struct real_message){.kind = REAL_MSG_RELOAD_END, .error = reload_config(cfg)});
	close_cfg(cfg);
}

/* As corosync-cmapctl -s quorum.cancel_wait_for_all u8 1 */
static void cancel_wait_for_all(void)
{
	int (*initialize)(handle *) = load_function("libcmap.so.4", "cmap_initialize");
	int (*set_uint8)(handle, const char *key, uint8_t value) = load_function("libcmap.so.4", "cmap_set_uint8");
	int (*finalize)(handle) = load_function("libcmap.so.4", "cmap_finalize");
	handle cmap;

	if (!initialize || !set_uint8 || !finalize || initialize(&cmap) != VQ_OK)
		return;
	send_message(&(struct real_message){.kind = REAL_MSG_CANCEL_BEGIN});
	send_message(&(struct real_message){.kind = REAL_MSG_CANCEL_END,
					    .error = set_uint8(cmap, "quorum.cancel_wait_for_all", 1)});
	finalize(cmap);
}

/* ---- the main loop ---- */

/* Runs the complete commands in the buffer. Returns how many bytes remain in it. */
static size_t run_commands(char *input, size_t size)
{
	while (size >= sizeof(uint32_t)) {
		struct real_command command = {0};

		memcpy(&command.size, input, sizeof command.size);
		if (size < command.size)
			break;
		memcpy(&command, input, command.size);
		size -= command.size;
		memmove(input, input + command.size, size);
		if (command.kind == REAL_CMD_CALL)
			run_step(&command.call);
		else if (command.kind == REAL_CMD_QUERY)
			answer_query(command.round);
		else if (command.kind == REAL_CMD_RELOAD)
			reload_daemon();
		else if (command.kind == REAL_CMD_CANCEL_WAIT_FOR_ALL)
			cancel_wait_for_all();
		else if (command.kind == REAL_CMD_KILL_NODE)
			request_kill(command.nodeid);
	}
	return size;
}

static void dispatch_pending(void)
{
	const struct timespec delay = {(time_t)(slow_ns / 1000000000), (long)(slow_ns % 1000000000)};

	if (slow_ns)
		nanosleep(&delay, NULL);
	if (!is_monitor)
		call_library(CALL_AUTOMATIC,
			     &(struct real_call){.verb = VERB_DISPATCH, .dispatch_type = DISPATCH_ALL});
	else if (library.dispatch(connection, DISPATCH_ALL) == VQ_ERR_LIBRARY)
		exit(0);
}

int main(int count, char **arguments)
{
	static char input[INPUT_BYTES];
	size_t size = 0;

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (count == 3 && strcmp(arguments[1], "shutdown") == 0)
		return request_shutdown(arguments[2][0] == '1') ? 0 : 1;
	is_next = count > 1 && strcmp(arguments[1], "next") == 0;
	quorum_model = count > 1 && strcmp(arguments[1], "quorum1") == 0;
	uses_libquorum = quorum_model || (count > 1 && strcmp(arguments[1], "quorum0") == 0);
	if (uses_libquorum)
		load_quorum();
	else
		load_votequorum(is_next);
	lazy_zero_install();
	is_monitor = count > 1 && strcmp(arguments[1], "monitor") == 0;
	if (is_monitor) {
		nodeids = arguments + 2;
		start_monitor();
	} else if (count == 6) {
		wanted_callbacks = (unsigned int)strtoul(arguments[2], NULL, 10);
		is_manual = arguments[3][0] == '1';
		slow_ns = strtoull(arguments[4], NULL, 10);
		in_callback = (enum verb)strtoul(arguments[5], NULL, 10);
	}
	for (;;) {
		struct pollfd ready[2] = {{STDIN_FILENO, POLLIN, 0}, {fd, POLLIN, 0}};
		bool dispatches = phase == OPEN && !is_manual;
		ssize_t got;

		if (poll(ready, dispatches ? 2 : 1, -1) < 0)
			continue;
		if (dispatches && ready[1].revents)
			dispatch_pending();
		if (!ready[0].revents)
			continue;
		got = read(STDIN_FILENO, input + size, sizeof input - size);
		if (got <= 0)
			return 0;
		size = run_commands(input, size + (size_t)got);
	}
}
