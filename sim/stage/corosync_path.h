/* Where a build of corosync has its daemon. */
#ifndef SIM_STAGE_COROSYNC_PATH_H
#define SIM_STAGE_COROSYNC_PATH_H

#include <limits.h>

/*
 * `given` is the program, or a directory: an unpacked package, an installation, or a built source tree. Writes the
 * absolute path and returns NULL, or returns what is wrong.
 */
const char *corosync_path_find(const char *given, char path[PATH_MAX]);
/* In PATH and the system's directories. */
bool corosync_path_installed(char path[PATH_MAX]);
/* In a source tree the program is a libtool script. Replaces its path with that of the executable. */
void corosync_path_unwrap(char path[PATH_MAX]);

#endif
