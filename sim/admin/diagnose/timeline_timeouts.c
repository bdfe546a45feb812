/* Infers the timeouts and the size of a cluster from its logs. */
#include <stdlib.h>

#include "sim/conf/conf.h"
#include "sim/admin/diagnose/timeline_steps.h"

#define UNSEEN_NODES_MAX 8u
#define TIMER_ERROR_MS 2u

/* By default, corosync warns when three quarters of the token timeout have passed; after a pause, it does so later. */
static bool infer_token_from_warning(struct log_timeline *timeline)
{
	uint32_t least_ms = UINT32_MAX, token_ms;

	EACH_LOGGED(timeline, event)
		if (event->fact->kind == FACT_SILENCE && event->fact->number < least_ms &&
		    !first_event(timeline, KINDS_PAUSE, event->node, event->ms - SECOND_MS, event->ms + SECOND_MS))
			least_ms = event->fact->number;
	if (least_ms < SECOND_MS / 2 || least_ms > MINUTE_MS)
		return false;
	token_ms = least_ms * 4 / 3 + TIMER_ERROR_MS;
	timeline->token_ms = token_ms % PROXMOX_COEFFICIENT_MS <= 2 * TIMER_ERROR_MS
				     ? token_ms - token_ms % PROXMOX_COEFFICIENT_MS
				     : (token_ms + 25) / 50 * 50;
	timeline->consensus_ms = timeline->token_ms * 6 / 5;
	return true;
}

/* From the loss of the token to the ring without the silent node, at least the consensus timeout passes. */
static void infer_token_from_consensus(struct log_timeline *timeline)
{
	int64_t least_ms = NO_TIME, token_ms;
	int64_t added_ms =
		timeline->cluster_size > 2 ? (timeline->cluster_size - 2) * (int64_t)timeline->coefficient_ms : 0;

	for (uint32_t i = 0; i < timeline->count && !timeline->lacks_times; i++) {
		const struct log_event *lost = &timeline->events[i], *ring;
		struct event_query query = {KIND(FACT_RING), lost->node, lost->ms, lost->ms + 2 * MINUTE_MS};

		if (lost->fact->kind != FACT_LOST || !(ring = timeline_next(timeline, lost, query)))
			continue;
		query = (struct event_query){KINDS_PAUSE, lost->node, lost->ms - SECOND_MS, ring->ms};
		if (ring->fact->left.count && !ring->fact->joined.count && ring->ms - lost->ms < least_ms &&
		    !timeline_first(timeline, query))
			least_ms = ring->ms - lost->ms;
	}
	if (least_ms == NO_TIME || llabs(least_ms - timeline->consensus_ms) <= SECOND_MS)
		return;
	token_ms = (least_ms * 5 / 6 - added_ms + SECOND_MS / 2) / SECOND_MS * SECOND_MS;
	if (token_ms < SECOND_MS)
		return;
	timeline->token_ms = (uint32_t)(token_ms + added_ms);
	timeline->consensus_ms = timeline->token_ms * 6 / 5;
}

/* corosync reports a pause that is longer than four fifths of the token timeout. */
static void set_token_by_threshold(struct log_timeline *timeline, uint32_t threshold_ms)
{
	if (timeline->token_ms * UINT64_C(4) / 5 != threshold_ms) {
		timeline->token_ms = threshold_ms * 5 / 4;
		timeline->consensus_ms = timeline->token_ms * 6 / 5;
	}
	timeline->is_token_assumed = false;
}

/* What a log states counts for more than a file, which may have changed since. */
static void find_timeouts(struct log_timeline *timeline)
{
	const struct scenario *conf = timeline->conf;
	/* The default depends on the version of corosync, which a file does not state. */
	const bool has_token = conf && conf_map_get(&conf->conf->map, "totem.token");
	struct totem totem = conf ? conf->totem : (struct totem)TOTEM_DEFAULTS;
	struct totem_times times;

	totem.token_ms = timeline->is_corosync2 && !has_token ? COROSYNC2_TOKEN_MS : totem.token_ms;
	timeline->coefficient_ms = totem.token_coefficient_ms;
	times = totem_times(&totem, timeline->cluster_size);
	timeline->token_ms = (uint32_t)times.token_ms;
	timeline->consensus_ms = (uint32_t)times.consensus_ms;
	if (!has_token && !totem.consensus_ms && !infer_token_from_warning(timeline))
		infer_token_from_consensus(timeline);
	timeline->is_token_assumed = !conf || timeline->token_ms != times.token_ms;
	for (uint32_t i = 0; i < timeline->count; i++) {
		const struct fact *fact = timeline->events[i].fact;

		if (fact->kind == FACT_TOKEN && fact->number) {
			timeline->token_ms = fact->number;
			timeline->consensus_ms = fact->other;
			timeline->is_token_assumed = false;
		} else if (fact->kind == FACT_NOT_SCHEDULED && fact->other && fact->other <= 60 * MINUTE_MS) {
			set_token_by_threshold(timeline, fact->other);
		}
	}
}

/* Each node beyond two lengthens the timeout, so an odd one shows nodes that an excerpt does not name. */
static bool fits_coefficient(struct log_timeline *timeline, uint32_t coefficient_ms)
{
	const uint32_t seen = timeline->cluster_size > 2 ? timeline->cluster_size : 2;

	for (uint32_t size = seen; size <= seen + UNSEEN_NODES_MAX; size++) {
		const int64_t token_ms = timeline->token_ms - (size - 2) * (int64_t)coefficient_ms;

		if (token_ms >= SECOND_MS && token_ms % (size == seen ? SECOND_MS / 2 : SECOND_MS) == 0) {
			timeline->cluster_size = size > seen ? size : timeline->cluster_size;
			timeline->coefficient_ms = coefficient_ms;
			return true;
		}
	}
	return false;
}

void timeline_infer_timeouts(struct log_timeline *timeline)
{
	find_timeouts(timeline);
	if (!timeline->conf && !fits_coefficient(timeline, TOTEM_TOKEN_COEFFICIENT_MS) &&
	    !fits_coefficient(timeline, PROXMOX_COEFFICIENT_MS))
		timeline->is_token_assumed = true;
}
