/* The version that a corosync executable prints, such as "3.1.10" or, from git, "3.1.10.45-2ab885ab". */
#ifndef SIM_CONF_COROSYNC_RELEASE_H
#define SIM_CONF_COROSYNC_RELEASE_H

#include <stdint.h>

#define COROSYNC_RELEASE_MAX 64u

/* The error for a version that corosync_release_is_unsupported(), as a format for that version. */
#define COROSYNC_RELEASE_UNSUPPORTED \
	"it is corosync %s, whose services and defaults differ: use corosync 3.1.0 or later"

/* Takes the version from a line of `corosync -v`. Leaves `version` as it is if the line has none. */
void corosync_release_read(const char *line, char version[COROSYNC_RELEASE_MAX]);
/* False for a version that is no release number, as of a build outside git. A build from git follows its release. */
bool corosync_release_is_at_most(const char *version, uint32_t major, uint32_t minor, uint32_t patch);
/* Before 3.1.0, the quorum service takes no part in a sync, and the default token timeout is 1 s. */
bool corosync_release_is_unsupported(const char *version);

#endif
