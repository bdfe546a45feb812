/*
 * Words for counts, nodes, splits and ways.
 */
#include "sim/admin/cluster_report/page_words.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/breach_story.h"

/* ---- nodes ---- */

static int by_index(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;

	return (x > y) - (x < y);
}

const char *words_names(const struct page *page, const uint32_t *nodes, uint32_t count)
{
	uint32_t *sorted = allocate(count, sizeof *sorted);
	struct text_stream stream;
	FILE *file = text_open(&stream);

	memcpy(sorted, nodes, count * sizeof *nodes);
	qsort(sorted, count, sizeof *sorted, by_index);
	tell_nodes(page->scenario, &(struct index_list){count, sorted}, NAMES_INSTEAD, file);
	free(sorted);
	return page_close(page, &stream);
}

const char *words_nodes(const struct page *page, const uint32_t *nodes, uint32_t count)
{
	const char *names = words_names(page, nodes, count);

	return page_format(page, "%s%s", words_title(count == 1 ? "node " : "nodes ", names), names);
}

const char *words_one_of(const struct page *page, const struct survive *survive, bool is_fatal)
{
	uint32_t *nodes = allocate(page->scenario->node_count, sizeof *nodes), count = 0;
	const char *names, *text;

	for (uint32_t node = 0; node < page->scenario->node_count; node++)
		if (survive->is_fatal[node] == is_fatal)
			nodes[count++] = node;
	names = words_nodes(page, nodes, count);
	text = page_format(page, "%s%s", count > 1 ? "one of " : "", names);
	free(nodes);
	return text;
}

const char *words_survived(const struct page *page, uint32_t count, uint32_t node_count)
{
	if (count == 0)
		return "none";
	if (count + 1 == node_count && count > 1)
		return "all but one";
	return page_format(page, "any %u of %u", count, node_count);
}

const char *words_tenths(const struct page *page, unsigned long long tenths)
{
	return page_format(page, tenths % 10 ? "%llu.%llu s" : "%llu s", tenths / 10, tenths % 10);
}

/* ---- splits ---- */

const char *words_parts(const struct page *page, const struct survive_split *split)
{
	if (split->part_count == 2)
		return page_format(page, "%u | %u", split->parts[0], split->parts[1]);
	return page_format(page, "%u | %u | %u", split->parts[0], split->parts[1], split->parts[2]);
}

static bool is_tied(const struct survive_split *split, uint32_t rank)
{
	return rank + 1 < split->part_count && split->parts[rank] == split->parts[rank + 1];
}

uint32_t words_deciding_node(const struct page *page, const struct survive_split *split, uint32_t rank)
{
	uint32_t first = UINT32_MAX, count = 0;

	for (uint32_t node = 0; node < page->scenario->node_count; node++)
		if (split->in_every[node] && !(split->lost_in[node] >> rank & 1) && count++ == 0)
			first = node;
	/* Of several, the samples do not show which one decides. */
	return count > 1 && page->answer.survive.splits_sampled ? UINT32_MAX : first;
}

static void put_winner(const struct page *page, const struct survive_split *split, uint32_t rank, FILE *file)
{
	uint32_t node = words_deciding_node(page, split, rank), size = split->parts[rank];
	bool sometimes = split->wins[rank] < split->tried, tied = is_tied(split, rank);

	fprintf(file, "%spartition of %u", tied && node == UINT32_MAX ? "one " : "", size);
	/* "partition of 1 with node a" would read as that node alone. */
	if (classes_has_voteless(&page->classes))
		fputs(size == 1 ? " vote" : " votes", file);
	if (node == UINT32_MAX || (!sometimes && !tied))
		return;
	fprintf(file, " %s %s", sometimes ? "if it contains" : "with", words_nodes(page, &node, 1));
}

static void put_share(uint32_t count, uint32_t tried, FILE *file)
{
	if (count < tried)
		fprintf(file, " (%u of %u)", count, tried);
}

const char *words_who(const struct page *page, const struct survive_split *split)
{
	struct text_stream stream;
	FILE *file = text_open(&stream);
	const char *between = "";

	for (uint32_t rank = 0; rank < split->part_count; rank++) {
		if (!split->wins[rank])
			continue;
		fputs(between, file);
		put_winner(page, split, rank, file);
		put_share(split->wins[rank], split->tried, file);
		between = ", ";
	}
	if (split->split) {
		fprintf(file, "%sMORE THAN ONE: split brain", between);
		put_share(split->split, split->tried, file);
		between = ", ";
	}
	if (split->none) {
		fprintf(file, "%snone", between);
		put_share(split->none, split->tried, file);
	}
	return page_close(page, &stream);
}

const char *words_who_of_range(const struct survive_split *split)
{
	if (split->none == split->tried)
		return "none";
	if (split->split == split->tried)
		return "MORE THAN ONE: split brain";
	return "the largest partition";
}

bool words_same_kind(const struct survive_split *a, const struct survive_split *b)
{
	if (a->part_count != b->part_count)
		return false;
	if (a->none == a->tried && b->none == b->tried)
		return true;
	return a->wins[0] == a->tried && b->wins[0] == b->tried && !is_tied(a, 0) && !is_tied(b, 0);
}

/* ---- ways ---- */

static uint32_t count_nodes(const struct way *way)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < way->step_count; i++)
		count += way->steps[i].nodes.count;
	return count;
}

bool words_one_vote_each(const struct page *page)
{
	return classes_one_vote_each(&page->classes);
}

bool words_qnetd_is_on_node(const struct page *page)
{
	return page->served && device_server_node(page->scenario) != SERVER_ON_NO_NODE;
}

bool words_voteless_are_spare(const struct page *page)
{
	return !page->served && !(page->settings.flags & (VQ_INFO_AUTO_TIE_BREAKER | VQ_INFO_LAST_MAN_STANDING));
}

bool words_way_is_example(const struct page *page, const struct way *way)
{
	return way->step_count > 1 && (page->classes.count > 1 || strcmp(way->named, way->title) != 0);
}

/* " (also ...; ...)", or "". */
static const char *format_variants(const struct page *page, const struct way *way)
{
	struct text_stream stream;
	FILE *file = text_open(&stream);

	if (way->in_turn_too)
		fprintf(file, "; %salso %s", way->order_counts ? "in some orders " : "",
			page->settings.flags & VQ_INFO_LAST_MAN_STANDING ? "in quick succession"
									 : "one after another");
	if (way->stop_too)
		fputs(count_nodes(way) == 1 ? "; likewise a clean stop" : "; likewise clean stops", file);
	if (words_way_is_example(page, way))
		fputs(way->alike_same > 1 ? "; also with some other nodes" : "", file);
	else if (way->alike_known ? way->alike_others : way->alike_same < way->alike)
		fprintf(file, "; %s: %u of %u choices%s",
			way->alike_known ? "also with some other nodes" : "only with some nodes", way->alike_same,
			way->alike, way->alike_known ? "" : " tested");
	page_close(page, &stream);
	return *stream.text ? page_format(page, " (%s)", stream.text + strlen("; ")) : "";
}

const char *words_way(const struct page *page, const struct way *way)
{
	const char *variants = format_variants(page, way);
	struct text_stream stream;
	FILE *file = text_open(&stream);

	if (!words_way_is_example(page, way))
		fputs(way->named, file);
	for (uint32_t i = 0; i < way->step_count && words_way_is_example(page, way); i++) {
		fputs(i ? ", then " : "", file);
		tell_event(page->scenario, way->steps, i, NAMES_INSTEAD, file);
	}
	fputs(variants, file);
	return page_close(page, &stream);
}

static uint32_t members_of(const struct scenario *scenario, const struct way *way, uint32_t side, uint32_t *members)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (way->side[node] == side)
			members[count++] = node;
	return count;
}

/* The first place behind "node " or "members "; NULL: there is none. */
static const char *next_ids(const char *text)
{
	static const char *const before[] = {"node ", "members "};
	const char *next = NULL;

	for (size_t i = 0; i < sizeof before / sizeof *before; i++) {
		const char *found = strstr(text, before[i]);

		if (found && (!next || found + strlen(before[i]) < next))
			next = found + strlen(before[i]);
	}
	return next;
}

/* The judge's words have ids: "node 3" becomes "node gamma". */
static void put_named(const struct page *page, const char *text, FILE *file)
{
	const struct scenario *scenario = page->scenario;

	for (const char *next; (next = next_ids(text)) != NULL;) {
		const int first = scenario_node_index(page->scenario, (uint32_t)strtoull(next, NULL, 10));
		const bool is_titled = first >= 0 && next[-2] == 'e' &&
				       !*words_title("node ", words_names(page, &(uint32_t){(uint32_t)first}, 1));

		fwrite(text, 1, (size_t)(next - text) - (is_titled ? strlen("node ") : 0), file);
		for (text = next; *text >= '0' && *text <= '9';) {
			char *end;
			int node = scenario_node_index(scenario, (uint32_t)strtoull(text, &end, 10));

			if (node < 0)
				break;
			put_node(scenario, (uint32_t)node, NAMES_INSTEAD, file);
			text = end;
			if (text[0] == ' ' && text[1] >= '0' && text[1] <= '9')
				fputc(*text++, file);
		}
	}
	fputs(text, file);
}

const char *words_verdict(const struct page *page, const struct verdict *verdict)
{
	struct text_stream stream;
	FILE *file = text_open(&stream);

	if (verdict->node != UINT32_MAX && strncmp(verdict->came, "node ", 5) != 0) {
		fputs(words_nodes(page, &verdict->node, 1), file);
		fputs(verdict->rule == RULE_I3 ? " is " : ": ", file);
	}
	put_named(page, verdict->came, file);
	page_close(page, &stream);
	if (verdict->hazard && strstr(stream.text, " (hazard H")) /* the page has words of its own for that */
		*strstr(stream.text, " (hazard H") = 0;
	return stream.text;
}

const char *words_broken(uint32_t rule)
{
	switch (rule) {
	case RULE_I1:
		return "Two partitions can be quorate at the same time";
	case RULE_I2:
		return "Members of one partition can disagree about quorum";
	case RULE_I3:
		return "A tie breaker can make one partition quorate while the other also has enough votes";
	case RULE_I7:
		return "A majority can remain inquorate";
	default:
		return "corosync can contradict its documentation";
	}
}

const char *words_how_far(const struct page *page, const struct ways *ways)
{
	const struct exploration *exploration = &ways->exploration;
	bool all = ways->all_events;
	const char *tried = all ? "" : " that were tested (not exhaustive)";

	if (exploration->exhausted)
		return page_format(page, "in %s of failures and recoveries%s", all ? "any sequence" : "the sequences",
				   tried);
	if (exploration->depth_done == 0)
		return NULL;
	if (exploration->depth_done == 1)
		return page_format(page, "after %s%s", all ? "any single failure" : "the single failures", tried);
	return page_format(page, "in %s of up to %u failures and recoveries%s",
			   all ? "any sequence" : "the sequences", exploration->depth_done, tried);
}

const char *words_came(const struct page *page, const struct way *way)
{
	uint32_t *members;
	struct text_stream stream;
	FILE *file;

	if (way->rule != RULE_I1)
		return words_verdict(page, &way->verdict);
	members = allocate(page->scenario->node_count, sizeof *members);
	file = text_open(&stream);
	for (uint32_t side = 1;; side++) {
		uint32_t count = members_of(page->scenario, way, side, members);

		if (count == 0)
			break;
		fprintf(file, "%s%s %s quorate", side > 1 ? ", and " : "", words_nodes(page, members, count),
			count == 1 ? "is" : "are");
	}
	free(members);
	return page_close(page, &stream);
}

/* Does it come while the quorum device's server does not answer? */
static bool is_unserved(const struct page *page, const struct way *way)
{
	for (uint32_t i = 0; i < page->unserved.ways.count; i++)
		if (&page->unserved.ways.ways[i] == way)
			return true;
	return false;
}

const char *words_back(const struct page *page, const struct way *way)
{
	const char *when = way->back_maybe_fewer ? "at the latest when" : "when";

	switch (way->back) {
	case BACK_TIME:
		return "Quorum returns after a minute.";
	case BACK_HEAL:
		return "Quorum returns when the network heals.";
	case BACK_START_ONE:
		return page_format(page, count_nodes(way) == 1
						 ? "Quorum returns when the node restarts."
						 : "Quorum returns when any one of these nodes restarts.");
	case BACK_START_SOME:
		return page_format(
			page, "Quorum returns when %s restarts; %s.", words_nodes(page, &way->back_node, 1),
			way->back_node_only ? "no other single node is enough" : "some other nodes are not enough");
	case BACK_START_ALL:
		if (way->back_count)
			return page_format(page, "Quorum returns %s any %u of these nodes have restarted.", when,
					   way->back_count);
		return page_format(page, "Quorum returns %s all of these nodes have restarted.", when);
	case BACK_BOTH:
		if (way->back_count)
			return page_format(
				page,
				"Quorum returns %s the network has healed and any %u of the nodes that are "
				"down %s restarted.",
				when, way->back_count, way->back_count == 1 ? "has" : "have");
		return page_format(page, "Quorum returns %s the network has healed and all nodes are up.", when);
	default:
		return page_format(page,
				   "REMAINS INQUORATE after the network has healed and all nodes are up, "
				   "until %san administrator intervenes.",
				   is_unserved(page, way) ? "the quorum device votes again or " : "");
	}
}

const char *words_depth(const struct page *page, const struct exploration *exploration)
{
	bool part = exploration->cut || exploration->stopped;

	if (exploration->exhausted)
		return "all, of any length";
	if (part && exploration->depth_done == 0)
		return "some of length 1";
	if (part)
		return page_format(page, "all of up to %u event%s, and some of %u", exploration->depth_done,
				   exploration->depth_done == 1 ? "" : "s", exploration->depth_done + 1);
	return page_format(page, "all of up to %u event%s", exploration->depth_done,
			   exploration->depth_done == 1 ? "" : "s");
}

const char *words_without_vote(const struct page *page)
{
	uint32_t *nodes = allocate(page->scenario->node_count, sizeof *nodes), count = 0;
	const char *text;

	for (uint32_t node = 0; node < page->scenario->node_count; node++)
		if (classes_votes(&page->classes, node) == 0)
			nodes[count++] = node;
	text = count && count < page->scenario->node_count ? words_nodes(page, nodes, count) : NULL;
	free(nodes);
	return text;
}

const char *words_lack_of_votes(const struct page *page)
{
	const struct page_settings *settings = &page->settings;
	const uint32_t with_device = settings->total_votes + (page->served ? settings->device_votes : 0);
	const bool waits = settings->flags & VQ_INFO_WAIT_FOR_ALL && with_device >= settings->quorum;
	const uint32_t needed = waits ? settings->expected_votes : settings->quorum;
	/* If its votes would be enough, the device does not cast them. */
	const uint32_t votes = with_device < needed ? with_device : settings->total_votes;

	return page_format(page, "%u vote%s%s, but %s %u", votes, votes == 1 ? "" : "s",
			   votes > settings->total_votes ? " including the device's" : "",
			   waits ? "wait_for_all waits for" : "quorum is", needed);
}
