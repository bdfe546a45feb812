/* Text in columns, as terminals show it. */
#ifndef SIM_BASE_TEXT_WRAP_H
#define SIM_BASE_TEXT_WRAP_H

#include <stddef.h>
#include <stdio.h>

/* Words from `column` on, in lines of `width` columns; the later lines begin at `indent`. */
void put_wrapped_words(FILE *to, const char *words, size_t column, size_t indent, size_t width);
/* Text of several lines behind `indent` columns, the later lines under the first. */
void put_lines_under(FILE *to, const char *text, size_t indent);

#endif
