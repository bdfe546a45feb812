/* Nodes that kept running and lost each other, and the network cards that can be the cause. */
#include "sim/record/diagnose/departure.h"
#include "sim/record/statement.h"

static void blame_card(const struct departure *departure, struct incident *incident, const struct log_event *card,
		       bool has_both_sides)
{
	const bool hangs = card->fact->detail == SIGN_CARD_HANGS;
	struct log_event *other_card = find_other_card(departure->timeline, card);

	if (other_card) {
		incident->summary = diagnosis_text(
			departure->diagnosis, "%s after network interfaces of both %s and %s went down",
			incident->summary, label(departure, card->node), label(departure, other_card->node));
		note_card_failure(departure->timeline, incident, card);
		return;
	}
	incident->summary = diagnosis_text(departure->diagnosis, "%s after its own network %s", incident->summary,
					   hangs ? "card had stopped sending" : "interface went down");
	if ((!card->fact->detail || card->fact->detail == SIGN_PORT_DISABLED) && !has_both_sides &&
	    departure->timeline->cluster_size == 2) {
		incident->confidence = CONFIDENCE_LIKELY;
		incident->doubt = "If a cable connects the two nodes directly, the other node may instead have lost "
				  "power or been reset. Its log would settle it.";
	} else {
		note_card_failure(departure->timeline, incident, card);
	}
}

/* An excerpt of the node's log may have only the kernel's lines. */
bool explain_by_own_card(const struct departure *departure, struct incident *incident, const struct log_node *node)
{
	const struct log_event *card = cite_network_card(departure->diagnosis, incident, node,
							 departure->begin_ms + departure->timeline->token_ms);

	if (!card)
		return false;
	incident_conclude(departure->diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY, "%s stopped answering",
			  label(departure, node));
	blame_card(departure, incident, card, true);
	return true;
}

/* Its log is not filtered or truncated so that it would hide a pause, or it formed its ring when the other side did. */
static bool was_running(const struct departure *departure, const struct log_node *node,
			const struct log_event *other_side)
{
	const struct log_event *ring =
		other_side ? first_of(departure, KIND(FACT_RING), other_side->node, departure->ring->ms - SLACK_MS,
				      departure->ring->ms + SLACK_MS)
			   : NULL;
	const struct log_node *logger = node->path || !other_side ? node : other_side->node;

	return (logger->kinds & KIND(FACT_SYNCED) && !departure->timeline->record->truncated_lines &&
		logger->first_ms <= departure->begin_ms + departure->timeline->token_ms + SECOND_MS) ||
	       (ring && ring->fact->left.count && !ring->fact->joined.count);
}

void explain_by_network(const struct departure *departure, struct incident *incident, const struct log_node *node,
			const struct log_event *other_side)
{
	struct diagnosis *diagnosis = departure->diagnosis;
	const struct log_timeline *timeline = departure->timeline;
	const char *who =
		incident->nodes.count ? timeline_labels(timeline, &incident->nodes) : label(departure, node);
	const struct log_event *card =
		cite_network_card(diagnosis, incident, node, departure->begin_ms + timeline->token_ms);
	const char *duration;
	bool has_both_sides = other_side != NULL, is_running = was_running(departure, node, other_side);
	bool has_card = card != NULL, is_half = 2 * incident->nodes.count == timeline->cluster_size;

	if (!has_card && explain_by_bad_path(diagnosis, incident, departure->begin_ms + timeline->token_ms)) {
		incident->summary = diagnosis_text(diagnosis, "%s lost contact with the others because %s", who,
						   incident->summary);
		return;
	}
	duration = measure_outage(diagnosis, incident, incident->end_ms);
	incident_cite(incident, first_of(departure, KIND(FACT_LINK_DOWN), node, departure->begin_ms - SECOND_MS,
					 departure->ring->ms));
	incident_conclude(diagnosis, incident, CAUSE_NETWORK,
			  has_card || (has_both_sides && is_running) ? CONFIDENCE_CERTAIN : CONFIDENCE_LIKELY,
			  "%s kept running, but %s cut off from the other %s%s", who,
			  incident->nodes.count > 1 ? "were" : "was",
			  timeline->cluster_size - incident->nodes.count > 1 ? "nodes" : "node", duration);
	if (has_card) {
		blame_card(departure, incident, card, has_both_sides);
		return;
	}
	if (has_both_sides && is_half && incident->nodes.count > 1)
		incident->summary = diagnosis_text(
			diagnosis,
			"the network split into halves%s: %s kept running, but were cut off from the others",
			duration, who);
	else if (has_both_sides && is_half)
		incident->summary = diagnosis_text(
			diagnosis, "the network split%s: %s and %s kept running, but lost each other", duration, who,
			node != departure->ring->node ? label(departure, departure->ring->node) : "the other node");
	incident->is_one_sided = !has_both_sides;
	if (!has_both_sides) {
		incident->summary = diagnosis_text(diagnosis,
						   "%s kept running, but lost contact with the other nodes%s: either "
						   "%s cut off, or the others all "
						   "failed at once",
						   who, duration, incident->nodes.count > 1 ? "they were" : "it was");
		incident->doubt =
			"A failure of the network is the more common. The log of any other node would settle it.";
	} else {
		incident->doubt =
			diagnosis_text(diagnosis,
				       "corosync does not log which part of the network failed%s. The kernel's "
				       "messages (journalctl -k) and the switch's log may.",
				       is_half ? ", or on which side" : "");
	}
	if (!is_running)
		incident->doubt = diagnosis_text(
			diagnosis, "%s This excerpt would not show a pause or a restart; the whole log would.",
			incident->doubt);
}

/* Of three or more nodes, several that are each alone have lost what they share. */
bool explain_by_shared_network(const struct departure *departure, struct incident *incident, struct event_query rings)
{
	const struct log_event *own = departure->ring, *card;

	EACH_EVENT(departure->timeline, ring, rings)
	if (own->fact->left.count > 1 && own->fact->list.count == 1 && ring->node != own->node &&
	    ring->fact->list.count == 1 && ring->fact->left.count > 1) {
		incident_add_node(departure->diagnosis, incident, ring->node);
		incident_cite(incident, ring);
	}
	if (incident->nodes.count < 2 || departure->stayed.count > 1)
		return false;
	card = cite_network_card(departure->diagnosis, incident, NULL, own->ms);
	(void)measure_outage(departure->diagnosis, incident, incident->end_ms);
	incident_conclude(departure->diagnosis, incident, CAUSE_NETWORK, CONFIDENCE_LIKELY,
			  "%s were each cut off from all others at once: a switch or network that they share failed",
			  timeline_labels(departure->timeline, &incident->nodes));
	incident->doubt = card ? "The switch's log would show whether it restarted or shut its ports down."
			       : "A loop or a broadcast storm looks the same. The switch's log would settle it.";
	return true;
}
