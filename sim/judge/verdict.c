/* Verdicts: their words, and who has been told what already. */
#include "sim/judge/judge.h"
#include "sim/conf/conf.h"
#include "sim/judge/real/exemptions.h"
#include "sim/scenario/read/keys/extra_info_key.h"
#include "sim/scenario/program_clients.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void say(char text[512], const char *format, ...)
{
	size_t used = strlen(text);
	va_list arguments;
	int more;

	va_start(arguments, format);
	more = vsnprintf(text + used, 512 - used, format, arguments);
	va_end(arguments);
	if (more < 0 || (size_t)more >= 512 - used)
		memcpy(text + 508, "...", 4);
}

void say_text(char text[512], const char *words)
{
	size_t used = strnlen(text, 511), room = 512 - used, size = strnlen(words, room);

	if (size < room) {
		memcpy(text + used, words, size + 1);
		return;
	}
	memcpy(text + used, words, room - 1);
	memcpy(text + 508, "...", 4);
}

void say_seconds(char text[512], uint64_t ms)
{
	uint32_t part = (uint32_t)(ms % 1000), places = 3;

	for (; places && part % 10 == 0; places--)
		part /= 10;
	say(text, "%llu", (unsigned long long)(ms / 1000));
	if (places)
		say(text, ".%0*u", (int)places, part);
	say(text, " s");
}

const char *say_error(int error)
{
	if (error == VQ_PENDING)
		return "no answer";
	return vq_error_name(error) ? vq_error_name(error) : "an error unknown to the manual";
}

const char *say_state(uint32_t state)
{
	switch (state) {
	case 0:
		return "0";
	case VQ_STATE_MEMBER:
		return "member";
	case VQ_STATE_DEAD:
		return "dead";
	case VQ_STATE_LEAVING:
		return "leaving";
	default:
		return "an unknown state";
	}
}

/* Of those whose state has one of the bits `with`, if that is not 0, and none of `without`; nothing when there are none. */
static void say_some(char text[512], const char *what, const struct vq_notification *n, uint32_t with,
		     uint32_t without)
{
	for (uint32_t i = 0; i < n->count; i++) {
		if (!entry_is_listed(&n->entries[i], with, without))
			continue;
		say(text, "%s " NODE_ID, what, n->entries[i].nodeid);
		what = "";
	}
}

/* libquorum has no context, and model 0 no node id of a ring. */
static void say_libquorum(char text[512], const struct vq_notification *n)
{
	if (n->kind == VQ_QUORUM)
		say(text, "quorum quorate %u", n->quorate);
	else
		say(text, "nodelist");
	if (n->ring.nodeid)
		say(text, " ring %u.%llu", n->ring.nodeid, (unsigned long long)n->ring.seq);
	say_some(text, " members", n, 0, ENTRY_GONE);
	if (n->kind != VQ_NODELIST)
		return;
	say_some(text, " joined", n, ENTRY_JOINED, 0);
	say_some(text, " left", n, ENTRY_LEFT, 0);
}

void say_notification(char text[512], const struct judge *judge, uint32_t client, const struct vq_notification *n)
{
	char brief[EXTRA_INFO_BRIEF];
	uint32_t i;

	if (is_of_libquorum(judge, client)) {
		say_libquorum(text, n);
		return;
	}
	switch (n->kind) {
	case VQ_NODELIST:
		say(text, "nodelist context %llu ring %u.%llu members", (unsigned long long)n->context,
		    n->ring.nodeid, (unsigned long long)n->ring.seq);
		for (i = 0; i < n->count; i++)
			say(text, " " NODE_ID, n->entries[i].nodeid);
		break;
	case VQ_QUORUM:
		say(text, "quorum context %llu quorate %u nodes", (unsigned long long)n->context, n->quorate);
		for (i = 0; i < n->count; i++)
			say(text, " " NODE_ID ":%s", n->entries[i].nodeid, say_state(n->entries[i].state));
		break;
	case VQ_EXPECTED_VOTES:
		say(text, "expected_votes context %llu expected_votes %u", (unsigned long long)n->context,
		    n->expected_votes);
		break;
	case VQ_EXTRA_INFO:
		say(text, "extra_info context %llu node " NODE_ID " info %s", (unsigned long long)n->context,
		    vq_notification_extra_info(n).nodeid, extra_info_brief(vq_notification_extra_info(n), brief));
		break;
	default:
		say(text, "a notification of unknown kind %u", n->kind);
	}
}

void say_set(char text[512], const struct judge *judge, const uint64_t *set)
{
	const char *between = "";
	uint32_t i;

	for (i = 0; i < judge->check->node_count; i++)
		if (set_has(set, i)) {
			say(text, "%s" NODE_ID, between, judge->scenario->nodes[i].nodeid);
			between = " ";
		}
	if (!*between)
		say(text, "nobody");
}

static struct position place_of_step(const struct judge *judge, uint32_t step)
{
	return step < judge->scenario->step_count ? judge->scenario->steps[step].at : judge->scenario->at;
}

static void begin_verdict(const struct judge *judge, struct verdict *verdict, enum verdict_kind kind, uint32_t rule)
{
	memset(verdict, 0, sizeof *verdict);
	verdict->kind = kind;
	verdict->rule = rule;
	verdict->step = judge->seen->step;
	verdict->node = NOBODY;
	verdict->client = verdict->pair[0] = verdict->pair[1] = NOBODY;
	verdict->time_ns = judge->seen->time_ns;
	verdict->at = place_of_step(judge, verdict->step);
}

struct verdict verdict_of_scenario(struct position at, uint64_t time_ns)
{
	return (struct verdict){.kind = VERDICT_EXPECTATION,
				.rule = UINT32_MAX,
				.step = NOBODY,
				.node = NOBODY,
				.client = NOBODY,
				.time_ns = time_ns,
				.at = at};
}

static uint64_t *told_bits(const struct judge *judge)
{
	return (uint64_t *)(void *)((char *)judge->check + judge->check->told_at);
}

/* One bit for each rule and node, client or (neither) the whole cluster. */
static uint32_t told_bit(const struct check *check, enum rule_number rule, uint32_t node, uint32_t client)
{
	const uint32_t places = check->node_count + check->client_count + 1;

	return (uint32_t)rule * places + (client != NOBODY ? check->node_count + client
					  : node != NOBODY ? node
							   : places - 1);
}

bool judge_breach(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node,
		  uint32_t client)
{
	const uint32_t bit = told_bit(judge->check, rule, node, client);

	if (set_has(told_bits(judge), bit))
		return false;
	set_add(told_bits(judge), bit);
	begin_verdict(judge, verdict, VERDICT_BREACH, rule);
	verdict->node = node;
	verdict->client = client;
	verdict->told_bit = 1 + bit;
	return true;
}

void judge_allow_repeat(const struct judge *judge, const struct verdict *verdict)
{
	const uint32_t bit = verdict->told_bit - 1;

	if (verdict->told_bit)
		told_bits(judge)[bit / 64] &= ~(UINT64_C(1) << bit % 64);
}

void judge_begin_breach(const struct judge *judge, struct verdict *verdict, enum rule_number rule, uint32_t node)
{
	begin_verdict(judge, verdict, VERDICT_BREACH, rule);
	verdict->node = node;
}

void judge_expectation(const struct judge *judge, struct verdict *verdict, enum expectation_kind kind,
		       struct position at, uint32_t node, uint32_t client)
{
	begin_verdict(judge, verdict, VERDICT_EXPECTATION, UINT32_MAX);
	verdict->expectation = kind;
	verdict->values = digest_add(0, kind);
	verdict->variant = (uint32_t)verdict->values;
	verdict->node = node;
	verdict->client = client;
	if (client != NOBODY)
		verdict->programs[0] = client_program_plus_one(judge->scenario, client);
	if (at.line)
		verdict->at = at;
}

void verdict_add_value(struct verdict *verdict, uint64_t value)
{
	verdict->values = digest_add(verdict->values, value);
}

void verdict_add_mode(struct verdict *verdict, uint64_t mode)
{
	verdict->variant = (uint32_t)digest_add(verdict->variant, mode);
	verdict_add_value(verdict, mode);
}

void verdict_add_text(struct verdict *verdict, const char *text)
{
	for (; *text; text++)
		if (*text >= '0' && *text <= '9')
			verdict_add_value(verdict, (unsigned char)*text);
		else
			verdict_add_mode(verdict, (unsigned char)*text);
	verdict_add_mode(verdict, 0);
}

static bool is_marked(const uint8_t *ids, size_t at)
{
	return ids[at / 8] >> at % 8 & 1u;
}

static void mark_id(uint8_t *ids, size_t at)
{
	ids[at / 8] |= (uint8_t)(1u << at % 8);
}

bool verdict_text_read_id(const char *text, const uint8_t *ids, size_t *at, uint32_t *nodeid)
{
	char *end;

	if (!is_marked(ids, *at) || text[*at] < '0' || text[*at] > '9') /* a stored verdict can have any marks */
		return false;
	*nodeid = (uint32_t)strtoul(text + *at, &end, 10);
	*at = (size_t)(end - text);
	return true;
}

bool verdict_text_append(char *text, uint8_t *ids, size_t size, const char *added, const uint8_t *added_ids)
{
	size_t end = strlen(text), i = 0;

	for (; added[i] && end + 1 < size; i++, end++) {
		text[end] = added[i];
		if (added_ids && is_marked(added_ids, i))
			mark_id(ids, end);
	}
	text[end] = '\0';
	return !added[i];
}

static void take_marks_out(char *text, uint8_t *ids)
{
	char *mark = strchr(text, NODE_MARK), *next;
	size_t size;

	for (char *end = mark; mark; mark = *next ? next : NULL) {
		if (mark[1] >= '0' && mark[1] <= '9') /* a text that was cut short can end in a mark */
			mark_id(ids, (size_t)(end - text));
		next = strchrnul(mark + 1, NODE_MARK);
		size = (size_t)(next - mark) - 1;
		memmove(end, mark + 1, size);
		end += size;
		if (!*next)
			*end = 0;
	}
}

static bool violation_is_waived(const struct judge *judge, struct verdict *verdict)
{
	const struct check_subject subject = {.check = (enum real_check)verdict->check,
					      .node = verdict->pair[0] != NOBODY ? verdict->pair[0] : verdict->node,
					      .other = verdict->pair[1]};

	if (!exemptions_apply(judge, &subject, verdict))
		return false;
	judge_allow_repeat(judge, verdict); /* it must not hide a later violation that is not waived */
	return true;
}

bool judge_tell(const struct judge *judge, struct verdict *verdict)
{
	const bool is_waived = (verdict->kind == VERDICT_BREACH || verdict->kind == VERDICT_HAZARD) &&
			       violation_is_waived(judge, verdict);

	if (judge->report && verdict->kind) {
		take_marks_out(verdict->expected, verdict->expected_ids);
		take_marks_out(verdict->came, verdict->came_ids);
		take_marks_out(verdict->why, verdict->why_ids);
		judge->report(judge->ctx, verdict);
	}
	return !is_waived;
}

void judge_say_variant(const struct judge *judge, enum rule_number rule, uint32_t variant, uint32_t node,
		       uint32_t client, const char *expected, const char *came)
{
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, rule, node, client))
		return;
	verdict.variant = variant;
	say_text(verdict.expected, expected);
	say_text(verdict.came, came);
	judge_tell(judge, &verdict);
}

void judge_say_notification(const struct judge *judge, enum rule_number rule, uint32_t node, const char *expected)
{
	char came[512] = "";

	say_notification(came, judge, judge->seen->client, judge->seen->notification);
	judge_say(judge, rule, node, judge->seen->client, expected, came);
}

void judge_say(const struct judge *judge, enum rule_number rule, uint32_t node, uint32_t client, const char *expected,
	       const char *came)
{
	judge_say_variant(judge, rule, 0, node, client, expected, came);
}

void judge_note_of(const struct judge *judge, enum verdict_kind kind, uint32_t step, uint64_t time_ns,
		   const char *expected, const char *came)
{
	struct verdict verdict;

	begin_verdict(judge, &verdict, kind, kind == VERDICT_VACUOUS ? RULE_TRACKER_TOLD : UINT32_MAX);
	verdict.step = step;
	verdict.time_ns = time_ns;
	verdict.at = place_of_step(judge, step);
	say_text(verdict.expected, expected);
	say_text(verdict.came, came);
	judge_tell(judge, &verdict);
}

void judge_note(const struct judge *judge, enum verdict_kind kind, uint32_t step, const char *expected,
		const char *came)
{
	judge_note_of(judge, kind, step, judge->seen->time_ns, expected, came);
}

void remark_ids(const char *words, uint8_t ids[512 / 8])
{
	static const char before[] = "node ";

	memset(ids, 0, 512 / 8);
	for (const char *at = words; (at = strcasestr(at, before)) != NULL;) {
		at += strlen(before);
		if (at - words < 512 && *at >= '1' && *at <= '9')
			mark_id(ids, (size_t)(at - words));
	}
}

void judge_remark(const struct judge *judge)
{
	const char *text = judge->seen->text, *instead = strstr(text, " ends: ") ? start_note(text) : NULL;
	struct verdict verdict;
	uint64_t number = 1;

	for (const char *at = text; *at; at++)
		if (*at < '0' || *at > '9') /* each node's remark is the same */
			number = 31 * number + (unsigned char)*at;
	if (number == judge->check->remarked)
		return;
	judge->check->remarked = number;
	begin_verdict(judge, &verdict, VERDICT_REMARK, UINT32_MAX);
	say_text(verdict.came, text);
	if (instead)
		say(verdict.came, " (%s)", instead);
	remark_ids(verdict.came, verdict.came_ids);
	judge_tell(judge, &verdict);
}
