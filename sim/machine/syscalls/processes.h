/* How threads and processes begin, become other programs, and end. */
#ifndef SIM_MACHINE_SYSCALLS_PROCESSES_H
#define SIM_MACHINE_SYSCALLS_PROCESSES_H

#include "sim/machine/syscalls/turn.h"

/* What a program needs for its children to have a story, too. */
void keep_variables(char **variables);
/* The path of a file in the folder that the library was loaded from. */
char *beside_library(char *path, const char *end, const char *name);
const char *variable_of(char **variables, const char *name);
/* The calling process as votesim has it; 0: that is not known. */
uint32_t process_outside(void);

bool is_birth(long number);
long answer_birth(ucontext_t *context, long number, const long with[6]);
long answer_exec(long folder, const char *path, char **arguments, char **variables, long flags);
_Noreturn void answer_exit(long number, long status);
long answer_wait(ucontext_t *context, long number, const long with[6]);

#endif
