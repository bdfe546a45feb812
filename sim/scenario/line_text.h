/* What a scenario looks for in a program's lines: a substring, in which a run of blanks matches any other, or a regex. */
#ifndef SIM_SCENARIO_LINE_TEXT_H
#define SIM_SCENARIO_LINE_TEXT_H

#include "sim/base/json_text.h"
#include "sim/base/linear_regex.h"
#include "sim/base/yaml_text.h"

/* Both are strings. A regex has this prefix, which no part of a line can have. */
#define LINE_REGEX_MARK '\n'

/* NULL: it is a substring. */
static inline const char *line_text_regex(const char *text)
{
	return *text == LINE_REGEX_MARK ? text + 1 : NULL;
}

/* For printf(): "a substring", or /a regex/. */
#define LINE_TEXT "%c%s%c"
#define LINE_TEXT_QUOTE(text) (line_text_regex(text) ? '/' : '"')
#define LINE_TEXT_ARGUMENTS(text) LINE_TEXT_QUOTE(text), (text) + (*(text) == LINE_REGEX_MARK), LINE_TEXT_QUOTE(text)

struct reader;
struct text_list;
struct tree;

const char *read_line_text(struct reader *reader, const struct tree *tree, const char *key);
void write_line_text(struct yaml *yaml, const char *key, const char *text);
void dump_line_text(struct json *json, const char *key, const char *text);

/* The first match. `match` may be NULL. */
bool line_find(const char *line, const char *text, struct text_span *match);
bool line_contains(const char *line, const char *text);
/* What follows the first match; NULL: there is none. */
const char *line_after(const char *line, const char *text);
/* The same without its leading blanks, and with its length up to `until`, which may be NULL or missing. */
const char *line_between(const char *line, const char *text, const char *until, size_t *length);
/* The length of a substring, or of what a regex matches in the line. */
size_t line_text_length(const char *line, const char *text);
/* The longest of these texts that the line contains; NULL: it has none. */
const char *line_longest_text(const char *line, struct text_list list);
/* Does the line have this substring, but only inside longer words? `word` then gets one of those. */
bool line_has_only_inside_word(const char *line, const char *text, struct text_span *word);

#endif
