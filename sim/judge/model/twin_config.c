/* What a node makes of its configuration: the checks in the daemon's order, at a start and at a reload. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/judge/model/twin.h"

#define NOT_GIVEN UINT32_MAX /* how the daemon writes votes of a device that are not given */

struct listed_votes { /* what the nodelist says; nothing where it does not have the node */
	uint32_t nodes;
	uint32_t votes; /* of all */
	uint32_t own_votes;
};

static struct listed_votes read_nodelist(const struct vq_config *config, uint32_t nodeid)
{
	struct listed_votes listed = {.nodes = config->node_count};
	bool is_listed = false;

	for (uint32_t i = 0; i < config->node_count; i++) {
		listed.votes += config->nodes[i].votes;
		if (config->nodes[i].nodeid != nodeid)
			continue;
		listed.own_votes = config->nodes[i].votes;
		is_listed = true;
	}
	return is_listed ? listed : (struct listed_votes){0};
}

static bool has_device(const struct vq_config *config)
{
	return config->device_model && config->device_model[0];
}

static bool has_device_votes(const struct vq_config *config)
{
	return (config->given & VQ_KEY_DEVICE_VOTES) && config->device_votes != NOT_GIVEN;
}

void twin_say(struct twin_acts *acts, enum vq_notice notice)
{
	twin_does(acts, (struct twin_act){.kind = TWIN_LOGS, .number = (uint16_t)notice});
}

/* ---- the tie breaker ---- */

/* Numbers with blanks between them, up to the first thing that is none, or 0. */
static bool read_tie_list(struct twin *twin, const char *text)
{
	uint16_t *ranks = twin_tie_ranks(twin), rank = 0;

	for (;;) {
		char *end;
		long long id = strtoll(text, &end, 10);
		uint32_t index = id ? twin_index(twin, (uint32_t)id) : TWIN_NOBODY;

		if (!id)
			return rank > 0;
		rank++;
		if (index != TWIN_NOBODY && !ranks[index])
			ranks[index] = rank;
		text = end;
	}
}

static void read_tie_breaker(struct twin *twin, struct twin_acts *acts, const struct vq_config *config)
{
	const char *node = config->auto_tie_breaker_node;

	if (!config->auto_tie_breaker) {
		if (node)
			twin_say(acts, VQ_NOTICE_TIE_BREAKER_NODE_UNUSED);
		return;
	}
	if (!node || strcmp(node, "lowest") == 0)
		twin->tie = TWIN_TIE_LOWEST;
	else if (strcmp(node, "highest") == 0)
		twin->tie = TWIN_TIE_HIGHEST;
	else if (read_tie_list(twin, node))
		twin->tie = TWIN_TIE_LIST;
	else
		twin_say(acts, VQ_NOTICE_TIE_BREAKER_NODE_INVALID);
	twin->tie_at_start = twin->tie;
}

/* ---- what is read at a start only ---- */

static void read_features(struct twin *twin, struct twin_acts *acts, const struct vq_config *config)
{
	twin->downscale = config->allow_downscale != 0;
	twin->wait_for_all_follows = !(config->given & VQ_KEY_WAIT_FOR_ALL);
	twin->wait_for_all = twin->wait_for_all_follows ? twin->two_node : config->wait_for_all != 0;
	twin->last_man = config->last_man_standing != 0;
	twin->last_man_window_ms = config->given & VQ_KEY_LAST_MAN_STANDING_WINDOW
					   ? config->last_man_standing_window_ms
					   : VQ_LAST_MAN_STANDING_WINDOW_MS;
	read_tie_breaker(twin, acts, config);
	twin->tracking = twin->downscale || config->expected_votes_tracking;
	if (twin->tracking && twin_quirk(twin, VQ_QUIRK_TRACKING_NOT_STORED))
		twin_say(acts, VQ_NOTICE_BARRIER_NOT_STORED);
}

/* A reload that takes the device away leaves them as they were. */
static void read_timeouts(struct twin *twin, const struct vq_config *config, bool starting)
{
	uint32_t given = has_device(config) ? config->given : 0;

	if (!has_device(config) && !starting)
		return;
	twin->device_timeout_ms = given & VQ_KEY_DEVICE_TIMEOUT ? config->device_timeout_ms : VQ_DEVICE_TIMEOUT_MS;
	twin->device_sync_timeout_ms =
		given & VQ_KEY_DEVICE_SYNC_TIMEOUT ? config->device_sync_timeout_ms : VQ_DEVICE_SYNC_TIMEOUT_MS;
}

/* ---- the checks ---- */

/* A failing check ends a start; at a reload it bars the device. */
static void refuse_twin(struct twin *twin, struct twin_acts *acts, enum vq_refusal *refusal, enum vq_refusal why,
			bool starting)
{
	if (starting) {
		*refusal = *refusal ? *refusal : why;
		return;
	}
	twin_say(acts, (enum vq_notice)(VQ_NOTICE_REASON + (int)why));
	twin_say(acts, VQ_NOTICE_DEVICE_BARRED);
	twin->device_barred = 1;
}

static enum vq_refusal check_two_node(struct twin *twin, struct twin_acts *acts, bool starting)
{
	if (starting)
		return VQ_REFUSED_TWO_NODE_AND_DEVICE;
	twin_say(acts, (enum vq_notice)(VQ_NOTICE_REASON + (int)VQ_REFUSED_TWO_NODE_AND_DEVICE));
	if (twin_own(twin)->flags & TWIN_DEVICE_REGISTERED) {
		twin->two_node = 0;
		twin_say(acts, VQ_NOTICE_RELOAD_TWO_NODE_OFF);
	} else {
		twin->device_barred = 1;
		twin_say(acts, VQ_NOTICE_RELOAD_TWO_NODE_ON);
	}
	return VQ_ACCEPTED;
}

/* Of a device in the file: what excludes it, and its votes. What its votes add to the nodelist's. */
static enum vq_refusal check_device(struct twin *twin, struct twin_acts *acts, const struct vq_config *config,
				    const struct listed_votes *listed, uint32_t *added, bool starting)
{
	enum vq_refusal refusal = VQ_ACCEPTED;
	bool votes_given = has_device_votes(config), expected_given = config->expected_votes != 0;
	uint32_t compared = votes_given ? config->device_votes : NOT_GIVEN;

	if (twin->last_man)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_AND_LAST_MAN, starting);
	if (twin->tie != TWIN_TIE_NONE)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_AND_TIE_BREAKER, starting);
	if (twin->downscale)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_AND_DOWNSCALE, starting);
	if (!votes_given && expected_given)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_VOTES_MISSING, starting);
	if (!votes_given && listed->votes != listed->nodes)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_VOTES_UNEVEN, starting);
	if (compared && expected_given && (int32_t)(config->expected_votes - compared) < 2)
		refuse_twin(twin, acts, &refusal, VQ_REFUSED_DEVICE_VOTES_TOO_HIGH, starting);
	if (!votes_given && (expected_given || listed->votes != listed->nodes))
		return refusal;
	twin->device_votes = votes_given ? config->device_votes : listed->nodes - 1;
	*added = votes_given ? 0 : listed->nodes - 1;
	return refusal;
}

/* ---- all of it ---- */

static void take_votes(struct twin *twin, const struct vq_config *config, const struct listed_votes *listed,
		       uint32_t added)
{
	struct twin_record *own = twin_own(twin);
	uint32_t from_list = listed->votes + added, expected_votes = config->expected_votes;
	uint32_t votes = config->given & VQ_KEY_VOTES ? config->votes : 1;

	if (twin->tracking && twin_quirk(twin, VQ_QUIRK_TRACKING_EATS_EXPECTED)) {
		expected_votes = twin->tracked;
	} else if (twin->tracking) {
		expected_votes = expected_votes ? expected_votes : from_list;
		expected_votes = expected_votes > twin->tracked ? expected_votes : twin->tracked;
	}
	if (!expected_votes)
		expected_votes = listed->nodes ? from_list : own->expected_votes;
	twin_change(twin, own, listed->nodes ? listed->own_votes : votes, expected_votes, own->state, own->flags);
	twin->barrier = expected_votes;
}

enum vq_refusal twin_read(struct twin *twin, struct twin_acts *acts, const struct vq_config *config, bool starting)
{
	struct listed_votes listed = read_nodelist(config, twin->nodeid);
	enum vq_refusal refusal = VQ_ACCEPTED;
	uint32_t added = 0;

	read_timeouts(twin, config, starting);
	twin->two_node = config->two_node != 0;
	twin->tie = twin->tie_at_start;
	if (has_device(config))
		twin->device_barred = 0;
	if (!listed.nodes && !config->expected_votes) {
		if (!starting)
			twin_say(acts, VQ_NOTICE_RELOAD_KEPT);
		return VQ_REFUSED_NO_EXPECTED_VOTES;
	}
	if (twin->two_node && has_device(config))
		refusal = check_two_node(twin, acts, starting);
	if (refusal)
		return refusal;
	if (starting)
		read_features(twin, acts, config);
	else if (twin->wait_for_all_follows)
		twin->wait_for_all = twin->two_node;
	if (twin->two_node && twin->tie != TWIN_TIE_NONE) {
		twin->two_node = 0;
		twin_say(acts, VQ_NOTICE_TWO_NODE_AND_TIE_BREAKER);
	}
	if (twin->tie != TWIN_TIE_NONE && listed.votes % 2 && !twin->wait_for_all) {
		if (twin->last_man) {
			twin_say(acts, VQ_NOTICE_TIE_BREAKER_AND_LAST_MAN_ODD);
			return VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD;
		}
		twin->tie = TWIN_TIE_NONE;
		twin_say(acts, VQ_NOTICE_TIE_BREAKER_OFF_ODD);
	}
	if (has_device(config))
		refusal = check_device(twin, acts, config, &listed, &added, starting);
	else
		twin->device_votes = 0;
	if (refusal)
		return refusal;
	take_votes(twin, config, &listed, added);
	if (starting)
		twin_wait(twin, twin->wait_for_all);
	else if (twin->wait_for_all_follows && !twin->wait_for_all)
		twin_wait(twin, false);
	return VQ_ACCEPTED;
}
