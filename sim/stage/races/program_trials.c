#include "sim/stage/races/program_trials.h"

#include "sim/base/ensure.h"

struct followed_run {
	struct course_recorder recorder;
	struct race_log *log; /* It may be NULL. */
};

static void add_question(void *ctx, const struct race_question *question)
{
	course_add_question(&((struct followed_run *)ctx)->recorder, question);
}

static void add_doubts(void *ctx, uint32_t step, struct step_doubts doubts)
{
	const struct followed_run *run = ctx;

	if (run->log && doubts.during)
		race_log_add(run->log, step, doubts);
}

static void follow(void *ctx, struct stage *stage)
{
	struct followed_run *run = ctx;

	course_follow(&run->recorder, stage);
	world_watch_races(stage->world, (struct race_watcher){run, add_question, add_doubts});
}

bool course_needs_no_programs(const struct rerun_setup *setup, struct choice choice, struct course course)
{
	struct followed_run compared = {0};
	struct rerun rerun;

	rerun_open_with(&rerun, setup, choice, setup->seed);
	follow(&compared, &rerun.stage);
	rerun_run(&rerun, setup, TRIAL_WORK_MAX);
	rerun_close(&rerun);
	return courses_agree(course_end(&compared.recorder), course) && rerun.is_complete;
}

/* ---- distinct outcomes ---- */

static bool has_same_course(const struct race_outcome *outcome, const struct race_outcome *known)
{
	return outcome->answer_count <= 1 ? outcome->course.times == known->course.times
					  : outcome->course.events == known->course.events;
}

static bool is_distinct(const struct race_trials *trials, uint32_t index, const uint32_t *picked, uint32_t count)
{
	const struct race_outcome *outcome = &trials->outcomes[index];

	for (uint32_t i = 0; i < count; i++)
		if (has_same_course(outcome, &trials->outcomes[picked[i]]))
			return false;
	return index == 0 || !has_same_course(outcome, &trials->outcomes[0]);
}

uint32_t program_trials_pick(struct race_trials *trials, bool has_default, uint32_t picked[PROGRAM_TRIALS_MAX])
{
	uint32_t count = 0;

	for (int is_optional = 0; is_optional <= 1; is_optional++)
		for (uint32_t i = has_default; i < trials->outcome_count; i++) {
			const struct race_outcome *outcome = &trials->outcomes[i];

			if (outcome->is_optional != is_optional || !outcome->is_complete ||
			    !is_distinct(trials, i, picked, count))
				continue;
			if (count < PROGRAM_TRIALS_MAX)
				picked[count++] = i;
			else
				race_trials_leave_unrun(trials, outcome);
		}
	return count;
}

/* False: the programs have changed a course. */
static bool run_distinct(struct race_trials *trials, struct race_log *log, struct program_runner runner,
			 bool has_default)
{
	uint32_t picked[PROGRAM_TRIALS_MAX];
	const uint32_t count = program_trials_pick(trials, has_default, picked);

	for (uint32_t i = 0; i < count; i++) {
		const struct race_outcome *outcome = &trials->outcomes[picked[i]];
		struct followed_run compared = {.log = outcome->moves_window ? NULL : log};
		const bool is_complete = runner.run(runner.ctx, outcome, (struct stage_hook){&compared, follow});
		const struct course course = course_end(&compared.recorder);

		if (!is_complete)
			race_trials_leave_unrun(trials, outcome);
		else if (!courses_agree(course, outcome->course))
			return false;
	}
	return true;
}

struct race_trials *program_trials_run(const struct rerun_setup *setup, struct race_log *log,
				       struct program_runner runner, bool has_default, bool needs_programs)
{
	ALWAYS(runner.run);
	if (!needs_programs) {
		struct race_trials *trials = race_trials_run(setup, log, (struct program_runner){0});

		if (run_distinct(trials, log, runner, has_default))
			return trials;
		race_trials_free(trials);
	}
	return race_trials_run(setup, log, runner);
}
