/* For nodes without namespaces: refuses system calls that would reach the host's devices, kernel settings or init. */
#include "sim/machine/syscalls/handlers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/machine/syscalls/harmless_devices.h"
#include "sim/machine/syscalls/log_calls.h"

/* Also /dev/tty, /dev/ptmx and pseudo terminals. */
static bool is_harmless_device(dev_t device)
{
	const unsigned device_major = major(device), device_minor = minor(device);

	for (unsigned i = 0; device_major == HARMLESS_DEVICE_MAJOR && i < HARMLESS_DEVICE_COUNT; i++)
		if (device_minor == harmless_devices[i].minor)
			return true;
	return (device_major == 5 && (device_minor == 0 || device_minor == 2)) ||
	       (device_major >= 136 && device_major <= 143);
}

static bool is_host_control(const char *path)
{
	if (text_has_prefix(path, "/proc/"))
		return path[sizeof "/proc/" - 1] < '0' || path[sizeof "/proc/" - 1] > '9';
	return text_has_prefix(path, "/sys/") ||
	       (text_has_prefix(path, "/dev/") && !text_has_prefix(path, "/dev/shm/")) ||
	       text_has_prefix(path, "/run/systemd/") || text_has_prefix(path, "/run/dbus/") ||
	       text_equals(path, "/run/initctl");
}

/* Checks the file that the path resolves to. O_PATH does not open a device. */
static bool is_refused_file(long directory, const char *path, bool writes)
{
	const long fd = K(openat, directory, path, O_PATH | O_CLOEXEC);
	char link[DESCRIPTOR_LINK_SIZE], resolved[PATH_MAX] = "";
	struct stat status = {0};
	long size;

	if (fd < 0)
		return false;
	size = K(readlink, descriptor_link(fd, link), resolved, sizeof resolved - 1);
	resolved[size > 0 ? size : 0] = '\0';
	K(fstat, fd, &status);
	K(close, fd);
	if (S_ISCHR(status.st_mode)) /* opening a watchdog arms it, even read-only */
		return !is_harmless_device(status.st_rdev);
	return writes && (S_ISBLK(status.st_mode) || (!S_ISDIR(status.st_mode) && is_host_control(resolved)));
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

	if (!address || size <= path_at || size > sizeof *address || address->sun_family != AF_UNIX ||
	    names_log_socket(address, size))
		return false;
	memcpy(path, address->sun_path, size - path_at);
	return path[0] && is_refused_file(AT_FDCWD, path, true);
}

static bool is_refused_call(long number, const long args[6])
{
	switch (number) {
	case SYS_creat:
		return is_refused_open(AT_FDCWD, args[0], O_WRONLY);
	case SYS_open:
		return is_refused_open(AT_FDCWD, args[0], args[1]);
	case SYS_openat:
		return is_refused_open(args[0], args[1], args[2]);
	case SYS_access:
		return args[1] & W_OK && is_refused_file(AT_FDCWD, (const char *)args[0], true);
	case SYS_faccessat:
	case SYS_faccessat2:
		return args[2] & W_OK && is_refused_file(args[0], (const char *)args[1], true);
	case SYS_connect:
		return is_refused_socket((const struct sockaddr_un *)args[1], (size_t)args[2]);
	default:
		return false;
	}
}

long host_guard_check(long number, const long args[6])
{
	if (number == SYS_openat2) /* callers fall back to openat(2) */
		return -ENOSYS;
	if (number == SYS_kill && args[1] && ((int)args[0] == 1 || (int)args[0] == -1))
		return -EPERM;
	return is_refused_call(number, args) ? -EACCES : 0;
}
