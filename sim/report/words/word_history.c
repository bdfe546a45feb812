#include "sim/report/words/word_history.h"

#include <signal.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/report/words/observations.h"
#include "sim/report/words/program_events.h"
#include "sim/scenario/request_keys.h"
#include "sim/world/sender_event.h"

#define FIRST_ROWS 5u /* from the request on */
#define LAST_ROWS 7u
#define EARLIER_ROWS 2u /* the faults before the request */
#define NAMES_SHOWN 5u

struct word_row {
	uint64_t time_ns;
	char *text;
	uint32_t repeats; /* later readings with the same result */
	uint64_t repeated_ns;
};

struct word_rows {
	const struct scenario *scenario;
	uint32_t command;
	bool counts_copies;
	char word[16];
	struct word_row *all;
	uint32_t count, request_row;
};

/* NULL: the verdict names no command. */
static const struct account_event *find_start(const struct run_result *result, const struct verdict *verdict)
{
	for (uint32_t i = 0; verdict->command_plus_one && i < result->accounts.count; i++) {
		const struct account_event *event = &result->accounts.events[i];

		if (event->kind == OBSERVE_SENDER && event->count + 1 == verdict->command_plus_one &&
		    sender_event_decode(event->number).action == SENDER_STARTS_COMMAND)
			return event;
	}
	return NULL;
}

bool verdict_follows_word(const struct run_result *result, const struct verdict *verdict)
{
	return verdict->rule != RULE_REQUEST_HANGS && verdict->rule != RULE_REQUEST_FAILS &&
	       find_start(result, verdict);
}

/* ---- texts ---- */

static const char *instance_name(const struct scenario *scenario, uint32_t instance)
{
	const struct program_range instances = sender_instances(scenario);

	return instance < instances.count ? scenario->programs[instances.first + instance].name : "an instance";
}

static void print_instance_names(FILE *to, const struct scenario *scenario, uint64_t instances)
{
	for (uint32_t shown = 0; instances && shown < NAMES_SHOWN; shown++, instances &= instances - 1)
		(void)fprintf(to, "%s%s", shown ? ", " : "",
			      instance_name(scenario, (uint32_t)__builtin_ctzll(instances)));
	if (instances)
		(void)fprintf(to, " and %d more", __builtin_popcountll(instances));
}

static char *request_text(const struct word_rows *rows, const struct account_event *event)
{
	const struct sender_event sent = sender_event_decode(event->number);
	const char *name = instance_name(rows->scenario, sender_instance_on(rows->scenario, event->client));

	if (sent.action == SENDER_STARTS_COMMAND)
		return text_format("%s is sent the request %s", name, rows->word);
	return sent.status ? text_format("the request %s fails with status %u", rows->word, sent.status)
			   : text_format("%s acknowledges %s", name, rows->word);
}

/* The instances whose state has the word so often. Only a rule about copies tells the numbers above 1 apart. */
static uint64_t holders_of(const struct word_rows *rows, const struct account_word *entry, uint32_t copies)
{
	uint64_t instances = 0;

	for (; entry->instances; entry++)
		if (entry->command == rows->command && (!rows->counts_copies || entry->copies == copies))
			instances |= entry->instances;
	return instances;
}

/* NULL: no instance had a state. */
static char *reading_text(const struct word_rows *rows, const struct account_event *event)
{
	const struct account_word *words = event->payload;
	uint64_t readers = 0, listed = 0;
	struct text_stream text;

	if (!words->instances)
		return NULL;
	(void)fprintf(text_open(&text), "the states are read: %s is", rows->word);
	for (const struct account_word *entry = words; entry->instances; entry++) {
		readers |= entry->instances;
		if (entry->command != rows->command || entry->instances & listed)
			continue;
		(void)fputs(listed ? "; " : " ", text.file);
		if (rows->counts_copies)
			(void)fprintf(text.file, entry->copies == 1 ? "once " : "%u times ", entry->copies);
		(void)fputs("in ", text.file);
		print_instance_names(text.file, rows->scenario, holders_of(rows, words, entry->copies));
		listed |= holders_of(rows, words, entry->copies);
	}
	if (readers & ~listed) {
		(void)fputs(listed ? "; missing from " : " missing from ", text.file);
		print_instance_names(text.file, rows->scenario, readers & ~listed);
	}
	return text_close(&text);
}

static char *fault_text(const struct scenario *scenario, const struct account_event *event)
{
	struct text_stream text;

	wording_step(scenario, event->step, text_open(&text));
	return text_close(&text);
}

/* An exit that a step has caused has that step's row. */
static bool bears_on_word(const struct word_rows *rows, const struct account_event *event)
{
	if (!range_has_program(sender_instances(rows->scenario), event->program))
		return false;
	if (event->kind == OBSERVE_PROGRAM_ENDED)
		return event->number && event->number != 128 + SIGKILL && event->number != 128 + SIGTERM;
	return event->kind == OBSERVE_PROGRAM_LINE && strstr(event->payload, rows->word);
}

/* ---- rows ---- */

/* Takes the text, which may be NULL. */
static void add_row(struct word_rows *rows, const struct account_event *event, char *text)
{
	struct word_row *last = rows->count ? &rows->all[rows->count - 1] : NULL;

	if (!text)
		return;
	if (last && event->kind == OBSERVE_SENDER && strcmp(last->text, text) == 0) {
		last->repeats++;
		last->repeated_ns = event->time_ns;
		free(text);
		return;
	}
	rows->all = doubled(rows->all, rows->count, sizeof *rows->all);
	rows->all[rows->count++] = (struct word_row){event->time_ns, .text = text};
}

static void add_event_row(struct word_rows *rows, const struct account_event *event)
{
	if (event->kind == OBSERVE_SENDER && event->payload)
		add_row(rows, event, reading_text(rows, event));
	else if (event->kind == OBSERVE_SENDER && event->count == rows->command)
		add_row(rows, event, request_text(rows, event));
	else if (account_event_is_fault(event))
		add_row(rows, event, fault_text(rows->scenario, event));
	else if (bears_on_word(rows, event))
		add_row(rows, event, account_event_text(rows->scenario, event));
}

static bool is_row_shown(const struct word_rows *rows, uint32_t row)
{
	return (row + EARLIER_ROWS >= rows->request_row && row < rows->request_row + FIRST_ROWS) ||
	       (row >= rows->request_row && row + LAST_ROWS >= rows->count);
}

static void print_rows(FILE *to, const struct word_rows *rows)
{
	uint32_t omitted = 0;

	for (uint32_t i = 0; i < rows->count; i++) {
		const struct word_row *row = &rows->all[i];

		if (!is_row_shown(rows, i)) {
			omitted++;
			continue;
		}
		if (omitted)
			(void)fprintf(to, "%s(%u more)", ftell(to) ? "\n" : "", omitted);
		omitted = 0;
		(void)fputs(ftell(to) ? "\n" : "", to);
		print_event_time(row->time_ns, to);
		(void)fprintf(to, "  %s", row->text);
		if (row->repeats) {
			(void)fprintf(to, " (%u readings, until ", row->repeats + 1);
			print_event_time(row->repeated_ns, to);
			(void)fputc(')', to);
		}
	}
}

char *word_history(const struct run_result *result, const struct verdict *verdict, const struct account_event *end)
{
	const struct account_event *start = find_start(result, verdict);
	struct word_rows rows = {result->scenario, .command = verdict->command_plus_one - 1,
				 .counts_copies = verdict->rule == RULE_APPLIED_TWICE};
	struct text_stream text;

	(void)snprintf(rows.word, sizeof rows.word, WORD_FORMAT, rows.command);
	for (const struct account_event *event = result->accounts.events; event < end; event++) {
		if (event == start)
			rows.request_row = rows.count;
		if (event >= start ||
		    (account_event_is_fault(event) &&
		     (event->step + 1 >= verdict->faults_from_plus_one || event->step == start->step)))
			add_event_row(&rows, event);
	}
	print_rows(text_open(&text), &rows);
	while (rows.count)
		free(rows.all[--rows.count].text);
	free(rows.all);
	return text_close(&text);
}
