/*
 * Each node's file system: the host's files, overlaid with what the node wrote. Changes go to one of four stores in
 * the node's tmpfs: "disk" survives a crash, "memory" (/tmp, /run, /dev) does not, "apart" holds private
 * directories, and "work" the part of the disk that has the user's directories. All are discarded when the run ends.
 */
#ifndef SIM_MACHINE_NODE_NODE_FILES_H
#define SIM_MACHINE_NODE_NODE_FILES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/machine/node/node_tmpfs.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/scenario/scenario.h"

#define NODE_PATH_MAX 4096u

struct node_files_plan {
	const struct scenario *scenario;
	const char *directory;      /* of the scenario file; NULL: none */
	const char *keep_directory; /* --keep; NULL: not given */
	enum start_directories start_directories;
	bool intercepts_calls;
	const char *namespace_error; /* why an earlier attempt to use namespaces failed; NULL: try them */
};

/* Optional, before the runs are forked: saves each of an ordinary user's runs a scan of /etc and /var. */
void node_files_scan_host(void);
/* Called in the host's namespaces. Like the others here, it returns false with the reason in `why`. */
bool node_files_init(const struct node_files_plan *plan, char *why, size_t why_size);
/*
 * Called in the run's namespaces: makes the host's mounts read-only, and mounts a tmpfs for the stores at /dev/shm.
 */
bool node_files_open(bool has_all_ids, char *why, size_t why_size);

/* Called in the run's namespaces before a node boots: empties its memory store. */
bool node_files_boot(uint32_t node, char *why, size_t why_size);
/* Called in the node's mount namespace: assembles its tree, and makes it the caller's root. */
bool node_files_mount(uint32_t node, char *why, size_t why_size);
/* Called in the run's namespaces after that. */
void node_files_booted(uint32_t node);
uint32_t node_files_boots(uint32_t node);
/* Of what the node's programs have written; zero on nodes without namespaces. */
struct file_usage node_files_usage(uint32_t node);
/* Called when a step starts, which may change corosync.conf or wipe a disk. */
void node_files_on_step(const struct step *step);
/* The version of corosync.conf that votesim has written there last, as for scenario_conf(). */
uint32_t node_files_conf_version(uint32_t node);
/* Where votesim finds a file that the node has written to its disk. False: the node has no disk, or it will be wiped. */
bool node_disk_path(uint32_t node, const char *path, char buffer[NODE_PATH_MAX]);
/* The node has lost power. */
void node_files_lose_memory(uint32_t node);
/* After all programs have exited: saves what each node wrote, for --keep. */
bool node_files_keep(char *why, size_t why_size);

/*
 * Between these two calls, the caller is chrooted into the node's memory store, and so sees the node's /dev/shm. They
 * do nothing on nodes without namespaces.
 */
void node_memory_enter(uint32_t node);
void node_memory_leave(void);

/* Call it before any node boots: on each node, a private directory that survives a crash replaces this one. */
void node_files_add_private(const char *directory);
/* The path at which votesim finds a file of such a directory. */
void node_private_path(uint32_t node, const char *path, char buffer[NODE_PATH_MAX]);
/* Is this line of /proc/PID/mountinfo a mount of the node's disk, as opposed to its memory or the host's files? */
bool node_mount_is_disk(uint32_t node, const char *line);
/* Is it a mount of any of the stores? */
bool node_mount_is_own(const char *line);

#endif
