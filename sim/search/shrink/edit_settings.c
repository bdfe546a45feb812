/* Simplifications of what only real daemons and programs have: the workload, totem's options, links and seeds. */
#include <string.h>

#include "sim/conf/totem_options.h"
#include "sim/search/shrink/shrink_edit.h"

#define SMALL_MESSAGE_BYTES 1000u

static bool lower(uint32_t *value, uint32_t to)
{
	bool changes = *value > to;

	*value = changes ? to : *value;
	return changes;
}

bool edit_workload(struct draft *draft, uint32_t n)
{
	struct scenario_workload *workload = &draft->scenario.workload;
	uint32_t *const parts[] = {&workload->messages, &workload->clients, &workload->calls};

	if (!workload->is_on)
		return false;
	if (n == 0) {
		*workload = (struct scenario_workload){0};
		return true;
	}
	if (n <= 3)
		return lower(parts[n - 1], 0) && workload->messages + workload->clients + workload->calls > 0;
	return workload->messages && lower(&workload->max_size, SMALL_MESSAGE_BYTES);
}

/* The transport stays: another one is another protocol. */
static void simplify_totem(struct totem *totem, uint32_t n)
{
	struct totem usual = TOTEM_DEFAULTS;

	if (n >= EDIT_TOTEM_OPTIONS) {
		totem_unset_option(totem, n - EDIT_TOTEM_OPTIONS);
		return;
	}
	usual.transport = totem->transport;
	usual.no_heartbeats = totem->no_heartbeats;
	usual.token_ms = totem->token_ms; /* a longer one would slow down each later run */
	usual.token_coefficient_ms = totem->token_coefficient_ms;
	if (n == 1) {
		usual.given_options = totem->given_options;
		memcpy(usual.options, totem->options, sizeof usual.options);
	}
	*totem = usual;
}

static bool changes_totem(struct totem *totem, uint32_t n)
{
	const struct totem before = *totem;

	simplify_totem(totem, n);
	return memcmp(totem, &before, sizeof before) != 0;
}

bool edit_totem(struct draft *draft, uint32_t n)
{
	bool changed = changes_totem(&draft->scenario.totem, n);

	for (uint32_t i = 0; i < draft->scenario.step_count; i++) {
		struct totem *totem;

		if (!draft->steps[i].totem)
			continue;
		draft->steps[i].totem = totem = copy_draft(draft, draft->steps[i].totem, 1, sizeof *totem);
		changed |= changes_totem(totem, n);
	}
	return changed;
}

bool edit_real_scenario(struct draft *draft, uint32_t n)
{
	static const uint32_t shared_edits[] = {2, 1, 3, 7,
						8}; /* of edit_scenario(): the network, seed and choices */
	struct scenario *scenario = &draft->scenario;

	if (n == 0) { /* the seed then decides only jitter and loss */
		if (!scenario->has_seed || scenario->has_choices)
			return false;
		scenario->has_choices = true;
		return true;
	}
	if (n == 1)
		return lower(&scenario->link_count, 0);
	/* Without its seed, a scenario with jitter or loss would be another run, not a simpler one. */
	if (n == 5 && (scenario->network.jitter_ns || scenario->network.loss_ppm || !scenario->has_choices))
		return false;
	return edit_scenario(draft, shared_edits[n - 2]);
}
