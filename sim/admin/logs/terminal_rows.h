/* Joins the rows into which a terminal has broken long lines, even within words. The first rows show its width. */
#ifndef SIM_ADMIN_LOGS_TERMINAL_ROWS_H
#define SIM_ADMIN_LOGS_TERMINAL_ROWS_H

#include <stddef.h>
#include <stdint.h>

struct terminal_rows {
	void *ctx;
	void (*line)(void *ctx, char *line, uint32_t number); /* number: of its first row */
	uint32_t count;
	char sample[16384]; /* the first rows, each with its NUL */
	size_t sample_size;
	bool is_sampled;
	size_t columns; /* 0: the lines are not broken */
	char held[2048];
	uint32_t held_number;
	size_t held_size, last_width;
};

void terminal_rows_add(struct terminal_rows *rows, char *row);
void terminal_rows_flush(struct terminal_rows *rows);

#endif
