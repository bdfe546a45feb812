#include "sim/scenario/read/client_steps.h"

#include <string.h>

#include "sim/scenario/read/hints/key_repair.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/short_forms.h"

struct named_client {
	const char *name;
	uint32_t node;
};

struct client_expansion {
	struct reader *reader;
	struct flat_step *step; /* being expanded */
	struct flat_steps steps;
	struct named_client *clients; /* created by these steps; reader->clients has those of earlier ones */
	uint32_t client_count, client_capacity;
};

static bool uses_client(enum verb verb)
{
	return verb_is_call(verb) || verb == VERB_FAULT || verb == VERB_KILL;
}

/* ---- the clients so far ---- */

static uint32_t known_count(const struct client_expansion *expansion)
{
	return expansion->reader->scenario->client_count + expansion->client_count;
}

/* The name is "" for a client that steps cannot use. */
static struct named_client known_client(const struct client_expansion *expansion, uint32_t index)
{
	const struct reader *reader = expansion->reader;

	if (index >= reader->scenario->client_count)
		return expansion->clients[index - reader->scenario->client_count];
	return (struct named_client){reader->clients[index].qdevice ? "" : reader->clients[index].name,
				     reader->clients[index].node};
}

static void remember(struct client_expansion *expansion, const char *name, uint32_t node)
{
	for (uint32_t i = 0; i < known_count(expansion); i++)
		if (known_client(expansion, i).node == node && strcmp(known_client(expansion, i).name, name) == 0)
			return;
	if (expansion->client_count > CLIENTS_MAX) /* reported when the step is parsed */
		return;
	expansion->clients = take_grown(&expansion->reader->reading, expansion->clients, expansion->client_count,
					&expansion->client_capacity, sizeof(*expansion->clients));
	expansion->clients[expansion->client_count++] = (struct named_client){name, node};
}

/* Marks the nodes that have a client of this name, and returns their number. */
static uint32_t mark_nodes_of(const struct client_expansion *expansion, const char *name, bool *on)
{
	uint32_t count = 0;

	for (uint32_t i = 0; *name != '\0' && i < known_count(expansion); i++) {
		if (strcmp(known_client(expansion, i).name, name) != 0)
			continue;
		on[known_client(expansion, i).node] = true;
		count++;
	}
	return count;
}

/* The first client of a node, or of any node if `node` is negative. NULL if there is none. */
static const char *first_client(const struct client_expansion *expansion, int node)
{
	for (uint32_t i = 0; i < known_count(expansion); i++)
		if ((node < 0 || known_client(expansion, i).node == (uint32_t)node) &&
		    *known_client(expansion, i).name)
			return known_client(expansion, i).name;
	return NULL;
}

/* ---- one step ---- */

static _Noreturn void reject_new_client(const struct client_expansion *expansion, enum verb verb,
					const struct tree *name)
{
	struct reader *reader = expansion->reader;
	const char *other = verb == VERB_TRACKSTART ? NULL : first_client(expansion, -1);

	if (reader->clients_incomplete)
		mistake_follows(&reader->reading);
	mistake(&reader->reading, name->at,
		"%s: no earlier step creates client %s: %s%s%sgive its node, as in {node: %s, client: %.64s}",
		verb_name(verb), quoted(&reader->reading, name->text, name->size), other ? "use '" : "",
		other ? other : "", other ? "', or " : "", example_node(reader), name->text);
}

/* Converts `trackstop: app` to a mapping. Returns NULL if the value is not a client. */
static const struct tree *from_name(const struct client_expansion *expansion, enum verb verb,
				    const struct tree *value, bool *on)
{
	struct reader *reader = expansion->reader;
	const char *client;
	uint32_t nodeid = 0;
	bool is_node;

	if (value->kind != TREE_SCALAR || tree_is_null(value))
		return NULL;
	is_node = names_several_nodes(reader, value) || strcmp(value->text, "qnetd") == 0 ||
		  find_nodeid(reader, value, verb_name(verb), &nodeid);
	if (mark_nodes_of(expansion, value->text, on) > 0 && !(is_node && verb == VERB_KILL))
		return with_pair(reader, new_collection(reader, TREE_MAP, value->at, 0), "client", value);
	if (!verb_is_call(verb) || verb == VERB_SETEXPECTED || verb == VERB_SETVOTES)
		return NULL;
	if (!is_node && verb <= VERB_TRACKSTOP)
		reject_new_client(expansion, verb, value);
	/* The generic advice, {node: 1}, would open another client. */
	client = first_client(expansion, scenario_node_index(reader->scenario, nodeid));
	if (client != NULL && (verb == VERB_TRACKSTOP || verb == VERB_DISPATCH || verb == VERB_FINALIZE))
		mistake(&reader->reading, value->at, "%s: expected a client, found %s: write '%s: %s'",
			verb_name(verb), quoted(&reader->reading, value->text, value->size), verb_name(verb), client);
	return NULL;
}

/* Adds a copy of the step for each marked node, in ascending order. */
static void add_parts(struct client_expansion *expansion, enum verb verb, const struct tree *call, const char *name,
		      const bool *on)
{
	struct reader *reader = expansion->reader;
	const uint32_t first = expansion->steps.count;

	for (uint32_t node = 0; node < reader->scenario->node_count; node++) {
		struct flat_step part = *expansion->step;
		const char *id;

		if (!on[node])
			continue;
		id = take_format(&reader->reading, "%u", reader->nodes[node].nodeid);
		part.tree = with_pair(reader, part.tree, verb_name(verb),
				      with_pair(reader, call, "node", new_scalar(reader, call->at, id)));
		part.continues = expansion->steps.count > first;
		append_flat_step(reader, &expansion->steps, part);
		remember(expansion, name, node);
	}
	if (expansion->steps.count - first == 1)
		return;
	for (uint32_t i = first; i < expansion->steps.count; i++) {
		expansion->steps.list[i].part_nodes = on;
		expansion->steps.list[i].is_continued = i + 1 < expansion->steps.count;
	}
	reader->scenario->has_repeats = true; /* step numbers differ from indexes */
}

/* Returns false if the step needs no change, or has an error that is reported when it is parsed. */
static bool expand_call(struct client_expansion *expansion, enum verb verb, const struct tree *value)
{
	struct reader *reader = expansion->reader;
	const struct tree *node = value->kind == TREE_MAP ? tree_get(value, "node") : NULL, *client;
	const struct tree *call = value;
	const char *name;
	bool *on = NULL;

	if (verb == VERB_FAULT && value->kind == TREE_MAP && tree_get(value, "program") != NULL)
		return false;
	if (node == NULL || names_several_nodes(reader, node))
		on = take(&reader->reading, reader->scenario->node_count, sizeof(*on));
	if (value->kind != TREE_MAP && (call = from_name(expansion, verb, value, on)) == NULL)
		return false;
	client = tree_get(call, "client");
	if (client != NULL && client->kind != TREE_SCALAR)
		return false;
	name = client != NULL ? client->text : CLIENT_DEFAULT_NAME;
	if (on == NULL) {
		uint32_t nodeid;

		if (find_nodeid(reader, node, "node", &nodeid) && scenario_node_index(reader->scenario, nodeid) >= 0)
			remember(expansion, name, (uint32_t)scenario_node_index(reader->scenario, nodeid));
		else
			reader->clients_incomplete = true; /* the error follows when the step is parsed */
		return false;
	}
	if (node != NULL) {
		const struct index_list nodes = read_nodes(reader, node, "node");

		if (nodes.count == 0)
			mistake(&reader->reading, node->at, "node: the list is empty");
		for (uint32_t i = 0; i < nodes.count; i++)
			on[nodes.index[i]] = true;
	} else if (mark_nodes_of(expansion, name, on) == 0) {
		if (client != NULL && (call->count == 1 || verb == VERB_TRACKSTART))
			reject_new_client(expansion, verb, client);
		return false;
	}
	add_parts(expansion, verb, call, name, on);
	return true;
}

/* The first key of the mapping that belongs to the call, and not to a step. */
static const struct tree *key_of_call(const struct tree *map, const struct vocabulary *call)
{
	for (uint32_t i = 0; map->kind == TREE_MAP && i < map->count; i++)
		if (!vocabulary_has(&words_step, map->items[2 * i]->text) &&
		    vocabulary_has(call, map->items[2 * i]->text))
			return map->items[2 * i];
	return NULL;
}

/* A call that has nothing, and its keys beside it or in an item of their own: they are not indented enough. */
static void refuse_scattered(struct reader *reader, const struct tree *tree, const struct tree *next)
{
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *verb = tree->items[2 * i], *key = NULL;
		const struct vocabulary *call = words_call(verb_by_name(verb->text));

		if (call == NULL || !tree_is_null(tree->items[2 * i + 1]))
			continue;
		key = key_of_call(tree, call);
		if (key != NULL)
			mistake(&reader->reading, key->at, "'%s' is an argument of '%s': indent it further",
				key->text, verb->text);
		key = next != NULL ? key_of_call(next, call) : NULL;
		if (key != NULL)
			mistake(&reader->reading, key->at,
				"'%s' is an argument of '%s' above: remove its dash and indent it further", key->text,
				verb->text);
	}
}

/* Wrong keys are reported before the expansion, so that a repaired step is expanded like any other. */
static const struct tree *repair_step(struct reader *reader, struct flat_step *step)
{
	const struct tree *written = step->tree;
	bool has_verb = false, has_lost_key = false;

	if (written->kind != TREE_MAP || step->closes != NULL)
		return written;
	refuse_scattered(reader, written, step->next);
	step->tree = repair_keys(reader, &words_step, written, &has_lost_key);
	if (step->tree == written)
		return written;
	step->tree = resolve_step(reader, step->tree);
	for (size_t i = 0; i < step->tree->count; i++) {
		const enum verb verb = verb_by_name(step->tree->items[2 * i]->text);

		has_verb = has_verb ||
			   (verb != VERB_COUNT && (!has_lost_key || (verb != VERB_NONE && !uses_client(verb))));
	}
	if (!has_verb)
		mistake_follows(&reader->reading);
	return step->tree;
}

static void expand_step(void *context)
{
	struct client_expansion *expansion = context;
	const struct tree *tree = repair_step(expansion->reader, expansion->step);

	for (size_t i = 0; tree->kind == TREE_MAP && expansion->step->closes == NULL && i < tree->count; i++) {
		const enum verb verb = verb_by_name(tree->items[2 * i]->text);
		const struct vocabulary *words = verb == VERB_KILL    ? &words_kill
						 : verb == VERB_FAULT ? &words_fault
								      : words_call(verb);
		const struct tree *call = tree->items[2 * i + 1];

		if (!uses_client(verb))
			continue;
		if (tree_get(call, "node") == NULL) /* it may have another name */
			call = repair_keys(expansion->reader, words, call, &(bool){false});
		if (expand_call(expansion, verb, resolve_aliases(expansion->reader, words, call)))
			return;
	}
	append_flat_step(expansion->reader, &expansion->steps, *expansion->step);
}

void expand_client_steps(struct reader *reader)
{
	struct client_expansion expansion = {.reader = reader};

	for (uint32_t i = 0; i < reader->flat_count; i++) {
		struct flat_step step = reader->flat[i];

		expansion.step = &step;
		if (attempt(&reader->reading, expand_step, &expansion))
			continue;
		if (expansion.steps.count == STEPS_MAX)
			mistake_follows(&reader->reading);
		reader->clients_incomplete = step.failed = true;
		append_flat_step(reader, &expansion.steps, step);
	}
	reader->flat = expansion.steps.list;
	reader->flat_count = expansion.steps.count;
}

/* A YAML alias also repeats a position, but then the node does not ascend. */
bool continues_step(const struct scenario *scenario, uint32_t step)
{
	const struct step *now = &scenario->steps[step], *before = step > 0 ? now - 1 : NULL;

	return before != NULL && uses_client(now->verb) && before->verb == now->verb && now->at.line != 0 &&
	       !now->fault_programs.count && before->at.line == now->at.line && before->at.column == now->at.column &&
	       before->round == now->round &&
	       scenario->clients[before->client].node < scenario->clients[now->client].node;
}
