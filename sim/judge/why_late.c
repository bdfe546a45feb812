#include "sim/judge/why_late.h"

#include <string.h>

#include "sim/judge/blamed_step.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/run_properties.h"

static const char may_be_late[] =
	"the step has not waited for the program; if that needs more time, add 'within', as in 'within: 10s'";

bool why_is_tentative(const char *why)
{
	return !*why || strcmp(why, may_be_late) == 0 || strstr(why, WHY_MISSED);
}

void why_within(const struct judge *judge, uint32_t program, struct verdict *verdict)
{
	const struct step *step = judge_step(judge, judge->check->step);
	const struct instance_record *record = instance_record(judge, program);
	const bool is_command = !judge->scenario->programs[program].name;

	if (is_command && step->expect.within_at.line && record->phase == INSTANCE_ENDED)
		why_append(verdict->why,
			   "the command ran only once, because 'within' does not repeat it; to poll, write 'until "
			   "COMMAND%s; do sleep 1; done'",
			   verdict->expectation == EXPECTED_OUTPUT ? " | grep TEXT" : "");
	if (is_command || step->expect.within_at.line || !instance_lives(record) ||
	    (verdict->expectation == EXPECTED_EXIT && record->phase >= INSTANCE_DETACHED))
		return;
	if (record->is_mute && verdict->expectation == EXPECTED_OUTPUT)
		why_append(verdict->why, "the program has closed its output; if it logs to a file, name that with "
					 "'log'; if it needs more time, add 'within'");
	else
		why_append(verdict->why, "%s", may_be_late);
}

static bool is_awaited(const struct expectation *expect, const struct verdict *verdict,
		       const struct observation *seen)
{
	const bool is_line = seen->kind == OBSERVE_PROGRAM_LINE;

	if (verdict->expectation != (is_line ? EXPECTED_OUTPUT : EXPECTED_EXIT) ||
	    verdict->awaited[0] != seen->context)
		return false;
	for (uint32_t i = 0; is_line && i < expect->output_count; i++)
		if (expect->outputs[i].program == seen->context)
			return verdict->awaited[1] < expect->outputs[i].count &&
			       line_contains(seen->text, expect->outputs[i].lines[verdict->awaited[1]]);
	for (uint32_t i = 0; !is_line && i < expect->exit_count; i++)
		if (expect->exits[i].program == seen->context)
			return verdict->awaited[1] &&
			       (expect->exits[i].status == STATUS_ANY || expect->exits[i].status == seen->number);
	return false;
}

/* Any other step may be what caused it. */
static bool only_time_has_passed(const struct scenario *scenario, uint32_t from, uint32_t to)
{
	if (to >= scenario->step_count)
		return false;
	while (to > from && (scenario->steps[to].verb == VERB_WAIT || scenario->steps[to].verb == VERB_NONE))
		to--;
	return to == from;
}

void why_late(const struct scenario *scenario, const struct observation *seen, struct verdict *verdicts,
	      uint32_t count)
{
	if (seen->kind != OBSERVE_PROGRAM_LINE && seen->kind != OBSERVE_PROGRAM_ENDED)
		return;
	for (struct verdict *verdict = verdicts; count--; verdict++) {
		const uint64_t late_ms = (seen->time_ns - verdict->time_ns + SCENARIO_MS - 1) / SCENARIO_MS;
		const struct expectation *expect;

		if (!why_is_tentative(verdict->why) || verdict->step >= scenario->step_count || !late_ms)
			continue;
		expect = &scenario->steps[verdict->step].expect;
		if (verdict->expectation == EXPECTED_EXIT && seen->kind == OBSERVE_PROGRAM_ENDED &&
		    seen->context == verdict->awaited[0] && seen->step > verdict->step &&
		    only_time_has_passed(scenario, verdict->step, seen->step))
			*verdict->why = '\0'; /* with another status, waiting would not help */
		if (!is_awaited(expect, verdict, seen) || !only_time_has_passed(scenario, verdict->step, seen->step))
			continue;
		*verdict->why = '\0';
		why_append(verdict->why, "%s %llu.%03u s after the step had ended; %s",
			   seen->kind == OBSERVE_PROGRAM_LINE ? "the line came" : "it exited",
			   (unsigned long long)(late_ms / 1000), (uint32_t)(late_ms % 1000),
			   expect->within_at.line ? "raise 'within'" : "add 'within' to wait for it");
	}
}
