/* What the lines about fencing mean; races, loops, and fencings that no departure accounts for. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/admin/diagnose/incident.h"

#define SAME_FENCE_MS (30 * SECOND_MS) /* several daemons on several nodes log each fencing */
#define ATTEMPT_MS (5 * MINUTE_MS)
#define LOOP_GAP_MS (20 * MINUTE_MS)
#define LOOP_FENCES_MIN 3u
#define RACE_MS (2 * MINUTE_MS) /* from the failed attempt of the loser until it is fenced */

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
			  strstr(reason, "un-expectedly down") || strstr(reason, "thought to be active there"));
}

bool is_manual_fencing(const struct log_event *fence)
{
	return KIND(fence->fact->kind) & KINDS_FENCE && strstr(fence->fact->words, " stonith_admin.");
}

void note_fencing_failure(struct incident *incident)
{
	const char *words = NULL;

	EACH_EVIDENCE(incident, event)
		words = event->fact->kind == FACT_FENCE_FAILED ? event->fact->words : words;
	if (words && incident->fencing == FACT_FENCE_FAILED && !incident_has(incident, NOTE_NO_DEVICE_FOR_IT))
		CLAIM(incident, strcasestr(words, "timer expired") || strcasestr(words, "timed out")
					? NOTE_FENCING_TIMED_OUT
					: NOTE_CHECK_FENCE_DEVICE);
}

void note_manual_fencing(struct incident *incident)
{
	EACH_EVIDENCE(incident, fence)
		if (is_manual_fencing(fence)) {
			CLAIM(incident, strstr(fence->fact->words, " by a human ") ? NOTE_DECLARED_OFF
										   : NOTE_REQUESTED_BY_HAND);
			if (incident->cause == CAUSE_FENCING && incident->confidence == CONFIDENCE_CERTAIN)
				CLAIM(incident, NOTE_NO_DOUBT);
			return;
		}
}

static bool is_target(const struct log_timeline *timeline, const struct log_event *fence, const struct log_node *node)
{
	return fence->fact->name && timeline_node_named(timeline, fence->fact->name) == node;
}

bool is_failure_of_loser(const struct log_timeline *timeline, const struct log_event *failure)
{
	EACH_EVENT(timeline, fence, KIND(FACT_FENCED), NULL, failure->ms - SAME_FENCE_MS, failure->ms + RACE_MS)
		if (timeline_subject(timeline, fence) == failure->node)
			return true;
	return false;
}

/* A DC that returns from a pause plans to fence the others, and then meets their DC before it has acted. */
static bool is_overtaken(const struct log_timeline *timeline, const struct log_event *plan)
{
	bool has_met = false;

	EACH_EVENT(timeline, event, KIND(FACT_FENCE_PLANNED) | KIND(FACT_CHANGE), plan->node, plan->ms,
		   plan->ms + SECOND_MS) {
		if (event->fact->kind == FACT_FENCE_PLANNED &&
		    (strstr(event->fact->words, "Requesting ") || is_manual_fencing(event)))
			return false;
		has_met |= event > plan && event->fact->detail == CHANGE_OTHER_DC;
	}
	return has_met;
}

static void add_power_buttons(struct incident *incident, const struct log_event *first, const struct log_event *other)
{
	const struct log_timeline *timeline = incident->timeline;
	struct log_event *one =
		timeline_first_sign(timeline, SIGN_POWER_KEY, first->node, other->ms, other->ms + RACE_MS);
	struct log_event *two =
		timeline_first_sign(timeline, SIGN_POWER_KEY, other->node, first->ms, first->ms + RACE_MS);

	incident_cite(incident, one);
	incident_cite(incident, two);
	if (one || two)
		CLAIM(incident, NOTE_POWER_KEYS, .node = one && two ? NULL : one ? one->node : two->node);
}

static void find_fence_race(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const struct event_query query = {KINDS_FENCE, NULL, first->ms, first->ms + SAME_FENCE_MS};

	EACH_MATCH(timeline, other, query) {
		struct incident *incident;

		if (other->node == first->node || !is_target(timeline, first, other->node) ||
		    !is_target(timeline, other, first->node) || other->fact->kind != FACT_FENCE_PLANNED ||
		    is_overtaken(timeline, other))
			continue;
		incident = incident_open(diagnosis, first);
		incident_add_node(incident, first->node);
		incident_add_node(incident, other->node);
		incident_cite(incident, first);
		incident_cite(incident, other);
		CLAIM(incident, VARIANT_FENCE_RACE, .node = first->node, .peer = other->node);
		add_power_buttons(incident, first, other);
		CLAIM(incident, incident_cite(incident, timeline_first_sign(timeline, SIGN_FENCE_DELAY, NULL,
									    query.from_ms, query.to_ms))
					? NOTE_FENCE_DELAY
					: NOTE_NO_FENCE_DELAY);
		explain_events(timeline, KIND(FACT_FENCE_PLANNED), NULL, query.from_ms, query.to_ms);
		return;
	}
}

void find_fence_races(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, plan) {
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
	const struct vq_config *config = conf ? &conf->conf->config : NULL;

	return config && config->two_node && config->given & VQ_KEY_WAIT_FOR_ALL && !config->wait_for_all &&
	       !config->auto_tie_breaker && !conf->device;
}

/* Returns the last fencing of the series. */
static struct log_event *find_fence_loop(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct log_event *fences[LOOP_FENCES_MIN] = {first}, *last = first, *seen = first;
	struct incident *incident;
	uint32_t count = 1;
	bool has_repeat = false;

	while ((seen = next_event(timeline, seen, KIND(FACT_FENCED), NULL, seen->ms + LOOP_GAP_MS))) {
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
		incident_add_node(incident, timeline_node_named(timeline, target_of(timeline, fences[i])));
	}
	explain_events(timeline, KINDS_FENCE, NULL, first->ms - SAME_FENCE_MS, last->ms + SAME_FENCE_MS);
	CLAIM(incident, VARIANT_FENCE_LOOP, .n = count, .ms = last->ms - first->ms);
	if (is_quorate_alone_at_boot(timeline->conf))
		CLAIM(incident, NOTE_QUORATE_AT_BOOT);
	return last;
}

/* Another node saw it return, or it saw another. An attempt may fail minutes after that. */
static bool has_rejoined(const struct log_timeline *timeline, const char *name, int64_t ms)
{
	const struct log_node *node = timeline_node_named(timeline, name);
	bool is_back = false;

	EACH_EVENT(timeline, event, KIND(FACT_CHANGE), NULL, ms - ATTEMPT_MS, ms + LOOP_GAP_MS) {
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

/* The node that planned it has lost no peer since it started. */
static bool follows_start(const struct log_timeline *timeline, const struct log_event *plan)
{
	const struct log_event *start =
		node_state(timeline, STATE_RUNNING, plan->node, plan->ms - ATTEMPT_MS, plan->ms);

	return start && plan->fact->kind == FACT_FENCE_PLANNED && !plan->fact->is_from_proxmox &&
	       !is_target(timeline, plan, plan->node) && !timeline_has_departure(timeline, start->ms, plan->ms) &&
	       !first_event(timeline, KIND(FACT_PEER_LOST), plan->node, start->ms, plan->ms);
}

/* The fencer logs some failures alike for the cluster's requests and for those by hand, on which no resource waits. */
static bool may_be_by_hand(const struct incident *incident)
{
	for (uint32_t i = 0; i < incident->evidence_count; i++)
		if (!strstr(incident->evidence[i]->fact->words, "find anyone to fence"))
			return false;
	return true;
}

static void explain_fencing(struct diagnosis *diagnosis, struct log_event *first)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	const char *target = target_of(timeline, first);
	struct incident *incident = incident_open_at(diagnosis, first);
	enum fact_kind result = FACT_FENCE_PLANNED;
	const struct log_event *last = NULL;
	const char *reason = NULL;
	bool is_back, is_for_resource = false;
	struct event_query departures = {KIND(FACT_PEER_LOST), NULL, first->ms, first->ms};

	EACH_EVENT(timeline, fence, KINDS_FENCE, NULL, first->ms, first->ms + ATTEMPT_MS) {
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

		last = fence;
		incident_cite(incident, fence);
	}
	is_back = !is_for_resource && has_rejoined(timeline, target, first->ms);
	incident_add_node(incident, timeline_node_named(timeline, target));
	CLAIM(incident,
	      !last                   ? VARIANT_TO_BE_FENCED
	      : result == FACT_FENCED ? VARIANT_FENCED
	      : is_manual_fencing(first) || is_back || is_failure_of_loser(timeline, last) || may_be_by_hand(incident)
		      ? VARIANT_FENCING_FAILED
		      : VARIANT_FENCING_BLOCKS,
	      .name = target);
	if (reason)
		CLAIM(incident, NOTE_FENCE_REASON, .name = reason);
	if (result == FACT_FENCED && !last->fact->name && !last->fact->detail)
		CLAIM(incident, NOTE_FENCED_THROUGH_DISK);
	explain_events(timeline, KIND(FACT_PEER_LOST), NULL, first->ms - SAME_FENCE_MS, first->ms);
	EACH_MATCH(timeline, lost, departures)
		lost->is_explained |= result == FACT_FENCED && strcmp(lost->fact->name, target) == 0;
	incident->fencing = result == FACT_FENCE_FAILED ? result : FACT_NONE;
	CLAIM(incident, (!reason || strstr(reason, "has not been seen")) && follows_start(timeline, first)
				? NOTE_STARTUP_FENCING
			: is_for_resource ? NOTE_FENCED_FOR_RESOURCE
			: reason          ? NOTE_FENCED_FOR_ABSENCE
					  : NOTE_NO_FENCE_REASON);
}

void find_fencings(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->count; i++)
		if (may_loop(&timeline->events[i]))
			i = (uint32_t)(find_fence_loop(diagnosis, &timeline->events[i]) - timeline->events);
	EACH_LOGGED(timeline, event)
		if (!event->is_explained && KIND(event->fact->kind) & KINDS_FENCE)
			explain_fencing(diagnosis, event);
}
