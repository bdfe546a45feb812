/*
 * An engine gives real programs a virtual clock, and finds out when all of them are blocked. There are two: the system
 * call engine (turns.c) and the preload engine (preload_engine.c). engine_open() picks one; README.md compares them.
 */
#ifndef SIM_MACHINE_ENGINE_H
#define SIM_MACHINE_ENGINE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "sim/machine/preload/program_reports.h"

#define ENGINE_SPEED_ONE 1000u /* speeds are in thousandths of real time */

enum time_mode {
	TIME_MODE_STILL,   /* one thread runs at a time; the clock moves only when all are blocked: deterministic */
	TIME_MODE_RUNNING, /* threads run in parallel; the clock follows real time, and jumps when all are blocked */
	TIME_MODE_PACED,   /* --speed: while all threads are blocked, the clock moves at a multiple of real time */
};

struct engine_plan {
	enum time_mode time;
	uint32_t speed;              /* for TIME_MODE_PACED */
	uint64_t seed;               /* of the programs' random numbers */
	uint64_t epoch_ns;           /* the time of day at virtual time 0 */
	bool has_foreground_program; /* in votesim's process group, so it gets the terminal's signals */
	/* Which of n > 1 runnable threads gets the turn; 0 is the next in round-robin order. */
	uint32_t (*choose_thread)(void *ctx, uint32_t n);
	/* So many of the next answers of choose_thread() are certain to be 0; there may be more. */
	uint32_t (*count_default_choices)(void *ctx);
	void *ctx;
};

struct engine {
	const struct engine_ops *ops;
	const struct program_ops *programs;
	struct power_state *power;
	struct shared_client *clients; /* by program */
	struct report_ring *reports;
	struct shared_crash *crash;
	void (*serve_crash)(
		void *ctx); /* the caller's; called while the thread of `crash` waits in its signal handler */
	void *crash_ctx;
	bool intercepts_calls; /* it is the system call engine, so turns.h applies */
	bool clock_runs;       /* the clock advances by itself, with real time */
	bool has_run_thread;   /* set by the system call engine for each turn; the caller resets it */
	pid_t runaway;         /* the process that last lost its turn for computing too long; the caller resets it */
};

struct engine_ops {
	void (*close)(struct engine *engine);

	/* Call after starting a program. */
	void (*add_process)(struct engine *engine, pid_t pid);
	/* votesim reads a program's output from this pipe. */
	void (*add_output_pipe)(struct engine *engine, int pipe);
	/* A helper is a child of votesim that is not a program, though it may adopt the programs' orphans. */
	void (*set_helper)(struct engine *engine, pid_t pid, bool is_helper);
	/* Call after all processes of the node have been killed. */
	void (*forget_node)(struct engine *engine, uint32_t node);
	void (*signal)(struct engine *engine, pid_t pid, int number);
	void (*signal_all)(struct engine *engine, int number);
	void (*pause)(struct engine *engine, pid_t pid, bool is_paused);
	/* votesim did something that may unblock programs on the node. */
	void (*wake_node)(struct engine *engine, uint32_t node);
	/* The same after a message to one client of corosync; pid 0: to any client. */
	void (*wake_client)(struct engine *engine, uint32_t node, pid_t pid);

	uint64_t (*now_ns)(const struct engine *engine);
	/* Moves the clock, forward only. */
	void (*set_time)(struct engine *engine, uint64_t now_ns);
	/* The earliest timeout of any thread; UINT64_MAX: none. */
	uint64_t (*next_timeout_ns)(const struct engine *engine);
	/*
	 * Fires one timeout that is due. False: none is. While threads do nothing but wait, the engine may go on to later
	 * timeouts before limit_ns, and move the clock to them.
	 */
	bool (*fire_timeout)(struct engine *engine, uint64_t limit_ns);
	/*
	 * Sleeps briefly, and moves the clock towards until_ns at `speed`. Returns true once the caller may set the clock
	 * to until_ns. Programs may have become runnable meanwhile, for example by input from a terminal.
	 */
	bool (*pace)(struct engine *engine, uint64_t until_ns, uint32_t speed);
	/* Describes what one blocked thread is waiting for. False: there are no threads. */
	bool (*describe_blocked)(struct engine *engine, char *text, size_t size);

	/* Only without intercepts_calls: stores the pids of all programs, at most `max`, and returns their number. */
	size_t (*list_processes)(struct engine *engine, pid_t *pids, size_t max);

	/* Only without clock_runs: runs threads until all are blocked. False: one has computed too long, and still does. */
	bool (*run_until_idle)(struct engine *engine);
	/* Only with clock_runs: are all threads blocked right now? */
	bool (*is_idle)(struct engine *engine);
	/* Only with clock_runs: sleeps until a thread blocks or unblocks, at most until until_ns. */
	void (*wait)(struct engine *engine, uint64_t until_ns);
};

/* Will engine_open() pick the system call engine? */
bool engine_will_intercept(enum time_mode time);
/* Call after nodes_enter(). NULL: `why` has the error. */
struct engine *engine_open(const struct engine_plan *plan, char *why, size_t why_size);

/* From now on this process no longer waits for programs. Async-signal-safe. */
void engine_interrupt(void);
bool engine_is_interrupted(void);
/* The same, because a program keeps the simulation from continuing: `why` becomes the run's verdict. */
void engine_abort(const char *why);
/* NULL: it was not aborted. */
const char *engine_abort_reason(void);

static inline void engine_add_process(struct engine *engine, pid_t pid)
{
	engine->ops->add_process(engine, pid);
}

static inline void engine_add_output_pipe(struct engine *engine, int pipe)
{
	engine->ops->add_output_pipe(engine, pipe);
}

static inline void engine_signal(struct engine *engine, pid_t pid, int number)
{
	engine->ops->signal(engine, pid, number);
}

static inline void engine_pause(struct engine *engine, pid_t pid, bool is_paused)
{
	engine->ops->pause(engine, pid, is_paused);
}

static inline void engine_wake_node(struct engine *engine, uint32_t node)
{
	engine->ops->wake_node(engine, node);
}

static inline uint64_t engine_now_ns(const struct engine *engine)
{
	return engine->ops->now_ns(engine);
}

/* ---- for the two engines; on failure these return NULL or false, and set errno ---- */

struct engine *turns_open(const struct engine_plan *plan);
struct engine *preload_engine_open(const struct engine_plan *plan);
/* Both create a file in the run's directory, where programs find it. */
bool engine_write_file(const char *name, const void *content, size_t size, mode_t mode);
void *engine_map_file(const char *name, size_t size, mode_t mode);
/* CLOCK_MONOTONIC of the host. */
uint64_t engine_real_ns(void);

#endif
