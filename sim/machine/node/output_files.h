/*
 * What the runs leave for the user when the last has ended: the lines of probe's --log, and two messages. The lines wait
 * in a temporary file, so that no run sees those of another.
 */
#ifndef SIM_MACHINE_NODE_OUTPUT_FILES_H
#define SIM_MACHINE_NODE_OUTPUT_FILES_H

#include <stddef.h>
#include <sys/stat.h>

/* Before the first run: the user's file gets the lines of this `log`. The text must stay valid. */
void output_files_want_log(const char *log);
/* Before a run is forked. Any thread may call it. */
void output_files_open(void);

/* In the run's process. */
bool output_files_wants_log(const char *log);
/* Parts are ordered by the name of their run, not by its time. A new file gets the mode and owner of `like`. */
void output_files_add(const char *run, const char *path, const struct stat *like, const char *bytes, size_t size);
/* The command will end with the first of these errors. */
void output_files_note_error(const char *text);

/* After the last run. False: it has printed an error. */
bool output_files_deliver(void);

#endif
