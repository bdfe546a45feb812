/*
 * A test for each run, with what failed as the YAML block that TAP has for it. What a
 * run shows that is no failure is told in a comment before its line.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/base/printable.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/failure_details.h"

/* An unescaped backslash would undo the escape of a '#' after it. */
static void put_harmless(FILE *file, const char *text)
{
	char *shown = printable_copy(text);

	for (const char *at = shown; *at; at++) {
		if (*at == '#' || *at == '\\')
			fputc('\\', file);
		fputc(*at, file);
	}
	free(shown);
}

/* A description: no '#', which would begin a directive, and one line. */
static void put_description(FILE *file, const struct scenario *scenario)
{
	char title[512];

	run_title(scenario, title, sizeof title);
	put_harmless(file, scenario->path);
	fputs(": ", file);
	put_harmless(file, title);
}

/* A double-quoted text: old harnesses read no other form of several lines. */
static void put_text(FILE *file, int indent, const char *key, const char *text)
{
	char *shown = printable_lines_copy(text);

	fprintf(file, "%*s%s: \"", indent, "", key);
	for (const char *at = shown; *at; at++) {
		if (*at == '\n')
			fputs("\\n", file);
		else if (*at == '"' || *at == '\\')
			fprintf(file, "\\%c", *at);
		else
			fputc(*at, file);
	}
	fputs("\"\n", file);
	free(shown);
}

static void put_failure(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(result->scenario, verdict);
	struct failure_details details = failure_details(result, verdict, NULL);

	fprintf(file, "    - rule: %s\n      line: %u\n      column: %u\n", verdict_id(result, verdict),
		scenario_own_position(result->scenario, verdict->at).line,
		scenario_own_position(result->scenario, verdict->at).column);
	if (verdict->step < result->scenario->step_count)
		fprintf(file, "      step: %u\n", verdict->step);
	if (verdict->hazard)
		fprintf(file, "      hazard: H%u\n", verdict->hazard);
	if (words.expected[0])
		put_text(file, 6, "expected", words.expected);
	put_text(file, 6, "came", words.came);
	if (words.why[0])
		put_text(file, 6, "why", words.why);
	for (uint32_t i = 0; i < details.count; i++)
		put_text(file, 6, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
	verdict_words_free(&words);
}

static void put_note(FILE *file, const char *what, const struct scenario *scenario, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(scenario, verdict);

	fprintf(file, "# %s, line %u: ", what, verdict->at.line);
	put_harmless(file, words.came);
	if (verdict->kind == VERDICT_WARNING && words.why[0]) {
		fputs("; ", file);
		put_harmless(file, words.why);
	}
	fputc('\n', file);
	verdict_words_free(&words);
}

static void put_comments(FILE *file, const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];
		char label[NOTE_LABEL_MAX];

		if (verdict->is_duplicate)
			continue;
		if (verdict->kind == VERDICT_HAZARD || verdict->kind == VERDICT_WARNING)
			put_note(file, note_label(verdict, label), result->scenario, verdict);
		else if (verdict->kind == VERDICT_FINDING)
			fprintf(file, "# finding %s, line %u\n", verdict_id(result, verdict), verdict->at.line);
		else if (verdict->kind == VERDICT_INERT)
			put_note(file, "this step changed nothing", result->scenario, verdict);
		else if (verdict->kind == VERDICT_REMARK || verdict->kind == VERDICT_UNHEARD)
			put_note(file, "remark", result->scenario, verdict);
	}
	if (result->vacuous)
		fputs("# no step expects anything\n", file);
}

static void put_summary(FILE *file, const struct run_result *result)
{
	char *text;

	if (result->failures) {
		const struct verdict first = first_failure(result);
		struct verdict_words words = verdict_words(result->scenario, &first);

		text = note_message(words.expected, words.came);
		put_text(file, 2, "message", text);
		free(text);
		verdict_words_free(&words);
	}
	if (!result->plain)
		fprintf(file, "  seed: %llu\n", (unsigned long long)result->seed);
	if (needs_reproducing(result)) {
		text = run_command_text(result);
		put_text(file, 2, "reproduce", text);
		free(text);
	}
}

static void put_run(FILE *file, const struct run_result *result, uint32_t number)
{
	put_comments(file, result);
	fprintf(file, "%s %u - ", result->failures && !result->same_as ? "not ok" : "ok", number);
	put_description(file, result->scenario);
	if (run_is_duplicate(result)) {
		fprintf(file, " # SKIP it fails by the same finding as %s\n", result->same_as->name);
		return;
	}
	fprintf(file, "\n  ---\n  trace: %s\n", result->hash);
	put_summary(file, result);
	if (result->failures)
		fputs("  failures:\n", file);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]) &&
		    !failure_is_repeat(result, result->verdicts, &result->verdicts[i]))
			put_failure(file, result, &result->verdicts[i]);
	if (result->stuck) {
		fprintf(file, "    - rule: %s\n", run_end_id(result));
		put_text(file, 6, "came", result->stuck);
	}
	fputs("  ...\n", file);
}

void report_tap(FILE *file, const struct results *results)
{
	fprintf(file, "TAP version 13\n1..%u\n", results->count + results->unrun_count + results->failure_count);
	if (results_have_core(results))
		fprintf(file, "# core: %s\n", core_description());
	for (uint32_t i = 0; i < results->count; i++)
		put_run(file, &results->runs[i], i + 1);
	for (uint32_t i = 0; i < results->unrun_count; i++) {
		fprintf(file, "ok %u - ", results->count + i + 1);
		put_description(file, results->unrun[i].scenario);
		fprintf(file, " # SKIP not run: %s\n", results->unrun[i].reason);
	}
	for (uint32_t i = 0; i < results->failure_count; i++) {
		fprintf(file, "not ok %u - %s\n  ---\n", results->count + results->unrun_count + i + 1,
			results->failures[i].name);
		put_text(file, 2, "message", results->failures[i].message);
		fputs("  ...\n", file);
	}
}
