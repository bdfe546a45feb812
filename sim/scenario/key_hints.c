#include "sim/scenario/key_hints.h"

#include <string.h>
#include <strings.h>

#include "sim/base/amount.h"
#include "sim/base/nearest_word.h"
#include "sim/scenario/advice.h"
#include "sim/scenario/node_names.h"
#include "sim/scenario/read_network.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))
#define VALUE_SHOWN 60u /* bytes */

struct unknown {
	struct reader *reader;
	const struct vocabulary *words;
	const struct tree *map, *value;
	const char *key;
};

/* Is `text` one of the space-separated words? "PowerOff" and "power_off" both match "poweroff". */
static bool is_among(const char *text, const char *words)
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

const char *meant_verb(const char *text)
{
	static const char *const verbs[][2] = {
		{"wait", "delay pass pausefor advance"},
		{"partition", "cut disconnect unplug detach netsplit separate networkpartition"},
		{"heal", "merge unpartition reconnect connect repair restore"},
		{"start", "boot up poweron startup launch begin recover rejoin"},
		{"stop", "shutdown halt standby drain"},
		{"restart", "powercycle bounce"},
		{"crash", "poweroff powerloss powercut powerfailure outage reset fence down die dies lose failure"},
		{"pause", "hang stall"},
		{"freeze", "suspend snapshot hibernate"},
		{"resume", "continue unpause unfreeze thaw"},
		{"expect", "verify then ensure expects expectations asserts"},
		{"trackstart", "listen watch"},
		{"setexpected", "setexpectedvotes"},
	};

	for (size_t i = 0; i < COUNT(verbs); i++)
		if (is_among(text, verbs[i][1]))
			return verbs[i][0];
	return NULL;
}

const char *example_value(const char *verb)
{
	static const char *const values[][2] = {
		{"start heal", "all"},
		{"stop crash restart kill pause resume", "1"},
		{"wait", "5s"},
		{"partition", "[[1, 2], [3]]"},
		{"expect", "{quorate: true}"},
		{"trackstart", "{node: 1, client: app}"},
	};

	if (strcmp(verb, "isolate") == 0)
		return "1";
	for (size_t i = 0; i < COUNT(values); i++)
		if (is_among(canonical_key(&words_step, verb), values[i][0]))
			return values[i][1];
	return NULL;
}

/* A short value in flow style; "..." for a long one. */
static const char *flow(struct reader *reader, const struct tree *value)
{
	const bool is_map = value->kind == TREE_MAP;
	const char *text = "";

	if (value->kind == TREE_SCALAR)
		return value->size > 0 && value->size <= VALUE_SHOWN && strpbrk(value->text, "\n\r") == NULL
			       ? value->text
			       : "...";
	for (size_t i = 0; i < (is_map ? 2 : 1) * (size_t)value->count; i++) {
		const char *separator = is_map && i % 2 == 1 ? ": " : ", ";

		text = take_format(&reader->reading, "%s%s%s", text, i == 0 ? "" : separator,
				   flow(reader, value->items[i]));
		if (strlen(text) > VALUE_SHOWN)
			return "...";
	}
	return take_format(&reader->reading, is_map ? "{%s}" : "[%s]", text);
}

static const char *some_node(struct reader *reader)
{
	return reader->scenario != NULL ? example_node(reader) : "1";
}

/* In a hint, $k is the key, $v its value, and $n a node. */
static const char *fill(const struct unknown *unknown, const char *hint)
{
	const char *text = "";

	for (const char *mark; (mark = strchr(hint, '$')) != NULL; hint = mark + 2) {
		const char *part =
			mark[1] == 'v' ? flow(unknown->reader, unknown->value) : some_node(unknown->reader);

		text = take_format(&unknown->reader->reading, "%s%.*s%s", text, (int)(mark - hint), hint,
				   mark[1] == 'k' ? unknown->key : part);
	}
	return take_format(&unknown->reader->reading, "%s%s", text, hint);
}

/* ---- other words for what the language has ---- */

#define GROUPS "name groups of nodes under cluster, as in 'groups: {fra: [1, 2], ams: [3]}'"
#define DEVICE                                                                                                    \
	"for a quorum device, write 'qnetd: true' and 'quorum: {device: {model: net, votes: 1, net: {algorithm: " \
	"ffsplit}}}' under cluster"
#define CLIENTS "a step creates a client: write '- trackstart: {node: $n, client: app}' under steps"
#define NO_LOOPS                                                                                                    \
	"there are no loops over nodes: give the verb a list, as in 'restart: [1, 2, 3]', which takes one node at " \
	"a time; for the same steps several times, write 'repeat: {times: 3, steps: [...]}'"

static const struct {
	const struct vocabulary *words; /* NULL: any library call */
	const char *keys, *hint;
} synonyms[] = {
	{&words_scenario, "sites zones racks datacenters groups", "write 'groups: $v' under cluster"},
	{&words_scenario, "title test id", "did you mean 'scenario'?"},
	{&words_scenario, "tasks actions events timeline script operations faults nemesis", "did you mean 'steps'?"},
	{&words_scenario, "nodes hosts members size replicas",
	 "it belongs under cluster: write 'cluster: {nodes: $v}'"},
	{&words_scenario, "expect assert check asserts assertions checks expectations",
	 "it belongs to a step: indent it like the verb above, or write it as the last step, '- expect: ...'"},
	{&words_scenario, "invariant invariants", "did you mean 'always'?"},
	{&words_scenario, "properties property",
	 "remove this level: 'exclusive', 'progress', 'never' and 'sometimes' are top-level keys"},
	{&words_scenario, "mutex leader singleton", "did you mean 'exclusive'?"},
	{&words_scenario, "liveness eventually", "did you mean 'progress'?"},
	{&words_scenario, "reachable", "did you mean 'sometimes'?"},
	{&words_scenario, "client clients trackers", CLIENTS},
	{&words_scenario, "qdevice device", DEVICE},
	{&words_scenario, "apiversion kind version", "remove it"},
	{&words_scenario, "metadata spec", "remove this level: 'scenario', 'cluster' and 'steps' are top-level keys"},
	{&words_cluster, "sites zones racks datacenters", "did you mean 'groups'?"},
	{&words_cluster, "size count hosts members replicas nodecount", "did you mean 'nodes'?"},
	{&words_cluster, "name clustername", "remove it: the cluster needs no name"},
	{&words_cluster, "qdevice device", DEVICE},
	{&words_cluster, "client clients", CLIENTS},
	{&words_cluster, "votequorum options", "did you mean 'quorum'?"},
	{&words_cluster, "votes quorumvotes",
	 "give votes in the list of nodes, as in 'nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]'"},
	{&words_node, "site zone rack datacenter group", "remove it, and " GROUPS},
	{&words_node, "ring0addr ring1addr address addr ip", "remove it: simulated nodes need no address"},
	{&words_step, "foreach loop withitems each", NO_LOOPS},
	{&words_step, "steps times", "it belongs in a repeat: write 'repeat: {times: 3, steps: [...]}'"},
	{&words_step, "duration", "remove it, and add a step '- wait: $v' after this one"},
	{&words_step, "description comment title", "did you mean 'name'?"},
	{&words_step, "timeout", "write 'within: $v' under expect"},
	{&words_step, "waitfor waituntil until eventually",
	 "write 'expect: {within: 30s, quorate: true}', with the condition to wait for"},
	{&words_step, "drop latency loss",
	 "write 'link: {between: [[1], [2]], loss: 10%}', with loss, latency or up"},
	{&words_step, "reconfigure config", "write 'reload: {quorum: {...}}' with the new settings"},
	{&words_step, "add remove addnode removenode",
	 "write 'reload: {nodes: [...]}' with the new list of nodes; to power a node on or off, use 'start' or "
	 "'stop'"},
	{&words_link, "down", "write 'up: false'"},
	{&words_link, "and", "between takes a list of two: 'between: [1, 2]'"},
	{&words_link, "node",
	 "name both ends, as in 'between: [[$v], [...]]'; to cut a node off, write the step 'isolate: $v'"},
	{&words_link, "nodes", "did you mean 'between'?"},
	{&words_link, "link ring", "did you mean 'number'?"},
	{&words_link, "delay", "did you mean 'latency'?"},
	{&words_link, "drop packetloss", "did you mean 'loss'?"},
	{&words_network, "delay", "did you mean 'latency'?"},
	{&words_repeat, "rounds", "did you mean 'times'?"},
	{&words_restart, "for duration downtime wait delay", "did you mean 'down'?"},
	{&words_crash, "for duration down",
	 "remove it, and add the steps '- wait: $v' and '- start: ...' after this one"},
	{&words_expect, "timeout after", "did you mean 'within'?"},
	{&words_expect, "nodes membership ring nodelist",
	 "write 'members: {$n: [...]}', with the members that this node sees"},
	{&words_expect, "node", "name the node inside each expectation, as in 'quorate: {$v: true}'"},
	{&words_expect, "inquorate notquorate", "write 'quorate: {$n: false}', with the nodes that have no quorum"},
	{&words_expect, "notifications events", "did you mean 'callbacks'?"},
	{&words_expect, "callbacksnot notcallbacks callbacksnever nevercallbacks callbacksnone callbackswithout",
	 "did you mean 'callbacks_exclude'?"},
	{&words_expect, "lastcallback lastcallbacks callbackslatest", "did you mean 'callbacks_last'?"},
	{&words_expect, "nocallbacks", "write 'callbacks: {app: []}', with the name of the client"},
	{&words_expect, "status rc return returns", "write 'reply' for a library call, or 'exit' for a program"},
	{&words_quorum_callback, "quorum", "did you mean 'quorate'?"},
	{&words_nodelist_callback, "nodes", "did you mean 'members'?"},
	{NULL, "name app as", "did you mean 'client'?"},
	{NULL, "on nodeid host", "did you mean 'node'?"},
};

static bool is_call(const struct vocabulary *words)
{
	for (uint32_t verb = VERB_INITIALIZE; verb <= VERB_GETQUORATE; verb++)
		if (words_call((enum verb)verb) == words)
			return true;
	return false;
}

static const char *synonym_hint(const struct unknown *unknown)
{
	for (size_t i = 0; i < COUNT(synonyms); i++)
		if ((synonyms[i].words != NULL ? synonyms[i].words == unknown->words : is_call(unknown->words)) &&
		    is_among(unknown->key, synonyms[i].keys))
			return synonyms[i].hint;
	return NULL;
}

/* ---- expectations ---- */

static bool is_truth(const struct tree *value)
{
	bool truth;

	if (value->kind == TREE_MAP && value->count > 0)
		value = value->items[1];
	return value->kind == TREE_SCALAR && (amount_is_bool(value->text, &truth) || is_among(value->text, "yes no"));
}

/* A field of getinfo or a node, written directly under `expect`. */
static const char *expectation_hint(const struct unknown *unknown)
{
	struct reader *reader = unknown->reader;
	const struct tree *value = unknown->value;
	const bool by_node = value->kind == TREE_MAP && value->count > 0;
	const char *name = unknown->key;

	if (is_among(name, "quorum hasquorum isquorate") && is_truth(value))
		return "write 'quorate: $v'";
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

static const struct vocabulary *arguments_of(enum verb verb)
{
	static const struct vocabulary *const words[VERB_COUNT] = {
		[VERB_START] = &words_start,     [VERB_STOP] = &words_stop, [VERB_CRASH] = &words_crash,
		[VERB_RESTART] = &words_restart, [VERB_LINK] = &words_link, [VERB_RELOAD] = &words_reload,
		[VERB_FAULT] = &words_fault,     [VERB_KILL] = &words_kill, [VERB_INJECT] = &words_inject,
		[VERB_RUN] = &words_run,         [VERB_FAIL] = &words_fail, [VERB_DISK] = &words_disk,
		[VERB_CLOCK] = &words_clock,     [VERB_IPC] = &words_ipc,   [VERB_QDEVICE_STOP] = &words_qdevice_stop,
	};

	return verb_is_call(verb) ? words_call(verb) : words[verb];
}

/* The key is an argument of this step's verb, but stands next to the verb. */
static const char *argument_hint(const struct unknown *unknown)
{
	for (size_t i = 0; i < unknown->map->count; i++) {
		const struct tree *value = unknown->map->items[2 * i + 1];
		const enum verb verb = verb_by_name(unknown->map->items[2 * i]->text);
		const struct vocabulary *words = verb != VERB_COUNT ? arguments_of(verb) : NULL;

		if (words == NULL || !vocabulary_has(words, unknown->key))
			continue;
		if (value->kind == TREE_MAP || tree_is_null(value) || is_among(unknown->key, "node nodes"))
			return take_format(
				&unknown->reader->reading,
				"it is an argument of the verb: write it inside, as in '%s: {..., $k: $v}'",
				verb_name(verb));
		return take_format(&unknown->reader->reading,
				   "it is an argument of the verb: write '%s: {node: %s, $k: $v}'", verb_name(verb),
				   flow(unknown->reader, value));
	}
	return NULL;
}

/* {action: crash, node: 3} */
static const char *action_hint(const struct unknown *unknown)
{
	static const char *const operands[] = {"node", "nodes", "target", "targets", "groups", "duration"};
	const char *verb = NULL, *value;

	for (size_t i = 0; i < unknown->map->count; i++)
		if (is_among(unknown->map->items[2 * i]->text, "action type op do fault event verb step f") &&
		    unknown->map->items[2 * i + 1]->kind == TREE_SCALAR)
			verb = flow(unknown->reader, unknown->map->items[2 * i + 1]);
	if (verb == NULL)
		return NULL;
	verb = meant_verb(verb) != NULL ? meant_verb(verb) : verb;
	value = example_value(verb);
	if (value == NULL)
		return "in every step the verb is the key, as in '- crash: 1'";
	for (size_t i = 0; i < COUNT(operands) && value[0] != '{'; i++)
		if (tree_get(unknown->map, operands[i]) != NULL)
			value = flow(unknown->reader, tree_get(unknown->map, operands[i]));
	return take_format(&unknown->reader->reading, "in every step the verb is the key: write '- %s: %s'", verb,
			   value);
}

static const char *verb_hint(const struct unknown *unknown)
{
	const struct tree *value = unknown->value;
	const char *verb = meant_verb(unknown->key), *unit, *groups;
	uint64_t ns;

	if (verb == NULL)
		return NULL;
	if (strcmp(unknown->key, "down") == 0 && value->kind == TREE_SCALAR &&
	    amount_duration(value->text, &ns, &unit) == AMOUNT_OK)
		return "it belongs in a restart: write 'restart: {node: $n, down: $v}'";
	if (strcmp(verb, "heal") == 0)
		return "write 'heal: all' to restore the network";
	if (strcmp(verb, "partition") == 0 && (groups = suggest_groups(unknown->reader, value)) != NULL)
		return take_format(&unknown->reader->reading, "write 'partition: %s'", groups);
	return take_format(&unknown->reader->reading, "did you mean '%s'?", verb);
}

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

static const char *step_hint(const struct unknown *unknown)
{
	const char *hint = argument_hint(unknown);

	hint = hint != NULL ? hint : action_hint(unknown);
	hint = hint != NULL ? hint : verb_hint(unknown);
	return hint != NULL ? hint : setting_hint(unknown);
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
		return "it belongs under expect";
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

/* ---- the errors ---- */

void reject_unknown_key(struct reader *reader, const struct vocabulary *words, const struct tree *map, uint32_t index)
{
	const struct tree *key = map->items[2 * (size_t)index];
	const struct unknown unknown = {reader, words, map, map->items[2 * (size_t)index + 1], key->text};
	const char *what = take_format(&reader->reading, "key in %s:", words->name),
		   *shown = quoted(&reader->reading, key->text, key->size);
	const char *names[2 * WORDS_MAX], *hint = advice_key(&reader->reading, key->text), *near;

	if (hint != NULL)
		mistake(&reader->reading, key->at, "%s", hint);
	for (uint32_t i = 0; i < words->count; i++)
		names[i] = words->words[i].name;
	near = nearest_typo(key->text, names, words->count + list_aliases(words, names + words->count));
	if (near != NULL && strcasecmp(near, key->text) == 0)
		mistake(&reader->reading, key->at, "unknown %s %s: keys are lowercase, as in '%s'", what, shown,
			near);
	if (words == &words_step)
		hint = step_hint(&unknown);
	else if (words == &words_expect || words == &words_always || words == &words_sometimes)
		hint = expectation_hint(&unknown);
	hint = hint != NULL ? hint : synonym_hint(&unknown);
	/* In the small mappings of a step, `nodes` for `node` is likelier than a key of another level. */
	if (hint == NULL && (near == NULL || words == &words_step || is_configuration(words)))
		hint = place_hint(&unknown);
	if (hint != NULL)
		mistake(&reader->reading, key->at, "unknown %s %s: %s", what, shown, fill(&unknown, hint));
	if (near != NULL)
		mistake(&reader->reading, key->at, "unknown %s %s: did you mean '%s'?", what, shown, near);
	mistake_word(&reader->reading, key->at, what, key->text, names, words->count);
}

void reject_misplaced_value(struct reader *reader, const struct vocabulary *words, const struct tree *value)
{
	uint64_t number;
	const bool is_number = value->kind == TREE_SCALAR && amount_integer(value->text, &number) == AMOUNT_OK;

	if (words == &words_cluster &&
	    (is_number || (value->kind == TREE_LIST && value->count > 0 && value->items[0]->kind == TREE_SCALAR)))
		mistake(&reader->reading, value->at, "cluster: expected a mapping: write 'cluster: {nodes: %s}'",
			flow(reader, value));
	if (words == &words_expect && value->kind == TREE_SCALAR && is_among(value->text, "quorate quorum inquorate"))
		mistake(&reader->reading, value->at, "expect: expected a mapping: write 'expect: {quorate: %s}'",
			is_among(value->text, "inquorate") ? "false" : "true");
	if (words == &words_quorum_callback && is_truth(value))
		mistake(&reader->reading, value->at, "quorum: expected a mapping: write 'quorum: {quorate: %s}'",
			value->text);
	if (words == &words_nodelist_callback && value->kind == TREE_LIST)
		mistake(&reader->reading, value->at, "nodelist: expected a mapping: write 'nodelist: {members: %s}'",
			flow(reader, value));
	if (words == &words_expected_votes_callback && is_number)
		mistake(&reader->reading, value->at,
			"expected_votes: expected a mapping: write 'expected_votes: {expected_votes: %s}'",
			flow(reader, value));
	if (words == &words_repeat && is_number)
		mistake(&reader->reading, value->at,
			"repeat: expected a mapping: write 'repeat: {times: %s, steps: [...]}'", flow(reader, value));
}
