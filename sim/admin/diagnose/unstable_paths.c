/* A path that fails again and again within minutes is one incident, however many rings it breaks. */
#include "sim/admin/diagnose/incident.h"

#define FAILURES_MIN 3u
#define GAP_MS (2 * MINUTE_MS)
#define KINDS_OTHER_CAUSE (KIND(FACT_BOOT) | KIND(FACT_STOPPING) | KIND(FACT_NOT_SCHEDULED))
#define KINDS_SYMPTOM \
	(KINDS_LINK | KINDS_TOKEN | KINDS_MTU | KIND(FACT_RETRANSMIT) | KIND(FACT_RING) | KIND(FACT_PROCESS_PAUSE))

struct unstable_period {
	struct log_event *first, *last;
	uint32_t *failures; /* by node: of the links from and to it */
	uint32_t links;     /* a bit for each link number */
};

static struct unstable_period follow_failures(const struct log_timeline *timeline, struct log_event *first,
					      uint32_t *failures)
{
	struct unstable_period period = {first, first, failures, 0};
	struct log_event *event = first;

	for (uint32_t i = 0; i < timeline->node_count; i++)
		failures[i] = 0;
	while (event && event->fact->kind == FACT_LINK_DOWN) {
		const struct log_node *peer = timeline_node(timeline, event->fact->nodeid);

		period.last = event;
		period.links |= LINK_BIT(event);
		failures[event->node - timeline->nodes]++;
		if (peer)
			failures[peer - timeline->nodes]++;
		event = next_event(timeline, event, KIND(FACT_LINK_DOWN) | KINDS_OTHER_CAUSE, NULL,
				   event->ms + GAP_MS);
	}
	return period;
}

/* Failures that begin within a token timeout of each other are one. */
static uint32_t count_failures(const struct log_timeline *timeline, const struct unstable_period *period)
{
	uint32_t count = 1;

	for (const struct log_event *event = period->first, *begin = event; event <= period->last; event++)
		if (event->fact->kind == FACT_LINK_DOWN && event->ms - begin->ms > timeline->token_ms &&
		    !is_peer_absent(timeline, event, true)) {
			begin = event;
			count++;
		}
	return count;
}

/* NULL unless one node has clearly more failed links than any other. */
static const struct log_node *find_worst_node(const struct log_timeline *timeline,
					      const struct unstable_period *period)
{
	uint32_t worst = 0, second = 0;

	for (uint32_t i = 1; i < timeline->node_count; i++)
		worst = period->failures[i] > period->failures[worst] ? i : worst;
	for (uint32_t i = 0; i < timeline->node_count; i++)
		second = i != worst && period->failures[i] > second ? period->failures[i] : second;
	return 4 * period->failures[worst] >= 5 * second ? &timeline->nodes[worst] : NULL;
}

/* Separate outages of some seconds each are better explained one by one, with their lengths. */
static bool shows_packet_loss(const struct log_timeline *timeline, struct event_query query)
{
	query.kinds = KINDS_MTU | KIND(FACT_RETRANSMIT);
	EACH_MATCH(timeline, event, query)
		if (event->fact->kind == FACT_MTU_TROUBLE || is_real_retransmit(timeline, event))
			return true;
	return false;
}

/* An outage takes a link down at both ends; a lost ping only at one. */
static bool has_one_sided_failure(const struct log_timeline *timeline, const struct unstable_period *period)
{
	EACH_EVENT(timeline, down, KIND(FACT_LINK_DOWN), NULL, period->first->ms, period->last->ms) {
		const struct log_node *peer = timeline_node(timeline, down->fact->nodeid);

		if (peer && peer->kinds & KIND(FACT_LINK_DOWN) && log_covers(peer, down->ms, down->ms + 1) &&
		    !first_event(timeline, KIND(FACT_LINK_DOWN), peer, down->ms - timeline->token_ms / 2,
				 down->ms + timeline->token_ms / 2))
			return true;
	}
	return false;
}

static void note_effects(struct incident *incident, struct event_query query)
{
	const struct log_timeline *timeline = incident->timeline;

	query.kinds = KIND(FACT_RING);
	EACH_MATCH(timeline, event, query) {
		if (event->fact->left.count && !incident->was_dropped)
			incident_cite(incident, event);
		incident->was_dropped |= event->fact->left.count != 0;
	}
	CLAIM(incident, NOTE_UNSTABLE_MEMBERS);
	note_quorum_losses(incident, query.from_ms, query.to_ms);
}

static void explain_period(struct diagnosis *diagnosis, const struct unstable_period *period)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct event_query query = {KINDS_TOKEN, NULL, period->first->ms - timeline->token_ms,
				    period->last->ms + 2 * (int64_t)timeline->token_ms + timeline->consensus_ms};
	struct log_event *token = timeline_first(timeline, query);
	const struct log_node *worst = find_worst_node(timeline, period);
	uint32_t count = count_failures(timeline, period);
	struct incident *incident;

	if (!token || count < FAILURES_MIN || (uint32_t)__builtin_popcount(period->links) < timeline->link_count)
		return;
	if (first_event(timeline, KINDS_OTHER_CAUSE, NULL, query.from_ms, query.to_ms) ||
	    !(shows_packet_loss(timeline, query) || has_one_sided_failure(timeline, period)))
		return;
	incident = incident_open(diagnosis, period->first);
	incident_add_node(incident, worst);
	for (uint32_t i = 0; !worst && i < timeline->node_count; i++)
		incident_add_node(incident, period->failures[i] ? &timeline->nodes[i] : NULL);
	incident_cite(incident, period->first);
	incident_cite(incident, token);
	incident_cite(incident, period->last);
	(void)cite_network_card(incident, NULL, query.to_ms);
	CLAIM(incident, VARIANT_UNSTABLE_PATH, .node = worst, .n = count, .ms = period->last->ms - period->first->ms);
	note_effects(incident, query);
	query.kinds = KINDS_SYMPTOM;
	timeline_explain(timeline, query);
	query.kinds = KINDS_MTU;
	query.to_ms += GAP_MS;
	timeline_explain(timeline, query);
}

void find_unstable_paths(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	uint32_t *failures = take(&timeline->record->reading, timeline->node_count, sizeof *failures);

	for (uint32_t i = 0; i < timeline->count; i++) {
		struct unstable_period period;

		if (timeline->events[i].fact->kind != FACT_LINK_DOWN)
			continue;
		period = follow_failures(timeline, &timeline->events[i], failures);
		explain_period(diagnosis, &period);
		i = (uint32_t)(period.last - timeline->events);
	}
}
