/* Undoes what mail programs, forums and terminals do to a log: wrapped lines, quotation marks, markup and colours. */
#ifndef SIM_RECORD_PASTED_LINES_H
#define SIM_RECORD_PASTED_LINES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/record/journal_json.h"

struct pasted_lines {
	void *ctx;
	void (*line)(void *ctx, const char *line, uint32_t number); /* number: of its first part */
	uint32_t count;
	char held[1024]; /* a message that the next line may continue */
	uint32_t held_number;
	size_t held_size, last_width; /* of its last part, with the quotation marks */
	size_t widest;                /* of the lines with a time so far */
	uint32_t wide_wraps;
	struct journal_entry json;
};

/* Changes `line` in place. */
void pasted_lines_add(struct pasted_lines *lines, char *line);
void pasted_lines_flush(struct pasted_lines *lines);

#endif
