/* The code under test: a service that writes once a second while its node is quorate. It knows nothing of votesim. */
#ifndef WRITER_H
#define WRITER_H

#include <stdbool.h>

#include <corosync/quorum.h>
#include <qb/qbdefs.h>
#include <qb/qbloop.h>

struct writer {
	qb_loop_t *loop;
	quorum_handle_t handle; /* 0: not connected */
	int fd;
	bool is_quorate;
	char *cluster_name;
	unsigned int writes, connections;
};

/* It connects to corosync, and tries again every second while that is not there. */
void writer_start(struct writer *writer, qb_loop_t *loop);
/* After the loop has ended. */
void writer_stop(struct writer *writer);

#endif
