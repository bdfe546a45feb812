/*
 * What either engine knows about a program of the scenario: the process that votesim started, and all its descendants,
 * whatever their parent, session and process group are by now. All ids are those that votesim sees.
 */
#ifndef SIM_MACHINE_PROGRAM_OPS_H
#define SIM_MACHINE_PROGRAM_OPS_H

#include "sim/machine/engine.h"

#define PROGRAM_PROCESSES_MAX 4096u

struct program_thread {
	uint32_t program; /* UINT32_MAX: there is no such thread */
	pid_t pid, tid;
};

struct program_ops {
	/* UINT32_MAX: it belongs to none, or has exited. */
	uint32_t (*program_of)(struct engine *engine, pid_t pid);
	/* Stores at most `max` pids, and returns their number. A process that has not run yet may have the pid 0. */
	size_t (*list)(struct engine *engine, uint32_t program, pid_t *pids, size_t max);
	/* For how long the busiest of its threads has not blocked of its own accord. */
	uint64_t (*spin_ns)(struct engine *engine, uint32_t program);
	/* Is a timer of it running, or does one of its threads wait with a timeout? */
	bool (*has_timer)(struct engine *engine, uint32_t program);
	/* The system calls of all programs so far; or an estimate, if the engine does not see them. */
	uint64_t (*count_calls)(struct engine *engine);
	/* The thread that loops, or else the one that has done the most. */
	struct program_thread (*busiest_thread)(struct engine *engine, uint32_t program);
	/* Stores at most `max` of the threads that wait for another thread, the newest first, and returns their number. */
	size_t (*list_waiting)(struct engine *engine, uint32_t program, struct program_thread *threads, size_t max);
	/* Only during engine.serve_crash(). */
	struct program_thread (*crashed_thread)(struct engine *engine);
	/* The caller frees the text. */
	char *(*describe_waits)(struct engine *engine, uint32_t program);
	/* Why the engine cannot follow the program; the caller frees it. NULL: it can. */
	char *(*find_obstacle)(struct engine *engine, uint32_t program);
};

extern const struct program_ops turns_program_ops, preload_program_ops;

static inline bool program_has_processes(struct engine *engine, uint32_t program)
{
	pid_t pid;

	return engine->programs->list(engine, program, &pid, 1) > 0;
}

#endif
