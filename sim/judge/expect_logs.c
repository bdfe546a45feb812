/* Expectations about a node's log. */
#include <string.h>

#include "sim/judge/expect_events.h"
#include "sim/judge/real_only.h"
#include "sim/judge/why_clients.h"

const struct log_pattern *log_pattern_of(const struct step *step, uint32_t node)
{
	for (uint32_t i = 0; i < step->expect.log_count; i++)
		if (step->expect.logs[i].node == node)
			return &step->expect.logs[i];
	return NULL;
}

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
bool log_is_of_a_notice(const char *line)
{
	for (uint32_t notice = 1; notice < VQ_NOTICE_COUNT; notice++) {
		const char *message = vq_notice_message((enum vq_notice)notice);

		if (message && strstr(message, line))
			return true;
	}
	return false;
}

/* Real daemons log much else: of their lines those that are expected come in this order. A notice may be several. */
void expect_log_line(const struct judge *judge)
{
	const struct step *step = checking_step(judge, EXPECT_LOG, judge->seen->node);
	const struct log_pattern *pattern = step ? log_pattern_of(step, judge->seen->node) : NULL;
	struct seen_node *node = judge_node(judge, judge->seen->node);

	if (pattern && node->found < pattern->count && node->found < UINT8_MAX &&
	    strstr(judge->seen->text, pattern->lines[node->found]) &&
	    log_is_of_a_notice(pattern->lines[node->found]) == (judge->seen->kind == OBSERVE_NOTICE))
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

bool log_is_right(const struct judge *judge, const struct log_pattern *pattern)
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

void log_end(const struct judge *judge, const struct log_pattern *pattern)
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
		say(verdict.expected, "%s\"%s\"", i ? ", then " : " ", pattern->lines[i]);
	say_text(verdict.expected, pattern->count ? "" : " nothing");
	say(verdict.came, "it logged");
	for (uint32_t i = 0; i < node->logged; i++)
		say(verdict.came, "%s\"%s\"", i ? ", then " : " ", was_logged(node, i));
	if (!judge->check->sees_exact_log && node->found < pattern->count)
		say(verdict.came, "%s no line%s with \"%s\"", node->logged ? ", but" : "",
		    node->found ? " after that" : "", pattern->lines[node->found]);
	else
		say_text(verdict.came, node->logged ? "" : " nothing");
	why_silent(judge, pattern->node, verdict.why);
	for (uint32_t i = 0; i < pattern->count && !judge->scenario->daemons; i++)
		if (!log_is_of_a_notice(pattern->lines[i]))
			(void)snprintf(verdict.why, sizeof verdict.why, "%s", real_only_hint(REAL_ONLY_LOG));
	judge_tell(judge, &verdict);
}
