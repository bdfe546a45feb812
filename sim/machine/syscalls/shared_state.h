/*
 * What votesim shares with every thread of every program on its nodes: the story's time, and whose turn it is. A file
 * in memory, mapped by each program as it begins.
 *
 * One thread of all goes on at a time, so whoever has the turn may change anything here. Only `state`, `go`, `alive`
 * and `bell` are looked at by others meanwhile.
 */
#ifndef SIM_MACHINE_SYSCALLS_SHARED_STATE_H
#define SIM_MACHINE_SYSCALLS_SHARED_STATE_H

#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/syscalls/endpoint.h"
#include "sim/machine/preload/shared_page.h"

#define SHARED_LIBRARY "turns.so"
#define SHARED_HOST "host" /* the program in which statically linked ones are loaded */
#define SHARED_PAGE "turns"
/* Empty files that stand for devices: power.c knows them by their inodes. */
#define SHARED_WATCHDOG "watchdog"
#define SHARED_SYSRQ "sysrq-trigger"

#define SHARED_THREADS 4096u
#define SHARED_NODES POWER_NODES
#define SHARED_TIMERS 1024u
#define SHARED_FILES 32768u /* whose times are known; a power of two */
#define SHARED_PIPES 512u
#define SHARED_ADDRESSES 4096u
#define SHARED_WISHES 16u
#define SHARED_REFUSALS 256u /* a power of two */
#define SHARED_NEVER UINT64_MAX
#define ALL_PROCESSES UINT64_MAX /* for shared_thread's process_bit */

enum thread_state {
	THREAD_FREE,
	THREAD_IS_MADE,
	THREAD_IS_NEW, /* asks for its first turn */
	THREAD_RUNS,
	THREAD_WAITS,
	THREAD_LEAVES,   /* the kernel has not ended it yet */
	THREAD_IS_GONE,  /* the others of its process have not been told */
	THREAD_ENDS_ALL, /* its process ends */
};

enum thread_stop { /* of its process, by SIGSTOP and its like */
		   STOP_NONE,
		   STOP_COMES,    /* the kernel has been asked to */
		   STOP_MAY_COME, /* the same; it does not where nobody could continue the process */
		   STOP_DID_NOT,  /* as it has found out */
		   STOP_IS,       /* until SIGCONT */
		   STOP_ENDS,     /* the kernel has been asked to */
};

enum wait_kind {
	WAIT_TIME,         /* for its moment alone */
	WAIT_CHILD,        /* looks again when a process has ended, or got a signal */
	WAIT_PIPE,         /* the same, and when it may have something to read */
	WAIT_INPUT,        /* the same; not when there is only room again for who writes */
	WAIT_ANYTHING,     /* looks again when something has happened on its node */
	WAIT_FUTEX,        /* until it is woken */
	WAIT_SHARED_FUTEX, /* the same; votesim's corosync wakes without a word */
};

struct shared_thread {
	_Atomic uint32_t state;
	_Atomic uint32_t go;     /* a futex: it has the turn */
	_Atomic uint32_t alive;  /* the kernel clears it as the thread ends */
	uint32_t node, pid, tid; /* ids as the node has them */
	uint32_t process;        /* its process as votesim has it */
	uint32_t kind;           /* enum wait_kind */
	uint64_t until_ns;
	uint32_t seen;         /* of the node's stirs that it waits for, when it last looked */
	uint32_t is_stirred;   /* it is to look again */
	uint32_t is_expelled;  /* it computed for too long: others went on meanwhile */
	uint32_t is_paused;    /* from outside */
	_Atomic uint32_t stop; /* enum thread_stop */
	uint32_t was_stopped;  /* since its wait began */
	uint32_t may_stop;     /* a signal has come for it that may do so */
	uint32_t is_spawned;   /* a child that posix_spawn() has begun, until it is another program */
	uint32_t is_woken, futex_bits;
	uint32_t processor;   /* as the run's */
	uint32_t image;       /* the same for processes between which there was no exec() */
	uint64_t process_bit; /* one process in 64 has the same */
	uint64_t line;  /* the bits of its process and of those that this comes from: it may have their descriptors */
	uint64_t ports; /* by whose datagrams its wait may end: socket_ports() */
	uint64_t futex, futex_order;
	uint64_t tid_at;  /* where the program expects that its end is told */
	uint64_t blocked; /* signals, across exec() */
	char what[24];    /* it waits for, in words */
};

/* What comes for a descriptor may end its wait. */
static inline int waits_for_input(const struct shared_thread *thread)
{
	return thread->kind == WAIT_INPUT || thread->kind == WAIT_ANYTHING;
}

/* It, or what has come from it, is to look again. */
static inline int is_heir(const struct shared_thread *thread, uint32_t node, uint64_t process_bit)
{
	return thread->node == node && thread->line & process_bit;
}

struct shared_timer {       /* of a process */
	uint32_t pid, node; /* 0: this place is free */
	int32_t id;         /* a descriptor; below 0: alarm() */
	uint32_t is_descriptor;
	int32_t signal, tid; /* 0: none; the whole process */
	uint64_t value;
	uint64_t until_ns, interval_ns;
	uint64_t count;
	uint32_t clock, overrun;
};

struct shared_file { /* what the kernel says of its times is real */
	uint64_t device, number;
	uint64_t changed_ns;
};

struct shared_address { /* of a node */
	uint8_t bytes[16];
	uint32_t node;
};

struct shared_refusal { /* why a connection to another node did not come about */
	uint32_t node, port, error;
};

struct shared {
	_Atomic uint32_t bell;      /* a futex: who had the turn has given it back */
	_Atomic uint32_t is_waited; /* votesim sleeps until then */
	_Atomic uint64_t now_ns;
	_Atomic uint32_t processor; /* on which all go on: 1 + its number; 0: on any */
	uint64_t next_ns;           /* something happens that does not come from whoever has the turn */
	uint64_t seed;
	uint64_t begun_ns;      /* real time: files that are younger were changed by the story */
	uint32_t used;          /* places at or behind it were never taken */
	uint32_t by_filter;     /* a seccomp filter catches calls, instead of user dispatch */
	uint32_t is_unisolated; /* nodes have no namespaces */
	struct {
		uint64_t device, watchdog, sysrq;
	} power_files;
	struct power_state power;
	uint64_t futex_orders;
	uint64_t calls;                    /* since votesim has moved the clock */
	uint32_t drawn;                    /* by processes, as they begin: no two have the same random numbers */
	uint32_t stirs[SHARED_NODES];      /* what has happened on the node that others may notice */
	uint32_t pipe_stirs[SHARED_NODES]; /* those of them that who reads a pipe may notice */
	uint32_t room_stirs[SHARED_NODES]; /* beside them: what only who writes may notice */
	uint32_t images, processes;        /* so far */
	struct {
		uint8_t watch_files;  /* somebody waits, or has waited, for what happens to files */
		uint8_t want_signals; /* or for signals that tell of sockets and pipes */
		uint8_t epoll_room;   /* or has an epoll for room */
		uint8_t hand_on;      /* somebody may have an eventfd from another program */
	} habits[SHARED_NODES];
	uint32_t gone[SHARED_NODES];          /* threads whose processes have to be told */
	uint64_t outside_pipes[SHARED_PIPES]; /* their inodes: votesim reads them */
	uint32_t outside_pipe_count;
	/* The network: */
	char prefix
		[64]; /* of the names of its sockets, behind which stands the node's number: where nodes have no namespaces */
	uint32_t address_count;
	struct shared_address addresses[SHARED_ADDRESSES];
	uint16_t ports[SHARED_NODES]; /* that were given to programs that named none */
	uint32_t wish_count;          /* other ends that votesim is to have, before anybody goes on */
	struct {
		uint32_t node;
		struct socket_place place;
	} wishes[SHARED_WISHES];
	uint32_t has_stops;     /* votesim waits for the kernel, where one comes or ends, before anybody goes on */
	uint32_t has_sent;      /* votesim has something to carry: 1 + the node that has sent it, */
	uint32_t sent_anywhere; /* to whatever node, */
	uint64_t sent_to[SHARED_NODES / 64]; /* or to these: bits */
	struct shared_refusal refusals[SHARED_REFUSALS];
	struct shared_thread threads[SHARED_THREADS];
	struct shared_timer timers[SHARED_TIMERS];
	struct shared_file files[SHARED_FILES];
};

/* The address that others see of a node: its first of that kind; NULL: it has none. */
static inline const uint8_t *shared_own_address(const struct shared *shared, uint32_t node, bool is_v4)
{
	for (uint32_t i = 0; i < shared->address_count; i++)
		if (shared->addresses[i].node == node && place_is_v4(shared->addresses[i].bytes) == is_v4)
			return shared->addresses[i].bytes;
	return 0;
}

#endif
