/* Finds out whether a power loss or a fault of a node's disk misses the node's data, because that lies elsewhere. */
#ifndef SIM_MACHINE_DISK_MISSED_FAULTS_H
#define SIM_MACHINE_DISK_MISSED_FAULTS_H

#include <sys/types.h>

#include "sim/machine/syscalls/disk_protocol.h"

struct fault_reach {     /* starts as zero */
	bool has_hit;    /* data on the disk */
	char *elsewhere; /* the first file that the fault cannot affect; owned; NULL: none */
};

struct missed_faults {
	struct fault_reach power_loss; /* since the node booted */
	struct fault_reach condition;  /* since its disk became slow, full or failing */
};

/* After a request of this process was served. */
void missed_faults_note(struct missed_faults *missed, const struct disk_condition *condition,
			const struct disk_request *request, pid_t pid, bool is_on_disk);
/* Starts anew. Returns the name of a file that the fault has missed, if it hit none; the caller frees it. Else NULL. */
char *fault_reach_end(struct fault_reach *reach);

#endif
