#include "sim/judge/check_steps.h"

#include "sim/judge/judge.h"

void check_visit_steps(const struct judge *judge, struct step_visitor visitor)
{
	struct check *check = judge->check;

	visit_step(visitor, &check->step);
	visit_optional_step(visitor, &check->untold.first);
	visit_optional_step(visitor, &check->untold.last);
	visit_optional_step(visitor, &check->unnoticed.first);
	visit_optional_step(visitor, &check->unnoticed.last);
	visit_optional_step(visitor, &check->server_ended);
	for (uint32_t i = 0; i < check->node_count; i++)
		for (uint32_t action = 0; action < NODE_ACTION_COUNT; action++)
			visit_optional_step(visitor, &judge_node(judge, i)->last[action]);
	for (uint32_t i = 0; i < check->client_count; i++) {
		struct seen_client *client = judge_client(judge, i);

		visit_step(visitor, &client->asked.step);
		for (uint32_t action = 0; action < CLIENT_ACTION_COUNT; action++)
			visit_optional_step(visitor, &client->last[action]);
		for (uint32_t k = 0; k < client->faults.count; k++)
			visit_step(visitor, &client->faults.faults[k].step);
	}
	if (check->timed_at)
		timed_visit_steps(judge, visitor);
	if (check->listeners_at)
		listeners_visit_steps(judge, visitor);
}
