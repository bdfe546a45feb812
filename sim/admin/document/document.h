/*
 * A report as a small tree, with one writer for the terminal and one for HTML.
 *
 * Each builder appends a node to `parent`, copies its text, and returns the new node. The HTML writer escapes all text.
 * The text writer does not, so users' text must already be printable (sim/base/printable.h).
 */
#ifndef SIM_ADMIN_DOCUMENT_DOCUMENT_H
#define SIM_ADMIN_DOCUMENT_DOCUMENT_H

#include <stdint.h>
#include <stdio.h>

#define DOC_COLUMNS 80u
#define DOC_WIDTHS_MAX 3u
#define DOC_NBSP "\037" /* a non-breaking space */

enum doc_kind { DOC_SECTION, DOC_PARAGRAPH, DOC_ITEM, DOC_COMMAND, DOC_TABLE, DOC_ROW, DOC_CELL, DOC_FIGURE };
enum doc_style { DOC_PLAIN, DOC_BOLD, DOC_ADVICE, DOC_BAD, DOC_WARNING, DOC_GOOD, DOC_HEADER /* of a table */ };

struct doc_node {
	enum doc_kind kind;
	enum doc_style style;
	char *text;
	char marker[24];                         /* item: "-", "1." */
	const char *class;                       /* section: its CSS class, or NULL */
	uint32_t indent;                         /* command: extra indentation in text */
	uint32_t widths[DOC_WIDTHS_MAX];         /* table */
	void (*draw)(const void *ctx, FILE *to); /* figure */
	const void *ctx;
	struct doc_node *first, *last, *next;
};

#define DOC_PRINTF(position) __attribute__((format(printf, position, (position) + 1)))

/* The root. Only the text writer prints its title, which may be "". */
struct doc_node *doc_create(const char *format, ...) DOC_PRINTF(1);
void doc_free(struct doc_node *root);

/* A child of the root. An empty section is omitted; so is an empty heading. */
struct doc_node *doc_section(struct doc_node *root, const char *class, const char *format, ...) DOC_PRINTF(3);
struct doc_node *doc_paragraph(struct doc_node *parent, enum doc_style style, const char *format, ...) DOC_PRINTF(3);
/* A list item, which may have children. With the marker "" it is a paragraph with a hanging indent. */
struct doc_node *doc_item(struct doc_node *parent, enum doc_style style, const char *marker, const char *format, ...)
	DOC_PRINTF(4);
struct doc_node *doc_numbered(struct doc_node *parent, enum doc_style style, uint32_t number, const char *format, ...)
	DOC_PRINTF(4);
/* Preformatted text that users copy or search for; it is never wrapped. */
void doc_command(struct doc_node *parent, uint32_t indent, const char *text);

/*
 * Starts a table, or continues the one that `parent` ends with. The widths are those of the first columns in text; the
 * last cell of a row gets the rest of the line. If all are 0, the writer shares the line equally among the columns,
 * and repeats the labels in further blocks for columns that do not fit.
 */
struct doc_node *doc_table(struct doc_node *parent, uint32_t first, uint32_t second, uint32_t third);
/* The list of cells ends with NULL. Spaces at the start of the label indent the row. */
struct doc_node *doc_row(struct doc_node *table, enum doc_style style, const char *label, ...)
	__attribute__((sentinel));
/* One more cell. Its children may be paragraphs, commands and figures. */
struct doc_node *doc_cell(struct doc_node *row, enum doc_style style, const char *text);

/* Figures appear only in HTML: trusted markup, or a function that writes it on demand. */
void doc_markup(struct doc_node *parent, const char *format, ...) DOC_PRINTF(2);
void doc_figure(struct doc_node *parent, void (*draw)(const void *ctx, FILE *to), const void *ctx);

/* ---- document_text.c ---- */

/* At most DOC_COLUMNS wide, except for commands and overlong words. */
void doc_write_text(const struct doc_node *root, bool colours, FILE *to);
/* In characters, not bytes. */
uint32_t doc_width(const char *text);

/* ---- document_html.c ---- */

/* The self-contained frame around the body (reports/document.html). Without `scripts`, its policy forbids them. */
void doc_html_begin(const char *title, bool scripts, FILE *to);
void doc_html_end(FILE *to);
/* "line 17" becomes a link to #L17 if the number is at most `line_count`. */
void doc_write_html(const struct doc_node *root, uint32_t line_count, FILE *to);
void doc_html_text(const char *text, uint32_t line_count, FILE *to);

#endif
