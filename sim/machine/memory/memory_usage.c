#include "sim/machine/memory/memory_usage.h"

#include <dirent.h>
#include <inttypes.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"

#define PROC_PATH_SIZE 64u
#define PROC_TEXT_SIZE 4096u
#define BLOCK_BYTES 512u

struct shared_usage { /* of the kernel's own tmpfs: memfd_create(), System V, and shared anonymous mappings */
	dev_t device;
	ino_t *open_inodes;
	size_t open_count;
	uint64_t bytes, segment_bytes;
};

static const char *proc_path(pid_t pid, const char *name, char path[PROC_PATH_SIZE])
{
	(void)snprintf(path, PROC_PATH_SIZE, "/proc/%d/%s", (int)pid, name);
	return path;
}

/* Of a line such as "RssAnon:  96 kB"; 0 if there is none. */
static uint64_t field_bytes(const char *text, const char *key)
{
	const char *line = strstr(text, key);

	return line ? 1024 * (uint64_t)strtoull(line + strlen(key), NULL, 10) : 0;
}

uint64_t memory_estimate(pid_t pid)
{
	char path[PROC_PATH_SIZE], text[PROC_TEXT_SIZE];

	read_file_once(proc_path(pid, "status", path), text, sizeof text);
	return field_bytes(text, "\nRssAnon:") + field_bytes(text, "\nRssShmem:") + field_bytes(text, "\nVmSwap:");
}

struct host_memory memory_of_host(void)
{
	char text[PROC_TEXT_SIZE];

	read_file_once("/proc/meminfo", text, sizeof text);
	if (!strstr(text, "MemAvailable:"))
		return (struct host_memory){0};
	return (struct host_memory){field_bytes(text, "MemTotal:"), field_bytes(text, "MemAvailable:")};
}

/* ---- shared memory ---- */

static dev_t shared_memory_device(void)
{
	const int fd = memfd_create("probe", MFD_CLOEXEC);
	struct stat status = {0};

	if (fd >= 0) {
		(void)fstat(fd, &status);
		close(fd);
	}
	return status.st_dev;
}

static bool is_open(const struct shared_usage *usage, ino_t inode)
{
	for (size_t i = 0; i < usage->open_count; i++)
		if (usage->open_inodes[i] == inode)
			return true;
	return false;
}

/* By the link's text first: stat() of a file on a network could block. */
static void add_open_files(struct shared_usage *usage, pid_t pid)
{
	static const char prefix[] = "/memfd:";
	char path[PROC_PATH_SIZE], target[sizeof prefix - 1];
	DIR *descriptors = opendir(proc_path(pid, "fd", path));
	const struct dirent *entry;
	struct stat status;

	while (descriptors && (entry = readdir(descriptors))) {
		if (readlinkat(dirfd(descriptors), entry->d_name, target, sizeof target) != (ssize_t)sizeof target ||
		    memcmp(target, prefix, sizeof target) != 0 ||
		    fstatat(dirfd(descriptors), entry->d_name, &status, 0) != 0 || is_open(usage, status.st_ino))
			continue;
		usage->open_inodes = doubled(usage->open_inodes, usage->open_count, sizeof *usage->open_inodes);
		usage->open_inodes[usage->open_count++] = status.st_ino;
		usage->bytes += (uint64_t)status.st_blocks * BLOCK_BYTES;
	}
	if (descriptors)
		closedir(descriptors);
}

/* For a line of maps: START-END PERMISSIONS OFFSET MAJOR:MINOR INODE PATH. NULL: its pages are counted elsewhere. */
static uint64_t *counter_of_mapping(struct shared_usage *usage, const char *line)
{
	char *at = strchr(line, ' ');
	unsigned long major_number, minor_number;

	if (!at || strlen(at) < sizeof " rw-s " || at[sizeof " rw-" - 1] != 's')
		return NULL;
	(void)strtoull(at + sizeof " rw-s", &at, 16);
	major_number = strtoul(at, &at, 16);
	minor_number = *at == ':' ? strtoul(at + 1, &at, 16) : 0;
	if (makedev((unsigned)major_number, (unsigned)minor_number) != usage->device)
		return NULL;
	if (strstr(at, " /SYSV"))
		return &usage->segment_bytes;
	return is_open(usage, (ino_t)strtoull(at, NULL, 10)) ? NULL : &usage->bytes;
}

/* `name` is "smaps", or "maps", which is quicker and adds nothing. Returns whether there is a mapping to count. */
static bool add_mappings(struct shared_usage *usage, pid_t pid, const char *name)
{
	char path[PROC_PATH_SIZE], *line = NULL;
	FILE *maps = fopen(proc_path(pid, name, path), "re");
	uint64_t *counter = NULL;
	bool has_any = false;
	size_t size = 0;

	while (maps && getline(&line, &size, maps) > 0) {
		if (*line < 'A' || *line > 'Z')
			counter = counter_of_mapping(usage, line);
		else if (counter && strncmp(line, "Pss:", sizeof "Pss:" - 1) == 0)
			*counter += field_bytes(line, "Pss:");
		has_any |= counter != NULL;
	}
	free(line);
	if (maps)
		(void)fclose(maps);
	return has_any;
}

/* ---- all of it ---- */

static uint64_t private_bytes(pid_t pid)
{
	char path[PROC_PATH_SIZE], text[PROC_TEXT_SIZE];

	read_file_once(proc_path(pid, "smaps_rollup", path), text, sizeof text);
	if (!strstr(text, "\nPss_Anon:"))
		return memory_estimate(pid);
	return field_bytes(text, "\nPss_Anon:") + field_bytes(text, "\nSwapPss:");
}

uint64_t memory_measure(const pid_t *pids, size_t count, uint64_t segment_bytes)
{
	struct shared_usage usage = {.device = shared_memory_device()};
	uint64_t bytes = 0;

	for (size_t i = 0; i < count; i++)
		add_open_files(&usage, pids[i]);
	for (size_t i = 0; i < count; i++) {
		bytes += private_bytes(pids[i]);
		if (add_mappings(&usage, pids[i], "maps"))
			(void)add_mappings(&usage, pids[i], "smaps");
	}
	free(usage.open_inodes);
	return bytes + usage.bytes + (segment_bytes > usage.segment_bytes ? segment_bytes : usage.segment_bytes);
}
