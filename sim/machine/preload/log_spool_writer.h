/* The writing end of log_spool.h. One file of each engine includes it, and defines SPOOL_CALL() as a raw system call. */
#ifndef SIM_MACHINE_PRELOAD_LOG_SPOOL_WRITER_H
#define SIM_MACHINE_PRELOAD_LOG_SPOOL_WRITER_H

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "sim/machine/preload/log_spool.h"

struct log_spool_writer {
	char path[512]; /* of the spool */
	struct log_spool_header header;
	struct spooled_file {
		long fd;
		uint64_t device, inode;
	} last[LOG_SPOOL_FILES]; /* a log that was renamed counts until the program reopens it */
};

#ifdef SPOOL_CALL

static inline void log_spool_load(struct log_spool_writer *writer)
{
	const long fd = SPOOL_CALL(openat, AT_FDCWD, writer->path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return;
	if (SPOOL_CALL(read, fd, &writer->header, sizeof writer->header) != sizeof writer->header ||
	    writer->header.count > LOG_SPOOL_FILES)
		writer->header.count = 0;
	SPOOL_CALL(close, fd);
}

/* Its inode is 0 unless it is a regular file. */
static inline struct spooled_file log_spool_inspect(long fd, const char *path)
{
	struct statx file = {0};

	if (SPOOL_CALL(statx, fd, path, AT_EMPTY_PATH, STATX_TYPE | STATX_INO, &file) != 0 || !S_ISREG(file.stx_mode))
		return (struct spooled_file){0};
	return (struct spooled_file){fd, (uint64_t)file.stx_dev_major << 32 | file.stx_dev_minor, file.stx_ino};
}

/* For a daemon that has given up the right to search the log's directory. */
static inline bool log_spool_has_path(long fd, const char *path)
{
	char link[32] = "/proc/thread-self/fd/", target[LOG_SPOOL_PATH_BYTES] = "",
	     *digit = link + sizeof "/proc/thread-self/fd/" - 1;
	size_t same = 0;

	for (long rest = fd; rest >= 10; rest /= 10)
		digit++;
	do
		*digit-- = (char)('0' + fd % 10);
	while (fd /= 10);
	SPOOL_CALL(readlinkat, AT_FDCWD, link, target, sizeof target - 1);
	while (path[same] && path[same] == target[same])
		same++;
	return path[same] == target[same];
}

/* Which log this descriptor writes to; -1: none. */
static inline int log_spool_find(struct log_spool_writer *writer, long fd)
{
	const struct spooled_file file = writer->header.count ? log_spool_inspect(fd, "") : (struct spooled_file){0};

	for (uint32_t i = 0; file.inode && i < writer->header.count; i++) {
		const struct spooled_file named = log_spool_inspect(AT_FDCWD, writer->header.paths[i]);
		struct spooled_file *last = &writer->last[i];

		if (named.inode ? named.inode == file.inode && named.device == file.device
				: log_spool_has_path(fd, writer->header.paths[i]))
			*last = file;
		if (last->fd == fd && last->inode == file.inode && last->device == file.device)
			return (int)i;
	}
	return -1;
}

/* After a write of `size` bytes. The spool is not kept open, because daemons close unknown descriptors. */
static inline void log_spool_copy(struct log_spool_writer *writer, long fd, const struct iovec *parts, size_t size,
				  void (*report_record)(void))
{
	const int file = log_spool_find(writer, fd);
	const long spool =
		file < 0 ? -1 : SPOOL_CALL(openat, AT_FDCWD, writer->path, O_WRONLY | O_APPEND | O_CLOEXEC);

	if (spool < 0)
		return;
	for (;; parts++) {
		struct log_spool_record record = {(uint32_t)file,
						  (uint32_t)(parts->iov_len < size ? parts->iov_len : size)};
		const struct iovec whole[] = {{&record, sizeof record}, {parts->iov_base, record.size}};

		if (SPOOL_CALL(writev, spool, whole, 2) > 0)
			report_record();
		if (parts->iov_len >= size)
			break;
		size -= parts->iov_len;
	}
	SPOOL_CALL(close, spool);
}

#endif

#endif
