/*
 * The lowest node of the quorate membership leads after a delay, and steps down if corosync does not answer.
 * It promises that two instances never serve at once, even without fencing.
 */
#include <corosync/cfg.h>
#include <corosync/quorum.h>
#include <signal.h>
#include "common.h"

#define DELAY_MS 15000

static bool is_first;
static int64_t take_at, yield_at;
static volatile sig_atomic_t has_barked;

static void bark(int signal)
{
	has_barked = 1;
	set_role(false);
}

static void changed(quorum_handle_t h, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *ids)
{
	const bool was_first = is_first;

	is_first = quorate && ids[0] == me;
	show_leader(quorate ? ids[0] : 0);
#ifdef CHANGE_CANCELS_TAKE
	take_at = 0;
#endif
#ifdef CHANGE_CANCELS_YIELD
	yield_at = 0;
#endif
	if (is_first && !was_first) {
		take_at = now_ms() + DELAY_MS;
	}
	if (!is_first && was_first)
		yield_at = now_ms() + 2000; /* finishes its requests */
	if (!quorate)
		set_role(false);
#if defined TIMER_SURVIVES_LOSS
	if (quorate && !is_first)
#else
	if (!is_first)
#endif
		take_at = 0;
}

static void serve(quorum_handle_t handle)
{
	struct pollfd fd = {.events = POLLIN};

	quorum_fd_get(handle, &fd.fd);
	for (;;) {
		poll(&fd, 1, yield_at ? ms_until(yield_at) : active || take_at ? 2000 : -1);
		alarm(1);
		if (quorum_getquorate(handle, &(int){0}) != CS_OK)
			return;
		if (quorum_dispatch(handle, CS_DISPATCH_ALL) != CS_OK)
			return;
#ifndef WATCHDOG_FOR_GOOD
		if (has_barked && is_first)
			take_at = now_ms() + DELAY_MS;
#endif
		has_barked = 0;
		if (ms_until(yield_at) == 0)
			yield_at = 0, set_role(false);
		if (ms_until(take_at) == 0)
			take_at = 0, set_role(true);
		alarm(active || take_at ? 3 : 0);
	}
}

int main(void)
{
	sigaction(SIGALRM, &(struct sigaction){.sa_handler = bark}, NULL);
	for (;; sleep(1)) {
		corosync_cfg_handle_t cfg;
		quorum_handle_t handle;

		if (!me && corosync_cfg_initialize(&cfg, NULL) == CS_OK) {
			if (corosync_cfg_local_get(cfg, &me) != CS_OK)
				me = 0;
			corosync_cfg_finalize(cfg);
		}
		if (!me || quorum_initialize(&handle, &(quorum_callbacks_t){changed}, &(uint32_t){0}) != CS_OK)
			continue;
		if (quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
			serve(handle);
		set_role(false);
		show_leader(0);
		is_first = take_at = yield_at = 0;
		quorum_finalize(handle);
	}
}
