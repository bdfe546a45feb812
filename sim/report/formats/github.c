/*
 * GitHub workflow commands. GitHub shows ten annotations per level and job step, so the most severe come first and
 * the last one counts the rest.
 */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/report/formats/diagnostics.h"
#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/report/formats/repository.h"
#include "sim/report/formats/annotation_place.h"
#include "sim/base/printable.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"
#include "sim/report/words/repeated_failures.h"
#include "sim/report/words/failure_details.h"

#define SHOWN 10u      /* per level and job step */
#define TITLE_MAX 250u /* GitHub's limit is 255 characters */

static const struct level {
	const char *command, *more;
	enum note_kind last; /* the least severe kind at this level */
} levels[] = {
	{"error", "failures: see the job log", NOTE_FAILED_EXPECTATION},
	{"warning", "hazards, warnings and steps that changed nothing: votesim run -v shows them all",
	 NOTE_WITHOUT_EFFECT},
	{"notice", "remarks: votesim run -v shows them all", NOTE_REMARK},
};

/* Matches the prefixes of "##[" and "##vso[", which CI runners treat as commands. */
static bool follows_hashes(const char *text, const char *at)
{
	while (at > text && at[-1] >= 'a' && at[-1] <= 'z')
		at--;
	return at - text >= 2 && at[-1] == '#' && at[-2] == '#';
}

/*
 * Percent-encodes '%', newlines and the characters in `special` (":," in a property, which is one line), and defuses
 * "##[".
 */
static void write_escaped(FILE *file, const char *text, const char *special)
{
	char *shown = *special ? printable_copy(text) : printable_lines_copy(text);

	for (const char *at = shown; *at; at++) {
		if (*at == '%' || *at == '\n' || strchr(special, *at))
			fprintf(file, "%%%02X", (unsigned)(unsigned char)*at);
		else if (*at == '[' && follows_hashes(shown, at))
			fputs("\\u005b", file);
		else
			fputc(*at, file);
	}
	free(shown);
}

static void write_command_head(FILE *file, const char *command, const char *given_path, struct position at,
			       const char *title)
{
	char *shown = printable_copy(title), *path = repository_path(given_path);

	shown[utf8_cut(shown, strlen(shown), TITLE_MAX)] = 0;
	fprintf(file, "::%s file=", command);
	write_escaped(file, path, ":,");
	free(path);
	if (at.line)
		fprintf(file, ",line=%u", at.line);
	if (at.line && position_column(at))
		fprintf(file, ",col=%u", position_column(at));
	fputs(",title=", file);
	write_escaped(file, shown, ":,");
	free(shown);
	fputs("::", file);
}

/* A further line of an annotation, unless `text` is empty. */
static void write_detail(FILE *file, const char *label, const char *text)
{
	if (!*text)
		return;
	fprintf(file, "%%0A%s ", label);
	write_escaped(file, text, "");
}

static void write_reproduce(FILE *file, const struct run_result *run)
{
	char *command = run_command_text(run);

	if (!run->plain)
		fprintf(file, "%%0Aseed %llu", (unsigned long long)run->seed);
	write_detail(file, "reproduce", command);
	free(command);
}

static void write_note(FILE *file, const char *command, const struct report_note *note)
{
	const struct verdict *verdict = note->verdict;
	struct verdict_words words = verdict_words(note->run->scenario, verdict);
	char *round = wording_round(note->run->scenario, verdict->step), label[NOTE_LABEL_MAX], title[512];
	struct failure_details details = note_details(note);
	const struct annotation_place place = annotation_place_of(note->run, verdict);

	run_title(note->run->scenario, title, sizeof title);
	write_command_head(file, command, place.path, place.at, title);
	free(place.path);
	if (*note_label(verdict, label))
		fprintf(file, "%s: ", label);
	if (words.expected[0]) {
		write_escaped(file, "expected ", "");
		write_escaped(file, words.expected, "");
		write_escaped(file, "\ngot ", "");
	}
	write_escaped(file, words.came, "");
	write_detail(file, "why", words.why);
	for (uint32_t i = 0; i < details.count; i++)
		write_detail(file, details.all[i].label, details.all[i].text);
	failure_details_free(&details);
	write_detail(file, "in", round);
	verdict_words_free(&words);
	free(round);
	if (verdict->rule < check_rule_count) {
		write_detail(file, "rule", verdict_id(note->run, verdict));
		fputs(": ", file);
		write_escaped(file, check_rules[verdict->rule].says, "");
	}
	if (note->kind <= NOTE_HAZARD && needs_reproducing(note->run))
		write_reproduce(file, note->run);
	fputc('\n', file);
}

/* Of one level. */
struct annotation_counts {
	uint32_t written; /* about the whole job */
	uint64_t notes;   /* with those that the results did not keep */
};

/* Writes the consecutive notes of one level, and returns the first note of the next. */
static const struct report_note *write_level(FILE *file, const struct level *level, struct annotation_counts counts,
					     const struct report_note *note, const struct report_note *end)
{
	const uint32_t room = SHOWN - counts.written, limit = counts.notes > room ? room - 1 : room;
	uint32_t shown = 0;

	for (; note < end && note->kind <= level->last; note++)
		if (shown < limit) {
			write_note(file, level->command, note);
			shown++;
		}
	if (counts.notes > room)
		fprintf(file, "::%s title=votesim::and %llu more %s\n", level->command,
			(unsigned long long)(counts.notes - shown), level->more);
	return note;
}

/* Repeats of a failure share its annotation. */
static uint32_t count_distinct_failures(const struct run_result *run)
{
	uint32_t count = run->failures;

	for (uint32_t i = 0; i < run->verdict_count; i++)
		count -= verdict_fails(&run->verdicts[i]) && failure_is_repeat(run, run->verdicts, &run->verdicts[i]);
	return run->same_as ? 0 : count;
}

static uint32_t count_distinct_remarks(const struct run_result *run)
{
	uint32_t count = run->remarks;

	for (uint32_t i = 0; i < run->verdict_count; i++)
		count -= run->verdicts[i].kind == VERDICT_REMARK && run->verdicts[i].is_duplicate;
	return count;
}

static void write_not_run(FILE *file, const struct results *results)
{
	fprintf(file, "::warning title=votesim::%u not run, such as ", results->unrun_count);
	write_escaped(file, results->unrun[0].scenario->path, "");
	fputs(": ", file);
	write_escaped(file, results->unrun[0].reason, "");
	fputc('\n', file);
}

/* As one annotation, which comes first, so that it is among those that are shown. */
static void write_job_failures(FILE *file, const struct results *results)
{
	for (uint32_t i = 0; i < results->failure_count; i++) {
		fputs(i ? "%0A" : "::error title=votesim::", file);
		write_escaped(file, results->failures[i].message, "");
	}
	if (results->failure_count)
		fputc('\n', file);
}

void report_github(FILE *file, const struct results *results)
{
	struct annotation_counts counts[countof(levels)] = {{.written = results->failure_count > 0},
							    {.written = results->unrun_count && !results->mistaken}};
	struct report_notes notes;
	const struct report_note *next;

	for (uint32_t i = 0; i < results->count; i++) {
		counts[0].notes += count_distinct_failures(&results->runs[i]);
		counts[1].notes += results->runs[i].inert;
		counts[2].notes += count_distinct_remarks(&results->runs[i]);
	}
	write_job_failures(file, results);
	notes_collect(&notes, results);
	counts[0].notes -= notes.repeats;
	for (uint32_t i = 0; i < notes.count; i++)
		counts[1].notes += notes.all[i].kind == NOTE_HAZARD || notes.all[i].kind == NOTE_WARNING;
	if (counts[1].written)
		write_not_run(file, results);
	notes_sort_worst_first(&notes);
	next = notes.all;
	for (size_t i = 0; notes.count && i < countof(levels); i++)
		next = write_level(file, &levels[i], counts[i], next, notes.all + notes.count);
	notes_free(&notes);
}

static void write_diagnostics(FILE *file, const struct diagnostics *diagnostics, bool errors)
{
	const char *command = errors ? "error" : "warning";
	uint32_t all = 0, shown = 0;

	for (uint32_t i = 0; i < diagnostics->count; i++)
		all += diagnostics->all[i].is_error == errors;
	for (uint32_t i = 0; i < diagnostics->count && shown < (all > SHOWN ? SHOWN - 1 : SHOWN); i++) {
		const struct diagnostic *diagnostic = &diagnostics->all[i];
		char title[64];

		if (diagnostic->is_error != errors)
			continue;
		(void)snprintf(title, sizeof title, "votesim %s", errors ? "error" : diagnostic->id);
		write_command_head(file, command, diagnostic->path, diagnostic->at, title);
		write_escaped(file, diagnostic->message, "");
		fputc('\n', file);
		shown++;
	}
	if (all > shown)
		fprintf(file, "::%s title=votesim::and %u more %ss: see the job log\n", command, all - shown,
			command);
}

void diagnostics_github(FILE *file, const struct diagnostics *diagnostics)
{
	write_diagnostics(file, diagnostics, true);
	write_diagnostics(file, diagnostics, false);
}
