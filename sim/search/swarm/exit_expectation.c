/*
 * `exit` checks a program's latest start, and a program may start several times. So the expectation must be about the
 * same start as the finding. What it expects is what that start does without faults:
 *
 * 1. If the program runs until a step ends it, or to the end, it must still be running in the finding's step.
 * 2. If it exits by itself, it must have that status before its next start, or at the end.
 * 3. A program with `boot` may then lack time, if a later step or a fault restarts its node. So if the exit
 *    was early, it must only be running just after that moment. A new step cuts the finding's step short there.
 * 4. The same applies if it exits while its corosync starts, because that very step runs it again.
 */
#include "sim/search/swarm/exit_expectation.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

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

/* The last step before the program starts again. */
static uint32_t last_step_of_life(const struct scenario *scenario, uint32_t program, uint32_t step)
{
	while (step + 1 < scenario->step_count && !step_starts_program(scenario, step + 1, program))
		step++;
	return step;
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

static uint32_t latest_start(const struct scenario *scenario, uint32_t program, uint32_t step)
{
	while (step && !step_starts_program(scenario, step, program))
		step--;
	return step;
}

static struct step *insert_expect_after(struct inject_scenario *built, struct step *step)
{
	const size_t later = (size_t)(built->steps + built->scenario.step_count++ - (step + 1));

	memmove(step + 2, step + 1, later * sizeof *step);
	step[1] = (struct step){
		.verb = VERB_NONE, .round = step->round, .settle = true, .is_injected = step->is_injected};
	return step + 1;
}

/* A new step ends this one just after that time, and takes over what it has expected. */
static void cut_short(struct inject_scenario *built, struct step *step, uint64_t after_ns)
{
	struct step *rest = insert_expect_after(built, step);

	rest->verb = step->expect.at.line ? VERB_NONE : VERB_WAIT;
	rest->settle = false;
	rest->has_after = true;
	rest->after_ns = (after_ns / CUT_PRECISION_NS + 1) * CUT_PRECISION_NS;
	rest->expect = step->expect;
	step->expect = (struct expectation){0};
}

static bool is_status_expected(const struct scenario *scenario, uint32_t program, uint32_t first, uint32_t last)
{
	for (const struct step *step = &scenario->steps[first]; step <= &scenario->steps[last]; step++)
		for (uint32_t i = 0; i < step->expect.exit_count; i++)
			if (step->expect.exits[i].program == program && step->expect.exits[i].status != STATUS_ANY)
				return true;
	return false;
}

void add_exit_expectation(struct inject_scenario *built, const struct inject_baseline *baseline,
			  const struct search_finding *finding)
{
	const struct scenario *scenario = &built->scenario;
	const uint32_t program = exited_instance(scenario, finding);
	const uint32_t found = MIN(finding->verdict.step, scenario->step_count - 1);
	const uint32_t first = latest_start(scenario, program, found),
		       last = last_step_of_life(scenario, program, found);
	const struct inject_life *life = inject_find_life(baseline, program, count_own_steps(scenario, found));
	const uint32_t status = life && !life->was_ended_by_step ? life->status : STATUS_RUNNING;
	const bool is_run_again = first == found && finding->exit_age_ns > finding->exit_after_ns;
	const bool may_lack_time = status != STATUS_RUNNING && finding->exit_age_ns < life->duration_ns &&
				   (last + 1 < scenario->step_count || scenario->steps[first].is_injected);
	struct step *step = &built->steps[status == STATUS_RUNNING ? found : last];

	if (strstr(finding->subject, SUBJECT_OF_OTHER_PROCESS))
		return;
	if (scenario->programs[program].boots && (is_run_again || may_lack_time) &&
	    built->steps[found].verb != VERB_RUN) {
		cut_short(built, &built->steps[found], finding->exit_after_ns);
		set_exit(built, &built->steps[found],
			 (struct exit_pattern){.program = program, .status = STATUS_RUNNING});
		return;
	}
	if (is_status_expected(scenario, program, found, last))
		return;
	if (!scenario->programs[program].name)
		step = &built->steps[first];
	else if (step->verb == VERB_RUN && !scenario->programs[step->program].name)
		step = insert_expect_after(built, step); /* a command's own `exit` has no name, so it stands alone */
	set_exit(built, step, (struct exit_pattern){.program = program, .status = status});
}
