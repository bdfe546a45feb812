/*
 * One fault often leaves several kinds of message, and each finder makes an incident of its own kind. relations[] says
 * when such a part belongs to another incident, and how that then shows it.
 */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/admin/diagnose/incident.h"

#define SAME_FENCE_MS (30 * SECOND_MS)
#define ELECTION_MS (30 * SECOND_MS) /* until a new DC has run the scheduler */
#define RESET_MS (90 * SECOND_MS)    /* from sbd's last complaint */
#define NEAR_MS MINUTE_MS
#define ATTEMPT_MS (10 * MINUTE_MS) /* to fence, to join, or to start a guest */
#define CAUSES_JOIN (CAUSE(CAUSE_NOT_JOINED) | CAUSE(CAUSE_WRONG_KEY))
#define CAUSES_LOSS (CAUSE(CAUSE_PACKET_LOSS) | CAUSE(CAUSE_MTU))
#define CAUSES_LINK (CAUSE(CAUSE_LINK_FAILURE) | CAUSE(CAUSE_LINK_FLAPS))

struct incident_pair {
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

/* Pacemaker fences a node on which a stop has failed, and names the resource in its reason. */
static bool is_reason_of_fencing(const struct incident_pair *pair)
{
	const struct log_event *stop = pair->event;

	EACH_EVIDENCE(pair->whole, fence) {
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

static bool has_same_place(const struct incident_pair *pair)
{
	return is_same_name(pair->whole->event->fact->place, pair->event->fact->place);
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

/* ---- quorum, and nodes that are missing ---- */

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
	return last_event(pair->timeline, kinds, node, -NO_TIME, NO_TIME);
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
	return pair->part->cause == CAUSE_NO_QUORUM && (is_status(pair->event) || is_stated(pair->part)) &&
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
		((is_lasting_absence(pair->whole) || pair->whole->variant == VARIANT_LONE_START) &&
		 !ids_without(pair->timeline->record, peers, &pair->whole->nodes).count));
}

/* Both are status output, and the part shows what a missing node or quorum entails. */
static bool shows_same_split(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole, *part = pair->part;

	if (!is_status(whole->event) || !is_status(pair->event) ||
	    !(whole->variant == VARIANT_OLDER_CONFIG_IN_STATUS || whole->event->fact->detail == STATUS_BLOCKED))
		return false;
	if (pair->event->fact->detail == STATUS_BLOCKED)
		return whole->variant == VARIANT_OLDER_CONFIG_IN_STATUS ||
		       (whole->event < pair->event && whole->event->node != pair->event->node);
	return pair->event->fact->detail == STATEMENT_NEEDS_QUORUM ||
	       pair->event->fact->detail == STATEMENT_UNCLEAN || (part->peers.count && part->cause == CAUSE_UNKNOWN);
}

/* ---- joins ---- */

static bool is_refused_start(const struct incident_pair *pair)
{
	return pair->whole->event->ms >= pair->part->evidence[0]->ms && is_near(pair, ATTEMPT_MS);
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

	return !pair->timeline->lacks_times && CAUSE(pair->whole->cause) & causes &&
	       pair->whole->variant != VARIANT_FEW_PACKETS_LOST && is_during(pair, pair->event->ms) &&
	       is_during(pair, pair->part->end_ms);
}

/* An excerpt may keep only the first and the last lines of a flood, and the last are not harmless. */
static bool continues_retransmits(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;

	return !pair->timeline->lacks_times && whole->cause == CAUSE_PACKET_LOSS &&
	       whole->variant != VARIANT_FEW_PACKETS_LOST && whole->event->fact->kind == FACT_RETRANSMIT &&
	       whole->event->node == pair->event->node && whole->end_ms < pair->event->ms &&
	       pair->event->ms - whole->end_ms <= SAME_LIST_MS;
}

/* A path that loses packets also loses knet's pings. */
static bool is_lost_ping(const struct incident_pair *pair)
{
	if (pair->part->cause != CAUSE_NETWORK || pair->event->fact->kind != FACT_LINK_DOWN ||
	    pair->timeline->lacks_times || pair->whole->cause != CAUSE_PACKET_LOSS ||
	    pair->whole->variant == VARIANT_FEW_PACKETS_LOST)
		return false;
	return !incident_cited(pair->part, KIND(FACT_NIC_DOWN), 0) && is_during(pair, pair->event->ms);
}

/* Retransmissions that go on until a node leaves because of them. */
static bool leads_to_departure(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_RETRANSMIT && pair->whole->was_dropped &&
	       pair->part->cause == pair->whole->cause && pair->event < pair->whole->event &&
	       pair->whole->begin_ms - pair->part->end_ms <= NEAR_MS;
}

static bool is_only_retransmits(const struct incident_pair *pair)
{
	return pair->event->fact->kind == FACT_RETRANSMIT && !pair->part->was_dropped && !pair->timeline->lacks_times;
}

/* A late or lost token amid retransmissions is no second episode. */
static bool interrupts_retransmits(const struct incident_pair *pair)
{
	return KIND(pair->event->fact->kind) & KINDS_TOKEN && CAUSE(pair->part->cause) & CAUSES_LOSS &&
	       !pair->part->was_dropped && pair->whole->event->fact->kind == FACT_RETRANSMIT &&
	       pair->whole->cause == pair->part->cause && pair->whole->variant != VARIANT_FEW_PACKETS_LOST &&
	       !pair->timeline->lacks_times && is_during(pair, pair->event->ms);
}

static bool lowers_same_mtu(const struct incident_pair *pair)
{
	if (pair->event->fact->kind != FACT_PATH_MTU || pair->whole->cause != CAUSE_MTU)
		return false;
	EACH_EVIDENCE(pair->whole, event)
		if (event->fact->kind == FACT_MTU_TROUBLE && event->node == pair->event->node &&
		    event->fact->nodeid == pair->event->fact->nodeid &&
		    llabs(event->ms - pair->event->ms) <= ATTEMPT_MS)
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

/* Pacemaker stops a resource that has failed, and fences the node if that fails too. */
static bool leads_to_fencing(const struct incident_pair *pair)
{
	const struct log_event *stop = incident_cited(pair->whole, 0, STATEMENT_STOP_FAILED);

	return stop && is_same_name(stop->fact->name, pair->event->fact->name) &&
	       is_same_name(stop->fact->place, pair->event->fact->place) &&
	       !incident_has(pair->part, NOTE_OLD_FAILURE) && stop > pair->event &&
	       stop->ms - pair->event->ms <= ATTEMPT_MS;
}

static bool is_within(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;
	const int64_t end_ms = whole->end_ms == NO_TIME ? whole->event->ms + ATTEMPT_MS : whole->end_ms + ELECTION_MS;

	return pair->event->ms >= whole->begin_ms - SLACK_MS && pair->event->ms <= end_ms;
}

/* A node that is cut off or paused reports that it cannot reach others. */
static bool is_remote_symptom(const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;

	return (whole->cause == CAUSE_NETWORK || whole->cause == CAUSE_PAUSE) &&
	       whole->confidence != CONFIDENCE_GUESS && is_within(pair) &&
	       (ids_have(&whole->nodes, pair->event->node->nodeid) ||
		(!whole->nodes.count && whole->event->node == pair->event->node));
}

static bool follows_outage(const struct incident_pair *pair)
{
	return (pair->whole->was_dropped || incident_cited(pair->whole, KINDS_FENCE, 0)) && is_within(pair);
}

/* ---- how the whole shows the part, where one claim does not suffice ---- */

static void as_same_episode(const struct incident_pair *pair)
{
	struct incident *whole = pair->whole;

	if (whole->evidence[0]->fact->kind == FACT_RETRANSMIT) {
		whole->event = whole->evidence[0];
		whole->begin_ms = whole->event->ms;
	}
}

static void as_missing_quorum(const struct incident_pair *pair)
{
	struct incident *whole = pair->whole;
	const bool is_known = whole->cost_quorum || whole->variant == VARIANT_LONE_START ||
			      incident_has(whole, NOTE_PART_AS_OUTCOME);

	CLAIM(whole, is_known ? NOTE_PART_AS_EFFECT : NOTE_PART_AS_OUTCOME, .part = pair->part);
}

static void as_same_split(const struct incident_pair *pair)
{
	CLAIM(pair->whole, pair->event->fact->detail == STATUS_BLOCKED ? NOTE_PART_AS_OUTCOME : NOTE_PART_AS_EFFECT,
	      .part = pair->part);
}

static void as_likely_reason(const struct incident_pair *pair)
{
	EACH_EVIDENCE(pair->whole, fence)
		if (fence_reason(fence) && !fence_follows_departure(fence)) {
			CLAIM(pair->whole, NOTE_FENCE_REASON, .name = fence_reason(fence));
			CLAIM(pair->whole, NOTE_NO_DOUBT);
			return;
		}
}

static void as_lost_disk(const struct incident_pair *pair)
{
	if (!incident_has(pair->whole, NOTE_RESET_FOR_DISK))
		CLAIM(pair->whole, NOTE_DISK_BEFORE_RESET);
}

static void as_other_side(const struct incident_pair *pair)
{
	incident_add_node(pair->whole, pair->event->node);
}

enum { SAME_NODE = 1, SAME_NAME = 2, LATER = 4, FROM_STATUS = 8 /* the part is, and the whole is not */ };

#define VARIANTS_MAX 6u
#define DEVICE_LOSSES VARIANT_DEVICE_LOST, VARIANT_DEVICE_UNREACHABLE
#define OLD_FILES VARIANT_OTHER_CONFIG, VARIANT_NEWER_CONFIG, VARIANT_OLDER_CONFIG
#define REFUSALS                                                                                         \
	VARIANT_PACKETS_REJECTED, VARIANT_PACKETS_UNREADABLE, STATEMENT_FIREWALL, STATEMENT_SEND_DENIED, \
		STATEMENT_CANNOT_BIND
#define HA_REACTIONS STATEMENT_HA_ERROR, STATEMENT_HA_RELOCATED

/* In this order. A part belongs to the first incident for which all that a row states holds. */
static const struct relation {
	uint32_t parts[VARIANTS_MAX]; /* their variants; none: any */
	bool (*holds)(const struct incident_pair *pair);
	enum claim_id claim; /* that the whole gains; 0: the part is only evidence */
	void (*show)(const struct incident_pair *pair);
	uint32_t wholes[VARIANTS_MAX]; /* none: any, but no statement if the part must be one */
	unsigned flags;
	int64_t before_ms, after_ms; /* the whole, in which the part begins; both 0: at any time */
	uint32_t causes;             /* of the whole; 0: any */
} relations[] = {
	{{STATEMENT_CANNOT_FENCE}, .wholes = {STATEMENT_NEEDS_QUORUM}, SAME_NODE, SECOND_MS, SECOND_MS},
	{{STATEMENT_CANNOT_FENCE},
	 .claim = NOTE_PART_AS_EFFECT,
	 .wholes = {STATEMENT_NO_FENCE_DEVICE},
	 0,
	 0,
	 SECOND_MS},
	{{STATEMENT_UNCLEAN}, .wholes = {STATEMENT_NO_DC}, SAME_NODE},
	{{STATEMENT_SBD_DISK, STATEMENT_SBD_FEW_DISKS},
	 .wholes = {STATEMENT_SBD_SLOT},
	 SAME_NODE,
	 SECOND_MS,
	 SECOND_MS},
	{{STATEMENT_MONITOR_FAILED}, .wholes = {STATEMENT_REMOTE_LOST}, SAME_NAME, SECOND_MS, SECOND_MS},
	{{STATEMENT_FAIL_COUNT},
	 has_same_place,
	 .wholes = {STATEMENT_STOP_FAILED, STATEMENT_START_FAILED},
	 SAME_NAME,
	 SECOND_MS,
	 SECOND_MS},
	{{STATEMENT_NEEDS_QUORUM}, follows_quorum_loss, .claim = NOTE_QUORUM_POLICY},
	{{STATEMENT_UNCLEAN, STATEMENT_FENCE_HISTORY}, .holds = shows_failed_fencing},
	{{STATEMENT_FENCE_DEVICE_FAILED}, shows_failed_fencing, .claim = NOTE_PART_AS_EFFECT},
	{{STATEMENT_STOP_FAILED}, is_reason_of_fencing, .claim = NOTE_PART_AS_REASON},
	{{STATEMENT_STOP_FAILED}, precedes_silence, VARIANT_FENCED_FOR_PART, .show = as_likely_reason},
	{{STATEMENT_NO_DEVICE_FOR_REQUEST},
	 .claim = NOTE_NO_DEVICE_FOR_IT,
	 .flags = SAME_NAME,
	 SAME_FENCE_MS,
	 SAME_FENCE_MS,
	 CAUSE(CAUSE_FENCING)},
	{{STATEMENT_CANNOT_FENCE}, follows_own_pause, .claim = NOTE_STALE_VIEW},
	{{STATEMENT_CANNOT_FENCE}, follows_quorum_loss, .claim = NOTE_QUORUM_POLICY},
	{{STATEMENT_FENCED_ALIVE}, is_notice_of_fencing, .claim = NOTE_PART_WITH_DOUBT},
	{{STATEMENT_SBD_NO_DISK}, .wholes = {STATEMENT_SBD_DISK}, SAME_NODE, 0, NEAR_MS},
	{{STATEMENT_SBD_DISK}, precedes_reset, NOTE_DOUBT_OF_PART, .show = as_lost_disk},
	{{STATEMENT_UNCLEAN}, .claim = NOTE_PART_AS_EFFECT, .wholes = {STATEMENT_NO_FENCE_DEVICE}},
	{{DEVICE_LOSSES}, .wholes = {STATEMENT_DEVICE_CERTIFICATE}, SAME_NODE, NEAR_MS, NEAR_MS},
	{{VARIANT_DEVICE_WITHOUT_VOTE},
	 .claim = NOTE_PART_AS_EFFECT,
	 .wholes = {DEVICE_LOSSES, STATEMENT_DEVICE_CERTIFICATE},
	 FROM_STATUS},
	{{VARIANT_PACKETS_REJECTED},
	 .claim = NOTE_PART_AS_EFFECT,
	 .wholes = {OLD_FILES, STATEMENT_LOCAL_CONF_NEWER},
	 SAME_NODE,
	 NEAR_MS,
	 NEAR_MS},
	{{REFUSALS}, is_other_side, NOTE_SAME_IN_OTHER_LOG, as_other_side, .wholes = {REFUSALS}},
	{{VARIANT_LONE_START}, is_refused_start, NOTE_LONE_START, .wholes = {REFUSALS}},
	{{0}, is_other_side, NOTE_SAME_IN_OTHER_LOG, .show = as_other_side},
	{{0}, shows_past_ring, .claim = NOTE_PART_AS_PAST_STATUS},
	{{0}, still_lacks_quorum, .show = as_missing_quorum},
	{{VARIANT_TOO_FEW_VOTES, VARIANT_BLOCKED_WITH_VOTES, VARIANT_BLOCKED_BY_WAIT_FOR_ALL},
	 .claim = NOTE_PART_AS_EFFECT,
	 .wholes = {OLD_FILES}},
	{{0}, lacks_quorum_alone, .show = as_missing_quorum},
	{{STATEMENT_UNCLEAN}, leaves_alone, .claim = NOTE_PART_AS_EFFECT},
	{{STATEMENT_HA_SILENT}, is_still_absent, .claim = NOTE_PART_AS_EFFECT},
	{{STATEMENT_HA_SILENT}, .claim = NOTE_PART_AS_EFFECT, .flags = SAME_NAME, .causes = CAUSE(CAUSE_FENCING)},
	{{0}, lacks_absent_peers, .claim = NOTE_PART_AS_EFFECT},
	{{0}, shows_same_split, .show = as_same_split},
	{{STATEMENT_NEEDS_QUORUM}, is_still_blocked, .claim = NOTE_QUORUM_POLICY},
	{{0}, shows_same_link, .claim = NOTE_PART_AS_EFFECT},
	{{0}, shows_other_end, .claim = NOTE_PART_AS_EFFECT},
	{{0}, interrupts_retransmits, NOTE_SAME_EPISODE, .show = as_same_episode},
	{{0}, is_lost_ping, .claim = NOTE_PART_AS_EFFECT},
	{{VARIANT_FEW_PACKETS_LOST}, is_slight_loss, .claim = NOTE_PART_AS_EFFECT},
	{{VARIANT_FEW_PACKETS_LOST}, continues_retransmits, .claim = NOTE_LATER_RETRANSMITS},
	{{0}, .holds = leads_to_departure},
	{{VARIANT_PACKETS_LOST, VARIANT_MESSAGES_STUCK, VARIANT_FEW_PACKETS_LOST},
	 .holds = is_only_retransmits,
	 .before_ms = ATTEMPT_MS,
	 ATTEMPT_MS,
	 CAUSE(CAUSE_MTU)},
	{{0}, lowers_same_mtu, .claim = NOTE_PART_AS_EFFECT},
	{{0}, .holds = repeats_statement},
	{{STATEMENT_LOOPBACK}, .wholes = {STATEMENT_LOOPBACK}, SAME_NODE | FROM_STATUS},

	{{STATEMENT_HA_START_FAILED}, .claim = NOTE_PART_AS_EFFECT, .wholes = {HA_REACTIONS}, SAME_NAME, ATTEMPT_MS},
	{{STATEMENT_NOWHERE},
	 .claim = NOTE_PART_AS_EFFECT,
	 .wholes = {STATEMENT_START_FAILED, STATEMENT_FAIL_COUNT, STATEMENT_FATAL_FAILURE},
	 SAME_NAME,
	 STATUS_MS,
	 NEAR_MS},
	/* Consequences go under their cause. */
	{{STATEMENT_MONITOR_FAILED, STATEMENT_START_FAILED, STATEMENT_PROMOTE_FAILED, STATEMENT_DEMOTE_FAILED},
	 leads_to_fencing,
	 .claim = NOTE_PART_AS_PRELUDE},
	{{DEVICE_LOSSES, STATEMENT_REMOTE_LOST, STATEMENT_NEEDS_QUORUM, STATEMENT_CANNOT_FENCE},
	 is_remote_symptom,
	 .claim = NOTE_PART_AS_EFFECT},
	{{STATEMENT_FAIL_COUNT},
	 .claim = NOTE_PART_WITH_DOUBT,
	 .wholes = {STATEMENT_MONITOR_FAILED, STATEMENT_START_FAILED, STATEMENT_PROMOTE_FAILED},
	 SAME_NAME,
	 SLACK_MS,
	 NEAR_MS},
	{{STATEMENT_NOWHERE, STATEMENT_FAIL_COUNT}, follows_outage, .claim = NOTE_NO_NODE_MEANWHILE},
	{{STATEMENT_NOWHERE},
	 .claim = NOTE_NO_NODE_MEANWHILE,
	 .wholes = {STATEMENT_START_FAILED, STATEMENT_STOP_FAILED, STATEMENT_FAIL_COUNT, STATEMENT_FATAL_FAILURE,
		    STATEMENT_NEEDS_QUORUM, STATEMENT_NO_FENCE_DEVICE},
	 0,
	 SLACK_MS,
	 NEAR_MS},
	{{STATEMENT_NOWHERE}, .claim = NOTE_PART_AS_EFFECT, .wholes = {STATEMENT_NOWHERE}, LATER, 0, NEAR_MS},
};

static bool is_among(const uint32_t variants[VARIANTS_MAX], const struct incident *incident)
{
	for (uint32_t i = 0; i < VARIANTS_MAX; i++)
		if (variants[i] == incident->variant)
			return true;
	return !*variants;
}

static bool is_related(const struct relation *relation, const struct incident_pair *pair)
{
	const struct incident *whole = pair->whole;
	const struct log_event *event = pair->event;
	const int64_t end_ms = is_stated(whole) ? whole->end_ms : whole->event->ms;

	return whole != pair->part && is_among(relation->wholes, whole) &&
	       (*relation->wholes || !*relation->parts || !is_stated(pair->part) || !is_stated(whole)) &&
	       (!(relation->flags & SAME_NODE) || (is_status(event) ? may_be_same(whole->event->node, event->node)
								    : whole->event->node == event->node)) &&
	       (!(relation->flags & SAME_NAME) || names_same(pair)) &&
	       (!(relation->flags & LATER) || event > whole->event) &&
	       (!relation->causes || relation->causes & CAUSE(whole->cause)) &&
	       (!(relation->flags & FROM_STATUS) || (is_status(event) && !is_status(whole->event))) &&
	       (!(relation->before_ms || relation->after_ms) ||
		(event->ms >= whole->event->ms - relation->before_ms && event->ms <= end_ms + relation->after_ms)) &&
	       (!relation->holds || relation->holds(pair));
}

static bool join(const struct relation *relation, struct incident *whole, const struct incident *part)
{
	const struct incident_pair pair = {whole->timeline, whole, part, part->event};

	if (!is_related(relation, &pair))
		return false;
	incident_cite(whole, &pair.timeline->events[part->event - pair.timeline->events]);
	EACH_EVIDENCE(part, event)
		incident_cite(whole, event);
	whole->has_status |= is_status(part->event);
	if (relation->claim)
		CLAIM(whole, relation->claim, .part = part, .node = part->event->node,
		      .name = part->event->fact->name);
	if (relation->show)
		relation->show(&pair);
	return true;
}

void join_related(struct incident **all, uint32_t count)
{
	for (const struct relation *row = relations; row < relations + countof(relations); row++)
		for (uint32_t i = 0; i < count; i++) {
			uint32_t k = i > RECENT_INCIDENTS ? i - RECENT_INCIDENTS : 0;

			for (; all[i] && is_among(row->parts, all[i]) && k < count && k <= i + RECENT_INCIDENTS; k++)
				if (all[k] && join(row, all[k], all[i]))
					all[i] = NULL;
		}
}
