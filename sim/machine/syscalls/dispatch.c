#include "sim/machine/syscalls/dispatch.h"

#include <errno.h>
#include <fcntl.h>

#include "sim/machine/syscalls/common/file_journal.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/disk_calls.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/memory_calls.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/counter_files.h"

/* ---- the table ---- */

/* A switch, because an array of pointers would have to be relocated whenever a program starts. */
static long route(ucontext_t *context, long number, const long args[6])
{
	char call[32];

	switch (number) {
#define EMULATED(row, name, handler) \
	case row:                    \
		return handler(context, number, args);
#define PASSED(row, name) EMULATED(row, name, pass_to_kernel)
#define REFUSED(row, name, error, reason) \
	case row:                         \
		return refuse_because(-(error), #name "()", reason);
#define ABSENT(row, name, error, reason) \
	case row:                        \
		return -(error);
#include "sim/machine/syscalls/syscall_table.h" /* NOLINT(bugprone-branch-clone): one case for each row */
	default:
		text_append_number(text_append(call, call + sizeof call, "system call "), call + sizeof call,
				   (uint32_t)number);
		return refuse_because(-ENOSYS, call, "votesim does not know it");
	}
}

bool syscall_is_passed(long number)
{
	static const bool is_passed[SYSCALL_NUMBERS] = {
#define PASSED(row, name) [row] = true,
#include "sim/machine/syscalls/syscall_table.h"
	};

	return number >= 0 && number < SYSCALL_NUMBERS && is_passed[number];
}

static long route_via_disk(ucontext_t *context, long number, const long args[6])
{
	return shared->disks.is_used ? disk_call(route, context, number, args) : route(context, number, args);
}

long dispatch_syscall(ucontext_t *context, long number, const long args[6])
{
	long result;

	if (shared->is_unisolated && (result = host_guard_check(number, args)))
		return result;
	if (!memory_admits_call(number, args, &result))
		return result;
	record_usage(number, args);
	counter_files_before_call(number);
	result = file_journal || shared->has_masked_proc ? path_call(route_via_disk, context, number, args)
							 : route_via_disk(context, number, args);
	if (result == -ENOSPC)
		memory_note_no_space();
	spin_count_result(result);
	return counter_files_after_call(number, args, result);
}

/* ---- handlers that need no file of their own ---- */

long pass_to_kernel(ucontext_t *, long number, const long args[6])
{
	return kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
}

/* For mlockall() and sync(): a node does not swap, and its files are in memory. */
long sys_do_nothing(ucontext_t *, long, const long[6])
{
	return 0;
}

long sys_reboot(ucontext_t *, long, const long args[6])
{
	return handle_reboot(args);
}

/* ---- files ---- */

long sys_stat(ucontext_t *, long number, const long args[6])
{
	return handle_stat(number, args);
}

long sys_utimensat(ucontext_t *, long, const long args[6])
{
	wake_file_watchers();
	return handle_utimensat(args);
}

static void record_path_change(long number, const long args[6])
{
	bool is_at = number == SYS_mkdirat || number == SYS_mknodat || number == SYS_unlinkat;

	if (number == SYS_symlinkat)
		path_changed(args[1], (const char *)args[2]);
	else if (number == SYS_symlink || number == SYS_link || number == SYS_rename)
		path_changed(AT_FDCWD, (const char *)args[1]);
	else if (number == SYS_renameat || number == SYS_renameat2 || number == SYS_linkat)
		path_changed(args[2], (const char *)args[3]);
	else
		path_changed(is_at ? args[0] : AT_FDCWD, (const char *)args[is_at]);
}

long sys_change_path(ucontext_t *context, long number, const long args[6])
{
	long result = pass_to_kernel(context, number, args);

	if (result == 0)
		record_path_change(number, args);
	wake_file_watchers();
	spin_count_name_change();
	return result;
}

/* ---- waits ---- */

long sys_epoll(ucontext_t *, long number, const long args[6])
{
	long result = -ENOSYS;

	handle_epoll_call(number, args, &result);
	return result;
}

/* ---- signals ---- */
