#include "sim/stage/races/boot_race.h"

#include <string.h>

#include "sim/judge/verdict_policy.h"
#include "sim/scenario/stepwise.h"
#include "sim/stage/races/race_warnings.h"

static bool boot_program_uses_corosync(const struct scenario *scenario, const struct inputs *inputs)
{
	for (uint32_t i = 0; i < inputs->count; i++) {
		const struct incoming *input = &inputs->entries[i].incoming;

		if (input->kind == IN_CONNECT && input->is_of_program && scenario->programs[input->program].boots)
			return true;
	}
	return false;
}

static enum boot_order unchecked_order(const struct scenario *scenario, struct boot_race race,
				       const struct inputs *inputs)
{
	if (!race.step_plus_one || !boot_program_uses_corosync(scenario, inputs))
		return BOOT_ORDER_CHOSEN;
	return race.has_early_start ? BOOT_ORDER_LATE : BOOT_ORDER_EARLY;
}

/* A violation that `findings` lists need not occur in both orders. */
static bool must_pass_in_both_orders(const struct scenario *scenario)
{
	return !scenario->finding_count && !warning_is_accepted(scenario, WARNING_UNDECIDED);
}

/* The program of `votesim exec` has the terminal, and the assertions of a test are not in its scenario. */
static bool can_run_again(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->scenario->program_count; i++)
		if (result->scenario->programs[i].trigger != PROGRAM_BY_STEP)
			return false;
	return result->programs && !scenario_is_stepwise(result->scenario) &&
	       !(result->programs->share_files && result->programs->share_files());
}

enum boot_order boot_race_other_order(const struct run_result *result)
{
	if (!can_run_again(result))
		return BOOT_ORDER_CHOSEN;
	return unchecked_order(result->scenario, result->boot_race, &result->inputs);
}

enum boot_order boot_race_order_for_test(const struct scenario *scenario, struct boot_race race,
					 const struct inputs *inputs)
{
	return must_pass_in_both_orders(scenario) ? unchecked_order(scenario, race, inputs) : BOOT_ORDER_CHOSEN;
}

/* A claim need not come due in both orders. */
static const struct verdict *first_failure(const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]) && result->verdicts[i].warning != WARNING_CANNOT_FAIL)
			return &result->verdicts[i];
	return NULL;
}

bool boot_race_fails(const struct run_options *options, const struct run_result *result, struct verdict *warning)
{
	struct scenario scenario = *result->scenario;
	struct run_options again = *options;
	struct verdict unfinished = verdict_of_scenario(scenario.at, 0);
	const struct verdict *failure;
	struct run_result other;

	scenario.boot_order = boot_race_other_order(result);
	if (scenario.boot_order == BOOT_ORDER_CHOSEN || !must_pass_in_both_orders(&scenario))
		return false;
	again.is_repetition = true;
	again.tries_choices = again.trace = again.hash_events = false;
	memset(again.watchers, 0, sizeof again.watchers);
	run_scenario(&scenario, &again, &other);
	failure = first_failure(&other);
	if (!failure && other.stuck) {
		(void)snprintf(unfinished.expected, sizeof unfinished.expected, "the run finishes");
		(void)snprintf(unfinished.came, sizeof unfinished.came, "%s", other.stuck);
		failure = &unfinished;
	}
	if (failure)
		*warning = race_warning_of_boot(&scenario, result->boot_race.step_plus_one - 1, failure);
	run_result_free(&other);
	return failure != NULL;
}
