/* A whole file in memory. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/input_files.h"
#include "sim/base/text_file.h"
#include "sim/base/utf16.h"

static const char *why_missing(const char *path)
{
	struct stat status;

	return !*path                      ? "the file name is empty"
	       : lstat(path, &status) == 0 ? "dangling symbolic link"
					   : "no such file";
}

static int open_it(const char *path, bool regular, const char **why)
{
	int fd = strcmp(path, "-") == 0 && !regular ? dup(STDIN_FILENO)
						    : open(path, O_RDONLY | O_CLOEXEC | (regular ? O_NONBLOCK : 0));
	struct stat status;

	if (fd < 0) {
		*why = errno == ENOENT    ? why_missing(path)
		       : errno == EACCES  ? "permission denied"
		       : errno == ENOTDIR ? "a component of the path is not a directory"
					  : "cannot open the file";
		return -1;
	}
	if (fstat(fd, &status) != 0)
		*why = "cannot open the file";
	else if (S_ISDIR(status.st_mode))
		*why = "is a directory";
	else if (regular && !S_ISREG(status.st_mode))
		*why = "not a regular file";
	else
		return fd;
	(void)close(fd);
	return -1;
}

/* Up to `room` bytes; less only at the end. */
static ssize_t read_all(int fd, char *to, size_t room)
{
	size_t used = 0;

	while (used < room) {
		ssize_t n = read(fd, to + used, room - used);

		if (n == 0)
			break;
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return -1;
		used += (size_t)n;
	}
	return (ssize_t)used;
}

/* Whoever reads a file meets no other encoding of Unicode than UTF-8. */
static char *decoded(char *text, size_t *size, const char **why)
{
	char *utf8;

	if (!utf16_is_marked(text, *size))
		return text;
	utf8 = utf16_to_utf8(text, *size, size);
	if (utf8 == NULL)
		*why = "starts with a UTF-16 byte order mark but is not valid UTF-16: save it as UTF-8";
	free(text);
	return utf8;
}

char *file_read(const char *path, size_t most, bool regular, size_t *size, const char **why)
{
	char *text = file_read_bytes(path, most, regular, size, why);

	return text == NULL ? NULL : decoded(text, size, why);
}

char *file_read_bytes(const char *path, size_t most, bool regular, size_t *size, const char **why)
{
	size_t room = 64u << 10, used = 0;
	int fd = open_it(path, regular, why);
	char *text = NULL, *more;
	ssize_t n;

	if (fd < 0)
		return NULL;
	input_files_add(path);
	*why = "out of memory";
	for (;; room *= 2) {
		more = realloc(text, room + 1);
		if (more == NULL)
			break;
		text = more;
		n = read_all(fd, text + used, room - used);
		if (n < 0) {
			*why = "cannot read the file";
			break;
		}
		used += (size_t)n;
		if (used > most) {
			*why = "the file is too large";
			break;
		}
		if (used < room) {
			text[used] = '\0';
			*size = used;
			(void)close(fd);
			return text;
		}
	}
	(void)close(fd);
	free(text);
	return NULL;
}
