/* What the scenario's programs report to votesim about themselves. Both engines have it in their shared memory. */
#ifndef SIM_MACHINE_PRELOAD_PROGRAM_REPORTS_H
#define SIM_MACHINE_PRELOAD_PROGRAM_REPORTS_H

#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/report_ring.h"

#define SHARED_CLIENTS 1024u /* more than a scenario has programs */
#define REFUSALS_PER_TURN 128u

/*
 * The frame below a program's handler of a crash has a word with this value, plus the signal's number. A handler that
 * has recovered by longjmp() has left that frame: the stack is above it now, or has overwritten it.
 */
#define CRASH_FRAME_MARK UINT64_C(0x63726173682d0000)
#define CRASH_HANDLER_STACK_MAX 0x40000u

struct shared_client {
	uint64_t refused_ns;
	uint32_t is_watched; /* it has `client_rules` */
	uint32_t refusals;
	_Atomic uint32_t has_failed_multicast; /* since votesim has last looked; of any program */
	uint32_t reserved;
};

struct shared_crash { /* a thread that is about to be killed waits for votesim to read its stack */
	_Atomic uint32_t is_pending;
	uint32_t slot, signal;
	uint32_t program_count; /* those of the scenario; others do not wait */
	uint32_t admits_debugger;
};

/*
 * Counts a connection that corosync's socket has refused. True: the caller must let time pass, so that votesim sees the
 * count. If time passes anyway, such a delay would look like the end of a spin.
 */
static inline bool client_count_refusal(struct shared_client *client, uint64_t now_ns)
{
	const uint64_t previous_ns = client->refused_ns;

	if (++client->refusals % REFUSALS_PER_TURN != 0)
		return false;
	client->refused_ns = now_ns;
	return previous_ns == now_ns;
}

#endif
