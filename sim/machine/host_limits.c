#include "sim/machine/host_limits.h"

#include <fcntl.h>
#include <sched.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#define CONNECTION_BYTES 3200000u /* three rings of libqb's */
#define CONNECTIONS_FEW 50u

/* UINT32_MAX: there is no such setting, or it is larger than that. */
static uint32_t setting_in(const char *path)
{
	FILE *file = fopen(path, "re");
	unsigned long number = UINT32_MAX;

	if (file && fscanf(file, "%9lu", &number) != 1)
		number = UINT32_MAX;
	if (file)
		(void)fclose(file);
	return (uint32_t)number;
}

static const char *limit_at_zero(void)
{
	static const char *const kinds[] = {"user", "mnt", "net", "ipc", "pid", "uts"};
	static char line[64];

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		char path[64];

		(void)snprintf(path, sizeof path, "/proc/sys/user/max_%s_namespaces", kinds[i]);
		if (setting_in(path) != 0)
			continue;
		(void)snprintf(line, sizeof line, "sysctl user.max_%s_namespaces=10000", kinds[i]);
		return line;
	}
	return NULL;
}

/* Who enters the namespace that it is in has that one's root again. Only root may; a child tries. */
static bool is_chroot(void)
{
	struct stat own, whole;
	int status = 0, fd;
	pid_t child = fork();

	if (child == 0) {
		fd = open("/proc/self/ns/mnt", O_RDONLY | O_CLOEXEC);
		_exit(fd >= 0 && stat("/", &own) == 0 && setns(fd, CLONE_NEWNS) == 0 && stat("/", &whole) == 0 &&
		      (own.st_ino != whole.st_ino || own.st_dev != whole.st_dev));
	}
	return child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status) && WEXITSTATUS(status) == 1;
}

const char *host_namespaces_advice(void)
{
	const char *limit = limit_at_zero();

	if (limit)
		return limit;
	if (is_chroot())
		return "systemd-nspawn in place of chroot";
	if (access("/.dockerenv", F_OK) == 0 || access("/run/.containerenv", F_OK) == 0)
		return "docker run --security-opt seccomp=unconfined --security-opt apparmor=unconfined";
	if (geteuid() != 0 && setting_in("/proc/sys/kernel/apparmor_restrict_unprivileged_userns") == 1)
		return "sysctl kernel.apparmor_restrict_unprivileged_userns=0";
	if (geteuid() != 0 && setting_in("/proc/sys/kernel/unprivileged_userns_clone") == 0)
		return "sysctl kernel.unprivileged_userns_clone=1";
	return "sysctl user.max_user_namespaces, kernel.apparmor_restrict_unprivileged_userns=0, or the container's "
	       "seccomp and AppArmor profiles";
}

void host_shm_advice(char *words, size_t size)
{
	struct statvfs about;
	unsigned long long free_bytes = 0;

	*words = '\0';
	if (statvfs("/dev/shm", &about) == 0 && !(about.f_flag & ST_RDONLY))
		free_bytes = (unsigned long long)about.f_bavail * about.f_frsize;
	if (free_bytes / CONNECTION_BYTES < CONNECTIONS_FEW)
		(void)snprintf(words, size,
			       "/dev/shm has room for %llu connections to corosync at a time; more: docker run "
			       "--shm-size=1g, or mount -o remount,size=1g /dev/shm",
			       free_bytes / CONNECTION_BYTES);
}
