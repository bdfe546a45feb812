/* Writes what a step expects, as YAML (write_*) and as JSON (dump_*). Stored searches have digests of both. */
#include "sim/scenario/write/write_expect.h"

#include <string.h>

#include "sim/scenario/write/dump_parts.h"
#include "sim/scenario/write/expect_values.h"

static enum node_scope scope_of(enum expect_key key, const struct expect_item *item)
{
	return expect_key_is(key, ABOUT_NODE) ? ((const struct expect_node_item *)(const void *)item)->scope
					      : NODE_NAMED;
}

/* A mapping by subject, if the key has any. `joins_scopes`: with `all` or `others` for the nodes that are not named. */
static struct value_tree *key_value(struct value_maker maker, const struct expectation *expect, enum expect_key key,
				    bool joins_scopes)
{
	struct value_tree *whole = value_new(maker.arena, VALUE_FIELDS), *list = NULL;
	const struct expect_item *unnamed = NULL;

	for (uint32_t i = 0, count = expect_count(expect, key); i < count; i++) {
		const struct expect_item *item = expect_item_at(expect, key, i);
		struct value_tree *value = expected_value(maker, expect, key, item);

		if (!value->key)
			return value;
		if (joins_scopes && scope_of(key, item) != NODE_NAMED) {
			unnamed = unnamed ? unnamed : item;
			if (unnamed->owner != item->owner)
				continue;
			value->key = scope_of(key, item) == NODE_OF_ALL ? "all" : "others";
		}
		if (key == EXPECT_INFO) { /* a node may be asked several times */
			if (!list || strcmp(list->key, value->key) != 0)
				list = value_put(whole, value->key, value_new(maker.arena, VALUE_LIST));
			(void)value_put(list, NULL, value);
		} else if (key == EXPECT_DELAYED ||
			   ((key == EXPECT_NEVER_TWICE || key == EXPECT_NEVER_STALE) && !value->number)) {
			whole->is_mapping = false;
			(void)value_put(whole, NULL, value_word(maker.arena, VALUE_TEXT, value->key));
		} else {
			(void)value_put(whole, value->key, value);
		}
	}
	return whole;
}

void write_expect_keys(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	struct arena arena = {0};
	const struct value_maker maker = {.arena = &arena, .scenario = scenario, .uses_names = true};

	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++) {
		if (!expect_count(expect, key))
			continue;
		yaml_word(yaml, expect_key_name(key), "");
		value_print(yaml->to, key_value(maker, expect, key, true), (struct value_style){.is_verbose = true});
	}
	arena_free(arena.blocks);
}

void write_always(struct yaml *yaml, const struct scenario *scenario, const struct expectation *always)
{
	yaml_open(yaml, "always", '{');
	write_expect_keys(yaml, scenario, always);
	yaml_close(yaml, '}');
}

void write_expect(struct yaml *yaml, const struct scenario *scenario, const struct expectation *expect)
{
	yaml_open(yaml, "expect", '{');
	if (expect->always)
		write_always(yaml, scenario, expect->always);
	if (expect->within_at.line)
		yaml_duration(yaml, "within", expect->within_ns);
	write_expect_keys(yaml, scenario, expect);
	if (!expect_total(expect, 0) && !expect->always) /* the reader rejects an `expect` without keys */
		yaml_word(yaml, expect_key_name(EXPECT_QUORATE), "{}");
	yaml_close(yaml, '}');
}

/* ---- JSON ---- */

static void dump_value(struct dump *dump, const char *key, struct value_tree *value)
{
	value->key = key;
	fputs(dump->json.comma ? ", " : "", dump->json.to);
	value_print_item(dump->json.to, value, false, (struct value_style){.is_json = true});
	dump->json.comma = true;
}

/* Those of a callback, getinfo or a reply. Some have other names and forms than in YAML. */
static void dump_fields(struct dump *dump, const struct value_tree *fields)
{
	for (uint32_t i = 0; i < fields->count; i++) {
		struct value_tree *field = fields->items[i];

		if (strcmp(field->key, "ring") == 0)
			for (uint32_t k = 0; k < field->count; k++)
				dump_value(dump, value_format(field->arena, "ring_%s", field->items[k]->key),
					   field->items[k]);
		else if (strcmp(field->key, "node") == 0)
			dump_value(dump, "nodeid", field);
		else if (strcmp(field->key, "info") != 0 && strcmp(field->key, "of") != 0)
			dump_value(dump, field->key, field);
	}
}

/* Both forms of `nodes` are lists of pairs here. */
static void dump_pattern(struct dump *dump, struct value_maker maker, struct callback_pattern pattern)
{
	const bool is_ordered = pattern.given & PATTERN_NODES_ORDERED;
	struct value_tree *fields;

	if (pattern.given & PATTERN_NODES)
		pattern.given ^= PATTERN_NODES | PATTERN_NODES_ORDERED;
	fields = pattern_value(maker, &pattern);
	if (is_ordered)
		fields->items[fields->count - 1]->key = "nodes_ordered";
	json_open(&dump->json, NULL, '{');
	json_text(&dump->json, "callback", fields->key);
	dump_at(dump, pattern.at);
	dump_fields(dump, fields);
	json_close(&dump->json, '}');
}

/* Those of callbacks_include are listed under "callbacks". */
static void dump_callbacks(struct dump *dump, struct value_maker maker, const struct expectation *expect,
			   enum expect_key key)
{
	json_open(&dump->json, expect_key_name(key), '[');
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		const struct callbacks_expected *callbacks = &expect->callbacks[i];

		if ((callbacks->key == EXPECT_CALLBACKS_INCLUDE ? EXPECT_CALLBACKS : callbacks->key) != key)
			continue;
		json_open(&dump->json, NULL, '{');
		dump_client(dump, callbacks->client);
		if (key == EXPECT_CALLBACKS)
			json_bool(&dump->json, "include", callbacks->key == EXPECT_CALLBACKS_INCLUDE);
		json_open(&dump->json, "patterns", '[');
		for (uint32_t j = 0; j < callbacks->count; j++)
			dump_pattern(dump, maker, callbacks->patterns[j]);
		json_close(&dump->json, ']');
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

/* `info`, `output`, `exit` and `away` are lists of objects. */
static void dump_items(struct dump *dump, struct value_maker maker, const struct expectation *expect,
		       enum expect_key key)
{
	json_open(&dump->json, expect_key_name(key), '[');
	for (uint32_t i = 0; i < expect_count(expect, key); i++) {
		const struct expect_item *item = expect_item_at(expect, key, i);
		struct value_tree *value = expected_value(maker, expect, key, item);

		json_open(&dump->json, NULL, '{');
		if (key == EXPECT_INFO) {
			json_number(&dump->json, "node", id_of(dump, item->owner));
			json_number(&dump->json, "of", expect->info[i].of);
			dump_fields(dump, value);
		} else if (key == EXPECT_AWAY) {
			json_text(&dump->json, "resource", value->key);
			json_number(&dump->json, "max_ns", expect->away[i].max_ns);
		} else {
			json_number(&dump->json, "program", item->owner);
			dump_value(dump, key == EXPECT_EXIT ? "status" : "lines", value);
		}
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_key(struct dump *dump, struct value_maker maker, const struct expectation *expect,
		     enum expect_key key)
{
	if (expect_key_is(key, ABOUT_CLIENT)) {
		dump_callbacks(dump, maker, expect, key);
	} else if (key == EXPECT_INFO || key == EXPECT_AWAY ||
		   (expect_key_is(key, ABOUT_PROGRAM) && key != EXPECT_DELAYED)) {
		dump_items(dump, maker, expect, key);
	} else if (key == EXPECT_REPLY) {
		json_open(&dump->json, "reply", '{');
		dump_fields(dump, reply_value(maker, &expect->reply));
		json_close(&dump->json, '}');
	} else {
		dump_value(dump, expect_key_name(key), key_value(maker, expect, key, false));
	}
}

/* "quorate_if_started": [1, 2] */
static void dump_scope(struct dump *dump, struct value_maker maker, const struct expectation *expect,
		       enum expect_key key, enum node_scope scope)
{
	struct value_tree *nodes = value_new(maker.arena, VALUE_LIST);

	for (uint32_t i = 0; i < expect_count(expect, key); i++) {
		const struct expect_item *item = expect_item_at(expect, key, i);

		if (scope_of(key, item) == scope && (!i || expect_item_at(expect, key, i - 1)->owner != item->owner))
			(void)value_put(nodes, NULL, node_value(maker, id_of(dump, item->owner)));
	}
	if (nodes->count)
		dump_value(dump,
			   value_format(maker.arena, "%s_%s", expect_key_name(key),
					scope == NODE_OF_ALL ? "if_started" : "others"),
			   nodes);
}

void dump_expected(struct dump *dump, const struct expectation *expect)
{
	static const enum expect_key order[] = {EXPECT_QUORATE,
						EXPECT_MEMBERS,
						EXPECT_INFO,
						EXPECT_CALLBACKS,
						EXPECT_CALLBACKS_EXCLUDE,
						EXPECT_CALLBACKS_LAST,
						EXPECT_REPLY,
						EXPECT_REFUSED,
						EXPECT_LOG,
						EXPECT_OUTPUT,
						EXPECT_EXIT,
						EXPECT_RESOURCES,
						EXPECT_AWAY,
						EXPECT_NEVER_TWICE,
						EXPECT_NEVER_STALE,
						EXPECT_OUTPUT_EXCLUDE,
						EXPECT_FENCED,
						EXPECT_SPLIT_BRAIN,
						EXPECT_DELAYED};
	struct arena arena = {0};
	const struct value_maker maker = {.arena = &arena, .scenario = dump->scenario};

	_Static_assert(sizeof order / sizeof *order == EXPECT_KEY_COUNT - 1, "each key but callbacks_include");
	dump_at(dump, expect->at);
	for (size_t i = 0; i < sizeof order / sizeof *order; i++)
		if (expect_count(expect, order[i]) ||
		    (order[i] == EXPECT_CALLBACKS && expect_count(expect, EXPECT_CALLBACKS_INCLUDE)))
			dump_key(dump, maker, expect, order[i]);
	for (enum expect_key key = 0; expect_key_is(key, ABOUT_NODE); key++) {
		dump_scope(dump, maker, expect, key, NODE_OF_ALL);
		dump_scope(dump, maker, expect, key, NODE_OF_OTHERS);
	}
	arena_free(arena.blocks);
}
