/*
 * Detects that the scheduler would wait for ever: the thread that has the turn sleeps inside the kernel, where no other
 * thread of the simulation can wake it. A busy host or a slow disk never counts, because such a thread is runnable or
 * in an uninterruptible wait.
 */
#ifndef SIM_MACHINE_STALLS_H
#define SIM_MACHINE_STALLS_H

#include <sys/types.h>

#include "sim/machine/syscalls/shared_state.h"

#define STALL_NAME_SIZE 32

struct stall_watch { /* starts as zero for each wait */
	uint64_t asleep_ns;
	uint64_t calls; /* shared.calls when it was last seen awake */
};

/*
 * Call after each sleep of waited_ns in which the thread's turn did not end. After a few seconds of evidence, these
 * end the run with engine_abort().
 */
void stall_check_turn(struct stall_watch *watch, const struct shared *shared, const struct shared_thread *thread,
		      uint64_t waited_ns);
/* The same for a process that was started and has no slot yet. */
void stall_check_start(struct stall_watch *watch, pid_t pid, uint64_t waited_ns);
/* The same for a process that should exit. */
void stall_check_exit(struct stall_watch *watch, pid_t pid, uint64_t waited_ns);

/* Call when a process has exited before the library started in it. */
void stall_check_early_exit(pid_t pid);

const char *syscall_name(uint32_t number);
/* The command name of a process; "" if it is gone. Returns `name`. */
const char *process_name(pid_t pid, char name[STALL_NAME_SIZE]);
/* As in /proc/PID/stat; 0 if the process is gone. */
char process_state(pid_t pid);

#endif
