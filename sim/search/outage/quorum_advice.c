/* Why the remaining nodes had no quorum, and what would give it to them. */
#include "sim/cib/sbd_quorum.h"
#include "sim/search/outage/advice_list.h"

static const char *describe_pair(enum pair_quorum rule)
{
	switch (rule) {
	case PAIR_NEEDS_BOTH:
		return "One node of two has no quorum, so it starts nothing and does not fence the other. Add a "
		       "quorum "
		       "device, or set two_node: 1 in corosync.conf, which needs working fencing.";
	case PAIR_TIE_BREAKER:
		return "With auto_tie_breaker, only one of the two nodes has quorum alone; when that one is lost, "
		       "the other cannot take over. Replace auto_tie_breaker with a quorum device, or add a third "
		       "node.";
	case PAIR_UNEQUAL_VOTES:
		return "The node with fewer quorum_votes has no quorum alone, so it cannot take over. Give both "
		       "nodes one vote, and add a quorum device or set two_node: 1, which needs working fencing.";
	default:
		return "The remaining node has no quorum, so it starts nothing. Start the other node, and restore "
		       "the network between them.";
	}
}

/* For advice that offers a quorum device. */
static const char *warn_of_sbd(struct outage_analysis *analysis, const char *text)
{
	return has_note(analysis, CIB_NOTE_SBD_DISKLESS)
		       ? analysis_format(analysis, "%s %s", text, advice_table[ADVICE_ADD_DEVICE].precondition)
		       : text;
}

const char *describe_missing_quorum(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome *outcome = analysis->outcome;
	const char *text =
		"Too few votes remain for quorum, so nothing is started. Start or reconnect the missing nodes.";

	if (outcome->node_count == 2)
		text = describe_pair(outcome->pair_quorum);
	else if (outcome->sequences[finding->sequence].events[finding->event].kind == OUTAGE_EVEN_SPLIT &&
		 outcome->node_count % 2 == 0 && outcome->pair_quorum != PAIR_DEVICE)
		text = "Neither partition has quorum, so neither takes over. Add a quorum device or "
		       "another node at a third site. Without one, auto_tie_breaker: 1 lets one fixed half continue.";
	else if (outcome->surplus_votes == 0 && !finding->unavoidable)
		text = "Too few votes remain for quorum, so nothing is started. Check each node's quorum_votes.";
	return warn_of_sbd(analysis, append_surplus_votes(analysis, text));
}

const char *append_surplus_votes(struct outage_analysis *analysis, const char *text)
{
	const struct outcome *outcome = analysis->outcome;

	if (outcome->surplus_votes == 0)
		return text;
	return analysis_format(analysis,
			       "%s Remove expected_votes from corosync.conf: it counts %u more vote%s than the nodes "
			       "have.",
			       text, outcome->surplus_votes, outcome->surplus_votes == 1 ? "" : "s");
}

/* Without quorum DLM cannot stop cleanly. */
struct outage_advice respect_quorum(struct outage_analysis *analysis, const char *cause)
{
	const struct outcome *outcome = analysis->outcome;
	bool needs_both = outcome->node_count == 2 && outcome->pair_quorum == PAIR_NEEDS_BOTH;
	const char *policy = "stop";

	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (outage_group_has_dlm(analysis, &analysis->groups[group]))
			policy = "freeze";
	return set_property(analysis,
			    analysis_format(analysis, "%s Make inquorate nodes %s instead%s.", cause, policy,
					    needs_both ? "; neither node can then take over from the other, unless "
							 "you also set two_node: 1 or add a quorum device"
						       : ""),
			    ADVICE_QUORUM_POLICY, "no-quorum-policy", policy);
}

/* Neither two_node nor a quorum device with its default timeout works with diskless sbd. */
const char *describe_watchdog_reset(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	static const char *const causes[] = {
		[PAIR_TIE_BREAKER] = "With auto_tie_breaker, only one of the two nodes has quorum alone",
		[PAIR_UNEQUAL_VOTES] = "The node with fewer quorum_votes has no quorum alone",
		[PAIR_NEEDS_BOTH] = "One node of two has no quorum",
	};
	const struct outcome *outcome = analysis->outcome;
	const char *text;

	if (cib_find_note(&outcome->cib, CIB_NOTE_SBD_TWO_NODE) != NULL)
		text = "With two_node, diskless sbd counts a lone node as without quorum and resets it. Replace "
		       "two_node with a quorum device, add a third node, or give sbd a shared disk.";
	else if (outcome->node_count == 2 && causes[outcome->pair_quorum] != NULL)
		text = analysis_format(analysis,
				       "%s, and sbd resets a node that loses quorum. Add a third node, or change to "
				       "a quorum device.",
				       causes[outcome->pair_quorum]);
	else
		return analysis_format(analysis, "sbd resets a node that loses quorum. %s",
				       describe_missing_quorum(analysis, finding));
	return warn_of_sbd(analysis, text);
}
