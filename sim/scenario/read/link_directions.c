/* Enumerates the directed paths that a `link` step changes. */
#include "sim/scenario/scenario.h"

/* Visits the paths from each member of `group`, including the quorum server, to one receiver. */
static void each_sender(const struct step *step, uint32_t group, uint32_t to, link_way *visit, void *context)
{
	for (uint32_t i = 0; i < step->groups[group].count; i++)
		if (step->groups[group].index[i] != to)
			visit(context, step->groups[group].index[i], to);
	if (group_has_server(step, group) && to != SERVER_INDEX)
		visit(context, SERVER_INDEX, to);
}

static void each_direction_between(const struct step *step, uint32_t from, uint32_t to, link_way *visit,
				   void *context)
{
	for (uint32_t i = 0; i < step->groups[to].count; i++)
		each_sender(step, from, step->groups[to].index[i], visit, context);
	if (group_has_server(step, to))
		each_sender(step, from, SERVER_INDEX, visit, context);
}

void link_each_way(const struct step *step, link_way *visit, void *context)
{
	if (!step->group_count) {
		visit(context, step->link_from, step->link_to);
		return;
	}
	for (uint32_t from = 0; from < step->group_count; from++)
		for (uint32_t to = 0; to < step->group_count; to++)
			if (from < to || (from > to && step->both_ways))
				each_direction_between(step, from, to, visit, context);
}

struct direction_query {
	uint32_t from, to;
	bool found;
};

static void match_direction(void *context, uint32_t from, uint32_t to)
{
	struct direction_query *query = context;

	query->found = query->found || (query->from == from && query->to == to);
}

bool link_has_way(const struct step *step, uint32_t from, uint32_t to)
{
	struct direction_query query = {from, to, false};

	link_each_way(step, match_direction, &query);
	return query.found;
}
