/* What a program wants of libcpg, for the rules `deaf` and `unread`. */
#ifndef SIM_JUDGE_PROGRAMS_GROUP_USE_H
#define SIM_JUDGE_PROGRAMS_GROUP_USE_H

#include "sim/world/request_event.h"

struct group_use {
	uint64_t complete_ns;     /* the last moment at which it was in all its groups, or had an excuse */
	uint64_t unread_ns;       /* since when it has not read the connection that has a confchg waiting */
	uint32_t unread_plus_one; /* that connection; 0: none */
	uint32_t wanted;          /* how many groups */
	uint16_t has_asked;       /* to join */
	uint16_t has_read;
	uint32_t has_setback; /* since it last joined, so it leaves only to reconnect */
};

/* groups: of how many it was a member before this event. */
void group_use_follow(struct group_use *use, const struct request_event *request, uint32_t groups, uint64_t now_ns);

#endif
