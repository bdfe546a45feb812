#include "sim/search/explore/events.h"

#include "sim/base/ensure.h"
#include "sim/conf/conf_values.h"

#define EVENT_VOTES_MAX 64u /* setexpected is tried up to here */
#define DEVICE_NAME "device"

/* ---- one event ---- */

static struct index_list nodes_marked(uint32_t *index, const uint32_t *marks, uint32_t node_count, uint32_t mark)
{
	struct index_list list = {0, index};

	for (uint32_t node = 0; node < node_count; node++)
		if (marks[node] == mark)
			index[list.count++] = node;
	return list;
}

struct step event_step(struct arena *arena, enum verb verb, const uint32_t *marks, uint32_t node_count)
{
	struct step step = {.verb = verb, .settle = true, .wait_ns = verb == VERB_WAIT ? EVENT_WAIT_NS : 0};
	uint32_t *index = arena_take(arena, node_count, sizeof *index);
	struct index_list *groups;

	if (verb != VERB_PARTITION) {
		if (verb != VERB_HEAL && verb != VERB_WAIT)
			step.nodes = nodes_marked(index, marks, node_count, 1);
		step.together = verb == VERB_START && step.nodes.count > 1;
		return step;
	}
	step.groups = groups = arena_take(arena, node_count + 1, sizeof *groups); /* one more for the server */
	for (uint32_t mark = 0, placed = 0; placed < node_count; mark++) {
		groups[step.group_count] = nodes_marked(index + placed, marks, node_count, mark);
		placed += groups[step.group_count].count;
		step.group_count += groups[step.group_count].count > 0;
	}
	return step;
}

/* Valid until the next one is added. */
static struct step *add_marked(struct events *events, enum verb verb)
{
	events->steps = doubled(events->steps, events->count, sizeof *events->steps);
	events->steps[events->count] = event_step(&events->arena, verb, events->marks, events->node_count);
	return &events->steps[events->count++];
}

/* Hits `count` nodes from `first` on; a partition separates them from the others. */
static struct step *add_range(struct events *events, enum verb verb, uint32_t first, uint32_t count)
{
	for (uint32_t node = 0; node < events->node_count; node++)
		events->marks[node] = node - first < count;
	return add_marked(events, verb);
}

static struct step *add_event(struct events *events, enum verb verb)
{
	return add_range(events, verb, 0, 0);
}

static void add_for_each_node(struct events *events, enum verb verb)
{
	for (uint32_t node = 0; node < events->node_count; node++)
		add_range(events, verb, node, 1);
}

/* ---- nodes and the network ---- */

/* Restricted growth strings: node 0 is in group 0, each further node in the group of an earlier one, or in the next new one. */
static void add_partitions(struct events *events, uint32_t node, uint32_t group_count)
{
	if (node == events->node_count) {
		add_marked(events, group_count == 1 ? VERB_HEAL : VERB_PARTITION);
		return;
	}
	for (uint32_t group = 0; group <= group_count; group++) {
		events->marks[node] = group;
		add_partitions(events, node + 1, group == group_count ? group_count + 1 : group_count);
	}
}

static void add_partitions_in_two(struct events *events)
{
	for (uint32_t mask = 1; mask < 1u << (events->node_count - 1); mask++) {
		for (uint32_t node = 0; node < events->node_count; node++)
			events->marks[node] = mask << 1 >> node & 1;
		add_marked(events, VERB_PARTITION);
	}
}

/* The first nodes, the next ones, and the rest. */
static void add_cut(struct events *events, uint32_t first, uint32_t second)
{
	for (uint32_t node = 0; node < events->node_count; node++)
		events->marks[node] = node < first ? 0 : node < first + second ? 1 : 2;
	add_marked(events, VERB_PARTITION);
}

/* For more than EVENT_NODES_MAX nodes: events that differ in how many they hit, and whether the lowest or the highest. */
static void add_samples(struct events *events)
{
	const uint32_t n = events->node_count;
	const uint32_t sets[] = {1, 2, (n - 1) / 2, n / 2, n / 2 + 1};
	const uint32_t cuts[] = {1, 2, n / 3, (n - 1) / 2, n / 2, n / 2 + 1, n - n / 3, n - 2, n - 1};

	for (size_t i = 0; i < sizeof sets / sizeof *sets; i++) {
		if (i && sets[i] == sets[i - 1])
			continue;
		add_range(events, VERB_CRASH, 0, sets[i]);
		add_range(events, VERB_CRASH, n - sets[i], sets[i]);
		add_range(events, VERB_START, 0, sets[i]);
		add_range(events, VERB_START, n - sets[i], sets[i]);
	}
	add_range(events, VERB_STOP, 0, 1);
	add_range(events, VERB_STOP, 1, 1);
	add_range(events, VERB_STOP, n - 1, 1);
	for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++)
		if (!i || cuts[i] != cuts[i - 1])
			add_cut(events, cuts[i], n - cuts[i]);
	for (uint32_t node = 0; node < n; node++)
		events->marks[node] = node % 2;
	add_marked(events, VERB_PARTITION);
	add_range(events, VERB_PARTITION, 1, n / 2); /* the lowest with the upper half */
	add_cut(events, n / 3, n / 3);
	add_cut(events, 1, (n - 1) / 2);
}

/* ---- calls ---- */

static struct vq_request *add_call(struct events *events, enum verb verb, enum vq_op op, uint32_t node)
{
	struct step *step = add_event(events, verb);

	step->client = node;
	step->request.op = op;
	return &step->request;
}

static void add_device_events(struct events *events, uint32_t node)
{
	strcpy(add_call(events, VERB_QDEVICE_REGISTER, VQ_OP_QDEVICE_REGISTER, node)->name, DEVICE_NAME);
	for (uint32_t cast = 0; cast <= 1; cast++) {
		struct vq_request *request = add_call(events, VERB_QDEVICE_POLL, VQ_OP_QDEVICE_POLL, node);

		strcpy(request->name, DEVICE_NAME);
		request->cast_vote = 1 - cast;
	}
}

static uint32_t votes_of(const struct scenario *scenario, uint32_t node)
{
	const struct vq_config *config = scenario->nodes[node].config;

	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid == scenario->nodes[node].nodeid)
			return config->nodes[i].votes;
	return conf_effective(config, VQ_KEY_VOTES);
}

static void add_set_votes(struct events *events, const struct scenario *scenario, uint32_t node, uint32_t votes)
{
	struct vq_request *request = add_call(events, VERB_SETVOTES, VQ_OP_SETVOTES, node);

	request->nodeid = scenario->nodes[node].nodeid;
	request->votes = votes;
}

static void add_admin_events(struct events *events, const struct scenario *scenario, uint32_t node)
{
	const struct vq_config *config = scenario->nodes[node].config;
	uint32_t all = 0;

	for (uint32_t i = 0; i < scenario->node_count; i++)
		all += votes_of(scenario, i);
	for (uint32_t votes = 1; votes <= all && votes <= EVENT_VOTES_MAX; votes++)
		add_call(events, VERB_SETEXPECTED, VQ_OP_SETEXPECTED, node)->votes = votes;
	add_set_votes(events, scenario, node, 0);
	add_set_votes(events, scenario, node, votes_of(scenario, node) + 1);
	if (config->wait_for_all || config->two_node)
		add_range(events, VERB_CANCEL_WAIT_FOR_ALL, node, 1);
}

/* ---- quorum devices that vote by themselves ---- */

static void add_server_events(struct events *events)
{
	struct step *cut;

	for (uint32_t node = 0; node < events->node_count; node++) {
		add_range(events, VERB_QDEVICE_KILL, node, 1);
		add_range(events, VERB_QDEVICE_START, node, 1);
		if (events->node_count > 1) /* it is cut off from the server, too */
			add_range(events, VERB_PARTITION, node, 1)->server = true;
	}
	cut = add_event(events, VERB_PARTITION);
	cut->server = true;
	cut->server_group = cut->group_count++;
	/* The server dies; its machine does, and no device is notified; it is back. */
	add_event(events, VERB_CRASH)->process = true;
	add_event(events, VERB_CRASH);
	add_event(events, VERB_START);
	for (uint32_t i = events->count - 3; i < events->count; i++)
		events->steps[i].server = true;
}

/* ---- all of them ---- */

static void begin_events(struct events *events, uint32_t node_count)
{
	*events = (struct events){.node_count = node_count};
	events->marks = arena_take(&events->arena, node_count, sizeof *events->marks);
}

void events_make(struct events *events, uint32_t node_count)
{
	ALWAYS(node_count >= 1 && node_count <= EVENT_NODES_MAX);
	begin_events(events, node_count);
	add_for_each_node(events, VERB_CRASH);
	events->marks[0] = 0;
	add_partitions(events, 1, 1);
	add_for_each_node(events, VERB_START);
	add_for_each_node(events, VERB_STOP);
	add_event(events, VERB_WAIT);
}

uint32_t events_called_for(const struct scenario *scenario)
{
	const char *model = scenario->nodes[0].config->device_model;

	return model && *model ? EVENTS_DEVICE : 0;
}

void events_make_for(struct events *events, const struct scenario *scenario, uint32_t further)
{
	events_make(events, scenario->node_count);
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		if (further & EVENTS_DEVICE)
			add_device_events(events, node);
		if (further & EVENTS_ADMIN)
			add_admin_events(events, scenario, node);
	}
	if (further & EVENTS_SERVER)
		add_server_events(events);
}

bool events_make_some(struct events *events, uint32_t node_count)
{
	if (node_count <= EVENT_ALL_NODES) {
		events_make(events, node_count);
		return true;
	}
	begin_events(events, node_count);
	if (node_count <= EVENT_NODES_MAX) {
		add_for_each_node(events, VERB_CRASH);
		add_partitions_in_two(events);
		add_for_each_node(events, VERB_START);
		add_for_each_node(events, VERB_STOP);
	} else {
		add_samples(events);
	}
	add_event(events, VERB_HEAL);
	add_event(events, VERB_WAIT);
	return false;
}

void events_free(struct events *events)
{
	free(events->steps);
	arena_free(events->arena.blocks);
	*events = (struct events){0};
}
