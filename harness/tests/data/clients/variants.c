/* A service that tracks with CS_TRACK_CHANGES_ONLY and asks after each callback. Each argument changes one habit of it. */
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/reboot.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static char **habits;
static votequorum_handle_t handle;
static votequorum_ring_id_t ring;
static struct votequorum_info own;
static int acts, must_ask, has_new_ring, sessions, losses;
static time_t quorate_since;
static jmp_buf recovery;
static int *volatile nowhere;

static int has(const char *habit)
{
	for (char **each = habits; *each; each++)
		if (strcmp(*each, habit) == 0)
			return 1;
	return 0;
}

static void act(int wanted)
{
	if (wanted == acts || (!wanted && has("keeps-role")) || (wanted && losses && has("resumes-never")))
		return;
	losses += !wanted;
	acts = wanted;
	puts(acts ? "serving" : "suspended");
}

static void on_fatal_signal(int number)
{
	if (has("recovers"))
		longjmp(recovery, 1);
	_exit(number == SIGSEGV ? 1 : 0);
}

static void *compute(void *unused)
{
	for (volatile unsigned long rounds = 0;; rounds++)
		;
	return unused;
}

static void on_peer_gone(void)
{
	if (has("quits")) {
		puts("a peer has left");
		exit(0);
	}
	if (has("resets"))
		reboot(RB_AUTOBOOT);
	if (has("kills-itself"))
		(void)raise(SIGKILL);
	if (has("traps"))
		(void)raise(SIGTRAP);
	if (has("aborts"))
		abort();
	if (has("faults") && !setjmp(recovery))
		*nowhere = 0;
	if (has("stops-tracking"))
		votequorum_trackstop(handle);
}

static void on_nodelist(votequorum_handle_t h, uint64_t context, votequorum_ring_id_t id, uint32_t count,
			uint32_t *ids)
{
	ring = id;
	has_new_ring = 1;
	if ((has("never-follows") && own.node_id > ids[0]) || (has("has-32-slots") && count > 32))
		abort();
	if (has("counts-members") && 2 * (count + own.qdevice_votes) <= own.highest_expected)
		exit(1);
	if (has("trusts-nodelist") && count > 1)
		act(1);
	if (has("computes-alone") && count == 1)
		pthread_create(&(pthread_t){0}, NULL, compute, NULL);
	if (count == 2 && own.total_votes == 3)
		on_peer_gone();
}

static void on_quorum(votequorum_handle_t h, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	must_ask |= has_new_ring || !has("needs-nodelist");
	has_new_ring = 0;
}

static int ask(void)
{
	must_ask = 0;
	if (votequorum_getinfo(handle, has("asks-for-nobody") ? 99 : 0, &own) != CS_OK) {
		if (has("hopes"))
			quorate_since = time(NULL);
		if (has("waits-after-error"))
			quorate_since = 0;
		return has("hopes") || has("waits-after-error") || has("ignores-error") || has("asks-for-nobody");
	}
	for (uint32_t id = 1; has("knows-all") && own.flags & VOTEQUORUM_INFO_QUORATE && id <= 3; id++)
		if (votequorum_getinfo(handle, id, &(struct votequorum_info){0}) == CS_ERR_NOT_EXIST)
			abort();
	if (!(own.flags & VOTEQUORUM_INFO_QUORATE) || (has("has-short-ids") && own.node_id > 0xffff))
		quorate_since = 0;
	else if (!quorate_since)
		quorate_since = time(NULL);
	return 1;
}

static int use_other_libraries(void)
{
	cmap_handle_t map;
	cpg_handle_t group = 0;
	uint32_t value;
	cs_error_t error;

	if (cmap_initialize(&map) != CS_OK)
		return 0;
	error = cmap_get_uint32(map, "runtime.votequorum.this_node_id", &value);
	if (error == CS_OK || !has("leaks-cmap"))
		cmap_finalize(map);
	if (error != CS_OK || cpg_initialize(&group, NULL) != CS_OK)
		return 0;
	error = cpg_local_get(group, &value);
	if (error == CS_ERR_TRY_AGAIN && has("trusts-cpg"))
		abort();
	cpg_finalize(group);
	return error == CS_OK;
}

static int subscribe(void)
{
	const int wants_ring = has("device") || has("flaps");

	if ((has("more-libraries") && !use_other_libraries()) || (has("asks-first") && !ask()))
		return 0;
	if (has("device") && votequorum_qdevice_register(handle, "disk") != CS_OK)
		return 0;
	if (!has("asks-for-nobody") &&
	    votequorum_trackstart(handle, 0, wants_ring ? CS_TRACK_CHANGES : CS_TRACK_CHANGES_ONLY) != CS_OK)
		return 0;
	if (has("flaps"))
		return 0;
	return has("asks-first") || has("never-asks") || (has("asks-once") && sessions > 1) || ask();
}

static int wants_role(void)
{
	const time_t age = time(NULL) - quorate_since;

	return quorate_since && (age >= 20 || !has("slow")) && (age < 10 || !has("tires"));
}

static void serve(void)
{
	const int ticks =
		has("slow") || has("tires") || has("device") || has("asks-for-nobody") || has("fails-calls");
	struct pollfd events = {.events = POLLIN};

	if (has("drops-root") && (setgid(65534) != 0 || setuid(65534) != 0))
		exit(1);
	if (has("forks") && sessions == 1 && fork() != 0)
		_exit(0);
	votequorum_fd_get(handle, &events.fd);
	for (;;) {
		act(wants_role());
		if (has("blinks"))
			return;
		poll(&events, !has("never-reads"), ticks ? 4000 : -1);
		if (!has("never-reads") && votequorum_dispatch(handle, CS_DISPATCH_ALL) != CS_OK)
			return;
		if (has("fails-calls") && votequorum_setexpected(handle, 0) == CS_ERR_LIBRARY)
			return;
		if (has("device") && votequorum_qdevice_poll(handle, "disk", 0, ring) == CS_ERR_LIBRARY)
			return;
		if ((must_ask || has("asks-for-nobody")) && !has("never-asks") && !ask())
			return;
	}
}

int main(int argc, char **argv)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum,
					    .votequorum_nodelist_notify_fn = on_nodelist};
	const struct sigaction fatal = {.sa_handler = on_fatal_signal, .sa_flags = SA_NODEFER};

	habits = argv + 1;
	if (has("handles")) {
		sigaction(SIGSEGV, &fatal, NULL);
		sigaction(SIGABRT, &fatal, NULL);
	}
	if (has("assumes-quorum"))
		act(1);
	for (;; sleep(3)) {
		const cs_error_t error = votequorum_initialize(&handle, &callbacks);

		if (error == CS_ERR_NO_SPACE && has("needs-space"))
			abort();
		if (error == CS_OK) {
			sessions++;
			if (subscribe() && !has("tool"))
				serve();
			votequorum_finalize(handle);
		}
		if (has("exits") || has("tool"))
			return has("tool") && quorate_since ? 0 : 1;
		quorate_since = 0;
		act(0);
		if (has("gives-up"))
			pause();
	}
}
