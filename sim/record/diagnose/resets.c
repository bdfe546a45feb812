/* Fencing and watchdogs, as far as no departure accounts for them; and the quorum device. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define SAME_FENCE_MS (30 * SECOND_MS) /* several daemons on several nodes log each fencing */
#define ATTEMPT_MS (5 * MINUTE_MS)
#define LOOP_GAP_MS (20 * MINUTE_MS)
#define LOOP_FENCES_MIN 3u
#define WATCHDOG_MS (90 * SECOND_MS) /* Proxmox VE's takes 60 s; sbd's usually less */
#define REBOOT_MS (20 * MINUTE_MS)
#define DEVICE_START_MS (30 * SECOND_MS) /* for the network to come up; also longer than between two attempts */
#define KINDS_WARNING (KIND(FACT_HA_LOCK_LOST) | KIND(FACT_SBD_UNHEALTHY))
#define KINDS_FENCE (KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED) | KIND(FACT_FENCE_FAILED))

static const char *target_of(const struct log_timeline *timeline, const struct log_event *fence)
{
	return fence->fact->name   ? fence->fact->name
	       : fence->node->name ? fence->node->name
				   : timeline_label(timeline, fence->node);
}

const char *fence_reason(const struct log_event *fence)
{
	const char *at =
		fence->fact->kind == FACT_FENCE_PLANNED ? strstr(fence->fact->words, "will be fenced") : NULL;

	at = at ? at + strlen("will be fenced") : "";
	return *at == ':' || *at == ' ' ? at + strspn(at, ": ") : NULL;
}

bool fence_follows_departure(const struct log_event *fence)
{
	const char *reason = fence_reason(fence);

	return reason && (strstr(reason, "no longer part") || strstr(reason, "has not been seen") ||
			  strstr(reason, "un-expectedly down"));
}

bool is_manual_fencing(const struct log_event *fence)
{
	return KIND(fence->fact->kind) & KINDS_FENCE && strstr(fence->fact->words, " stonith_admin.");
}

#define BMC_REMEDY                                                                                                   \
	"A BMC that loses power with its node cannot confirm the fencing, and needs a second level, such as sbd or " \
	"a power switch."

const char *fencing_remedy(const struct log_event *failure)
{
	if (strstr(failure->fact->words, "Timer expired") || strcasestr(failure->fact->words, "timed out"))
		return "It timed out: stonith-timeout must exceed the time that the device needs, which for sbd is "
		       "its msgwait. " BMC_REMEDY;
	return "Check that stonith_admin --list NODE shows a device, and that the device works. " BMC_REMEDY;
}

void note_manual_fencing(struct diagnosis *diagnosis, struct incident *incident)
{
	for (uint32_t i = 0; i < incident->evidence_count; i++) {
		const struct log_event *fence = incident->evidence[i];

		if (!is_manual_fencing(fence))
			continue;
		incident_note(
			diagnosis, &incident->effects,
			strstr(fence->fact->words, " by a human ")
				? "No device confirmed the fencing: an administrator declared the node to be off."
				: "An administrator or a script requested the fencing, with stonith_admin or "
				  "pcs stonith fence.");
		if (incident->cause == CAUSE_FENCING && incident->confidence == CONFIDENCE_CERTAIN)
			incident->doubt = NULL;
		return;
	}
}

static bool is_target(const struct log_timeline *timeline, const struct log_event *fence, const struct log_node *node)
{
	return fence->fact->name && timeline_node_named(timeline, fence->fact->name) == node;
}

/* A DC that returns from a pause plans to fence the others, and then meets their DC before it has acted. */
static bool is_overtaken(const struct log_timeline *timeline, const struct log_event *plan)
{
	const struct event_query later = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_CHANGE), plan->node, plan->ms,
					  plan->ms + SECOND_MS};
	bool has_met = false;

	EACH_EVENT(timeline, event, later)
	{
		if (event->fact->kind == FACT_FENCE_PLANNED &&
		    (strstr(event->fact->words, "Requesting ") || is_manual_fencing(event)))
			return false;
		has_met |= event > plan && event->fact->detail == CHANGE_OTHER_DC;
	}
	return has_met;
}

static void find_fence_race(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KINDS_FENCE, NULL, first->ms, first->ms + SAME_FENCE_MS};

	EACH_EVENT(timeline, other, query)
	{
		struct incident *incident;
		struct log_event *delay;

		if (other->node == first->node || !is_target(timeline, first, other->node) ||
		    !is_target(timeline, other, first->node) || other->fact->kind != FACT_FENCE_PLANNED ||
		    is_overtaken(timeline, other))
			continue;
		incident = incident_open(diagnosis, first);
		incident_add_node(diagnosis, incident, first->node);
		incident_add_node(diagnosis, incident, other->node);
		incident_cite(incident, first);
		incident_cite(incident, other);
		incident_conclude(diagnosis, incident, CAUSE_FENCE_RACE, CONFIDENCE_CERTAIN,
				  "a fence race: %s and %s each decided to fence the other",
				  timeline_label(timeline, first->node), timeline_label(timeline, other->node));
		incident_note(diagnosis, &incident->effects,
			      "Without a fencing delay for one of them, both can go down.");
		incident->remedy = "Give one node a head start (pcmk_delay_base or priority-fencing-delay), or add a "
				   "quorum device. votesim explore corosync.conf --cib cib.xml --try 'delay NODE=15' "
				   "simulates the delay.";
		if ((delay = timeline_first_sign(timeline, SIGN_FENCE_DELAY, NULL, query.from_ms, query.to_ms))) {
			incident_cite(incident, delay);
			incident->remedy = NULL;
			incident->doubt = "A delay is configured. It settles the race if it applies to only one "
					  "node, and is longer than a fencing takes.";
		}
		timeline_explain(timeline,
				 (struct event_query){KIND(FACT_FENCE_PLANNED), NULL, query.from_ms, query.to_ms});
		return;
	}
}

void find_fence_races(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (struct log_event *plan = timeline->events; plan < timeline->events + timeline->count; plan++) {
		if (plan->fact->kind != FACT_FENCE_PLANNED || plan->is_explained)
			continue;
		if (is_overtaken(timeline, plan))
			plan->is_explained = true;
		else
			find_fence_race(diagnosis, plan);
	}
}

/* The victim of `first` started again, met nobody, and fenced another node. */
static bool strikes_back(const struct log_timeline *timeline, const struct log_event *first,
			 const struct log_event *second)
{
	const struct event_query since = {KIND(FACT_BOOT) | KIND(FACT_RING), second->node, first->ms, second->ms};
	const struct log_event *last = timeline_last(timeline, since);

	return is_target(timeline, first, second->node) && second->fact->name &&
	       !is_target(timeline, second, second->node) && last && last->fact->list.count <= 1 &&
	       !last->fact->left.count;
}

/* Tests by hand are no loop, and neither is a node of Proxmox VE that fails repeatedly: it fences only itself. */
static bool may_loop(const struct log_event *fence)
{
	return fence->fact->kind == FACT_FENCED && !fence->fact->detail && !fence->fact->is_from_proxmox &&
	       !is_manual_fencing(fence);
}

static bool is_quorate_alone_at_boot(const struct scenario *conf)
{
	return conf && conf_map_number(&conf->conf->map, "quorum.two_node", 0) == 1 &&
	       conf_map_number(&conf->conf->map, "quorum.wait_for_all", 1) == 0 &&
	       conf_map_number(&conf->conf->map, "quorum.auto_tie_breaker", 0) == 0 && !conf->device;
}

/* Returns the last fencing of the series. */
static struct log_event *find_fence_loop(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *fences[LOOP_FENCES_MIN] = {first}, *last = first, *seen = first;
	struct incident *incident;
	uint32_t count = 1;
	bool has_repeat = false;

	while ((seen = timeline_next(
			timeline, seen,
			(struct event_query){KIND(FACT_FENCED), NULL, seen->ms, seen->ms + LOOP_GAP_MS}))) {
		if (seen->ms - last->ms <= SAME_FENCE_MS || !may_loop(seen))
			continue;
		has_repeat |= strcmp(target_of(timeline, seen), target_of(timeline, first)) == 0;
		last = seen;
		if (count++ < LOOP_FENCES_MIN)
			fences[count - 1] = seen;
	}
	if ((count < LOOP_FENCES_MIN || !has_repeat) && !(count > 1 && strikes_back(timeline, first, fences[1])))
		return last;
	incident = incident_open(diagnosis, first);
	for (uint32_t i = 0; i < LOOP_FENCES_MIN && i < count; i++) {
		incident_cite(incident, fences[i]);
		incident_add_node(diagnosis, incident, timeline_node_named(timeline, target_of(timeline, fences[i])));
	}
	timeline_explain(timeline, (struct event_query){KINDS_FENCE, NULL, first->ms - SAME_FENCE_MS,
							last->ms + SAME_FENCE_MS});
	incident_conclude(diagnosis, incident, CAUSE_FENCE_LOOP, CONFIDENCE_LIKELY,
			  "a fence loop: nodes were fenced %u times in %s", count,
			  timeline_duration(timeline, last->ms - first->ms));
	if (is_quorate_alone_at_boot(timeline->conf))
		incident_note(
			diagnosis, &incident->effects,
			"With two_node: 1 and wait_for_all: 0, a node that boots has quorum alone, and fences a "
			"peer that it cannot see.");
	incident->doubt =
		"It happens when a node that has rebooted gets quorum alone, or fails in the same way again. "
		"votesim explore corosync.conf --cib cib.xml shows whether the configuration allows that.";
	incident->remedy = "Keep the cluster software from starting at boot until the cause is repaired. With two "
			   "nodes, leave wait_for_all on, and do not set no-quorum-policy=ignore.";
	return last;
}

/* Another node saw it return, or it saw another. An attempt may fail minutes after that. */
static bool has_rejoined(const struct log_timeline *timeline, const char *name, int64_t ms)
{
	const struct event_query around = {KIND(FACT_CHANGE), NULL, ms - ATTEMPT_MS, ms + LOOP_GAP_MS};
	const struct log_node *node = timeline_node_named(timeline, name);
	bool is_back = false;

	EACH_EVENT(timeline, event, around)
	{
		const struct event_query before = {KIND(FACT_PEER_LOST), event->node, ms - LOOP_GAP_MS, event->ms};
		const struct event_query since = {KIND(FACT_PEER_LOST), event->node, event->ms + SECOND_MS, ms};

		if (event->fact->detail == CHANGE_PEER_IS_MEMBER &&
		    (event->node == node || strcmp(event->fact->name, name) == 0))
			is_back |=
				(strstr(event->fact->words, "previous=lost") || timeline_first(timeline, before)) &&
				!timeline_first(timeline, since);
	}
	return is_back;
}

/* The node that could not fence has lost a race, so its attempt holds nothing up. */
static bool is_fenced_soon(const struct log_timeline *timeline, const struct log_event *attempt)
{
	const struct event_query around = {KIND(FACT_FENCED), NULL, attempt->ms - SAME_FENCE_MS,
					   attempt->ms + WATCHDOG_MS};

	EACH_EVENT(timeline, fence, around)
	if (is_target(timeline, fence, attempt->node))
		return true;
	return false;
}

/* The node that planned it has lost no peer since it started. */
static bool follows_start(const struct log_timeline *timeline, const struct log_event *plan)
{
	const struct log_event *start = timeline_last(
		timeline, (struct event_query){KIND(FACT_BOOT), plan->node, plan->ms - ATTEMPT_MS, plan->ms});

	return start && plan->fact->kind == FACT_FENCE_PLANNED && !plan->fact->is_from_proxmox &&
	       !is_target(timeline, plan, plan->node) && !timeline_has_departure(timeline, start->ms, plan->ms) &&
	       !timeline_first(timeline, (struct event_query){KIND(FACT_PEER_LOST), plan->node, start->ms, plan->ms});
}

static void explain_fencing(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KINDS_FENCE, NULL, first->ms, first->ms + ATTEMPT_MS};
	const char *target = target_of(timeline, first);
	struct incident *incident = incident_open(diagnosis, first);
	enum fact_kind result = FACT_FENCE_PLANNED;
	const char *reason = NULL;
	bool is_back, is_for_resource = false;
	struct event_query departures = {KIND(FACT_PEER_LOST), NULL, first->ms, first->ms};

	incident_cite(incident, first);
	EACH_EVENT(timeline, fence, query)
	{
		if (strcmp(target_of(timeline, fence), target) != 0)
			continue;
		if (result == FACT_FENCED && fence->ms > departures.to_ms)
			break; /* another fencing */
		fence->is_explained = true;
		departures.to_ms = result == FACT_FENCED ? departures.to_ms : fence->ms + SAME_FENCE_MS;
		if (!reason && (reason = fence_reason(fence))) {
			incident_cite(incident, fence);
			is_for_resource = !fence_follows_departure(fence);
		}
		if (fence->fact->kind == FACT_FENCE_PLANNED || result == FACT_FENCED || result == fence->fact->kind)
			continue;
		result = fence->fact->kind;
		incident->remedy = result == FACT_FENCE_FAILED ? fencing_remedy(fence) : NULL;
		incident_cite(incident, fence);
	}
	is_back = !is_for_resource && has_rejoined(timeline, target, first->ms);
	incident_add_node(diagnosis, incident, timeline_node_named(timeline, target));
	incident_conclude(diagnosis, incident, CAUSE_FENCING, CONFIDENCE_CERTAIN,
			  result == FACT_FENCED         ? "%s was fenced"
			  : result != FACT_FENCE_FAILED ? "%s was to be fenced"
			  : is_manual_fencing(first) || is_back || is_fenced_soon(timeline, first)
				  ? "fencing %s failed"
				  : "fencing %s failed, which keeps its resources from moving",
			  target);
	if (reason)
		incident->summary =
			diagnosis_text(diagnosis, "%s; Pacemaker's reason: \"%s\"", incident->summary, reason);
	timeline_explain(timeline,
			 (struct event_query){KIND(FACT_PEER_LOST), NULL, first->ms - SAME_FENCE_MS, first->ms});
	EACH_EVENT(timeline, lost, departures)
	lost->is_explained |= result == FACT_FENCED && strcmp(lost->fact->name, target) == 0;
	incident->fencing = result == FACT_FENCE_FAILED ? result : FACT_NONE;
	incident->doubt =
		(!reason || strstr(reason, "has not been seen")) && follows_start(timeline, first)
			? "The node that decided this had just started. Pacemaker then fences the nodes that it has "
			  "not seen (startup-fencing), which may be down or unreachable. Any other reason would be "
			  "in a line \"will be fenced\"."
		: is_for_resource ? "The journal of that node, and that of Pacemaker's DC, would show what led to it."
		: reason ? "The journal of that node, and corosync's log of that minute, would show what led to it."
		: timeline->is_proxmox
			? "The HA manager does that when a node has been out of the membership for a minute. The "
			  "journal of that node would show why it left."
			: "The line \"will be fenced\" on Pacemaker's DC gives the reason; corosync's log of that "
			  "minute shows whether the node had left.";
}

/* The loss of quorum that a watchdog reset at this time can have followed. */
static struct log_event *find_quorum_loss(const struct log_timeline *timeline, const struct log_node *node,
					  int64_t ms)
{
	struct log_event *change =
		timeline_last(timeline, (struct event_query){KINDS_QUORUM, node, ms - WATCHDOG_MS, ms});

	return change && !change->fact->number ? change : NULL;
}

static const char *doubt_without_loss(const struct log_timeline *timeline, struct incident *incident,
				      const struct log_event *reset)
{
	const struct event_query changes = {KINDS_QUORUM, reset->node, reset->ms - WATCHDOG_MS, reset->ms};

	EACH_EVENT(timeline, change, changes)
	if (!change->fact->number) {
		incident_cite(incident, change);
		return "It had lost quorum shortly before. Quorum returned, but perhaps too late for the watchdog.";
	}
	return "These logs show no loss of quorum before it. corosync's log of the minute before would show one.";
}

static void note_device_wait(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_event *last = incident->event;
	struct log_event *wait =
		timeline_last(&diagnosis->timeline,
			      (struct event_query){KIND(FACT_HAS_DEVICE) | KIND(FACT_SYNCED) | KIND(FACT_MEMBERS),
						   last->node, last->ms - WATCHDOG_MS, last->ms});

	if (!wait || wait->fact->kind != FACT_HAS_DEVICE)
		return;
	incident_cite(incident, wait);
	incident_note(diagnosis, &incident->effects,
		      "corosync was waiting for the quorum device. Without a disk, sbd resets the node if the "
		      "device's sync_timeout exceeds the watchdog timeout.");
}

static void note_slow_ring(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last = incident->event;
	struct log_event *lost = timeline_last(
		timeline, (struct event_query){KIND(FACT_TOKEN), last->node, last->ms - WATCHDOG_MS, last->ms});
	const int64_t change_ms = lost ? (int64_t)lost->fact->number + lost->fact->other : 0;

	if (change_ms <= PROXMOX_CHANGE_MAX_MS)
		return;
	incident_cite(incident, lost);
	incident_note(diagnosis, &incident->effects,
		      "The token had been lost. With these timeouts, a new ring takes %s, during which the HA "
		      "services hang.",
		      timeline_duration(timeline, change_ms));
	incident->remedy = "Lower token or token_coefficient, so that token and consensus together stay below 45 s.";
}

static void explain_watchdog(struct diagnosis *diagnosis, struct log_event *event, const struct log_event *last_line,
			     enum confidence confidence)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *loss = find_quorum_loss(timeline, event->node, last_line->ms);
	struct incident *incident = incident_open(diagnosis, last_line);
	const struct event_query warnings = {KINDS_WARNING, event->node, last_line->ms - WATCHDOG_MS, last_line->ms};
	bool has_lost_disk = false, is_unconfirmed = event->fact->kind == FACT_SBD_UNHEALTHY;
	bool is_sbd =
		event->fact->kind == FACT_SBD_RESET || is_unconfirmed || (timeline->has_sbd && !timeline->is_proxmox);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, loss);
	incident_cite(incident, timeline_last(timeline, warnings));
	EACH_EVENT(timeline, warning, warnings)
	has_lost_disk |= warning->fact->detail == STATEMENT_SBD_DISK;
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_WATCHDOG, confidence, "%s %s through %s%s",
			  timeline_label(timeline, event->node),
			  is_unconfirmed ? "was about to reset itself" : "reset itself",
			  is_sbd                 ? "sbd"
			  : timeline->is_proxmox ? "the HA watchdog of Proxmox VE"
						 : "a watchdog",
			  loss            ? ", because it had lost quorum"
			  : has_lost_disk ? ", because sbd could not read its disk"
					  : "");
	incident->is_after_event = event != last_line;
	incident->names_sbd_disk = has_lost_disk && !loss;
	if (!is_sbd && timeline->is_proxmox)
		incident_note(diagnosis, &incident->effects,
			      loss ? "A node with HA guests does that after about 60 s without quorum."
				   : "A node with HA guests does that after about 60 s without quorum, or if its HA "
				     "services hang that long.");
	if (!is_sbd && timeline->is_proxmox && !loss)
		note_slow_ring(diagnosis, incident);
	if (is_sbd && !loss && !has_lost_disk)
		note_device_wait(diagnosis, incident);
	if (is_unconfirmed)
		incident->doubt =
			"sbd had stopped feeding the watchdog, and the log shows neither a recovery nor a boot. "
			"journalctl --list-boots on that node would settle it.";
	else if (confidence != CONFIDENCE_CERTAIN)
		incident->doubt = diagnosis_text(
			diagnosis,
			"A watchdog's last message rarely reaches the disk. The node may instead have %s. The event "
			"log of its BMC, and the logs of the other nodes, would settle it.",
			timeline->is_proxmox ? "crashed, or been reset by hand" : "crashed, or been fenced");
	else if (!loss && !has_lost_disk)
		incident->doubt = doubt_without_loss(timeline, incident, event);
}

/* A watchdog resets the machine within a minute or so. journalctl's mark of a boot has no time; the next line has. */
static bool boots_soon(const struct log_timeline *timeline, const struct log_event *last,
		       const struct log_event *boot)
{
	const struct event_query later = {KINDS_ALL, boot->node, boot->ms, NO_TIME};
	const struct log_event *timed = *boot->fact->time.text ? boot : timeline_next(timeline, boot, later);

	return !timed || timed->ms - last->ms <= REBOOT_MS;
}

/* Its journal continues for longer than a watchdog would have let it. */
static bool has_outlived(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct log_event *mark = timeline_next(
		timeline, last, (struct event_query){KIND(FACT_MACHINE_BOOT), last->node, last->ms, NO_TIME});
	const struct event_query signs = {KIND(FACT_SIGN), last->node, last->ms - WATCHDOG_MS, last->ms};

	EACH_EVENT(timeline, sign, signs)
	if (sign->fact->detail == SIGN_NO_QUORUM && sign->repeated_ms > WATCHDOG_MS)
		return true;
	return mark && mark->fact->time.after && mark->fact->time.ran_ms > WATCHDOG_MS;
}

/* Its watchdog was not being fed, as far as the log shows. */
static bool ends_with_warning(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct event_query before = {KINDS_WARNING | KIND(FACT_SBD_HEALTHY) | KIND(FACT_CHANGE), last->node,
					   last->ms - WATCHDOG_MS, last->ms};
	bool is_warned = false;

	EACH_EVENT(timeline, event, before)
	if (event->fact->kind != FACT_CHANGE || event->fact->detail == CHANGE_WATCHDOG_FED)
		is_warned = KIND(event->fact->kind) & KINDS_WARNING;
	return is_warned;
}

/* Only corosync was stopped: in a shutdown, the HA services stop before it. */
static bool loses_lock_after_stop(const struct log_timeline *timeline, const struct log_event *last)
{
	const struct log_event *latest =
		timeline_last(timeline, (struct event_query){KIND(FACT_STOPPING) | KIND(FACT_HA_LOCK_LOST),
							     last->node, last->ms - WATCHDOG_MS, last->ms});

	return latest && latest->fact->kind == FACT_HA_LOCK_LOST;
}

/* The machine booted without a shutdown, and had no quorum or had been warned when its log ended. */
static void check_boot(struct diagnosis *diagnosis, struct log_event *boot)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct log_event *last = timeline_last(
		timeline, (struct event_query){~KIND(FACT_MACHINE_BOOT), boot->node, -NO_TIME, boot->ms - 1});
	const uint64_t explanations = (last && loses_lock_after_stop(timeline, last) ? 0 : KIND(FACT_STOPPING)) |
				      KIND(FACT_SHUTDOWN) | KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET);

	if (!last || !boots_soon(timeline, last, boot) || has_outlived(timeline, last) ||
	    !(find_quorum_loss(timeline, boot->node, last->ms) || ends_with_warning(timeline, last)) ||
	    timeline_first(timeline,
			   (struct event_query){explanations, boot->node, last->ms - WATCHDOG_MS, boot->ms}) ||
	    (!timeline->is_proxmox &&
	     timeline_first(timeline,
			    (struct event_query){KIND(FACT_FENCED), NULL, last->ms - WATCHDOG_MS, boot->ms})))
		return;
	explain_watchdog(diagnosis, boot, last,
			 timeline->is_proxmox || timeline->has_sbd ? CONFIDENCE_LIKELY : CONFIDENCE_GUESS);
	timeline_explain(timeline,
			 (struct event_query){KIND(FACT_MACHINE_BOOT), boot->node, last->ms, boot->ms + REBOOT_MS});
}

/* The log of a node that sbd resets ends with its warnings. If a boot or a reset follows, that is the better evidence. */
static bool is_last_warning(const struct log_timeline *timeline, const struct log_event *event)
{
	const uint64_t kinds = KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_SBD_HEALTHY) | KIND(FACT_SBD_RESET) |
			       KIND(FACT_MACHINE_BOOT) | KIND(FACT_BOOT) | KIND(FACT_STOPPING);
	const struct event_query later = {kinds, event->node, event->ms, NO_TIME};

	if (event->fact->detail != SIGN_NO_LIVENESS || event->is_explained ||
	    event->node->last_ms > event->ms + WATCHDOG_MS)
		return false;
	for (const struct log_event *next = event; (next = timeline_next(timeline, next, later));)
		if (next->fact->kind != FACT_SBD_UNHEALTHY || next->fact->detail == SIGN_NO_LIVENESS)
			return false;
	return true;
}

/* corosync-qdevice cannot connect while its node starts, and then stops complaining. It does not log its success. */
static bool is_early_attempt(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct log_event *start = timeline_last(
		timeline, (struct event_query){KIND(FACT_BOOT), event->node, event->ms - DEVICE_START_MS, event->ms});

	return start && !timeline->lacks_times && event->fact->detail == SIGN_CONNECT_FAILED &&
	       !timeline_first(timeline,
			       (struct event_query){KIND(FACT_DEVICE_LOST), event->node,
						    start->ms + DEVICE_START_MS + 1, start->ms + 10 * MINUTE_MS});
}

static bool has_moved_on(const struct log_timeline *timeline, const struct log_event *attempt)
{
	const struct log_event *last = timeline_last(
		timeline, (struct event_query){KIND(FACT_QUORATE) | KIND(FACT_DEVICE_LOST), attempt->node,
					       attempt->ms, attempt->ms + DEVICE_START_MS});

	return attempt->node->last_ms > attempt->ms + 2 * DEVICE_START_MS ||
	       (last && last->fact->kind == FACT_QUORATE && last->fact->number);
}

void excuse_device_starts(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (struct log_event *event = timeline->events; event < timeline->events + timeline->count; event++)
		if (event->fact->kind == FACT_DEVICE_LOST)
			event->is_explained |= is_early_attempt(timeline, event) && has_moved_on(timeline, event);
}

static void explain_device(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct incident *incident = incident_open(diagnosis, event);

	incident_add_node(diagnosis, incident, event->node);
	incident_cite(incident, event);
	incident_conclude(diagnosis, incident, CAUSE_DEVICE_LOST, CONFIDENCE_CERTAIN,
			  event->fact->detail == SIGN_CONNECT_FAILED
				  ? "%s could not connect to its quorum device's server"
				  : "%s lost contact with its quorum device or that device's server",
			  timeline_label(timeline, event->node));
	incident->doubt =
		"corosync-qdevice-tool -s on the node, and the log of corosync-qnetd on the server, would show why.";
	if (is_early_attempt(timeline, event)) {
		incident->summary = diagnosis_text(
			diagnosis, "%s while it started, which is harmless if it succeeded later", incident->summary);
		incident->doubt = "corosync-qdevice tries again, and logs no success. corosync-qdevice-tool -s shows "
				  "whether it is connected.";
	}
	timeline_explain(timeline, (struct event_query){KIND(FACT_DEVICE_LOST), event->node, event->ms,
							event->ms + 10 * MINUTE_MS});
}

void find_resets(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->count; i++)
		if (may_loop(&timeline->events[i]))
			i = (uint32_t)(find_fence_loop(diagnosis, &timeline->events[i]) - timeline->events);
	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event *event = &timeline->events[i];
		uint64_t kind = event->is_explained ? 0 : KIND(event->fact->kind);

		if (kind & KINDS_FENCE)
			explain_fencing(diagnosis, event);
		else if (kind & (KIND(FACT_WATCHDOG_EXPIRED) | KIND(FACT_SBD_RESET)))
			explain_watchdog(diagnosis, event, event, CONFIDENCE_CERTAIN);
		else if (is_last_warning(timeline, event))
			explain_watchdog(diagnosis, event, event, CONFIDENCE_LIKELY);
		else if (kind & KIND(FACT_MACHINE_BOOT))
			check_boot(diagnosis, event);
		else if (kind & KIND(FACT_DEVICE_LOST))
			explain_device(diagnosis, event);
	}
}
