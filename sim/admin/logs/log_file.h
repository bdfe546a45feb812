/* Reads a log of any size line by line, in constant memory. Compressed files are unpacked by gzip, xz, zstd or bzip2. */
#ifndef SIM_ADMIN_LOGS_LOG_FILE_H
#define SIM_ADMIN_LOGS_LOG_FILE_H

#include <stddef.h>

#define LOG_LINE_MAX 65536u /* bytes; the rest of a line is ignored */

struct log_file_reader {
	void *ctx;
	/* Called once, with the first block. A result other than NULL ends the reading, and is the error. */
	const char *(*check)(void *ctx, const char *text, size_t size);
	/* The line has no line end, may be changed, and is NUL-terminated; its own NULs are skipped. */
	void (*line)(void *ctx, char *line);
};

/* "-" is standard input. Returns NULL, or why the file cannot be read. */
const char *log_file_read(const char *path, const struct log_file_reader *reader);
/* The same for text in memory, which is changed, and must have room for a NUL behind it. */
const char *log_text_read(char *text, size_t size, const struct log_file_reader *reader);

#endif
