#include "sim/command/run/against.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/findings/build_changes.h"
#include "sim/command/commands.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/command/interrupt.h"
#include "sim/command/run/run_timing.h"
#include "sim/command/findings/sometimes_report.h"
#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/search/explore/startup.h"
#include "sim/stage/batch.h"
#include "sim/stage/core_choice.h"
#include "sim/judge/named_verdicts.h"
#include "sim/judge/verdict_policy.h"
#include "sim/report/words/verdicts.h"

#define RUNS_PER_JOB 8u /* that the base build makes before the changed one follows */

struct build_comparison {
	const struct against *against;
	struct seed_tally tallies[CHANGED_BUILD + 1];
	struct run_result *base_results; /* of the runs that the changed build is making */
	uint32_t base_count, compared_count;
	uint32_t same, reordered, differ, errors;
	uint32_t both_fail;     /* runs with a failure that both builds have */
	uint32_t with_warning;  /* or with a hazard */
	uint32_t beyond_margin; /* runs in which the time of an event differs too much */
	char *first_error;      /* owned */
	bool has_unexecuted;
	const atomic_int *stop;
	struct build_changes changes; /* with --real-core */
};

/* ---- what the other build has too ---- */

/* NULL: the run does not have it in that step. */
static const struct verdict *find_match(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (result->verdicts[i].step == verdict->step &&
		    verdicts_match(&result->verdicts[i], verdict, BY_PLACE))
			return &result->verdicts[i];
	return NULL;
}

static bool fails_in_both(const struct verdict *verdict, const struct run_result *other)
{
	const struct verdict *match = verdict_fails(verdict) ? find_match(other, verdict) : NULL;

	return match && verdict_fails(match);
}

static bool fails_only_here(const struct verdict *verdict, const struct run_result *other)
{
	return verdict_fails(verdict) && !fails_in_both(verdict, other);
}

static bool is_own_violation(const struct verdict *verdict, const struct run_result *other)
{
	return verdict_is_violation(verdict) && !find_match(other, verdict);
}

typedef bool verdict_test(const struct verdict *verdict, const struct run_result *other);

static bool has_any(verdict_test *test, const struct run_result *result, const struct run_result *other)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (test(&result->verdicts[i], other))
			return true;
	return false;
}

static bool is_stuck_only_here(const struct run_result *result, const struct run_result *other)
{
	return result->stuck && !other->stuck;
}

static bool has_own_failure(const struct run_result *result, const struct run_result *other)
{
	return has_any(fails_only_here, result, other) || is_stuck_only_here(result, other);
}

/* ---- real cores: one entry for each change ---- */

static struct search_finding finding_of(const struct scenario *scenario, const struct verdict *verdict)
{
	struct search_finding found = finding_without_subject(verdict);
	const size_t length = strlen(scenario->path);

	if (found.kind == FINDING_EXPECTATION)
		(void)snprintf(found.subject, sizeof found.subject, "%u %.64s", verdict->at.line,
			       scenario->path + (length > 64 ? length - 64 : 0));
	return found;
}

static void add_change(struct build_comparison *comparison, enum compared_build build,
		       const struct run_result *result, struct search_finding found, bool is_own)
{
	const struct scenario *scenario = result->scenario;
	const struct seed_tally *tally = &comparison->tallies[CHANGED_BUILD];
	struct build_change *entry;

	found.verdict.comparison |= is_own ? VERDICT_IS_NEW : 0;
	entry = build_changes_add(
		&comparison->changes,
		(struct change_example){build, &found, 1, tally->collection->runs + tally->next,
					(uint64_t)scenario->step_count << 32 | scenario->node_count});
	if (!entry)
		return;
	free(entry->headline);
	free(entry->command);
	real_core_option_choose(build);
	entry->headline = finding_headline(scenario, &found);
	entry->command = run_command_text(result);
	real_core_option_choose(BASE_BUILD);
}

/* An expectation that fails beside a changed rule is a consequence, and gets no entry. */
static void add_changes(struct build_comparison *comparison, enum compared_build build,
			const struct run_result *result, const struct run_result *other)
{
	const bool has_cause = has_any(is_own_violation, result, other) || has_any(is_own_violation, other, result);

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *each = &result->verdicts[i];

		if (verdict_is_violation(each) || (verdict_fails(each) && !has_cause))
			add_change(comparison, build, result, finding_of(result->scenario, each),
				   !find_match(other, each));
	}
	if (result->stuck)
		add_change(comparison, build, result,
			   (struct search_finding){.kind = FINDING_UNSETTLED, .rule = UINT32_MAX}, !other->stuck);
}

/* ---- real daemons: each run that differs ---- */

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
		bool is_own_remark = verdict->kind == VERDICT_REMARK && !find_match(other, verdict);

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

static void print_common_failures(const struct run_result *result, const struct run_result *other)
{
	puts("  with both builds");
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (fails_in_both(&result->verdicts[i], other))
			print_verdict(result, &result->verdicts[i]);
}

/* ---- comparing ---- */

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

static void print_heading(const char *word, const struct scenario *scenario)
{
	printf("%s ", word);
	put_run_title(stdout, scenario);
	fputs(" (", stdout);
	put_printable(stdout, scenario->path);
	fputs(")\n", stdout);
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
	print_heading("NOT COMPARED", result->scenario);
	fputs("  ", stdout);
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

static void compare_results(struct build_comparison *comparison, const struct run_result *one,
			    const struct run_result *other)
{
	bool differ = has_own_failure(one, other) || has_own_failure(other, one) ||
		      fails_to_start(one) != fails_to_start(other);
	struct timing_difference timing = run_timing_compare(one, other);
	bool is_beyond = timing.gap_ns > comparison->against->margin_ns;
	bool is_same = strcmp(one->hash, other->hash) == 0 && !is_beyond;
	bool both_fail = has_any(fails_in_both, one, other) || (one->stuck && other->stuck);

	comparison->both_fail += both_fail;
	comparison->with_warning += !one->strict && (has_warning(one) || has_warning(other));
	comparison->same += is_same && !differ;
	comparison->reordered += !is_same && !differ;
	comparison->differ += differ;
	comparison->beyond_margin += is_beyond;
	if (core_default()) {
		add_changes(comparison, CHANGED_BUILD, other, one);
		add_changes(comparison, BASE_BUILD, one, other);
	}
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

/* The summary counts what was not compared. */
static void skip_run(void *ctx, const struct scenario *scenario)
{
	(void)ctx;
	(void)scenario;
}

static void keep_base_result(void *ctx, struct run_result *result)
{
	struct build_comparison *comparison = ctx;

	seed_tally_add(&comparison->tallies[BASE_BUILD], result);
	comparison->base_results[comparison->base_count++] = *result;
	memset(result, 0, sizeof *result); /* take ownership */
}

static void compare_with_base_result(void *ctx, struct run_result *result)
{
	struct build_comparison *comparison = ctx;
	const struct run_result *base = &comparison->base_results[comparison->compared_count++];

	seed_tally_add(&comparison->tallies[CHANGED_BUILD], result);
	if (!atomic_load(comparison->stop) && !report_error(comparison, base, result) &&
	    !report_error(comparison, result, base))
		compare_results(comparison, base, result);
}

/* copies: for as many scenarios; they must outlive the results. */
static void run_build(struct build_comparison *comparison, enum compared_build build, struct batch batch,
		      struct scenario *copies)
{
	const struct against *against = comparison->against;
	const struct scenario **runs = allocate(batch.count, sizeof *runs);

	for (uint32_t i = 0; i < batch.count; i++) {
		copies[i] = *batch.scenarios[i];
		runs[i] = &copies[i];
		if (core_default())
			continue;
		copies[i].daemons = build == BASE_BUILD ? against->one : against->other;
		/* Both builds get the same corosync.conf. */
		copies[i].daemon_features = corosync_features(against->one) | corosync_features(against->other);
	}
	batch.scenarios = runs;
	batch.options.core = real_core_option_build(build);
	batch.done = build == BASE_BUILD ? keep_base_result : compare_with_base_result;
	batch_run(&batch);
	free(runs);
}

static void compare_runs(struct build_comparison *comparison, const struct scenario *const *scenarios, uint32_t count)
{
	struct scenario *copies = allocate(2 * (size_t)count, sizeof *copies);
	struct batch batch = {.scenarios = scenarios,
			      .count = count,
			      .jobs = comparison->against->jobs,
			      .options = comparison->against->options,
			      .skipped = skip_run,
			      .ctx = comparison};

	batch.options.stop = comparison->stop;
	batch.options.tries_choices = true;
	run_watch(&batch.options, &startup_watcher, NULL);
	run_watch(&batch.options, &run_timing_watcher, NULL);
	comparison->base_results = allocate(count, sizeof *comparison->base_results);
	comparison->base_count = comparison->compared_count = 0;
	run_build(comparison, BASE_BUILD, batch, copies);
	batch.count = comparison->base_count;
	if (batch.count)
		run_build(comparison, CHANGED_BUILD, batch, copies + count);
	for (uint32_t i = 0; i < count; i++)
		run_result_free(&comparison->base_results[i]);
	free(comparison->base_results);
	free(copies);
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
	struct build_comparison comparison = {.against = against,
					      .tallies = {{.collection = collection}, {.collection = collection}},
					      .stop = interrupt_stops(),
					      .changes.unit = "run"};
	const uint32_t count = collection->run_count;
	int status;

	/* The first scenario runs alone, so that a build that does not start is reported at once. */
	for (uint32_t first = 0, size = 1; first < count; first += size, size = RUNS_PER_JOB * against->jobs) {
		compare_runs(&comparison, collection->runs + first, size < count - first ? size : count - first);
		if (!first && comparison.has_unexecuted && !core_default())
			break;
	}
	if (core_default())
		(void)build_changes_print(&comparison.changes, NULL);
	build_changes_free(&comparison.changes);
	status = report_comparison(&comparison, count);
	free(comparison.first_error);
	return status;
}
