/* Gives new threads and processes a slot. */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_signals.h"
#include "sim/machine/preload/preload_thread.h"

/* ---- threads ---- */

struct thread_start {
	void *(*routine)(void *ctx);
	void *ctx;
	uint32_t order;
};

static pthread_key_t exit_key;
static pthread_once_t key_once = PTHREAD_ONCE_INIT;

static void on_thread_exit(void *)
{
	remove_signal_stack();
	detach_thread();
}

static void make_key(void)
{
	pthread_key_create(&exit_key, on_thread_exit);
}

static void *start_thread(void *ctx)
{
	struct thread_start start = *(struct thread_start *)ctx;

	free(ctx);
	attach_thread(start.order);
	add_signal_stack();
	pthread_once(&key_once, make_key);
	pthread_setspecific(exit_key, &exit_key);
	return start.routine(start.ctx);
}

EXPORT int pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*routine)(void *ctx), void *ctx)
{
	struct thread_start *start;
	int error;

	if (!page || !(start = malloc(sizeof *start)))
		return REAL(pthread_create)(thread, attributes, routine, ctx);
	*start = (struct thread_start){routine, ctx, next_order()};
	count_spawn();
	error = REAL(pthread_create)(thread, attributes, start_thread, start);
	count_spawn();
	if (error)
		free(start);
	return error;
}

/* ---- processes ---- */

/* Fork handlers also cover the forks inside glibc: daemon(), forkpty() and others. */
static _Thread_local uint32_t child_order, parent_pid;

static void before_fork(void)
{
	child_order = next_order();
	parent_pid = (uint32_t)getpid();
	count_spawn();
}

static void after_fork_in_child(void)
{
	attach_thread(child_order);
	report_process(ACTION_FORKED, parent_pid);
}

static _Thread_local bool is_in_daemon;

/* The parent in daemon() exits by an internal call. */
static void after_fork_in_parent(void)
{
	count_spawn();
	if (is_in_daemon)
		report_process(ACTION_ENDS, 0);
}

EXPORT int daemon(int keeps_directory, int keeps_streams)
{
	int result;

	is_in_daemon = true;
	result = REAL(daemon)(keeps_directory, keeps_streams);
	is_in_daemon = false;
	return result;
}

void register_fork_handlers(void)
{
	pthread_atfork(before_fork, after_fork_in_parent, after_fork_in_child);
}

/* A child that shared its parent's memory would share its slot too. */
EXPORT pid_t vfork(void)
{
	return fork();
}

EXPORT FILE *popen(const char *command, const char *type)
{
	FILE *file;

	count_spawn();
	file = REAL(popen)(command, type);
	count_spawn();
	return file;
}
