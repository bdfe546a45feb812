#include "sim/command/cores.h"

#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/parallel.h"

/* In cores, rounded up; 0: no limit. A container sees its own cgroup at the root: "QUOTA PERIOD" or "max PERIOD". */
static long cpu_quota(void)
{
	FILE *file = fopen("/sys/fs/cgroup/cpu.max", "re");
	char line[64], *end;
	long quota = 0, period = 0;

	if (!file)
		return 0;
	if (fgets(line, sizeof line, file)) {
		quota = strtol(line, &end, 10);
		period = strtol(end, NULL, 10);
	}
	(void)fclose(file);
	return quota > 0 && period > 0 ? (quota - 1) / period + 1 : 0;
}

uint32_t usable_cores(void)
{
	cpu_set_t allowed;
	const long quota = cpu_quota();
	long cores = sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed)
									 : sysconf(_SC_NPROCESSORS_ONLN);

	if (quota && quota < cores)
		cores = quota;
	return cores<1 ? 1 : cores>(long) PARALLEL_JOBS_MAX ? PARALLEL_JOBS_MAX : (uint32_t)cores;
}
