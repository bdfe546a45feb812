/* A table of words: each cell is wrapped in its own column. */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/report/services/services_report.h"
#include "sim/base/printable.h"

#define LABEL_MOST 38u
#define COLUMN_LEAST 13u
#define GAP 2u

/* Of a word that is longer than its column: up to a hyphen, where it has one. */
static size_t part_of_word(const char *word, uint32_t width)
{
	size_t most = utf8_cut(word, strlen(word), width), size = most;

	while (size > 0 && word[size - 1] != '-')
		size--;
	return size > 0 ? size : most;
}

/* Bytes of the next line of a text in a column; *text is moved behind them. */
static size_t next_line(const char **text, uint32_t width, const char **line)
{
	size_t size = 0, next;

	*text += strspn(*text, " ");
	*line = *text;
	while ((*text)[size] != '\0') {
		char *words;
		bool fits;

		next = size + strspn(*text + size, " ");
		next += strcspn(*text + next, " ");
		words = strndup(*text, next);
		if (words == NULL)
			memory_out();
		fits = paper_width(words) <= width;
		free(words);
		if (!fits)
			break;
		size = next;
	}
	if (size == 0 && **text != '\0')
		size = part_of_word(*text, width);
	*text += size;
	return size;
}

struct column_row {
	const char *label;
	const char **cells;
	uint32_t count, label_width, width;
};

static void put_row(const struct paper *paper, struct column_row *row)
{
	const char *label = row->label;
	uint32_t indent = 2 + (uint32_t)strspn(label, " ");
	bool more = true;

	for (bool first = true; more; first = false) {
		uint32_t left = first ? indent : indent + 2, blanks;
		const char *line;
		size_t size = next_line(&label, row->label_width + 2 - left, &line);

		fprintf(paper->file, "%*s%.*s", (int)left, "", (int)size, line);
		blanks = row->label_width + 2 - left - (uint32_t)size;
		more = *label != '\0';
		for (uint32_t i = 0; i < row->count; i++) {
			const char *cell;
			char *shown;

			size = next_line(&row->cells[i], row->width, &cell);
			more = more || row->cells[i][strspn(row->cells[i], " ")] != '\0';
			if (size == 0) {
				blanks += GAP + row->width;
				continue;
			}
			shown = strndup(cell, size);
			if (shown == NULL)
				memory_out();
			fprintf(paper->file, "%*s%s", (int)(blanks + GAP), "", shown);
			blanks = row->width - paper_width(shown);
			free(shown);
		}
		fputc('\n', paper->file);
	}
}

/* No column has anything to say of it. */
static bool is_idle(const struct tell_column *columns, uint32_t count, uint32_t row)
{
	for (uint32_t i = 0; i < count; i++)
		if (strcmp(columns[i].cells[row], "-") != 0)
			return false;
	return true;
}

static void put_block(const struct paper *paper, const char *const *labels, uint32_t rows,
		      const struct tell_column *columns, uint32_t count, uint32_t label_width)
{
	const char **cells = allocate(count, sizeof(*cells));
	struct column_row row = {"", cells, count, label_width, (PAPER_COLUMNS - 2 - label_width) / count - GAP};

	for (uint32_t i = 0; i < count; i++)
		cells[i] = columns[i].name;
	put_row(paper, &row);
	for (uint32_t r = 0; r < rows; r++) {
		if (is_idle(columns, count, r))
			continue;
		row.label = labels[r];
		for (uint32_t i = 0; i < count; i++)
			cells[i] = columns[i].cells[r];
		put_row(paper, &row);
	}
	free(cells);
}

static bool is_same(const struct tell_column *one, const struct tell_column *other, uint32_t rows)
{
	for (uint32_t i = 0; i < rows; i++)
		if (strcmp(one->cells[i], other->cells[i]) != 0)
			return false;
	return true;
}

/* Columns that are the same become one, with all names. */
static uint32_t merge(struct tell_column *columns, uint32_t count, uint32_t rows, char **names)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint32_t same = 0;
		char *name;

		while (same < kept && !is_same(&columns[same], &columns[i], rows))
			same++;
		if (same == kept) {
			columns[kept] = columns[i];
			names[kept++] = text_copy(columns[i].name);
			continue;
		}
		if (asprintf(&name, "%s, %s", names[same], columns[i].name) < 0)
			memory_out();
		free(names[same]);
		names[same] = name;
	}
	for (uint32_t i = 0; i < kept; i++)
		columns[i].name = names[i];
	return kept;
}

void tell_put_table(const struct paper *paper, const char *const *labels, uint32_t rows,
		    const struct tell_column *columns, uint32_t count)
{
	struct tell_column *own = allocate(count, sizeof(*own));
	char **names = allocate(count, sizeof(*names));
	uint32_t label_width = 0, kept, most;

	memcpy(own, columns, count * sizeof(*own));
	kept = merge(own, count, rows, names);
	for (uint32_t i = 0; i < rows; i++)
		if (paper_width(labels[i]) > label_width)
			label_width = paper_width(labels[i]);
	label_width = label_width > LABEL_MOST ? LABEL_MOST : label_width;
	most = (PAPER_COLUMNS - 2 - label_width) / (COLUMN_LEAST + GAP);
	for (uint32_t i = 0; i < kept; i += most) {
		fputs(i ? "\n" : "", paper->file);
		put_block(paper, labels, rows, &own[i], kept - i < most ? kept - i : most, label_width);
	}
	for (uint32_t i = 0; i < kept; i++)
		free(names[i]);
	free(names);
	free(own);
}
