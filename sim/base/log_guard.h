/*
 * CI runners obey commands in the output of a job: GitHub's a line that begins with "::" after any blanks, and "##["
 * anywhere; Azure's and TeamCity's "##name[". No text of a user or a program may become one.
 */
#ifndef SIM_BASE_LOG_GUARD_H
#define SIM_BASE_LOG_GUARD_H

#include <stdio.h>

/* A stream that writes to `fd`, with "::" as "\x3a:" and the bracket as "\u005b", which is the same text in JSON.
 * `buffering` is as for setvbuf(). NULL: memory ran out. */
FILE *log_guard_open(int fd, int buffering);

#endif
