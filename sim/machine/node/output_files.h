/*
 * The logs and other outputs of runs with private files. They wait in a temporary file until the last run has ended, so
 * that no run sees those of another.
 */
#ifndef SIM_MACHINE_NODE_OUTPUT_FILES_H
#define SIM_MACHINE_NODE_OUTPUT_FILES_H

#include <stdbool.h>
#include <sys/types.h>

#include "sim/machine/syscalls/common/file_journal.h"

/* If runs disagree about a path, the earlier kind wins. */
enum run_file_kind {
	RUN_FILE_NOT_RESTORED, /* an error */
	RUN_FILE_DISCARDED,    /* the user is notified */
	RUN_FILE_DIRECTORY,
	RUN_FILE_OUTPUT,     /* the user gets that of one run */
	RUN_FILE_TESTED_LOG, /* the program has looked for it, and might have read it if it had found content */
	RUN_FILE_LOG,        /* the parts of all runs are appended to the user's file */
	RUN_FILE_USES,       /* no file, but the `names` of a run's journal */
	RUN_FILE_IGNORED,
};

static inline bool run_file_is_log(enum run_file_kind kind)
{
	return kind == RUN_FILE_LOG || kind == RUN_FILE_TESTED_LOG;
}

/* Before a run is forked. Any thread may call it. */
void output_files_open(bool has_private_files);
/* In the run's process. Parts are ordered by this name, not by the time at which their runs have ended. */
void output_files_begin_run(const char *name);
/* `copy` has the mode, the owner and, from `offset` on, the content; the first two kinds need none. */
void output_files_add(enum run_file_kind kind, const char *path, const char *copy, off_t offset);
/* One run may only append to a file that another only reads. */
void output_files_add_uses(const struct file_journal *journal);
/* What has become of the coverage counters of a run's programs, with or without private files. */
void output_files_note_counters(bool are_collected, bool are_discarded);
/* In a process that has closed all its descriptors: adding does nothing there. */
void output_files_detach(void);
/* After the last run. False: it has printed an error. */
bool output_files_deliver(void);

#endif
