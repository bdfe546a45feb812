#include "sim/programs/corosync/call_budget.h"

#include <sys/param.h>

/* More than a token that never rests causes. A thread that never blocks makes 1,000 calls in a millisecond. */
#define CALLS_PER_MS 400u
#define EXCESS_PER_NODE 500000u
#define CALLS_PER_DATAGRAM 8u /* at its sender and its receiver */
#define CREDIT_MAX 40000000u
#define CHECK_PERIOD_NS (250 * SCENARIO_MS)

struct call_budget call_budget_of(const struct scenario *scenario)
{
	return (struct call_budget){.excess_max = (uint64_t)EXCESS_PER_NODE * (scenario->node_count + 1),
				    .credit_left = CREDIT_MAX,
				    .always_drops = scenario->network.loss_ppm != 0,
				    .ends_run = !scenario->program_count && !scenario->pacemaker};
}

void call_budget_credit(struct call_budget *budget, uint32_t datagrams)
{
	uint64_t credit = budget->drops || budget->always_drops ? (uint64_t)datagrams * CALLS_PER_DATAGRAM : 0;

	credit = MIN(credit, MIN(budget->excess, budget->credit_left));
	budget->excess -= credit;
	budget->credit_left -= credit;
}

bool call_budget_runs_out(struct call_budget *budget, uint64_t calls, uint64_t now_ns)
{
	const uint64_t allowed = (now_ns / SCENARIO_MS - budget->time_ns / SCENARIO_MS) * CALLS_PER_MS;

	budget->excess += calls - budget->calls;
	budget->excess -= allowed < budget->excess ? allowed : budget->excess;
	budget->calls = calls;
	budget->time_ns = now_ns;
	if (budget->excess <= budget->excess_max)
		return false;
	budget->excess = 0;
	return true;
}

uint64_t call_budget_next_ns(const struct call_budget *budget, uint64_t now_ns)
{
	return budget->ends_run ? (now_ns / CHECK_PERIOD_NS + 1) * CHECK_PERIOD_NS : UINT64_MAX;
}
