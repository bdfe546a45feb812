#include "sim/stage/races/race_trials.h"

#include "sim/base/ensure.h"
#include "sim/stage/races/outcome_names.h"
#include "sim/world/rng.h"

#define OPTIONAL_PROGRAM_TRIALS_MAX 16U /* among all that move a window */

struct step_end { /* as some trial has reached it */
	uint64_t digest;
	uint32_t next; /* 1 + the index of another end of the same step; 0: none */
};

struct trial_search {
	const struct rerun_setup *setup;
	struct race_trials *trials;
	struct race_log *log;
	struct program_runner runner;
	uint32_t departures[TRIALS_MAX]; /* how many questions each outcome has settled */
	uint32_t queued[2];              /* by moves_window */
	uint64_t *usual;                 /* by step: world_outcome() in the first trial */
	uint32_t *first_end;             /* by step: 1 + an index into ends */
	struct step_end *ends;
	uint32_t end_count;
	/* the trial under way */
	const struct world *world;
	struct course_recorder course;
	uint32_t index, asked;
	bool has_converged;
};

void race_log_add(struct race_log *log, uint32_t step, struct step_doubts doubts)
{
	while (log->step_count <= step) {
		log->steps = doubled(log->steps, log->step_count, sizeof doubts);
		log->steps[log->step_count++] = (struct step_doubts){0};
	}
	if (!log->steps[step].during)
		log->steps[step].end_ns = doubts.end_ns;
	log->steps[step].during |= doubts.during;
	log->steps[step].at_end |= doubts.at_end;
	if (doubts.window.is_deadline > log->steps[step].window.is_deadline ||
	    (doubts.window.is_deadline == log->steps[step].window.is_deadline &&
	     doubts.window.safe_ns > log->steps[step].window.safe_ns))
		log->steps[step].window = doubts.window;
}

void race_trials_leave_unrun(struct race_trials *trials, const struct race_outcome *outcome)
{
	if (!outcome->is_optional && outcome->step < trials->unrun_step)
		trials->unrun_step = outcome->step;
}

static void leave_untried(struct race_trials *trials, const struct race_outcome *outcome)
{
	race_trials_leave_unrun(trials, outcome);
	if (!outcome->is_optional && outcome->step < trials->untried_step)
		trials->untried_step = outcome->step;
}

static uint32_t queue_limit(const struct trial_search *search, const struct race_outcome *outcome)
{
	if (search->runner.run)
		return outcome->is_optional ? OPTIONAL_PROGRAM_TRIALS_MAX : PROGRAM_TRIALS_MAX;
	return outcome->moves_window ? WINDOW_TRIALS_MAX : RACE_TRIALS_MAX - 1;
}

/* False: there is no space for it. */
static bool queue_answer(struct trial_search *search, struct race_outcome other, struct choice_made mark)
{
	struct race_trials *trials = search->trials;
	const struct mark_list own = trials->outcomes[search->index].marks;

	if (search->queued[other.moves_window] >= queue_limit(search, &other)) {
		leave_untried(trials, &other);
		return false;
	}
	search->queued[other.moves_window]++;
	other.marks = mark_list_copy(own.marks, own.count, &mark);
	search->departures[trials->outcome_count] = search->asked;
	trials->outcomes[trials->outcome_count++] = other;
	return true;
}

static void queue_other_answers(void *ctx, const struct race_question *question)
{
	struct trial_search *search = ctx;
	struct race_trials *trials = search->trials;
	struct race_outcome *own = &trials->outcomes[search->index];
	const uint32_t step = world_step(search->world);
	/* choice_from_marks() counts the questions of a kind in its stream */
	const uint32_t number = (uint32_t)(question->stream - rng_choices(search->setup->seed, question->kind));
	const bool moves_window = own->moves_window || DOUBTS_OF_WINDOW >> question->doubt & 1;
	struct race_outcome other = {.doubt = question->doubt,
				     .step = step,
				     .answer_count = own->answer_count + 1,
				     .moves_window = moves_window,
				     .is_optional = moves_window && search->index};

	course_add_question(&search->course, question);
	if (question->further_answer) {
		if (search->asked > search->departures[search->index] && !search->has_converged)
			(void)queue_answer(search, other,
					   (struct choice_made){question->kind, number, question->further_answer});
		return;
	}
	if (search->asked++ < search->departures[search->index] || search->has_converged)
		return;
	if (search->index == 0 && search->asked == 1)
		*own = (struct race_outcome){.marks = own->marks, .doubt = question->doubt, .step = step};
	for (uint32_t answer = 0; answer < question->answer_count; answer++)
		if (answer != question->answer &&
		    !queue_answer(search, other, (struct choice_made){question->kind, number, answer}))
			return;
}

/* True: an earlier trial has ended the step in this state. */
static bool revisits(struct trial_search *search, uint32_t step, uint64_t digest)
{
	for (uint32_t at = search->first_end[step]; at; at = search->ends[at - 1].next)
		if (search->ends[at - 1].digest == digest)
			return true;
	search->ends = doubled(search->ends, search->end_count, sizeof *search->ends);
	search->ends[search->end_count++] = (struct step_end){digest, search->first_end[step]};
	search->first_end[step] = search->end_count;
	return false;
}

/* A test that looks at a changing cluster mostly polls until it succeeds. The time of an event then changes only how often. */
static bool is_poll(const struct trial_search *search, uint32_t step)
{
	const struct scenario *scenario = search->setup->scenario;

	return search->trials->outcomes[search->index].moves_window && step + 1 < scenario->step_count &&
	       !scenario->steps[step + 1].settle;
}

static void compare_step_end(void *ctx, uint32_t step, struct step_doubts doubts)
{
	struct trial_search *search = ctx;
	struct race_trials *trials = search->trials;
	const struct world *world = search->world;
	uint64_t digest;

	ALWAYS(step < search->setup->scenario->step_count);
	if (trials->outcomes[search->index].moves_window) { /* the margin of this doubt is that window already */
		doubts.during &= ~DOUBT_BIT(DOUBT_OUTAGE_AT_LIMIT);
		doubts.at_end &= ~DOUBT_BIT(DOUBT_OUTAGE_AT_LIMIT);
	}
	if (doubts.during)
		race_log_add(search->log, step, doubts);
	if (search->index == 0) {
		search->usual[step] = world_outcome(world);
	} else if (search->setup->is_session && !is_poll(search, step) && step + 1 > trials->differing_step + 1 &&
		   world_outcome(world) != search->usual[step]) {
		trials->differing_step = step;
		trials->differing = search->index;
	}
	if (search->has_converged || search->asked < search->departures[search->index])
		return;
	digest = world_outcome_and_answers(world);
	search->has_converged = digest && revisits(search, step, digest);
}

static void count_failure(struct race_trials *trials, uint32_t outcome, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < trials->failure_count; i++) {
		struct trial_failure *known = &trials->failures[i];

		if (!verdicts_match(&known->verdict, verdict, BY_PLACE))
			continue;
		known->count += known->last != outcome;
		known->last = outcome;
		return;
	}
	trials->failures = doubled(trials->failures, trials->failure_count, sizeof *trials->failures);
	trials->failures[trials->failure_count++] = (struct trial_failure){*verdict, outcome, 1, outcome};
}

static void keep_failures(struct trial_search *search, const struct rerun *trial)
{
	struct race_trials *trials = search->trials;
	bool passes = true;

	for (uint32_t i = 0; i < trial->failure_count; i++) {
		count_failure(trials, search->index, &trial->failures[i]);
		passes = passes && verdict_is_violation(&trial->failures[i]);
	}
	if (passes && trials->passing == UINT32_MAX)
		trials->passing = search->index;
}

static void watch_trial(void *ctx, struct stage *stage)
{
	struct trial_search *search = ctx;

	search->world = stage->world;
	course_follow(&search->course, stage);
	world_watch_races(stage->world, (struct race_watcher){search, queue_other_answers, compare_step_end});
}

/* Returns its work. */
static uint64_t run_trial(struct trial_search *search, uint64_t work_max)
{
	const struct rerun_setup *setup = search->setup;
	struct race_outcome *outcome = &search->trials->outcomes[search->index];
	struct rerun trial = {0};

	search->asked = 0;
	search->has_converged = false;
	if (search->runner.run) {
		trial.is_complete =
			search->runner.run(search->runner.ctx, outcome, (struct stage_hook){search, watch_trial});
	} else {
		rerun_open(&trial, setup, outcome->marks, setup->seed);
		watch_trial(search, &trial.stage);
		rerun_run(&trial, setup, work_max);
		if (trial.is_complete)
			keep_failures(search, &trial);
		rerun_close(&trial);
	}
	outcome->course = course_end(&search->course);
	outcome->is_complete = trial.is_complete;
	search->trials->complete_count += trial.is_complete;
	if (!trial.is_complete)
		leave_untried(search->trials, outcome);
	return trial.work;
}

struct race_trials *race_trials_run(const struct rerun_setup *setup, struct race_log *log,
				    struct program_runner runner)
{
	struct race_trials *trials = allocate(1, sizeof *trials);
	struct rerun_setup strict = *setup;
	struct scenario without_findings = *setup->scenario;
	struct trial_search search = {&strict,
				      trials,
				      log,
				      runner,
				      .usual = allocate(setup->scenario->step_count, sizeof(uint64_t)),
				      .first_end = allocate(setup->scenario->step_count, sizeof(uint32_t))};
	uint64_t work[2] = {0}; /* by moves_window */

	/* Hazards and findings count, because the run decides about them later. */
	without_findings.finding_count = 0;
	strict.policy.scenario = &without_findings;
	strict.policy.strictness = STRICTNESS_DEFAULT;
	trials->passing = trials->untried_step = trials->unrun_step = trials->differing_step = UINT32_MAX;
	trials->outcomes[trials->outcome_count++].marks = outcome_default_marks(setup->scenario);
	for (; search.index < trials->outcome_count; search.index++) {
		uint64_t *done = &work[trials->outcomes[search.index].moves_window];

		if (*done < TRIAL_WORK_MAX && !(setup->stop && atomic_load(setup->stop)))
			*done += run_trial(&search, TRIAL_WORK_MAX - *done);
		else
			leave_untried(trials, &trials->outcomes[search.index]);
	}
	trials->has_programs = runner.run != NULL;
	trials->work = work[0] + work[1];
	free(search.usual);
	free(search.first_end);
	free(search.ends);
	return trials;
}

void race_trials_free(struct race_trials *trials)
{
	for (uint32_t i = 0; i < trials->outcome_count; i++)
		free(trials->outcomes[i].marks.marks);
	free(trials->failures);
	free(trials);
}
