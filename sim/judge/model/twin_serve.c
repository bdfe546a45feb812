/* What a node answers to its clients. */
#include <string.h>

#include "sim/judge/model/twin.h"
#include "sim/judge/rules.h"

/* ---- questions ---- */

static uint32_t feature_flags(const struct twin *twin)
{
	return (twin->two_node ? VQ_INFO_TWONODE : 0u) | (twin->quorate ? VQ_INFO_QUORATE : 0u) |
	       (twin->wait_for_all ? VQ_INFO_WAIT_FOR_ALL : 0u) | (twin->last_man ? VQ_INFO_LAST_MAN_STANDING : 0u) |
	       (twin->tie != TWIN_TIE_NONE ? VQ_INFO_AUTO_TIE_BREAKER : 0u) |
	       (twin->downscale ? VQ_INFO_ALLOW_DOWNSCALE : 0u);
}

/* They have the same order in both. */
static uint32_t device_flags(const struct twin_record *record)
{
	return (record->flags & (uint32_t)TWIN_DEVICE) / TWIN_DEVICE_REGISTERED * VQ_INFO_QDEVICE_REGISTERED;
}

uint32_t twin_device_state(const struct twin *twin)
{
	if (twin_quirk(twin, VQ_QUIRK_DEVICE_STATE_ZERO))
		return 0;
	return twin_own(twin)->flags & TWIN_DEVICE_ALIVE ? VQ_STATE_MEMBER : VQ_STATE_DEAD;
}

int twin_info(const struct twin *twin, uint32_t of, struct vq_info *info)
{
	const struct twin_record *record = of ? twin_find(twin, of) : twin_own(twin);

	if (!record || !record->state) {
		memset(info, 0, sizeof *info);
		return VQ_ERR_NOT_EXIST;
	}
	info->node_id = of ? of : twin->nodeid;
	info->node_state = record->state;
	info->node_votes = record->votes;
	info->node_expected_votes = record->expected_votes;
	info->highest_expected = twin_highest_expected(twin);
	info->total_votes = twin->tally.votes + (record->flags & TWIN_DEVICE_CASTS ? twin->device_votes : 0);
	info->quorum = twin->quorum;
	info->flags = feature_flags(twin) | device_flags(record);
	if (twin->extras_at && twin_extra_of(twin, info->node_id).flag)
		info->flags |= VQ_INFO_QDEVICE_HAS_EXTRA_INFO;
	info->qdevice_votes = twin->device_votes;
	memcpy(info->qdevice_name, twin->device_name, sizeof info->qdevice_name);
	return VQ_OK;
}

/* ---- votes ---- */

static int set_expected(struct twin *twin, struct twin_acts *acts, uint32_t votes)
{
	struct vq_message message = {.kind = VQ_MESSAGE_EXPECTED_VOTES, .votes = votes};
	uint32_t sum, quorum = twin_quorum_of(twin, votes, &sum);

	if (votes < sum || (twin->quorate && quorum > sum))
		return VQ_ERR_INVALID_PARAM;
	if (votes && twin_quirk(twin, VQ_QUIRK_SETVOTES_BEFORE_AGREEMENT))
		twin_expect(twin, votes);
	return twin_send(twin, acts, &message) ? VQ_OK : VQ_ERR_NO_RESOURCES;
}

static int set_votes(struct twin *twin, struct twin_acts *acts, uint32_t of, uint32_t votes)
{
	struct vq_message message = {.kind = VQ_MESSAGE_NODE_VOTES, .about = of, .votes = votes};
	struct twin_record *record = of == VQ_DEVICE_NODEID ? NULL : twin_find(twin, of);
	uint32_t before, sum, quorum;

	if (of != VQ_DEVICE_NODEID && (!record || !record->state))
		return VQ_ERR_NAME_NOT_FOUND;
	before = twin_put_votes(twin, record, votes);
	quorum = twin_quorum_of(twin, 0, &sum);
	if (quorum < sum / 2 || quorum > sum) {
		twin_put_votes(twin, record, before);
		return VQ_ERR_INVALID_PARAM;
	}
	if (!twin_quirk(twin, VQ_QUIRK_SETVOTES_BEFORE_AGREEMENT))
		twin_put_votes(twin, record, before);
	return twin_send(twin, acts, &message) ? VQ_OK : VQ_ERR_NO_RESOURCES;
}

/* ---- trackers ---- */

static struct twin_tracker *tracker_of(const struct twin *twin, uint32_t client)
{
	struct twin_tracker *trackers = twin_trackers(twin);

	for (uint32_t i = 0; i < twin->tracker_count; i++)
		if (trackers[i].client == client)
			return trackers + i;
	return NULL;
}

bool twin_tracks(const struct twin *twin, uint32_t client)
{
	return tracker_of(twin, client) != NULL;
}

static void send_snapshot(const struct twin *twin, struct twin_acts *acts, uint32_t client, uint64_t context)
{
	struct twin_act act = {.kind = TWIN_TELLS, .number = VQ_NODELIST, .client = client, .context = context};

	twin_does(acts, act);
	act.number = VQ_QUORUM;
	act.value = twin->quorate;
	twin_does(acts, act);
	act.number = VQ_EXTRA_INFO;
	if (twin->extras_at)
		twin_does(acts, act);
}

static int track_twin(struct twin *twin, struct twin_acts *acts, uint32_t client, uint64_t context, uint32_t flags)
{
	struct twin_tracker *trackers = twin_trackers(twin);
	bool tracks = twin_tracks(twin, client);

	if ((flags & (VQ_TRACK_CURRENT | VQ_TRACK_CHANGES)) &&
	    (!tracks || twin_quirk(twin, VQ_QUIRK_SNAPSHOT_ON_EXIST)))
		send_snapshot(twin, acts, client, context);
	if (tracks)
		return VQ_ERR_EXIST;
	if (!(flags & (VQ_TRACK_CHANGES | VQ_TRACK_CHANGES_ONLY)))
		return VQ_OK;
	memmove(trackers + 1, trackers, twin->tracker_count * sizeof *trackers);
	trackers[0] = (struct twin_tracker){.context = context, .client = client};
	twin->tracker_count++;
	return VQ_OK;
}

static int untrack(struct twin *twin, uint32_t client)
{
	struct twin_tracker *tracker = tracker_of(twin, client), *trackers = twin_trackers(twin);

	if (!tracker)
		return VQ_ERR_NOT_EXIST;
	twin->tracker_count--;
	memmove(tracker, tracker + 1, (size_t)(trackers + twin->tracker_count - tracker) * sizeof *tracker);
	trackers[twin->tracker_count] = (struct twin_tracker){0};
	return VQ_OK;
}

void twin_close(struct twin *twin, uint32_t client)
{
	untrack(twin, client);
	if (twin->registering == client)
		twin->registering = TWIN_GONE; /* its registration stands */
}

/* ---- the device ---- */

/* New device flags of its own; are they others than before? */
static bool change_device(struct twin *twin, uint32_t off, uint32_t on)
{
	uint8_t before = twin_own(twin)->flags;

	twin_set_flags(twin, off, on);
	return twin_own(twin)->flags != before;
}

static int register_device(struct twin *twin, struct twin_acts *acts, uint32_t client, const char *name)
{
	struct vq_message message = {.kind = VQ_MESSAGE_DEVICE_REGISTER, .name = name};

	if (twin->device_barred)
		return VQ_ERR_ACCESS;
	if (twin_own(twin)->flags & TWIN_DEVICE_REGISTERED)
		return strcmp(twin->device_name, name) == 0 ? VQ_OK : VQ_ERR_EXIST;
	if (twin->registering != TWIN_NOBODY || !twin_send(twin, acts, &message))
		return VQ_ERR_TRY_AGAIN;
	twin->registering = client;
	return VQ_PENDING;
}

static int unregister_device(struct twin *twin, struct twin_acts *acts, const char *name)
{
	struct vq_message message = {.kind = VQ_MESSAGE_DEVICE_UNREGISTER, .name = name};

	twin->timers &= ~(1u << VQ_TIMER_DEVICE);
	twin_set_flags(twin, TWIN_DEVICE, 0);
	if (!twin_quirk(twin, VQ_QUIRK_MASTER_WINS_STAYS))
		twin->device_may_win = 0;
	if (twin->extras_at) {
		*twin_extra(twin, twin->self) = (struct twin_extra){0};
		twin_send_extra(twin, acts);
	}
	twin_send_own(twin, acts);
	twin_send(twin, acts, &message);
	twin_release(twin, acts);
	return VQ_OK;
}

static int rename_device(struct twin *twin, struct twin_acts *acts, const struct vq_request *request)
{
	struct vq_message message = {
		.kind = VQ_MESSAGE_DEVICE_RENAME, .name = request->name, .new_name = request->new_name};

	twin_send(twin, acts, &message);
	return VQ_OK;
}

static int poll_twin_device(struct twin *twin, struct twin_acts *acts, bool casts)
{
	if (change_device(twin, TWIN_DEVICE_CASTS, TWIN_DEVICE_ALIVE | (casts ? TWIN_DEVICE_CASTS : 0u)))
		twin_send_own(twin, acts);
	twin_start_timer(twin, acts, VQ_TIMER_DEVICE, twin->device_timeout_ms);
	twin_release(twin, acts);
	return VQ_OK;
}

static int let_win(struct twin *twin, struct twin_acts *acts, bool wins)
{
	if (change_device(twin, TWIN_DEVICE_WINS, wins ? TWIN_DEVICE_WINS : 0u))
		twin_send_own(twin, acts);
	twin->device_may_win = wins;
	return VQ_OK;
}

/* What a call of a registered device needs, in the daemon's order. */
static int serve_device(struct twin *twin, struct twin_acts *acts, const struct vq_request *request)
{
	bool votes = request->op == VQ_OP_QDEVICE_POLL || request->op == VQ_OP_QDEVICE_MASTER_WINS;

	if (votes && twin->device_barred)
		return VQ_ERR_ACCESS;
	if (!(twin_own(twin)->flags & TWIN_DEVICE_REGISTERED))
		return VQ_ERR_NOT_EXIST;
	if (request->op == VQ_OP_QDEVICE_POLL &&
	    (request->ring.nodeid != twin->ring.nodeid || request->ring.seq != twin->ring.seq))
		return VQ_ERR_MESSAGE_ERROR;
	if (strcmp(twin->device_name, request->name) != 0)
		return VQ_ERR_INVALID_PARAM;
	switch (request->op) {
	case VQ_OP_QDEVICE_UNREGISTER:
		return unregister_device(twin, acts, request->name);
	case VQ_OP_QDEVICE_UPDATE:
		return rename_device(twin, acts, request);
	case VQ_OP_QDEVICE_POLL:
		return poll_twin_device(twin, acts, request->cast_vote);
	default:
		return let_win(twin, acts, request->allow);
	}
}

/* ---- all calls ---- */

static int serve_twin(struct twin *twin, struct twin_acts *acts, uint32_t client, const struct vq_request *request)
{
	struct vq_info info;

	switch ((enum vq_op)request->op) {
	case VQ_OP_GETINFO:
		return twin_info(twin, request->nodeid, &info);
	case VQ_OP_SETEXPECTED:
		return set_expected(twin, acts, request->votes);
	case VQ_OP_SETVOTES:
		return set_votes(twin, acts, request->nodeid, request->votes);
	case VQ_OP_TRACKSTART:
		return track_twin(twin, acts, client, request->context, request->flags);
	case VQ_OP_TRACKSTOP:
		return untrack(twin, client);
	case VQ_OP_QDEVICE_REGISTER:
		return register_device(twin, acts, client, request->name);
	case VQ_OP_SET_EXTRA_INFO:
	case VQ_OP_GET_EXTRA_INFO:
		return twin_serve_extra(twin, acts, request);
	default:
		return serve_device(twin, acts, request);
	}
}

void twin_request(struct twin *twin, struct twin_acts *acts, uint32_t client, const struct vq_request *request,
		  bool queue_full)
{
	struct twin_act act = {
		.kind = TWIN_ANSWERS, .number = (uint16_t)request->op, .client = client, .about = request->nodeid};

	twin->calculated = 0;
	twin->queue_full = queue_full;
	act.value = (uint32_t)serve_twin(twin, acts, client, request);
	twin->queue_full = 0;
	twin_does(acts, act);
}
