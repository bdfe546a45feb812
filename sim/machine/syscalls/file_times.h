/*
 * File timestamps in virtual time. On disk, files keep the host's timestamps, which the user's own tools expect. For
 * files changed since the run started, stat(2) returns virtual ones from a table in the shared state.
 */
#ifndef SIM_MACHINE_SYSCALLS_FILE_TIMES_H
#define SIM_MACHINE_SYSCALLS_FILE_TIMES_H

#include "sim/machine/syscalls/kernel.h"

void file_changed(uint64_t device, uint64_t inode);
/* Records a change of the file and of its parent directory. */
void path_changed(long dirfd, const char *path);

bool is_stat_call(long number);
long handle_stat(long number, const long args[6]);
long handle_utimensat(const long args[6]);

#endif
