/* Checks that a resource is never promoted on a node whose data is older than another node's. */
#include <string.h>

#include "sim/judge/judge.h"
#include "sim/judge/pacemaker/data_copies.h"

/* Each resource has a struct lapse (a primary had stale data), followed by its struct copies. */
static size_t data_size(const struct scenario *scenario)
{
	return sizeof(struct lapse) + copies_size(scenario->node_count);
}

size_t stale_size(const struct scenario *scenario)
{
	return scenario->data_count * data_size(scenario);
}

static struct lapse *lapse_of(const struct judge *judge, uint32_t number)
{
	return (struct lapse *)(void *)((char *)judge->check + judge->check->stale_at +
					number * data_size(judge->scenario));
}

static struct copies *copies_of(struct lapse *data)
{
	return (struct copies *)(void *)(data + 1);
}

void stale_init(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->data_count; i++)
		copies_init(copies_of(lapse_of(judge, i)), judge->scenario->node_count);
}

void stale_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->data_count; i++) {
		struct lapse *data = lapse_of(judge, i);
		uint32_t nodes[2];
		bool is_stale;

		copies_observe(copies_of(data), judge->scenario->data[i], judge->view, judge->seen);
		is_stale = copies_find_stale(copies_of(data), &nodes[0], &nodes[1]);
		lapse_see(data, is_stale, judge->seen->time_ns, nodes);
	}
}

void stale_begin(const struct judge *judge)
{
	if (is_bare_expect(judge->scenario, judge->check->step))
		return;
	for (uint32_t i = 0; i < judge->scenario->data_count; i++)
		lapse_begin(lapse_of(judge, i));
}

void stale_end(const struct judge *judge, const struct expectation *expect)
{
	const struct scenario_node *nodes = judge->scenario->nodes;

	for (uint32_t i = 0; i < expect->never_stale_count; i++) {
		const struct resource_pattern *pattern = &expect->never_stale[i];
		struct lapse *data;
		struct verdict verdict;
		uint32_t number = 0;

		while (strcmp(judge->scenario->data[number], pattern->name) != 0)
			number++;
		data = lapse_of(judge, number);
		if (!lapse_take(data))
			continue;
		judge_expectation(judge, &verdict, EXPECTED_NEVER_STALE, pattern->at, NOBODY, NOBODY);
		say(verdict.expected, "%s is promoted only on a node with the newest data", pattern->name);
		say(verdict.came, "on node " NODE_ID " with older data than node " NODE_ID " has, from %.3f s on",
		    nodes[data->nodes[0]].nodeid, nodes[data->nodes[1]].nodeid, (double)data->from_ns / 1e9);
		judge_tell(judge, &verdict);
	}
}
