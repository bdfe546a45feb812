#include "sim/machine/syscalls/host_guard.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/un.h>
#include <unistd.h>

/* null, zero, full, random and urandom; tty and ptmx; pseudo terminals. */
static bool is_harmless_device(dev_t device)
{
	const unsigned kind = major(device), number = minor(device);

	return (kind == 1 && (number == 3 || number == 5 || (number >= 7 && number <= 9))) ||
	       (kind == 5 && (number == 0 || number == 2)) || (kind >= 136 && kind <= 143);
}

static bool is_host_control(const char *path)
{
	if (text_begins(path, "/proc/"))
		return path[sizeof "/proc/" - 1] < '0' || path[sizeof "/proc/" - 1] > '9';
	return text_begins(path, "/sys/") || (text_begins(path, "/dev/") && !text_begins(path, "/dev/shm/")) ||
	       text_begins(path, "/run/systemd/") || text_begins(path, "/run/dbus/") || text_is(path, "/run/initctl");
}

/* By the file that the path leads to. O_PATH opens no device. */
static bool is_refused_file(long directory, const char *path, bool writes)
{
	const long fd = K(openat, directory, path, O_PATH | O_CLOEXEC);
	char link[32], resolved[PATH_MAX] = "";
	struct stat about = {0};
	long size;

	if (fd < 0)
		return false;
	text_add_number(text_add(link, link + sizeof link, "/proc/self/fd/"), link + sizeof link, (uint64_t)fd);
	size = K(readlink, link, resolved, sizeof resolved - 1);
	resolved[size > 0 ? size : 0] = '\0';
	K(fstat, fd, &about);
	K(close, fd);
	if (S_ISCHR(about.st_mode)) /* to open a watchdog, even for reading, arms it */
		return !is_harmless_device(about.st_rdev);
	return writes && (S_ISBLK(about.st_mode) || (!S_ISDIR(about.st_mode) && is_host_control(resolved)));
}

static bool is_refused_open(long directory, long path, long flags)
{
	return !(flags & O_PATH) &&
	       is_refused_file(directory, (const char *)path, (flags & O_ACCMODE) != O_RDONLY || flags & O_TRUNC);
}

static bool is_refused_socket(const struct sockaddr_un *address, size_t size)
{
	const size_t path_at = offsetof(struct sockaddr_un, sun_path);
	char path[sizeof address->sun_path + 1] = "";

	if (!address || size <= path_at || size > sizeof *address || address->sun_family != AF_UNIX)
		return false;
	memcpy(path, address->sun_path, size - path_at);
	return path[0] && is_refused_file(AT_FDCWD, path, true);
}

static bool is_refused_call(long number, const long with[6])
{
	switch (number) {
	case SYS_creat:
		return is_refused_open(AT_FDCWD, with[0], O_WRONLY);
	case SYS_open:
		return is_refused_open(AT_FDCWD, with[0], with[1]);
	case SYS_openat:
		return is_refused_open(with[0], with[1], with[2]);
	case SYS_access:
		return with[1] & W_OK && is_refused_file(AT_FDCWD, (const char *)with[0], true);
	case SYS_faccessat:
	case SYS_faccessat2:
		return with[2] & W_OK && is_refused_file(with[0], (const char *)with[1], true);
	case SYS_connect:
		return is_refused_socket((const struct sockaddr_un *)with[1], (size_t)with[2]);
	default:
		return false;
	}
}

long host_guard_refusal(long number, const long with[6])
{
	if (number == SYS_openat2) /* its users fall back on openat(2) */
		return -ENOSYS;
	if (number == SYS_kill && with[1] && ((int)with[0] == 1 || (int)with[0] == -1))
		return -EPERM;
	return is_refused_call(number, with) ? -EACCES : 0;
}
