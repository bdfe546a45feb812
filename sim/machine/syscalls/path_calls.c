/* What happens to a call's paths before its handler sees them: common/file_journal.h and masked_proc.c. */
#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <stdcountof.h>
#include <sys/file.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/common/directory_lift.h"
#include "sim/machine/syscalls/common/file_journal.h"
#include "sim/machine/syscalls/disk_calls.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/user_memory.h"

#define BY_FLAGS UINT8_MAX /* those of open(), in the next argument */

static const struct path_argument {
	uint8_t uses; /* enum file_use; 0: there is no such argument */
	uint8_t index;
	bool follows_dirfd;
} path_arguments[][2] = {
	[SYS_open] = {{BY_FLAGS, 0, false}},
	[SYS_openat] = {{BY_FLAGS, 1, true}},
	[SYS_openat2] = {{BY_FLAGS, 1, true}},
	[SYS_creat] = {{USE_WRITE, 0, false}},
	[SYS_truncate] = {{USE_WRITE, 0, false}},
	[SYS_stat] = {{USE_TEST, 0, false}},
	[SYS_lstat] = {{USE_TEST, 0, false}},
	[SYS_newfstatat] = {{USE_TEST, 1, true}},
	[SYS_statx] = {{USE_TEST, 1, true}},
	[SYS_access] = {{USE_TEST, 0, false}},
	[SYS_faccessat] = {{USE_TEST, 1, true}},
	[SYS_faccessat2] = {{USE_TEST, 1, true}},
	[SYS_readlink] = {{USE_TEST, 0, false}},
	[SYS_readlinkat] = {{USE_TEST, 1, true}},
	[SYS_mkdir] = {{USE_CLAIM, 0, false}},
	[SYS_mkdirat] = {{USE_CLAIM, 1, true}},
	[SYS_mknod] = {{USE_CLAIM, 0, false}},
	[SYS_mknodat] = {{USE_CLAIM, 1, true}},
	[SYS_symlink] = {{USE_CLAIM, 1, false}},
	[SYS_symlinkat] = {{USE_CLAIM, 2, true}},
	[SYS_link] = {{USE_WRITE, 0, false}, {USE_CLAIM, 1, false}}, /* it may be written under its new name */
	[SYS_linkat] = {{USE_WRITE, 1, true}, {USE_CLAIM, 3, true}},
	[SYS_chmod] = {{USE_ATTRIBUTES, 0, false}},
	[SYS_fchmodat] = {{USE_ATTRIBUTES, 1, true}},
	[NUMBER_OF_FCHMODAT2] = {{USE_ATTRIBUTES, 1, true}},
	[SYS_chown] = {{USE_ATTRIBUTES, 0, false}},
	[SYS_lchown] = {{USE_ATTRIBUTES, 0, false}},
	[SYS_fchownat] = {{USE_ATTRIBUTES, 1, true}},
	[SYS_utime] = {{USE_ATTRIBUTES, 0, false}},
	[SYS_utimes] = {{USE_ATTRIBUTES, 0, false}},
	[SYS_futimesat] = {{USE_ATTRIBUTES, 1, true}},
	[SYS_utimensat] = {{USE_ATTRIBUTES, 1, true}},
	[SYS_unlink] = {{USE_UNLINK, 0, false}},
	[SYS_unlinkat] = {{USE_UNLINK, 1, true}},
	[SYS_rmdir] = {{USE_UNLINK, 0, false}},
	[SYS_rename] = {{USES_OF_OLD_NAME, 0, false}, {USES_OF_NEW_NAME, 1, false}},
	[SYS_renameat] = {{USES_OF_OLD_NAME, 1, true}, {USES_OF_NEW_NAME, 3, true}},
	[SYS_renameat2] = {{USES_OF_OLD_NAME, 1, true}, {USES_OF_NEW_NAME, 3, true}},
};

void path_calls_start(void)
{
	char path[300];
	const long fd =
		K(openat, AT_FDCWD, run_directory_path(path, path + sizeof path, JOURNAL_FILE), O_RDWR | O_CLOEXEC);
	long address;

	if (fd < 0)
		return;
	address = K(mmap, 0, sizeof *file_journal, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	K(close, fd);
	if (address < 0)
		die("cannot map the journal of files");
	K(madvise, address, sizeof *file_journal, MADV_NOHUGEPAGE);
	journal_attach((struct file_journal *)address, run_directory_path(path, path + sizeof path, ""), node);
}

static bool can_read_path(const char *path)
{
	for (const char *at = path; at < path + PATH_MAX; at++) {
		if ((at == path || (uintptr_t)at % PAGE_BYTES == 0) && !can_read(at, 1))
			return false;
		if (!*at)
			return true;
	}
	return false;
}

static uint32_t uses_of(long number, const struct path_argument *argument, const long args[6])
{
	const long flags = args[argument->index + 1];

	if (argument->uses != BY_FLAGS)
		return argument->uses;
	if (number != SYS_openat2)
		return journal_uses_of_open(flags);
	return can_read((const long *)flags, sizeof flags) ? journal_uses_of_open(*(const long *)flags) : USE_TEST;
}

static bool takes_exclusive_lock(long number, const long args[6])
{
	const struct flock *lock = (const struct flock *)args[2];
	const int command = (int)args[1];

	if (number == SYS_flock)
		return command & LOCK_EX;
	return number == SYS_fcntl &&
	       (command == F_SETLK || command == F_SETLKW || command == F_OFD_SETLK || command == F_OFD_SETLKW) &&
	       can_read(lock, sizeof *lock) && lock->l_type == F_WRLCK;
}

/* Negative: the call reads from none. */
static int source_descriptor(long number, const long args[6])
{
	switch (number) {
	case SYS_read:
	case SYS_readv:
	case SYS_pread64:
	case SYS_preadv:
	case SYS_preadv2:
	case SYS_splice:
	case SYS_copy_file_range:
		return (int)args[0];
	case SYS_sendfile:
		return (int)args[1];
	case SYS_mmap:
		return args[3] & MAP_ANONYMOUS ? -1 : (int)args[4];
	default:
		return -1;
	}
}

/* False: the call must not be made. */
static bool note_descriptor_call(long number, const long args[6])
{
	if (file_journal->has_readable_log && source_descriptor(number, args) >= 0)
		journal_note_read(source_descriptor(number, args));
	if (number == SYS_bind && can_read((const void *)args[1], (uint32_t)args[2]))
		journal_note_bind((const void *)args[1], (uint32_t)args[2]);
	if (takes_exclusive_lock(number, args))
		(void)journal_note_descriptor(args[0], USE_CLAIM);
	if (number == SYS_fchmod || number == SYS_fchown || (number == SYS_utimensat && !args[1]))
		return journal_note_descriptor((int)args[0], USE_ATTRIBUTES);
	if (number == SYS_ftruncate || (number == SYS_fallocate && args[1] != FALLOC_FL_KEEP_SIZE))
		return journal_note_descriptor(args[0], USE_WRITE);
	return true;
}

/* After a rename() has failed with EXDEV. The disk's journal refers to the old directories, so it is committed first. */
static bool lift_renamed(long number, const long args[6])
{
	const bool has_dirfds = number != SYS_rename;
	const struct path_at from = {has_dirfds ? (int)args[0] : AT_FDCWD, (const char *)args[has_dirfds]};
	const struct path_at to = {has_dirfds ? (int)args[2] : AT_FDCWD, (const char *)args[has_dirfds ? 3 : 1]};

	if (path_arguments[number]->uses != USES_OF_OLD_NAME || !directory_needs_lift(from, to))
		return false;
	disk_commit();
	return directory_lift(from, to, number == SYS_renameat2 ? args[4] : 0);
}

static long call_with_paths(syscall_handler *next, ucontext_t *context, long number, const long args[6])
{
	char buffers[2][JOURNAL_PATH_SIZE];
	long changed[6], result;

	memcpy(changed, args, sizeof changed);
	for (size_t i = 0; i < 2 && path_arguments[number][i].uses; i++) {
		const struct path_argument *argument = &path_arguments[number][i];
		const long dirfd = argument->follows_dirfd ? (int)args[argument->index - 1] : AT_FDCWD;
		const char *path = (const char *)args[argument->index];

		if (!can_read_path(path))
			break;
		if (shared->has_masked_proc && text_has_prefix(path, "/proc/"))
			path = masked_proc_path(path, buffers[i], buffers[i] + sizeof *buffers);
		else if (file_journal)
			path = journal_note(dirfd, path, uses_of(number, argument, args), buffers[i]);
		changed[argument->index] = (long)path;
	}
	result = next(context, number, changed);
	return result == -EXDEV && lift_renamed(number, changed) ? next(context, number, changed) : result;
}

long path_call(syscall_handler *next, ucontext_t *context, long number, const long args[6])
{
	if (file_journal && !note_descriptor_call(number, args))
		return -EPERM;
	if ((unsigned long)number < countof(path_arguments) && path_arguments[number]->uses)
		return call_with_paths(next, context, number, args);
	if (shared->has_masked_proc && number == SYS_getdents64)
		masked_proc_check_listing(args[0]);
	return next(context, number, args);
}
