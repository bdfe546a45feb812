/* Why the remaining nodes had no quorum. */
#include "sim/cib/sbd_quorum.h"
#include "sim/admin/outage/advice_list.h"

static const char *describe_pair(enum pair_quorum rule)
{
	switch (rule) {
	case PAIR_NEEDS_BOTH:
		return "One node of two has no quorum, so it starts nothing and does not fence the other.";
	case PAIR_TIE_BREAKER:
		return "With auto_tie_breaker, only one of the two nodes has quorum alone; when that one is lost, "
		       "the other cannot take over.";
	case PAIR_UNEQUAL_VOTES:
		return "The node with fewer quorum_votes has no quorum alone, so it cannot take over.";
	default:
		return "The remaining node has no quorum, so it starts nothing.";
	}
}

/* The report on corosync.conf alone is the one that tries changes of the votes. */
#define SEE_CLUSTER_REPORT " votesim explore without --cib simulates other quorum settings."

const char *describe_missing_quorum(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome *outcome = analysis->outcome;
	const char *text = "Too few votes remain for quorum, so nothing is started.";

	if (outcome->node_count == 2)
		text = describe_pair(outcome->pair_quorum);
	else if (outcome->sequences[finding->sequence].events[finding->event].kind == OUTAGE_EVEN_SPLIT &&
		 outcome->node_count % 2 == 0 && outcome->pair_quorum != PAIR_DEVICE)
		text = "Neither partition has quorum, so neither takes over.";
	else if (outcome->surplus_votes == 0 && !finding->unavoidable)
		text = "Too few votes remain for quorum, so nothing is started. Check each node's quorum_votes.";
	if (outcome->surplus_votes != 0)
		return append_surplus_votes(analysis, text);
	return analysis_format(analysis, "%s%s", text,
			       finding->unavoidable && outcome->node_count != 2 ? "" : SEE_CLUSTER_REPORT);
}

const char *append_surplus_votes(struct outage_analysis *analysis, const char *text)
{
	const struct outcome *outcome = analysis->outcome;

	if (outcome->surplus_votes == 0)
		return text;
	return analysis_format(analysis,
			       "%s expected_votes in corosync.conf counts %u more vote%s than the listed nodes have. "
			       "Are nodes missing from the nodelist, or is the value too high?",
			       text, outcome->surplus_votes, outcome->surplus_votes == 1 ? "" : "s");
}

/* Without quorum DLM cannot stop cleanly. */
struct outage_advice respect_quorum(struct outage_analysis *analysis, const char *cause)
{
	const char *policy = "stop";

	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (outage_group_has_dlm(analysis, &analysis->groups[group]))
			policy = "freeze";
	return set_property(analysis, cause, "no-quorum-policy", policy);
}

const char *describe_watchdog_reset(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (has_note(analysis, CIB_NOTE_SBD_TWO_NODE))
		return "With two_node, diskless sbd counts a lone node as without quorum and resets "
		       "it." SEE_CLUSTER_REPORT;
	return analysis_format(analysis, "sbd resets a node that loses quorum. %s",
			       describe_missing_quorum(analysis, finding));
}
