#include "sim/record/pasted_lines.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#include "sim/record/log_entry.h"
#include "sim/record/stamp.h"

/* Mail programs wrap at a column between the first two, and editors and ticket systems at any up to the third. */
#define WRAP_MIN 64u
#define MAIL_WRAP_MAX 84u
#define WRAP_MAX 200u
#define WRAPS_AS_PROOF 2u

/* Removes colour sequences, and makes tabs and no-break spaces plain. */
static void clean(char *line)
{
	char *to = strpbrk(line, "\t\x1b\xc2");

	for (const char *from = to; from && *from;)
		if (from[0] == '\x1b' && from[1] == '[' && from[2 + strspn(from + 2, "0123456789;:")] == 'm') {
			from += 3 + strspn(from + 2, "0123456789;:");
		} else if (from[0] == '\xc2' && from[1] == '\xa0') {
			*to++ = ' ';
			from += 2;
		} else {
			*to++ = *from == '\t' ? ' ' : *from;
			from++;
		}
	if (to)
		*to = '\0';
}

static size_t markup_size(const char *text)
{
	static const char *const marks[] = {"&gt;", "<pre>", "<code>", "[quote]", "[icode]"};

	if (*text && strchr(" >|`\"", *text))
		return 1;
	if (*text != '[' && *text != '<' && *text != '&')
		return 0;
	if (strncasecmp(text, "[code", 5) == 0 && strchr(text, ']'))
		return strcspn(text, "]") + 1;
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (strncasecmp(text, marks[i], strlen(marks[i])) == 0)
			return strlen(marks[i]);
	return 0;
}

static void drop_closing_markup(char *text)
{
	static const char *const marks[] = {"[/code]", "[/quote]", "[/icode]", "</code>", "</pre>", "```"};
	size_t size = strlen(text);

	for (size_t i = 0; size && strchr("]>`", text[size - 1]) && i < sizeof marks / sizeof *marks; i++)
		if (size >= strlen(marks[i]) && strcasecmp(text + size - strlen(marks[i]), marks[i]) == 0)
			text[size -= strlen(marks[i])] = '\0';
}

void pasted_lines_flush(struct pasted_lines *lines)
{
	if (lines->held_size)
		lines->line(lines->ctx, lines->held, lines->held_number);
	lines->held_size = 0;
}

static bool has_time(const char *text, size_t size)
{
	struct stamp stamp;

	return stamp_read(text, size, &stamp);
}

static bool is_label(const char *text, size_t size)
{
	return size < WRAP_MIN && (text[size - 1] == ':' || strstr(text, "/var/log"));
}

/* A wide line may be whole, with a comment below it. Until other lines were wrapped, a new sentence is taken for that. */
static bool may_continue_wide_line(const struct pasted_lines *lines, const char *text, size_t size)
{
	const char last = lines->held[lines->held_size - 1];

	if (is_label(text, size))
		return false;
	if (lines->wide_wraps >= WRAPS_AS_PROOF)
		return true;
	if (isupper((unsigned char)text[0]) && !isupper((unsigned char)text[1]))
		return last == ':' || last == ',' || strncmp(text, "Members ", 8) == 0 ||
		       strcmp(text, "Exiting") == 0;
	return last != '.' && (isalnum((unsigned char)*text) || strchr("('/{", *text));
}

/* A line was wrapped if the next word did not fit on it. */
static bool may_be_wrapped(const struct pasted_lines *lines, const char *text, size_t size, size_t width)
{
	const size_t needed = lines->last_width + 1 + strcspn(text, " ");
	const size_t column = width > lines->widest ? width : lines->widest;

	if (lines->last_width <= MAIL_WRAP_MAX && width <= MAIL_WRAP_MAX && needed > WRAP_MIN)
		return true;
	return column > MAIL_WRAP_MAX && column <= WRAP_MAX && needed > column &&
	       may_continue_wide_line(lines, text, size);
}

static bool continues(const struct pasted_lines *lines, const char *text, size_t size, size_t width)
{
	return size && lines->held_size && may_be_wrapped(lines, text, size, width) &&
	       lines->held_size + size + 2 <= sizeof lines->held && !has_time(text, size) &&
	       has_time(lines->held, lines->held_size) && !log_entry_stands_alone(text, lines->held);
}

static void add_journal_entry(struct pasted_lines *lines)
{
	pasted_lines_flush(lines);
	if (lines->json.is_new_boot)
		lines->line(lines->ctx, "-- Reboot --", lines->count);
	clean(lines->json.line);
	lines->line(lines->ctx, lines->json.line, lines->count);
}

void pasted_lines_add(struct pasted_lines *lines, char *line)
{
	const char *text = line;
	size_t size, width;

	lines->count += lines->count < UINT32_MAX;
	clean(line);
	drop_closing_markup(line);
	while ((size = markup_size(text)))
		text += size;
	if (journal_entry_parse(text, &lines->json)) {
		add_journal_entry(lines);
		return;
	}
	size = strlen(text);
	width = size + (size_t)(text - line);
	if (continues(lines, text, size, width)) {
		lines->wide_wraps += lines->wide_wraps < WRAPS_AS_PROOF && lines->widest > MAIL_WRAP_MAX;
		if (lines->held[lines->held_size - 1] != ' ')
			lines->held[lines->held_size++] = ' ';
	} else {
		pasted_lines_flush(lines);
		lines->held_number = lines->count;
		if (width > lines->widest && has_time(text, size))
			lines->widest = width;
	}
	if (width > WRAP_MAX) {
		lines->line(lines->ctx, text, lines->count);
		return;
	}
	memcpy(lines->held + lines->held_size, text, size + 1);
	lines->held_size += size;
	lines->last_width = width;
}
