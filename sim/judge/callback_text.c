#include "sim/judge/callback_text.h"

#include <stdcountof.h>
#include <stdlib.h>

#define LISTED_MAX 16u /* more would not leave room for the other callbacks */

void say_node_state(char text[512], uint32_t state)
{
	if (state >= VQ_STATE_MEMBER && state <= VQ_STATE_LEAVING)
		say_text(text, say_state(state));
	else
		say(text, "%u", state);
}

struct field_list {
	char *text;
	bool is_open;
	uint32_t omitted; /* entries */
};

static char *begin_field(struct field_list *fields, const char *key)
{
	say(fields->text, "%s%s: ", fields->is_open ? ", " : ": {", key);
	fields->is_open = true;
	return fields->text;
}

static void say_ring(char text[512], const struct callback_pattern *pattern)
{
	say(text, "{");
	if (pattern->given & PATTERN_RING_NODEID)
		say(text, "nodeid: %u%s", pattern->ring.nodeid, pattern->given & PATTERN_RING_SEQ ? ", " : "");
	if (pattern->given & PATTERN_RING_SEQ)
		say(text, "seq: %llu", (unsigned long long)pattern->ring.seq);
	say(text, "}");
}

static void say_ids(char text[512], const uint32_t *ids, uint32_t count)
{
	say(text, "[");
	for (uint32_t i = 0; i < count; i++)
		say(text, "%s" NODE_ID, i ? ", " : "", ids[i]);
	say(text, "]");
}

/* form: PATTERN_MEMBERS, PATTERN_NODES or PATTERN_NODES_ORDERED. */
static void say_entries(struct field_list *fields, const struct callback_pattern *pattern, uint32_t form)
{
	char *text = begin_field(fields, form == PATTERN_MEMBERS ? "members" : "nodes");

	say_text(text, form == PATTERN_NODES ? "{" : "[");
	for (uint32_t i = 0; i < pattern->count; i++) {
		say(text, "%s%s" NODE_ID, i ? ", " : "", form == PATTERN_NODES_ORDERED ? "[" : "",
		    pattern->entries[i].nodeid);
		if (form == PATTERN_MEMBERS)
			continue;
		say_text(text, form == PATTERN_NODES ? ": " : ", ");
		say_node_state(text, pattern->entries[i].state);
		say_text(text, form == PATTERN_NODES ? "" : "]");
	}
	if (fields->omitted)
		say(text, " and %u more", fields->omitted);
	say_text(text, form == PATTERN_NODES ? "}" : "]");
}

static void say_callback(char text[512], const struct callback_pattern *pattern, uint32_t omitted)
{
	struct field_list fields = {text, false, omitted};
	const uint32_t given = pattern->given;
	char brief[EXTRA_INFO_BRIEF];

	say_text(text, callback_name(pattern->kind));
	if (given & PATTERN_QUORATE)
		say_text(begin_field(&fields, "quorate"), pattern->quorate ? "true" : "false");
	if (given & PATTERN_EXPECTED_VOTES)
		say(begin_field(&fields, "expected_votes"), "%u", pattern->expected_votes);
	if (given & PATTERN_MEMBERS)
		say_entries(&fields, pattern, PATTERN_MEMBERS);
	if (given & (PATTERN_NODES | PATTERN_NODES_ORDERED))
		say_entries(&fields, pattern, given & PATTERN_NODES_ORDERED ? PATTERN_NODES_ORDERED : PATTERN_NODES);
	if (given & PATTERN_JOINED)
		say_ids(begin_field(&fields, "joined"), pattern->joined, pattern->joined_count);
	if (given & PATTERN_LEFT)
		say_ids(begin_field(&fields, "left"), pattern->left, pattern->left_count);
	if (given & PATTERN_EXTRA_NODE)
		say(begin_field(&fields, "node"), NODE_ID, pattern->extra.nodeid);
	if (given & PATTERN_EXTRA_BYTES)
		say(begin_field(&fields, "info"), "%s%s", extra_info_brief(pattern->extra, brief),
		    omitted ? "..." : "");
	if (given & (PATTERN_RING_NODEID | PATTERN_RING_SEQ))
		say_ring(begin_field(&fields, "ring"), pattern);
	if (given & PATTERN_CONTEXT)
		say(begin_field(&fields, "context"), "%llu", (unsigned long long)pattern->context);
	if (fields.is_open)
		say(text, "}");
}

void say_pattern(char text[512], const struct callback_pattern *pattern)
{
	say_callback(text, pattern, 0);
}

uint32_t usual_fields(uint32_t kind)
{
	return kind == VQ_NODELIST         ? PATTERN_MEMBERS
	       : kind == VQ_QUORUM         ? PATTERN_QUORATE
	       : kind == VQ_EXPECTED_VOTES ? PATTERN_EXPECTED_VOTES
					   : PATTERN_EXTRA_NODE | PATTERN_EXTRA_BYTES;
}

static uint32_t fields_shown(const struct callbacks_expected *expected, uint32_t kind)
{
	uint32_t fields = usual_fields(kind);

	for (uint32_t i = 0; i < expected->count; i++)
		if (expected->patterns[i].kind == kind)
			fields |= expected->patterns[i].given;
	return fields;
}

static int by_nodeid(const void *a, const void *b)
{
	const uint32_t x = ((const struct vq_entry *)a)->nodeid, y = ((const struct vq_entry *)b)->nodeid;

	return (x > y) - (x < y);
}

struct callback_pattern received_pattern(const struct vq_notification *callback, uint32_t fields,
					 struct vq_entry *entries, uint32_t *changes, uint32_t capacity)
{
	uint32_t *joined = changes, *left = changes + capacity;
	struct callback_pattern pattern = {.kind = callback->kind,
					   .given = fields,
					   .context = callback->context,
					   .ring = callback->ring,
					   .quorate = callback->quorate,
					   .expected_votes = callback->expected_votes,
					   .entries = entries,
					   .joined = joined,
					   .left = left};

	if (callback->kind == VQ_EXTRA_INFO) {
		pattern.extra = vq_notification_extra_info(callback);
		return pattern;
	}
	for (uint32_t i = 0; i < callback->count && i < capacity; i++) {
		const struct vq_entry entry = callback->entries[i];
		const uint32_t change = callback->kind == VQ_NODELIST ? entry.state : 0; /* only libquorum has any */

		if (entry_is_member(callback, &entry) || (callback->kind == VQ_QUORUM && !(fields & PATTERN_MEMBERS)))
			entries[pattern.count++] = entry;
		if (change & ENTRY_JOINED)
			joined[pattern.joined_count++] = entry.nodeid;
		if (change & ENTRY_LEFT)
			left[pattern.left_count++] = entry.nodeid;
	}
	if (!(pattern.given & PATTERN_NODES_ORDERED))
		qsort(entries, pattern.count, sizeof *entries, by_nodeid);
	return pattern;
}

void say_received(char text[512], const struct callbacks_expected *expected, const struct vq_notification *callback,
		  uint32_t omitted)
{
	struct vq_entry entries[LISTED_MAX];
	uint32_t changes[2 * LISTED_MAX];
	const struct callback_pattern pattern =
		received_pattern(callback, fields_shown(expected, callback->kind), entries, changes, LISTED_MAX);

	if (callback->kind != VQ_EXTRA_INFO && callback->count > LISTED_MAX)
		omitted += callback->count - LISTED_MAX;
	say_callback(text, &pattern, omitted);
}

void say_differences(char text[512], uint32_t fields)
{
	static const struct {
		uint32_t fields;
		const char *name;
	} names[] = {{PATTERN_QUORATE, "quorate"},
		     {PATTERN_EXPECTED_VOTES, "expected_votes"},
		     {PATTERN_MEMBERS, "members"},
		     {PATTERN_NODES, "nodes"},
		     {PATTERN_NODES_ORDERED, "nodes or their order"},
		     {PATTERN_JOINED, "joined"},
		     {PATTERN_LEFT, "left"},
		     {PATTERN_EXTRA_NODE, "node"},
		     {PATTERN_EXTRA_BYTES, "info"},
		     {PATTERN_RING_NODEID | PATTERN_RING_SEQ, "ring"},
		     {PATTERN_CONTEXT, "context"}};
	const char *separator = "   <- different ";

	for (size_t i = 0; i < countof(names); i++)
		if (fields & names[i].fields) {
			say(text, "%s%s", separator, names[i].name);
			separator = ", ";
		}
}
