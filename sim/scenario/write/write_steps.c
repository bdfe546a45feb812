/* Writes single steps as YAML: the verb, its arguments and the timing. */
#include <stdcountof.h>
#include <string.h>

#include "sim/scenario/read/keys/ipc_step.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/read/keys/read_inject.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/write/write_expect.h"
#include "sim/scenario/write/write_programs.h"
#include "sim/scenario/write/writer.h"
#include "sim/scenario/read/keys/extra_info_key.h"

void write_ids(struct scenario_writer *writer, const char *key, const struct index_list *nodes, bool server)
{
	yaml_open(&writer->yaml, key, '[');
	for (uint32_t i = 0; i < nodes->count; i++)
		write_one_node(writer, NULL, nodes->index[i]);
	if (server)
		yaml_word(&writer->yaml, NULL, "qnetd");
	yaml_close(&writer->yaml, ']');
}

/* Can the step's nodes be written as `all`? For a start, every node must already have a corosync.conf. */
static bool is_all(const struct scenario_writer *writer, const struct step *step)
{
	bool starts = step->verb == VERB_START || step->verb == VERB_RESTART;

	if (step->nodes.count != writer->scenario->node_count)
		return false;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (step->nodes.index[i] != i || (starts && writer->scenario->nodes[i].later.line))
			return false;
	return true;
}

static void write_step_nodes(struct scenario_writer *writer, const struct step *step, const char *key)
{
	if (step->server && step->nodes.count == 0)
		yaml_word(&writer->yaml, key, "qnetd");
	else if (is_all(writer, step) && !step->server)
		yaml_word(&writer->yaml, key, "all");
	else if (step->nodes.count == 1 && !step->server)
		write_one_node(writer, key, step->nodes.index[0]);
	else
		write_ids(writer, key, &step->nodes, step->server);
}

static void write_machines(struct scenario_writer *writer, const struct step *step)
{
	/* The spelling `reboot` can get a warning. */
	const char *restart = step->verb == VERB_RESTART ? step_label(step) : NULL;

	if (step->has_killer) {
		yaml_open(&writer->yaml, "kill", '{');
		write_one_node(writer, "node", step->nodes.index[0]);
		write_one_node(writer, "by", step->killer);
		yaml_close(&writer->yaml, '}');
		return;
	}
	if (!step->together && !step->wipe && !step->has_down && !step->packet && !step->via && !step->unsynced &&
	    !step->disables && step->verb != VERB_DISK && step->verb != VERB_CLOCK) {
		write_step_nodes(writer, step, restart ? restart : step_verb_name(step));
		return;
	}
	yaml_open(&writer->yaml, restart ? restart : verb_name(step->verb), '{');
	write_step_nodes(writer, step, "nodes");
	write_machine_fault(&writer->yaml, step);
	if (step->packet)
		yaml_number(&writer->yaml, "packet", step->packet);
	if (step->disables)
		yaml_bool(&writer->yaml, "disable", true);
	if (step->from_new_ring)
		yaml_bool(&writer->yaml, "from_new_ring", true);
	if (step->has_down)
		yaml_duration(&writer->yaml, "down", step->down_ns);
	else if (step->together || step->wipe)
		yaml_bool(&writer->yaml, step->verb == VERB_START ? "together" : "wipe", true);
	if (step->via)
		yaml_word(&writer->yaml, "via", stop_method_names[step->via]);
	yaml_close(&writer->yaml, '}');
}

static void write_groups(struct scenario_writer *writer, const struct step *step, const char *key)
{
	yaml_open(&writer->yaml, key, '[');
	for (uint32_t i = 0; i < step->group_count; i++)
		write_ids(writer, NULL, &step->groups[i], group_has_server(step, i));
	yaml_close(&writer->yaml, ']');
}

static void write_endpoint(struct scenario_writer *writer, const char *key, uint32_t node)
{
	if (node == SERVER_INDEX)
		yaml_word(&writer->yaml, key, "qnetd");
	else
		write_one_node(writer, key, node);
}

static void write_heuristics(struct scenario_writer *writer, const struct step *step)
{
	yaml_open(&writer->yaml, "heuristics", '{');
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		char id[NODE_ROOM];
		const char *name;
		bool fails = false;

		for (uint32_t k = 0; k < step->fails.count; k++)
			fails = fails || step->fails.index[k] == step->nodes.index[i];
		name = node_called(writer->scenario, step->nodes.index[i], id);
		if (step->takes_ns == NULL || step->takes_ns[i] == 0) {
			yaml_word(&writer->yaml, name, fails ? "fail" : "pass");
			continue;
		}
		yaml_open(&writer->yaml, name, '{');
		yaml_word(&writer->yaml, "says", fails ? "fail" : "pass");
		yaml_duration(&writer->yaml, "takes", step->takes_ns[i]);
		yaml_close(&writer->yaml, '}');
	}
	yaml_close(&writer->yaml, '}');
}

static void write_link(struct scenario_writer *writer, const struct step *step)
{
	yaml_open(&writer->yaml, "link", '{');
	if (step->both_ways) {
		write_groups(writer, step, "between");
	} else if (step->group_count) {
		write_ids(writer, "from", &step->groups[0], group_has_server(step, 0));
		write_ids(writer, "to", &step->groups[1], group_has_server(step, 1));
	} else {
		write_endpoint(writer, "from", step->link_from);
		write_endpoint(writer, "to", step->link_to);
	}
	if (step->link_has_number)
		yaml_number(&writer->yaml, "number", step->link_number);
	if (step->link_has_mtu)
		yaml_number(&writer->yaml, "mtu", step->link_mtu);
	if (step->link_has_loss)
		yaml_ratio(&writer->yaml, "loss", step->link_loss_ppm);
	if (step->link_has_latency)
		yaml_duration(&writer->yaml, "latency", step->link_latency_ns);
	if (step->link_has_up)
		yaml_bool(&writer->yaml, "up", step->link_up);
	yaml_close(&writer->yaml, '}');
}

/* ---- clients ------------------------------------------------------------------------- */

/* A client's options, which are written at its first use. */
static void write_options(struct scenario_writer *writer, const struct scenario_client *client)
{
	if (client->library == LIBRARY_QUORUM)
		yaml_word(&writer->yaml, "library", client_library_name(client->library));
	if (client->model)
		yaml_number(&writer->yaml, "model", client->model);
	if (client->manual)
		yaml_word(&writer->yaml, "dispatch", "manual");
	if (client->callbacks != scenario_callbacks(writer->scenario)) {
		yaml_open(&writer->yaml, "callbacks", '[');
		for (uint32_t i = 0; i < names_callbacks.count; i++)
			if (client->callbacks >> names_callbacks.list[i].value & 1u)
				yaml_word(&writer->yaml, NULL, names_callbacks.list[i].name);
		yaml_close(&writer->yaml, ']');
	}
	if (client->slow_ns)
		yaml_duration(&writer->yaml, "slow", client->slow_ns);
	if (client->in_callback != VERB_NONE)
		yaml_word(&writer->yaml, "in_callback", verb_name(client->in_callback));
}

static bool uses_client(const struct step *step)
{
	return verb_is_call(step->verb) || step->verb == VERB_FAULT || step->verb == VERB_KILL;
}

/* Is `before` the same step in an earlier round? Then the options are repeated, so that all rounds are identical. */
static bool is_same_step(const struct step *before, const struct step *step)
{
	return step->round != NULL && before->round != NULL && before->at.line == step->at.line &&
	       before->at.column == step->at.column;
}

static void write_client(struct scenario_writer *writer, const struct step *step)
{
	const struct scenario_client *client = &writer->scenario->clients[step->client];
	const struct step *before = writer->scenario->steps;

	write_one_node(writer, "node", client->node);
	if (strcmp(client->name, "client") != 0 || (step->verb == VERB_FAULT && !step->fault_is_shared))
		yaml_text(&writer->yaml, "client", client->name);
	while (before < step && !(uses_client(before) && before->client == step->client))
		before++;
	if ((before == step || is_same_step(before, step)) && step->verb != VERB_KILL)
		write_options(writer, client);
}

static void write_flags(struct scenario_writer *writer, const char *key, uint32_t flags, const struct names *names)
{
	uint32_t known = 0;

	for (uint32_t i = 0; i < names->count; i++)
		known |= names->list[i].value;
	if (flags == 0 || flags & ~known) {
		yaml_number(&writer->yaml, key, flags);
		return;
	}
	yaml_open(&writer->yaml, key, '[');
	for (uint32_t i = 0; i < names->count; i++)
		if (flags & names->list[i].value)
			yaml_word(&writer->yaml, NULL, names->list[i].name);
	yaml_close(&writer->yaml, ']');
}

static void write_name(struct scenario_writer *writer, const char *key, uint32_t value, const struct names *names)
{
	if (name_of_value(names, value))
		yaml_word(&writer->yaml, key, name_of_value(names, value));
	else
		yaml_number(&writer->yaml, key, value);
}

static void write_poll_ring(struct scenario_writer *writer, const struct step *step)
{
	if (step->ring_given) {
		yaml_open(&writer->yaml, "ring", '{');
		yaml_number(&writer->yaml, "nodeid", step->request.ring.nodeid);
		yaml_number(&writer->yaml, "seq", step->request.ring.seq);
		yaml_close(&writer->yaml, '}');
	} else if (step->ring_stale)
		yaml_word(&writer->yaml, "ring", "stale");
}

/* Writes a numeric argument of a call, unless it has its default value. */
static void write_argument(struct scenario_writer *writer, const struct step *step, const struct word *word)
{
	const struct vq_request *request = &step->request;
	const uint32_t own = writer->scenario->nodes[writer->scenario->clients[step->client].node].nodeid;
	const struct {
		const char *name;
		uint64_t value, default_value;
	} numbers[] = {
		{"of", request->nodeid, step->verb == VERB_SETVOTES ? own : 0},
		{"votes", request->votes, 0},
		{"context", step->verb == VERB_CONTEXT_SET ? step->context : request->context, 0},
		{"cast_vote", request->cast_vote, 1},
		{"allow", request->allow, 1},
	};

	for (uint32_t i = 0; i < countof(numbers); i++)
		if (strcmp(word->name, numbers[i].name) == 0 &&
		    (word->need == REQUIRED || numbers[i].value != numbers[i].default_value))
			yaml_number(&writer->yaml, word->name, numbers[i].value);
}

static void write_call(struct scenario_writer *writer, const struct step *step)
{
	const struct vocabulary *words = words_call(step->verb);

	yaml_open(&writer->yaml, verb_name(step->verb), '{');
	write_client(writer, step);
	for (uint32_t i = 0; i < words->count; i++) {
		const char *name = words->words[i].name;

		if (strcmp(name, "flags") == 0)
			write_flags(writer, name, step->request.flags, &names_track_flags);
		else if (strcmp(name, "name") == 0)
			yaml_text(&writer->yaml, name, step->request.name);
		else if (strcmp(name, "new_name") == 0)
			yaml_text(&writer->yaml, name, step->request.new_name);
		else if (strcmp(name, "ring") == 0)
			write_poll_ring(writer, step);
		else if (strcmp(name, "type") == 0)
			write_name(writer, name, step->dispatch_type, &names_dispatch_types);
		else
			write_argument(writer, step, &words->words[i]);
	}
	write_extra_info(&writer->yaml, step->extra);
	yaml_close(&writer->yaml, '}');
}

static void write_fault(struct scenario_writer *writer, const struct step *step)
{
	yaml_open(&writer->yaml, verb_name(step->verb), '{');
	if (step->fault_programs.count)
		yaml_text(&writer->yaml, "program", range_name(writer->scenario->programs, step->fault_programs));
	else
		write_client(writer, step);
	if (step->verb == VERB_FAULT) {
		if (step->fault_has_library)
			yaml_word(&writer->yaml, "library", client_library_name(step->fault_library));
		if (fault_call_name(step))
			yaml_word(&writer->yaml, "call", fault_call_name(step));
		if (step->fault_delay_ns)
			yaml_duration(&writer->yaml, "delay", step->fault_delay_ns);
		else
			yaml_word(&writer->yaml, "error", vq_error_name(step->fault_error));
		if (step->fault_repeats)
			yaml_number(&writer->yaml, "times", step->fault_repeats + 1);
		if (step->fault_for_ns)
			yaml_duration(&writer->yaml, "for", step->fault_for_ns);
		if (step->fault_nth)
			yaml_number(&writer->yaml, "nth", step->fault_nth);
	}
	yaml_close(&writer->yaml, '}');
}

/* A step on the node that runs a resource. */
static void write_on_located(struct scenario_writer *writer, const struct step *step)
{
	if (step->verb != VERB_PARTITION) {
		write_located(&writer->yaml, step_verb_name(step), step->located);
		return;
	}
	yaml_open(&writer->yaml, "partition", '[');
	write_located(&writer->yaml, NULL, step->located);
	yaml_close(&writer->yaml, ']');
}

static void write_temporary(struct scenario_writer *writer, const struct step *step)
{
	yaml_open(&writer->yaml, step_verb_name(step), '{');
	if (step->verb == VERB_PARTITION)
		write_groups(writer, step, "groups");
	else
		write_step_nodes(writer, step, "nodes");
	yaml_duration(&writer->yaml, "for", step->for_ns);
	yaml_close(&writer->yaml, '}');
}

static void write_verb(struct scenario_writer *writer, const struct step *step)
{
	if (step->for_ns) {
		write_temporary(writer, step);
		return;
	}
	if (step->located) {
		write_on_located(writer, step);
		return;
	}
	switch (step->verb) {
	case VERB_NONE:
		if (!step->expect.at.line) /* a step must not be empty */
			yaml_word(&writer->yaml, "wait", "0s");
		break;
	case VERB_HEAL:
		yaml_word(&writer->yaml, "heal", "all");
		break;
	case VERB_PARTITION:
		write_groups(writer, step, "partition");
		break;
	case VERB_LINK:
		write_link(writer, step);
		break;
	case VERB_RELOAD:
		write_reload(writer, step);
		break;
	case VERB_WAIT:
		yaml_duration(&writer->yaml, "wait", step->wait_ns);
		break;
	case VERB_FAULT:
	case VERB_KILL:
		write_fault(writer, step);
		break;
	case VERB_IPC:
		yaml_open(&writer->yaml, "ipc", '{');
		write_one_node(writer, "node", step->nodes.index[0]);
		write_ipc(&writer->yaml, step->ipc);
		yaml_close(&writer->yaml, '}');
		break;
	case VERB_INJECT:
		yaml_open(&writer->yaml, "inject", '{');
		write_one_node(writer, "node", step->nodes.index[0]);
		write_injected(&writer->yaml, step->injected);
		yaml_close(&writer->yaml, '}');
		break;
	case VERB_START:
	case VERB_STOP:
	case VERB_CRASH:
	case VERB_RESTART:
	case VERB_DISK:
	case VERB_QDEVICE_STOP:
	case VERB_CLOCK:
		write_machines(writer, step);
		break;
	case VERB_RUN:
	case VERB_SIGNAL:
		write_program_step(&writer->yaml, writer->scenario, step);
		break;
	case VERB_HEURISTICS:
		write_heuristics(writer, step);
		break;
	case VERB_PAUSE:
	case VERB_RESUME:
	case VERB_CANCEL_WAIT_FOR_ALL:
	case VERB_QDEVICE_START:
	case VERB_QDEVICE_KILL:
	case VERB_QDEVICE_PAUSE:
	case VERB_QDEVICE_RESUME:
		write_step_nodes(writer, step, step_verb_name(step));
		break;
	default:
		write_call(writer, step);
	}
}

/* ---- steps --------------------------------------------------------------------------- */

/* Starts a new line if each key goes on its own line. */
static void next_key(struct scenario_writer *writer)
{
	if (!writer->key_a_line)
		return;
	fprintf(writer->yaml.to, "\n%*s", (int)writer->indent + 2, "");
	writer->yaml.comma = false;
}

static void write_timing(struct scenario_writer *writer, const struct step *step)
{
	bool timed = step->has_at || step->has_after;

	if (step->has_at) {
		next_key(writer);
		yaml_duration(&writer->yaml, "at", step->at_ns);
	}
	if (step->has_after) {
		next_key(writer);
		yaml_duration(&writer->yaml, "after", step->after_ns);
	}
	if (step->during && !step->settle) {
		next_key(writer);
		yaml_bool(&writer->yaml, "during", true);
	} else if (step->settle == timed) {
		next_key(writer);
		yaml_bool(&writer->yaml, "settle", step->settle);
	}
}

void write_step(struct scenario_writer *writer, const struct step *step)
{
	/* a verb that is alone on its line needs no braces */
	bool bare = writer->key_a_line ||
		    (!step->name && !step->expect.at.line && !step->has_at && !step->has_after && step->settle);

	fprintf(writer->yaml.to, "%*s%s", (int)writer->indent, "", bare ? "- " : "- {");
	writer->yaml.comma = false;
	write_verb(writer, step);
	if (step->name) {
		next_key(writer);
		yaml_text(&writer->yaml, "name", step->name);
	}
	write_timing(writer, step);
	if (step->expect.at.line) {
		next_key(writer);
		write_expect(&writer->yaml, writer->scenario, &step->expect);
	}
	fputs(bare ? "\n" : "}\n", writer->yaml.to);
}
