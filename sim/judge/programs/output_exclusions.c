#include "sim/judge/programs/output_exclusions.h"

#include "sim/base/ensure.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/programs/lifecycle.h"

struct excluded_output {      /* of one program */
	uint32_t silent_from; /* the first step that can see no line of it; NOBODY while it lives */
	uint32_t reported;    /* 1 + the last step that has failed */
};

size_t output_exclusions_size(const struct scenario *scenario)
{
	for (uint32_t i = 0; scenario->program_count && i < scenario->step_count; i++)
		if (scenario->steps[i].expect.output_exclude_count)
			return scenario->program_count * sizeof(struct excluded_output);
	return 0;
}

static struct excluded_output *exclusion_state(const struct judge *judge, uint32_t program)
{
	ALWAYS(program < judge->scenario->program_count);
	return (struct excluded_output *)(void *)((char *)judge->check + judge->check->output_exclusions_at) +
	       program;
}

/* The first step that does not see a line printed now. A bare `expect` sees even the lines that `output` has checked. */
static uint32_t first_step_beyond(const struct judge *judge, uint32_t program)
{
	uint32_t step = step_for_output(judge->scenario, judge->check->step, program) + 1;

	while (is_bare_expect(judge->scenario, step))
		step++;
	return step;
}

static const char *label_of(const struct judge *judge, uint32_t program)
{
	return judge->scenario->programs[program].name ? judge->scenario->programs[program].name : "the command";
}

static void check_excluded_line(const struct judge *judge, uint32_t step, const struct output_pattern *excluded)
{
	const char *text = line_longest_text(judge->seen->text, (struct text_list){excluded->count, excluded->lines});
	struct excluded_output *state = exclusion_state(judge, excluded->program);
	char number[STEP_NUMBER_MAX];
	struct verdict verdict;

	if (!text || state->reported > step)
		return;
	state->reported = step + 1;
	judge_expectation(judge, &verdict, EXPECTED_NO_OUTPUT, excluded->at, judge->seen->node, NOBODY);
	verdict.step = step;
	verdict.programs[0] = excluded->program + 1;
	verdict_add_text(&verdict, text);
	say(verdict.expected, "%s prints no line with " LINE_TEXT, label_of(judge, excluded->program),
	    LINE_TEXT_ARGUMENTS(text));
	say(verdict.came, "it printed \"%s\"", judge->seen->text);
	if (step != judge->check->step)
		say(verdict.came, " in step %s, whose lines this step also sees",
		    step_number(judge->scenario, judge->check->step, number));
	judge_tell(judge, &verdict);
}

void output_exclusions_observe(const struct judge *judge)
{
	const uint32_t program = (uint32_t)judge->seen->context;

	if (!is_about_instance(judge->seen) || programs_are_ending(judge))
		return;
	if (judge->seen->kind == OBSERVE_PROGRAM_STARTED)
		exclusion_state(judge, program)->silent_from = NOBODY;
	else if (observed_life_changes(judge) & LIFE_ENDS)
		exclusion_state(judge, program)->silent_from = first_step_beyond(judge, program);
	if (judge->seen->kind != OBSERVE_PROGRAM_LINE || !judge->check->in_step)
		return;
	for (uint32_t step = judge->check->step, end = first_step_beyond(judge, program); step < end; step++) {
		const struct expectation *expect = &judge->scenario->steps[step].expect;

		for (uint32_t i = 0; i < expect->output_exclude_count; i++)
			if (expect->output_excludes[i].program == program)
				check_excluded_line(judge, step, &expect->output_excludes[i]);
	}
}

/* Has any of the instances that share this entry run in the step? */
static bool could_print(const struct judge *judge, const struct expectation *expect, struct position at)
{
	for (uint32_t i = 0; i < expect->output_exclude_count; i++)
		if (memcmp(&expect->output_excludes[i].at, &at, sizeof at) == 0 &&
		    exclusion_state(judge, expect->output_excludes[i].program)->silent_from > judge->check->step)
			return true;
	return false;
}

static void warn_of_mute_exclusion(const struct judge *judge, const struct output_pattern *excluded)
{
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, excluded->at))
		return;
	say(verdict.came, "%s has closed its output and runs on, so output_exclude sees no more lines",
	    label_of(judge, excluded->program));
	warning_report(judge, &verdict, CLOSED_OUTPUT_ADVICE);
}

void output_exclusions_step_end(const struct judge *judge)
{
	const struct expectation *expect = &judge->scenario->steps[judge->check->step].expect;

	for (uint32_t i = 0; judge->warns && i < expect->output_exclude_count; i++) {
		const struct output_pattern *excluded = &expect->output_excludes[i];
		struct verdict verdict;

		if (instance_lines_are_lost(judge, excluded->program)) {
			warn_of_mute_exclusion(judge, excluded);
		} else if (could_print(judge, expect, excluded->at)) {
			warn_of_short_exclusion(judge, EXPECT_OUTPUT_EXCLUDE, excluded->at, excluded->program);
		} else if (judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, excluded->at)) {
			say(verdict.came, "output_exclude cannot fail: %s does not run in this step",
			    label_of(judge, excluded->program));
			warning_report(judge, &verdict, "start the program first, or remove the expectation");
		}
	}
}
