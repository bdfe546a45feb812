/* The clients of a scenario: made at first use, known by node and name. */
#include <string.h>

#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/program_clients.h"

#define DEVICE_NAME "corosync-qdevice"
#define SPARE_NAME "" /* no step can give it */

/* ---- options -------------------------------------------------------------------- */

static bool read_manual(struct reader *reader, const struct field *dispatch)
{
	static const char *const ways[] = {"manual", "auto"};

	return read_word(reader, dispatch->tree, "dispatch mode", ways, 2) == 0;
}

static uint32_t read_callbacks(struct reader *reader, const struct tree *tree)
{
	uint32_t bits = 0;

	expect_list(reader, tree, "callbacks", "nodelist, quorum and expected_votes");
	for (uint32_t i = 0; i < tree->count; i++) {
		const char *text = read_text(reader, tree->items[i], "callbacks");
		uint32_t kind;

		if (!name_value(&names_callbacks, text, &kind))
			(void)read_name(reader, tree->items[i], "callbacks", &names_callbacks);
		else
			bits |= 1u << kind;
	}
	return bits;
}

static enum verb read_in_callback(struct reader *reader, const struct field *call)
{
	static const enum verb verbs[] = {VERB_NONE, VERB_GETINFO, VERB_QDEVICE_POLL, VERB_FINALIZE, VERB_TRACKSTOP};
	const char *words[5];

	for (uint32_t i = 0; i < 5; i++)
		words[i] = verbs[i] == VERB_NONE ? "none" : verb_name(verbs[i]);
	return verbs[read_word(reader, call->tree, "call from inside a callback", words, 5)];
}

enum client_library read_library(struct reader *reader, const struct field *library)
{
	static const char *const libraries[] = {"votequorum", "quorum"}; /* in the order of enum client_library */

	return (enum client_library)read_word(reader, library->tree, "library", libraries, 2);
}

/* Who uses a function of libquorum alone links that. */
static void read_library_options(struct reader *reader, const struct fields *fields, enum verb call,
				 struct scenario_client *client, struct client_use *use)
{
	const struct field *library = field(fields, "library"), *model = field(fields, "model");

	use->has_library = library != NULL;
	use->has_model = model != NULL;
	client->library = library != NULL           ? read_library(reader, library)
			  : call == VERB_GETQUORATE ? LIBRARY_QUORUM
						    : LIBRARY_VOTEQUORUM;
	client->model = model != NULL ? (uint32_t)model->number : 0;
}

static void check_library(struct reader *reader, const struct fields *fields, const struct scenario_client *client)
{
	const struct field *model = field(fields, "model"), *inside = field(fields, "in_callback");

	if (client->library != LIBRARY_QUORUM && model != NULL)
		mistake(&reader->reading, model->tree->at, "model: only valid for clients with 'library: quorum'");
	if (model != NULL && client->model > 1)
		mistake(&reader->reading, model->tree->at, "model: libquorum supports only 0 and 1");
	if (client->library == LIBRARY_QUORUM && client->in_callback != VERB_NONE &&
	    client->in_callback != VERB_FINALIZE)
		mistake(&reader->reading, inside != NULL ? inside->tree->at : fields->map->at,
			"in_callback: a libquorum client supports only finalize and none");
}

static void read_options(struct reader *reader, const struct fields *fields, struct scenario_client *client,
			 struct client_use *use)
{
	const struct field *dispatch = field(fields, "dispatch"), *callbacks = field(fields, "callbacks"),
			   *slow = field(fields, "slow"), *in_callback = field(fields, "in_callback");

	use->has_dispatch = dispatch != NULL;
	use->has_callbacks = callbacks != NULL;
	use->has_slow = slow != NULL;
	use->has_in_callback = in_callback != NULL;
	client->manual = dispatch != NULL && read_manual(reader, dispatch);
	client->callbacks =
		callbacks != NULL ? read_callbacks(reader, callbacks->tree) : scenario_callbacks(reader->scenario);
	client->slow_ns = slow != NULL ? slow->number : 0;
	client->in_callback = in_callback != NULL ? read_in_callback(reader, in_callback) : VERB_NONE;
}

/* A client is what it was made: an option that comes later must say the same. */
static void compare_options(struct reader *reader, const struct fields *fields, enum verb call, uint32_t index)
{
	const struct scenario_client *client = &reader->clients[index];
	const char *other = NULL;
	struct scenario_client now;
	struct client_use use;

	read_options(reader, fields, &now, &use);
	read_library_options(reader, fields, call, &now, &use);
	if (use.has_dispatch && now.manual != client->manual)
		other = "dispatch";
	else if (use.has_callbacks && now.callbacks != client->callbacks)
		other = "callbacks";
	else if (use.has_slow && now.slow_ns != client->slow_ns)
		other = "slow";
	else if (use.has_in_callback && now.in_callback != client->in_callback)
		other = "in_callback";
	else if (use.has_library && now.library != client->library)
		other = "library";
	else if (use.has_model && now.model != client->model)
		other = "model";
	if (other != NULL)
		mistake(&reader->reading, field(fields, other)->tree->at,
			"%s: client %s was created on line %u with a different value: a client's options are set at "
			"its first use",
			other, quoted(&reader->reading, client->name, strlen(client->name)),
			reader->client_uses[index].line);
}

/* ---- finding --------------------------------------------------------------------- */

static const char *read_client_name(struct reader *reader, const struct field *name)
{
	if (name == NULL)
		return CLIENT_DEFAULT_NAME;
	if (name->tree->size == 0 || name->tree->size > NAME_MAX_BYTES || strchr(name->text, '@') != NULL)
		mistake(&reader->reading, name->tree->at, "client: a name must have 1 to %u bytes and no @",
			NAME_MAX_BYTES);
	return name->text;
}

static uint32_t find_scenario_client(const struct reader *reader, uint32_t node, const char *name)
{
	uint32_t i = 0;

	while (i < reader->scenario->client_count &&
	       (reader->clients[i].node != node || strcmp(reader->clients[i].name, name) != 0))
		i++;
	return i;
}

static void make_room(struct reader *reader, struct position at)
{
	const uint32_t count = reader->scenario->client_count;
	uint32_t room = reader->client_room;

	if (count >= room && count >= CLIENTS_MAX)
		mistake(&reader->reading, at, "more than %u clients", CLIENTS_MAX);
	reader->client_uses =
		take_grown(&reader->reading, reader->client_uses, count, &room, sizeof(struct client_use));
	reader->scenario->clients = reader->clients = take_grown(
		&reader->reading, reader->clients, count, &reader->client_room, sizeof(struct scenario_client));
}

/* The client's library has the function. */
static void check_call(struct reader *reader, const struct fields *fields, enum verb call, uint32_t index)
{
	const struct scenario_client *client = &reader->clients[index];
	bool is_quorum = client->library == LIBRARY_QUORUM;

	if (call == VERB_NONE || library_has(client->library, call))
		return;
	if (fields->words == &words_fault && field(fields, "client") == NULL) /* another client may have it */
		return;
	mistake(&reader->reading, fields->map->at,
		"%s: lib%s has no such function, and client %s uses that library%s", verb_name(call),
		client_library_name(client->library), quoted(&reader->reading, client->name, strlen(client->name)),
		is_quorum ? "" : ": use a client with 'library: quorum'");
}

/* Call before changing a client: a session restores the old array if the step has an error. */
static void copy_clients(struct reader *reader)
{
	struct scenario_client *clients = take(&reader->reading, reader->client_room, sizeof(*clients));

	memcpy(clients, reader->clients, reader->scenario->client_count * sizeof(*clients));
	reader->scenario->clients = reader->clients = clients;
}

/* Sets the options that the `fault` steps before a client's first call have left open. */
static void decide_options(struct reader *reader, const struct fields *fields, enum verb call, uint32_t index)
{
	struct scenario_client *client, now;
	const struct client_use *before = &reader->client_uses[index];
	struct client_use use;

	copy_clients(reader);
	client = &reader->clients[index];
	read_options(reader, fields, &now, &use);
	read_library_options(reader, fields, call, &now, &use);
	client->manual = now.manual;
	if (!before->has_callbacks)
		client->callbacks = now.callbacks;
	if (!before->has_slow)
		client->slow_ns = now.slow_ns;
	if (!before->has_in_callback)
		client->in_callback = now.in_callback;
	if (!before->has_library && (use.has_library || call == VERB_GETQUORATE))
		client->library = now.library;
	if (!before->has_model)
		client->model = now.model;
	client->awaits_first_call = false;
	check_library(reader, fields, client);
}

uint32_t client_use(struct reader *reader, const struct fields *fields, enum verb call)
{
	const bool is_fault = fields->words == &words_fault;
	uint32_t node = (uint32_t)field(fields, "node")->number;
	const char *name = read_client_name(reader, field(fields, "client"));
	uint32_t index = find_scenario_client(reader, node, name);

	if (index < reader->scenario->client_count) {
		if (reader->clients[index].qdevice)
			mistake(&reader->reading, fields->map->at,
				"client: %s is the quorum device's own client, and steps cannot use it", name);
		if (reader->clients[index].awaits_first_call && (!is_fault || field(fields, "dispatch") != NULL))
			decide_options(reader, fields, call, index);
		compare_options(reader, fields, call, index);
		check_call(reader, fields, call, index);
		return index;
	}
	index = find_scenario_client(reader, node, SPARE_NAME);
	if (index < reader->scenario->client_count)
		copy_clients(reader);
	else
		make_room(reader, fields->map->at);
	reader->clients[index].name = name;
	reader->clients[index].node = node;
	reader->client_uses[index].line = fields->map->at.line;
	read_options(reader, fields, &reader->clients[index], &reader->client_uses[index]);
	read_library_options(reader, fields, call, &reader->clients[index], &reader->client_uses[index]);
	reader->clients[index].awaits_first_call = is_fault && field(fields, "dispatch") == NULL;
	check_library(reader, fields, &reader->clients[index]);
	check_call(reader, fields, call, index);
	reader->scenario->client_count += index == reader->scenario->client_count;
	return index;
}

/* It links libquorum, for which a run needs more state, so that it can become either kind. */
void client_add_spare(struct reader *reader, uint32_t node)
{
	make_room(reader, reader->scenario->at);
	reader->clients[reader->scenario->client_count++] =
		(struct scenario_client){.name = SPARE_NAME, .node = node, .library = LIBRARY_QUORUM};
}

void client_add_device(struct reader *reader, uint32_t node, struct position at)
{
	uint32_t index = reader->scenario->client_count;

	make_room(reader, at);
	reader->clients[index] = (struct scenario_client){
		.name = DEVICE_NAME, .node = node, .qdevice = true, .callbacks = CLIENT_ALL_CALLBACKS};
	reader->client_uses[index] = (struct client_use){.line = at.line};
	reader->scenario->client_count++;
}

void client_add_real(struct reader *reader, uint32_t node, enum client_library library, uint32_t number)
{
	const struct position at = reader->scenario->at;
	uint32_t index = reader->scenario->client_count;

	make_room(reader, at);
	reader->clients[index] = (struct scenario_client){
		.name = take_format(&reader->reading, "%sprogram %u", library == LIBRARY_QUORUM ? "libquorum " : "",
				    number),
		.node = node,
		.library = library,
		.real = true,
		.callbacks = scenario_callbacks(reader->scenario),
	};
	reader->client_uses[index] = (struct client_use){.line = at.line};
	reader->scenario->client_count++;
}

static const char *client_of_node(struct reader *reader, const char *node)
{
	for (uint32_t i = 0; i < reader->scenario->client_count; i++)
		if (*reader->clients[i].name &&
		    (int)reader->clients[i].node == scenario_find_node(reader->scenario, node))
			return take_format(&reader->reading, "%s@%s", reader->clients[i].name, node);
	return reader->clients[0].name;
}

static _Noreturn void unknown_client(struct reader *reader, struct position at, const char *name)
{
	const char *words[256];
	uint32_t count = 0;

	if (reader->clients_incomplete)
		mistake_follows(&reader->reading);
	for (uint32_t i = 0; i < reader->scenario->client_count && count < 256; i++)
		if (*reader->clients[i].name &&
		    (count == 0 || strcmp(words[count - 1], reader->clients[i].name) != 0))
			words[count++] = reader->clients[i].name;
	if (count > 0 && scenario_find_node(reader->scenario, name) >= 0)
		mistake(&reader->reading, at,
			"unknown client %s: callbacks are listed by client, not by node: write '%s'",
			quoted(&reader->reading, name, strlen(name)), client_of_node(reader, name));
	for (uint32_t i = 0; i < reader->scenario->program_count && count < 256; i++)
		if (reader->scenario->programs[i].name)
			words[count++] = reader->scenario->programs[i].name;
	if (count == 0)
		mistake(&reader->reading, at,
			"unknown client %s: no step creates a client; add one with '- trackstart: {node: %s, client: "
			"%s}'",
			quoted(&reader->reading, name, strlen(name)), called(reader, 0), name);
	mistake_word(&reader->reading, at, "client", name, words, count);
}

uint32_t client_known(struct reader *reader, const struct fields *fields)
{
	uint32_t node = (uint32_t)field(fields, "node")->number;
	const struct field *given = field(fields, "client");
	const char *name = read_client_name(reader, given);
	uint32_t index = find_scenario_client(reader, node, name);
	struct position at = given != NULL ? given->tree->at : fields->map->at;

	if (index == reader->scenario->client_count && given == NULL)
		mistake(&reader->reading, at, "kill: name the client; to kill corosync itself, write 'kill: %s'",
			called(reader, node));
	if (index == reader->scenario->client_count || reader->clients[index].qdevice)
		mistake(&reader->reading, at, "client %s of node %s is not used in any earlier step",
			quoted(&reader->reading, name, strlen(name)), called(reader, node));
	return index;
}

/* Those of the first `count` clients that have this name. */
static struct index_list find_namesakes(struct reader *reader, const char *name, uint32_t count, bool running_only)
{
	struct index_list list = {0, take(&reader->reading, reader->scenario->node_count, sizeof(*list.index))};

	for (uint32_t i = 0; i < count && list.count < reader->scenario->node_count; i++)
		if (strcmp(reader->clients[i].name, name) == 0 &&
		    (!running_only || reader->running[reader->clients[i].node]))
			list.index[list.count++] = i;
	return list;
}

/* A client of the scenario's steps keeps its name. True: the name is a program's. */
static bool add_program_clients(struct reader *reader, struct position at, const char *name)
{
	struct scenario *scenario = reader->scenario;
	const uint32_t count = scenario->client_count;

	for (uint32_t i = 0; i < count; i++)
		if (strcmp(reader->clients[i].name, name) == 0)
			return reader->clients[i].is_program;
	for (uint32_t i = 0; i < scenario->program_count && !scenario->is_open; i++) {
		if (!program_is_named(&scenario->programs[i], name) ||
		    scenario->programs[i].node >= scenario->node_count)
			continue;
		make_room(reader, at);
		reader->client_uses[scenario->client_count] = (struct client_use){.line = at.line};
		reader->clients[scenario->client_count++] =
			(struct scenario_client){.name = take_text(&reader->reading, name, strlen(name)),
						 .node = scenario->programs[i].node,
						 .is_program = true,
						 .callbacks = scenario_callbacks(scenario)};
	}
	return scenario->client_count > count;
}

/* Like `all`, a name that several nodes share stands for those that are running. */
static struct index_list clients_by_name(struct reader *reader, const struct tree *key)
{
	const bool is_program = add_program_clients(reader, key->at, key->text);
	struct index_list list = find_namesakes(
		reader, key->text, is_program ? reader->scenario->client_count : reader->clients_so_far, true);

	if (list.count == 0)
		list = find_namesakes(reader, key->text, reader->clients_so_far, false);
	if (list.count == 0)
		list = find_namesakes(reader, key->text, reader->scenario->client_count, false);
	if (list.count == 0)
		unknown_client(reader, key->at, key->text);
	return list;
}

struct index_list clients_named(struct reader *reader, const struct tree *key)
{
	const char *mark = strchr(key->text, '@'), *name;
	struct index_list list;
	bool is_program;

	if (mark == NULL)
		return clients_by_name(reader, key);
	name = take_text(&reader->reading, key->text, (size_t)(mark - key->text));
	is_program = add_program_clients(reader, key->at, name);
	list = read_nodes(reader, new_scalar(reader, key->at, mark + 1), "callbacks");
	for (uint32_t i = 0; i < list.count; i++) {
		const uint32_t node = list.index[i];

		list.index[i] = find_scenario_client(reader, node, name);
		if (list.index[i] < reader->scenario->client_count)
			continue;
		if (reader->clients_incomplete)
			mistake_follows(&reader->reading);
		mistake(&reader->reading, key->at, "unknown client %s: %s on node %s",
			quoted(&reader->reading, key->text, key->size),
			is_program ? "that program has no instance" : "no step uses that name", called(reader, node));
	}
	return list;
}
