/*
 * clone, fork, exec, exit and wait. Every new thread gets a slot and waits for its turn before it runs program code.
 */
#ifndef SIM_MACHINE_SYSCALLS_PROCESSES_H
#define SIM_MACHINE_SYSCALLS_PROCESSES_H

#include "sim/machine/syscalls/turn.h"

/* Saves the variables that exec() must pass on, so that new programs are intercepted too. */
void save_environment(char **envp);
/* The path of a file in the run directory, from which this library was loaded. */
char *run_directory_path(char *path, const char *end, const char *name);
const char *find_variable(char **envp, const char *name);
/* The caller's pid in votesim's pid namespace; 0: unknown. */
uint32_t read_host_pid(void);

bool is_clone_call(long number);
long handle_clone(ucontext_t *context, long number, const long args[6]);
long handle_exec(long dirfd, const char *path, char **argv, char **envp, long flags);
_Noreturn void handle_exit(long number, long status);
long handle_wait(ucontext_t *context, long number, const long args[6]);

#endif
