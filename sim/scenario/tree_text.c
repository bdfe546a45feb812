#include "sim/scenario/tree_text.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/scenario.h"

static void write_scalar(FILE *to, const struct tree *scalar)
{
	if (scalar->text_only || strpbrk(scalar->text, ",[]{}:#?\n"))
		yaml_put_text(scalar->text, to);
	else
		fputs(scalar->size ? scalar->text : "null", to);
}

static void write_pair(FILE *to, const struct tree *key, const struct tree *value);

/* A directory need not exist on the host. */
static void write_directory(FILE *to, const struct tree *given)
{
	char *current = realpath(".", NULL), *path;

	if (given && (given->kind != TREE_SCALAR || tree_is_null(given) || *given->text == '/')) {
		tree_write(to, given);
	} else {
		path = text_format("%s%s%s", current ? current : ".", given ? "/" : "", given ? given->text : "");
		yaml_put_text(path, to);
		free(path);
	}
	free(current);
}

static void write_program(FILE *to, const struct tree *program)
{
	if (program->kind != TREE_MAP) {
		tree_write(to, program);
		return;
	}
	fputc('{', to);
	for (size_t i = 0; i < program->count; i++) {
		if (strcmp(program->items[2 * i]->text, "folder") == 0)
			continue;
		write_pair(to, program->items[2 * i], program->items[2 * i + 1]);
		fputs(", ", to);
	}
	fputs("folder: ", to);
	write_directory(to, tree_get(program, "folder"));
	fputc('}', to);
}

static void write_program_map(FILE *to, const struct tree *programs)
{
	fputc('{', to);
	for (size_t i = 0; i < programs->count; i++) {
		fputs(i ? ", " : "", to);
		tree_write(to, programs->items[2 * i]);
		fputs(": ", to);
		write_program(to, programs->items[2 * i + 1]);
	}
	fputc('}', to);
}

static bool is_path(const struct tree *key, const struct tree *value)
{
	static const char *const keys[] = {"corosync_conf", "cib", "agents", NULL};

	return value->kind == TREE_SCALAR && text_is_in(key->text, keys) &&
	       strcmp(value->text, PROGRAM_STUB_AGENTS) != 0;
}

static void write_pair(FILE *to, const struct tree *key, const struct tree *value)
{
	char *path = is_path(key, value) ? realpath(value->text, NULL) : NULL;

	tree_write(to, key);
	fputs(": ", to);
	if (path)
		yaml_put_text(path, to);
	else if (value->kind == TREE_MAP && strcmp(key->text, "programs") == 0)
		write_program_map(to, value);
	else if (strcmp(key->text, "run") == 0 && tree_get(value, "command"))
		write_program(to, value);
	else
		tree_write(to, value);
	free(path);
}

void tree_write(FILE *to, const struct tree *tree)
{
	if (tree->kind == TREE_SCALAR) {
		write_scalar(to, tree);
		return;
	}
	fputc(tree->kind == TREE_MAP ? '{' : '[', to);
	for (size_t i = 0; i < tree->count; i++) {
		fputs(i ? ", " : "", to);
		if (tree->kind == TREE_MAP)
			write_pair(to, tree->items[2 * i], tree->items[2 * i + 1]);
		else
			tree_write(to, tree->items[i]);
	}
	fputc(tree->kind == TREE_MAP ? '}' : ']', to);
}

uint32_t tree_write_keys(FILE *to, const struct tree *map, const char *first, const char *indent,
			 const char *const *omit)
{
	uint32_t lines = 0;

	for (size_t i = 0; i < map->count; i++) {
		if (map->items[2 * i]->kind == TREE_SCALAR && text_is_in(map->items[2 * i]->text, omit))
			continue;
		fputs(lines++ ? indent : first, to);
		write_pair(to, map->items[2 * i], map->items[2 * i + 1]);
		fputc('\n', to);
	}
	return lines;
}
