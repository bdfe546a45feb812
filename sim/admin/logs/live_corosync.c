/*
 * The installed libvotequorum is opened at run time, so that nothing of corosync is needed to build or to run anything
 * else. Times are the machine's: they are input here, as those of a log.
 */
#include "sim/admin/logs/live_corosync.h"

#include <dlfcn.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "sim/base/host_clock.h"
#include "sim/base/process_signals.h"

#define LIBRARY "libvotequorum.so.8"

enum {
	CS_OK = 1,
	TRACK_CURRENT_AND_CHANGES = 3,
	DISPATCH_ALL = 2,
	STATE_MEMBER = 1,
	STATE_DEAD = 2,
	INFO_NAME = 255
};

/* The library's types, from votequorum.h. */
struct live_node {
	uint32_t nodeid, state;
};

struct told_ring {
	uint32_t nodeid;
	uint64_t seq;
};

struct told_info {
	unsigned int node_id, node_state, node_votes, node_expected_votes, highest_expected, total_votes, quorum,
		flags, qdevice_votes;
	char qdevice_name[INFO_NAME];
};

struct tracker_callbacks {
	void (*quorum)(uint64_t handle, uint64_t context, uint32_t quorate, uint32_t count, struct live_node nodes[]);
	void (*expected_votes)(uint64_t handle, uint64_t context, uint32_t expected_votes);
	void (*nodelist)(uint64_t handle, uint64_t context, struct told_ring ring, uint32_t count, uint32_t nodes[]);
};

struct votequorum_library {
	int (*initialize)(uint64_t *handle, struct tracker_callbacks *callbacks);
	int (*fd_get)(uint64_t handle, int *fd);
	int (*getinfo)(uint64_t handle, unsigned int nodeid, struct told_info *info);
	int (*trackstart)(uint64_t handle, uint64_t context, unsigned int flags);
	int (*dispatch)(uint64_t handle, int type);
	int (*finalize)(uint64_t handle);
};

/* The library's callbacks bear no pointer of ours. */
static struct {
	struct log_record *record;
	const struct votequorum_library *library;
	struct log_source *source;
	struct ids members; /* of the last ring */
	struct ids left;    /* by it */
	bool any;
} session;

static volatile sig_atomic_t ended;

static bool end_listening(int number, siginfo_t *info, void *context)
{
	(void)number, (void)info, (void)context;
	ended = 1;
	return true;
}

static _Noreturn void cannot(struct log_record *record, const char *what)
{
	record->reading.path = "corosync on this host";
	mistake(&record->reading, (struct position){0}, "%s", what);
}

/* ---- what is told becomes facts ---- */

static struct fact *say_fact(enum fact_kind kind, const char *words)
{
	struct timespec now;
	struct fact fact = {.kind = kind, .path = "live", .words = words};

	clock_gettime(CLOCK_REALTIME, &now);
	fact.ms = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
	return source_add(session.record, session.source, &fact);
}

static const char *listed_ids(const char *what, const struct ids *ids)
{
	char text[512];
	size_t used = (size_t)snprintf(text, sizeof text, "%s", what);

	for (uint32_t i = 0; i < ids->count && used + 12 < sizeof text; i++)
		used += (size_t)snprintf(text + used, sizeof text - used, " %u", ids->list[i]);
	return take_text(&session.record->reading, text, used);
}

static void on_nodelist(uint64_t handle, uint64_t context, struct told_ring told, uint32_t count, uint32_t nodes[])
{
	struct ids members = {0}, before = session.members;
	char words[64];
	struct fact *ring;

	(void)handle;
	(void)context;
	for (uint32_t i = 0; i < count; i++)
		ids_add(session.record, &members, nodes[i]);
	(void)snprintf(words, sizeof words, "nodelist: ring %u.%llu, members", told.nodeid,
		       (unsigned long long)told.seq);
	ring = say_fact(FACT_RING, listed_ids(words, &members));
	ring->nodeid = told.nodeid;
	ring->seq = told.seq;
	ring->list = members;
	if (session.any) {
		ring->joined = ids_without(session.record, &members, &before);
		ring->left = ids_without(session.record, &before, &members);
	}
	session.left = ring->left;
	session.members = members;
	session.any = true;
}

static void on_quorum(uint64_t handle, uint64_t context, uint32_t quorate, uint32_t count, struct live_node nodes[])
{
	struct ids members = {0}, failed = {0};
	struct fact *fact;

	(void)handle;
	(void)context;
	for (uint32_t i = 0; i < count; i++) {
		if (nodes[i].state == STATE_MEMBER && nodes[i].nodeid)
			ids_add(session.record, &members, nodes[i].nodeid);
		if (nodes[i].state == STATE_DEAD && ids_have(&session.left, nodes[i].nodeid))
			ids_add(session.record, &failed, nodes[i].nodeid);
	}
	say_fact(FACT_FAILED, "quorum: dead")->list = failed;
	session.left = (struct ids){0};
	fact = say_fact(FACT_MEMBERS, listed_ids("quorum: members", &members));
	fact->list = members;
	fact->number = members.count;
	say_fact(FACT_QUORATE, quorate ? "quorum: quorate" : "quorum: not quorate")->number = quorate != 0;
	(void)say_fact(FACT_SYNCED, "quorum");
}

static void on_expected_votes(uint64_t handle, uint64_t context, uint32_t expected_votes)
{
	(void)handle;
	(void)context;
	(void)expected_votes;
}

/* Votes of each member, once. */
static void ask_votes(uint64_t handle)
{
	for (uint32_t i = 0; i < session.members.count; i++) {
		struct told_info info;

		if (session.library->getinfo(handle, session.members.list[i], &info) == CS_OK) {
			struct fact *fact = say_fact(FACT_VOTES, "getinfo");

			fact->nodeid = session.members.list[i];
			fact->number = info.node_votes;
			fact->other = info.node_expected_votes;
		}
	}
}

/* ---- the library ---- */

static void *symbol(struct log_record *record, void *library, const char *name)
{
	char full[64];
	void *found;

	(void)snprintf(full, sizeof full, "votequorum_%s", name);
	found = dlsym(library, full);
	if (!found)
		cannot(record, LIBRARY " is not the expected library: a function is missing");
	return found;
}

static void load_libvotequorum(struct log_record *record, struct votequorum_library *library)
{
	void *handle = dlopen(LIBRARY, RTLD_NOW);

	if (!handle)
		cannot(record, LIBRARY " cannot be opened: is corosync installed?");
	*(void **)&library->initialize = symbol(record, handle, "initialize");
	*(void **)&library->fd_get = symbol(record, handle, "fd_get");
	*(void **)&library->getinfo = symbol(record, handle, "getinfo");
	*(void **)&library->trackstart = symbol(record, handle, "trackstart");
	*(void **)&library->dispatch = symbol(record, handle, "dispatch");
	*(void **)&library->finalize = symbol(record, handle, "finalize");
}

/* Until a signal, the end of the time, or the daemon's. */
static void follow_callbacks(const struct votequorum_library *library, uint64_t handle, int fd, uint64_t seconds)
{
	const int64_t until = seconds ? (int64_t)host_clock_ms(CLOCK_MONOTONIC) + (int64_t)seconds * 1000 : INT64_MAX;

	while (!ended) {
		struct pollfd ready = {.fd = fd, .events = POLLIN};
		int64_t left = until - (int64_t)host_clock_ms(CLOCK_MONOTONIC);

		if (left <= 0)
			return;
		if (poll(&ready, 1, left > 1000 ? 1000 : (int)left) > 0 &&
		    library->dispatch(handle, DISPATCH_ALL) != CS_OK) {
			(void)say_fact(FACT_ENDED, "the connection to corosync was lost");
			return;
		}
	}
}

void live_read(struct log_record *record, uint64_t seconds)
{
	static struct votequorum_library library; /* what signals and callbacks meet outlives a mistake */
	struct tracker_callbacks callbacks = {on_quorum, on_expected_votes, on_nodelist};
	struct told_info info;
	uint64_t handle;
	int fd;

	load_libvotequorum(record, &library);
	session.record = record;
	session.library = &library;
	session.source = record_source(record, "live", "", false);
	if (library.initialize(&handle, &callbacks) != CS_OK)
		cannot(record, "does not respond: is it running, and does this user have access to it?");
	signals_claim(SIGNALS_RECORDER, end_listening, (const int[]){SIGINT, SIGTERM, 0});
	if (library.getinfo(handle, 0, &info) != CS_OK || library.fd_get(handle, &fd) != CS_OK ||
	    library.trackstart(handle, 0, TRACK_CURRENT_AND_CHANGES) != CS_OK ||
	    library.dispatch(handle, DISPATCH_ALL) != CS_OK)
		cannot(record, "refused the subscription to quorum changes");
	session.source->nodeid = info.node_id;
	ask_votes(handle);
	follow_callbacks(&library, handle, fd, seconds);
	(void)library.finalize(handle);
}
