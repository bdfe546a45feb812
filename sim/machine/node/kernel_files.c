#include "sim/machine/node/kernel_files.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdcountof.h>
#include <sys/mount.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/host_mounts.h"
#include "sim/machine/node/keep_files.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/harmless_devices.h"
#include "sim/machine/syscalls/shared_state.h"

#define HOST_PROC RUN_DIRECTORY "/" HOST_PROC_NAME /* read-only */
#define KERNEL_PATH_MAX 512

static struct {
	char terminals[KERNEL_PATH_MAX]; /* the run's devpts instance; "": none */
	bool has_terminal;
	char **settings; /* entries of /proc that would change the host */
	size_t setting_count;
} kernel;

static bool bind_below(const char *source, const char *root, const char *path)
{
	char target[KERNEL_PATH_MAX];

	(void)snprintf(target, sizeof target, "%s%s", root, path);
	return mount(source, target, NULL, MS_BIND | MS_REC, NULL) == 0;
}

/* ---- /proc ---- */

/* Settings of the node's own namespaces, and directories without writable files. */
static bool stays_writable(const char *path)
{
	static const char *const writable[] = {"/proc/sys/net", "/proc/sys/user", "/proc/sysvipc", "/proc/tty", NULL};

	return text_is_in(path, writable);
}

static void add_if_setting(const char *directory, const struct dirent64 *entry)
{
	char path[KERNEL_PATH_MAX];
	struct stat status;

	(void)snprintf(path, sizeof path, "%s/%s", directory, entry->d_name);
	if (entry->d_name[0] == '.' || entry->d_type == DT_LNK || stays_writable(path) ||
	    strcmp(path, "/proc/sys") == 0)
		return;
	if (entry->d_type != DT_DIR && lstat(path, &status) == 0 && !(status.st_mode & 0222))
		return;
	kernel.settings = doubled(kernel.settings, kernel.setting_count, sizeof *kernel.settings);
	kernel.settings[kernel.setting_count++] = text_copy(path);
}

/* Processes come last. readdir() would fetch a thousand of them, which takes a millisecond or two. */
static bool find_settings(const char *directory)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct dirent64 buffer[2];
	const struct dirent64 *entry;
	ssize_t size = 0;

	if (fd < 0)
		return false;
	for (ssize_t at = 0;; at += entry->d_reclen) {
		if (at == size) {
			at = 0;
			size = getdents64(fd, buffer, sizeof buffer);
		}
		entry = (const struct dirent64 *)((const char *)buffer + at);
		if (size <= 0 || isdigit((unsigned char)entry->d_name[0]))
			break;
		add_if_setting(directory, entry);
	}
	return close(fd) == 0 && size >= 0;
}

static bool mount_proc(const char *root)
{
	char path[KERNEL_PATH_MAX];

	(void)snprintf(path, sizeof path, "%s/proc", root);
	/* A container that masks parts of /proc forbids a new mount of it; see ../syscalls/masked_proc.c. */
	if ((host_masks_proc() || mount("proc", path, "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL) != 0) &&
	    !bind_below("/proc", root, "/proc"))
		return false;
	for (size_t i = 0; i < kernel.setting_count; i++) {
		(void)snprintf(path, sizeof path, HOST_PROC "%s", kernel.settings[i] + strlen("/proc"));
		if (!bind_below(path, root, kernel.settings[i]) && errno != ENOENT)
			return false;
	}
	return true;
}

/* ---- /dev ---- */

static bool bind_device(const char *source, const char *root, const char *path)
{
	char target[KERNEL_PATH_MAX];

	(void)snprintf(target, sizeof target, "%s%s", root, path);
	if (mknod(target, S_IFREG, 0) != 0)
		return false;
	keep_mark_generated(target);
	return mount(source, target, NULL, MS_BIND, NULL) == 0;
}

static bool link_device(const char *to, const char *root, const char *path)
{
	char link[KERNEL_PATH_MAX];

	(void)snprintf(link, sizeof link, "%s%s", root, path);
	if (symlink(to, link) != 0)
		return false;
	keep_mark_generated(link);
	return true;
}

static bool mount_terminals(const char *root)
{
	char path[KERNEL_PATH_MAX];

	if (kernel.has_terminal && access("/dev/tty", F_OK) == 0 && !bind_device("/dev/tty", root, "/dev/tty"))
		return false;
	if (!kernel.terminals[0])
		return true;
	(void)snprintf(path, sizeof path, "%s/dev/pts", root);
	return mkdir(path, 0755) == 0 && bind_below(kernel.terminals, root, "/dev/pts") &&
	       link_device("pts/ptmx", root, "/dev/ptmx");
}

/* Without system call interception, the link dangles: a program must not believe that it armed a watchdog. */
static bool link_watchdog(const char *root, const char *path)
{
	static const char emulated[] = RUN_DIRECTORY "/" SHARED_WATCHDOG;

	return link_device(access(emulated, F_OK) == 0 ? emulated : "/proc/no-watchdog-in-running-time", root, path);
}

static bool populate_dev(const char *root)
{
	static const char *const links[][2] = {
		{"/proc/self/fd", "/dev/fd"},
		{"/proc/self/fd/0", "/dev/stdin"},
		{"/proc/self/fd/1", "/dev/stdout"},
		{"/proc/self/fd/2", "/dev/stderr"},
	};

	for (size_t i = 0; i < HARMLESS_DEVICE_COUNT; i++)
		if (!bind_device(harmless_devices[i].path, root, harmless_devices[i].path) && errno != ENOENT)
			return false;
	for (size_t i = 0; i < countof(links); i++)
		if (!link_device(links[i][0], root, links[i][1]))
			return false;
	return link_watchdog(root, "/dev/watchdog") && link_watchdog(root, "/dev/watchdog0") && mount_terminals(root);
}

/* ---- set-up ---- */

bool kernel_files_prepare(const char *directory, bool has_terminal, const struct scenario *scenario)
{
	char path[KERNEL_PATH_MAX];

	if (mkdir(directory, 0755) != 0 || mkdir(HOST_PROC, 0755) != 0 || !bind_below("/proc", "", HOST_PROC))
		return false;
	host_mount_unprotect_one("/proc"); /* votesim sets sysctls of the nodes' network namespaces */
	kernel.has_terminal = has_terminal;
	(void)snprintf(kernel.terminals, sizeof kernel.terminals, "%s/pts", directory);
	if (mkdir(kernel.terminals, 0755) != 0 || mount("devpts", kernel.terminals, "devpts", MS_NOSUID | MS_NOEXEC,
							"newinstance,ptmxmode=0666,mode=0620") != 0)
		kernel.terminals[0] = '\0';
	(void)snprintf(path, sizeof path, "%s/proc", directory);
	return find_settings("/proc") && (find_settings("/proc/sys") || errno == ENOENT) &&
	       proc_files_prepare(path, scenario) && host_mount_bind(path, path, path);
}

bool kernel_files_mount(const char *root)
{
	if (!mount_proc(root) || !populate_dev(root) || (!bind_below("/sys", root, "/sys") && errno != ENOENT))
		return false;
	proc_files_mount(root);
	return true;
}
