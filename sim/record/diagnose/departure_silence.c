/* A node fell silent, and no line shows why: what its return and the gaps in its log suggest. */
#include "sim/record/diagnose/departure.h"
#include "sim/record/statement.h"

#define RESTART_GAP_MAX 16u                /* of sequence numbers; in a larger one, other nodes may have restarted */
#define PACEMAKER_STOP_MS (30 * MINUTE_MS) /* a blocked shutdown is forced after 20 minutes */

/* By how much the sequence number had grown at the return; 0: not known. It grows by 4, and by one more at the start of a corosync 3. */
static uint64_t sequence_gap(const struct departure *departure, const struct log_event *back)
{
	const struct log_event *before = timeline_last(
		departure->timeline, (struct event_query){KIND(FACT_RING), back->node, -NO_TIME, back->ms - 1});

	return before && before->fact->seq && back->fact->seq ? back->fact->seq - before->fact->seq : 0;
}

/* A log that begins with a late start, as that of journalctl -b does, shows nothing of how the node went down. */
static bool covers_time_before(const struct departure *departure, const struct log_event *start)
{
	return start->node->first_ms < departure->begin_ms || start->fact->time.after;
}

/* Its log covers the absence, is not filtered, and has nothing until shortly before the return. */
static bool was_silent(const struct departure *departure, const struct log_node *node, const struct log_event *back)
{
	const int64_t from_ms = departure->begin_ms + SECOND_MS;
	const int64_t to_ms = back->ms - departure->timeline->token_ms - departure->timeline->consensus_ms;

	return from_ms < to_ms && node->first_ms < departure->begin_ms && node->last_ms >= back->ms - SLACK_MS &&
	       node->kinds & KIND(FACT_SYNCED) && !first_of(departure, KINDS_ALL, node, from_ms, to_ms);
}

static bool is_stopping_pacemaker(const struct departure *departure, const struct log_node *node)
{
	const struct event_query changes = {KIND(FACT_CHANGE), node, departure->ring->ms - PACEMAKER_STOP_MS,
					    departure->ring->ms};
	bool is_stopping = false;

	EACH_EVENT(departure->timeline, change, changes)
	if (change->fact->detail == CHANGE_PACEMAKER_STOPS || change->fact->detail == CHANGE_PACEMAKER_STARTS)
		is_stopping = change->fact->detail == CHANGE_PACEMAKER_STOPS;
	return is_stopping;
}

void explain_by_silence(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *back, bool was_fenced)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	struct log_event *start = find_start(departure, node, back ? back->ms : NO_TIME);
	const char *who = timeline_labels(departure->timeline, &incident->nodes);
	const uint64_t gap = back ? sequence_gap(departure, back) : 0;
	const bool has_restarted = start || (gap % 4 && gap < RESTART_GAP_MAX);

	if (was_fenced) { /* which accounts for its restart, and for the end of its log */
		incident_conclude(
			diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS, "%s stopped answering: %s cut off", who,
			incident->nodes.count > 1 ? "they crashed, hung or were" : "it crashed, hung or was");
		incident->doubt = diagnosis_text(diagnosis,
						 "votesim cannot tell which. The journal of %s from before the "
						 "fencing (journalctl -b -1 -e) would settle it.",
						 who);
		if (start && covers_time_before(departure, start) &&
		    !first_of(departure, KINDS_TOKEN | KINDS_LINK, node, departure->begin_ms, start->ms - 1))
			incident->doubt = "Its own log does not show that it lost the others, which suggests a crash "
					  "or a hang. But a reset can lose the last lines. "
					  "The event log of its BMC or hypervisor may settle it.";
	} else if (start && (covers_time_before(departure, start) || start->ms <= departure->ring->ms + SLACK_MS)) {
		incident_cite(incident, start);
		incident_conclude(
			diagnosis, incident, CAUSE_CRASH, CONFIDENCE_LIKELY,
			start->fact->kind == FACT_BOOT
				? "%s crashed: corosync started again, and its log shows no stop"
				: "%s crashed, lost power or was reset: it booted, and its log shows no shutdown",
			who);
		incident->doubt = diagnosis_text(diagnosis,
						 "If it was fenced, its last lines may be lost, and the first cause "
						 "may be another. On %s, journalctl -b -1 -e and the event log of "
						 "its BMC or hypervisor would settle it.",
						 who);
	} else if (back && !start && was_silent(departure, node, back)) {
		(void)measure_outage(diagnosis, incident, back->ms);
		incident_conclude(diagnosis, incident, CAUSE_PAUSE, CONFIDENCE_LIKELY,
				  "%s stood still: it logged nothing while it was away, and did not restart", who);
		incident->doubt =
			"A suspended virtual machine behaves so. The hypervisor's task log would settle it.";
	} else if (has_restarted) {
		incident_cite(incident, start);
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_GUESS, "%s stopped answering, and %s",
				  who, back ? "had restarted when it came back" : "started again later");
		incident->doubt = diagnosis_text(
			diagnosis,
			"It may have crashed, or have been cut off and then fenced or reset. "
			"The journal of %s from before its restart (journalctl -b -1) would settle it.",
			who);
	} else if (back) {
		(void)measure_outage(diagnosis, incident, back->ms);
		incident_conclude(
			diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_GUESS, "%s did not answer for a while: %s %s",
			who, incident->nodes.count > 1 ? "they were" : "it was",
			gap && gap % 4 == 0 && !departure->timeline->is_corosync2 ? "cut off or paused"
										  : "cut off, paused or restarted");
		incident->doubt =
			diagnosis_text(diagnosis,
				       "The log of %s would settle it: \"was not scheduled\" means a pause, "
				       "\"Corosync Cluster Engine\" means a restart, and neither means the network.",
				       who);
	} else if (node->last_ms <= departure->ring->ms && is_stopping_pacemaker(departure, node)) {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s left: it was stopped, crashed, hung or was cut off", who);
		incident->doubt = "Its Pacemaker had begun to shut down. The rest of its log would settle it.";
	} else if (node->first_ms < departure->begin_ms && node->last_ms <= departure->ring->ms) {
		/* A healthy corosync logs nothing for weeks, so an early end does not show that the log is cut. */
		incident_conclude(diagnosis, incident, CAUSE_CRASH, CONFIDENCE_GUESS,
				  "%s stopped answering, and its log shows nothing after that: if that log is "
				  "complete, it crashed or hung",
				  who);
		incident->doubt = diagnosis_text(
			diagnosis,
			"If the log of %s is incomplete, it may have been cut off. The rest of it would settle that.",
			who);
	} else if (incident->nodes.count > 1) {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering at the same moment: the network split, or they share a host "
				  "or a power supply",
				  who);
		incident->doubt = "votesim cannot tell which. The log of one of them would settle it.";
	} else {
		incident_conclude(diagnosis, incident, CAUSE_UNKNOWN, CONFIDENCE_GUESS,
				  "%s stopped answering: it crashed, hung or was cut off", who);
		incident->doubt = diagnosis_text(
			diagnosis, "votesim cannot tell which. The log of %s for that time would settle it.", who);
	}
	if (incident->cause == CAUSE_UNKNOWN &&
	    first_of(departure, KIND(FACT_RELOAD), NULL, departure->begin_ms - STOP_MS, departure->ring->ms))
		incident->doubt = diagnosis_text(diagnosis,
						 "corosync.conf was reloaded just before: a node that is removed "
						 "from the nodelist while it runs leaves in the same way. %s",
						 incident->doubt);
	if (incident->cause != CAUSE_CRASH && incident->confidence == CONFIDENCE_GUESS &&
	    departure->timeline->cluster_size == 2)
		incident->doubt =
			diagnosis_text(diagnosis, "%s Of two nodes, the one whose own network fails logs the same.",
				       incident->doubt);
}
