/*
 * The scenario's own expectations, in words that a person understands.
 *
 * Callbacks are matched as they come, so that nothing has to be kept of a long
 * stream but how far it matched; the first few are kept for the words. All else
 * is looked up when the step ends.
 */
#include <string.h>

#include "sim/judge/blamed_step.h"
#include "sim/judge/twin.h"
#include "sim/conf/conf.h"
#include "sim/scenario/extra_info_key.h"

/* ---- callbacks against patterns ---- */

struct expect_sizes expect_measure(const struct scenario *scenario)
{
	struct expect_sizes sizes = {0, 0, 0, scenario->step_count && scenario->steps[0].always_after};
	uint32_t i, k, streams = 0; /* of a step and the bare `expect` steps after it */

	for (i = 0; i < scenario->step_count; i++) {
		const struct expectation *expect = &scenario->steps[i].expect;

		streams = is_bare_expect(scenario, i) ? streams : 0;
		if (!expect->at.line)
			continue;
		sizes.is_timed = sizes.is_timed || expect->always || expect->within_at.line;
		streams += expect->callbacks_count;
		if (streams > sizes.streams)
			sizes.streams = streams;
		for (k = 0; k < expect->callbacks_count; k++)
			if (expect->callbacks[k].count + 2 > sizes.callbacks)
				sizes.callbacks = expect->callbacks[k].count + 2;
	}
	sizes.callbacks = sizes.callbacks > 10 ? 10 : sizes.callbacks;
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

static const struct step *step_now(const struct judge *judge)
{
	const struct check *check = judge->check;

	if (!check->in_step || check->step >= judge->scenario->step_count)
		return NULL;
	return &judge->scenario->steps[check->step];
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

	if (came->kind != VQ_NODELIST)
		return entries_as_set(pattern, came->entries, came->count, false);
	for (uint32_t i = 0; i < came->count && count < VQ_PROCESSORS_MAX; i++)
		if (!(came->entries[i].state & ENTRY_GONE))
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

/* The pattern_field bits in which the callback differs; all bits: another kind. */
static uint32_t pattern_differs(const struct callback_pattern *pattern, const struct vq_notification *came)
{
	uint32_t bad = 0;

	if (pattern->kind != came->kind)
		return UINT32_MAX;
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

static void keep_callback(const struct judge *judge, struct callback_stream *stream,
			  const struct vq_notification *came)
{
	struct seen_callback *seen = seen_of(judge, stream, stream->came);
	uint32_t kept = came->count < judge->check->seen_entries ? came->count : judge->check->seen_entries;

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
	bool fits = stream->matched < expected->count && !pattern_differs(&expected->patterns[stream->matched], came);

	if (expected->subsequence)
		stream->matched += fits;
	else if (fits && !stream->wrong)
		stream->matched++;
	else if (!stream->wrong)
		stream->wrong = stream->came + 1;
}

/* Matches the callback against a step's expectations of its client. False: there is none that covers it. */
static bool feed_streams(const struct judge *judge, const struct expectation *expect, uint32_t first, bool skip_empty)
{
	bool is_covered = false;

	for (uint32_t i = 0; i < expect->callbacks_count; i++) {
		struct callback_stream *stream = stream_of(judge, first + i);

		if (expect->callbacks[i].client != judge->seen->client || (skip_empty && !expect->callbacks[i].count))
			continue;
		match(&expect->callbacks[i], stream, judge->seen->notification);
		if (stream->came < judge->check->seen_callbacks)
			keep_callback(judge, stream, judge->seen->notification);
		stream->came++;
		is_covered = true;
	}
	return is_covered;
}

static bool expects_client(const struct expectation *expect, uint32_t client)
{
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (expect->callbacks[i].client == client)
			return true;
	return false;
}

/* "Wait, then expect no callback" may mean "no more from here on": what came during the wait is only a warning. */
void expect_callback(const struct judge *judge)
{
	const struct step *now = step_now(judge), *step = now;
	uint32_t first = judge->check->first_stream;

	if (!now)
		return;
	for (uint32_t next = judge->check->step + 1;
	     !expects_client(&step->expect, judge->seen->client) && is_bare_expect(judge->scenario, next); next++)
		first += step++->expect.callbacks_count;
	if (!feed_streams(judge, &step->expect, first, step != now && now->verb == VERB_WAIT) && judge->warns)
		listeners_unchecked(judge);
}

static bool stream_holds(const struct callbacks_expected *expected, const struct callback_stream *stream)
{
	return stream->matched == expected->count && (expected->subsequence || stream->came == expected->count);
}

/* ---- words ---- */

static void say_changes(char text[512], const char *what, const uint32_t *ids, uint32_t count)
{
	say(text, " %s", what);
	for (uint32_t i = 0; i < count; i++)
		say(text, " " NODE_ID, ids[i]);
	if (!count)
		say(text, " none");
}

static void say_entries(char text[512], const struct callback_pattern *pattern)
{
	uint32_t i;

	if (!(pattern->given & (PATTERN_MEMBERS | PATTERN_NODES | PATTERN_NODES_ORDERED)))
		return;
	say(text, " %s",
	    pattern->given & PATTERN_MEMBERS         ? "members"
	    : pattern->given & PATTERN_NODES_ORDERED ? "nodes in this order"
						     : "nodes");
	for (i = 0; i < pattern->count; i++)
		if (pattern->given & PATTERN_MEMBERS)
			say(text, " " NODE_ID, pattern->entries[i].nodeid);
		else
			say(text, " " NODE_ID ":%s", pattern->entries[i].nodeid,
			    say_state(pattern->entries[i].state));
}

static void say_pattern(char text[512], const struct callback_pattern *pattern)
{
	static const char *const names[] = {[VQ_NODELIST] = "nodelist",
					    [VQ_QUORUM] = "quorum",
					    [VQ_EXPECTED_VOTES] = "expected_votes",
					    [VQ_EXTRA_INFO] = "extra_info"};
	char brief[EXTRA_INFO_BRIEF];

	say(text, "%s", names[pattern->kind]);
	if (pattern->given & PATTERN_CONTEXT)
		say(text, " context %llu", (unsigned long long)pattern->context);
	if (pattern->given & PATTERN_RING_NODEID)
		say(text, " ring %u.", pattern->ring.nodeid);
	else if (pattern->given & PATTERN_RING_SEQ)
		say(text, " ring *.");
	if (pattern->given & PATTERN_RING_SEQ)
		say(text, "%llu", (unsigned long long)pattern->ring.seq);
	else if (pattern->given & PATTERN_RING_NODEID)
		say(text, "*");
	if (pattern->given & PATTERN_QUORATE)
		say(text, " quorate %u", pattern->quorate);
	if (pattern->given & PATTERN_EXPECTED_VOTES)
		say(text, " expected_votes %u", pattern->expected_votes);
	say_entries(text, pattern);
	if (pattern->given & PATTERN_EXTRA_NODE)
		say(text, " node " NODE_ID, pattern->extra.nodeid);
	if (pattern->given & PATTERN_EXTRA_BYTES)
		say(text, " info %s", extra_info_brief(pattern->extra, brief));
	if (pattern->given & PATTERN_JOINED)
		say_changes(text, "joined", pattern->joined, pattern->joined_count);
	if (pattern->given & PATTERN_LEFT)
		say_changes(text, "left", pattern->left, pattern->left_count);
}

static void say_differences(char text[512], uint32_t bad)
{
	static const struct {
		uint32_t field;
		const char *name;
	} names[] = {{PATTERN_CONTEXT, "context"},
		     {PATTERN_RING_NODEID, "ring's node id"},
		     {PATTERN_RING_SEQ, "ring's sequence"},
		     {PATTERN_MEMBERS, "members"},
		     {PATTERN_JOINED, "joined"},
		     {PATTERN_LEFT, "left"},
		     {PATTERN_EXTRA_NODE, "node"},
		     {PATTERN_EXTRA_BYTES, "info"},
		     {PATTERN_QUORATE, "quorate"},
		     {PATTERN_NODES, "nodes"},
		     {PATTERN_NODES_ORDERED, "nodes or their order"},
		     {PATTERN_EXPECTED_VOTES, "expected_votes"}};
	const char *between = "   <- different ";
	size_t i;

	if (bad == UINT32_MAX) {
		say(text, "   <- different kind");
		return;
	}
	for (i = 0; i < sizeof names / sizeof *names; i++)
		if (bad & names[i].field) {
			say(text, "%s%s", between, names[i].name);
			between = ", ";
		}
}

static struct vq_notification notification_of(const struct seen_callback *seen, uint32_t entries)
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

	for (size_t i = 0; i < sizeof values / sizeof *values; i++)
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

static void describe_stream(const struct judge *judge, struct verdict *verdict,
			    const struct callbacks_expected *expected, struct callback_stream *stream)
{
	char *text = verdict->came;
	bool asks_context = false;
	uint32_t kept = stream->came < judge->check->seen_callbacks ? stream->came : judge->check->seen_callbacks;
	uint32_t i;

	for (i = 0; i < expected->count; i++)
		asks_context |= (expected->patterns[i].given & PATTERN_CONTEXT) != 0;
	verdict_add_mode(verdict, kept);
	verdict_add_value(verdict, stream->came);
	if (!stream->came)
		say(text, "none");
	for (i = 0; i < kept; i++) {
		struct seen_callback *seen = seen_of(judge, stream, i);
		struct vq_notification came = notification_of(seen, judge->check->seen_entries);

		identify_callback(verdict, &came, asks_context);
		verdict_add_value(verdict, seen->count);
		say(text, "%s%u ", i ? "\n" : "", i + 1);
		say_notification(text, judge, expected->client, &came);
		if (seen->count > came.count && came.kind == VQ_EXTRA_INFO)
			say(text, "...");
		else if (seen->count > came.count)
			say(text, " and %u more", seen->count - came.count);
		if (i >= expected->count && !expected->subsequence) {
			say(text, "   <- not expected");
		} else if (!expected->subsequence && seen->count == came.count) {
			const uint32_t differences = pattern_differs(&expected->patterns[i], &came);

			verdict_add_mode(verdict, differences);
			say_differences(text, differences);
		}
	}
	if (stream->came > kept)
		say(text, "\nand %u more", stream->came - kept);
}

static void callbacks_end(const struct judge *judge, uint32_t number, const struct callbacks_expected *expected)
{
	struct callback_stream *stream = stream_of(judge, judge->check->first_stream + number);
	struct verdict verdict;
	uint32_t i;

	if (stream_holds(expected, stream))
		return;
	judge_expectation(judge, &verdict, EXPECTED_CALLBACKS,
			  stream->matched < expected->count ? expected->patterns[stream->matched].at : expected->at,
			  judge->scenario->clients[expected->client].node, expected->client);
	verdict_add_text(&verdict, judge->scenario->clients[expected->client].name);
	verdict_add_value(&verdict, expected->subsequence ? 1 + stream->matched : 0);
	say(verdict.expected, "callbacks of %s%s:", judge->scenario->clients[expected->client].name,
	    expected->subsequence ? ", among others in this order" : "");
	if (!expected->count)
		say(verdict.expected, " none");
	for (i = 0; i < expected->count; i++) {
		say(verdict.expected, "\n%u ", i + 1);
		identify_pattern(&verdict, &expected->patterns[i]);
		say_pattern(verdict.expected, &expected->patterns[i]);
		if (expected->subsequence && i == stream->matched)
			say(verdict.expected, "   <- missing");
	}
	describe_stream(judge, &verdict, expected, stream);
	if (stream->matched < expected->count)
		why_no_callback(judge, expected, stream, verdict.why);
	judge_tell(judge, &verdict);
}

/* ---- the step's own call, refused starts ---- */

/* The call's own, or why no connection was made for it: then the call itself is not made. */
static bool answers_step(const struct observation *seen, const struct step *step)
{
	bool unconnected = seen->verb == VERB_INITIALIZE && seen->number != VQ_OK && verb_is_call(step->verb);

	return seen->client == step->client && (seen->verb == step->verb || unconnected);
}

void expect_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = step_now(judge);
	const struct vq_extra_info extra = {.size = (uint32_t)seen->size, .bytes = seen->data};
	struct answer_seen *answer = &judge->check->answer;

	if (!step || !step->expect.reply.at.line || answer->came || !answers_step(seen, step))
		return;
	answer->came = 1;
	answer->error = (int32_t)seen->number;
	answer->context = seen->context;
	answer->count = seen->count;
	answer->has_info = seen->reply && seen->number == VQ_OK;
	if (answer->has_info)
		answer->info = seen->reply->info;
	answer->wrong_extra[0] = 0;
	if (step->expect.reply.extra.bytes && !extra_info_equal(step->expect.reply.extra, extra))
		extra_info_brief(extra, answer->wrong_extra);
}

enum reply_mode { REPLY_NONE, REPLY_ERROR, REPLY_CONTEXT, REPLY_DISPATCHED, REPLY_QUORATE, REPLY_EXTRA, REPLY_INFO };

static void identify_reply(struct verdict *verdict, enum reply_mode mode, uint64_t expected, uint64_t observed)
{
	verdict_add_mode(verdict, mode);
	verdict_add_value(verdict, expected);
	verdict_add_value(verdict, observed);
}

static void say_reply_differences(const struct reply_pattern *pattern, const struct answer_seen *answer,
				  struct verdict *verdict)
{
	verdict_add_mode(verdict, (uint32_t)answer->error);
	if (pattern->error && pattern->error != answer->error) {
		identify_reply(verdict, REPLY_ERROR, (uint32_t)pattern->error, (uint32_t)answer->error);
		say(verdict->expected, " %s", say_error(pattern->error));
		say_text(verdict->came, say_error(answer->error));
	}
	if (pattern->has_context && pattern->context != answer->context) {
		identify_reply(verdict, REPLY_CONTEXT, pattern->context, answer->context);
		say(verdict->expected, " context %llu", (unsigned long long)pattern->context);
		say(verdict->came, " context %llu", (unsigned long long)answer->context);
	}
	if (pattern->has_dispatched && pattern->dispatched != answer->count) {
		identify_reply(verdict, REPLY_DISPATCHED, pattern->dispatched, answer->count);
		say(verdict->expected, " %u dispatched", pattern->dispatched);
		say(verdict->came, " %u dispatched", answer->count);
	}
	if (pattern->has_quorate && answer->has_info &&
	    pattern->quorate != ((answer->info.flags & VQ_INFO_QUORATE) != 0)) {
		identify_reply(verdict, REPLY_QUORATE, pattern->quorate, !pattern->quorate);
		say(verdict->expected, pattern->quorate ? " quorate" : " not quorate");
		say(verdict->came, pattern->quorate ? " not quorate" : " quorate");
	}
	if (pattern->extra.bytes && (answer->wrong_extra[0] || answer->error != VQ_OK)) {
		char brief[EXTRA_INFO_BRIEF];

		identify_reply(verdict, REPLY_EXTRA, twin_digest_bytes(pattern->extra.bytes, pattern->extra.size),
			       twin_digest_bytes(answer->wrong_extra, strlen(answer->wrong_extra)));
		say(verdict->expected, " info %s", extra_info_brief(pattern->extra, brief));
		say(verdict->came, " %s", answer->error == VQ_OK ? answer->wrong_extra : say_error(answer->error));
	}
	if (pattern->info.given && answer->has_info) {
		char expected[512] = "", came[512] = "";

		if (info_differences(verdict, &pattern->info, &answer->info, expected, came)) {
			say(verdict->expected, " %s", expected);
			say(verdict->came, " %s", came);
		}
	} else if (pattern->info.given && answer->error != VQ_OK) {
		verdict_add_mode(verdict, REPLY_INFO);
		say(verdict->expected, " its fields");
		say(verdict->came, " %s", say_error(answer->error));
	}
}

static bool reply_holds(const struct judge *judge, const struct reply_pattern *pattern)
{
	struct verdict verdict;

	if (!pattern->at.line || !judge->check->answer.came)
		return !pattern->at.line;
	*verdict.expected = *verdict.came = 0;
	verdict.values = verdict.variant = 0;
	say_reply_differences(pattern, &judge->check->answer, &verdict);
	return !*verdict.came;
}

static void reply_end(const struct judge *judge, const struct step *step)
{
	const struct reply_pattern *pattern = &step->expect.reply;
	const struct answer_seen *answer = &judge->check->answer;
	struct verdict verdict;

	if (!pattern->at.line)
		return;
	judge_expectation(judge, &verdict, EXPECTED_REPLY, pattern->at, judge->scenario->clients[step->client].node,
			  step->client);
	if (answer->came) {
		say_reply_differences(pattern, answer, &verdict);
		if (!*verdict.came)
			return;
	} else {
		identify_reply(&verdict, REPLY_NONE, (uint32_t)pattern->error, 0);
		say(verdict.expected, " %s", pattern->error ? say_error(pattern->error) : "any");
		say(verdict.came, "no reply arrived");
	}
	why_reply(judge, step->client, answer->came ? answer->error : 0, verdict.why);
	memmove(verdict.expected + 10, verdict.expected, sizeof verdict.expected - 10);
	memcpy(verdict.expected, "the reply:", 10);
	verdict.expected[sizeof verdict.expected - 1] = 0;
	judge_tell(judge, &verdict);
}

/* The step under way, or the bare `expect` after it that checks its refusals. */
static const struct step *step_for_refusals(const struct judge *judge)
{
	const struct step *step = step_now(judge);

	for (uint32_t next = judge->check->step + 1;
	     step && !step->expect.refused_count && is_bare_expect(judge->scenario, next); next++)
		step++;
	return step;
}

void expect_refused(const struct judge *judge)
{
	const struct step *step = step_for_refusals(judge);
	const char *text = judge->seen->text ? judge->seen->text : "";
	const enum vq_refusal refusal = start_refusal(text);
	size_t size = strlen(text);
	uint32_t i;

	judge->check->refused_came = 1 + judge->seen->node;
	judge_node(judge, judge->seen->node)->refusal = (uint8_t)(refusal ? refusal : VQ_REFUSAL_COUNT);
	if (size >= sizeof judge->check->refused_text)
		size = sizeof judge->check->refused_text - 1;
	memset(judge->check->refused_text, 0, sizeof judge->check->refused_text);
	memcpy(judge->check->refused_text, text, size);
	for (i = 0; step && i < step->expect.refused_count && i < 32; i++)
		if (step->expect.refused[i].node == judge->seen->node &&
		    strstr(text, step->expect.refused[i].message))
			judge->check->refused_bits |= 1u << i;
}

static void refused_end(const struct judge *judge, uint32_t number, const struct refused_pattern *pattern)
{
	const struct check *check = judge->check;
	struct verdict verdict;

	if (number >= 32 || (check->refused_bits >> number) & 1)
		return;
	judge_expectation(judge, &verdict, EXPECTED_REFUSAL, pattern->at, pattern->node, NOBODY);
	verdict_add_value(&verdict, judge_id(judge, pattern->node));
	verdict_add_text(&verdict, pattern->message);
	verdict_add_text(&verdict, check->refused_came == 1 + pattern->node ? check->refused_text : "");
	verdict_add_mode(&verdict, judge_node(judge, pattern->node)->up);
	say(verdict.expected, "node " NODE_ID " refuses to start: %s", judge->scenario->nodes[pattern->node].nodeid,
	    pattern->message);
	if (check->refused_came == 1 + pattern->node)
		say(verdict.came, "it refused: %s", check->refused_text);
	else
		say(verdict.came, judge_node(judge, pattern->node)->up ? "it started" : "it did not refuse");
	judge_tell(judge, &verdict);
}

/* Nobody who has not said so wants a cluster that does not start. */
static void refused_unexpectedly(const struct judge *judge)
{
	const struct check *check = judge->check;
	const uint32_t node = check->refused_came - 1;
	const char *instead = judge->scenario->refusal && judge->scenario->conf
				      ? judge->scenario->conf->refusals[0].instead
				      : start_advice(check->refused_text);
	bool is_up = check->node_count == 1; /* the one that is meant need not be told from others */
	struct verdict verdict;
	char text[512];

	if (!check->refused_came || step_for_refusals(judge)->expect.refused_count ||
	    is_bare_expect(judge->scenario, check->step + 1))
		return;
	for (uint32_t i = 0; i < check->node_count; i++)
		is_up |= judge_node(judge, i)->up;
	*text = 0;
	if (is_up)
		say(text, "node " NODE_ID " does not start: ", judge->scenario->nodes[node].nodeid);
	else
		say(text, "no node starts: ");
	say(text, "%s", check->refused_text);
	if (instead)
		say(text, "%sWhat to do: %s", start_advice_joint(check->refused_text), instead);
	judge_note(judge, VERDICT_REMARK, check->step, "", text);
	if ((!is_up || check->node_count == 1) && check->sees_only_refusals &&
	    judge_warning(judge, &verdict, WARNING_NO_NODE_STARTED, judge_step(judge, check->step)->at)) {
		say(verdict.came, "no node started, so later steps act on an empty cluster");
		warning_report(judge, &verdict,
			       "correct the configuration, or expect 'refused' in this step if this is intended");
	}
}

/* ---- the log ---- */

void expect_logged(const struct judge *judge)
{
	struct seen_node *node = judge_node(judge, judge->seen->node);

	if (node->logged < LOG_LINES_MAX)
		node->log[node->logged] = (uint8_t)judge->seen->number;
	if (node->logged < UINT8_MAX)
		node->logged++;
}

static const char *was_logged(const struct seen_node *node, uint32_t line)
{
	const char *text = line < LOG_LINES_MAX ? vq_notice_message((enum vq_notice)node->log[line]) : NULL;

	return text ? text : "?";
}

/* Is it part of what votequorum may say of its configuration? The simulator has these lines, and no others. */
static bool is_of_a_notice(const char *line)
{
	for (uint32_t notice = 1; notice < VQ_NOTICE_COUNT; notice++) {
		const char *message = vq_notice_message((enum vq_notice)notice);

		if (message && strstr(message, line))
			return true;
	}
	return false;
}

static const struct log_pattern *log_pattern_of(const struct step *step, uint32_t node)
{
	for (uint32_t i = 0; i < step->expect.log_count; i++)
		if (step->expect.logs[i].node == node)
			return &step->expect.logs[i];
	return NULL;
}

/* Real daemons log much else: of their lines those that are expected come in this order. A notice may be several. */
void expect_log_line(const struct judge *judge)
{
	const struct step *step = step_now(judge);
	const struct log_pattern *pattern = step ? log_pattern_of(step, judge->seen->node) : NULL;
	struct seen_node *node = judge_node(judge, judge->seen->node);

	for (uint32_t next = judge->check->step + 1; step && !pattern && is_bare_expect(judge->scenario, next);
	     next++)
		pattern = log_pattern_of(++step, judge->seen->node);
	if (pattern && node->found < pattern->count && node->found < UINT8_MAX &&
	    strstr(judge->seen->text, pattern->lines[node->found]) &&
	    is_of_a_notice(pattern->lines[node->found]) == (judge->seen->kind == OBSERVE_NOTICE))
		node->found++;
}

static bool is_expected_notice(const struct log_pattern *pattern, const char *notice)
{
	for (uint32_t i = 0; i < pattern->count; i++)
		if (strstr(notice, pattern->lines[i]))
			return true;
	return false;
}

/* And votequorum complains of nothing else. */
static bool real_log_is_right(const struct seen_node *node, const struct log_pattern *pattern)
{
	for (uint32_t i = 0; i < node->logged; i++)
		if (!is_expected_notice(pattern, was_logged(node, i)))
			return false;
	return node->found == pattern->count;
}

static bool log_is_right(const struct judge *judge, const struct log_pattern *pattern)
{
	const struct seen_node *node = judge_node(judge, pattern->node);

	if (!judge->check->sees_exact_log)
		return real_log_is_right(node, pattern);
	for (uint32_t i = 0; i < node->logged && i < pattern->count; i++)
		if (!strstr(was_logged(node, i), pattern->lines[i]))
			return false;
	return node->logged == pattern->count;
}

static void identify_log(struct verdict *verdict, const struct log_pattern *pattern, const struct seen_node *node)
{
	for (uint32_t i = 0; i < pattern->count; i++)
		verdict_add_text(verdict, pattern->lines[i]);
	verdict_add_mode(verdict, node->logged);
	for (uint32_t i = 0; i < node->logged && i < LOG_LINES_MAX; i++)
		verdict_add_mode(verdict, node->log[i]);
}

static void log_end(const struct judge *judge, const struct log_pattern *pattern)
{
	const struct seen_node *node = judge_node(judge, pattern->node);
	struct verdict verdict;

	if (log_is_right(judge, pattern))
		return;
	judge_expectation(judge, &verdict, EXPECTED_LOG, pattern->at, pattern->node, NOBODY);
	verdict_add_value(&verdict, judge_id(judge, pattern->node));
	verdict_add_mode(&verdict, judge->check->sees_exact_log ? 0 : node->found);
	identify_log(&verdict, pattern, node);
	say(verdict.expected, "node " NODE_ID " logs", judge->scenario->nodes[pattern->node].nodeid);
	for (uint32_t i = 0; i < pattern->count; i++)
		say(verdict.expected, "%s %s", i ? ";" : ":", pattern->lines[i]);
	say(verdict.expected, pattern->count ? "" : " nothing");
	for (uint32_t i = 0; i < node->logged; i++)
		say(verdict.came, "%s%s", i ? "; " : "", was_logged(node, i));
	if (!judge->check->sees_exact_log && node->found < pattern->count)
		say(verdict.came, "%sno line%s with \"%s\"", node->logged ? "; " : "",
		    node->found ? " after that" : "", pattern->lines[node->found]);
	else
		say(verdict.came, node->logged ? "" : "nothing");
	judge_tell(judge, &verdict);
}

/* ---- a step ---- */

/* For the step under way and the bare `expect` steps after it. */
static void reset_streams(const struct judge *judge)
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

/* A bare `expect` keeps what the step before has not checked. */
void expect_begin(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct step *before = is_bare_expect(judge->scenario, check->step) ? step_now(judge) - 1 : NULL;

	if (before)
		check->first_stream += before->expect.callbacks_count;
	else
		reset_streams(judge);
	memset(&check->answer, 0, sizeof check->answer);
	if (!before || before->expect.refused_count)
		check->refused_bits = check->refused_came = 0;
	for (uint32_t i = 0; i < check->node_count; i++) {
		struct seen_node *node = judge_node(judge, i);

		if (before && !log_pattern_of(before, i))
			continue;
		node->logged = node->found = 0;
		memset(node->log, 0, sizeof node->log);
	}
}

bool expect_events_hold(const struct judge *judge, uint32_t step)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;
	uint32_t first = judge->check->first_stream;

	for (uint32_t i = judge->check->step; i < step; i++)
		first += judge->scenario->steps[i].expect.callbacks_count;
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (!stream_holds(&expect->callbacks[i], stream_of(judge, first + i)))
			return false;
	for (uint32_t i = 0; i < expect->refused_count && i < 32; i++)
		if (!((judge->check->refused_bits >> i) & 1))
			return false;
	for (uint32_t i = 0; i < expect->log_count; i++)
		if (!log_is_right(judge, &expect->logs[i]))
			return false;
	return reply_holds(judge, &expect->reply) && programs_hold(judge, step);
}

static void report_conditions(const struct judge *judge, const struct expectation *expect, uint32_t from, uint32_t to)
{
	for (uint32_t i = from; i < to; i++)
		if (condition_truth(judge, expect, i) == IS_FALSE)
			condition_report(judge, expect, i);
}

void expect_report(const struct judge *judge, const struct step *step)
{
	const struct expectation *expect = &step->expect;
	const uint32_t of_nodes = expect->quorate_count + expect->members_count + expect->info_count;

	for (uint32_t i = 0; i < expect->refused_count; i++)
		refused_end(judge, i, &expect->refused[i]);
	for (uint32_t i = 0; i < expect->log_count; i++)
		log_end(judge, &expect->logs[i]);
	reply_end(judge, step);
	report_conditions(judge, expect, 0, of_nodes);
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		callbacks_end(judge, i, &expect->callbacks[i]);
	programs_end(judge, expect);
	report_conditions(judge, expect, of_nodes, condition_count(expect));
}

static void check_step(const struct judge *judge, const struct step *step)
{
	const struct expectation *expect = &step->expect;

	checked_step(judge, expect);
	if (expect->within_at.line)
		within_end(judge, step);
	else
		expect_report(judge, step);
	resources_end(judge, expect);
	stale_end(judge, expect);
	for (uint32_t i = 0; i < expect->callbacks_count && judge->warns; i++)
		listeners_end(judge, &expect->callbacks[i], stream_of(judge, judge->check->first_stream + i)->came);
}

void expect_end(const struct judge *judge)
{
	const struct step *step = step_now(judge);

	if (!step)
		return;
	refused_unexpectedly(judge);
	if (judge->check->programs_at)
		programs_step_end(judge, step);
	if (step->expect.at.line)
		check_step(judge, step);
}
