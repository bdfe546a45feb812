/*
 * For tests: programs that exist only as what they say to corosync's services, and all that they are told.
 */
#ifndef SIM_WORLD_SERVICES_FAKE_PROGRAMS_H
#define SIM_WORLD_SERVICES_FAKE_PROGRAMS_H

#include "sim/stage/play.h"

struct told { /* to a connection */
	uint32_t connection;
	enum outgoing_kind kind; /* OUT_ACCEPT, OUT_REPLY, OUT_EVENT */
	uint32_t number;
	unsigned char *bytes;
	size_t size;
	bool read;
};

struct programs {
	struct play play;
	struct incoming *said; /* not heard by the world yet */
	uint32_t said_count, said_first, said_room;
	struct told *told;
	uint32_t told_count, told_room;
	uint32_t connections;
	bool cpg_held; /* its calls have to wait, at the node that was told so last */
};

/* The steps of a scenario whose nodes all run programs; it waits for the first. */
void programs_open(struct programs *programs, uint32_t nodes, const char *steps);
void programs_close(struct programs *programs);

/* Its number. Fails the test when it is refused. */
uint32_t programs_connect(struct programs *programs, uint32_t node, enum corosync_service service);
void programs_disconnect(struct programs *programs, uint32_t connection);
void programs_ask(struct programs *programs, uint32_t connection, const void *request, size_t size);
/* The oldest of this kind that the connection has not read; NULL: there is none. Valid until it closes. */
const struct told *programs_read(struct programs *programs, uint32_t connection, enum outgoing_kind kind);

#endif
