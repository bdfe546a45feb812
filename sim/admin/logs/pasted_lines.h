/* Restores the lines of a log that mail programs, forums and terminals have wrapped, run together or marked up. */
#ifndef SIM_ADMIN_LOGS_PASTED_LINES_H
#define SIM_ADMIN_LOGS_PASTED_LINES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/admin/logs/journal_json.h"
#include "sim/admin/logs/terminal_rows.h"

struct pasted_lines {
	void *ctx;
	void (*line)(void *ctx, const char *line, uint32_t number); /* number: of its first part */
	struct terminal_rows rows;
	char held[1024]; /* a message that the next line may continue */
	uint32_t held_number;
	size_t held_size, last_width; /* of its last part, with the quotation marks */
	size_t widest;                /* of the lines with a time so far */
	uint32_t wide_wraps;
	uint32_t cut_paragraphs; /* whose last messages are beyond LOG_LINE_MAX */
	struct journal_entry json;
};

void pasted_lines_open(struct pasted_lines *lines, void (*line)(void *ctx, const char *line, uint32_t number),
		       void *ctx);
/* Changes `line` in place. */
void pasted_lines_add(struct pasted_lines *lines, char *line);
void pasted_lines_flush(struct pasted_lines *lines);

#endif
