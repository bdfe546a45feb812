/*
 * Configuration: the keys, what they mean, which of them do not go together.
 *
 * One reader serves the start and the reload, check by check in the daemon's
 * order, because what an early check switches off decides the later ones. At
 * start a check that fails is the end of the daemon; at reload it bars the
 * quorum device and the daemon goes on with the rest.
 */
#include "internal.h"

/* What the daemon writes where quorum.device.votes is not given, and so what a file may say, too. */
#define VOTES_NOT_GIVEN UINT32_MAX

struct config_reader {
	const struct call *call;
	const struct vq_config *config;
	bool start;
	bool device;            /* is configured */
	bool device_votes_open; /* quorum.device.votes is not given */
	uint32_t nodes;         /* of the nodelist; 0: there is none, or this node is not in it */
	uint32_t own_votes;
	uint32_t nodelist_votes;
	uint32_t device_votes;
};

static bool key_given(const struct config_reader *r, enum vq_key key)
{
	return (r->config->given & (uint32_t)key) != 0;
}

static void log_notice(const struct config_reader *r, enum vq_notice what)
{
	vqi_notice(r->call, what);
}

static void log_reason(const struct config_reader *r, enum vq_refusal refusal)
{
	log_notice(r, (enum vq_notice)(VQ_NOTICE_REASON + (int)refusal));
}

/* A check has failed: at start the daemon ends, at reload the device is barred. */
static enum vq_refusal fail_config(const struct config_reader *r, enum vq_refusal refusal)
{
	if (r->start)
		return refusal;
	r->call->vq->can_operate = 0;
	log_reason(r, refusal);
	log_notice(r, VQ_NOTICE_DEVICE_BARRED);
	return VQ_ACCEPTED;
}

/* ---- reading --------------------------------------------------------------- */

/* The daemon finds the nodelist by its own place in it: whom it does not list has none. */
static void read_nodelist(struct config_reader *r)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; i < r->config->node_count; i++) {
		const struct vq_config_node *node = &r->config->nodes[i];

		votes += node->votes;
		if (node->nodeid == r->call->vq->own.nodeid) {
			r->nodes = r->config->node_count;
			r->own_votes = node->votes;
		}
	}
	r->nodelist_votes = r->nodes ? votes : 0;
}

static void read_device(struct config_reader *r)
{
	struct vq *vq = r->call->vq;
	const struct vq_config *config = r->config;

	r->device = config->device_model && *config->device_model;
	if (!r->device)
		return;
	r->device_votes_open = !key_given(r, VQ_KEY_DEVICE_VOTES) || config->device_votes == VOTES_NOT_GIVEN;
	r->device_votes = config->device_votes;
	/* A key that a reload's file leaves out is at its default again. */
	vq->device_timeout_ms =
		key_given(r, VQ_KEY_DEVICE_TIMEOUT) ? config->device_timeout_ms : VQ_DEVICE_TIMEOUT_MS;
	vq->device_sync_timeout_ms =
		key_given(r, VQ_KEY_DEVICE_SYNC_TIMEOUT) ? config->device_sync_timeout_ms : VQ_DEVICE_SYNC_TIMEOUT_MS;
	vq->can_operate = 1;
}

static bool in_nodelist(const struct vq_config *config, uint32_t nodeid)
{
	for (uint32_t i = 0; i < config->node_count; i++) {
		if (config->nodes[i].nodeid == nodeid)
			return true;
	}
	return false;
}

static bool is_listed(struct vq *vq, uint32_t nodeid)
{
	for (uint32_t i = 0; i < vq->listed; i++) {
		if (listed(vq)[i].nodeid == nodeid)
			return true;
	}
	return false;
}

/* The next id of a list; false: what follows is no number, or 0. The daemon reads 64 signed bits, at most what
 * these can hold, and keeps the lower 32 of them: 2^32 is an id, though nobody's. */
static bool take_id(const char **text, uint32_t *nodeid)
{
	const char *at = *text;
	uint64_t value = 0, limit = INT64_MAX;
	bool negative;

	while (*at == ' ' || *at == '\t')
		at++;
	negative = *at == '-';
	limit += negative;
	if (*at == '-' || *at == '+')
		at++;
	for (; *at >= '0' && *at <= '9'; at++) {
		uint32_t digit = (uint32_t)(*at - '0');

		value = value > (limit - digit) / 10 ? limit : value * 10 + digit;
	}
	*text = at;
	*nodeid = (uint32_t)(negative ? 0 - value : value);
	return value != 0;
}

/* Without a nodelist, nodes are taken to be numbered from 1. */
static bool may_come(const struct config_reader *r, uint32_t nodeid)
{
	return r->config->node_count ? in_nodelist(r->config, nodeid) : nodeid <= r->call->vq->limits.nodes;
}

/* Only nodes that may come matter. Each id once: the first place decides. When
 * there are more ids than there can be nodes, those of the nodelist are kept. */
static void read_list(struct config_reader *r, const char *text)
{
	struct vq *vq = r->call->vq;
	const char *at = text;
	uint32_t nodeid, count = 0;
	bool scarce;

	while (take_id(&at, &nodeid))
		count++;
	scarce = count > vq->limits.nodes;
	while (take_id(&text, &nodeid) && vq->listed < vq->limits.nodes) {
		if (!nodeid || is_listed(vq, nodeid) || (scarce && !may_come(r, nodeid)))
			continue;
		listed(vq)[vq->listed++].nodeid = nodeid;
	}
	vq->tie_breaker = count ? TIE_LIST : TIE_NONE;
	if (!count)
		log_notice(r, VQ_NOTICE_TIE_BREAKER_NODE_INVALID);
}

static void read_tie_breaker(struct config_reader *r)
{
	struct vq *vq = r->call->vq;
	const char *node = r->config->auto_tie_breaker_node;

	if (!r->config->auto_tie_breaker) {
		if (key_given(r, VQ_KEY_AUTO_TIE_BREAKER_NODE))
			log_notice(r, VQ_NOTICE_TIE_BREAKER_NODE_UNUSED);
		return;
	}
	if (!key_given(r, VQ_KEY_AUTO_TIE_BREAKER_NODE) || !node || strcmp(node, "lowest") == 0)
		vq->tie_breaker = TIE_LOWEST;
	else if (strcmp(node, "highest") == 0)
		vq->tie_breaker = TIE_HIGHEST;
	else
		read_list(r, node);
}

/* What cannot change while the daemon runs. */
static void read_features(struct config_reader *r, uint32_t stored_barrier)
{
	struct vq *vq = r->call->vq;
	const struct vq_config *config = r->config;

	vq->allow_downscale = config->allow_downscale != 0;
	vq->wait_for_all = config->wait_for_all != 0;
	vq->wait_for_all_follows = !key_given(r, VQ_KEY_WAIT_FOR_ALL);
	vq->last_man_standing = config->last_man_standing != 0;
	if (key_given(r, VQ_KEY_LAST_MAN_STANDING_WINDOW))
		vq->last_man_window_ms = config->last_man_standing_window_ms;
	read_tie_breaker(r);
	vq->tie_breaker_at_start = vq->tie_breaker;
	vq->tracking = config->expected_votes_tracking != 0 || vq->allow_downscale;
	if (vq->tracking) {
		vq->tracked_barrier = stored_barrier;
		/* Quirk tracking-not-stored: it tries at once, and complains. */
		if (quirk(vq, VQ_QUIRK_TRACKING_NOT_STORED))
			log_notice(r, VQ_NOTICE_BARRIER_NOT_STORED);
	}
}

/* ---- checking, in the daemon's order --------------------------------------- */

static enum vq_refusal check_two_node_and_device(const struct config_reader *r)
{
	struct vq *vq = r->call->vq;

	if (!vq->two_node || !r->device)
		return VQ_ACCEPTED;
	if (r->start)
		return VQ_REFUSED_TWO_NODE_AND_DEVICE;
	log_reason(r, VQ_REFUSED_TWO_NODE_AND_DEVICE);
	if (record_has(&vq->own, FLAG_DEVICE_REGISTERED)) {
		vq->two_node = 0;
		log_notice(r, VQ_NOTICE_RELOAD_TWO_NODE_OFF);
	} else {
		vq->can_operate = 0;
		log_notice(r, VQ_NOTICE_RELOAD_TWO_NODE_ON);
	}
	return VQ_ACCEPTED;
}

static void check_two_node_and_tie_breaker(const struct config_reader *r)
{
	struct vq *vq = r->call->vq;

	if (!vq->two_node || vq->tie_breaker == TIE_NONE)
		return;
	vq->two_node = 0;
	log_notice(r, VQ_NOTICE_TWO_NODE_AND_TIE_BREAKER);
}

/* An odd cluster has no tie; what remains may be outvoted by those who left. */
static enum vq_refusal check_tie_breaker(const struct config_reader *r)
{
	struct vq *vq = r->call->vq;

	if (vq->tie_breaker == TIE_NONE || r->nodelist_votes % 2 == 0 || vq->wait_for_all)
		return VQ_ACCEPTED;
	if (vq->last_man_standing) {
		log_notice(r, VQ_NOTICE_TIE_BREAKER_AND_LAST_MAN_ODD);
		return VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD;
	}
	vq->tie_breaker = TIE_NONE;
	log_notice(r, VQ_NOTICE_TIE_BREAKER_OFF_ODD);
	return VQ_ACCEPTED;
}

static enum vq_refusal check_device_and_features(const struct config_reader *r)
{
	const struct vq *vq = r->call->vq;
	enum vq_refusal refusal = VQ_ACCEPTED;

	if (!r->device)
		return VQ_ACCEPTED;
	if (vq->last_man_standing)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_AND_LAST_MAN);
	if (refusal == VQ_ACCEPTED && vq->tie_breaker != TIE_NONE)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_AND_TIE_BREAKER);
	if (refusal == VQ_ACCEPTED && vq->allow_downscale)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_AND_DOWNSCALE);
	return refusal;
}

/* At a reload, each check that fails is logged. */
static enum vq_refusal check_device_votes(struct config_reader *r)
{
	const uint32_t expected = r->config->expected_votes;
	const uint32_t votes = r->device_votes_open ? VOTES_NOT_GIVEN : r->device_votes;
	/* The daemon looks at the sum: votes of 2 and 0 will do. */
	const bool uneven = r->nodelist_votes != r->nodes;
	enum vq_refusal refusal = VQ_ACCEPTED;

	if (!r->device)
		return VQ_ACCEPTED;
	if (r->device_votes_open && expected)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_VOTES_MISSING);
	if (refusal == VQ_ACCEPTED && r->device_votes_open && uneven)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_VOTES_UNEVEN);
	/* The difference is a signed number to the daemon. */
	if (refusal == VQ_ACCEPTED && votes && expected && (int32_t)(expected - votes) < 2)
		refusal = fail_config(r, VQ_REFUSED_DEVICE_VOTES_TOO_HIGH);
	if (r->device_votes_open && (expected || uneven)) {
		/* Not known, so what was known stays. */
		r->device_votes = r->call->vq->device_votes;
	} else if (r->device_votes_open) {
		r->device_votes = r->nodes - 1;
		r->nodelist_votes += r->device_votes;
	}
	return refusal;
}

/* ---- taking over ----------------------------------------------------------- */

/* 0: no value that overrides the nodelist's. */
static uint32_t expected_votes(const struct config_reader *r)
{
	const struct vq *vq = r->call->vq;
	uint32_t configured = r->config->expected_votes;

	if (!vq->tracking)
		return configured;
	/* Quirk tracking-eats-expected: the stored value, be it 0, replaces the
	 * configured one. Off: it is the minimum. */
	if (quirk(vq, VQ_QUIRK_TRACKING_EATS_EXPECTED))
		return vq->tracked_barrier;
	if (!configured)
		configured = r->nodelist_votes;
	return configured < vq->tracked_barrier ? vq->tracked_barrier : configured;
}

static void apply_config(const struct config_reader *r)
{
	struct vq *vq = r->call->vq;
	uint32_t expected = expected_votes(r);

	if (r->nodes) {
		vq->own.votes = r->own_votes;
		vq->own.expected_votes = r->nodelist_votes;
	} else {
		vq->own.votes = key_given(r, VQ_KEY_VOTES) ? r->config->votes : 1;
	}
	if (expected)
		vq->own.expected_votes = expected;
	vq->device_votes = r->device ? r->device_votes : 0;
	vq->downscale_barrier = vq->own.expected_votes;
	if (r->start)
		vqi_set_wait_for_all_status(vq, vq->wait_for_all);
	else if (vq->wait_for_all_follows && !vq->wait_for_all && vq->wait_for_all_status)
		vqi_set_wait_for_all_status(vq, false); /* a flag that a late own message has brought back stays */
}

static enum vq_refusal read_config(struct config_reader *r, uint32_t stored_barrier)
{
	struct vq *vq = r->call->vq;
	enum vq_refusal refusal;

	read_nodelist(r);
	read_device(r);
	vq->two_node = r->config->two_node != 0;
	vq->tie_breaker = vq->tie_breaker_at_start;
	/* Expected votes of 0 are none, here and in every check. */
	if (!r->nodes && !r->config->expected_votes)
		return VQ_REFUSED_NO_EXPECTED_VOTES;
	refusal = check_two_node_and_device(r);
	if (refusal != VQ_ACCEPTED)
		return refusal;
	if (r->start)
		read_features(r, stored_barrier);
	if (vq->wait_for_all_follows)
		vq->wait_for_all = vq->two_node;
	check_two_node_and_tie_breaker(r);
	refusal = check_tie_breaker(r);
	if (refusal == VQ_ACCEPTED)
		refusal = check_device_and_features(r);
	if (refusal == VQ_ACCEPTED)
		refusal = check_device_votes(r);
	if (refusal == VQ_ACCEPTED)
		apply_config(r);
	return refusal;
}

enum vq_refusal vqi_config_start(const struct call *c, const struct vq_config *config, uint32_t stored_barrier)
{
	struct config_reader r = {.call = c, .config = config, .start = true};

	return read_config(&r, stored_barrier);
}

void vqi_config_reload(const struct call *c, const struct vq_config *config)
{
	struct config_reader r = {.call = c, .config = config, .start = false};
	enum vq_refusal refusal;

	refusal = read_config(&r, 0);
	/* Two checks end the reading at reload, too. */
	if (refusal == VQ_REFUSED_NO_EXPECTED_VOTES)
		vqi_notice(c, VQ_NOTICE_RELOAD_KEPT);
	else
		ALWAYS(refusal == VQ_ACCEPTED || refusal == VQ_REFUSED_TIE_BREAKER_AND_LAST_MAN_ODD);
}
