/* What the steps do: each verb and the value it takes. */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/amount.h"
#include "sim/scenario/read/keys/ipc_step.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_fault.h"
#include "sim/scenario/read/keys/read_inject.h"
#include "sim/scenario/read/keys/read_network.h"
#include "sim/scenario/read/node_names.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/keys/read_qnetd.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/keys/extra_info_key.h"

/* ---- machines -------------------------------------------------------------------- */

static void refuse_fileless(struct reader *reader, const struct tree *value, const struct index_list *nodes,
			    const char *key)
{
	for (uint32_t i = 0; i < nodes->count; i++) {
		const struct scenario_node *node = &reader->nodes[nodes->index[i]];

		if (reader->files[nodes->index[i]] == NULL)
			mistake(&reader->reading, value->at,
				"%s: node %s has no corosync.conf until the reload on line %u adds it", key,
				called(reader, nodes->index[i]), node->later.line);
	}
}

/* all: those that the file lists by now. */
static void drop_fileless(const struct reader *reader, struct index_list *nodes)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < nodes->count; i++)
		if (reader->files[nodes->index[i]] != NULL)
			nodes->index[count++] = nodes->index[i];
	nodes->count = count;
}

static struct index_list read_startable(struct reader *reader, const struct tree *tree, const char *key)
{
	struct index_list nodes = read_nodes(reader, tree, key);

	if (tree->kind == TREE_SCALAR && strcmp(tree->text, "all") == 0)
		drop_fileless(reader, &nodes);
	else
		refuse_fileless(reader, tree, &nodes, key);
	return nodes;
}

static void read_start(struct reader *reader, const struct tree *value, struct step *step)
{
	const struct tree *nodes = value;
	struct fields fields;

	if (value->kind == TREE_MAP) {
		fields_read(reader, &words_start, value, &fields);
		nodes = field(&fields, "nodes")->tree;
		step->together = field_number(&fields, "together", false);
	}
	step->nodes = read_startable(reader, nodes, "start");
}

static void read_some_nodes(struct reader *reader, const struct tree *value, struct step *step)
{
	step->located = read_located(reader, value);
	if (step->located == NULL)
		step->nodes = read_nodes(reader, value, verb_name(step->verb));
}

/* Returns false if the value only names the nodes, and has read them then. */
static bool read_long_form(struct reader *reader, const struct vocabulary *words, const struct tree *value,
			   struct step *step, struct fields *fields)
{
	step->located = read_located(reader, value);
	if (step->located != NULL)
		return false;
	if (value->kind == TREE_MAP)
		fields_read(reader, words, value, fields);
	else
		step->nodes = (step->verb == VERB_RESTART ? read_startable : read_nodes)(reader, value,
											 verb_name(step->verb));
	return value->kind == TREE_MAP;
}

static const struct field *node_or_nodes(struct reader *reader, const struct fields *fields, const char *example)
{
	const struct field *node = field(fields, "node"), *nodes = field(fields, "nodes");

	if ((node == NULL) == (nodes == NULL))
		mistake(&reader->reading, fields->map->at, "%s: name the node exactly once, as in %s",
			fields->words->name, example);
	return node != NULL ? node : nodes;
}

static void read_stop(struct reader *reader, const struct tree *value, struct step *step)
{
	const struct field *via;
	struct fields fields;

	if (!read_long_form(reader, &words_stop, value, step, &fields))
		return;
	step->nodes = field(&fields, "nodes")->nodes;
	step->wipe = field_number(&fields, "wipe", false);
	via = field(&fields, "via");
	if (via == NULL)
		return;
	(void)read_text(reader, via->tree, "via");
	step->via = read_word(reader, via->tree, "stop method", stop_method_names, STOP_METHOD_COUNT);
}

#define PACKETS_MAX 1000000u

static void read_crash(struct reader *reader, const struct tree *value, struct step *step)
{
	const struct field *packet;
	struct fields fields;

	if (!read_long_form(reader, &words_crash, value, step, &fields))
		return;
	packet = field(&fields, "packet");
	step->nodes = node_or_nodes(reader, &fields, "{node: 2, packet: 77}")->nodes;
	step->wipe = field_number(&fields, "wipe", false);
	step->unsynced = read_unsynced(reader, &fields);
	step->packet = packet != NULL ? (uint32_t)read_number(reader, packet->tree, "packet", 1, PACKETS_MAX) : 0;
	step->from_new_ring = field_number(&fields, "from_new_ring", false);
	if (step->from_new_ring && packet == NULL)
		mistake(&reader->reading, field(&fields, "from_new_ring")->tree->at,
			"from_new_ring: needs 'packet', as in {node: 2, packet: 5, from_new_ring: true}");
}

static void read_restart(struct reader *reader, const struct tree *value, struct step *step)
{
	struct fields fields;

	if (!read_long_form(reader, &words_restart, value, step, &fields))
		return;
	step->nodes = read_startable(reader, node_or_nodes(reader, &fields, "{node: 1, down: 2m}")->tree, "restart");
	step->has_down = field(&fields, "down") != NULL;
	step->down_ns = field_number(&fields, "down", 0);
}

static void read_freeze(struct reader *reader, const struct tree *value, struct step *step)
{
	read_some_nodes(reader, value, step);
	step->verb = VERB_PAUSE;
	step->freezes = true;
}

static void read_wait(struct reader *reader, const struct tree *value, struct step *step)
{
	step->wait_ns = read_duration(reader, value, "wait");
}

/* ---- clients --------------------------------------------------------------------- */

static uint32_t request_of(enum verb verb)
{
	return verb >= VERB_GETINFO && verb <= VERB_GET_EXTRA_INFO ? (uint32_t)verb - VERB_GETINFO + VQ_OP_GETINFO
								   : 0;
}

static void copy_name(struct reader *reader, const struct field *name, char to[VQ_NAME_MAX])
{
	if (name == NULL)
		return;
	if (name->tree->size >= VQ_NAME_MAX)
		mistake(&reader->reading, name->tree->at, "a device name has at most %u bytes", VQ_NAME_MAX - 1);
	memcpy(to, name->text, name->tree->size + 1);
}

static void read_poll_ring(struct reader *reader, const struct field *ring, struct step *step)
{
	static const char *const rings[] = {"current", "stale"};
	uint32_t given;

	if (ring == NULL)
		return;
	if (ring->tree->kind == TREE_SCALAR) {
		step->ring_stale = read_word(reader, ring->tree, "ring", rings, 2) == 1;
		return;
	}
	given = read_ring(reader, ring->tree, &step->request.ring);
	if (given != (PATTERN_RING_NODEID | PATTERN_RING_SEQ))
		mistake(&reader->reading, ring->tree->at, "ring: both nodeid and seq are required");
	step->ring_given = true;
}

/* One for all library calls: what a call does not take is not in its vocabulary. */
static void read_call(struct reader *reader, const struct tree *value, struct step *step)
{
	struct vq_request *request = &step->request;
	const struct field *context, *flags, *type;
	struct fields fields;

	fields_read(reader, words_call(step->verb), value, &fields);
	step->client = client_use(reader, &fields, step->verb);
	request->op = request_of(step->verb);
	request->nodeid = (uint32_t)field_number(
		&fields, "of",
		step->verb == VERB_SETVOTES ? reader->nodes[reader->clients[step->client].node].nodeid : 0);
	request->votes = (uint32_t)field_number(&fields, "votes", 0);
	request->cast_vote = (uint32_t)field_number(&fields, "cast_vote", step->verb == VERB_QDEVICE_POLL);
	request->allow = (uint32_t)field_number(&fields, "allow", step->verb == VERB_QDEVICE_MASTER_WINS);
	copy_name(reader, field(&fields, "name"), request->name);
	copy_name(reader, field(&fields, "new_name"), request->new_name);
	read_poll_ring(reader, field(&fields, "ring"), step);
	step->extra = read_extra_info(reader, &fields);
	context = field(&fields, "context");
	if (context != NULL && step->verb == VERB_TRACKSTART &&
	    reader->clients[step->client].library == LIBRARY_QUORUM)
		mistake(&reader->reading, context->tree->at,
			"context: libquorum's trackstart takes no context: use context_set");
	if (context != NULL && step->verb == VERB_CONTEXT_SET)
		step->context = context->number;
	else if (context != NULL)
		request->context = context->number;
	flags = field(&fields, "flags");
	if (step->verb == VERB_TRACKSTART)
		request->flags = flags == NULL ? VQ_TRACK_CHANGES
					       : read_flags(reader, flags->tree, "flags", &names_track_flags);
	type = field(&fields, "type");
	if (step->verb == VERB_DISPATCH)
		step->dispatch_type =
			type == NULL ? VQ_DISPATCH_ALL : read_name(reader, type->tree, "type", &names_dispatch_types);
}

static void read_kill_request(struct reader *reader, const struct fields *fields, struct step *step)
{
	const struct field *by = field(fields, "by"), *node = field(fields, "node");

	if (field(fields, "client") != NULL)
		mistake(&reader->reading, by->tree->at, "by: kills corosync, not a client: remove 'by' or 'client'");
	if (by->number == node->number)
		mistake(&reader->reading, by->tree->at, "by: must be another node than the one that is killed");
	step->nodes = read_nodes(reader, node->tree, "node");
	step->verb = VERB_CRASH;
	step->process = step->has_killer = true;
	step->killer = (uint32_t)by->number;
}

static void read_kill(struct reader *reader, const struct tree *value, struct step *step)
{
	struct fields fields;

	if (!read_long_form(reader, &words_kill, value, step, &fields)) { /* the processes of whole nodes */
		step->verb = VERB_CRASH;
		step->process = true;
	} else if (field(&fields, "by") != NULL) {
		read_kill_request(reader, &fields, step);
	} else {
		step->client = client_known(reader, &fields);
	}
}

static void read_device_nodes(struct reader *reader, const struct tree *value, struct step *step)
{
	need_qnetd(reader, value->at, verb_name(step->verb));
	read_some_nodes(reader, value, step);
}

static void read_device_stop(struct reader *reader, const struct tree *value, struct step *step)
{
	struct fields fields;

	if (value->kind == TREE_MAP && read_located(reader, value) == NULL) {
		fields_read(reader, &words_qdevice_stop, value, &fields);
		step->disables = field_number(&fields, "disable", false);
		value = field(&fields, "node")->tree;
	}
	read_device_nodes(reader, value, step);
}

/* May qnetd be named where nodes are? */
static bool takes_server(const struct step *step)
{
	return (step->verb >= VERB_START && step->verb <= VERB_PARTITION) || step->verb == VERB_LINK ||
	       step->verb == VERB_KILL || step->verb == VERB_RESTART || step->verb == VERB_FREEZE;
}

void read_verb(struct reader *reader, const struct tree *value, struct step *step)
{
	static void (*const verbs[])(struct reader *, const struct tree *, struct step *) = {
		[VERB_START] = read_start,
		[VERB_STOP] = read_stop,
		[VERB_CRASH] = read_crash,
		[VERB_PAUSE] = read_some_nodes,
		[VERB_RESUME] = read_some_nodes,
		[VERB_PARTITION] = read_partition,
		[VERB_HEAL] = read_heal,
		[VERB_LINK] = read_link,
		[VERB_RELOAD] = read_reload,
		[VERB_CANCEL_WAIT_FOR_ALL] = read_some_nodes,
		[VERB_WAIT] = read_wait,
		[VERB_FAULT] = read_fault,
		[VERB_KILL] = read_kill,
		[VERB_INJECT] = read_inject,
		[VERB_IPC] = read_ipc,
		[VERB_QDEVICE_START] = read_device_nodes,
		[VERB_QDEVICE_STOP] = read_device_stop,
		[VERB_QDEVICE_KILL] = read_device_nodes,
		[VERB_QDEVICE_PAUSE] = read_device_nodes,
		[VERB_QDEVICE_RESUME] = read_device_nodes,
		[VERB_HEURISTICS] = read_heuristics,
		[VERB_RUN] = read_run_step,
		[VERB_SIGNAL] = read_signal,
		[VERB_RESTART] = read_restart,
		[VERB_DISK] = read_disk,
		[VERB_CLOCK] = read_clock,
		[VERB_FAIL] = read_fail_step,
		[VERB_FREEZE] = read_freeze,
	};

	reader->takes_server = takes_server(step);
	reader->server_named = false;

	if (verb_is_call(step->verb))
		read_call(reader, value, step);
	else
		verbs[step->verb](reader, step->verb == VERB_HEURISTICS ? expand_group_keys(reader, value) : value,
				  step);
	reader->takes_server = false;
	step->server = reader->server_named;
}
