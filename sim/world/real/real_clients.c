/* Clients of real daemons: processes of their own (sim/programs/corosync/daemon_client.c), which are told calls in a line each. */
#include "sim/world/real/real_daemons.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define COMMAND_BYTES (4u * VQ_NAME_MAX + 128u)

/* ---- reading lines ---- */

uint64_t next_number(const char **at)
{
	char *end;
	uint64_t number = strtoull(*at, &end, 10);

	*at = end;
	return number;
}

bool next_word_is(const char **at, const char *word)
{
	size_t size = strlen(word);

	if (strncmp(*at, word, size) != 0 || ((*at)[size] != ' ' && (*at)[size] != '\0'))
		return false;
	*at += size + ((*at)[size] == ' ');
	return true;
}

void next_info(const char **at, struct vq_info *info)
{
	unsigned int byte;
	uint32_t *const numbers[] = {
		&info->node_id,          &info->node_state,  &info->node_votes, &info->node_expected_votes,
		&info->highest_expected, &info->total_votes, &info->quorum,     &info->flags,
		&info->qdevice_votes,
	};

	memset(info, 0, sizeof *info);
	for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
		*numbers[i] = (uint32_t)next_number(at);
	*at += **at == ' ';
	for (size_t i = 0; i + 1 < sizeof info->qdevice_name && sscanf(*at, "%2x", &byte) == 1; i++, *at += 2)
		info->qdevice_name[i] = (char)byte;
}

/* ---- calls ---- */

static size_t put_name(char *to, const char *name)
{
	size_t size = 0;

	for (; *name; name++)
		size += (size_t)sprintf(to + size, "%02x", (unsigned char)*name);
	return size + (size_t)sprintf(to + size, "-");
}

static struct vq_ring_id ring_for_poll(const struct world *world, const struct step *step)
{
	struct vq_ring_id ring = real_daemon_ring(world, world->scenario->clients[step->client].node);

	if (step->ring_given)
		return step->request.ring;
	ring.seq -= step->ring_stale;
	return ring;
}

static size_t put_arguments(char *to, const struct world *world, const struct step *step)
{
	const struct vq_request *request = &step->request;
	char *end = to;
	struct vq_ring_id ring;

	switch (step->verb) {
	case VERB_DISPATCH:
		return (size_t)sprintf(to, " %u", step->dispatch_type);
	case VERB_CONTEXT_SET:
		return (size_t)sprintf(to, " %llu", (unsigned long long)step->context);
	case VERB_GETINFO:
		return (size_t)sprintf(to, " %u", request->nodeid);
	case VERB_SETEXPECTED:
		return (size_t)sprintf(to, " %u", request->votes);
	case VERB_SETVOTES:
		return (size_t)sprintf(to, " %u %u", request->nodeid, request->votes);
	case VERB_TRACKSTART:
		return (size_t)sprintf(to, " %llu %u", (unsigned long long)request->context, request->flags);
	case VERB_QDEVICE_REGISTER:
	case VERB_QDEVICE_UNREGISTER:
	case VERB_QDEVICE_UPDATE:
	case VERB_QDEVICE_POLL:
	case VERB_QDEVICE_MASTER_WINS:
		*end++ = ' ';
		end += put_name(end, request->name);
		break;
	default:
		return 0;
	}
	if (step->verb == VERB_QDEVICE_UPDATE) {
		*end++ = ' ';
		end += put_name(end, request->new_name);
	} else if (step->verb == VERB_QDEVICE_MASTER_WINS) {
		end += sprintf(end, " %u", request->allow);
	} else if (step->verb == VERB_QDEVICE_POLL) {
		ring = ring_for_poll(world, step);
		end += sprintf(end, " %u %u %llu", request->cast_vote, ring.nodeid, (unsigned long long)ring.seq);
	}
	return (size_t)(end - to);
}

void real_client_step(struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];
	uint32_t node = world->scenario->clients[step->client].node;
	char text[COMMAND_BYTES];
	struct outgoing outgoing = {
		.kind = OUT_COMMAND, .node = node, .program = step->client, .connection = NONE, .data = text};

	if (step->verb == VERB_KILL) {
		client_of(world, step->client)->phase = CLIENT_FRESH;
		observe(world, &(struct observation){.kind = OBSERVE_CLIENT_DIED,
						     .node = node,
						     .client = step->client,
						     .verb = VERB_KILL});
	} else {
		outgoing.size = (size_t)sprintf(text, "%u %d %s", index, node_of(world, node)->up != 0,
						verb_name(step->verb));
		outgoing.size += put_arguments(text + outgoing.size, world, step);
	}
	world_put(world, &outgoing);
}

/* ---- what clients say ---- */

struct how {     /* a call came about */
	char by; /* s: a step; a: the client itself; i: inside a callback */
	const struct step *step;
	enum verb verb;
};

/* "s 12 getinfo", and moves behind it. */
static bool next_how(const struct world *world, const char **at, struct how *how)
{
	uint64_t step;

	if (!**at)
		return false;
	how->by = *(*at)++;
	step = next_number(at);
	*at += **at == ' ';
	if (step >= world->scenario->step_count)
		return false;
	how->step = &world->scenario->steps[step];
	for (how->verb = VERB_INITIALIZE; how->verb <= VERB_GETQUORATE; how->verb++)
		if (next_word_is(at, verb_name(how->verb)))
			return true;
	return false;
}

static struct observation observed(enum observation_kind kind, uint32_t node, uint32_t client, const struct how *how)
{
	return (struct observation){
		.kind = kind,
		.node = node,
		.client = client,
		.verb = how->verb,
		.automatic = how->by == 'a',
		.inside = how->by == 'i',
	};
}

static void calls(struct world *world, uint32_t node, uint32_t client, const char *at)
{
	static const struct vq_request inside = {.op = VQ_OP_GETINFO};
	struct observation observation;
	struct how how;

	if (!next_how(world, &at, &how))
		return;
	observation = observed(OBSERVE_CALL, node, client, &how);
	if (how.by == 's' && how.verb == how.step->verb && how.verb >= VERB_GETINFO)
		observation.request = &how.step->request;
	else if (how.verb == VERB_GETINFO)
		observation.request = &inside;
	if (how.by == 's' && how.verb == VERB_CONTEXT_SET)
		observation.context = how.step->context;
	observe(world, &observation);
}

static void is_answered(struct world *world, uint32_t node, uint32_t client, const char *at)
{
	struct observation observation;
	struct vq_reply reply = {0};
	struct how how;

	if (!next_how(world, &at, &how))
		return;
	observation = observed(OBSERVE_REPLY, node, client, &how);
	reply.error = (int)next_number(&at);
	observation.number = (uint64_t)reply.error;
	observation.context = next_number(&at);
	observation.count = (uint32_t)next_number(&at);
	if (how.verb == VERB_GETINFO) {
		if (reply.error == VQ_OK)
			next_info(&at, &reply.info);
		observation.reply = &reply;
	}
	if (how.verb == VERB_QDEVICE_REGISTER && reply.error == VQ_OK)
		client_of(world, client)->registered_step = 1 + (uint32_t)(how.step - world->scenario->steps);
	if (how.verb == VERB_QDEVICE_UNREGISTER && reply.error == VQ_OK)
		client_of(world, client)->registered_step = 0;
	if (how.verb == VERB_INITIALIZE && reply.error == VQ_OK) {
		client_of(world, client)->boots = node_of(world, node)->boots;
		client_of(world, client)->phase = CLIENT_OPEN;
	}
	if (how.verb == VERB_FINALIZE && reply.error == VQ_OK)
		client_of(world, client)->phase = CLIENT_FINALIZED;
	if (reply.error == VQ_ERR_LIBRARY) {
		if (client_of(world, client)->phase == CLIENT_OPEN)
			client_of(world, client)->phase = CLIENT_GONE;
		real_daemon_is_gone(world, node);
	}
	observe(world, &observation);
}

bool real_clients_have_device(const struct world *world)
{
	for (uint32_t i = 0; i < world->client_count; i++)
		if (client_of(world, i)->registered_step)
			return true;
	return false;
}

uint64_t real_clients_slowest_ns(const struct world *world)
{
	uint64_t slowest_ns = 0;

	for (uint32_t i = 0; i < world->client_count; i++) {
		const struct scenario_client *told = &world->scenario->clients[i];
		const struct node_state *state = node_of(world, told->node);

		if (state->up && client_of(world, i)->boots == state->boots && told->slow_ns > slowest_ns)
			slowest_ns = told->slow_ns;
	}
	return slowest_ns;
}

static void take_entries(struct world *world, const char *at, bool has_states, struct vq_notification *notification)
{
	uint32_t count = (uint32_t)next_number(&at);

	notification->entries = world->entries;
	for (uint32_t i = 0; i < count && i <= world->node_count; i++) {
		world->entries[i].nodeid = (uint32_t)next_number(&at);
		world->entries[i].state = has_states ? (uint32_t)next_number(&at) : 0;
		notification->count++;
	}
}

static bool read_notification(struct world *world, const char *at, struct vq_notification *notification)
{
	*notification = (struct vq_notification){0};
	if (next_word_is(&at, "nodelist")) {
		notification->kind = VQ_NODELIST;
		notification->context = next_number(&at);
		notification->ring.nodeid = (uint32_t)next_number(&at);
		notification->ring.seq = next_number(&at);
		take_entries(world, at, false, notification);
	} else if (next_word_is(&at, "quorum")) {
		notification->kind = VQ_QUORUM;
		notification->context = next_number(&at);
		notification->quorate = (uint32_t)next_number(&at);
		take_entries(world, at, true, notification);
	} else if (next_word_is(&at, "expected_votes")) {
		notification->kind = VQ_EXPECTED_VOTES;
		notification->context = next_number(&at);
		notification->expected_votes = (uint32_t)next_number(&at);
	}
	return notification->kind != 0;
}

void real_client_says(struct world *world, uint32_t node, uint32_t client, const char *line)
{
	struct vq_notification notification;
	struct observation observation = {.kind = OBSERVE_QUEUED, .node = node, .client = client};

	if (read_notification(world, line, &notification)) {
		if (client == NONE) { /* others may be slow, and tell of rings that are long gone */
			real_daemon_shows(world, node, &notification);
			return;
		}
		real_daemons_stir(world);
		observation.notification = &notification;
		observe(world, &observation); /* nobody sees the queue of a real one */
		observation.kind = OBSERVE_CALLBACK;
		observe(world, &observation);
	} else if (next_word_is(&line, "call")) {
		calls(world, node, client, line);
	} else if (next_word_is(&line, "reply")) {
		is_answered(world, node, client, line);
		real_daemons_stir(world);
	}
}
