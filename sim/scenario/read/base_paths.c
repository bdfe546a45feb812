/* A path is relative to the file that has it. Those of a base are rewritten, so that all are relative to the scenario. */
#include <string.h>

#include "sim/scenario/read/bases.h"
#include "sim/scenario/read/short_forms.h"

struct relocation {
	struct reader *reader;
	const struct bases *bases;
};

static const char *directory_at(const struct relocation *relocation, const struct tree *tree)
{
	return relocation->bases->directories[position_file(tree->at)];
}

static const struct tree *new_path(const struct relocation *relocation, struct position at, const char *path)
{
	struct tree *tree = (struct tree *)(uintptr_t)new_scalar(relocation->reader, at, path);

	tree->text_only = true;
	return tree;
}

static const struct tree *with_value(const struct relocation *relocation, const struct tree *map, const char *key,
				     const struct tree *value)
{
	return value == tree_get(map, key) ? map : with_pair(relocation->reader, map, key, value);
}

/* A value that is no path stays, for the parser to report. */
static const struct tree *with_path(const struct relocation *relocation, const struct tree *map, const char *key)
{
	const struct tree *path = tree_get(map, key);

	if (!path || path->kind != TREE_SCALAR || tree_is_null(path) || *path->text == '/' ||
	    !*directory_at(relocation, path) ||
	    (same_key(key, "agents") && same_key(path->text, PROGRAM_STUB_AGENTS)))
		return map;
	return with_value(relocation, map, key,
			  new_path(relocation, path->at,
				   take_format(&relocation->reader->reading, "%s%s", directory_at(relocation, path),
					       path->text)));
}

/* A program starts in the directory of the file that has its command, so the paths in that command stay as they are. */
static const struct tree *with_working_directory(const struct relocation *relocation, const struct tree *program,
						 const char *command_key)
{
	const struct tree *command = tree_get(program, command_key);
	const char *directory = command ? directory_at(relocation, command) : "";
	const size_t size = strlen(directory);

	if (tree_get(program, "folder") || !size)
		return with_path(relocation, program, "folder");
	return with_value(relocation, program, "folder",
			  new_path(relocation, command->at,
				   take_text(&relocation->reader->reading, directory, size - (size > 1))));
}

static const struct tree *relocate_programs(const struct relocation *relocation, const struct tree *programs)
{
	struct tree *copy;

	if (programs->kind != TREE_MAP)
		return programs;
	copy = new_collection(relocation->reader, TREE_MAP, programs->at, programs->count);
	for (size_t i = 0; i < programs->count; i++)
		add_pair(copy, programs->items[2 * i],
			 with_working_directory(relocation, programs->items[2 * i + 1], "run"));
	return copy;
}

static const struct tree *relocate_steps(const struct relocation *relocation, const struct tree *steps);

/* Of a document, a step or a repeat. */
static const struct tree *relocate_keys(const struct relocation *relocation, const struct tree *map)
{
	const struct tree *result = map;

	for (size_t i = 0; map->kind == TREE_MAP && i < map->count; i++) {
		const char *key = map->items[2 * i]->text;
		const struct tree *value = map->items[2 * i + 1];

		if (same_key(key, "cluster") || same_key(key, "reload"))
			value = with_path(relocation, value, "corosync_conf");
		else if (same_key(key, "pacemaker"))
			value = with_path(relocation, with_path(relocation, value, "cib"), "agents");
		else if (same_key(key, "programs"))
			value = relocate_programs(relocation, value);
		else if (same_key(key, "run"))
			value = with_working_directory(relocation, value, "command");
		else if (same_key(key, "steps"))
			value = relocate_steps(relocation, value);
		else if (same_key(key, "repeat"))
			value = relocate_keys(relocation, value);
		result = with_value(relocation, result, key, value);
	}
	return result;
}

static const struct tree *relocate_steps(const struct relocation *relocation, const struct tree *steps)
{
	struct tree *copy;

	if (steps->kind != TREE_LIST)
		return steps;
	copy = new_collection(relocation->reader, TREE_LIST, steps->at, steps->count);
	copy->weight = steps->weight;
	for (; copy->count < steps->count; copy->count++)
		copy->items[copy->count] = relocate_keys(relocation, steps->items[copy->count]);
	return copy;
}

const struct tree *with_own_paths(struct reader *reader, const struct bases *bases, const struct tree *document)
{
	return relocate_keys(&(struct relocation){reader, bases}, document);
}
