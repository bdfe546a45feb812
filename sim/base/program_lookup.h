/*
 * Finds a program in PATH, and explains why exec() failed. The explanation goes to the program's stderr, so its
 * wording is part of the trace and its hash.
 */
#ifndef SIM_BASE_PROGRAM_LOOKUP_H
#define SIM_BASE_PROGRAM_LOOKUP_H

#include <limits.h>

#define EXEC_ERROR_SIZE 1024u

/* Called in the process whose exec() failed with `error`. */
void program_exec_error(const char *program, int error, char message[EXEC_ERROR_SIZE]);

/*
 * PATH, followed by the sbin directories that it lacks: corosync and its tools are installed there, and an ordinary
 * user's PATH omits them. The caller frees it.
 */
char *program_search_path(void);

/*
 * Searches program_search_path() like execvp(), for a file that access() permits with `mode`. A name with a slash is
 * used as it is. False: not found.
 */
bool program_lookup(const char *program, int mode, char path[PATH_MAX]);

/* The path of the running executable. False: it is not known. */
bool own_executable(char path[PATH_MAX]);
/* The first of `places` that exists. They are relative to the directory of that executable, and end with NULL. */
bool find_beside_executable(const char *const places[], char path[PATH_MAX]);

#endif
