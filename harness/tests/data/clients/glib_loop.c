/*
 * GLib's main loop on libquorum; a timer reconnects, with a back-off of up to 30 s.
 * KEEPS_WATCH, TRACKS_ONCE, ASSUMES_QUORUM, ONE_ATTEMPT
 */
#include <corosync/quorum.h>
#include <glib-unix.h>
#include <stdbool.h>
#include <stdio.h>

static quorum_handle_t handle;
static unsigned int delay_s = 1;

static gboolean reconnect(void *unused);

static void on_quorum(quorum_handle_t from, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	(void)from, (void)ring, (void)count, (void)members;
	puts(quorate ? "serving" : "suspended");
}

static gboolean on_input(int fd, GIOCondition condition, void *unused)
{
	(void)fd, (void)condition;
	if (quorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		return G_SOURCE_CONTINUE;
	puts("suspended");
#ifdef KEEPS_WATCH
	return G_SOURCE_CONTINUE;
#endif
	quorum_finalize(handle);
	g_timeout_add_seconds(delay_s = 1, reconnect, unused);
	return G_SOURCE_REMOVE;
}

static bool track(void)
{
	static bool has_tracked;

#ifdef TRACKS_ONCE
	if (has_tracked)
		return true;
#endif
#ifdef ASSUMES_QUORUM
	if (has_tracked && quorum_trackstart(handle, CS_TRACK_CHANGES_ONLY) == CS_OK)
		return puts("serving");
#endif
	return has_tracked = quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK;
}

static gboolean reconnect(void *unused)
{
	quorum_callbacks_t callbacks = {on_quorum};
	uint32_t type;
	int fd;

	if (quorum_initialize(&handle, &callbacks, &type) == CS_OK) {
		if (track() && quorum_fd_get(handle, &fd) == CS_OK) {
			g_unix_fd_add(fd, G_IO_IN | G_IO_HUP, on_input, unused);
			return G_SOURCE_REMOVE;
		}
		quorum_finalize(handle);
	}
#ifndef ONE_ATTEMPT
	delay_s = MIN(2 * delay_s, 30);
	g_timeout_add_seconds(delay_s, reconnect, unused);
#endif
	return G_SOURCE_REMOVE;
}

static gboolean quit(void *loop)
{
	g_main_loop_quit(loop);
	return G_SOURCE_REMOVE;
}

int main(void)
{
	GMainLoop *loop = g_main_loop_new(NULL, FALSE);

	g_unix_signal_add(SIGTERM, quit, loop);
	reconnect(NULL);
	g_main_loop_run(loop);
	return 0;
}
