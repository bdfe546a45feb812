/* What a node wrote, copied to where its user finds it. */
#ifndef SIM_MACHINE_NODE_KEEP_FILES_H
#define SIM_MACHINE_NODE_KEEP_FILES_H

#include <stdbool.h>
#include <sys/stat.h>

/* A file or folder that a node was given: it is not the node's work, unless that changes it. */
void keep_mark_given(const char *path);

/* `path` is a copy of a file or directory of the host. It does not count as written, even if the original changes later. */
void keep_record_copy(const char *path, const struct stat *original);

/* All below `store` that this machine does not have, or has otherwise, at the same path from / on, goes below `to`, which is made
 * when there is something. False: errno. */
bool keep_written(const char *store, const char *to);

/* A name as one component of a path, which stays below its directory; to be freed. */
char *keep_file_name(const char *name);

#endif
