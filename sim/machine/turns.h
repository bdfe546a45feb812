/* What the system call engine offers beyond engine.h. `engine` must have intercepts_calls set. */
#ifndef SIM_MACHINE_TURNS_H
#define SIM_MACHINE_TURNS_H

#include "sim/machine/engine.h"

/* NULL if system calls can be intercepted on this host; otherwise a warning for the user. */
const char *turns_unavailable(void);

struct shared *turns_shared_state(const struct engine *engine);

/* collect() is called after each turn; serve() for each network call of the running thread. */
struct shared *turns_attach_network(struct engine *engine, void (*collect)(void *ctx), void (*serve)(void *ctx),
				    void *ctx);
/* serve() is called for each request in shared.disks. */
void turns_attach_disks(struct engine *engine, void (*serve)(void *ctx), void *ctx);
/* serve() is called for each request in shared.lookup. */
void turns_attach_lookup(struct engine *engine, void (*serve)(void *ctx), void *ctx);
/* serve() is called for each request in shared.corosync. */
void turns_attach_corosync(struct engine *engine, void (*serve)(void *ctx), void *ctx);
/* serve() is called for each request in shared.memory; poll() often, and also while a thread computes. */
void turns_attach_memory(struct engine *engine, void (*serve)(void *ctx), void (*poll)(void *ctx), void *ctx);
/* As engine_wake_node(), but only for the threads that may be waiting for a socket with this mark_bit(). */
void turns_wake_port(struct engine *engine, uint32_t node, uint64_t bit);
/* The same for one process, after votesim has written to its input. */
void turns_wake_process(struct engine *engine, pid_t pid);
/* The same for the threads that wait until they can write, after votesim has read their output. */
void turns_wake_writers(struct engine *engine, uint32_t node);

struct process_spin {
	uint64_t duration_ns; /* for which a thread has not blocked of its own accord; 0: none spins */
	bool has_input; /* it polls a ready descriptor without reading it, as corosync does under flow control */
};
struct shared_thread;
uint64_t thread_spin_ns(const struct shared *shared, const struct shared_thread *thread);
struct process_spin turns_process_spin(const struct engine *engine, pid_t pid);
/* Signals a process, and the others in the process group that it leads. */
void turns_signal_group(struct engine *engine, pid_t leader, int number);

#endif
