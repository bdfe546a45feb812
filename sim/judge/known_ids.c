#include "sim/judge/known_ids.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"

static const char *nearest_id(const char *id)
{
	const char **ids = allocate(check_rule_count + corosync_defect_count, sizeof *ids), *nearest;
	uint32_t count = 0;

	for (uint32_t i = 0; i < check_rule_count; i++)
		ids[count++] = check_rules[i].id;
	for (uint32_t i = 1; i < corosync_defect_count; i++)
		ids[count++] = corosync_defects[i].id;
	nearest = nearest_word(id, ids, count);
	free(ids);
	return nearest;
}

bool known_ids_add(struct known_ids *known, const char *id, const char **nearest)
{
	uint32_t rule = check_rule_find(id), defect = corosync_defect_find(id);

	ALWAYS(corosync_defect_count <= 64);
	if (rule < check_rule_count)
		known->rules[rule] = true;
	else if (defect)
		known->defects |= 1ull << defect;
	else
		*nearest = nearest_id(id);
	return rule < check_rule_count || defect;
}

bool known_ids_accept(const struct known_ids *known, const struct verdict *verdict)
{
	return known && verdict->kind == VERDICT_BREACH &&
	       (known->rules[verdict->rule] || known->defects >> verdict->defect & 1);
}

const char *known_id_of(const struct verdict *verdict)
{
	if (verdict->kind != VERDICT_BREACH)
		return NULL;
	return verdict->defect ? corosync_defects[verdict->defect].id : check_rules[verdict->rule].id;
}

bool verdict_is_in_every_corosync(const struct verdict *verdict)
{
	return verdict->defect && !corosync_defects[verdict->defect].last_version;
}
