/* Writes a small file with one write(2), for example in a directory that only virtual nodes see, or in /proc. */
#ifndef SIM_BASE_NEW_FILE_H
#define SIM_BASE_NEW_FILE_H

#include <fcntl.h>
#include <stdbool.h>
#include <stddef.h>
#include <unistd.h>

/* `flags` and `mode` are for open(2). Returns false and sets errno on failure. */
static inline bool write_file_once(const char *path, const void *bytes, size_t size, int flags, mode_t mode)
{
	int fd = open(path, flags | O_WRONLY | O_CLOEXEC, mode);
	bool written = fd >= 0 && write(fd, bytes, size) == (ssize_t)size;

	if (fd >= 0)
		close(fd);
	return written;
}

/* The file must not exist yet. */
static inline bool write_new_file(const char *path, const void *bytes, size_t size, mode_t mode)
{
	return write_file_once(path, bytes, size, O_CREAT | O_EXCL, mode);
}

#endif
