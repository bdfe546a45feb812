/* How a process has ended, according to the kernel, although votesim is not its parent. */
#ifndef SIM_MACHINE_EXIT_STATUS_H
#define SIM_MACHINE_EXIT_STATUS_H

#include <stdint.h>

struct exit_status {
	uint32_t status;       /* 128 + N after signal N, or REPORTED_STATUS_UNKNOWN */
	uint32_t crash_signal; /* 0: it has not crashed */
};

/* It needs a zombie; or Linux 6.15, and a `pidfd` that was opened in time, which may be -1. */
struct exit_status exit_status_of(uint32_t pid, int pidfd);

#endif
