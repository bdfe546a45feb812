/*
 * `exit` checks a program's latest start, and a program may start several times. So the expectation must be about the
 * same start as the finding. What it expects is what that start does without faults:
 *
 * 1. If the program runs until a step ends it, or to the end, it must still be running in the finding's step.
 * 2. If it exits by itself, it must have that status at the end.
 * 3. If a later step may start it again, there is no such end. It must then still be running if it does so in the
 *    scenario's next step, or else have its status just before that start.
 * 4. If it exits while its corosync starts, that same step runs it again. The step is then cut short after the exit.
 */
#include "sim/search/swarm/exit_expectation.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/warn_expectations.h"

#define CUT_PRECISION_NS 1000u

uint32_t count_own_steps(const struct scenario *scenario, uint32_t step)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i <= step && i < scenario->step_count; i++)
		count += !scenario->steps[i].is_injected && scenario->steps[i].verb != VERB_NONE;
	return count;
}

/* The instances of a program share their subject. */
static uint32_t exited_instance(const struct scenario *scenario, const struct search_finding *finding)
{
	const uint32_t first = (uint32_t)strtoul(finding->subject + strlen("program "), NULL, 10);
	const uint32_t node = finding->verdict.node < scenario->node_count ? finding->verdict.node : SERVER_INDEX;

	for (uint32_t i = first; i < scenario->program_count; i++)
		if (scenario->programs[i].node == node && inject_first_instance(scenario, i) == first)
			return i;
	return first;
}

static uint32_t status_without_faults(const struct inject_baseline *baseline, uint32_t program, uint32_t own_step,
				      bool may_start_again)
{
	const struct inject_life *life = inject_find_life(baseline, program, own_step);

	if (!life || life->was_ended_by_step || (may_start_again && life->last_step > own_step))
		return STATUS_RUNNING;
	return life->status;
}

/* The last step before the program starts again. */
static uint32_t last_step_of_life(const struct scenario *scenario, uint32_t program, uint32_t step)
{
	while (step + 1 < scenario->step_count && !step_starts_program(scenario, step + 1, program))
		step++;
	return step;
}

static bool expects_status(const struct step *step, uint32_t program)
{
	for (uint32_t i = 0; i < step->expect.exit_count; i++)
		if (step->expect.exits[i].program == program && step->expect.exits[i].status != STATUS_ANY)
			return true;
	return false;
}

/* The step keeps what it expects of other programs. */
static void set_exit(struct inject_scenario *built, struct step *step, struct exit_pattern pattern)
{
	struct exit_pattern *exits = arena_alloc(&built->arena, step->expect.exit_count + 1, sizeof *exits);
	uint32_t count = 0;

	ALWAYS_GETS(exits != NULL);
	for (uint32_t i = 0; i < step->expect.exit_count; i++)
		if (step->expect.exits[i].program != pattern.program)
			exits[count++] = step->expect.exits[i];
	exits[count++] = pattern;
	step->expect.at.line = step->expect.at.line ? step->expect.at.line : 1;
	step->expect.exits = exits;
	step->expect.exit_count = count;
}

static struct step *step_of_command(struct inject_scenario *built, uint32_t program, uint32_t found)
{
	while (found && !step_starts_program(&built->scenario, found, program))
		found--;
	return &built->steps[found];
}

static struct step *insert_expect_after(struct inject_scenario *built, struct step *step)
{
	const size_t later = (size_t)(built->steps + built->scenario.step_count++ - (step + 1));

	memmove(step + 2, step + 1, later * sizeof *step);
	step[1] = (struct step){
		.verb = VERB_NONE, .round = step->round, .settle = true, .is_injected = step->is_injected};
	return step + 1;
}

/* A new step ends this one at that time, and takes over what it has expected. */
static void cut_short(struct inject_scenario *built, struct step *step, uint64_t after_ns)
{
	struct step *rest = insert_expect_after(built, step);

	rest->verb = step->expect.at.line ? VERB_NONE : VERB_WAIT;
	rest->settle = false;
	rest->has_after = true;
	rest->after_ns = (after_ns + CUT_PRECISION_NS - 1) / CUT_PRECISION_NS * CUT_PRECISION_NS;
	rest->expect = step->expect;
	step->expect = (struct expectation){0};
}

void add_exit_expectation(struct inject_scenario *built, const struct inject_baseline *baseline,
			  const struct search_finding *finding)
{
	struct scenario *scenario = &built->scenario;
	const uint32_t program = exited_instance(scenario, finding);
	const uint32_t found =
		finding->verdict.step < scenario->step_count ? finding->verdict.step : scenario->step_count - 1;
	const uint32_t last = last_step_of_life(scenario, program, found);
	const struct exit_pattern pattern = {.program = program,
					     .status = status_without_faults(baseline, program,
									     count_own_steps(scenario, found),
									     last + 1 < scenario->step_count)};
	struct step *step = &built->steps[pattern.status == STATUS_RUNNING ? found : last];

	if (strstr(finding->subject, SUBJECT_OF_OTHER_PROCESS))
		return;
	if (finding->exit_after_ns && scenario->programs[program].boots &&
	    step_starts_program(scenario, found, program)) {
		cut_short(built, &built->steps[found], finding->exit_after_ns);
		set_exit(built, &built->steps[found],
			 (struct exit_pattern){.program = program, .status = STATUS_RUNNING});
		return;
	}
	for (uint32_t i = found; i <= last; i++)
		if (expects_status(&built->steps[i], program))
			return;
	if (!scenario->programs[program].name)
		step = step_of_command(built, program, found);
	else if (step->verb == VERB_RUN && !scenario->programs[step->program].name)
		step = insert_expect_after(built, step); /* a command's own `exit` has no name, so it stands alone */
	set_exit(built, step, pattern);
}
