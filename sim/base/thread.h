/* Threads that do a part of the work. */
#ifndef SIM_BASE_THREAD_H
#define SIM_BASE_THREAD_H

#include <pthread.h>
#include <stdbool.h>

#include "sim/base/process_signals.h"

/* It takes no signals: they are the first thread's, which knows what must not be interrupted.
 * False: no more threads can be had; fewer do the same work. */
static inline bool thread_begin(pthread_t *thread, void *(*work)(void *ctx), void *ctx)
{
	sigset_t before;
	int why;

	signals_hold(&before);
	why = pthread_create(thread, NULL, work, ctx);
	signals_restore(&before);
	return why == 0;
}

#endif
