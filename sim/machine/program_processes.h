/*
 * Which processes belong to a program: the one that votesim started, and all its descendants, whatever their parent,
 * session and process group are by now. Only with the system call engine.
 */
#ifndef SIM_MACHINE_PROGRAM_PROCESSES_H
#define SIM_MACHINE_PROGRAM_PROCESSES_H

#include <sys/types.h>

#include "sim/machine/syscalls/shared_state.h"

/* Call before the first turn of the process. */
void program_adopt(struct shared *shared, uint32_t program, pid_t pid);
/* The same for the first process of a command: see syscalls/command_work.h. */
void command_adopt(struct shared *shared, uint32_t command, pid_t pid, struct command_limits limits);
/* UINT32_MAX: it belongs to none. */
uint32_t program_of_process(const struct shared *shared, pid_t pid);
/* Is it a thread of the program that has not exited? */
bool program_has_thread(const struct shared_thread *thread, uint32_t program);
/* One thread of each process, in the order of their pids on the node. Begins and ends with NULL. */
const struct shared_thread *program_next_process(const struct shared *shared, uint32_t program,
						 const struct shared_thread *previous);

/* For a process that is gone, in case it could not report that itself. */
void program_report_end(struct shared *shared, const struct shared_thread *thread);

#endif
