/* Why a program could not be run, in words: what was sought on its node, and where. */
#ifndef SIM_MACHINE_NODE_PROGRAM_LOOKUP_H
#define SIM_MACHINE_NODE_PROGRAM_LOOKUP_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

#define SOUGHT_WORDS 1024u

/* In the process that was to become it, with the errno of exec(). */
void sought_tell(const char *program, int error, char words[SOUGHT_WORDS]);

/* Where execvp() finds it: the first file of that name in a folder of PATH that access() allows in that mode; a name with
 * a / is a path already. False: there is none. */
bool sought_find(const char *program, int mode, char path[PATH_MAX]);

#endif
