/* A service that agrees on a leader: the lowest node of its process group, while its partition has quorum. */
#ifndef ELECTOR_H
#define ELECTOR_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

#include <corosync/cpg.h>
#include <corosync/quorum.h>

struct elector {
	atomic_uint leader;      /* a node id; 0: none */
	atomic_uint members;     /* of the group */
	atomic_uint nodeid;      /* of the daemon that it last connected to */
	atomic_uint connections; /* so far */
	/* private */
	atomic_bool stops;
	pthread_t thread;
	quorum_handle_t quorum;
	cpg_handle_t cpg;
	unsigned int lowest;
	bool is_quorate;
};

/* Starts its thread, which connects to corosync, and again whenever the daemon has gone. Returns 0 or an error number. */
int elector_start(struct elector *elector);
void elector_stop(struct elector *elector);

#endif
