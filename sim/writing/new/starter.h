/* The first scenarios for the cluster of a corosync.conf: what happens to it when nodes, the network or the server of
 * its quorum device fail. What is expected is taken from runs. */
#ifndef SIM_WRITING_NEW_STARTER_H
#define SIM_WRITING_NEW_STARTER_H

#include "sim/scenario/scenario.h"

struct first {
	const struct scenario *cluster; /* as the file has it */
	const char *conf;               /* the path of the file, as the scenarios name it */
	const char *path;               /* where the scenarios will be: conf is relative to that */
};

/* Their text, owned by the caller; each holds when run. NULL: it cannot be, see message. */
char *first_write(const struct first *first, char *message, size_t message_size);

#endif
