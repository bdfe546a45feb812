/*
 * corosync's client libraries, declared after their manual pages and loaded at run time. The workload therefore needs no
 * development package, and uses the libraries of the build under test.
 */
#ifndef SIM_PROGRAMS_LOAD_COROSYNC_LIBRARIES_H
#define SIM_PROGRAMS_LOAD_COROSYNC_LIBRARIES_H

#include <sys/uio.h>

#include "core/votequorum.h"
#include "sim/world/real/workload_protocol.h"

typedef uint64_t library_handle;

#define CS_ERR_NO_SECTIONS 27 /* the end of an iteration */
#define CS_DISPATCH_ALL 2
#define CS_DISPATCH_BLOCKING 3
#define CS_DISPATCH_ONE_NONBLOCKING 4

struct library_ring {
	uint32_t nodeid;
	uint64_t seq;
};

/* What each library has. */
#define CONNECTION_FUNCTIONS                  \
	int (*finalize)(library_handle);      \
	int (*fd_get)(library_handle, int *); \
	int (*dispatch)(library_handle, int type)

/* ---- libcpg ---- */

struct libcpg_name {
	uint32_t length;
	char value[128];
};

struct libcpg_callbacks {
	void (*deliver)(library_handle, const struct libcpg_name *, uint32_t nodeid, uint32_t pid, void *, size_t);
	void (*confchg)(library_handle, const struct libcpg_name *, const struct workload_address *members, size_t,
			const struct workload_address *left, size_t, const struct workload_address *joined, size_t);
};

struct libcpg_model {
	int model;
	struct libcpg_callbacks callbacks;
	void (*ring)(library_handle, struct library_ring, uint32_t count, const uint32_t *nodes);
	unsigned int flags;
};

struct libcpg_entry {
	struct libcpg_name group;
	uint32_t nodeid, pid;
};

extern struct libcpg_functions {
	CONNECTION_FUNCTIONS;
	int (*initialize)(library_handle *, struct libcpg_callbacks *);
	int (*model_initialize)(library_handle *, int model, struct libcpg_model *, void *context);
	int (*join)(library_handle, const struct libcpg_name *);
	int (*leave)(library_handle, const struct libcpg_name *);
	int (*mcast_joined)(library_handle, int guarantee, const struct iovec *, unsigned int count);
	int (*membership_get)(library_handle, struct libcpg_name *, struct workload_address *, int *count);
	int (*local_get)(library_handle, unsigned int *nodeid);
	int (*max_atomic_msgsize_get)(library_handle, uint32_t *size);
	int (*zcb_alloc)(library_handle, size_t, void **buffer);
	int (*zcb_free)(library_handle, void *buffer);
	int (*zcb_mcast_joined)(library_handle, int guarantee, void *buffer, size_t);
	int (*iteration_initialize)(library_handle, int type, const struct libcpg_name *, library_handle *iterator);
	int (*iteration_next)(library_handle iterator, struct libcpg_entry *);
	int (*iteration_finalize)(library_handle iterator);
} libcpg;

/* ---- libvotequorum and libquorum ---- */

struct libvotequorum_callbacks {
	void (*quorum)(library_handle, uint64_t context, uint32_t quorate, uint32_t count, struct vq_entry *);
	void (*expected_votes)(library_handle, uint64_t context, uint32_t votes);
	void (*nodelist)(library_handle, uint64_t context, struct library_ring, uint32_t count, uint32_t *nodes);
};

extern struct libvotequorum_functions {
	CONNECTION_FUNCTIONS;
	int (*initialize)(library_handle *, struct libvotequorum_callbacks *);
	int (*getinfo)(library_handle, unsigned int nodeid, struct vq_info *);
	int (*trackstart)(library_handle, uint64_t context, unsigned int flags);
	int (*trackstop)(library_handle);
} libvotequorum;

struct libquorum_callbacks {
	void (*quorum)(library_handle, uint32_t quorate, uint64_t ring_seq, uint32_t count, uint32_t *nodes);
};

struct libquorum_model {
	int model;
	void (*quorum)(library_handle, uint32_t quorate, struct library_ring, uint32_t count, const uint32_t *nodes);
	void (*nodelist)(library_handle, struct library_ring, uint32_t count, const uint32_t *nodes,
			 uint32_t joined_count, const uint32_t *joined, uint32_t left_count, const uint32_t *left);
};

extern struct libquorum_functions {
	CONNECTION_FUNCTIONS;
	int (*initialize)(library_handle *, struct libquorum_callbacks *, uint32_t *type);
	int (*model_initialize)(library_handle *, int model, struct libquorum_model *, uint32_t *type, void *context);
	int (*getquorate)(library_handle, int *quorate);
	int (*trackstart)(library_handle, unsigned int flags);
	int (*trackstop)(library_handle);
} libquorum;

/* ---- libcmap ---- */

struct libcmap_value {
	int type;
	size_t size;
	const void *data;
};

typedef void libcmap_notify(library_handle, library_handle track, int32_t event, const char *key,
			    struct libcmap_value new_value, struct libcmap_value old_value, void *context);

extern struct libcmap_functions {
	CONNECTION_FUNCTIONS;
	int (*initialize_map)(library_handle *, int map);
	int (*set)(library_handle, const char *key, const void *value, size_t, int type);
	int (*get)(library_handle, const char *key, void *value, size_t *, int *type);
	int (*inc)(library_handle, const char *key);
	int (*dec)(library_handle, const char *key);
	int (*delete)(library_handle, const char *key);
	int (*iter_init)(library_handle, const char *prefix, library_handle *iterator);
	int (*iter_next)(library_handle, library_handle iterator, char *key, size_t *, int *type);
	int (*iter_finalize)(library_handle, library_handle iterator);
	int (*track_add)(library_handle, const char *key, int32_t events, libcmap_notify *, void *context,
			 library_handle *track);
	int (*track_delete)(library_handle, library_handle track);
} libcmap;

/* ---- libcfg ---- */

#define LIBCFG_LINKS 8

struct libcfg_callbacks {
	void (*shutdown)(library_handle, int flags);
};

struct libcfg_address {
	int length;
	char address[28];
};

struct libcfg_node_status {
	int version;
	unsigned int nodeid;
	uint8_t reachable, remote, external, onwire_min, onwire_max, onwire_version;
	struct {
		uint8_t enabled, connected, dynconnected;
		unsigned int mtu;
		char source[256], destination[256];
	} links[LIBCFG_LINKS];
};

extern struct libcfg_functions {
	CONNECTION_FUNCTIONS;
	int (*initialize)(library_handle *, const struct libcfg_callbacks *);
	int (*local_get)(library_handle, unsigned int *nodeid);
	int (*get_node_addrs)(library_handle, unsigned int nodeid, size_t capacity, int *count,
			      struct libcfg_address *);
	int (*ring_status_get)(library_handle, char ***names, char ***statuses, unsigned int *count);
	int (*node_status_get)(library_handle, unsigned int nodeid, int version, struct libcfg_node_status *);
	int (*trackstart)(library_handle, uint8_t flags);
	int (*trackstop)(library_handle);
	int (*try_shutdown)(library_handle, int flags);
	int (*replyto_shutdown)(library_handle, int answer);
	int (*kill_node)(library_handle, unsigned int nodeid, const char *reason);
	int (*reopen_log_files)(library_handle);
} libcfg;

/* Prints the error and exits if one is missing. Functions that not every corosync 3 has may stay NULL. */
void load_corosync_libraries(void);

#endif
