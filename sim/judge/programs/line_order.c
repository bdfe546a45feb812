#include "sim/judge/programs/line_order.h"

#include "sim/judge/expect_period.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/roles.h"

enum { ORDER_OF_ROLES, ORDER_OF_OUTPUT, ORDERED_CLAIMS };

/* The lines that matter to one kind of claim, by their numbers from 1. */
struct ordered_lines {
	uint64_t meaning; /* of the latest: a digest of the texts that it has */
	uint32_t latest;
	uint32_t other;     /* the latest that meant something else */
	uint32_t of_errors; /* the latest that was not on standard output */
	uint32_t reserved;
};

struct line_history { /* of one program */
	uint64_t count;
	struct ordered_lines claims[ORDERED_CLAIMS];
};

size_t line_order_size(const struct scenario *scenario)
{
	return scenario->program_count * sizeof(struct line_history);
}

/* 0: the line has none. */
static uint64_t meaning_for_roles(const struct judge *judge, uint32_t program)
{
	const struct scenario *scenario = judge->scenario;
	uint64_t meaning = 0;

	for (uint32_t i = 0; i < scenario->role_count + scenario->quorum_need_count; i++) {
		const struct exclusive_role *role = i < scenario->role_count
							    ? &scenario->roles[i]
							    : &scenario->quorum_needs[i - scenario->role_count].role;

		if (role_has_program(role, program))
			meaning = 3 * meaning + role_change_of(role, judge->seen->text);
	}
	return meaning;
}

static uint64_t meaning_for_output(const struct judge *judge, uint32_t program)
{
	const struct step *step =
		judge->check->in_step
			? judge_step(judge, step_for_output(judge->scenario, judge->check->step, program))
			: NULL;
	uint64_t meaning = 0;

	for (uint32_t i = 0; step && i < step->expect.output_count; i++)
		for (uint32_t k = 0; step->expect.outputs[i].program == program && k < step->expect.outputs[i].count;
		     k++)
			meaning = 3 * meaning + line_contains(judge->seen->text, step->expect.outputs[i].lines[k]);
	return meaning;
}

static void note_meaning(struct ordered_lines *lines, uint64_t meaning, uint32_t number, bool is_standard_output)
{
	if (!meaning)
		return;
	if (meaning != lines->meaning)
		lines->other = lines->latest;
	if (!is_standard_output)
		lines->of_errors = number;
	lines->meaning = meaning;
	lines->latest = number;
}

static void warn_of_order(const struct judge *judge, uint32_t program, const char *claim)
{
	const struct scenario_program *declared = &judge->scenario->programs[program];
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, WARNING_UNDECIDED, declared->at))
		return;
	verdict.node = judge->seen->node;
	verdict.programs[0] = program + 1;
	say(verdict.came,
	    "%s has written to several streams at once, and %s depends on the order of those lines, which is not "
	    "known",
	    declared->name ? declared->name : "the command", claim);
	warning_report(judge, &verdict, "write those lines to one stream, as with 2>&1");
}

void line_order_observe(const struct judge *judge)
{
	const uint32_t program = (uint32_t)judge->seen->context;
	const struct program_event *event = program_event_of(judge->seen, program);
	struct line_history *history =
		(struct line_history *)(void *)((char *)judge->check + judge->check->line_order_at) + program;

	history->count += event->kind == PROGRAM_PRINTS;
	for (uint32_t i = 0; i < ORDERED_CLAIMS && !programs_are_ending(judge); i++) {
		struct ordered_lines *lines = &history->claims[i];

		if (event->kind == PROGRAM_PRINTS)
			note_meaning(lines,
				     (i == ORDER_OF_ROLES ? meaning_for_roles : meaning_for_output)(judge, program),
				     (uint32_t)history->count, judge->seen->number == 1);
		if (event->kind == PROGRAM_MIXES_LINES && history->count - lines->other < event->count &&
		    history->count - lines->of_errors < event->count)
			warn_of_order(judge, program, i == ORDER_OF_ROLES ? "its role" : "'output'");
	}
}
