/*
 * Expectations about callbacks.
 *
 * Callbacks are matched as they come, so that nothing has to be kept of a long
 * stream but how far it matched; the first few are kept for the words.
 */
#include <stdcountof.h>
#include <string.h>
#include <sys/param.h>

#include "sim/judge/callback_diff.h"
#include "sim/judge/callback_text.h"
#include "sim/judge/expect_events.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/latest_callbacks.h"
#include "sim/judge/model/twin.h"
#include "sim/judge/why_clients.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/read/keys/extra_info_key.h"
#include "sim/scenario/program_clients.h"

#define FIELDS_OF_ENTRIES                                                                                     \
	((uint32_t)(PATTERN_MEMBERS | PATTERN_NODES | PATTERN_NODES_ORDERED | PATTERN_JOINED | PATTERN_LEFT | \
		    PATTERN_EXTRA_BYTES))
#define RESERVED_LATEST_NODES 32u /* a larger session is replayed for its first callbacks_last */

/* ---- callbacks against patterns ---- */

struct expect_sizes expect_measure(const struct scenario *scenario)
{
	struct expect_sizes sizes = {.is_timed = scenario->step_count &&
						 (scenario->steps[0].always_after || scenario->steps[0].sometimes)};
	uint32_t i, streams = 0; /* of a step and the bare `expect` steps after it */

	if (scenario->has_reserve)
		sizes = (struct expect_sizes){.streams = 16 + scenario->node_count,
					      .is_timed = true,
					      .keeps_latest = scenario->node_count <= RESERVED_LATEST_NODES};
	for (i = 0; i < scenario->step_count; i++) {
		const struct expectation *expect =
			scenario->steps[i].deferred ? scenario->steps[i].deferred : &scenario->steps[i].expect;

		streams = is_bare_expect(scenario, i) ? streams : 0;
		if (!expect->at.line)
			continue;
		sizes.is_timed = sizes.is_timed || expect->always || expect->within_at.line;
		sizes.keeps_latest = sizes.keeps_latest || expect_count(expect, EXPECT_CALLBACKS_LAST) ||
				     (scenario->keeps_latest && expect->callbacks_count);
		streams += expect->callbacks_count;
		if (streams > sizes.streams)
			sizes.streams = streams;
	}
	sizes.entries = scenario->node_count + 1 > 12 ? 12 : scenario->node_count + 1;
	return sizes;
}

static struct callback_stream *stream_of(const struct judge *judge, uint32_t number)
{
	const struct check *check = judge->check;

	return (struct callback_stream *)(void *)((char *)judge->check + check->streams_at +
						  number * check->stream_size);
}

static struct seen_callback *seen_of(const struct judge *judge, struct callback_stream *stream, uint32_t number)
{
	return (struct seen_callback *)(void *)((char *)stream + sizeof *stream + number * judge->check->seen_size);
}

static bool entry_among(const struct vq_entry *entry, const struct vq_entry *entries, uint32_t count, bool states)
{
	uint32_t i;

	for (i = 0; i < count; i++)
		if (entries[i].nodeid == entry->nodeid && (!states || entries[i].state == entry->state))
			return true;
	return false;
}

static bool entries_as_set(const struct callback_pattern *pattern, const struct vq_entry *entries, uint32_t count,
			   bool states)
{
	uint32_t i;

	if (count != pattern->count)
		return false;
	for (i = 0; i < count; i++)
		if (!entry_among(&pattern->entries[i], entries, count, states) ||
		    !entry_among(&entries[i], pattern->entries, count, states))
			return false;
	return true;
}

/* The ids of a list of libquorum's, ascending as it tells them: those with one of the bits `with`, if that is not 0, and
 * none of `without`. */
static bool are_listed(const struct vq_notification *came, uint32_t with, uint32_t without, const uint32_t *ids,
		       uint32_t count)
{
	uint32_t found = 0;

	for (uint32_t i = 0; i < came->count; i++) {
		if (!entry_is_listed(&came->entries[i], with, without))
			continue;
		if (found == count || ids[found++] != came->entries[i].nodeid)
			return false;
	}
	return found == count;
}

static bool has_members(const struct callback_pattern *pattern, const struct vq_notification *came)
{
	struct vq_entry entries[VQ_PROCESSORS_MAX];
	uint32_t count = 0;

	for (uint32_t i = 0; i < came->count && count < VQ_PROCESSORS_MAX; i++)
		if (entry_is_member(came, &came->entries[i]))
			entries[count++] = came->entries[i];
	return entries_as_set(pattern, entries, count, false);
}

static bool entries_as_list(const struct callback_pattern *pattern, const struct vq_entry *entries, uint32_t count)
{
	uint32_t i;

	if (count != pattern->count)
		return false;
	for (i = 0; i < count; i++)
		if (entries[i].nodeid != pattern->entries[i].nodeid || entries[i].state != pattern->entries[i].state)
			return false;
	return true;
}

/* The pattern_field bits in which the callback differs, or DIFFERENT_KIND. */
static uint32_t pattern_differs(const struct callback_pattern *pattern, const struct vq_notification *came)
{
	uint32_t bad = 0;

	if (pattern->kind != came->kind)
		return DIFFERENT_KIND;
	if ((pattern->given & PATTERN_EXTRA_NODE) && pattern->extra.nodeid != vq_notification_extra_info(came).nodeid)
		bad |= PATTERN_EXTRA_NODE;
	if ((pattern->given & PATTERN_EXTRA_BYTES) &&
	    !extra_info_equal(pattern->extra, vq_notification_extra_info(came)))
		bad |= PATTERN_EXTRA_BYTES;
	if (pattern->context != came->context)
		bad |= PATTERN_CONTEXT;
	if (pattern->ring.nodeid != came->ring.nodeid)
		bad |= PATTERN_RING_NODEID;
	if (pattern->ring.seq != came->ring.seq)
		bad |= PATTERN_RING_SEQ;
	if (pattern->quorate != came->quorate)
		bad |= PATTERN_QUORATE;
	if (pattern->expected_votes != came->expected_votes)
		bad |= PATTERN_EXPECTED_VOTES;
	if ((pattern->given & PATTERN_MEMBERS) && !has_members(pattern, came))
		bad |= PATTERN_MEMBERS;
	if ((pattern->given & PATTERN_JOINED) &&
	    !are_listed(came, ENTRY_JOINED, 0, pattern->joined, pattern->joined_count))
		bad |= PATTERN_JOINED;
	if ((pattern->given & PATTERN_LEFT) && !are_listed(came, ENTRY_LEFT, 0, pattern->left, pattern->left_count))
		bad |= PATTERN_LEFT;
	if ((pattern->given & PATTERN_NODES) && !entries_as_set(pattern, came->entries, came->count, true))
		bad |= PATTERN_NODES;
	if ((pattern->given & PATTERN_NODES_ORDERED) && !entries_as_list(pattern, came->entries, came->count))
		bad |= PATTERN_NODES_ORDERED;
	return bad & pattern->given;
}

void callback_store(struct seen_callback *seen, const struct vq_notification *came, uint32_t entries)
{
	const uint32_t kept = came->count < entries ? came->count : entries;

	seen->context = came->context;
	seen->ring = came->ring;
	seen->kind = came->kind;
	seen->quorate = came->quorate;
	seen->expected_votes = came->expected_votes;
	seen->count = came->count;
	if (kept)
		memcpy(seen + 1, came->entries, kept * sizeof *came->entries);
}

static void match(const struct callbacks_expected *expected, struct callback_stream *stream,
		  const struct vq_notification *came)
{
	const struct callback_pattern *pattern =
		stream->matched < expected->count ? &expected->patterns[stream->matched] : NULL;
	const uint32_t differs = pattern ? pattern_differs(pattern, came) : DIFFERENT_KIND;

	if (stream->wrong && came->kind == stream->wrong_kind)
		stream->is_superseded = 1;
	if (stream->wrong || (expected->key == EXPECT_CALLBACKS_INCLUDE && differs == DIFFERENT_KIND))
		return;
	stream->differs = differs;
	if (!differs) {
		stream->matched++;
		stream->kind_before = (uint8_t)came->kind;
		return;
	}
	stream->wrong = expected->key == EXPECT_CALLBACKS_INCLUDE ? 0 : stream->came + 1;
	stream->wrong_kind = (uint8_t)came->kind;
	if (differs != DIFFERENT_KIND && differs & (PATTERN_NODES | PATTERN_NODES_ORDERED))
		stream->node_list = entries_as_set(pattern, came->entries, came->count, true)    ? LISTS_SAME_STATES
				    : entries_as_set(pattern, came->entries, came->count, false) ? LISTS_OTHER_STATES
												 : LISTS_OTHER_NODES;
}

/* Of a long exact list, the records begin shortly before the first callback that differs. */
static void record_callback(const struct judge *judge, const struct callbacks_expected *expected,
			    struct callback_stream *stream, const struct vq_notification *came)
{
	uint32_t index = stream->came - stream->skipped;

	if (expected->key == EXPECT_CALLBACKS && !stream->wrong && index == STREAM_RECORDS / 2) {
		stream->skipped = stream->came;
		index = 0;
	}
	if (index >= STREAM_RECORDS)
		return;
	callback_store(seen_of(judge, stream, index), came, judge->check->seen_entries);
	stream->other_nodes[index] = 0;
	if (came->count <= judge->check->seen_entries || !stream->wrong)
		return;
	for (uint32_t i = 0; i < DIFF_PATTERNS && stream->skipped + i < expected->count; i++)
		if (pattern_differs(&expected->patterns[stream->skipped + i], came) & FIELDS_OF_ENTRIES)
			stream->other_nodes[index] |= 1u << i;
}

/* Matches the callback against a step's expectations of its client. False: there is none that covers it. */
static bool feed_streams(const struct judge *judge, const struct expectation *expect, uint32_t first, bool skip_empty)
{
	bool is_covered = false;

	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		struct callback_stream *stream = stream_of(judge, first + i);

		if (expect->callbacks[i].client != judge->seen->client || !takes_callbacks(&expect->callbacks[i]) ||
		    (skip_empty && !expect->callbacks[i].count))
			continue;
		match(&expect->callbacks[i], stream, judge->seen->notification);
		record_callback(judge, &expect->callbacks[i], stream, judge->seen->notification);
		stream->came++;
		is_covered = true;
	}
	return is_covered;
}

/* Are the pattern's nodes among the callback's, and in its order if they are a list? */
static bool has_entries(const struct callback_pattern *pattern, const struct vq_notification *came)
{
	for (uint32_t i = 0, next = 0; i < pattern->count; i++, next++) {
		next = pattern->given & PATTERN_NODES_ORDERED ? next : 0;
		while (next < came->count && !entry_among(&pattern->entries[i], &came->entries[next], 1, true))
			next++;
		if (next == came->count)
			return false;
	}
	return true;
}

/* A callback lists every node, so an exclusion that names only some would otherwise never match. */
static bool is_excluded(const struct callback_pattern *pattern, const struct vq_notification *came)
{
	const uint32_t differs = pattern_differs(pattern, came);

	return !differs ||
	       ((differs == PATTERN_NODES || differs == PATTERN_NODES_ORDERED) && has_entries(pattern, came));
}

static void match_excluded(const struct judge *judge, const struct callbacks_expected *expected,
			   struct callback_stream *stream)
{
	const struct vq_notification *came = judge->seen->notification;

	stream->came++;
	stream->is_superseded |= stream->wrong && came->kind == stream->wrong_kind;
	for (uint32_t i = 0; i < expected->count && !stream->wrong; i++) {
		if (!is_excluded(&expected->patterns[i], came))
			continue;
		stream->wrong = stream->came;
		stream->wrong_kind = (uint8_t)came->kind;
		stream->wrong_ns = judge->seen->time_ns;
		stream->matched = i;
		callback_store(seen_of(judge, stream, 0), came, judge->check->seen_entries);
	}
}

/* In a bare `expect`, callbacks_exclude sees all callbacks since the last verb, even those that other steps check. */
static void feed_exclusions(const struct judge *judge)
{
	uint32_t number = judge->check->first_stream, step = judge->check->step;

	do {
		const struct expectation *expect = &judge->scenario->steps[step].expect;

		for (uint32_t i = 0; i < expect->callbacks_count; i++, number++)
			if (expect->callbacks[i].key == EXPECT_CALLBACKS_EXCLUDE &&
			    expect->callbacks[i].client == judge->seen->client)
				match_excluded(judge, &expect->callbacks[i], stream_of(judge, number));
	} while (is_bare_expect(judge->scenario, ++step));
}

/* "Wait, then expect no callback" may mean "no more from here on": what came during the wait is only a warning. */
static void match_callback(const struct judge *judge)
{
	const struct step *now = step_now(judge), *step = now;
	uint32_t first = judge->check->first_stream;

	if (!now)
		return;
	judge_client(judge, judge->seen->client)->last[DID_RECEIVE] = judge->check->step + 1;
	if (judge->warns)
		listener_receives(judge);
	feed_exclusions(judge);
	for (uint32_t i = step_for_event(judge->scenario, judge->check->step, EXPECT_CALLBACKS, judge->seen->client);
	     i > judge->check->step; i--)
		first += step++->expect.callbacks_count;
	if (!feed_streams(judge, &step->expect, first,
			  step != now && now->verb == VERB_WAIT && !step->extends_period) &&
	    judge->warns)
		listeners_unchecked(judge);
}

void expect_callback(const struct judge *judge)
{
	struct observation callback = *judge->seen;
	struct judge named = *judge;

	callback.client = expected_client(judge->scenario, callback.client, callback.program_plus_one);
	named.seen = &callback;
	match_callback(&named);
}

static bool stream_holds(const struct callbacks_expected *expected, const struct callback_stream *stream)
{
	return stream->matched == expected->count &&
	       (expected->key == EXPECT_CALLBACKS_INCLUDE || stream->came == expected->count);
}

/* The pattern_field bits in which the client's latest callback of that kind differs; DIFFERENT_KIND: it has none. */
static uint32_t latest_differs(const struct judge *judge, uint32_t client, const struct callback_pattern *pattern)
{
	const struct vq_notification latest = latest_callback(judge, client, pattern->kind);

	return pattern_differs(pattern, &latest);
}

static bool latest_hold(const struct judge *judge, const struct callbacks_expected *expected)
{
	for (uint32_t i = 0; i < expected->count; i++)
		if (latest_differs(judge, expected->client, &expected->patterns[i]))
			return false;
	return true;
}

/* ---- words ---- */

struct vq_notification callback_load(const struct seen_callback *seen, uint32_t entries)
{
	struct vq_notification notification = {0};

	notification.context = seen->context;
	notification.ring = seen->ring;
	notification.kind = seen->kind;
	notification.quorate = seen->quorate;
	notification.expected_votes = seen->expected_votes;
	notification.count = seen->count < entries ? seen->count : entries;
	notification.entries = (const struct vq_entry *)(const void *)(seen + 1);
	return notification;
}

static void identify_extra_info(struct verdict *verdict, struct vq_extra_info extra)
{
	verdict_add_value(verdict, extra.nodeid);
	verdict_add_value(verdict, twin_digest_bytes(extra.bytes, extra.size));
}

static void identify_pattern(struct verdict *verdict, const struct callback_pattern *pattern)
{
	const uint64_t values[] = {pattern->kind,        pattern->given,        pattern->context,
				   pattern->ring.nodeid, pattern->ring.seq,     pattern->quorate,
				   pattern->count,       pattern->joined_count, pattern->expected_votes};

	for (size_t i = 0; i < countof(values); i++)
		verdict_add_value(verdict, values[i]);
	for (uint32_t i = 0; i < pattern->count; i++)
		verdict_add_value(verdict, (uint64_t)pattern->entries[i].nodeid << 32 | pattern->entries[i].state);
	for (uint32_t i = 0; i < pattern->joined_count; i++)
		verdict_add_value(verdict, pattern->joined[i]);
	for (uint32_t i = 0; i < pattern->left_count; i++)
		verdict_add_value(verdict, pattern->left[i]);
	identify_extra_info(verdict, pattern->extra);
}

static void identify_callback(struct verdict *verdict, const struct vq_notification *came, bool with_context)
{
	verdict_add_mode(verdict, came->kind);
	if (with_context)
		verdict_add_value(verdict, came->context);
	if (came->kind == VQ_EXTRA_INFO) {
		identify_extra_info(verdict, vq_notification_extra_info(came));
		return;
	}
	if (came->kind == VQ_EXPECTED_VOTES) {
		verdict_add_value(verdict, came->expected_votes);
		return;
	}
	if (came->kind == VQ_QUORUM)
		verdict_add_value(verdict, came->quorate);
	for (uint32_t i = 0; i < came->count; i++) {
		verdict_add_mode(verdict, came->entries[i].state);
		verdict_add_value(verdict, came->entries[i].nodeid);
	}
}

/* Like pattern_differs(), also for a record that lacks entries. Both indexes count from `skipped`. */
static uint32_t record_differs(const struct callback_diff *diff, uint32_t pattern_index, uint32_t index)
{
	const struct callback_stream *stream = diff->stream;
	const struct callback_pattern *pattern = &diff->expected->patterns[stream->skipped + pattern_index];
	const uint32_t differs = pattern_differs(pattern, &diff->received[index]);

	if (!diff->omitted[index] || differs == DIFFERENT_KIND)
		return differs;
	if (pattern_index == index && stream->skipped + index + 1 == stream->wrong)
		return stream->differs;
	return (differs & ~FIELDS_OF_ENTRIES) |
	       (stream->other_nodes[index] >> pattern_index & 1 ? pattern->given & FIELDS_OF_ENTRIES : 0);
}

static void describe_stream(const struct judge *judge, struct verdict *verdict,
			    const struct callbacks_expected *expected, struct callback_stream *stream)
{
	struct callback_diff diff = {expected, stream, .count = MIN(stream->came - stream->skipped, STREAM_RECORDS)};
	bool asks_context = false;

	for (uint32_t i = 0; i < expected->count; i++) {
		identify_pattern(verdict, &expected->patterns[i]);
		asks_context |= (expected->patterns[i].given & PATTERN_CONTEXT) != 0;
	}
	verdict_add_mode(verdict, diff.count);
	verdict_add_value(verdict, stream->came);
	for (uint32_t i = 0; i < diff.count; i++) {
		const struct seen_callback *seen = seen_of(judge, stream, i);

		diff.received[i] = callback_load(seen, judge->check->seen_entries);
		diff.omitted[i] = seen->count - diff.received[i].count;
		for (uint32_t k = 0; k < DIFF_PATTERNS && stream->skipped + k < expected->count; k++)
			diff.differs[k][i] = record_differs(&diff, k, i);
		identify_callback(verdict, &diff.received[i], asks_context);
		verdict_add_value(verdict, seen->count);
		if (expected->key == EXPECT_CALLBACKS && stream->skipped + i < expected->count && !diff.omitted[i])
			verdict_add_mode(verdict, diff.differs[i][i]);
	}
	callback_diff_describe(&diff, verdict);
}

static void callbacks_end(const struct judge *judge, uint32_t number, const struct callbacks_expected *expected)
{
	struct callback_stream *stream = stream_of(judge, judge->check->first_stream + number);
	struct verdict verdict;

	if (stream_holds(expected, stream))
		return;
	judge_expectation(judge, &verdict, EXPECTED_CALLBACKS,
			  stream->matched < expected->count ? expected->patterns[stream->matched].at : expected->at,
			  judge->scenario->clients[expected->client].node, expected->client);
	verdict_add_text(&verdict, judge->scenario->clients[expected->client].name);
	verdict_add_value(&verdict, expected->key == EXPECT_CALLBACKS_INCLUDE ? 1 + stream->matched : 0);
	say(verdict.expected, "%s %s receives%s", client_noun(&judge->scenario->clients[expected->client]),
	    judge->scenario->clients[expected->client].name,
	    !expected->count                            ? " no callback"
	    : expected->key == EXPECT_CALLBACKS_INCLUDE ? ", among others and in this order:"
							: " exactly:");
	describe_stream(judge, &verdict, expected, stream);
	why_callbacks(judge, expected, stream, verdict.why);
	judge_tell(judge, &verdict);
}

static void begin_pattern_failure(const struct judge *judge, struct verdict *verdict,
				  const struct callbacks_expected *expected, const struct callback_pattern *pattern)
{
	const struct scenario_client *client = &judge->scenario->clients[expected->client];

	judge_expectation(judge, verdict, EXPECTED_CALLBACKS, pattern->at, client->node, expected->client);
	verdict_add_mode(verdict, expected->key);
	verdict_add_text(verdict, client->name);
	identify_pattern(verdict, pattern);
	say(verdict->expected,
	    expected->key == EXPECT_CALLBACKS_LAST ? "the latest such callback of %s %s is "
						   : "%s %s never receives ",
	    client_noun(client), client->name);
	say_pattern(verdict->expected, pattern);
}

static void excluded_end(const struct judge *judge, const struct callbacks_expected *expected,
			 struct callback_stream *stream)
{
	const struct seen_callback *seen = seen_of(judge, stream, 0);
	const struct vq_notification came = callback_load(seen, judge->check->seen_entries);
	struct verdict verdict;

	if (!stream->wrong)
		return;
	begin_pattern_failure(judge, &verdict, expected, &expected->patterns[stream->matched]);
	identify_callback(&verdict, &came, false);
	verdict.time_ns = stream->wrong_ns;
	say(verdict.came, "it received ");
	say_received(verdict.came, expected, &came, seen->count - came.count);
	say(verdict.came, " as callback %u of %u", stream->wrong, stream->came);
	why_excluded(judge, expected, stream, verdict.why);
	judge_tell(judge, &verdict);
}

static void latest_end(const struct judge *judge, const struct callbacks_expected *expected,
		       const struct callback_pattern *pattern)
{
	const struct vq_notification latest = latest_callback(judge, expected->client, pattern->kind);
	const uint32_t differs = pattern_differs(pattern, &latest);
	struct verdict verdict;

	if (!differs)
		return;
	begin_pattern_failure(judge, &verdict, expected, pattern);
	verdict_add_mode(&verdict, differs);
	if (differs == DIFFERENT_KIND) {
		say(verdict.came, "it has received no %s callback", callback_name(pattern->kind));
	} else {
		identify_callback(&verdict, &latest, pattern->given & PATTERN_CONTEXT);
		say(verdict.came, "it is ");
		say_received(verdict.came, expected, &latest, 0);
	}
	why_latest(judge, expected->client, pattern, differs, verdict.why);
	judge_tell(judge, &verdict);
}

/* For the step under way and the bare `expect` steps after it. */
void reset_streams(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	uint32_t number = 0, step = judge->check->step;

	judge->check->first_stream = 0;
	if (!judge->check->stream_count || !step_now(judge))
		return;
	memset(stream_of(judge, 0), 0, (size_t)judge->check->stream_count * judge->check->stream_size);
	do {
		const struct expectation *expect = &scenario->steps[step].expect;

		for (uint32_t i = 0; i < expect->callbacks_count; i++)
			stream_of(judge, number++)->rings =
				judge_node(judge, scenario->clients[expect->callbacks[i].client].node)->rings;
	} while (is_bare_expect(scenario, ++step));
}

bool callbacks_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;
	uint32_t first = judge->check->first_stream;

	for (uint32_t i = judge->check->step; i < step; i++)
		first += judge->scenario->steps[i].expect.callbacks_count;
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (takes_callbacks(&expect->callbacks[i])
			    ? !stream_holds(&expect->callbacks[i], stream_of(judge, first + i))
			    : expect->callbacks[i].key == EXPECT_CALLBACKS_LAST &&
				      !latest_hold(judge, &expect->callbacks[i]))
			return note_unmet(unmet, expect->callbacks[i].key, i, 0);
	return true;
}

void callbacks_report(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		const struct callbacks_expected *expected = &expect->callbacks[i];

		if (takes_callbacks(expected))
			callbacks_end(judge, i, expected);
		for (uint32_t k = 0; expected->key == EXPECT_CALLBACKS_LAST && k < expected->count; k++)
			latest_end(judge, expected, &expected->patterns[k]);
	}
}

void callbacks_step_end(const struct judge *judge, const struct expectation *expect)
{
	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		struct callback_stream *stream = stream_of(judge, judge->check->first_stream + i);

		if (expect->callbacks[i].key == EXPECT_CALLBACKS_EXCLUDE)
			excluded_end(judge, &expect->callbacks[i], stream);
		if (judge->warns)
			listeners_end(judge, &expect->callbacks[i], stream->came);
	}
}
