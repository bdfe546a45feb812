/*
 * No result replaces that of another scenario. A finding, a recording and a findings file therefore carry their origin
 * in an extended attribute: a digest of the command's operands and of --only. A copy of the file has no origin.
 */
#ifndef SIM_COMMAND_RESULT_ORIGIN_H
#define SIM_COMMAND_RESULT_ORIGIN_H

#include <stdint.h>
#include <stdio.h>

/* only: NULL without that option. */
void result_origin_set(char *const *operands, int count, const char *only);
/* Gives this command's origin to a file of sim/base/whole_file.h. */
void result_origin_mark(FILE *file);
bool result_origin_is_this(const char *path);
/* "out/a-2.yaml" for "out/a.yaml". The caller frees it. */
char *path_with_number(const char *path, uint32_t number);
/*
 * For a path that the user has named, and that a script may read next: if the file there has another origin, it is kept
 * as NAME-2 or the like, with a warning. Returns 0, or -1 with errno.
 */
int result_origin_keep_other(const char *path);

#endif
