#include "sim/programs/corosync/call_budget.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* Two nodes resend 200 datagrams in each millisecond, at six calls each. Returns when the budget runs out. */
static uint32_t lasts_ms(bool drops, uint32_t explained)
{
	struct call_budget budget = call_budget_of(&(struct scenario){.node_count = 2});
	uint32_t ms = 1;

	budget.drops = drops;
	for (; !call_budget_runs_out(&budget, UINT64_C(1200) * ms, ms * SCENARIO_MS); ms++)
		call_budget_credit(&budget, explained);
	return ms;
}

static void only_retransmissions_on_a_lossy_network_are_free_and_not_for_ever(void **)
{
	assert_in_range(lasts_ms(false, 200), 1800, 1900);
	assert_in_range(lasts_ms(true, 0), 1800, 1900);
	assert_in_range(lasts_ms(true, 200), 51000, 53000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_retransmissions_on_a_lossy_network_are_free_and_not_for_ever),
	};

	return cmocka_run_group_tests_name("call_budget", tests, NULL, NULL);
}
