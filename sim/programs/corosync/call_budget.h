/*
 * Limits the system calls of a run with real daemons, so that a faulty build cannot keep it busy for hours. The limit
 * counts calls and virtual time, and is the same on a slow and on a fast machine.
 */
#ifndef SIM_PROGRAMS_COROSYNC_CALL_BUDGET_H
#define SIM_PROGRAMS_COROSYNC_CALL_BUDGET_H

#include "sim/scenario/scenario.h"

struct call_budget {
	uint64_t excess, excess_max; /* calls beyond the allowed rate */
	uint64_t calls, time_ns;     /* at the last check */
	uint64_t credit_left;        /* calls that retransmissions may still explain */
	bool always_drops, drops;    /* the network loses packets; so does a path, or it has an MTU */
	bool ends_run; /* not with programs of the scenario: their calls count too, and may be real work */
};

struct call_budget call_budget_of(const struct scenario *scenario);
/* The protocol calls for so many datagrams. They are free while packets are dropped: the token then never rests. */
void call_budget_credit(struct call_budget *budget, uint32_t datagrams);
/* `calls`: of all processes, since the start of the run. After true, the excess starts at 0 again. */
bool call_budget_runs_out(struct call_budget *budget, uint64_t calls, uint64_t now_ns);
/* When it should be checked next; UINT64_MAX: never. */
uint64_t call_budget_next_ns(const struct call_budget *budget, uint64_t now_ns);

#endif
