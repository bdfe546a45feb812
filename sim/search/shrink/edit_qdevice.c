/*
 * Edits that simplify simulated quorum devices: without qnetd, without its role in one step, without single settings.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/shrink/device_settings.h"
#include "sim/search/shrink/shrink_edit.h"

/* ---- the server's role in a step ---- */

static void drop_empty_groups(struct draft *draft, struct step *step)
{
	struct index_list *groups = copy_draft(draft, step->groups, step->group_count, sizeof *groups);
	uint32_t left = 0;

	for (uint32_t i = 0; i < step->group_count; i++)
		if (groups[i].count)
			groups[left++] = groups[i];
	step->groups = groups;
	step->group_count = left;
}

bool edit_spare_server(struct draft *draft, struct step *step)
{
	if (!step->server || step->verb == VERB_LINK || (step->verb != VERB_PARTITION && !step->nodes.count))
		return false;
	step->server = false;
	step->server_group = 0;
	step->server_groups = NULL;
	if (step->verb == VERB_PARTITION)
		drop_empty_groups(draft, step);
	return true;
}

/* ---- no server ---- */

/* Removes the quorum devices from the clients. Returns each client's new index, by old index; UINT32_MAX: removed. */
static const uint32_t *drop_devices(struct draft *draft)
{
	uint32_t count = draft->scenario.client_count, left = 0;
	uint32_t *new_index = take_draft_memory(draft, count, sizeof *new_index);

	for (uint32_t i = 0; i < count; i++) {
		new_index[i] = draft->clients[i].qdevice ? UINT32_MAX : left;
		if (!draft->clients[i].qdevice)
			draft->clients[left++] = draft->clients[i];
	}
	draft->scenario.client_count = left;
	return new_index;
}

static void renumber_clients(struct draft *draft, struct step *step, const uint32_t *new_index)
{
	struct callbacks_expected *callbacks =
		copy_draft(draft, step->expect.callbacks, step->expect.callbacks_count, sizeof *callbacks);

	for (uint32_t i = 0; i < step->expect.callbacks_count; i++)
		callbacks[i].client = new_index[callbacks[i].client];
	step->expect.callbacks = callbacks;
	if (verb_is_call(step->verb) || step->verb == VERB_FAULT || step->verb == VERB_KILL)
		step->client = new_index[step->client];
}

static bool involves_devices(const struct step *step)
{
	return step->server || (step->verb >= VERB_QDEVICE_START && step->verb <= VERB_HEURISTICS);
}

bool edit_same_devices(struct draft *draft)
{
	bool any = false;

	for (uint32_t i = 0; i < draft->scenario.node_count; i++) {
		any = any || draft->nodes[i].device;
		draft->nodes[i].device = NULL;
	}
	for (uint32_t i = 0; i < draft->scenario.step_count; i++) {
		any = any || draft->steps[i].devices;
		draft->steps[i].devices = NULL;
	}
	return any;
}

bool edit_drop_server(struct draft *draft)
{
	const uint32_t *new_index;

	if (!scenario_is_served(&draft->scenario))
		return false;
	(void)edit_same_devices(draft);
	new_index = drop_devices(draft);
	draft->scenario.device = NULL;
	for (uint32_t i = draft->scenario.step_count; i-- > 0;) {
		(void)edit_spare_server(draft, &draft->steps[i]);
		if (involves_devices(&draft->steps[i]))
			edit_drop_steps(draft, i, 1);
		else
			renumber_clients(draft, &draft->steps[i], new_index);
	}
	return draft->scenario.step_count > 0;
}

/* ---- settings ---- */

bool edit_device_setting(struct draft *draft, uint32_t number)
{
	const struct conf_device *device = draft->scenario.device;
	struct conf_setting *settings;
	struct conf_device *left;

	if (!scenario_is_served(&draft->scenario) || number >= device->setting_count)
		return false;
	settings = copy_draft(draft, device->settings, device->setting_count, sizeof *settings);
	memmove(&settings[number], &settings[number + 1], (device->setting_count - number - 1) * sizeof *settings);
	left = copy_draft(draft, device, 1, sizeof *left);
	*left = device_of_settings(settings, device->setting_count - 1);
	left->refusal = device->refusal;
	draft->scenario.device = left;
	return true;
}
