#include "sim/machine/cpu_pinning.h"

#include <stdatomic.h>
#include <time.h>

#define CHOOSE_NS 100000000u /* between choices */

static uint64_t coarse_ns(void)
{
	struct timespec now = {0};

	clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
	return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

static void stay_here(struct one_processor *one)
{
	int here = sched_getcpu();
	cpu_set_t only;

	CPU_ZERO(&only);
	if (here >= 0 && here < CPU_SETSIZE)
		CPU_SET((unsigned)here, &only);
	if (sched_setaffinity(0, sizeof only, &only) == 0)
		atomic_store(one->which, 1 + (uint32_t)here);
	one->is_free = false;
	one->looked_ns = coarse_ns();
}

void processor_keep(struct one_processor *one, _Atomic uint32_t *which)
{
	*one = (struct one_processor){.which = which};
	if (sched_getaffinity(0, sizeof one->allowed, &one->allowed) != 0 || CPU_COUNT(&one->allowed) < 2)
		one->which = NULL;
	else
		stay_here(one);
}

void processor_sleep(struct one_processor *one)
{
	if (one->which && coarse_ns() - one->looked_ns > CHOOSE_NS)
		one->is_free = sched_setaffinity(0, sizeof one->allowed, &one->allowed) == 0;
}

void processor_wake(struct one_processor *one)
{
	if (one->is_free)
		stay_here(one);
}

void processor_leave(struct one_processor *one)
{
	if (!one->which)
		return;
	atomic_store(one->which, 0);
	sched_setaffinity(0, sizeof one->allowed, &one->allowed);
	one->which = NULL;
	one->is_free = false;
}
