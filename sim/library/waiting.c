/*
 * The last thread to block advances the simulation, up to the next deadline or to the next change of a connection. A thread
 * that blocks outside the library does not announce it, so the waiting ones look again at short intervals of real time.
 */
#include "sim/library/waiting.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/library/connection.h"
#include "sim/library/thread_states.h"

#define FIRST_INTERVAL_NS 50000l
#define LAST_INTERVAL_NS 1000000l
/* Real time, after which an endless wait is reported. */
#define PATIENCE_NS 1000000000l

struct waiter {
	struct waiter *next;
	struct votesim *sim; /* NULL once it is closed, or the clock has left it */
	const struct wait_condition *condition;
	pid_t thread;
	uint64_t horizon_ns; /* without any deadline, events after this are not run */
	/* Two copies of the descriptors: one for is_ready(), which any thread may call, and one to block on, with wake_fd. */
	struct pollfd *fds;
	int wake_fd;
	long interval_ns;
	long stuck_ns; /* real time for which nothing could happen */
	struct awake_threads awake;
	uint64_t awake_at_ns; /* the virtual time that they hold up */
};

static struct waiter *waiters;
static const struct virtual_clock *virtual_clock;
static struct votesim *followed;

/* ---- who can go on ---- */

static bool has_event(const struct waiter *waiter)
{
	const struct wait_condition *condition = waiter->condition;
	struct timespec no_time = {0};

	if (condition->is_ready && condition->is_ready(condition->ctx))
		return true;
	return condition->fd_count && syscall(SYS_ppoll, waiter->fds, condition->fd_count, &no_time, NULL, 0) != 0;
}

static bool has_timed_out(const struct waiter *waiter)
{
	return session_now_ns(waiter->sim->session) >= waiter->condition->deadline_ns;
}

/* True: there are some. */
static bool wake_ready_waiters(const struct waiter *except)
{
	bool has_any = false;

	for (const struct waiter *waiter = waiters; waiter; waiter = waiter->next) {
		if (waiter == except || (waiter->sim && !has_timed_out(waiter) && !has_event(waiter)))
			continue;
		if (waiter->wake_fd >= 0)
			(void)eventfd_write(waiter->wake_fd, 1);
		has_any = true;
	}
	return has_any;
}

static bool is_waiting(pid_t thread)
{
	for (const struct waiter *waiter = waiters; waiter; waiter = waiter->next)
		if (waiter->thread == thread)
			return true;
	return false;
}

static bool others_are_blocked(struct waiter *self)
{
	const uint64_t now_ns = session_now_ns(self->sim->session);
	enum other_threads others;

	if (self->awake_at_ns != now_ns)
		self->awake.count = 0;
	self->awake_at_ns = now_ns;
	others = other_threads_state(&self->awake, is_waiting);
	if (others == THREADS_OVERDUE)
		simulation_warn(self->sim,
				"a thread has used over a second of CPU time without blocking, so virtual time "
				"advances without it, and the result may depend on the host: let it sleep or poll");
	return others != THREADS_BUSY && !library_is_wanted() && !wake_ready_waiters(self);
}

/* ---- advancing ---- */

static uint64_t next_deadline_ns(const struct votesim *sim)
{
	uint64_t deadline_ns = virtual_clock->next_timer_ns();

	for (const struct waiter *waiter = waiters; waiter; waiter = waiter->next)
		if (waiter->sim == sim && waiter->condition->deadline_ns < deadline_ns)
			deadline_ns = waiter->condition->deadline_ns;
	return deadline_ns;
}

/* False: nothing in the simulation can end the wait. */
static bool advance(const struct waiter *self)
{
	const uint64_t deadline_ns = next_deadline_ns(self->sim);

	if (deadline_ns == TIME_NEVER)
		return simulation_wait(self->sim, self->horizon_ns, connections_have_changed, self->sim);
	(void)simulation_sleep(self->sim, deadline_ns, connections_have_changed, self->sim);
	return true;
}

static bool is_owner(const struct votesim *sim)
{
	return pthread_equal(sim->owner, pthread_self());
}

static void note_stuck(struct waiter *self)
{
	const bool was_reported = self->stuck_ns >= PATIENCE_NS;

	if (!was_reported)
		self->stuck_ns += self->interval_ns;
	if (!was_reported && self->stuck_ns >= PATIENCE_NS && is_owner(self->sim))
		simulation_error(self->sim,
				 "a wait without a timeout is still blocked, and no remaining event wakes it "
				 "within an hour of virtual time: it goes on in real time");
}

/* ---- blocking ---- */

static void leave(struct waiter *self)
{
	struct waiter **link = &waiters;

	while (*link != self)
		link = &(*link)->next;
	*link = self->next;
	if (self->wake_fd >= 0)
		close(self->wake_fd);
	free(self->fds);
	free(self->awake.list);
}

static void on_cancel(void *waiter)
{
	const struct wait_condition *condition = ((struct waiter *)waiter)->condition;

	library_resume();
	leave(waiter);
	if (condition->cancelled)
		condition->cancelled(condition->ctx);
	library_unlock();
}

/* In real time, and unlocked. False: a signal has interrupted it. */
static bool block(struct waiter *self, bool looks_again)
{
	const size_t count = self->condition->fd_count;
	const struct timespec interval = {.tv_nsec = self->interval_ns};
	struct pollfd *fds = self->fds + count;
	eventfd_t wakes;
	bool is_interrupted;

	if (self->wake_fd < 0)
		self->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	fds[count] = (struct pollfd){.fd = self->wake_fd, .events = POLLIN};
	pthread_cleanup_push(on_cancel, self);
	library_suspend();
	is_interrupted = ppoll(fds, count + 1, looks_again || self->wake_fd < 0 ? &interval : NULL,
			       self->condition->signals) < 0 &&
			 errno == EINTR;
	library_resume();
	pthread_cleanup_pop(false);
	(void)eventfd_read(self->wake_fd, &wakes);
	self->interval_ns = 2 * self->interval_ns < LAST_INTERVAL_NS ? 2 * self->interval_ns : LAST_INTERVAL_NS;
	return !is_interrupted;
}

static enum companion_wait run_wait(struct waiter *self)
{
	while (self->sim) {
		const bool is_virtual = waiting_is_virtual(self->sim);

		if (has_event(self))
			return WAIT_READY;
		/* The test's own thread goes on last, so that it sees all that the others did at this time. */
		if (has_timed_out(self) && !is_owner(self->sim))
			return WAIT_TIMED_OUT;
		if (is_virtual && others_are_blocked(self)) {
			if (has_event(self)) /* caused by the last thread before it blocked */
				return WAIT_READY;
			if (has_timed_out(self))
				return WAIT_TIMED_OUT;
			if (advance(self))
				continue;
			note_stuck(self);
		}
		if (!block(self, is_virtual))
			return WAIT_INTERRUPTED;
	}
	return WAIT_NOT_VIRTUAL;
}

enum companion_wait waiting_wait(struct votesim *sim, const struct wait_condition *condition)
{
	struct waiter self = {
		.next = waiters,
		.sim = sim,
		.condition = condition,
		.thread = (pid_t)syscall(SYS_gettid),
		.horizon_ns = session_now_ns(sim->session) + BLOCK_MAX_NS,
		.fds = allocate(2 * condition->fd_count + 1, sizeof *self.fds),
		.wake_fd = -1,
		.interval_ns = FIRST_INTERVAL_NS,
	};
	enum companion_wait result;

	for (size_t i = 0; i < condition->fd_count; i++)
		self.fds[i] = self.fds[condition->fd_count + i] = condition->fds[i];
	waiters = &self;
	result = run_wait(&self);
	leave(&self);
	return result;
}

bool waiting_is_virtual(const struct votesim *sim)
{
	return virtual_clock && sim == followed;
}

void waiting_yield(struct votesim *sim)
{
	while (waiting_is_virtual(sim) && is_owner(sim) &&
	       waiting_wait(sim, &(struct wait_condition){.deadline_ns = 0}) == WAIT_INTERRUPTED)
		;
}

/* ---- the clock ---- */

static void release_waiters(const struct votesim *sim)
{
	for (struct waiter *waiter = waiters; waiter; waiter = waiter->next)
		if (waiter->sim == sim)
			waiter->sim = NULL;
	(void)wake_ready_waiters(NULL);
}

void waiting_follow(struct votesim *sim)
{
	if (sim == followed)
		return;
	if (virtual_clock && followed) {
		virtual_clock->stop();
		release_waiters(followed);
	}
	followed = sim;
	if (virtual_clock && sim)
		virtual_clock->start(session_now_ns(sim->session));
}

void waiting_update(struct votesim *sim)
{
	if (waiting_is_virtual(sim))
		virtual_clock->set(session_now_ns(sim->session));
	else
		(void)wake_ready_waiters(NULL);
}

void waiting_detach(struct votesim *sim)
{
	if (sim == followed)
		waiting_follow(NULL);
	release_waiters(sim);
}

void votesim_private_use_clock(const struct virtual_clock *clock)
{
	library_lock();
	virtual_clock = clock;
	if (followed)
		clock->start(session_now_ns(followed->session));
	library_unlock();
}

enum companion_wait votesim_private_wait(const struct pollfd *fds, size_t count, uint64_t deadline_ns,
					 const sigset_t *signals)
{
	const struct wait_condition condition = {fds, count, deadline_ns, signals, NULL, NULL, NULL};
	enum companion_wait result = WAIT_NOT_VIRTUAL;

	if (library_is_entered())
		return result;
	library_lock();
	if (followed)
		result = waiting_wait(followed, &condition);
	library_unlock();
	return result;
}
