/* Why a line of a corosync.conf is not read as it looks: what does not show, and what people write behind a value. */
#include <stdio.h>
#include <string.h>

#include "sim/conf/conf_causes.h"
#include "sim/base/printable.h"

/* ---- what does not show ---- */

static const char *hidden_in_file(const char *text, size_t size)
{
	if (utf8_mark(text, size) > 0)
		return "the file begins with a byte order mark, which does not show: save it as UTF-8 without one";
	if (size >= 2 && (memcmp(text, "\xff\xfe", 2) == 0 || memcmp(text, "\xfe\xff", 2) == 0))
		return "the file is UTF-16: save it as UTF-8, or as plain text";
	if (size >= 4 && (text[0] == '\0') != (text[1] == '\0') && (text[2] == '\0') == (text[0] == '\0'))
		return "the file looks like UTF-16: save it as UTF-8, or as plain text";
	if (memchr(text, '\n', size) == NULL && memchr(text, '\r', size) != NULL)
		return "its lines end as on old Macs, with CR: save it with line ends of Unix";
	return NULL;
}

static const char *hidden_in_line(const char *line, size_t size)
{
	static const struct {
		const char *bytes, *cause;
	} signs[] = {
		{"\xc2\xa0", "there is a no-break space in this line, which looks like a blank: replace it with one"},
		{"\xe2\x80",
		 "there is a character in this line that looks like a blank or does not show: type it anew"},
		{"\xef\xbb\xbf", "there is a byte order mark in this line, which does not show: type it anew"},
		{"\xa0", "there is a no-break space in this line, which looks like a blank: replace it with one"},
	};

	for (size_t i = 0; i < sizeof(signs) / sizeof(*signs); i++)
		for (size_t at = 0; at + strlen(signs[i].bytes) <= size; at++)
			if (memcmp(line + at, signs[i].bytes, strlen(signs[i].bytes)) == 0)
				return signs[i].cause;
	return NULL;
}

/* ---- what stands behind a value ---- */

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

/* "# both", "// both", ";; both", with a blank before; NULL: there is none. */
static const char *comment_in(const char *value)
{
	static const char *const begins[] = {"#", "//", ";"};

	for (const char *at = value; *at != '\0'; at++)
		for (size_t i = 0; i < sizeof(begins) / sizeof(*begins); i++)
			if ((at == value || is_blank(at[-1])) && strncmp(at, begins[i], strlen(begins[i])) == 0)
				return at;
	return NULL;
}

const char *conf_value_hint(struct reading *reading, const char *value)
{
	const char *comment = comment_in(value);
	size_t size = strlen(value);

	if (comment != NULL)
		return take_format(reading, "%s is part of the value: a comment stands on a line of its own",
				   quoted(reading, comment, strlen(comment)));
	if (size > 1 && (value[size - 1] == ';' || value[size - 1] == ','))
		return take_format(reading, "the '%c' at its end is part of the value: take it off", value[size - 1]);
	if (size > 1 && (*value == '"' || *value == '\'') && value[size - 1] == *value)
		return "the quotation marks are part of the value: take them off";
	return NULL;
}

/* ---- a refusal ---- */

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

/* Of "KEY: VALUE", without blanks around; "" of other lines. */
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

	if (cause != NULL || line == 0)
		return cause;
	text = line_at(text, size, line, &length);
	cause = hidden_in_line(text, length);
	return cause != NULL ? cause : conf_value_hint(reading, value_of(reading, text, length));
}
