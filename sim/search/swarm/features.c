/*
 * A feature is needed when the same story without it does not show the same. What is
 * rarely part of a cluster is taken away first.
 */
#include "sim/search/swarm/features.h"

#include <stdio.h>
#include <string.h>

#include "sim/scenario/write_scenario.h"

static uint32_t features_of_config(const struct vq_config *config)
{
	uint32_t features = (config->two_node ? FEATURE_TWO_NODE : 0) |
			    (config->wait_for_all ? FEATURE_WAIT_FOR_ALL : 0) |
			    (config->auto_tie_breaker ? FEATURE_AUTO_TIE_BREAKER : 0) |
			    (config->last_man_standing ? FEATURE_LAST_MAN_STANDING : 0) |
			    (config->allow_downscale ? FEATURE_ALLOW_DOWNSCALE : 0) |
			    (config->expected_votes_tracking ? FEATURE_EXPECTED_VOTES_TRACKING : 0) |
			    (config->given & VQ_KEY_EXPECTED_VOTES ? FEATURE_EXPECTED_VOTES : 0) |
			    (config->device_model && config->device_model[0] ? FEATURE_DEVICE : 0);

	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].votes != 1)
			features |= FEATURE_UNEVEN_VOTES;
	return features;
}

static bool is_administrators(enum verb verb)
{
	return verb == VERB_SETEXPECTED || verb == VERB_SETVOTES || verb == VERB_CANCEL_WAIT_FOR_ALL;
}

static bool is_cut(const struct step *step)
{
	return step->verb == VERB_LINK && step->link_has_up && !step->link_up;
}

uint32_t features_of(const struct scenario *scenario)
{
	uint32_t features = 0;

	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (scenario->nodes[i].config &&
		    (i == 0 || scenario->nodes[i].config != scenario->nodes[i - 1].config))
			features |= features_of_config(scenario->nodes[i].config);
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		enum verb verb = scenario->steps[i].verb;

		if (verb == VERB_RELOAD)
			features |= FEATURE_RELOAD;
		if (is_administrators(verb))
			features |= FEATURE_CALLS;
		if (is_cut(&scenario->steps[i]))
			features |= FEATURE_ONE_WAY;
	}
	return features;
}

void features_name(uint32_t features, char text[256])
{
	static const char *const names[FEATURE_COUNT] = {
		"two_node",
		"wait_for_all",
		"auto_tie_breaker",
		"last_man_standing",
		"allow_downscale",
		"expected_votes_tracking",
		"expected_votes",
		"a quorum device",
		"uneven votes",
		"reloads",
		"an administrator's calls",
		"a path cut in one direction",
	};

	text[0] = 0;
	for (uint32_t i = 0; i < FEATURE_COUNT; i++)
		if (features >> i & 1u)
			(void)snprintf(text + strlen(text), 256 - strlen(text), "%s%s", text[0] ? ", " : "",
				       names[i]);
	if (!text[0])
		strcpy(text, "plain votes");
}

/* ---- stories without some ---- */

static bool belongs_to(const struct step *step, uint32_t features)
{
	return (features & FEATURE_ONE_WAY && is_cut(step)) ||
	       (features & FEATURE_RELOAD && step->verb == VERB_RELOAD) ||
	       (features & FEATURE_CALLS && is_administrators(step->verb));
}

void features_leave_out(struct draft *draft, uint32_t features)
{
	static const struct {
		uint32_t feature, edits; /* bits: numbers of edit_config(), which are those of keys */
	} keys[] = {
		{FEATURE_EXPECTED_VOTES, VQ_KEY_EXPECTED_VOTES},
		{FEATURE_TWO_NODE, VQ_KEY_TWO_NODE},
		{FEATURE_WAIT_FOR_ALL, VQ_KEY_WAIT_FOR_ALL},
		{FEATURE_AUTO_TIE_BREAKER, VQ_KEY_AUTO_TIE_BREAKER | VQ_KEY_AUTO_TIE_BREAKER_NODE},
		{FEATURE_LAST_MAN_STANDING, VQ_KEY_LAST_MAN_STANDING | VQ_KEY_LAST_MAN_STANDING_WINDOW},
		{FEATURE_ALLOW_DOWNSCALE, VQ_KEY_ALLOW_DOWNSCALE},
		{FEATURE_EXPECTED_VOTES_TRACKING, VQ_KEY_EXPECTED_VOTES_TRACKING},
		{FEATURE_DEVICE,
		 VQ_KEY_DEVICE_MODEL | VQ_KEY_DEVICE_VOTES | VQ_KEY_DEVICE_TIMEOUT | VQ_KEY_DEVICE_SYNC_TIMEOUT},
		{FEATURE_UNEVEN_VOTES, 1u << EDIT_CONFIG_EVEN_VOTES},
	};

	if (features & FEATURE_DEVICE)
		(void)edit_drop_server(draft);
	for (uint32_t i = draft->scenario.step_count; i-- > 0;)
		if (belongs_to(&draft->steps[i], features))
			edit_drop_steps(draft, i, 1);
	for (uint32_t i = 0; i < sizeof keys / sizeof *keys; i++)
		for (uint32_t n = 0; n < EDIT_CONFIG_COUNT && features & keys[i].feature; n++)
			if (keys[i].edits >> n & 1u)
				edit_config(draft, UINT32_MAX, n);
}

uint32_t features_needed(const struct scenario *scenario, struct choice choice, uint64_t seed,
			 const struct search_finding *found)
{
	const struct cause cause = {.found = *found};
	uint32_t all = features_of(scenario), needless = 0;
	struct draft draft = {0};
	struct search_finding again;

	if (scenario_has_build_settings(scenario)) /* its file stays as it is */
		return all;
	for (uint32_t feature = 1u << (FEATURE_COUNT - 1); feature; feature >>= 1) {
		if (!(all & feature))
			continue;
		draft_begin(&draft, scenario);
		features_leave_out(&draft, needless | feature);
		if (cause_told(&draft.scenario, choice, seed, &cause, &again))
			needless |= feature;
	}
	draft_free(&draft);
	return all & ~needless;
}
