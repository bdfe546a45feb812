/* The contents of the files in /proc that would show the host's clock, load or scheduling. */
#ifndef SIM_MACHINE_SYSCALLS_PROC_TEXT_H
#define SIM_MACHINE_SYSCALLS_PROC_TEXT_H

#include "sim/machine/syscalls/turn.h"

/* A quick test of a file's last path component. */
bool proc_text_may_apply(const char *name);
/*
 * Writes the node's version of a file to the descriptor `to`. `path` is canonical, and `source` is the kernel's file.
 * False: the kernel's version is good enough.
 */
bool proc_text_write(const char *path, long source, long to);

#endif
