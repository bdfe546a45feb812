/*
 * Finds and reads scenario files. Names are sorted by their bytes, so that a folder
 * gives the same order on any machine.
 */
#include "sim/stage/collect.h"

#include <dirent.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/stage/findings/findings.h"
#include "sim/stage/referenced_files.h"
#include "sim/stage/selection.h"

#define MESSAGE_ROOM 2048u
#define DEPTH_MAX 32u

static void add_file(struct collection *collection, const char *path)
{
	collection->files = doubled(collection->files, collection->file_count, sizeof *collection->files);
	collection->files[collection->file_count++] = text_copy(path);
}

const char *message_without_position(const char *message, const char *path)
{
	const size_t size = strlen(path);

	if (strncmp(message, path, size) != 0 || message[size] != ':')
		return message;
	message += size;
	message += strspn(message, ":0123456789");
	return message + strspn(message, " ");
}

/* message: the whole of it. What it begins with, the file and the place, is kept apart. */
static void mistake(struct collection *collection, const char *path, struct position at, const char *message)
{
	struct mistaken *mistaken;

	put_printable_first(stderr, message);
	fputc('\n', stderr);
	collection->mistaken = doubled(collection->mistaken, collection->mistakes, sizeof *collection->mistaken);
	mistaken = &collection->mistaken[collection->mistakes++];
	*mistaken = (struct mistaken){text_copy(path), at, text_copy(message_without_position(message, path))};
}

void collection_error(struct collection *collection, const char *path, const char *format, ...)
{
	va_list arguments;
	char *message;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&message, format, arguments) >= 0);
	va_end(arguments);
	mistake(collection, path, (struct position){0, 0}, message);
	free(message);
}

void collection_error_details(struct collection *collection, const char *lines)
{
	struct mistaken *last = &collection->mistaken[collection->mistakes - 1];
	char *what = text_format("%s\n%s", last->what, lines);

	fputs(lines, stderr);
	free(last->what);
	last->what = what;
}

bool is_scenario_name(const char *name)
{
	const char *dot = strrchr(name, '.');

	return name[0] != '.' && dot && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0);
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

static void add_folder(struct collection *collection, const char *folder, uint32_t depth);

static void add_entry(struct collection *collection, const char *folder, const char *name, uint32_t depth)
{
	struct stat status;
	char *path;

	if (name[0] == '.')
		return;
	ALWAYS_GETS(asprintf(&path, "%s%s%s", folder, folder[strlen(folder) - 1] == '/' ? "" : "/", name) > 0);
	if (stat(path, &status) == 0 && S_ISDIR(status.st_mode))
		add_folder(collection, path, depth + 1);
	else if (is_scenario_name(name))
		add_file(collection, path);
	free(path);
}

static void add_folder(struct collection *collection, const char *folder, uint32_t depth)
{
	struct dirent **entries;
	int count = depth < DEPTH_MAX ? scandir(folder, &entries, NULL, by_name) : -1;

	if (count < 0) {
		collection_error(collection, folder, "%s: %s", folder,
				 depth < DEPTH_MAX ? strerror(errno) : "directories are nested too deeply");
		return;
	}
	for (int i = 0; i < count; i++) {
		add_entry(collection, folder, entries[i]->d_name, depth);
		free(entries[i]);
	}
	free(entries);
}

static void add_path(struct collection *collection, const char *path)
{
	uint32_t before = collection->file_count, mistakes = collection->mistakes;
	struct stat status;

	if (strcmp(path, "-") == 0 || stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
		add_file(collection, path); /* what is wrong with it, the reader tells */
		return;
	}
	add_folder(collection, path, 0);
	if (collection->file_count == before && collection->mistakes == mistakes)
		collection_error(collection, path, "%s: no scenario files (*.yaml, *.yml) in this directory", path);
}

static void read_file(struct collection *collection, const char *path, bool allows_empty_values)
{
	struct scenario_set *set = &collection->sets[collection->set_count];
	struct scenario_errors mistakes;
	char message[MESSAGE_ROOM];

	if ((allows_empty_values ? scenario_read_with_empty : scenario_read_all)(path, set, &mistakes) != 0) {
		for (uint32_t i = 0; i < mistakes.count; i++)
			mistake(collection, path, mistakes.list[i].at, mistakes.list[i].message);
		if (mistakes.omitted)
			collection_error(collection, path, "%s: and %u more errors", path, mistakes.omitted);
		return;
	}
	if (findings_check(set, message, sizeof message) != 0) {
		mistake(collection, path, set->mistake, message);
		scenario_free(set);
		return;
	}
	collection->set_count++;
	for (uint32_t i = 0; i < set->count; i++) {
		referenced_files_add(&set->scenarios[i]);
		collection->runs = doubled(collection->runs, collection->run_count, sizeof *collection->runs);
		collection->runs[collection->run_count++] = &set->scenarios[i];
	}
}

void collect_files(struct collection *collection, char *const *paths, int path_count)
{
	memset(collection, 0, sizeof *collection);
	for (int i = 0; i < path_count; i++)
		add_path(collection, paths[i]);
}

void collect_all(struct collection *collection, char *const *paths, int path_count, bool allows_empty_values)
{
	collect_files(collection, paths, path_count);
	collection->sets = allocate(collection->file_count + 1, sizeof *collection->sets);
	for (uint32_t i = 0; i < collection->file_count; i++)
		read_file(collection, collection->files[i], allows_empty_values);
}

void collect(struct collection *collection, char *const *paths, int path_count, const char *only)
{
	collect_all(collection, paths, path_count, false);
	if (only)
		selection_apply(&(struct selection){.names = &only, .name_count = 1}, collection, paths[0]);
}

void collection_skip(struct collection *collection, const struct scenario *scenario, const char *reason)
{
	collection->skipped = doubled(collection->skipped, collection->skipped_count, sizeof *collection->skipped);
	collection->skipped[collection->skipped_count++] = (struct skipped_run){scenario, reason};
}

void collection_free(struct collection *collection)
{
	for (uint32_t i = 0; i < collection->set_count; i++)
		scenario_free(&collection->sets[i]);
	for (uint32_t i = 0; i < collection->file_count; i++)
		free(collection->files[i]);
	for (uint32_t i = 0; i < collection->mistakes; i++) {
		free(collection->mistaken[i].path);
		free(collection->mistaken[i].what);
	}
	for (uint32_t i = 0; i < collection->seeded_count; i++)
		free((char *)(uintptr_t)collection->seeded[i].variant);
	free(collection->seeded);
	free(collection->named_seeds);
	free(collection->skipped);
	free(collection->mistaken);
	free(collection->sets);
	free(collection->files);
	free(collection->runs);
	memset(collection, 0, sizeof *collection);
}
