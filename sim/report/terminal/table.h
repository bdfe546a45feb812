/*
 * A run as a table that a person can follow at a terminal (`votesim run -v`): a column
 * for each node, a line for each moment at which something changed, the steps and what
 * clients are told between them, and each failure and hazard where it was found. Rings
 * of two or more nodes bear letters, in the order in which they form.
 * Where the columns do not fit, a line lists the rings instead, with their members.
 */
#ifndef SIM_REPORT_TERMINAL_TABLE_H
#define SIM_REPORT_TERMINAL_TABLE_H

#include "sim/stage/watcher.h"

struct table_settings {
	uint32_t width; /* columns of the terminal, TERMINAL_WIDTH_MIN or more */
	bool colour;
};

/* Leaves the table's text. */
extern const struct watcher table_watcher;

#endif
