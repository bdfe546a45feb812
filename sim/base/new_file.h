/* Creates a file that must not exist yet, for example in a directory that only virtual nodes see. */
#ifndef SIM_BASE_NEW_FILE_H
#define SIM_BASE_NEW_FILE_H

#include <fcntl.h>
#include <stdbool.h>
#include <stddef.h>
#include <unistd.h>

/* Returns false and sets errno on failure. */
static inline bool write_new_file(const char *path, const void *bytes, size_t size, mode_t mode)
{
	int fd = open(path, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, mode);
	bool written = fd >= 0 && write(fd, bytes, size) == (ssize_t)size;

	if (fd >= 0)
		close(fd);
	return written;
}

#endif
