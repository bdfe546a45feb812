/* A node fell silent, and no line shows why: what its return and the gaps in its log suggest. */
#include "sim/admin/diagnose/departure.h"

#define RESTART_GAP_MAX 16u /* of sequence numbers; in a larger one, other nodes may have restarted */

/* By how much the sequence number had grown at the return; 0: not known. It grows by 4, and by one more at the start of a corosync 3. */
static uint64_t sequence_gap(const struct departure *departure, const struct log_event *back)
{
	const struct log_event *before =
		node_state(departure->timeline, STATE_MEMBER, back->node, -NO_TIME, back->ms - 1);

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

	return from_ms < to_ms && log_covers(node, departure->begin_ms, back->ms - SLACK_MS) &&
	       node->kinds & KIND(FACT_SYNCED) && !first_of(departure, KINDS_ALL, node, from_ms, to_ms);
}

void explain_by_silence(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *back, bool was_fenced)
{
	struct log_event *start = find_start(departure, node, back ? back->ms : NO_TIME);
	const uint64_t gap = back && !incident->lacks_return ? sequence_gap(departure, back) : 0;
	const bool has_ended = node->last_ms <= departure->ring->ms;
	enum claim_id variant = incident->nodes.count > 1 ? VARIANT_SILENT_TOGETHER : VARIANT_SILENT;

	if (was_fenced) { /* which accounts for its restart, and for the end of its log */
		variant = VARIANT_SILENT_BEFORE_FENCING;
	} else if (start && (covers_time_before(departure, start) || start->ms <= departure->ring->ms + SLACK_MS)) {
		variant = start->fact->kind == FACT_BOOT ? VARIANT_STARTED_WITHOUT_STOP
							 : VARIANT_BOOTED_WITHOUT_SHUTDOWN;
	} else if (back && !start && !incident->lacks_return && was_silent(departure, node, back)) {
		variant = VARIANT_STOOD_STILL;
	} else if (start || (gap % 4 && gap < RESTART_GAP_MAX)) {
		variant = back ? VARIANT_BACK_RESTARTED : VARIANT_STARTED_LATER;
	} else if (back) {
		variant = gap && gap % 4 == 0 && !departure->timeline->is_corosync2 ? VARIANT_AWAY_WITHOUT_RESTART
										    : VARIANT_AWAY;
	} else if (has_ended && is_pacemaker_stopping(departure->timeline, node, departure->ring->ms)) {
		variant = VARIANT_LEFT_IN_PACEMAKER_STOP;
	} else if (has_ended && node->first_ms < departure->begin_ms) {
		/* A healthy corosync logs nothing for weeks, so an early end does not show that the log is cut. */
		variant = VARIANT_LOG_ENDS;
	}
	CLAIM(incident, variant, .nodes = incident->nodes);
	if (incident->cause == CAUSE_CRASH)
		incident_cite(incident, start);
	else if (back && incident->cause != CAUSE_UNKNOWN)
		measure_outage(incident, back->ms);
	if (was_fenced && start && covers_time_before(departure, start) &&
	    !first_of(departure, KINDS_TOKEN | KINDS_LINK, node, departure->begin_ms, start->ms - 1))
		CLAIM(incident, NOTE_NOTICED_NOTHING);
	if (incident->cause == CAUSE_UNKNOWN &&
	    first_of(departure, KIND(FACT_RELOAD), NULL, departure->begin_ms - STOP_MS, departure->ring->ms))
		CLAIM(incident, NOTE_RELOADED_BEFORE);
	if (incident->cause != CAUSE_CRASH && incident->confidence == CONFIDENCE_GUESS &&
	    departure->timeline->cluster_size == 2)
		CLAIM(incident, NOTE_EITHER_OF_TWO);
}
