#include "sim/machine/syscalls/disk_calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/file_writes.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/user_memory.h"

#define MASK_OF_MOUNT_ID 0x1000u
#define OFFSET_OF_MOUNT_ID 0x90u

struct file_call {
	syscall_handler *handler;
	ucontext_t *context;
	long number;
	const long *args;
};

static bool has_disk_mapping; /* a shared one, which may be made writable or larger */

static long make_call(const struct file_call *call)
{
	return call->handler(call->context, call->number, call->args);
}

/* ---- asking votesim ---- */

static const struct disk_condition *condition(void)
{
	return &shared->disks.conditions[node];
}

static bool is_healthy(void)
{
	return disk_is_healthy(condition());
}

static bool is_in_memory(long fd)
{
	const uint32_t *mounts = shared->disks.shortcuts[node].memory_mounts;
	struct statx status = {0};
	uint64_t id;

	if (fd < 0 || !*mounts || K(statx, fd, "", AT_EMPTY_PATH, MASK_OF_MOUNT_ID, &status) != 0 ||
	    !(status.stx_mask & MASK_OF_MOUNT_ID))
		return false;
	memcpy(&id, (const char *)&status + OFFSET_OF_MOUNT_ID, sizeof id);
	for (uint32_t i = 0; i < DISK_MEMORY_MOUNTS && mounts[i]; i++)
		if (mounts[i] == id)
			return true;
	return false;
}

/* Returns the answer, usually whether the request's file is on the node's disk. Its names are already in the shared state. */
static bool report(enum disk_request_kind kind, long fd, uint64_t offset, uint64_t size, uint32_t flags)
{
	struct shared_disks *disks = &shared->disks;

	disks->answer = false;
	if (is_healthy() && is_in_memory(fd))
		return false;
	disks->request.kind = kind;
	disks->request.flags = flags;
	disks->request.fd = (int32_t)fd;
	disks->request.offset = offset;
	disks->request.size = size;
	disks->slot = caller_slot_index();
	await_scheduler(&disks->is_pending);
	return disks->answer;
}

static void report_descriptor(enum disk_request_kind kind, long fd, uint64_t offset, uint64_t size, uint32_t flags)
{
	descriptor_set_place(fd, report(kind, fd, offset, size, flags) ? PLACE_DISK : PLACE_ELSEWHERE);
}

static bool is_on_disk(long fd)
{
	if (descriptor_kind(fd) != DESCRIPTOR_FILE)
		return false;
	if (descriptor_place(fd) != PLACE_UNKNOWN)
		return descriptor_place(fd) == PLACE_DISK;
	report_descriptor(DISK_LOCATE, fd, 0, 0, 0);
	return shared->disks.answer;
}

/* Saves a request: on a healthy disk nothing depends on the answer, and votesim ignores other files. */
static bool may_be_on_disk(long fd)
{
	if (!is_healthy())
		return is_on_disk(fd);
	return descriptor_kind(fd) == DESCRIPTOR_FILE && descriptor_place(fd) != PLACE_ELSEWHERE;
}

/* An O_PATH descriptor, or -errno. With AT_EMPTY_PATH, a path that is empty or NULL stands for dirfd. */
static long open_target(long dirfd, long path, long at_flags)
{
	if (at_flags & AT_EMPTY_PATH && (!path || (can_read((void *)path, 1) && !*(const char *)path)))
		return K(fcntl, dirfd, F_DUPFD_CLOEXEC, 0);
	return K(openat, dirfd, path, O_PATH | O_CLOEXEC | (at_flags & AT_SYMLINK_NOFOLLOW ? O_NOFOLLOW : 0));
}

/* `flags` are those of the request. */
static bool target_is_on_disk(long dirfd, long path, long at_flags, uint32_t flags)
{
	const long fd = open_target(dirfd, path, at_flags);
	const bool is_found = fd >= 0 && report(DISK_LOCATE, fd, 0, 0, flags);

	if (fd >= 0)
		K(close, fd);
	return is_found;
}

static bool is_read_only(long dirfd, long path, long at_flags)
{
	return condition()->error == EROFS && target_is_on_disk(dirfd, path, at_flags, 0);
}

/* For a change that votesim cannot undo: as if the file system had committed its journal just then. */
static long commit_after(const struct file_call *call)
{
	const long result = make_call(call);

	if (result >= 0)
		report(DISK_COMMIT, -1, 0, 0, 0);
	return result;
}

void disk_commit(void)
{
	if (shared->disks.is_used)
		report(DISK_COMMIT, -1, 0, 0, 0);
}

/* After the request that announces the call's change. */
static long finish(const struct file_call *call, bool was_on_disk, bool needs_space)
{
	long result;

	if (!was_on_disk)
		return make_call(call);
	result = condition()->error == EROFS           ? -EROFS
		 : needs_space && condition()->is_full ? -ENOSPC
						       : make_call(call);
	report(DISK_FINISH, -1, 0, 0, result < 0 ? DISK_FAILS : 0);
	return result;
}

/* ---- flushing ---- */

/* No signal interrupts it. Nothing is durable before it ends. Returns the flush's flag for a failure. */
static uint32_t await_disk(void)
{
	const uint64_t start_ns = now_ns();

	while (now_ns() < start_ns + condition()->flush_ns) {
		my_slot()->is_flushing = 1;
		yield_turn(start_ns + condition()->flush_ns, WAIT_TIME, "for its slow disk");
		spin_end_flush();
		(void)pending_signal();
	}
	return condition()->error ? DISK_FAILS : 0;
}

static long flush(enum disk_request_kind kind, long fd, uint64_t offset, uint64_t size, uint32_t flags)
{
	flags |= await_disk();
	report(kind, fd, offset, size, flags);
	return -(long)condition()->error;
}

/* For a file that is not on the disk: votesim warns if a fault meets only such files. */
static void report_missed_flush(long fd)
{
	if (!is_healthy() && descriptor_kind(fd) == DESCRIPTOR_FILE)
		report(DISK_FLUSH, fd, 0, 0, 0);
}

static long flush_descriptor(const struct file_call *call, enum disk_request_kind kind, uint32_t flags)
{
	const long result = make_call(call), fd = (int)call->args[0];

	if (result != 0)
		return result;
	if (kind == DISK_SYNC ? is_on_disk(fd) : may_be_on_disk(fd))
		return flush(kind, fd, 0, DISK_WHOLE_FILE, flags);
	if (kind == DISK_FLUSH)
		report_missed_flush(fd);
	return 0;
}

static long flush_mapping(const struct file_call *call)
{
	const uint64_t start = (uint64_t)call->args[0], size = (uint64_t)call->args[1];
	const long result = make_call(call);

	if (result != 0 || !(call->args[2] & MS_SYNC) || !report(DISK_LOCATE_MAPPING, -1, start, size, 0))
		return result;
	return flush(DISK_FLUSH_MAPPING, -1, start, size, DISK_DATA_ONLY);
}

/* ---- writing ---- */

/* Returns 0 or -errno. */
static long check_writable(long fd, uint64_t offset, uint64_t size)
{
	if (condition()->error == EROFS)
		return -EROFS;
	return condition()->is_full && size && report(DISK_NEEDS_SPACE, fd, offset, size, 0) ? -ENOSPC : 0;
}

static bool is_append(const struct file_write *write, long flags)
{
	struct stat file = {0};

	return flags & O_APPEND || (K(fstat, write->fd, &file) == 0 && file.st_size == write->offset);
}

static void report_write(const struct file_write *write, long flags)
{
	const struct disk_shortcuts *shortcuts = &shared->disks.shortcuts[node];
	const bool may_skip = shortcuts->epoch && is_healthy() && is_append(write, flags);

	if (may_skip && descriptor_append_epoch(write->fd) == shortcuts->epoch && now_ns() < shortcuts->until_ns)
		return;
	report_descriptor(DISK_WRITE, write->fd, (uint64_t)write->offset, write->size, 0);
	descriptor_set_append_epoch(write->fd, may_skip ? shortcuts->epoch : 0);
}

/* Returns 0 or -errno. `flags` are those of resolve_write(). */
static long before_write(const struct file_write *write, long flags)
{
	long error;

	if ((flags & O_ACCMODE) == O_RDONLY || write->offset < 0 || !write->size)
		return 0;
	error = check_writable(write->fd, (uint64_t)write->offset, write->size);
	if (!error)
		report_write(write, flags);
	return error;
}

static long after_write(const struct file_write *write, long flags, uint64_t written)
{
	if (!(flags & O_DSYNC)) /* O_SYNC includes this bit */
		return 0;
	return flush(DISK_FLUSH, write->fd, (uint64_t)write->offset, written,
		     (flags & O_SYNC) == O_SYNC ? 0 : DISK_DATA_ONLY);
}

static long write_file(const struct file_call *call, struct file_write *write)
{
	long flags, error, result;

	if (!may_be_on_disk(write->fd)) {
		if (!is_healthy() && resolve_write(write) & O_DSYNC)
			report_missed_flush(write->fd);
		return make_call(call);
	}
	flags = resolve_write(write);
	error = before_write(write, flags);
	result = error ? error : make_call(call);
	error = result > 0 ? after_write(write, flags, (uint64_t)result) : 0;
	return error ? error : result;
}

long disk_before_aio(const struct iocb *request)
{
	const bool is_data_only = request->aio_lio_opcode == IOCB_CMD_FDSYNC;
	struct file_write write;

	if ((is_data_only || request->aio_lio_opcode == IOCB_CMD_FSYNC) && is_on_disk(request->aio_fildes))
		return flush(DISK_FLUSH, request->aio_fildes, 0, DISK_WHOLE_FILE, is_data_only ? DISK_DATA_ONLY : 0);
	if (!describe_aio_write(request, &write) || !is_on_disk(write.fd))
		return 0;
	return before_write(&write, resolve_write(&write));
}

long disk_after_aio(const struct iocb *request)
{
	struct file_write write;
	long flags;

	if (!describe_aio_write(request, &write) || !is_on_disk(write.fd))
		return 0;
	flags = resolve_write(&write);
	write.offset -= flags & O_APPEND ? (long)write.size : 0;
	return after_write(&write, flags, write.size);
}

static long map_file(const struct file_call *call)
{
	const long *args = call->args, fd = (int)args[4], result = make_call(call);

	if (result < 0 || !(args[3] & MAP_SHARED) || args[3] & MAP_ANONYMOUS ||
	    (K(fcntl, fd, F_GETFL) & O_ACCMODE) != O_RDWR || !is_on_disk(fd))
		return result;
	has_disk_mapping = true;
	if (args[2] & PROT_WRITE)
		report(DISK_MAP, fd, (uint64_t)args[5], (uint64_t)args[1], 0);
	return result;
}

/* mprotect(2), mremap(2) and the like. */
static long change_mapping(const struct file_call *call)
{
	const long *args = call->args, result = make_call(call);

	if (result < 0 || !has_disk_mapping)
		return result;
	if (call->number == SYS_mremap)
		report(DISK_REMAP, -1, (uint64_t)result, (uint64_t)args[2], 0);
	else if (call->number == SYS_remap_file_pages || args[2] & PROT_WRITE)
		report(DISK_REMAP, -1, (uint64_t)args[0], (uint64_t)args[1], 0);
	return result;
}

/* ---- sizes and attributes ---- */

static bool is_out_of_descriptors(long fd)
{
	return fd == -EMFILE || fd == -ENFILE;
}

static long change_descriptor(const struct file_call *call, enum disk_request_kind kind, long size)
{
	const long fd = (int)call->args[0];

	return finish(call, size >= 0 && is_on_disk(fd) && report(kind, fd, 0, (uint64_t)size, 0), false);
}

/* The descriptor is closed before the call, which may need the lowest free number. */
static long change_path(const struct file_call *call, enum disk_request_kind kind, long dirfd, long path,
			long at_flags, long size)
{
	const long fd = open_target(dirfd, path, at_flags);
	bool was_on_disk;

	if (fd < 0)
		return is_out_of_descriptors(fd) ? commit_after(call) : make_call(call);
	was_on_disk = size >= 0 && report(kind, fd, 0, (uint64_t)size, 0);
	K(close, fd);
	return finish(call, was_on_disk, false);
}

static long allocate_range(const struct file_call *call)
{
	const long *args = call->args, fd = (int)args[0];
	const uint64_t offset = (uint64_t)args[2], size = (uint64_t)args[3];
	const bool punches = args[1] & FALLOC_FL_PUNCH_HOLE;
	struct stat file = {0};
	long result;

	if (args[2] < 0 || args[3] <= 0 || !is_on_disk(fd) || K(fstat, fd, &file) != 0)
		return make_call(call);
	result = check_writable(fd, offset, punches ? 0 : size);
	if (result)
		return result;
	if (punches) {
		report(DISK_PUNCH, fd, offset, size, 0);
		return commit_after(call);
	}
	if (args[1] || offset + size <= (uint64_t)file.st_size)
		result = make_call(call);
	else
		result = change_descriptor(call, DISK_RESIZE, (long)(offset + size));
	if (result == 0)
		report(DISK_RESERVE, fd, offset, size, 0);
	return result;
}

/* Timestamps are not rolled back, so only a read-only disk matters. */
static long change_times(const struct file_call *call, long dirfd, long path, long at_flags)
{
	return is_read_only(dirfd, path, path ? at_flags : AT_EMPTY_PATH) ? -EROFS : make_call(call);
}

static long change_extended_attribute(const struct file_call *call, long dirfd, long path, long at_flags)
{
	return is_read_only(dirfd, path, at_flags) ? -EROFS : commit_after(call);
}

/* ---- names ---- */

/* Opens the directory of `path`, and stores its last component. Returns the descriptor or -errno. */
static long open_parent(long dirfd, const char *path, char name[DISK_NAME_SIZE])
{
	char parent[PATH_MAX + 1];
	size_t end = 0, start;

	while (end < PATH_MAX && can_read(path + end, 1) && path[end])
		end++;
	if (end == PATH_MAX || !can_read(path + end, 1))
		return -EFAULT;
	while (end && path[end - 1] == '/')
		end--;
	for (start = end; start && path[start - 1] != '/';)
		start--;
	if (start == end || end - start >= DISK_NAME_SIZE)
		return -ENOENT;
	memcpy(name, path + start, end - start);
	name[end - start] = '\0';
	memcpy(parent, path, start);
	memcpy(parent + start, ".", 2);
	return K(openat, dirfd, parent, O_PATH | O_DIRECTORY | O_CLOEXEC);
}

static long change_name(const struct file_call *call, enum disk_request_kind kind, long dirfd, long path)
{
	const long fd = open_parent(dirfd, (const char *)path, shared->disks.request.name);
	bool was_on_disk;

	if (fd < 0)
		return is_out_of_descriptors(fd) ? commit_after(call) : make_call(call);
	was_on_disk = report(kind, fd, 0, 0, 0);
	K(close, fd);
	return finish(call, was_on_disk, call->number == SYS_mkdir || call->number == SYS_mkdirat);
}

/* A creation destroys nothing, so one request after it is enough. */
static long create_name(const struct file_call *call, long dirfd, long path)
{
	struct stat existing;
	long result, fd;

	if (!is_healthy() && K(newfstatat, dirfd, path, &existing, AT_SYMLINK_NOFOLLOW) != 0) /* else EEXIST */
		return change_name(call, DISK_CREATE, dirfd, path);
	result = make_call(call);
	fd = result < 0 ? result : open_parent(dirfd, (const char *)path, shared->disks.request.name);
	if (fd >= 0) {
		report(DISK_CREATE, fd, 0, 0, DISK_IS_DONE);
		K(close, fd);
	} else if (result >= 0 && is_out_of_descriptors(fd)) {
		report(DISK_COMMIT, -1, 0, 0, 0);
	}
	return result;
}

static long rename_file(const struct file_call *call, const long from[2], const long to[2], long flags)
{
	struct disk_request *request = &shared->disks.request;
	const long fd = open_parent(from[0], (const char *)from[1], request->name);
	const long to_fd = open_parent(to[0], (const char *)to[1], request->to_name);
	bool was_on_disk;

	request->to_fd = (int32_t)to_fd;
	was_on_disk =
		fd >= 0 && to_fd >= 0 && report(DISK_RENAME, fd, 0, 0, flags & RENAME_EXCHANGE ? DISK_EXCHANGES : 0);
	if (fd >= 0)
		K(close, fd);
	if (to_fd >= 0)
		K(close, to_fd);
	if (is_out_of_descriptors(fd) || is_out_of_descriptors(to_fd))
		return commit_after(call);
	return finish(call, was_on_disk, false);
}

static long open_file(const struct file_call *call, long dirfd, long path, long flags)
{
	const bool is_read_only_disk = condition()->error == EROFS && (flags & O_ACCMODE) != O_RDONLY;
	struct stat file = {0};

	if (flags & O_PATH || !(flags & (O_CREAT | O_TRUNC) || is_read_only_disk))
		return make_call(call);
	if ((flags & O_TMPFILE) == O_TMPFILE)
		return is_read_only(dirfd, path, 0) ? -EROFS : make_call(call);
	if (K(newfstatat, dirfd, path, &file, 0) != 0) {
		if (!(flags & O_CREAT))
			return make_call(call);
		if (K(newfstatat, dirfd, path, &file, AT_SYMLINK_NOFOLLOW) == 0) /* it creates a link's target */
			return commit_after(call);
		return create_name(call, dirfd, path);
	}
	if (!S_ISREG(file.st_mode) || !((flags & O_TRUNC && file.st_size) || is_read_only_disk))
		return make_call(call);
	return change_path(call, DISK_RESIZE, dirfd, path, 0, 0);
}

static long bind_socket(const struct file_call *call)
{
	const struct sockaddr_un *address = (const struct sockaddr_un *)call->args[1];
	const size_t size = (uint32_t)call->args[2], path_at = offsetof(struct sockaddr_un, sun_path);
	char path[sizeof address->sun_path + 1] = "";

	if (size <= path_at || size > sizeof *address || !can_read(address, size) || address->sun_family != AF_UNIX)
		return make_call(call);
	memcpy(path, address->sun_path, size - path_at);
	return create_name(call, AT_FDCWD, (long)path);
}

/* ---- what programs learn of a fault ---- */

static long report_space(const struct file_call *call, long dirfd, long path)
{
	const long result = make_call(call);
	struct statfs *status = (struct statfs *)call->args[1];

	if (result != 0 || !(condition()->is_full || condition()->error == EROFS) ||
	    !target_is_on_disk(dirfd, path, AT_EMPTY_PATH, DISK_ONLY_LOOKS))
		return result;
	if (condition()->is_full)
		status->f_bfree = status->f_bavail = 0;
	if (condition()->error == EROFS)
		status->f_flags |= ST_RDONLY;
	return 0;
}

static long check_access(const struct file_call *call, long dirfd, long path, long mode, long at_flags)
{
	const long result = make_call(call);

	return result == 0 && mode & W_OK && condition()->error == EROFS &&
			       target_is_on_disk(dirfd, path, at_flags, DISK_ONLY_LOOKS)
		       ? -EROFS
		       : result;
}

/* ---- routing ---- */

static long route_unjournalled(const struct file_call *call)
{
	const long *args = call->args;

	switch (call->number) {
	case SYS_utime:
	case SYS_utimes:
		return change_times(call, AT_FDCWD, args[0], 0);
	case SYS_futimesat:
	case SYS_utimensat:
		return change_times(call, args[0], args[1], call->number == SYS_utimensat ? args[3] : 0);
	case SYS_setxattr:
	case SYS_removexattr:
		return change_extended_attribute(call, AT_FDCWD, args[0], 0);
	case SYS_lsetxattr:
	case SYS_lremovexattr:
		return change_extended_attribute(call, AT_FDCWD, args[0], AT_SYMLINK_NOFOLLOW);
	case SYS_fsetxattr:
	case SYS_fremovexattr:
		return change_extended_attribute(call, args[0], 0, AT_EMPTY_PATH);
	case NUMBER_OF_SETXATTRAT:
	case NUMBER_OF_REMOVEXATTRAT:
		return change_extended_attribute(call, args[0], args[1], args[2]);
	case SYS_statfs:
		return report_space(call, AT_FDCWD, args[0]);
	case SYS_fstatfs:
		return report_space(call, args[0], 0);
	case SYS_access:
		return check_access(call, AT_FDCWD, args[0], args[1], 0);
	case SYS_faccessat:
	case SYS_faccessat2:
		return check_access(call, args[0], args[1], args[2], call->number == SYS_faccessat2 ? args[3] : 0);
	default:
		return make_call(call);
	}
}

static long route_metadata(const struct file_call *call)
{
	const long *args = call->args;

	switch (call->number) {
	case SYS_open:
		return open_file(call, AT_FDCWD, args[0], args[1]);
	case SYS_creat:
		return open_file(call, AT_FDCWD, args[0], O_CREAT | O_WRONLY | O_TRUNC);
	case SYS_openat:
		return open_file(call, args[0], args[1], args[2]);
	case SYS_openat2:
		return open_file(call, args[0], args[1],
				 can_read((void *)args[2], sizeof(long)) ? *(long *)args[2] : 0);
	case SYS_mkdir:
	case SYS_mknod:
		return create_name(call, AT_FDCWD, args[0]);
	case SYS_mkdirat:
	case SYS_mknodat:
		return create_name(call, args[0], args[1]);
	case SYS_link:
	case SYS_symlink:
		return create_name(call, AT_FDCWD, args[1]);
	case SYS_symlinkat:
		return create_name(call, args[1], args[2]);
	case SYS_linkat:
		return create_name(call, args[2], args[3]);
	case SYS_bind:
		return bind_socket(call);
	case SYS_unlink:
	case SYS_rmdir:
		return change_name(call, DISK_REMOVE, AT_FDCWD, args[0]);
	case SYS_unlinkat:
		return change_name(call, DISK_REMOVE, args[0], args[1]);
	case SYS_rename:
		return rename_file(call, (const long[]){AT_FDCWD, args[0]}, (const long[]){AT_FDCWD, args[1]}, 0);
	case SYS_renameat:
	case SYS_renameat2:
		return rename_file(call, args, args + 2, call->number == SYS_renameat2 ? args[4] : 0);
	case SYS_truncate:
		return change_path(call, DISK_RESIZE, AT_FDCWD, args[0], 0, args[1]);
	case SYS_ftruncate:
		return change_descriptor(call, DISK_RESIZE, args[1]);
	case SYS_fallocate:
		return allocate_range(call);
	case SYS_fchmod:
	case SYS_fchown:
		return change_descriptor(call, DISK_ATTRIBUTES, 0);
	case SYS_chmod:
	case SYS_chown:
		return change_path(call, DISK_ATTRIBUTES, AT_FDCWD, args[0], 0, 0);
	case SYS_lchown:
		return change_path(call, DISK_ATTRIBUTES, AT_FDCWD, args[0], AT_SYMLINK_NOFOLLOW, 0);
	case SYS_fchmodat:
		return change_path(call, DISK_ATTRIBUTES, args[0], args[1], 0, 0);
	case NUMBER_OF_FCHMODAT2:
		return change_path(call, DISK_ATTRIBUTES, args[0], args[1], args[3], 0);
	case SYS_fchownat:
		return change_path(call, DISK_ATTRIBUTES, args[0], args[1], args[4], 0);
	default:
		return route_unjournalled(call);
	}
}

/* After each step that changes the disk's condition, votesim learns anew which files the program uses. */
static void follow_condition(void)
{
	static uint32_t seen_changes;

	if (seen_changes != condition()->changes)
		forget_descriptor_places();
	seen_changes = condition()->changes;
}

long disk_call(syscall_handler *handler, ucontext_t *context, long number, const long args[6])
{
	const struct file_call call = {handler, context, number, args};
	struct file_write write;

	follow_condition();
	if (describe_write(number, args, &write))
		return write_file(&call, &write);
	switch (number) {
	case SYS_mprotect:
	case SYS_pkey_mprotect:
	case SYS_mremap:
	case SYS_remap_file_pages:
		return change_mapping(&call);
	case SYS_mmap:
		return map_file(&call);
	case SYS_fsync:
		return flush_descriptor(&call, DISK_FLUSH, 0);
	case SYS_fdatasync:
		return flush_descriptor(&call, DISK_FLUSH, DISK_DATA_ONLY);
	case SYS_syncfs:
		return flush_descriptor(&call, DISK_SYNC, 0);
	case SYS_sync:
		(void)flush(DISK_SYNC, -1, 0, 0, 0); /* it reports no error */
		return 0;
	case SYS_msync:
		return flush_mapping(&call);
	default:
		return route_metadata(&call);
	}
}
