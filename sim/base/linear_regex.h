/*
 * POSIX extended regular expressions, on bytes, in time that is linear in the text. libc's regexec() depends on
 * the locale, and can take quadratic time or exponential memory.
 */
#ifndef SIM_BASE_LINEAR_REGEX_H
#define SIM_BASE_LINEAR_REGEX_H

#include <stddef.h>

struct text_span {
	size_t start, end;
};

/* NULL: the expression is valid. Otherwise what is wrong with it, at byte `*offset`. */
const char *regex_check(const char *expression, size_t *offset);
/* Finds the leftmost longest match of a valid expression. `match` may be NULL, which is faster. */
bool regex_find(const char *expression, const char *text, struct text_span *match);

#endif
