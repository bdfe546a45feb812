#include "sim/record/diagnose/log_timeline.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/conf/conf.h"
#include "sim/record/log_nodes.h"
#include "sim/record/rings.h"
#include "sim/record/statement.h"
#include "sim/scenario/network_address.h"

#define NODES_MAX 4096u
#define SCAN_MAX 2000u
#define DUPLICATES_LOOKBACK 64u
#define CLOCK_TOLERANCE_MS (2 * SECOND_MS)
#define SPLIT_TOLERANCE_MS (10 * SECOND_MS)
#define TOGETHER_MS 100u
#define PROMPT_WARNING_MAX_MS 3000u /* of those that can come in the same second as the token timeout */
#define UNSEEN_NODES_MAX 8u
#define SAME_SIGN_MS (5 * MINUTE_MS)
#define BOOT_MS (10 * MINUTE_MS) /* until a machine that boots logs about its cluster */
#define DAY_MS (86400 * SECOND_MS)
#define COROSYNC2_TOKEN_MS 1000u
#define UPTIME_RINGS_MAX 16u
#define LABELS_MAX 6u
#define SPLIT_RINGS_MAX 256u
#define STATUS_MS (INT64_C(1) << 52) /* a tool's output comes after all logs */

_Static_assert(FACT_KIND_COUNT <= 64, "a query has a bit for each kind");

/* ---- one clock ---- */

/* The time within a leap year, as stamp_read() returns it for a date without a year. */
static int64_t without_year(int64_t ms)
{
	static const int days_before[] = {0, 31, 60, 91, 121, 152, 182, 213, 244, 274, 305, 335};
	time_t seconds = (time_t)(ms / SECOND_MS);
	struct tm date = {0};

	return gmtime_r(&seconds, &date) ? (days_before[date.tm_mon] + date.tm_mday - 1) * DAY_MS + ms % DAY_MS : 0;
}

/* Makes the times since each boot continue those before it, as if the machine had not been off. */
static void join_boots(struct log_source *source)
{
	for (uint32_t i = 1; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (!fact->time.is_uptime) {
			fact->ms = fact[-1].ms + 1;
			continue;
		}
		if (fact->ms + source->shift_ms < fact[-1].ms - CLOCK_TOLERANCE_MS &&
		    (fact->ms < BOOT_MS || fact[-1].kind == FACT_MACHINE_BOOT))
			source->shift_ms = fact[-1].ms + 1;
		fact->ms += source->shift_ms;
	}
}

/* Beside times of day, a time since the boot is as good as none. */
static void use_uptimes(struct log_timeline *timeline)
{
	const struct log_record *record = timeline->record;
	bool has_dates = false;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			const struct log_time *time = &record->sources[i].facts[k].time;

			timeline->has_uptimes |= time->is_uptime;
			has_dates |= *time->text && !time->is_uptime;
		}
	timeline->has_uptimes &= !has_dates;
	for (uint32_t i = 0; i < record->count; i++) {
		struct log_source *source = &record->sources[i];

		if (timeline->has_uptimes)
			join_boots(source);
		for (uint32_t k = 0; has_dates && k < source->count; k++)
			if (source->facts[k].time.is_uptime)
				source->facts[k].time.text = "";
	}
}

/* journalctl -r prints the newest line first, also among those of one second. */
static void restore_order(struct log_source *source)
{
	int64_t rises = 0;

	for (uint32_t i = 1; i < source->count; i++)
		if (*source->facts[i].time.text && *source->facts[i - 1].time.text)
			rises += (source->facts[i].ms > source->facts[i - 1].ms) -
				 (source->facts[i].ms < source->facts[i - 1].ms);
	for (uint32_t i = 0; rises < -1 && i < source->count / 2; i++) {
		const struct fact first = source->facts[i];

		source->facts[i] = source->facts[source->count - 1 - i];
		source->facts[source->count - 1 - i] = first;
	}
	for (uint32_t i = 0; i < source->count; i++) {
		source->facts[i].order = rises < -1 ? UINT32_MAX - source->facts[i].line : source->facts[i].line;
		source->facts[i].time.after = rises < -1 ? NULL : source->facts[i].time.after;
	}
}

/* Times in several formats can be compared only in what all of them have. */
static void unify_times(struct log_timeline *timeline)
{
	const struct log_record *record = timeline->record;
	bool all_have_year = true, all_have_zone = true;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			const struct log_time *time = &record->sources[i].facts[k].time;

			all_have_year &= time->has_year || !*time->text;
			all_have_zone &= time->has_zone || !*time->text;
			timeline->lacks_times |= !*time->text && !(KIND(record->sources[i].facts[k].kind) &
								   (KIND(FACT_MACHINE_BOOT) | KIND(FACT_STATUS)));
		}
	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			struct fact *fact = &record->sources[i].facts[k];

			fact->ms += all_have_zone ? 0 : fact->time.zone_ms;
			if (fact->kind == FACT_STATUS)
				fact->ms = STATUS_MS;
			else if (!*fact->time.text && k)
				fact->ms = fact[-1].ms + 1;
			else if (!all_have_year && fact->time.has_year)
				fact->ms = without_year(fact->ms);
		}
}

static int compare_numbers(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static int compare_facts(const void *one, const void *other)
{
	const struct fact *a = one, *b = other;

	return a->ms != b->ms ? compare_numbers(a->ms, b->ms) : compare_numbers(a->order, b->order);
}

static int compare_events(const void *one, const void *other)
{
	const struct log_event *a = one, *b = other;
	int by_path = strcmp(a->fact->path, b->fact->path);

	if (a->ms != b->ms)
		return compare_numbers(a->ms, b->ms);
	return by_path ? by_path : compare_numbers(a->fact->order, b->fact->order);
}

/* ---- nodes ---- */

struct log_node *timeline_node(const struct log_timeline *timeline, uint32_t nodeid)
{
	for (uint32_t i = 0; nodeid && i < timeline->node_count; i++)
		if (timeline->nodes[i].nodeid == nodeid)
			return &timeline->nodes[i];
	return NULL;
}

/* With or without its domain; an address must match whole. */
static bool is_same_host(const char *one, const char *other)
{
	size_t size = strcspn(one, ".");

	if (strspn(one, "0123456789") == size)
		return strcmp(one, other) == 0;
	return size == strcspn(other, ".") && memcmp(one, other, size) == 0;
}

struct log_node *timeline_node_named(const struct log_timeline *timeline, const char *name)
{
	for (uint32_t i = 0; name && i < timeline->node_count; i++)
		if (timeline->nodes[i].name && is_same_host(timeline->nodes[i].name, name))
			return &timeline->nodes[i];
	return NULL;
}

static struct log_node *add_node(struct log_timeline *timeline, uint32_t nodeid, const char *name)
{
	struct log_node *node = timeline_node(timeline, nodeid), *named = timeline_node_named(timeline, name);

	if (!node && named && (!nodeid || !named->nodeid))
		node = named;
	if (!node && timeline->node_count == NODES_MAX)
		mistake(&timeline->record->reading, (struct position){0}, "more than %u nodes", NODES_MAX);
	if (!node) {
		node = &timeline->nodes[timeline->node_count++];
		*node = (struct log_node){.first_ms = NO_TIME, .last_ms = -NO_TIME};
	}
	node->nodeid = node->nodeid ? node->nodeid : nodeid;
	node->name = node->name ? node->name : name;
	return node;
}

static void add_listed_nodes(struct log_timeline *timeline, const struct ids *ids)
{
	for (uint32_t i = 0; i < ids->count; i++)
		add_node(timeline, ids->list[i], NULL);
}

/* Two rings that have each lost only the other's representative have one member each, even if no line lists them. */
static void complete_split_rings(struct log_record *record)
{
	struct fact *rings[SPLIT_RINGS_MAX];
	uint32_t count = 0;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count && count < SPLIT_RINGS_MAX; k++)
			if (record->sources[i].facts[k].left.count == 1)
				rings[count++] = &record->sources[i].facts[k];
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < count; k++)
			if (!rings[i]->list.count && rings[i]->seq == rings[k]->seq &&
			    rings[i]->nodeid != rings[k]->nodeid && rings[i]->left.list[0] == rings[k]->nodeid &&
			    rings[k]->left.list[0] == rings[i]->nodeid)
				rings[i]->list = rings[k]->left;
}

/* Timers that fire together and late show a pause, also if the line "was not scheduled" is missing. */
static void infer_pauses(struct log_source *source)
{
	for (uint32_t i = 1; i < source->count; i++) {
		struct fact *warning = &source->facts[i - 1];
		const struct fact *lost = &source->facts[i];
		bool is_stated = false;

		if (warning->kind != FACT_SILENCE || (lost->kind != FACT_TOKEN && lost->kind != FACT_LOST) ||
		    !*lost->time.text || lost->ms - warning->ms > TOGETHER_MS ||
		    warning->number <= (lost->number ? lost->number + TOGETHER_MS : PROMPT_WARNING_MAX_MS))
			continue;
		for (uint32_t k = i > DUPLICATES_LOOKBACK ? i - DUPLICATES_LOOKBACK : 0;
		     k < source->count && k < i + DUPLICATES_LOOKBACK; k++)
			is_stated |= source->facts[k].kind == FACT_NOT_SCHEDULED &&
				     llabs(source->facts[k].ms - lost->ms) <= SECOND_MS;
		warning->kind = is_stated ? warning->kind : FACT_PROCESS_PAUSE;
	}
}

static void identify_sources(struct log_timeline *timeline)
{
	struct log_record *record = timeline->record;
	uint32_t count = timeline->conf ? timeline->conf->node_count : 0;
	struct known_node *known = take(&record->reading, count, sizeof *known);

	for (uint32_t i = 0; i < count; i++) {
		const char *name = timeline->conf->nodes[i].name;

		known[i] = (struct known_node){timeline->conf->nodes[i].nodeid, name};
		add_node(timeline, known[i].nodeid, name ? record_printable(record, name, strlen(name)) : NULL);
	}
	for (uint32_t i = 0; i < record->count; i++) {
		qsort(record->sources[i].facts, record->sources[i].count, sizeof(struct fact), compare_facts);
		rings_finish(record, &record->sources[i]);
		infer_pauses(&record->sources[i]);
	}
	complete_split_rings(record);
	sources_identify(record, known, count);
	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++)
			if (record->sources[i].facts[k].kind == FACT_PEER_LOST && record->sources[i].facts[k].nodeid)
				add_node(timeline, record->sources[i].facts[k].nodeid,
					 record->sources[i].facts[k].name);
}

/* ---- events ---- */

static bool is_event(const struct fact *fact)
{
	return !(KIND(fact->kind) & (KIND(FACT_NONE) | KIND(FACT_OWN_ID) | KIND(FACT_ADDRESS) | KIND(FACT_PEER) |
				     KIND(FACT_SYNC_MEMBERS) | KIND(FACT_VOTES) | KIND(FACT_BEST_LINK)));
}

static void note_cluster_facts(struct log_timeline *timeline, const struct fact *fact)
{
	uint64_t kind = KIND(fact->kind);

	add_listed_nodes(timeline, &fact->list);
	add_listed_nodes(timeline, &fact->left);
	add_listed_nodes(timeline, &fact->joined);
	if (fact->kind == FACT_RING && fact->nodeid)
		add_node(timeline, fact->nodeid, NULL);
	if (kind & (KINDS_LINK | KIND(FACT_PEER) | KINDS_MTU | KIND(FACT_UNREACHABLE) | KIND(FACT_BEST_LINK)) &&
	    fact->nodeid) {
		add_node(timeline, fact->nodeid, NULL);
		timeline->has_knet = true;
	}
	if ((fact->detail == STATUS_DISCONNECTED || fact->detail == STATUS_PEER) && fact->other)
		add_node(timeline, fact->other, NULL);
	if (kind & (KINDS_LINK | KIND(FACT_BEST_LINK)) && fact->number >= timeline->link_count &&
	    fact->number < NETWORK_LINKS_MAX)
		timeline->link_count = fact->number + 1;
	timeline->is_corosync2 |= fact->kind == FACT_RING && fact->other == 2;
	timeline->is_proxmox |= fact->is_from_proxmox || fact->detail == SIGN_NO_QUORUM;
	timeline->has_sbd |= (kind & (KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_SBD_RESET))) != 0;
	timeline->has_device |= fact->kind == FACT_DEVICE_LOST || fact->kind == FACT_HAS_DEVICE;
}

static void add_events(struct log_timeline *timeline, const struct log_source *source)
{
	bool is_status = strcmp(source->host, STATUS_HOST) == 0;
	struct log_node *node = add_node(timeline, source->nodeid, *source->host && !is_status ? source->host : NULL);

	node->path = node->path || is_status ? node->path : source->path;
	for (uint32_t i = 0; i < source->count; i++) {
		const struct fact *fact = &source->facts[i];

		note_cluster_facts(timeline, fact);
		node->kinds |= KIND(fact->kind);
		if (is_event(fact))
			timeline->events[timeline->count++] =
				(struct log_event){.fact = fact, .node = node, .ms = fact->ms};
	}
}

typedef bool ring_relation(const struct log_event *one, const struct log_event *other);

static bool is_same_ring(const struct log_event *one, const struct log_event *other)
{
	return one->fact->seq && one->fact->seq == other->fact->seq && one->fact->nodeid == other->fact->nodeid;
}

/* The two sides form their rings at about the same time. */
static bool is_same_split(const struct log_event *one, const struct log_event *other)
{
	return one->fact->seq && one->fact->seq == other->fact->seq &&
	       ids_have(&one->fact->left, other->fact->nodeid) && ids_have(&other->fact->left, one->fact->nodeid);
}

/* A node that was paused forms its ring later by that much. */
static bool is_split_without_pause(const struct log_timeline *timeline, const struct log_event *one,
				   const struct log_event *other)
{
	const struct log_event *later = one->ms > other->ms ? one : other;
	const struct event_query pauses = {KINDS_PAUSE, later->node, later->ms - 2 * MINUTE_MS,
					   later->ms + CLOCK_TOLERANCE_MS};

	return is_same_split(one, other) && !timeline_first(timeline, pauses);
}

static const struct log_event *ring_elsewhere(const struct log_timeline *timeline, const struct log_event *ring,
					      const struct log_node *reference, bool is_split)
{
	const struct event_query query = {KIND(FACT_RING), reference, ring->ms - DAY_MS, ring->ms + DAY_MS};
	const struct log_event *nearest = NULL;

	EACH_EVENT(timeline, other, query)
	if ((is_split ? is_split_without_pause(timeline, other, ring) : is_same_ring(other, ring)) &&
	    (!nearest || llabs(other->ms - ring->ms) < llabs(nearest->ms - ring->ms)))
		nearest = other;
	return nearest;
}

static void find_clocks(struct log_timeline *timeline, struct log_node *reference, bool is_split)
{
	/* One side of a split may need another round of timeouts. */
	const int64_t tolerance_ms =
		is_split ? SPLIT_TOLERANCE_MS + timeline->token_ms + timeline->consensus_ms : CLOCK_TOLERANCE_MS;
	uint8_t *tries = take(&timeline->record->reading, timeline->node_count, 1);

	for (uint32_t i = timeline->count; i-- > 0;) {
		const struct log_event *event = &timeline->events[i], *same;
		struct log_node *node = event->node;
		uint8_t *tried = &tries[node - timeline->nodes];

		if (event->fact->kind != FACT_RING || node == reference || node->is_aligned || *tried == UINT8_MAX)
			continue;
		++*tried;
		if (!(same = ring_elsewhere(timeline, event, reference, is_split)))
			continue;
		node->is_aligned = reference->is_aligned = true;
		if (llabs(same->ms - event->ms) > tolerance_ms)
			node->clock_ms = same->ms - event->ms;
	}
}

/*
 * All members install a ring at the same moment, which shows how their clocks differ from that of the first log.
 * Excerpts of one failure often have no ring in common, but only the two sides of a split.
 */
static void align_clocks(struct log_timeline *timeline)
{
	const struct log_event *first =
		timeline_first(timeline, (struct event_query){KIND(FACT_RING), NULL, -NO_TIME, NO_TIME});

	if (!first || timeline->lacks_times)
		return;
	find_clocks(timeline, first->node, false);
	find_clocks(timeline, first->node, true);
	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].fact->kind != FACT_STATUS)
			timeline->events[i].ms += timeline->events[i].node->clock_ms;
}

/* A ring of `node`, and in `same` that of `reference`. NULL: there is none. */
static const struct log_event *ring_in_common(const struct log_timeline *timeline, const struct log_node *node,
					      const struct log_node *reference, ring_relation *is_same,
					      const struct log_event **same)
{
	const struct event_query own = {KIND(FACT_RING), node, -NO_TIME, NO_TIME};
	const struct event_query others = {KIND(FACT_RING), reference, -NO_TIME, NO_TIME};
	const struct log_event *ring = timeline_first(timeline, own);

	for (uint32_t tries = 0; ring && tries < UPTIME_RINGS_MAX;
	     tries++, ring = timeline_next(timeline, ring, own)) {
		const struct log_event *other = timeline_first(timeline, others);

		while (other && !is_same(ring, other))
			other = timeline_next(timeline, other, others);
		if (other) {
			*same = other;
			return ring;
		}
	}
	return NULL;
}

/* Without a ring in common, logs presumably begin together. The time that a reboot took is never known. */
static void align_uptimes(struct log_timeline *timeline)
{
	int64_t *shifts_ms = take(&timeline->record->reading, timeline->node_count, sizeof *shifts_ms);
	const struct log_event *first = timeline->events;
	bool has_reboot = false;

	for (uint32_t i = 0; i < timeline->record->count; i++)
		has_reboot |= timeline->record->sources[i].shift_ms != 0;
	for (uint32_t i = 0; i < timeline->node_count; i++) {
		const struct log_node *node = &timeline->nodes[i];
		const struct log_event *same = first, *own;

		if (!node->path || node == first->node)
			continue;
		own = ring_in_common(timeline, node, first->node, is_same_ring, &same);
		own = own ? own : ring_in_common(timeline, node, first->node, is_same_split, &same);
		timeline->is_order_guessed |= !own || has_reboot;
		for (uint32_t k = 0; !own && k < timeline->count; k++)
			own = timeline->events[k].node == node ? &timeline->events[k] : NULL;
		shifts_ms[i] = own ? same->ms - own->ms : 0;
	}
	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].fact->kind != FACT_STATUS)
			timeline->events[i].ms += shifts_ms[timeline->events[i].node - timeline->nodes];
}

/* A report has most lines twice: in corosync.log, and in the journal, which may have only whole seconds. */
static bool is_duplicate(const struct log_event *kept, uint32_t count, const struct log_event *event)
{
	for (uint32_t i = count; i-- > 0 && count - i <= DUPLICATES_LOOKBACK && event->ms - kept[i].ms <= SECOND_MS;)
		if (kept[i].node == event->node && strcmp(kept[i].fact->words, event->fact->words) == 0 &&
		    (kept[i].fact->path != event->fact->path ||
		     (kept[i].ms == event->ms && event->fact->kind != FACT_RETRANSMIT)))
			return true;
	return false;
}

/* sbd logs that it reboots also when another node has asked for that. */
static bool is_requested_reset(const struct log_event *kept, uint32_t count, const struct log_event *event)
{
	for (uint32_t i = count; event->fact->kind == FACT_SBD_RESET && i-- > 0 && count - i <= DUPLICATES_LOOKBACK;)
		if (kept[i].node == event->node && kept[i].fact->kind == FACT_FENCED && !kept[i].fact->name &&
		    event->ms - kept[i].ms <= CLOCK_TOLERANCE_MS)
			return true;
	return false;
}

/* Signs repeat for as long as the trouble lasts, and would push its end out of the reach of a query. */
static bool merge_repeated_sign(struct log_event *kept, uint32_t count, const struct log_event *event)
{
	for (uint32_t i = count; event->fact->kind == FACT_SIGN && i-- > 0 && count - i <= DUPLICATES_LOOKBACK;)
		if (kept[i].node == event->node && kept[i].fact->detail == event->fact->detail) {
			if (event->ms - kept[i].ms >= SAME_SIGN_MS)
				return false;
			kept[i].repeated_ms = event->ms - kept[i].ms;
			return true;
		} else if (kept[i].node == event->node && kept[i].fact->kind == FACT_MACHINE_BOOT) {
			return false;
		}
	return false;
}

/* knet logs "Resetting MTU ... joined" for all hosts while it shuts down. */
static bool is_link_teardown(const struct log_event *kept, uint32_t count, const struct log_event *event)
{
	if (event->fact->kind != FACT_LINK_UP)
		return false;
	for (uint32_t i = count; i-- > 0 && count - i <= DUPLICATES_LOOKBACK && event->ms - kept[i].ms <= MINUTE_MS;)
		if (kept[i].node == event->node && KIND(kept[i].fact->kind) & (KIND(FACT_BOOT) | KIND(FACT_STOPPING)))
			return kept[i].fact->kind == FACT_STOPPING;
	return false;
}

static void drop_duplicates(struct log_timeline *timeline)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < timeline->count; i++) {
		struct log_event event = timeline->events[i];

		if (event.fact->kind != FACT_STATUS && (is_duplicate(timeline->events, kept, &event) ||
							merge_repeated_sign(timeline->events, kept, &event) ||
							is_link_teardown(timeline->events, kept, &event) ||
							is_requested_reset(timeline->events, kept, &event)))
			continue;
		timeline->events[kept++] = event;
		if (event.fact->kind == FACT_STATUS)
			continue;
		event.node->first_ms = event.ms < event.node->first_ms ? event.ms : event.node->first_ms;
		event.node->last_ms = event.ms;
	}
	timeline->count = kept;
}

static void merge_nodes(struct log_timeline *timeline, struct log_node *into, struct log_node *from)
{
	from->nodeid = into->nodeid;
	*into = *from;
	*from = (struct log_node){0};
	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].node == from)
			timeline->events[i].node = into;
}

/* NULL: none or several leave a ring in this period. */
static struct log_node *only_node_leaving(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	const struct event_query rings = {KIND(FACT_RING), NULL, from_ms, to_ms};
	uint32_t nodeid = 0;

	EACH_EVENT(timeline, ring, rings)
	for (uint32_t i = 0; i < ring->fact->left.count; i++) {
		if (nodeid && nodeid != ring->fact->left.list[i])
			return NULL;
		nodeid = ring->fact->left.list[i];
	}
	return timeline_node(timeline, nodeid);
}

/* A host whose log does not show its id is the node that left a ring alone when that host was fenced. */
static void identify_fenced_hosts(struct log_timeline *timeline)
{
	for (uint32_t i = 0; i < timeline->count; i++) {
		const struct log_event *ring = &timeline->events[i];
		const struct event_query query = {KIND(FACT_FENCE_PLANNED) | KIND(FACT_FENCED), NULL,
						  ring->ms - MINUTE_MS,
						  ring->ms + (timeline->is_proxmox ? 2 : 1) * MINUTE_MS};
		struct log_node *left =
			ring->fact->left.count == 1 ? timeline_node(timeline, ring->fact->left.list[0]) : NULL;
		const struct log_event *fence =
			left && !left->name && !left->path ? timeline_first(timeline, query) : NULL;
		struct log_node *host = fence ? timeline_node_named(timeline, fence->fact->name) : NULL;

		if (host && !host->nodeid && host != ring->node &&
		    (!timeline->is_proxmox || only_node_leaving(timeline, ring->ms, fence->ms) == left))
			merge_nodes(timeline, left, host);
	}
}

/* Likewise, it is the node that left when that host exited because of its config_version. */
static void identify_refused_hosts(struct log_timeline *timeline)
{
	for (const struct log_event *end = timeline->events; end < timeline->events + timeline->count; end++) {
		struct log_node *left = end->fact->kind == FACT_OLD_CONFIG && !end->node->nodeid
						? only_node_leaving(timeline, end->ms - CLOCK_TOLERANCE_MS,
								    end->ms + CLOCK_TOLERANCE_MS)
						: NULL;

		if (left && !left->name && !left->path)
			merge_nodes(timeline, left, end->node);
	}
}

/* By default, corosync warns when three quarters of the token timeout have passed; after a pause, it does so later. */
static bool infer_token_from_warning(struct log_timeline *timeline)
{
	uint32_t least_ms = UINT32_MAX;

	for (uint32_t i = 0; i < timeline->count; i++) {
		const struct log_event *event = &timeline->events[i];

		if (event->fact->kind == FACT_SILENCE && event->fact->number < least_ms &&
		    !timeline_first(timeline, (struct event_query){KINDS_PAUSE, event->node, event->ms - SECOND_MS,
								   event->ms + SECOND_MS}))
			least_ms = event->fact->number;
	}
	if (least_ms < SECOND_MS / 2 || least_ms > MINUTE_MS)
		return false;
	timeline->token_ms = (least_ms * 4 / 3 + 25) / 50 * 50;
	timeline->consensus_ms = timeline->token_ms * 6 / 5;
	return true;
}

/* From the loss of the token to the ring without the silent node, at least the consensus timeout passes. */
static void infer_token_from_consensus(struct log_timeline *timeline)
{
	int64_t least_ms = NO_TIME, token_ms;
	int64_t added_ms = timeline->cluster_size > 2 ? (timeline->cluster_size - 2) * TOTEM_TOKEN_COEFFICIENT_MS : 0;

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
	struct totem defaults = TOTEM_DEFAULTS;
	struct totem_times times;

	defaults.token_ms = timeline->is_corosync2 ? COROSYNC2_TOKEN_MS : defaults.token_ms;
	times = totem_times(timeline->conf ? &timeline->conf->totem : &defaults, timeline->cluster_size);
	timeline->token_ms = (uint32_t)times.token_ms;
	timeline->consensus_ms = (uint32_t)times.consensus_ms;
	timeline->is_token_assumed = !timeline->conf;
	if (!timeline->conf && !infer_token_from_warning(timeline))
		infer_token_from_consensus(timeline);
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
static void count_unseen_nodes(struct log_timeline *timeline)
{
	uint32_t seen = timeline->cluster_size > 2 ? timeline->cluster_size : 2;

	for (uint32_t size = seen; !timeline->conf && size <= seen + UNSEEN_NODES_MAX; size++) {
		int64_t token_ms = timeline->token_ms - (size - 2) * (int64_t)TOTEM_TOKEN_COEFFICIENT_MS;

		if (token_ms >= SECOND_MS && token_ms % (size == seen ? SECOND_MS / 2 : SECOND_MS) == 0) {
			timeline->cluster_size = size > seen ? size : timeline->cluster_size;
			return;
		}
	}
	timeline->is_token_assumed |= !timeline->conf;
}

static void link_rings(struct log_timeline *timeline)
{
	for (uint32_t i = timeline->count; i-- > 1;)
		timeline->events[i - 1].next_ring = timeline->events[i].fact->kind == FACT_RING
							    ? &timeline->events[i]
							    : timeline->events[i].next_ring;
}

void timeline_build(struct log_timeline *timeline, struct log_record *record, const struct scenario *conf)
{
	size_t facts = 0;

	*timeline =
		(struct log_timeline){.record = record, .conf = conf, .link_count = conf ? network_links(conf) : 1};
	for (uint32_t i = 0; i < record->count; i++)
		facts += record->sources[i].count;
	timeline->nodes = take(&record->reading, NODES_MAX, sizeof *timeline->nodes);
	timeline->events = take(&record->reading, facts, sizeof *timeline->events);
	timeline->has_knet = conf && scenario_has_knet(conf);
	timeline->is_proxmox = conf && conf->conf->maker == CONF_MAKER_PVECM;
	timeline->has_device = conf && conf->device;
	use_uptimes(timeline);
	for (uint32_t i = 0; i < record->count; i++)
		restore_order(&record->sources[i]);
	unify_times(timeline);
	identify_sources(timeline);
	for (uint32_t i = 0; i < record->count; i++)
		add_events(timeline, &record->sources[i]);
	for (uint32_t i = 0; i < timeline->node_count; i++)
		timeline->cluster_size += timeline->nodes[i].nodeid != 0;
	qsort(timeline->events, timeline->count, sizeof *timeline->events, compare_events);
	find_timeouts(timeline);
	count_unseen_nodes(timeline);
	if (timeline->has_uptimes && timeline->count)
		align_uptimes(timeline);
	else
		align_clocks(timeline);
	qsort(timeline->events, timeline->count, sizeof *timeline->events, compare_events);
	drop_duplicates(timeline);
	link_rings(timeline);
	identify_fenced_hosts(timeline);
	identify_refused_hosts(timeline);
}

/* ---- words ---- */

const char *timeline_label(const struct log_timeline *timeline, const struct log_node *node)
{
	struct reading *reading = &timeline->record->reading;

	if (node->name)
		return node->nodeid ? take_format(reading, "%s (node %u)", node->name, node->nodeid) : node->name;
	return node->nodeid ? take_format(reading, "node %u", node->nodeid)
	       : node->path ? "the node of this log"
			    : "this node";
}

const char *timeline_labels(const struct log_timeline *timeline, const struct ids *ids)
{
	struct reading *reading = &timeline->record->reading;
	bool has_names = ids->count < 2;
	const char *text;

	for (uint32_t i = 0; i < ids->count; i++)
		has_names |= timeline_node(timeline, ids->list[i])->name != NULL;
	text = has_names ? "" : "nodes ";
	for (uint32_t i = 0; i < ids->count; i++) {
		const struct log_node *node = timeline_node(timeline, ids->list[i]);

		if (i == LABELS_MAX && i + 1 < ids->count)
			return take_format(reading, "%s and %u more", text, ids->count - i);
		text = take_format(reading, "%s%s%s", text,
				   !i                    ? ""
				   : i + 1 == ids->count ? " and "
							 : ", ",
				   !has_names                     ? take_format(reading, "%u", node->nodeid)
				   : ids->count > 1 && node->name ? node->name
								  : timeline_label(timeline, node));
	}
	return text;
}

const char *timeline_duration(const struct log_timeline *timeline, int64_t ms)
{
	struct reading *reading = &timeline->record->reading;
	long long tenths = (ms + 50) / 100;

	if (ms >= 120 * MINUTE_MS)
		return take_format(reading, "%lld h", (long long)((ms + 30 * MINUTE_MS) / (60 * MINUTE_MS)));
	if (ms >= 2 * MINUTE_MS)
		return take_format(reading, "%lld min", (long long)((ms + MINUTE_MS / 2) / MINUTE_MS));
	if (ms >= 20 * SECOND_MS || tenths % 10 == 0)
		return take_format(reading, "%lld s", (tenths + 5) / 10);
	return take_format(reading, "%lld.%lld s", tenths / 10, tenths % 10);
}

/* ---- queries ---- */

/* The index of the first event after `ms`, or at it. */
static uint32_t index_at(const struct log_timeline *timeline, int64_t ms, bool is_after)
{
	uint32_t low = 0, high = timeline->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (timeline->events[middle].ms < ms || (is_after && timeline->events[middle].ms == ms))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static bool is_wanted(const struct log_event *event, const struct event_query *query)
{
	return KIND(event->fact->kind) & query->kinds && (!query->node || event->node == query->node);
}

static struct log_event *scan(const struct log_timeline *timeline, uint32_t from, const struct event_query *query)
{
	uint32_t end = index_at(timeline, query->from_ms, false) + SCAN_MAX;

	for (uint32_t i = from; i < end && i < timeline->count && timeline->events[i].ms <= query->to_ms; i++)
		if (is_wanted(&timeline->events[i], query))
			return &timeline->events[i];
	return NULL;
}

struct log_event *timeline_first(const struct log_timeline *timeline, struct event_query query)
{
	return scan(timeline, index_at(timeline, query.from_ms, false), &query);
}

struct log_event *timeline_next(const struct log_timeline *timeline, const struct log_event *after,
				struct event_query query)
{
	return scan(timeline, (uint32_t)(after - timeline->events) + 1, &query);
}

struct log_event *timeline_last(const struct log_timeline *timeline, struct event_query query)
{
	uint32_t end = index_at(timeline, query.to_ms, true);

	for (uint32_t i = end; i-- > 0 && end - i <= SCAN_MAX && timeline->events[i].ms >= query.from_ms;)
		if (is_wanted(&timeline->events[i], &query))
			return &timeline->events[i];
	return NULL;
}

void timeline_explain(const struct log_timeline *timeline, struct event_query query)
{
	EACH_EVENT(timeline, event, query)
	event->is_explained = true;
}

bool timeline_has_departure(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	const struct event_query query = {KIND(FACT_RING), NULL, from_ms, to_ms};

	EACH_EVENT(timeline, ring, query)
	if (ring->fact->left.count)
		return true;
	return false;
}
