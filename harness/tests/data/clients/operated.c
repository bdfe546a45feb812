/*
 * A sound client that serves while it has quorum. Each argument plants one defect that needs an operator's event, unless
 * the file "fixed" exists. These habits are sound: "exits" ends it with an error at any failure and at SIGHUP, and "resigns"
 * makes it give up its role at SIGHUP.
 */
#include <corosync/votequorum.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char **habits;
static votequorum_handle_t handle;
static volatile sig_atomic_t has_hangup;
static bool is_connected, is_quorate, has_resigned;
static unsigned connections, first_expected;

static bool has(const char *name)
{
	for (char **habit = habits; *habit; habit++)
		if (strcmp(*habit, name) == 0)
			return access("fixed", F_OK) != 0;
	return false;
}

static void report(bool quorate)
{
	is_quorate = quorate;
	puts(quorate && !has_resigned ? "serving" : "suspended");
}

static void on_quorum(votequorum_handle_t own, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	(void)own, (void)context;
	for (uint32_t i = 0; i < count; i++)
		if (has("knows-three") && nodes[i].nodeid > 3)
			abort();
	report(quorate);
}

static void on_expected(votequorum_handle_t own, uint64_t context, uint32_t votes)
{
	(void)own, (void)context;
	if (has("divides") && votes < first_expected && !is_quorate)
		abort();
}

static void on_hangup(int number)
{
	has_hangup = number;
}

static void reload(void)
{
	has_hangup = 0;
	if (has("exits"))
		exit(1);
	if (has("reloads-offline") && !is_connected)
		abort();
	if (has("reload-stops-tracking") && is_connected)
		votequorum_trackstop(handle);
	has_resigned = has("resigns");
	report(is_quorate);
}

static void disconnect(void)
{
	report(false);
	if (has("exits"))
		exit(1);
	votequorum_finalize(handle);
	is_connected = false;
}

static void connect_to_corosync(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum,
					    .votequorum_expectedvotes_notify_fn = on_expected};
	struct votequorum_info info;
	const cs_error_t error = votequorum_initialize(&handle, &callbacks);

	if (has("needs-space") && error == CS_ERR_NO_SPACE)
		abort();
	if (error != CS_OK)
		return;
	is_connected = true;
	if (has("has-four-slots") && ++connections > 4)
		abort();
	if (votequorum_getinfo(handle, 0, &info) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		disconnect();
	else
		first_expected = info.highest_expected;
}

int main(int argc, char **argv)
{
	habits = argv + (argc > 0);
	setlinebuf(stdout);
	signal(SIGHUP, on_hangup);
	for (;;) {
		struct pollfd events = {.fd = -1, .events = POLLIN};

		if (!is_connected)
			connect_to_corosync();
		if (is_connected)
			votequorum_fd_get(handle, &events.fd);
		if (poll(&events, 1, is_connected ? -1 : 1000) > 0 &&
		    votequorum_dispatch(handle, CS_DISPATCH_ALL) != CS_OK)
			disconnect();
		if (has_hangup)
			reload();
	}
}
