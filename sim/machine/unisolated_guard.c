/*
 * Restrictions that the kernel enforces on nodes without namespaces, with either engine. The system call engine adds
 * its own: syscalls/host_guard.c.
 */
#include "sim/machine/unisolated_nodes.h"

#include <dirent.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/landlock.h>
#include <stdcountof.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/machine/syscalls/harmless_devices.h"

/*
 * Moving a file between directories. Every ruleset denies it by default; only Landlock ABI 2 and later can allow it.
 */
#define ACCESS_REFER (1ull << 13)
#define ACCESS_HANDLED (LANDLOCK_ACCESS_FS_WRITE_FILE | ACCESS_REFER)

bool unisolated_guard_covers_files(void)
{
	return syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION) >= 2;
}

/* A missing path needs no rule. */
static void allow_writing(int ruleset, int directory, const char *path)
{
	struct landlock_path_beneath_attr rule = {ACCESS_HANDLED,
						  openat(directory, path, O_PATH | O_NOFOLLOW | O_CLOEXEC)};

	if (rule.parent_fd < 0)
		return;
	if (syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) != 0) {
		rule.allowed_access = LANDLOCK_ACCESS_FS_WRITE_FILE; /* not a directory */
		(void)syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
	}
	close(rule.parent_fd);
}

/*
 * A rule for /proc is the only one that covers the files of future processes, such as a thread's name. It is safe if
 * something else protects the kernel's settings: host_guard.c, a container's read-only mounts, or their permissions.
 */
static bool may_allow_proc(bool intercepts_calls)
{
	return intercepts_calls ||
	       (access("/proc/sys/kernel/panic", W_OK) != 0 && access("/proc/sysrq-trigger", W_OK) != 0);
}

static bool restrict_files(bool intercepts_calls)
{
	static const char *const devices[] = {"/dev/tty", "/dev/ptmx", "/dev/pts", "/dev/shm"};
	const uint64_t handled = ACCESS_HANDLED;
	const int ruleset = (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
	DIR *top = ruleset >= 0 ? opendir("/") : NULL;
	const struct dirent *entry;

	if (!top)
		return false;
	while ((entry = readdir(top))) {
		const char *name = entry->d_name;

		if (strcmp(name, ".") != 0 && strcmp(name, "..") != 0 && strcmp(name, "dev") != 0 &&
		    strcmp(name, "proc") != 0 && strcmp(name, "sys") != 0)
			allow_writing(ruleset, dirfd(top), name);
	}
	closedir(top);
	if (may_allow_proc(intercepts_calls))
		allow_writing(ruleset, AT_FDCWD, "/proc");
	for (size_t i = 0; i < countof(devices); i++)
		allow_writing(ruleset, AT_FDCWD, devices[i]);
	for (size_t i = 0; i < HARMLESS_DEVICE_COUNT; i++)
		allow_writing(ruleset, AT_FDCWD, harmless_devices[i].path);
	return syscall(SYS_landlock_restrict_self, ruleset, 0) == 0;
}

/* With no_new_privs, exec() cannot restore them. */
static bool drop_capabilities(void)
{
	const uint32_t kept = 1u << CAP_CHOWN | 1u << CAP_DAC_OVERRIDE | 1u << CAP_FOWNER | 1u << CAP_FSETID |
			      1u << CAP_KILL | 1u << CAP_SETGID | 1u << CAP_SETUID | 1u << CAP_NET_BIND_SERVICE |
			      1u << CAP_IPC_LOCK;
	struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
	struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {0};

	if (syscall(SYS_capget, &header, sets) != 0)
		return false;
	sets[0] = (struct __user_cap_data_struct){.effective = sets[0].effective & kept,
						  .permitted = sets[0].permitted & kept};
	sets[1] = (struct __user_cap_data_struct){0};
	return syscall(SYS_capset, &header, sets) == 0;
}

bool unisolated_guard_enter(bool intercepts_calls)
{
	return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && drop_capabilities() &&
	       (!unisolated_guard_covers_files() || restrict_files(intercepts_calls));
}
