/*
 * The state that votesim shares with all threads of all programs: virtual time, thread slots, timers and the network.
 * Each program maps it from a file in the run directory when it starts.
 *
 * Only one thread runs at a time, so the thread that has the turn may change anything here. Others read only `state`,
 * `has_turn`, `alive` and `doorbell` meanwhile.
 */
#ifndef SIM_MACHINE_SYSCALLS_SHARED_STATE_H
#define SIM_MACHINE_SYSCALLS_SHARED_STATE_H

#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/program_reports.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/command_work.h"
#include "sim/machine/syscalls/disk_protocol.h"
#include "sim/machine/syscalls/ipc_tap.h"
#include "sim/machine/syscalls/memory_protocol.h"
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
#define SHARED_EXITS 256u
#define SHARED_FUTEX_VECTOR 128u  /* FUTEX_WAITV_MAX */
#define SAMPLE_REQUEST 0x73616d70 /* the value of a SIGSYS from votesim: see tight_loops.c */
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

enum wait_kind : uint32_t {
	WAIT_TIME,         /* only the deadline */
	WAIT_CHILD,        /* also rechecks when a process exits or is signalled */
	WAIT_PIPE,         /* also when a pipe may have become readable */
	WAIT_INPUT,        /* also when any descriptor may have become readable */
	WAIT_ANYTHING,     /* also when one may have become writable */
	WAIT_FUTEX,        /* until FUTEX_WAKE */
	WAIT_SHARED_FUTEX, /* also rechecks after IPC: votesim's corosync wakes it through the kernel */
};

enum spin_kind : uint32_t {
	SPIN_NONE,
	SPIN_IDLE,     /* it makes calls without ever blocking, and no input is waiting */
	SPIN_ON_INPUT, /* it polls a ready descriptor, and does not read it */
};

struct cpu_time { /* virtual: see cpu_time.h */
	uint64_t user_ns, system_ns;
};

struct thread_priority { /* see priorities.c */
	int8_t nice;
	uint8_t policy, level, resets_on_fork;
};

struct shared_thread {
	_Atomic uint32_t state;
	_Atomic uint32_t has_turn; /* a futex */
	_Atomic uint32_t alive;    /* the kernel clears it when the thread exits */
	uint32_t node, pid, tid;   /* pid and tid in the node's namespace */
	uint32_t host_pid;         /* pid in votesim's namespace */
	uint32_t program_plus_one; /* see ../program_processes.h */
	uint32_t command_plus_one; /* see command_work.h */
	uint32_t is_flushing;      /* it waits for a slow disk */
	enum wait_kind kind;
	uint64_t until_ns;                     /* in virtual time; the other times here are node times */
	uint64_t spin_since_ns, spin_until_ns; /* its last spin, and the end of that spin's last delay */
	uint64_t spin_served_ns;               /* the part of that spin in which it was serving requests */
	enum spin_kind spin;
	uint32_t seen_wakeups;      /* the node's wake-up count when the thread last checked */
	uint32_t must_recheck;      /* woken individually */
	uint32_t may_have_input;    /* woken by I/O of its process or a peer, which may be for another thread */
	uint32_t epoll;             /* 1 + the epoll instance that it waits on; 0: none */
	uint32_t false_alarms;      /* consecutive turns without a system call */
	uint32_t times_passed_over; /* while runnable, since its last turn */
	uint32_t is_preempted;      /* it computed for too long, and lost its turn */
	uint32_t is_paused;         /* by a step of the scenario */
	_Atomic uint32_t stop;      /* enum thread_stop */
	uint32_t was_stopped;       /* during the current wait */
	uint32_t may_stop;          /* a signal may be pending that stops it, or that dumps core */
	uint32_t is_spawned;        /* a posix_spawn() child before its exec() */
	uint32_t is_woken, futex_bits;
	uint32_t awaits_requeue;           /* in FUTEX_WAIT_REQUEUE_PI */
	uint32_t futex_count, futex_index; /* how many futexes it waits for, and which one woke it */
	uint32_t blocks_sigsys;            /* as the program sees it */
	uint32_t can_be_sampled, has_tight_loop;
	uint64_t tight_loop_ns; /* for how long it has been in one */
	uint32_t lock_owner;    /* the pid that holds the record lock that it waits for */
	uint64_t semaphore;     /* what it waits for in semop() */
	uint64_t signal_due_ns; /* when it was last sampled: the time to its next timer signal; 0: unknown */
	uint64_t directed;      /* pending signals that were sent to this thread */
	struct cpu_time thread_time, process_time, children_time;
	uint32_t cpu;         /* the value of shared.cpu that it last applied */
	uint32_t image;       /* equal for processes with no exec() between them */
	uint64_t process_bit; /* not unique: bits repeat every 64 processes */
	uint64_t lineage;     /* process_bit of itself and of ancestors whose descriptors it may hold */
	uint64_t ports;       /* mark_bit() of the IP sockets that can end its wait */
	uint64_t futex, futex_order;
	uint64_t clear_tid; /* the program's CLONE_CHILD_CLEARTID address */
	uint64_t blocked;   /* signal mask while it waits, and across exec() */
	uint64_t started_ns;
	uint64_t held_until_point;          /* see preemption.h */
	int16_t oom_score, least_oom_score; /* see oom_score.c */
	struct thread_priority priority;
	uint32_t excluded_cpus;       /* the complement of its affinity mask */
	uint32_t call, call_argument; /* its latest system call, and the first argument */
	uint32_t spawned_slot;        /* 1 + the slot of the posix_spawn() child that it waits for */
	_Atomic uint32_t is_loading;  /* a futex: from exec() until this library starts in the new program */
	char wait_reason[24];         /* completes "NAME waits ..." */
};

static inline int waits_for_input(const struct shared_thread *thread)
{
	return thread->kind == WAIT_INPUT || thread->kind == WAIT_ANYTHING;
}

static inline int is_process_or_descendant(const struct shared_thread *thread, uint32_t node, uint64_t process_bit)
{
	return thread->node == node && thread->lineage & process_bit;
}

enum timer_kind : uint32_t { TIMER_INTERVAL, TIMER_POSIX, TIMER_DESCRIPTOR };

enum timer_flag { TIMER_IS_ABSOLUTE = 1, TIMER_CANCELS_ON_SET = 2, TIMER_IS_CANCELLED = 4 };

struct shared_timer {       /* see timers.h */
	uint32_t pid, node; /* pid 0: the slot is free */
	enum timer_kind kind;
	int32_t id;                /* ITIMER_REAL or the like, a timer id, or a file descriptor */
	uint32_t serial;           /* of a timerfd's open file; else 0 */
	uint32_t may_be_in_flight; /* in a socket: its state is still needed when the slot is free */
	int32_t clock;
	uint32_t flags;          /* enum timer_flag */
	int32_t signal, overrun; /* signal 0: none */
	uint32_t tid;            /* 0: the whole process */
	uint64_t value;
	uint64_t until_ns, interval_ns; /* on its clock */
	uint64_t quiet_until_ns;        /* in node time: it wakes no thread before */
	uint64_t count;                 /* expirations; for a timerfd, the unread ones */
};

struct shared_exit { /* the CPU time of a process that has exited, for its parent */
	uint32_t node, pid;
	struct cpu_time time, children_time;
};

struct shared_file { /* a virtual timestamp: see file_times.c */
	uint64_t device, inode;
	uint64_t changed_ns;
};

struct shared_boot {                       /* see ../boots.h */
	int64_t realtime_ns, monotonic_ns; /* what these clocks would show at node time 0 (node_clock.h) */
	uint64_t rate_since_ns, rate_since_node_ns;
	uint32_t rate_ppm; /* of node time, since then; 0: it has never drifted */
	uint64_t id[2];
	uint64_t last_tsc;
	uint32_t count, is_off;
};

struct shared_refusal { /* see refusals.h */
	uint32_t node, error;
	char program[16], call[64], reason[160];
};

enum handoff_state { HANDOFF_FORBIDDEN, HANDOFF_ALLOWED, HANDOFF_IN_PROGRESS };

struct shared_handoff {           /* see handoff.h */
	_Atomic uint32_t state;   /* enum handoff_state */
	uint32_t default_choices; /* so many more choices among threads are known to be 0 */
	uint64_t clock_limit_ns;  /* threads may move the clock to earlier times */
};

struct shared_preemption {    /* see preemption.h */
	uint32_t budget_bits; /* 0: threads are not preempted */
	uint64_t points;      /* that all threads have passed */
	uint64_t random;
};

struct shared {
	_Atomic uint32_t doorbell;         /* a futex: incremented when a turn ends */
	_Atomic uint32_t scheduler_sleeps; /* on the doorbell */
	_Atomic uint64_t now_ns;
	_Atomic uint32_t cpu;  /* 1 + the CPU that all threads are pinned to; 0: not pinned */
	uint64_t next_ns;      /* the earliest deadline of the threads that do not have the turn */
	uint32_t running_slot; /* of the thread that last got the turn */
	uint32_t next_slot;    /* where the round-robin search starts */
	uint32_t has_killed;   /* a thread other than the running one may be in THREAD_PROCESS_EXITING */
	struct shared_handoff handoff;
	struct shared_preemption preemption;
	uint64_t seed;
	uint64_t epoch_ns;        /* the time of day at virtual time 0 */
	uint64_t real_start_ns;   /* files with later timestamps were changed during the run */
	uint32_t slots_used;      /* slots from this index on were never used */
	uint32_t uses_seccomp;    /* instead of syscall user dispatch */
	uint32_t is_unisolated;   /* nodes have no namespaces */
	uint32_t has_masked_proc; /* see masked_proc.c */
	uint32_t uses_time_namespaces;
	uint32_t has_host_signals; /* a terminal or a user is likely to send some */
	struct {
		uint64_t device, watchdog, sysrq;
	} power_files;
	struct power_state power;
	uint64_t futex_orders;
	uint64_t calls; /* system calls since votesim last advanced the clock */
	uint64_t calls_before_turn;
	uint64_t total_calls;                  /* since the start of the run */
	uint32_t random_streams;               /* handed out so far, one per process */
	uint32_t wakeups[SHARED_NODES];        /* counts events that may unblock a thread of the node */
	uint32_t pipe_wakeups[SHARED_NODES];   /* those that may unblock a pipe's reader */
	uint32_t writer_wakeups[SHARED_NODES]; /* further events that can unblock only writers */
	uint32_t images, processes;            /* counters */
	struct {
		uint8_t watches_files;  /* inotify or a blocking file lock was used */
		uint8_t uses_sigio;     /* a descriptor was given an owner for signals */
		uint8_t uses_epollout;  /* an epoll instance watches for EPOLLOUT */
		uint8_t watches_access; /* inotify reports opening or reading */
		uint8_t fills_eventfds; /* a write to one may block */
		uint8_t uses_leases;    /* open() may block */
		uint8_t uses_terminals; /* the kernel raises signals some time after a write to one */
		uint8_t fifo_openers;   /* threads that wait in open() for the other end */
		uint8_t passes_fds;     /* unrelated programs may share descriptors */
	} usage[SHARED_NODES];
	uint32_t exited_threads[SHARED_NODES]; /* in THREAD_EXITED */
	uint64_t output_pipes[SHARED_PIPES];   /* inodes of the pipes that votesim reads */
	uint32_t output_pipe_count;
	char prefix[64];    /* of socket names, before the node index; "" with namespaces */
	uint32_t has_stops; /* votesim must wait for a stop or continue before the next turn */
	uint32_t sender;    /* not 0: a TCP socket may have been written to or closed */
	struct shared_disks disks;
	struct shared_memory memory;
	struct { /* a thread is about to look for corosync among its node's processes */
		_Atomic uint32_t is_pending;
		uint32_t slot, is_used;
	} lookup;
	struct { /* see corosync_socket.h */
		_Atomic uint32_t is_pending;
		uint32_t server_pid; /* 0: corosync is not simulated */
		uint32_t has_backlog, unread_requests;
	} corosync;
	struct shared_boot boots[SHARED_NODES];
	uint32_t refusal_count;
	struct shared_refusal refusals[SHARED_REFUSALS];
	struct shared_thread threads[SHARED_THREADS];
	uint32_t timers_used, timerfds; /* like slots_used; a counter */
	struct shared_timer timers[SHARED_TIMERS];
	struct shared_exit exits[SHARED_EXITS];
	struct shared_crash crash;
	struct shared_client clients[SHARED_CLIENTS]; /* by program */
	struct shared_command commands[SHARED_COMMANDS];
	struct report_ring reports;
	struct shared_ipc_tap ipc_tap;
	struct tapped_thread tapped_threads[SHARED_THREADS]; /* by slot */
	struct shared_file files[SHARED_FILES];
	struct shared_network network;
	uint64_t futex_vectors[SHARED_THREADS][SHARED_FUTEX_VECTOR]; /* by slot: the keys of futex_waitv() */
};

/* The two that are sent to get a core. */
static inline int asks_for_core(int signal)
{
	return signal == SIGABRT || signal == SIGQUIT;
}

static inline void mark_killed(struct shared *shared, struct shared_thread *thread)
{
	atomic_store(&thread->state, THREAD_PROCESS_EXITING);
	shared->has_killed = 1;
}

/* Where a process's record belongs. A later one may have replaced it. */
static inline struct shared_exit *exit_record(struct shared *shared, uint32_t node, uint32_t pid)
{
	return &shared->exits[(pid + node * 37) % SHARED_EXITS];
}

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
