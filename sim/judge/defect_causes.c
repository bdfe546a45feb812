#include "sim/judge/defect_causes.h"

#include <stdio.h>
#include <string.h>

#include "sim/judge/twin_comparison.h"

#define KNOWN "a known defect of corosync (defects.md)"

/* ---- one-way link failures ---- */

/* Is the link down from `from` to `to`, but up in the other direction? */
static bool is_cut_one_way(const struct judge *judge, uint32_t from, uint32_t to)
{
	const struct world_view *view = judge->view;

	return judge_node(judge, to)->up && !view->way(view->world, from, to).is_open &&
	       view->way(view->world, to, from).is_open;
}

/* `left` still believes that it shares a ring with `other`, which has formed a ring without it. */
static bool explain_one_way_cut(const struct judge *judge, uint32_t left, uint32_t other, struct verdict *verdict)
{
	const uint64_t *ring = judge_ring(judge, left);

	if (!set_has(ring, other) || set_has(judge_ring(judge, other), left))
		return false;
	for (uint32_t from = 0; from < judge->check->node_count; from++)
		for (uint32_t to = 0; to < judge->check->node_count; to++) {
			if (!set_has(ring, from) || !set_has(ring, to) || !is_cut_one_way(judge, from, to))
				continue;
			(void)snprintf(verdict->why, sizeof verdict->why,
				       "node " NODE_ID " does not hear node " NODE_ID
				       ", which hears it. Node " NODE_ID
				       " never learns of the ring that forms without it, and stays quorate: " KNOWN
				       " with transport udpu, not with knet",
				       judge_id(judge, to), judge_id(judge, from), judge_id(judge, left));
			return true;
		}
	return false;
}

/* ---- settings ---- */

static bool is_quorate_by_tie_breaker(const struct judge *judge, uint32_t node)
{
	const struct twin *model = twins_look(judge, node);

	return model->quorate && model->tie != TWIN_TIE_NONE && twin_total_votes(model) < model->quorum;
}

static bool explain_two_tie_breakers(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (!is_quorate_by_tie_breaker(judge, a) || !is_quorate_by_tie_breaker(judge, b))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "auto_tie_breaker: each partition uses a different tie-breaker node: " KNOWN);
	return true;
}

static bool explain_lowered_votes(const struct judge *judge, uint32_t node, struct verdict *verdict)
{
	const struct twin *model = twins_look(judge, node);
	uint32_t expected = twin_own(model)->expected_votes;

	if (!model->last_man || expected >= judge_node(judge, node)->file.expected_votes)
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "last_man_standing has lowered expected votes to %u at node " NODE_ID
		       ", where %u are enough now: " KNOWN,
		       expected, judge_id(judge, node), model->quorum);
	return true;
}

static bool explain_wait_for_all(const struct judge *judge, uint32_t waits, uint32_t other, struct verdict *verdict)
{
	if (!twins_look(judge, waits)->waits_for_all || twins_look(judge, other)->waits_for_all)
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "wait_for_all: node " NODE_ID " waits until it sees all nodes, node " NODE_ID
		       " does not: " KNOWN,
		       judge_id(judge, waits), judge_id(judge, other));
	return true;
}

static bool explain_different_tie_breakers(const struct judge *judge, uint32_t quorate, uint32_t other,
					   struct verdict *verdict)
{
	if (!is_quorate_by_tie_breaker(judge, quorate))
		return false;
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "auto_tie_breaker: node " NODE_ID " sees its tie-breaker node, but node " NODE_ID
		       " uses a different one: " KNOWN,
		       judge_id(judge, quorate), judge_id(judge, other));
	return true;
}

/* ---- entry points ---- */

/* After an administrator has changed votes, that may be the cause, so no setting is blamed. */
void why_two_quorate(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (explain_one_way_cut(judge, a, b, verdict) || explain_one_way_cut(judge, b, a, verdict) ||
	    judge->check->administered)
		return;
	(void)(explain_two_tie_breakers(judge, a, b, verdict) || explain_lowered_votes(judge, a, verdict) ||
	       explain_lowered_votes(judge, b, verdict));
}

void why_members_disagree(const struct judge *judge, uint32_t a, uint32_t b, struct verdict *verdict)
{
	if (judge->check->administered)
		return;
	(void)(explain_wait_for_all(judge, a, b, verdict) || explain_wait_for_all(judge, b, a, verdict) ||
	       explain_different_tie_breakers(judge, a, b, verdict) ||
	       explain_different_tie_breakers(judge, b, a, verdict));
}

void why_aborted(const char *message, struct verdict *verdict)
{
	static const struct {
		const char *assertion, *cause;
	} known[] = {
		{"sender_node != NULL", "it received a quorum device message from a node that it did not know yet"},
		{"!cluster_is_quorate", "wait_for_all was activated while it was quorate"},
	};

	for (uint32_t i = 0; message && i < sizeof known / sizeof *known; i++)
		if (strstr(message, known[i].assertion))
			(void)snprintf(verdict->why, sizeof verdict->why, "%s: " KNOWN, known[i].cause);
}
