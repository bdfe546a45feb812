#include "sim/machine/host_limits.h"

#include <fcntl.h>
#include <sched.h>
#include <stdcountof.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/new_file.h"

#define CONNECTION_BYTES 3200000u /* three libqb rings */
#define CONNECTIONS_ENOUGH 50u

/* Reads at most nine digits. UINT32_MAX: no such setting. */
static uint32_t read_sysctl(const char *path)
{
	char text[32];
	unsigned number;

	return sscanf(read_file_once(path, text, sizeof text), "%9u", &number) == 1 ? number : UINT32_MAX;
}

uint64_t host_identity_map(const char *kind, char map[ID_MAP_SIZE])
{
	char path[32], own[ID_MAP_SIZE], *at;
	uint64_t total = 0;
	size_t size = 0;

	(void)snprintf(path, sizeof path, "/proc/self/%s_map", kind);
	at = read_file_once(path, own, sizeof own);
	*map = '\0';
	while (size < ID_MAP_SIZE) {
		unsigned long range[3]; /* the first id here, the first outside, the count */

		for (size_t i = 0; i < 3; i++)
			range[i] = strtoul(at, &at, 10);
		if (!range[2])
			break;
		size += (size_t)snprintf(map + size, ID_MAP_SIZE - size, "%lu %lu %lu\n", range[0], range[0],
					 range[2]);
		total += range[2];
	}
	return total;
}

bool host_has_other_ids(void)
{
	char map[ID_MAP_SIZE];

	return geteuid() == 0 && host_identity_map("uid", map) > 1;
}

static const char *zero_limit_advice(void)
{
	static const char *const kinds[] = {"user", "mnt", "net", "ipc", "pid", "uts"};
	static char line[64];

	for (size_t i = 0; i < countof(kinds); i++) {
		char path[64];

		(void)snprintf(path, sizeof path, "/proc/sys/user/max_%s_namespaces", kinds[i]);
		if (read_sysctl(path) != 0)
			continue;
		(void)snprintf(line, sizeof line, "sysctl user.max_%s_namespaces=10000", kinds[i]);
		return line;
	}
	return NULL;
}

/*
 * setns() into one's own mount namespace resets the root directory, which reveals a chroot. It needs root; a child
 * tries it.
 */
static bool is_chroot(void)
{
	struct stat before, after;
	int status = 0, fd;
	pid_t child = fork();

	if (child == 0) {
		fd = open("/proc/self/ns/mnt", O_RDONLY | O_CLOEXEC);
		_exit(fd >= 0 && stat("/", &before) == 0 && setns(fd, CLONE_NEWNS) == 0 && stat("/", &after) == 0 &&
		      (before.st_ino != after.st_ino || before.st_dev != after.st_dev));
	}
	return child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 1;
}

/* Ubuntu lets a user create them, but grants no capabilities there, so the child also changes its mounts. */
bool host_allows_namespaces(void)
{
	const int kinds = CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWIPC | CLONE_NEWPID | CLONE_NEWUTS | CLONE_NEWNET;
	const pid_t child = fork();
	int status = 1;

	if (child == 0)
		_exit(unshare(kinds) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0);
	return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}

static const char *host_randomizes_addresses(void)
{
	const int before = personality(ADDR_NO_RANDOMIZE);

	if (before != -1)
		(void)personality((unsigned long)before);
	if (before != -1 || read_sysctl("/proc/sys/kernel/randomize_va_space") == 0)
		return NULL;
	return "this host refuses personality(2), so address randomization stays on, and a program that depends on "
	       "addresses differs between runs; allow it with --security-opt seccomp=unconfined in Docker or Podman";
}

const char *host_makes_runs_differ(void)
{
	const char *addresses = host_randomizes_addresses();

	if (host_allows_namespaces())
		return addresses;
	return addresses ? "this host forbids namespaces, so pids differ between runs, and address randomization "
			   "stays on; allow both with --security-opt seccomp=unconfined --security-opt "
			   "apparmor=unconfined in Docker"
			 : "this host forbids namespaces, so pids differ between runs";
}

const char *host_namespaces_advice(void)
{
	const char *limit = zero_limit_advice();

	if (limit)
		return limit;
	if (is_chroot())
		return "systemd-nspawn instead of chroot";
	if (access("/.dockerenv", F_OK) == 0 || access("/run/.containerenv", F_OK) == 0)
		return "docker run --security-opt seccomp=unconfined --security-opt apparmor=unconfined "
		       "--security-opt systempaths=unconfined";
	if (geteuid() != 0 && read_sysctl("/proc/sys/kernel/apparmor_restrict_unprivileged_userns") == 1)
		return "sysctl kernel.apparmor_restrict_unprivileged_userns=0";
	if (geteuid() != 0 && read_sysctl("/proc/sys/kernel/unprivileged_userns_clone") == 0)
		return "sysctl kernel.unprivileged_userns_clone=1";
	return "sysctl user.max_user_namespaces, kernel.apparmor_restrict_unprivileged_userns=0, or the container's "
	       "seccomp and AppArmor profiles";
}

void host_shm_advice(char *text, size_t size)
{
	struct statvfs status;
	unsigned long long free_bytes = 0;

	*text = '\0';
	if (statvfs("/dev/shm", &status) == 0 && !(status.f_flag & ST_RDONLY))
		free_bytes = (unsigned long long)status.f_bavail * status.f_frsize;
	if (free_bytes / CONNECTION_BYTES < CONNECTIONS_ENOUGH)
		(void)snprintf(text, size,
			       "/dev/shm has space for only %llu concurrent connections to corosync; to enlarge it, "
			       "use docker run "
			       "--shm-size=1g, or mount -o remount,size=1g /dev/shm",
			       free_bytes / CONNECTION_BYTES);
}
