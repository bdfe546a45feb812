/* Which nodes are fenced after each network split. */
#include "sim/admin/outage/outage_analysis.h"

static struct split_fencing result_of(const struct outcome *outcome, const struct outcome_sequence *sequence,
				      const struct outcome_run *run)
{
	const struct outage_event *cut = &sequence->events[0];
	uint32_t all = (1u << outcome->node_count) - 1;
	uint32_t partition = cut->kind == OUTAGE_ISOLATE ? 1u << cut->node : cut->partition;
	uint64_t until_ns = outage_event_end_ns(sequence, run, 0);
	struct split_fencing split = {.kind = cut->kind, .partition = partition & 1 ? partition : all & ~partition};
	bool at_once = false;

	for (uint32_t i = 0; i < run->power_off_count; i++) {
		const struct outcome_power_off *down = &run->power_offs[i];

		if (!down->fenced || down->from_ns < run->event_ns[0] || down->from_ns >= until_ns)
			continue;
		split.fenced |= 1u << down->node;
		split.reset |= down->by == OUTAGE_NONE ? 1u << down->node : 0;
		at_once |= outcome_nodes_off(run, down->from_ns) == all;
	}
	for (uint32_t i = 0; i < run->confirmation_count; i++)
		if (run->confirmations[i].at_ns < until_ns && outcome_stayed_up(run, &run->confirmations[i]))
			split.left_up |= 1u << run->confirmations[i].node & ~split.fenced;
	split.in_turn = split.fenced == all && !at_once;
	return split;
}

static bool is_same_split(const struct split_fencing *one, const struct split_fencing *other)
{
	return one->partition == other->partition &&
	       (one->kind == OUTAGE_BRIEF_SPLIT) == (other->kind == OUTAGE_BRIEF_SPLIT);
}

static void count_result(struct outage_analysis *analysis, struct split_fencing split)
{
	struct split_fencing *at = analysis->splits, *end = analysis->splits + analysis->split_count;

	while (at < end && !(is_same_split(at, &split) && at->fenced == split.fenced && at->reset == split.reset &&
			     at->left_up == split.left_up && at->in_turn == split.in_turn))
		at++;
	if (at == end)
		analysis->splits[analysis->split_count++] = split;
	at->seen++;
}

/* Counts the runs by split and by result. Empty without fencing. */
void analysis_make_splits(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;

	analysis->splits = arena_take(&analysis->memory, analysis->run_count + 1, sizeof(*analysis->splits));
	if (!outcome->fences)
		return;
	EACH_RUN(outcome, sequence, run)
		if (sequence->event_count != 0 && outage_is_split(sequence->events[0].kind) && run->error == NULL)
			count_result(analysis, result_of(outcome, sequence, run));
	for (uint32_t i = 0; i < analysis->split_count; i++)
		for (uint32_t j = 0; j < analysis->split_count; j++)
			if (is_same_split(&analysis->splits[i], &analysis->splits[j]))
				analysis->splits[i].of += analysis->splits[j].seen;
}
