/*
 * Text in paragraphs of at most 80 columns, with colours where they are wanted.
 */
#ifndef SIM_REPORT_CLUSTER_PAPER_H
#define SIM_REPORT_CLUSTER_PAPER_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#define PAPER_COLUMNS 80u

enum ink { INK_PLAIN, INK_BOLD, INK_RED, INK_YELLOW, INK_GREEN, INK_COMMAND };

enum paper_form {
	PAPER_PLAIN,
	PAPER_COLOURED,
	PAPER_RECORDS, /* for who lays it out otherwise: of each paragraph its ink as a letter from 'a' on, its text, a NUL */
};

struct paper {
	FILE *file;
	enum paper_form form;
};

#define PAPER_JOIN "\037" /* a blank at which no line breaks */

/* A paragraph; lines after the first begin `indent` columns in. Its words are never torn,
 * nor is a split such as 3 | 2. */
void paper_put(const struct paper *paper, enum ink ink, uint32_t indent, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* One line, however long, to be copied. */
void paper_command(const struct paper *paper, uint32_t left, const char *command);
/* Columns that a text takes. */
uint32_t paper_width(const char *text);
/* Text in two columns, `left` of them for the first; the second is wrapped. */
void paper_row(const struct paper *paper, const char *label, uint32_t left, const char *text);
/* `text`, and blanks up to `columns`; at least one. */
void paper_cell(const struct paper *paper, const char *text, uint32_t columns);

#endif
