/*
 * Threads that wait: in a blocking dispatch, or in a function of libvotesim-time. With that library, virtual time advances
 * when every thread of the process is blocked. Everything here requires library_lock().
 */
#ifndef SIM_LIBRARY_WAITING_H
#define SIM_LIBRARY_WAITING_H

#include "sim/library/companions.h"
#include "sim/library/simulation.h"

struct wait_condition {
	const struct pollfd *fds;
	size_t fd_count;
	uint64_t deadline_ns;
	const sigset_t *signals;
	bool (*is_ready)(void *ctx);  /* may be NULL */
	void (*cancelled)(void *ctx); /* after pthread_cancel(), with the library locked; may be NULL */
	void *ctx;
};

/* Unlocks the library while it blocks. Another thread may have closed `sim` afterwards. */
enum companion_wait waiting_wait(struct votesim *sim, const struct wait_condition *condition);
/* Does libvotesim-time follow this simulation? */
bool waiting_is_virtual(const struct votesim *sim);
/* If so, and in the simulation's own thread: waits until the other threads are blocked. No virtual time passes. */
void waiting_yield(struct votesim *sim);

/* The clock follows this simulation from now on; NULL: real time. */
void waiting_follow(struct votesim *sim);
/* After `sim` has changed: sets the clock, and wakes the threads that can go on. */
void waiting_update(struct votesim *sim);
void waiting_detach(struct votesim *sim);

#endif
