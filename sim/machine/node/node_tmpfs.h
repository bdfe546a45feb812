/* The tmpfs that holds all stores of one node, so that the kernel counts and bounds its files. */
#ifndef SIM_MACHINE_NODE_NODE_TMPFS_H
#define SIM_MACHINE_NODE_NODE_TMPFS_H

#include "sim/scenario/scenario.h"

struct node_tmpfs { /* starts as zero */
	bool is_mounted;
	uint64_t inodes;
	uint64_t setup_bytes; /* what the first boot has copied from the host, and corosync's pid file */
};

struct file_usage {
	uint64_t bytes;
	bool lacks_blocks, lacks_inodes;
};

/* Its capacity, for a node with this limit. */
uint64_t node_tmpfs_bytes(uint64_t limit_bytes, bool intercepts_calls);
uint64_t node_tmpfs_pid_file_bytes(void);
/* Creates the directory, and mounts it there. False: errno. */
bool node_tmpfs_mount(struct node_tmpfs *tmpfs, const char *path, const struct scenario *scenario,
		      bool intercepts_calls);
/* Before each later boot, which must succeed although the node has used up its inodes. False: errno. */
bool node_tmpfs_add_inodes(struct node_tmpfs *tmpfs, const char *path);
struct file_usage node_tmpfs_usage(const struct node_tmpfs *tmpfs, const char *path);

#endif
