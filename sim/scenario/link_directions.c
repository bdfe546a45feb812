/* The directions of paths that a step `link` is about. */
#include "sim/scenario/scenario.h"

/* From each node of a group, and the server where it is in it, to one receiver. */
static void each_sender(const struct step *step, uint32_t group, uint32_t to, link_way *way, void *context)
{
	for (uint32_t i = 0; i < step->groups[group].count; i++)
		if (step->groups[group].index[i] != to)
			way(context, step->groups[group].index[i], to);
	if (group_has_server(step, group) && to != SERVER_INDEX)
		way(context, SERVER_INDEX, to);
}

static void each_way_between(const struct step *step, uint32_t from, uint32_t to, link_way *way, void *context)
{
	for (uint32_t i = 0; i < step->groups[to].count; i++)
		each_sender(step, from, step->groups[to].index[i], way, context);
	if (group_has_server(step, to))
		each_sender(step, from, SERVER_INDEX, way, context);
}

void link_each_way(const struct step *step, link_way *way, void *context)
{
	if (!step->group_count) {
		way(context, step->link_from, step->link_to);
		return;
	}
	for (uint32_t from = 0; from < step->group_count; from++)
		for (uint32_t to = 0; to < step->group_count; to++)
			if (from < to || (from > to && step->both_ways))
				each_way_between(step, from, to, way, context);
}

struct wanted {
	uint32_t from, to;
	bool found;
};

static void compare_way(void *context, uint32_t from, uint32_t to)
{
	struct wanted *wanted = context;

	wanted->found = wanted->found || (wanted->from == from && wanted->to == to);
}

bool link_has_way(const struct step *step, uint32_t from, uint32_t to)
{
	struct wanted wanted = {from, to, false};

	link_each_way(step, compare_way, &wanted);
	return wanted.found;
}
