#include "sim/machine/cpu_pinning.h"

#include <stdatomic.h>
#include <time.h>

#include "sim/machine/engine.h"

#define OTHER_WORK_NS 500000u
#define REPIN_INTERVAL_NS 100000000u

static uint64_t coarse_ns(void)
{
	struct timespec now = {0};

	clock_gettime(CLOCK_MONOTONIC_COARSE, &now);
	return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

static void pin_to_current_cpu(struct cpu_pinning *pinning)
{
	int cpu = sched_getcpu();
	cpu_set_t only;

	CPU_ZERO(&only);
	if (cpu >= 0 && cpu < CPU_SETSIZE)
		CPU_SET((unsigned)cpu, &only);
	if (sched_setaffinity(0, sizeof only, &only) == 0)
		atomic_store(pinning->shared_cpu, 1 + (uint32_t)cpu);
	pinning->is_unpinned = false;
	pinning->checked_at_ns = coarse_ns();
}

void pinning_start(struct cpu_pinning *pinning, _Atomic uint32_t *shared_cpu)
{
	*pinning = (struct cpu_pinning){.shared_cpu = shared_cpu};
	if (sched_getaffinity(0, sizeof pinning->allowed, &pinning->allowed) != 0 || CPU_COUNT(&pinning->allowed) < 2)
		pinning->shared_cpu = NULL;
	else
		pin_to_current_cpu(pinning);
}

/* No thread of the run is runnable, so only other work can delay the return from sched_yield(). */
static bool cpu_has_other_work(void)
{
	uint64_t start_ns = engine_real_ns();

	sched_yield();
	return engine_real_ns() - start_ns > OTHER_WORK_NS;
}

void pinning_before_turn(struct cpu_pinning *pinning)
{
	if (!pinning->shared_cpu || coarse_ns() - pinning->checked_at_ns <= REPIN_INTERVAL_NS)
		return;
	pinning->checked_at_ns = coarse_ns();
	if (cpu_has_other_work())
		pinning->is_unpinned = sched_setaffinity(0, sizeof pinning->allowed, &pinning->allowed) == 0;
}

void pinning_after_turn(struct cpu_pinning *pinning)
{
	if (pinning->is_unpinned)
		pin_to_current_cpu(pinning);
}

void pinning_stop(struct cpu_pinning *pinning)
{
	if (!pinning->shared_cpu)
		return;
	atomic_store(pinning->shared_cpu, 0);
	sched_setaffinity(0, sizeof pinning->allowed, &pinning->allowed);
	pinning->shared_cpu = NULL;
	pinning->is_unpinned = false;
}
