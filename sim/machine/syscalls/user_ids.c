/*
 * Changes of user and group. When an ordinary user starts votesim, Linux maps only one id of each on a node. A process
 * then gets another id by entering a nested user namespace, in which that one id has the new number. So it keeps its
 * access to files, and sees all of the node's as its own.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/prctl.h>
#include <linux/sched.h>

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/refusals.h"

#define UNCHANGED UINT32_MAX

bool has_capability(unsigned capability)
{
	struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
	struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {0};

	return K(capget, &header, sets) == 0 && sets[CAP_TO_INDEX(capability)].effective & CAP_TO_MASK(capability);
}

static bool write_map(const char *path, uint64_t inner, uint64_t outer)
{
	char line[32], *const end = line + sizeof line, *at;
	const long fd = K(openat, AT_FDCWD, path, O_WRONLY | O_CLOEXEC);
	bool is_written;

	at = text_append_number(text_append(text_append_number(line, end, inner), end, " "), end, outer);
	at = text_append(at, end, " 1");
	is_written = fd >= 0 && K(write, fd, line, at - line) == at - line;
	K(close, fd);
	return is_written;
}

/* It fails in a process with threads, in a chroot, and after 30 changes. */
static bool renumber(bool is_user, uint32_t id)
{
	const uint64_t uid = (uint64_t)K(geteuid), gid = (uint64_t)K(getegid);

	if (K(access, "/proc/self/uid_map", 0) != 0 || K(unshare, CLONE_NEWUSER) != 0)
		return false;
	K(prctl, PR_SET_DUMPABLE, 1); /* otherwise it does not own its maps */
	if (!write_map("/proc/self/uid_map", is_user ? id : uid, uid) ||
	    !write_map("/proc/self/gid_map", is_user ? gid : id, gid))
		die("cannot map the ids of a new user namespace");
	return true;
}

/* The effective id if the call sets it, else the real or saved one. */
static uint32_t requested_id(long number, const long args[6])
{
	const uint32_t real = (uint32_t)args[0], effective = (uint32_t)args[1];

	if (number == SYS_setuid || number == SYS_setgid)
		return real;
	if (effective != UNCHANGED || real != UNCHANGED)
		return effective != UNCHANGED ? effective : real;
	return (uint32_t)args[2];
}

/* The kernel answers EINVAL for an id that is not mapped. */
SYSCALL_HANDLER(sys_set_ids)
{
	const bool is_user = number == SYS_setuid || number == SYS_setreuid || number == SYS_setresuid;
	const long result = pass_to_kernel(context, number, args);
	const uint32_t id = requested_id(number, args);

	if (result != -EINVAL || id == UNCHANGED)
		return result;
	if (!has_capability(is_user ? CAP_SETUID : CAP_SETGID))
		return -EPERM;
	if (id == (is_user ? K(geteuid) : K(getegid)) || renumber(is_user, id))
		return 0;
	return refuse_because(
		result, is_user ? "setuid()" : "setgid()",
		"with threads or in a chroot, a program can change its user only if root starts votesim; "
		"`user` in a scenario always works");
}

/* With one mapped id the kernel forbids it even to root, which has no other group to gain or lose. */
SYSCALL_HANDLER(sys_setgroups)
{
	const long result = pass_to_kernel(context, number, args);

	return result == -EPERM && has_capability(CAP_SETGID) ? 0 : result;
}

/* Likewise, there is no other owner. */
SYSCALL_HANDLER(sys_chown)
{
	const long result = sys_change_attributes(context, number, args);
	const bool has_bad_flags = number == SYS_fchownat && (int)args[4] & ~(AT_EMPTY_PATH | AT_SYMLINK_NOFOLLOW);

	return result == -EINVAL && !has_bad_flags && has_capability(CAP_CHOWN) ? 0 : result;
}
