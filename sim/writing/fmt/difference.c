/* What differs between two texts: diff gets both as files that are in memory only. */
#include "sim/writing/fmt/difference.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/subprocess.h"

static int in_memory(const char *bytes, size_t size)
{
	int fd = memfd_create("votesim", 0); /* the program that is run inherits it */

	if (fd < 0)
		return -1;
	while (size > 0) {
		ssize_t n = write(fd, bytes, size);

		if (n < 0 && errno != EINTR) {
			(void)close(fd);
			return -1;
		}
		bytes += n > 0 ? n : 0;
		size -= n > 0 ? (size_t)n : 0;
	}
	return fd;
}

/* A text may hold what a terminal or a CI server would obey: it is shown, and what can be shown stays as it is. */
static void put_lines(int from, FILE *to)
{
	FILE *lines = fdopen(from, "r");
	char *line = NULL;
	size_t room = 0;
	ssize_t size;

	ALWAYS_GETS(lines != NULL);
	while ((size = getline(&line, &room, lines)) > 0) {
		line[size - (line[size - 1] == '\n')] = '\0';
		put_printable_first(to, line);
		fputc('\n', to);
	}
	free(line);
	fclose(lines);
}

/* diff as a child that writes into a pipe, whose end to read from is `from`. */
static int begin_diff(const char *const *arguments, pid_t *child, int *from)
{
	int ends[2], why;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return errno;
	why = subprocess_start(&(struct subprocess){.arguments = arguments,
						    .streams = {SUBPROCESS_INHERIT, ends[1], SUBPROCESS_INHERIT}},
			       child);
	(void)close(ends[1]);
	if (why)
		(void)close(ends[0]);
	*from = ends[0];
	return why;
}

static int run_diff(FILE *to, const char *path, const char *change, int before, int after)
{
	char *files[2], *labels[2];
	pid_t child;
	int from = -1, why, status = 0;

	ALWAYS_GETS(asprintf(&files[0], "/proc/self/fd/%d", before) > 0 &&
		    asprintf(&files[1], "/proc/self/fd/%d", after) > 0);
	labels[0] = printable_copy(path);
	ALWAYS_GETS(asprintf(&labels[1], "%s (%s)", labels[0], change) > 0);
	const char *const arguments[] = {"diff",    "-u", "--label", labels[0], "--label",
					 labels[1], "--", files[0],  files[1],  NULL};

	why = begin_diff(arguments, &child, &from);
	if (why == 0) {
		put_lines(from, to);
		status = subprocess_wait(child);
	}
	if (why == 0 && status != -1 && (!WIFEXITED(status) || WEXITSTATUS(status) > 1))
		why = EIO;
	for (int i = 0; i < 2; i++) {
		free(files[i]);
		free(labels[i]);
	}
	errno = why;
	return why == 0 ? 0 : -1;
}

int difference_print(FILE *to, const char *path, const char *change, const char *before, size_t before_size,
		     const char *after, size_t after_size)
{
	int fds[2] = {in_memory(before, before_size), in_memory(after, after_size)};
	int result = -1, why;

	if (fds[0] >= 0 && fds[1] >= 0)
		result = run_diff(to, path, change, fds[0], fds[1]);
	why = errno;
	for (int i = 0; i < 2; i++)
		if (fds[i] >= 0)
			(void)close(fds[i]);
	errno = why;
	return result;
}
