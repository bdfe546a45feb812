/*
 * Generates starter scenarios for the cluster of a corosync.conf: failures of nodes, of the network and of the quorum
 * server. The expectations are taken from actual runs.
 */
#ifndef SIM_WRITING_NEW_STARTER_H
#define SIM_WRITING_NEW_STARTER_H

#include "sim/scenario/scenario.h"

struct starter_request {
	const struct scenario *cluster; /* parsed from the corosync.conf */
	const char *conf;               /* its path, as the scenarios refer to it */
	const char *path;               /* the output file; `conf` is relative to its directory */
};

/* Returns YAML scenarios that pass, which the caller frees. On error, returns NULL and fills `message`. */
char *starter_write(const struct starter_request *request, char *message, size_t message_size);

#endif
