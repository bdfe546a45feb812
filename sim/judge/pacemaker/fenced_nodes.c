#include "sim/judge/pacemaker/fenced_nodes.h"

#include "sim/base/ensure.h"

size_t fenced_size(const struct scenario *scenario)
{
	return scenario->pacemaker ? (scenario->node_count + 63) / 64 * sizeof(uint64_t) : 0;
}

static uint64_t *fenced_set(const struct judge *judge)
{
	ALWAYS(judge->check->fenced_at);
	return (uint64_t *)(void *)((char *)judge->check + judge->check->fenced_at);
}

/* A bare `expect` keeps what the step before has not checked. */
void fenced_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_FENCED && seen->number != POWER_ON)
		set_add(fenced_set(judge), seen->node);
	if (seen->kind == OBSERVE_STEP_BEGIN && (!is_bare_expect(judge->scenario, seen->step) ||
						 judge->scenario->steps[seen->step - 1].expect.fenced.at.line))
		memset(fenced_set(judge), 0, fenced_size(judge->scenario));
}

bool node_was_fenced(const struct judge *judge, uint32_t node)
{
	return set_has(fenced_set(judge), node);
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
	struct verdict verdict;

	if (fenced_holds(judge, pattern))
		return;
	judge_expectation(judge, &verdict, EXPECTED_FENCED, pattern->at, NOBODY, NOBODY);
	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		say(verdict.expected, "%s" NODE_ID, i ? " and node " : "Pacemaker fences node ",
		    judge_id(judge, pattern->nodes.index[i]));
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		if (!node_was_fenced(judge, node))
			continue;
		verdict_add_value(&verdict, judge_id(judge, node));
		say(verdict.came, "%s" NODE_ID, *verdict.came ? " and node " : "it fenced node ",
		    judge_id(judge, node));
	}
	verdict_add_mode(&verdict, !*verdict.came);
	say_text(verdict.expected, *verdict.expected ? "" : "Pacemaker fences no node");
	say_text(verdict.came, *verdict.came ? "" : "it fenced no node in this step");
	judge_tell(judge, &verdict);
}
