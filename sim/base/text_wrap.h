/* Wrapping and indenting of terminal text. */
#ifndef SIM_BASE_TEXT_WRAP_H
#define SIM_BASE_TEXT_WRAP_H

#include <stddef.h>
#include <stdio.h>

/* Prints `words` from `column`, wrapped at `width` columns. Continuation lines start at `indent`. */
void print_wrapped(FILE *to, const char *words, size_t column, size_t indent, size_t width);
/* Prints `text` and a newline. Every line but the first is indented by `indent` columns. */
void print_hanging_indent(FILE *to, const char *text, size_t indent);

#endif
