/* The stack of a thread that has crashed, spins or hangs, as the text of a LOG_STACK. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_STACK_REPORT_H
#define SIM_PROGRAMS_INSTRUMENTED_STACK_REPORT_H

#include <sys/types.h>

#include "sim/machine/program_ops.h"

/*
 * In the process that runs the programs. Returns `what` the thread does, and a line "#OFFSET SYMBOL MODULE" for each
 * frame. adds_main: those of the main thread come first, unless it has exited. The caller frees it.
 */
char *stack_report_take(pid_t process, pid_t thread, const char *what, bool adds_main, bool starts_debugger);
/*
 * The same for a hanging request. It begins with the first of the threads that wait for another, and ends with the
 * busiest thread. Threads with equal stacks are shown once.
 */
char *stack_report_take_waiting(const struct program_thread *waiting, size_t count, struct program_thread busiest,
				bool starts_debugger);
/* In the parent process, which keeps the symbolizer's answers for all runs: the same with source lines. */
char *stack_report_symbolize(const char *taken);

#endif
