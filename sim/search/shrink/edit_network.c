/* Edits that simplify network steps: fewer groups, a partition instead of a cut link, one link instead of many. */
#include <string.h>

#include "sim/search/shrink/shrink_edit.h"

static uint32_t *one_node(struct draft *draft, uint32_t node)
{
	uint32_t *index = take_draft_memory(draft, 1, sizeof *index);

	*index = node;
	return index;
}

/* Replaces a cut link with a partition that isolates one node, which is easier to understand. */
bool edit_cut(struct draft *draft, struct step *step, uint32_t isolated)
{
	uint32_t count = draft->scenario.node_count, used = 0;
	struct index_list *groups;

	if (step->verb != VERB_LINK || step->group_count || step->server || !step->link_has_up || step->link_up ||
	    count < 2)
		return false;
	groups = take_draft_memory(draft, 2, sizeof *groups);
	groups[0] = (struct index_list){1, one_node(draft, isolated)};
	groups[1].index = take_draft_memory(draft, count, sizeof isolated);
	for (uint32_t i = 0; i < count; i++)
		if (i != isolated)
			groups[1].index[used++] = i;
	groups[1].count = used;
	step->verb = VERB_PARTITION;
	step->groups = groups;
	step->group_count = 2;
	step->link_has_up = step->link_has_loss = step->link_has_latency = false;
	return true;
}

/* The union of two groups. */
static struct index_list join_groups(struct draft *draft, const struct index_list *one,
				     const struct index_list *other)
{
	struct index_list all = {one->count,
				 take_draft_memory(draft, one->count + other->count + 1, sizeof *all.index)};

	if (one->count)
		memcpy(all.index, one->index, one->count * sizeof *all.index);
	for (uint32_t i = 0; i < other->count; i++)
		if (!index_list_has(one, other->index[i]))
			all.index[all.count++] = other->index[i];
	return all;
}

bool edit_merge_groups(struct draft *draft, struct step *step, uint32_t part)
{
	struct index_list *groups = take_draft_memory(draft, step->group_count, sizeof *groups);
	bool *with_server = take_draft_memory(draft, step->group_count, sizeof *with_server);
	uint32_t count = 0;

	if (step->verb == VERB_LINK && step->group_count == 2)
		return false;
	for (uint32_t i = 0; i < step->group_count; i++) {
		bool into = i == part + 1;

		count -= into;
		with_server[count] = group_has_server(step, i) || (into && with_server[count]);
		groups[count] = into ? join_groups(draft, &groups[count], &step->groups[i]) : step->groups[i];
		count++;
	}
	step->server_groups = step->server_groups ? with_server : NULL;
	step->server_group -= step->server_group > part;
	step->groups = groups;
	step->group_count = count;
	return true;
}

/* Keeps each node only in the first of its groups, so that no two groups overlap. */
bool edit_part_groups(struct draft *draft, struct step *step)
{
	struct index_list *groups;

	if (step->verb != VERB_PARTITION || !groups_overlap(step, draft->scenario.node_count))
		return false;
	groups = take_draft_memory(draft, step->group_count, sizeof *groups);
	for (uint32_t i = 0; i < step->group_count; i++) {
		groups[i].index = take_draft_memory(draft, step->groups[i].count + 1, sizeof *groups[i].index);
		for (uint32_t k = 0; k < step->groups[i].count; k++) {
			uint32_t node = step->groups[i].index[k], before = 0;

			while (before < i && !index_list_has(&groups[before], node))
				before++;
			if (before == i)
				groups[i].index[groups[i].count++] = node;
		}
	}
	step->groups = groups;
	return true;
}

/* One direction between two nodes instead of whole groups. */
bool edit_one_path(struct draft *, struct step *step)
{
	if (step->verb != VERB_LINK || !step->group_count || !step->groups[0].count || !step->groups[1].count ||
	    step->groups[0].index[0] == step->groups[1].index[0])
		return false;
	step->link_from = step->groups[0].index[0];
	step->link_to = step->groups[1].index[0];
	step->group_count = 0;
	step->server = step->both_ways = false;
	step->server_groups = NULL;
	return true;
}
