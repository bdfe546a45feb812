/* Reading a mapping by its vocabulary, and single values by what is expected there. */
#include <string.h>
#include <strings.h>

#include "sim/base/ensure.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/base/amount.h"
#include "sim/scenario/read/node_names.h"
#include "sim/base/printable.h"
#include "sim/scenario/read/keys/read_network.h"
#include "sim/scenario/read/keys/read_qnetd.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/read/hints/key_repair.h"
#include "sim/scenario/read/hints/key_synonyms.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/short_forms.h"

/* ---- what was found instead ---------------------------------------------------- */

bool tree_is_null(const struct tree *tree)
{
	return tree->kind == TREE_SCALAR && !tree->text_only && amount_is_null(tree->text);
}

static const char *found(struct reader *reader, const struct tree *tree)
{
	const char *shown;
	uint64_t number;
	bool value;

	if (tree->kind != TREE_SCALAR)
		return tree->kind == TREE_LIST ? "a list" : "a mapping";
	if (tree_is_null(tree))
		return "nothing";
	shown = quoted(&reader->reading, tree->text, tree->size);
	if (tree->text_only)
		return take_format(&reader->reading, "the quoted string %s", shown);
	if (amount_is_bool(tree->text, &value))
		return value ? "true" : "false";
	if (amount_integer(tree->text, &number) != AMOUNT_NONE)
		return take_format(&reader->reading, "the number %.40s", tree->text);
	return shown;
}

void expected(struct reader *reader, const struct tree *tree, const char *key, const char *what)
{
	mistake(&reader->reading, tree->at, "%s: expected %s, found %s%s", key, what, found(reader, tree),
		advice_for(&reader->reading, tree, what));
}

void expect_list(struct reader *reader, const struct tree *tree, const char *key, const char *of)
{
	if (tree->kind != TREE_LIST)
		expected(reader, tree, key, take_format(&reader->reading, "a list of %s", of));
}

void expect_map(struct reader *reader, const struct tree *tree, const char *key, const char *of)
{
	if (tree->kind != TREE_MAP)
		expected(reader, tree, key, take_format(&reader->reading, "a mapping of %s", of));
}

/* ---- single values ----------------------------------------------------------- */

const char *read_text(struct reader *reader, const struct tree *tree, const char *key)
{
	if (tree->kind != TREE_SCALAR || tree_is_null(tree))
		expected(reader, tree, key, "text");
	return tree->text;
}

const char *read_one_line(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *text = read_text(reader, tree, key);
	size_t size = tree->size;

	while (size > 0 && text[size - 1] == '\n') /* as a block of text ends */
		size--;
	for (size_t i = 0, length; i < size; i += length) {
		uint32_t c = 0;

		length = utf8_decode(text + i, size - i, &c);
		if (length == 0 || is_control(c))
			mistake(&reader->reading, tree->at,
				"%s: control character U+%04X: expected a single line of text", key, (unsigned)c);
	}
	return size == tree->size ? text : take_text(&reader->reading, text, size);
}

static bool plain(const struct tree *tree)
{
	return tree->kind == TREE_SCALAR && !tree->text_only;
}

static bool is_number(const struct tree *tree)
{
	uint64_t number;

	return plain(tree) && amount_integer(tree->text, &number) != AMOUNT_NONE;
}

/* What YAML 1.1 took for true and false. Returns whether it has reported one. */
static bool refuse_yes(struct reader *reader, const struct tree *tree, const char *key, bool *value)
{
	static const char *const words[][2] = {{"yes", "true"}, {"on", "true"}, {"no", "false"}, {"off", "false"}};

	for (size_t i = 0; plain(tree) && i < sizeof words / sizeof words[0]; i++)
		if (strcasecmp(tree->text, words[i][0]) == 0) {
			mistake_repaired(&reader->reading, tree->at, "%s: '%s' is a string in YAML 1.2: write %s",
					 key, tree->text, words[i][1]);
			return amount_is_bool(words[i][1], value);
		}
	return false;
}

bool read_bool(struct reader *reader, const struct tree *tree, const char *key)
{
	bool value;

	if (refuse_yes(reader, tree, key, &value))
		return value;
	if (!plain(tree) || !amount_is_bool(tree->text, &value))
		expected(reader, tree, key, "true or false");
	return value;
}

bool read_switch(struct reader *reader, const struct tree *tree, const char *key)
{
	uint64_t number;
	bool value;

	if (plain(tree) && amount_is_bool(tree->text, &value))
		return value;
	if (refuse_yes(reader, tree, key, &value))
		return value;
	if (!plain(tree) || amount_integer(tree->text, &number) != AMOUNT_OK || number > 1)
		expected(reader, tree, key, "0, 1, true or false");
	return number == 1;
}

uint64_t read_number(struct reader *reader, const struct tree *tree, const char *key, uint64_t least, uint64_t most)
{
	enum amount result = AMOUNT_NONE;
	uint64_t number = 0;

	if (plain(tree))
		result = amount_integer(tree->text, &number);
	if (result == AMOUNT_NONE)
		expected(reader, tree, key, "a number");
	if (result != AMOUNT_OK || number < least || number > most)
		mistake(&reader->reading, tree->at, "%s: %.40s is out of range: %llu to %llu", key, tree->text,
			(unsigned long long)least, (unsigned long long)most);
	return number;
}

uint64_t read_duration(struct reader *reader, const struct tree *tree, const char *key)
{
	static const char *const units[] = {"ns", "us", "ms", "s", "m", "h"};
	struct reading *reading = &reader->reading;
	const char *unit = "", *text = tree->kind == TREE_SCALAR ? tree->text : "";
	char meant[DURATION_TEXT];
	uint64_t ns = 0;

	switch (amount_duration(text, &ns, &unit)) {
	case AMOUNT_OK:
		return ns;
	case AMOUNT_NO_UNIT:
		mistake_repaired(reading, tree->at, "%s: %.40s needs a unit: write %.40sms, %.40ss or %.40sm", key,
				 text, text, text, text);
		return amount_duration(take_format(reading, "%ss", text), &ns, &unit) == AMOUNT_OK ? ns : SCENARIO_MS;
	case AMOUNT_BAD_UNIT:
		if (duration_meant(text, meant))
			mistake(reading, tree->at, "%s: '%.40s' has an unknown unit: write %s", key, text, meant);
		if (unit[0] == ' ')
			mistake(reading, tree->at, "%s: space in '%.40s': the unit must follow the number directly",
				key, text);
		mistake_word(reading, tree->at, take_format(reading, "unit in %s:", key), unit, units, 6);
	case AMOUNT_NEGATIVE:
		mistake(reading, tree->at, "%s: a duration cannot be negative", key);
	case AMOUNT_TOO_FINE:
		mistake(reading, tree->at, "%s: %.40s is finer than a nanosecond", key, text);
	case AMOUNT_TOO_LARGE:
		mistake(reading, tree->at, "%s: %.40s is more than a year", key, text);
	case AMOUNT_NONE:
		break;
	}
	expected(reader, tree, key, "a duration such as 1500ms, 2s or 1m");
}

/* As corosync.conf has it, a bare number means milliseconds. */
static uint64_t read_millis(struct reader *reader, const struct tree *tree, const char *key)
{
	uint64_t number, ns;

	if (plain(tree) && amount_integer(tree->text, &number) != AMOUNT_NONE)
		return read_number(reader, tree, key, 0, UINT32_MAX);
	ns = read_duration(reader, tree, key);
	if (ns % SCENARIO_MS != 0)
		mistake(&reader->reading, tree->at, "%s: %s is not a whole number of milliseconds", key, tree->text);
	if (ns / SCENARIO_MS > UINT32_MAX)
		mistake(&reader->reading, tree->at, "%s: %s is more than %u ms", key, tree->text, UINT32_MAX);
	return ns / SCENARIO_MS;
}

static uint64_t read_ratio(struct reader *reader, const struct tree *tree, const char *key)
{
	uint64_t percent;
	uint32_t ppm = 0;

	switch (tree->kind == TREE_SCALAR ? amount_ratio(tree->text, &ppm) : AMOUNT_NONE) {
	case AMOUNT_OK:
		return ppm;
	case AMOUNT_NEGATIVE:
	case AMOUNT_TOO_LARGE:
		if (amount_integer(tree->text, &percent) == AMOUNT_OK && percent <= 100)
			mistake(&reader->reading, tree->at, "%s: %s needs a percent sign: write %s%%", key,
				tree->text, tree->text);
		mistake(&reader->reading, tree->at, "%s: %.40s is out of range: 0%% to 100%%, or 0 to 1", key,
			tree->text);
	case AMOUNT_TOO_FINE:
		mistake(&reader->reading, tree->at, "%s: %.40s is finer than a millionth", key, tree->text);
	default:
		expected(reader, tree, key, "a fraction such as 5% or 0.05");
	}
}

static bool names_server(struct reader *reader, const struct tree *tree)
{
	if (tree->kind != TREE_SCALAR || strcmp(tree->text, "qnetd") != 0 || !reader->takes_server)
		return false;
	need_server(reader, tree->at);
	return true;
}

uint32_t read_node(struct reader *reader, const struct tree *tree, const char *key)
{
	uint32_t nodeid;
	int index;

	if (names_server(reader, tree))
		return SERVER_INDEX;
	nodeid = read_nodeid(reader, tree, key);
	index = scenario_node_index(reader->scenario, nodeid);
	if (index < 0)
		mistake(&reader->reading, tree->at, "%s: there is no node %u", key, nodeid);
	return (uint32_t)index;
}

static struct index_list all_nodes(struct reader *reader)
{
	struct index_list list = {reader->scenario->node_count, NULL};

	list.index = take(&reader->reading, list.count, sizeof(*list.index));
	for (uint32_t i = 0; i < list.count; i++)
		list.index[i] = i;
	return list;
}

uint32_t read_key_node(struct reader *reader, const struct tree *key, const char *what, bool *seen)
{
	struct tree id = *key;
	uint32_t node;

	id.text_only = false; /* JSON has keys in quotes only */
	node = read_node(reader, &id, what);
	if (seen[node])
		mistake(&reader->reading, key->at, "%s: node %s is listed twice", what, called(reader, node));
	seen[node] = true;
	return node;
}

struct index_list read_nodes(struct reader *reader, const struct tree *tree, const char *key)
{
	uint32_t count, nodeid;
	struct index_list list = {0, NULL};
	bool seen[NODES_MAX] = {false}, server_seen = false;

	tree = expand_groups(reader, tree);
	count = tree->kind == TREE_LIST ? tree->count : 1;
	if (tree->kind == TREE_SCALAR && strcmp(tree->text, "all") == 0)
		return all_nodes(reader);
	if (tree->kind != TREE_LIST && !names_server(reader, tree) && !find_nodeid(reader, tree, key, &nodeid) &&
	    !nodeid_meant(reader, tree, key))
		reject_unknown_node(reader, tree, key, "all, a node, or a list of nodes");
	list.index = take(&reader->reading, count + 1, sizeof(*list.index));
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *item = tree->kind == TREE_LIST ? tree->items[i] : tree;
		uint32_t node = read_node(reader, item, key);
		bool *before = node == SERVER_INDEX ? &server_seen : &seen[node];

		if (*before)
			mistake(&reader->reading, item->at, "%s: %s%s is listed twice", key,
				node == SERVER_INDEX ? "" : "node ", item->text);
		*before = true;
		if (node != SERVER_INDEX)
			list.index[list.count++] = node;
	}
	reader->server_named = reader->server_named || server_seen;
	return list;
}

uint32_t read_word(struct reader *reader, const struct tree *tree, const char *what, const char *const *words,
		   uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		if (strcmp(tree->text, words[i]) == 0)
			return i;
	return repair_word(&reader->reading, tree->at, what, tree->text, words, count);
}

static uint32_t unknown_name(struct reader *reader, const struct tree *tree, const char *text,
			     const struct names *names)
{
	const char *words[WORDS_MAX];

	for (uint32_t i = 0; i < names->count; i++)
		words[i] = names->list[i].name;
	if (strcmp(names->what, "flag") == 0 && strpbrk(text, ",+ "))
		mistake(&reader->reading, tree->at, "%s is not a %s: write several as a list, [%s, %s]",
			quoted(&reader->reading, text, strlen(text)), names->what, words[0], words[1]);
	return names->list[repair_word(&reader->reading, tree->at, names->what, text, words, names->count)].value;
}

uint32_t read_name(struct reader *reader, const struct tree *tree, const char *key, const struct names *names)
{
	uint32_t value = 0;

	if (is_number(tree))
		return (uint32_t)read_number(reader, tree, key, 0, UINT32_MAX);
	if (tree->kind != TREE_SCALAR || tree_is_null(tree))
		expected(reader, tree, key,
			 take_format(&reader->reading, "the name of a %s, or a number", names->what));
	if (!name_value(names, tree->text, &value))
		return unknown_name(reader, tree, tree->text, names);
	return value;
}

/* CS_TRACK_CURRENT | CS_TRACK_CHANGES, as in C. */
static uint32_t read_or_expression(struct reader *reader, const struct tree *tree, const char *key,
				   const struct names *names)
{
	uint32_t flags = 0;

	if (tree->kind != TREE_SCALAR || strchr(tree->text, '|') == NULL)
		return read_name(reader, tree, key, names);
	for (const char *at = tree->text;; at++) {
		const char *start = at + strspn(at, " "), *end = start + strcspn(start, "|");

		at = end;
		while (end > start && end[-1] == ' ')
			end--;
		flags |= read_name(
			reader,
			new_scalar(reader, tree->at, take_text(&reader->reading, start, (size_t)(end - start))), key,
			names);
		if (*at == '\0')
			return flags;
	}
}

uint32_t read_flags(struct reader *reader, const struct tree *tree, const char *key, const struct names *names)
{
	uint32_t flags = 0;

	if (tree->kind != TREE_LIST)
		return read_or_expression(reader, tree, key, names);
	for (uint32_t i = 0; i < tree->count; i++)
		flags |= read_or_expression(reader, tree->items[i], key, names);
	return flags;
}

int read_error(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *words[VQ_ERR_LAST + 1], *text;
	uint32_t count = 0;
	int error;

	if (is_number(tree)) {
		error = (int)read_number(reader, tree, key, 1, INT32_MAX);
		if (vq_error_name(error) == NULL)
			mistake(&reader->reading, tree->at, "%s: unknown error number %d", key, error);
		return error;
	}
	if (tree->kind != TREE_SCALAR || tree_is_null(tree))
		expected(reader, tree, key, "an error name such as OK or TRY_AGAIN");
	text = tree->text;
	if (strncmp(text, "CS_", 3) == 0)
		text += strncmp(text, "CS_ERR_", 7) == 0 ? 7 : 3;
	error = vq_error_by_name(text);
	if (error > 0)
		return error;
	for (error = VQ_OK; error <= VQ_ERR_LAST; error++)
		if (vq_error_name(error) != NULL)
			words[count++] = vq_error_name(error);
	return vq_error_by_name(words[repair_word(&reader->reading, tree->at, "error", tree->text, words, count)]);
}

uint32_t read_ring(struct reader *reader, const struct tree *tree, struct vq_ring_id *ring)
{
	struct fields fields;
	uint32_t given = 0;

	if (tree->kind == TREE_LIST && tree->count == 2) {
		ring->nodeid = read_nodeid(reader, tree->items[0], "ring");
		ring->seq = read_number(reader, tree->items[1], "ring", 0, UINT64_MAX);
		return PATTERN_RING_NODEID | PATTERN_RING_SEQ;
	}
	if (tree->kind != TREE_MAP)
		expected(reader, tree, "ring", "{nodeid: …, seq: …} or [nodeid, seq]");
	fields_read(reader, &words_ring, tree, &fields);
	if (field(&fields, "nodeid") != NULL) {
		ring->nodeid = (uint32_t)field(&fields, "nodeid")->number;
		given |= PATTERN_RING_NODEID;
	}
	if (field(&fields, "seq") != NULL) {
		ring->seq = field(&fields, "seq")->number;
		given |= PATTERN_RING_SEQ;
	}
	return given;
}

/* ---- mappings ---------------------------------------------------------------- */

static void read_value(struct reader *reader, const struct word *word, struct field *to)
{
	const struct tree *tree = to->tree;

	switch (word->type) {
	case WORD_TEXT:
		to->text = read_text(reader, tree, word->name);
		break;
	case WORD_BOOL:
		to->number = read_bool(reader, tree, word->name);
		break;
	case WORD_SWITCH:
		to->number = read_switch(reader, tree, word->name);
		break;
	case WORD_NUMBER:
		to->number = read_number(reader, tree, word->name, 0, UINT32_MAX);
		break;
	case WORD_NUMBER64:
		to->number = read_number(reader, tree, word->name, 0, UINT64_MAX);
		break;
	case WORD_DURATION:
		to->number = read_duration(reader, tree, word->name);
		break;
	case WORD_MILLIS:
		to->number = read_millis(reader, tree, word->name);
		break;
	case WORD_RATIO:
		to->number = read_ratio(reader, tree, word->name);
		break;
	case WORD_NODEID:
		to->number = read_nodeid(reader, tree, word->name);
		break;
	case WORD_NODE:
		to->number = read_node(reader, tree, word->name);
		break;
	case WORD_NODES:
		to->nodes = read_nodes(reader, tree, word->name);
		break;
	case WORD_OTHER:
		break;
	}
}

/* "a mapping with node and votes": the keys it needs, or else the first that it may have. */
static const char *some_keys(struct reader *reader, const struct vocabulary *words)
{
	const char *list = "a mapping", *between = " with ";
	bool needs = false;
	uint32_t count = 0;

	for (uint32_t w = 0; w < words->count; w++)
		needs = needs || words->words[w].need == REQUIRED;
	for (uint32_t w = 0; w < words->count && count < 3; w++) {
		if (needs && words->words[w].need != REQUIRED)
			continue;
		list = take_format(&reader->reading, "%s%s%s", list, between, words->words[w].name);
		between = needs ? " and " : " or ";
		count++;
	}
	return list;
}

static bool is_node_key(const char *name)
{
	return strcmp(name, "node") == 0 || strcmp(name, "of") == 0;
}

/* `trackstart: 1`, `setexpected: 5`: what the call takes, with the value that was given where that is one; "": it is no
 * call, or the value says nothing. */
static const char *as_call(struct reader *reader, const struct vocabulary *words, const struct tree *value)
{
	const char *list = "", *node = example_node(reader);
	const bool is_plain = value->kind == TREE_SCALAR && value->size > 0 && value->size < 64;
	const bool is_all = is_plain && strcmp(value->text, "all") == 0;
	bool has_value = false; /* beside nodes */
	uint32_t nodeid;

	for (uint32_t w = 0; w < words->count; w++)
		has_value = has_value || (words->words[w].need == REQUIRED && !is_node_key(words->words[w].name));
	if (!is_call_vocabulary(words) || !is_plain || (is_all && has_value))
		return "";
	if (!has_value && !is_all && find_nodeid(reader, value, "node", &nodeid))
		node = value->text;
	for (uint32_t w = 0; w < words->count; w++) {
		const struct word *word = &words->words[w];

		if (word->need == REQUIRED)
			list = take_format(&reader->reading, "%s%s%s: %s", list, *list ? ", " : "", word->name,
					   is_node_key(word->name) ? node : value->text);
	}
	return take_format(&reader->reading, ", as in {%s}", list);
}

struct field_given {
	struct reader *reader;
	const struct word *word;
	struct field *field;
};

static void read_given(void *context)
{
	const struct field_given *given = context;

	read_value(given->reader, given->word, given->field);
}

/* Returns false if a key is unknown. */
static bool assign_fields(struct fields *fields, const struct tree *map)
{
	const struct vocabulary *words = fields->words;

	memset(fields->field, 0, words->count * sizeof(*fields->field));
	fields->map = map;
	for (size_t i = 0; i < map->count; i++) {
		uint32_t w = 0;

		while (w < words->count && !same_key(words->words[w].name, map->items[2 * i]->text))
			w++;
		if (w == words->count)
			return false;
		fields->field[w].tree = map->items[2 * i + 1];
	}
	return true;
}

/* Can parsing continue without one of its optional keys, and report no error that only follows from that? */
static bool goes_on(const struct reader *reader, const struct fields *fields)
{
	const struct vocabulary *words = fields->words;

	if (reader->reading.all == NULL)
		return false;
	if (words == &words_cluster)
		return field(fields, "nodes") != NULL || field(fields, "corosync_conf") != NULL;
	return words == &words_quorum || words == &words_program || words == &words_run || words == &words_step ||
	       (words == &words_expect && fields->map->count > (field(fields, "within") != NULL)) ||
	       is_call_vocabulary(words);
}

/* A list of mappings with different keys, as one mapping; otherwise NULL. */
static const struct tree *merged_items(struct reader *reader, const struct tree *list)
{
	struct tree *map = new_collection(reader, TREE_MAP, list->at, WORDS_MAX);

	for (uint32_t i = 0; i < list->count; i++) {
		const struct tree *item = list->items[i];

		if (item->kind != TREE_MAP || map->count + item->count > WORDS_MAX)
			return NULL;
		for (size_t k = 0; k < item->count; k++) {
			if (tree_get(map, item->items[2 * k]->text) != NULL)
				return NULL;
			add_pair(map, item->items[2 * k], item->items[2 * k + 1]);
		}
	}
	return map->count > 0 ? map : NULL;
}

static const struct tree *as_mapping(struct reader *reader, const struct vocabulary *words, const struct tree *value)
{
	const struct tree *merged;

	if (value->kind == TREE_MAP || (value = repair_mapping(reader, words, value))->kind == TREE_MAP)
		return value;
	merged = merged_items(reader, value);
	if (merged == NULL)
		expected(reader, value, words->name,
			 take_format(&reader->reading, "%s%s", some_keys(reader, words),
				     as_call(reader, words, value)));
	mistake_repaired(&reader->reading, value->at,
			 "%s: expected %s, found a list: remove the dashes or the brackets", words->name,
			 some_keys(reader, words));
	return merged;
}

void fields_read(struct reader *reader, const struct vocabulary *words, const struct tree *map, struct fields *fields)
{
	bool has_lost_key = false, lacks_required = false;

	ALWAYS(words->count <= WORDS_MAX);
	fields->words = words;
	map = resolve_aliases(reader, words, as_mapping(reader, words, map));
	while (!assign_fields(fields, map))
		map = resolve_aliases(reader, words, repair_keys(reader, words, map, &has_lost_key));
	for (uint32_t w = 0; w < words->count; w++) {
		struct field_given given = {reader, &words->words[w], &fields->field[w]};

		if (given.field->tree == NULL && given.word->need == REQUIRED &&
		    (reader->reading.all != NULL || !has_lost_key))
			given.field->tree = repair_missing(reader, words, map, given.word->name);
		if (given.field->tree != NULL && given.word->type != WORD_OTHER &&
		    !attempt(&reader->reading, read_given, &given)) {
			/* A call continues with 0, so that its other arguments are checked. */
			if (!is_call_vocabulary(words) || given.word->type == WORD_TEXT)
				given.field->tree = NULL;
			reader->clients_incomplete |= is_call_vocabulary(words);
			has_lost_key = true;
		}
		lacks_required |= given.field->tree == NULL && given.word->need == REQUIRED;
	}
	if (lacks_required || (has_lost_key && !goes_on(reader, fields)))
		mistake_follows(&reader->reading);
}

const struct field *field(const struct fields *fields, const char *name)
{
	for (uint32_t w = 0; w < fields->words->count; w++)
		if (fields->field[w].tree != NULL && same_key(fields->words->words[w].name, name))
			return &fields->field[w];
	return NULL;
}

uint64_t field_number(const struct fields *fields, const char *name, uint64_t otherwise)
{
	return field(fields, name) != NULL ? field(fields, name)->number : otherwise;
}

const char *field_text(const struct fields *fields, const char *name)
{
	return field(fields, name) != NULL ? field(fields, name)->text : NULL;
}
