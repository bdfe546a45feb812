#include "sim/command/run/baseline_option.h"

#include <errno.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/text_set.h"
#include "sim/base/text_wrap.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"

#define BASELINE_BYTES_MAX (1u << 20)
#define CHANGES_WIDTH 100u
#define CHANGES_INDENT 4u

int baseline_option_read(struct baseline_option *option)
{
	const char *path = option->path, *error;
	uint32_t line = 0;
	size_t size;
	char *text;

	if (!path)
		return option->updates ? usage_error("--update requires --baseline FILE, the file that it writes")
				       : 0;
	if (!*path || strcmp(output_path(path), "-") == 0)
		return usage_error("--baseline expects a file, not '%s'", path);
	option->stored.accepts_all = option->updates;
	if (access(path, F_OK) != 0 && errno == ENOENT)
		return option->updates
			       ? 0
			       : input_error("votesim: the baseline %s does not exist: add --update to write it",
					     path);
	text = file_read(path, BASELINE_BYTES_MAX, true, &size, &error);
	if (!text)
		return input_error("votesim: cannot read the baseline %s: %s", path, error);
	error = size || !option->updates ? baseline_parse(&option->stored, text, size, &line) : NULL;
	free(text);
	return error ? input_error("votesim: %s:%u: %s", path, line, error) : 0;
}

void baseline_option_add_run(struct baseline_option *option, const struct run_result *result)
{
	if (option->path && !result->stuck)
		baseline_add_run(&option->present, result);
}

/* A scenario that has not run keeps its entries, unless the program no longer has that scenario. */
static void keep_unrun_entries(struct baseline_option *option)
{
	const uint32_t count = option->present.count;

	for (uint32_t i = 0; i < option->stored.count; i++) {
		const struct baseline_entry *entry = &option->stored.entries[i];
		const struct probe_baseline of_runs = {.entries = option->present.entries, .count = count};

		if (!baseline_lists(&of_runs, entry->scenario, NULL))
			(void)baseline_add(&option->present, entry->scenario, entry->key, entry->id);
	}
}

int baseline_option_finish(struct baseline_option *option, bool is_complete)
{
	struct text_stream text;
	int status = 0;

	option->is_complete = is_complete;
	if (option->is_selection || !is_complete)
		keep_unrun_entries(option);
	baseline_sort(&option->present);
	if (!option->updates || !is_complete)
		return 0;
	baseline_write(text_open(&text), &option->present, &option->stored);
	(void)text_close(&text);
	if (output_parent(option->path) != 0 || whole_file_write(option->path, text.text, text.size, NULL) != 0)
		status = cannot_write(option->path);
	option->is_written = status == 0;
	free(text.text);
	return status;
}

/* ---- the summary ---- */

struct baseline_difference { /* the failures that `own` lists, and `other` does not */
	const char *label;
	const struct probe_baseline *own, *other;
	bool needs_scenario; /* only in scenarios that `other` lists */
};

static bool is_in_difference(const struct baseline_difference *difference, uint32_t index)
{
	const struct baseline_entry *entry = &difference->own->entries[index];

	return *entry->id && !baseline_lists(difference->other, entry->scenario, entry->key) &&
	       (!difference->needs_scenario || baseline_lists(difference->other, entry->scenario, NULL));
}

static void print_scenarios_of_key(FILE *to, const struct baseline_difference *difference, const char *key)
{
	const struct baseline_entry *entries = difference->own->entries;
	const char *last = "";
	struct text_stream text;

	fprintf(text_open(&text), "%s: %s, in", difference->label, key);
	for (uint32_t i = 0; i < difference->own->count; i++) {
		if (strcmp(entries[i].key, key) != 0 || strcmp(entries[i].scenario, last) == 0 ||
		    !is_in_difference(difference, i))
			continue;
		fputs(*last ? ", " : " ", text.file);
		last = entries[i].scenario;
		put_printable(text.file, last);
	}
	fputs("  ", to);
	print_wrapped(to, text_close(&text), CHANGES_INDENT, CHANGES_INDENT, CHANGES_WIDTH);
	free(text.text);
}

/* Returns the number of its keys. */
static uint32_t print_baseline_difference(FILE *to, struct baseline_difference difference)
{
	struct texts keys = {0};
	uint32_t count = 0;

	for (uint32_t i = 0; i < difference.own->count; i++) {
		const char *key = difference.own->entries[i].key;

		if (is_in_difference(&difference, i) && texts_number(&keys, key, strlen(key)) == count) {
			print_scenarios_of_key(to, &difference, key);
			count++;
		}
	}
	texts_free(&keys);
	return count;
}

static uint32_t count_unlisted_scenarios(const struct baseline_option *option)
{
	const struct baseline_entry *entries = option->present.entries;
	uint32_t count = 0;

	for (uint32_t i = 0; i < option->present.count; i++)
		if (!i || strcmp(entries[i - 1].scenario, entries[i].scenario) != 0)
			count += !baseline_lists(&option->stored, entries[i].scenario, NULL);
	return count;
}

void baseline_option_print(const struct baseline_option *option, FILE *to)
{
	const uint32_t unlisted = option->updates ? 0 : count_unlisted_scenarios(option);
	uint32_t changes = unlisted;

	changes += print_baseline_difference(
		to, (struct baseline_difference){"new since the baseline", &option->present, &option->stored, true});
	changes += print_baseline_difference(
		to, (struct baseline_difference){"no longer fails", &option->stored, &option->present, false});
	if (unlisted)
		fprintf(to, "  %u scenario%s not in the baseline, so any of its ids is accepted there\n", unlisted,
			unlisted == 1 ? " is" : "s are");
	if (option->is_written)
		print_escaped_line(to, "wrote the baseline %s", option->path);
	else if (option->updates)
		print_escaped_line(to, "the baseline %s was not written%s", option->path,
				   option->is_complete ? "" : ", because the probe is incomplete");
	else if (changes)
		print_escaped_line(to, "--update writes these changes to %s", option->path);
}

void baseline_option_free(struct baseline_option *option)
{
	baseline_free(&option->stored);
	baseline_free(&option->present);
}
