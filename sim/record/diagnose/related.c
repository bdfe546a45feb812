/*
 * One fault often leaves several kinds of message, and each finder makes an incident of its own kind. relations[] says
 * when such a part belongs to another incident, and how that then shows it.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define SAME_FENCE_MS (30 * SECOND_MS)
#define ELECTION_MS (30 * SECOND_MS) /* until a new DC has run the scheduler */
#define RESET_MS (90 * SECOND_MS)    /* from sbd's last complaint */
#define NEAR_MS MINUTE_MS
#define ATTEMPT_MS (10 * MINUTE_MS) /* to fence, to join, or to start a guest */
#define CAUSES_JOIN (CAUSE(CAUSE_NOT_JOINED) | CAUSE(CAUSE_WRONG_KEY))
#define CAUSES_LOSS (CAUSE(CAUSE_PACKET_LOSS) | CAUSE(CAUSE_MTU))
#define CAUSES_LINK (CAUSE(CAUSE_LINK_FAILURE) | CAUSE(CAUSE_LINK_FLAPS))

#define EACH_EVIDENCE(incident, event)                                         \
	for (const struct log_event *const *at = (incident)->evidence, *event; \
	     at < (incident)->evidence + (incident)->evidence_count && (event = *at); at++)

struct incident_pair {
	struct diagnosis *diagnosis;
	const struct log_timeline *timeline;
	struct incident *whole;
	const struct incident *part;
	const struct log_event *event; /* of the part */
};

static bool is_status(const struct log_event *event)
{
	return event->fact->kind == FACT_STATUS;
}

/* Status output often shows only an id or nothing, and a log only a name. */
static bool may_be_same(const struct log_node *one, const struct log_node *other)
{
	return one == other || !((one->nodeid && other->nodeid) || (one->name && other->name));
}

static bool is_near(const struct incident_pair *pair, int64_t within_ms)
{
	return llabs(pair->whole->event->ms - pair->event->ms) <= within_ms;
}

/* ---- fencing and sbd ---- */

static bool is_notice_of_fencing(const struct incident_pair *pair)
{
	EACH_EVIDENCE(pair->whole, fence)
	if (fence->fact->kind == FACT_FENCED && llabs(fence->ms - pair->event->ms) <= SAME_FENCE_MS &&
	    timeline_subject(pair->timeline, fence) == pair->event->node)
		return true;
	return false;
}

/* To a node that continues after a pause, it is the others that have failed. */
static bool follows_own_pause(const struct incident_pair *pair)
{
	return pair->whole->cause == CAUSE_PAUSE && pair->whole->was_dropped && pair->whole->end_ms != NO_TIME &&
	       ids_have(&pair->whole->nodes, pair->event->node->nodeid) && pair->event->ms >= pair->whole->begin_ms &&
	       pair->event->ms <= pair->whole->end_ms + ELECTION_MS;
}

static bool precedes_reset(const struct incident_pair *pair)
{
	const uint64_t kinds = KIND(FACT_SBD_RESET) | KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_MACHINE_BOOT);
	const struct incident *whole = pair->whole;

	if (whole->cause != CAUSE_WATCHDOG || whole->event->ms < pair->part->begin_ms ||
	    whole->event->ms > pair->part->end_ms + RESET_MS)
		return false;
	EACH_EVIDENCE(whole, event)
	if (KIND(event->fact->kind) & kinds && event->node == pair->event->node)
		return true;
	return false;
}

static bool reopens_lost_disk(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;

	return pair->event->fact->detail == STATEMENT_SBD_NO_DISK &&
	       whole->event->fact->detail == STATEMENT_SBD_DISK && whole->event->node == pair->event->node &&
	       whole->event < pair->event && pair->event->ms <= whole->end_ms + NEAR_MS;
}

/* Pacemaker fences a node on which a stop has failed, and names the resource in its reason. */
static bool is_reason_of_fencing(const struct incident_pair *pair)
{
	const struct log_event *stop = pair->event;

	EACH_EVIDENCE(pair->whole, fence)
	{
		const char *reason = pair->whole->cause == CAUSE_FENCING ? fence_reason(fence) : NULL;

		if (reason && fence->fact->name && llabs(fence->ms - stop->ms) <= SAME_FENCE_MS &&
		    strcmp(fence->fact->name, stop->fact->place) == 0 &&
		    (strstr(reason, stop->fact->name) || strstr(reason, "resource failure")))
			return true;
	}
	return false;
}

static bool names_same(const struct incident_pair *pair)
{
	const char *one = pair->whole->event->fact->name, *other = pair->event->fact->name;

	return one && other && strcmp(one, other) == 0;
}

static bool was_fenced(const struct incident_pair *pair)
{
	return pair->whole->cause == CAUSE_FENCING && names_same(pair);
}

static bool answers_request(const struct incident_pair *pair)
{
	return was_fenced(pair) && is_near(pair, SAME_FENCE_MS);
}

static const struct log_event *find_fencing(const struct incident *incident, enum fact_kind result,
					    const char *target)
{
	EACH_EVIDENCE(incident, fence)
	if (fence->fact->kind == result && fence->fact->name && strcmp(fence->fact->name, target) == 0)
		return fence;
	return NULL;
}

/* Only the DC logs the reason. The other nodes see the failed stop, and then that the node falls silent and is fenced. */
static bool precedes_silence(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;

	return whole->cause == CAUSE_UNKNOWN && pair->event->ms <= whole->event->ms &&
	       pair->event->ms >= whole->begin_ms - SAME_FENCE_MS &&
	       find_fencing(whole, FACT_FENCED, pair->event->fact->place);
}

/* Status output has no time, so any failure to fence that node accounts for it. */
static bool shows_failed_fencing(const struct incident_pair *pair)
{
	const struct log_event *failure =
		pair->whole->fencing == FACT_FENCE_FAILED
			? find_fencing(pair->whole, FACT_FENCE_FAILED, pair->event->fact->name)
			: NULL;

	return failure && (is_status(pair->event) || llabs(failure->ms - pair->event->ms) <= SAME_FENCE_MS);
}

static bool lacks_fence_device(const struct incident_pair *pair)
{
	return pair->whole->is_statement && pair->whole->event->fact->detail == STATEMENT_NO_FENCE_DEVICE &&
	       pair->part->is_statement && pair->event->fact->detail == STATEMENT_UNCLEAN;
}

/* ---- quorum, and nodes that are missing ---- */

static bool still_lacks_device(const struct incident_pair *pair)
{
	return pair->part->cause == CAUSE_DEVICE_LOST && is_status(pair->event) &&
	       pair->whole->cause == CAUSE_DEVICE_LOST && !is_status(pair->whole->event);
}

static bool follows_tls_failure(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_DEVICE_LOST &&
	       pair->whole->event->fact->detail == STATEMENT_DEVICE_CERTIFICATE &&
	       pair->whole->event->node == pair->event->node && is_near(pair, NEAR_MS);
}

static bool follows_quorum_loss(const struct incident_pair *pair)
{
	const struct log_event *event = pair->event;

	EACH_EVIDENCE(pair->whole, loss)
	if (pair->whole->was_dropped && !is_status(event) && loss->fact->kind == FACT_QUORATE &&
	    !loss->fact->number && loss->node == event->node && loss->ms <= event->ms &&
	    event->ms - loss->ms <= ELECTION_MS)
		return true;
	return false;
}

static const struct log_event *last_of(const struct incident_pair *pair, uint64_t kinds, const struct log_node *node)
{
	return timeline_last(pair->timeline, (struct event_query){kinds, node, -NO_TIME, NO_TIME});
}

static bool is_lasting_absence(const struct incident *incident)
{
	return incident->was_dropped && incident->end_ms == NO_TIME;
}

/* The whole is a failure to join, and the log of the part's node ends without another member or quorum. */
static bool leaves_alone(const struct incident_pair *pair)
{
	if (!(CAUSE(pair->whole->cause) & CAUSES_JOIN) ||
	    !(is_status(pair->event) || (pair->event->ms >= pair->whole->event->ms && is_near(pair, ATTEMPT_MS))))
		return false;
	EACH_EVIDENCE(pair->whole, event)
	if (may_be_same(event->node, pair->event->node)) {
		const struct log_event *ring = last_of(pair, KIND(FACT_RING), event->node);
		const struct log_event *quorum = last_of(pair, KINDS_QUORUM, event->node);

		return (!ring || ring->fact->list.count == 1) && !(quorum && quorum->fact->number);
	}
	return false;
}

static bool lacks_quorum_alone(const struct incident_pair *pair)
{
	return pair->part->cause == CAUSE_NO_QUORUM && (is_status(pair->event) || pair->part->is_statement) &&
	       leaves_alone(pair);
}

static bool still_lacks_quorum(const struct incident_pair *pair)
{
	if (pair->part->cause != CAUSE_NO_QUORUM || !is_status(pair->event) || !is_lasting_absence(pair->whole))
		return false;
	EACH_EVIDENCE(pair->whole, loss)
	if (loss->fact->kind == FACT_QUORATE && may_be_same(loss->node, pair->event->node) &&
	    loss == last_of(pair, KIND(FACT_QUORATE), loss->node))
		return !loss->fact->number;
	return false;
}

/* Pacemaker only logs that quorum is missing; the status output of its node tells why. */
static bool is_still_blocked(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;
	const struct log_event *quorum = last_of(pair, KINDS_QUORUM, pair->event->node);

	return whole->event->fact->detail == STATUS_BLOCKED && whole->event->node == pair->event->node &&
	       !(quorum && quorum > pair->event);
}

static bool lacks_outdated_node(const struct incident_pair *pair)
{
	return pair->event->fact->detail == STATUS_BLOCKED && pair->whole->event->fact->kind == FACT_OLD_CONFIG;
}

/* The status output is from the time of an absence that has ended since. */
static bool shows_past_ring(const struct incident_pair *pair)
{
	return pair->part->status_seq && pair->whole->was_dropped && pair->whole->end_ms != NO_TIME &&
	       pair->whole->event->fact->seq == pair->part->status_seq;
}

static bool is_still_absent(const struct incident_pair *pair)
{
	const struct log_node *node = timeline_subject(pair->timeline, pair->event);

	return node && is_lasting_absence(pair->whole) && ids_have(&pair->whole->nodes, node->nodeid);
}

/* No link to these peers works. */
static bool lacks_absent_peers(const struct incident_pair *pair)
{
	const struct ids *peers = &pair->part->peers;

	return peers->count && pair->part->cause == CAUSE_UNKNOWN &&
	       (leaves_alone(pair) ||
		(is_lasting_absence(pair->whole) && pair->whole->cause == CAUSE_NETWORK &&
		 ids_have(&pair->whole->nodes, pair->event->node->nodeid)) ||
		((is_lasting_absence(pair->whole) || pair->whole->is_lone_start) &&
		 !ids_without(pair->timeline->record, peers, &pair->whole->nodes).count));
}

static bool is_old_file_in_status(const struct incident *incident)
{
	return incident->event->fact->detail == STATUS_CONFIG_VERSION;
}

/* Both are status output, and the part shows what a missing node or quorum entails. */
static bool shows_same_split(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole, *part = pair->part;

	if (!is_status(whole->event) || !is_status(pair->event) ||
	    !(is_old_file_in_status(whole) || whole->event->fact->detail == STATUS_BLOCKED))
		return false;
	if (pair->event->fact->detail == STATUS_BLOCKED)
		return is_old_file_in_status(whole) ||
		       (whole->event < pair->event && whole->event->node != pair->event->node);
	return pair->event->fact->detail == STATEMENT_NEEDS_QUORUM ||
	       pair->event->fact->detail == STATEMENT_UNCLEAN || (part->peers.count && part->cause == CAUSE_UNKNOWN);
}

/* ---- joins ---- */

static bool is_refused_start(const struct incident_pair *pair)
{
	const struct log_event *refusal = pair->whole->event;
	const struct fact *fact = refusal->fact;

	return pair->part->is_lone_start && refusal->ms >= pair->part->evidence[0]->ms && is_near(pair, ATTEMPT_MS) &&
	       (fact->kind == FACT_REJECTED_PACKET || fact->kind == FACT_BAD_PACKET ||
		fact->detail == STATEMENT_FIREWALL || fact->detail == STATEMENT_SEND_DENIED ||
		fact->detail == STATEMENT_CANNOT_BIND);
}

static uint64_t cited_kinds(const struct incident *incident)
{
	uint64_t kinds = 0;

	EACH_EVIDENCE(incident, event)
	kinds |= event->node == incident->event->node ? KIND(event->fact->kind) : 0;
	return kinds;
}

static bool is_other_side(const struct incident_pair *pair)
{
	const struct log_event *first = pair->whole->event;

	return CAUSE(pair->part->cause) & CAUSES_JOIN && pair->whole->cause == pair->part->cause &&
	       first < pair->event && first->node != pair->event->node && is_near(pair, ATTEMPT_MS) &&
	       first->fact->detail == pair->event->fact->detail &&
	       cited_kinds(pair->whole) == cited_kinds(pair->part);
}

static bool is_other_refusal(const struct incident_pair *pair)
{
	return !pair->part->is_lone_start && is_other_side(pair);
}

/* An old file lacks the nodes that were added since. */
static bool comes_from_old_file(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_REJECTED_PACKET && pair->whole->cause == CAUSE_OLD_CONFIG &&
	       pair->whole->event->node == pair->event->node && is_near(pair, NEAR_MS);
}

/* ---- the network ---- */

static bool shows_same_link(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole, *part = pair->part;
	const struct log_event *down = whole->event;

	return is_status(pair->event) && part->cause == CAUSE_LINK_FAILURE && CAUSE(whole->cause) & CAUSES_LINK &&
	       down->fact->kind == FACT_LINK_DOWN && down->fact->number == part->link &&
	       (!down->fact->nodeid ||
		(may_be_same(down->node, pair->event->node) &&
		 (!part->peers.count || ids_have(&part->peers, down->fact->nodeid))) ||
		(pair->event->node->nodeid == down->fact->nodeid && ids_have(&part->peers, down->node->nodeid)));
}

static bool shows_other_end(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole, *part = pair->part;

	return whole->cause == part->cause && whole->link == part->link && whole->peers.count >= part->peers.count &&
	       ids_have(&whole->peers, pair->event->node->nodeid) &&
	       ids_have(&part->peers, whole->event->node->nodeid);
}

/* Within a minute of the lines that show the whole, apart from those of a later return or boot. */
static bool is_during(const struct incident_pair *pair, int64_t ms)
{
	const uint64_t kinds = KINDS_TOKEN | KINDS_PAUSE | KINDS_MTU | KIND(FACT_LINK_DOWN) | KIND(FACT_RETRANSMIT);
	const struct log_event *first = pair->whole->event;
	const struct event_query around = {KIND(FACT_LINK_DOWN), first->node, ms - NEAR_MS, ms + NEAR_MS};

	if (first->fact->kind == FACT_RETRANSMIT && ms >= first->ms && ms <= pair->whole->end_ms)
		return true;
	EACH_EVIDENCE(pair->whole, event)
	if (KIND(event->fact->kind) & kinds && llabs(event->ms - ms) <= NEAR_MS)
		return true;
	/* It cites only the first and the last failure. */
	return pair->whole->cause == CAUSE_LINK_FLAPS && ms >= first->ms &&
	       ms <= pair->whole->evidence[pair->whole->evidence_count - 1]->ms &&
	       timeline_first(pair->timeline, around);
}

static bool is_slight_loss(const struct incident_pair *pair)
{
	const uint32_t causes =
		CAUSES_LINK | CAUSES_LOSS | CAUSE(CAUSE_NETWORK) | CAUSE(CAUSE_TOKEN_LOSS) | CAUSE(CAUSE_PAUSE);

	return pair->part->is_slight && !pair->timeline->lacks_times && CAUSE(pair->whole->cause) & causes &&
	       !pair->whole->is_slight && is_during(pair, pair->event->ms) && is_during(pair, pair->part->end_ms);
}

/* An excerpt may keep only the first and the last lines of a flood, and the last are not harmless. */
static bool continues_retransmits(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;

	return pair->part->is_slight && !pair->timeline->lacks_times && whole->cause == CAUSE_PACKET_LOSS &&
	       !whole->is_slight && whole->event->fact->kind == FACT_RETRANSMIT &&
	       whole->event->node == pair->event->node && whole->end_ms < pair->event->ms &&
	       pair->event->ms - whole->end_ms <= SAME_LIST_MS;
}

/* A path that loses packets also loses knet's pings. */
static bool is_lost_ping(const struct incident_pair *pair)
{
	if (pair->part->cause != CAUSE_NETWORK || pair->event->fact->kind != FACT_LINK_DOWN ||
	    pair->timeline->lacks_times || pair->whole->cause != CAUSE_PACKET_LOSS || pair->whole->is_slight)
		return false;
	EACH_EVIDENCE(pair->part, event)
	if (event->fact->kind == FACT_NIC_DOWN)
		return false;
	return is_during(pair, pair->event->ms);
}

/* Retransmissions that go on until a node leaves because of them. */
static bool leads_to_departure(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_RETRANSMIT && pair->whole->was_dropped &&
	       pair->part->cause == pair->whole->cause && pair->event < pair->whole->event &&
	       pair->whole->begin_ms - pair->part->end_ms <= NEAR_MS;
}

/* A late or lost token amid retransmissions is no second episode. */
static bool interrupts_retransmits(const struct incident_pair *pair)
{
	return KIND(pair->event->fact->kind) & KINDS_TOKEN && CAUSE(pair->part->cause) & CAUSES_LOSS &&
	       !pair->part->was_dropped && pair->whole->event->fact->kind == FACT_RETRANSMIT &&
	       pair->whole->cause == pair->part->cause && !pair->whole->is_slight && !pair->timeline->lacks_times &&
	       is_during(pair, pair->event->ms);
}

static bool follows_from_mtu(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_RETRANSMIT && pair->part->cause == CAUSE_PACKET_LOSS &&
	       !pair->part->was_dropped && pair->whole->cause == CAUSE_MTU && !pair->timeline->lacks_times &&
	       is_near(pair, ATTEMPT_MS);
}

static bool lowers_same_mtu(const struct incident_pair *pair)
{
	if (pair->event->fact->kind != FACT_PATH_MTU || pair->whole->cause != CAUSE_MTU)
		return false;
	EACH_EVIDENCE(pair->whole, event)
	if (event->fact->kind == FACT_MTU_TROUBLE && event->node == pair->event->node &&
	    event->fact->nodeid == pair->event->fact->nodeid && llabs(event->ms - pair->event->ms) <= ATTEMPT_MS)
		return true;
	return false;
}

/* ---- resources ---- */

static bool repeats_statement(const struct incident_pair *pair)
{
	const struct fact *logged = pair->whole->event->fact, *shown = pair->event->fact;

	return is_status(pair->event) && pair->part->cause == CAUSE_RESOURCE && !is_status(pair->whole->event) &&
	       (names_same(pair) || (!logged->name && !shown->name)) &&
	       (logged->detail == shown->detail ||
		(logged->detail == STATEMENT_HA_NO_NODE && shown->detail == STATEMENT_HA_RECOVERY)) &&
	       (!logged->place || !shown->place || strcmp(logged->place, shown->place) == 0);
}

static bool repeats_loopback(const struct incident_pair *pair)
{
	const struct log_event *logged = pair->whole->event;

	return is_status(pair->event) && pair->event->fact->detail == STATEMENT_LOOPBACK && !is_status(logged) &&
	       logged->fact->kind == FACT_STATEMENT && logged->fact->detail == STATEMENT_LOOPBACK &&
	       may_be_same(logged->node, pair->event->node);
}

static bool leads_to_ha_reaction(const struct incident_pair *pair)
{
	const uint32_t part = pair->event->fact->detail, whole = pair->whole->event->fact->detail;

	return (part == STATEMENT_HA_NO_STORAGE || (part == STATEMENT_HA_START_FAILED && names_same(pair))) &&
	       (whole == STATEMENT_HA_ERROR || whole == STATEMENT_HA_RELOCATED) && !is_status(pair->whole->event) &&
	       pair->whole->event > pair->event && is_near(pair, ATTEMPT_MS);
}

static bool leaves_no_node(const struct incident_pair *pair)
{
	const uint32_t failure = pair->whole->event->fact->detail;

	return pair->event->fact->detail == STATEMENT_NOWHERE && names_same(pair) &&
	       (failure == STATEMENT_START_FAILED || failure == STATEMENT_FAIL_COUNT ||
		failure == STATEMENT_FATAL_FAILURE) &&
	       (is_status(pair->whole->event) || pair->event->ms <= pair->whole->end_ms + NEAR_MS);
}

/* ---- how the whole shows the part ---- */

static void extend_summary(const struct incident_pair *pair, const char *text)
{
	pair->whole->summary = diagnosis_text(pair->diagnosis, "%s; %s", pair->whole->summary, text);
}

static void inherit_remedy(const struct incident_pair *pair)
{
	pair->whole->has_running_peer |= pair->part->has_running_peer;
	if (pair->whole->remedy)
		return;
	pair->whole->remedy = pair->part->remedy;
	pair->whole->forces_quorum = pair->part->forces_quorum;
}

static void inherit_advice(const struct incident_pair *pair)
{
	incident_add_doubt(pair->diagnosis, pair->whole, pair->part->doubt);
	inherit_remedy(pair);
}

static void as_effect(const struct incident_pair *pair)
{
	incident_note(pair->diagnosis, &pair->whole->effects,
		      is_status(pair->event) ? "From the status output: %s." : "In addition, %s.",
		      pair->part->summary);
}

static void as_same_episode(const struct incident_pair *pair)
{
	struct incident *whole = pair->whole;

	for (uint32_t i = 0; i < pair->part->effects.count; i++)
		incident_note(pair->diagnosis, &whole->effects, "%s", pair->part->effects.texts[i]);
	if (whole->evidence[0]->fact->kind == FACT_RETRANSMIT) {
		whole->event = whole->evidence[0];
		whole->begin_ms = whole->event->ms;
	}
}

static void as_later_retransmits(const struct incident_pair *pair)
{
	incident_note(pair->diagnosis, &pair->whole->effects, "More retransmissions followed later.");
}

static void as_stale_view(const struct incident_pair *pair)
{
	incident_note(pair->diagnosis, &pair->whole->effects,
		      "Afterwards, its Pacemaker took %s for failed, and could not fence it.",
		      pair->event->fact->name);
}

static void as_past_status(const struct incident_pair *pair)
{
	incident_note(pair->diagnosis, &pair->whole->effects, "From the status output of that time: %s.",
		      pair->part->summary);
}

static void as_outcome(const struct incident_pair *pair)
{
	extend_summary(pair, pair->part->summary);
	inherit_advice(pair);
}

static void as_missing_quorum(const struct incident_pair *pair)
{
	if (pair->whole->cost_quorum || pair->whole->is_lone_start || pair->whole->names_quorum)
		as_effect(pair);
	else
		extend_summary(pair, pair->part->summary);
	pair->whole->names_quorum = true;
	inherit_remedy(pair);
}

static void as_same_split(const struct incident_pair *pair)
{
	if (pair->event->fact->detail == STATUS_BLOCKED)
		extend_summary(pair, pair->part->summary);
	else
		as_effect(pair);
	pair->whole->has_running_peer |= pair->part->has_running_peer;
}

static void as_quorum_policy(const struct incident_pair *pair)
{
	incident_note(
		pair->diagnosis, &pair->whole->effects,
		"Without quorum, Pacemaker by default stops the resources in its partition, and fences no node.");
}

static void as_likely_reason(const struct incident_pair *pair)
{
	incident_conclude(pair->diagnosis, pair->whole, CAUSE_FENCING, CONFIDENCE_LIKELY,
			  "%s; then that node was fenced", pair->part->summary);
	pair->whole->doubt = "The line \"will be fenced\" on Pacemaker's DC would confirm that this was the reason.";
	for (uint32_t i = 0; i < pair->whole->evidence_count; i++) {
		const struct log_event *fence = pair->whole->evidence[i];

		if (fence_reason(fence) && !fence_follows_departure(fence)) {
			pair->whole->summary = diagnosis_text(pair->diagnosis, "%s; Pacemaker's reason: \"%s\"",
							      pair->whole->summary, fence_reason(fence));
			pair->whole->doubt = NULL;
			break;
		}
	}
}

static void as_reason(const struct incident_pair *pair)
{
	struct incident *whole = pair->whole;

	whole->summary = diagnosis_text(pair->diagnosis, "%s; %s", pair->part->summary, whole->summary);
	if (whole->confidence == CONFIDENCE_CERTAIN)
		whole->doubt = NULL;
}

static void as_missing_device(const struct incident_pair *pair)
{
	extend_summary(pair, "no device can fence it");
	pair->whole->remedy = pair->part->remedy;
}

static void as_lost_disk(const struct incident_pair *pair)
{
	if (!pair->whole->names_sbd_disk)
		extend_summary(pair, "before that, sbd could not read its disk");
	pair->whole->names_sbd_disk = true;
	inherit_advice(pair);
}

static void as_lone_start(const struct incident_pair *pair)
{
	extend_summary(pair,
		       diagnosis_text(pair->diagnosis, "%s started, and its log shows no ring with another node",
				      timeline_label(pair->timeline, pair->event->node)));
	pair->whole->has_running_peer |= pair->whole->event->node != pair->event->node;
}

static void as_other_side(const struct incident_pair *pair)
{
	extend_summary(pair, diagnosis_text(pair->diagnosis, "the log of %s shows the same",
					    timeline_label(pair->timeline, pair->event->node)));
	pair->whole->has_running_peer = true;
	incident_add_node(pair->diagnosis, pair->whole, pair->event->node);
}

/* In this order. A part belongs to the first incident for which a relation holds. */
static const struct relation {
	enum statement
		statement; /* that the part is, while the whole is none; STATEMENT_NONE: `holds` alone decides */
	bool (*holds)(const struct incident_pair *pair);
	void (*show)(const struct incident_pair *pair); /* NULL: only as evidence */
} relations[] = {
	{STATEMENT_NEEDS_QUORUM, follows_quorum_loss, as_quorum_policy},
	{STATEMENT_UNCLEAN, shows_failed_fencing, NULL},
	{STATEMENT_FENCE_HISTORY, shows_failed_fencing, NULL},
	{STATEMENT_FENCE_DEVICE_FAILED, shows_failed_fencing, as_effect},
	{STATEMENT_STOP_FAILED, is_reason_of_fencing, as_reason},
	{STATEMENT_STOP_FAILED, precedes_silence, as_likely_reason},
	{STATEMENT_NO_DEVICE_FOR_REQUEST, answers_request, as_missing_device},
	{STATEMENT_CANNOT_FENCE, follows_own_pause, as_stale_view},
	{STATEMENT_FENCED_ALIVE, is_notice_of_fencing, as_outcome},
	{STATEMENT_NONE, reopens_lost_disk, NULL},
	{STATEMENT_SBD_DISK, precedes_reset, as_lost_disk},
	{STATEMENT_NONE, lacks_fence_device, as_effect},
	{STATEMENT_NONE, follows_tls_failure, NULL},
	{STATEMENT_NONE, still_lacks_device, as_effect},
	{STATEMENT_NONE, comes_from_old_file, as_effect},
	{STATEMENT_NONE, is_other_refusal, as_other_side},
	{STATEMENT_NONE, is_refused_start, as_lone_start},
	{STATEMENT_NONE, is_other_side, as_other_side},
	{STATEMENT_NONE, shows_past_ring, as_past_status},
	{STATEMENT_NONE, still_lacks_quorum, as_missing_quorum},
	{STATEMENT_NONE, lacks_outdated_node, as_effect},
	{STATEMENT_NONE, lacks_quorum_alone, as_missing_quorum},
	{STATEMENT_UNCLEAN, leaves_alone, as_effect},
	{STATEMENT_HA_SILENT, is_still_absent, as_effect},
	{STATEMENT_HA_SILENT, was_fenced, as_effect},
	{STATEMENT_NONE, lacks_absent_peers, as_effect},
	{STATEMENT_NONE, shows_same_split, as_same_split},
	{STATEMENT_NEEDS_QUORUM, is_still_blocked, as_quorum_policy},
	{STATEMENT_NONE, shows_same_link, as_effect},
	{STATEMENT_NONE, shows_other_end, as_effect},
	{STATEMENT_NONE, interrupts_retransmits, as_same_episode},
	{STATEMENT_NONE, is_lost_ping, as_effect},
	{STATEMENT_NONE, is_slight_loss, as_effect},
	{STATEMENT_NONE, continues_retransmits, as_later_retransmits},
	{STATEMENT_NONE, leads_to_departure, NULL},
	{STATEMENT_NONE, follows_from_mtu, NULL},
	{STATEMENT_NONE, lowers_same_mtu, as_effect},
	{STATEMENT_NONE, repeats_statement, NULL},
	{STATEMENT_NONE, repeats_loopback, NULL},
	{STATEMENT_NONE, leads_to_ha_reaction, as_effect},
	{STATEMENT_NONE, leaves_no_node, as_effect},
};

static bool join(struct diagnosis *diagnosis, const struct relation *relation, struct incident *whole,
		 const struct incident *part)
{
	const struct incident_pair pair = {diagnosis, &diagnosis->timeline, whole, part, part->event};
	struct log_event *events = diagnosis->timeline.events;

	if (whole == part || (relation->statement && whole->is_statement) || !relation->holds(&pair))
		return false;
	incident_cite(whole, &events[part->event - events]);
	EACH_EVIDENCE(part, event)
	incident_cite(whole, &events[event - events]);
	whole->has_status |= is_status(part->event);
	if (relation->show)
		relation->show(&pair);
	return true;
}

static void apply(struct diagnosis *diagnosis, const struct relation *relation, struct incident **all, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		uint32_t first = i > RECENT_INCIDENTS ? i - RECENT_INCIDENTS : 0;

		if (!all[i] || (relation->statement &&
				!(all[i]->is_statement && all[i]->event->fact->detail == relation->statement)))
			continue;
		for (uint32_t k = first; all[i] && k < count && k <= i + RECENT_INCIDENTS; k++)
			if (all[k] && join(diagnosis, relation, all[k], all[i]))
				all[i] = NULL;
	}
}

void join_related(struct diagnosis *diagnosis, struct incident **all, uint32_t count)
{
	for (size_t i = 0; i < sizeof relations / sizeof *relations; i++)
		apply(diagnosis, &relations[i], all, count);
}
