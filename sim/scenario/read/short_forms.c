#include "sim/scenario/read/short_forms.h"

#include <stdcountof.h>
#include <string.h>

const struct tree *new_scalar(struct reader *reader, struct position at, const char *text)
{
	struct tree *tree = take(&reader->reading, 1, sizeof(*tree));

	*tree = (struct tree){.kind = TREE_SCALAR, .at = at, .weight = 1, .size = strlen(text), .text = text};
	return tree;
}

struct tree *new_collection(struct reader *reader, enum tree_kind kind, struct position at, uint32_t capacity)
{
	struct tree *tree = take(&reader->reading, 1, sizeof(*tree));

	*tree = (struct tree){.kind = kind, .at = at, .weight = 1, .text = ""};
	tree->items = take(&reader->reading, (kind == TREE_MAP ? 2 : 1) * (size_t)capacity + 1, sizeof(void *));
	return tree;
}

void add_pair(struct tree *map, const struct tree *key, const struct tree *value)
{
	const size_t end = 2 * (size_t)map->count++;

	map->items[end] = key;
	map->items[end + 1] = value;
	map->weight += key->weight + value->weight;
	map->reference |= key->reference || value->reference;
}

const struct tree *with_pair(struct reader *reader, const struct tree *map, const char *key, const struct tree *value)
{
	struct tree *copy = new_collection(reader, TREE_MAP, map->at, map->count + 1);

	for (size_t i = 0; i < map->count; i++)
		add_pair(copy, map->items[2 * i],
			 strcmp(map->items[2 * i]->text, key) == 0 ? value : map->items[2 * i + 1]);
	if (tree_get(map, key) == NULL)
		add_pair(copy, new_scalar(reader, value->at, key), value);
	return copy;
}

static bool has_alias(const struct vocabulary *words, const struct tree *map)
{
	for (size_t i = 0; map->kind == TREE_MAP && i < map->count; i++)
		if (canonical_key(words, map->items[2 * i]->text) != map->items[2 * i]->text)
			return true;
	return false;
}

const struct tree *resolve_aliases(struct reader *reader, const struct vocabulary *words, const struct tree *map)
{
	struct tree *copy;

	if (!has_alias(words, map))
		return map;
	copy = new_collection(reader, TREE_MAP, map->at, map->count);
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *key = map->items[2 * i];
		const char *name = canonical_key(words, key->text);

		for (size_t k = 0; k < i; k++)
			if (strcmp(copy->items[2 * k]->text, name) == 0)
				mistake(&reader->reading, key->at,
					"'%s' and '%s' are the same key: remove one of them", map->items[2 * k]->text,
					key->text);
		add_pair(copy, new_scalar(reader, key->at, name), map->items[2 * i + 1]);
	}
	return copy;
}

/* Runs before aliases are resolved, so that the message quotes what was written. */
static void reject_second_verb(struct reader *reader, const struct tree *step)
{
	const char *first = NULL;

	for (size_t i = 0; i < step->count; i++) {
		const struct tree *key = step->items[2 * i];
		const enum verb verb = verb_by_name(canonical_key(&words_step, key->text));

		if (verb == VERB_COUNT || verb == VERB_NONE)
			continue;
		if (first != NULL)
			mistake(&reader->reading, key->at,
				"two verbs in one step: '%s' and '%s': split it into two steps", first, key->text);
		first = key->text;
	}
}

static const struct tree *list_of(struct reader *reader, const struct tree *item)
{
	struct tree *list = new_collection(reader, TREE_LIST, item->at, 1);

	list->items[list->count++] = item;
	return list;
}

/* The value of the `partition` that separates these nodes from all others. */
static const struct tree *isolated(struct reader *reader, const struct tree *nodes)
{
	if (tree_is_null(nodes))
		mistake(&reader->reading, nodes->at, "isolate: takes the nodes directly, as in 'isolate: 3'");
	if (nodes->kind == TREE_SCALAR && strcmp(nodes->text, "all") == 0)
		mistake(&reader->reading, nodes->at,
			"isolate: 'all' leaves nobody on the other side: to separate every node, write "
			"'partition: [[1], [2], [3]]'");
	return list_of(reader, nodes->kind == TREE_LIST ? nodes : list_of(reader, nodes));
}

/* `has` and `primary` select a node by its resource. */
static bool is_long_form(const struct tree *value)
{
	return value->kind == TREE_MAP && !tree_get(value, "has") && !tree_get(value, "primary");
}

/* Rewrites `pause: {node: 3, for: 2s}` as `pause: 3` with `for: 2s` beside it. */
static const struct tree *lift_duration(struct reader *reader, const struct tree *step)
{
	static const struct {
		const char *verb, *main_key;
		const struct vocabulary *words;
	} forms[] = {
		{"pause", "nodes", &words_outage},     {"freeze", "nodes", &words_outage},
		{"isolate", "nodes", &words_isolate},  {"partition", "groups", &words_partition},
		{"split", "groups", &words_partition},
	};

	for (size_t i = 0; step->kind == TREE_MAP && i < countof(forms); i++) {
		const struct tree *value = tree_get(step, forms[i].verb);
		struct fields fields;

		if (value == NULL || !is_long_form(value))
			continue;
		if (forms[i].words == &words_partition && !tree_get(value, "groups") && !tree_get(value, "for"))
			continue; /* groups with names, which get a hint of their own */
		fields_read(reader, forms[i].words, value, &fields);
		if (field(&fields, "for") != NULL && tree_get(step, "for") != NULL)
			mistake(&reader->reading, value->at, "'for' is given twice: remove one of them");
		step = with_pair(reader, step, forms[i].verb, field(&fields, forms[i].main_key)->tree);
		if (field(&fields, "for") != NULL)
			step = with_pair(reader, step, "for", field(&fields, "for")->tree);
	}
	return step;
}

const struct tree *resolve_step(struct reader *reader, const struct tree *step)
{
	const struct tree *nodes;

	if (step->kind == TREE_SCALAR && strcmp(step->text, verb_name(VERB_HEAL)) == 0) {
		struct tree *map = new_collection(reader, TREE_MAP, step->at, 1);

		add_pair(map, step, new_scalar(reader, step->at, ""));
		return map;
	}
	step = lift_duration(reader, step);
	if (!has_alias(&words_step, step))
		return step;
	reject_second_verb(reader, step);
	nodes = tree_get(step, "isolate");
	step = resolve_aliases(reader, &words_step, step);
	return nodes != NULL ? with_pair(reader, step, "partition", isolated(reader, nodes)) : step;
}
