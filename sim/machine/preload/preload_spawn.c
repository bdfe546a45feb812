/* Threads and processes that begin, and what they may do to our signal. */
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

/* ---- threads ---- */

struct beginning {
	void *(*work)(void *ctx);
	void *ctx;
	uint32_t order;
};

static pthread_key_t ending;
static pthread_once_t has_key = PTHREAD_ONCE_INIT;

static void see_thread_end(void *thread)
{
	(void)thread;
	thread_ends();
}

static void make_key(void)
{
	pthread_key_create(&ending, see_thread_end);
}

static void *begin_born_thread(void *ctx)
{
	struct beginning beginning = *(struct beginning *)ctx;

	free(ctx);
	thread_begins(beginning.order);
	pthread_once(&has_key, make_key);
	pthread_setspecific(ending, &ending);
	return beginning.work(beginning.ctx);
}

EXPORT int pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*work)(void *ctx), void *ctx)
{
	struct beginning *beginning;
	int error;

	if (!story || !(beginning = malloc(sizeof *beginning)))
		return REAL(pthread_create)(thread, attributes, work, ctx);
	*beginning = (struct beginning){work, ctx, new_order()};
	somebody_is_born();
	error = REAL(pthread_create)(thread, attributes, begin_born_thread, beginning);
	somebody_is_born();
	if (error)
		free(beginning);
	return error;
}

/* ---- processes ---- */

/* glibc forks by itself, too: for daemon(), forkpty() and others. */
static _Thread_local uint32_t child_order;

static void before_fork(void)
{
	child_order = new_order();
	somebody_is_born();
}

static void begin_child(void)
{
	thread_begins(child_order);
}

void follow_forks(void)
{
	pthread_atfork(before_fork, somebody_is_born, begin_child);
}

/* A child that has its parent's memory would have its place, too. */
EXPORT pid_t vfork(void)
{
	return fork();
}

EXPORT FILE *popen(const char *command, const char *type)
{
	FILE *file;

	somebody_is_born();
	file = REAL(popen)(command, type);
	somebody_is_born();
	return file;
}

/* ---- our signal is never blocked, and nobody else's ---- */

EXPORT int sigaction(int number, const struct sigaction *restrict action, struct sigaction *restrict before)
{
	struct sigaction copy;

	if (!story || !action)
		return REAL(sigaction)(number, action, before);
	if (number == PRELOAD_SIGNAL) {
		if (before)
			*before = (struct sigaction){.sa_handler = SIG_DFL};
		return 0;
	}
	copy = *action;
	sigdelset(&copy.sa_mask, PRELOAD_SIGNAL);
	return REAL(sigaction)(number, &copy, before);
}

EXPORT sighandler_t signal(int number, sighandler_t handler)
{
	return story && number == PRELOAD_SIGNAL ? SIG_DFL : REAL(signal)(number, handler);
}

EXPORT int pthread_sigmask(int how, const sigset_t *restrict mask, sigset_t *restrict before)
{
	sigset_t copy;

	if (story && mask && how != SIG_UNBLOCK) {
		copy = *mask;
		sigdelset(&copy, PRELOAD_SIGNAL);
		mask = &copy;
	}
	return REAL(pthread_sigmask)(how, mask, before);
}

EXPORT int sigprocmask(int how, const sigset_t *restrict mask, sigset_t *restrict before)
{
	int error = pthread_sigmask(how, mask, before);

	if (!error)
		return 0;
	errno = error;
	return -1;
}
