#include "sim/judge/known_ids.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/text.h"

static const char *const loss_ids[LOSS_KIND_COUNT] = {
	[LOST_WITHOUT_QUORUM] = "lost-write:without-quorum",
	[LOST_IN_POWER_LOSS] = "lost-write:power-loss",
	[LOST_AFTER_RESTART] = "lost-write:after-restart",
	[LOST_UNFLUSHED] = "lost-write:unflushed",
};

const char *loss_id_of(const struct verdict *verdict)
{
	return verdict->rule == RULE_LOST_WRITE && verdict->variant < LOSS_KIND_COUNT ? loss_ids[verdict->variant]
										      : NULL;
}

bool is_loss_id(const char *id)
{
	for (uint32_t i = 0; i < LOSS_KIND_COUNT; i++)
		if (loss_ids[i] && strcmp(loss_ids[i], id) == 0)
			return true;
	return false;
}

const char *known_ids_nearest(const char *id, bool only_rules)
{
	const char **ids = allocate(check_rule_count + corosync_defect_count + WARNING_COUNT, sizeof *ids), *nearest;
	uint32_t count = 0;

	if (!only_rules)
		ids[count++] = REFERENCE_MODEL_ID;
	for (uint32_t i = 0; i < check_rule_count; i++)
		ids[count++] = check_rules[i].id;
	for (uint32_t i = 1; i < corosync_defect_count && !only_rules; i++)
		ids[count++] = corosync_defects[i].id;
	for (enum warning_kind warning = WARNING_NONE + 1; warning < WARNING_COUNT && !only_rules; warning++)
		ids[count++] = warning_id(warning);
	nearest = nearest_word(id, ids, count);
	free(ids);
	return nearest;
}

/* 0: no hazard has this id. */
static uint32_t hazard_find(const char *id)
{
	for (uint32_t hazard = 1; hazard < HAZARD_COUNT; hazard++)
		if (strcmp(id, hazard_id(hazard)) == 0)
			return hazard;
	return 0;
}

bool known_ids_add(struct known_ids *known, const char *id, const char **nearest)
{
	uint32_t rule = check_rule_find(id), defect = corosync_defect_find(id), hazard = hazard_find(id);

	ALWAYS(corosync_defect_count <= 64);
	if (strcmp(id, REFERENCE_MODEL_ID) == 0)
		return known->differences = true;
	if (rule < check_rule_count)
		known->rules[rule] = true;
	else if (defect)
		known->defects |= 1ull << defect;
	else if (hazard)
		known->hazards |= 1u << hazard;
	else
		*nearest = known_ids_nearest(id, false);
	return rule < check_rule_count || defect || hazard || strcmp(id, WITHDRAWN_DEFECT_ID) == 0;
}

uint32_t known_ids_find(const struct known_ids *known, const char *id)
{
	for (uint32_t i = 0; i < known->finding_count; i++)
		if (strcmp(known->findings[i], id) == 0)
			return i;
	return UINT32_MAX;
}

static bool is_named(const struct known_ids *known, const char *id)
{
	return known_ids_find(known, id) != UINT32_MAX;
}

const char *known_ids_reason(const struct known_ids *known, const struct verdict *verdict)
{
	if (known && verdict->warning && is_named(known, warning_id(verdict->warning)))
		return warning_id(verdict->warning);
	if (!known || verdict->rule >= check_rule_count ||
	    (verdict->kind != VERDICT_BREACH && verdict->warning != WARNING_CLIENT_RULE))
		return NULL;
	if (known->rules[verdict->rule])
		return check_rules[verdict->rule].id;
	if (loss_id_of(verdict) && is_named(known, loss_id_of(verdict)))
		return loss_id_of(verdict);
	if (known->defects >> verdict->defect & 1)
		return corosync_defects[verdict->defect].id;
	return known->differences && verdict_is_difference(verdict) ? REFERENCE_MODEL_ID : NULL;
}

bool known_ids_accept(const struct known_ids *known, const struct verdict *verdict)
{
	return known_ids_reason(known, verdict) != NULL;
}

void known_ids_print(const struct known_ids *known, FILE *to)
{
	if (!known)
		return;
	for (uint32_t i = 0; i < known->finding_count; i++)
		fprintf(to, " --known %s", known->findings[i]);
	if (known->differences)
		fputs(" --known " REFERENCE_MODEL_ID, to);
	for (uint32_t i = 0; i < check_rule_count; i++)
		if (known->rules[i])
			fprintf(to, " --known %s", check_rules[i].id);
	for (uint32_t i = 1; i < corosync_defect_count; i++)
		if (known->defects >> i & 1)
			fprintf(to, " --known %s", corosync_defects[i].id);
	for (uint32_t i = 1; i < HAZARD_COUNT; i++)
		if (known->hazards >> i & 1)
			fprintf(to, " --known %s", hazard_id(i));
}

const char *known_id_of(const struct verdict *verdict)
{
	if (verdict->kind != VERDICT_BREACH)
		return verdict->warning ? warning_id(verdict->warning) : NULL;
	if (loss_id_of(verdict))
		return loss_id_of(verdict);
	return verdict->defect ? corosync_defects[verdict->defect].id : check_rules[verdict->rule].id;
}

struct verdict verdict_of_nothing_checked(const struct scenario *scenario, uint64_t now_ns)
{
	struct verdict verdict = verdict_of_scenario(scenario->at, now_ns);

	strcpy(verdict.expected, "a daemon completes its start");
	strcpy(verdict.came, "no daemon completed its start");
	strcpy(verdict.why, "--known accepts no run in which nothing was checked");
	return verdict;
}

bool verdict_is_in_every_corosync(const struct verdict *verdict)
{
	return verdict->defect && !corosync_defects[verdict->defect].last_version;
}

char *known_ids_advice(const struct known_ids *known, const char *id)
{
	return known && known->is_of_project ? text_format("'known: [%s]' under 'test'", id)
					     : text_format("--known %s", id);
}
