/* The lines that a program writes to the files of its key `log`: the reading end of machine/preload/log_spool.h. */
#ifndef SIM_PROGRAMS_LOG_FILES_H
#define SIM_PROGRAMS_LOG_FILES_H

#include "sim/machine/process.h"

#define STREAM_OF_LOG_FILES 3u /* for process_line_fn */

struct log_files;

/* `paths` ends with NULL. Relative ones start where the process does. `run` is the scenario's name. NULL: errno. */
struct log_files *log_files_open(const char *const *paths, const struct process_plan *plan, const char *run,
				 const struct machine *machine);

/* The other functions accept NULL, for a program without that key. */
void log_files_close(struct log_files *logs);
/* Passes on the lines that one write completes. False: none is waiting. */
bool log_files_receive(struct log_files *logs, process_line_fn *on_line, void *ctx);
/* Passes on the incomplete lines, as standard error. */
void log_files_flush(struct log_files *logs, process_line_fn *on_line, void *ctx);
bool log_files_are_used(const struct log_files *logs);

#endif
