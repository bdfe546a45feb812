#include "sim/machine/syscalls/disk_calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <linux/limits.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/uio.h>
#include <sys/un.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/user_memory.h"

#define AT_FILE_POSITION (-1)
#define NUMBER_OF_FCHMODAT2 452 /* older headers lack it */
#define IOV_COUNT_MAX 1024

struct file_call {
	syscall_handler *handler;
	ucontext_t *context;
	long number;
	const long *args;
};

static long make_call(const struct file_call *call)
{
	return call->handler(call->context, call->number, call->args);
}

/* ---- asking votesim ---- */

static const struct disk_condition *condition(void)
{
	return &shared->disks.conditions[node];
}

/* Returns whether the request's file is on the node's disk. Its names are already in the shared state. */
static bool report(enum disk_request_kind kind, long fd, uint64_t offset, uint64_t size, uint32_t flags)
{
	struct shared_disks *disks = &shared->disks;

	disks->request.kind = kind;
	disks->request.flags = flags;
	disks->request.fd = (int32_t)fd;
	disks->request.offset = offset;
	disks->request.size = size;
	disks->slot = (uint32_t)((thread_data()->spawned ? thread_data()->spawned : my_slot()) - shared->threads);
	atomic_store(&disks->is_pending, 1);
	ring_doorbell();
	while (atomic_load(&disks->is_pending))
		K(futex, &disks->is_pending, FUTEX_WAIT, 1);
	return disks->is_on_disk;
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
	return shared->disks.is_on_disk;
}

static bool is_healthy(void)
{
	return !condition()->flush_ns && !condition()->is_full && !condition()->error;
}

/* Saves a request: on a healthy disk nothing depends on the answer, and votesim ignores other files. */
static bool may_be_on_disk(long fd)
{
	if (!is_healthy())
		return is_on_disk(fd);
	return descriptor_kind(fd) == DESCRIPTOR_FILE && descriptor_place(fd) != PLACE_ELSEWHERE;
}

/* For a change that votesim cannot undo: as if the file system had committed its journal just then. */
static long commit_after(const struct file_call *call)
{
	const long result = make_call(call);

	if (result >= 0)
		report(DISK_COMMIT, -1, 0, 0, 0);
	return result;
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
		yield_turn(start_ns + condition()->flush_ns, WAIT_TIME, "for its slow disk");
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

static long flush_descriptor(const struct file_call *call, enum disk_request_kind kind, uint32_t flags)
{
	const long result = make_call(call), fd = (int)call->args[0];

	return result == 0 && (kind == DISK_SYNC ? is_on_disk(fd) : may_be_on_disk(fd))
		       ? flush(kind, fd, 0, DISK_WHOLE_FILE, flags)
		       : result;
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

struct write {
	long fd, offset; /* or AT_FILE_POSITION */
	uint64_t size;
	long flags; /* of pwritev2() */
};

static long open_flags_of(const struct write *write)
{
	return K(fcntl, write->fd, F_GETFL) | (write->flags & RWF_APPEND ? O_APPEND : 0) |
	       (write->flags & RWF_DSYNC ? O_DSYNC : 0) | (write->flags & RWF_SYNC ? O_SYNC : 0);
}

/* Returns 0 or -errno. It resolves the write's offset. */
static long before_write(struct write *write, long flags)
{
	struct stat file = {0};

	if (flags & O_APPEND || condition()->is_full)
		K(fstat, write->fd, &file);
	if (flags & O_APPEND)
		write->offset = file.st_size;
	else if (write->offset == AT_FILE_POSITION)
		write->offset = K(lseek, write->fd, 0, SEEK_CUR);
	if ((flags & O_ACCMODE) == O_RDONLY || write->offset < 0 || !write->size)
		return 0;
	if (condition()->error == EROFS)
		return -EROFS;
	if (condition()->is_full && (uint64_t)write->offset + write->size > (uint64_t)file.st_size)
		return -ENOSPC;
	report_descriptor(DISK_WRITE, write->fd, (uint64_t)write->offset, write->size, 0);
	return 0;
}

static long after_write(const struct write *write, long flags, uint64_t written)
{
	if (!(flags & O_DSYNC)) /* O_SYNC includes this bit */
		return 0;
	return flush(DISK_FLUSH, write->fd, (uint64_t)write->offset, written,
		     (flags & O_SYNC) == O_SYNC ? 0 : DISK_DATA_ONLY);
}

static long write_file(const struct file_call *call, struct write write)
{
	long flags, error, result;

	if (!may_be_on_disk(write.fd))
		return make_call(call);
	flags = open_flags_of(&write);
	error = before_write(&write, flags);
	result = error ? error : make_call(call);
	error = result > 0 ? after_write(&write, flags, (uint64_t)result) : 0;
	return error ? error : result;
}

/* 0 if the kernel will refuse the vector. */
static uint64_t vector_size(long address, long count)
{
	const struct iovec *vector = (const struct iovec *)address;
	uint64_t size = 0;

	if (count < 0 || count > IOV_COUNT_MAX || !can_read(vector, (size_t)count * sizeof *vector))
		return 0;
	for (long i = 0; i < count; i++)
		size += vector[i].iov_len;
	return size;
}

static long offset_at(long address)
{
	return address && can_read((void *)address, sizeof(long)) ? *(const long *)address : AT_FILE_POSITION;
}

static bool is_aio_write(const struct iocb *request, struct write *write)
{
	const bool is_vector = request->aio_lio_opcode == IOCB_CMD_PWRITEV;

	*write = (struct write){request->aio_fildes, request->aio_offset,
				is_vector ? vector_size((long)request->aio_buf, (long)request->aio_nbytes)
					  : request->aio_nbytes,
				request->aio_rw_flags};
	return (is_vector || request->aio_lio_opcode == IOCB_CMD_PWRITE) && is_on_disk(write->fd);
}

long disk_before_aio(const struct iocb *request)
{
	const bool is_data_only = request->aio_lio_opcode == IOCB_CMD_FDSYNC;
	struct write write;

	if ((is_data_only || request->aio_lio_opcode == IOCB_CMD_FSYNC) && is_on_disk(request->aio_fildes))
		return flush(DISK_FLUSH, request->aio_fildes, 0, DISK_WHOLE_FILE, is_data_only ? DISK_DATA_ONLY : 0);
	return is_aio_write(request, &write) ? before_write(&write, open_flags_of(&write)) : 0;
}

long disk_after_aio(const struct iocb *request)
{
	struct write write;

	return is_aio_write(request, &write) ? after_write(&write, open_flags_of(&write), write.size) : 0;
}

static long map_file(const struct file_call *call)
{
	const long *args = call->args, result = make_call(call);

	if (result >= 0 && args[2] & PROT_WRITE && args[3] & MAP_SHARED && !(args[3] & MAP_ANONYMOUS) &&
	    is_on_disk((int)args[4]))
		report(DISK_MAP, (int)args[4], (uint64_t)args[5], (uint64_t)args[1], 0);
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

	return finish(call, size >= 0 && is_on_disk(fd) && report(kind, fd, 0, (uint64_t)size, 0),
		      call->number == SYS_fallocate);
}

/* The descriptor is closed before the call, which may need the lowest free number. */
static long change_path(const struct file_call *call, enum disk_request_kind kind, long dirfd, long path,
			long at_flags, long size)
{
	const bool is_dirfd = at_flags & AT_EMPTY_PATH && can_read((void *)path, 1) && !*(const char *)path;
	const long fd = is_dirfd ? K(fcntl, dirfd, F_DUPFD_CLOEXEC, 0)
				 : K(openat, dirfd, path,
				     O_PATH | O_CLOEXEC | (at_flags & AT_SYMLINK_NOFOLLOW ? O_NOFOLLOW : 0));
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
	struct stat file = {0};

	if (args[2] < 0 || args[3] <= 0 || !is_on_disk(fd) || K(fstat, fd, &file) != 0)
		return make_call(call);
	if (args[1] & FALLOC_FL_PUNCH_HOLE) {
		if (condition()->error == EROFS)
			return -EROFS;
		report(DISK_WRITE, fd, (uint64_t)args[2], (uint64_t)args[3], 0);
		return commit_after(call);
	}
	if (args[3] <= file.st_size - args[2])
		return make_call(call);
	if (args[1])
		return condition()->is_full ? -ENOSPC : make_call(call);
	return change_descriptor(call, DISK_RESIZE, (long)((uint64_t)args[2] + (uint64_t)args[3]));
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
	long result, fd;

	if (!is_healthy())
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

static long report_space(const struct file_call *call)
{
	const long result = make_call(call);
	struct statfs *status = (struct statfs *)call->args[1];
	long fd;

	if (result != 0 || !condition()->is_full)
		return result;
	fd = call->number == SYS_fstatfs ? K(fcntl, call->args[0], F_DUPFD_CLOEXEC, 0)
					 : K(openat, AT_FDCWD, call->args[0], O_PATH | O_CLOEXEC);
	if (fd < 0)
		return result;
	if (report(DISK_LOCATE, fd, 0, 0, 0))
		status->f_bfree = status->f_bavail = 0;
	K(close, fd);
	return result;
}

/* ---- routing ---- */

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
	case SYS_setxattr:
	case SYS_lsetxattr:
	case SYS_fsetxattr:
	case SYS_removexattr:
	case SYS_lremovexattr:
	case SYS_fremovexattr:
		return commit_after(call);
	case SYS_statfs:
	case SYS_fstatfs:
		return report_space(call);
	default:
		return make_call(call);
	}
}

long disk_call(syscall_handler *handler, ucontext_t *context, long number, const long args[6])
{
	const struct file_call call = {handler, context, number, args};
	const long fd = (int)args[0];

	switch (number) {
	case SYS_write:
		return write_file(&call, (struct write){fd, AT_FILE_POSITION, (uint64_t)args[2], 0});
	case SYS_pwrite64:
		return write_file(&call, (struct write){fd, args[3], (uint64_t)args[2], 0});
	case SYS_writev:
		return write_file(&call, (struct write){fd, AT_FILE_POSITION, vector_size(args[1], args[2]), 0});
	case SYS_pwritev:
		return write_file(&call, (struct write){fd, args[3], vector_size(args[1], args[2]), 0});
	case SYS_pwritev2:
		return write_file(&call, (struct write){fd, args[3], vector_size(args[1], args[2]), args[5]});
	case SYS_sendfile:
		return write_file(&call, (struct write){fd, AT_FILE_POSITION, (uint64_t)args[3], 0});
	case SYS_splice:
	case SYS_copy_file_range:
		return write_file(&call, (struct write){(int)args[2], offset_at(args[3]), (uint64_t)args[4], 0});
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
