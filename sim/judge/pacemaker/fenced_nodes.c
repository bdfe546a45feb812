#include "sim/judge/pacemaker/fenced_nodes.h"

#include "sim/base/ensure.h"
#include "sim/judge/programs/lifecycle.h"

constexpr size_t CAUSE_BYTES = 96;

struct fenced_watch { /* of the period that the current step covers */
	uint64_t reset_ns;
	uint32_t reset_node, reset_step;
	char cause[CAUSE_BYTES]; /* of that reset, which is the first without Pacemaker; "": there was none */
	uint64_t nodes[];
};

size_t fenced_size(const struct scenario *scenario)
{
	if (!scenario_has_programs(scenario))
		return 0;
	return sizeof(struct fenced_watch) + (scenario->node_count + 63) / 64 * sizeof(uint64_t);
}

static struct fenced_watch *fenced_watch(const struct judge *judge)
{
	ALWAYS(judge->check->fenced_at);
	return (void *)((char *)judge->check + judge->check->fenced_at);
}

static void note_fenced_node(const struct judge *judge, struct fenced_watch *watch)
{
	const struct observation *seen = judge->seen;

	set_add(watch->nodes, seen->node);
	if (*watch->cause || judge->scenario->pacemaker)
		return;
	watch->reset_ns = seen->time_ns;
	watch->reset_node = seen->node;
	watch->reset_step = seen->step;
	(void)snprintf(watch->cause, CAUSE_BYTES, "%s", *seen->text ? seen->text : "a program resets the node");
}

static void say_fenced_nodes(char text[512], const struct judge *judge, const char *before)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (node_was_fenced(judge, node)) {
			say(text, "%snode " NODE_ID, before, judge_id(judge, node));
			before = " and ";
		}
}

static void say_first_reset(char text[512], const struct judge *judge)
{
	const struct fenced_watch *watch = fenced_watch(judge);

	say(text, "\non node " NODE_ID " at ", judge_id(judge, watch->reset_node));
	say_seconds(text, watch->reset_ns / SCENARIO_MS);
	say(text, ", %s", watch->cause);
}

static void warn_of_reset(const struct judge *judge, const struct fenced_watch *watch)
{
	struct verdict verdict;

	if (scenario_has_effect(judge->scenario, TAG_EFFECT_RESET_IS_EXIT) ||
	    !judge_warning(judge, &verdict, WARNING_NODE_RESET, judge_step(judge, watch->reset_step)->at))
		return;
	verdict.node = watch->reset_node;
	verdict.step = watch->reset_step;
	verdict.time_ns = watch->reset_ns;
	say_fenced_nodes(verdict.came, judge, "no step expects the reset of ");
	say(verdict.came, ":");
	say_first_reset(verdict.came, judge);
	warning_report(judge, &verdict, "if the reset is intended, expect it in this step: 'fenced: [NODE]'");
}

/* A bare `expect` keeps what the step before has not checked, so a reset is unexpected only when its period has ended. */
void fenced_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *previous = judge_step(judge, judge->check->step);
	const bool is_checked = previous && previous->expect.fenced.at.line;
	struct fenced_watch *watch = fenced_watch(judge);

	if (seen->kind == OBSERVE_FENCED) {
		if (seen->number != POWER_ON && !programs_are_ending(judge))
			note_fenced_node(judge, watch);
	} else if (seen->kind == OBSERVE_RUN_END || !is_bare_expect(judge->scenario, seen->step) || is_checked) {
		if (*watch->cause && !is_checked)
			warn_of_reset(judge, watch);
		memset(watch, 0, fenced_size(judge->scenario));
	}
}

bool node_was_fenced(const struct judge *judge, uint32_t node)
{
	return judge->check->fenced_at && set_has(fenced_watch(judge)->nodes, node);
}

bool fenced_holds(const struct judge *judge, const struct fenced_pattern *pattern)
{
	for (uint32_t node = 0; pattern->at.line && node < judge->check->node_count; node++)
		if (node_was_fenced(judge, node) != index_list_has(&pattern->nodes, node))
			return false;
	return true;
}

void fenced_end(const struct judge *judge, const struct fenced_pattern *pattern)
{
	const bool has_pacemaker = judge->scenario->pacemaker != NULL;
	struct verdict verdict;

	if (fenced_holds(judge, pattern))
		return;
	judge_expectation(judge, &verdict, EXPECTED_FENCED, pattern->at, NOBODY, NOBODY);
	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		say(verdict.expected, "%snode " NODE_ID,
		    i               ? " and "
		    : has_pacemaker ? "Pacemaker fences "
				    : "a reset of ",
		    judge_id(judge, pattern->nodes.index[i]));
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (node_was_fenced(judge, node))
			verdict_add_value(&verdict, judge_id(judge, node));
	say_fenced_nodes(verdict.came, judge, has_pacemaker ? "it fenced " : "a reset of ");
	verdict_add_mode(&verdict, !*verdict.came);
	if (!*verdict.expected)
		say_text(verdict.expected, has_pacemaker ? "Pacemaker fences no node" : "no node resets itself");
	if (!*verdict.came)
		say_text(verdict.came,
			 has_pacemaker ? "it fenced no node in this step" : "no node reset itself in this step");
	else if (!has_pacemaker)
		say_first_reset(verdict.came, judge);
	judge_tell(judge, &verdict);
}
