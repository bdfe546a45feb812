#include "sim/record/pasted_lines.h"

#include <stdbool.h>
#include <string.h>
#include <strings.h>

#include "sim/record/log_entry.h"
#include "sim/record/stamp.h"

/* Mail programs wrap at a column between these. */
#define WRAP_MIN 64u
#define WRAP_MAX 84u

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

/* A line was wrapped if the next word did not fit on it. */
static bool continues(const struct pasted_lines *lines, const char *text, size_t size)
{
	return size && lines->last_width + 1 + strcspn(text, " ") > WRAP_MIN &&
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
	if (lines->held_size && width <= WRAP_MAX && continues(lines, text, size)) {
		if (lines->held[lines->held_size - 1] != ' ')
			lines->held[lines->held_size++] = ' ';
	} else {
		pasted_lines_flush(lines);
		lines->held_number = lines->count;
	}
	if (width > WRAP_MAX) {
		lines->line(lines->ctx, text, lines->count);
		return;
	}
	memcpy(lines->held + lines->held_size, text, size + 1);
	lines->held_size += size;
	lines->last_width = width;
}
