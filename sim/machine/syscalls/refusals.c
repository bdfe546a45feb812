#include "sim/machine/syscalls/refusals.h"

#include <sys/prctl.h>

#include "sim/machine/syscalls/turn.h"

long refuse_because(long result, const char *call, const char *reason)
{
	(void)call, (void)reason;
	return result;
}

long refuse(long result, const char *call)
{
	return refuse_because(result, call, "it is not simulated");
}
