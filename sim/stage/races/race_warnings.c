#include "sim/stage/races/race_warnings.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/callback_diff.h"
#include "sim/scenario/expect_keys.h"
#include "sim/stage/races/window_words.h"

#define ACCEPT "expect only what all outcomes share, or add the tag undecided"
#define ACCEPT_OF_LIST "expect only what all outcomes share, as with callbacks_last, or add the tag undecided"
#define ELLIPSIS "..."

struct race_warner {
	const struct rerun_setup *setup;
	const struct race_log *log;
	const struct run_result *result;
	uint32_t verdict_count; /* of the result, before these warnings */
	check_report *report;
	void *ctx;
	uint32_t untried_step;
	bool programs_use_corosync;
	struct position *warned;
	uint32_t warned_count;
};

static struct verdict undecided_at(uint32_t step, struct position at, uint64_t time_ns)
{
	return (struct verdict){.kind = VERDICT_WARNING,
				.warning = WARNING_UNDECIDED,
				.rule = UINT32_MAX,
				.step = step,
				.node = UINT32_MAX,
				.client = UINT32_MAX,
				.pair = {UINT32_MAX, UINT32_MAX},
				.time_ns = time_ns,
				.at = at};
}

/* False: that place has its warning already. */
static bool begin_warning(struct race_warner *warner, struct verdict *warning, uint32_t step, struct position at)
{
	for (uint32_t i = 0; i < warner->warned_count; i++)
		if (warner->warned[i].line == at.line && warner->warned[i].column == at.column)
			return false;
	warner->warned = doubled(warner->warned, warner->warned_count, sizeof at);
	warner->warned[warner->warned_count++] = at;
	*warning = undecided_at(step, at, step < warner->log->step_count ? warner->log->steps[step].end_ns : 0);
	return true;
}

/* A text that is too long ends after a whole line, or else a whole word. */
static void say_more(struct verdict *warning, const char *text, const uint8_t *ids)
{
	char *start = warning->came + strlen(warning->came), *end;

	if (verdict_text_append(warning->came, warning->came_ids, sizeof warning->came - strlen(ELLIPSIS), text, ids))
		return;
	end = strrchr(start, '\n');
	end = (end ? end : strrchr(warning->came, ' ')) + 1;
	memcpy(end, ELLIPSIS, sizeof ELLIPSIS);
	for (size_t i = (size_t)(end - warning->came); i < sizeof warning->came; i++)
		warning->came_ids[i / 8] &= (uint8_t)~(1u << i % 8);
}

/* If both texts do not fit, the expected one yields: the warning points to it in the file. */
static void say_failure(struct verdict *warning, const struct verdict *other)
{
	const size_t size = strlen(warning->came) + strlen(other->expected) + strlen(other->came);

	say_more(warning, ":", NULL);
	if (size + sizeof ":\nexpected: \ngot: " ELLIPSIS <= sizeof warning->came) {
		say_more(warning, "\nexpected: ", NULL);
		say_more(warning, other->expected, other->expected_ids);
	}
	say_more(warning, "\ngot: ", NULL);
	say_more(warning, other->came, other->came_ids);
}

/* ---- verdicts that another answer changes ---- */

/* The window that the last step up to this one has met; NULL: none has. */
static const struct window_note *window_by(const struct race_warner *warner, uint32_t step)
{
	for (step = step < warner->log->step_count ? step + 1 : warner->log->step_count; step-- > 0;)
		if (warner->log->steps[step].window.safe_ns)
			return &warner->log->steps[step].window;
	return NULL;
}

static const struct window_note *window_of(const struct race_warner *warner, const struct race_outcome *outcome)
{
	const struct window_note *window = window_by(warner, outcome->step);

	if (outcome->doubt ==
	    DOUBT_LINKS_COME_UP) /* it is also a race if two windows overlap, without a step in them */
		return window && window->kind == WINDOW_LINKS && window->step + 1 >= outcome->step ? window : NULL;
	return DOUBTS_OF_WINDOW >> outcome->doubt & 1 ? window : NULL;
}

static void say_race(const struct race_warner *warner, struct verdict *warning, const struct race_outcome *outcome)
{
	const struct window_note *window = window_of(warner, outcome);

	if (window)
		window_describe(warner->setup->scenario, window, outcome->doubt, warning->came, sizeof warning->came);
	else
		(void)snprintf(warning->came, sizeof warning->came, "real daemons race in line %u, where %s (%s). ",
			       warner->setup->scenario->steps[outcome->step].at.line,
			       doubt_texts[outcome->doubt].condition, doubt_texts[outcome->doubt].id);
}

static void report_with_choices(const struct race_warner *warner, struct verdict *warning,
				const struct race_outcome *outcome, const char *fix)
{
	char *choices = mark_list_text(outcome->marks);
	char advice[WINDOW_ADVICE_MAX];

	if (window_of(warner, outcome))
		fix = window_advise(warner->setup->scenario, window_of(warner, outcome), advice);
	if ((size_t)snprintf(warning->why, sizeof warning->why,
			     "%s. To see that outcome, run without a seed and with\n%s", fix,
			     choices) >= sizeof warning->why)
		(void)snprintf(warning->why, sizeof warning->why,
			       "%s. Remove the scenario's own choices to get those of that outcome", fix);
	free(choices);
	warner->report(warner->ctx, warning);
}

static const struct verdict *failed_expectation(const struct race_warner *warner)
{
	for (uint32_t i = 0; i < warner->verdict_count; i++) {
		const struct verdict *verdict = &warner->result->verdicts[i];

		if (verdict->kind == VERDICT_EXPECTATION && !verdict->warning && !verdict->hazard)
			return verdict;
	}
	return NULL;
}

static bool run_shows(const struct race_warner *warner, const struct verdict *other)
{
	for (uint32_t i = 0; i < warner->verdict_count; i++)
		if (verdicts_match(&warner->result->verdicts[i], other, BY_PLACE))
			return true;
	return false;
}

static void warn_of_failure(struct race_warner *warner, const struct race_trials *trials,
			    const struct trial_failure *failure)
{
	const struct verdict *other = &failure->verdict;
	struct verdict warning;

	if (failure->count == trials->complete_count || run_shows(warner, other) ||
	    !begin_warning(warner, &warning, other->step, other->at))
		return;
	warning.node = other->node;
	warning.client = other->client;
	warning.time_ns = other->time_ns;
	say_race(warner, &warning, &trials->outcomes[failure->outcome]);
	say_more(&warning,
		 verdict_is_violation(other) ? "Another outcome violates " : "In another outcome this fails", NULL);
	say_more(&warning, verdict_is_violation(other) ? check_rules[other->rule].id : "", NULL);
	say_failure(&warning, other);
	report_with_choices(warner, &warning, &trials->outcomes[failure->outcome],
			    verdict_is_violation(other) ? "avoid the race, or add the tag undecided"
			    : verdict_is_of_exact_list(warner->setup->scenario, other) ? ACCEPT_OF_LIST
										       : ACCEPT);
}

static void warn_of_pass(struct race_warner *warner, const struct race_trials *trials)
{
	const struct verdict *failure = failed_expectation(warner);
	struct verdict warning;

	if (!failure || !warner->result->plain || trials->passing == UINT32_MAX ||
	    !begin_warning(warner, &warning, failure->step, failure->at))
		return;
	warning.time_ns = failure->time_ns;
	say_race(warner, &warning, &trials->outcomes[trials->passing]);
	say_more(&warning, "In another outcome all expectations are met", NULL);
	report_with_choices(warner, &warning, &trials->outcomes[trials->passing], ACCEPT);
}

struct verdict race_warning_of_boot(const struct scenario *other_order, uint32_t step, const struct verdict *failure)
{
	const bool is_late = other_order->boot_order == BOOT_ORDER_LATE;
	struct verdict warning = undecided_at(failure->step, failure->at, failure->time_ns);

	warning.node = failure->node;
	(void)snprintf(
		warning.came, sizeof warning.came,
		"on real nodes, a boot program races with its node's join in line %u (boot-order). If it starts "
		"%s the join, this fails",
		other_order->steps[step].at.line, is_late ? "after" : "before");
	say_failure(&warning, failure);
	(void)snprintf(
		warning.why, sizeof warning.why,
		"%sexpect only what both orders share, or add the tag undecided. To see that outcome, run with\n"
		"choices: {boot: {all: %d}}",
		is_late ? "a client that starts late gets no callback for the join, unless it tracks with "
			  "CS_TRACK_CHANGES or asks for the state. If it does, "
			: "",
		is_late);
	return warning;
}

/* ---- expectations under a doubt ---- */

static struct step_doubts open_doubts(const struct race_warner *warner, uint32_t step)
{
	const uint64_t open = step >= warner->untried_step ? UINT64_MAX : ~DOUBTS_WITH_CHOICE;
	const struct step_doubts doubts =
		step < warner->log->step_count ? warner->log->steps[step] : (struct step_doubts){0};

	return (struct step_doubts){
		.during = doubts.during & open, .at_end = doubts.at_end & open, .end_ns = doubts.end_ns};
}

static void warn_of_doubt(struct race_warner *warner, uint64_t doubts, uint32_t step, struct position at)
{
	const uint64_t unsimulated = doubts & ~DOUBTS_WITH_CHOICE;
	const struct window_note *window = !doubts || doubts & ~DOUBTS_OF_WINDOW ? NULL : window_by(warner, step);
	const char *reason = unsimulated                 ? "votesim simulates only one outcome"
			     : warner->setup->can_repeat ? "There are too many outcomes to try them all"
			     : warner->setup->is_session
				     ? "The session is too long to try the other outcomes"
				     : "With real programs, votesim does not try the other outcomes";
	const struct doubt_text *text;
	struct verdict warning;

	if (!doubts || !begin_warning(warner, &warning, step, at))
		return;
	text = &doubt_texts[__builtin_ctzll(unsimulated ? unsimulated : doubts)];
	if (window) {
		window_describe(warner->setup->scenario, window, (enum doubt)(text - doubt_texts), warning.came,
				sizeof warning.came);
		say_more(&warning, reason, NULL);
		(void)window_advise(warner->setup->scenario, window, warning.why);
	} else {
		(void)snprintf(warning.came, sizeof warning.came,
			       "real daemons may contradict this, because %s (%s): %s. %s", text->condition, text->id,
			       text->outcome, reason);
		(void)snprintf(warning.why, sizeof warning.why,
			       "check it with --real, expect it after the race is over, or add the tag undecided");
	}
	warner->report(warner->ctx, &warning);
}

static bool is_about_state(const struct race_warner *warner, const struct expectation *expect)
{
	return expect_total(expect, RACE_AT_END | (warner->programs_use_corosync ? RACE_VIA_PROGRAM : 0)) ||
	       expect->reply.has_quorate || expect->reply.info.given;
}

/* A step's events include those of the steps that a bare `expect` looks back at; a repeat's, those of all its rounds. */
static uint64_t doubts_during(const struct race_warner *warner, uint32_t step)
{
	const struct step *steps = warner->setup->scenario->steps;
	const struct repeated *repeat = steps[step].closes;
	uint64_t doubts = open_doubts(warner, step).during;

	for (; step > 0; step--) {
		const struct round *round = steps[step - 1].round;

		while (round && round->of != repeat)
			round = round->of->outer;
		if (repeat ? !round : steps[step].verb != VERB_NONE && !steps[step].extends_period)
			break;
		doubts |= open_doubts(warner, step - 1).during;
	}
	return doubts;
}

struct step_doubts race_open_doubts(const struct scenario *scenario, const struct race_log *log,
				    uint32_t untried_step, uint32_t step)
{
	const struct race_warner warner = {&(struct rerun_setup){.scenario = scenario}, log,
					   .untried_step = untried_step};

	return (struct step_doubts){.during = doubts_during(&warner, step),
				    .at_end = open_doubts(&warner, step).at_end};
}

/* Those of the steps from `first` to `last` that can leave something behind. */
static uint64_t doubts_since(const struct race_warner *warner, uint32_t first, uint32_t last)
{
	uint64_t doubts = 0;

	for (uint32_t step = first; step <= last && step < warner->log->step_count; step++)
		doubts |= open_doubts(warner, step).during;
	return doubts & ~DOUBTS_OF_MOMENT;
}

/* The last step up to this one that runs the program; 0 if it starts with its node. */
static uint32_t step_that_runs(const struct scenario *scenario, uint32_t program, uint32_t step)
{
	for (; step > 0; step--) {
		const struct step *run = &scenario->steps[step];

		if (run->verb == VERB_RUN && program >= run->program && program <= run->program + run->more_instances)
			break;
	}
	return step;
}

/* A program that a race has ended is still gone in later steps. A client that dispatches by hand still has its callbacks. */
static uint64_t doubts_left_behind(const struct race_warner *warner, uint32_t step)
{
	const struct scenario *scenario = warner->setup->scenario;
	const struct expectation *expect = &scenario->steps[step].expect;
	uint64_t doubts = 0;

	for (uint32_t i = 0; warner->programs_use_corosync && i < expect->exit_count; i++)
		doubts |= doubts_since(warner, step_that_runs(scenario, expect->exits[i].program, step), step);
	if (scenario->steps[step].verb == VERB_DISPATCH && expect->callbacks_count) {
		uint32_t first = step;

		while (first > 0 && (scenario->steps[first - 1].verb != VERB_DISPATCH ||
				     scenario->steps[first - 1].client != scenario->steps[step].client))
			first--;
		doubts |= doubts_since(warner, first, step);
	}
	return doubts;
}

static bool is_about_events(const struct race_warner *warner, const struct expectation *expect)
{
	return expect_total(expect, RACE_DURING | (warner->programs_use_corosync ? RACE_VIA_PROGRAM : 0));
}

static void warn_in_step(struct race_warner *warner, uint32_t step)
{
	const struct step *steps = warner->setup->scenario->steps;
	const struct expectation *expect = &steps[step].expect;
	const uint64_t during = expect->at.line ? doubts_during(warner, step) : 0;

	if (step > 0 && steps[0].always_after)
		warn_of_doubt(warner, open_doubts(warner, step).during & ~DOUBTS_OF_MOMENT, step,
			      steps[0].always_after->at);
	if (!expect->at.line)
		return;
	if (open_doubts(warner, step).at_end && is_about_state(warner, expect))
		warn_of_doubt(warner, open_doubts(warner, step).at_end, step, expect->at);
	else if (during && (is_about_events(warner, expect) || expect->within_at.line))
		warn_of_doubt(warner, during, step, expect->at);
	else if (doubts_left_behind(warner, step))
		warn_of_doubt(warner, doubts_left_behind(warner, step), step, expect->at);
	else if (expect->always)
		warn_of_doubt(warner, during, step, expect->always->at);
}

/* The top-level `never` forbids a line in any step. */
static void warn_of_forbidden_lines(struct race_warner *warner)
{
	const struct scenario *scenario = warner->setup->scenario;
	uint32_t step = 0;

	if (!warner->programs_use_corosync)
		return;
	while (step < warner->log->step_count && !doubts_since(warner, step, step))
		step++;
	for (uint32_t i = 0; step < scenario->step_count && i < scenario->never_count; i++)
		warn_of_doubt(warner, doubts_since(warner, step, step), step, scenario->never[i].at);
}

/* ---- a test's own assertions ---- */

/* They are not in the scenario. If no expectation follows the race, they are all that checks it. */
static void warn_of_assertions(struct race_warner *warner, const struct race_trials *trials)
{
	const struct scenario *scenario = warner->setup->scenario;
	const struct race_outcome *outcome =
		trials && trials->differing_step != UINT32_MAX ? &trials->outcomes[trials->differing] : NULL;
	uint32_t unchecked = scenario->step_count;
	struct verdict warning;

	if (warner->warned_count || scenario->steps[0].always_after)
		return;
	while (unchecked > 0 && !is_about_state(warner, &scenario->steps[unchecked - 1].expect) &&
	       !scenario->steps[unchecked - 1].expect.always &&
	       !scenario->steps[unchecked - 1].expect.callbacks_count)
		unchecked--;
	if (outcome && outcome->step >= unchecked &&
	    begin_warning(warner, &warning, outcome->step, scenario->steps[outcome->step].at)) {
		say_race(warner, &warning, outcome);
		say_more(&warning, "In another outcome, the test would see other members or votes", NULL);
		report_with_choices(warner, &warning, outcome, ACCEPT);
	}
	for (uint32_t step = unchecked; step < scenario->step_count && !warner->warned_count; step++)
		if (step + 1 == scenario->step_count || !scenario->steps[step + 1].is_in_group) /* it polls on */
			warn_of_doubt(warner, open_doubts(warner, step).at_end & ~DOUBTS_OF_MOMENT, step,
				      scenario->steps[step].at);
}

/* ---- all ---- */

bool programs_use_corosync(const struct inputs *inputs)
{
	for (uint32_t i = 0; inputs && i < inputs->count; i++)
		if (inputs->entries[i].incoming.kind == IN_CONNECT)
			return true;
	return false;
}

void race_warnings_report(const struct rerun_setup *setup, struct race_log *log, const struct run_result *result,
			  const struct inputs *inputs, check_report *report, void *ctx)
{
	struct race_warner warner = {setup,
				     log,
				     result,
				     result->verdict_count,
				     report,
				     ctx,
				     .programs_use_corosync = programs_use_corosync(inputs)};
	struct race_trials *trials = NULL;

	if (warning_is_accepted(setup->scenario, WARNING_UNDECIDED))
		return;
	if (setup->can_repeat) {
		trials = race_trials_run(setup, log);
		warner.untried_step = trials->untried_step;
		warn_of_pass(&warner, trials);
		for (uint32_t i = 0; i < trials->failure_count; i++)
			warn_of_failure(&warner, trials, &trials->failures[i]);
	}
	for (uint32_t step = 0; step < setup->scenario->step_count; step++)
		warn_in_step(&warner, step);
	warn_of_forbidden_lines(&warner);
	if (setup->is_session)
		warn_of_assertions(&warner, trials);
	else if (trials && trials->untried_step != UINT32_MAX && !scenario_checks_something(setup->scenario, 0))
		warn_of_doubt(&warner, open_doubts(&warner, trials->untried_step).during, trials->untried_step,
			      setup->scenario->steps[trials->untried_step].at); /* the rules are all that it checks */
	if (trials)
		race_trials_free(trials);
	free(warner.warned);
}
