#include "sim/machine/syscalls/refusals.h"

#include <sys/prctl.h>

#include "sim/machine/syscalls/turn.h"

long refuse_because(long result, const char *call, const char *reason)
{
	struct shared_refusal refusal = {.node = node, .error = (uint32_t)-result};

	K(prctl, PR_GET_NAME, refusal.program);
	text_append(refusal.call, refusal.call + sizeof refusal.call, call);
	text_append(refusal.reason, refusal.reason + sizeof refusal.reason, reason);
	for (uint32_t i = 0; i < shared->refusal_count; i++)
		if (text_equals(shared->refusals[i].call, refusal.call) &&
		    text_equals(shared->refusals[i].program, refusal.program))
			return result;
	if (shared->refusal_count < SHARED_REFUSALS)
		shared->refusals[shared->refusal_count++] = refusal;
	return result;
}

long refuse(long result, const char *call)
{
	return refuse_because(result, call, "it is not simulated");
}
