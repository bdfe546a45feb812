/*
 * A sound client of libvotequorum and libcmap, which prints "serving" and "standby". Each argument adds a defect or a
 * harmless habit: see __init__.py.
 */
#define _GNU_SOURCE
#include <corosync/cmap.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

enum { QUORUM_FD, CMAP_FD, SIGNAL_FD, TIMER_FD, FD_COUNT };

static char **words;
static struct pollfd fds[FD_COUNT];
static votequorum_handle_t quorum;
static cmap_handle_t map;
static bool is_connected, is_serving, is_drained;
static uint32_t configured_nodes;
static time_t reloaded_at;
static volatile sig_atomic_t caught;

static bool has(const char *word)
{
	for (char **each = words; *each; each++)
		if (strcmp(*each, word) == 0)
			return true;
	return false;
}

static void abort_if(const char *defect, bool condition)
{
	if (condition && has(defect))
		abort();
}

static void open_file(const char *cache, const char *leak, unsigned *count)
{
	if ((has(cache) && *count < 6) || has(leak))
		*count += open("/dev/null", O_RDONLY) >= 0;
}

static void serve(bool wanted)
{
	wanted &= !is_drained;
	if (wanted != is_serving)
		puts(wanted ? "serving" : "standby");
	is_serving = wanted;
}

static bool is_configured(uint32_t nodeid)
{
	char key[64];
	uint32_t value;

	for (unsigned i = 0; snprintf(key, sizeof key, "nodelist.node.%u.nodeid", i); i++) {
		if (cmap_get_uint32(map, key, &value) != CS_OK)
			return false;
		if (value == nodeid)
			break;
	}
	return true;
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	static unsigned files;
	struct votequorum_info info = {0};
	uint32_t members = 0;

	for (uint32_t i = 0; i < count; i++) {
		members += nodes[i].nodeid && nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER;
		if (has("looks-up-removed-node") && nodes[i].nodeid && !is_configured(nodes[i].nodeid))
			abort();
	}
	abort_if("has-fixed-table", members > configured_nodes);
	if (has("expects-all-nodes") && votequorum_getinfo(handle, 0, &info) == CS_OK)
		abort_if("expects-all-nodes", quorate && !is_serving && info.flags & VOTEQUORUM_INFO_WAIT_FOR_ALL &&
						      count < configured_nodes);
	if (quorate && !is_serving)
		open_file("caches-at-gains", "leaks-at-gains", &files);
	if (has("is-deaf-in-reload") && time(NULL) - reloaded_at < 5)
		return;
	serve(has("counts-nodes") ? 2 * members > configured_nodes : quorate);
}

static void on_key(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char *key,
		   struct cmap_notify_value value, struct cmap_notify_value old_value, void *data)
{
	abort_if("reads-deleted-two-node", event == CMAP_TRACK_DELETE && strstr(key, "two_node"));
	abort_if("reads-deleted-timeout", event == CMAP_TRACK_DELETE && strstr(key, "sync_timeout"));
	abort_if("misreads-version", strcmp(key, "totem.config_version") == 0);
}

static bool read_configuration(void)
{
	cmap_track_handle_t track;
	cs_error_t error = CS_OK;
	uint32_t value;
	char key[64], *address = NULL;

	for (configured_nodes = 0; error == CS_OK; configured_nodes += error == CS_OK) {
		snprintf(key, sizeof key, "nodelist.node.%u.nodeid", configured_nodes);
		error = cmap_get_uint32(map, key, &value);
		abort_if("trusts-third-key", configured_nodes == 2 && error == CS_ERR_LIBRARY);
	}
	abort_if("has-one-link", cmap_get_string(map, "nodelist.node.0.ring1_addr", &address) == CS_OK);
	free(address);
	return error == CS_ERR_NOT_EXIST &&
	       cmap_track_add(map, "", CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX,
			      on_key, NULL, &track) == CS_OK;
}

static void disconnect(void)
{
	serve(false);
	votequorum_finalize(quorum);
	cmap_finalize(map);
	fds[QUORUM_FD].fd = fds[CMAP_FD].fd = -1;
	is_connected = false;
}

static void connect_to_corosync(void)
{
	static unsigned files;

	if (cmap_initialize(&map) != CS_OK)
		return;
	is_connected = read_configuration() &&
		       votequorum_initialize(&quorum, &(votequorum_callbacks_t){on_quorum}) == CS_OK &&
		       votequorum_trackstart(quorum, 0, CS_TRACK_CHANGES) == CS_OK;
	if (!is_connected) {
		disconnect();
		return;
	}
	open_file("caches-at-connections", "leaks-at-connections", &files);
	votequorum_fd_get(quorum, &fds[QUORUM_FD].fd);
	cmap_fd_get(map, &fds[CMAP_FD].fd);
}

static void on_signal(int number)
{
	caught = number;
}

static void react_to_signal(int number)
{
	abort_if("stops-needs-corosync", number == SIGINT && !is_connected);
	if (number == SIGINT || (number == SIGHUP && has("exits-at-hup")))
		exit(number == SIGINT ? 0 : 3);
	if (number == SIGHUP)
		reloaded_at = time(NULL);
	if (number == SIGUSR1 && has("drains-at-usr1"))
		is_drained = true;
	if (number == SIGUSR1 && has("forgets-to-track"))
		votequorum_trackstop(quorum);
	while (number == SIGUSR2 && has("spins-at-usr2"))
		poll(NULL, 0, 0);
	serve(is_serving);
}

/* SIGUSR2 has no handler: it comes from a descriptor. */
static void catch_signals(void)
{
	sigset_t blocked;

	signal(SIGHUP, on_signal);
	signal(SIGINT, on_signal);
	signal(SIGUSR1, on_signal);
	sigemptyset(&blocked);
	sigaddset(&blocked, SIGUSR2);
	sigprocmask(SIG_BLOCK, &blocked, NULL);
	fds[SIGNAL_FD].fd = signalfd(-1, &blocked, 0);
}

static void start_timer(struct timespec period)
{
	fds[TIMER_FD].fd = timerfd_create(CLOCK_MONOTONIC, 0);
	timerfd_settime(fds[TIMER_FD].fd, 0, &(struct itimerspec){period, period}, NULL);
}

int main(int argc, char **argv)
{
	words = argv + 1;
	setlinebuf(stdout);
	for (int i = 0; i < FD_COUNT; i++)
		fds[i] = (struct pollfd){-1, POLLIN};
	if (has("ignores-signals"))
		signal(SIGHUP, SIG_IGN);
	else
		catch_signals();
	if (has("fails-hourly") || has("ticks-fast"))
		start_timer(has("ticks-fast") ? (struct timespec){.tv_nsec = 10000000} : (struct timespec){3600});
	for (;;) {
		struct signalfd_siginfo info;
		uint64_t expirations;

		if (poll(fds, FD_COUNT, is_connected ? -1 : 1000) == 0 || (!is_connected && fds[TIMER_FD].revents))
			connect_to_corosync();
		if (fds[SIGNAL_FD].revents && read(fds[SIGNAL_FD].fd, &info, sizeof info) > 0)
			caught = (int)info.ssi_signo;
		if (caught)
			react_to_signal(caught);
		caught = 0;
		if (fds[TIMER_FD].revents && read(fds[TIMER_FD].fd, &expirations, sizeof expirations) > 0)
			abort_if("fails-hourly", true);
		if ((fds[QUORUM_FD].revents && votequorum_dispatch(quorum, CS_DISPATCH_ALL) != CS_OK) ||
		    (fds[CMAP_FD].revents && cmap_dispatch(map, CS_DISPATCH_ALL) != CS_OK))
			disconnect();
	}
}
