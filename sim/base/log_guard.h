/*
 * CI runners execute commands that they find in a job's output. GitHub takes "::" at the start of a line (after any
 * whitespace) and "##[" anywhere; Azure and TeamCity take "##name[". Text from a user or a program must never form
 * such a command.
 */
#ifndef SIM_BASE_LOG_GUARD_H
#define SIM_BASE_LOG_GUARD_H

#include <stdio.h>

/*
 * Opens a stream that writes to `fd` and escapes "::" as "\x3a:" and the bracket as "\u005b" (the same text in JSON).
 * `buffering` is as for setvbuf(). Returns NULL if out of memory.
 */
FILE *log_guard_open(int fd, int buffering);

#endif
