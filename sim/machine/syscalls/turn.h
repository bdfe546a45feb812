/* The calling thread's turn: who it is, how it waits, and what ends a wait. */
#ifndef SIM_MACHINE_SYSCALLS_TURN_H
#define SIM_MACHINE_SYSCALLS_TURN_H

#include <linux/time_types.h>
#include <ucontext.h>

#include "sim/machine/syscalls/kernel.h"
#include "sim/machine/syscalls/shared_state.h"

#define SECOND_NS 1000000000ull
#define MILLISECOND_NS 1000000ull
#define ALL_BITS 0xffffffffu

struct own { /* what a thread has of ours: behind %gs, which nobody else uses, so that it may be without a C library */
	struct own *self;
	uint64_t handlers_blocked; /* signals, while handlers run that have ended a call with a mask of its own */
	struct shared_thread *thread;
	struct shared_thread *spawned; /* posix_spawn()'s child, which runs in this thread's memory and turn */
	char *stack;                   /* where ours begins: the program's own may be small */
	uint64_t blocked;              /* signals, by the program */
	uint32_t calls, looks;         /* system calls, and looks at the clock, in this turn */
	uint32_t spins;                /* waits of no time in a row */
	uint32_t was_in_time;          /* its last wait ended as nothing had come */
	uint32_t rounds_down;          /* it has asked again and again after such a wait */
};

static inline struct own *own(void)
{
	struct own *own;

	__asm__("mov %%gs:0, %0" : "=r"(own));
	return own;
}

extern struct shared *shared; /* NULL: there is no story, and programs are as they would be alone */
extern uint32_t node;

static inline struct shared_thread *me(void)
{
	return own()->thread;
}

static inline uint64_t now_ns(void)
{
	return atomic_load_explicit(&shared->now_ns, memory_order_relaxed);
}

/* Never, where that is too much. */
static inline uint64_t after_ns(uint64_t ns)
{
	return ns > SHARED_NEVER / 2 ? SHARED_NEVER : now_ns() + ns;
}

/* A call that others on the node may notice: they look again. */
static inline void stir(void)
{
	shared->wakeups[node]++;
	shared->pipe_wakeups[node]++;
}
/* A call that brings nothing to those who read a pipe. */
static inline void stir_but_pipes(void)
{
	shared->wakeups[node]++;
}
/* One after which only who writes may go on. */
static inline void stir_writers(void)
{
	shared->writer_wakeups[node]++;
}
/* A connection to another node may have ended: votesim looks. */
static inline void tell_of_end(void)
{
	shared->sender = 1 + node;
}
/* Something has happened to a file or a folder. */
static inline void stir_for_files(void)
{
	if (shared->usage[node].watches_files)
		stir();
}
/* Something has come for descriptors that the process has, or has left to others. */
void stir_heirs(uint64_t process_bit);
/* For the calling process, and those that have what it has without another program's help. */
void stir_image(void);
/* A signal may have come for the process; 0: for any on the node. */
void stir_process(uint32_t pid);

struct shared_thread *new_thread(uint32_t pid);
/* The first one of a process that the calling one begins, if that has begun already. */
struct shared_thread *new_process(uint32_t pid);
/* The calling thread has that place from now on. */
void become(struct shared_thread *thread);
/* votesim looks who is there. */
void ring_bell(void);
void take_turn(void);
/* Others go on, until that moment at the latest. */
void give_turn(uint64_t until_ns, enum wait_kind kind, const char *what);
void end_turn(enum thread_state state);

enum wait_end { WAIT_OVER, WAIT_LATE, WAIT_SIGNAL };

#define ALL_PORTS UINT64_MAX
/* The kind of a wait that only datagrams for these ports may end, of all that come from other nodes. */
static inline enum wait_kind wait_at_ports(enum wait_kind kind, uint64_t ports)
{
	me()->ports = ports;
	return kind;
}
/* Of a wait for a signal. */
static inline enum wait_kind wait_for_signal(void)
{
	return wait_at_ports(WAIT_INPUT, shared->usage[node].uses_sigio ? ALL_PORTS : 0);
}

/*
 * Waits until a condition holds. It is looked at whenever something has happened that may bear on it. A statement
 * expression, as the condition is the caller's own code.
 */
#define AWAIT(condition, until, kind, what)            \
	({                                             \
		uint64_t until_ = (until);             \
		enum wait_end end_ = WAIT_OVER;        \
		while (!(condition)) {                 \
			if (now_ns() >= until_) {      \
				end_ = WAIT_LATE;      \
				break;                 \
			}                              \
			if (pending_signal()) {        \
				end_ = WAIT_SIGNAL;    \
				break;                 \
			}                              \
			give_turn(until_, kind, what); \
		}                                      \
		end_;                                  \
	})

/* signals.c: the number of a signal that the program is to get now; 0: none. One that ends the process does so here. */
int pending_signal(void);

#endif
