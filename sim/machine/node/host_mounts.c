#include "sim/machine/node/host_mounts.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/preload/shared_page.h"

/* mount_setattr(2) has a wrapper only since glibc 2.36. */
#ifndef SYS_mount_setattr
#define SYS_mount_setattr 442
#endif
#define SETATTR_RECURSIVE 0x8000u
struct mount_change {
	uint64_t set, clear, propagation, userns_fd; /* MOUNT_ATTR_RDONLY and _NODEV equal the MS_ flags */
};

#define SOCKET_MASK RUN_DIRECTORY "/masked-socket"

struct host_mount {
	char *path;
	enum host_mount_kind kind;
	bool is_autofs;
};

static struct {
	struct host_mount *mounts;
	size_t mount_count;
	char **sockets;
	size_t socket_count;
} host;

bool path_is_within(const char *path, const char *directory)
{
	size_t length = strcmp(directory, "/") == 0 ? 0 : strlen(directory);

	return strncmp(path, directory, length) == 0 && (path[length] == '/' || !path[length]);
}

/* ---- the mount table ---- */

/* mountinfo escapes whitespace and backslashes in octal. */
static char *parse_mount_point(const char *from)
{
	char *path = allocate(strlen(from) + 1, 1), *to = path;

	for (; *from && *from != ' '; from++) {
		if (*from == '\\' && strspn(from + 1, "01234567") >= 3) {
			*to++ = (char)((from[1] - '0') << 6 | (from[2] - '0') << 3 | (from[3] - '0'));
			from += 3;
		} else {
			*to++ = *from;
		}
	}
	return path;
}

static bool matches_any(const char *type, const char *const *patterns)
{
	while (*patterns && fnmatch(*patterns, type, 0) != 0)
		patterns++;
	return *patterns != NULL;
}

static enum host_mount_kind kind_of_type(const char *type)
{
	static const char *const kernel[] = {"proc",    "sysfs",      "devtmpfs",   "devpts",   "cgroup*",
					     "debugfs", "tracefs",    "securityfs", "configfs", "bpf",
					     "pstore",  "efivarfs",   "mqueue",     "nsfs",     "binfmt_misc",
					     "fusectl", "rpc_pipefs", "selinuxfs",  "nfsd",     NULL};
	static const char *const foreign[] = {"nfs*",  "cifs", "smb*",   "ceph",     "afs",   "lustre",  "9p",
					      "drvfs", "fuse", "fuse.*", "squashfs", "erofs", "iso9660", NULL};

	if (matches_any(type, kernel))
		return HOST_MOUNT_KERNEL;
	return matches_any(type, foreign) ? HOST_MOUNT_FOREIGN : HOST_MOUNT_FILES;
}

static void read_mount_table(void)
{
	FILE *file = fopen("/proc/self/mountinfo", "re");
	char *line = NULL;
	size_t capacity = 0;

	while (file && getline(&line, &capacity, file) > 0) {
		char *type = strstr(line, " - ");
		int at = 0;

		(void)sscanf(line, "%*s %*s %*s %*s %n", &at);
		if (!at || !type)
			continue;
		type += strlen(" - ");
		type[strcspn(type, " ")] = '\0';
		host.mounts = doubled(host.mounts, host.mount_count, sizeof *host.mounts);
		host.mounts[host.mount_count++] = (struct host_mount){
			parse_mount_point(line + at), kind_of_type(type), strcmp(type, "autofs") == 0};
	}
	free(line);
	if (file)
		(void)fclose(file);
}

enum host_mount_kind host_mount_at(const char *path)
{
	for (size_t i = host.mount_count; i-- > 0;) {
		if (strcmp(host.mounts[i].path, path) != 0)
			continue;
		/* Entering it would trigger an automount on the host. */
		return host.mounts[i].is_autofs && !host_has_mounts_below(path) ? HOST_MOUNT_KERNEL
										: host.mounts[i].kind;
	}
	return HOST_MOUNT_NONE;
}

bool host_has_mounts_below(const char *path)
{
	for (size_t i = 0; i < host.mount_count; i++)
		if (path_is_within(host.mounts[i].path, path) && strcmp(host.mounts[i].path, path) != 0)
			return true;
	return false;
}

/* Linux keeps two empty directories as mount points. A mount there hides nothing. */
bool host_masks_proc(void)
{
	bool is_masked = false;

	for (size_t i = 0; i < host.mount_count; i++) {
		const char *path = host.mounts[i].path;

		if (strcmp(path, "/proc") == 0)
			is_masked = false;
		else if (path_is_within(path, "/proc"))
			is_masked |=
				strcmp(path, "/proc/sys/fs/binfmt_misc") != 0 && strcmp(path, "/proc/fs/nfsd") != 0;
	}
	return is_masked;
}

/* ---- flags ---- */

static bool change_mount(const char *target, unsigned flags, uint64_t set, uint64_t clear)
{
	struct mount_change change = {.set = set, .clear = clear};

	return syscall(SYS_mount_setattr, AT_FDCWD, target, flags, &change, sizeof change) == 0;
}

/* The fallback before Linux 5.12, for one mount. The kernel refuses to clear flags that the host has set. */
static bool remount(const char *target, unsigned long flags)
{
	struct statvfs status;

	if (statvfs(target, &status) != 0)
		return false;
	flags |= status.f_flag & ST_NOSUID ? MS_NOSUID : 0;
	flags |= status.f_flag & ST_NODEV ? MS_NODEV : 0;
	flags |= status.f_flag & ST_NOEXEC ? MS_NOEXEC : 0;
	return mount(NULL, target, NULL, MS_REMOUNT | MS_BIND | flags, NULL) == 0;
}

bool host_mounts_protect(void)
{
	if (change_mount("/", SETATTR_RECURSIVE, MS_RDONLY, 0))
		return true;
	/* A mount that is unreachable from here is unreachable from a node too. */
	for (size_t i = 0; i < host.mount_count; i++)
		if (!remount(host.mounts[i].path, MS_RDONLY) && errno != EACCES && errno != ENOENT && errno != EINVAL)
			return false;
	return true;
}

void host_mount_unprotect_one(const char *target)
{
	(void)remount(target, 0);
}

void host_mount_unprotect(const char *target)
{
	if (!change_mount(target, SETATTR_RECURSIVE, 0, MS_RDONLY))
		host_mount_unprotect_one(target);
}

/* ---- sockets ---- */

static void add_host_socket(const char *name)
{
	char path[PATH_MAX];
	struct stat status;

	if (!realpath(name, path) || stat(path, &status) != 0 || !S_ISSOCK(status.st_mode))
		return;
	for (size_t i = 0; i < host.socket_count; i++)
		if (strcmp(host.sockets[i], path) == 0)
			return;
	host.sockets = doubled(host.sockets, host.socket_count, sizeof *host.sockets);
	host.sockets[host.socket_count++] = text_copy(path);
}

static void read_socket_table(void)
{
	FILE *table = fopen("/proc/net/unix", "re");
	const unsigned long connected = 3;
	char *line = NULL;
	size_t capacity = 0;

	while (table && getline(&line, &capacity, table) > 0) {
		int type_at = 0, name_at = 0;
		unsigned long type;
		char *state;

		line[strcspn(line, "\n")] = '\0';
		(void)sscanf(line, "%*s %*s %*s %*s %n%*s %*s %*s %n", &type_at, &name_at);
		if (!name_at || !line[name_at] || line[name_at] == '@')
			continue;
		type = strtoul(line + type_at, &state, 16);
		if (type == SOCK_DGRAM ||
		    strtoul(state, NULL, 16) != connected) /* those repeat the listener's name */
			add_host_socket(line + name_at);
	}
	free(line);
	if (table)
		(void)fclose(table);
}

void host_mounts_load(void)
{
	while (host.mount_count)
		free(host.mounts[--host.mount_count].path);
	while (host.socket_count)
		free(host.sockets[--host.socket_count]);
	read_mount_table();
	read_socket_table();
}

/* A read-only mount does not stop connect(2); an overlay does. */
static void mask_sockets(const char *path, const char *target)
{
	for (size_t i = 0; i < host.socket_count; i++) {
		char socket[2 * PATH_MAX];

		if (!path_is_within(host.sockets[i], path))
			continue;
		(void)mknod(SOCKET_MASK, S_IFSOCK | 0666, 0);
		(void)snprintf(socket, sizeof socket, "%s%s", target, host.sockets[i] + strlen(path));
		(void)mount(SOCKET_MASK, socket, NULL, MS_BIND, NULL); /* the socket may be gone by now */
	}
}

bool host_mount_bind(const char *path, const char *source, const char *target)
{
	if (mount(source, target, NULL, MS_BIND | MS_REC, NULL) != 0)
		return false;
	if (!change_mount(target, SETATTR_RECURSIVE, MS_RDONLY | MS_NODEV, 0) &&
	    !remount(target, MS_RDONLY | MS_NODEV))
		return false;
	mask_sockets(path, target);
	return true;
}
