#include "sim/scenario/read/hints/key_repair.h"

#include <stdcountof.h>

#include "sim/scenario/program_clients.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/read/step_hints.h"

#define USUAL_STEPS                                                                                   \
	"expected one of the verbs, as in 'crash: 3', 'partition: [[1, 2], [3]]' or 'wait: 5s' (see " \
	"'votesim help steps')"

/* ---- the YAML of a hint ---- */

struct hint_parse {
	struct reading reading;
	const char *text;
	struct tree_stream *stream;
	const struct tree *tree;
};

static void parse_hint_text(void *context)
{
	struct hint_parse *parse = context;

	parse->stream = tree_open(&parse->reading, parse->text, strlen(parse->text));
	parse->tree = tree_next(parse->stream);
}

static void move_tree(const struct tree *tree, struct position at)
{
	((struct tree *)(uintptr_t)tree)->at = at;
	for (size_t i = 0; i < (tree->kind == TREE_MAP ? 2 : 1) * (size_t)tree->count; i++)
		move_tree(tree->items[i], at);
}

/* NULL if it leaves something to the user. A syntax error in it is not the user's, so it has a reading of its own. */
static const struct tree *parse_hint(struct reader *reader, const char *text, struct position at)
{
	struct hint_parse parse = {{.arena = reader->reading.arena, .path = "", .variant = ""}, .text = text};

	if (strstr(text, "...") == NULL && attempt(&parse.reading, parse_hint_text, &parse) && parse.tree != NULL)
		move_tree(parse.tree, at);
	if (parse.stream != NULL)
		tree_close(parse.stream);
	reader->reading.arena = parse.reading.arena;
	return parse.tree;
}

/* ---- keys ---- */

static bool is_known_key(const struct vocabulary *words, const char *key)
{
	return vocabulary_has(words, key) || canonical_key(words, key) != key;
}

/* The pairs that the hint puts in the place of this one; NULL if it does not say. */
static const struct tree *pairs_of_hint(const struct unknown *unknown, struct key_hint hint, struct position at)
{
	struct reader *reader = unknown->reader;
	struct tree *renamed;

	if (hint.yaml != NULL)
		return parse_hint(reader, take_format(&reader->reading, "{%s}", hint.yaml), at);
	if (hint.key == NULL)
		return hint.pairs;
	renamed = new_collection(reader, TREE_MAP, at, 1);
	add_pair(renamed, new_scalar(reader, at, hint.key), unknown->value);
	return renamed;
}

/* Another key of the mapping that means the same as `key`, or NULL. */
static const char *rival_key(const struct unknown *unknown, const char *key)
{
	for (size_t i = 0; i < unknown->map->count; i++) {
		const char *other = unknown->map->items[2 * i]->text;

		if (other != unknown->key &&
		    strcmp(canonical_key(unknown->words, other), canonical_key(unknown->words, key)) == 0)
			return other;
	}
	return NULL;
}

static const char *list_of_keys(struct reader *reader, const struct vocabulary *words)
{
	const char *names[WORDS_MAX];

	for (uint32_t i = 0; i < words->count; i++)
		names[i] = words->words[i].name;
	return take_format(&reader->reading, "%s; otherwise remove it",
			   words == &words_step ? USUAL_STEPS
						: advice_choices(&reader->reading, names, words->count));
}

static void report_key(const struct unknown *unknown, const struct tree *key, const char *hint)
{
	struct reading *reading = &unknown->reader->reading;

	if (is_known_key(unknown->words, key->text))
		mistake_repaired(reading, key->at, "%s: does not take these arguments: %s", key->text, hint);
	else
		mistake_repaired(reading, key->at, "unknown key in %s: %s: %s", unknown->words->name,
				 quoted(reading, key->text, key->size),
				 hint != NULL ? hint : list_of_keys(unknown->reader, unknown->words));
}

/* The mapping without the wrong pair, and with what the hint puts in its place. */
static const struct tree *follow_hint(const struct unknown *unknown, const struct tree *key, struct key_hint hint,
				      bool *has_lost_key)
{
	struct reader *reader = unknown->reader;
	const struct tree *map = unknown->map, *pairs = pairs_of_hint(unknown, hint, key->at);
	const char *rival = pairs != NULL && pairs->count == 1 ? rival_key(unknown, pairs->items[0]->text) : NULL;
	struct tree *copy =
		new_collection(reader, TREE_MAP, map->at, map->count + (pairs != NULL ? pairs->count : 0));

	report_key(unknown, key,
		   rival != NULL ? take_format(&reader->reading, "remove it, or merge it into '%s'", rival)
				 : hint.text);
	*has_lost_key |= pairs == NULL;
	for (size_t i = 0; i < map->count; i++) {
		const struct tree *other = map->items[2 * i];

		if (other != key && (!hint.takes_siblings || key_meant(unknown->words, other->text) != NULL))
			add_pair(copy, other, map->items[2 * i + 1]);
		for (size_t k = 0; other == key && pairs != NULL && k < pairs->count; k++)
			if (rival_key(unknown, pairs->items[2 * k]->text) == NULL)
				add_pair(copy, pairs->items[2 * k], pairs->items[2 * k + 1]);
	}
	return copy;
}

/* The verb comes first, because its hint may cover the keys beside it. */
static const struct tree *repair_verb(struct reader *reader, const struct tree *step, bool *has_lost_key)
{
	for (size_t i = 0; i < step->count; i++) {
		const struct unknown verb = {reader, &words_step, step, step->items[2 * i + 1],
					     step->items[2 * i]->text};
		const struct key_hint hint = misused_verb_hint(&verb);

		if (hint.text != NULL)
			return follow_hint(&verb, step->items[2 * i], hint, has_lost_key);
	}
	return step;
}

const struct tree *repair_keys(struct reader *reader, const struct vocabulary *words, const struct tree *map,
			       bool *has_lost_key)
{
	if (words == &words_step && map->kind == TREE_MAP)
		map = repair_verb(reader, map, has_lost_key);
	for (size_t i = 0, repairs = 0; map->kind == TREE_MAP && i < map->count;) {
		const struct tree *key = map->items[2 * i];
		const struct unknown unknown = {reader, words, map, map->items[2 * i + 1], key->text};

		if (is_known_key(words, key->text)) {
			i++;
			continue;
		}
		if (advice_key(&reader->reading, key->text) != NULL)
			mistake(&reader->reading, key->at, "%s", advice_key(&reader->reading, key->text));
		if (repairs++ > SCENARIO_ERRORS_MAX)
			mistake_follows(&reader->reading);
		map = follow_hint(&unknown, key, hint_for_key(&unknown), has_lost_key);
	}
	return map;
}

/* ---- values ---- */

const struct tree *repair_mapping(struct reader *reader, const struct vocabulary *words, const struct tree *value)
{
	const char *yaml = mapping_meant(reader, words, value);

	if (yaml == NULL)
		return value;
	mistake_repaired(&reader->reading, value->at, "%s: expected a mapping: write '%s: %s'", words->name,
			 words->name, yaml);
	value = parse_hint(reader, yaml, value->at);
	if (value == NULL)
		mistake_follows(&reader->reading);
	return value;
}

static const char *usual_value(struct reader *reader, const struct vocabulary *words, const char *key)
{
	static const char *const values[][2] = {
		{"scenario", "my-test"},
		{"cluster", "{nodes: 3}"},
		{"steps", "[start: all]"},
		{"run", "./daemon"},
		{"command", "corosync-quorumtool"},
		{"error", "TRY_AGAIN"},
		{"within every max", "10s"},
		{"times votes context", "2"},
		{"from", "serving"},
		{"name newname", "qdevice"},
		{"groups", "[[1]]"},
		{"cib", "cib.xml"},
	};

	if (is_among(key, "node nodes of"))
		return words == &words_program ? "all" : example_node(reader);
	if (is_among(key, "program") && reader->scenario->program_count > 0)
		return program_declared_name(reader->scenario->programs);
	for (size_t i = 0; i < countof(values); i++)
		if (is_among(key, values[i][0]))
			return values[i][1];
	return NULL;
}

const struct tree *repair_missing(struct reader *reader, const struct vocabulary *words, const struct tree *map,
				  const char *key)
{
	const char *value = usual_value(reader, words, key);

	mistake_repaired(&reader->reading, map->at, "%s: missing key '%s'%s", words->name, key,
			 value != NULL ? take_format(&reader->reading, ": add '%s: %s'", key, value) : "");
	return value != NULL ? parse_hint(reader, value, map->at) : NULL;
}
