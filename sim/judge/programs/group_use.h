/* What a program wants of libcpg, for the rules `deaf` and `unread`. */
#ifndef SIM_JUDGE_PROGRAMS_GROUP_USE_H
#define SIM_JUDGE_PROGRAMS_GROUP_USE_H

#include "sim/world/program_event.h"
#include "sim/world/request_event.h"

struct group_use {
	uint64_t complete_ns;     /* the last moment at which it was in all its groups, or had an excuse */
	uint64_t unread_ns;       /* since when it has not read the connection that has a confchg waiting */
	uint64_t joiners;         /* a bit for each living process that has asked to join */
	uint32_t unread_plus_one; /* that connection; 0: none */
	uint32_t wanted;          /* how many groups */
	uint16_t has_asked;       /* to join */
	uint16_t has_read;
	uint32_t has_setback; /* since it last joined, so it leaves only to reconnect */
	uint8_t wanted_by
		[INSTANCE_PROCESSES]; /* how many of them each process has added; 0 stands for those that have ended */
};

/* groups: of how many it was a member before this event. */
void group_use_follow(struct group_use *use, const struct request_event *request, uint32_t process, uint32_t groups,
		      uint64_t now_ns);
/* The groups of a brief helper end with it. Those of a daemon pass to the instance, which may start it again. */
void group_use_note_exit(struct group_use *use, uint32_t process, uint32_t heir, bool has_lasted);

static inline bool group_use_is_complete(const struct group_use *use, uint32_t groups)
{
	return groups >= use->wanted || !use->joiners;
}

#endif
