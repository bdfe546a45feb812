/*
 * The form that Jenkins, GitLab and GitHub's actions read. Times are virtual: the same
 * bytes for the same runs.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/report/formats/repository.h"
#include "sim/base/printable.h"
#include "sim/base/xml_text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/failure_details.h"

/* Of one line or, as a verdict has them, of several. */
static void put_shown(FILE *file, char *shown)
{
	for (const char *at = shown; *at; at++) {
		if (*at == '#' && at[1] == '#') /* see sim/base/log_guard.h */
			fputs("&#35;", file);
		else
			xml_write_char(file, *at);
	}
	free(shown);
}

static void put_text(FILE *file, const char *text)
{
	put_shown(file, printable_copy(text));
}

static void put_lines(FILE *file, const char *text)
{
	put_shown(file, printable_lines_copy(text));
}

static void put_where(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	put_text(file, scenario_path_at(result->scenario, verdict->at));
	if (verdict->at.line)
		fprintf(file, ":%u:%u", verdict->at.line, position_column(verdict->at));
	fputs(": ", file);
}

/* What ids and line do not say: who is meant, and in which round it happened. */
static void put_more(FILE *file, const struct run_result *result, const struct verdict *verdict, bool line)
{
	char *names = verdict_node_legend(result->scenario, verdict),
	     *round = wording_round(result->scenario, verdict->step);

	if (*names)
		fprintf(file, line ? " (%s)" : "&#10;%s", names);
	if (*round)
		fputs(line ? ", " : "&#10;", file);
	put_shown(file, round);
	free(names);
}

static void put_failure(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	char label[NOTE_LABEL_MAX];
	struct failure_details details = failure_details(result, verdict, NULL);

	put_where(file, result, verdict);
	if (*note_label(verdict, label))
		fprintf(file, "%s: ", label);
	if (verdict->expected[0]) {
		fputs("expected: ", file);
		put_lines(file, verdict->expected);
		fputs("&#10;got: ", file);
	}
	put_lines(file, verdict->came);
	if (verdict->why[0]) {
		fputs("&#10;why: ", file);
		put_lines(file, verdict->why);
	}
	for (uint32_t i = 0; i < details.count; i++) {
		fprintf(file, "&#10;%s: ", details.all[i].label);
		put_lines(file, details.all[i].text);
	}
	failure_details_free(&details);
	put_more(file, result, verdict, false);
}

static void put_failures_head(FILE *file, const char *type, const struct run_result *result,
			      const struct verdict *first, bool is_end)
{
	char *message = note_message(first->warning || is_end ? "" : first->expected, first->came);
	char label[NOTE_LABEL_MAX];

	fputs("      <failure type=\"", file);
	put_text(file, type);
	fputs("\" message=\"", file);
	put_where(file, result, first);
	if (*first->id)
		fprintf(file, "%s: ", first->id);
	if (first->hazard)
		fprintf(file, "%s: ", note_label(first, label));
	put_lines(file, message);
	free(message);
	put_more(file, result, first, true);
	if (result->failures > 1)
		fprintf(file, " (and %u more)", result->failures - 1);
	fputs("\">", file);
}

static void put_reproduce(FILE *file, const struct run_result *result)
{
	char *command;

	if (!result->plain)
		fprintf(file, "&#10;seed: %llu", (unsigned long long)result->seed);
	if (!needs_reproducing(result))
		return;
	command = run_command_text(result);
	fputs("&#10;reproduce: ", file);
	put_text(file, command);
	free(command);
}

/* Readers show one element of a run, or its text alone: it has all failures, the first of them in its attributes, too. */
static void put_failures(FILE *file, const struct run_result *result)
{
	const struct verdict end = result->stuck ? verdict_of_unfinished_run(result) : (struct verdict){0};
	const struct verdict *first = NULL;
	uint32_t told = result->stuck != NULL;

	if (!result->failures)
		return;
	for (uint32_t i = 0; !first && i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]) && !result->verdicts[i].is_duplicate &&
		    !result->verdicts[i].cause_plus_one)
			first = &result->verdicts[i];
	put_failures_head(file, first ? verdict_id(result, first) : run_end_id(result), result, first ? first : &end,
			  !first && (result->interrupted || result->not_executed));
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		if (!verdict_fails(&result->verdicts[i]))
			continue;
		told++;
		if (failure_is_repeat(result, first, &result->verdicts[i]))
			continue;
		if (&result->verdicts[i] != first)
			fputs("&#10;&#10;", file);
		put_failure(file, result, &result->verdicts[i]);
	}
	if (result->failures > told)
		fprintf(file, "&#10;&#10;and %u more", result->failures - told);
	if (result->stuck) {
		fputs(first ? "&#10;&#10;" : "", file);
		put_failure(file, result, &end);
	}
	put_reproduce(file, result);
	fputs("</failure>\n", file);
}

/* What is no failure, and worth a line. */
static void put_note(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	char label[NOTE_LABEL_MAX];

	if (!verdict_fails(verdict) && *note_label(verdict, label))
		fprintf(file, "&#10;%s ", label);
	else if (verdict->kind == VERDICT_FINDING)
		fprintf(file, "&#10;finding %s ", verdict_id(result, verdict));
	else if (verdict->kind == VERDICT_REMARK || verdict->kind == VERDICT_UNHEARD)
		fputs("&#10;remark ", file);
	else if (verdict->kind == VERDICT_INERT || verdict->kind == VERDICT_VACUOUS)
		fputs(verdict->kind == VERDICT_INERT ? "&#10;no effect " : "&#10;no expectation ", file);
	else
		return;
	put_where(file, result, verdict);
	put_lines(file, verdict->came);
	put_more(file, result, verdict, true);
	if (verdict->kind == VERDICT_WARNING && verdict->why[0]) {
		fputs("; ", file);
		put_lines(file, verdict->why);
	}
}

/* For readers a class is a package, a dot and a name: the file's ending goes, and no other dot stays. */
static void put_class(FILE *file, const char *path)
{
	char *class = text_copy(path), *ending = strrchr(class, '.');

	if (ending && ending > class && ending[-1] != '/' && !strchr(ending, '/'))
		*ending = 0;
	for (char *at = class; *at; at++)
		if (*at == '.')
			*at = '_';
	put_text(file, class);
	free(class);
}

static void put_time(FILE *file, uint64_t time_ms)
{
	fprintf(file, " time=\"%llu.%03u\"", (unsigned long long)(time_ms / 1000), (unsigned)(time_ms % 1000));
}

static uint64_t virtual_ms(const struct run_result *runs, uint32_t count)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < count; i++)
		sum += runs[i].virtual_ns / 1000000;
	return sum;
}

static void put_case_head(FILE *file, const struct scenario *scenario, uint64_t time_ms)
{
	char title[512], *path = repository_path(scenario->path);

	run_title(scenario, title, sizeof title);
	fputs("    <testcase classname=\"", file);
	put_class(file, path);
	fputs("\" name=\"", file);
	put_text(file, title);
	fputs("\" file=\"", file);
	put_text(file, path);
	fputc('"', file);
	put_time(file, time_ms);
	fputs(">\n", file);
	free(path);
}

static void put_case(FILE *file, const struct run_result *result)
{
	put_case_head(file, result->scenario, virtual_ms(result, 1));
	if (run_is_duplicate(result)) {
		fputs("      <skipped message=\"it fails by the same finding as ", file);
		put_text(file, result->same_as->name);
		fputs("\"/>\n", file);
	} else {
		put_failures(file, result);
	}
	fprintf(file, "      <system-out>trace %s", result->hash);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (!result->verdicts[i].is_duplicate)
			put_note(file, result, &result->verdicts[i]);
	if (result->limits) {
		fputs("&#10;note: ", file);
		put_text(file, result->limits);
	}
	if (!result->failures)
		put_reproduce(file, result);
	fputs("</system-out>\n    </testcase>\n", file);
}

static void put_suite_head(FILE *file, const char *path, uint32_t tests, uint32_t failed, uint32_t skipped,
			   uint64_t time_ms)
{
	fputs("  <testsuite name=\"", file);
	put_text(file, path);
	fprintf(file, "\" tests=\"%u\" failures=\"%u\" errors=\"0\" skipped=\"%u\"", tests, failed, skipped);
	put_time(file, time_ms);
	fputs(">\n", file);
}

/* The runs of one file, from `first` on; returns the first of the next. */
static uint32_t put_suite(FILE *file, const struct results *results, uint32_t first)
{
	const char *path = results->runs[first].scenario->path;
	struct tally_of_runs tally = {0};
	uint32_t end = first;

	while (end < results->count && strcmp(results->runs[end].scenario->path, path) == 0)
		results_count(&tally, &results->runs[end++]);
	put_suite_head(file, path, tally.runs, tally.failed - tally.duplicates, tally.duplicates,
		       virtual_ms(&results->runs[first], end - first));
	if (results_have_core(results))
		fprintf(file, "    <properties><property name=\"core\" value=\"%s\"/></properties>\n",
			core_description());
	for (uint32_t i = first; i < end; i++)
		put_case(file, &results->runs[i]);
	fputs("  </testsuite>\n", file);
	return end;
}

/* The same of those that were not run. */
static uint32_t put_unrun(FILE *file, const struct results *results, uint32_t first)
{
	const char *path = results->unrun[first].scenario->path;
	uint32_t end = first;

	while (end < results->unrun_count && strcmp(results->unrun[end].scenario->path, path) == 0)
		end++;
	put_suite_head(file, path, end - first, 0, end - first, 0);
	for (uint32_t i = first; i < end; i++) {
		put_case_head(file, results->unrun[i].scenario, 0);
		fputs("      <skipped message=\"not run: ", file);
		put_text(file, results->unrun[i].reason);
		fputs("\"/>\n    </testcase>\n", file);
	}
	fputs("  </testsuite>\n", file);
	return end;
}

static void put_account(FILE *file, const struct check_account *account)
{
	fputs("    <properties>\n", file);
	for (uint32_t i = 0; i < account->count; i++) {
		char *text = check_entry_text(&account->entries[i]);

		fprintf(file, "      <property name=\"%s:", check_state_name(account->entries[i].state));
		put_text(file, account->entries[i].id);
		fputs("\" value=\"", file);
		put_text(file, text);
		fputs("\"/>\n", file);
		free(text);
	}
	for (uint32_t i = 0; i < account->fact_count; i++)
		fprintf(file, "      <property name=\"fact:%s\" value=\"%s\"/>\n", account->facts[i].name, account->facts[i].value);
	fputs("    </properties>\n", file);
}

struct job_cases {
	uint32_t count, skipped;
};

static struct job_cases count_job_cases(const struct results *results)
{
	struct job_cases cases = {.count = results->failure_count};

	for (uint32_t i = 0; i < results->account.count; i++)
		if (!results->account.entries[i].has_job_failure) {
			cases.count++;
			cases.skipped += results->account.entries[i].state != STATE_CHECKED;
		}
	return cases;
}

/* Jenkins and GitLab show no properties, and drop a suite that has no test case. */
static void put_check_case(FILE *file, const struct check_entry *entry)
{
	const bool is_checked = entry->state == STATE_CHECKED;
	char *text = check_entry_text(entry);

	fputs("    <testcase classname=\"votesim\" name=\"check ", file);
	put_text(file, entry->id);
	fprintf(file, "\" time=\"0.000\">\n      %s", is_checked ? "<system-out>" : "<skipped message=\"");
	put_text(file, text);
	fprintf(file, "%s\n    </testcase>\n", is_checked ? "</system-out>" : "\"/>");
	free(text);
}

/* What belongs to no run. */
static void put_job_suite(FILE *file, const struct results *results)
{
	const struct job_cases cases = count_job_cases(results);

	put_suite_head(file, "votesim", cases.count, results->failure_count, cases.skipped, 0);
	if (results->account.count)
		put_account(file, &results->account);
	for (uint32_t i = 0; i < results->failure_count; i++) {
		const struct job_failure *failure = &results->failures[i];

		fputs("    <testcase classname=\"votesim\" name=\"", file);
		put_text(file, failure->name);
		fprintf(file, "\" time=\"0.000\">\n      <failure type=\"%s\" message=\"", job_failure_id(failure));
		put_text(file, failure->message);
		fputs("\">", file);
		put_text(file, failure->message);
		fputs("</failure>\n    </testcase>\n", file);
	}
	for (uint32_t i = 0; i < results->account.count; i++)
		if (!results->account.entries[i].has_job_failure)
			put_check_case(file, &results->account.entries[i]);
	fputs("  </testsuite>\n", file);
}

void report_junit(FILE *file, const struct results *results)
{
	const struct tally_of_runs tally = results_count_all(results);

	fprintf(file,
		"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"votesim\" tests=\"%u\" "
		"failures=\"%u\"",
		tally.runs + results->unrun_count + count_job_cases(results).count,
		tally.failed - tally.duplicates + results->failure_count);
	put_time(file, virtual_ms(results->runs, results->count));
	fputs(">\n", file);
	for (uint32_t i = 0; i < results->count;)
		i = put_suite(file, results, i);
	for (uint32_t i = 0; i < results->unrun_count;)
		i = put_unrun(file, results, i);
	if (results->failure_count || results->account.count)
		put_job_suite(file, results);
	fputs("</testsuites>\n", file);
}
