/* Hands a thread that has crashed, spins or hangs to gdb, while virtual time stands still. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_DEBUGGER_H
#define SIM_PROGRAMS_INSTRUMENTED_DEBUGGER_H

#include <sys/types.h>

/* In the environment: the name of the program for which to do that. */
#define DEBUGGED_PROGRAM_VARIABLE "VOTESIM_GDB"

/* Returns when the user has left gdb. function: the frame to select; may be "". */
void debugger_attach(pid_t process, pid_t thread, const char *function);

#endif
