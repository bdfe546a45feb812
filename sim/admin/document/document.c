#include "sim/admin/document/document.h"

#include <stdarg.h>

#include "sim/base/ensure.h"

/* Takes ownership of `text`. */
static struct doc_node *append(struct doc_node *parent, enum doc_kind kind, enum doc_style style, char *text)
{
	struct doc_node *node = allocate(1, sizeof *node);

	*node = (struct doc_node){.kind = kind, .style = style};
	node->text = text;
	*(parent->last ? &parent->last->next : &parent->first) = node;
	parent->last = node;
	return node;
}

#define FORMAT_TEXT(text, format)                                        \
	do {                                                             \
		va_list arguments;                                       \
		va_start(arguments, format);                             \
		ALWAYS_GETS(vasprintf(&(text), format, arguments) >= 0); \
		va_end(arguments);                                       \
	} while (0)

struct doc_node *doc_create(const char *format, ...)
{
	struct doc_node *root = allocate(1, sizeof *root);

	*root = (struct doc_node){.kind = DOC_SECTION, .style = DOC_BOLD};
	FORMAT_TEXT(root->text, format);
	return root;
}

void doc_free(struct doc_node *root)
{
	for (struct doc_node *node = root, *next; node; node = next) {
		next = node->next;
		doc_free(node->first);
		free(node->text);
		free(node);
	}
}

struct doc_node *doc_section(struct doc_node *root, const char *class, const char *format, ...)
{
	char *text;

	FORMAT_TEXT(text, format);
	append(root, DOC_SECTION, DOC_BOLD, text)->class = class;
	return root->last;
}

struct doc_node *doc_paragraph(struct doc_node *parent, enum doc_style style, const char *format, ...)
{
	char *text;

	FORMAT_TEXT(text, format);
	return append(parent, DOC_PARAGRAPH, style, text);
}

struct doc_node *doc_item(struct doc_node *parent, enum doc_style style, const char *marker, const char *format, ...)
{
	struct doc_node *item;
	char *text;

	FORMAT_TEXT(text, format);
	item = append(parent, DOC_ITEM, style, text);
	(void)snprintf(item->marker, sizeof item->marker, "%s", marker);
	return item;
}

struct doc_node *doc_numbered(struct doc_node *parent, enum doc_style style, uint32_t number, const char *format, ...)
{
	struct doc_node *item;
	char *text;

	FORMAT_TEXT(text, format);
	item = append(parent, DOC_ITEM, style, text);
	(void)snprintf(item->marker, sizeof item->marker, "%u.", number);
	return item;
}

void doc_command(struct doc_node *parent, uint32_t indent, const char *text)
{
	append(parent, DOC_COMMAND, DOC_PLAIN, text_copy(text))->indent = indent;
}

struct doc_node *doc_table(struct doc_node *parent, uint32_t first, uint32_t second, uint32_t third)
{
	const uint32_t widths[DOC_WIDTHS_MAX] = {first, second, third};

	if (!parent->last || parent->last->kind != DOC_TABLE)
		memcpy(append(parent, DOC_TABLE, DOC_PLAIN, NULL)->widths, widths, sizeof widths);
	return parent->last;
}

struct doc_node *doc_row(struct doc_node *table, enum doc_style style, const char *label, ...)
{
	struct doc_node *row = append(table, DOC_ROW, style, NULL);
	va_list cells;

	va_start(cells, label);
	for (const char *text = label; text; text = va_arg(cells, const char *))
		doc_cell(row, DOC_PLAIN, text);
	va_end(cells);
	return row;
}

struct doc_node *doc_cell(struct doc_node *row, enum doc_style style, const char *text)
{
	return append(row, DOC_CELL, style, text_copy(text));
}

void doc_markup(struct doc_node *parent, const char *format, ...)
{
	char *text;

	FORMAT_TEXT(text, format);
	append(parent, DOC_FIGURE, DOC_PLAIN, text);
}

void doc_figure(struct doc_node *parent, void (*draw)(const void *ctx, FILE *to), const void *ctx)
{
	struct doc_node *figure = append(parent, DOC_FIGURE, DOC_PLAIN, NULL);

	figure->draw = draw;
	figure->ctx = ctx;
}
