/* What a build of corosync has, lacks or enforces, as `corosync -v` lists it. */
#ifndef SIM_COMMAND_COROSYNC_FEATURES_H
#define SIM_COMMAND_COROSYNC_FEATURES_H

#include <stdint.h>

/*
 * Returns a mask of enum daemon_feature; 0 if the program does not say. It runs once, on a virtual node. Call this
 * before any other thread starts.
 */
uint32_t corosync_features(const char *program);

#endif
