#include "sim/scenario/read/hints/key_hints.h"

#include <stdcountof.h>
#include <string.h>
#include <strings.h>

#include "sim/base/amount.h"
#include "sim/base/nearest_word.h"
#include "sim/base/text.h"
#include "sim/scenario/program_clients.h"
#include "sim/scenario/read/hints/key_synonyms.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/read/step_hints.h"
#include "sim/scenario/tree_text.h"

#define VALUE_SHOWN 200u /* bytes */

bool is_among(const char *text, const char *words)
{
	for (const char *word = words; *word != '\0'; word += strspn(word, " ")) {
		const char *at = text + strspn(text, "_- ");

		for (; *at != '\0' && *word != '\0' && *word != ' ' && (*at | 0x20) == *word; word++)
			at += 1 + strspn(at + 1, "_- ");
		if (*at == '\0' && (*word == ' ' || *word == '\0'))
			return true;
		word += strcspn(word, " ");
	}
	return false;
}

const struct tree *value_among(const struct tree *map, const char *words)
{
	for (size_t i = 0; map->kind == TREE_MAP && i < map->count; i++)
		if (is_among(map->items[2 * i]->text, words))
			return map->items[2 * i + 1];
	return NULL;
}

const char *flow(struct reader *reader, const struct tree *value)
{
	struct text_stream stream;
	const char *text;

	if (tree_is_null(value) || value->weight > VALUE_SHOWN || value->size > VALUE_SHOWN)
		return "...";
	tree_write(text_open(&stream), value);
	text = take_owned(&reader->reading, text_close(&stream));
	return strlen(text) > VALUE_SHOWN ? "..." : text;
}

static const char *some_node(struct reader *reader)
{
	return reader->scenario != NULL ? example_node(reader) : "1";
}

/* In a hint, $k is the key, $v its value, and $n a node. */
static const char *fill(const struct unknown *unknown, const char *hint)
{
	const char *text = "";

	if (hint == NULL)
		return NULL;
	for (const char *mark; (mark = strchr(hint, '$')) != NULL && mark[1] != '\0'; hint = mark + 2) {
		const char *part =
			mark[1] == 'v' ? flow(unknown->reader, unknown->value) : some_node(unknown->reader);

		text = take_format(&unknown->reader->reading, "%s%.*s%s", text, (int)(mark - hint), hint,
				   mark[1] == 'k' ? unknown->key : part);
	}
	return take_format(&unknown->reader->reading, "%s%s", text, hint);
}

/* ---- expectations ---- */

static bool is_truth(const struct tree *value)
{
	bool truth;

	if (value->kind == TREE_MAP && value->count > 0)
		value = value->items[1];
	return value->kind == TREE_SCALAR && (amount_is_bool(value->text, &truth) || is_among(value->text, "yes no"));
}

bool is_negation(const char *word)
{
	return is_among(word, "not no none never without except exclude excludes lacks absent missing notcontains "
			      "doesnotcontain notincludes");
}

static bool wraps_expectation(const struct unknown *unknown)
{
	const struct tree *value = unknown->value;

	return value->kind == TREE_MAP && value->count > 0 && vocabulary_has(unknown->words, value->items[0]->text);
}

static bool is_program_name(const struct scenario *scenario, const char *name)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].name && program_is_named(&scenario->programs[i], name))
			return true;
	return false;
}

static bool is_client_name(const struct scenario *scenario, const char *name)
{
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (strcmp(scenario->clients[i].name, name) == 0)
			return true;
	return false;
}

/* `eventually: {output: ...}`, `not: {output: ...}`, `app: {output: ...}`. A text with $ would be filled in again. */
static const char *wrapped_expectation_hint(const struct unknown *unknown)
{
	struct reader *reader = unknown->reader;
	const char *word = unknown->key, *key = unknown->value->items[0]->text;
	const struct tree *inner = unknown->value->items[1];
	const char *text = flow(reader, inner);
	const bool is_one = unknown->value->count == 1 && !strchr(text, '$'), is_by_name = inner->kind == TREE_MAP;
	const bool needs_name = !is_by_name && is_among(key, "output exit callbacks");

	if (is_negation(word))
		return is_one && is_by_name && unknown->words == &words_expect && is_among(key, "output callbacks")
			       ? take_format(&reader->reading, "write '%s_exclude: %s'", key, text)
			       : "there is no negation: expect the opposite value";
	if (is_among(word, "eventually finally soon") && unknown->words == &words_expect)
		return is_one && !needs_name ? take_format(&reader->reading,
							   "write '%s: %s', with 'within: 60s' beside it", key, text)
					     : "move its keys up a level, and give them a deadline with 'within'";
	if (is_one && needs_name &&
	    (is_program_name(reader->scenario, word) ||
	     (same_key(key, "callbacks") && is_client_name(reader->scenario, word))))
		return take_format(&reader->reading, "write '%s: {$k: %s}'", key, text);
	return NULL;
}

/* A field of getinfo or a node, written directly under `expect`. */
static const char *expectation_hint(const struct unknown *unknown)
{
	struct reader *reader = unknown->reader;
	const struct tree *value = unknown->value;
	const bool by_node = value->kind == TREE_MAP && value->count > 0;
	const char *name = unknown->key;

	if (wraps_expectation(unknown) && wrapped_expectation_hint(unknown) != NULL)
		return wrapped_expectation_hint(unknown);
	if (scenario_find_node(reader->scenario, name) >= 0)
		return "write 'quorate: {$k: true}', or another expectation for that node";
	name = strcmp(name, "votes") == 0 ? "total_votes" : name;
	name = strcmp(name, "expected_votes") == 0 ? "highest_expected" : name;
	if (!vocabulary_has(&words_info, name) || strcmp(name, "of") == 0)
		return NULL;
	return take_format(&reader->reading, "this is a per-node value: write 'info: {%s: {%s: %s}}'",
			   by_node ? flow(reader, value->items[0]) : some_node(reader), name,
			   flow(reader, by_node ? value->items[1] : value));
}

/* ---- steps ---- */

/* A setting, written as if it were a step. */
static const char *setting_hint(const struct unknown *unknown)
{
	if (strcmp(unknown->key, "expected_votes") == 0)
		return "to change this setting, write 'setexpected: {node: $n, votes: $v}'";
	if (is_among(unknown->key, "votes quorumvotes"))
		return "to change this setting, write 'setvotes: {node: $n, of: $n, votes: $v}'";
	if (vocabulary_has(&words_quorum, unknown->key))
		return "to change this setting, write 'reload: {quorum: {$k: $v}}'";
	if (vocabulary_has(&words_totem, unknown->key))
		return "to change this setting, write 'reload: {totem: {$k: $v}}'";
	return strcmp(unknown->key, "quorum") == 0 && is_truth(unknown->value) ? "write 'expect: {quorate: $v}'"
									       : NULL;
}

/* ---- keys of another level ---- */

static bool is_configuration(const struct vocabulary *words)
{
	return words == &words_scenario || words == &words_cluster || words == &words_quorum ||
	       words == &words_totem || words == &words_network || words == &words_device;
}

static const char *setting_place(const struct unknown *unknown)
{
	const char *key = unknown->key;

	if (unknown->words == &words_device && vocabulary_has(&words_net, key))
		return "it belongs under device.net";
	if (vocabulary_has(&words_quorum, key))
		return "it belongs under cluster.quorum: write 'quorum: {$k: $v}' under cluster";
	if (vocabulary_has(&words_cluster, key))
		return "it belongs under cluster";
	if (vocabulary_has(&words_totem, key))
		return "it belongs under totem: write 'totem: {$k: $v}' at the top level";
	if (vocabulary_has(&words_network, key))
		return "it belongs under network: write 'network: {$k: $v}' at the top level";
	if (vocabulary_has(&words_net, key))
		return "it belongs under cluster.quorum.device.net";
	if (verb_by_name(canonical_key(&words_step, key)) != VERB_COUNT)
		return "it is a step: write '- $k: $v' under steps";
	return vocabulary_has(&words_expect, key) ? "it belongs under a step's expect" : NULL;
}

static const char *place_hint(const struct unknown *unknown)
{
	const struct vocabulary *words = unknown->words;
	const char *key = unknown->key;
	const enum verb verb = verb_by_name(canonical_key(&words_step, key));

	if (words == &words_node)
		return vocabulary_has(&words_quorum, key) ? "write 'quorum: {$k: $v}', here or under cluster" : NULL;
	if (words == &words_reload && vocabulary_has(&words_quorum, key))
		return "it belongs under quorum";
	if (words == &words_reload && vocabulary_has(&words_totem, key))
		return "it belongs under totem";
	if (!is_configuration(words) && words != &words_expect &&
	    vocabulary_has(&words_expect, canonical_key(&words_expect, key)))
		return tree_get(unknown->map, "expect") != NULL
			       ? "it belongs under expect"
			       : "it belongs under expect: write 'expect: {$k: $v}' in the step";
	if (vocabulary_has(&words_scenario, key))
		return "it is a top-level key, so do not indent it";
	if (is_configuration(words))
		return setting_place(unknown);
	if (verb != VERB_COUNT && verb != VERB_NONE)
		return "it is a verb: start a new step for it, '- $k: $v'";
	return verb == VERB_NONE || vocabulary_has(&words_step, key)
		       ? "it belongs to a step, at the same level as the verb"
		       : NULL;
}

/* ---- by the keys that stand with it ---- */

const char *key_meant(const struct vocabulary *words, const char *text)
{
	return vocabulary_has(words, canonical_key(words, text)) ? text : synonym_hint(words, text).key;
}

bool fits_vocabulary(const struct vocabulary *words, const struct tree *map)
{
	bool is_distinct = false;

	for (size_t i = 0; map->kind == TREE_MAP && i < map->count; i++) {
		const char *key = key_meant(words, map->items[2 * i]->text);

		if (key == NULL)
			return false;
		is_distinct = is_distinct || !is_among(key, "node nodes");
	}
	return is_distinct;
}

static const char *top_key_by_value(const struct tree *value)
{
	static const struct vocabulary *const sections[] = {&words_cluster,   &words_network,      &words_totem,
							    &words_exclusive, &words_needs_quorum, &words_agree,
							    &words_requests,  &words_pacemaker};

	if (value->count == 0)
		return NULL;
	if (value->kind == TREE_LIST)
		return value_among(value->items[0], "start") != NULL ? "steps" : NULL;
	if (value_among(value->items[1], "run command cmd") != NULL)
		return "programs";
	for (size_t i = 0; i < countof(sections); i++)
		if (fits_vocabulary(sections[i], value))
			return sections[i]->name;
	return value->count == 1 && tree_get(value, "nodes") != NULL ? "cluster" : NULL;
}

/* `jobs: {test: {steps: ...}}`, `strategy: {matrix: ...}` */
static struct key_hint wrapper_hint(const struct unknown *unknown)
{
	const struct tree *inner = unknown->value;

	if (value_among(inner, "steps matrix cluster") != NULL)
		return (struct key_hint){"remove this level: its keys belong at the top", .pairs = inner};
	if (inner->kind != TREE_MAP || inner->count == 0 || value_among(inner->items[1], "steps") == NULL)
		return (struct key_hint){0};
	return (struct key_hint){
		inner->count == 1
			? "remove this level and the next: their keys belong at the top"
			: "remove this level and the next: make each entry a scenario, with '---' between them",
		.pairs = inner->items[1]};
}

/* ---- the hint ---- */

struct key_hint rename_hint(struct reader *reader, const char *key)
{
	return (struct key_hint){key ? take_format(&reader->reading, "did you mean '%s'?", key) : NULL, .key = key};
}

/* `no_split_brain` is near `split_brain`, but means the opposite. */
static bool negates(const char *text, const char *key)
{
	static const char *const prefixes[] = {"not", "non", "no", "un"};

	for (size_t i = 0; i < countof(prefixes); i++) {
		const size_t size = strlen(prefixes[i]);

		if (strncasecmp(text, prefixes[i], size) == 0 &&
		    strcasecmp(text + size + strspn(text + size, "_-"), key) == 0)
			return true;
	}
	return false;
}

const char *misspelt_key(const struct vocabulary *words, const char *text)
{
	const char *names[2 * WORDS_MAX], *near;

	for (uint32_t i = 0; i < words->count; i++)
		names[i] = words->words[i].name;
	near = nearest_typo(text, names, words->count + list_aliases(words, names + words->count));
	return near != NULL && negates(text, near) ? NULL : near;
}

/* A row such as "write 'boot: true'" is for a switch that is on. */
static struct key_hint keep_switch_off(const struct unknown *unknown, struct key_hint hint)
{
	const char *value = hint.yaml != NULL ? strstr(hint.yaml, ": ") : NULL;

	if (value == NULL || !is_among(value + 2, "true false") ||
	    !is_among(unknown->value->text, "false no off never"))
		return hint;
	hint.yaml = take_format(&unknown->reader->reading, "%.*s: %s", (int)(value - hint.yaml), hint.yaml,
				is_among(value + 2, "true") ? "false" : "true");
	hint.text = take_format(&unknown->reader->reading, "write '%s'", hint.yaml);
	return hint;
}

/* Its texts have yet to be filled in. */
static struct key_hint table_hint(const struct unknown *unknown, bool may_be_misspelt)
{
	const struct vocabulary *words = unknown->words;
	const bool is_expectation = words == &words_expect || words == &words_always || words == &words_sometimes;
	struct key_hint hint = words == &words_scenario ? wrapper_hint(unknown) : (struct key_hint){0};

	if (is_expectation && is_among(unknown->key, "quorum hasquorum isquorate") && is_truth(unknown->value))
		return (struct key_hint){is_among(unknown->value->text, "yes no") ? "did you mean 'quorate'?"
										  : "write 'quorate: $v'",
					 .key = "quorate"};
	if (words == &words_expect && is_among(unknown->key, "logs") && unknown->reader->scenario->program_count)
		return rename_hint(unknown->reader, "output");
	if (words == &words_step && tree_get(unknown->value, "steps") != NULL &&
	    fits_vocabulary(&words_repeat, unknown->value))
		return rename_hint(unknown->reader, "repeat");
	if (words == &words_step || is_expectation)
		hint.text = is_expectation ? expectation_hint(unknown) : setting_hint(unknown);
	if (hint.text == NULL)
		hint = keep_switch_off(unknown, synonym_hint(words, unknown->key));
	/* In the small mappings of a step, `nodes` for `node` is likelier than a key of another level. */
	if (hint.text == NULL && (!may_be_misspelt || words == &words_step || is_configuration(words)))
		hint.text = place_hint(unknown);
	return hint;
}

struct key_hint hint_for_key(const struct unknown *unknown)
{
	struct reader *reader = unknown->reader;
	const char *near = misspelt_key(unknown->words, unknown->key);
	struct key_hint hint;

	if (near != NULL && strcasecmp(near, unknown->key) == 0)
		return (struct key_hint){take_format(&reader->reading, "keys are lowercase, as in '%s'", near),
					 .key = near};
	if (unknown->words == &words_step && (hint = step_hint(unknown)).text != NULL)
		return hint;
	hint = table_hint(unknown, near != NULL);
	hint.text = fill(unknown, hint.text);
	hint.yaml = fill(unknown, hint.yaml);
	if (hint.text == NULL && unknown->words == &words_step)
		hint = verb_guess(unknown, near);
	if (hint.text == NULL && near == NULL && unknown->words == &words_scenario)
		near = top_key_by_value(unknown->value);
	return hint.text != NULL ? hint : rename_hint(reader, near);
}

/* `assert: quorate`, `assert: not cluster.quorate`, `assert: quorate == False` */
static const char *condition_meant(const char *text)
{
	const bool is_negated = strstr(text, "inquorate") || strstr(text, "not ") || strstr(text, "no ") ||
				strcasestr(text, "false") || *text == '!';

	if (strstr(text, "quor") == NULL || strpbrk(text, "0123456789") != NULL)
		return NULL;
	return is_negated ? "{quorate: false}" : "{quorate: true}";
}

const char *mapping_meant(struct reader *reader, const struct vocabulary *words, const struct tree *value)
{
	uint64_t number;
	const bool is_number = value->kind == TREE_SCALAR && amount_integer(value->text, &number) == AMOUNT_OK;
	const bool is_list = value->kind == TREE_LIST && value->count > 0 && value->items[0]->kind == TREE_SCALAR;
	const struct {
		const struct vocabulary *words;
		bool applies;
		const char *yaml;
	} forms[] = {
		{&words_cluster, is_number || is_list, "{nodes: $v}"},
		{&words_expect, value->kind == TREE_SCALAR,
		 value->kind == TREE_SCALAR ? condition_meant(value->text) : NULL},
		{&words_quorum_callback, is_truth(value), "{quorate: $v}"},
		{&words_nodelist_callback, value->kind == TREE_LIST, "{members: $v}"},
		{&words_expected_votes_callback, is_number, "{expected_votes: $v}"},
		{&words_repeat, is_number, "{times: $v, steps: [...]}"},
	};

	for (size_t i = 0; i < countof(forms); i++)
		if (forms[i].words == words && forms[i].applies)
			return fill(&(struct unknown){.reader = reader, .value = value}, forms[i].yaml);
	return NULL;
}
