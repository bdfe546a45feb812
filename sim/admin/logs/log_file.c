#include "sim/admin/logs/log_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/subprocess.h"
#include "sim/base/text_file.h"
#include "sim/base/utf16.h"
#include "sim/admin/logs/journal_json.h"

#define BLOCK_BYTES (1u << 20)
#define UTF16_MAX_BYTES (64u << 20)
#define TAR_MAGIC_AT 257u

static const struct compression {
	const char *magic, *program, *advice;
} compressions[] = {
	{"\x1f\x8b", "gzip", "is compressed: unpack it with zcat first, or pipe that into votesim"},
	{"\3757zXZ", "xz", "is compressed: unpack it with xzcat first, or pipe that into votesim"},
	{"\x28\xb5\x2f\xfd", "zstd", "is compressed: unpack it with zstdcat first, or pipe that into votesim"},
	{"BZh", "bzip2", "is compressed: unpack it with bzcat first, or pipe that into votesim"},
};

static bool begins_with(const char *text, size_t size, const char *magic)
{
	return size >= strlen(magic) && memcmp(text, magic, strlen(magic)) == 0;
}

static const struct compression *compression_of(const char *text, size_t size)
{
	for (size_t i = 0; i < countof(compressions); i++)
		if (begins_with(text, size, compressions[i].magic))
			return &compressions[i];
	return NULL;
}

static const char *why_not_a_log(const char *text, size_t size)
{
	if (compression_of(text, size))
		return compression_of(text, size)->advice;
	if (size > TAR_MAGIC_AT && begins_with(text + TAR_MAGIC_AT, size - TAR_MAGIC_AT, "ustar"))
		return "is a tar archive: unpack it with tar xf first";
	if (begins_with(text, size, "LPKSHHRH"))
		return "is a binary journal: print it with journalctl --file";
	if (begins_with(text, size, "{\n\t\"") ||
	    ((begins_with(text, size, "{ \"") || begins_with(text, size, "{\"")) &&
	     !memmem(text, size, JOURNAL_TIME_KEY, strlen(JOURNAL_TIME_KEY))))
		return "is JSON, but not that of journalctl -o json: use that, or -o short-iso-precise";
	return NULL;
}

/* A crash leaves NULs where the last lines were lost. Each run becomes one blank. Returns the new size. */
static size_t skip_nuls(char *text, size_t size)
{
	char *to = memchr(text, '\0', size);

	for (const char *from = to; to && from < text + size; from++)
		if (*from)
			*to++ = *from;
		else if (to > text && to[-1] != ' ' && to[-1] != '\n')
			*to++ = ' ';
	return to ? (size_t)(to - text) : size;
}

static void pass_line(char *line, size_t size, const struct log_file_reader *reader)
{
	size = size < LOG_LINE_MAX ? size : LOG_LINE_MAX;
	size -= size && line[size - 1] == '\r';

	line[size] = '\0';
	reader->line(reader->ctx, line);
}

/* Returns the length of the incomplete last line. */
static size_t pass_lines(char *text, size_t size, const struct log_file_reader *reader)
{
	char *at = text, *end = text + size;
	const char ending = memchr(text, '\n', size) ? '\n' : '\r';

	for (char *newline; (newline = memchr(at, ending, (size_t)(end - at))); at = newline + 1)
		pass_line(at, (size_t)(newline - at), reader);
	return (size_t)(end - at);
}

static const char *check_start(const char *text, size_t size, const struct log_file_reader *reader)
{
	const char *why = why_not_a_log(text, size);

	return why ? why : reader->check(reader->ctx, text, size);
}

const char *log_text_read(char *text, size_t size, const struct log_file_reader *reader)
{
	const char *why = check_start(text, size, reader);
	size_t mark = utf8_mark(text, size), rest;

	if (why)
		return why;
	size = skip_nuls(text, size);
	rest = pass_lines(text + mark, size - mark, reader);
	if (rest)
		pass_line(text + size - rest, rest, reader);
	return NULL;
}

/* Fills the buffer unless the input ends. -1 on error. */
static ssize_t read_fully(int fd, char *to, size_t size)
{
	size_t done = 0;

	while (done < size) {
		ssize_t got = read(fd, to + done, size - done);

		if (got < 0 && errno != EINTR)
			return -1;
		if (got == 0)
			break;
		done += got > 0 ? (size_t)got : 0;
	}
	return (ssize_t)done;
}

/* Such files come from editors, not from logging daemons, and so are small. */
static const char *read_utf16(int fd, const char *start, size_t size, const struct log_file_reader *reader)
{
	char *all = allocate(1, UTF16_MAX_BYTES), *text;
	const char *why = "is in UTF-16, and broken or larger than 64 MB: convert it with iconv -f UTF-16 -t UTF-8";
	ssize_t got;

	memcpy(all, start, size);
	got = read_fully(fd, all + size, UTF16_MAX_BYTES - size);
	size += got > 0 ? (size_t)got : 0;
	text = got >= 0 && size < UTF16_MAX_BYTES ? utf16_to_utf8(all, size, &size) : NULL;
	free(all);
	if (text)
		why = log_text_read(text, size, reader);
	free(text);
	return why;
}

static const char *read_blocks(int fd, char *block, const struct log_file_reader *reader)
{
	ssize_t got = read_fully(fd, block, BLOCK_BYTES);
	size_t start, size = got > 0 ? (size_t)got : 0;
	const char *why;

	if (got < 0)
		return strerror(errno);
	if (utf16_is_marked(block, size))
		return read_utf16(fd, block, size, reader);
	if ((why = check_start(block, size, reader)))
		return why;
	for (start = utf8_mark(block, size); got > 0; start = 0) {
		size_t rest;

		size = skip_nuls(block, size);
		rest = pass_lines(block + start, size - start, reader);

		memmove(block, block + size - rest, rest);
		size = rest < LOG_LINE_MAX ? rest : LOG_LINE_MAX;
		got = read_fully(fd, block + size, BLOCK_BYTES - size);
		if (got < 0)
			return strerror(errno);
		size += (size_t)got;
	}
	if (size)
		pass_line(block, size, reader);
	return NULL;
}

static const char *read_unpacked(int fd, const struct compression *compression, char *block,
				 const struct log_file_reader *reader)
{
	const char *const arguments[] = {compression->program, "-dc", NULL};
	int ends[2], status, error;
	const char *why;
	pid_t child;

	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	error = subprocess_start(
		&(struct subprocess){.arguments = arguments, .streams = {fd, ends[1], SUBPROCESS_DEV_NULL}}, &child);
	close(ends[1]);
	why = error ? compression->advice : read_blocks(ends[0], block, reader);
	close(ends[0]);
	status = error ? -1 : subprocess_wait(child);
	return why || status == 0 ? why : "is compressed, and damaged or incomplete";
}

/* In the words that votesim uses for all its input files. */
static const char *why_not_readable(const char *path, int fd)
{
	const char *why = "cannot open the file";
	size_t size;

	if (fd > 0)
		close(fd);
	free(file_read(path, 1, false, &size, &why));
	return why;
}

const char *log_file_read(const char *path, const struct log_file_reader *reader)
{
	bool is_stdin = strcmp(path, "-") == 0;
	int fd = is_stdin ? 0 : open(path, O_RDONLY | O_CLOEXEC);
	const struct compression *compression;
	char magic[8], *block;
	const char *why;
	struct stat info;
	ssize_t got;

	if (fd < 0 || (fstat(fd, &info) == 0 && S_ISDIR(info.st_mode)))
		return why_not_readable(path, fd);
	got = pread(fd, magic, sizeof magic, 0);
	compression = got > 0 ? compression_of(magic, (size_t)got) : NULL;
	block = allocate(1, BLOCK_BYTES + 1);
	why = compression ? read_unpacked(fd, compression, block, reader) : read_blocks(fd, block, reader);
	free(block);
	if (!is_stdin)
		close(fd);
	return why;
}
