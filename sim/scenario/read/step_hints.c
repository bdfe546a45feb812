#include "sim/scenario/read/step_hints.h"

#include <stdcountof.h>

#include "sim/base/amount.h"
#include "sim/scenario/read/keys/read_network.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/short_forms.h"

#define TEXT_WORDS_MAX 32u

/* What other tools call the parts of a step. */
#define ACTION_KEYS "action type op do fault event verb step f nemesis chaos uses inject"
#define NODE_KEYS "node nodes target targets host hosts on groups value"
#define PROGRAM_KEYS "program service container process app"
#define TIME_KEYS "duration for seconds secs timeout"
#define LOSS_KEYS "loss packetloss drop droppackets flaky lossy percent probability"
#define LATENCY_KEYS "latency delay lag slow"
#define NODE_VERBS "start stop crash restart kill pause freeze resume isolate"

/* ---- verbs ---- */

const char *meant_verb(const char *text)
{
	static const char *const verbs[][2] = {
		{"wait", "delay pass pausefor advance"},
		{"partition",
		 "cut disconnect unplug detach netsplit separate networkpartition block sever blackhole iptables"},
		{"heal", "merge unpartition reconnect connect repair restore unblock stoppartition"},
		{"link", "loss packetloss drop flaky lossy latency lag slow netem tc qdisc"},
		{"start", "boot up poweron startup launch begin recover rejoin"},
		{"stop", "shutdown halt standby drain terminate"},
		{"restart", "powercycle bounce"},
		{"crash", "poweroff powerloss powercut powerfailure outage reset fence down die dies lose failure"},
		{"pause", "hang stall hammertime sigstop"},
		{"freeze", "suspend snapshot hibernate"},
		{"resume", "continue unpause unfreeze thaw sigcont"},
		{"expect",
		 "verify then ensure expects expectations asserts should waitfor waituntil until eventually await"},
		{"run", "exec execute command cmd script sh bash shell"},
		{"fault", "mock patch monkeypatch"},
		{"clock", "skew"},
		{"trackstart", "listen watch"},
		{"setexpected", "setexpectedvotes"},
	};

	for (size_t i = 0; i < countof(verbs); i++)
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
	for (size_t i = 0; i < countof(values); i++)
		if (is_among(canonical_key(&words_step, verb), values[i][0]))
			return values[i][1];
	return NULL;
}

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

static enum verb verb_of_key(const char *key)
{
	return verb_by_name(canonical_key(&words_step, key));
}

static const char *verb_of_word(const char *word)
{
	if (verb_of_key(word) == VERB_COUNT)
		return meant_verb(word);
	return strcmp(word, "isolate") == 0 ? word : canonical_key(&words_step, word);
}

/* The words of a text, as a mapping of each to the next: "delay 5ms loss 1%" has the keys `delay` and `loss`. */
static const struct tree *words_of_text(struct reader *reader, const char *text, const char *separators)
{
	struct tree *words = new_collection(reader, TREE_MAP, (struct position){0, 0}, TEXT_WORDS_MAX);

	for (text += strspn(text, separators); *text && words->count < TEXT_WORDS_MAX;
	     text += strspn(text, separators)) {
		const struct tree *word =
			new_scalar(reader, words->at, take_text(&reader->reading, text, strcspn(text, separators)));

		if (words->count)
			words->items[2 * words->count - 1] = word;
		add_pair(words, word, new_scalar(reader, words->at, ""));
		text += word->size;
	}
	return words;
}

/* "kill_node", ":partition-random-halves", "network_delay" */
static const char *verb_of_phrase(struct reader *reader, const char *phrase)
{
	const struct tree *parts = words_of_text(reader, phrase, ":-_./@ ");
	const char *verb = verb_of_word(phrase);

	if (verb != NULL)
		return verb;
	if (value_among(parts, "partition link " LOSS_KEYS " " LATENCY_KEYS) != NULL)
		return value_among(parts, "stop heal end remove clear restore up") ? "heal"
		       : value_among(parts, "partition")                           ? "partition"
										   : "link";
	for (size_t i = 0; i < parts->count && verb == NULL; i++)
		verb = verb_of_word(parts->items[2 * i]->text);
	return verb != NULL && strcmp(verb, "wait") == 0 && strstr(phrase, "quor") != NULL ? "expect" : verb;
}

/* The only verb that takes these arguments, or NULL. */
static const char *verb_of_arguments(const struct tree *arguments)
{
	const char *only = NULL;

	for (enum verb verb = VERB_START; verb < VERB_COUNT; verb++) {
		const struct vocabulary *words = arguments_of(verb);
		bool fits = words != NULL && fits_vocabulary(words, arguments);

		for (uint32_t w = 0; fits && w < words->count; w++) {
			fits = words->words[w].need != REQUIRED || is_among(words->words[w].name, "node nodes");
			for (size_t i = 0; i < arguments->count && !fits; i++)
				fits = strcmp(key_meant(words, arguments->items[2 * i]->text),
					      words->words[w].name) == 0;
		}
		if (fits && only != NULL)
			return NULL;
		only = fits ? verb_name(verb) : only;
	}
	return only;
}

/* ---- the YAML of a step ---- */

struct step_guess {
	struct reader *reader;
	const char *word, *verb;      /* as written, and as meant */
	const struct tree *value;     /* of that word, unless it is a mapping; may be NULL */
	const struct tree *arguments; /* a mapping */
	bool has_siblings;            /* some of these stand beside the word */
};

/* A bare number gets the unit. NULL if it is no quantity. */
static const char *quantity(const struct step_guess *guess, const struct tree *value, const char *unit)
{
	if (value == NULL || value->kind != TREE_SCALAR || *value->text < '0' || *value->text > '9')
		return NULL;
	return take_format(&guess->reader->reading, "%s%s", flow(guess->reader, value),
			   value->text[strspn(value->text, "0123456789")] ? "" : unit);
}

static const char *guessed_time(const struct step_guess *guess)
{
	return quantity(guess, value_among(guess->arguments, TIME_KEYS), "s");
}

/* NULL if it names none, or leaves the choice to the tool. */
static const struct tree *guessed_nodes(const struct step_guess *guess)
{
	const struct tree *nodes = guess->value ? guess->value : value_among(guess->arguments, NODE_KEYS);

	if (nodes != NULL && nodes->kind == TREE_SCALAR &&
	    (tree_is_null(nodes) ||
	     is_among(nodes->text, "true one random halves randomhalves majority minority cluster")))
		return NULL;
	return nodes;
}

static const char *guessed_paths(const struct step_guess *guess)
{
	struct reader *reader = guess->reader;
	const struct tree *from = value_among(guess->arguments, "from src source"),
			  *to = value_among(guess->arguments, "to dst dest destination target");
	const struct tree *nodes = value_among(guess->arguments, "between from src source " NODE_KEYS);

	if (from != NULL && to != NULL)
		return take_format(&reader->reading, "from: %s, to: %s", flow(reader, from), flow(reader, to));
	nodes = nodes == NULL && guess->value != NULL && guess->value->count ? guess->value : nodes;
	if (nodes != NULL && nodes->count > 1)
		return take_format(&reader->reading, "between: %s", flow(reader, nodes));
	return take_format(&reader->reading, "from: %s, to: all", nodes != NULL ? flow(reader, nodes) : "all");
}

/* Under one of these keys, or else the only amount of a verb that is among them. */
static const char *guessed_effect(const struct step_guess *guess, const char *keys, const char *unit)
{
	const struct tree *amount = value_among(guess->arguments, keys);

	if (amount == NULL && value_among(words_of_text(guess->reader, guess->word, ":-_"), keys) != NULL)
		amount =
			guess->value != NULL ? guess->value : value_among(guess->arguments, "rate amount time ms by");
	return quantity(guess, amount, unit);
}

static const char *link_yaml(const struct step_guess *guess)
{
	struct step_guess effects = *guess;
	const char *loss, *latency;

	if (guess->value != NULL && guess->value->kind == TREE_SCALAR && strchr(guess->value->text, ' ') != NULL)
		effects.arguments = words_of_text(guess->reader, guess->value->text, " "); /* as tc takes them */
	if (value_among(effects.arguments, "del") != NULL)
		return "heal: all";
	loss = guessed_effect(&effects, LOSS_KEYS, "%");
	latency = guessed_effect(&effects, LATENCY_KEYS, "ms");
	return take_format(&guess->reader->reading, "link: {%s%s%s%s%s}", guessed_paths(guess),
			   loss      ? ", loss: "
			   : latency ? ""
				     : ", up: false",
			   loss ? loss : "", latency ? ", latency: " : "", latency ? latency : "");
}

static const char *partition_yaml(const struct step_guess *guess)
{
	struct reader *reader = guess->reader;
	const struct tree *nodes = guessed_nodes(guess);
	const char *groups = nodes != NULL ? suggest_groups(reader, nodes) : NULL;

	if (groups == NULL && nodes != NULL && nodes->kind == TREE_LIST)
		groups = flow(reader, nodes);
	if (groups == NULL) { /* halves */
		groups = example_node(reader);
		for (uint32_t node = 1; node < reader->scenario->node_count / 2 && node < TEXT_WORDS_MAX; node++)
			groups = take_format(&reader->reading, "%s, %s", groups, called(reader, node));
		groups = take_format(&reader->reading, "[[%s]]", groups);
	}
	return take_format(&reader->reading,
			   guessed_time(guess) ? "partition: {groups: %s, for: %s}" : "partition: %s", groups,
			   guessed_time(guess));
}

static const char *program_yaml(const struct step_guess *guess, const struct tree *program)
{
	struct reader *reader = guess->reader;
	const struct tree *node = value_among(guess->arguments, "node host on"),
			  *signal = value_among(guess->arguments, "signal sig");
	const char *name = flow(reader, program), *verb = guess->verb;

	if (node != NULL && node->kind == TREE_SCALAR && strcmp(node->text, "all") != 0)
		name = take_format(&reader->reading, "%s@%s", name, flow(reader, node));
	if (is_among(verb, "run start"))
		return take_format(&reader->reading, "run: %s", name);
	return take_format(&reader->reading, "signal: {%s: %s}", name,
			   signal != NULL                   ? flow(reader, signal)
			   : is_among(verb, "pause freeze") ? "STOP"
			   : is_among(verb, "resume")       ? "CONT"
			   : is_among(verb, "kill crash")   ? "KILL"
							    : "TERM");
}

static const char *nodes_yaml(const struct step_guess *guess)
{
	struct reader *reader = guess->reader;
	const char *nodes = guessed_nodes(guess)                    ? flow(reader, guessed_nodes(guess))
			    : is_among(guess->verb, "start resume") ? "all"
								    : example_node(reader);

	if (guessed_time(guess) && is_among(guess->verb, "pause freeze isolate restart"))
		return take_format(&reader->reading, "%s: {node: %s, %s: %s}", guess->verb, nodes,
				   is_among(guess->verb, "restart") ? "down" : "for", guessed_time(guess));
	return take_format(&reader->reading, "%s: %s", guess->verb, nodes);
}

/* NULL: the verb needs no deadline. */
static const char *awaited_yaml(const struct step_guess *guess)
{
	struct reader *reader = guess->reader;
	const char *time = guessed_time(guess) ? guessed_time(guess) : quantity(guess, guess->value, "s"),
		   *conditions = "";
	const struct tree *until = value_among(guess->arguments, "until condition"),
			  *pairs = until ? until : guess->arguments;

	if (!strstr(guess->word, "wait") && !is_among(guess->word, "until eventually"))
		return NULL;
	for (size_t i = 0; pairs->kind == TREE_MAP && i < pairs->count; i++)
		if (!is_among(pairs->items[2 * i]->text, TIME_KEYS " within"))
			conditions =
				take_format(&reader->reading, "%s, %s: %s", conditions,
					    flow(reader, pairs->items[2 * i]), flow(reader, pairs->items[2 * i + 1]));
	return take_format(&reader->reading, "expect: {within: %s%s}", time ? time : "30s",
			   *conditions ? conditions : ", quorate: true");
}

static const char *step_yaml(const struct step_guess *guess)
{
	struct reader *reader = guess->reader;
	const struct tree *arguments = guess->arguments, *program = value_among(arguments, PROGRAM_KEYS),
			  *node = value_among(arguments, NODE_KEYS);
	const struct tree *command = guess->value ? guess->value : value_among(arguments, "command cmd run");
	const char *verb = guess->verb,
		   *time = guess->value ? quantity(guess, guess->value, "s") : guessed_time(guess);

	if (is_among(verb, "heal"))
		return "heal: all";
	if (is_among(verb, "link") ||
	    (is_among(verb, "partition wait") && value_among(arguments, "between from src source")) ||
	    (is_among(guess->word, "delay") && node))
		return link_yaml(guess);
	if (is_among(verb, "partition"))
		return partition_yaml(guess);
	if (is_among(verb, "run") && command != NULL && (guess->value != NULL || program != NULL))
		return take_format(&reader->reading, "run: {node: %s, command: %s}",
				   node ? flow(reader, node) : example_node(reader), flow(reader, command));
	if (program != NULL && is_among(verb, "run signal start stop crash kill pause freeze resume"))
		return program_yaml(guess, program);
	if (is_among(verb, NODE_VERBS))
		return nodes_yaml(guess);
	if (is_among(verb, "wait") && time != NULL && arguments->count <= 1)
		return take_format(&reader->reading, "wait: %s", time);
	if (is_among(verb, "wait expect") && awaited_yaml(guess) != NULL)
		return awaited_yaml(guess);
	if (guess->value == NULL && arguments->count == 0 && example_value(verb) != NULL)
		return take_format(&reader->reading, "%s: %s", verb, example_value(verb));
	return take_format(&reader->reading, "%s: %s", verb, flow(reader, guess->value ? guess->value : arguments));
}

/* ---- hints ---- */

static bool is_action(const struct tree *key, const struct tree *value)
{
	return is_among(key->text, ACTION_KEYS) && value->kind == TREE_SCALAR && !tree_is_null(value);
}

/* Adds the pairs that can be arguments. An action among them, as in {type: crash}, decides the verb. */
static void gather_arguments(struct step_guess *guess, const struct tree *map, const char *step_key)
{
	for (size_t i = 0; i < map->count && guess->arguments->count < TEXT_WORDS_MAX; i++) {
		const struct tree *key = map->items[2 * i], *value = map->items[2 * i + 1];

		if (is_action(key, value)) {
			const char *verb = verb_of_phrase(guess->reader, value->text);

			guess->verb = verb != NULL ? verb : guess->verb;
			guess->word = verb != NULL ? value->text : guess->word;
		} else if (value->kind == TREE_MAP &&
			   (key->text == step_key || is_among(key->text, "with args params netem"))) {
			gather_arguments(guess, value, NULL);
		} else if (key->text == step_key) {
			guess->value = tree_is_null(value) ? NULL : value;
		} else if (step_key == NULL || !key_meant(&words_step, key->text)) {
			guess->arguments = with_pair(guess->reader, guess->arguments, key->text, value);
			guess->has_siblings |= step_key != NULL;
		}
	}
}

/* `verb` is what the key means; NULL if the step names its action as a value. */
static struct key_hint translated(const struct unknown *unknown, const char *verb)
{
	struct reader *reader = unknown->reader;
	struct step_guess guess = {
		reader, unknown->key, verb, NULL, new_collection(reader, TREE_MAP, unknown->map->at, 0), false};
	const char *yaml, *text;

	gather_arguments(&guess, unknown->map,
			 verb != NULL || is_among(unknown->key, ACTION_KEYS) ? unknown->key : "");
	if (guess.verb == NULL)
		return (struct key_hint){0};
	yaml = step_yaml(&guess);
	if (verb != NULL && !guess.has_siblings &&
	    strcmp(yaml, take_format(&reader->reading, "%s: %s", verb, flow(reader, unknown->value))) == 0)
		return rename_hint(reader, verb);
	text = take_format(&reader->reading,
			   verb == NULL         ? "in every step the verb is the key: write '- %s'"
			   : guess.has_siblings ? "write the step as '- %s'"
						: "write '%s'",
			   yaml);
	if (guessed_time(&guess) != NULL && strstr(yaml, guessed_time(&guess)) == NULL)
		text = take_format(&reader->reading, "%s, and undo it with a step that has 'after: %s'", text,
				   guessed_time(&guess));
	return (struct key_hint){text, .yaml = yaml, .takes_siblings = true};
}

/* The pair of the step's own verb, or NULL. */
static const struct tree *const *verb_pair(const struct tree *step)
{
	for (const struct tree *const *pair = step->items; pair < step->items + 2 * (size_t)step->count; pair += 2)
		if (verb_of_key(pair[0]->text) != VERB_COUNT && verb_of_key(pair[0]->text) != VERB_NONE)
			return pair;
	return NULL;
}

/* The key is an argument of this step's verb, but stands next to the verb. */
static const char *argument_hint(const struct unknown *unknown, const struct tree *const *pair)
{
	struct reader *reader = unknown->reader;
	const enum verb verb = verb_of_key(pair[0]->text);

	if (arguments_of(verb) == NULL || !vocabulary_has(arguments_of(verb), unknown->key))
		return NULL;
	if (verb == VERB_RUN && pair[1]->size > 0 && is_among(unknown->key, "node"))
		return take_format(&reader->reading, "remove it, and name the instance: 'run: %s@%s'",
				   flow(reader, pair[1]), flow(reader, unknown->value));
	if (pair[1]->kind == TREE_MAP || tree_is_null(pair[1]) || is_among(unknown->key, "node nodes") ||
	    verb == VERB_RUN)
		return take_format(&reader->reading,
				   "it is an argument of the verb: write it inside, as in '%s: {..., %s: %s}'",
				   verb_name(verb), unknown->key, flow(reader, unknown->value));
	return take_format(&reader->reading, "it is an argument of the verb: write '%s: {node: %s, %s: %s}'",
			   verb_name(verb), flow(reader, pair[1]), unknown->key, flow(reader, unknown->value));
}

struct key_hint step_hint(const struct unknown *unknown)
{
	struct reader *reader = unknown->reader;
	const struct tree *const *pair = verb_pair(unknown->map);
	const char *verb = meant_verb(unknown->key), *text = pair != NULL ? argument_hint(unknown, pair) : NULL,
		   *unit;
	struct key_hint hint = {.text = text};

	if (text == NULL && is_among(unknown->key, "down") && unknown->value->kind == TREE_SCALAR &&
	    amount_duration(unknown->value->text, &(uint64_t){0}, &unit) == AMOUNT_OK)
		hint.text = take_format(&reader->reading,
					"it belongs in a restart: write 'restart: {node: %s, down: %s}'",
					example_node(reader), unknown->value->text);
	if (pair != NULL && is_among(unknown->key, "delay"))
		return rename_hint(reader, "after");
	if (hint.text != NULL || (pair != NULL && (verb == NULL || strcmp(verb, "expect") != 0)))
		return hint;
	if (verb == NULL && tree_get(unknown->value, "call") != NULL)
		verb = verb_of_arguments(unknown->value);
	if (pair == NULL && value_among(unknown->map, ACTION_KEYS) != NULL)
		hint = translated(unknown, NULL);
	return hint.text != NULL || verb == NULL ? hint : translated(unknown, verb);
}

struct key_hint verb_guess(const struct unknown *unknown, const char *near)
{
	const char *verb = verb_of_arguments(unknown->value);

	if (verb_pair(unknown->map) != NULL)
		return rename_hint(unknown->reader,
				   near == NULL && fits_vocabulary(&words_expect, unknown->value) ? "expect" : near);
	if (verb == NULL && near != NULL && strlen(near) + 3 >= strlen(unknown->key))
		return rename_hint(unknown->reader, near);
	if (verb == NULL || is_among(verb, "link restart"))
		verb = verb_of_phrase(unknown->reader, unknown->key) ? verb_of_phrase(unknown->reader, unknown->key)
								     : verb;
	if (verb == NULL && is_among(unknown->key, ACTION_KEYS))
		return (struct key_hint){"remove this step: in every step the verb is the key, as in '- crash: 1'",
					 .takes_siblings = true};
	if (verb == NULL && fits_vocabulary(&words_expect, unknown->value))
		verb = "expect";
	return verb != NULL ? translated(unknown, verb) : (struct key_hint){0};
}

static bool takes_arguments(const struct vocabulary *words, const struct tree *arguments)
{
	for (size_t i = 0; words != NULL && i < arguments->count; i++)
		if (!vocabulary_has(words, canonical_key(words, arguments->items[2 * i]->text)))
			return false;
	return words != NULL;
}

struct key_hint misused_verb_hint(const struct unknown *unknown)
{
	const struct tree *value = unknown->value;
	const enum verb verb = verb_by_name(unknown->key);
	const struct key_hint none = {0};
	const char *other;

	if (value->kind == TREE_SCALAR && (verb == VERB_INJECT || verb == VERB_FAULT))
		return translated(unknown, NULL);
	if (value->kind == TREE_SCALAR && verb == VERB_RUN && strpbrk(value->text, " /") &&
	    value_among(unknown->map, NODE_KEYS))
		return translated(unknown, "run");
	if (value->kind == TREE_SCALAR && verb == VERB_PARTITION &&
	    is_among(value->text, "halves randomhalves majority minority random one"))
		return translated(unknown, "partition");
	if (verb == VERB_WAIT && strstr(value->text, "quor") != NULL)
		return translated(unknown, "wait");
	if (verb == VERB_FAIL && value->size > 0 && !value->text[strspn(value->text, "0123456789")])
		return translated(unknown, "crash");
	if (value->kind != TREE_MAP || verb == VERB_COUNT || verb == VERB_NONE || verb == VERB_HEURISTICS ||
	    (verb == VERB_SIGNAL && (value->count == 1 || !value_among(value, "signal sig"))) ||
	    takes_arguments(arguments_of(verb), value))
		return none;
	if ((verb == VERB_INJECT || verb == VERB_FAULT) && value_among(value, ACTION_KEYS) != NULL)
		return translated(unknown, NULL);
	if (verb == VERB_WAIT || (verb == VERB_PARTITION && value_among(value, "between from node nodes")) ||
	    (is_among(unknown->key, "run signal start stop crash kill resume") && value_among(value, PROGRAM_KEYS)))
		return translated(unknown, unknown->key);
	other = verb == VERB_INJECT || verb == VERB_FAULT || verb == VERB_FAIL ? verb_of_arguments(value) : NULL;
	return other != NULL && strcmp(other, unknown->key) != 0 ? translated(unknown, other) : none;
}
