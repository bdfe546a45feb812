/*
 * What has happened to each instance of a program, for `client_rules`, `needs_quorum` and `delayed`: the faults that
 * excuse it, and whether its processes that have connected to corosync still run.
 */
#ifndef SIM_JUDGE_INSTANCE_HISTORY_H
#define SIM_JUDGE_INSTANCE_HISTORY_H

#include "sim/judge/check.h"
#include "sim/world/request_event.h"

enum gap_change { GAP_EMPTY, GAP_MEMBERSHIP, GAP_QUORUM_GAINED, GAP_QUORUM_LOST, GAP_OUTAGE };

struct call_gap { /* between a delayed request and the one before it */
	char before[FUNCTION_NAME_BYTES], after[FUNCTION_NAME_BYTES];
	uint32_t change; /* enum gap_change */
	uint32_t reserved;
};

/* The checkers of those keys see it as it was before the current observation. */
struct instance_history {
	uint64_t started_ns;
	uint64_t injected_ns;           /* the latest injected error, or the end of the latest delay */
	uint64_t connected_ns;          /* since when it has had a process that has connected */
	uint64_t gone_from_ns, gone_ns; /* the last such period that has ended */
	struct call_gap gap;            /* the first into which a change has fallen, or else the latest */
	char last_function[FUNCTION_NAME_BYTES];
	uint32_t delays, connections; /* in progress; open to libvotequorum and libquorum */
	uint8_t lives;                /* any of its processes */
	uint8_t is_gone;              /* all that had connected have exited */
	uint8_t is_terminated;        /* by a step */
	uint8_t has_violation;
	uint8_t has_slow_disk, has_full_disk, has_disk_error;
	uint8_t reserved;
};

size_t instance_history_size(const struct scenario *scenario);
void instance_history_observe(const struct judge *judge);
struct instance_history *instance_history(const struct judge *judge, uint32_t program);
/* Does a fault keep it from running? */
bool instance_is_held(const struct judge *judge, uint32_t program);
/* Has the period that `gone_ns` ends really ended? Not if a child has inherited a connection. */
bool instance_has_lost_clients(const struct judge *judge, uint32_t program);
void delayed_check(const struct judge *judge, const struct delayed_pattern *pattern);

/* With this tag, a scenario reports the violations of `client_rules` and `needs_quorum` as warnings. */
#define UNLIKELY_ERROR_TAG "unlikely-error"
/* judge_tell() for such a violation. It adds between which two calls a change has fallen. */
void client_violation_report(const struct judge *judge, uint32_t program, struct verdict *verdict);

#endif
