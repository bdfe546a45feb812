/*
 * The server of quorum devices: one part of the cluster has its vote at a time. Judged by what it says to devices
 * and they to it, each vote for the ring that it was given for; a vote ends with that ring.
 *
 * A device that the server does not hear any more may keep the vote for a while, and nobody can take it back.
 */
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/conf/conf.h"

/* In force at the server: all devices that it takes ask for the same. */
static bool algorithm_is(const struct judge *judge, enum qnetd_algorithm algorithm)
{
	return judge->check->server_algorithm == algorithm;
}

static bool has_vote(const struct judge *judge, uint32_t number)
{
	const struct seen_node *node = judge_node(judge, number);

	return node->up && node->given.ring.nodeid && ring_equal(node->given.ring, node->ring);
}

/*
 * lms and 2nodelms judge each node by itself, and leave the vote where it is when they would judge otherwise by now:
 * real servers do so, and hazard H11 tells what comes of it. What they have heard since decides. 2nodelms does not even
 * wait until a node has left the ring that both had.
 */
static bool is_asked_no_more(const struct judge *judge, uint32_t other, uint32_t number)
{
	if (algorithm_is(judge, QNETD_FFSPLIT))
		return false;
	return judge_node(judge, other)->given.news != judge->check->server_news ||
	       (algorithm_is(judge, QNETD_2NODELMS) && set_has(judge_ring(judge, other), number));
}

static void two_have_it(const struct judge *judge, uint32_t other, uint32_t number)
{
	struct verdict verdict;

	if (is_asked_no_more(judge, other, number) || !judge_breach(judge, &verdict, RULE_ONE_PART, NOBODY, NOBODY))
		return;
	say(verdict.expected, "the vote of the server for one part of the cluster");
	say(verdict.came, "node " NODE_ID ", with members ", judge->scenario->nodes[number].nodeid);
	say_set(verdict.came, judge, judge_ring(judge, number));
	say(verdict.came, ", is given it while node " NODE_ID ", with members ",
	    judge->scenario->nodes[other].nodeid);
	say_set(verdict.came, judge, judge_ring(judge, other));
	say(verdict.came, ", has it");
	judge_tell(judge, &verdict);
}

static void gets(const struct judge *judge, uint32_t number)
{
	struct seen_node *node = judge_node(judge, number);
	bool is_apart = false;

	node->given.ring = judge->seen->ring;
	node->given.news = judge->check->server_news;
	if (algorithm_is(judge, QNETD_TEST) || !has_vote(judge, number))
		return;
	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		if (!judge_node(judge, other)->given.connected || judge_same_ring(judge, number, other))
			continue;
		is_apart = true;
		if (has_vote(judge, other))
			two_have_it(judge, other, number);
	}
	if (is_apart)
		judge_exercise(judge, RULE_ONE_PART);
}

/* Its ring alone is no news to 2nodelms, which asks nobody else. What was said to a connection that had ended is void. */
static void hear_device(const struct judge *judge, struct vote_given *given)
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

void served_observe(const struct judge *judge)
{
	uint32_t number = judge->seen->node;
	struct vote_given *given = number == NOBODY ? NULL : &judge_node(judge, number)->given;

	switch ((enum device_deed)judge->seen->number) {
	case DEVICE_FINDS_SERVER:
		judge->check->server_algorithm = (uint32_t)judge->seen->context;
		break;
	case DEVICE_GETS_VOTE:
		gets(judge, number);
		break;
	case DEVICE_GETS_NO_VOTE:
		if (!algorithm_is(judge, QNETD_FFSPLIT)) /* which waits until the device has heard that */
			given->ring = (struct vq_ring_id){0};
		break;
	case DEVICE_CASTS_NO_VOTE:
		given->ring = (struct vq_ring_id){0};
		break;
	case DEVICE_IS_HEARD:
		hear_device(judge, given);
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
