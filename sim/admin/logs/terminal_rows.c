#include "sim/admin/logs/terminal_rows.h"

#include <string.h>

#include "sim/admin/logs/stamp.h"

#define COLUMNS_MIN 80u
#define COLUMNS_MAX 250u
#define WORD_MAX 24u
/* Wrapping between words also ends a few rows in one column, and always the same message in the same. */
#define ENDINGS_MIN 3u
#define ENDING_SIZE 4u

struct breaks {
	const char *endings[ENDINGS_MIN]; /* that differ */
	uint32_t count;
};

static bool has_time(const char *row)
{
	struct stamp stamp;

	return stamp_read(row, strlen(row), &stamp);
}

static void add_break(struct breaks *breaks, const char *ending)
{
	for (uint32_t i = 0; i < breaks->count; i++)
		if (strcmp(breaks->endings[i], ending) == 0)
			return;
	if (breaks->count < ENDINGS_MIN)
		breaks->endings[breaks->count++] = ending;
}

/* Each long message is continued from the last column, or from the one before it if a blank was dropped there. */
static size_t find_columns(const char *sample, size_t size)
{
	struct breaks breaks = {0};
	size_t columns = 0, narrowest = COLUMNS_MAX;

	for (const char *row = sample; row < sample + size; row += strlen(row) + 1)
		if (strlen(row) > columns && has_time(row))
			columns = strlen(row);
	if (columns < COLUMNS_MIN || columns > COLUMNS_MAX)
		return 0;
	for (const char *row = sample, *next; (next = row + strlen(row) + 1) < sample + size; row = next) {
		const size_t width = strlen(row);

		if (width + WORD_MAX < columns || !*next || !has_time(row) || has_time(next))
			continue;
		narrowest = width < narrowest ? width : narrowest;
		if (width == columns)
			add_break(&breaks, row + width - ENDING_SIZE);
	}
	return breaks.count == ENDINGS_MIN && narrowest + 1 >= columns ? columns : 0;
}

static void pass_held(struct terminal_rows *rows)
{
	if (rows->held_size)
		rows->line(rows->ctx, rows->held, rows->held_number);
	rows->held_size = 0;
}

static void join_row(struct terminal_rows *rows, char *row)
{
	const size_t width = rows->columns ? strlen(row) : 0;

	rows->count += rows->count < UINT32_MAX;
	if (!width || width > rows->columns || rows->last_width + 1 < rows->columns ||
	    rows->held_size + width + 2 > sizeof rows->held || (rows->held_size && *row != ' ' && has_time(row)))
		pass_held(rows);
	if (!width || width > rows->columns) {
		rows->line(rows->ctx, row, rows->count);
		return;
	}
	if (!rows->held_size)
		rows->held_number = rows->count;
	else if (rows->last_width < rows->columns)
		rows->held[rows->held_size++] = ' ';
	memcpy(rows->held + rows->held_size, row, width + 1);
	rows->held_size += width;
	rows->last_width = width;
}

static void end_sample(struct terminal_rows *rows)
{
	rows->is_sampled = true;
	rows->columns = rows->sample_size ? find_columns(rows->sample, rows->sample_size) : 0;
	for (char *row = rows->sample, *next; row < rows->sample + rows->sample_size; row = next) {
		next = row + strlen(row) + 1;
		join_row(rows, row);
	}
}

void terminal_rows_add(struct terminal_rows *rows, char *row)
{
	if (!rows->is_sampled) {
		const size_t size = strlen(row) + 1;

		if (size <= sizeof rows->sample - rows->sample_size) {
			memcpy(rows->sample + rows->sample_size, row, size);
			rows->sample_size += size;
			return;
		}
		end_sample(rows);
	}
	join_row(rows, row);
}

void terminal_rows_flush(struct terminal_rows *rows)
{
	if (!rows->is_sampled)
		end_sample(rows);
	pass_held(rows);
}
