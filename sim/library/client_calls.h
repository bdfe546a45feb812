/*
 * The handles of libvotequorum and libquorum. Each is a client of the scenario that dispatches manually, and each library
 * call is a step. client_open() and client_call() lock the library themselves, and return a cs_error_t.
 */
#ifndef SIM_LIBRARY_CLIENT_CALLS_H
#define SIM_LIBRARY_CLIENT_CALLS_H

#include "sim/library/companions.h"
#include "sim/library/corosync_abi.h"
#include "sim/library/simulation.h"

struct connection_callbacks {
	enum client_library library;
	uint32_t model; /* of libquorum */
	union {
		struct votequorum_model_data votequorum;
		struct quorum_callbacks_v0 v0;
		struct quorum_callbacks_v1 v1;
	};
	/* Calls the right one of them. `lists` has space for three times the notification's entries. */
	void (*deliver)(const struct connection_callbacks *callbacks, uint64_t handle,
			const struct vq_notification *notification, uint32_t *lists);
};

int client_open(uint64_t *handle, const struct connection_callbacks *callbacks);
/* The format gives the step's keys after `node` and `client`, each with a leading ", ". `info` may be NULL. */
__attribute__((format(printf, 4, 5))) int client_call(struct library_handle handle, enum verb verb,
						      struct vq_info *info, const char *format, ...);
/* `bytes` has space for VQ_EXTRA_INFO_MAX. */
int client_get_extra_info(struct library_handle handle, uint32_t nodeid, uint32_t *size, void *bytes);

/* The session's observer. */
void clients_observe(void *sim, const struct world_view *view, const struct observation *observation);

#endif
