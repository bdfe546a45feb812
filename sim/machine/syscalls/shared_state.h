/*
 * The state that votesim shares with all threads of all programs: virtual time, thread slots, timers and the network.
 * Each program maps it from a file in the run directory when it starts.
 *
 * Only one thread runs at a time, so the thread that has the turn may change anything here. Others read only `state`,
 * `has_turn`, `alive` and `doorbell` meanwhile.
 */
#ifndef SIM_MACHINE_SYSCALLS_SHARED_STATE_H
#define SIM_MACHINE_SYSCALLS_SHARED_STATE_H

#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/network_calls.h"

#define SHARED_LIBRARY "turns.so"
#define SHARED_STATIC_LOADER "host" /* see static_program.h */
#define SHARED_PAGE "turns"
/* Empty files that represent devices; power.c recognizes them by inode. */
#define SHARED_WATCHDOG "watchdog"
#define SHARED_SYSRQ "sysrq-trigger"

#define SHARED_THREADS 4096u
#define SHARED_NODES POWER_NODES
#define SHARED_TIMERS 1024u
#define SHARED_FILES 32768u /* with virtual timestamps; a power of two */
#define SHARED_PIPES 512u
#define SHARED_REFUSALS 64u
#define SHARED_NEVER UINT64_MAX
#define ALL_PROCESSES UINT64_MAX /* a mask of every shared_thread.process_bit */

enum thread_state {
	THREAD_FREE,
	THREAD_RESERVED,
	THREAD_NEW, /* waits for its first turn */
	THREAD_RUNNING,
	THREAD_BLOCKED,
	THREAD_EXITING,         /* the kernel has not finished it yet */
	THREAD_EXITED,          /* its joiners have not been woken yet */
	THREAD_PROCESS_EXITING, /* the whole process exits */
};

enum thread_stop {
	STOP_NONE,
	STOP_REQUESTED,  /* SIGSTOP was sent */
	STOP_POSSIBLE,   /* by SIGTSTP, SIGTTIN or SIGTTOU, which an orphaned process group ignores */
	STOP_IGNORED,    /* that signal did not stop it */
	STOP_STOPPED,    /* until SIGCONT */
	STOP_CONTINUING, /* SIGCONT was sent */
};

enum wait_kind {
	WAIT_TIME,         /* only the deadline */
	WAIT_CHILD,        /* also rechecks when a process exits or is signalled */
	WAIT_PIPE,         /* also when a pipe may have become readable */
	WAIT_INPUT,        /* also when any descriptor may have become readable */
	WAIT_ANYTHING,     /* also when one may have become writable */
	WAIT_FUTEX,        /* until FUTEX_WAKE */
	WAIT_SHARED_FUTEX, /* also rechecks after IPC: votesim's corosync wakes it through the kernel */
};

enum spin_kind {
	SPIN_NONE,
	SPIN_IDLE,     /* it makes calls without ever blocking, and no input is waiting */
	SPIN_ON_INPUT, /* it polls a ready descriptor, and does not read it */
};

struct shared_thread {
	_Atomic uint32_t state;
	_Atomic uint32_t has_turn; /* a futex */
	_Atomic uint32_t alive;    /* the kernel clears it when the thread exits */
	uint32_t node, pid, tid;   /* pid and tid in the node's namespace */
	uint32_t host_pid;         /* pid in votesim's namespace */
	uint32_t kind;             /* enum wait_kind */
	uint64_t until_ns;
	uint64_t spin_since_ns, spin_until_ns; /* its last spin, and the end of that spin's last delay */
	uint32_t spin;                         /* enum spin_kind */
	uint32_t seen_wakeups;                 /* the node's wake-up count when the thread last checked */
	uint32_t must_recheck;                 /* woken individually */
	uint32_t may_have_input; /* woken by I/O of its process or a peer, which may be for another thread */
	uint32_t epoll;          /* 1 + the epoll instance that it waits on; 0: none */
	uint32_t is_preempted;   /* it computed for too long, and lost its turn */
	uint32_t is_paused;      /* by a step of the scenario */
	_Atomic uint32_t stop;   /* enum thread_stop */
	uint32_t was_stopped;    /* during the current wait */
	uint32_t may_stop;       /* a stop signal may be pending */
	uint32_t is_spawned;     /* a posix_spawn() child before its exec() */
	uint32_t is_woken, futex_bits;
	uint32_t cpu;         /* the value of shared.cpu that it last applied */
	uint32_t image;       /* equal for processes with no exec() between them */
	uint64_t process_bit; /* not unique: bits repeat every 64 processes */
	uint64_t lineage;     /* process_bit of itself and of ancestors whose descriptors it may hold */
	uint64_t ports;       /* mark_bit() of the IP sockets that can end its wait */
	uint64_t futex, futex_order;
	uint64_t clear_tid;   /* the program's CLONE_CHILD_CLEARTID address */
	uint64_t blocked;     /* signal mask, carried across exec() */
	uint64_t started_ns;
	uint32_t excluded_cpus;       /* the complement of its affinity mask */
	uint32_t call, call_argument; /* its latest system call, and the first argument */
	uint32_t spawned_slot;        /* 1 + the slot of the posix_spawn() child that it waits for */
	_Atomic uint32_t is_loading;  /* a futex: from exec() until this library starts in the new program */
	char wait_reason[24]; /* completes "NAME waits ..." */
};

static inline int waits_for_input(const struct shared_thread *thread)
{
	return thread->kind == WAIT_INPUT || thread->kind == WAIT_ANYTHING;
}

static inline int is_process_or_descendant(const struct shared_thread *thread, uint32_t node, uint64_t process_bit)
{
	return thread->node == node && thread->lineage & process_bit;
}

struct shared_timer {
	uint32_t pid, node; /* pid 0: the slot is free */
	int32_t id;         /* a file descriptor or timer id; negative: alarm() */
	uint32_t is_descriptor;
	int32_t signal, tid; /* signal 0: none; tid 0: the whole process */
	uint64_t value;
	uint64_t until_ns, interval_ns;
	uint64_t count;
	uint32_t clock, overrun;
};

struct shared_file { /* a virtual timestamp: see file_times.c */
	uint64_t device, inode;
	uint64_t changed_ns;
};

struct shared_boot { /* see ../boots.h */
	int64_t realtime_ns, monotonic_ns; /* what these clocks would show at virtual time 0 */
	uint64_t id[2];
	uint64_t last_tsc;
	uint32_t count, is_off;
};

struct shared_refusal { /* see refusals.h */
	uint32_t node, error;
	char program[16], call[64], reason[160];
};

struct shared {
	_Atomic uint32_t doorbell;         /* a futex: incremented when a turn ends */
	_Atomic uint32_t scheduler_sleeps; /* on the doorbell */
	_Atomic uint64_t now_ns;
	_Atomic uint32_t cpu; /* 1 + the CPU that all threads are pinned to; 0: not pinned */
	uint64_t next_ns;     /* the earliest deadline of the threads that do not have the turn */
	uint64_t seed;
	uint64_t real_start_ns; /* files with later timestamps were changed during the run */
	uint32_t slots_used;    /* slots from this index on were never used */
	uint32_t uses_seccomp;  /* instead of syscall user dispatch */
	uint32_t is_unisolated; /* nodes have no namespaces */
	struct {
		uint64_t device, watchdog, sysrq;
	} power_files;
	struct power_state power;
	uint64_t futex_orders;
	uint64_t calls;                        /* system calls since votesim last advanced the clock */
	uint32_t random_streams;               /* handed out so far, one per process */
	uint32_t wakeups[SHARED_NODES];        /* counts events that may unblock a thread of the node */
	uint32_t pipe_wakeups[SHARED_NODES];   /* those that may unblock a pipe's reader */
	uint32_t writer_wakeups[SHARED_NODES]; /* further events that can unblock only writers */
	uint32_t images, processes;            /* counters */
	struct {
		uint8_t watches_files; /* inotify or a blocking file lock was used */
		uint8_t uses_sigio;    /* a descriptor was given an owner for signals */
		uint8_t uses_epollout; /* an epoll instance watches for EPOLLOUT */
		uint8_t passes_fds;    /* unrelated programs may share descriptors */
	} usage[SHARED_NODES];
	uint32_t exited_threads[SHARED_NODES]; /* in THREAD_EXITED */
	uint64_t output_pipes[SHARED_PIPES];   /* inodes of the pipes that votesim reads */
	uint32_t output_pipe_count;
	char prefix[64]; /* of socket names, before the node index; "" with namespaces */
	uint32_t has_stops; /* votesim must wait for a stop or continue before the next turn */
	uint32_t sender;    /* not 0: a TCP socket may have been written to or closed */
	struct shared_boot boots[SHARED_NODES];
	uint32_t refusal_count;
	struct shared_refusal refusals[SHARED_REFUSALS];
	struct shared_thread threads[SHARED_THREADS];
	struct shared_timer timers[SHARED_TIMERS];
	struct shared_file files[SHARED_FILES];
	struct shared_network network;
};

/* The count of the events that can end the thread's wait. */
static inline uint32_t wakeups_for(const struct shared *shared, const struct shared_thread *thread)
{
	switch (thread->kind) {
	case WAIT_PIPE:
		return shared->pipe_wakeups[thread->node];
	case WAIT_INPUT:
		return shared->wakeups[thread->node];
	default:
		return shared->wakeups[thread->node] + shared->writer_wakeups[thread->node];
	}
}

#endif
