/*
 * The expectations that describe the cluster at one moment: quorate, members, info, resources, split_brain. They are
 * checked when a step ends, and sampled between events for `always` and `within`.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/blamed_step.h"
#include "sim/judge/callback_text.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/model/twin.h"
#include "sim/scenario/expect_keys.h"
#include "sim/judge/current_state.h"

#define RINGS_COMPARED 16u

static int getinfo(const struct judge *judge, uint32_t node, uint32_t of, struct vq_info *info)
{
	return judge->view->getinfo(judge->view->world, node, of, info);
}

/* Real daemons are polled only occasionally. Between polls, their notifications are more recent than getinfo. */
static bool uses_notifications(const struct judge *judge)
{
	return judge->is_sampling && !judge->check->sees_live_state;
}

static bool is_unsettled(const struct judge *judge)
{
	return judge->is_sampling && !judge->view->settled(judge->view->world);
}

/* ---- getinfo ---- */

static void append_info_flags(char text[512], uint32_t flags)
{
	const char *separator = "";

	say(text, "[");
	for (uint32_t bit = 0; bit < 32; bit++) {
		uint32_t flag = flags & (1u << bit);

		if (!flag)
			continue;
		if (info_flag_name(flag))
			say(text, "%s%s", separator, info_flag_name(flag));
		else
			say(text, "%s0x%x", separator, flag);
		separator = ", ";
	}
	say(text, "]");
}

static void append_info_field(char text[512], const struct vq_info *info, enum info_field field)
{
	say(text, "%s%s: ", *text ? ", " : "", info_field_name(field));
	if (field == INFO_FLAGS)
		append_info_flags(text, info->flags);
	else if (field == INFO_QDEVICE_NAME)
		say(text, "\"%.254s\"", info->qdevice_name);
	else if (field == INFO_NODE_STATE)
		say_node_state(text, info->node_state);
	else
		say(text, "%u", info_field_number(info, field));
}

void say_info_pattern(char text[512], const struct info_pattern *pattern)
{
	for (enum info_field field = 0; field < INFO_FIELD_COUNT; field++)
		if (pattern->given >> field & 1)
			append_info_field(text, &pattern->info, field);
}

static bool info_field_same(const struct vq_info *a, const struct vq_info *b, enum info_field field)
{
	if (field == INFO_QDEVICE_NAME)
		return !strncmp(a->qdevice_name, b->qdevice_name, VQ_NAME_MAX);
	return info_field_number(a, field) == info_field_number(b, field);
}

static void identify_info_field(struct verdict *verdict, const struct vq_info *info, enum info_field field)
{
	if (field != INFO_QDEVICE_NAME)
		verdict_add_value(verdict, info_field_number(info, field));
	else
		verdict_add_value(verdict,
				  twin_digest_bytes(info->qdevice_name, strnlen(info->qdevice_name, VQ_NAME_MAX)));
}

bool info_differences(struct verdict *verdict, const struct info_pattern *pattern, const struct vq_info *came,
		      char expected[512], char got[512])
{
	enum info_field field;
	bool any = false;

	for (field = 0; field < INFO_FIELD_COUNT; field++) {
		if (!((pattern->given >> field) & 1) || info_field_same(&pattern->info, came, field))
			continue;
		verdict_add_mode(verdict, field);
		if (field == INFO_FLAGS)
			verdict_add_mode(verdict, came->flags);
		identify_info_field(verdict, &pattern->info, field);
		identify_info_field(verdict, came, field);
		append_info_field(expected, &pattern->info, field);
		append_info_field(got, came, field);
		any = true;
	}
	return any;
}

static bool info_holds(const struct judge *judge, const struct info_pattern *pattern)
{
	struct vq_info info;

	if (getinfo(judge, pattern->node, pattern->of, &info) != VQ_OK)
		return false;
	for (enum info_field field = 0; field < INFO_FIELD_COUNT; field++)
		if ((pattern->given >> field) & 1 && !info_field_same(&pattern->info, &info, field))
			return false;
	return true;
}

static void info_report(const struct judge *judge, const struct info_pattern *pattern)
{
	uint32_t nodeid = judge_id(judge, pattern->node);
	char expected[512] = "", came[512] = "";
	struct verdict verdict;
	struct vq_info info;
	int error = getinfo(judge, pattern->node, pattern->of, &info);

	judge_expectation(judge, &verdict, EXPECTED_INFO, pattern->at, pattern->node, NOBODY);
	verdict_add_mode(&verdict, (uint32_t)error);
	verdict_add_value(&verdict, nodeid);
	verdict_add_value(&verdict, pattern->of ? pattern->of : nodeid);
	if (error == VQ_OK) {
		(void)info_differences(&verdict, pattern, &info, expected, came);
		say(verdict.came, "it reports {%s}", came);
		why_info(judge, pattern, &info, verdict.why);
	} else {
		say_info_pattern(expected, pattern);
		say(verdict.came, "its getinfo returns the error %s", say_error(error));
		why_silent(judge, pattern->node, verdict.why);
		if (error == VQ_ERR_NOT_EXIST && pattern->of && !*verdict.why)
			why_unknown_node(judge, pattern->node, pattern->of, verdict.why);
	}
	say(verdict.expected, "node " NODE_ID " reports {%s}", nodeid, expected);
	if (pattern->of && pattern->of != nodeid)
		say(verdict.expected, " of node " NODE_ID, pattern->of);
	judge_tell(judge, &verdict);
}

/* ---- quorate ---- */

static bool is_quorate(const struct judge *judge, uint32_t node)
{
	struct vq_info info;

	if (uses_notifications(judge))
		return judge_node(judge, node)->up && judge_node(judge, node)->quorate;
	return getinfo(judge, node, 0, &info) == VQ_OK && info.flags & VQ_INFO_QUORATE;
}

/* At the end of a step, a node that is down although no step stopped it is neither quorate nor inquorate. */
static bool quorate_holds(const struct judge *judge, const struct node_truth *truth)
{
	struct vq_info info;

	if (!judge->is_sampling && getinfo(judge, truth->node, 0, &info) != VQ_OK)
		return !truth->quorate && why_down_as_told(judge, truth->node);
	return is_quorate(judge, truth->node) == truth->quorate;
}

enum quorate_mode { QUORATE_AS_NOTIFIED, QUORATE_NO_DAEMON, QUORATE_NODE_DOWN, QUORATE_STALE, QUORATE_BY_VOTES };

static void quorate_report(const struct judge *judge, const struct node_truth *truth)
{
	bool is_up = judge_node(judge, truth->node)->up;
	struct verdict verdict;
	struct vq_info info;
	int error = getinfo(judge, truth->node, 0, &info);

	judge_expectation(judge, &verdict, truth->quorate ? EXPECTED_QUORATE : EXPECTED_INQUORATE, truth->at,
			  truth->node, NOBODY);
	verdict_add_value(&verdict, judge_id(judge, truth->node));
	say(verdict.expected, "node " NODE_ID " is %squorate", judge_id(judge, truth->node),
	    truth->quorate ? "" : "not ");
	if (is_up && uses_notifications(judge)) {
		verdict_add_mode(&verdict, QUORATE_AS_NOTIFIED);
		say(verdict.came, "it is %squorate", truth->quorate ? "not " : "");
	} else if (error != VQ_OK) {
		verdict_add_mode(&verdict, is_up ? QUORATE_NO_DAEMON : QUORATE_NODE_DOWN);
		verdict_add_mode(&verdict, (uint32_t)error);
		if (is_up)
			say(verdict.came, "it does not respond: getinfo returns the error %s", say_error(error));
		else
			say(verdict.came, "it is down");
	} else if (rings_keep_forming(judge, truth->node)) {
		verdict_add_mode(&verdict, QUORATE_STALE);
		say(verdict.came, "it still reports that it is %squorate", truth->quorate ? "not " : "");
	} else {
		verdict_add_mode(&verdict, QUORATE_BY_VOTES);
		verdict_add_value(&verdict, info.total_votes);
		verdict_add_value(&verdict, info.quorum);
		say(verdict.came, "it is %squorate: %u %s present, quorum is %u", truth->quorate ? "not " : "",
		    info.total_votes, info.total_votes == 1 ? "vote" : "votes", info.quorum);
	}
	(void)why_state(
		judge,
		(struct wanted_state){
			.node = truth->node, .kind = WANTS_QUORATE, .value = truth->quorate, .shows_votes = true},
		verdict.why);
	judge_tell(judge, &verdict);
}

/* ---- members ---- */

static bool has_member(const struct judge *judge, uint32_t node, uint32_t other)
{
	struct vq_info info;

	if (uses_notifications(judge))
		return judge_node(judge, node)->up && set_has(judge_ring(judge, node), other);
	return getinfo(judge, node, judge_id(judge, other), &info) == VQ_OK && info.node_state == VQ_STATE_MEMBER;
}

static bool members_hold(const struct judge *judge, const struct node_truth *truth)
{
	for (uint32_t i = 0, next = 0; i < judge->scenario->node_count; i++) {
		bool wanted = next < truth->count && truth->members[next] == judge_id(judge, i);

		if (wanted != has_member(judge, truth->node, i))
			return false;
		next += wanted;
	}
	return true;
}

static void members_report(const struct judge *judge, const struct node_truth *truth)
{
	char expected[512] = "", came[512] = "";
	struct verdict verdict;
	uint32_t next = 0, missing = NOBODY, surplus = NOBODY, member_count = 0;

	judge_expectation(judge, &verdict, EXPECTED_MEMBERS, truth->at, truth->node, NOBODY);
	verdict_add_value(&verdict, judge_id(judge, truth->node));
	for (uint32_t i = 0; i < judge->scenario->node_count; i++) {
		uint32_t nodeid = judge_id(judge, i);
		bool wanted = next < truth->count && truth->members[next] == nodeid;
		bool is_member = has_member(judge, truth->node, i);

		next += wanted;
		member_count += is_member;
		if (wanted || is_member)
			verdict_add_value(&verdict, (uint64_t)nodeid << 2 | (uint64_t)wanted << 1 | is_member);
		if (wanted && !is_member && missing == NOBODY)
			missing = i;
		if (!wanted && is_member && surplus == NOBODY)
			surplus = i;
		if (wanted)
			say(expected, "%s" NODE_ID, *expected ? ", " : "", nodeid);
		if (is_member)
			say(came, "%s" NODE_ID, *came ? ", " : "", nodeid);
	}
	verdict_add_mode(&verdict, member_count);
	say(verdict.expected, "node " NODE_ID " has the members [%s]", judge_id(judge, truth->node), expected);
	if (judge_node(judge, truth->node)->up)
		say(verdict.came, "it has the members [%s]", came);
	else
		say(verdict.came, "it is down");
	(void)why_state(judge,
			(struct wanted_state){truth->node, WANTS_MEMBER, missing != NOBODY,
					      missing != NOBODY ? missing : surplus, false},
			verdict.why);
	judge_tell(judge, &verdict);
}

/* ---- split brain ---- */

/*
 * Nodes install a new ring one after the other, and an isolated node finds out only when its token times out. So
 * until the cluster settles, different rings are a split only if each node knows that the other is gone.
 */
static bool are_split(const struct judge *judge, uint32_t a, uint32_t b, bool unsettled)
{
	return !unsettled || (!set_has(judge_ring(judge, a), b) && !set_has(judge_ring(judge, b), a));
}

static bool may_act(const struct judge *judge, uint32_t number, bool unsettled)
{
	const struct seen_node *node = judge_node(judge, number);

	return node->up && !node->paused && !(unsettled && node->in_sync);
}

/* Finds two quorate nodes on different rings. If there are none, pair[0] is a quorate node, or NOBODY. */
static bool find_split(const struct judge *judge, uint32_t pair[2])
{
	const bool unsettled = is_unsettled(judge);
	uint32_t representatives[RINGS_COMPARED], count = 0; /* a quorate node of each ring */

	pair[0] = NOBODY;
	for (uint32_t i = 0; i < judge->scenario->node_count; i++) {
		uint32_t k = 0;

		if (!may_act(judge, i, unsettled) || !is_quorate(judge, i))
			continue;
		for (; k < count && !judge_same_ring(judge, representatives[k], i); k++)
			if (are_split(judge, representatives[k], i, unsettled)) {
				pair[0] = representatives[k];
				pair[1] = i;
				return true;
			}
		if (k == count && count < RINGS_COMPARED)
			representatives[count++] = i;
		pair[0] = i;
	}
	return false;
}

/* Far cheaper than asking each node for its quorum. */
static bool has_several_rings(const struct judge *judge, bool unsettled)
{
	uint32_t first = NOBODY;

	for (uint32_t i = 0; i < judge->scenario->node_count; i++) {
		if (!may_act(judge, i, unsettled))
			continue;
		if (first == NOBODY)
			first = i;
		else if (!judge_same_ring(judge, first, i))
			return true;
	}
	return false;
}

void find_split_nodes(const struct judge *judge, bool *is_split)
{
	const bool unsettled = is_unsettled(judge);
	uint32_t pair[2];

	memset(is_split, 0, judge->scenario->node_count * sizeof *is_split);
	if (!has_several_rings(judge, unsettled) || !find_split(judge, pair))
		return;
	for (uint32_t i = 0; i < judge->scenario->node_count; i++)
		for (uint32_t k = 0; k < 2 && may_act(judge, i, unsettled) && is_quorate(judge, i); k++)
			is_split[i] |= judge_same_ring(judge, pair[k], i) || are_split(judge, pair[k], i, unsettled);
}

static enum truth split_brain_truth(const struct judge *judge, const struct expectation *expect)
{
	uint32_t pair[2];

	return find_split(judge, pair) == expect->split_brain ? IS_TRUE : IS_FALSE;
}

static void identify_partition(const struct judge *judge, struct verdict *verdict, uint32_t node)
{
	uint32_t member_count = 0;

	verdict_add_value(verdict, judge_id(judge, node));
	for (uint32_t i = 0; i < judge->scenario->node_count; i++)
		if (set_has(judge_ring(judge, node), i)) {
			verdict_add_value(verdict, judge_id(judge, i));
			member_count++;
		}
	verdict_add_mode(verdict, member_count);
}

static void explain_split(const struct judge *judge, const uint32_t pair[2], char why[WHY_MAX])
{
	for (uint32_t i = 0; i < 2 && !*why; i++)
		(void)why_state(judge,
				(struct wanted_state){.node = pair[i], .kind = WANTS_QUORATE, .shows_votes = true},
				why);
}

/* By the first node that runs without quorum. */
static void explain_no_split(const struct judge *judge, char why[WHY_MAX])
{
	for (uint32_t i = 0; i < judge->scenario->node_count && !*why; i++)
		if (judge_node(judge, i)->up)
			(void)why_state(judge, (struct wanted_state){.node = i, .kind = WANTS_QUORATE, .value = true},
					why);
}

static void split_brain_report(const struct judge *judge, const struct expectation *expect)
{
	struct verdict verdict;
	uint32_t pair[2];

	judge_expectation(judge, &verdict, EXPECTED_SPLIT_BRAIN, expect->split_brain_at, NOBODY, NOBODY);
	say(verdict.expected,
	    expect->split_brain ? "two partitions are quorate at once" : "at most one partition is quorate");
	if (find_split(judge, pair)) {
		identify_partition(judge, &verdict, pair[0]);
		identify_partition(judge, &verdict, pair[1]);
		say(verdict.came, "node " NODE_ID " (members ", judge_id(judge, pair[0]));
		say_set(verdict.came, judge, judge_ring(judge, pair[0]));
		say(verdict.came, ") and node " NODE_ID " (members ", judge_id(judge, pair[1]));
		say_set(verdict.came, judge, judge_ring(judge, pair[1]));
		say(verdict.came, ") are both quorate");
		explain_split(judge, pair, verdict.why);
	} else {
		verdict_add_mode(&verdict, pair[0] == NOBODY);
		say(verdict.came,
		    pair[0] == NOBODY ? "no node is quorate" : "the quorate nodes are members of one ring");
		explain_no_split(judge, verdict.why);
	}
	judge_tell(judge, &verdict);
}

/* ---- conditions by index ---- */

/* These two run between any two events, so they expand the table instead of searching it. */
#define CONDITIONS(id, span) (SPAN_##span == SPAN_MOMENT ? expect_count(expect, EXPECT_##id) : 0)

/* Turns `number` into the index within its key. */
static enum expect_key key_of_condition(const struct expectation *expect, uint32_t *number)
{
#define SKIP_CONDITIONS(id, name, storage, span, ...)                                  \
	if (SPAN_##span == SPAN_MOMENT && *number < expect_count(expect, EXPECT_##id)) \
		return EXPECT_##id;                                                    \
	*number -= CONDITIONS(id, span);
	SCENARIO_CHECKS(SKIP_CONDITIONS, SKIP_ROW)
	return EXPECT_KEY_COUNT;
}

uint32_t condition_count(const struct expectation *expect)
{
#define ADD_CONDITIONS(id, name, storage, span, ...) CONDITIONS(id, span) +
	return SCENARIO_CHECKS(ADD_CONDITIONS, SKIP_ROW) 0;
}

struct unmet_item condition_item(const struct expectation *expect, uint32_t number)
{
	const enum expect_key key = key_of_condition(expect, &number);

	return (struct unmet_item){key, .index = number};
}

#undef ADD_CONDITIONS
#undef SKIP_CONDITIONS
#undef CONDITIONS

/* `all` and `others` exclude the nodes that a step has stopped, unless all nodes are stopped. */
static bool is_excluded(const struct judge *judge, uint32_t node, enum node_scope scope)
{
	if (scope == NODE_OF_OTHERS && judge->view->is_restarting(judge->view->world, node))
		return true;
	if (scope == NODE_NAMED || !judge->check->timed_at || judge_node(judge, node)->is_started)
		return false;
	for (uint32_t i = 0; i < judge->scenario->node_count; i++)
		if (judge_node(judge, i)->is_started)
			return true;
	return false;
}

static bool is_unknown(const struct judge *judge, uint32_t node)
{
	return judge_node(judge, node)->in_sync && is_unsettled(judge);
}

static enum truth node_truth(const struct judge *judge, const struct node_truth *truth,
			     bool (*holds)(const struct judge *, const struct node_truth *))
{
	if (is_excluded(judge, truth->node, truth->scope))
		return IS_TRUE;
	if (is_unknown(judge, truth->node))
		return IS_UNKNOWN;
	return holds(judge, truth) ? IS_TRUE : IS_FALSE;
}

enum truth condition_truth(const struct judge *judge, const struct expectation *expect, uint32_t number)
{
	const enum expect_key key = key_of_condition(expect, &number);

	switch (key) {
	case EXPECT_QUORATE:
		return node_truth(judge, &expect->quorate[number], quorate_holds);
	case EXPECT_MEMBERS:
		return node_truth(judge, &expect->members[number], members_hold);
	case EXPECT_INFO:
		if (is_excluded(judge, expect->info[number].node, expect->info[number].scope))
			return IS_TRUE;
		if (is_unknown(judge, expect->info[number].node))
			return IS_UNKNOWN;
		return info_holds(judge, &expect->info[number]) ? IS_TRUE : IS_FALSE;
	case EXPECT_RESOURCES:
		return resource_is_placed(judge, &expect->resources[number]) ? IS_TRUE : IS_FALSE;
	default:
		ALWAYS(key == EXPECT_SPLIT_BRAIN);
		return split_brain_truth(judge, expect);
	}
}

void condition_report(const struct judge *judge, const struct expectation *expect, uint32_t number)
{
	const enum expect_key key = key_of_condition(expect, &number);

	switch (key) {
	case EXPECT_QUORATE:
		quorate_report(judge, &expect->quorate[number]);
		break;
	case EXPECT_MEMBERS:
		members_report(judge, &expect->members[number]);
		break;
	case EXPECT_INFO:
		info_report(judge, &expect->info[number]);
		break;
	case EXPECT_RESOURCES:
		resource_report(judge, &expect->resources[number]);
		break;
	default:
		ALWAYS(key == EXPECT_SPLIT_BRAIN);
		split_brain_report(judge, expect);
	}
}
