/* GitHub's workflow commands. A step's page shows ten of each level: the worst come first, and the last says how many more there are. */
#include <stdlib.h>
#include <string.h>

#include "sim/report/formats/notes.h"
#include "sim/report/formats/report.h"
#include "sim/report/formats/repository.h"
#include "sim/base/printable.h"
#include "sim/judge/named_verdicts.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/verdicts.h"

#define SHOWN 10u      /* of a level, in a step */
#define TITLE_MAX 250u /* GitHub takes 255 characters */

static const struct level {
	const char *command, *more;
	enum note_kind last; /* the worst is what the level before leaves */
} levels[] = {
	{"error", "failures: the step's log has them all", NOTE_UNEXPECTED},
	{"warning", "hazards, warnings and steps that changed nothing: votesim run -v shows them all",
	 NOTE_WITHOUT_EFFECT},
	{"notice", "remarks: votesim run -v shows them all", NOTE_REMARK},
};

/* As in "##[" and "##vso[". */
static bool follows_hashes(const char *text, const char *at)
{
	while (at > text && at[-1] >= 'a' && at[-1] <= 'z')
		at--;
	return at - text >= 2 && at[-1] == '#' && at[-2] == '#';
}

/* A command's text: '%' and ends of lines as their code, and no "##["; in a property, which is one line, ':' and ',', too. */
static void put_escaped(FILE *file, const char *text, const char *more)
{
	char *shown = *more ? printable_copy(text) : printable_lines_copy(text);

	for (const char *at = shown; *at; at++) {
		if (*at == '%' || *at == '\n' || strchr(more, *at))
			fprintf(file, "%%%02X", (unsigned)(unsigned char)*at);
		else if (*at == '[' && follows_hashes(shown, at))
			fputs("\\u005b", file);
		else
			fputc(*at, file);
	}
	free(shown);
}

static void put_head(FILE *file, const char *command, const struct run_result *run, const struct verdict *verdict)
{
	char title[512], *shown, *path = repository_path(run->scenario->path);

	run_title(run->scenario, title, sizeof title);
	shown = printable_copy(title);
	shown[utf8_cut(shown, strlen(shown), TITLE_MAX)] = 0;
	fprintf(file, "::%s file=", command);
	put_escaped(file, path, ":,");
	free(path);
	if (verdict->at.line)
		fprintf(file, ",line=%u,col=%u", verdict->at.line, verdict->at.column);
	fputs(",title=", file);
	put_escaped(file, shown, ":,");
	free(shown);
	fputs("::", file);
}

static void put_note(FILE *file, const char *command, const struct report_note *note)
{
	const struct verdict *verdict = note->verdict;
	struct verdict_words words = verdict_words(note->run->scenario, verdict);
	char *round = wording_round(note->run->scenario, verdict->step), label[NOTE_LABEL_MAX];

	put_head(file, command, note->run, verdict);
	if (*note_label(verdict, label))
		fprintf(file, "%s: ", label);
	if (words.expected[0]) {
		put_escaped(file, "expected ", "");
		put_escaped(file, words.expected, "");
		put_escaped(file, "\ngot ", "");
	}
	put_escaped(file, words.came, "");
	if (words.why[0]) {
		put_escaped(file, "\nwhy ", "");
		put_escaped(file, words.why, "");
	}
	verdict_words_free(&words);
	if (*round) {
		put_escaped(file, "\nin ", "");
		put_escaped(file, round, "");
	}
	free(round);
	if (verdict->rule < check_rule_count) {
		put_escaped(file, "\nrule ", "");
		put_escaped(file, verdict_id(note->run, verdict), "");
		put_escaped(file, ": ", "");
		put_escaped(file, check_rules[verdict->rule].says, "");
	}
	fputc('\n', file);
}

/* The notes of a level stand one after the other. all: with those that the results have not kept. Returns the first of the next level. */
static const struct report_note *put_level(FILE *file, const struct level *level, uint64_t all,
					   const struct report_note *note, const struct report_note *end)
{
	const uint32_t most = all > SHOWN ? SHOWN - 1 : SHOWN;

	for (uint32_t shown = 0; note < end && note->kind <= level->last; note++)
		if (shown++ < most)
			put_note(file, level->command, note);
	if (all > SHOWN)
		fprintf(file, "::%s title=votesim::and %llu more %s\n", level->command,
			(unsigned long long)(all - most), level->more);
	return note;
}

static void put_not_run(FILE *file, const struct results *results)
{
	fprintf(file, "::warning title=votesim::%u not run, such as ", results->unrun_count);
	put_escaped(file, results->unrun[0].scenario->path, "");
	fputs(": ", file);
	put_escaped(file, results->unrun[0].reason, "");
	fputc('\n', file);
}

void report_github(FILE *file, const struct results *results)
{
	uint64_t all[sizeof levels / sizeof *levels] = {0};
	struct report_notes notes;
	const struct report_note *next;

	for (uint32_t i = 0; i < results->count; i++) {
		all[0] += results->runs[i].failures;
		all[1] += results->runs[i].inert;
		all[2] += results->runs[i].remarks;
	}
	notes_collect(&notes, results);
	for (uint32_t i = 0; i < notes.count; i++)
		all[1] += notes.all[i].kind == NOTE_HAZARD || notes.all[i].kind == NOTE_WARNING;
	if (results->unrun_count && !results->mistaken)
		put_not_run(file, results);
	notes_sort_worst_first(&notes);
	next = notes.all;
	for (size_t i = 0; notes.count && i < sizeof levels / sizeof *levels; i++)
		next = put_level(file, &levels[i], all[i], next, notes.all + notes.count);
	notes_free(&notes);
}
