/* What each client has been told so far. */
#include "sim/replay/told.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/stage/trace.h"

struct told {
	uint32_t client_count;
	uint32_t entries; /* of one list */
};

static size_t client_size(uint32_t entries)
{
	return sizeof(struct told_client) + 2 * entries * sizeof(struct vq_entry);
}

static struct told_client *at(const struct told *told, uint32_t client)
{
	ALWAYS(client < told->client_count);
	return (struct told_client *)((uintptr_t)(told + 1) + client * client_size(told->entries));
}

static struct vq_entry *members_of(const struct told *told, uint32_t client)
{
	return (struct vq_entry *)(at(told, client) + 1);
}

/* Of a node; they lie behind the clients. */
static char *vote_of(const struct told *told, uint32_t node)
{
	return (char *)((uintptr_t)(told + 1) + told->client_count * client_size(told->entries)) +
	       node * TOLD_VOTE_MAX;
}

size_t told_size(const struct scenario *scenario)
{
	return sizeof(struct told) + scenario->client_count * client_size(scenario->node_count + 1) +
	       scenario->node_count * TOLD_VOTE_MAX;
}

void told_init(struct told *told, const struct scenario *scenario)
{
	memset(told, 0, told_size(scenario));
	told->client_count = scenario->client_count;
	told->entries = scenario->node_count + 1;
}

/* Those that left are on libquorum's lists, too. */
static uint32_t drop_gone(struct vq_entry *list, uint32_t count)
{
	uint32_t members = 0;

	for (uint32_t i = 0; i < count; i++)
		if (!(list[i].state & ENTRY_GONE))
			list[members++] = list[i];
	return members;
}

static void hear_notification(struct told *told, uint32_t client, const struct vq_notification *notification)
{
	struct told_client *heard = at(told, client);
	struct vq_entry *list = members_of(told, client);
	size_t bytes = notification->count * sizeof *list;

	heard->callbacks++;
	if (notification->kind == VQ_EXTRA_INFO)
		return;
	ALWAYS(notification->count <= told->entries);
	if (notification->kind == VQ_NODELIST) {
		heard->has_nodelist = true;
		heard->ring = notification->ring;
		heard->member_count = notification->count;
	} else if (notification->kind == VQ_QUORUM) {
		heard->has_quorum = true;
		heard->quorate = notification->quorate != 0;
		heard->node_count = notification->count;
		list += told->entries;
	} else {
		heard->has_expected = true;
		heard->expected_votes = notification->expected_votes;
		return;
	}
	if (bytes)
		memcpy(list, notification->entries, bytes);
	if (notification->kind == VQ_NODELIST)
		heard->member_count = drop_gone(list, notification->count);
}

static void hear_of_vote(struct told *told, const struct observation *observation)
{
	switch ((enum device_deed)observation->number) {
	case DEVICE_ENDS:
	case DEVICE_LOSES_SERVER:
	case DEVICE_IS_DROPPED:
	case DEVICE_GETS_VOTE:
	case DEVICE_GETS_NO_VOTE:
		(void)snprintf(vote_of(told, observation->node), TOLD_VOTE_MAX, "%s", observation->text);
		break;
	default:
		break;
	}
}

void told_observe(struct told *told, const struct observation *observation)
{
	if (observation->kind == OBSERVE_DEVICE)
		hear_of_vote(told, observation);
	if (observation->kind == OBSERVE_CALLBACK) {
		hear_notification(told, observation->client, observation->notification);
	} else if (observation->kind == OBSERVE_CLIENT_DIED) {
		memset(at(told, observation->client), 0, client_size(told->entries));
	} else if (observation->kind == OBSERVE_REPLY && !observation->automatic) {
		struct told_client *client = at(told, observation->client);

		client->has_reply = true;
		client->program_plus_one = observation->program_plus_one;
		client->reply_verb = observation->verb;
		client->reply_error = (int32_t)observation->number;
	}
}

const struct told_client *told_client(const struct told *told, uint32_t client)
{
	return at(told, client);
}

const char *told_name(const struct told *told, const struct scenario *scenario, uint32_t client,
		      char text[WORDING_CLIENT_MAX])
{
	const uint32_t program_plus_one = at(told, client)->program_plus_one;
	char shown[PRINTABLE_MAX];
	const char *name;

	if (!program_plus_one)
		return wording_client(scenario, client, text);
	name = trace_program_name(scenario, program_plus_one - 1);
	printable(name, strlen(name), shown);
	(void)snprintf(text, WORDING_CLIENT_MAX, "%s", shown);
	return text;
}

const struct vq_entry *told_members(const struct told *told, uint32_t client)
{
	return members_of(told, client);
}

const struct vq_entry *told_nodes(const struct told *told, uint32_t client)
{
	return members_of(told, client) + told->entries;
}

bool told_is_shown(const struct told *told, const struct scenario *scenario, uint32_t client)
{
	const struct told_client *seen = told_client(told, client);
	bool is_unseen = scenario->daemons && scenario->clients[client].qdevice; /* what a real device is told */

	return !is_unseen && !scenario->clients[client].is_program &&
	       (!scenario->clients[client].real || seen->callbacks || seen->has_reply);
}

const char *told_vote(const struct told *told, uint32_t node)
{
	return vote_of(told, node);
}
