/* For tests: fake IPC clients that send raw requests to corosync's services, and keep everything they receive. */
#ifndef SIM_WORLD_SERVICES_FAKE_PROGRAMS_H
#define SIM_WORLD_SERVICES_FAKE_PROGRAMS_H

#include "sim/stage/play.h"

struct client_output {
	uint32_t connection;
	enum outgoing_kind kind; /* OUT_ACCEPT, OUT_REPLY, OUT_EVENT */
	uint32_t number;
	unsigned char *bytes;
	size_t size;
	bool read;
};

struct programs {
	struct play play;
	struct incoming *inputs; /* queued for the world */
	uint32_t input_count, next_input, input_capacity;
	struct client_output *outputs;
	uint32_t output_count, output_capacity;
	uint32_t connections;
	bool cpg_held; /* the last OUT_HOLD for cpg, on any node */
};

/* Opens a scenario with these steps and a program on every node. No step has run yet. */
void programs_open(struct programs *programs, uint32_t nodes, const char *steps);
void programs_close(struct programs *programs);

/* Returns the connection number. Fails the test if the connection is refused. */
uint32_t programs_connect(struct programs *programs, uint32_t node, enum corosync_service service);
/* The same, without waiting for the answer. */
uint32_t programs_begin_connect(struct programs *programs, uint32_t node, enum corosync_service service);
void programs_disconnect(struct programs *programs, uint32_t connection);
void programs_request(struct programs *programs, uint32_t connection, const void *request, size_t size);
/* The connection's oldest unread output of this kind, or NULL. Valid until programs_close(). */
const struct client_output *programs_read(struct programs *programs, uint32_t connection, enum outgoing_kind kind);

#endif
