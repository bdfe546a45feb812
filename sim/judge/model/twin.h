/*
 * One node's twin: a plain second votequorum beside the node's core. It is told what the core is told, and
 * says what a daemon does then. Written from what daemons were seen to do, without a look at core/.
 *
 * Flat memory without pointers: a snapshot is a copy.
 */
#ifndef SIM_JUDGE_TWIN_H
#define SIM_JUDGE_TWIN_H

#include "core/votequorum.h"
#include "sim/base/ensure.h"
#include "sim/scenario/scenario.h"

/* Flags of a record, as nodeinfo messages carry them. */
enum {
	TWIN_QUORATE = 1,
	TWIN_LEAVING = 2,
	TWIN_WAITS_FOR_ALL = 4,
	TWIN_FIRST = 8,
	TWIN_DEVICE_REGISTERED = 16,
	TWIN_DEVICE_ALIVE = 32,
	TWIN_DEVICE_CASTS = 64,
	TWIN_DEVICE_WINS = 128,
	TWIN_HAS_EXTRA = 256, /* kept in struct twin_extra */
	TWIN_DEVICE = TWIN_DEVICE_REGISTERED | TWIN_DEVICE_ALIVE | TWIN_DEVICE_CASTS | TWIN_DEVICE_WINS,
};

enum twin_tie { TWIN_TIE_NONE, TWIN_TIE_LOWEST, TWIN_TIE_HIGHEST, TWIN_TIE_LIST };

#define TWIN_NOBODY UINT32_MAX
#define TWIN_GONE (UINT32_MAX - 1) /* a client that has closed its connection */

struct twin_record { /* what the node knows of one node; there is one for each that the scenario has */
	uint32_t votes, expected_votes;
	uint8_t state; /* enum vq_node_state; 0: the node has not heard of it */
	uint8_t flags;
	uint8_t in_ring, in_ring_before;
};

struct twin_extra { /* what the node knows of one node's extra information */
	uint32_t size, digest;
	uint32_t flag; /* TWIN_HAS_EXTRA or 0 */
};

struct twin_tracker {
	uint64_t context;
	uint32_t client;
	uint32_t reserved;
};

/* Sums over the records of members, kept as these change. */
struct twin_tally {
	uint32_t votes, count;
	uint32_t highest;      /* expected votes */
	uint32_t with_highest; /* members that have them; 0: who had them is gone, look again */
	uint32_t registered;   /* members with a registered device */
	uint32_t winning;      /* members whose device casts and wins */
};

struct twin {
	uint32_t self, nodeid; /* index and id of the node */
	uint32_t list_at, trackers_at;
	/* what each message asks, from here to the flags of features, is close together */
	uint32_t ids_at;
	uint32_t records_at, row; /* bytes to its record of the first node, and from each to the next */
	uint32_t record_count;
	uint32_t own_at; /* its record of itself */
	uint32_t quirks_off;
	uint32_t extras_at; /* 0: its version has no extra information */
	uint32_t unused;
	/* what follows begins anew with each start */
	uint32_t quorate;
	uint32_t calculated; /* quorum is as last time, unless it may fall: nothing has changed since */
	uint32_t timers;     /* that run, 1 << enum vq_timer */
	uint32_t device_votes;
	uint8_t two_node, wait_for_all, wait_for_all_follows, last_man, downscale, tracking;
	uint8_t device_barred, device_may_win;

	struct twin_tally tally;
	uint32_t known;         /* nodes that it has heard of, itself included */
	uint32_t last_enlisted; /* the place of the last of them in the list */
	uint32_t tracker_count;

	uint32_t ring_size, ring_size_before;
	struct vq_ring_id ring;
	uint32_t lowest, highest; /* ids that were here when the votes last sufficed */
	uint32_t has_ends;        /* they ever did */

	uint32_t quorum;
	uint32_t decided_by;    /* enum rule_number: why it is quorate, or not */
	uint32_t lowered;       /* last_man_standing has lowered expected votes here */
	uint32_t unsent;        /* syncs that must end until the others know what the full queue kept from them */
	uint32_t barrier;       /* allow_downscale: quorum falls no lower than this asks for */
	uint32_t tracked;       /* the highest expected votes, as they are to be stored */
	uint32_t waits_for_all; /* until all are here */
	uint32_t in_sync;
	uint32_t held;        /* the sync: by the device */
	uint32_t processed;   /* its part of the sync is done but for the hold */
	uint32_t queue_full;  /* nothing can be sent */
	uint32_t registering; /* the client whose registration is under way; TWIN_NOBODY */

	/* configuration in force */
	uint32_t tie, tie_at_start; /* enum twin_tie */
	uint32_t device_timeout_ms, device_sync_timeout_ms, last_man_window_ms;
	char device_name[VQ_NAME_MAX];
	char reserved;
};

/* ---- what it does in return ---- */

enum twin_act_kind {
	TWIN_SENDS = 1,   /* number: enum vq_message_kind; its fields, names as a digest */
	TWIN_CANNOT_SEND, /* the same, but the queue is full */
	TWIN_TELLS,       /* number: enum vq_notification_kind; client, TWIN_NOBODY: all trackers, newest first; */
			  /* value: quorate or expected votes; context, where a client is given */
	/* VQ_EXTRA_INFO: about, 0: each node that has the flag; value: size; expected_votes: digest */
	TWIN_PRIMARY,      /* value: quorate */
	TWIN_LOGS,         /* number: enum vq_notice */
	TWIN_STORES,       /* value: tracked expected votes */
	TWIN_ANSWERS,      /* client; value: enum vq_error; number: enum vq_op; about: of getinfo */
	TWIN_PROCESSED,    /* its part of the sync is done */
	TWIN_STARTS_TIMER, /* number: enum vq_timer; value: milliseconds */
	TWIN_ABORTS,
};

struct twin_act {
	uint16_t kind, number;
	uint32_t client, value;
	uint32_t about, expected_votes, flags; /* of a message; value: its votes */
	uint64_t context;                      /* of a message: its names, as a digest */
};

#define TWIN_ACTS_MAX 24u

/* What it does, in this order; it adds to them. */
struct twin_acts {
	uint32_t count, reserved;
	struct twin_act all[TWIN_ACTS_MAX];
};

static inline void twin_does(struct twin_acts *acts, struct twin_act act)
{
	ALWAYS(acts->count < TWIN_ACTS_MAX);
	acts->all[acts->count++] = act;
}

uint64_t twin_digest_names(const struct vq_message *message);
/* It is sent, or cannot be. */
static inline struct twin_act twin_message(const struct vq_message *message, enum twin_act_kind kind)
{
	return (struct twin_act){
		.kind = (uint16_t)kind,
		.number = (uint16_t)message->kind,
		.value = message->votes,
		.about = message->about,
		.expected_votes = message->expected_votes,
		.flags = message->flags,
		.context = message->name ? twin_digest_names(message) : 0,
	};
}

/* ---- what it is told ---- */

/* All twins of a cluster are in one memory, 8-aligned: the twins, the ids of nodes, row by row what twins know of each
 * node, as all hear of it at once, their lists of nodes, and their trackers, newest first. */
size_t twin_bytes(const struct scenario *scenario);
void twin_init(struct twin *twins, const struct scenario *scenario);
enum vq_refusal twin_start(struct twin *twin, struct twin_acts *acts, const struct vq_config *config,
			   uint32_t stored_expected_votes);
void twin_ring(struct twin *twin, struct twin_acts *acts, struct vq_ring_id ring, const uint32_t *members,
	       uint32_t count);
void twin_turn(struct twin *twin, struct twin_acts *acts);
void twin_activate(struct twin *twin, struct twin_acts *acts);
void twin_deliver(struct twin *twin, struct twin_acts *acts, uint32_t sender, const struct vq_message *message);
void twin_timer(struct twin *twin, struct twin_acts *acts, enum vq_timer timer);
void twin_leave(struct twin *twin, struct twin_acts *acts);
void twin_reload(struct twin *twin, struct twin_acts *acts, const struct vq_config *config);
void twin_cancel_wait_for_all(struct twin *twin, struct twin_acts *acts);
void twin_close(struct twin *twin, uint32_t client);
/* Its answer is an act, too; VQ_PENDING: another one comes later. */
void twin_request(struct twin *twin, struct twin_acts *acts, uint32_t client, const struct vq_request *request,
		  bool queue_full);

/* ---- what it may be asked ---- */

/* By index in the scenario. */
static inline const uint32_t *twin_ids(const struct twin *twin)
{
	return (const uint32_t *)((uintptr_t)twin + twin->ids_at);
}

/* Of the node with this index. */
static inline struct twin_record *twin_record(const struct twin *twin, uint32_t index)
{
	return (struct twin_record *)((uintptr_t)twin + twin->records_at + (uintptr_t)index * twin->row);
}

static inline struct twin_record *twin_own(const struct twin *twin)
{
	return (struct twin_record *)((uintptr_t)twin + twin->own_at);
}

/* Indices of the nodes that it knows, in the order in which it lists them. */
static inline uint16_t *twin_list(const struct twin *twin)
{
	return (uint16_t *)((uintptr_t)twin + twin->list_at);
}

/* By index: places in the tie breaker's list, from 1; 0: not on it. */
static inline uint16_t *twin_tie_ranks(const struct twin *twin)
{
	return twin_list(twin) + twin->record_count;
}

static inline struct twin_tracker *twin_trackers(const struct twin *twin)
{
	return (struct twin_tracker *)((uintptr_t)twin + twin->trackers_at);
}

/* Of the node with this index; only if extras_at is not 0. */
static inline struct twin_extra *twin_extra(const struct twin *twin, uint32_t index)
{
	return (struct twin_extra *)((uintptr_t)twin + twin->extras_at) + index;
}

static inline uint32_t twin_extra_flag(const struct twin *twin, uint32_t index)
{
	return twin->extras_at ? twin_extra(twin, index)->flag : 0;
}

static inline bool twin_quirk(const struct twin *twin, enum vq_quirk quirk)
{
	return !((twin->quirks_off >> quirk) & 1);
}

/* The index of a node id; TWIN_NOBODY: the scenario has no such node. Most have ids without gaps. */
uint32_t twin_search(const struct twin *twin, uint32_t nodeid);
static inline uint32_t twin_index(const struct twin *twin, uint32_t nodeid)
{
	const uint32_t *ids = twin_ids(twin);
	uint32_t index = nodeid - ids[0];

	return index < twin->record_count && ids[index] == nodeid ? index : twin_search(twin, nodeid);
}

/* Its record, or NULL. */
static inline struct twin_record *twin_find(const struct twin *twin, uint32_t nodeid)
{
	uint32_t index = twin_index(twin, nodeid);

	return index == TWIN_NOBODY ? NULL : twin_record(twin, index);
}

/* With its device's, where that casts its vote. */
uint32_t twin_total_votes(const struct twin *twin);
uint32_t twin_highest_expected(const struct twin *twin);
bool twin_tracks(const struct twin *twin, uint32_t client);
/* The state that quorum notifications give a registered device. */
uint32_t twin_device_state(const struct twin *twin);
/* getinfo; of: 0 is the node itself. */
int twin_info(const struct twin *twin, uint32_t of, struct vq_info *info);

/* ---- between its files ---- */

/* twin_records.c: what changes a record keeps the sums right */
void twin_change(struct twin *twin, struct twin_record *record, uint32_t votes, uint32_t expected_votes,
		 uint8_t state, uint8_t flags);
/* When who had the highest expected votes is gone. */
void twin_look_for_highest(struct twin *twin);
void twin_change_own_flags(struct twin *twin, uint8_t flags);
static inline void twin_set_flags(struct twin *twin, uint32_t off, uint32_t on)
{
	uint8_t flags = (uint8_t)((twin_own(twin)->flags & ~off) | on);

	if (flags != twin_own(twin)->flags)
		twin_change_own_flags(twin, flags);
}
/* record: NULL: of the device. What they were. */
uint32_t twin_put_votes(struct twin *twin, struct twin_record *record, uint32_t votes);
/* All members expect so many votes. */
void twin_expect(struct twin *twin, uint32_t expected_votes);
/* A node that was not heard of before takes its place in the list. */
void twin_enlist(struct twin *twin, uint32_t index);
bool twin_is_below(const struct twin *twin, uint32_t a, uint32_t b);

/* twin_quorum.c */
/* What it would be if all expected so many votes; 0: as they do. And the sum of votes. */
uint32_t twin_quorum_of(const struct twin *twin, uint32_t members, uint32_t *sum);
void twin_calculate(struct twin *twin, struct twin_acts *acts, bool decrease, bool by_current);
static inline void twin_recalculate(struct twin *twin, struct twin_acts *acts, bool decrease, bool by_current)
{
	if (!twin->calculated || decrease || by_current)
		twin_calculate(twin, acts, decrease, by_current);
}
void twin_set_expected(struct twin *twin, uint32_t expected_votes);
/* It waits until all are here, or does no more. */
void twin_wait(struct twin *twin, bool waits);
bool twin_is_member(const struct twin *twin, uint32_t nodeid);
bool twin_tie_breaker_holds(const struct twin *twin);

/* twin_config.c: at a start, and at a reload */
enum vq_refusal twin_read(struct twin *twin, struct twin_acts *acts, const struct vq_config *config, bool starting);
void twin_say(struct twin_acts *acts, enum vq_notice notice);

/* twin_extra.c: the model's VQ_MESSAGE_EXTRA_INFO has the digest of its bytes in expected_votes */
uint32_t twin_digest_bytes(const void *bytes, size_t size);
int twin_serve_extra(struct twin *twin, struct twin_acts *acts, const struct vq_request *request);
void twin_send_extra(struct twin *twin, struct twin_acts *acts);
void twin_hear_extra(struct twin *twin, struct twin_acts *acts, uint32_t sender, const struct vq_message *message);
/* What get_extra_info returns for a node id that it accepts. */
struct twin_extra twin_extra_of(const struct twin *twin, uint32_t nodeid);
/* The notification of the node with this index. */
struct twin_act twin_extra_act(const struct twin *twin, uint32_t index, uint32_t client, uint64_t context);

/* twin.c: false: the queue is full */
bool twin_send(struct twin *twin, struct twin_acts *acts, const struct vq_message *message);
void twin_send_own(struct twin *twin, struct twin_acts *acts);
void twin_send_device(struct twin *twin, struct twin_acts *acts);
/* All trackers. */
void twin_tell(const struct twin *twin, struct twin_acts *acts, enum vq_notification_kind what, uint32_t value);
void twin_tell_quorate(const struct twin *twin, struct twin_acts *acts);
void twin_start_timer(struct twin *twin, struct twin_acts *acts, enum vq_timer timer, uint32_t ms);
/* The device holds the sync no longer. */
void twin_release(struct twin *twin, struct twin_acts *acts);

#endif
