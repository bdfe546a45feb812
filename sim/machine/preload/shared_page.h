/*
 * What votesim and the programs on its nodes share: the story's time, and each thread that waits for it. A page of
 * memory, mapped by every program; what a thread needs of it lies beside the library that is loaded before it.
 */
#ifndef SIM_MACHINE_PRELOAD_SHARED_PAGE_H
#define SIM_MACHINE_PRELOAD_SHARED_PAGE_H

#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/power_state.h"

#define RUN_DIRECTORY "/dev/shm/votesim" /* the run's own */
#define PRELOAD_LIBRARY "clock.so"
#define PRELOAD_PAGE "clock"
#define PRELOAD_TIMER_FIFO "timer-%u" /* a pipe */
#define HOST_PROC_NAME "proc"         /* where process ids are as votesim has them */

/* A variable of every program: its node's index. */
#define ENV_NODE_INDEX "VOTESIM_NODE"

/* A variable of programs on nodes without namespaces: what stands before the names of corosync's sockets there. */
#define ENV_SOCKET_PREFIX "VOTESIM_SOCKETS"

#define PRELOAD_THREADS 4096u
#define PRELOAD_TIMERS 1024u
#define PRELOAD_NEVER UINT64_MAX
#define PRELOAD_SPEED_ONE 1000u

/* The story begins on 2030-01-01, an hour after the machines were switched on. */
#define VIRTUAL_EPOCH_NS (1893456000ull * 1000000000ull)
#define VIRTUAL_UPTIME_NS (3600ull * 1000000000ull)
/* Each node has as much, whatever this machine has. */
#define NODE_CPU_COUNT 2u
#define NODE_MEMORY_BYTES (4ull << 30)
#define NODE_FREE_BYTES (3ull << 30)

/* Ends a wait whose time has come. Nothing else uses it on Linux. */
#define PRELOAD_SIGNAL SIGSTKFLT

enum preload_phase { /* the lowest bits of a thread's phase; the others count its waits, so that no two are taken for one */
		     PRELOAD_RUNNING,
		     PRELOAD_SLEEPING, /* for its time alone */
		     PRELOAD_BLOCKED,  /* for something else, too */
		     PRELOAD_RUNNABLE, /* can go on, and asks for its turn */
		     PRELOAD_PHASES,
};

struct preload_thread {
	_Atomic uint32_t tid;   /* as votesim has it; 0: this place is free */
	_Atomic uint32_t phase; /* a futex */
	_Atomic uint32_t is_due;
	_Atomic uint32_t was_signalled;
	_Atomic uint64_t until_ns;
	_Atomic uint32_t pid;
	uint32_t order;          /* of those on its node: its id there, or a number of its own */
	_Atomic uint32_t spawns; /* changes before and after it begins a thread or process */
};

enum preload_timer_kind {
	PRELOAD_TIMER_ALARM,   /* number: a signal; stays when the process becomes another program */
	PRELOAD_TIMER_POSIX,   /* number: a signal, or 0: none */
	PRELOAD_TIMER_EVENTFD, /* number: an eventfd */
	PRELOAD_TIMER_PIPE,    /* its file has the number of its place */
};

struct preload_timer {
	_Atomic uint32_t pid; /* whose, as votesim has it; 0: this place is free */
	uint32_t kind;
	_Atomic uint64_t until_ns;
	uint64_t interval_ns; /* 0: once */
	uint64_t value;       /* that comes with the signal */
	int32_t number;
	uint32_t reserved;
};

struct preload_page {
	_Atomic uint32_t version; /* odd: the next three change */
	uint32_t speed;           /* of the story's time, in thousandths; 0: it stands until votesim moves it */
	uint64_t now_ns;          /* when the real clock showed since_ns */
	uint64_t since_ns;
	uint64_t seed;
	uint32_t has_turns;                /* one thread at a time goes on */
	uint32_t has_pipes;                /* votesim cannot write to an eventfd of a program */
	_Atomic uint32_t turn;             /* whose it is, by place */
	_Atomic uint32_t spawns;           /* of all threads */
	_Atomic uint32_t changes;          /* a futex: a thread has begun to wait, or has ended that */
	_Atomic uint32_t scheduler_sleeps; /* votesim waits for the next change */
	_Atomic uint32_t orders;           /* numbers that were given to threads */
	_Atomic uint32_t slots_used;       /* places at or behind it were never taken */
	struct power_state power;
	struct preload_thread threads[PRELOAD_THREADS];
	struct preload_timer timers[PRELOAD_TIMERS];
};

#endif
