/*
 * The handles of the code under test, of all five libraries: descriptors, contexts and dispatch. Everything here requires
 * library_lock(). Errors are of type cs_error_t.
 */
#ifndef SIM_LIBRARY_CONNECTION_H
#define SIM_LIBRARY_CONNECTION_H

#include "sim/library/companions.h"
#include "sim/library/simulation.h"

struct library_connection;

struct connection_status {
	bool is_connected;
	bool has_events;
};

/* What differs between the clients of the scenario (client_calls.c) and the connections of `ipc` steps (service_calls.c). */
struct connection_kind {
	/* Only of a connection that is not broken. */
	struct connection_status (*status)(struct library_connection *connection);
	/* Takes the next event, if there is one. `takes_one`: the dispatch type fails with TRY_AGAIN if not. */
	int (*take)(struct library_connection *connection, bool takes_one, bool *has_event);
	/* Copies the event that was taken, calls connection_release(), and then the application. Returns an error for `takes_one`. */
	int (*deliver)(struct library_connection *connection);
	/* The error that fd_get is to return; may be NULL. */
	int (*fd_error)(struct library_connection *connection);
	/* Ends the connection in the simulation, which may be closed, and frees what the kind has allocated. */
	void (*close)(struct library_connection *connection);
};

struct library_connection { /* the first member of its kind's own structure */
	const struct connection_kind *kind;
	struct library_handle handle;
	struct votesim *sim; /* NULL once it is closed */
	uint32_t nodeid;
	void *context;
	bool is_broken;    /* its daemon is gone, and the libraries do not reconnect */
	bool is_readable;  /* as of the last connection_update() */
	bool is_finalized; /* only a blocked dispatch still uses it */
	uint32_t blocked;  /* threads in a dispatch */
	int fd, peer_fd;   /* a socket pair; -1 until fd_get */
};

/* Zeroed memory of `size` bytes, for the selected node. NULL if no simulation is open. */
void *connection_new(const struct connection_kind *kind, enum library_api api, size_t size);
/* Returns its handle. */
uint64_t connection_add(struct library_connection *connection);
/* NULL: the handle is invalid. */
void *connection_find(struct library_handle handle);
/* Iterates over the connections of one simulation and kind. Start with *index 0; ends with NULL. */
void *connection_each(const struct votesim *sim, const struct connection_kind *kind, size_t *index);
/* Makes its descriptor readable exactly if a dispatch would not block. */
void connection_update(struct library_connection *connection);
/* Unlocks the library before a callback. The connection must not be used afterwards. */
void connection_release(struct library_connection *connection);
/* Reports that a call can never return, and returns CS_ERR_TIMEOUT. `function` has no prefix. */
int connection_blocked(const struct library_connection *connection, const char *function);
/* Is this the descriptor of a handle? */
bool connection_has_fd(int fd);

void connections_update(struct votesim *sim);
/* Would connections_update() change a descriptor? */
bool connections_have_changed(void *sim);
void connections_detach(struct votesim *sim);

#endif
