/* Steps are stored as 1 + their index, so that 0 is NOBODY. */
#include "sim/judge/step_history.h"

#include "sim/judge/judge.h"

static enum node_action node_action_of(enum verb verb)
{
	switch (verb) {
	case VERB_START:
		return DID_START;
	case VERB_STOP:
	case VERB_CRASH:
		return DID_END;
	case VERB_RESTART:
		return DID_RESTART;
	case VERB_PAUSE:
		return DID_PAUSE;
	case VERB_RELOAD:
		return DID_RELOAD;
	case VERB_QDEVICE_START:
		return DID_START_DEVICE;
	case VERB_QDEVICE_STOP:
	case VERB_QDEVICE_KILL:
		return DID_END_DEVICE;
	case VERB_QDEVICE_PAUSE:
		return DID_PAUSE_DEVICE;
	case VERB_QDEVICE_RESUME:
		return DID_RESUME_DEVICE;
	default:
		return NODE_ACTION_COUNT;
	}
}

static enum client_action client_action_of(enum verb verb)
{
	switch (verb) {
	case VERB_TRACKSTART:
		return DID_TRACKSTART;
	case VERB_TRACKSTOP:
		return DID_TRACKSTOP;
	case VERB_FINALIZE:
		return DID_FINALIZE;
	case VERB_KILL:
		return DID_KILL;
	case VERB_FAULT:
		return DID_FAULT;
	default:
		return CLIENT_ACTION_COUNT;
	}
}

static const struct step *current_step(const struct judge *judge)
{
	return judge_step(judge, judge->check->step);
}

/* A search may have dropped the step since. */
static uint32_t step_of_entry(const struct judge *judge, uint32_t entry)
{
	return entry <= judge->scenario->step_count ? entry - 1 : NOBODY;
}

uint32_t server_down_since(const struct judge *judge)
{
	const struct step *step = current_step(judge);

	if (step && step->server && node_action_of(step->verb) <= DID_END)
		return step->verb == VERB_START ? NOBODY : judge->check->step;
	return step_of_entry(judge, judge->check->server_ended);
}

void history_step_end(const struct judge *judge)
{
	const struct step *step = current_step(judge);
	const uint32_t entry = judge->check->step + 1;

	if (!step)
		return;
	for (uint32_t i = 0; node_action_of(step->verb) != NODE_ACTION_COUNT && i < step->nodes.count; i++)
		judge_node(judge, step->nodes.index[i])->last[node_action_of(step->verb)] = entry;
	if (client_action_of(step->verb) != CLIENT_ACTION_COUNT && step->client < judge->check->client_count)
		judge_client(judge, step->client)->last[client_action_of(step->verb)] = entry;
	judge->check->server_ended = server_down_since(judge) + 1;
}

void history_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct seen_client *client = judge_client(judge, seen->client);
	const struct step *step = judge_step(judge, client->asked.step);
	uint32_t *last = judge_node(judge, judge->scenario->clients[seen->client].node)->last;

	if (seen->number != VQ_OK || !step || step->verb != seen->verb || step->client != seen->client)
		return;
	if (seen->verb == VERB_TRACKSTART)
		client->last[DID_TRACK] = last[DID_ADD_TRACKER] = client->asked.step + 1;
	else if (seen->verb == VERB_QDEVICE_UNREGISTER)
		last[DID_UNREGISTER_DEVICE] = client->asked.step + 1;
	else if (seen->verb == VERB_SETEXPECTED || seen->verb == VERB_SETVOTES)
		last[DID_SET_VOTES] = client->asked.step + 1;
}

uint32_t earlier_at_node(const struct judge *judge, uint32_t node, enum node_action action)
{
	return step_of_entry(judge, judge_node(judge, node)->last[action]);
}

uint32_t last_at_node(const struct judge *judge, uint32_t node, enum node_action action)
{
	const struct step *step = current_step(judge);

	if (step && node_action_of(step->verb) == action && index_list_has(&step->nodes, node))
		return judge->check->step;
	return earlier_at_node(judge, node, action);
}

uint32_t last_of_client(const struct judge *judge, uint32_t client, enum client_action action)
{
	const struct step *step = current_step(judge);

	if (step && client_action_of(step->verb) == action && step->client == client)
		return judge->check->step;
	return step_of_entry(judge, judge_client(judge, client)->last[action]);
}
