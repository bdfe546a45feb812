/* wait4(2) and waitid(2). The kernel keeps the children's states; their CPU times are virtual. */
#include <errno.h>
#include <fcntl.h>
#include <sys/wait.h>

#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

#define ID_IS_PIDFD 3 /* P_PIDFD */

static long report_usage(long to, long pid, bool is_reaped)
{
	struct rusage usage = child_usage((uint32_t)pid, is_reaped);

	return to ? copy_to_program((void *)to, &usage, sizeof usage) : 0;
}

SYSCALL_HANDLER(sys_wait4)
{
	int status = 0;
	long pid = 0, error;

	if (AWAIT((pid = K(wait4, args[0], &status, args[2] | WNOHANG, 0)) != 0, args[2] & WNOHANG ? 0 : SHARED_NEVER,
		  WAIT_CHILD, "for a child to exit") == WAIT_SIGNAL)
		return restart_or_eintr(context, number);
	if (pid <= 0)
		return pid;
	error = report_usage(args[3], pid, WIFEXITED(status) || WIFSIGNALED(status));
	if (!error && args[1])
		error = copy_to_program((void *)args[1], &status, sizeof status);
	return error ? error : pid;
}

static bool is_nonblocking_pidfd(const long args[6])
{
	return (int)args[0] == ID_IS_PIDFD && K(fcntl, args[1], F_GETFL) & O_NONBLOCK;
}

SYSCALL_HANDLER(sys_waitid)
{
	const size_t filled = offsetof(siginfo_t, si_status) + sizeof(int);
	siginfo_t info = {0};
	long result = 0;
	enum wait_result outcome =
		AWAIT((result = K(waitid, args[0], args[1], &info, args[3] | WNOHANG, 0)) != 0 || info.si_pid,
		      args[3] & WNOHANG || is_nonblocking_pidfd(args) ? 0 : SHARED_NEVER, WAIT_CHILD,
		      "for a child to exit");

	if (outcome == WAIT_SIGNAL)
		return restart_or_eintr(context, number);
	if (outcome == WAIT_TIMEOUT && !(args[3] & WNOHANG))
		result = -EAGAIN;
	if (info.si_pid)
		result = report_usage(args[4], info.si_pid, !(args[3] & WNOWAIT) && info.si_code <= CLD_DUMPED);
	return args[2] && copy_to_program((void *)args[2], &info, filled) != 0 ? -EFAULT : result;
}
