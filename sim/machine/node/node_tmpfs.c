#include "sim/machine/node/node_tmpfs.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#define PAGE_BYTES 4096u
#define INODE_BYTES 1024u /* of the kernel's memory, as tmpfs itself estimates */
#define SETUP_INODES 16384u
#define BOOT_INODES 1024u
#define SPARE_BYTES (512ull << 20)
#define MARK_BYTES (7u * PAGE_BYTES) /* programs' libraries recognize it by its size */

/*
 * With interception, votesim enforces the limit before the kernel does. What it writes itself must not fail: the copies
 * that undo a removal, and the buffers of the simulated corosync.
 */
uint64_t node_tmpfs_bytes(uint64_t limit_bytes, bool intercepts_calls)
{
	return intercepts_calls ? 2 * limit_bytes + SPARE_BYTES + MARK_BYTES : limit_bytes;
}

static bool mount_with(const struct node_tmpfs *tmpfs, const char *path, uint64_t bytes, const char *more)
{
	char options[128];

	(void)snprintf(options, sizeof options, "mode=755,size=%" PRIu64 ",nr_inodes=%" PRIu64 "%s", bytes,
		       tmpfs->inodes, more);
	return mount("votesim", path, "tmpfs", MS_NODEV, options) == 0;
}

bool node_tmpfs_mount(struct node_tmpfs *tmpfs, const char *path, const struct scenario *scenario,
		      bool intercepts_calls)
{
	const uint64_t limit_bytes = scenario_memory_bytes(scenario);
	const uint64_t bytes = node_tmpfs_bytes(limit_bytes, intercepts_calls);

	tmpfs->inodes = limit_bytes / PAGE_BYTES > SETUP_INODES ? limit_bytes / PAGE_BYTES : SETUP_INODES;
	if (mkdir(path, 0755) != 0)
		return false;
	/* With huge pages, libqb's rings take a tenth of the time; but a sparse file's size then depends on the host. */
	tmpfs->is_mounted = (!scenario->memory_bytes && mount_with(tmpfs, path, bytes, ",huge=within_size")) ||
			    mount_with(tmpfs, path, bytes, "");
	return tmpfs->is_mounted;
}

bool node_tmpfs_add_inodes(struct node_tmpfs *tmpfs, const char *path)
{
	struct statfs status;
	char options[64];

	if (statfs(path, &status) != 0 || status.f_ffree >= BOOT_INODES)
		return true;
	tmpfs->inodes += BOOT_INODES;
	(void)snprintf(options, sizeof options, "nr_inodes=%" PRIu64, tmpfs->inodes);
	return mount(NULL, path, NULL, MS_REMOUNT | MS_NODEV, options) == 0;
}

uint64_t node_tmpfs_pid_file_bytes(void)
{
	return (uint64_t)getpagesize() + INODE_BYTES;
}

struct file_usage node_tmpfs_usage(const struct node_tmpfs *tmpfs, const char *path)
{
	struct statfs status;
	uint64_t bytes;

	if (!tmpfs->is_mounted || statfs(path, &status) != 0)
		return (struct file_usage){0};
	bytes = (uint64_t)(status.f_blocks - status.f_bfree) * (uint64_t)status.f_bsize +
		(uint64_t)(status.f_files - status.f_ffree) * INODE_BYTES;
	return (struct file_usage){.bytes = bytes > tmpfs->setup_bytes ? bytes - tmpfs->setup_bytes : 0,
				   .lacks_blocks = !status.f_bfree,
				   .lacks_inodes = !status.f_ffree};
}
