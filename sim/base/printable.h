/*
 * What of a user's text may be shown: in messages, at a terminal, in every report.
 *
 * Text in any script stays as it is. What would act or hide instead of showing itself (escape
 * sequences, ends of lines, characters that turn the direction of writing or have no shape,
 * bytes that are no UTF-8) is shown byte by byte as \xNN. Nowhere else is that decided.
 */
#ifndef SIM_BASE_PRINTABLE_H
#define SIM_BASE_PRINTABLE_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#define PRINTABLE_MAX 128 /* room for any result of printable() */

/* A word to be quoted in a message: blanks that are no plain ones are seen, what is too long ends in "...". */
void printable(const char *text, size_t size, char to[PRINTABLE_MAX]);

/* A text of one line, whole. */
void put_printable(FILE *to, const char *text);
/* Likewise, where a line begins: no CI server must take it for a command, as "::error::" or "##[group]" are. */
void put_printable_first(FILE *to, const char *text);
/* A line with users' text in it, all of it escaped as put_printable() does. The format has no newline. */
void print_escaped_line(FILE *to, const char *format, ...) __attribute__((format(printf, 2, 3)));
void print_line_with(void (*escape)(FILE *to, const char *text), FILE *to, const char *format, va_list arguments)
	__attribute__((format(printf, 3, 0)));
/* What put_printable() writes, to be freed by the caller. */
char *printable_copy(const char *text);
/* Likewise, but each '\n' ends a line, as in a text that votesim has put together. */
char *printable_lines_copy(const char *text);
/* Would a CI server take a line that begins so for a command? */
bool is_ci_command(const char *text);

/* Bytes of the character at text and its value; 0 when it is no valid UTF-8. */
size_t utf8_decode(const char *text, size_t size, uint32_t *character);
/* So many bytes of a text, or fewer, that end with a whole character. */
size_t utf8_cut(const char *text, size_t size, size_t most);
/* Bytes of the byte order mark with which some editors begin a file: 3 or 0. It says nothing, and is no part of the text. */
size_t utf8_mark(const char *text, size_t size);
/* A character that acts or hides instead of showing itself, whatever stands before it. */
bool is_unseen(uint32_t character);
/* One of the characters that no line of words has: controls and line breaks. */
bool is_control(uint32_t character);

#endif
