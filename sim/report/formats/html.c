/*
 * The page is a template with one hole: all that is known goes into it as JSON. What
 * happened in a run goes as columns of numbers, each the difference to the one before,
 * repeats counted: no library is needed to read or write them, and the bytes are the
 * same on every machine.
 */
#include "sim/report/formats/html.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/formats/history.h"
#include "sim/report/words/word_history.h"
#include "sim/report/formats/report.h"
#include "sim/base/text_file.h"
#include "sim/base/json_text.h"
#include "sim/base/printable.h"
#include "sim/scenario/project.h"
#include "sim/stage/file_content.h"
#include "sim/stage/recorded_run.h"
#include "sim/report/words/verdicts.h"
#include "sim/base/xml_text.h"

#define SOURCE_MAX (64u << 20)
#define FAILURES_AS_TEXT 100u

/* The template, from reports/html/src, as built by `make report-template`. */
static const unsigned char report_template[] = {
#embed "reports/html/dist/report.html"
};

static const char hole[] = "<!--votesim-data-->", text_hole[] = "<!--votesim-text-->";

/* ---- columns ---- */

struct column {
	unsigned char *bytes; /* owned */
	size_t size, room;
	uint64_t last, step; /* step: the difference that is being repeated */
	uint64_t repeats;
};

static void put_varint(struct column *column, uint64_t number)
{
	if (column->size + 10 > column->room) {
		column->room = 2 * column->room + 64;
		column->bytes = reallocate(column->bytes, column->room, 1);
	}
	for (; number >= 128; number >>= 7)
		column->bytes[column->size++] = (unsigned char)(number | 128);
	column->bytes[column->size++] = (unsigned char)number;
}

/* A difference: its sign in the second bit, in the lowest whether a count of further repeats follows. */
static void end_repeats(struct column *column)
{
	int64_t step = (int64_t)column->step;
	uint64_t zigzag = step < 0 ? 2 * (uint64_t)-step - 1 : 2 * (uint64_t)step;

	if (column->repeats == 0)
		return;
	put_varint(column, 2 * zigzag + (column->repeats > 1));
	if (column->repeats > 1)
		put_varint(column, column->repeats - 2);
	column->repeats = 0;
}

static void column_add(struct column *column, uint64_t number)
{
	uint64_t step = number - column->last;

	if (column->repeats && step != column->step)
		end_repeats(column);
	column->step = step;
	column->last = number;
	column->repeats++;
}

static void column_end(struct column *column, struct json *json, const char *name)
{
	end_repeats(column);
	json_base64(json, name, column->bytes, column->size);
	free(column->bytes);
}

/* ---- runs ---- */

enum { COLUMN_TIME, COLUMN_STEP, COLUMN_NODE, COLUMN_CLIENT, COLUMN_TEXT, COLUMN_COUNT };

static void put_events(struct json *json, const struct history *history, struct texts *texts)
{
	static const char *const names[] = {"t", "step", "node", "client", "text"};
	struct column columns[COLUMN_COUNT] = {{0}};
	uint32_t *numbers = allocate(history->texts.count + 1u, sizeof *numbers);
	char left_out[HISTORY_WORDS];

	for (uint32_t i = 0; i < history->texts.count; i++) {
		size_t size;
		const char *text = texts_get(&history->texts, i, &size);

		numbers[i] = texts_number(texts, text, size);
	}
	for (uint64_t i = 0; i < history->count; i++) {
		const struct history_event *event = &history->events[i];

		column_add(&columns[COLUMN_TIME], event->time_ns);
		column_add(&columns[COLUMN_STEP], event->step);
		column_add(&columns[COLUMN_NODE], event->node + 1u); /* 0: none */
		column_add(&columns[COLUMN_CLIENT], event->client + 1u);
		column_add(&columns[COLUMN_TEXT], numbers[event->text]);
	}
	json_number(json, "count", history->count);
	if (!history_is_whole(history, left_out, sizeof left_out))
		json_text(json, "left_out", left_out);
	for (uint32_t i = 0; i < COLUMN_COUNT; i++)
		column_end(&columns[i], json, names[i]);
	free(numbers);
}

static void put_scenario(struct json *json, const struct scenario *scenario)
{
	char number[STEP_NUMBER_MAX];

	json_open(json, "nodes", '[');
	for (uint32_t i = 0; i < scenario->node_count; i++)
		json_number(json, NULL, scenario->nodes[i].nodeid);
	json_close(json, ']');
	json_open(json, "names", '['); /* by node; null: people know its id */
	for (uint32_t i = 0; i < scenario->node_count; i++)
		json_text(json, NULL, scenario->nodes[i].called);
	json_close(json, ']');
	json_open(json, "clients", '[');
	for (uint32_t i = 0; i < scenario->client_count; i++) {
		json_open(json, NULL, '{');
		json_shown_text(json, "name", scenario->clients[i].name);
		json_number(json, "node", scenario->clients[i].node);
		if (scenario->clients[i].real || scenario->clients[i].is_program)
			json_bool(json, "real", true);
		json_close(json, '}');
	}
	json_close(json, ']');
	json_open(json, "steps", '[');
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		json_open(json, NULL, '{');
		json_text(json, "verb", verb_name(step->verb));
		json_shown_text(json, "name", step->name);
		json_number(json, "line", scenario_own_position(scenario, step->at).line);
		if (scenario->has_repeats)
			json_text(json, "number", step_number(scenario, i, number));
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* By the index of each verdict: what `where` prints, if that is not its time_ns; whether it follows a word; and
 * whether the terminal reports it only with its cause. */
static void put_moments(struct json *json, const struct run_result *result)
{
	json_open(json, "moments", '[');
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];

		json_open(json, NULL, '{');
		if (verdict->violated_ns)
			json_number(json, "moment_ns", verdict_moment_ns(verdict));
		if (verdict_follows_word(result, verdict))
			json_bool(json, "follows_word", true);
		if (verdict->cause_plus_one && !*verdict->id)
			json_bool(json, "is_consequence", true);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void put_histories(struct json *json, const struct results *results, struct texts *texts)
{
	json_open(json, "histories", '[');
	for (uint32_t i = 0; i < results->count; i++) {
		const struct history *history = run_left(&results->runs[i], &history_watcher);

		ALWAYS(history != NULL);
		json_open(json, NULL, '{');
		put_scenario(json, results->runs[i].scenario);
		put_events(json, history, texts);
		if (history->have_steps_ended)
			json_number(json, "verdicts_of_steps", results->runs[i].accounts.verdicts_of_steps);
		put_moments(json, &results->runs[i]);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* ---- all ---- */

/* Ends of lines and tabs of other systems and editors: nothing that has to be seen. */
static void make_plain(char *text)
{
	char *to = text;

	for (const char *at = text; *at; at++)
		if (at[0] != '\r' || at[1] != '\n')
			*to++ = *at == '\t' ? ' ' : *at;
	*to = 0;
}

/* A corosync.conf, a CIB or a log that was given by mistake may have secrets. */
static bool may_show(const struct run_result *result)
{
	return !result->mistaken || is_project_path(result->scenario->path) ||
	       file_content_of(result->scenario->path) == CONTENT_SCENARIO;
}

/* Each file once, as it stands on disk; null: it cannot be read again, as standard input cannot. */
static void put_sources(struct json *json, const struct results *results)
{
	const char *last = NULL;

	json_open(json, "sources", '{');
	for (uint32_t i = 0; i < results->count; i++) {
		const char *path = results->runs[i].scenario->path, *why;
		char *text = NULL, *shown;
		size_t size;

		if (last && strcmp(last, path) == 0)
			continue;
		last = path;
		if (results->runs[i].scenario->generated)
			text = text_copy(results->runs[i].scenario->generated->text);
		else if (recorded_run_detect(path))
			text = recorded_run_scenario(path, &size);
		else if (strcmp(path, "-") != 0 && may_show(&results->runs[i]))
			text = file_read(path, SOURCE_MAX, true, &size, &why);
		if (text)
			make_plain(text);
		shown = printable_copy(path);
		json_shown_text(json, shown, text);
		free(shown);
		free(text);
	}
	json_close(json, '}');
}

/* The bytes of a row of "\u00NN", which is how a trace writes what is not ASCII; at: behind the last one. */
static void put_bytes(FILE *to, const char **at, const char *end)
{
	char bytes[TRACE_TEXT_MAX + 1], *shown;
	size_t count = 0;
	unsigned byte;

	while (end - *at >= 6 && memcmp(*at, "\\u00", 4) == 0 && count < TRACE_TEXT_MAX &&
	       sscanf(*at + 4, "%2x", &byte) == 1) {
		bytes[count++] = (char)byte;
		*at += 6;
	}
	ALWAYS(count > 0);
	bytes[count] = 0;
	shown = printable_copy(bytes);
	for (const char *c = shown; *c; c++) {
		if (*c == '\\')
			fputc('\\', to);
		fputc(*c, to);
	}
	free(shown);
}

/* The words of a trace line, as people may see them. */
static void put_words(FILE *to, const char *text, size_t size)
{
	const char *end = text + size;

	while (text < end) {
		if (*text == '\\' && text + 1 < end && text[1] == 'u') {
			put_bytes(to, &text, end);
			continue;
		}
		if (*text == '\\' && text + 1 < end)
			fputc(*text++, to);
		fputc(*text++, to);
	}
}

static void put_texts(struct json *json, const struct texts *texts)
{
	json_open(json, "texts", '[');
	for (uint32_t i = 0; i < texts->count; i++) {
		size_t size;
		const char *text = texts_get(texts, i, &size);

		fputs(i ? ",\n{" : "\n{", json->to);
		put_words(json->to, text, size);
		fputc('}', json->to);
	}
	json_close(json, ']');
}

/* By run: how to see it at a terminal. */
static void put_commands(struct json *json, const struct results *results)
{
	json_open(json, "commands", '[');
	for (uint32_t i = 0; i < results->count; i++) {
		char *command = run_command_text(&results->runs[i]);

		json_text(json, NULL, command);
		free(command);
	}
	json_close(json, ']');
}

static void put_coverage_figures(struct json *json, const struct results *results)
{
	json_text(json, "coverage_link", results->coverage_link);
	json_open(json, "coverage", '[');
	for (uint32_t i = 0; i < results->coverage_count; i++) {
		const struct coverage_figure *figure = &results->coverage[i];

		json_open(json, NULL, '{');
		json_shown_text(json, "name", figure->name);
		json_text(json, "meaning", figure->meaning);
		json_number(json, "covered", figure->covered);
		json_number(json, "all", figure->all);
		json_number(json, "permille", figure->permille);
		json_number(json, "required", figure->required_permille);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* A run that fails by it, or else one in which it is accepted. */
static void put_violation(struct json *json, const struct results *results, const struct check_entry *entry)
{
	uint32_t run = UINT32_MAX, best = 0;

	for (uint32_t i = 0; i < results->count; i++) {
		for (uint32_t k = 0; k < results->runs[i].verdict_count; k++) {
			const struct verdict *verdict = &results->runs[i].verdicts[k];
			const uint32_t rank = 1u + !verdict->is_duplicate + 2u * verdict_fails(verdict);

			if (rank > best && check_entry_is_violated_by(&results->account, entry, verdict)) {
				run = i;
				best = rank;
			}
		}
	}
	if (!best)
		return;
	json_number(json, "violated_in", run);
	json_bool(json, "is_known", best < 3);
}

/* In the words of the terminal's summary. */
static void put_account(struct json *json, const struct results *results)
{
	json_text(json, "finding_counts", results->finding_counts);
	json_open(json, "account", '[');
	for (uint32_t i = 0; i < results->account.count; i++) {
		const struct check_entry *entry = &results->account.entries[i];

		if (!check_entry_label(entry))
			continue;
		json_open(json, NULL, '{');
		json_shown_text(json, "subject", entry->subject);
		json_text(json, "label", check_entry_label(entry));
		json_shown_text(json, "reason", entry->reason);
		json_number(json, "count", entry->count);
		json_text(json, "unit", entry->unit);
		put_violation(json, results, entry);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* What the overview says was checked, beside the callbacks. */
static void put_checks(struct json *json, const struct results *results)
{
	uint64_t expectations = 0;

	for (uint32_t i = 0; i < results->count; i++)
		expectations += results->runs[i].expectations;
	json_number(json, "expectations", expectations);
}

static void put_data(FILE *to, const struct results *results)
{
	struct json json = {.to = to};
	struct texts texts = {0};

	fputs("{\"results\":", to);
	put_results(&json, results, json_shown_text);
	json.comma = true;
	put_checks(&json, results);
	put_account(&json, results);
	put_coverage_figures(&json, results);
	put_commands(&json, results);
	put_sources(&json, results);
	put_histories(&json, results, &texts);
	put_texts(&json, &texts);
	fputc('}', to);
	texts_free(&texts);
}

/* In a script element nothing may look like its end, or like a comment. */
static void put_harmless(FILE *file, const char *text, size_t size)
{
	const char *end = text + size;

	while (text < end) {
		const char *next = memchr(text, '<', (size_t)(end - text));

		fwrite(text, 1, (size_t)((next ? next : end) - text), file);
		if (!next)
			return;
		fputs("\\u003c", file);
		text = next + 1;
	}
}

void page_fill(FILE *file, const char *template, const char *end, const char *data, size_t size)
{
	const char *at = memmem(template, (size_t)(end - template), hole, strlen(hole));

	ALWAYS(at != NULL);
	fwrite(template, 1, (size_t)(at - template), file);
	fputs("<script type=\"application/json\" id=\"votesim-data\">", file);
	put_harmless(file, data, size);
	fputs("</script>", file);
	at += strlen(hole);
	fwrite(at, 1, (size_t)(end - at), file);
}

static void print_failures(FILE *to, const struct results *results)
{
	const struct tally_of_runs tally = results_count_all(results);
	uint32_t count = 0;

	fprintf(to, "%u failed, %u passed, %u not run\n", tally.failed, tally.runs - tally.failed,
		results->unrun_count);
	for (uint32_t i = 0; i < results->failure_count; i++) {
		put_printable(to, results->failures[i].message);
		fputc('\n', to);
	}
	for (uint32_t number = 0; number < results->count; number++) {
		const struct run_result *run = &results->runs[number];
		struct verdicts verdicts = {.out = to, .err = to};

		for (uint32_t i = 0; i < run->verdict_count; i++)
			if (verdict_fails(&run->verdicts[i]) && !run->verdicts[i].is_duplicate &&
			    count++ < FAILURES_AS_TEXT)
				verdicts_print_one(&verdicts, run, &run->verdicts[i]);
		if (run->stuck && !run->same_as && count++ < FAILURES_AS_TEXT)
			verdicts_print_stuck(&verdicts, run);
	}
	if (count > FAILURES_AS_TEXT)
		fprintf(to, "and %u more\n", count - FAILURES_AS_TEXT);
}

/* The page shows the failures as text if its script does not run, or fails. Returns the rest of the template. */
static const char *write_page_text(FILE *file, const struct results *results)
{
	const char *at = memmem(report_template, sizeof report_template, text_hole,
				strlen(text_hole));
	struct text_stream text;

	ALWAYS(at != NULL);
	fwrite(report_template, 1, (size_t)(at - (const char *)report_template), file);
	print_failures(text_open(&text), results);
	for (const char *c = text_close(&text); *c; c++)
		xml_write_char(file, *c);
	free(text.text);
	return at + strlen(text_hole);
}

void page_write(FILE *file, const struct results *results)
{
	const char *rest = write_page_text(file, results);
	struct text_stream data;

	put_data(text_open(&data), results);
	(void)text_close(&data);
	page_fill(file, rest, (const char *)report_template + sizeof report_template, data.text, data.size);
	free(data.text);
}
