/*
 * A parser says where it could not go on and what it had hoped for. People want to know what they did: that mostly shows
 * in the line and in the one above.
 */
#include "sim/scenario/read/hints/slips.h"

#include <string.h>

#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/hints/lookalike.h"
#include "sim/base/printable.h"
#include "sim/base/utf16.h"

#define LINES_ABOVE 20u

struct slip {
	struct reading *reading;
	struct source_text source;
	const struct stop *stop;
	struct source_line line, above; /* where the parser stopped; the last that says something before it */
	const char *here;               /* the byte at which it did */
};

/* The byte there; '\0' behind the end of the line. */
static char byte_at(const struct source_line *line, const char *at)
{
	return at < line->text + line->size ? *at : '\0';
}

/* ---- what is no text ------------------------------------------------------------------ */

/* The first thing in the file that no YAML text may hold. */
static void refuse_characters(struct reading *reading, struct source_text source)
{
	struct position at = {1, 1};

	if (utf16_is_likely(source.text, source.size))
		mistake(reading, at, "UTF-16 without a byte order mark: save the file as UTF-8");
	for (size_t i = 0; i < source.size; at.column++) {
		uint32_t c = 0;
		size_t length = utf8_decode(source.text + i, source.size - i, &c);

		if (length == 0)
			mistake(reading, at, "byte 0x%02x is not valid UTF-8: save the file as UTF-8",
				(unsigned)(unsigned char)source.text[i]);
		if ((c < 0x20 && c != '\t' && c != '\n' && c != '\r') || (c >= 0x7f && c < 0xa0 && c != 0x85) ||
		    c == 0xfffe || c == 0xffff)
			mistake(reading, at, "not a text file: control character U+%04X", (unsigned)c);
		i += length;
		if (c == '\n')
			at = (struct position){at.line + 1, 0};
	}
}

/* Where YAML looks for the beginning of something a tab is none of its blanks. */
static void refuse_tab(const struct slip *slip)
{
	const struct source_line *line = &slip->line;

	for (uint32_t i = 0; i < line->size && strchr(" -\t", line->text[i]) != NULL; i++)
		if (line->text[i] == '\t')
			mistake(slip->reading, (struct position){line->number, i + 1},
				"tab in the indentation: YAML allows only spaces");
}

/* Lines that came along from somewhere else. */
static void refuse_foreign_line(const struct slip *slip, const struct source_line *line)
{
	static const struct {
		const char *begin, *what;
	} lines[] = {
		{"```", "Markdown code fence: remove this line"},
		{"<<<<<<< ", "git conflict marker: resolve the conflict and remove the markers"},
		{"=======", "git conflict marker: resolve the conflict and remove the markers"},
		{">>>>>>> ", "git conflict marker: resolve the conflict and remove the markers"},
		{"$ ", "shell prompt: remove this line"},
		{"//", "comments start with '#'"},
		{"/*", "comments start with '#' on every line"},
	};

	for (size_t i = 0; line->number != 0 && i < sizeof(lines) / sizeof(*lines); i++) {
		size_t size = strlen(lines[i].begin);

		if (line->size - line->indent >= size && memcmp(line->text + line->indent, lines[i].begin, size) == 0)
			mistake(slip->reading, (struct position){line->number, line->indent + 1}, "%s",
				lines[i].what);
	}
}

/* ---- words of a line ---------------------------------------------------------------------- */

/* The key with which a line begins, or its first word. */
static const char *first_word(const struct slip *slip, const struct source_line *line)
{
	const char *word = line->text + line->keys_at;

	return quoted(slip->reading, word, line_span(line, word, ": ,\t"));
}

/* Is that word one of the language? Else it may be text that goes on. */
static bool is_known(const struct slip *slip, const struct source_line *line)
{
	const char *word = line->text + line->keys_at;
	const size_t size = line_span(line, word, ": ,\t");

	return is_common_key(take_text(slip->reading, word, size));
}

static bool begins_line(const struct slip *slip)
{
	return slip->here == slip->line.text + slip->line.indent;
}

static bool is_item(const struct source_line *line)
{
	return line->keys_at > line->indent;
}

/* The last byte before this one that is no blank; '\0': it is the first of its line. */
static char before_slip(const struct slip *slip)
{
	const char *at = slip->here;

	while (at > slip->line.text && at[-1] == ' ')
		at--;
	return at > slip->line.text ? at[-1] : '\0';
}

static bool says_words(const char *text, const char *words)
{
	return text != NULL && strstr(text, words) != NULL;
}

/* ---- a colon where none can be -------------------------------------------------------- */

/* This line goes on with the text of the one above, because that has no colon, or because this one is indented more. */
static void refuse_continued(const struct slip *slip)
{
	const struct source_line *line = &slip->line, *above = &slip->above;
	const char *key = above->text + above->keys_at;
	size_t word = above->number != 0 ? line_span(above, key, ": \t") : 0;

	if (above->number == 0 ||
	    line_span(line, line->text + line->keys_at, ":") + line->keys_at != (size_t)(slip->here - line->text))
		return;
	if (key[word] == ':' && word + 1 < (size_t)(above->text + above->size - key) && key[word + 1] != ' ')
		mistake(slip->reading, (struct position){above->number, above->keys_at + (uint32_t)word + 1},
			"missing space after the colon: write %s",
			quoted(slip->reading,
			       take_format(slip->reading, "%.*s: %.*s", (int)word, key,
					   (int)line_span(above, key + word + 1, "#"), key + word + 1),
			       word + 2 + line_span(above, key + word + 1, "#")));
	if (key[word] != ':')
		mistake(slip->reading, (struct position){above->number, above->keys_at + 1}, "missing colon after %s",
			first_word(slip, above));
	if (line->indent > above->keys_at && is_known(slip, line))
		mistake(slip->reading, (struct position){line->number, line->indent + 1},
			"%s is indented more than %s above it, which already has a value: indent it by %u",
			first_word(slip, line), first_word(slip, above), above->keys_at);
}

/* ---- indentation ---------------------------------------------------------------------------- */

/* The item of a list that this line stands in or behind. */
static struct source_line item_above(const struct slip *slip)
{
	struct source_line line = slip->above;

	while (line.number != 0 && !is_item(&line))
		line = line_above(slip->source, line.number);
	return line;
}

static void refuse_indentation(const struct slip *slip)
{
	const struct source_line *line = &slip->line, *above = &slip->above, item = item_above(slip);
	const struct position at = {line->number, line->indent + 1};
	const uint32_t around = slip->stop->since.column - 1;
	bool list = says_words(slip->stop->context, "block collection");

	if ((!list && !says_words(slip->stop->context, "block mapping")) || slip->stop->since.line == line->number ||
	    !begins_line(slip))
		return;
	if (!is_item(line) && item.number != 0 && line->indent == item.indent)
		mistake(slip->reading, at,
			"%s is aligned with the dash of the step above: indent it by %u, like %s on line %u",
			first_word(slip, line), item.keys_at, first_word(slip, &item), item.number);
	if (is_item(line) && item.number != 0 && line->indent != item.indent)
		mistake(slip->reading, at, "this dash is indented by %u, but the one on line %u by %u", line->indent,
			item.number, item.indent);
	if (is_item(line) && line->indent == around)
		mistake(slip->reading, at,
			"list item among the keys of the mapping that starts on line %u: start every entry with a "
			"dash, or none",
			slip->stop->since.line);
	if (line->indent == around)
		return;
	if (above->keys_at > line->indent && above->keys_at != around)
		mistake(slip->reading, at,
			"%s is indented by %u, which matches neither %s on line %u (%u) nor its parent (%u)",
			first_word(slip, line), line->indent, first_word(slip, above), above->number, above->keys_at,
			around);
	mistake(slip->reading, at, "%s is indented by %u, but the other keys, starting on line %u, by %u",
		first_word(slip, line), line->indent, slip->stop->since.line, around);
}

/* ---- brackets and quotes ------------------------------------------------------------------ */

/* A value has ended, and the line goes on. */
static void refuse_rest(const struct slip *slip)
{
	const char here = byte_at(&slip->line, slip->here), last = before_slip(slip);
	const char *next = slip->here + 1, *end = slip->line.text + slip->line.size;

	if (begins_line(slip) || slip->here >= end)
		return;
	while (next < end && *next == ' ')
		next++;
	if (here == ',' && next < end && (*next == '[' || *next == '{'))
		mistake(slip->reading, slip->stop->at,
			"several lists in one value need brackets around them: [[1, 2], [3]]");
	if (here == ',')
		mistake(slip->reading, slip->stop->at, "comma outside brackets: remove it");
	if (here == ']' || here == '}')
		mistake(slip->reading, slip->stop->at, "unmatched '%c': remove it", here);
	if (last == '"' || last == '\'')
		mistake(slip->reading, slip->stop->at, "text after the closing quote: quote the whole string%s",
			last == '\'' ? "; write an apostrophe inside single quotes as ''" : "");
	if (last == ']' || last == '}')
		mistake(slip->reading, slip->stop->at, "text after the closing '%c'", last);
}

static void refuse_bracket(const struct slip *slip)
{
	bool list = says_words(slip->stop->context, "flow sequence");
	const char open = list ? '[' : '{', close = list ? ']' : '}', here = byte_at(&slip->line, slip->here);
	const char last = slip->above.number != 0 ? slip->above.text[slip->above.size - 1] : '\0';

	if (!list && !says_words(slip->stop->context, "flow mapping"))
		return;
	if (here == ']' || here == '}')
		mistake(slip->reading, slip->stop->at,
			"found '%c', but the '%c' at line %u, column %u must be closed by '%c'", here, open,
			slip->stop->since.line, slip->stop->since.column, close);
	if (here == ',')
		mistake(slip->reading, slip->stop->at, "missing value before this comma");
	if (slip->line.number == slip->stop->since.line)
		mistake(slip->reading, slip->stop->at, "missing comma or '%c' before this", close);
	if (begins_line(slip) && (here == '"' || here == '{') && strchr(",[{", last) == NULL)
		mistake(slip->reading, (struct position){slip->above.number, (uint32_t)slip->above.size + 1},
			"missing comma at the end of this line");
	mistake(slip->reading, slip->stop->since, "this '%c' is not closed: missing '%c'", open, close);
}

static void refuse_quotes(const struct slip *slip)
{
	const char *problem = slip->stop->problem;

	if (!says_words(slip->stop->context, "quoted scalar"))
		return;
	if (says_words(problem, "unexpected end of stream") || says_words(problem, "document indicator"))
		mistake(slip->reading, slip->stop->since, "unterminated quote");
	if (says_words(problem, "escape") || says_words(problem, "hexdecimal"))
		mistake(slip->reading, slip->stop->at,
			"invalid backslash escape in double quotes: use single quotes, or write \\\\");
}

/* A character that has a meaning of its own at the beginning of a value. */
static void refuse_first_character(const struct slip *slip)
{
	const char *problem = slip->stop->problem;
	struct position at = slip->stop->at;
	struct source_line line;
	char first;

	if (says_words(slip->stop->context, "an alias") || says_words(slip->stop->context, "an anchor") ||
	    says_words(slip->stop->context, "a block scalar"))
		at = slip->stop->since;
	else if (!says_words(problem, "cannot start any token") &&
		 !says_words(problem, "mapping keys are not allowed"))
		return;
	line = line_number(slip->source, at.line);
	first = byte_at(&line, line_column(&line, at.column));
	if (first > ' ' && first < 0x7f)
		mistake(slip->reading, at, "'%c' is a special character in YAML: quote a string that starts with it",
			first);
}

/* ---- all of them ----------------------------------------------------------------------------- */

static void refuse_others(const struct slip *slip)
{
	const struct stop *stop = slip->stop;

	if (says_words(stop->problem, "mapping values are not allowed")) {
		refuse_continued(slip);
		mistake(slip->reading, stop->at, "second ': ' on this line: quote a string that contains ': '");
	}
	if (says_words(stop->problem, "could not find expected ':'"))
		mistake(slip->reading, stop->since, "missing colon after this; if it continues a string, indent it");
	if (says_words(stop->problem, "block sequence entries are not allowed"))
		mistake(slip->reading, stop->at,
			"dash inside a line: write a list as [1, 2], or put each item on its own line");
	if (says_words(stop->problem, "<document start>"))
		mistake(slip->reading, stop->at, "missing '---' line before this new document");
}

_Noreturn void slip_tell(struct reading *reading, struct source_text source, const struct stop *stop)
{
	struct slip slip = {reading, source, stop, line_number(source, stop->at.line), {.text = ""}, ""};

	refuse_characters(reading, source);
	slip.above = line_above(source, stop->at.line);
	if (slip.line.number != 0)
		slip.here = line_column(&slip.line, stop->at.column);
	lookalike_refuse(reading, source, stop->at.line, LINES_ABOVE);
	refuse_foreign_line(&slip, &slip.above);
	if (slip.line.number != 0) {
		refuse_foreign_line(&slip, &slip.line);
		refuse_tab(&slip);
		refuse_first_character(&slip);
		refuse_indentation(&slip);
		if (says_words(stop->context, "block mapping"))
			refuse_rest(&slip);
	}
	refuse_quotes(&slip);
	refuse_bracket(&slip);
	refuse_others(&slip);
	if (stop->context == NULL)
		mistake(reading, stop->at, "invalid YAML: %s", stop->problem);
	mistake(reading, stop->at, "invalid YAML: %s %s that starts on line %u", stop->problem, stop->context,
		stop->since.line);
}
