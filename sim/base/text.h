/* Building and matching strings. Running out of memory calls memory_out(); the caller frees each result. */
#ifndef SIM_BASE_TEXT_H
#define SIM_BASE_TEXT_H

#include <stdio.h>
#include <string.h>

char *text_format(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Both write an error message to `why`, and return false. The second appends ": " and strerror(errno). */
bool fail_with(char *why, size_t why_size, const char *format, ...) __attribute__((format(printf, 3, 4)));
bool fail_with_errno(char *why, size_t why_size, const char *format, ...) __attribute__((format(printf, 3, 4)));

/* Collects what is written to a FILE in a string. It must not be moved while it is open. */
struct text_stream {
	FILE *file;
	char *text;
	size_t size;
};

FILE *text_open(struct text_stream *stream);
/* Returns stream->text. */
char *text_close(struct text_stream *stream);

/* `list` ends with NULL. */
static inline bool text_is_in(const char *text, const char *const *list)
{
	while (*list && strcmp(text, *list) != 0)
		list++;
	return *list != NULL;
}

#endif
