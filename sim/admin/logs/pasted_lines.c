#include "sim/admin/logs/pasted_lines.h"

#include <ctype.h>
#include <string.h>

#include "sim/admin/logs/log_entry.h"
#include "sim/admin/logs/log_file.h"
#include "sim/admin/logs/pasted_markup.h"
#include "sim/admin/logs/stamp.h"

/* Mail programs wrap at a column between the first two, and editors and ticket systems at any up to the third. */
#define WRAP_MIN 64u
#define MAIL_WRAP_MAX 84u
#define WRAP_MAX 200u
#define WRAPS_AS_PROOF 2u
#define MESSAGE_MAX 8192u /* bytes; the rest is ignored */

static void pass_held(struct pasted_lines *lines)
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

/* Reflowed text breaks the header of a message too. */
static bool completes_header(struct pasted_lines *lines, const char *text, size_t size)
{
	const char *junction = lines->held + lines->held_size + 1, *next;
	struct stamp stamp;

	lines->held[lines->held_size] = ' ';
	memcpy(lines->held + lines->held_size + 1, text, size + 1);
	next = log_entry_next_message(lines->held);
	lines->held[lines->held_size] = '\0';
	if (!next || next == junction)
		return false;
	/* A word before the time is the end of a message, unless the lines are numbered or name their file. */
	return next < junction || !stamp_read(text, size, &stamp) ||
	       (next == junction + stamp.start && stamp_read(lines->held, lines->held_size, &stamp) && !stamp.start);
}

static bool continues(struct pasted_lines *lines, const char *text, size_t size, size_t width)
{
	return size && lines->held_size && may_be_wrapped(lines, text, size, width) &&
	       lines->held_size + size + 2 <= sizeof lines->held &&
	       (completes_header(lines, text, size) ||
		(!has_time(text, size) && has_time(lines->held, lines->held_size) &&
		 !log_entry_stands_alone(text, lines->held)));
}

/* A forum shows lines outside of code tags as one paragraph. Returns the last message, which is not passed on. */
static char *pass_all_but_last(struct pasted_lines *lines, char *text, uint32_t number)
{
	for (const char *next; (next = log_entry_next_message(text)); text += next - text) {
		text[next - text - 1] = '\0';
		if (next - text > MESSAGE_MAX)
			text[MESSAGE_MAX] = '\0';
		lines->line(lines->ctx, pasted_markup_trim(text), number);
	}
	return text;
}

static void pass_wide_line(struct pasted_lines *lines, char *text, uint32_t number, bool is_cut)
{
	char *last = pass_all_but_last(lines, text, number);

	if (is_cut && last != text) {
		lines->cut_paragraphs++;
		return;
	}
	if (strlen(last) > MESSAGE_MAX)
		last[MESSAGE_MAX] = '\0';
	lines->line(lines->ctx, last, number);
}

static void hold(struct pasted_lines *lines, const char *text, size_t size, uint32_t number)
{
	const char *last;

	memcpy(lines->held + lines->held_size, text, size + 1);
	lines->held_size += size;
	last = pass_all_but_last(lines, lines->held, lines->held_number);
	if (last == lines->held)
		return;
	lines->held_size -= (size_t)(last - lines->held);
	lines->held_number = number;
	memmove(lines->held, last, lines->held_size + 1);
}

static void add_journal_entry(struct pasted_lines *lines, uint32_t number)
{
	pass_held(lines);
	if (lines->json.is_new_boot)
		lines->line(lines->ctx, "-- Reboot --", number);
	pasted_markup_clean(lines->json.line);
	lines->line(lines->ctx, lines->json.line, number);
}

static void add_line(void *ctx, char *line, uint32_t number)
{
	struct pasted_lines *lines = ctx;
	const bool is_cut = strlen(line) >= LOG_LINE_MAX;
	char *text = pasted_markup_trim(line);
	const size_t width = strlen(line);
	size_t size;

	if (journal_entry_parse(text, &lines->json)) {
		add_journal_entry(lines, number);
		return;
	}
	pasted_markup_decode(text);
	text = pasted_markup_trim(text);
	size = strlen(text);
	if (continues(lines, text, size, width)) {
		lines->wide_wraps += lines->wide_wraps < WRAPS_AS_PROOF && lines->widest > MAIL_WRAP_MAX;
		lines->held[lines->held_size++] = ' ';
	} else {
		pass_held(lines);
		lines->held_number = number;
		if (width > lines->widest && has_time(text, size))
			lines->widest = width;
	}
	lines->last_width = width;
	if (width > WRAP_MAX)
		pass_wide_line(lines, text, number, is_cut);
	else
		hold(lines, text, size, number);
}

void pasted_lines_open(struct pasted_lines *lines, void (*line)(void *ctx, const char *line, uint32_t number),
		       void *ctx)
{
	*lines = (struct pasted_lines){.ctx = ctx, .line = line, .rows = {.ctx = lines, .line = add_line}};
}

void pasted_lines_add(struct pasted_lines *lines, char *line)
{
	pasted_markup_clean(line);
	terminal_rows_add(&lines->rows, line);
}

void pasted_lines_flush(struct pasted_lines *lines)
{
	terminal_rows_flush(&lines->rows);
	pass_held(lines);
}
