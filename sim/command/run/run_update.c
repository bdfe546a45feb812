#include "sim/command/run/run_update.h"

#include <errno.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/utf16.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/stage/recorded_run.h"
#include "sim/writing/fmt/difference.h"
#include "sim/writing/update/update.h"

int update_check_paths(char *const *paths, int count)
{
	struct stat status;

	for (int i = 0; i < count; i++) {
		if (strcmp(paths[i], "-") == 0 ||
		    (stat(paths[i], &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)))
			return usage_error("--update requires files or directories: it cannot replace '%s'",
					   paths[i]);
		if (recorded_run_detect(paths[i]))
			return usage_error("%s is a recording: use --update with the scenario", paths[i]);
	}
	return 0;
}

/* Without the byte order mark and carriage returns, which a diff would show in every line. */
static char *text_for_diff(const char *text)
{
	char *shown = text_copy(text), *to = shown;

	for (text += utf8_mark(text, strlen(text)); *text; text++)
		if (text[0] != '\r' || text[1] != '\n')
			*to++ = *text == '\r' ? (char)'\n' : *text;
	*to = '\0';
	return shown;
}

static void print_changes(FILE *out, const char *path, const char *old_text, const char *new_text)
{
	char *before = text_for_diff(old_text), *after = text_for_diff(new_text);

	if (difference_print(out, path, "updated", before, strlen(before), after, strlen(after)) != 0)
		(void)fprintf(stderr, "votesim: cannot run diff to show the changes: %s\n", strerror(errno));
	(void)fflush(out);
	free(before);
	free(after);
}

/* Keeps the encoding, and what an editor has saved during the runs. */
static int replace_scenario_file(const struct scenario_set *set, const char *text, FILE *out)
{
	const char *path = set->scenarios->path, *why = "";
	size_t size = 0, text_size = strlen(text);
	char *bytes = file_read_bytes(path, TREE_BYTES_MAX, true, &size, &why);
	const bool is_utf16 = bytes && utf16_is_marked(bytes, size);
	char *decoded = is_utf16 ? utf16_to_utf8(bytes, size, &size) : NULL;
	char *encoded = is_utf16 ? utf16_from_utf8(text, *bytes == '\xff', &text_size) : NULL;
	const char *current = is_utf16 ? decoded : bytes;
	int status = 0;

	if (current && strcmp(current, set->text) == 0) {
		if (whole_file_write(path, encoded ? encoded : text, text_size, NULL) == 0)
			print_changes(out, path, set->text, text);
		else
			status = cannot_write(path);
	} else if (!current || strcmp(current, text) != 0) { /* a link may lead to a file that is updated already */
		put_printable_first(stderr, path);
		(void)fputs(": not updated: the file has changed since it was read\n", stderr);
		status = EXIT_USAGE;
	}
	free(encoded);
	free(decoded);
	free(bytes);
	return status;
}

int update_files(const struct collection *collection, const struct run_options *options, bool only_fills, FILE *out)
{
	const struct scenario_set *set = collection->sets;
	int status = 0;

	for (uint32_t first = 0, end = 0; first < collection->run_count && !atomic_load(options->stop); first = end) {
		struct text_stream notes;
		char *text;

		while (set->scenarios->path != collection->runs[first]->path) /* each set has its own copy */
			set++;
		while (end < collection->run_count && collection->runs[end]->path == set->scenarios->path)
			end++;
		text = update_text(
			&(struct update_request){set, collection->runs + first, end - first, options, only_fills},
			text_open(&notes));
		if (text && !atomic_load(options->stop) && replace_scenario_file(set, text, out) != 0)
			status = EXIT_USAGE;
		(void)fputs(text_close(&notes), stderr);
		free(notes.text);
		free(text);
	}
	return status;
}
