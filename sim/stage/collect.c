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
#include "sim/base/input_files.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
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

	for (uint32_t i = 0; i < collection->mistakes && position_file(at); i++) /* a base has many scenarios */
		if (strcmp(collection->mistaken[i].path, path) == 0 && collection->mistaken[i].at.line == at.line &&
		    strcmp(collection->mistaken[i].what, message_without_position(message, path)) == 0)
			return;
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

void collection_error_at(struct collection *collection, const char *path, struct position at, const char *format, ...)
{
	va_list arguments;
	char *what, *message;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&what, format, arguments) >= 0);
	va_end(arguments);
	message = text_format("%s:%u:%u: %s", path, at.line, position_column(at), what);
	mistake(collection, path, at, message);
	free(message);
	free(what);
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

void collect_directory(struct collection *collection, const char *path)
{
	add_folder(collection, path, 0);
}

static void add_path(struct collection *collection, const char *path)
{
	uint32_t before = collection->file_count, mistakes = collection->mistakes;
	struct stat status;

	if (strcmp(path, "-") == 0 || stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
		add_file(collection, path); /* what is wrong with it, the reader tells */
		return;
	}
	collect_directory(collection, path);
	if (collection->file_count == before && collection->mistakes == mistakes)
		collection_error(collection, path, "%s: no scenario files (*.yaml, *.yml) in this directory", path);
}

char *scenario_error_path(const struct scenario_error *error, const char *path)
{
	return error->path_size ? text_format("%.*s", (int)error->path_size, error->message) : text_copy(path);
}

void collection_add_errors(struct collection *collection, const char *path, const struct scenario_errors *errors)
{
	for (uint32_t i = 0; i < errors->count; i++) {
		char *file = scenario_error_path(&errors->list[i], path);

		mistake(collection, file, errors->list[i].at, errors->list[i].message);
		free(file);
	}
	if (errors->omitted)
		collection_error(collection, path, "%s: and %u more errors", path, errors->omitted);
}

/* Returns false if the file was skipped, because it has no `scenario`. */
static bool read_file(struct collection *collection, const struct read_request *request)
{
	struct scenario_set *set = &collection->sets[collection->set_count];
	struct scenario_errors mistakes;
	char message[MESSAGE_ROOM];

	if (scenario_read_request(request, set, &mistakes) != 0) {
		collection_add_errors(collection, request->path, &mistakes);
		return true;
	}
	if (set->is_nameless) { /* a base, which is valid */
		scenario_free(set);
		return request->nameless != NAMELESS_IS_SKIPPED;
	}
	if (findings_check(set, message, sizeof message) != 0) {
		mistake(collection, scenario_path_at(set->scenarios, set->mistake), set->mistake, message);
		scenario_free(set);
		return true;
	}
	collection->set_count++;
	for (uint32_t i = 0; i < set->count; i++) {
		referenced_files_add(&set->scenarios[i]);
		collection->runs = doubled(collection->runs, collection->run_count, sizeof *collection->runs);
		collection->runs[collection->run_count++] = &set->scenarios[i];
	}
	return true;
}

void collect_files(struct collection *collection, char *const *paths, int path_count)
{
	memset(collection, 0, sizeof *collection);
	for (int i = 0; i < path_count; i++)
		add_path(collection, paths[i]);
}

enum nameless_file nameless_when_checked(const char *path)
{
	return is_project_path(path) ? NAMELESS_IS_PROJECT : NAMELESS_MAY_BE_BASE;
}

static bool is_extended(const struct texts *bases, const char *path)
{
	for (uint32_t i = 0; i < bases->count; i++)
		if (is_same_file(texts_get(bases, i, &(size_t){0}), path))
			return true;
	return false;
}

/* Unlike a pipe. */
static bool can_read_twice(const char *path)
{
	struct stat status;

	return strcmp(path, "-") != 0 && stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

/* Whether a file without `scenario` is a base is known only when all others have been read. */
static void read_files(struct collection *collection, bool allows_empty_values, bool checks_bases)
{
	const uint32_t count = collection->file_count;
	bool *is_nameless = allocate(count + 1, sizeof *is_nameless);
	struct extended_files bases = {0};
	struct read_request request = {.allows_empty_values = allows_empty_values, .extended = &bases};

	collection->sets = allocate(count + 1, sizeof *collection->sets);
	for (uint32_t i = 0; i < count; i++) {
		request.path = collection->files[i];
		request.nameless = can_read_twice(request.path) ? NAMELESS_IS_SKIPPED : NAMELESS_IS_ERROR;
		is_nameless[i] = (!checks_bases && is_project_path(request.path) && count > 1) ||
				 !read_file(collection, &request);
	}
	for (uint32_t i = 0; i < count; i++) {
		request.path = collection->files[i];
		request.nameless = checks_bases ? nameless_when_checked(request.path) : NAMELESS_IS_ERROR;
		if (is_nameless[i] && (is_project_path(request.path) ? checks_bases : !is_extended(&bases.paths, request.path)))
			(void)read_file(collection, &request);
	}
	extended_files_free(&bases);
	free(is_nameless);
}

void collect_all(struct collection *collection, char *const *paths, int path_count, bool allows_empty_values)
{
	collect_files(collection, paths, path_count);
	read_files(collection, allows_empty_values, false);
	if (collection->file_count && !collection->run_count && !collection->mistakes)
		collection_error(collection, paths[0], "%s: a project file is no scenario: run 'votesim test' beside it",
				 collection->files[0]);
}

void collect_with_bases(struct collection *collection, char *const *paths, int path_count)
{
	collect_files(collection, paths, path_count);
	read_files(collection, false, true);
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
	arena_free(collection->outcomes.blocks);
	free(collection->skipped);
	free(collection->mistaken);
	free(collection->sets);
	free(collection->files);
	free(collection->runs);
	memset(collection, 0, sizeof *collection);
}
