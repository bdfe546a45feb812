#include "sim/stage/races/other_outcomes.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/blamed_step.h"
#include "sim/judge/why_late.h"
#include "sim/scenario/stepwise.h"
#include "sim/stage/races/boot_race.h"
#include "sim/stage/races/outcome_names.h"
#include "sim/stage/races/program_trials.h"
#include "sim/stage/races/race_warnings.h"
#include "sim/stage/result_counts.h"
#include "sim/world/time_windows.h"

struct program_outcome {          /* in which the programs have run */
	struct race_outcome race; /* It owns its marks. */
	enum boot_order boot_order;
	char *name; /* owned */
	struct run_result *run;
	uint32_t kept_plus_one; /* its index in the result, which then owns the run */
};

struct outcome_check {
	const struct first_run *first;
	struct run_result *result;
	struct rerun_setup setup;
	struct race_warner warner;
	struct race_trials *trials; /* NULL: there were none */
	bool has_default;           /* The first run has taken the default outcome. */
	uint32_t run_count;
	struct program_outcome *runs;
};

/* ---- running programs ---- */

bool programs_can_run_again(const struct run_result *result)
{
	/* The program of `votesim exec` has the terminal, and the assertions of a test are not in its scenario. */
	for (uint32_t i = 0; i < result->scenario->program_count; i++)
		if (result->scenario->programs[i].trigger != PROGRAM_BY_STEP)
			return false;
	return result->programs && !(result->programs->share_files && result->programs->share_files());
}

/* A run that does not end has failed too. */
static void add_unfinished(struct run_result *run)
{
	struct verdict verdict = verdict_of_scenario(run->scenario->at, run->virtual_ns);

	(void)snprintf(verdict.expected, sizeof verdict.expected, "%s", run_end_expected(run));
	(void)snprintf(verdict.came, sizeof verdict.came, "%s", run->stuck);
	run_result_add(run, &verdict);
}

/* Takes the name, and the marks of `outcome`. False: the run has no verdict. */
static bool run_programs(struct outcome_check *check, struct program_outcome outcome, struct stage_hook hook)
{
	struct run_options options = *check->first->options;
	struct scenario scenario = *check->result->scenario;
	struct arena choices = {0};
	bool has_verdict = !(options.stop && atomic_load(options.stop));

	options.is_repetition = true;
	options.tries_choices = options.trace = options.hash_events = options.keeps_all_inputs = false;
	options.on_open = hook;
	memset(options.watchers, 0, sizeof options.watchers);
	outcome_select(&scenario, outcome.name, &choices);
	outcome.run = allocate(1, sizeof *outcome.run);
	if (has_verdict)
		run_scenario(&scenario, &options, outcome.run);
	has_verdict = has_verdict && !outcome.run->not_executed && !outcome.run->interrupted;
	if (has_verdict && outcome.run->stuck)
		add_unfinished(outcome.run);
	outcome.run->scenario = check->result->scenario;
	outcome.run->not_executed = !has_verdict;
	arena_free(choices.blocks);
	check->runs = doubled(check->runs, check->run_count, sizeof outcome);
	check->runs[check->run_count++] = outcome;
	return has_verdict;
}

static bool run_race_outcome(void *ctx, const struct race_outcome *race, struct stage_hook hook)
{
	struct outcome_check *check = ctx;
	struct program_outcome outcome = {*race, .name = outcome_name(check->result->scenario, race->marks)};
	bool has_verdict;

	outcome.race.marks = mark_list_copy(race->marks.marks, race->marks.count, NULL);
	has_verdict = run_programs(check, outcome, hook);
	check->runs[check->run_count - 1].race.doubt = race->doubt; /* The first trial learns both while it runs. */
	check->runs[check->run_count - 1].race.step = race->step;
	return has_verdict;
}

static struct mark_list boot_marks(enum boot_order order)
{
	return mark_list_copy(NULL, 0, &(struct choice_made){CHOOSE_BOOT, CHOICE_ALL, order == BOOT_ORDER_LATE});
}

/* ---- the outcomes in the result ---- */

/* Takes the members of `outcome`, and returns 1 + its index. */
static uint32_t keep_outcome(struct run_result *result, struct other_outcome outcome)
{
	result->outcomes = doubled(result->outcomes, result->outcome_count, sizeof outcome);
	result->outcomes[result->outcome_count++] = outcome;
	return result->outcome_count;
}

static void link_to_run(struct outcome_check *check, struct program_outcome *outcome, uint32_t index,
			struct verdict *verdict)
{
	if (!outcome->kept_plus_one)
		outcome->kept_plus_one = keep_outcome(
			check->result, (struct other_outcome){.name = text_copy(outcome->name), .run = outcome->run});
	verdict->outcome_plus_one = outcome->kept_plus_one;
	verdict->origin_plus_one = index + 1;
}

/* A test has no command line, and a session of the C library may return to an earlier copy of its result. */
static void link_to_trial(struct outcome_check *check, const struct race_outcome *outcome, struct verdict *verdict)
{
	if (!check->first->options->is_session && !check->first->options->inputs)
		verdict->outcome_plus_one = keep_outcome(
			check->result,
			(struct other_outcome){.name = outcome_name(check->result->scenario, outcome->marks)});
}

const struct run_result *run_of_verdict(const struct run_result *result, const struct verdict **verdict)
{
	const struct run_result *run;

	if (!(*verdict)->origin_plus_one)
		return result;
	ALWAYS((*verdict)->outcome_plus_one - 1 < result->outcome_count);
	run = result->outcomes[(*verdict)->outcome_plus_one - 1].run;
	*verdict = &run->verdicts[(*verdict)->origin_plus_one - 1];
	return run;
}

const char *outcome_of_first_failure(const struct run_result *result)
{
	const struct verdict *verdict = NULL;

	for (uint32_t i = 0; !verdict && i < result->verdict_count; i++)
		verdict = verdict_fails(&result->verdicts[i]) ? &result->verdicts[i] : NULL;
	return verdict && verdict->outcome_plus_one ? result->outcomes[verdict->outcome_plus_one - 1].name
						    : result->scenario->outcome;
}

void other_outcomes_free(struct run_result *result)
{
	for (uint32_t i = 0; i < result->outcome_count; i++) {
		struct other_outcome *outcome = &result->outcomes[i];

		if (outcome->run)
			run_result_free(outcome->run);
		free(outcome->run);
		free(outcome->name);
		free(outcome->marks.marks);
		free(outcome->description);
	}
	free(result->outcomes);
}

/* ---- verdicts ---- */

/* 1 + the index of the same verdict; 0: there is none. An accepted one does not stand for a failure. */
static uint32_t find_verdict(const struct run_result *run, const struct verdict *wanted)
{
	for (uint32_t i = 0; i < run->verdict_count; i++)
		if (verdicts_match(&run->verdicts[i], wanted, BY_PLACE) &&
		    (run->verdicts[i].kind != VERDICT_FINDING || wanted->kind == VERDICT_FINDING))
			return i + 1;
	return 0;
}

/* Then no race is the cause, but the seed of the first run has avoided it. */
static bool is_in_each_outcome(const struct outcome_check *check, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < check->run_count; i++)
		if (!check->runs[i].boot_order && !find_verdict(check->runs[i].run, verdict))
			return false;
	return !check->has_default;
}

static bool is_new(const struct outcome_check *check, const struct program_outcome *outcome,
		   const struct verdict *verdict)
{
	return (verdict_fails(verdict) || verdict->kind == VERDICT_FINDING || verdict->kind == VERDICT_WARNING) &&
	       !find_verdict(check->result, verdict) && (outcome->boot_order || !is_in_each_outcome(check, verdict));
}

static bool accepts_boot_expectations(const struct scenario *scenario)
{
	return boot_race_is_pinned(scenario) && warning_is_accepted(scenario, WARNING_UNDECIDED);
}

static char *describe(const struct outcome_check *check, const struct race_outcome *race, enum boot_order order)
{
	char sentence[RACE_SENTENCE_MAX];

	if (order)
		return boot_race_describe(check->result->scenario, check->result->boot_race, order);
	race_describe(&check->warner, race, sentence);
	return text_format("%sThis occurs in another outcome", sentence);
}

/* Puts the outcome in front of the reason that the checker has found. */
static void say_outcome(const struct outcome_check *check, const struct race_outcome *race, enum boot_order order,
			struct verdict *verdict)
{
	const struct verdict checked = *verdict;
	char *sentence = describe(check, race, order), *choices = mark_list_text(race->marks);

	*verdict->why = '\0';
	memset(verdict->why_ids, 0, sizeof verdict->why_ids);
	(void)verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, sentence, NULL);
	if (!why_is_tentative(checked.why)) {
		why_append(verdict->why, "; ");
		(void)verdict_text_append(verdict->why, verdict->why_ids, sizeof verdict->why, checked.why,
					  checked.why_ids);
	}
	if (strlen(verdict->why) + 1 + strlen(choices) < sizeof verdict->why)
		why_append(verdict->why, "\n%s", choices);
	verdict->is_of_other_outcome = true;
	free(sentence);
	free(choices);
}

static bool has_violation(const struct run_result *run)
{
	for (uint32_t i = 0; i < run->verdict_count; i++)
		if (verdict_fails(&run->verdicts[i]) && !verdict_is_of_expectation(&run->verdicts[i]) &&
		    !warning_is_about_steps(run->verdicts[i].warning))
			return true;
	return false;
}

/* An expectation that fails beside a violation follows from it. */
static void add_violations(struct outcome_check *check, struct program_outcome *outcome)
{
	const struct run_result *run = outcome->run;
	const bool fails_expectations = outcome->boot_order && !accepts_boot_expectations(run->scenario);

	for (uint32_t i = 0; i < run->verdict_count; i++) {
		struct verdict verdict = run->verdicts[i];

		if (verdict_is_of_expectation(&verdict) && has_violation(run))
			race_warner_excuse(&check->warner, verdict.at);
		if ((verdict_is_of_expectation(&verdict) && (!fails_expectations || has_violation(run))) ||
		    !is_new(check, outcome, &verdict))
			continue;
		if (verdict.cause_plus_one)
			verdict.cause_plus_one =
				find_verdict(check->result, &run->verdicts[verdict.cause_plus_one - 1]);
		say_outcome(check, &outcome->race, outcome->boot_order, &verdict);
		link_to_run(check, outcome, i, &verdict);
		run_result_add(check->result, &verdict);
	}
}

static void warn_of_expectations(struct outcome_check *check, struct program_outcome *outcome)
{
	for (uint32_t i = 0; i < outcome->run->verdict_count; i++) {
		const struct verdict *failure = &outcome->run->verdicts[i];
		struct verdict warning;

		if (!verdict_is_of_expectation(failure) || !is_new(check, outcome, failure) ||
		    !race_warning_of_failure(&check->warner, &outcome->race, failure, &warning))
			continue;
		link_to_run(check, outcome, i, &warning);
		check->first->report(check->first->ctx, &warning);
	}
}

static void add_failure_of_trial(struct outcome_check *check, const struct trial_failure *failure)
{
	const struct race_outcome *outcome = &check->trials->outcomes[failure->outcome];
	struct verdict verdict = failure->verdict;

	if (failure->count == check->trials->complete_count)
		return;
	if (verdict_is_violation(&verdict)) {
		struct verdict decided;

		verdict.kind = verdict.reported_kind;
		decided = verdict;
		(void)verdict_decide(&check->first->policy, &decided);
		if (find_verdict(check->result, &decided))
			return;
		say_outcome(check, outcome, BOOT_ORDER_CHOSEN, &verdict);
	} else if (find_verdict(check->result, &verdict) ||
		   !race_warning_of_failure(&check->warner, outcome, &failure->verdict, &verdict)) {
		return;
	}
	link_to_trial(check, outcome, &verdict);
	check->first->report(check->first->ctx, &verdict);
}

/* An outcome without the failure. NULL: there is none. */
static const struct race_outcome *find_passing(const struct outcome_check *check, const struct verdict *failure)
{
	const struct race_trials *trials = check->trials;

	for (uint32_t i = 0; i < check->run_count; i++)
		if (!check->runs[i].run->failures && !check->runs[i].run->not_executed)
			return &check->runs[i].race;
	if (check->run_count || failure->programs[0] || !trials || trials->passing == UINT32_MAX ||
	    (check->first->inputs && !trials->failure_count))
		return NULL;
	return &trials->outcomes[trials->passing];
}

static void warn_of_pass(struct outcome_check *check)
{
	const struct run_result *result = check->result;
	const struct race_outcome *passing;
	uint32_t i = 0;

	while (i < result->verdict_count && !verdict_is_of_expectation(&result->verdicts[i]))
		i++;
	if (i == result->verdict_count || !result->plain || (check->first->inputs && has_violation(result)))
		return;
	passing = find_passing(check, &result->verdicts[i]);
	if (passing)
		race_warn_of_pass(&check->warner, passing, result->verdicts[i]);
}

static void add_verdicts(struct outcome_check *check)
{
	if (check->trials)
		warn_of_pass(check);
	for (uint32_t i = 0; i < check->run_count; i++)
		add_violations(check, &check->runs[i]);
	for (uint32_t i = 0; i < check->run_count; i++)
		if (!check->runs[i].boot_order || accepts_boot_expectations(check->result->scenario))
			warn_of_expectations(check, &check->runs[i]);
	for (uint32_t i = 0; check->trials && i < check->trials->failure_count; i++)
		add_failure_of_trial(check, &check->trials->failures[i]);
}

/* ---- which outcomes run ---- */

static bool can_run_programs(const struct outcome_check *check)
{
	return !check->first->options->inputs && !check->first->has_ended_early &&
	       programs_can_run_again(check->result);
}

static void ask_test_to_repeat(struct outcome_check *check, const struct race_outcome *race, enum boot_order order)
{
	const struct scenario *scenario = check->result->scenario;

	(void)keep_outcome(check->result,
			   (struct other_outcome){.marks = mark_list_copy(race->marks.marks, race->marks.count, NULL),
						  .description = describe(check, race, order),
						  .is_of_boot = order != BOOT_ORDER_CHOSEN,
						  .accepts_expectations =
							  order ? accepts_boot_expectations(scenario)
								: warning_is_accepted(scenario, WARNING_UNDECIDED)});
}

/* A violation that `findings` lists need not occur in both orders, nor what the steps expect of it. */
static void check_boot(struct outcome_check *check)
{
	const struct run_result *result = check->result;
	struct program_outcome outcome = {
		.boot_order = boot_race_other_order(result->scenario, result->boot_race, check->first->inputs)};

	if (!outcome.boot_order || result->failures || result->scenario->finding_count)
		return;
	outcome.race.marks = boot_marks(outcome.boot_order);
	if (can_run_programs(check) && !scenario_is_stepwise(result->scenario)) {
		outcome.name = text_copy(outcome_name_of_boot(outcome.boot_order));
		(void)run_programs(check, outcome, (struct stage_hook){0});
		return;
	}
	if (check->first->options->is_test_repeated)
		ask_test_to_repeat(check, &outcome.race, outcome.boot_order);
	free(outcome.race.marks.marks);
}

/*
 * A step that waits for a join has no race in the cluster. But its duration varies by seconds, and so decides whether a timer of
 * a program expires in it. That matters to a step which excludes a line. A seed draws these durations itself.
 */
static void check_late_links(struct outcome_check *check)
{
	const uint32_t step_plus_one = check->first->course.excluding_join_plus_one;
	struct race_outcome race = {.step = step_plus_one - 1, .delays_links = true};
	struct mark_list usual;

	if (!step_plus_one || !check->has_default || check->result->failures || !check->warner.programs_use_corosync)
		return;
	usual = outcome_default_marks(check->result->scenario);
	race.marks = mark_list_copy(usual.marks, usual.count,
				    &(struct choice_made){CHOOSE_PING, CHOICE_ALL, WINDOW_LATEST});
	if (can_run_programs(check))
		(void)run_race_outcome(check, &race, (struct stage_hook){0});
	else if (check->first->options->is_test_repeated)
		ask_test_to_repeat(check, &race, BOOT_ORDER_CHOSEN);
	free(race.marks.marks);
	free(usual.marks);
}

/* Only the test can repeat itself. A recording is one outcome, so it needs no other. */
static void leave_outcomes_to_caller(struct outcome_check *check)
{
	const struct run_options *options = check->first->options;
	uint32_t picked[PROGRAM_TRIALS_MAX];
	const uint32_t count = program_trials_pick(check->trials, check->has_default, picked);

	for (uint32_t i = 0; i < count; i++)
		if (options->is_test_repeated)
			ask_test_to_repeat(check, &check->trials->outcomes[picked[i]], BOOT_ORDER_CHOSEN);
		else
			race_trials_leave_unrun(check->trials, &check->trials->outcomes[picked[i]]);
}

static void check_races_of_programs(struct outcome_check *check)
{
	const struct first_run *first = check->first;
	const bool needs_programs = !course_needs_no_programs(&check->setup, first->choice, first->course);

	if (can_run_programs(check) && (needs_programs || check->warner.programs_use_corosync)) {
		check->trials = program_trials_run(&check->setup, first->races,
						   (struct program_runner){check, run_race_outcome},
						   check->has_default, needs_programs);
		return;
	}
	if (!needs_programs)
		check->trials = race_trials_run(&check->setup, first->races, (struct program_runner){0});
	if (check->trials && check->warner.programs_use_corosync)
		leave_outcomes_to_caller(check);
	check->warner.is_recording = first->options->inputs && !first->options->is_session;
	check->warner.cannot_repeat = !check->trials || !first->options->is_test_repeated;
}

static bool takes_default_outcome(const struct scenario *scenario, struct choice choice)
{
	for (uint32_t i = 0; scenario->has_choices && i < scenario->choice_count; i++)
		if (choice_is_of_race(scenario->choices[i].kind))
			return false;
	return scenario->has_choices || choice.choose == choice_plain.choose;
}

void other_outcomes_check(const struct first_run *first, struct run_result *result)
{
	const struct run_options *options = first->options;
	struct outcome_check check = {first, result,
				      .setup = {result->scenario, options->core, options->stop, result->seed,
						options->is_session, first->policy},
				      .has_default = takes_default_outcome(result->scenario, first->choice)};

	NEVER(result->stuck || result->scenario->outcome || result->scenario->daemons);
	check.warner = (struct race_warner){&check.setup,
					    first->races,
					    first->report,
					    first->ctx,
					    .programs_use_corosync = programs_use_corosync(first->inputs),
					    .is_test_repeated = options->is_test_repeated};
	if (first->inputs)
		check_boot(&check);
	if (first->races->step_count && first->inputs)
		check_races_of_programs(&check);
	else if (first->races->step_count && !first->has_gaps)
		check.trials = race_trials_run(&check.setup, first->races, (struct program_runner){0});
	check_late_links(&check);
	check.warner.trials = check.trials;
	add_verdicts(&check);
	if (first->races->step_count)
		race_warn_of_open_doubts(&check.warner);
	result->accepted_undecided = race_warner_end(&check.warner);
	for (struct program_outcome *outcome = check.runs; outcome < check.runs + check.run_count; outcome++) {
		if (!outcome->kept_plus_one) {
			run_result_free(outcome->run);
			free(outcome->run);
		}
		free(outcome->name);
		free(outcome->race.marks.marks);
	}
	free(check.runs);
	if (check.trials)
		race_trials_free(check.trials);
}
