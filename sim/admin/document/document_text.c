/* A document as wrapped text for a terminal. */
#include "sim/admin/document/document.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"

#define INDENT 2u
#define CELLS_MAX 8u /* on one line */
/* For tables without fixed widths. */
#define LABEL_MAX 38u
#define COLUMN_MIN 13u
#define GAP 2u

static uint32_t width_of(const char *text, size_t size)
{
	uint32_t width = 0;

	for (size_t i = 0; i < size; i++)
		width += ((unsigned char)text[i] & 0xc0) != 0x80;
	return width;
}

uint32_t doc_width(const char *text)
{
	return width_of(text, strlen(text));
}

/* A split such as "3 | 2" counts as one word. */
static size_t word_size(const char *text)
{
	size_t size = strspn(text, " ");

	size += strcspn(text + size, " ");
	while (strncmp(text + size, " | ", 3) == 0)
		size += 3 + strcspn(text + size + 3, " ");
	return size;
}

/* The size of the first line. An overlong word overflows, or with `cut` is broken, after a hyphen if possible. */
static size_t line_size(const char *text, uint32_t width, bool cut)
{
	size_t size = word_size(text), fits;

	if (cut && width_of(text, size) > width) {
		size = fits = utf8_cut(text, size, width);
		while (size > 0 && text[size - 1] != '-')
			size--;
		return size ? size : fits;
	}
	for (uint32_t used = width_of(text, size); text[size];) {
		size_t next = word_size(text + size);

		used += width_of(text + size, next);
		if (used > width)
			break;
		size += next;
	}
	return size;
}

/* Writes the first line of *text and advances past it. Returns its width. */
static uint32_t write_line(const char **text, uint32_t width, bool cut, FILE *to)
{
	const char *line = *text;
	size_t size = line_size(line, width, cut);

	for (size_t i = 0; i < size; i++)
		fputc(line[i] == *DOC_NBSP ? ' ' : line[i], to);
	*text += size + strspn(line + size, " ");
	return width_of(line, size);
}

/* The first line starts at `indent` with the marker, the others at `hang`. */
static void write_wrapped(const struct doc_node *node, uint32_t indent, uint32_t hang, bool colours, FILE *to)
{
	static const char *const escapes[DOC_HEADER + 1] = {[DOC_BOLD] = "\033[1m",
							    [DOC_ADVICE] = "\033[1m",
							    [DOC_BAD] = "\033[1;31m",
							    [DOC_WARNING] = "\033[33m",
							    [DOC_GOOD] = "\033[32m"};
	const char *escape = colours ? escapes[node->style] : NULL, *text = node->text;

	fprintf(to, "%s%*s%s%s", escape ? escape : "", (int)indent, "", node->marker, *node->marker ? " " : "");
	write_line(&text, DOC_COLUMNS - (*node->marker ? hang : indent), false, to);
	while (*text) {
		fprintf(to, "\n%*s", (int)hang, "");
		write_line(&text, DOC_COLUMNS - hang, false, to);
	}
	fputs(escape ? "\033[0m\n" : "\n", to);
}

/* ---- tables ---- */

struct text_cell {
	const char *rest; /* not written yet */
	uint32_t start, width;
	bool cut;
};

/* Each cell wraps within its own column. */
static void write_cells(struct text_cell *cells, uint32_t count, FILE *to)
{
	uint32_t lead = (uint32_t)strspn(cells[0].rest, " ");

	cells[0].rest += lead;
	for (uint32_t shift = lead, more = 1; more; shift = lead + INDENT) {
		uint32_t column = 0;

		more = 0;
		for (uint32_t i = 0; i < count; i++) {
			uint32_t inset = i == 0 && shift < cells[0].width ? shift : 0, start = cells[i].start + inset;

			if (!*cells[i].rest)
				continue;
			fprintf(to, "%*s", (int)(start - column), "");
			column = start + write_line(&cells[i].rest, cells[i].width - inset, cells[i].cut, to);
			more += *cells[i].rest != '\0';
		}
		fputc('\n', to);
	}
}

/* They go below their cell. All commands move to the left margin if one would not fit. */
static void write_cell_children(const struct doc_node *cell, uint32_t start, FILE *to)
{
	uint32_t margin = start;

	for (const struct doc_node *node = cell->first; node; node = node->next)
		if (node->kind == DOC_COMMAND && start + node->indent + doc_width(node->text) > DOC_COLUMNS)
			margin = 0;
	for (const struct doc_node *node = cell->first; node; node = node->next)
		if (node->kind == DOC_COMMAND)
			fprintf(to, "%*s%s\n", (int)(margin + node->indent), "", node->text);
		else if (node->kind == DOC_PARAGRAPH)
			write_wrapped(node, start, start, false, to);
}

static void write_fixed_table(const struct doc_node *table, FILE *to)
{
	for (const struct doc_node *row = table->first; row; row = row->next) {
		struct text_cell cells[CELLS_MAX] = {{.rest = ""}};
		const struct doc_node *cell = row->first;
		uint32_t count = 0, start = INDENT;

		for (; cell->next; cell = cell->next) {
			ALWAYS(count < DOC_WIDTHS_MAX && table->widths[count]);
			cells[count] = (struct text_cell){cell->text, start, table->widths[count] - 1, true};
			start += table->widths[count++];
		}
		cells[count++] = (struct text_cell){cell->text, start, DOC_COLUMNS - start, false};
		write_cells(cells, count, to);
		write_cell_children(cell, start, to);
	}
}

/* The labels and `count` columns, after skipping `skip`. Rows that have only "-" in these columns are omitted. */
static void write_block(const struct doc_node *table, uint32_t label_width, uint32_t skip, uint32_t count, FILE *to)
{
	uint32_t step = (DOC_COLUMNS - INDENT - label_width) / count;

	for (const struct doc_node *row = table->first; row; row = row->next) {
		struct text_cell cells[CELLS_MAX] = {{row->first->text, INDENT, label_width, true}};
		const struct doc_node *cell = row->first->next;
		bool any = false;

		for (uint32_t i = 0; i < skip; i++)
			cell = cell->next;
		for (uint32_t i = 0; i < count; i++, cell = cell->next) {
			cells[i + 1] = (struct text_cell){cell->text, INDENT + label_width + GAP + i * step,
							  step - GAP, true};
			any = any || strcmp(cell->text, "-") != 0;
		}
		if (any)
			write_cells(cells, count + 1, to);
	}
}

static void write_shared_table(const struct doc_node *table, FILE *to)
{
	uint32_t label_width = 0, columns = 0, per_block;

	for (const struct doc_node *row = table->first; row; row = row->next)
		if (doc_width(row->first->text) > label_width)
			label_width = doc_width(row->first->text);
	label_width = label_width < LABEL_MAX ? label_width : LABEL_MAX;
	per_block = (DOC_COLUMNS - INDENT - label_width) / (COLUMN_MIN + GAP);
	for (const struct doc_node *cell = table->first ? table->first->first->next : NULL; cell; cell = cell->next)
		columns++;
	for (uint32_t i = 0; i < columns; i += per_block) {
		fputs(i ? "\n" : "", to);
		write_block(table, label_width, i, columns - i < per_block ? columns - i : per_block, to);
	}
}

/* ---- the tree ---- */

static void write_node(const struct doc_node *node, uint32_t indent, bool colours, FILE *to)
{
	size_t digits = strspn(node->marker, "0123456789");
	/* Numbers are right-aligned: 10 starts one column before 9. */
	uint32_t start = digits > 1 && indent > 0 ? indent - 1 : indent;
	uint32_t hang = *node->marker ? start + doc_width(node->marker) + 1 : indent + INDENT;

	if (node->kind == DOC_PARAGRAPH)
		write_wrapped(node, indent, indent, colours, to);
	else if (node->kind == DOC_COMMAND)
		fprintf(to, "%*s%s\n", (int)(indent + node->indent), "", node->text);
	else if (node->kind == DOC_TABLE)
		(node->widths[0] ? write_fixed_table : write_shared_table)(node, to);
	if (node->kind != DOC_ITEM)
		return;
	write_wrapped(node, start, hang, colours, to);
	for (const struct doc_node *child = node->first; child; child = child->next)
		write_node(child, hang, colours, to);
}

static bool has_text(const struct doc_node *section)
{
	for (const struct doc_node *node = section->first; node; node = node->next)
		if (node->kind != DOC_FIGURE)
			return true;
	return false;
}

void doc_write_text(const struct doc_node *root, bool colours, FILE *to)
{
	if (*root->text)
		write_wrapped(root, 0, 0, colours, to);
	for (const struct doc_node *node = root->first; node; node = node->next) {
		if (node->kind == DOC_SECTION && !has_text(node))
			continue;
		fputs(*root->text ? "\n" : "", to);
		if (node->kind != DOC_SECTION) {
			write_node(node, 0, colours, to);
			continue;
		}
		if (*node->text)
			write_wrapped(node, 0, 0, colours, to);
		for (const struct doc_node *child = node->first; child; child = child->next)
			write_node(child, INDENT, colours, to);
	}
}
