#include "sim/base/log_guard.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum guard_state {
	GUARD_LINE_START,
	GUARD_COLON, /* the last write ended with a colon at the start of a line */
	GUARD_TEXT,
	GUARD_HASH,
	GUARD_HASHES, /* two or more, possibly followed by letters */
};

struct log_guard {
	int fd;
	enum guard_state state;
};

static bool write_fully(int fd, const char *data, size_t size)
{
	while (size) {
		ssize_t written = write(fd, data, size);

		if (written < 0 && errno == EINTR)
			continue;
		if (written < 0)
			return false;
		data += written;
		size -= (size_t)written;
	}
	return true;
}

static enum guard_state state_after(enum guard_state state, unsigned char byte)
{
	if (byte == '\n' || byte == '\r')
		return GUARD_LINE_START;
	if (byte == '#')
		return state == GUARD_HASH || state == GUARD_HASHES ? GUARD_HASHES : GUARD_HASH;
	if (state == GUARD_HASHES && byte >= 'a' && byte <= 'z')
		return GUARD_HASHES;
	if (state != GUARD_LINE_START)
		return GUARD_TEXT;
	if (byte == ':')
		return GUARD_COLON;
	return byte <= ' ' || byte >= 0x80 ? GUARD_LINE_START : GUARD_TEXT; /* may be Unicode whitespace */
}

/* Returns NULL if the byte at `at` needs no escape. */
static const char *escape_for(enum guard_state state, const char *at, const char *end)
{
	if (*at == '[' && state == GUARD_HASHES)
		return "\\u005b";
	if (*at == ':' && (state == GUARD_COLON || (state == GUARD_LINE_START && at + 1 < end && at[1] == ':')))
		return "\\x3a";
	return NULL;
}

static ssize_t write_guarded(void *ctx, const char *data, size_t size)
{
	struct log_guard *guard = ctx;
	const char *unwritten = data, *end = data + size;

	for (const char *at = data; at < end; at++) {
		const char *escape = escape_for(guard->state, at, end);

		guard->state = escape ? GUARD_TEXT : state_after(guard->state, (unsigned char)*at);
		if (!escape)
			continue;
		if (!write_fully(guard->fd, unwritten, (size_t)(at - unwritten)) ||
		    !write_fully(guard->fd, escape, strlen(escape)))
			return 0;
		unwritten = at + 1;
	}
	return write_fully(guard->fd, unwritten, (size_t)(end - unwritten)) ? (ssize_t)size : 0;
}

static int close_guard(void *ctx)
{
	free(ctx);
	return 0;
}

FILE *log_guard_open(int fd, int buffering)
{
	struct log_guard *guard = malloc(sizeof *guard);
	FILE *file = NULL;

	if (guard) {
		*guard = (struct log_guard){.fd = fd, .state = GUARD_LINE_START};
		file = fopencookie(guard, "w", (cookie_io_functions_t){.write = write_guarded, .close = close_guard});
	}
	if (file)
		(void)setvbuf(file, NULL, buffering, BUFSIZ);
	else
		free(guard);
	return file;
}
