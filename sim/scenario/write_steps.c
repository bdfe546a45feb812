/* What steps do, and when, as YAML. */
#include <string.h>

#include "sim/scenario/read_inject.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/write_expect.h"
#include "sim/scenario/write_programs.h"
#include "sim/scenario/writer.h"

void write_ids(struct scenario_writer *writing, const char *key, const struct index_list *nodes, bool server)
{
	yaml_open(&writing->yaml, key, '[');
	for (uint32_t i = 0; i < nodes->count; i++)
		write_one_node(writing, NULL, nodes->index[i]);
	if (server)
		yaml_word(&writing->yaml, NULL, "qnetd");
	yaml_close(&writing->yaml, ']');
}

/* Every node, in order; in a start, all must have a file. */
static bool is_all(const struct scenario_writer *writing, const struct step *step)
{
	bool starts = step->verb == VERB_START || step->verb == VERB_RESTART;

	if (step->nodes.count != writing->scenario->node_count)
		return false;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (step->nodes.index[i] != i || (starts && writing->scenario->nodes[i].later.line))
			return false;
	return true;
}

static void write_some_nodes(struct scenario_writer *writing, const struct step *step, const char *key)
{
	if (step->server && step->nodes.count == 0)
		yaml_word(&writing->yaml, key, "qnetd");
	else if (is_all(writing, step) && !step->server)
		yaml_word(&writing->yaml, key, "all");
	else if (step->nodes.count == 1 && !step->server)
		write_one_node(writing, key, step->nodes.index[0]);
	else
		write_ids(writing, key, &step->nodes, step->server);
}

static void write_machines(struct scenario_writer *writing, const struct step *step)
{
	if (!step->together && !step->wipe && !step->has_down && !step->packet) {
		write_some_nodes(writing, step, step_verb_name(step));
		return;
	}
	yaml_open(&writing->yaml, verb_name(step->verb), '{');
	write_some_nodes(writing, step, "nodes");
	if (step->packet)
		yaml_number(&writing->yaml, "packet", step->packet);
	if (step->has_down)
		yaml_duration(&writing->yaml, "down", step->down_ns);
	else if (step->together || step->wipe)
		yaml_bool(&writing->yaml, step->verb == VERB_START ? "together" : "wipe", true);
	yaml_close(&writing->yaml, '}');
}

static void write_groups(struct scenario_writer *writing, const struct step *step, const char *key)
{
	yaml_open(&writing->yaml, key, '[');
	for (uint32_t i = 0; i < step->group_count; i++)
		write_ids(writing, NULL, &step->groups[i], group_has_server(step, i));
	yaml_close(&writing->yaml, ']');
}

static void write_end(struct scenario_writer *writing, const char *key, uint32_t node)
{
	if (node == SERVER_INDEX)
		yaml_word(&writing->yaml, key, "qnetd");
	else
		write_one_node(writing, key, node);
}

static void write_heuristics(struct scenario_writer *writing, const struct step *step)
{
	yaml_open(&writing->yaml, "heuristics", '{');
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		char id[NODE_ROOM];
		const char *name;
		bool fails = false;

		for (uint32_t k = 0; k < step->fails.count; k++)
			fails = fails || step->fails.index[k] == step->nodes.index[i];
		name = node_called(writing->scenario, step->nodes.index[i], id);
		if (step->takes_ns == NULL || step->takes_ns[i] == 0) {
			yaml_word(&writing->yaml, name, fails ? "fail" : "pass");
			continue;
		}
		yaml_open(&writing->yaml, name, '{');
		yaml_word(&writing->yaml, "says", fails ? "fail" : "pass");
		yaml_duration(&writing->yaml, "takes", step->takes_ns[i]);
		yaml_close(&writing->yaml, '}');
	}
	yaml_close(&writing->yaml, '}');
}

static void write_link(struct scenario_writer *writing, const struct step *step)
{
	yaml_open(&writing->yaml, "link", '{');
	if (step->both_ways) {
		write_groups(writing, step, "between");
	} else if (step->group_count) {
		write_ids(writing, "from", &step->groups[0], group_has_server(step, 0));
		write_ids(writing, "to", &step->groups[1], group_has_server(step, 1));
	} else {
		write_end(writing, "from", step->link_from);
		write_end(writing, "to", step->link_to);
	}
	if (step->link_has_loss)
		yaml_ratio(&writing->yaml, "loss", step->link_loss_ppm);
	if (step->link_has_latency)
		yaml_duration(&writing->yaml, "latency", step->link_latency_ns);
	if (step->link_has_up)
		yaml_bool(&writing->yaml, "up", step->link_up);
	yaml_close(&writing->yaml, '}');
}

/* ---- clients ------------------------------------------------------------------------- */

/* Its options, where it is used first. */
static void write_options(struct scenario_writer *writing, const struct scenario_client *client)
{
	if (client->library == LIBRARY_QUORUM)
		yaml_word(&writing->yaml, "library", client_library_name(client->library));
	if (client->model)
		yaml_number(&writing->yaml, "model", client->model);
	if (client->manual)
		yaml_word(&writing->yaml, "dispatch", "manual");
	if (client->callbacks != CLIENT_ALL_CALLBACKS) {
		yaml_open(&writing->yaml, "callbacks", '[');
		for (uint32_t i = 0; i < names_callbacks.count; i++)
			if (client->callbacks >> names_callbacks.list[i].value & 1u)
				yaml_word(&writing->yaml, NULL, names_callbacks.list[i].name);
		yaml_close(&writing->yaml, ']');
	}
	if (client->slow_ns)
		yaml_duration(&writing->yaml, "slow", client->slow_ns);
	if (client->in_callback != VERB_NONE)
		yaml_word(&writing->yaml, "in_callback", verb_name(client->in_callback));
}

static bool uses_client(const struct step *step)
{
	return verb_is_call(step->verb) || step->verb == VERB_FAULT || step->verb == VERB_KILL;
}

/* In another round of a repeat, so that all rounds are written alike. */
static bool is_same_step(const struct step *before, const struct step *step)
{
	return step->round != NULL && before->round != NULL && before->at.line == step->at.line &&
	       before->at.column == step->at.column;
}

static void write_client(struct scenario_writer *writing, const struct step *step)
{
	const struct scenario_client *client = &writing->scenario->clients[step->client];
	const struct step *before = writing->scenario->steps;

	write_one_node(writing, "node", client->node);
	if (strcmp(client->name, "client") != 0)
		yaml_text(&writing->yaml, "client", client->name);
	while (before < step && !(uses_client(before) && before->client == step->client))
		before++;
	if ((before == step || is_same_step(before, step)) && step->verb != VERB_KILL)
		write_options(writing, client);
}

static void write_flags(struct scenario_writer *writing, const char *key, uint32_t flags, const struct names *names)
{
	uint32_t known = 0;

	for (uint32_t i = 0; i < names->count; i++)
		known |= names->list[i].value;
	if (flags == 0 || flags & ~known) {
		yaml_number(&writing->yaml, key, flags);
		return;
	}
	yaml_open(&writing->yaml, key, '[');
	for (uint32_t i = 0; i < names->count; i++)
		if (flags & names->list[i].value)
			yaml_word(&writing->yaml, NULL, names->list[i].name);
	yaml_close(&writing->yaml, ']');
}

static void write_name(struct scenario_writer *writing, const char *key, uint32_t value, const struct names *names)
{
	for (uint32_t i = 0; i < names->count; i++)
		if (names->list[i].value == value) {
			yaml_word(&writing->yaml, key, names->list[i].name);
			return;
		}
	yaml_number(&writing->yaml, key, value);
}

static void write_poll_ring(struct scenario_writer *writing, const struct step *step)
{
	if (step->ring_given) {
		yaml_open(&writing->yaml, "ring", '{');
		yaml_number(&writing->yaml, "nodeid", step->request.ring.nodeid);
		yaml_number(&writing->yaml, "seq", step->request.ring.seq);
		yaml_close(&writing->yaml, '}');
	} else if (step->ring_stale)
		yaml_word(&writing->yaml, "ring", "stale");
}

/* A number of a call, unless it is what the reader takes when there is none. */
static void write_argument(struct scenario_writer *writing, const struct step *step, const struct word *word)
{
	const struct vq_request *request = &step->request;
	const struct {
		const char *name;
		uint64_t value, usual;
	} numbers[] = {
		{"of", request->nodeid, 0},
		{"votes", request->votes, 0},
		{"context", step->verb == VERB_CONTEXT_SET ? step->context : request->context, 0},
		{"cast_vote", request->cast_vote, 1},
		{"allow", request->allow, 1},
	};

	for (uint32_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
		if (strcmp(word->name, numbers[i].name) == 0 &&
		    (word->need == REQUIRED || numbers[i].value != numbers[i].usual))
			yaml_number(&writing->yaml, word->name, numbers[i].value);
}

static void write_call(struct scenario_writer *writing, const struct step *step)
{
	const struct vocabulary *words = words_call(step->verb);

	yaml_open(&writing->yaml, verb_name(step->verb), '{');
	write_client(writing, step);
	for (uint32_t i = 0; i < words->count; i++) {
		const char *name = words->words[i].name;

		if (strcmp(name, "flags") == 0)
			write_flags(writing, name, step->request.flags, &names_track_flags);
		else if (strcmp(name, "name") == 0)
			yaml_text(&writing->yaml, name, step->request.name);
		else if (strcmp(name, "new_name") == 0)
			yaml_text(&writing->yaml, name, step->request.new_name);
		else if (strcmp(name, "ring") == 0)
			write_poll_ring(writing, step);
		else if (strcmp(name, "type") == 0)
			write_name(writing, name, step->dispatch_type, &names_dispatch_types);
		else
			write_argument(writing, step, &words->words[i]);
	}
	yaml_close(&writing->yaml, '}');
}

static void write_fault(struct scenario_writer *writing, const struct step *step)
{
	yaml_open(&writing->yaml, verb_name(step->verb), '{');
	write_client(writing, step);
	if (step->verb == VERB_FAULT) {
		if (step->fault_call != VERB_NONE)
			yaml_word(&writing->yaml, "call", verb_name(step->fault_call));
		yaml_word(&writing->yaml, "error", vq_error_name(step->fault_error));
	}
	yaml_close(&writing->yaml, '}');
}

/* About the node that has a resource. */
static void write_on_located(struct scenario_writer *writing, const struct step *step)
{
	if (step->verb != VERB_PARTITION) {
		write_located(&writing->yaml, step_verb_name(step), step->located);
		return;
	}
	yaml_open(&writing->yaml, "partition", '[');
	write_located(&writing->yaml, NULL, step->located);
	yaml_close(&writing->yaml, ']');
}

static void write_verb(struct scenario_writer *writing, const struct step *step)
{
	if (step->located) {
		write_on_located(writing, step);
		return;
	}
	switch (step->verb) {
	case VERB_NONE:
		if (!step->expect.at.line) /* a step must have something */
			yaml_word(&writing->yaml, "wait", "0s");
		break;
	case VERB_HEAL:
		yaml_word(&writing->yaml, "heal", "all");
		break;
	case VERB_PARTITION:
		write_groups(writing, step, "partition");
		break;
	case VERB_LINK:
		write_link(writing, step);
		break;
	case VERB_RELOAD:
		write_reload(writing, step);
		break;
	case VERB_WAIT:
		yaml_duration(&writing->yaml, "wait", step->wait_ns);
		break;
	case VERB_FAULT:
	case VERB_KILL:
		write_fault(writing, step);
		break;
	case VERB_INJECT:
		yaml_open(&writing->yaml, "inject", '{');
		write_one_node(writing, "node", step->nodes.index[0]);
		write_injected(&writing->yaml, step->injected);
		yaml_close(&writing->yaml, '}');
		break;
	case VERB_START:
	case VERB_STOP:
	case VERB_CRASH:
	case VERB_RESTART:
		write_machines(writing, step);
		break;
	case VERB_RUN:
	case VERB_SIGNAL:
		write_program_step(&writing->yaml, writing->scenario, step);
		break;
	case VERB_HEURISTICS:
		write_heuristics(writing, step);
		break;
	case VERB_PAUSE:
	case VERB_RESUME:
	case VERB_CANCEL_WAIT_FOR_ALL:
	case VERB_QDEVICE_START:
	case VERB_QDEVICE_STOP:
	case VERB_QDEVICE_KILL:
	case VERB_QDEVICE_PAUSE:
	case VERB_QDEVICE_RESUME:
		write_some_nodes(writing, step, verb_name(step->verb));
		break;
	default:
		write_call(writing, step);
	}
}

/* ---- steps --------------------------------------------------------------------------- */

/* Where each key has a line of its own, the next one begins. */
static void next_key(struct scenario_writer *writing)
{
	if (!writing->key_a_line)
		return;
	fprintf(writing->yaml.to, "\n%*s", (int)writing->indent + 2, "");
	writing->yaml.comma = false;
}

static void write_moment(struct scenario_writer *writing, const struct step *step)
{
	bool timed = step->has_at || step->has_after;

	if (step->has_at) {
		next_key(writing);
		yaml_duration(&writing->yaml, "at", step->at_ns);
	}
	if (step->has_after) {
		next_key(writing);
		yaml_duration(&writing->yaml, "after", step->after_ns);
	}
	if (step->settle == timed) {
		next_key(writing);
		yaml_bool(&writing->yaml, "settle", step->settle);
	}
}

void write_step(struct scenario_writer *writing, const struct step *step)
{
	/* alone on its line a verb needs no braces */
	bool bare = writing->key_a_line ||
		    (!step->name && !step->expect.at.line && !step->has_at && !step->has_after && step->settle);

	fprintf(writing->yaml.to, "%*s%s", (int)writing->indent, "", bare ? "- " : "- {");
	writing->yaml.comma = false;
	write_verb(writing, step);
	if (step->name) {
		next_key(writing);
		yaml_text(&writing->yaml, "name", step->name);
	}
	write_moment(writing, step);
	if (step->expect.at.line) {
		next_key(writing);
		write_expect(&writing->yaml, writing->scenario, &step->expect);
	}
	fputs(bare ? "\n" : "}\n", writing->yaml.to);
}
