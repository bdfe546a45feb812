/*
 * usage: container HOST PROGRAM...
 *
 * Imitates a restricted host around a program, and needs root. Each has its own processes, network, /run and /dev/shm,
 * which end with the program. Its pid 1 reaps no orphans, as `tail -f` in a CI job.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <grp.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#define NAMESPACES (CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWUTS | CLONE_NEWIPC)
#define DOCKER_CAPABILITIES 0xa80425fbull
#define PODMAN_CAPABILITIES 0x800405fbull
#define NOBODY 65534
#define MUST(call) ((call) < 0 ? err(125, "%s", #call) : (void)0)

enum trait { MASKS_PROC = 1, FILTERS_CALLS = 2, NO_NAMESPACES = 4, NO_MOUNTS = 8, NOT_ROOT = 16 };

static const struct host {
	const char *name;
	unsigned long long capabilities;
	unsigned traits;
	const char *id_map;
} hosts[] = {
	{"docker", DOCKER_CAPABILITIES, MASKS_PROC | FILTERS_CALLS | NO_NAMESPACES | NO_MOUNTS, NULL},
	{"docker-unconfined", DOCKER_CAPABILITIES, 0, NULL}, /* with the options that votesim advises */
	{"podman", PODMAN_CAPABILITIES, MASKS_PROC | FILTERS_CALLS, NULL},
	{"rootless", PODMAN_CAPABILITIES, MASKS_PROC | FILTERS_CALLS, "0 0 1\n1 100000 65536"},
	{"rootless-one-id", PODMAN_CAPABILITIES, MASKS_PROC | FILTERS_CALLS, "0 0 1"}, /* without /etc/subuid */
	{"ubuntu", ~0ull, NO_MOUNTS | NOT_ROOT, NULL}, /* a user namespace has no capabilities */
};

/* Adds a filter for one call, by a comparison of its first argument. */
static void deny(unsigned call, unsigned short comparison, unsigned operand)
{
	struct sock_filter filter[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 2),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
		BPF_JUMP(BPF_JMP | comparison | BPF_K, operand, 1, 0),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
	};

	MUST(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER,
		   &(struct sock_fprog){sizeof filter / sizeof *filter, filter}));
}

static void install_filters(unsigned traits)
{
	if (traits & FILTERS_CALLS) {
		deny(SYS_sethostname, BPF_JGE, 0);
		deny(SYS_personality, BPF_JEQ, ADDR_NO_RANDOMIZE);
	}
	if (traits & NO_NAMESPACES) {
		deny(SYS_unshare, BPF_JGE, 0);
		deny(SYS_setns, BPF_JGE, 0);
		deny(SYS_clone, BPF_JSET, NAMESPACES);
		deny(SYS_pidfd_getfd, BPF_JGE, 0);
	}
	if (traits & NO_MOUNTS)
		deny(SYS_mount, BPF_JGE, 0);
}

static void write_map(pid_t pid, const char *name, const char *ranges)
{
	char path[64];
	FILE *file;

	snprintf(path, sizeof path, "/proc/%d/%s", pid, name);
	file = fopen(path, "w");
	if (!file || fputs(ranges, file) < 0 || fclose(file) != 0)
		err(125, "%s", path);
}

static _Noreturn void exit_like(pid_t child)
{
	int status;

	MUST(child);
	MUST(waitpid(child, &status, 0));
	_exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

/* Returns as pid 1 of the new namespaces. */
static void enter_namespaces(const char *id_map)
{
	int mapped[2];
	pid_t init;

	MUST(pipe(mapped));
	init = (pid_t)syscall(SYS_clone, (id_map ? NAMESPACES : NAMESPACES & ~CLONE_NEWUSER) | SIGCHLD, 0, 0, 0, 0);
	if (init > 0 && id_map) {
		write_map(init, "uid_map", id_map);
		write_map(init, "gid_map", id_map);
	}
	close(mapped[1]);
	if (init)
		exit_like(init);
	MUST(prctl(PR_SET_PDEATHSIG, SIGKILL));
	MUST(read(mapped[0], &(char){0}, 1));
	close(mapped[0]);
}

static void cover(const char *path, const char *source)
{
	if (access(path, F_OK) != 0)
		return;
	MUST(mount(source, path, NULL, MS_BIND, NULL));
	MUST(mount(NULL, path, NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NOSUID | MS_NOEXEC, NULL));
}

static void mount_files(const struct host *host)
{
	static const char *const read_only[] = {"/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys",
						"/proc/sysrq-trigger"};

	MUST(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL));
	MUST(mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL));
	MUST(mount("run", "/run", "tmpfs", 0, "mode=755"));
	MUST(mount("shm", "/dev/shm", "tmpfs", MS_NOEXEC, "size=64m"));
	if (host->traits & NOT_ROOT)
		return;
	MUST(mknod("/run/.containerenv", 0644, 0));
	cover("/etc/hosts", "/etc/hosts");
	if (host->id_map)
		MUST(mount("volume", "/var/tmp", "tmpfs", 0, NULL));
	if (!(host->traits & MASKS_PROC))
		return;
	for (size_t i = 0; i < sizeof read_only / sizeof *read_only; i++)
		cover(read_only[i], read_only[i]);
	cover("/proc/keys", "/dev/null");
	cover("/proc/timer_list", "/dev/null");
}

int main(int count, char **arguments)
{
	const struct host *host = NULL;
	pid_t child;

	for (size_t i = 0; count > 2 && i < sizeof hosts / sizeof *hosts; i++)
		if (strcmp(arguments[1], hosts[i].name) == 0)
			host = &hosts[i];
	if (!host)
		errx(125, "usage: container HOST PROGRAM...");
	enter_namespaces(host->id_map);
	mount_files(host);
	child = fork();
	if (child)
		exit_like(child);
	install_filters(host->traits);
	for (unsigned capability = 0; prctl(PR_CAPBSET_READ, capability) >= 0; capability++)
		if (!(host->capabilities & 1ull << capability))
			MUST(prctl(PR_CAPBSET_DROP, capability));
	if (host->traits & NOT_ROOT && (setgroups(0, NULL) || setgid(NOBODY) || setuid(NOBODY)))
		err(125, "cannot give up root");
	execvp(arguments[2], arguments + 2);
	err(127, "%s", arguments[2]);
}
