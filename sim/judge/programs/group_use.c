#include "sim/judge/programs/group_use.h"

#include <string.h>

static void follow_membership(struct group_use *use, const struct request_event *request, uint32_t process,
			      uint32_t groups)
{
	const bool asks = request->phase == REQUEST_SENT && strcmp(request->function, "cpg_join") == 0;
	uint8_t *wanted_by =
		&use->wanted_by[request->phase == REQUEST_LEFT && !use->wanted_by[process] ? 0 : process];

	if (asks) {
		use->has_asked = 1;
		use->joiners |= UINT64_C(1) << process;
	}
	if (request->phase == REQUEST_JOINED)
		use->has_setback = 0;
	if (*wanted_by < UINT8_MAX &&
	    (asks ? !use->wanted : request->phase == REQUEST_JOINED && groups >= use->wanted)) {
		use->wanted++;
		++*wanted_by;
	} else if (request->phase == REQUEST_LEFT && !use->has_setback && *wanted_by) {
		use->wanted--;
		--*wanted_by;
	}
}

void group_use_note_exit(struct group_use *use, uint32_t process, uint32_t heir, bool has_lasted)
{
	if (heir && use->joiners >> process & 1)
		use->joiners |= UINT64_C(1) << heir;
	use->joiners &= ~(UINT64_C(1) << process);
	if (heir || has_lasted)
		use->wanted_by[0] = (uint8_t)(use->wanted_by[0] + use->wanted_by[process]);
	else
		use->wanted -= use->wanted_by[process];
	use->wanted_by[process] = 0;
}

void group_use_follow(struct group_use *use, const struct request_event *request, uint32_t process, uint32_t groups,
		      uint64_t now_ns)
{
	follow_membership(use, request, process % INSTANCE_PROCESSES, groups);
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
