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

#define STORY_FOLDER "/dev/shm/votesim" /* the run's own */
#define STORY_LIBRARY "clock.so"
#define STORY_PAGE "clock"
#define STORY_TIMER "timer-%u" /* a pipe */
#define STORY_PROC "proc"      /* where process ids are as votesim has them */

/* A variable of every program: its node's index. */
#define SHARED_NODE "VOTESIM_NODE"

/* A variable of programs on nodes without namespaces: what stands before the names of corosync's sockets there. */
#define STORY_SOCKETS "VOTESIM_SOCKETS"

#define STORY_THREADS 4096u
#define STORY_TIMERS 1024u
#define STORY_NEVER UINT64_MAX
#define STORY_SPEED_ONE 1000u

/* The story begins on 2030-01-01, an hour after the machines were switched on. */
#define STORY_EPOCH_NS (1893456000ull * 1000000000ull)
#define STORY_UPTIME_NS (3600ull * 1000000000ull)
/* Each node has as much, whatever this machine has. */
#define STORY_PROCESSORS 2u
#define STORY_MEMORY_BYTES (4ull << 30)
#define STORY_UNUSED_BYTES (3ull << 30)

/* Ends a wait whose time has come. Nothing else uses it on Linux. */
#define STORY_SIGNAL SIGSTKFLT

enum story_phase { /* the lowest bits of a thread's phase; the others count its waits, so that no two are taken for one */
		   STORY_RUNS,
		   STORY_SLEEPS, /* for its time alone */
		   STORY_WAITS,  /* for something else, too */
		   STORY_ASKS,   /* can go on, and asks for its turn */
		   STORY_PHASES,
};

struct story_thread {
	_Atomic uint32_t tid;   /* as votesim has it; 0: this place is free */
	_Atomic uint32_t phase; /* a futex */
	_Atomic uint32_t is_due;
	_Atomic uint32_t was_signalled;
	_Atomic uint64_t until_ns;
	_Atomic uint32_t pid;
	uint32_t order;          /* of those on its node: its id there, or a number of its own */
	_Atomic uint32_t births; /* changes before and after it begins a thread or process */
};

enum story_timer_kind {
	STORY_ALARM,      /* number: a signal; stays when the process becomes another program */
	STORY_POSIX,      /* number: a signal, or 0: none */
	STORY_DESCRIPTOR, /* number: an eventfd */
	STORY_PIPE,       /* its file has the number of its place */
};

struct story_timer {
	_Atomic uint32_t pid; /* whose, as votesim has it; 0: this place is free */
	uint32_t kind;
	_Atomic uint64_t until_ns;
	uint64_t interval_ns; /* 0: once */
	uint64_t value;       /* that comes with the signal */
	int32_t number;
	uint32_t reserved;
};

struct shared_story {
	_Atomic uint32_t version; /* odd: the next three change */
	uint32_t speed;           /* of the story's time, in thousandths; 0: it stands until votesim moves it */
	uint64_t now_ns;          /* when the real clock showed since_ns */
	uint64_t since_ns;
	uint64_t seed;
	uint32_t has_turns;         /* one thread at a time goes on */
	uint32_t has_pipes;         /* votesim cannot write to an eventfd of a program */
	_Atomic uint32_t turn;      /* whose it is, by place */
	_Atomic uint32_t births;    /* of all threads */
	_Atomic uint32_t changes;   /* a futex: a thread has begun to wait, or has ended that */
	_Atomic uint32_t is_waited; /* votesim waits for the next change */
	_Atomic uint32_t orders;    /* numbers that were given to threads */
	_Atomic uint32_t used;      /* places at or behind it were never taken */
	struct power_state power;
	struct story_thread threads[STORY_THREADS];
	struct story_timer timers[STORY_TIMERS];
};

#endif
