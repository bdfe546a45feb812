/* Whether the other threads of the process let virtual time advance. The caller holds the library's lock. */
#ifndef SIM_LIBRARY_THREAD_STATES_H
#define SIM_LIBRARY_THREAD_STATES_H

#include <stdint.h>
#include <sys/types.h>

enum other_threads {
	THREADS_BUSY,
	THREADS_BLOCKED, /* in the kernel */
	THREADS_OVERDUE, /* those that are not blocked have used up their CPU time */
};

struct thread_usage {
	pid_t thread;
	uint64_t first_ns, latest_ns; /* of its CPU clock */
};

/* The threads that were found awake since `count` was last 0. The owner frees `list`. */
struct awake_threads {
	struct thread_usage *list;
	uint32_t count, capacity;
};

/* Ignores the threads for which is_known() holds. */
enum other_threads other_threads_state(struct awake_threads *awake, bool (*is_known)(pid_t thread));

#endif
