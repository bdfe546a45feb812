#include "sim/machine/node/resource_limits.h"

#include <stdcountof.h>
#include <stddef.h>
#include <sys/resource.h>

/* As for a service of systemd. Linux counts processes and pending signals by user, so all nodes share those limits. */
static const struct {
	__rlimit_resource_t resource;
	rlim_t soft, hard;
} node_limits[] = {
	{RLIMIT_NOFILE, 1024, 524288},
	{RLIMIT_STACK, 8u << 20, RLIM_INFINITY},
	{RLIMIT_CORE, 0, RLIM_INFINITY},
	{RLIMIT_MEMLOCK, 8u << 20, RLIM_INFINITY},
	{RLIMIT_MSGQUEUE, 819200, RLIM_INFINITY},
	{RLIMIT_AS, RLIM_INFINITY, RLIM_INFINITY},
	{RLIMIT_DATA, RLIM_INFINITY, RLIM_INFINITY},
	{RLIMIT_FSIZE, RLIM_INFINITY, RLIM_INFINITY},
	{RLIMIT_CPU, RLIM_INFINITY, RLIM_INFINITY},
};

void resource_limits_set(void)
{
	for (size_t i = 0; i < countof(node_limits); i++) {
		struct rlimit limit;

		if (getrlimit(node_limits[i].resource, &limit) != 0)
			continue;
		if (limit.rlim_max > node_limits[i].hard)
			limit.rlim_max = node_limits[i].hard;
		limit.rlim_cur = node_limits[i].soft < limit.rlim_max ? node_limits[i].soft : limit.rlim_max;
		(void)setrlimit(node_limits[i].resource, &limit);
	}
}
