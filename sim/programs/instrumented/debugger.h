/* Hands a thread to gdb, while virtual time stands still. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_DEBUGGER_H
#define SIM_PROGRAMS_INSTRUMENTED_DEBUGGER_H

#include <sys/types.h>

/* Returns when the user has left gdb. function: the frame to select; may be "". */
void debugger_attach(pid_t process, pid_t thread, const char *function);

#endif
