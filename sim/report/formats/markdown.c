/*
 * What stands on a job's page: what held, by directory, and each failure with where it is.
 * GitHub shows nothing of a summary above a megabyte: each part is put together in memory,
 * the worst first, and stands there if there is room; what has none is counted.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/ensure.h"
#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/core_words.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/failure_details.h"

#define PAGE_BYTES 340000u /* of 1,048,576 for a step, in which the action runs two cores and a probe */
#define DIRECTORIES_SHOWN 100u
#define RUNS_SHOWN 50u
#define FAILURES_SHOWN 20u /* of a run */
#define REMARKS_SHOWN 50u
#define SKIPPED_SHOWN 20u

/* Text in a table or a heading: nothing in it is markup, or becomes a link. */
static void put_plain(FILE *file, const char *text)
{
	char *shown = printable_copy(text);

	for (const char *at = shown; *at; at++) {
		bool address = strncmp(at, "://", 3) == 0 || (at - shown >= 3 && strncmp(at - 3, "www.", 4) == 0);

		if (address || strchr("\\`*_{}[]<>()#+-!|~&", *at))
			fputc('\\', file);
		fputc(*at, file);
	}
	free(shown);
}

/* Every line of it as code, indented. */
static void put_code(FILE *file, const char *label, const char *text)
{
	char *shown = printable_lines_copy(text);

	fprintf(file, "      %-9s ", label);
	for (const char *at = shown; *at; at++) {
		fputc(*at, file);
		if (*at == '\n')
			fputs("                ", file);
	}
	fputc('\n', file);
	free(shown);
}

struct directory_tally {
	char name[256];
	struct tally_of_runs tally;
};

static int by_name(const void *a, const void *b)
{
	return strcmp(((const struct directory_tally *)a)->name, ((const struct directory_tally *)b)->name);
}

static int by_failures(const void *a, const void *b)
{
	const bool left = ((const struct directory_tally *)a)->tally.failed > 0,
		   right = ((const struct directory_tally *)b)->tally.failed > 0;

	return left != right ? right - left : by_name(a, b);
}

static void add_tally(struct tally_of_runs *sum, const struct tally_of_runs *tally)
{
	sum->runs += tally->runs;
	sum->failed += tally->failed;
	sum->with_hazard += tally->with_hazard;
	sum->with_finding += tally->with_finding;
	sum->vacuous += tally->vacuous;
	sum->callbacks += tally->callbacks;
}

static void put_tally(FILE *file, const struct tally_of_runs *tally)
{
	fprintf(file, " | %u | %u | %u | %u | %u | %llu |\n", tally->runs, tally->failed, tally->with_hazard,
		tally->with_finding, tally->vacuous, (unsigned long long)tally->callbacks);
}

/* Each directory once; returns how many there are. */
static uint32_t count_directories(const struct results *results, struct directory_tally *directories)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < results->count; i++) {
		results_directory(results->runs[i].scenario, directories[i].name, sizeof directories[i].name);
		results_count(&directories[i].tally, &results->runs[i]);
	}
	if (results->count)
		qsort(directories, results->count, sizeof *directories, by_name);
	for (uint32_t i = 0; i < results->count; i++) {
		if (count && strcmp(directories[count - 1].name, directories[i].name) == 0)
			add_tally(&directories[count - 1].tally, &directories[i].tally);
		else
			directories[count++] = directories[i];
	}
	if (count > DIRECTORIES_SHOWN)
		qsort(directories, count, sizeof *directories, by_failures);
	return count;
}

static void put_directories(FILE *file, const struct results *results)
{
	struct directory_tally *directories = allocate(results->count, sizeof *directories);
	struct tally_of_runs rest = {0};
	uint32_t count = count_directories(results, directories);

	fputs("| directory | runs | failed | hazard | finding | expects nothing | callbacks checked |\n"
	      "| --- | ---: | ---: | ---: | ---: | ---: | ---: |\n",
	      file);
	for (uint32_t i = 0; i < count; i++) {
		if (i >= DIRECTORIES_SHOWN) {
			add_tally(&rest, &directories[i].tally);
			continue;
		}
		fputs("| ", file);
		put_plain(file, *directories[i].name ? directories[i].name : "(no directory)");
		put_tally(file, &directories[i].tally);
	}
	if (count > DIRECTORIES_SHOWN) {
		fprintf(file, "| and %u more", count - DIRECTORIES_SHOWN);
		put_tally(file, &rest);
	}
	free(directories);
}

static void put_place(FILE *file, const struct scenario *scenario, const struct verdict *verdict)
{
	struct text_stream place;

	if (verdict->step >= scenario->step_count)
		return;
	wording_place(scenario, verdict->step, text_open(&place));
	fputs(", ", file);
	put_plain(file, text_close(&place));
	free(place.text);
}

static void put_failure(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	const struct scenario *scenario = result->scenario;
	struct verdict_words words = verdict_words(scenario, verdict);
	char label[NOTE_LABEL_MAX];
	struct failure_details details = failure_details(result, verdict, NULL);

	fputs("\n- ", file);
	put_plain(file, scenario_path_at(scenario, verdict->at));
	if (verdict->at.line)
		fprintf(file, ":%u:%u", verdict->at.line, position_column(verdict->at));
	put_place(file, scenario, verdict);
	if (*note_label(verdict, label))
		fprintf(file, ", %s", label);
	if (verdict->rule < check_rule_count)
		fprintf(file, ", rule %s: %s", verdict_id(result, verdict), check_rules[verdict->rule].says);
	fputs("\n\n", file);
	if (words.expected[0])
		put_code(file, "expected", words.expected);
	put_code(file, result->mistaken ? "mistake" : "got", words.came);
	if (words.why[0])
		put_code(file, "why", words.why);
	for (uint32_t i = 0; i < details.count; i++)
		put_code(file, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
	verdict_words_free(&words);
}

static void put_reproduce(FILE *file, const struct run_result *result)
{
	char *command = run_command_text(result);

	if (!result->plain)
		fprintf(file, "      %-9s %llu\n", "seed", (unsigned long long)result->seed);
	put_code(file, "reproduce", command);
	free(command);
}

static void put_run(FILE *file, const struct run_result *result)
{
	char title[512];
	uint32_t told = 0, repeats = 0;

	run_title(result->scenario, title, sizeof title);
	fputs("\n### ", file);
	put_plain(file, title);
	fputc('\n', file);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (failure_is_repeat(result, result->verdicts, &result->verdicts[i]))
			repeats += verdict_fails(&result->verdicts[i]);
		else if (verdict_fails(&result->verdicts[i]) && ++told <= FAILURES_SHOWN)
			put_failure(file, result, &result->verdicts[i]);
	if (told > FAILURES_SHOWN)
		fprintf(file, "\n- and %u more\n",
			result->failures - (result->stuck != NULL) - repeats - FAILURES_SHOWN);
	if (result->stuck) {
		fprintf(file, "\n- %s\n\n", run_end_expected(result));
		put_code(file, "got", result->stuck);
	}
	if (needs_reproducing(result)) {
		fputc('\n', file);
		put_reproduce(file, result);
	}
}

static void put_remark_line(FILE *file, const struct run_result *result, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(result->scenario, verdict);
	char label[NOTE_LABEL_MAX];

	fputs("- ", file);
	put_plain(file, scenario_path_at(result->scenario, verdict->at));
	fprintf(file, ":%u:%u: ", verdict->at.line, position_column(verdict->at));
	if (*note_label(verdict, label))
		fprintf(file, "%s: ", label);
	put_plain(file, words.came);
	if (verdict->kind == VERDICT_WARNING && words.why[0]) {
		fputs("; ", file);
		put_plain(file, words.why);
	}
	fputc('\n', file);
	if (verdict->kind == VERDICT_HAZARD) {
		fputc('\n', file);
		put_reproduce(file, result);
	}
	verdict_words_free(&words);
}

/* A run that failed, or, with a verdict, a remark. False: there is no room. */
static bool put_part(FILE *file, size_t *room, const struct run_result *result, const struct verdict *verdict)
{
	struct text_stream part;
	bool fits;

	if (verdict)
		put_remark_line(text_open(&part), result, verdict);
	else
		put_run(text_open(&part), result);
	(void)text_close(&part);
	fits = part.size <= *room;
	if (fits) {
		fputs(part.text, file);
		*room -= part.size;
	}
	free(part.text);
	return fits;
}

static void put_failed_runs(FILE *file, size_t *room, const struct results *results)
{
	bool *is_repeat = allocate(results->count + 1, sizeof *is_repeat);
	struct shared_causes shared = {0};
	uint32_t failed = 0, shown = 0, repeats = 0;

	for (uint32_t i = 0; i < results->count; i++) {
		is_repeat[i] = !results->runs[i].same_as && shared_causes_explain(&shared, i, &results->runs[i]);
		repeats += is_repeat[i];
	}
	for (enum note_kind kind = 0; kind <= NOTE_KINDS; kind++)
		for (uint32_t i = 0; i < results->count; i++) {
			const struct run_result *run = &results->runs[i];

			if (run->failures && !run->same_as && !is_repeat[i] && worst_note(run) == kind &&
			    failed++ == shown && shown < RUNS_SHOWN)
				shown += put_part(file, room, run, NULL);
		}
	if (failed > shown)
		fprintf(file, "\nand %u more\n", failed - shown);
	if (repeats)
		fprintf(file, "\n%u more %s in the same way.\n", repeats, repeats == 1 ? "run fails" : "runs fail");
	free(is_repeat);
}

static void put_notes(FILE *file, size_t *room, const struct results *results, enum note_kind kind,
		      const char *heading)
{
	uint32_t there = 0, shown = 0;

	for (uint32_t i = 0; i < results->count; i++)
		for (uint32_t k = 0; k < results->runs[i].verdict_count; k++) {
			const struct verdict *verdict = &results->runs[i].verdicts[k];

			if (note_kind_of(verdict) != kind)
				continue;
			if (!there)
				fprintf(file, "\n### %s\n\n", heading);
			if (there++ == shown && shown < REMARKS_SHOWN)
				shown += put_part(file, room, &results->runs[i], verdict);
		}
	if (there > shown)
		fprintf(file, "- and %u more\n", there - shown);
}

static void put_skipped(FILE *file, const struct results *results)
{
	fputs("\n### Not run\n\n", file);
	for (uint32_t i = 0; i < results->unrun_count && i < SKIPPED_SHOWN; i++) {
		char title[512];

		run_title(results->unrun[i].scenario, title, sizeof title);
		fputs("- ", file);
		put_plain(file, title);
		fputs(": ", file);
		put_plain(file, results->unrun[i].reason);
		fputc('\n', file);
	}
	if (results->unrun_count > SKIPPED_SHOWN)
		fprintf(file, "- and %u more\n", results->unrun_count - SKIPPED_SHOWN);
}

static void put_job_failures(FILE *file, const struct results *results)
{
	for (uint32_t i = 0; i < results->failure_count; i++) {
		fputs("**Failed:** ", file);
		put_plain(file, results->failures[i].message);
		fputs("\n\n", file);
	}
}

static void put_headline(FILE *file, const struct results *results)
{
	const struct tally_of_runs tally = results_count_all(results);

	if (tally.failed)
		fprintf(file, "## votesim: %u of %u run%s failed", tally.failed, tally.runs,
			tally.runs == 1 ? "" : "s");
	else if (tally.runs && results->failure_count)
		fprintf(file, "## votesim: failed, although %u run%s passed", tally.runs, tally.runs == 1 ? "" : "s");
	else if (tally.runs == 1)
		fputs("## votesim: 1 run passed", file);
	else if (tally.runs)
		fprintf(file, "## votesim: all %u runs passed", tally.runs);
	else
		fputs("## votesim: nothing was run", file);
	if (tally.with_hazard)
		fprintf(file, "; %u with a hazard", tally.with_hazard);
	if (tally.with_warning)
		fprintf(file, "; %u with a warning", tally.with_warning);
	if (results->unrun_count)
		fprintf(file, "; %u not run", results->unrun_count);
	fputs("\n\n", file);
	put_job_failures(file, results);
	if (results_have_core(results))
		fprintf(file, "Core: %s.\n\n", core_description());
}

static void put_coverage(FILE *file, const struct results *results)
{
	fputs("\n### Coverage\n\n| kind | covered | count | what counts |\n| --- | ---: | ---: | --- |\n", file);
	for (uint32_t i = 0; i < results->coverage_count; i++) {
		const struct coverage_figure *figure = &results->coverage[i];

		fputs("| ", file);
		put_plain(file, figure->name);
		fprintf(file, " | %u.%u %% | %u of %u | %s", figure->permille / 10, figure->permille % 10,
			figure->covered, figure->all, figure->meaning);
		if (figure->required_permille)
			fprintf(file, "; **threshold %u.%u %%: %s**", figure->required_permille / 10,
				figure->required_permille % 10,
				figure->permille < figure->required_permille ? "missed" : "met");
		fputs(" |\n", file);
	}
	if (results->coverage_excluded) {
		fputs("\nExcluded: ", file);
		put_plain(file, results->coverage_excluded);
		fputs(".\n", file);
	}
}

void report_markdown_coverage(FILE *file, const struct results *results)
{
	put_job_failures(file, results);
	put_coverage(file, results);
}

/* GitHub shows this summary, and no JUnit file. */
static void put_unchecked(FILE *file, const struct check_account *account)
{
	const char *heading = "\n### Not checked\n\n";

	for (uint32_t i = 0; i < account->count; i++) {
		char *text;

		if (account->entries[i].state == STATE_CHECKED)
			continue;
		text = check_entry_text(&account->entries[i]);
		fprintf(file, "%s- ", heading);
		put_plain(file, text);
		fputc('\n', file);
		free(text);
		heading = "";
	}
}

static void put_overview(FILE *file, const struct results *results)
{
	if (results->mistaken && !results->files_with_errors) {
		fputs("## votesim: nothing was run, the selection has an error\n", file);
	} else if (results->mistaken) {
		fprintf(file, "## votesim: nothing was run, there %s in %u of %u files\n",
			results->count == 1 ? "is an error" : "are errors", results->files_with_errors,
			results->files);
	} else {
		put_headline(file, results);
		put_directories(file, results);
		put_unchecked(file, &results->account);
		if (results->coverage_count)
			put_coverage(file, results);
	}
}

void report_markdown(FILE *file, const struct results *results)
{
	struct text_stream overview, skipped;
	size_t room = PAGE_BYTES;

	put_overview(text_open(&overview), results);
	(void)text_open(&skipped);
	if (results->unrun_count && !results->mistaken)
		put_skipped(skipped.file, results);
	fputs(text_close(&overview), file);
	(void)text_close(&skipped);
	room -= overview.size + skipped.size < room ? overview.size + skipped.size : room;
	put_failed_runs(file, &room, results);
	fputs(skipped.text, file);
	free(overview.text);
	free(skipped.text);
	put_notes(file, &room, results, NOTE_HAZARD, "Hazards");
	put_notes(file, &room, results, NOTE_WARNING, "Warnings");
	put_notes(file, &room, results, NOTE_WITHOUT_EFFECT, "Steps that changed nothing");
	put_notes(file, &room, results, NOTE_REMARK, "Remarks");
}
