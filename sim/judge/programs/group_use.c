#include "sim/judge/programs/group_use.h"

#include <string.h>

static void follow_membership(struct group_use *use, const struct request_event *request, uint32_t groups)
{
	if (request->phase == REQUEST_SENT && strcmp(request->function, "cpg_join") == 0) {
		use->has_asked = 1;
		use->wanted += !use->wanted;
	} else if (request->phase == REQUEST_JOINED) {
		use->has_setback = 0;
		use->wanted += groups >= use->wanted;
	} else if (request->phase == REQUEST_LEFT && !use->has_setback && use->wanted) {
		use->wanted--;
	}
}

void group_use_follow(struct group_use *use, const struct request_event *request, uint32_t groups, uint64_t now_ns)
{
	follow_membership(use, request, groups);
	use->has_read |= request->phase == REQUEST_READ;
	if (request->phase == REQUEST_CONFCHG && !use->unread_plus_one && groups) {
		use->unread_plus_one = request->connection + 1;
		use->unread_ns = now_ns;
	}
	if (use->unread_plus_one != request->connection + 1)
		return;
	if (request->phase == REQUEST_READ)
		use->unread_ns = now_ns;
	if (request->phase == REQUEST_CLOSED || request->phase == REQUEST_LEFT ||
	    (request->phase == REQUEST_READ && !request->count))
		use->unread_plus_one = 0;
}
