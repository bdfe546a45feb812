#include "sim/scenario/tree_text.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/yaml_text.h"

static void write_scalar(FILE *to, const struct tree *scalar)
{
	if (scalar->text_only || strpbrk(scalar->text, ",[]{}:#?\n"))
		yaml_put_text(scalar->text, to);
	else
		fputs(scalar->size ? scalar->text : "null", to);
}

static void write_pair(FILE *to, const struct tree *key, const struct tree *value)
{
	char *path = value->kind == TREE_SCALAR && key->kind == TREE_SCALAR && strcmp(key->text, "corosync_conf") == 0
			     ? realpath(value->text, NULL)
			     : NULL;

	tree_write(to, key);
	fputs(": ", to);
	if (path)
		yaml_put_text(path, to);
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
