/*
 * Waivers: the conditions under which a check of real daemons is not made, or its violation does not fail the run.
 * No rule tests such a condition itself. It asks check_is_waived() before it compares, and judge_tell() applies the
 * tables to each violation (exemptions.h).
 */
#ifndef SIM_JUDGE_WAIVERS_H
#define SIM_JUDGE_WAIVERS_H

#include <stdint.h>

#include "core/votequorum.h"
#include "sim/judge/rules.h"

/* What a waiver can switch off. A rule may have several checks, and a check may serve several rules. */
enum real_check {
	CHECK_OTHER,
	CHECK_RING_DEADLINE,
	CHECK_SYNC_DEADLINE, /* the same deadline, when it has passed */
	CHECK_RING_CAUSE,
	CHECK_RING_ID_ORDER, /* in the log */
	CHECK_RING_ID_REUSE,
	CHECK_SETTLED_RINGS,
	CHECK_INVARIANTS,
	CHECK_TWO_QUORATE,
	CHECK_PENDING_CALLS,
	CHECK_MONITOR_GROUP,
	CHECK_SPIN,
	CHECK_STORM,
	CHECK_SETTINGS,
	CHECK_NODE_SETTINGS,
	CHECK_PING_TIMERS,
	CHECK_CIPHER,
	CHECK_FIXED_KEYS,
	CHECK_ADMIN_REPLY,
	CHECK_SHUTDOWN_REPLY,
	CHECK_KILL_REPLY,
	CHECK_KILL_EXIT,
	CHECK_FIGURES, /* of getinfo */
	CHECK_OPTION_FLAGS,
	CHECK_EXACT_VOTES,
	CHECK_IDLE_RINGS,
	CHECK_TRACKERS,
	CHECK_CALLBACK_COUNTS,
	CHECK_WORKLOAD_END,
	CHECK_PROCESS_EVENTS,
	CHECK_FIRST_MESSAGES,
	CHECK_NODE_WAS_AWAY,
	CHECK_REFERENCE_MODEL, /* of simulated nodes; it has no waiver */
	CHECK_COUNT
};

/* One application of a check. Only the members that its waivers read are set. */
struct check_subject {
	enum real_check check;
	uint32_t node, other, client;
	uint32_t nodeid, pid, group; /* a process of the workload */
	uint64_t discarded;          /* nodes whose first frames a receiver may have discarded */
	struct vq_ring_id from, to;
};

enum waiver_effect {
	WAIVER_SKIPS, /* the right result is not known, so the check is counted instead of made */
	WAIVER_WARNS, /* the check is made, and its violation becomes a warning */
};

struct judge;

struct waiver {
	const char *id;
	enum waiver_effect effect;
	uint64_t checks; /* a bit for each enum real_check */
	bool (*applies)(const struct judge *judge, const struct check_subject *subject);
	const char *condition, *expiry, *reason;
};

#define WAIVERS_MAX 32u

/* The first that applies is counted. */
extern const struct waiver check_waivers[];
extern const uint32_t check_waiver_count;

bool waiver_covers_rule(const struct waiver *waiver, enum rule_number rule);

#endif
