/* The language's definition is embedded, so an installation without manual pages explains its keys too. */
#include "sim/command/key_help.h"

#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/text.h"
#include "sim/base/text_wrap.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/scenario/read/yaml_tree.h"

static const unsigned char language_definition[] = {
#embed "sim/scenario/language.yaml"
};

#define LABEL_WIDTH 12u
#define COLUMNS 80u
#define MAPPINGS_MAX 200u

struct language {
	struct reading reading;
	struct tree_stream *stream;
	uint32_t count;
	struct named_mapping {
		const char *name;
		const struct tree *tree;
	} mappings[MAPPINGS_MAX];
};

static void read_language(void *context)
{
	static const char *const sections[] = {"mappings", "calls", "parts"};
	struct language *language = context;
	const struct tree *root;

	language->stream =
		tree_open(&language->reading, (const char *)language_definition, sizeof language_definition);
	root = tree_next(language->stream);
	for (size_t i = 0; i < countof(sections); i++) {
		const struct tree *section = tree_get(root, sections[i]);

		for (size_t k = 0; k < section->count; k++) {
			ALWAYS(language->count < MAPPINGS_MAX);
			language->mappings[language->count++] =
				(struct named_mapping){section->items[2 * k]->text, section->items[2 * k + 1]};
		}
	}
}

static const struct tree *find_mapping(const struct language *language, const char *name, size_t size)
{
	for (uint32_t i = 0; i < language->count; i++)
		if (strlen(language->mappings[i].name) == size &&
		    strncmp(language->mappings[i].name, name, size) == 0)
			return language->mappings[i].tree;
	return NULL;
}

static const char *text_of(const struct tree *entry, const char *key)
{
	return tree_get(entry, key) ? tree_get(entry, key)->text : NULL;
}

static const struct tree *keys_of(const struct tree *mapping)
{
	static const struct tree none = {.kind = TREE_MAP};

	return tree_get(mapping, "keys") ? tree_get(mapping, "keys") : &none;
}

/* ---- printing ---- */

static void print_field(const char *label, const char *text)
{
	if (text)
		print_wrapped(stdout, text, (size_t)printf("  %-10s", label), LABEL_WIDTH, COLUMNS);
}

/* As they are written, on one line. */
static void print_examples(const struct tree *examples)
{
	const char *line = (const char *)language_definition, *end;

	for (uint32_t i = 1; i < examples->at.line; i++)
		line = strchr(line, '\n') + 1;
	end = strchr(line, '\n');
	line = strchr(line, '[') + 1;
	while (*--end != ']')
		;
	(void)printf("  %-10s%.*s\n", examples->count == 1 ? "example" : "examples", (int)(end - line), line);
}

static void list_keys(FILE *to, const struct language *language, const struct tree *mapping)
{
	const struct tree *keys = keys_of(mapping);
	const char *first = text_of(mapping, "extends");

	if (first)
		list_keys(to, language, find_mapping(language, first, strlen(first)));
	for (size_t i = 0; i < keys->count; i++)
		(void)fprintf(to, "%s%s%s", ftell(to) ? ", " : "", keys->items[2 * i]->text,
			      tree_get(keys->items[2 * i + 1], "required") ? " (required)" : "");
}

static void print_keys(const struct language *language, const struct tree *mapping)
{
	struct text_stream list;

	list_keys(text_open(&list), language, mapping);
	print_field("keys", *text_close(&list) ? list.text : NULL);
	free(list.text);
}

/* The first mapping that a value such as "[step | 'heal'] 1..100000" names; NULL: it names none. */
static const struct tree *mapping_in(const struct language *language, const char *value)
{
	while (*value) {
		size_t size = 0;

		while (isalnum((unsigned char)value[size]) || value[size] == '_')
			size++;
		if (size && value[size] != ':' && value[size] != '\'' && find_mapping(language, value, size) &&
		    strncmp(value, "regex", size) != 0)
			return find_mapping(language, value, size);
		value += size ? size : 1;
	}
	return NULL;
}

static void print_key(const struct language *language, struct named_mapping mapping, const char *key)
{
	const struct tree *entry = tree_get(keys_of(mapping.tree), key);
	const struct tree *inner = mapping_in(language, text_of(entry, "value"));
	const char *title = text_of(mapping.tree, "title");

	(void)printf("%s, in %s\n", key, title ? title : mapping.name);
	print_field("meaning", text_of(entry, "description"));
	print_field("default", tree_get(entry, "required") ? "none: it is required" : text_of(entry, "default"));
	if (inner)
		print_keys(language, inner);
	print_examples(tree_get(entry, "examples"));
}

/* ---- finding ---- */

static bool has_name(const struct tree *key, const struct tree *entry, const char *name)
{
	const struct tree *aliases = tree_get(entry, "aliases");

	for (uint32_t i = 0; aliases && i < aliases->count; i++)
		if (strcmp(aliases->items[i]->text, name) == 0)
			return true;
	return strcmp(key->text, name) == 0;
}

static uint32_t print_matches(const struct language *language, const char *name)
{
	const char *dot = strchr(name, '.');
	const struct tree *only = dot ? find_mapping(language, name, (size_t)(dot - name)) : NULL;
	uint32_t count = 0;

	for (uint32_t i = 0; i < language->count; i++) {
		const struct tree *keys = keys_of(language->mappings[i].tree);

		for (size_t k = 0; k < keys->count && (!dot || only == language->mappings[i].tree); k++) {
			if (!has_name(keys->items[2 * k], keys->items[2 * k + 1], dot ? dot + 1 : name))
				continue;
			(void)fputs(count++ ? "\n" : "", stdout);
			print_key(language, language->mappings[i], keys->items[2 * k]->text);
		}
	}
	return count;
}

static int refuse_name(const struct language *language, const char *name)
{
	const char **names = NULL, *nearest;
	uint32_t count = 0;

	for (uint32_t i = 0; i < COMMAND_COUNT; i++) {
		names = (const char **)doubled((void *)names, count, sizeof *names);
		names[count++] = command_table[i].name;
	}
	for (uint32_t i = 0; i < language->count; i++)
		for (size_t k = 0; k < keys_of(language->mappings[i].tree)->count; k++) {
			names = (const char **)doubled((void *)names, count, sizeof *names);
			names[count++] = keys_of(language->mappings[i].tree)->items[2 * k]->text;
		}
	nearest = nearest_word(name, names, count);
	free((void *)names);
	return nearest ? usage_error("help: '%s' is neither a command nor a key: did you mean '%s'?", name, nearest)
		       : usage_error("help: '%s' is neither a command nor a key: 'votesim help scenario' lists keys",
				     name);
}

int key_help_print(const char *name)
{
	struct language language = {.reading = {.path = "", .variant = ""}};
	int status = 0;

	ALWAYS_GETS(attempt(&language.reading, read_language, &language));
	if (!print_matches(&language, name)) {
		status = refuse_name(&language, name);
	} else if (strcmp(name, "scenario") == 0) {
		(void)puts("\nthe top level of a file");
		print_keys(&language, find_mapping(&language, name, strlen(name)));
	}
	tree_close(language.stream);
	arena_free(language.reading.arena.blocks);
	return status;
}
