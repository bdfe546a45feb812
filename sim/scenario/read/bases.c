/*
 * A scenario and its bases become one YAML tree before any key is parsed, so the rest of votesim sees a plain scenario.
 * Each value keeps its position, which tells its file (position.h). Messages and relative paths follow from that.
 */
#include "sim/scenario/read/bases.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/text_set.h"
#include "sim/scenario/project.h"
#include "sim/scenario/read/hints/key_repair.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/tags.h"

/* ---- reading the chain ---- */

/* Other tools have the name of a test under `test`. */
static const struct tree *repair_test_name(struct reader *reader, const struct tree *document)
{
	const struct tree *test = tree_get(document, "test");
	struct tree *repaired;

	if (!test || test->kind != TREE_SCALAR || tree_is_null(test) || tree_get(document, "scenario"))
		return document;
	repaired = new_collection(reader, TREE_MAP, document->at, document->count);
	for (size_t i = 0; i < document->count; i++) {
		const struct tree *key = document->items[2 * i];

		if (same_key(key->text, "test")) {
			mistake_repaired(
				&reader->reading, key->at,
				"test: it has the settings of 'votesim test', not a name: did you mean 'scenario'?");
			key = new_scalar(reader, key->at, "scenario");
		}
		add_pair(repaired, key, document->items[2 * i + 1]);
	}
	return repaired;
}

const struct tree *top_level_keys(struct reader *reader, const struct tree *document)
{
	document = repair_test_name(reader, document);
	return resolve_aliases(reader, &words_scenario,
			       repair_keys(reader, &words_scenario, document, &(bool){false}));
}

struct base_file {
	struct reader *reader;
	const char *text;
	size_t size;
	struct tree_stream *stream;
	const struct tree *document;
};

static void parse_base(void *context)
{
	struct base_file *file = context;
	struct reading *reading = &file->reader->reading;
	const struct tree *second;

	file->stream = tree_open(reading, file->text, file->size);
	file->document = tree_next(file->stream);
	if (!file->document || tree_is_null(file->document))
		mistake(reading, (struct position){1, 1}, "the base is empty: add keys, or remove 'extends'");
	expect_map(file->reader, file->document, "a base", "keys such as vars, cluster and programs");
	if ((second = tree_next(file->stream)) != NULL)
		mistake(reading, second->at, "a base has one document: move this one to another file");
}

static const struct tree *copy_to_file(struct arena *memory, const struct tree *tree, uint32_t file)
{
	const size_t count = (tree->kind == TREE_MAP ? 2 : 1) * (size_t)tree->count;
	struct tree *copy = arena_take(memory, 1, sizeof *copy);

	*copy = *tree;
	copy->at = position_in_file(tree->at, file);
	copy->text = memcpy(arena_take(memory, tree->size + 1, 1), tree->text, tree->size);
	copy->items = count ? (const struct tree **)arena_take(memory, count, sizeof(struct tree *)) : NULL;
	for (size_t i = 0; i < count; i++)
		copy->items[i] = copy_to_file(memory, tree->items[i], file);
	return copy;
}

static void keep_base(struct kept_base *kept, const char *whole_path, const char *path, const struct tree *document)
{
	arena_free(kept->memory.blocks);
	kept->memory = (struct arena){0};
	kept->whole_path = arena_text(&kept->memory, whole_path);
	kept->path = arena_text(&kept->memory, path);
	kept->document = copy_to_file(&kept->memory, document, 0);
}

/* NULL: the last scenario had another base at this place of its chain. */
static const struct kept_base *find_kept_base(const struct extended_files *files, uint32_t file,
					      const char *whole_path)
{
	const struct kept_base *kept = files && file <= BASES_MAX ? &files->last[file - 1] : NULL;

	return kept && kept->document && strcmp(kept->whole_path, whole_path) == 0 ? kept : NULL;
}

void extended_files_free(struct extended_files *files)
{
	texts_free(&files->paths);
	for (uint32_t i = 0; i < BASES_MAX; i++)
		arena_free(files->last[i].memory.blocks);
}

static const struct tree *read_base(struct reader *reader, const struct tree *extends, uint32_t file,
				    const char *whole_path)
{
	struct reading *reading = &reader->reading;
	const char *path = reading->bases[file - 1], *why = "";
	struct base_file base = {.reader = reader};
	char *text = file_read(path, TREE_BYTES_MAX, true, &base.size, &why);
	bool is_parsed;

	if (!text)
		mistake(reading, extends->at, "extends: cannot read %s: %s; write a path relative to this file", path,
			why);
	if (reader->extended)
		(void)texts_number(&reader->extended->paths, path, strlen(path) + 1);
	base.text = text;
	reading->parsed_file = file;
	is_parsed = attempt(reading, parse_base, &base);
	if (base.stream)
		tree_close(base.stream);
	reading->parsed_file = 0;
	free(text);
	if (!is_parsed)
		mistake_follows(reading);
	if (reader->extended && !reading->failed)
		keep_base(&reader->extended->last[file - 1], whole_path, path, base.document);
	return base.document;
}

/* With its final slash; "" if the path has none. */
static const char *directory_of(struct reading *reading, const char *path)
{
	return take_text(reading, path, (size_t)(basename(path) - path));
}

/* "tests/../votesim.yaml" is shown as "votesim.yaml", unless a symbolic link makes that another file. */
static const char *shortest_path(struct reading *reading, const char *whole, const char *directory, const char *path)
{
	const char *shorter;
	size_t size = strlen(directory);

	while (strncmp(path, "../", 3) == 0 && size > 1 && directory[size - 2] != '.') {
		path += 3;
		for (size--; size && directory[size - 1] != '/';)
			size--;
	}
	shorter = take_format(reading, "%.*s%s", *path == '/' ? 0 : (int)size, directory, path);
	return strcmp(shorter, whole) == 0 || is_same_file(shorter, whole) ? shorter : whole;
}

static void refuse_cycle(struct reading *reading, const struct tree *extends, uint32_t count, const char *path)
{
	for (uint32_t file = 0; file <= count; file++)
		if (is_same_file(path, file ? reading->bases[file - 1] : reading->path))
			mistake(reading, extends->at, "extends: a cycle: %s extends %s: remove one 'extends'", path,
				file == count ? "itself" : "this file");
}

void bases_read(struct reader *reader, const struct tree *document, struct bases *bases)
{
	struct reading *reading = &reader->reading;
	const struct tree *extends = tree_get(document, "extends");
	const char **paths = extends ? take(reading, BASES_MAX, sizeof *paths) : NULL;

	*bases = (struct bases){.documents = {document}, .directories = {""}};
	reading->bases = paths;
	for (; extends; extends = tree_get(bases->documents[bases->count], "extends")) {
		const uint32_t last = bases->count;
		const char *directory = directory_of(reading, last ? paths[last - 1] : reading->path);
		const char *written, *whole, *path;
		const struct kept_base *kept;
		const struct tree *base;

		if (extends->kind != TREE_SCALAR || tree_is_null(extends) || !extends->size || extends->reference)
			expected(reader, extends, "extends", "the path of one file, such as ../votesim.yaml");
		written = read_one_line(reader, extends, "extends");
		whole = take_format(reading, "%s%s", *written == '/' ? "" : directory, written);
		kept = find_kept_base(reader->extended, last + 1, whole);
		path = kept ? arena_text(&reading->arena, kept->path)
			    : shortest_path(reading, whole, directory, written);
		if (last == BASES_MAX) {
			refuse_cycle(reading, extends, last, path);
			mistake(reading, extends->at, "extends: a chain of more than %u bases: merge some of them",
				BASES_MAX);
		}
		paths[last] = strcmp(path, "-") == 0 ? "./-" : path;
		bases->directories[last + 1] =
			take_format(reading, "%s%s", *extends->text == '/' ? "" : bases->directories[last],
				    directory_of(reading, extends->text));
		base = kept ? kept->document : read_base(reader, extends, last + 1, whole);
		bases->documents[last + 1] = top_level_keys(reader, copy_to_file(&reading->arena, base, last + 1));
		if (tree_get(bases->documents[last + 1], "extends")) /* Each file of a cycle has that key. */
			refuse_cycle(reading, extends, last, path);
		bases->count++;
	}
}

/* ---- the keys of nested mappings ---- */

/* Stands for the mapping `programs`, whose keys are names. */
static const struct vocabulary program_names = {"programs", NULL, 0};

/* The keys of the mapping under `key`; NULL if they are the user's own, or if there is no mapping. */
static const struct vocabulary *words_under(const struct vocabulary *outer, const char *key)
{
	static const struct {
		const struct vocabulary *outer;
		const char *key;
		const struct vocabulary *words;
	} nested[] = {
		{&words_scenario, "cluster", &words_cluster},
		{&words_cluster, "quorum", &words_quorum},
		{&words_quorum, "device", &words_device},
		{&words_device, "net", &words_net},
		{&words_scenario, "totem", &words_totem},
		{&words_scenario, "network", &words_network},
		{&words_scenario, "programs", &program_names},
		{&words_scenario, "pacemaker", &words_pacemaker},
		{&words_scenario, "exclusive", &words_exclusive},
		{&words_scenario, "needs_quorum", &words_needs_quorum},
		{&words_scenario, "requests", &words_requests},
		{&words_scenario, "agree", &words_agree},
		{&words_scenario, "progress", &words_progress},
		{&words_scenario, "never", &words_never},
		{&words_scenario, "always", &words_always},
		{&words_scenario, "sometimes", &words_sometimes},
	};

	for (size_t i = 0; i < countof(nested); i++)
		if (nested[i].outer == outer && same_key(nested[i].key, key))
			return nested[i].words;
	return outer == &program_names ? &words_program : NULL;
}

static void check_nested_keys(struct reader *reader, const struct vocabulary *words, const struct tree *map)
{
	for (size_t i = 0; map->kind == TREE_MAP && i < map->count; i++) {
		const struct vocabulary *inner = words_under(words, map->items[2 * i]->text);
		const struct tree *value = map->items[2 * i + 1];

		if (inner && inner != &program_names && value->kind == TREE_MAP)
			value = repair_keys(reader, inner, value, &(bool){false});
		if (inner)
			check_nested_keys(reader, inner, value);
	}
}

void base_check_keys(struct reader *reader, const struct tree *document)
{
	check_nested_keys(reader, &words_scenario, document);
}

/* ---- merging ---- */

struct merger {
	struct reader *reader;
	const struct matrix *matrix; /* NULL: each ${name} stays */
	uint32_t run;
};

/* A ${name} may stand for a key, for a mapping or for null, and so decide how two values merge. */
static const struct tree *resolve(const struct merger *merger, const struct tree *tree)
{
	return merger->matrix && tree->kind == TREE_SCALAR
		       ? matrix_apply(&merger->reader->reading, merger->matrix, merger->run, tree)
		       : tree;
}

static const struct tree *value_for(const struct merger *merger, const struct tree *map, const struct tree *key)
{
	const char *text = resolve(merger, key)->text;

	for (size_t i = 0; i < map->count; i++)
		if (same_key(resolve(merger, map->items[2 * i])->text, text))
			return map->items[2 * i + 1];
	return NULL;
}

static const struct tree *join_steps(const struct merger *merger, const struct tree *base, const struct tree *own)
{
	struct tree *steps;

	if (base->kind != TREE_LIST || own->kind != TREE_LIST) /* the parser reports the one that is no list */
		return own->kind != TREE_LIST ? own : base;
	steps = new_collection(merger->reader, TREE_LIST, own->at, base->count + own->count);
	for (uint32_t i = 0; i < base->count + own->count; i++)
		steps->items[steps->count++] = i < base->count ? base->items[i] : own->items[i - base->count];
	steps->weight = base->weight + own->weight;
	steps->reference = base->reference || own->reference;
	return steps;
}

static const struct tree *merge_maps(const struct merger *merger, const struct vocabulary *words,
				     const struct tree *base, const struct tree *own);

/* NULL: the key is removed. A null that removes nothing stays if its key may be a typo, so that the parser reports it. */
static const struct tree *merge_values(const struct merger *merger, const struct vocabulary *words, const char *key,
				       const struct tree *base, const struct tree *own)
{
	own = resolve(merger, own);
	if (tree_is_null(own))
		return base || (own->size && words && vocabulary_has(words, key)) ? NULL : own;
	if (base && words == &words_scenario && same_key(key, "steps"))
		return join_steps(merger, resolve(merger, base), own);
	if (!base || own->kind != TREE_MAP || (base = resolve(merger, base))->kind != TREE_MAP)
		return own;
	return merge_maps(merger, words_under(words, key), base, own);
}

/* The keys of the base keep their order, which for `programs` is the order in which they start. */
static const struct tree *merge_maps(const struct merger *merger, const struct vocabulary *words,
				     const struct tree *base, const struct tree *own)
{
	static const char *const not_inherited[] = {"scenario", "description", "test", "extends", NULL};
	struct tree *map = new_collection(merger->reader, TREE_MAP, own->at, base->count + own->count);

	for (size_t i = 0; i < base->count; i++) {
		const struct tree *key = base->items[2 * i], *value = base->items[2 * i + 1];
		const struct tree *changed = value_for(merger, own, key);

		if (words == &words_scenario && text_is_in(key->text, not_inherited))
			value = changed;
		else if (changed)
			value = merge_values(merger, words, key->text, value, changed);
		if (value)
			add_pair(map, key, value);
	}
	for (size_t i = 0; i < own->count; i++) {
		const struct tree *key = own->items[2 * i], *value = own->items[2 * i + 1];

		if (!value_for(merger, base, key) && (value = merge_values(merger, words, key->text, NULL, value)))
			add_pair(map, key, value);
	}
	return map;
}

static const struct tree *merge_chain(const struct merger *merger, const struct bases *bases)
{
	const struct tree *document = bases->documents[bases->count];

	for (uint32_t file = bases->count; file-- > 0;)
		document = merge_maps(merger, &words_scenario, document, bases->documents[file]);
	return document;
}

const struct tree *bases_merged(struct reader *reader, const struct bases *bases)
{
	return merge_chain(&(struct merger){.reader = reader}, bases);
}

static const struct tree *without_reader_keys(struct reader *reader, const struct tree *document)
{
	static const char *const keys[] = {"extends", "vars", "test", NULL};
	struct tree *rest = new_collection(reader, TREE_MAP, document->at, document->count);

	for (size_t i = 0; i < document->count; i++)
		if (!text_is_in(document->items[2 * i]->text, keys))
			add_pair(rest, document->items[2 * i], document->items[2 * i + 1]);
	return rest;
}

const struct tree *bases_flattened(struct reader *reader, const struct bases *bases, const struct matrix *matrix,
				   uint32_t run)
{
	struct bases plain = *bases;
	const struct tree *document;

	for (uint32_t file = 0; file <= bases->count; file++)
		plain.documents[file] = without_reader_keys(reader, bases->documents[file]);
	document = matrix_apply(&reader->reading, matrix, run,
				merge_chain(&(struct merger){reader, matrix, run}, &plain));
	return bases->count ? with_own_paths(reader, bases, document) : document;
}

/* ---- inherited properties ---- */

static bool inherits_client_rules(const struct tree *programs)
{
	static const char *const keys[] = {"client_rules", "check_exits"};
	bool has_any = false;

	for (size_t i = 0; programs && programs->kind == TREE_MAP && i < programs->count; i++)
		for (size_t k = 0; k < countof(keys); k++) {
			const struct tree *value = tree_get(programs->items[2 * i + 1], keys[k]);

			if (value && !position_file(value->at))
				return false;
			has_any |= value != NULL;
		}
	return has_any;
}

#define PROPERTY_KEY(name, ...) #name,
static const char *const property_keys[] = {"always", SCENARIO_CHECKS(SKIP_ROW, PROPERTY_KEY)};
#define PROPERTY_KEY_COUNT countof(property_keys)

struct text_list inherited_tags(struct reader *reader, const struct tree *document)
{
	const char **tags = (const char **)take(&reader->reading, PROPERTY_KEY_COUNT + 1, sizeof *tags);
	uint32_t count = 0;

	for (size_t i = 0; i < PROPERTY_KEY_COUNT; i++) {
		const struct tree *value = tree_get(document, property_keys[i]);

		if (value && position_file(value->at))
			tags[count++] = take_format(&reader->reading, INHERITED_TAG "%s", property_keys[i]);
	}
	if (inherits_client_rules(tree_get(document, "programs")))
		tags[count++] = INHERITED_TAG "client_rules";
	return (struct text_list){count, tags};
}

struct placed_texts declared_properties(struct reader *reader, const struct tree *merged)
{
	struct placed_text *list = take(&reader->reading, PROPERTY_KEY_COUNT, sizeof *list);
	uint32_t count = 0;

	for (size_t i = 0; i < PROPERTY_KEY_COUNT; i++) {
		const struct tree *value = tree_get(merged, property_keys[i]);

		if (value)
			list[count++] = (struct placed_text){
				(position_file(value->at) ? tree_get(merged, "extends") : value)->at,
				property_keys[i]};
	}
	return (struct placed_texts){count, list};
}
