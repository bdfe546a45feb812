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
#define SHARED_STATIC_LOADER "host" /* the program in which statically linked ones are loaded */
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
#define SHARED_PROXY_REQUESTS 16u
#define SHARED_CONNECT_ERRORS 256u /* a power of two */
#define SHARED_NEVER UINT64_MAX
#define ALL_PROCESSES UINT64_MAX /* for shared_thread's process_bit */

enum thread_state {
	THREAD_FREE,
	THREAD_RESERVED,
	THREAD_NEW, /* asks for its first turn */
	THREAD_RUNNING,
	THREAD_BLOCKED,
	THREAD_EXITING,         /* the kernel has not ended it yet */
	THREAD_EXITED,          /* the others of its process have not been told */
	THREAD_PROCESS_EXITING, /* its process ends */
};

enum thread_stop { /* of its process, by SIGSTOP and its like */
		   STOP_NONE,
		   STOP_REQUESTED,  /* the kernel has been asked to */
		   STOP_POSSIBLE,   /* the same; it does not where nobody could continue the process */
		   STOP_IGNORED,    /* as it has found out */
		   STOP_STOPPED,    /* until SIGCONT */
		   STOP_CONTINUING, /* the kernel has been asked to */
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
	_Atomic uint32_t has_turn; /* a futex: it has the turn */
	_Atomic uint32_t alive;    /* the kernel clears it as the thread ends */
	uint32_t node, pid, tid;   /* ids as the node has them */
	uint32_t host_pid;         /* its process as votesim has it */
	uint32_t kind;             /* enum wait_kind */
	uint64_t until_ns;
	uint32_t seen_wakeups; /* of the node's stirs that it waits for, when it last looked */
	uint32_t must_recheck; /* it is to look again */
	uint32_t is_preempted; /* it computed for too long: others went on meanwhile */
	uint32_t is_paused;    /* from outside */
	_Atomic uint32_t stop; /* enum thread_stop */
	uint32_t was_stopped;  /* since its wait began */
	uint32_t may_stop;     /* a signal has come for it that may do so */
	uint32_t is_spawned;   /* a child that posix_spawn() has begun, until it is another program */
	uint32_t is_woken, futex_bits;
	uint32_t cpu;         /* as the run's */
	uint32_t image;       /* the same for processes between which there was no exec() */
	uint64_t process_bit; /* one process in 64 has the same */
	uint64_t
		lineage; /* the bits of its process and of those that this comes from: it may have their descriptors */
	uint64_t ports;  /* by whose datagrams its wait may end: socket_ports() */
	uint64_t futex, futex_order;
	uint64_t clear_tid;   /* where the program expects that its end is told */
	uint64_t blocked;     /* signals, across exec() */
	char wait_reason[24]; /* it waits for, in words */
};

/* What comes for a descriptor may end its wait. */
static inline int waits_for_input(const struct shared_thread *thread)
{
	return thread->kind == WAIT_INPUT || thread->kind == WAIT_ANYTHING;
}

/* It, or what has come from it, is to look again. */
static inline int is_process_or_descendant(const struct shared_thread *thread, uint32_t node, uint64_t process_bit)
{
	return thread->node == node && thread->lineage & process_bit;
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
	uint64_t device, inode;
	uint64_t changed_ns;
};

struct shared_address { /* of a node */
	uint8_t bytes[16];
	uint32_t node;
};

struct shared_connect_error { /* why a connection to another node did not come about */
	uint32_t node, port, error;
};

struct shared {
	_Atomic uint32_t doorbell;         /* a futex: who had the turn has given it back */
	_Atomic uint32_t scheduler_sleeps; /* votesim sleeps until then */
	_Atomic uint64_t now_ns;
	_Atomic uint32_t cpu; /* on which all go on: 1 + its number; 0: on any */
	uint64_t next_ns;     /* something happens that does not come from whoever has the turn */
	uint64_t seed;
	uint64_t real_start_ns; /* real time: files that are younger were changed by the story */
	uint32_t slots_used;    /* places at or behind it were never taken */
	uint32_t uses_seccomp;  /* a seccomp filter catches calls, instead of user dispatch */
	uint32_t is_unisolated; /* nodes have no namespaces */
	struct {
		uint64_t device, watchdog, sysrq;
	} power_files;
	struct power_state power;
	uint64_t futex_orders;
	uint64_t calls;                        /* since votesim has moved the clock */
	uint32_t random_streams;               /* by processes, as they begin: no two have the same random numbers */
	uint32_t wakeups[SHARED_NODES];        /* what has happened on the node that others may notice */
	uint32_t pipe_wakeups[SHARED_NODES];   /* those of them that who reads a pipe may notice */
	uint32_t writer_wakeups[SHARED_NODES]; /* beside them: what only who writes may notice */
	uint32_t images, processes;            /* so far */
	struct {
		uint8_t watches_files;  /* somebody waits, or has waited, for what happens to files */
		uint8_t uses_sigio; /* or for signals that tell of sockets and pipes */
		uint8_t uses_epollout;   /* or has an epoll for room */
		uint8_t passes_fds;      /* somebody may have an eventfd from another program */
	} usage[SHARED_NODES];
	uint32_t exited_threads[SHARED_NODES]; /* threads whose processes have to be told */
	uint64_t output_pipes[SHARED_PIPES];   /* their inodes: votesim reads them */
	uint32_t output_pipe_count;
	/* The network: */
	char prefix
		[64]; /* of the names of its sockets, behind which stands the node's number: where nodes have no namespaces */
	uint32_t address_count;
	struct shared_address addresses[SHARED_ADDRESSES];
	uint16_t ports[SHARED_NODES]; /* that were given to programs that named none */
	uint32_t proxy_request_count; /* other ends that votesim is to have, before anybody goes on */
	struct {
		uint32_t node;
		struct socket_endpoint endpoint;
	} proxy_requests[SHARED_PROXY_REQUESTS];
	uint32_t has_stops;     /* votesim waits for the kernel, where one comes or ends, before anybody goes on */
	uint32_t sender;        /* votesim has something to carry: 1 + the node that has sent it, */
	uint32_t sent_anywhere; /* to whatever node, */
	uint64_t sent_to[SHARED_NODES / 64]; /* or to these: bits */
	struct shared_connect_error connect_errors[SHARED_CONNECT_ERRORS];
	struct shared_thread threads[SHARED_THREADS];
	struct shared_timer timers[SHARED_TIMERS];
	struct shared_file files[SHARED_FILES];
};

/* The address that others see of a node: its first of that kind; NULL: it has none. */
static inline const uint8_t *shared_node_address(const struct shared *shared, uint32_t node, bool is_v4)
{
	for (uint32_t i = 0; i < shared->address_count; i++)
		if (shared->addresses[i].node == node && ip_is_v4(shared->addresses[i].bytes) == is_v4)
			return shared->addresses[i].bytes;
	return 0;
}

#endif
