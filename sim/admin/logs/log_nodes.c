/*
 * A log does not name its own node. It is known from debug lines, from the configuration's names and addresses, or from
 * the rings: a node is in all of its own, and never among those that left or came.
 */
#include "sim/admin/logs/log_nodes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/admin/logs/log_clocks.h"
#include "sim/admin/logs/rings.h"

#define SLIGHT_MS 300 /* a smaller difference between two clocks is not corrected */

/* ---- whose log ---- */

static uint32_t by_name(const char *name, const struct scenario_node *known, uint32_t count)
{
	for (uint32_t i = 0; name && *name && i < count; i++) {
		size_t size = known[i].name ? strlen(known[i].name) : 0;

		if (size && strncmp(known[i].name, name, size) == 0 && (name[size] == 0 || name[size] == '.'))
			return known[i].nodeid;
	}
	return 0;
}

static void keep_candidates(struct ids *candidates, const struct fact *ring, bool first)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < candidates->count; i++) {
		uint32_t id = candidates->list[i];

		if (ids_have(&ring->list, id) && !ids_have(&ring->left, id) &&
		    (first || !ids_have(&ring->joined, id)))
			candidates->list[kept++] = id;
	}
	candidates->count = kept;
}

static void drop_id(struct ids *ids, uint32_t id)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < ids->count; i++)
		if (ids->list[i] != id)
			ids->list[kept++] = ids->list[i];
	ids->count = kept;
}

static bool names_a_peer(enum fact_kind kind)
{
	return kind == FACT_PEER || kind == FACT_LINK_DOWN || kind == FACT_PATH_MTU || kind == FACT_UNREACHABLE ||
	       kind == FACT_BEST_LINK;
}

/* An excerpt may list no members, but another log may have the same ring with them. NULL: none has. */
static const struct fact *same_ring_with_members(const struct log_record *record, const struct fact *ring)
{
	for (const struct log_source *source = record->sources; source < record->sources + record->count; source++)
		for (const struct fact *fact = source->facts; fact < source->facts + source->count; fact++)
			if (fact->kind == FACT_RING && fact->list.count && fact->seq == ring->seq &&
			    fact->nodeid == ring->nodeid)
				return fact;
	return NULL;
}

/* The members that were already there when others joined. */
static struct ids candidates_from_other_logs(struct log_record *record, const struct fact *ring)
{
	const struct fact *same = ring->seq && ring->nodeid ? same_ring_with_members(record, ring) : NULL;

	return same ? ids_without(record, &same->list, &ring->joined) : (struct ids){0};
}

static struct ids candidates_of(struct log_record *record, const struct log_source *source)
{
	struct ids candidates = {0};
	const struct fact *first = NULL;
	bool booted = false;

	for (uint32_t i = 0; i < source->count; i++) {
		const struct fact *fact = &source->facts[i];

		booted = booted || fact->kind == FACT_BOOT;
		if (fact->kind != FACT_RING && (first || fact->kind != FACT_MEMBERS))
			continue;
		for (uint32_t j = 0; !first && j < fact->list.count; j++)
			ids_add(record, &candidates, fact->list.list[j]);
		/* A node that has lost nobody, and is alone or has all for new, may have just started and joined itself. */
		keep_candidates(&candidates, fact,
				(booted || !fact->left.count) &&
					(fact->list.count == 1 || fact->list.count == fact->joined.count));
		booted = false;
		first = first ? first : fact;
	}
	if (first && first->kind == FACT_RING && !first->list.count)
		candidates = candidates_from_other_logs(record, first);
	for (uint32_t i = 0; i < source->count; i++)
		if (names_a_peer(source->facts[i].kind) && source->facts[i].nodeid)
			drop_id(&candidates, source->facts[i].nodeid);
	return candidates;
}

static bool is_named(const struct log_source *source)
{
	return *source->host && strcmp(source->host, STATUS_HOST) != 0;
}

static bool shares_its_file(const struct log_record *record, const struct log_source *source)
{
	for (uint32_t i = 0; i < record->count; i++)
		if (strcmp(record->sources[i].path, source->path) == 0 &&
		    strcmp(record->sources[i].host, source->host) != 0 && is_named(&record->sources[i]) &&
		    is_named(source))
			return true;
	return false;
}

/* A tool's output may be that of any node, also of one that has a log. */
static uint32_t logged_id(const struct log_source *source)
{
	return strcmp(source->host, STATUS_HOST) == 0 ? 0 : source->nodeid;
}

/* ID=FILE for a file with several hosts means the first one that may be that node, and is not known otherwise. */
static bool use_given_id(struct log_record *record)
{
	for (uint32_t i = 0; i < record->count; i++) {
		struct log_source *source = &record->sources[i];
		struct ids candidates = source->nodeid ? (struct ids){0} : candidates_of(record, source);

		for (uint32_t j = 0; j < record->count; j++)
			drop_id(&candidates, logged_id(&record->sources[j]));
		if (source->given_nodeid && ids_have(&candidates, source->given_nodeid)) {
			source->nodeid = source->given_nodeid;
			return true;
		}
	}
	return false;
}

static uint32_t told_id(const struct log_record *record, const struct log_source *source,
			const struct scenario_node *known, uint32_t count)
{
	uint32_t id = source->nodeid ? source->nodeid : shares_its_file(record, source) ? 0 : source->given_nodeid;

	if (!id)
		id = by_name(source->host, known, count);

	for (uint32_t i = 0; !id && i < source->count; i++) {
		const struct fact *fact = &source->facts[i];

		if (fact->kind == FACT_OWN_ID)
			id = fact->nodeid;
		else if (fact->kind == FACT_ADDRESS)
			id = by_name(fact->words, known, count);
	}
	return id;
}

static _Noreturn void whose(struct log_record *record, const struct log_source *source, const struct ids *candidates)
{
	char list[160] = "";

	for (uint32_t i = 0; i < candidates->count && strlen(list) + 16 < sizeof list; i++)
		(void)snprintf(list + strlen(list), sizeof list - strlen(list), "%s%u", i ? " or " : "",
			       candidates->list[i]);
	record->reading.path = source->path;
	mistake(&record->reading, (struct position){0},
		"this log%s%s does not contain its node's id%s%s: write %.*s=%s", *source->host ? " of host " : "",
		source->host, candidates->count ? ", which may be " : "", list,
		candidates->count ? (int)strcspn(list, " ") : 2, candidates->count ? list : "ID", source->path);
}

/* The node of the other logs of that host, if they are of one. whole: of that very file. */
static uint32_t id_of_host(const struct log_record *record, const struct log_source *source, bool whole)
{
	uint32_t id = 0;

	for (uint32_t i = 0; i < record->count; i++) {
		const struct log_source *other = &record->sources[i];

		if (!other->nodeid || strcmp(other->host, source->host) != 0 ||
		    strcmp(other->host, STATUS_HOST) == 0 ||
		    (whole ? strcmp(other->path, source->path) != 0 : !*source->host))
			continue;
		if (id && id != other->nodeid)
			return 0;
		id = other->nodeid;
	}
	return id;
}

/* What the others are leaves less for those that are open. */
void sources_identify(struct log_record *record, const struct scenario_node *known, uint32_t count)
{
	bool more = true;

	for (uint32_t i = 0; i < record->count; i++)
		record->sources[i].nodeid = told_id(record, &record->sources[i], known, count);
	while (more) {
		more = false;
		for (uint32_t i = 0; i < record->count; i++) {
			struct ids candidates;

			if (!record->sources[i].nodeid)
				record->sources[i].nodeid = id_of_host(record, &record->sources[i], true);
			if (record->sources[i].nodeid)
				continue;
			candidates = candidates_of(record, &record->sources[i]);
			for (uint32_t j = 0; candidates.count > 1 && j < record->count; j++)
				drop_id(&candidates, logged_id(&record->sources[j]));
			if (candidates.count == 1) {
				record->sources[i].nodeid = candidates.list[0];
				more = true;
			}
		}
		more = more || use_given_id(record);
	}
	for (uint32_t i = 0; i < record->count; i++)
		if (!record->sources[i].nodeid)
			record->sources[i].nodeid = id_of_host(record, &record->sources[i], false);
}

static void name_sources(struct log_record *record, const struct scenario_node *known, uint32_t count)
{
	sources_identify(record, known, count);
	for (uint32_t i = 0; i < record->count; i++)
		if (!record->sources[i].nodeid) {
			struct ids candidates = candidates_of(record, &record->sources[i]);

			whose(record, &record->sources[i], &candidates);
		}
}

/* ---- members ---- */

static void add_known(struct log_record *record, struct ids *all, const struct fact *fact, const struct ids *ids,
		      const struct scenario_node *known, uint32_t count)
{
	for (uint32_t i = 0; i < ids->count; i++) {
		uint32_t j = 0;

		while (j < count && known[j].nodeid != ids->list[i])
			j++;
		ids_add(record, all, ids->list[i]);
		if (j < count || !count)
			continue;
		record->reading.path = fact->path;
		mistake(&record->reading, (struct position){fact->line, 0},
			"node %u is not in the nodelist of the corosync.conf", ids->list[i]);
	}
}

static struct ids all_ids(struct log_record *record, const struct scenario_node *known, uint32_t known_count)
{
	struct ids all = {0};

	for (uint32_t i = 0; i < known_count; i++)
		ids_add(record, &all, known[i].nodeid);
	for (uint32_t i = 0; i < record->count; i++) {
		struct log_source *source = &record->sources[i];
		struct fact self = {.list = {1, &source->nodeid}, .path = source->path};

		add_known(record, &all, &self, &self.list, known, known_count);
		for (uint32_t j = 0; j < source->count; j++) {
			const struct fact *fact = &source->facts[j];

			if (fact->kind == FACT_PEER && fact->nodeid && !known_count)
				ids_add(record, &all, fact->nodeid);
			if (fact->kind != FACT_RING && fact->kind != FACT_MEMBERS)
				continue;
			add_known(record, &all, fact, &fact->list, known, known_count);
			add_known(record, &all, fact, &fact->left, known, known_count);
			add_known(record, &all, fact, &fact->joined, known, known_count);
		}
	}
	return all;
}

/* All logs of a node one after the other; time does not run backward. */
static void gather_names(struct members *members, struct member *member)
{
	struct log_record *record = members->record;
	uint32_t room = 0;

	for (uint32_t i = 0; i < record->count; i++)
		room += record->sources[i].nodeid == member->nodeid ? record->sources[i].count : 0;
	member->facts = take(&record->reading, room ? room : 1, sizeof *member->facts);
	for (int64_t after = INT64_MIN; member->count < room;) {
		struct log_source *next = NULL;

		for (uint32_t i = 0; i < record->count; i++) {
			struct log_source *source = &record->sources[i];

			if (source->nodeid == member->nodeid && source->count &&
			    (!next || source->facts[0].ms < next->facts[0].ms))
				next = source;
		}
		for (uint32_t i = 0; i < next->count; i++) {
			next->facts[i].ms = after = next->facts[i].ms > after ? next->facts[i].ms : after;
			member->facts[member->count++] = next->facts[i];
		}
		next->count = 0;
	}
	member->has_log = room > 0;
}

struct member *members_find(const struct members *members, uint32_t nodeid)
{
	uint32_t low = 0, high = members->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (members->list[middle].nodeid == nodeid)
			return &members->list[middle];
		if (members->list[middle].nodeid < nodeid)
			low = middle + 1;
		else
			high = middle;
	}
	return NULL;
}

static int64_t blur_of(const struct members *members)
{
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].count; j++)
			if (members->list[i].facts[j].ms % 1000 != 0)
				return 0;
	return 1000;
}

static void shift_facts(struct member *member, const struct log_clock *clock)
{
	for (uint32_t i = 0, next = 0; clock->stretch_count && i < member->count; i++) {
		next += next < clock->stretch_count && clock->stretches[next].from == i;
		member->facts[i].ms += member->clock_ms = clock->stretches[next - 1].shift_ms;
		if (i && member->facts[i].ms < member->facts[i - 1].ms)
			member->facts[i].ms = member->facts[i - 1].ms;
	}
	member->has_clock_step = clock->stretch_count > 1;
}

/* To that of the longest log. A split alone shows a clock too roughly for a scenario. */
static void align_members(struct members *members)
{
	struct reading *reading = &members->record->reading;
	struct log_clock *clocks = take(reading, members->count, sizeof *clocks);
	uint32_t longest = 0;

	for (uint32_t i = 0; i < members->count; i++) {
		clocks[i].facts = take(reading, members->list[i].count + 1u, sizeof(struct fact *));
		for (; clocks[i].count < members->list[i].count; clocks[i].count++)
			clocks[i].facts[clocks[i].count] = &members->list[i].facts[clocks[i].count];
		longest = clocks[i].count > clocks[longest].count ? i : longest;
	}
	clock_align(reading, clocks, members->count, longest,
		    (struct clock_limits){members->blur_ms ? members->blur_ms : SLIGHT_MS, 0, INT64_MAX, INT64_MAX});
	for (uint32_t i = 0; i < members->count; i++)
		shift_facts(&members->list[i], &clocks[i]);
}

void members_make(struct members *members, struct log_record *record, const struct scenario_node *known,
		  uint32_t known_count)
{
	struct ids all;

	*members = (struct members){.record = record, .end_ms = INT64_MIN};
	for (uint32_t i = 0; i < record->count; i++)
		rings_finish(record, &record->sources[i]);
	clock_one_year(record);
	name_sources(record, known, known_count);
	all = all_ids(record, known, known_count);
	members->list = take(&record->reading, all.count, sizeof *members->list);
	for (; members->count < all.count; members->count++) {
		members->list[members->count].nodeid = all.list[members->count];
		gather_names(members, &members->list[members->count]);
	}
	members->blur_ms = blur_of(members);
	align_members(members);
	for (uint32_t i = 0; i < members->count; i++)
		for (uint32_t j = 0; j < members->list[i].count; j++) {
			const struct fact *fact = &members->list[i].facts[j];

			members->end_ms = fact->ms > members->end_ms ? fact->ms : members->end_ms;
			if (fact->kind == FACT_TOKEN) {
				members->token_ms = fact->number;
				members->consensus_ms = fact->other;
			}
		}
}
