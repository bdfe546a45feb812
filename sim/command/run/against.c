#include "sim/command/run/against.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/findings/build_changes.h"
#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/run/run_timing.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/search/findings/startup.h"
#include "sim/stage/batch.h"
#include "sim/stage/core_choice.h"
#include "sim/judge/verdict_policy.h"
#include "sim/report/words/verdicts.h"

#define EXCUSES_MAX 4u
#define RUNS_PER_JOB 8u /* that one build makes before the next follows */

/* The built-in core decides about a failure that both builds have: if it passes, that is a trait of their branch. */
enum { BUILT_IN = CHANGED_BUILD + 1, SIDES };

struct comparison_side {
	struct seed_tally tally;
	struct scenario *scenarios; /* of the current batch; owned, as are the results */
	struct run_result *results;
	uint32_t count;
	uint32_t refused; /* runs in which no daemon started */
};

struct build_comparison {
	const struct against *against;
	const atomic_int *stop;
	struct comparison_side sides[SIDES];
	struct build_changes changes;
	uint32_t compared, reordered, with_warning, excused;
	bool has_ring;
	struct texts excuses; /* "RULE in FILE" of the excused runs */
	char *error;          /* why the first run that was not compared was not; owned */
};

/* A failed expectation is taken for the consequence of an earlier entry of its run, unless it weighs more. */
enum entry_weight { ENTRY_HARMLESS, ENTRY_ACCEPTED, ENTRY_FAILS };

/* One build's result of a run, beside the other's. */
struct compared_run {
	struct build_comparison *comparison;
	enum compared_build build;
	const struct run_result *result, *other;
	bool fails_built_in;
	enum entry_weight heaviest[2]; /* by is_own */
};

/* ---- the entries of one run ---- */

static struct change_example example_of(const struct compared_run *run, struct search_finding *found, bool is_own,
					bool fails)
{
	const struct scenario *scenario = run->result->scenario;

	found->verdict.comparison =
		(found->verdict.comparison & ~(uint32_t)VERDICT_IS_NEW) | (is_own ? VERDICT_IS_NEW : 0);
	return (struct change_example){run->build,
				       found,
				       fails,
				       1,
				       run->comparison->sides->tally.collection->runs + run->comparison->compared,
				       (uint64_t)scenario->step_count << 32 | scenario->node_count,
				       run->result->strict,
				       run->fails_built_in};
}

static enum entry_weight weight_of(const struct compared_run *run, struct change_example example)
{
	const struct verdict *verdict = &example.found->verdict;

	if (change_example_fails(&run->comparison->changes, &example))
		return ENTRY_FAILS;
	return example.fails || (verdict->comparison & VERDICT_IS_NEW && verdict_is_difference(verdict))
		       ? ENTRY_ACCEPTED
		       : ENTRY_HARMLESS;
}

static void add_change(struct compared_run *run, struct search_finding found, bool is_own, bool fails)
{
	const struct change_example example = example_of(run, &found, is_own, fails);
	const enum entry_weight weight = weight_of(run, example);
	struct change_cases *cases = build_changes_add(&run->comparison->changes, example);

	if (weight > run->heaviest[is_own])
		run->heaviest[is_own] = weight;
	if (!cases)
		return;
	real_core_option_compare(run->build);
	cases->headline = change_headline(run->result->scenario, &found);
	cases->command = run_command_text(run->result);
}

/* A behaviour that no verdict describes. Frees `text`. */
static void add_behaviour(struct compared_run *run, const char *subject, char *text, bool is_own)
{
	struct verdict verdict = verdict_of_scenario(run->result->scenario->at, run->result->virtual_ns);
	struct search_finding found;

	(void)snprintf(verdict.came, sizeof verdict.came, "%s: %s", subject, text);
	found = finding_without_subject(&verdict);
	(void)snprintf(found.subject, sizeof found.subject, "%s", subject);
	add_change(run, found, is_own, is_own || run->result->failures);
	free(text);
}

/* A hazard of one build does not excuse the same violation where it is a defect. */
static bool other_has(const struct compared_run *run, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < run->other->verdict_count; i++) {
		const struct verdict *each = &run->other->verdicts[i];

		if (each->step == verdict->step && verdicts_match(each, verdict, BY_PLACE) &&
		    (verdict_fails(each) || !verdict_fails(verdict)))
			return true;
	}
	return false;
}

static void add_violation(struct compared_run *run, const struct verdict *verdict)
{
	struct search_finding found = finding_without_subject(verdict);
	const bool is_own = !other_has(run, verdict);
	bool fails = verdict_fails(verdict);

	if (verdict->kind == VERDICT_FINDING)
		found.verdict.kind = VERDICT_BREACH;
	if (is_own && verdict_is_difference(verdict)) /* also under a rule that the scenario names in `findings` */
		fails = verdict_fails_search(run->comparison->changes.known, &found.verdict);
	add_change(run, found, is_own, fails);
}

static void add_expectation(struct compared_run *run, const struct verdict *verdict)
{
	struct search_finding found = finding_without_subject(verdict);
	const char *path = run->result->scenario->path;
	const size_t length = strlen(path);
	const bool is_own = !other_has(run, verdict);

	(void)snprintf(found.subject, sizeof found.subject, "%u %.64s", verdict->at.line,
		       path + (length > 64 ? length - 64 : 0));
	if (weight_of(run, example_of(run, &found, is_own, true)) > run->heaviest[is_own])
		add_change(run, found, is_own, true);
}

static void add_verdicts(struct compared_run *run)
{
	const struct verdict *first = run->result->verdicts, *end = first + run->result->verdict_count;

	for (const struct verdict *each = first; each < end; each++)
		if (verdict_is_violation(each))
			add_violation(run, each);
	if (run->result->stuck)
		add_change(run, (struct search_finding){.kind = FINDING_UNSETTLED, .rule = UINT32_MAX},
			   !run->other->stuck, true);
	for (const struct verdict *each = first; each < end; each++)
		if (!verdict_is_violation(each) && verdict_fails(each))
			add_expectation(run, each);
}

/* For a run without another change. Only real daemons have races that may give their clients another order. */
static void add_timing(struct compared_run *run)
{
	const struct against *against = run->comparison->against;
	const struct scenario *scenario = run->result->scenario;
	const struct timing_difference timing = run_timing_compare(run->other, run->result);
	const unsigned long long base_ms = timing.after_ns[0] / SCENARIO_MS, ms = timing.after_ns[1] / SCENARIO_MS;
	const bool is_same = strcmp(run->result->hash, run->other->hash) == 0;
	char number[STEP_NUMBER_MAX];

	if (timing.gap_ns > against->margin_ns)
		add_behaviour(
			run, "timing",
			text_format(
				"in step %s (%s), %s after %llu.%03llu s; with the base build after %llu.%03llu s",
				step_number(scenario, timing.step, number), step_label(&scenario->steps[timing.step]),
				timing.event, ms / 1000, ms % 1000, base_ms / 1000, base_ms % 1000),
			true);
	else if (!is_same && !against->base && !run->result->may_differ)
		add_behaviour(run, "clients",
			      text_copy("they get other callbacks or replies than from the base build"), true);
	else
		run->comparison->reordered += !is_same;
}

/* ---- comparing two results ---- */

static void note_error(struct build_comparison *comparison, const struct run_result *result, const char *reason)
{
	if (!comparison->error)
		comparison->error =
			text_format("%s, with %s: %s", result->scenario->path,
				    result->scenario->daemons ? result->scenario->daemons : "--real-core", reason);
}

/* That corosync refuses to start is a behaviour. Whatever else keeps a run from starting is an error. */
static bool is_error(struct build_comparison *comparison, const struct run_result *result, const char *start_error,
		     const char *other_start_error)
{
	if (start_error ? startup_was_refused(result) || (!result->not_executed && !other_start_error)
			: !result->not_executed)
		return false;
	note_error(comparison, result, start_error ? start_error : result->stuck);
	return true;
}

/* errors: of the starts, by build. */
static void add_results(struct compared_run runs[2], char *errors[2])
{
	const bool start_differs =
		!errors[0] != !errors[1] || runs->result->not_executed != runs->other->not_executed;

	for (int i = 0; i < 2; i++) {
		if (errors[i])
			add_behaviour(&runs[i], "start", text_copy(errors[i]), start_differs);
		if (!start_differs && !runs[i].result->not_executed)
			add_verdicts(&runs[i]);
	}
	if (!runs[BASE_BUILD].heaviest[true] && !runs[CHANGED_BUILD].heaviest[true])
		add_timing(&runs[CHANGED_BUILD]);
}

static void note_excused(struct build_comparison *comparison, const struct run_result *result)
{
	const struct verdict *worst =
		worst_violation(comparison->changes.known, result->verdicts, result->verdict_count);
	const char *cause = worst           ? check_rules[worst->rule].id
			    : result->stuck ? "an unfinished run"
					    : "an expectation";
	char *text = text_format("%s in %s", cause, result->scenario->path);

	comparison->excused++;
	(void)texts_number(&comparison->excuses, text, strlen(text));
	free(text);
}

static void compare_results(struct build_comparison *comparison, uint32_t index)
{
	struct comparison_side *sides = comparison->sides;
	const struct run_result *base = sides[BASE_BUILD].results + index,
				*changed = sides[CHANGED_BUILD].results + index;
	const bool fails_built_in = sides[BUILT_IN].results[index].failures;
	struct compared_run runs[] = {{comparison, BASE_BUILD, base, changed, fails_built_in, {ENTRY_HARMLESS}},
				      {comparison, CHANGED_BUILD, changed, base, fails_built_in, {ENTRY_HARMLESS}}};
	char *errors[2] = {NULL};

	for (int i = 0; i < 2 && comparison->against->base; i++)
		errors[i] = startup_error(runs[i].result);
	if (!is_error(comparison, base, errors[0], errors[1]) &&
	    !is_error(comparison, changed, errors[1], errors[0])) {
		add_results(runs, errors);
		comparison->compared++;
		if (runs[CHANGED_BUILD].heaviest[false] == ENTRY_ACCEPTED)
			note_excused(comparison, changed);
		comparison->with_warning += !changed->strict && (changed->warnings || changed->hazards);
		comparison->has_ring |= changed->exercised && changed->exercised[RULE_I8];
		for (int i = 0; i < 2; i++)
			if (runs[i].result->not_executed && ++sides[i].refused == sides->tally.collection->run_count)
				note_error(comparison, runs[i].result, errors[i]);
	}
	free(errors[0]);
	free(errors[1]);
}

/* ---- running ---- */

static void skip_run(void *ctx, const struct scenario *)
{
	seed_tally_skip(&((struct comparison_side *)ctx)->tally);
}

static void keep_result(void *ctx, struct run_result *result)
{
	struct comparison_side *side = ctx;

	seed_tally_add(&side->tally, result);
	side->results[side->count++] = *result;
	memset(result, 0, sizeof *result); /* take ownership */
}

static void run_side(struct build_comparison *comparison, uint32_t which, const struct scenario *const *scenarios,
		     uint32_t count)
{
	const struct against *against = comparison->against;
	struct comparison_side *side = &comparison->sides[which];
	const struct scenario **runs = allocate(count, sizeof *runs);
	struct batch batch = {.scenarios = runs,
			      .count = count,
			      .jobs = against->jobs,
			      .options = against->options,
			      .done = keep_result,
			      .skipped = skip_run,
			      .ctx = side};

	for (uint32_t i = 0; i < count; i++) {
		side->scenarios[i] = *scenarios[i];
		side->scenarios[i].daemons = which == BUILT_IN ? NULL : comparison->changes.daemons[which];
		runs[i] = &side->scenarios[i];
	}
	if (which == BUILT_IN)
		core_choose_default(NULL, NULL);
	else
		real_core_option_compare(which);
	batch.options.stop = comparison->stop;
	batch.options.tries_choices = true;
	run_watch(&batch.options, &startup_watcher, NULL);
	run_watch(&batch.options, &run_timing_watcher, NULL);
	batch_run(&batch);
	real_core_option_compare(BASE_BUILD);
	free(runs);
}

static void compare_batch(struct build_comparison *comparison, const struct scenario *const *scenarios,
			  uint32_t count)
{
	struct comparison_side *sides = comparison->sides;
	bool needs_built_in = false;

	for (struct comparison_side *side = sides; side < sides + SIDES; side++) {
		side->scenarios = allocate(count, sizeof *side->scenarios);
		side->results = allocate(count, sizeof *side->results);
		side->count = 0;
	}
	run_side(comparison, BASE_BUILD, scenarios, count);
	run_side(comparison, CHANGED_BUILD, scenarios, count);
	for (uint32_t i = 0; i < count; i++) /* `sometimes` fails the last of its runs, and needs them all */
		needs_built_in |=
			(sides[BASE_BUILD].results[i].failures && sides[CHANGED_BUILD].results[i].failures) ||
			scenario_sometimes(scenarios[i]);
	if (needs_built_in)
		run_side(comparison, BUILT_IN, scenarios, count);
	for (uint32_t i = 0; i < count && !atomic_load(comparison->stop); i++) {
		if (!needs_built_in)
			seed_tally_skip(&sides[BUILT_IN].tally);
		compare_results(comparison, i);
	}
	for (struct comparison_side *side = sides; side < sides + SIDES; side++) {
		for (uint32_t i = 0; i < side->count; i++)
			run_result_free(&side->results[i]);
		free(side->results);
		free(side->scenarios);
	}
}

/* ---- the report ---- */

static void print_runs(uint32_t count, const char *text)
{
	if (count)
		printf("%u run%s %s\n", count, count == 1 ? "" : "s", text);
}

static void print_excuses(const struct build_comparison *comparison)
{
	for (uint32_t i = 0; i < comparison->excuses.count; i++) {
		size_t size;
		const char *text = texts_get(&comparison->excuses, i, &size);

		if (i == EXCUSES_MAX && !comparison->against->verbose) {
			printf("  and %u more, which -v lists\n", comparison->excuses.count - i);
			return;
		}
		print_escaped_line(stdout, "  %.*s", (int)size, text);
	}
}

static int report_comparison(struct build_comparison *comparison, uint32_t count)
{
	char extent[32];

	(void)snprintf(extent, sizeof extent, "%u run%s", comparison->compared, comparison->compared == 1 ? "" : "s");
	if (!comparison->has_ring)
		build_changes_add_nothing_checked(&comparison->changes);
	if (comparison->compared)
		(void)build_changes_print(&comparison->changes, extent);
	print_runs(comparison->excused, "failed with both builds, but not on the built-in core.");
	print_excuses(comparison);
	print_runs(comparison->reordered, "with other callback timing or order, within the margin.");
	print_runs(comparison->with_warning, "with a warning or a hazard: run without --against to see them.");
	if (count && comparison->compared == count && !comparison->error)
		return build_changes_fail(&comparison->changes) ? EXIT_FAILED : EXIT_HELD;
	if (comparison->compared < count)
		printf("INCOMPLETE: %u of %u runs were not compared.\n", count - comparison->compared, count);
	(void)fflush(stdout);
	fputs("votesim: ", stderr);
	put_printable(stderr, !count                          ? "there is no run to compare"
			      : atomic_load(comparison->stop) ? "interrupted"
							      : comparison->error);
	fputc('\n', stderr);
	return EXIT_USAGE;
}

int run_against(const struct against *against, const struct collection *collection)
{
	struct build_comparison comparison = {
		.against = against,
		.stop = interrupt_stops(),
		.changes = {.unit = "run",
			    .daemons = {against->base, against->base ? against->changed : NULL},
			    .known = against->options.known,
			    .lists_all = against->verbose,
			    .is_of_scenarios = true}};
	const uint32_t count = collection->run_count;
	int status;

	for (uint32_t i = 0; i < SIDES; i++)
		comparison.sides[i].tally.collection = collection;
	/* The first scenario runs alone, so that daemons that cannot be started are reported at once. */
	for (uint32_t first = 0, size = 1; first < count; first += size, size = RUNS_PER_JOB * against->jobs) {
		compare_batch(&comparison, collection->runs + first, size < count - first ? size : count - first);
		if (!comparison.compared && against->base)
			break;
	}
	status = report_comparison(&comparison, count);
	build_changes_free(&comparison.changes);
	texts_free(&comparison.excuses);
	free(comparison.error);
	return status;
}
