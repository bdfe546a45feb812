#include "sim/stage/races/race_warnings.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/callback_diff.h"
#include "sim/scenario/expect_keys.h"
#include "sim/stage/races/decided_times.h"
#include "sim/stage/races/window_words.h"

#define SHARE "expect only what all outcomes share"
#define ELLIPSIS "..."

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

static bool has_warning(const struct race_warner *warner, struct position at)
{
	for (uint32_t i = 0; i < warner->warned_count; i++)
		if (warner->warned[i].line == at.line && warner->warned[i].column == at.column)
			return true;
	return false;
}

void race_warner_excuse(struct race_warner *warner, struct position at)
{
	warner->warned = doubled(warner->warned, warner->warned_count, sizeof at);
	warner->warned[warner->warned_count++] = at;
}

/* False: that place has its warning already, or the tag accepts it. */
static bool begin_warning(struct race_warner *warner, struct verdict *warning, uint32_t step, struct position at)
{
	const bool is_accepted = warning_is_accepted(warner->setup->scenario, WARNING_UNDECIDED);

	if (has_warning(warner, at))
		return false;
	race_warner_excuse(warner, at);
	warner->accepted_count += is_accepted;
	*warning = undecided_at(step, at, step < warner->log->step_count ? warner->log->steps[step].end_ns : 0);
	return !is_accepted;
}

uint32_t race_warner_end(struct race_warner *warner)
{
	free(warner->warned);
	return warner->accepted_count;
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

void race_describe(const struct race_warner *warner, const struct race_outcome *outcome,
		   char sentence[RACE_SENTENCE_MAX])
{
	const struct window_note *window = window_of(warner, outcome);

	if (outcome->delays_links)
		(void)snprintf(sentence, RACE_SENTENCE_MAX,
			       "the join in line %u can take one period of knet's pings longer on real daemons. ",
			       warner->setup->scenario->steps[outcome->step].at.line);
	else if (window)
		window_describe(warner->setup->scenario, window, outcome->doubt, sentence, RACE_SENTENCE_MAX);
	else
		(void)snprintf(sentence, RACE_SENTENCE_MAX, "real daemons race in line %u, where %s (%s). ",
			       warner->setup->scenario->steps[outcome->step].at.line,
			       doubt_texts[outcome->doubt].condition, doubt_texts[outcome->doubt].id);
}

/* Only a run with the programs can check it. */
static bool is_about_programs(const struct expectation *expect)
{
	return expect && (expect_total(expect, ABOUT_PROGRAM | ABOUT_RESOURCE) || expect->fenced.at.line ||
			  is_about_programs(expect->always));
}

static bool needs_programs(const struct race_warner *warner, const struct verdict *failure)
{
	const struct scenario *scenario = warner->setup->scenario;

	return failure->programs[0] ||
	       (failure->step < scenario->step_count && is_about_programs(&scenario->steps[failure->step].expect));
}

/* A time that removes the warning comes first. */
static void advise(struct race_warner *warner, struct verdict *warning, const struct window_note *window,
		   struct undecided_claim claim, const char *otherwise)
{
	char advice[WINDOW_ADVICE_MAX];
	char *times = (window && window->is_deadline) || !warner->trials || warner->trials->has_programs
			      ? NULL
			      : decided_times_text(warner->setup, claim, &warner->advice_work);

	if (times)
		(void)snprintf(warning->why, sizeof warning->why, "%s. Or %s", times, otherwise);
	else if (window)
		(void)snprintf(warning->why, sizeof warning->why, "%s, or %s",
			       window_advise(warner->setup->scenario, window, advice), otherwise);
	else
		(void)snprintf(warning->why, sizeof warning->why, "%s", otherwise);
	free(times);
}

static void advise_on_outcome(struct race_warner *warner, struct verdict *warning, const struct race_outcome *outcome,
			      bool needs_one_course, const char *otherwise)
{
	const struct undecided_claim claim = {outcome->step, warning->step, needs_one_course};
	char *choices = mark_list_text(outcome->marks);
	size_t used;

	if (outcome->delays_links) /* No duration in the scenario decides it. */
		(void)snprintf(warning->why, sizeof warning->why, "%s", otherwise);
	else
		advise(warner, warning, window_of(warner, outcome), claim, otherwise);
	used = strlen(warning->why);
	if ((size_t)snprintf(warning->why + used, sizeof warning->why - used,
			     ". To see that outcome, run without a seed and with\n%s",
			     choices) >= sizeof warning->why - used)
		(void)snprintf(warning->why + used, sizeof warning->why - used,
			       ". Remove the scenario's own choices to get those of that outcome");
	free(choices);
}

bool race_warning_of_failure(struct race_warner *warner, const struct race_outcome *outcome,
			     const struct verdict *failure, struct verdict *warning)
{
	if (!begin_warning(warner, warning, failure->step, failure->at))
		return false;
	warning->node = failure->node;
	warning->client = failure->client;
	warning->time_ns = failure->time_ns;
	warning->violated_ns = failure->violated_ns;
	memcpy(warning->programs, failure->programs, sizeof warning->programs);
	warning->is_of_other_outcome = true;
	race_describe(warner, outcome, warning->came);
	say_more(warning, "In another outcome this fails", NULL);
	say_failure(warning, failure);
	advise_on_outcome(warner, warning, outcome, needs_programs(warner, failure),
			  verdict_is_of_exact_list(warner->setup->scenario, failure) ? SHARE
				  ", as with callbacks_last"
										     : SHARE);
	return true;
}

void race_warn_of_pass(struct race_warner *warner, const struct race_outcome *outcome, struct verdict failure)
{
	struct verdict warning;

	if (warning_is_accepted(warner->setup->scenario, WARNING_UNDECIDED) ||
	    !begin_warning(warner, &warning, failure.step, failure.at))
		return;
	warning.time_ns = failure.time_ns;
	race_describe(warner, outcome, warning.came);
	say_more(&warning, "In another outcome all expectations are met", NULL);
	advise_on_outcome(warner, &warning, outcome, needs_programs(warner, &failure), SHARE);
	warner->report(warner->ctx, &warning);
}

/* ---- claims under a doubt ---- */

struct doubt_view { /* What is open depends on whether a claim needs the programs. */
	const struct scenario *scenario;
	const struct race_log *log;
	uint32_t untried_step;
	bool sees_programs; /* They use corosync, and the claim is about them. */
};

static struct doubt_view view_of(const struct race_warner *warner, bool is_of_programs)
{
	const struct race_trials *trials = warner->trials;
	struct doubt_view view = {warner->setup->scenario, warner->log, trials ? trials->untried_step : 0,
				  is_of_programs && warner->programs_use_corosync};

	if (warner->is_recording)
		view.untried_step = trials && !is_of_programs ? trials->untried_step : UINT32_MAX;
	else if (trials && view.sees_programs)
		view.untried_step = trials->unrun_step;
	return view;
}

static struct step_doubts open_doubts(const struct doubt_view *view, uint32_t step)
{
	const uint64_t open = step >= view->untried_step ? UINT64_MAX : ~DOUBTS_WITH_CHOICE;
	const struct step_doubts doubts =
		step < view->log->step_count ? view->log->steps[step] : (struct step_doubts){0};

	return (struct step_doubts){
		.during = doubts.during & open, .at_end = doubts.at_end & open, .end_ns = doubts.end_ns};
}

static const char *why_not_run(const struct race_warner *warner)
{
	if (warner->cannot_repeat)
		return warner->setup->is_session
			       ? "This test cannot be repeated in the other outcomes"
			       : "The programs cannot run again in the other outcomes, because of --share or exec";
	return warner->trials ? "There are too many outcomes to try them all"
			      : "The session is too long to try the other outcomes";
}

/* The last step up to this one that has begun such a doubt. */
static uint32_t step_of_doubt(const struct race_log *log, uint64_t doubt, uint32_t step)
{
	step = step < log->step_count ? step : log->step_count - 1;
	while (step > 0 && (!(log->steps[step].during & doubt) || log->steps[step - 1].at_end & doubt))
		step--;
	return step;
}

/* property: its key; NULL for an expectation. */
static void warn_of_doubt(struct race_warner *warner, uint64_t doubts, uint32_t step, struct position at,
			  const char *property)
{
	const uint64_t unsimulated = doubts & ~DOUBTS_WITH_CHOICE;
	const struct window_note *window = !doubts || doubts & ~DOUBTS_OF_WINDOW ? NULL : window_by(warner, step);
	const char *reason = unsimulated ? "votesim simulates only one outcome" : why_not_run(warner);
	struct undecided_claim claim = {.step = step};
	struct verdict warning;
	enum doubt doubt;

	if (!doubts || !begin_warning(warner, &warning, step, at))
		return;
	doubt = (enum doubt)__builtin_ctzll(unsimulated ? unsimulated : doubts);
	claim.race_step = step_of_doubt(warner->log, DOUBT_BIT(doubt), step);
	claim.needs_one_course = !unsimulated && warner->cannot_repeat;
	warning.is_unsimulated = unsimulated != 0;
	if (window) {
		window_describe(warner->setup->scenario, window, doubt, warning.came, sizeof warning.came);
		say_more(&warning, reason, NULL);
	} else {
		(void)snprintf(warning.came, sizeof warning.came,
			       "real daemons may contradict %s, because %s (%s): %s. %s",
			       property ? property : "this", doubt_texts[doubt].condition, doubt_texts[doubt].id,
			       doubt_texts[doubt].outcome, reason);
	}
	advise(warner, &warning, window, claim,
	       property ? "avoid the race. If you need it, add the tag undecided"
			: "expect only the state after the race. If you need more, add the tag undecided");
	warner->report(warner->ctx, &warning);
}

static bool is_about_state(const struct doubt_view *view, const struct expectation *expect)
{
	return expect_total(expect, RACE_AT_END | (view->sees_programs ? RACE_VIA_PROGRAM : 0)) ||
	       expect->reply.has_quorate || expect->reply.info.given;
}

/* A program may print its reaction to a step in any `wait` that follows. */
static bool looks_back(const struct doubt_view *view, const struct step *step)
{
	return step->verb == VERB_NONE || step->extends_period || (view->sees_programs && step->verb == VERB_WAIT);
}

/* A step's events include those of the steps that a bare `expect` looks back at; a repeat's, those of all its rounds. */
static uint64_t doubts_during(const struct doubt_view *view, uint32_t step)
{
	const struct step *steps = view->scenario->steps;
	const struct repeated *repeat = steps[step].closes;
	uint64_t doubts = open_doubts(view, step).during;

	for (; step > 0; step--) {
		const struct round *round = steps[step - 1].round;

		while (round && round->of != repeat)
			round = round->of->outer;
		if (repeat ? !round : !looks_back(view, &steps[step]))
			break;
		doubts |= open_doubts(view, step - 1).during;
	}
	return doubts;
}

struct step_doubts race_open_doubts(const struct scenario *scenario, const struct race_log *log,
				    uint32_t untried_step, uint32_t step, bool sees_programs)
{
	const struct doubt_view view = {scenario, log, untried_step, sees_programs};

	return (struct step_doubts){.during = doubts_during(&view, step), .at_end = open_doubts(&view, step).at_end};
}

/* Those of the steps from `first` to `last` that can leave something behind. */
static uint64_t doubts_since(const struct doubt_view *view, uint32_t first, uint32_t last)
{
	uint64_t doubts = 0;

	for (uint32_t step = first; step <= last && step < view->log->step_count; step++)
		doubts |= open_doubts(view, step).during;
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
static uint64_t doubts_left_behind(const struct doubt_view *view, uint32_t step)
{
	const struct scenario *scenario = view->scenario;
	const struct expectation *expect = &scenario->steps[step].expect;
	uint64_t doubts = 0;

	for (uint32_t i = 0; view->sees_programs && i < expect->exit_count; i++)
		doubts |= doubts_since(view, step_that_runs(scenario, expect->exits[i].program, step), step);
	if (scenario->steps[step].verb == VERB_DISPATCH && expect->callbacks_count) {
		uint32_t first = step;

		while (first > 0 && (scenario->steps[first - 1].verb != VERB_DISPATCH ||
				     scenario->steps[first - 1].client != scenario->steps[step].client))
			first--;
		doubts |= doubts_since(view, first, step);
	}
	return doubts;
}

static bool is_about_events(const struct doubt_view *view, const struct expectation *expect)
{
	return expect_total(expect, RACE_DURING | (view->sees_programs ? RACE_VIA_PROGRAM : 0));
}

static void warn_in_step(struct race_warner *warner, uint32_t step)
{
	const struct step *steps = warner->setup->scenario->steps;
	const struct expectation *expect = &steps[step].expect;
	const struct doubt_view view = view_of(warner, is_about_programs(expect)),
				run_view = view_of(warner, is_about_programs(steps[0].always_after));
	const uint64_t during = expect->at.line ? doubts_during(&view, step) : 0;

	if (step > 0 && steps[0].always_after)
		warn_of_doubt(warner, doubts_since(&run_view, step, step), step, steps[0].always_after->at, NULL);
	if (!expect->at.line)
		return;
	if (open_doubts(&view, step).at_end && is_about_state(&view, expect))
		warn_of_doubt(warner, open_doubts(&view, step).at_end, step, expect->at, NULL);
	else if (during && (is_about_events(&view, expect) || expect->within_at.line))
		warn_of_doubt(warner, during, step, expect->at, NULL);
	else if (doubts_left_behind(&view, step))
		warn_of_doubt(warner, doubts_left_behind(&view, step), step, expect->at, NULL);
	else if (expect->always)
		warn_of_doubt(warner, during, step, expect->always->at, NULL);
}

/* The key of a property that each run must have, and its place. NULL: there is none. */
static const char *first_property(const struct scenario *scenario, struct position *at)
{
	const struct {
		const char *key;
		const struct position *at;
	} properties[] = {
		{"needs_quorum", scenario->quorum_need_count ? &scenario->quorum_needs->role.at : NULL},
		{"exclusive", scenario->role_count ? &scenario->roles->at : NULL},
		{"agree", scenario->agreement_count ? &scenario->agreements->at : NULL},
		{"requests", scenario->requests ? &scenario->requests->at : NULL},
		{"progress", scenario->progress ? &scenario->progress->at : NULL},
		{"never", scenario->never_count ? &scenario->never->at : NULL},
	};

	for (size_t i = 0; i < countof(properties); i++)
		if (properties[i].at) {
			*at = *properties[i].at;
			return properties[i].key;
		}
	NEVER(scenario_property_count(scenario, SCOPE_EACH_RUN));
	return NULL;
}

/* They hold in every step, so one warning stands for all. */
static void warn_of_properties(struct race_warner *warner)
{
	const struct doubt_view view = view_of(warner, true);
	struct position at;
	const char *key = first_property(view.scenario, &at);
	uint32_t step = 0;

	if (!key || !view.sees_programs || scenario_has_effect(view.scenario, TAG_EFFECT_DECIDED_PROPERTIES))
		return;
	while (step < view.log->step_count && !doubts_since(&view, step, step))
		step++;
	warn_of_doubt(warner, doubts_since(&view, step, step), step, at, key);
}

/* ---- a test's own assertions ---- */

/* They are not in the scenario. If no expectation follows the race, they are all that checks it. */
static void warn_of_assertions(struct race_warner *warner)
{
	const struct doubt_view view = view_of(warner, true);
	const struct scenario *scenario = view.scenario;
	const struct race_trials *trials = warner->trials;
	const bool is_repeated = warner->is_test_repeated && warner->programs_use_corosync;
	const struct race_outcome *outcome = trials && trials->differing_step != UINT32_MAX && !is_repeated
						     ? &trials->outcomes[trials->differing]
						     : NULL;
	uint32_t unchecked = scenario->step_count;
	struct verdict warning;

	if (warner->warned_count || scenario->steps[0].always_after)
		return;
	while (unchecked > 0 && !is_about_state(&view, &scenario->steps[unchecked - 1].expect) &&
	       !scenario->steps[unchecked - 1].expect.always &&
	       !scenario->steps[unchecked - 1].expect.callbacks_count)
		unchecked--;
	if (outcome && outcome->step >= unchecked &&
	    begin_warning(warner, &warning, outcome->step, scenario->steps[outcome->step].at)) {
		race_describe(warner, outcome, warning.came);
		say_more(&warning, "In another outcome, the test would see other members or votes", NULL);
		advise_on_outcome(warner, &warning, outcome, true, SHARE);
		warner->report(warner->ctx, &warning);
	}
	for (uint32_t step = unchecked; step < scenario->step_count && !warner->warned_count; step++)
		if (step + 1 == scenario->step_count || !scenario->steps[step + 1].is_in_group) /* it polls on */
			warn_of_doubt(warner, open_doubts(&view, step).at_end & ~DOUBTS_OF_MOMENT, step,
				      scenario->steps[step].at, NULL);
}

/* ---- all ---- */

bool programs_use_corosync(const struct inputs *inputs)
{
	for (uint32_t i = 0; inputs && i < inputs->count; i++)
		if (inputs->entries[i].incoming.kind == IN_CONNECT)
			return true;
	return false;
}

void race_warn_of_open_doubts(struct race_warner *warner)
{
	const struct doubt_view view = view_of(warner, false);

	for (uint32_t step = 0; step < view.scenario->step_count; step++)
		warn_in_step(warner, step);
	warn_of_properties(warner);
	if (warner->setup->is_session)
		warn_of_assertions(warner);
	else if (warner->trials && view.untried_step != UINT32_MAX &&
		 !scenario_checks_something(view.scenario, SCOPE_EACH_RUN) &&
		 !scenario_has_effect(view.scenario, TAG_EFFECT_DECIDED_PROPERTIES))
		warn_of_doubt(warner, open_doubts(&view, view.untried_step).during, view.untried_step,
			      view.scenario->steps[view.untried_step].at,
			      NULL); /* the rules are all that it checks */
}
