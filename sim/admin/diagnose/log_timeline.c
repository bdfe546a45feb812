#include "sim/admin/diagnose/log_timeline.h"

#include <stdlib.h>
#include <string.h>

#include "sim/conf/conf_peers.h"
#include "sim/admin/diagnose/timeline_steps.h"
#include "sim/admin/logs/log_nodes.h"
#include "sim/admin/logs/rings.h"
#include "sim/scenario/network_address.h"

#define NODES_MAX 4096u
#define SCAN_MAX 2000u
#define DUPLICATES_LOOKBACK 64u
#define TOGETHER_MS 100u
#define PROMPT_WARNING_MAX_MS 3000u /* of those that can come in the same second as the token timeout */
#define SAME_SIGN_MS (5 * MINUTE_MS)
#define LABELS_MAX 6u

_Static_assert(FACT_KIND_COUNT <= 64, "a query has a bit for each kind");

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
		if ((timeline->nodes[i].name && is_same_host(timeline->nodes[i].name, name)) ||
		    (timeline->nodes[i].alias && is_same_host(timeline->nodes[i].alias, name)))
			return &timeline->nodes[i];
	return NULL;
}

struct log_node *timeline_subject(const struct log_timeline *timeline, const struct log_event *event)
{
	return event->fact->name ? timeline_node_named(timeline, event->fact->name) : event->node;
}

static bool is_address(const char *name)
{
	return !name[strspn(name, "0123456789.")] || strchr(name, ':');
}

bool timeline_has_host_name(const struct log_node *node)
{
	return node->name && !is_address(node->name);
}

struct log_node *timeline_add_node(struct log_timeline *timeline, uint32_t nodeid, const char *name)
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
	if (name && !named && !node->alias && !is_same_host(node->name, name)) {
		const bool prefers_new = is_address(node->name);

		node->alias = prefers_new ? node->name : name;
		node->name = prefers_new ? name : node->name;
	}
	return node;
}

static void add_listed_nodes(struct log_timeline *timeline, const struct ids *ids)
{
	for (uint32_t i = 0; i < ids->count; i++)
		timeline_add_node(timeline, ids->list[i], NULL);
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

/* knet names a best link also when none works: as one goes down, and at a start. */
static bool has_failure_nearby(const struct log_source *source, const struct fact *best)
{
	for (int step = -1; step <= 1; step += 2)
		for (int64_t i = best - source->facts, left = DUPLICATES_LOOKBACK;
		     left-- && i >= 0 && i < source->count && llabs(source->facts[i].ms - best->ms) < SECOND_MS;
		     i += step)
			if (source->facts[i].nodeid == best->nodeid &&
			    KIND(source->facts[i].kind) & (KIND(FACT_LINK_DOWN) | KIND(FACT_UNREACHABLE)))
				return true;
	return false;
}

/* Traffic that has left a failed link, and returns to it, shows that it is up, also if the line "is up" is missing. */
static void infer_link_return(struct log_source *source, struct fact *down)
{
	bool has_moved = false;

	for (struct fact *fact = down + 1; fact < source->facts + source->count && fact - down < SCAN_MAX; fact++) {
		const bool is_same = fact->nodeid == down->nodeid && fact->number == down->number;

		if (KIND(fact->kind) & (KINDS_START | KIND(FACT_STOPPING) | (is_same ? KINDS_LINK : 0)))
			return;
		if (fact->kind == FACT_BEST_LINK && is_same && has_moved && !has_failure_nearby(source, fact)) {
			fact->kind = FACT_LINK_UP;
			return;
		}
		has_moved |= fact->kind == FACT_BEST_LINK && fact->nodeid == down->nodeid && !is_same;
	}
}

static bool is_member_row(const struct fact *fact)
{
	return fact->nodeid && (fact->detail == STATUS_LOCAL_NAME || fact->detail == STATUS_MEMBER);
}

static bool names_node(const struct fact *fact)
{
	const bool is_status = is_member_row(fact) || fact->detail == STATUS_NODE_ID;

	return fact->nodeid && (fact->kind == FACT_PEER_LOST || (is_status && fact->name && !is_address(fact->name)));
}

/* Members that were derived from the start of a log lack its node, if the line of its first ring is missing. */
static void add_own_id(struct log_record *record, struct log_source *source)
{
	for (struct fact *ring = source->facts; source->nodeid && ring < source->facts + source->count; ring++)
		if (ring->kind == FACT_RING && ring->list.count && !ids_have(&ring->list, source->nodeid))
			ids_add(record, &ring->list, source->nodeid);
}

static void identify_sources(struct log_timeline *timeline)
{
	struct log_record *record = timeline->record;
	const struct conf *file = timeline->conf ? timeline->conf->conf : NULL;
	/* Without ids in the file, corosync 2 derives them from the addresses. */
	uint32_t count = file && file->node_count && !file->ids_made_up ? timeline->conf->node_count : 0;
	const struct scenario_node *known = count ? timeline->conf->nodes : NULL;

	for (uint32_t i = 0; i < count; i++)
		timeline_add_node(timeline, known[i].nodeid,
				  known[i].name ? record_printable(record, known[i].name, strlen(known[i].name))
						: NULL);
	timeline_complete_merged_rings(record);
	for (uint32_t i = 0; i < record->count; i++) {
		qsort(record->sources[i].facts, record->sources[i].count, sizeof(struct fact), compare_facts);
		rings_finish(record, &record->sources[i]);
		timeline_drop_transient_changes(record, &record->sources[i]);
		infer_pauses(&record->sources[i]);
		for (uint32_t k = 0; k < record->sources[i].count; k++)
			if (record->sources[i].facts[k].kind == FACT_LINK_DOWN)
				infer_link_return(&record->sources[i], &record->sources[i].facts[k]);
	}
	timeline_complete_split_rings(record);
	sources_identify(record, known, count);
	for (uint32_t i = 0; i < record->count; i++)
		add_own_id(record, &record->sources[i]);
	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++)
			if (names_node(&record->sources[i].facts[k]))
				timeline_add_node(timeline, record->sources[i].facts[k].nodeid,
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
		timeline_add_node(timeline, fact->nodeid, NULL);
	if (kind & (KINDS_LINK | KIND(FACT_PEER) | KINDS_MTU | KIND(FACT_UNREACHABLE) | KIND(FACT_BEST_LINK)) &&
	    fact->nodeid) {
		timeline_add_node(timeline, fact->nodeid, NULL);
		timeline->has_knet = true;
	}
	if ((fact->detail == STATUS_DISCONNECTED || fact->detail == STATUS_PEER) && fact->other)
		timeline_add_node(timeline, fact->other, NULL);
	if (kind & (KINDS_LINK | KIND(FACT_BEST_LINK)) && fact->number >= timeline->link_count &&
	    fact->number < NETWORK_LINKS_MAX)
		timeline->link_count = fact->number + 1;
	timeline->has_link_status |= fact->detail == STATUS_LINK || fact->detail == STATUS_PEER;
	timeline->has_pacemaker |= fact->is_from_pacemaker;
	timeline->has_unicast |=
		fact->detail == SIGN_UNICAST || fact->detail == STATUS_CONFIG_VERSION || fact->detail == STATUS_PEER;
	timeline->has_corosync3 |= fact->kind == FACT_RING && fact->seq && fact->other != 2;
	timeline->is_corosync2 |= fact->kind == FACT_RING && fact->other == 2;
	timeline->is_proxmox |=
		fact->is_from_proxmox || fact->detail == SIGN_NO_QUORUM || fact->detail == STATUS_CONFIG_VERSION;
	timeline->has_sbd |= (kind & (KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_SBD_RESET))) != 0;
	timeline->has_device |= fact->kind == FACT_DEVICE_LOST || fact->kind == FACT_HAS_DEVICE ||
				fact->detail == STATUS_DEVICE_WITHOUT_VOTE ||
				fact->detail == STATEMENT_DEVICE_CERTIFICATE ||
				fact->detail == SIGN_DEVICE_START_FAILED;
}

/* The source is the output of one status command. */
static void note_listed_members(struct log_timeline *timeline, const struct log_source *source)
{
	struct ids members = {0};
	uint64_t seq = 0;

	for (const struct fact *fact = source->facts; fact < source->facts + source->count; fact++) {
		seq = fact->detail == STATUS_RING ? fact->number : fact->detail == STATUS_BLOCKED ? 0 : seq;
		if (is_member_row(fact))
			ids_add(timeline->record, &members, fact->nodeid);
	}
	for (uint32_t i = 0; i < members.count; i++) {
		struct log_node *node = timeline_add_node(timeline, members.list[i], NULL);

		node->quorate_seq = members.count > 1 && seq > node->quorate_seq ? seq : node->quorate_seq;
	}
}

static void add_events(struct log_timeline *timeline, const struct log_source *source)
{
	bool is_status = strcmp(source->host, STATUS_HOST) == 0;
	struct log_node *node =
		timeline_add_node(timeline, source->nodeid, *source->host && !is_status ? source->host : NULL);

	node->path = node->path || is_status ? node->path : source->path;
	if (is_status && source->nodeid)
		note_listed_members(timeline, source);
	for (uint32_t i = 0; i < source->count; i++) {
		const struct fact *fact = &source->facts[i];

		note_cluster_facts(timeline, fact);
		node->kinds |= KIND(fact->kind);
		node->has_status |= fact->detail == STATUS_NODE_ID;
		node->total_votes = fact->detail == STATUS_TOTAL ? fact : node->total_votes;
		if (is_event(fact))
			timeline->events[timeline->count++] =
				(struct log_event){.fact = fact, .node = node, .ms = fact->ms};
	}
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
	timeline_unify_times(timeline);
	identify_sources(timeline);
	for (uint32_t i = 0; i < record->count; i++)
		add_events(timeline, &record->sources[i]);
	for (uint32_t i = 0; i < timeline->node_count; i++)
		timeline->cluster_size += timeline->nodes[i].nodeid != 0;
	if (conf && conf->node_count > timeline->cluster_size)
		timeline->cluster_size = conf->node_count;
	qsort(timeline->events, timeline->count, sizeof *timeline->events, compare_events);
	timeline_infer_timeouts(timeline);
	timeline_align_clocks(timeline);
	qsort(timeline->events, timeline->count, sizeof *timeline->events, compare_events);
	drop_duplicates(timeline);
	link_rings(timeline);
	timeline_identify_hosts(timeline);
	timeline_find_states(timeline);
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

struct log_event *timeline_first_sign(const struct log_timeline *timeline, uint32_t sign, const struct log_node *node,
				      int64_t from_ms, int64_t to_ms)
{
	EACH_EVENT(timeline, event, KIND(FACT_SIGN), node, from_ms, to_ms)
		if (event->fact->detail == sign)
			return event;
	return NULL;
}

struct log_event *timeline_nearest(const struct log_timeline *timeline, struct event_query query, uint32_t detail,
				   int64_t ms)
{
	struct log_event *nearest = NULL;

	EACH_MATCH(timeline, event, query)
		if (event->fact->detail == detail && (!nearest || llabs(event->ms - ms) < llabs(nearest->ms - ms)))
			nearest = event;
	return nearest;
}

void timeline_explain(const struct log_timeline *timeline, struct event_query query)
{
	EACH_MATCH(timeline, event, query)
		event->is_explained = true;
}

bool timeline_has_departure(const struct log_timeline *timeline, int64_t from_ms, int64_t to_ms)
{
	EACH_EVENT(timeline, ring, KIND(FACT_RING), NULL, from_ms, to_ms)
		if (ring->fact->left.count)
			return true;
	return false;
}

bool timeline_has_all_logs(const struct log_timeline *timeline, int64_t ms)
{
	uint32_t count = 0;

	for (const struct log_node *node = timeline->nodes; node < timeline->nodes + timeline->node_count; node++)
		count += node->path && log_covers(node, ms + MINUTE_MS + 1, ms);
	return count > 1 && count >= timeline->cluster_size;
}

bool timeline_assumes_knet(const struct log_timeline *timeline)
{
	return timeline->conf ? timeline->has_knet : !timeline->is_corosync2;
}

bool timeline_may_use_key(const struct log_timeline *timeline)
{
	const struct conf *conf = timeline->conf ? timeline->conf->conf : NULL;

	return !conf || conf_uses_key(conf, timeline->is_corosync2 || conf->is_corosync2);
}
