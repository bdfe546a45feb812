/* What the environment asks of gdb, and whether any run of the command has done it. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_DEBUG_REQUEST_H
#define SIM_PROGRAMS_INSTRUMENTED_DEBUG_REQUEST_H

#include <stdint.h>

#define DEBUGGED_PROGRAM_VARIABLE "VOTESIM_GDB"
#define DEBUG_TIME_VARIABLE "VOTESIM_GDB_AT"

struct debug_request {
	const char *name; /* of a program or an instance */
	uint64_t time_ns; /* UINT64_MAX: when it crashes, loops or hangs */
};

/* How far a run has got. The furthest is reported. */
enum debug_progress { DEBUG_NO_RUN, DEBUG_NO_MATCH, DEBUG_AWAITED, DEBUG_MISSED, DEBUG_OPENED };

/* Before any run. It removes the variables, so that programs get their usual environment. False: it has printed an error. */
bool debug_request_read(void);
/* The runs that start meanwhile ignore it. */
void debug_request_suspend(bool is_suspended);
/* NULL: there is none. */
const struct debug_request *debug_request_get(void);
/* From any process. `reason` explains why gdb has not opened, in case no run gets further. */
void debug_request_note(enum debug_progress progress, const char *reason);
/* After all runs: prints that reason. */
void debug_request_report(void);
/* 1 before gdb starts, and -1 after it has exited. Meanwhile, Ctrl-C belongs to gdb. */
void debug_request_count_debugger(int change);

#endif
