/*
 * Checks that the quorum server gives its vote to one partition at a time, from the messages between server and
 * devices. A vote is given for one ring, and ends with that ring.
 *
 * A device that has lost its connection may keep the vote for a while, since the server cannot withdraw it.
 */
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/conf/conf.h"

/* The server accepts only devices that request the same algorithm. */
static bool algorithm_is(const struct judge *judge, enum qnetd_algorithm algorithm)
{
	return judge->check->server_algorithm == algorithm;
}

static bool has_vote(const struct judge *judge, uint32_t node_index)
{
	const struct seen_node *node = judge_node(judge, node_index);

	return node->up && node->given.ring.nodeid && ring_equal(node->given.ring, node->ring);
}

/*
 * lms and 2nodelms decide for each node separately, and do not revisit a vote when later events would change the
 * decision. Real servers do this too; hazard H11 describes the result. So a vote is excused if the server has had
 * news since it gave it. 2nodelms does not even wait until a node has left the ring that both nodes shared.
 */
static bool is_outdated_vote(const struct judge *judge, uint32_t other, uint32_t node_index)
{
	if (algorithm_is(judge, QNETD_FFSPLIT))
		return false;
	return judge_node(judge, other)->given.news != judge->check->server_news ||
	       (algorithm_is(judge, QNETD_2NODELMS) && set_has(judge_ring(judge, other), node_index));
}

static void report_double_vote(const struct judge *judge, uint32_t other, uint32_t node_index)
{
	struct verdict verdict;

	if (is_outdated_vote(judge, other, node_index) ||
	    !judge_breach(judge, &verdict, RULE_ONE_PART, NOBODY, NOBODY))
		return;
	say(verdict.expected, "the vote of the server for one part of the cluster");
	say(verdict.came, "node " NODE_ID ", with members ", judge->scenario->nodes[node_index].nodeid);
	say_set(verdict.came, judge, judge_ring(judge, node_index));
	say(verdict.came, ", is given it while node " NODE_ID ", with members ",
	    judge->scenario->nodes[other].nodeid);
	say_set(verdict.came, judge, judge_ring(judge, other));
	say(verdict.came, ", has it");
	judge_tell(judge, &verdict);
}

static void on_vote_granted(const struct judge *judge, uint32_t node_index)
{
	struct seen_node *node = judge_node(judge, node_index);
	bool is_partitioned = false;

	node->given.ring = judge->seen->ring;
	node->given.news = judge->check->server_news;
	if (algorithm_is(judge, QNETD_TEST) || !has_vote(judge, node_index))
		return;
	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		if (!judge_node(judge, other)->given.connected || judge_same_ring(judge, node_index, other))
			continue;
		is_partitioned = true;
		if (has_vote(judge, other))
			report_double_vote(judge, other, node_index);
	}
	if (is_partitioned)
		judge_exercise(judge, RULE_ONE_PART);
}

/* For 2nodelms, a new ring alone changes no other node's vote. A vote sent on a closed connection is void. */
static void on_device_message(const struct judge *judge, struct vote_given *given)
{
	bool is_ring = judge->seen->context == SAYS_RING && judge->seen->count == given->heuristics;

	if (judge->seen->context == SAYS_GOODBYE)
		*given = (struct vote_given){0};
	else
		given->connected = 1;
	given->heuristics = judge->seen->count;
	if (!is_ring || !algorithm_is(judge, QNETD_2NODELMS))
		judge->check->server_news++;
}

static void forget_vote(const struct judge *judge, struct vote_given *given)
{
	*given = (struct vote_given){0};
	judge->check->server_news++;
}

void qnetd_rules_observe(const struct judge *judge)
{
	uint32_t node_index = judge->seen->node;
	struct vote_given *given = node_index == NOBODY ? NULL : &judge_node(judge, node_index)->given;

	switch ((enum device_deed)judge->seen->number) {
	case DEVICE_FINDS_SERVER:
		judge->check->server_algorithm = (uint32_t)judge->seen->context;
		break;
	case DEVICE_GETS_VOTE:
		on_vote_granted(judge, node_index);
		break;
	case DEVICE_GETS_NO_VOTE:
		if (!algorithm_is(judge, QNETD_FFSPLIT)) /* ffsplit waits for the device's acknowledgement */
			given->ring = (struct vq_ring_id){0};
		break;
	case DEVICE_CASTS_NO_VOTE:
		given->ring = (struct vq_ring_id){0};
		break;
	case DEVICE_IS_HEARD:
		on_device_message(judge, given);
		break;
	case DEVICE_ENDS:
	case DEVICE_LOSES_SERVER:
	case DEVICE_IS_DROPPED:
		forget_vote(judge, given);
		break;
	case SERVER_ENDS:
		for (uint32_t i = 0; i < judge->check->node_count; i++)
			forget_vote(judge, &judge_node(judge, i)->given);
		break;
	default:
		break;
	}
}
