/* Hints for lines of corosync.conf that look correct but are not: invisible characters, and text after a value. */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_causes.h"
#include "sim/conf/conf_paste.h"
#include "sim/base/printable.h"

/* ---- invisible characters ---- */

static const char *hidden_in_file(const char *text, size_t size)
{
	if (utf8_mark(text, size) > 0)
		return "the file starts with an invisible byte order mark: save it as UTF-8 without one";
	if (size >= 2 && (memcmp(text, "\xff\xfe", 2) == 0 || memcmp(text, "\xfe\xff", 2) == 0))
		return "the file is UTF-16: save it as UTF-8, or as plain text";
	if (size >= 4 && (text[0] == '\0') != (text[1] == '\0') && (text[2] == '\0') == (text[0] == '\0'))
		return "the file looks like UTF-16: save it as UTF-8, or as plain text";
	if (memchr(text, '\n', size) == NULL && memchr(text, '\r', size) != NULL)
		return "the file has CR (classic Mac) line endings: save it with Unix line endings";
	return NULL;
}

static const char *hidden_in_line(const char *line, size_t size)
{
	static const struct {
		const char *bytes, *cause;
	} sequences[] = {
		{"\xc2\xa0", "this line contains a no-break space: replace it with a plain space"},
		{"\xe2\x80", "this line contains an invisible or space-like character: retype the line"},
		{"\xef\xbb\xbf", "this line contains an invisible byte order mark: retype the line"},
		{"\xa0", "this line contains a no-break space: replace it with a plain space"},
	};

	for (size_t i = 0; i < countof(sequences); i++)
		for (size_t at = 0; at + strlen(sequences[i].bytes) <= size; at++)
			if (memcmp(line + at, sequences[i].bytes, strlen(sequences[i].bytes)) == 0)
				return sequences[i].cause;
	return NULL;
}

/* ---- what a paste adds ---- */

static bool marks_omission(const char *line, size_t size)
{
	return !memchr(line, ':', size) && (memmem(line, size, "...", 3) || memmem(line, size, "\xe2\x80\xa6", 3));
}

static const char *pasted_in_line(const char *line, size_t size)
{
	if (conf_has_markup(line, size))
		return "this line has the markup of a mail or a forum, or a line number: remove it";
	return conf_is_prompt(line, size) ? CONF_PROMPT_HINT : NULL;
}

/* Several lines, none of which opens a section. */
static const char *another_kind_of_file(const char *text, size_t size)
{
	size_t lines = 0;
	char last = '\0';

	for (size_t at = 0; at < size; at++) {
		if (text[at] == '\n' && last == '{')
			return NULL;
		lines += text[at] == '\n';
		last = strchr(" \t\r", text[at]) ? last : text[at];
	}
	if (lines < 3 || memmem(text, size, "totem {", 7) != NULL)
		return NULL;
	return "the file has no section, so it is not a corosync.conf: for a log, use votesim diagnose; for a CIB, "
	       "votesim explore corosync.conf --cib FILE";
}

/* ---- text after a value ---- */

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

/* Finds a comment marker ("#", "//" or ";") at the start or after whitespace. Returns NULL if there is none. */
static const char *comment_in(const char *value)
{
	static const char *const markers[] = {"#", "//", ";"};

	for (const char *at = value; *at != '\0'; at++)
		for (size_t i = 0; i < countof(markers); i++)
			if ((at == value || is_blank(at[-1])) && strncmp(at, markers[i], strlen(markers[i])) == 0)
				return at;
	return NULL;
}

const char *conf_value_hint(struct reading *reading, const char *value)
{
	const char *comment = comment_in(value);
	size_t size = strlen(value);

	if (comment != NULL)
		return take_format(reading, "%s is part of the value: put comments on their own line",
				   quoted(reading, comment, strlen(comment)));
	if (size > 1 && (value[size - 1] == ';' || value[size - 1] == ','))
		return take_format(reading, "the trailing '%c' is part of the value: remove it", value[size - 1]);
	if (size > 1 && (*value == '"' || *value == '\'') && value[size - 1] == *value)
		return "the quotation marks are part of the value: remove them";
	return NULL;
}

/* ---- rejected lines ---- */

static const char *line_at(const char *text, size_t size, uint32_t line, size_t *length)
{
	const char *end;

	while (line > 1 && (end = memchr(text, '\n', size)) != NULL) {
		size -= (size_t)(end + 1 - text);
		text = end + 1;
		line--;
	}
	end = memchr(text, '\n', size);
	*length = end == NULL ? size : (size_t)(end - text);
	return text;
}

/* Returns the trimmed value of a "KEY: VALUE" line, or "" for any other line. */
static const char *value_of(struct reading *reading, const char *line, size_t size)
{
	const char *colon = memchr(line, ':', size), *end = line + size;

	if (colon == NULL || memchr(line, '{', size) != NULL || memchr(line, '\0', size) != NULL)
		return "";
	for (colon++; colon < end && is_blank(*colon);)
		colon++;
	while (end > colon && (is_blank(end[-1]) || end[-1] == '\r'))
		end--;
	return take_text(reading, colon, (size_t)(end - colon));
}

const char *conf_cause(struct reading *reading, const char *text, size_t size, uint32_t line)
{
	const char *cause = hidden_in_file(text, size);
	size_t length;

	cause = cause != NULL ? cause : another_kind_of_file(text, size);
	if (cause != NULL || line == 0)
		return cause;
	text = line_at(text, size, line, &length);
	cause = marks_omission(text, length)
			? "this line seems to stand for omitted text: the results depend on the whole file"
			: hidden_in_line(text, length);
	cause = cause != NULL ? cause : pasted_in_line(text, length);
	return cause != NULL ? cause : conf_value_hint(reading, value_of(reading, text, length));
}
