/*
 * The memory that the preload engine shares with its programs: virtual time, thread slots and timers. Each program
 * maps it from the directory that holds the library. The paths, variables and node properties here apply to both
 * engines.
 */
#ifndef SIM_MACHINE_PRELOAD_SHARED_PAGE_H
#define SIM_MACHINE_PRELOAD_SHARED_PAGE_H

#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/power_state.h"
#include "sim/machine/preload/program_reports.h"

#define RUN_DIRECTORY "/dev/shm/votesim" /* private to the run */
#define PRELOAD_LIBRARY "clock.so"
#define PRELOAD_PAGE "clock"
#define PRELOAD_TIMER_FIFO "timer-%u" /* the FIFO of a PRELOAD_TIMER_PIPE */
#define HOST_PROC_NAME "proc"         /* a /proc with votesim's pids */

/* Set for every program. */
#define ENV_NODE_INDEX "VOTESIM_NODE"

/* Set with the preload engine: see preload_thread.program. */
#define ENV_PROGRAM_INDEX "VOTESIM_PROGRAM_INDEX"

/* Set on nodes without namespaces: the prefix of corosync's socket names there. */
#define ENV_SOCKET_PREFIX "VOTESIM_SOCKETS"

#define PRELOAD_THREADS 4096u
#define PRELOAD_TIMERS 1024u
#define PRELOAD_NEVER UINT64_MAX
#define PRELOAD_SPEED_ONE 1000u

/* Virtual time starts an hour after the nodes booted. */
#define VIRTUAL_UPTIME_NS (3600ull * 1000000000ull)
/* The same on every node, whatever the host has. */
#define NODE_CPU_COUNT 2u
#define NODE_FREE_BYTES(total) ((total) / 4 * 3)

/* Interrupts a wait at its deadline. Nothing else uses it on Linux. */
#define PRELOAD_SIGNAL SIGSTKFLT

enum preload_phase {
	PRELOAD_RUNNING,
	PRELOAD_SLEEPING, /* until a deadline */
	PRELOAD_BLOCKED,  /* until an event or a deadline */
	PRELOAD_RUNNABLE, /* waits for its turn */
	PRELOAD_PHASES,
};

struct preload_thread {
	_Atomic uint32_t tid;   /* in votesim's namespace; 0: the slot is free */
	_Atomic uint32_t phase; /* a futex: enum preload_phase in the low bits, a wait counter above */
	_Atomic uint32_t is_due;
	_Atomic uint32_t was_signalled;
	_Atomic uint64_t until_ns;
	_Atomic uint32_t pid;
	uint32_t order;          /* orders threads deterministically: the tid on its node, or next_order() */
	_Atomic uint32_t spawns; /* changes before and after it creates a thread or process */
	uint32_t program;        /* of the scenario; UINT32_MAX: none */
	uint64_t spin_since_ns;
	char spin_call[16]; /* in which it is being delayed for spinning; "": it is not */
};

enum preload_timer_kind {
	PRELOAD_TIMER_ALARM,   /* number: a signal; survives exec() */
	PRELOAD_TIMER_POSIX,   /* number: a signal, or 0: none */
	PRELOAD_TIMER_EVENTFD, /* number: an eventfd */
	PRELOAD_TIMER_PIPE,    /* its FIFO is named after the slot's index */
};

struct preload_timer {
	_Atomic uint32_t pid; /* the owner, in votesim's namespace; 0: the slot is free */
	uint32_t kind;
	_Atomic uint64_t until_ns;
	uint64_t interval_ns; /* 0: one-shot */
	uint64_t value;       /* the signal's si_value */
	int32_t number;
	uint32_t reserved;
};

struct preload_page {
	_Atomic uint32_t version; /* a seqlock for the next three members */
	uint32_t speed;           /* of virtual time, in thousandths; 0: only votesim advances it */
	uint64_t now_ns;          /* virtual time at the real time since_ns */
	uint64_t since_ns;
	uint64_t seed;
	uint64_t epoch_ns;                 /* the time of day at virtual time 0 */
	uint32_t has_turns;                /* only one thread runs at a time */
	uint32_t has_pipes;                /* votesim cannot write to programs' eventfds */
	_Atomic uint32_t turn;             /* the slot that has the turn */
	_Atomic uint32_t spawns;           /* the sum over all threads */
	_Atomic uint32_t changes;          /* a futex: a thread has started or finished a wait */
	_Atomic uint32_t scheduler_sleeps; /* on `changes` */
	_Atomic uint32_t orders;           /* the counter of next_order() */
	_Atomic uint32_t slots_used;       /* slots from this index on were never used */
	struct power_state power;
	struct shared_crash crash;
	struct shared_client clients[SHARED_CLIENTS];
	struct preload_thread threads[PRELOAD_THREADS];
	struct preload_timer timers[PRELOAD_TIMERS];
	struct report_ring reports;
};

static inline uint64_t splitmix64(uint64_t number)
{
	number = (number ^ number >> 30) * 0xbf58476d1ce4e5b9ull;
	number = (number ^ number >> 27) * 0x94d049bb133111ebull;
	return number ^ number >> 31;
}

#endif
