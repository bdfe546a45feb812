#include "sim/command/run/baseline_option.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/probe/client_scenarios.h"

#define BASELINE_BYTES_MAX (1u << 20)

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
	option->stored.cuts_all_power = probe_selects_only_outages; /* a name is a pattern for itself */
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
	const struct probe_baseline *stored = &option->stored;

	if (!option->path || result->stuck)
		return;
	baseline_add_run(&option->present, result);
	for (const struct baseline_entry *each = stored->entries; each && each < stored->entries + stored->count;
	     each++)
		if (*each->id && strcmp(each->scenario, result->scenario->name) == 0 &&
		    !baseline_rule_was_checked(result, each->id) &&
		    !baseline_lists(&option->present, each->scenario, each->key))
			(void)baseline_add(&option->unchecked, each->scenario, each->key, each->id);
}

bool baseline_option_has_scenario(const struct baseline_option *option, const char *name)
{
	const struct scenario_source *source = option->source;
	const char *each;

	for (uint32_t i = 0; (each = source->scenario_name(source->ctx, i)); i++)
		if (strcmp(each, name) == 0)
			return true;
	return false;
}

/* Has --only or --shard left out what would decide this line? */
static bool is_left_out(const struct baseline_option *option, const struct check_account *account,
			const struct baseline_entry *line)
{
	const struct check_entry *check = check_account_find(account, line->key);

	if (baseline_entry_is_run(line))
		return option->source->selection->only || baseline_option_has_scenario(option, line->scenario);
	if (strcmp(line->scenario, BASELINE_FACT) == 0)
		return option->source->selection->only && !check_account_fact(account, line->key);
	if (!check || (check->state == STATE_NOT_CHECKED && check->demand == DEMAND_NONE))
		return option->source->selection->only;
	return check->state == STATE_NOT_CHECKED && check->demand == DEMAND_LEFT_OUT;
}

/* Adds to `lines` what the runs have shown, and the stored lines of which they say nothing. */
static int merge_lines(const struct baseline_option *option, const struct check_account *account,
		       struct probe_baseline *lines)
{
	const struct probe_baseline *present = &option->present, *stored = &option->stored;

	for (const struct baseline_entry *each = present->entries; each && each < present->entries + present->count;
	     each++)
		(void)baseline_add(lines, each->scenario, each->key, each->id);
	for (uint32_t i = 0; i < account->count; i++)
		if (account->entries[i].state == STATE_CHECKED &&
		    strncmp(account->entries[i].id, BASELINE_CHECK_ID, strlen(BASELINE_CHECK_ID)) != 0)
			(void)baseline_add(lines, BASELINE_CHECKED, account->entries[i].id, "");
	for (uint32_t i = 0; i < account->fact_count; i++)
		(void)baseline_add(lines, BASELINE_FACT, account->facts[i].name, account->facts[i].value);
	for (const struct baseline_entry *each = stored->entries; each && each < stored->entries + stored->count;
	     each++) {
		if (baseline_lists(present, each->scenario, NULL) || !is_left_out(option, account, each))
			continue;
		if (each->conflict)
			return input_error("votesim: %s:%u: this merge conflict is about scenarios that were not "
					   "selected: run --update without %s",
					   option->path, each->conflict,
					   option->source->selection->is_shard ? "--shard" : "--only");
		(void)baseline_add(lines, each->scenario, each->key, each->id);
	}
	baseline_sort(lines);
	return 0;
}

static int write_lines(const struct baseline_option *option, const struct probe_baseline *lines)
{
	struct text_stream text;
	int status = 0;

	baseline_write(text_open(&text), lines, &option->stored);
	(void)text_close(&text);
	if (whole_file_write(option->path, text.text, text.size, NULL) != 0)
		status = cannot_write(option->path);
	free(text.text);
	return status;
}

/* Shards may run side by side. The file itself is replaced, so its directory has the lock. -1: there is none. */
static int lock_directory(const char *path)
{
	char *directory = text_format("%.*s.", (int)(basename(path) - path), path);
	const int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	free(directory);
	if (fd >= 0)
		(void)flock(fd, LOCK_EX);
	return fd;
}

int baseline_option_finish(struct baseline_option *option, const struct check_account *account, bool is_complete)
{
	struct baseline_option latest;
	struct probe_baseline lines = {0};
	int lock, status;

	option->is_complete = is_complete;
	baseline_sort(&option->present);
	if (!option->updates || !is_complete)
		return 0;
	if (output_parent(option->path) != 0)
		return cannot_write(option->path);
	lock = lock_directory(option->path);
	latest = *option;
	latest.stored = (struct probe_baseline){0};
	status = baseline_option_read(&latest);
	if (status == 0)
		status = merge_lines(&latest, account, &lines);
	if (status == 0)
		status = write_lines(&latest, &lines);
	if (lock >= 0)
		(void)close(lock);
	option->is_written = status == 0;
	baseline_free(&latest.stored);
	baseline_free(&lines);
	return status;
}

void baseline_option_free(struct baseline_option *option)
{
	baseline_free(&option->stored);
	baseline_free(&option->present);
	baseline_free(&option->unchecked);
	baseline_free(&option->unrun);
	free(option->weaker);
}
