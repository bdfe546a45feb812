/*
 * How old files are in the story. On disk they have the machine's times, as people and their tools expect. Programs
 * see the story's: for what has changed since the run began, from a table that all of them share.
 */
#ifndef SIM_MACHINE_SYSCALLS_FILE_TIMES_H
#define SIM_MACHINE_SYSCALLS_FILE_TIMES_H

#include "sim/machine/syscalls/kernel.h"

void file_changed(uint64_t device, uint64_t number);
/* The file at a path, and the folder that it is in. */
void path_changed(long folder, const char *path);

bool is_stat_call(long number);
long answer_stat(long number, const long with[6]);
long answer_utimensat(const long with[6]);

#endif
