/* Waiting until an input of a run changes, for --watch. */
#ifndef SIM_REPORT_TERMINAL_CHANGED_FILES_H
#define SIM_REPORT_TERMINAL_CHANGED_FILES_H

#include <stdbool.h>
#include <time.h>

struct watched_inputs {
	char *const *paths; /* of the command line */
	int count;
	bool has_programs;       /* they may read any file beside their scenario */
	struct timespec read_at; /* when the last run began to read its files, by CLOCK_REALTIME */
};

/*
 * Call after a run. Returns when an input has changed since `read_at`, and has then stayed the same for a moment: an
 * editor may write a file in several steps.
 */
void watch_wait(const struct watched_inputs *inputs);

#endif
