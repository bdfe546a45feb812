/* A sound client that serves while its node has quorum. Each argument changes how it starts, logs, ends or fails. */
#include <corosync/votequorum.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

static char **habits;
static uint32_t own_id, lowest_id, member_count, unguarded;
static bool is_serving, was_serving, is_stalled;
static volatile sig_atomic_t must_stop;

static bool has(const char *habit)
{
	for (char **each = habits; *each; each++)
		if (strcmp(*each, habit) == 0)
			return true;
	return false;
}

/* $HOOK is a command line that announces the role. */
static void set_role(bool serves)
{
	if (serves == is_serving || (!serves && has("keeps-role")))
		return;
	is_serving = serves;
	if (!serves && (has("exits-with-0") || has("exits-with-1")))
		exit(has("exits-with-1"));
	if (serves && getenv("HOOK"))
		(void)!system(getenv("HOOK"));
	else if (!serves && has("syslog"))
		syslog(LOG_NOTICE, "suspended");
	else
		fprintf(!serves && has("stderr") ? stderr : stdout, "%s\n", serves ? "serving" : "suspended");
	if (serves && has("forks-later") && (sleep(1) || daemon(1, 1) != 0))
		exit(2);
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	if (has("pauses"))
		set_role(false);
	set_role(quorate && !is_stalled && (!has("elects") || own_id == lowest_id));
	if (!quorate && has("relapses"))
		set_role(true);
}

static unsigned recurse(unsigned depth)
{
	return depth ? recurse(depth + 1) + 1 : 0;
}

static void on_departure(uint32_t count)
{
	if (has("crashes"))
		raise(SIGSEGV);
	if (has("aborts"))
		abort();
	if (has("overflows"))
		recurse(1);
	if (has("quits") || (has("counts-members") && count == 1))
		exit(1);
	if (has("complains"))
		puts("trouble");
	is_stalled = has("stalls");
}

static void on_nodelist(votequorum_handle_t handle, uint64_t context, votequorum_ring_id_t ring, uint32_t count,
			uint32_t *ids)
{
	if (count < member_count)
		on_departure(count);
	member_count = count;
	lowest_id = ids[0];
	if (!is_stalled || own_id != lowest_id)
		printf("members: %u\n", count);
}

static void follow(votequorum_handle_t handle)
{
	struct pollfd ready = {.events = POLLIN};
	struct votequorum_info info;

	if (was_serving && has("remembers-role"))
		set_role(true);
	if (votequorum_getinfo(handle, 0, &info) != CS_OK || votequorum_fd_get(handle, &ready.fd) != CS_OK)
		return;
	own_id = info.node_id;
	member_count = 0;
	if (!has("asks-once") && votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		return;
	while (!must_stop && votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		if (poll(&ready, 1, 1000) == 0 && is_serving)
			printf("tick %u\n", unguarded++);
}

static void on_signal(int number)
{
	if (number == SIGABRT)
		_exit(0);
	must_stop = 1;
}

static void *race(void *unused)
{
	unguarded++;
	pause();
	return unused;
}

int main(int argc, char **argv)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum,
					    .votequorum_nodelist_notify_fn = on_nodelist};
	votequorum_handle_t handle;

	habits = argv + 1;
	setlinebuf(stdout);
	if (has("detaches") && daemon(1, 1) != 0)
		return 2;
	signal(SIGINT, on_signal);
	signal(SIGTERM, on_signal);
	if (has("hides-abort"))
		signal(SIGABRT, on_signal);
	if (has("ignores-quit"))
		signal(SIGQUIT, SIG_IGN);
	if (has("races"))
		pthread_create(&(pthread_t){0}, NULL, race, NULL);
	for (; !must_stop; usleep(500000)) {
		if (votequorum_initialize(&handle, &callbacks) != CS_OK)
			continue;
		follow(handle);
		was_serving = is_serving;
		set_role(false);
		votequorum_finalize(handle);
	}
	puts("clean shutdown");
}
