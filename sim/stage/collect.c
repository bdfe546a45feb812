/*
 * Finds and reads scenario files. Names are sorted by their bytes, so that a folder
 * gives the same order on any machine.
 */
#include "sim/stage/collect.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/stage/findings.h"

#define MESSAGE_ROOM 2048u
#define DEPTH_MAX 32u

static void add_file(struct collection *collection, const char *path)
{
	collection->files = doubled(collection->files, collection->file_count, sizeof *collection->files);
	collection->files[collection->file_count] = strdup(path);
	ALWAYS_GETS(collection->files[collection->file_count] != NULL);
	collection->file_count++;
}

/* message: the whole of it. What it begins with, the file and the place, is kept apart. */
static void mistake(struct collection *collection, const char *path, struct position at, const char *message)
{
	struct mistaken *mistaken;
	size_t size = strlen(path);

	put_printable_first(stderr, message);
	fputc('\n', stderr);
	collection->mistaken = doubled(collection->mistaken, collection->mistakes, sizeof *collection->mistaken);
	mistaken = &collection->mistaken[collection->mistakes++];
	if (strncmp(message, path, size) == 0 && message[size] == ':') {
		message += size;
		message += strspn(message, ":0123456789");
		message += strspn(message, " ");
	}
	*mistaken = (struct mistaken){strdup(path), at, strdup(message)};
	ALWAYS_GETS(mistaken->path != NULL && mistaken->what != NULL);
}

__attribute__((format(printf, 3, 4))) static void mistake_of(struct collection *collection, const char *path,
							     const char *format, ...)
{
	va_list arguments;
	char *message;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&message, format, arguments) >= 0);
	va_end(arguments);
	mistake(collection, path, (struct position){0, 0}, message);
	free(message);
}

static bool is_scenario_name(const char *name)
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
		mistake_of(collection, folder, "%s: %s", folder,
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
		mistake_of(collection, path, "%s: no scenario files (*.yaml, *.yml) in this directory", path);
}

/* As fnmatch(), but brackets are plain text: they are part of the names of a matrix's runs. */
static bool matches_pattern(const char *pattern, const char *text)
{
	char *escaped = allocate(2 * strlen(pattern) + 1, 1), *to = escaped;
	bool matches;

	for (; *pattern; pattern++) {
		if (*pattern == '[' || *pattern == '\\')
			*to++ = '\\';
		*to++ = *pattern;
	}
	matches = fnmatch(escaped, text, 0) == 0;
	free(escaped);
	return matches;
}

static bool is_wanted(const struct scenario *scenario, const char *pattern, bool is_glob)
{
	char *title;
	bool matches;

	if (asprintf(&title, "%s [%s]", scenario->name, scenario->variant) < 0)
		memory_out();
	matches = is_glob ? matches_pattern(pattern, scenario->name) ||
				    (*scenario->variant && matches_pattern(pattern, title))
			  : strcmp(pattern, scenario->name) == 0 || strcmp(pattern, title) == 0;
	free(title);
	return matches;
}

/* A name that itself has a wildcard means that scenario alone. False: the pattern matches nothing. */
static bool mark_wanted(const struct collection *collection, const char *pattern, bool *wanted)
{
	bool any = false;

	for (int is_glob = 0; is_glob <= 1 && !any; is_glob++)
		for (uint32_t i = 0; i < collection->run_count; i++)
			if (is_wanted(collection->runs[i], pattern, is_glob))
				any = wanted[i] = true;
	return any;
}

static void keep_matching(struct collection *collection, const char *path, const char *const *patterns,
			  uint32_t pattern_count)
{
	const bool all_read = collection->mistakes == 0;
	bool *wanted = allocate(collection->run_count, sizeof *wanted);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < pattern_count; i++) {
		if (mark_wanted(collection, patterns[i], wanted) || !all_read)
			continue;
		fputs("votesim: ", stderr);
		mistake_of(collection, path, "no scenario named '%s' in the given files", patterns[i]);
	}
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (wanted[i])
			collection->runs[kept++] = collection->runs[i];
	collection->run_count = kept;
	free(wanted);
}

static void read_file(struct collection *collection, const char *path)
{
	struct scenario_set *set = &collection->sets[collection->set_count];
	struct scenario_errors mistakes;
	char message[MESSAGE_ROOM];

	if (scenario_read_all(path, set, &mistakes) != 0) {
		for (uint32_t i = 0; i < mistakes.count; i++)
			mistake(collection, path, mistakes.list[i].at, mistakes.list[i].message);
		if (mistakes.omitted)
			mistake_of(collection, path, "%s: and %u more errors", path, mistakes.omitted);
		return;
	}
	if (findings_check(set, message, sizeof message) != 0) {
		mistake(collection, path, set->mistake, message);
		scenario_free(set);
		return;
	}
	collection->set_count++;
	for (uint32_t i = 0; i < set->count; i++) {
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

void collect_matching(struct collection *collection, char *const *paths, int path_count, const char *const *patterns,
		      uint32_t pattern_count)
{
	collect_files(collection, paths, path_count);
	collection->sets = calloc(collection->file_count + 1, sizeof *collection->sets);
	ALWAYS_GETS(collection->sets != NULL);
	for (uint32_t i = 0; i < collection->file_count; i++)
		read_file(collection, collection->files[i]);
	if (pattern_count)
		keep_matching(collection, paths[0], patterns, pattern_count);
}

void collect(struct collection *collection, char *const *paths, int path_count, const char *only)
{
	collect_matching(collection, paths, path_count, &only, only != NULL);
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
	free(collection->skipped);
	free(collection->mistaken);
	free(collection->sets);
	free(collection->files);
	free(collection->runs);
	memset(collection, 0, sizeof *collection);
}
