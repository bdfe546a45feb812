/* The numbers of the rules and hazards; rules.c has their words. */
#ifndef SIM_JUDGE_RULES_H
#define SIM_JUDGE_RULES_H

#include <stdbool.h>
#include <stdint.h>

enum rule_number {
	/* over the whole cluster: the invariants of checks.md */
	RULE_I1,
	RULE_I2,
	RULE_I3,
	RULE_I4,
	RULE_I5,
	RULE_I6,
	RULE_I7,
	RULE_I8,
	RULE_I9,
	RULE_I10,
	/* what tracking flags mean */
	RULE_SNAPSHOT,
	RULE_TRACKSTART_REPLY,
	RULE_TRACKSTOP_REPLY,
	RULE_CONTEXT,
	RULE_EVERY_TRACKER,
	RULE_NEWEST_FIRST,
	RULE_SAME_NEWS,
	/* the stream of one connection */
	RULE_IN_ORDER,
	RULE_IN_DISPATCH,
	RULE_NULL_CALLBACK,
	RULE_DISPATCH_COUNT,
	RULE_NODELIST_EACH_RING,
	RULE_QUORUM_EACH_RING,
	RULE_QUORUM_ON_CHANGE,
	RULE_PRIMARY_TOLD,
	/* what a notification says */
	RULE_NODELIST,
	RULE_NODE_STATES,
	RULE_NODE_ORDER,
	RULE_DEVICE_LISTED,
	RULE_EXPECTED_VOTES_TOLD,
	RULE_EXTRA_INFO,
	/* who must be quorate, by what decides */
	RULE_MAJORITY,
	RULE_TWO_NODE,
	RULE_WAIT_FOR_ALL,
	RULE_TIE_BREAKER,
	RULE_LAST_MAN,
	RULE_DEVICE_VOTES,
	RULE_MASTER_WINS,
	RULE_VOTES,
	RULE_EXPECTED_VOTES,
	RULE_CONFIGURATION,
	RULE_DEVICE_HOLDS,
	RULE_ONE_PART,
	RULE_DOWNSCALE,
	RULE_NO_ABORT,
	/* what a library call answers */
	RULE_GETINFO,
	RULE_SETEXPECTED,
	RULE_SETVOTES,
	RULE_QDEVICE,
	RULE_HANDLE,
	RULE_FAULT_PASSED_ON,
	RULE_LIBRARY_CONTEXT,
	/* what the quorum service tells and answers */
	RULE_LIBQUORUM_LISTS,
	RULE_LIBQUORUM_QUORATE,
	RULE_LIBQUORUM_REPLY,
	/* what a node does besides */
	RULE_MESSAGES,
	/* in the end */
	RULE_SYNC_ENDS,
	RULE_ANSWERED,
	RULE_TRACKER_TOLD,
	/* of real daemons; these are the last, and RULE_PROCESS_GROUP the first of them */
	RULE_PROCESS_GROUP,
	RULE_ONE_RING,
	RULE_RING_IN_TIME,
	RULE_LEAVE_AT_ONCE,
	RULE_RING_HAS_CAUSE,
	RULE_RESTART_IS_SEEN,
	RULE_SETTINGS,
	RULE_NO_SPIN,
	RULE_NO_STORM,
	RULE_NO_LOGGED_ERROR,
	RULE_NO_LEAK,
	RULE_FINALIZE_CLOSES,
	/* of sanitizers in any real program */
	RULE_ASAN,
	RULE_UBSAN,
	RULE_TSAN,
	/* of the built-in workload */
	RULE_CPG_INTEGRITY,
	RULE_CPG_FIFO,
	RULE_CPG_DELIVERY,
	RULE_CPG_AGREED_ORDER,
	RULE_CPG_VIRTUAL_SYNCHRONY,
	RULE_CPG_CONFCHG,
	RULE_ONE_TOKEN,
	RULE_TRACKING,
	RULE_CALL_RESULT,
	RULE_CALL_COMPLETES,
	/* of programs with `client_rules` */
	RULE_CLIENT_CRASH,
	RULE_CLIENT_SPIN,
	RULE_CLIENT_HOT_RETRY,
	RULE_CLIENT_DEAF,
	RULE_CLIENT_UNREAD,
	RULE_CLIENT_LEAK,
	RULE_CLIENT_STUCK,
	RULE_NO_RESUME,
	/* with `check_exits` */
	RULE_GIVES_UP,
	RULE_EXIT_ZERO,
	/* between the instances of a program */
	RULE_TWO_HOLDERS,
	RULE_NO_HOLDER,
	RULE_DISAGREE,
	/* with `requests` */
	RULE_REQUEST_HANGS,
	RULE_REQUEST_FAILS,
	RULE_LOST_WRITE,
	RULE_APPLIED_TWICE,
	RULE_NO_RESTART,
	RULE_COUNT
};

static inline bool rule_compares_instances(uint32_t rule)
{
	return rule >= RULE_TWO_HOLDERS && rule <= RULE_APPLIED_TWICE;
}

/* The variants of RULE_LOST_WRITE: why the word was owed. --known can accept each but the first by itself. */
enum loss_kind {
	LOST_BY_WITNESSES,
	LOST_WITHOUT_QUORUM,
	LOST_IN_POWER_LOSS,
	LOST_AFTER_RESTART,
	LOST_UNFLUSHED,
	LOSS_KIND_COUNT
};

#define RULE_LIST(...) ((const enum rule_number[]){__VA_ARGS__, RULE_COUNT})

static inline bool rule_is_listed(const enum rule_number *list, enum rule_number rule)
{
	while (*list != RULE_COUNT && *list != rule)
		list++;
	return *list != RULE_COUNT;
}

/* Why a breach is no defect. Numbers 1 to 12 are what manual pages warn of, the others settings that ask for it. */
enum hazard_number {
	HAZARD_LAST_MAN = 1,
	HAZARD_DOWNSCALE = 2,
	HAZARD_TWO_NODE = 3,
	HAZARD_FILES_DIFFER = 4,
	HAZARD_ADMINISTRATOR = 9,
	HAZARD_STORED = 10,
	HAZARD_DEVICE = 11,
	HAZARD_EXPECTED_VOTES = 13,
	HAZARD_TWO_NODE_OF_MORE = 14,
	HAZARD_UNEVEN_TIE = 15,
	HAZARD_WAITS_ALONE = 16,
	HAZARD_DEVICE_UNSEEN = 17,
	HAZARD_COUNT
};

struct hazard {
	const char *says;   /* what brings it; NULL: the judge tells no such hazard */
	const char *source; /* manual page, and what it says */
};
extern const struct hazard check_hazards[HAZARD_COUNT]; /* by number */
/* Such as "H3", in a tag and after --known. */
const char *hazard_id(uint32_t hazard);

#endif
