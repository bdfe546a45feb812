#include "sim/admin/survey/needs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/search/explore/probe.h"
#include "sim/admin/survey/causes.h"

enum setting_need {
	TWO_NODE,
	WAIT_FOR_ALL,
	TIE_BREAKER,
	LAST_MAN,
	DOWNSCALE,
	EXPECTED_VOTES,
	VOTES,
	DEVICE_VOTES,
	NEED_COUNT
};

static const char *const names[NEED_COUNT] = {
	[TWO_NODE] = "two_node",          [WAIT_FOR_ALL] = "wait_for_all", [TIE_BREAKER] = "auto_tie_breaker",
	[LAST_MAN] = "last_man_standing", [DOWNSCALE] = "allow_downscale", [EXPECTED_VOTES] = "expected_votes",
	[VOTES] = "quorum_votes",         [DEVICE_VOTES] = "votes", /* of the device */
};

const char *need_name(uint32_t number)
{
	return number < NEED_COUNT ? names[number] : NULL;
}

/* ---- a cluster without one setting ---- */

static bool drop_setting(struct vq_config *config, enum vq_key key, uint32_t *value)
{
	bool was = *value != 0;

	config->given &= ~(uint32_t)key;
	*value = 0;
	return was;
}

static bool even_out(struct cluster_variant *variant)
{
	bool uneven = false;

	for (uint32_t i = 0; i < variant->config.node_count; i++) {
		uneven = uneven || variant->votes[i].votes != 1;
		variant->votes[i].votes = 1;
	}
	return uneven;
}

/* False: the cluster does not have it. */
static bool leave_out(struct cluster_variant *variant, enum setting_need need)
{
	struct vq_config *config = &variant->config;

	switch (need) {
	case TWO_NODE:
		return drop_setting(config, VQ_KEY_TWO_NODE, &config->two_node);
	case WAIT_FOR_ALL:
		return drop_setting(config, VQ_KEY_WAIT_FOR_ALL, &config->wait_for_all);
	case TIE_BREAKER:
		return drop_setting(config, VQ_KEY_AUTO_TIE_BREAKER, &config->auto_tie_breaker);
	case LAST_MAN:
		return drop_setting(config, VQ_KEY_LAST_MAN_STANDING, &config->last_man_standing);
	case DOWNSCALE:
		return drop_setting(config, VQ_KEY_ALLOW_DOWNSCALE, &config->allow_downscale);
	case EXPECTED_VOTES:
		return config->node_count && drop_setting(config, VQ_KEY_EXPECTED_VOTES, &config->expected_votes);
	case DEVICE_VOTES:
		return drop_setting(config, VQ_KEY_DEVICE_VOTES, &config->device_votes);
	default:
		return even_out(variant);
	}
}

/* ---- does it still come? ---- */

static bool comes_to_it(struct probe *probe, const struct way *way)
{
	const struct verdict *verdicts;
	uint32_t count;

	probe_restart(probe);
	for (uint32_t i = 0; i < way->step_count; i++)
		probe_do(probe, &way->steps[i]);
	verdicts = probe_verdicts(probe, &count);
	for (uint32_t i = 0; i < count; i++)
		if (verdicts[i].rule == way->rule)
			return true;
	return false;
}

static void try_without(struct ways *ways, const struct scenario *scenario, const struct probe_service *service,
			uint32_t steps, enum setting_need need)
{
	struct cluster_variant variant;
	uint32_t refused;

	/* ffsplit requires the device's votes. */
	if ((need == DEVICE_VOTES && (!service || strcmp(service->device->algorithm, "ffsplit") == 0)) ||
	    !variant_open(&variant, scenario))
		return;
	if (leave_out(&variant, need)) {
		struct probe *probe = probe_create_with_device(&variant.scenario, service, steps);

		for (uint32_t i = 0; i < ways->count && !probe_refusal(probe, &refused); i++)
			if (ways->ways[i].defect && !comes_to_it(probe, &ways->ways[i]))
				ways->ways[i].needs |= 1u << need;
		probe_destroy(probe);
	}
	variant_close(&variant);
}

void needs_find(struct ways *ways, const struct scenario *scenario, const struct probe_service *service)
{
	uint32_t steps = 0;

	for (uint32_t i = 0; i < ways->count; i++)
		if (ways->ways[i].defect && ways->ways[i].step_count > steps)
			steps = ways->ways[i].step_count;
	for (uint32_t need = 0; need < NEED_COUNT && steps; need++)
		try_without(ways, scenario, service, steps, (enum setting_need)need);
}

/* ---- in words ---- */

static void put_needs(const struct scenario *scenario, uint32_t needs, const char *last, FILE *to)
{
	for (uint32_t need = 0; need < NEED_COUNT; need++) {
		char *setting;

		if (!(needs >> need & 1))
			continue;
		needs &= ~(1u << need);
		setting = cause_setting(scenario, names[need]);
		fprintf(to, "%s%s", setting, needs == 0 ? "" : (needs & (needs - 1)) == 0 ? last : ", ");
		free(setting);
	}
}

static uint32_t needs_in_common(const struct ways *ways, uint32_t rule)
{
	uint32_t all = UINT32_MAX;

	for (uint32_t i = 0; i < ways->count; i++)
		if (ways->ways[i].defect && ways->ways[i].rule == rule)
			all &= ways->ways[i].needs;
	return all;
}

char *needs_says(const struct ways *ways, const struct scenario *scenario, uint32_t rule)
{
	uint32_t all = needs_in_common(ways, rule), any = 0;
	bool each = true;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < ways->count; i++) {
		if (!ways->ways[i].defect || ways->ways[i].rule != rule)
			continue;
		any |= ways->ways[i].needs;
		each = each && ways->ways[i].needs;
	}
	if (any && all) {
		put_needs(scenario, all, " and ", to);
	} else if (any && each) {
		fputs("one of ", to);
		put_needs(scenario, any, " or ", to);
	}
	return text_close(&stream);
}
