/* Why a program could not be run, in words: what was sought on its node, and where. */
#ifndef SIM_MACHINE_NODE_PROGRAM_LOOKUP_H
#define SIM_MACHINE_NODE_PROGRAM_LOOKUP_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

#define EXEC_ERROR_SIZE 1024u

/* In the process that was to become it, with the errno of exec(). */
void program_exec_error(const char *program, int error, char words[EXEC_ERROR_SIZE]);

/* Where execvp() finds it: the first file of that name in a folder of PATH that access() allows in that mode; a name with
 * a / is a path already. False: there is none. */
bool program_lookup(const char *program, int mode, char path[PATH_MAX]);

#endif
