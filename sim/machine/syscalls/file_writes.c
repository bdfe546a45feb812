#include "sim/machine/syscalls/file_writes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/user_memory.h"

#define IOV_COUNT_MAX 1024
#define TRANSFER_MAX 0x7ffff000u /* Linux moves no more in one call */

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

/* Programs ask to copy far more than the source has. */
static uint64_t copy_size(long source, long offset_address, uint64_t size)
{
	long offset = offset_at(offset_address), available;
	struct stat file = {0};

	K(fstat, source, &file);
	if (S_ISFIFO(file.st_mode)) {
		available = K(fcntl, source, F_GETPIPE_SZ);
	} else if (S_ISREG(file.st_mode) && file.st_size) { /* files of /proc claim to be empty */
		offset = offset == AT_FILE_POSITION ? K(lseek, source, 0, SEEK_CUR) : offset;
		available = offset >= 0 && offset < file.st_size ? file.st_size - offset : 0;
	} else {
		available = S_ISREG(file.st_mode) ? PAGE_BYTES : TRANSFER_MAX;
	}
	return size < (uint64_t)available ? size : (uint64_t)available;
}

static bool is_file(long fd)
{
	return descriptor_kind((int)fd) == DESCRIPTOR_FILE;
}

bool describe_write(long number, const long args[6], struct file_write *write)
{
	const long fd = (int)args[number == SYS_splice || number == SYS_copy_file_range ? 2 : 0];

	*write = (struct file_write){.fd = fd, .offset = AT_FILE_POSITION};
	switch (number) {
	case SYS_pwrite64:
		write->offset = args[3];
		/* fall through */
	case SYS_write:
		write->size = (uint64_t)args[2];
		return is_file(fd);
	case SYS_pwritev2:
		write->flags = args[5];
		/* fall through */
	case SYS_pwritev:
		write->offset = args[3];
		/* fall through */
	case SYS_writev:
		if (!is_file(fd))
			return false;
		write->size = vector_size(args[1], args[2]);
		return true;
	case SYS_sendfile:
		if (!is_file(fd))
			return false;
		write->size = copy_size((int)args[1], args[2], (uint64_t)args[3]);
		return true;
	case SYS_splice:
	case SYS_copy_file_range:
		if (!is_file(fd))
			return false;
		write->offset = offset_at(args[3]);
		write->size = copy_size((int)args[0], args[1], (uint64_t)args[4]);
		return true;
	default:
		return false;
	}
}

bool describe_aio_write(const struct iocb *request, struct file_write *write)
{
	const bool is_vector = request->aio_lio_opcode == IOCB_CMD_PWRITEV;

	*write = (struct file_write){request->aio_fildes, request->aio_offset,
				     is_vector ? vector_size((long)request->aio_buf, (long)request->aio_nbytes)
					       : request->aio_nbytes,
				     request->aio_rw_flags};
	return (is_vector || request->aio_lio_opcode == IOCB_CMD_PWRITE) && is_file(write->fd);
}

long resolve_write(struct file_write *write)
{
	const long flags = K(fcntl, write->fd, F_GETFL) | (write->flags & RWF_APPEND ? O_APPEND : 0) |
			   (write->flags & RWF_DSYNC ? O_DSYNC : 0) | (write->flags & RWF_SYNC ? O_SYNC : 0);
	struct stat file = {0};

	if (flags & O_APPEND) {
		K(fstat, write->fd, &file);
		write->offset = file.st_size;
	} else if (write->offset == AT_FILE_POSITION) {
		write->offset = K(lseek, write->fd, 0, SEEK_CUR);
	}
	return flags;
}
