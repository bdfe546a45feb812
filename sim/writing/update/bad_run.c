#include "sim/writing/update/bad_run.h"

#include "sim/base/text.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/rules.h"
#include "sim/scenario/expect_keys.h"

#define KILLED_BY 128u /* plus the signal: an exit status */
#define LAST_STANDARD_SIGNAL 31u

/* ---- crashes ---- */

/* The signals that a step can send are those with which one stops a program on purpose. */
static bool is_unintended_signal(uint64_t status)
{
	return status > KILLED_BY && status <= KILLED_BY + LAST_STANDARD_SIGNAL &&
	       !signal_name((int)(status - KILLED_BY));
}

static void observe_exit(void *ctx, const struct world_view *, const struct observation *seen)
{
	struct crash_watch *watch = ctx;
	const uint32_t program = (uint32_t)seen->context;
	const struct process_end *failure;

	if (watch->status || !is_about_instance(seen) ||
	    !(observed_life_changes(watch->judge) & (LIFE_CRASHES | LIFE_FAILS)))
		return;
	failure = &instance_record(watch->judge, program)->failure;
	if (!failure->is_crash && end_reason(watch->judge, program, failure) == END_BY_STEP)
		return;
	if (!is_unintended_signal(failure->status) || program_failure_is_expected(watch->judge, program) ||
	    (!failure->is_of_first && warning_is_accepted(watch->judge->scenario, WARNING_PROGRAM_KILLED)))
		return;
	*watch = (struct crash_watch){watch->judge, watch->scenario, program, failure->status, failure->is_of_first};
}

void watch_crashes(struct run *run, struct crash_watch *watch)
{
	*watch = (struct crash_watch){.judge = &run_stage(run)->judge, .scenario = run_stage(run)->judge.scenario};
	stage_observe(run_stage(run), (struct observer){.ctx = watch, .observe = observe_exit, .is_passive = true});
}

static char *describe_crash(const struct crash_watch *crash)
{
	const struct scenario_program *program = &crash->scenario->programs[crash->program];

	if (!crash->is_of_first)
		return text_format(
			"has a crash of %s (line %u, signal %u; add the tag program-killed if that is intended)",
			program->name ? program->name : "the command", program->at.line, crash->status - KILLED_BY);
	return text_format("has a crash of %s (line %u, signal %u; expect the exit status %u if that is intended)",
			   program->name ? program->name : "the command", program->at.line, crash->status - KILLED_BY,
			   crash->status);
}

/* ---- verdicts ---- */

static bool is_of_top_always(const struct scenario *scenario, struct position at)
{
	const struct expectation *always = scenario->steps->always_after;

	for (enum expect_key key = 0; always && key < EXPECT_KEY_COUNT; key++)
		for (uint32_t i = 0; i < expect_count(always, key); i++)
			if (memcmp(expect_item_at(always, key, i), &at, sizeof at) == 0)
				return true;
	return false;
}

/* A kind of expectation that is not listed here counts as a property. */
static bool is_of_property(const struct scenario *scenario, const struct verdict *verdict)
{
	switch (verdict->expectation) {
	case EXPECTED_QUORATE:
	case EXPECTED_INQUORATE:
	case EXPECTED_MEMBERS:
	case EXPECTED_INFO:
	case EXPECTED_SPLIT_BRAIN:
	case EXPECTED_PLACEMENT:
		return is_of_top_always(scenario, verdict->at);
	case EXPECTED_OTHER:
	case EXPECTED_CALLBACKS:
	case EXPECTED_REPLY:
	case EXPECTED_REFUSAL:
	case EXPECTED_LOG:
	case EXPECTED_IN_TIME:
	case EXPECTED_OUTPUT:
	case EXPECTED_EXIT:
	case EXPECTED_DOWNTIME:
	case EXPECTED_FENCED:
		return false;
	default:
		return true;
	}
}

/* A step may declare that members of one ring disagree, but an empty value declares nothing. */
static bool is_violation(const struct scenario *scenario, const struct verdict *verdict)
{
	return verdict->kind == VERDICT_BREACH ||
	       (verdict->kind == VERDICT_HAZARD && !verdict->hazard && verdict->rule == RULE_I2 &&
		scenario->steps[verdict->step].expect.has_empty_values);
}

static char *why_verdict_is_bad(const struct scenario *scenario, const struct verdict *verdict)
{
	if (is_violation(scenario, verdict))
		return text_format("violates the rule %s", check_rules[verdict->rule].id);
	if (verdict->kind == VERDICT_HAZARD && verdict->rule == RULE_I1 && !hazard_is_expected(scenario, verdict))
		return text_format(
			"has a split brain (line %u; expect 'split_brain: true' there if that is intended)",
			scenario->steps[verdict->step].at.line);
	if (verdict->expectation == EXPECTED_LIBRARY)
		return text_format("has an error on line %u (%s)", verdict->at.line, verdict->came);
	if (verdict->warning == WARNING_OUT_OF_MEMORY)
		return text_format("has a program that runs out of memory");
	if (verdict->kind != VERDICT_EXPECTATION || !is_of_property(scenario, verdict))
		return NULL;
	return text_format("%s on line %u",
			   verdict->expectation == EXPECTED_PROGRAM_START ? "cannot start the program"
									  : "fails the property",
			   verdict->at.line);
}

char *why_run_is_bad(const struct run_result *result, const struct crash_watch *crash)
{
	char *why = NULL;

	for (uint32_t i = 0; i < result->verdict_count && !why; i++)
		why = why_verdict_is_bad(result->scenario, &result->verdicts[i]);
	return why || !crash->status ? why : describe_crash(crash);
}
