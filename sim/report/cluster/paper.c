/*
 * Columns are counted as characters, not bytes.
 */
#include "sim/report/cluster/paper.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

static const char *const inks[] = {
	[INK_PLAIN] = "",          [INK_BOLD] = "\033[1m",   [INK_RED] = "\033[1;31m",
	[INK_YELLOW] = "\033[33m", [INK_GREEN] = "\033[32m", [INK_COMMAND] = "",
};

static uint32_t width_of(const char *text, size_t bytes)
{
	uint32_t columns = 0;

	for (size_t i = 0; i < bytes; i++)
		columns += ((unsigned char)text[i] & 0xc0) != 0x80;
	return columns;
}

uint32_t paper_width(const char *text)
{
	return width_of(text, strlen(text));
}

/* Bytes up to the next blank at which a line may break. */
static size_t word_size(const char *text)
{
	size_t size = strcspn(text, " ");

	while (strncmp(text + size, " | ", 3) == 0)
		size += 3 + strcspn(text + size + 3, " ");
	return size;
}

static void put_word(FILE *file, const char *text, size_t size)
{
	for (size_t i = 0; i < size; i++)
		fputc(text[i] == *PAPER_JOIN ? ' ' : text[i], file);
}

/* Blanks at the start stay as they are. */
static void put_wrapped(FILE *file, uint32_t indent, const char *text)
{
	size_t lead = strspn(text, " ");
	uint32_t column = (uint32_t)lead;
	bool first = true;

	fwrite(text, 1, lead, file);
	text += lead;
	while (*text) {
		size_t bytes = word_size(text);
		uint32_t width = width_of(text, bytes);

		if (!first && column + 1 + width > PAPER_COLUMNS) {
			fprintf(file, "\n%*s", (int)indent, "");
			column = indent;
			first = true;
		}
		if (!first) {
			fputc(' ', file);
			column++;
		}
		put_word(file, text, bytes);
		column += width;
		first = false;
		text += bytes;
		text += *text == ' ';
	}
}

static void put_record(const struct paper *paper, enum ink ink, const char *text)
{
	fprintf(paper->file, "%c%s%c", 'a' + (int)ink, text, '\0');
}

void paper_put(const struct paper *paper, enum ink ink, uint32_t indent, const char *format, ...)
{
	bool painted = paper->form == PAPER_COLOURED && ink != INK_PLAIN;
	va_list arguments;
	char *text;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&text, format, arguments) >= 0);
	va_end(arguments);
	if (paper->form == PAPER_RECORDS) {
		put_record(paper, ink, text);
		free(text);
		return;
	}
	fputs(painted ? inks[ink] : "", paper->file);
	put_wrapped(paper->file, indent, text);
	fputs(painted ? "\033[0m\n" : "\n", paper->file);
	free(text);
}

void paper_command(const struct paper *paper, uint32_t left, const char *command)
{
	if (paper->form == PAPER_RECORDS)
		put_record(paper, INK_COMMAND, command);
	else
		fprintf(paper->file, "%*s%s\n", (int)left, "", command);
}

void paper_row(const struct paper *paper, const char *label, uint32_t left, const char *text)
{
	uint32_t width = paper_width(label);

	paper_put(paper, INK_PLAIN, left, "%s%*s%s", label, (int)(width < left ? left - width : 1), "", text);
}

void paper_cell(const struct paper *paper, const char *text, uint32_t columns)
{
	uint32_t width = paper_width(text);

	fprintf(paper->file, "%s%*s", text, (int)(width < columns ? columns - width : 1), "");
}
