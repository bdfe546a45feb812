#include "sim/command/against.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/search/explore/startup.h"
#include "sim/stage/batch.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/verdicts.h"

struct comparing {
	const struct against *against;
	struct run_result one; /* of the run whose other half comes next */
	bool has_one;
	uint32_t same, told_otherwise, differ, errors;
	char *first_error; /* owned */
	bool has_unexecuted;
	const atomic_int *stop;
};

static bool is_same(const struct verdict *one, const struct verdict *other)
{
	return one->kind == other->kind && one->rule == other->rule && one->at.line == other->at.line &&
	       one->at.column == other->at.column && one->node == other->node;
}

static bool has_same_verdict(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (is_same(&result->verdicts[i], verdict))
			return true;
	return false;
}

static bool fails_alone(const struct verdict *verdict, const struct run_result *other)
{
	return verdict_fails(verdict) && !has_same_verdict(other, verdict);
}

static bool is_stuck_alone(const struct run_result *result, const struct run_result *other)
{
	return result->stuck && !other->stuck;
}

static bool has_own_failure(const struct run_result *result, const struct run_result *other)
{
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (fails_alone(&result->verdicts[i], other))
			return true;
	return is_stuck_alone(result, other);
}

/* Lists of callbacks have a line for each. */
static void put_below(const char *what, const char *text)
{
	printf("      %s", what);
	for (; *text; text++) {
		putchar(*text);
		if (*text == '\n')
			fputs("                ", stdout);
	}
	putchar('\n');
}

/* A remark says why: a build does not start, or has not noticed a failure. */
static void tell_own_verdict(const struct run_result *result, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(result->scenario, verdict);

	printf("    line %u\n", verdict->at.line);
	if (verdict_fails(verdict)) {
		put_below("expected  ", words.expected);
		put_below("got       ", words.came);
	} else {
		put_below("note      ", words.came);
	}
	verdict_words_free(&words);
}

static void tell_own_failures(const char *program, const struct run_result *result, const struct run_result *other)
{
	bool is_titled = false;

	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];
		bool is_own_remark = verdict->kind == VERDICT_REMARK && !has_same_verdict(other, verdict);

		if (!fails_alone(verdict, other) && !is_own_remark)
			continue;
		if (!is_titled) {
			fputs("  only with ", stdout);
			put_printable(stdout, program);
			putchar('\n');
			is_titled = true;
		}
		tell_own_verdict(result, verdict);
	}
	if (is_stuck_alone(result, other))
		printf("  only with %s: %s\n", program, result->stuck);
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

static bool report_error(struct comparing *comparing, const struct run_result *result, const struct run_result *other)
{
	char *reason = comparison_error(result, other), *error;

	if (!reason)
		return false;
	if (asprintf(&error, "with %s: %s", result->scenario->daemons, reason) < 0)
		memory_out();
	free(reason);
	fputs("NOT COMPARED ", stdout);
	put_run_title(stdout, result->scenario);
	fputs(" (", stdout);
	put_printable(stdout, result->scenario->path);
	fputs(")\n  ", stdout);
	put_printable(stdout, error);
	putchar('\n');
	comparing->has_unexecuted |= result->not_executed;
	if (comparing->errors++)
		free(error);
	else
		comparing->first_error = error;
	return true;
}

static bool fails_to_start(const struct run_result *result)
{
	char *error = startup_error(result);
	bool fails = error != NULL;

	free(error);
	return fails;
}

static void compare_results(struct comparing *comparing, const struct run_result *other)
{
	const struct run_result *one = &comparing->one;
	bool differ = has_own_failure(one, other) || has_own_failure(other, one) ||
		      fails_to_start(one) != fails_to_start(other);

	comparing->same += strcmp(one->hash, other->hash) == 0 && !differ;
	comparing->told_otherwise += strcmp(one->hash, other->hash) != 0 && !differ;
	comparing->differ += differ;
	if (!differ)
		return;
	fputs("DIFFERS ", stdout);
	put_run_title(stdout, one->scenario);
	fputs(" (", stdout);
	put_printable(stdout, one->scenario->path);
	fputs(")\n", stdout);
	tell_own_failures(comparing->against->one, one, other);
	tell_own_failures(comparing->against->other, other, one);
	fflush(stdout);
}

/* Each run comes twice, one after the other. */
static void take_result(void *ctx, struct run_result *result)
{
	struct comparing *comparing = ctx;

	if (!comparing->has_one) {
		comparing->one = *result;
		memset(result, 0, sizeof *result); /* it is kept */
		comparing->has_one = true;
		return;
	}
	if (!atomic_load(comparing->stop) && !report_error(comparing, &comparing->one, result) &&
	    !report_error(comparing, result, &comparing->one))
		compare_results(comparing, result);
	run_result_free(&comparing->one);
	comparing->has_one = false;
}

/* The summary counts what was not compared. */
static void skip_run(void *ctx, const struct scenario *scenario)
{
	(void)ctx;
	(void)scenario;
}

/* Each run with both builds. */
static void compare_runs(struct comparing *comparing, const struct scenario *const *scenarios, uint32_t count)
{
	const struct against *against = comparing->against;
	struct scenario *both = allocate(2 * (size_t)count, sizeof *both);
	const struct scenario **runs = allocate(2 * (size_t)count, sizeof *runs);
	struct batch batch = {.scenarios = runs,
			      .count = 2 * count,
			      .jobs = against->jobs,
			      .options = against->options,
			      .done = take_result,
			      .skipped = skip_run,
			      .ctx = comparing};

	for (uint32_t i = 0; i < 2 * count; i++) {
		both[i] = *scenarios[i / 2];
		both[i].daemons = i % 2 ? against->other : against->one;
		runs[i] = &both[i];
	}
	batch.options.stop = comparing->stop;
	run_watch(&batch.options, &startup_watcher, NULL);
	batch_run(&batch);
	if (comparing->has_one)
		run_result_free(&comparing->one);
	comparing->has_one = false;
	free(both);
	free(runs);
}

static int report_comparison(const struct comparing *comparing, uint32_t count)
{
	uint32_t compared = comparing->same + comparing->told_otherwise + comparing->differ;

	printf("%u run%s with both: %u the same, %u with callbacks at other moments or in another order, %u that "
	       "differ\n",
	       compared, compared == 1 ? "" : "s", comparing->same, comparing->told_otherwise, comparing->differ);
	if (count && compared == count)
		return comparing->differ ? EXIT_FAILED : EXIT_HELD;
	if (count)
		printf("INCOMPLETE: %u of %u runs were not compared.\n", count - compared, count);
	fputs("votesim: ", stderr);
	put_printable(stderr, !count                         ? "there is no run to compare"
			      : atomic_load(comparing->stop) ? "interrupted"
							     : comparing->first_error);
	fputc('\n', stderr);
	return EXIT_USAGE;
}

int run_against(const struct against *against, const struct collection *collection)
{
	struct comparing comparing = {.against = against, .stop = interrupt_stops()};
	uint32_t count = collection->run_count;
	int status;

	/* The first by itself: a build that does not start is reported at once. */
	if (count)
		compare_runs(&comparing, collection->runs, 1);
	if (count > 1 && !comparing.has_unexecuted)
		compare_runs(&comparing, collection->runs + 1, count - 1);
	status = report_comparison(&comparing, count);
	free(comparing.first_error);
	return status;
}
