/*
 * An exclusion passes when nothing happens, so it also passes if it is blind. Besides checking `output_exclude`, this
 * file warns where a run shows that: the program does not run, or its output is lost, or the line comes only after the
 * step, or the text is a pattern that is compared literally.
 */
#include "sim/judge/programs/output_exclusions.h"

#include "sim/base/ensure.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/literal_patterns.h"
#include "sim/judge/programs/run_properties.h"
#include "sim/scenario/stepwise.h"

struct excluded_output {      /* of one program */
	uint32_t silent_from; /* the first step that can see no line of it; NOBODY while it lives */
	uint32_t reported;    /* 1 + the last step that has failed */
	/* The steps since the last change of the cluster that have excluded lines, and have ended. */
	uint32_t ended_from, ended_to;
	uint32_t warned;       /* 1 + the last step in which a line has caused a warning */
	uint32_t warned_never; /* a bit for each text of `never`, modulo 32 */
};

size_t output_exclusions_size(const struct scenario *scenario)
{
	for (uint32_t i = 0; scenario->program_count && i < scenario->step_count; i++)
		if (scenario->steps[i].expect.output_exclude_count)
			return scenario->program_count * sizeof(struct excluded_output);
	return scenario->never_count ? scenario->program_count * sizeof(struct excluded_output) : 0;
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

/* ---- lines that an exclusion was meant for, and does not see ---- */

static void append_observed_line(char came[512], const struct judge *judge, const char *text)
{
	char quote[2 * ROLE_QUOTE_BYTES];

	copy_quote(quote, sizeof quote, judge->seen->text, text);
	say(came, "%s printed \"%s\"", label_of(judge, (uint32_t)judge->seen->context), quote);
}

/* Returns whether the observed line matches the text only as a pattern. */
static bool warn_of_literal_pattern(const struct judge *judge, const char *key, struct position at, const char *text)
{
	char fix[WHY_MAX] = "to match a pattern, ";
	struct verdict verdict;

	if (!line_matches_as_pattern(judge->seen->text, text))
		return false;
	if (!judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, at))
		return true;
	say(verdict.came, "%s compares \"%.120s\" as plain text, and so has missed a line: ", key, text);
	append_observed_line(verdict.came, judge, "");
	advise_regex(fix, text);
	warning_report(judge, &verdict, fix);
	return true;
}

static bool warn_of_literal_exclusion(const struct judge *judge, const struct output_pattern *excluded)
{
	for (uint32_t i = 0; i < excluded->count; i++)
		if (warn_of_literal_pattern(judge, "output_exclude", excluded->at, excluded->lines[i]))
			return true;
	return false;
}

static void warn_of_literal_never(const struct judge *judge, uint32_t program)
{
	uint32_t *warned = &exclusion_state(judge, program)->warned_never;

	for (uint32_t i = 0; i < judge->scenario->never_count; i++) {
		const struct line_pattern *never = &judge->scenario->never[i];

		if (!(*warned >> i % 32 & 1) && range_has_program(never->programs, program) &&
		    warn_of_literal_pattern(judge, "never", never->at, never->text))
			*warned |= 1u << i % 32;
	}
}

/* After such a step, a line that was excluded before may well be right. */
static bool changes_cluster(const struct scenario *scenario, const struct step *step)
{
	return step_is_fault(step) || step->verb == VERB_START || verb_affects_other_nodes(step->verb) ||
	       (step->verb == VERB_RUN && scenario->programs[step->program].name);
}

/* A Python test reads the output itself while it polls, and its later steps are not known until it has ended. */
static bool test_may_await_line(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;

	return scenario->is_open ||
	       (scenario_is_stepwise(scenario) && scenario->steps[judge->check->step].is_in_group);
}

static bool is_line_expected(const struct judge *judge, uint32_t program)
{
	const struct scenario *scenario = judge->scenario;
	const struct expectation *expect =
		&scenario->steps[step_for_output(scenario, judge->check->step, program)].expect;
	const struct sometimes *sometimes = scenario_sometimes(scenario);

	for (const struct output_pattern *output = expect->outputs; output < expect->outputs + expect->output_count;
	     output++)
		if (output->program == program &&
		    line_longest_text(judge->seen->text, (struct text_list){output->count, output->lines}))
			return true;
	for (uint32_t i = 0; sometimes && i < sometimes->count; i++)
		if (line_pattern_matches(&sometimes->conditions[i].line, judge->seen))
			return true;
	return test_may_await_line(judge);
}

/* `step` has ended. Returns whether its exclusion was meant for the observed line. */
static bool warn_of_later_line(const struct judge *judge, uint32_t step, const struct output_pattern *excluded)
{
	const char *text = line_longest_text(judge->seen->text, (struct text_list){excluded->count, excluded->lines});
	char number[STEP_NUMBER_MAX], fix[WHY_MAX] = "if the line is wrong, exclude it in ";
	struct verdict verdict;

	if (is_line_expected(judge, excluded->program))
		return false;
	if (!text)
		return warn_of_literal_exclusion(judge, excluded);
	if (!judge_warning(judge, &verdict, WARNING_CANNOT_FAIL, excluded->at))
		return true;
	verdict.step = step;
	say(verdict.came, "output_exclude has ended with its step, and so has missed a line: ");
	append_observed_line(verdict.came, judge, text);
	say(verdict.came, " in step %s, before any further fault",
	    step_number(judge->scenario, judge->check->step, number));
	why_append_step(judge, fix, judge->check->step, NOBODY);
	why_append(fix, " too; if it is right by then, expect it there with 'output'");
	warning_report(judge, &verdict, fix);
	return true;
}

/* NULL: the step excludes nothing of this program. */
static const struct output_pattern *exclusion_in(const struct judge *judge, uint32_t step, uint32_t program)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;

	for (uint32_t i = 0; i < expect->output_exclude_count; i++)
		if (expect->output_excludes[i].program == program)
			return &expect->output_excludes[i];
	return NULL;
}

static void check_line(const struct judge *judge, uint32_t program)
{
	struct excluded_output *state = exclusion_state(judge, program);
	const uint32_t now = judge->check->step;
	const bool may_warn = judge->warns && state->warned <= now;
	const struct output_pattern *excluded;

	for (uint32_t step = now, end = first_step_beyond(judge, program); step < end; step++) {
		if (!(excluded = exclusion_in(judge, step, program)))
			continue;
		check_excluded_line(judge, step, excluded);
		if (may_warn && state->reported <= now && warn_of_literal_exclusion(judge, excluded))
			state->warned = now + 1;
	}
	if (!may_warn || state->reported > now || changes_cluster(judge->scenario, &judge->scenario->steps[now]))
		return;
	for (uint32_t step = state->ended_to; step-- > state->ended_from && state->warned <= now;)
		if (state->reported != step + 1 && (excluded = exclusion_in(judge, step, program)) &&
		    warn_of_later_line(judge, step, excluded))
			state->warned = now + 1;
}

void output_exclusions_observe(const struct judge *judge)
{
	const uint32_t program = (uint32_t)judge->seen->context;

	if (!is_about_instance(judge->seen))
		return;
	if (judge->seen->kind == OBSERVE_PROGRAM_LINE && judge->warns)
		warn_of_literal_never(judge, program);
	if (programs_are_ending(judge))
		return;
	if (judge->seen->kind == OBSERVE_PROGRAM_STARTED)
		exclusion_state(judge, program)->silent_from = NOBODY;
	else if (observed_life_changes(judge) & LIFE_ENDS)
		exclusion_state(judge, program)->silent_from = first_step_beyond(judge, program);
	if (judge->seen->kind == OBSERVE_PROGRAM_LINE && judge->check->in_step)
		check_line(judge, program);
}

/* ---- the end of a step ---- */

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

/* The end of a fault with `for` is a change like any other, and comes after all that its step has seen. */
static void remember_ended_exclusions(const struct judge *judge)
{
	const uint32_t now = judge->check->step;
	const struct step *step = &judge->scenario->steps[now];

	for (uint32_t i = 0; changes_cluster(judge->scenario, step) && i < judge->scenario->program_count; i++)
		exclusion_state(judge, i)->ended_to = 0;
	for (uint32_t i = 0; i < step->expect.output_exclude_count && !why_acting_step(judge)->for_ns; i++) {
		struct excluded_output *state = exclusion_state(judge, step->expect.output_excludes[i].program);

		state->ended_from = state->ended_to ? state->ended_from : now;
		state->ended_to = now + 1;
	}
}

void output_exclusions_step_end(const struct judge *judge)
{
	const struct expectation *expect = &judge->scenario->steps[judge->check->step].expect;

	remember_ended_exclusions(judge);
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
