/* Nodes that kept running and lost each other, and the network cards that can be the cause. */
#include "sim/admin/diagnose/departure.h"

static void blame_card(const struct departure *departure, struct incident *incident, const struct log_event *card,
		       bool has_both_sides)
{
	const struct log_event *other_card = find_other_card(departure->timeline, card);

	if (other_card)
		CLAIM(incident, NOTE_AFTER_BOTH_CARDS, .node = card->node, .peer = other_card->node);
	else
		CLAIM(incident, card->fact->detail == SIGN_CARD_HANGS ? NOTE_AFTER_CARD_HANG : NOTE_AFTER_CARD_DOWN);
	if (!other_card && (!card->fact->detail || card->fact->detail == SIGN_PORT_DISABLED) && !has_both_sides &&
	    departure->timeline->cluster_size == 2) {
		incident->confidence = CONFIDENCE_LIKELY;
		CLAIM(incident, NOTE_DIRECT_CABLE);
	} else {
		note_card_failure(incident, card);
	}
}

/* An excerpt of the node's log may have only the kernel's lines. */
bool explain_by_own_card(const struct departure *departure, struct incident *incident, const struct log_node *node)
{
	const struct log_event *card =
		cite_network_card(incident, node, departure->begin_ms + departure->timeline->token_ms);

	if (!card)
		return false;
	CLAIM(incident, VARIANT_SILENT_AFTER_CARD, .node = node);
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
	const struct log_timeline *timeline = departure->timeline;
	const struct log_event *card = cite_network_card(incident, node, departure->begin_ms + timeline->token_ms);
	const bool is_running = was_running(departure, node, other_side);
	enum claim_id variant = other_side || card ? VARIANT_CUT_OFF : VARIANT_LOST_ALL_OTHERS;

	if (!card && explain_by_bad_path(incident, departure->begin_ms + timeline->token_ms)) {
		CLAIM(incident, NOTE_LOST_CONTACT, .node = node, .nodes = incident->nodes);
		return;
	}
	measure_outage(incident, incident->end_ms);
	incident_cite(incident, first_of(departure, KIND(FACT_LINK_DOWN), node, departure->begin_ms - SECOND_MS,
					 departure->ring->ms));
	if (!card && other_side && 2 * incident->nodes.count == timeline->cluster_size)
		variant = incident->nodes.count > 1 ? VARIANT_SPLIT_IN_HALVES : VARIANT_SPLIT_OF_TWO;
	CLAIM(incident, variant, .node = node, .nodes = incident->nodes,
	      .peer = node != departure->ring->node ? departure->ring->node : NULL);
	if (card || (other_side && is_running))
		incident->confidence = CONFIDENCE_CERTAIN;
	if (card)
		blame_card(departure, incident, card, other_side != NULL);
	else if (!is_running)
		CLAIM(incident, NOTE_MAY_HIDE_PAUSE);
}

/* Of three or more nodes, several that are each alone have lost what they share. */
bool explain_by_shared_network(const struct departure *departure, struct incident *incident, struct event_query rings)
{
	const struct log_event *own = departure->ring, *card;

	EACH_MATCH(departure->timeline, ring, rings)
		if (own->fact->left.count > 1 && own->fact->list.count == 1 && ring->node != own->node &&
		    ring->fact->list.count == 1 && ring->fact->left.count > 1) {
			incident_add_node(incident, ring->node);
			incident_cite(incident, ring);
		}
	if (incident->nodes.count < 2 || departure->stayed.count > 1)
		return false;
	card = cite_network_card(incident, NULL, own->ms);
	measure_outage(incident, incident->end_ms);
	CLAIM(incident, VARIANT_SHARED_NETWORK, .nodes = incident->nodes, .n = card != NULL);
	return true;
}
