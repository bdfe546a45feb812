/* What the kernel and the network managers say about a node's interfaces. */
#include <string.h>
#include <strings.h>

#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define ADDRESS_CHECK_MS (2 * SECOND_MS) /* corosync looks at its interface only after it has lost the token */
#define HANG_REPORT_MS (10 * SECOND_MS)  /* until the kernel notices that a card no longer sends */
#define TOGETHER_MS (2 * SECOND_MS)
#define CARRIER_LOSS_MAX_MS (60 * MINUTE_MS)

const struct log_event *cite_network_card(struct diagnosis *diagnosis, struct incident *incident,
					  const struct log_node *node, int64_t until_ms)
{
	struct log_event *card = timeline_first(
		&diagnosis->timeline,
		(struct event_query){KIND(FACT_NIC_DOWN), node, incident->begin_ms - 5 * SECOND_MS, until_ms});
	const struct event_query later = {KIND(FACT_NIC_DOWN), node, until_ms, incident->begin_ms + HANG_REPORT_MS};
	const struct event_query next = {KIND(FACT_NIC_DOWN), node, until_ms, until_ms + ADDRESS_CHECK_MS};

	card = card ? card : timeline_nearest(&diagnosis->timeline, later, SIGN_CARD_HANGS, until_ms);
	card = card ? card : timeline_nearest(&diagnosis->timeline, next, SIGN_NO_ADDRESS, until_ms);
	card = card ? card
		    : timeline_first_sign(&diagnosis->timeline, SIGN_PORT_DISABLED, node,
					  incident->begin_ms - 2 * SECOND_MS, incident->begin_ms + 2 * SECOND_MS);
	incident_cite(incident, card);
	return card;
}

/* A card also loses its link when the machine at the other end of a direct cable goes down. */
struct log_event *find_other_card(const struct log_timeline *timeline, const struct log_event *card)
{
	const struct event_query around = {KIND(FACT_NIC_DOWN), NULL, card->ms - TOGETHER_MS, card->ms + TOGETHER_MS};

	EACH_EVENT(timeline, other, around)
	if (other->node != card->node && !other->fact->detail && !card->fact->detail)
		return other;
	return NULL;
}

void note_card_failure(const struct log_timeline *timeline, struct incident *incident, const struct log_event *card)
{
	struct log_event *other = find_other_card(timeline, card);

	incident_cite(incident, other);
	if (other) {
		incident->doubt = "That interfaces of two nodes went down together points to a cable that connects "
				  "them directly, or to a switch that they share.";
	} else if (card->fact->detail == SIGN_TAKEN_DOWN) {
		incident->doubt =
			"A command such as ifdown took the interface down. That also removes corosync's address, so "
			"it is no test of a network failure: block the ports in the firewall instead.";
	} else if (card->fact->detail == SIGN_NO_ADDRESS) {
		incident->doubt =
			"The interface lost its address, or was taken down. ifdown, a restart of the network "
			"service, an expired DHCP lease, and NetworkManager after a loss of the carrier all do that.";
	} else if (card->fact->detail == SIGN_PORT_DISABLED) {
		incident->doubt = "A bridge disables a port whose interface loses its carrier, is removed, or is "
				  "reconfigured. With STP, it also blocks one after a change of the topology, and "
				  "resumes only after twice the forward delay.";
	} else if (card->fact->detail == SIGN_CARD_HANGS) {
		incident->doubt = "The kernel reports a hang of the card, which usually points to its driver, "
				  "firmware or offloading, rather than to the cable.";
		incident->remedy =
			"Try another kernel or firmware, or turn offloading off (ethtool -K CARD tso off gso off).";
	} else {
		incident->doubt = "The card, its cable and the port at the other end all look the same from here. If "
				  "other nodes lost their links too, suspect the switch.";
	}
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

	EACH_EVENT(timeline, event, later)
	{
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

void note_carrier_loss(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	if (incident->cause != CAUSE_NETWORK || incident->duration_ms || timeline->lacks_times)
		return;
	for (uint32_t i = 0; i < incident->evidence_count; i++) {
		const struct log_event *down = incident->evidence[i];
		struct log_event *up = down->fact->kind == FACT_NIC_DOWN ? find_carrier_return(timeline, down) : NULL;
		bool fails_again;

		if (!up || up->ms - down->ms < SECOND_MS)
			continue;
		fails_again = timeline_first(timeline, (struct event_query){KIND(FACT_NIC_DOWN), down->node,
									    up->ms + 1, up->ms + MINUTE_MS});
		incident_cite(incident, up);
		incident_note(diagnosis, &incident->effects, "The interface of %s was up again after %s%s.",
			      timeline_label(timeline, down->node), timeline_duration(timeline, up->ms - down->ms),
			      fails_again ? ", but the node soon reported another failure of an interface" : "");
		incident->nic_down_ms = fails_again ? 0 : up->ms - down->ms;
		return;
	}
}
