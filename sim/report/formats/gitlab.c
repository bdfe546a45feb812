/*
 * GitLab's code quality report. GitLab merges issues with equal fingerprints, and marks an issue as new if the
 * previous pipeline did not have its fingerprint.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/formats/diagnostics.h"
#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/report/formats/repository.h"
#include "sim/report/formats/annotation_place.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/base/json_text.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"
#include "sim/base/xxhash.h"
#include "sim/report/words/failure_details.h"

static void write_description(struct json *json, const char *title, const char *round, const struct report_note *note)
{
	struct verdict_words words = verdict_words(note->run->scenario, note->verdict);
	char label[NOTE_LABEL_MAX], *message = note_message(words.expected, words.came);
	const char *colon = *note_label(note->verdict, label) ? ": " : "";
	struct failure_details details = note_details(note);
	struct text_stream text;
	FILE *to = text_open(&text);

	fprintf(to, "%s%s%s: %s%s%s", title, *round ? ", " : "", round, label, colon, message);
	if (words.why[0])
		fprintf(to, "; %s%s", words.expected[0] ? "why: " : "", words.why);
	for (uint32_t i = 0; i < details.count; i++)
		fprintf(to, "; %s: %s", details.all[i].label, details.all[i].text);
	failure_details_free(&details);
	if (note->kind <= NOTE_HAZARD && needs_reproducing(note->run)) {
		if (!note->run->plain)
			fprintf(to, "; seed %llu", (unsigned long long)note->run->seed);
		fputs("; reproduce: ", to);
		put_run_command(to, note->run);
	}
	json_shown_text(json, "description", text_close(&text));
	free(text.text);
	free(message);
	verdict_words_free(&words);
}

struct fingerprints {
	struct texts findings;
	uint32_t *counts; /* by finding: how often it has occurred; owned */
};

static void fingerprints_free(struct fingerprints *known)
{
	texts_free(&known->findings);
	free(known->counts);
}

/* Messages refer to other places as "line 12". */
static void remove_line_numbers(char *text)
{
	static const char word[] = "line ";

	for (char *at = strstr(text, word); at; at = strstr(at, word)) {
		const char *rest;

		at += strlen(word);
		rest = at + strspn(at, "0123456789");
		memmove(at, rest, strlen(rest) + 1);
	}
}

/* It has no position, so it survives edits elsewhere in the file. Equal findings are numbered in order. */
static void write_fingerprint(struct json *json, struct fingerprints *known, const char *path, const char *title,
			      const struct verdict *verdict)
{
	char *text = text_format("%s: %s: expected %s; got %s", path, title, verdict->expected, verdict->came);
	const uint32_t count = known->findings.count;
	char fingerprint[33];
	XXH128_hash_t hash;
	uint32_t finding;

	remove_line_numbers(text);
	finding = texts_number(&known->findings, text, strlen(text));
	if (finding == count) {
		known->counts = doubled(known->counts, count, sizeof *known->counts);
		known->counts[finding] = 0;
	}
	hash = XXH3_128bits_withSeed(text, strlen(text), known->counts[finding]++);
	free(text);
	snprintf(fingerprint, sizeof fingerprint, "%016llx%016llx", (unsigned long long)hash.high64,
		 (unsigned long long)hash.low64);
	json_text(json, "fingerprint", fingerprint);
}

static void write_location(struct json *json, const char *path, struct position at)
{
	json_open(json, "location", '{');
	json_text(json, "path", path);
	json_open(json, "lines", '{');
	json_number(json, "begin", at.line ? at.line : 1);
	json_close(json, '}');
	json_close(json, '}');
}

static void write_issue(struct json *json, struct fingerprints *known, const struct report_note *note)
{
	const struct verdict *verdict = note->verdict;
	char title[512], *round = wording_round(note->run->scenario, verdict->step);
	const struct annotation_place place = annotation_place_of(note->run, verdict);
	char *path = repository_path(place.path);

	run_title(note->run->scenario, title, sizeof title);
	json_open(json, NULL, '{');
	write_description(json, title, round, note);
	json_text(json, "check_name", verdict->kind == VERDICT_REMARK ? "remark" : verdict_id(note->run, verdict));
	write_fingerprint(json, known, path, title, verdict);
	json_text(json, "severity", note_fails(note) ? "major" : note->kind <= NOTE_WARNING ? "minor" : "info");
	write_location(json, path, place.at);
	json_close(json, '}');
	free(place.path);
	free(path);
	free(round);
}

/* A skipped run becomes a warning at the scenario's first line. */
static void write_skipped_issue(struct json *json, struct fingerprints *known, const struct skipped_run *skipped)
{
	const struct run_result run = {.scenario = skipped->scenario};
	struct verdict verdict = {
		.kind = VERDICT_REMARK, .rule = UINT32_MAX, .step = UINT32_MAX, .at = skipped->scenario->at};

	snprintf(verdict.came, sizeof verdict.came, "not run: %s", skipped->reason);
	write_issue(json, known, &(struct report_note){.run = &run, .verdict = &verdict, .kind = NOTE_WARNING});
}

static void write_diagnostic(struct json *json, struct fingerprints *known, const char *file,
			     const struct diagnostic *diagnostic)
{
	char *path = repository_path(file);

	json_open(json, NULL, '{');
	json_shown_text(json, "description", diagnostic->message);
	json_text(json, "check_name", diagnostic->id);
	write_fingerprint(json, known, path, diagnostic->message, &(struct verdict){0});
	json_text(json, "severity", diagnostic->is_error ? "major" : "minor");
	write_location(json, path, diagnostic->at);
	json_close(json, '}');
	free(path);
}

void report_gitlab(FILE *file, const struct results *results)
{
	struct json json = {.to = file};
	struct fingerprints known = {0};
	struct report_notes notes;

	notes_collect(&notes, results);
	json_open(&json, NULL, '[');
	for (uint32_t i = 0; i < notes.count; i++)
		write_issue(&json, &known, &notes.all[i]);
	for (uint32_t i = 0; i < results->unrun_count && !results->mistaken; i++)
		write_skipped_issue(&json, &known, &results->unrun[i]);
	for (uint32_t i = 0; i < results->failure_count; i++)
		write_diagnostic(&json, &known, results->failures[i].path,
				 &(struct diagnostic){true, job_failure_id(&results->failures[i]),
						      .message = results->failures[i].message});
	json_close(&json, ']');
	fputc('\n', file);
	fingerprints_free(&known);
	notes_free(&notes);
}

void diagnostics_gitlab(FILE *file, const struct diagnostics *diagnostics)
{
	struct json json = {.to = file};
	struct fingerprints known = {0};

	json_open(&json, NULL, '[');
	for (uint32_t i = 0; i < diagnostics->count; i++)
		write_diagnostic(&json, &known, diagnostics->all[i].path, &diagnostics->all[i]);
	json_close(&json, ']');
	fputc('\n', file);
	fingerprints_free(&known);
}
