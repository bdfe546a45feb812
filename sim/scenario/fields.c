/* Reading a mapping by its vocabulary, and single values by what is expected there. */
#include <string.h>
#include <strings.h>

#include "sim/base/ensure.h"
#include "sim/scenario/advice.h"
#include "sim/base/amount.h"
#include "sim/scenario/node_names.h"
#include "sim/base/printable.h"
#include "sim/scenario/read_network.h"
#include "sim/scenario/read_qnetd.h"
#include "sim/scenario/reader.h"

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

/* What YAML 1.1 took for true and false. */
static void refuse_yes(struct reader *reader, const struct tree *tree, const char *key)
{
	static const char *const words[][2] = {{"yes", "true"}, {"on", "true"}, {"no", "false"}, {"off", "false"}};

	for (size_t i = 0; plain(tree) && i < sizeof words / sizeof words[0]; i++)
		if (strcasecmp(tree->text, words[i][0]) == 0)
			mistake(&reader->reading, tree->at, "%s: '%s' is a string in YAML 1.2: write %s", key,
				tree->text, words[i][1]);
}

bool read_bool(struct reader *reader, const struct tree *tree, const char *key)
{
	bool value;

	refuse_yes(reader, tree, key);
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
	refuse_yes(reader, tree, key);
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
		mistake(reading, tree->at, "%s: %.40s needs a unit: write %.40sms, %.40ss or %.40sm", key, text, text,
			text, text);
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
	uint32_t count = tree->kind == TREE_LIST ? tree->count : 1, nodeid;
	struct index_list list = {0, NULL};
	bool seen[NODES_MAX] = {false}, server_seen = false;

	if (tree->kind == TREE_SCALAR && strcmp(tree->text, "all") == 0)
		return all_nodes(reader);
	if (tree->kind != TREE_LIST && !names_server(reader, tree) && !find_nodeid(reader, tree, key, &nodeid))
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

static _Noreturn void unknown_name(struct reader *reader, const struct tree *tree, const char *text,
				   const struct names *names)
{
	const char *words[WORDS_MAX];

	for (uint32_t i = 0; i < names->count; i++)
		words[i] = names->list[i].name;
	if (strcmp(names->what, "flag") == 0 && strpbrk(text, "|,+ "))
		mistake(&reader->reading, tree->at, "%s is not a %s: write several as a list, [%s, %s]",
			quoted(&reader->reading, text, strlen(text)), names->what, words[0], words[1]);
	mistake_word(&reader->reading, tree->at, names->what, text, words, names->count);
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
		unknown_name(reader, tree, tree->text, names);
	return value;
}

uint32_t read_flags(struct reader *reader, const struct tree *tree, const char *key, const struct names *names)
{
	uint32_t flags = 0;

	if (tree->kind != TREE_LIST)
		return read_name(reader, tree, key, names);
	for (uint32_t i = 0; i < tree->count; i++)
		flags |= read_name(reader, tree->items[i], key, names);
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
	mistake_word(&reader->reading, tree->at, "error", tree->text, words, count);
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

/* "PowerOff" and "power_off" are "poweroff". */
static bool is_same_word(const char *text, const char *word)
{
	while (*text != '\0') {
		if (*text == '_' || *text == '-' || *text == ' ')
			text++;
		else if ((*text++ | 0x20) != *word++)
			return false;
	}
	return *word == '\0';
}

const char *meant_verb(const char *text)
{
	static const struct {
		const char *verb, *words[16];
	} verbs[] = {
		{"wait", {"sleep", "delay", "pass", "pause for"}},
		{"partition", {"split", "cut", "isolate", "disconnect", "unplug", "detach", "netsplit", "separate"}},
		{"heal", {"merge", "join", "unpartition", "reconnect", "rejoin", "connect", "repair", "restore"}},
		{"start", {"boot", "up", "poweron", "startup", "launch", "begin", "recover"}},
		{"stop", {"shutdown", "leave", "halt", "standby"}},
		{"restart", {"reboot", "powercycle"}},
		{"crash",
		 {"poweroff", "powerloss", "powercut", "powerfailure", "outage", "reset", "fence", "down", "die",
		  "dies", "lose", "failure"}},
		{"pause", {"freeze", "hang", "suspend", "stall"}},
		{"resume", {"continue", "unpause", "unfreeze", "thaw"}},
		{"expect", {"assert", "check", "verify"}},
		{"trackstart", {"track", "listen", "subscribe"}},
		{"reload", {"reconfigure", "add", "remove", "config"}},
		{"link", {"drop"}},
	};

	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		for (size_t k = 0; k < 16 && verbs[i].words[k] != NULL; k++)
			if (is_same_word(text, verbs[i].words[k]))
				return verbs[i].verb;
	return NULL;
}

/* What getinfo tells of a node, written as if it were the cluster's; a node for which nothing is said. */
static const char *of_a_node(struct reader *reader, const char *text, const struct tree *value)
{
	static const char *const fields[][2] = {{"votes", "total_votes"},
						{"total_votes", "total_votes"},
						{"quorum", "quorum"},
						{"expected_votes", "highest_expected"},
						{"highest_expected", "highest_expected"},
						{"node_expected_votes", "node_expected_votes"}};
	const char *node = example_node(reader);

	for (size_t i = 0; is_number(value) && i < sizeof fields / sizeof *fields; i++)
		if (strcmp(text, fields[i][0]) == 0)
			return take_format(&reader->reading, "this is a per-node value: write 'info: {%s: {%s: %s}}'",
					   node, fields[i][1], value->text);
	for (uint32_t i = 0; i < reader->scenario->node_count; i++)
		if (strcmp(text, called(reader, i)) == 0)
			return take_format(&reader->reading,
					   "write 'quorate: {%s: true}', or another expectation for that node", text);
	return NULL;
}

/* Keys that people write where others are meant, or where they do not stand; NULL: it is none of these. */
static const char *meant_form(struct reader *reader, const struct vocabulary *words, const char *text,
			      const struct tree *value)
{
	const char *unit;
	uint64_t ns;

	if (words == &words_cluster && strcmp(text, "expected_votes") == 0)
		return advice_place("key in cluster:", text);
	if (words == &words_link && strcmp(text, "down") == 0)
		return "write 'up: false'";
	if (words == &words_link && strcmp(text, "and") == 0)
		return "between takes a list of two: 'between: [1, 2]'";
	if (words == &words_repeat && (strcmp(text, "count") == 0 || strcmp(text, "rounds") == 0))
		return "did you mean 'times'?";
	if (words == &words_expect)
		return of_a_node(reader, text, value);
	if (words != &words_step)
		return NULL;
	if (strcmp(text, "steps") == 0 || strcmp(text, "times") == 0)
		return "it belongs in a repeat: write 'repeat: {times: 3, steps: [...]}'";
	if (strcmp(text, "down") == 0 && value->kind == TREE_SCALAR &&
	    amount_duration(value->text, &ns, &unit) == AMOUNT_OK)
		return take_format(&reader->reading, "it belongs in a restart: write 'restart: {node: %s, down: %s}'",
				   example_node(reader), value->text);
	return NULL;
}

/* What changes a setting while the cluster runs, for who writes `expected_votes: 3` as a step; NULL: nothing does. */
static const char *change_of(struct reader *reader, const struct tree *key, const struct tree *value)
{
	const struct {
		const struct vocabulary *words;
		const char *section;
	} sections[] = {{&words_quorum, "quorum"}, {&words_totem, "totem"}};
	const char *text = value->kind == TREE_SCALAR && value->size > 0 ? value->text : "...";

	if (strcmp(key->text, "expected_votes") == 0)
		return take_format(&reader->reading, "setexpected: {node: %s, votes: %s}", example_node(reader),
				   text);
	if (strcmp(key->text, "votes") == 0 || strcmp(key->text, "quorum_votes") == 0)
		return take_format(&reader->reading, "setvotes: {node: %s, of: %s, votes: %s}", example_node(reader),
				   example_node(reader), text);
	for (size_t i = 0; i < sizeof sections / sizeof *sections; i++)
		for (uint32_t w = 0; w < sections[i].words->count; w++)
			if (strcmp(sections[i].words->words[w].name, key->text) == 0)
				return take_format(&reader->reading, "reload: {%s: {%s: %s}}", sections[i].section,
						   key->text, text);
	return NULL;
}

static _Noreturn void unknown_key(struct reader *reader, const struct vocabulary *words, const struct tree *key,
				  const struct tree *value)
{
	const char *change = words == &words_step ? change_of(reader, key, value) : NULL;
	const char *form = meant_form(reader, words, key->text, value);
	const char *verb = words == &words_step ? meant_verb(key->text) : NULL;
	const char *groups = verb != NULL && strcmp(verb, "partition") == 0 ? suggest_groups(reader, value) : NULL;
	const char *names[WORDS_MAX];

	for (uint32_t i = 0; i < words->count; i++)
		names[i] = words->words[i].name;
	if (form != NULL)
		mistake(&reader->reading, key->at, "unknown key in %s: '%s': %s", words->name, key->text, form);
	if (groups != NULL)
		mistake(&reader->reading, key->at, "unknown key in %s: '%s': write 'partition: %s'", words->name,
			key->text, groups);
	if (verb != NULL)
		mistake(&reader->reading, key->at, "unknown key in %s: '%s': did you mean '%s'?", words->name,
			key->text, verb);
	if (change != NULL)
		mistake(&reader->reading, key->at, "unknown key in a step: '%s': to change this setting, write '%s'",
			key->text, change);
	mistake_word(&reader->reading, key->at, take_format(&reader->reading, "key in %s:", words->name), key->text,
		     names, words->count);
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
	bool is_call = false, has_value = false; /* beside nodes */
	uint32_t nodeid;

	for (uint32_t verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++)
		is_call = is_call || words_call((enum verb)verb) == words;
	for (uint32_t w = 0; w < words->count; w++)
		has_value = has_value || (words->words[w].need == REQUIRED && !is_node_key(words->words[w].name));
	if (!is_call || !is_plain || (is_all && has_value))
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

/* One key and its value. */
struct field_given {
	struct reader *reader;
	const struct vocabulary *words;
	const struct tree *key, *value;
	struct fields *fields;
};

static void read_given(void *context)
{
	const struct field_given *given = context;
	const struct vocabulary *words = given->words;
	uint32_t w = 0;

	while (w < words->count && strcmp(words->words[w].name, given->key->text) != 0)
		w++;
	if (w == words->count)
		unknown_key(given->reader, words, given->key, given->value);
	given->fields->field[w].tree = given->value;
	read_value(given->reader, &words->words[w], &given->fields->field[w]);
}

static void forget_key(const struct vocabulary *words, const struct tree *key, struct fields *fields)
{
	for (uint32_t w = 0; w < words->count; w++)
		if (strcmp(words->words[w].name, key->text) == 0)
			fields->field[w].tree = NULL;
}

/* Where the nodes are known all the same, the steps can still be read, and what is wrong in them told, too. */
static bool goes_on(const struct reader *reader, const struct vocabulary *words, const struct tree *map)
{
	return reader->reading.all != NULL &&
	       (words == &words_quorum || (words == &words_cluster && (tree_get(map, "nodes") != NULL ||
								       tree_get(map, "corosync_conf") != NULL)));
}

void fields_read(struct reader *reader, const struct vocabulary *words, const struct tree *map, struct fields *fields)
{
	ALWAYS(words->count <= WORDS_MAX);
	memset(fields, 0, sizeof(*fields));
	fields->words = words;
	fields->map = map;
	if (map->kind != TREE_MAP)
		expected(
			reader, map, words->name,
			take_format(&reader->reading, "%s%s", some_keys(reader, words), as_call(reader, words, map)));
	for (uint32_t i = 0; i < map->count; i++) {
		struct field_given given = {reader, words, map->items[2 * i], map->items[2 * i + 1], fields};

		if (!goes_on(reader, words, map))
			read_given(&given);
		else if (!attempt(&reader->reading, read_given, &given))
			forget_key(words, given.key, fields);
	}
	for (uint32_t w = 0; w < words->count; w++)
		if (words->words[w].need == REQUIRED && fields->field[w].tree == NULL)
			mistake(&reader->reading, map->at, "%s: missing key '%s'", words->name, words->words[w].name);
}

const struct field *field(const struct fields *fields, const char *name)
{
	for (uint32_t w = 0; w < fields->words->count; w++)
		if (strcmp(fields->words->words[w].name, name) == 0)
			return fields->field[w].tree != NULL ? &fields->field[w] : NULL;
	return NULL;
}
