/*
 * Prints each state of quorum that it learns. Its first argument is the library, "quorum" or "votequorum". The second is
 * how it tracks: "sound", "asks" (also sound), or one of the defects below.
 */
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool is_votequorum;
static const char *habit;
static uint64_t handle;

static bool has(const char *name)
{
	return strcmp(habit, name) == 0;
}

static void report(uint32_t quorate)
{
	puts(quorate ? "has quorum" : "lacks quorum");
}

static void on_quorum(quorum_handle_t own, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	(void)own, (void)ring, (void)count, (void)members;
	report(quorate);
}

static void on_votequorum(votequorum_handle_t own, uint64_t context, uint32_t quorate, uint32_t count,
			  votequorum_node_t *nodes)
{
	static unsigned calls;

	(void)own, (void)context, (void)count, (void)nodes;
	if (calls++ || !has("drops-first"))
		report(quorate);
}

static cs_error_t initialize(void)
{
	uint32_t type;

	if (is_votequorum)
		return votequorum_initialize(&handle,
					     &(votequorum_callbacks_t){.votequorum_quorum_notify_fn = on_votequorum});
	return quorum_initialize(&handle, &(quorum_callbacks_t){on_quorum}, &type);
}

static void ask(void)
{
	struct votequorum_info info;
	int quorate;

	if (is_votequorum && votequorum_getinfo(handle, 0, &info) == CS_OK)
		report(info.flags & VOTEQUORUM_INFO_QUORATE);
	if (!is_votequorum && quorum_getquorate(handle, &quorate) == CS_OK)
		report((uint32_t)quorate);
}

static cs_error_t track(unsigned flags)
{
	return is_votequorum ? votequorum_trackstart(handle, 0, flags) : quorum_trackstart(handle, flags);
}

static cs_error_t untrack(void)
{
	return is_votequorum ? votequorum_trackstop(handle) : quorum_trackstop(handle);
}

static void follow(bool is_first)
{
	if (has("drops-first"))
		ask();
	if (is_first || !has("tracks-once"))
		track(has("current")                       ? CS_TRACK_CURRENT
		      : has("changes-only") || has("asks") ? CS_TRACK_CHANGES_ONLY
							   : CS_TRACK_CHANGES);
	if (has("asks"))
		ask();
	if (has("stops"))
		untrack();
	if (is_votequorum)
		votequorum_dispatch(handle, CS_DISPATCH_BLOCKING), votequorum_finalize(handle);
	else
		quorum_dispatch(handle, CS_DISPATCH_BLOCKING), quorum_finalize(handle);
	report(0);
}

int main(int argc, char **argv)
{
	setlinebuf(stdout);
	is_votequorum = argc > 1 && strcmp(argv[1], "votequorum") == 0;
	habit = argc > 2 ? argv[2] : "sound";
	for (bool is_first = true;; sleep(1)) {
		if (initialize() != CS_OK)
			continue;
		follow(is_first);
		is_first = false;
		while (has("connects-once"))
			pause();
	}
}
