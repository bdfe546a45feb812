/* Reads from /proc how much memory processes use: what they have touched, apart from files on a disk or tmpfs. */
#ifndef SIM_MACHINE_MEMORY_MEMORY_USAGE_H
#define SIM_MACHINE_MEMORY_MEMORY_USAGE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/* Quick. It counts a shared page once for each process, and misses shared memory that is not mapped. */
uint64_t memory_estimate(pid_t pid);
/* Exact, and walks the page tables. segment_bytes: see struct shared_memory; 0: unknown. */
uint64_t memory_measure(const pid_t *pids, size_t count, uint64_t segment_bytes);

struct host_memory {
	uint64_t total_bytes, available_bytes; /* both 0: unknown */
};
/* Of the machine, or of the cgroup around votesim that has the least left. */
struct host_memory memory_of_host(void);

#endif
