/*
 * A client of votequorum beside a real corosync on a virtual node: it makes the calls that it is told to, and says what
 * the library answers and tells. sim/world/real/real_clients.c has the other end.
 *
 * usage: client observe                             tracks all, and tells on "ask" what each node is known as
 *        client CALLBACKS MANUAL SLOW_NS INSIDE     as a scenario describes it (struct scenario_client)
 *
 * Commands come on standard input, a line each: "STEP UP VERB [ARGUMENT…]"; names are written as hexadecimal digits, "-"
 * for none. STEP comes back with each answer. UP: there is a daemon, and a connection to it is worth waiting for.
 */
#include <dlfcn.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "core/votequorum.h"

#define LINE_BYTES 4096
#define WORDS 8
#define RETRY_NS 5000000
#define RETRIES 12000 /* a minute */
#define DISPATCH_ONE 1
#define DISPATCH_ALL 2
#define DISPATCH_BLOCKING 3
#define TRACK_ALL 3 /* CS_TRACK_CURRENT | CS_TRACK_CHANGES */

/* ---- libvotequorum, as votequorum_overview(3) has it ---- */

typedef uint64_t handle;

struct ring_id {
	uint32_t nodeid;
	uint64_t seq;
};

struct library_callbacks {
	void (*quorum)(handle, uint64_t context, uint32_t quorate, uint32_t count, struct vq_entry *nodes);
	void (*expected_votes)(handle, uint64_t context, uint32_t expected_votes);
	void (*nodelist)(handle, uint64_t context, struct ring_id ring, uint32_t count, uint32_t *nodes);
};

static struct {
	int (*initialize)(handle *, struct library_callbacks *);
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
	int (*qdevice_poll)(handle, const char *name, unsigned int cast_vote, struct ring_id ring);
	int (*qdevice_master_wins)(handle, const char *name, unsigned int allow);
} library;

/* ---- a process group, whose members are the observers: libcpg, as cpg_overview(3) has it ---- */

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

static int (*dispatch_group)(handle, int type);
static handle group;
static int group_fd = -1;

static void on_group(handle from, const struct group_name *name, const struct group_member *members, size_t count,
		     const struct group_member *left, size_t left_count, const struct group_member *joined,
		     size_t joined_count)
{
	(void)from, (void)name, (void)left, (void)left_count, (void)joined, (void)joined_count;
	printf("group %zu", count);
	for (size_t i = 0; i < count; i++)
		printf(" %u", members[i].nodeid);
	putchar('\n');
}

static void load_libraries(void)
{
	static const struct {
		const char *name;
		void *place;
	} functions[] = {
#define FUNCTION(name) {"votequorum_" #name, &library.name}
		FUNCTION(initialize),
		FUNCTION(finalize),
		FUNCTION(dispatch),
		FUNCTION(fd_get),
		FUNCTION(context_get),
		FUNCTION(context_set),
		FUNCTION(getinfo),
		FUNCTION(setexpected),
		FUNCTION(setvotes),
		FUNCTION(trackstart),
		FUNCTION(trackstop),
		FUNCTION(qdevice_register),
		FUNCTION(qdevice_unregister),
		FUNCTION(qdevice_update),
		FUNCTION(qdevice_poll),
		FUNCTION(qdevice_master_wins),
	};
	void *from = dlopen("libvotequorum.so.8", RTLD_NOW);

	for (size_t i = 0; from && i < sizeof functions / sizeof *functions; i++) {
		void *function = dlsym(from, functions[i].name);

		memcpy(functions[i].place, &function, sizeof function);
		if (!function)
			from = NULL;
	}
	if (from)
		return;
	printf("without %s\n", dlerror());
	exit(1);
}

/* ---- what there is ---- */

enum library_phase { FRESH, OPEN, GONE /* its daemon is, and it knows */, FINALIZED };

static handle connection;
static enum library_phase phase;
static int fd = -1;
static struct ring_id told_ring;
static char registered[VQ_NAME_MAX];
static uint32_t dispatched;

static bool observes, is_manual;
static unsigned int wanted = ~0u;
static uint64_t slow_ns;
static const char *inside = "-";

/* How a call came about: by a step, by the client itself, or inside a callback. */
enum asked_by { BY_STEP = 's', BY_ITSELF = 'a', BY_CALLBACK = 'i' };

static void call_inside(void);

/* ---- what the library tells ---- */

static void on_nodelist(handle from, uint64_t context, struct ring_id ring, uint32_t count, uint32_t *nodes)
{
	(void)from;
	dispatched++;
	told_ring = ring;
	printf("nodelist %llu %u %llu %u", (unsigned long long)context, ring.nodeid, (unsigned long long)ring.seq,
	       count);
	for (uint32_t i = 0; i < count; i++)
		printf(" %u", nodes[i]);
	putchar('\n');
	call_inside();
}

static void on_quorum(handle from, uint64_t context, uint32_t quorate, uint32_t count, struct vq_entry *nodes)
{
	(void)from;
	dispatched++;
	printf("quorum %llu %u %u", (unsigned long long)context, quorate, count);
	for (uint32_t i = 0; i < count; i++)
		printf(" %u %u", nodes[i].nodeid, nodes[i].state);
	putchar('\n');
	call_inside();
}

static void on_expected_votes(handle from, uint64_t context, uint32_t expected_votes)
{
	(void)from;
	dispatched++;
	printf("expected_votes %llu %u\n", (unsigned long long)context, expected_votes);
}

/* ---- calls ---- */

static void say_call(enum asked_by by, const char *step, const char *verb)
{
	printf("call %c %s %s\n", by, step, verb);
}

static void say_info(const struct vq_info *info)
{
	printf(" %u %u %u %u %u %u %u %u %u ", info->node_id, info->node_state, info->node_votes,
	       info->node_expected_votes, info->highest_expected, info->total_votes, info->quorum, info->flags,
	       info->qdevice_votes);
	for (size_t i = 0; i < sizeof info->qdevice_name && info->qdevice_name[i]; i++)
		printf("%02x", (unsigned char)info->qdevice_name[i]);
	putchar('-');
}

static void say_reply(enum asked_by by, const char *step, const char *verb, int error, uint64_t context,
		      uint32_t count)
{
	printf("reply %c %s %s %d %llu %u\n", by, step, verb, error, (unsigned long long)context, count);
}

/* SIGURG says that the node's daemon has ended. It comes at any time, and is looked for only here. */
static bool is_told_gone(long within_ns)
{
	const struct timespec pause = {0, within_ns};
	sigset_t gone;

	sigemptyset(&gone);
	sigaddset(&gone, SIGURG);
	sigprocmask(SIG_BLOCK, &gone, NULL);
	return sigtimedwait(&gone, NULL, &pause) == SIGURG;
}

static int connect_to_daemon(bool is_up)
{
	struct library_callbacks callbacks = {
		wanted & 1u << VQ_QUORUM ? on_quorum : NULL,
		wanted & 1u << VQ_EXPECTED_VOTES ? on_expected_votes : NULL,
		wanted & 1u << VQ_NODELIST ? on_nodelist : NULL,
	};
	int error = VQ_ERR_LIBRARY;

	if (phase == GONE)
		library.finalize(connection);
	(void)is_told_gone(0); /* that was another daemon */
	for (int i = 0; i < (is_up ? RETRIES : 1); i++) {
		if (i && is_told_gone(RETRY_NS))
			break;
		error = library.initialize(&connection, &callbacks);
		if (error == VQ_OK)
			break;
	}
	phase = error == VQ_OK ? OPEN : FRESH;
	if (error == VQ_OK)
		library.fd_get(connection, &fd);
	return error;
}

static unsigned int number_in(const char *text)
{
	return (unsigned int)strtoul(text, NULL, 10);
}

/* In place. */
static char *text_of(char *digits)
{
	char *to = digits;
	unsigned int byte;

	for (const char *from = digits; sscanf(from, "%2x", &byte) == 1; from += 2)
		*to++ = (char)byte;
	*to = '\0';
	return digits;
}

static void keep_name(const char *name)
{
	snprintf(registered, sizeof registered, "%s", name);
}

/* The library's answer; -1: there is no such function. */
static int make_call(char **words, uint64_t *context)
{
	const char *verb = words[0];
	void *kept = NULL;
	int error;

	if (!strcmp(verb, "finalize")) {
		error = library.finalize(connection);
		phase = error == VQ_OK ? FINALIZED : phase;
		return error;
	}
	if (!strcmp(verb, "fd_get"))
		return library.fd_get(connection, &(int){0});
	if (!strcmp(verb, "context_get")) {
		error = library.context_get(connection, &kept);
		*context = (uintptr_t)kept;
		return error;
	}
	if (!strcmp(verb, "context_set"))
		return library.context_set(connection, (void *)(uintptr_t)strtoull(words[1], NULL, 10));
	if (!strcmp(verb, "setexpected"))
		return library.setexpected(connection, number_in(words[1]));
	if (!strcmp(verb, "setvotes"))
		return library.setvotes(connection, number_in(words[1]), number_in(words[2]));
	if (!strcmp(verb, "trackstart"))
		return library.trackstart(connection, strtoull(words[1], NULL, 10), number_in(words[2]));
	if (!strcmp(verb, "trackstop"))
		return library.trackstop(connection);
	if (!strcmp(verb, "qdevice_register")) {
		keep_name(text_of(words[1]));
		return library.qdevice_register(connection, words[1]);
	}
	if (!strcmp(verb, "qdevice_unregister"))
		return library.qdevice_unregister(connection, text_of(words[1]));
	if (!strcmp(verb, "qdevice_update"))
		return library.qdevice_update(connection, text_of(words[1]), text_of(words[2]));
	if (!strcmp(verb, "qdevice_poll"))
		return library.qdevice_poll(
			connection, text_of(words[1]), number_in(words[2]),
			(struct ring_id){.nodeid = number_in(words[3]), .seq = strtoull(words[4], NULL, 10)});
	if (!strcmp(verb, "qdevice_master_wins"))
		return library.qdevice_master_wins(connection, text_of(words[1]), number_in(words[2]));
	return -1;
}

static int ask_info(enum asked_by by, const char *step, unsigned int nodeid)
{
	struct vq_info info = {0};
	int error = library.getinfo(connection, nodeid, &info);

	printf("reply %c %s getinfo %d 0 0", by, step, error);
	if (error == VQ_OK)
		say_info(&info);
	putchar('\n');
	return error;
}

static void call_library(enum asked_by by, const char *step, char **words)
{
	uint64_t context = 0;
	int error;

	say_call(by, step, words[0]);
	if (!strcmp(words[0], "getinfo")) {
		error = ask_info(by, step, number_in(words[1]));
	} else {
		error = make_call(words, &context);
		say_reply(by, step, words[0], error, context, 0);
	}
	if (error == VQ_ERR_LIBRARY && phase == OPEN)
		phase = GONE;
}

/* A device polls once it has registered, and has been told of a ring. */
static void call_inside(void)
{
	char name[2 * VQ_NAME_MAX] = "", yes[] = "1", node[16], ring[24], verb[32];
	char *words[WORDS] = {verb, name, yes, node, ring, name, name, name};

	if (*inside == '-' || observes)
		return;
	snprintf(verb, sizeof verb, "%s", inside);
	if (!strcmp(inside, "qdevice_poll")) {
		if (!registered[0] || !told_ring.seq)
			return;
		for (size_t i = 0; registered[i]; i++)
			snprintf(name + 2 * i, 3, "%02x", (unsigned char)registered[i]);
		snprintf(node, sizeof node, "%u", told_ring.nodeid);
		snprintf(ring, sizeof ring, "%llu", (unsigned long long)told_ring.seq);
	} else {
		snprintf(name, sizeof name, "0");
	}
	call_library(BY_CALLBACK, "0", words);
}

/* ---- dispatching ---- */

static void dispatch_library(enum asked_by by, const char *step, int type)
{
	int error;

	say_call(by, step, "dispatch");
	dispatched = 0;
	error = library.dispatch(connection, type);
	say_reply(by, step, "dispatch", error, 0, dispatched);
	if (error == VQ_ERR_LIBRARY && phase == OPEN)
		phase = GONE;
}

struct waiting {
	char step[16];
	int type;
};

static void *wait_in_dispatch(void *ctx)
{
	struct waiting *waiting = ctx;

	dispatch_library(BY_STEP, waiting->step, waiting->type);
	free(waiting);
	return NULL;
}

/* One that may wait does so in a thread, as other calls go on beside it. */
static void dispatch_by_step(const char *step, int type)
{
	struct waiting *waiting;
	pthread_t thread;

	if (type != DISPATCH_ONE && type != DISPATCH_BLOCKING) {
		dispatch_library(BY_STEP, step, type);
		return;
	}
	waiting = malloc(sizeof *waiting);
	snprintf(waiting->step, sizeof waiting->step, "%s", step);
	waiting->type = type;
	if (pthread_create(&thread, NULL, wait_in_dispatch, waiting) == 0)
		pthread_detach(thread);
}

/* ---- what administrators do: corosync-cfgtool -R, corosync-cmapctl -s quorum.cancel_wait_for_all u8 1 ---- */

/* NULL, told: it is not there. */
static void *function_of(const char *from, const char *name)
{
	void *file = dlopen(from, RTLD_NOW), *function = file ? dlsym(file, name) : NULL;

	if (!function)
		printf("without %s\n", dlerror());
	return function;
}

/* ---- commands ---- */

static void join_group(void)
{
	static const struct group_name name = {.length = 7, .value = "votesim"};
	static struct group_callbacks callbacks = {.changed = on_group};
	int (*initialize)(handle *, struct group_callbacks *) = function_of("libcpg.so.4", "cpg_initialize");
	int (*fd_get)(handle, int *) = function_of("libcpg.so.4", "cpg_fd_get");
	int (*join)(handle, const struct group_name *) = function_of("libcpg.so.4", "cpg_join");

	dispatch_group = function_of("libcpg.so.4", "cpg_dispatch");
	if (!initialize || !fd_get || !join || !dispatch_group || initialize(&group, &callbacks) != VQ_OK)
		return;
	while (join(group, &name) == VQ_ERR_TRY_AGAIN)
		nanosleep(&(const struct timespec){0, RETRY_NS}, NULL);
	fd_get(group, &group_fd);
}

/* Nobody knows yet whether the daemon takes its file: so it waits for as long as there is one. */
static void observe_daemon(void)
{
	connect_to_daemon(true);
	if (phase != OPEN)
		exit(1);
	puts("here");
	library.trackstart(connection, 0, TRACK_ALL);
	join_group();
}

static void tell_nodes(const char *round, char *ids)
{
	for (char *id = strtok(ids, " "); id; id = strtok(NULL, " ")) {
		struct vq_info info = {0};
		int error = phase == OPEN ? library.getinfo(connection, number_in(id), &info) : VQ_ERR_LIBRARY;

		printf("info %s %d", id, error);
		if (error == VQ_OK)
			say_info(&info);
		putchar('\n');
	}
	printf("asked %s\n", round);
}

static void reload_daemon(void)
{
	int (*initialize)(handle *, const void *callbacks) = function_of("libcfg.so.7", "corosync_cfg_initialize");
	int (*reload_config)(handle) = function_of("libcfg.so.7", "corosync_cfg_reload_config");
	int (*finalize)(handle) = function_of("libcfg.so.7", "corosync_cfg_finalize");
	static const void *const no_callbacks[4];
	handle cfg;

	if (!initialize || !reload_config || !finalize || initialize(&cfg, no_callbacks) != VQ_OK)
		return;
	puts("obeys reload");
	printf("reloaded %d\n", reload_config(cfg));
	finalize(cfg);
}

static void cancel_wait_for_all(void)
{
	int (*initialize)(handle *) = function_of("libcmap.so.4", "cmap_initialize");
	int (*set_uint8)(handle, const char *key, uint8_t value) = function_of("libcmap.so.4", "cmap_set_uint8");
	int (*finalize)(handle) = function_of("libcmap.so.4", "cmap_finalize");
	handle cmap;

	if (!initialize || !set_uint8 || !finalize || initialize(&cmap) != VQ_OK)
		return;
	puts("obeys cancel_wait_for_all");
	printf("cancelled %d\n", set_uint8(cmap, "quorum.cancel_wait_for_all", 1));
	finalize(cmap);
}

static void obey_line(char *line)
{
	static char nothing[] = "";
	char *words[WORDS] = {nothing, nothing, nothing, nothing, nothing, nothing, nothing, nothing};
	char *step = strtok(line, " "), *up = strtok(NULL, " "), *rest;
	size_t count = 0;

	if (step && observes && !strcmp(step, "reload"))
		reload_daemon();
	if (step && observes && !strcmp(step, "cancel_wait_for_all"))
		cancel_wait_for_all();
	if (!step || !up)
		return;
	if (observes) {
		rest = strtok(NULL, "");
		tell_nodes(step, rest ? rest : nothing);
		return;
	}
	for (char *word; count < WORDS && (word = strtok(NULL, " "));)
		words[count++] = word;
	if (phase == FRESH || (phase == GONE && *up == '1') || !strcmp(words[0], "initialize")) {
		int error;

		say_call(BY_STEP, step, "initialize");
		error = connect_to_daemon(*up == '1');
		say_reply(BY_STEP, step, "initialize", error, 0, 0);
		if (error != VQ_OK || !strcmp(words[0], "initialize"))
			return;
	}
	if (!strcmp(words[0], "dispatch"))
		dispatch_by_step(step, (int)number_in(words[1]));
	else
		call_library(BY_STEP, step, words);
}

static size_t obey_lines(char *lines, size_t size)
{
	lines[size] = '\0';
	for (char *end; (end = strchr(lines, '\n'));) {
		*end = '\0';
		obey_line(lines);
		size -= (size_t)(end - lines) + 1;
		memmove(lines, end + 1, size + 1);
	}
	return size;
}

static void listen_to_daemon(void)
{
	const struct timespec slowly = {(time_t)(slow_ns / 1000000000), (long)(slow_ns % 1000000000)};

	if (slow_ns)
		nanosleep(&slowly, NULL);
	if (observes && library.dispatch(connection, DISPATCH_ALL) == VQ_ERR_LIBRARY)
		exit(0);
	if (!observes)
		dispatch_library(BY_ITSELF, "0", DISPATCH_ALL);
}

int main(int count, char **arguments)
{
	static char lines[LINE_BYTES];
	size_t size = 0;

	setvbuf(stdout, NULL, _IOLBF, 0);
	load_libraries();
	observes = count == 2;
	if (count == 5) {
		wanted = number_in(arguments[1]);
		is_manual = arguments[2][0] == '1';
		slow_ns = strtoull(arguments[3], NULL, 10);
		inside = arguments[4];
	}
	if (observes)
		observe_daemon();
	for (;;) {
		struct pollfd ready[3] = {{STDIN_FILENO, POLLIN, 0}, {fd, POLLIN, 0}, {group_fd, POLLIN, 0}};
		bool listens = phase == OPEN && !is_manual;
		ssize_t more;

		if (poll(ready, !listens ? 1 : observes ? 3 : 2, -1) < 0)
			continue;
		if (ready[2].revents && dispatch_group(group, DISPATCH_ALL) != VQ_OK)
			group_fd = -1; /* poll() passes over it */
		if (listens && ready[1].revents)
			listen_to_daemon();
		if (!ready[0].revents)
			continue;
		more = read(STDIN_FILENO, lines + size, sizeof lines - 1 - size);
		if (more <= 0)
			return 0;
		size = obey_lines(lines, size + (size_t)more);
	}
}
