/* Expectations about the reply to a step's own call, and about refused starts. */
#include <string.h>

#include "sim/judge/callback_text.h"
#include "sim/judge/expect_events.h"
#include "sim/judge/expect_period.h"
#include "sim/scenario/program_clients.h"
#include "sim/judge/model/twin.h"
#include "sim/judge/why_clients.h"
#include "sim/conf/conf.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/read/keys/extra_info_key.h"

/* The call's own, or why no connection was made for it: then the call itself is not made. */
bool reply_answers_step(const struct observation *seen, const struct step *step)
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

	if (!step || !step->expect.reply.at.line || answer->came || !reply_answers_step(seen, step))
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

/* With the prefix of the C name, if the scenario writes it. */
static void say_result(char text[512], const struct reply_pattern *pattern, int error)
{
	if (pattern->has_c_name && vq_error_name(error))
		say_text(text, error == VQ_OK ? "CS_" : "CS_ERR_");
	say_text(text, say_error(error));
}

static char *next_field(char fields[512])
{
	say_text(fields, *fields ? ", " : "");
	return fields;
}

/* The fields of a reply that differ, as in a YAML mapping. They also identify the verdict. */
static void say_reply_fields(const struct reply_pattern *pattern, const struct answer_seen *answer,
			     struct verdict *verdict, char expected[512], char came[512])
{
	char brief[EXTRA_INFO_BRIEF];

	if (pattern->has_context && pattern->context != answer->context) {
		identify_reply(verdict, REPLY_CONTEXT, pattern->context, answer->context);
		say(next_field(expected), "context: %llu", (unsigned long long)pattern->context);
		say(next_field(came), "context: %llu", (unsigned long long)answer->context);
	}
	if (pattern->has_dispatched && pattern->dispatched != answer->count) {
		identify_reply(verdict, REPLY_DISPATCHED, pattern->dispatched, answer->count);
		say(next_field(expected), "dispatched: %u", pattern->dispatched);
		say(next_field(came), "dispatched: %u", answer->count);
	}
	if (pattern->has_quorate && answer->has_info &&
	    pattern->quorate != ((answer->info.flags & VQ_INFO_QUORATE) != 0)) {
		identify_reply(verdict, REPLY_QUORATE, pattern->quorate, !pattern->quorate);
		say(next_field(expected), "quorate: %s", pattern->quorate ? "true" : "false");
		say(next_field(came), "quorate: %s", pattern->quorate ? "false" : "true");
	}
	if (pattern->extra.bytes && (answer->wrong_extra[0] || answer->error != VQ_OK)) {
		identify_reply(verdict, REPLY_EXTRA, twin_digest_bytes(pattern->extra.bytes, pattern->extra.size),
			       twin_digest_bytes(answer->wrong_extra, strlen(answer->wrong_extra)));
		say(next_field(expected), "info: %s", extra_info_brief(pattern->extra, brief));
		if (answer->error == VQ_OK)
			say(next_field(came), "info: %s", answer->wrong_extra);
	}
	if (pattern->info.given && answer->has_info) {
		(void)info_differences(verdict, &pattern->info, &answer->info, expected, came);
	} else if (pattern->info.given && answer->error != VQ_OK) {
		verdict_add_mode(verdict, REPLY_INFO);
		say_info_pattern(expected, &pattern->info);
	}
}

/* Appends "OK with {context: 7}" and the like to both texts of the verdict. False: the reply is as expected. */
static bool say_reply_differences(const struct reply_pattern *pattern, const struct answer_seen *answer,
				  struct verdict *verdict)
{
	const bool has_other_error = pattern->error && pattern->error != answer->error;
	char expected[512], came[512];

	*expected = *came = 0;
	verdict_add_mode(verdict, (uint32_t)answer->error);
	if (has_other_error)
		identify_reply(verdict, REPLY_ERROR, (uint32_t)pattern->error, (uint32_t)answer->error);
	say_reply_fields(pattern, answer, verdict, expected, came);
	if (has_other_error)
		say_result(verdict->expected, pattern, pattern->error);
	if (*expected)
		say(verdict->expected, "%s{%s}", has_other_error ? " with " : "", expected);
	if (has_other_error || (*expected && answer->error != VQ_OK))
		say_result(verdict->came, pattern, answer->error);
	if (*came)
		say(verdict->came, "%s{%s}", has_other_error || answer->error != VQ_OK ? " with " : "", came);
	return has_other_error || *expected;
}

bool reply_holds(const struct judge *judge, const struct reply_pattern *pattern)
{
	struct verdict verdict;

	if (!pattern->at.line || !judge->check->answer.came)
		return !pattern->at.line;
	*verdict.expected = *verdict.came = 0;
	verdict.values = verdict.variant = 0;
	return !say_reply_differences(pattern, &judge->check->answer, &verdict);
}

static void explain_reply(const struct judge *judge, const struct step *step, char why[WHY_MAX])
{
	const struct reply_pattern *pattern = &step->expect.reply;
	const struct answer_seen *answer = &judge->check->answer;

	if (!answer->has_info || (pattern->error && pattern->error != answer->error))
		why_reply(judge, step, answer->came ? answer->error : 0, why);
	else if (pattern->has_quorate)
		(void)why_state(judge,
				(struct wanted_state){
					.node = pattern->info.node, .kind = WANTS_QUORATE, .value = pattern->quorate},
				why);
	else
		why_info(judge, &pattern->info, &answer->info, why);
}

void reply_end(const struct judge *judge, const struct step *step)
{
	const struct reply_pattern *pattern = &step->expect.reply;
	const struct answer_seen *answer = &judge->check->answer;
	struct verdict verdict;

	if (reply_holds(judge, pattern))
		return;
	judge_expectation(judge, &verdict, EXPECTED_REPLY, pattern->at, judge->scenario->clients[step->client].node,
			  step->client);
	say(verdict.expected, "%s of %s %s returns%s", verb_name(step->verb),
	    client_noun(&judge->scenario->clients[step->client]), judge->scenario->clients[step->client].name,
	    answer->came || pattern->error ? " " : "");
	if (answer->came) {
		say(verdict.came, "it returned ");
		(void)say_reply_differences(pattern, answer, &verdict);
	} else {
		identify_reply(&verdict, REPLY_NONE, (uint32_t)pattern->error, 0);
		if (pattern->error)
			say_result(verdict.expected, pattern, pattern->error);
		say(verdict.came, "no reply arrived");
	}
	explain_reply(judge, step, verdict.why);
	judge_tell(judge, &verdict);
}

void expect_refused(const struct judge *judge)
{
	const struct step *step = checking_step(judge, EXPECT_REFUSED, NOBODY);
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

void refused_end(const struct judge *judge, uint32_t number, const struct refused_pattern *pattern)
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
	say(verdict.expected, "node " NODE_ID " refuses to start", judge->scenario->nodes[pattern->node].nodeid);
	if (*pattern->message)
		say(verdict.expected, ", with \"%s\" in its message", pattern->message);
	if (check->refused_came == 1 + pattern->node)
		say(verdict.came, "it refused with \"%s\"", check->refused_text);
	else
		say(verdict.came, judge_node(judge, pattern->node)->up ? "it started" : "it did not refuse");
	if (check->refused_came != 1 + pattern->node && !judge_node(judge, pattern->node)->refusal)
		why_silent(judge, pattern->node, verdict.why);
	judge_tell(judge, &verdict);
}

/* Nobody who has not said so wants a cluster that does not start. */
void refused_unexpectedly(const struct judge *judge)
{
	const struct check *check = judge->check;
	const uint32_t node = check->refused_came - 1;
	const char *instead;
	bool is_up = check->node_count == 1; /* the one that is meant need not be told from others */
	struct verdict verdict;
	char text[512];

	if (!check->refused_came || checking_step(judge, EXPECT_REFUSED, NOBODY)->expect.refused_count ||
	    is_bare_expect(judge->scenario, check->step + 1))
		return;
	for (uint32_t i = 0; i < check->node_count; i++)
		is_up |= judge_node(judge, i)->up;
	instead = judge->scenario->refusal && judge->scenario->conf ? judge->scenario->conf->refusals[0].instead
								    : start_note(check->refused_text);
	*text = 0;
	if (is_up)
		say(text, "node " NODE_ID " does not start: ", judge->scenario->nodes[node].nodeid);
	else
		say(text, "no node starts: ");
	say(text, "%s", check->refused_text);
	if (instead)
		say(text, " (%s)", instead);
	judge_note(judge, VERDICT_REMARK, check->step, "", text);
	if ((!is_up || check->node_count == 1) && check->sees_only_refusals &&
	    judge_warning(judge, &verdict, WARNING_NO_NODE_STARTED, judge_step(judge, check->step)->at)) {
		say(verdict.came, "no node started, so later steps act on an empty cluster");
		warning_report(judge, &verdict,
			       "correct the configuration, or expect 'refused' in this step if this is intended");
	}
}
