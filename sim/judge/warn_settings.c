#include "sim/judge/warn_settings.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/judge/judge.h"
#include "sim/scenario/config_version.h"
#include "sim/scenario/node_overrides.h"

/* They have a command, but no mode, so they are off. */
static bool has_idle_heuristics(const struct conf_device *device)
{
	static const char command[] = "heuristics.exec_";

	if (conf_device_setting(device, "heuristics.mode") != NULL)
		return false;
	for (uint32_t i = 0; i < device->setting_count; i++)
		if (strncmp(device->settings[i].key, command, strlen(command)) == 0)
			return true;
	return false;
}

static bool has_idle_writeback(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (unsynced_of(scenario, &scenario->steps[i]) != UNSYNCED_KEPT)
			return false;
	return scenario->writeback_ns && scenario_writeback_ns(scenario);
}

/* Does a step start the node after this reload, and before the next? */
static bool starts_after(const struct scenario *scenario, const struct step *reload, uint32_t node)
{
	bool is_up = false;

	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++) {
		if (step > reload && step->verb == VERB_RELOAD && step->refused == RELOAD_TAKEN)
			break;
		if (!index_list_has(&step->nodes, node))
			continue;
		if (step > reload && (step->verb == VERB_RESTART || (step->verb == VERB_START && !is_up)))
			return true;
		if (step->verb == VERB_START || step->verb == VERB_STOP || step->verb == VERB_CRASH)
			is_up = step->verb == VERB_START;
	}
	return false;
}

static void find_start_outside_on(const struct scenario *scenario, const struct step *reload, weakness_report *report,
				  void *ctx)
{
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		char what[512] = "", id[NODE_ROOM];

		if (!reload_replaces_unread(scenario, reload, node) || !starts_after(scenario, reload, node))
			continue;
		say(what,
		    "node %s is not in 'on', but later starts with the new file: a reload writes it on every node",
		    node_called(scenario, node, id));
		report(ctx,
		       &(struct weakness){WARNING_SETTING, NOBODY, reload->at, what,
					  "with a 'config_version' in totem, a node outside 'on' keeps its old file; "
					  "tag the scenario 'setting' if it is meant to get the new one"});
		return;
	}
}

void idle_settings_find(const struct scenario *scenario, weakness_report *report, void *ctx)
{
	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++)
		if (step->verb == VERB_RELOAD && step->refused == RELOAD_TAKEN &&
		    step->nodes.count < scenario->node_count)
			find_start_outside_on(scenario, step, report, ctx);
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const char *reason = override_without_effect(scenario, node);
		char what[512] = "", id[NODE_ROOM];

		if (!reason)
			continue;
		say(what, "node %s joins the cluster in spite of this: %s", node_called(scenario, node, id), reason);
		report(ctx,
		       &(struct weakness){
			       WARNING_SETTING, NOBODY, scenario->nodes[node].overrides->at, what,
			       "to keep it out, give it another authkey, and add 'crypto_hash: sha256' to totem"});
	}
	if (scenario_is_served(scenario) && has_idle_heuristics(scenario->device))
		report(ctx, &(struct weakness){WARNING_SETTING, NOBODY, scenario->at,
					       "the heuristics never run: their mode defaults to off",
					       "add 'mode: on' to the heuristics"});
	if (has_idle_writeback(scenario))
		report(ctx, &(struct weakness){WARNING_SETTING, NOBODY, scenario->at,
					       "writeback has no effect: a power loss keeps all unsynced changes",
					       "add 'unsynced: lost' to the cluster, or tag the scenario 'setting' "
					       "if it is meant for swarm"});
}

static const struct {
	enum vq_notice notice;
	const char *what, *fix;
} idle_notices[] = {
	{VQ_NOTICE_TIE_BREAKER_NODE_INVALID,
	 "auto_tie_breaker has no effect: corosync cannot parse auto_tie_breaker_node",
	 "write lowest, highest, or node ids with spaces between them"},
	{VQ_NOTICE_TWO_NODE_AND_TIE_BREAKER, "two_node does not lower quorum: auto_tie_breaker disables it",
	 "remove one of the two"},
	{VQ_NOTICE_TIE_BREAKER_OFF_ODD,
	 "auto_tie_breaker has no effect: corosync disables it if the number of votes is odd and wait_for_all is off",
	 "add 'wait_for_all: 1', or remove auto_tie_breaker"},
	{VQ_NOTICE_LAST_MAN_OFF_VOTES,
	 "last_man_standing has no effect: corosync disables it unless each node has one vote",
	 "remove quorum_votes or last_man_standing"},
	{VQ_NOTICE_TIE_BREAKER_NODE_UNUSED, "auto_tie_breaker_node has no effect without auto_tie_breaker",
	 "add 'auto_tie_breaker: 1'"},
};

/* A scenario that checks the log, or a refusal, is about that setting. */
static bool expects_notices(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].expect.log_count || scenario->steps[i].expect.refused_count)
			return true;
	return false;
}

void warn_of_notice(const struct judge *judge)
{
	for (size_t i = 0; i < countof(idle_notices); i++) {
		struct verdict verdict;
		char fix[512] = "";

		if (idle_notices[i].notice != judge->seen->number || judge->check->warned_notices >> i & 1u)
			continue;
		judge->check->warned_notices |= 1u << i;
		if (expects_notices(judge->scenario) ||
		    !judge_warning(judge, &verdict, WARNING_SETTING, judge->scenario->at))
			return;
		say_text(verdict.came, idle_notices[i].what);
		say(fix, "%s; or tag the scenario 'setting' if this is intended", idle_notices[i].fix);
		warning_report(judge, &verdict, fix);
	}
}
