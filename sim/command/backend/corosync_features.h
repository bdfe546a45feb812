/* What a build of corosync has, lacks or enforces, as `corosync -v` lists it. */
#ifndef SIM_COMMAND_BACKEND_COROSYNC_FEATURES_H
#define SIM_COMMAND_BACKEND_COROSYNC_FEATURES_H

#include <stddef.h>
#include <stdint.h>

/* The features that take something away. */
#define DAEMON_RESTRICTIONS ((uint32_t)(DAEMON_WITHOUT_UDPU | DAEMON_ENFORCES_ENCRYPTION))

/*
 * Returns a mask of enum daemon_feature. The program runs once, on a virtual node. Call this
 * before any other thread starts.
 */
uint32_t corosync_features(const char *program);
/* The version that it prints, or "", until the next call. Asks the program as above. */
const char *corosync_version(const char *program);
/* False: it prints a version that votesim cannot check, and `why` has the error. Asks the program as above. */
bool corosync_is_supported(const char *program, char *why, size_t why_size);

#endif
