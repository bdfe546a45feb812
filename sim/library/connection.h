/*
 * The handles of the code under test. Each is a client of the scenario that dispatches manually, and each library call is a
 * step. The connection_ functions lock the library themselves, and return a cs_error_t.
 */
#ifndef SIM_LIBRARY_CONNECTION_H
#define SIM_LIBRARY_CONNECTION_H

#include "sim/library/corosync_abi.h"
#include "sim/library/simulation.h"

struct connection_callbacks {
	enum client_library library;
	uint32_t model; /* of libquorum */
	union {
		struct votequorum_callbacks votequorum;
		struct quorum_callbacks_v0 v0;
		struct quorum_callbacks_v1 v1;
	};
	/* Calls the right one of them. `lists` has space for three times the notification's entries. */
	void (*deliver)(const struct connection_callbacks *callbacks, uint64_t handle,
			const struct vq_notification *notification, uint32_t *lists);
};

int connection_open(uint64_t *handle, const struct connection_callbacks *callbacks);
int connection_close(uint64_t handle, enum client_library library);
int connection_dispatch(uint64_t handle, enum client_library library, int type);
int connection_fd(uint64_t handle, enum client_library library, int *fd);
int connection_get_context(uint64_t handle, enum client_library library, void **context);
int connection_set_context(uint64_t handle, enum client_library library, void *context);
/* The format gives the step's keys after `node` and `client`, each with a leading ", ". `info` may be NULL. */
__attribute__((format(printf, 5, 6))) int connection_call(uint64_t handle, enum client_library library,
							  enum verb verb, struct vq_info *info, const char *format,
							  ...);

/* For simulation.c, which holds the lock. */
void connections_observe(void *sim, const struct world_view *view, const struct observation *observation);
/* Makes each descriptor readable exactly if a dispatch would not block. */
void connections_update(struct votesim *sim);
void connections_detach(struct votesim *sim);

#endif
