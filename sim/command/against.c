#include "sim/command/against.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/corosync_features.h"
#include "sim/command/interrupt.h"
#include "sim/command/run_changes.h"
#include "sim/command/run_timing.h"
#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/search/explore/startup.h"
#include "sim/stage/batch.h"
#include "sim/stage/core_choice.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/verdicts.h"

struct build_comparison {
	const struct against *against;
	struct run_result pending; /* the first build's result, until the second build's arrives */
	bool has_pending;
	uint32_t same, reordered, differ, errors;
	uint32_t both_fail;     /* runs with a failure that both builds have */
	uint32_t with_warning;  /* or with a hazard */
	uint32_t beyond_margin; /* runs in which the time of an event differs too much */
	char *first_error;      /* owned */
	bool has_unexecuted;
	const atomic_int *stop;
	/* With --real-core: */
	struct run_changes changes;
	struct run_result *base_results; /* of the runs that the changed build is making */
	uint32_t base_count, compared_count;
};

static bool same_verdict(const struct verdict *one, const struct verdict *other)
{
	return one->kind == other->kind && one->rule == other->rule && one->at.line == other->at.line &&
	       one->at.column == other->at.column && one->node == other->node;
}

static bool has_same_verdict(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (same_verdict(&result->verdicts[i], verdict))
			return true;
	return false;
}

static bool fails_only_here(const struct verdict *verdict, const struct run_result *other)
{
	return verdict_fails(verdict) && !has_same_verdict(other, verdict);
}

static bool is_stuck_only_here(const struct run_result *result, const struct run_result *other)
{
	return result->stuck && !other->stuck;
}

static bool has_own_failure(const struct run_result *result, const struct run_result *other)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (fails_only_here(&result->verdicts[i], other))
			return true;
	return is_stuck_only_here(result, other);
}

/* Indents continuation lines: a list of callbacks has one per line. */
static void print_labelled(const char *label, const char *text)
{
	printf("      %s", label);
	for (; *text; text++) {
		putchar(*text);
		if (*text == '\n')
			fputs("                ", stdout);
	}
	putchar('\n');
}

/* Remarks are printed too, since they explain a failure: a build did not start, or did not detect a fault. */
static void print_verdict(const struct run_result *result, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(result->scenario, verdict);

	printf("    line %u\n", verdict->at.line);
	if (verdict_fails(verdict)) {
		print_labelled("expected  ", words.expected);
		print_labelled("got       ", words.came);
	} else {
		print_labelled("note      ", words.came);
	}
	verdict_words_free(&words);
}

static void print_own_failures(const char *program, const struct run_result *result, const struct run_result *other)
{
	bool has_heading = false;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];
		bool is_own_remark = verdict->kind == VERDICT_REMARK && !has_same_verdict(other, verdict);

		if (!fails_only_here(verdict, other) && !is_own_remark)
			continue;
		if (!has_heading) {
			fputs("  only with ", stdout);
			put_printable(stdout, program);
			putchar('\n');
			has_heading = true;
		}
		print_verdict(result, verdict);
	}
	if (is_stuck_only_here(result, other))
		printf("  only with %s: %s\n", program, result->stuck);
}

static bool fails_in_both(const struct verdict *verdict, const struct run_result *other)
{
	return verdict_fails(verdict) && has_same_verdict(other, verdict);
}

static bool has_common_failure(const struct run_result *result, const struct run_result *other)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (fails_in_both(&result->verdicts[i], other))
			return true;
	return false;
}

static void print_common_failures(const struct run_result *result, const struct run_result *other)
{
	puts("  with both builds");
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (fails_in_both(&result->verdicts[i], other))
			print_verdict(result, &result->verdicts[i]);
}

static bool has_warning(const struct run_result *result)
{
	return result->warnings || result->hazards;
}

/* NULL: the run can be compared. A daemon that only one build refuses to start is a difference. */
static char *comparison_error(const struct run_result *result, const struct run_result *other)
{
	char *error = startup_error(result), *other_error = startup_error(other);
	bool is_error = result->not_executed || other_error;

	free(other_error);
	if (!error && result->stuck && other->stuck)
		return text_copy(result->stuck);
	if (is_error)
		return error;
	free(error);
	return NULL;
}

static bool report_error(struct build_comparison *comparison, const struct run_result *result,
			 const struct run_result *other)
{
	char *reason = !core_default()        ? comparison_error(result, other)
		       : result->not_executed ? text_copy(result->stuck)
					      : NULL,
	     *error;

	if (!reason)
		return false;
	if (asprintf(&error, "with %s: %s", core_default() ? "--real-core" : result->scenario->daemons, reason) < 0)
		memory_out();
	free(reason);
	fputs("NOT COMPARED ", stdout);
	put_run_title(stdout, result->scenario);
	fputs(" (", stdout);
	put_printable(stdout, result->scenario->path);
	fputs(")\n  ", stdout);
	put_printable(stdout, error);
	putchar('\n');
	comparison->has_unexecuted |= result->not_executed;
	if (comparison->errors++)
		free(error);
	else
		comparison->first_error = error;
	return true;
}

static bool fails_to_start(const struct run_result *result)
{
	char *error = startup_error(result);
	bool fails = error != NULL;

	free(error);
	return fails;
}

static void print_heading(const char *word, const struct scenario *scenario)
{
	printf("%s ", word);
	put_run_title(stdout, scenario);
	fputs(" (", stdout);
	put_printable(stdout, scenario->path);
	fputs(")\n", stdout);
}

static void print_timing(const struct against *against, const struct scenario *scenario,
			 const struct timing_difference *timing)
{
	const struct step *step = &scenario->steps[timing->step];
	char number[STEP_NUMBER_MAX];

	printf("  step %s (%s), line %u: ", step_number(scenario, timing->step, number), step_label(step),
	       step->at.line);
	put_printable(stdout, timing->event);
	putchar('\n');
	for (int side = 0; side < 2; side++) {
		unsigned long long ms = timing->after_ns[side] / SCENARIO_MS;

		printf("    after %llu.%03llu s with ", ms / 1000, ms % 1000);
		put_printable(stdout, side ? against->other : against->one);
		putchar('\n');
	}
}

static void compare_results(struct build_comparison *comparison, const struct run_result *other)
{
	const struct run_result *one = &comparison->pending;
	bool differ = has_own_failure(one, other) || has_own_failure(other, one) ||
		      fails_to_start(one) != fails_to_start(other);
	struct timing_difference timing = run_timing_compare(one, other);
	bool is_beyond = timing.gap_ns > comparison->against->margin_ns;
	bool is_same = strcmp(one->hash, other->hash) == 0 && !is_beyond;
	bool both_fail = has_common_failure(one, other) || (one->stuck && other->stuck);

	comparison->both_fail += both_fail;
	comparison->with_warning += !one->strict && (has_warning(one) || has_warning(other));
	comparison->same += is_same && !differ;
	comparison->reordered += !is_same && !differ;
	comparison->differ += differ;
	comparison->beyond_margin += is_beyond;
	if (core_default())
		run_changes_add(&comparison->changes, one, other);
	if (core_default() ? differ || both_fail || !is_beyond : !differ && !is_beyond && !both_fail)
		return;
	print_heading(differ ? "DIFFERS" : both_fail ? "FAILED" : "TIMING", one->scenario);
	if (both_fail)
		print_common_failures(one, other);
	if (differ) {
		print_own_failures(comparison->against->one, one, other);
		print_own_failures(comparison->against->other, other, one);
	}
	if (is_beyond)
		print_timing(comparison->against, one->scenario, &timing);
	fflush(stdout);
}

/* Results arrive in pairs: the first build's, then the second's. */
static void on_result(void *ctx, struct run_result *result)
{
	struct build_comparison *comparison = ctx;

	if (!comparison->has_pending) {
		comparison->pending = *result;
		memset(result, 0, sizeof *result); /* take ownership */
		comparison->has_pending = true;
		return;
	}
	if (!atomic_load(comparison->stop) && !report_error(comparison, &comparison->pending, result) &&
	    !report_error(comparison, result, &comparison->pending))
		compare_results(comparison, result);
	run_result_free(&comparison->pending);
	comparison->has_pending = false;
}

/* The summary counts what was not compared. */
static void skip_run(void *ctx, const struct scenario *scenario)
{
	(void)ctx;
	(void)scenario;
}

static void keep_base_result(void *ctx, struct run_result *result)
{
	struct build_comparison *comparison = ctx;

	comparison->base_results[comparison->base_count++] = *result;
	memset(result, 0, sizeof *result); /* take ownership */
}

static void compare_with_base_result(void *ctx, struct run_result *result)
{
	struct build_comparison *comparison = ctx;

	on_result(comparison, &comparison->base_results[comparison->compared_count++]);
	on_result(comparison, result);
}

/* A batch has one core, so the base build makes all its runs first. */
static void compare_cores(struct build_comparison *comparison, const struct scenario *const *scenarios,
			  uint32_t count)
{
	struct batch batch = {.scenarios = scenarios,
			      .count = count,
			      .jobs = comparison->against->jobs,
			      .options = comparison->against->options,
			      .done = keep_base_result,
			      .skipped = skip_run,
			      .ctx = comparison};

	comparison->base_results = allocate(count, sizeof *comparison->base_results);
	batch.options.stop = comparison->stop;
	run_watch(&batch.options, &startup_watcher, NULL);
	run_watch(&batch.options, &run_timing_watcher, NULL);
	batch_run(&batch);
	batch.count = comparison->base_count;
	batch.options.core = real_core_option_build(CHANGED_BUILD);
	batch.done = compare_with_base_result;
	batch_run(&batch);
	for (uint32_t i = 0; i < count; i++)
		run_result_free(&comparison->base_results[i]);
	free(comparison->base_results);
}

/* Runs each scenario with both builds. */
static void compare_runs(struct build_comparison *comparison, const struct scenario *const *scenarios, uint32_t count)
{
	const struct against *against = comparison->against;
	struct scenario *both = allocate(2 * (size_t)count, sizeof *both);
	const struct scenario **runs = allocate(2 * (size_t)count, sizeof *runs);
	struct batch batch = {.scenarios = runs,
			      .count = 2 * count,
			      .jobs = against->jobs,
			      .options = against->options,
			      .done = on_result,
			      .skipped = skip_run,
			      .ctx = comparison};

	for (uint32_t i = 0; i < 2 * count; i++) {
		both[i] = *scenarios[i / 2];
		both[i].daemons = i % 2 ? against->other : against->one;
		/* Both builds get the same corosync.conf. */
		both[i].daemon_features = corosync_features(against->one) | corosync_features(against->other);
		runs[i] = &both[i];
	}
	batch.options.stop = comparison->stop;
	run_watch(&batch.options, &startup_watcher, NULL);
	run_watch(&batch.options, &run_timing_watcher, NULL);
	batch_run(&batch);
	if (comparison->has_pending)
		run_result_free(&comparison->pending);
	comparison->has_pending = false;
	free(both);
	free(runs);
}

static int report_comparison(const struct build_comparison *comparison, uint32_t count)
{
	uint32_t compared = comparison->same + comparison->reordered + comparison->differ;
	char margin[DURATION_TEXT];

	duration_text(comparison->against->margin_ns, margin);
	printf("%u run%s compared: %u identical, %u with different callback timing or order, %u with different "
	       "results\n",
	       compared, compared == 1 ? "" : "s", comparison->same, comparison->reordered, comparison->differ);
	if (compared)
		printf("%u run%s with timing that differs by more than the margin of %s\n", comparison->beyond_margin,
		       comparison->beyond_margin == 1 ? "" : "s", margin);
	if (comparison->with_warning)
		printf("%u run%s with a warning or a hazard: run without --against to see them\n",
		       comparison->with_warning, comparison->with_warning == 1 ? "" : "s");
	if (comparison->both_fail)
		printf("%u run%s failed with both builds\n", comparison->both_fail,
		       comparison->both_fail == 1 ? "" : "s");
	if (count && compared == count)
		return comparison->differ || comparison->both_fail || comparison->beyond_margin ? EXIT_FAILED
												: EXIT_HELD;
	if (count)
		printf("INCOMPLETE: %u of %u runs were not compared.\n", count - compared, count);
	fputs("votesim: ", stderr);
	put_printable(stderr, !count                          ? "there is no run to compare"
			      : atomic_load(comparison->stop) ? "interrupted"
							      : comparison->first_error);
	fputc('\n', stderr);
	return EXIT_USAGE;
}

int run_against(const struct against *against, const struct collection *collection)
{
	struct build_comparison comparison = {.against = against, .stop = interrupt_stops()};
	uint32_t count = collection->run_count;
	int status;

	if (core_default()) {
		compare_cores(&comparison, collection->runs, count);
		run_changes_print(&comparison.changes);
	} else if (count) {
		/* Run the first scenario alone, so that a build that does not start is reported at once. */
		compare_runs(&comparison, collection->runs, 1);
		if (count > 1 && !comparison.has_unexecuted)
			compare_runs(&comparison, collection->runs + 1, count - 1);
	}
	status = report_comparison(&comparison, count);
	free(comparison.first_error);
	return status;
}
