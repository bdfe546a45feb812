/* What the kernel and the network managers say about a node's interfaces. */
#include <string.h>
#include <strings.h>

#include "sim/admin/diagnose/incident.h"

#define ADDRESS_CHECK_MS (2 * SECOND_MS) /* corosync looks at its interface only after it has lost the token */
#define HANG_REPORT_MS (10 * SECOND_MS)  /* until the kernel notices that a card no longer sends */
#define TOGETHER_MS (2 * SECOND_MS)
#define CARRIER_LOSS_MAX_MS (60 * MINUTE_MS)

const struct log_event *cite_network_card(struct incident *incident, const struct log_node *node, int64_t until_ms)
{
	struct log_event *card = first_event(incident->timeline, KIND(FACT_NIC_DOWN), node,
					     incident->begin_ms - 5 * SECOND_MS, until_ms);
	const struct event_query later = {KIND(FACT_NIC_DOWN), node, until_ms, incident->begin_ms + HANG_REPORT_MS};
	const struct event_query next = {KIND(FACT_NIC_DOWN), node, until_ms, until_ms + ADDRESS_CHECK_MS};

	card = card ? card : timeline_nearest(incident->timeline, later, SIGN_CARD_HANGS, until_ms);
	card = card ? card : timeline_nearest(incident->timeline, next, SIGN_NO_ADDRESS, until_ms);
	card = card ? card
		    : timeline_first_sign(incident->timeline, SIGN_PORT_DISABLED, node,
					  incident->begin_ms - 2 * SECOND_MS, incident->begin_ms + 2 * SECOND_MS);
	return incident_cite(incident, card);
}

/* A card also loses its link when the machine at the other end of a direct cable goes down. */
struct log_event *find_other_card(const struct log_timeline *timeline, const struct log_event *card)
{
	EACH_EVENT(timeline, other, KIND(FACT_NIC_DOWN), NULL, card->ms - TOGETHER_MS, card->ms + TOGETHER_MS)
		if (other->node != card->node && !other->fact->detail && !card->fact->detail)
			return other;
	return NULL;
}

void note_card_failure(struct incident *incident, const struct log_event *card)
{
	const uint32_t sign = card->fact->detail;

	CLAIM(incident, incident_cite(incident, find_other_card(incident->timeline, card)) ? NOTE_TWO_CARDS
			: sign == SIGN_TAKEN_DOWN                                          ? NOTE_TAKEN_DOWN
			: sign == SIGN_NO_ADDRESS                                          ? NOTE_NO_ADDRESS
			: sign == SIGN_PORT_DISABLED                                       ? NOTE_PORT_DISABLED
			: sign == SIGN_CARD_HANGS                                          ? NOTE_CARD_HANGS
											   : NOTE_CARD_DOWN);
}

static const char *skip_uptime(const char *words)
{
	return *words == '[' && strstr(words, "] ") ? strstr(words, "] ") + 2 : words;
}

/* Both messages name the interface in the same way, up to the word for its state. */
static bool is_same_card(const struct log_event *down, const struct log_event *up)
{
	const char *rest = skip_uptime(down->fact->words);

	for (const char *other = skip_uptime(up->fact->words); *rest && *rest == *other; other++)
		rest++;
	return strncasecmp(rest, "down", 4) == 0 || strcmp(rest, "Lost carrier") == 0;
}

/* NULL also if the node restarted in between, which brings every interface up. */
static struct log_event *find_carrier_return(const struct log_timeline *timeline, const struct log_event *down)
{
	const struct event_query later = {KIND(FACT_NIC_UP) | KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT) |
						  KIND(FACT_FENCED) | KIND(FACT_WATCHDOG_EXPIRED) |
						  KIND(FACT_SBD_RESET),
					  NULL, down->ms, down->ms + CARRIER_LOSS_MAX_MS};

	EACH_MATCH(timeline, event, later) {
		const struct log_node *node = timeline_subject(timeline, event);

		if (event < down || (node && node != down->node))
			continue;
		if (event->fact->kind != FACT_NIC_UP)
			return NULL;
		if (is_same_card(down, event))
			return event;
	}
	return NULL;
}

void note_carrier_loss(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;

	if (incident->cause != CAUSE_NETWORK || incident->duration_ms || timeline->lacks_times)
		return;
	for (uint32_t i = 0; i < incident->evidence_count; i++) {
		const struct log_event *down = incident->evidence[i];
		struct log_event *up = down->fact->kind == FACT_NIC_DOWN ? find_carrier_return(timeline, down) : NULL;
		bool fails_again;

		if (!up || up->ms - down->ms < SECOND_MS)
			continue;
		fails_again = first_event(timeline, KIND(FACT_NIC_DOWN), down->node, up->ms + 1, up->ms + MINUTE_MS);
		incident_cite(incident, up);
		CLAIM(incident, NOTE_CARD_BACK, .node = down->node, .ms = up->ms - down->ms, .n = fails_again);
		incident->nic_down_ms = fails_again ? 0 : up->ms - down->ms;
		return;
	}
}
