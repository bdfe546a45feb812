/* Writes or reads a small file with one system call, for example in /proc, or where only virtual nodes see it. */
#ifndef SIM_BASE_NEW_FILE_H
#define SIM_BASE_NEW_FILE_H

#include <fcntl.h>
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

/* `text` is always terminated, and is "" if the file cannot be read. */
static inline char *read_file_once(const char *path, char *text, size_t size)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t length = fd >= 0 ? read(fd, text, size - 1) : 0;

	if (fd >= 0)
		close(fd);
	text[length > 0 ? length : 0] = '\0';
	return text;
}

#endif
