#include "sim/machine/memory/memory_usage.h"

#include <dirent.h>
#include <inttypes.h>
#include <limits.h>
#include <stdcountof.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/machine/living_thread.h"

#define PROC_PATH_SIZE 64u
#define PROC_TEXT_SIZE 4096u
#define BLOCK_BYTES 512u
#define CGROUP_LIMIT_MAX (1ull << 62) /* version 1 writes no limit as a larger number */

struct shared_usage { /* of the kernel's own tmpfs: memfd_create(), System V, and shared anonymous mappings */
	dev_t device;
	ino_t *open_inodes;
	size_t open_count;
	uint64_t bytes, segment_bytes;
};

static const char *proc_path(pid_t pid, const char *name, char path[PROC_PATH_SIZE])
{
	(void)snprintf(path, PROC_PATH_SIZE, "/proc/%d/%s", (int)living_thread_of(pid), name);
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

/* ---- the host ---- */

static const struct cgroup_version {
	const char *controller; /* as /proc/self/cgroup has it */
	const char *mount, *limit, *usage, *cache_keys[2];
} cgroup_versions[] = {
	{"0::", "/sys/fs/cgroup", "memory.max", "memory.current", {"\nactive_file ", "\ninactive_file "}},
	{"memory:",
	 "/sys/fs/cgroup/memory",
	 "memory.limit_in_bytes",
	 "memory.usage_in_bytes",
	 {"\ntotal_active_file ", "\ntotal_inactive_file "}},
};

/* The number after `key`; 0 if there is none, as for the limit "max". */
static uint64_t cgroup_number(const char *directory, const char *name, const char *key)
{
	char path[2 * PATH_MAX], text[PROC_TEXT_SIZE];
	const char *at;

	(void)snprintf(path, sizeof path, "%s/%s", directory, name);
	at = strstr(read_file_once(path, text, sizeof text), key);
	return at ? strtoull(at + strlen(key), NULL, 10) : 0;
}

/* The kernel drops a cgroup's page cache before it kills. */
static void apply_cgroup(struct host_memory *host, const struct cgroup_version *version, const char *directory)
{
	const uint64_t limit = cgroup_number(directory, version->limit, "");
	uint64_t used, available = limit;

	if (!limit || limit > CGROUP_LIMIT_MAX)
		return;
	used = cgroup_number(directory, version->usage, "");
	for (size_t i = 0; i < 2; i++)
		available += cgroup_number(directory, "memory.stat", version->cache_keys[i]);
	available = available > used ? available - used : 0;
	if (available < host->available_bytes)
		*host = (struct host_memory){limit, available};
}

/* In a container, the mount may begin below the root of the path. Then only its top has the files. */
static void apply_cgroups(struct host_memory *host, const struct cgroup_version *version, const char *membership)
{
	const char *own = strstr(membership, version->controller);
	char directory[PATH_MAX];

	if (!own)
		return;
	own += strlen(version->controller);
	(void)snprintf(directory, sizeof directory, "%s%.*s", version->mount, (int)strcspn(own, "\n"), own);
	for (; strlen(directory) >= strlen(version->mount); *strrchr(directory, '/') = '\0')
		apply_cgroup(host, version, directory);
}

struct host_memory memory_of_host(void)
{
	char text[PROC_TEXT_SIZE];
	struct host_memory host;

	read_file_once("/proc/meminfo", text, sizeof text);
	if (!strstr(text, "MemAvailable:"))
		return (struct host_memory){0};
	host = (struct host_memory){field_bytes(text, "MemTotal:"), field_bytes(text, "MemAvailable:")};
	read_file_once("/proc/self/cgroup", text, sizeof text);
	for (size_t i = 0; i < countof(cgroup_versions); i++)
		apply_cgroups(&host, &cgroup_versions[i], text);
	return host;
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
