/* Counts the expectations that a run checked, and suggests a tracker if the run checked nothing. */
#include "sim/conf/totem_options.h"
#include "sim/judge/judge.h"
#include "sim/judge/warn_settings.h"
#include "sim/scenario/expect_keys.h"

/* ---- what an `expect` compares ---- */

bool check_compares_reply(const struct reply_pattern *reply)
{
	return reply->error || reply->has_context || reply->has_dispatched || reply->has_quorate ||
	       reply->info.given || reply->extra.bytes;
}

uint32_t check_compares(const struct expectation *expect)
{
	uint32_t count = expect_total(expect, 0) + (expect->always ? condition_count(expect->always) : 0);

	/* Empty items always hold. */
	for (uint32_t i = 0; i < expect->info_count; i++)
		count -= !expect->info[i].given;
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		count -= expect->callbacks[i].key != EXPECT_CALLBACKS && !expect->callbacks[i].count;
	for (uint32_t i = 0; i < expect->output_count; i++)
		count -= !expect->outputs[i].count;
	for (uint32_t i = 0; i < expect->output_exclude_count; i++)
		count -= !expect->output_excludes[i].count;
	return count - (expect->reply.at.line && !check_compares_reply(&expect->reply));
}

/* ---- no callback ---- */

static bool is_ever_stopped(const struct scenario *scenario, uint32_t node)
{
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if ((step->verb == VERB_STOP || step->verb == VERB_CRASH || step->verb == VERB_PAUSE) &&
		    index_list_has(&step->nodes, node))
			return true;
	}
	return false;
}

/* A node that the step starts, preferably one that stays up to the end; NOBODY if it starts none. */
static uint32_t node_started_by(const struct scenario *scenario, const struct step *step)
{
	if (step->verb != VERB_START || !step->nodes.count)
		return NOBODY;
	for (uint32_t i = 0; i < step->nodes.count; i++)
		if (!is_ever_stopped(scenario, step->nodes.index[i]))
			return step->nodes.index[i];
	return step->nodes.index[0];
}

static void suggest_tracker(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	uint32_t step = 0, node = NOBODY;
	char came[512] = "";

	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == VERB_TRACKSTART)
			return;
	while (step < scenario->step_count && (node = node_started_by(scenario, &scenario->steps[step])) == NOBODY)
		step++;
	say(came, "no client received a callback, so none was checked");
	if (node != NOBODY)
		say(came, "; to track changes, add after this step: - trackstart: {node: " NODE_ID "}",
		    scenario->nodes[node].nodeid);
	judge_note(judge, VERDICT_UNHEARD, node != NOBODY ? step : judge->seen->step, "", came);
}

/* ---- what the run did not check ---- */

#define SIMULATED_OPTIONS                                                                                            \
	(1u << TOTEM_CONFIG_VERSION | 1u << TOTEM_LINK_MODE | 1u << TOTEM_PING_INTERVAL | 1u << TOTEM_PING_TIMEOUT | \
	 1u << TOTEM_PONG_COUNT)
#define KEY_OPTIONS (1u << TOTEM_CRYPTO_CIPHER | 1u << TOTEM_CRYPTO_HASH) /* they keep out a node with another key */

static void note_ignored_options(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	uint32_t ignored = scenario->totem.given_options;
	char came[512] = "";

	for (uint32_t i = 0; i < scenario->step_count; i++)
		ignored |= scenario->steps[i].totem ? scenario->steps[i].totem->given_options : 0;
	ignored &= ~(SIMULATED_OPTIONS | (scenario->has_islands ? KEY_OPTIONS : 0));
	if (!ignored)
		return;
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++)
		if (ignored >> i & 1)
			say(came, "%s%s", *came ? ", " : "only real daemons (votesim run --real) use ",
			    totem_option_keys[i].name);
	judge_note(judge, VERDICT_REMARK, judge->seen->step, "", came);
}

static void warn_of_weakness(void *ctx, const struct weakness *weakness)
{
	const struct judge *judge = ctx;
	struct verdict verdict;

	if (!judge_warning(judge, &verdict, weakness->kind, weakness->at))
		return;
	verdict.step = weakness->step;
	say_text(verdict.came, weakness->what);
	warning_report(judge, &verdict, weakness->fix);
}

void checked_run_end(const struct judge *judge)
{
	const struct check *check = judge->check;

	if (judge->warns) /* only now does an open scenario have all its steps */
		weaknesses_find(judge->scenario, warn_of_weakness, (void *)(uintptr_t)judge);
	if (judge->warns)
		idle_settings_find(judge->scenario, warn_of_weakness, (void *)(uintptr_t)judge);
	if (judge->warns && !judge->scenario->daemons)
		note_ignored_options(judge);
	if (judge->scenario->workload.is_on && !judge->scenario->daemons)
		judge_note(judge, VERDICT_REMARK, judge->seen->step, "",
			   "the workload was not run: it needs real daemons; use votesim run --real");
	if (check->callbacks || check->refusals || check->expectations || judge->scenario->finding_count ||
	    scenario_has_programs(judge->scenario))
		return;
	judge_note(judge, VERDICT_VACUOUS, judge->seen->step, "a step that expects something",
		   "no step does, and no client received a callback");
	suggest_tracker(judge);
}
