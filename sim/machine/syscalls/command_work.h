/*
 * The work of one command of `requests` or `agree`, with all its processes. Programs take no virtual time, so a command
 * that retries without a pause would keep a run busy for hours. No single thread of such a loop need look busy.
 */
#ifndef SIM_MACHINE_SYSCALLS_COMMAND_WORK_H
#define SIM_MACHINE_SYSCALLS_COMMAND_WORK_H

#include <stdint.h>

#define SHARED_COMMANDS 10000u

struct command_limits {    /* for one second of virtual time */
	uint32_t calls;    /* a call that costs the host more counts as several */
	uint32_t failures; /* processes that exit with a status other than 0 */
};

struct shared_command {
	struct command_limits limits, used;
	uint64_t second;       /* that `used` is about */
	uint32_t is_looping;   /* it has exceeded a limit */
	uint32_t crash_signal; /* of its latest process that has crashed; 0: none has */
};

/* In the library, before each system call. A command that is over its limits waits there until votesim ends it. */
void command_work_count_call(void);

#endif
