/*
 * corosync's IPC services, as real client libraries see them. Requests on the wire become calls into the node's
 * votequorum core, quorum service, cpg, cmap or cfg, and the results become responses and events.
 *
 * services.c manages the connections. Each service provides a struct service_kind.
 */
#ifndef SIM_WORLD_SERVICES_SERVICES_H
#define SIM_WORLD_SERVICES_SERVICES_H

#include "sim/world/participant.h"
#include "sim/world/request_event.h"

enum connection_phase : uint8_t {
	CONNECTION_FREE,
	CONNECTION_PENDING, /* not accepted yet, e.g. because the daemon is paused */
	CONNECTION_OPEN,
};

enum hold {
	HOLD_SYNC = 1,   /* a sync is in progress that began after the connection was opened */
	HOLD_FULL = 2,   /* flow control: too many bytes are in flight on the ring */
	HOLD_UNREAD = 4, /* the daemon is paused, and a client has filled its channel */
};

struct connection {                       /* in the world's block, indexed by connection number */
	uint64_t release_ns;              /* when the `delay` of a fault ends; 0: it has none */
	uint32_t node;                    /* index */
	uint32_t boots;                   /* identifies the daemon instance that accepted it */
	uint32_t client;                  /* the scenario client that represents it, or NONE */
	uint32_t program_plus_one;        /* 1 + the scenario's program that opened it; 0: unknown */
	uint32_t dispatch_fault;          /* 1 + the `fault` step that has dropped it at an event; 0: none */
	uint32_t state;                   /* private to the service: flags or a pool reference */
	uint32_t queue_first, queue_last; /* queued requests, as pool references; 0: none */
	uint32_t counts;                  /* pool reference of its struct connection_counts */
	enum connection_phase phase;
	uint8_t service;          /* enum corosync_service */
	uint8_t held;             /* bits of enum hold: why its requests are not served */
	uint8_t response_pending; /* see connection_defer_response() */
	uint8_t is_dropped;       /* see connection_drop() */
	uint8_t process;          /* of that program */
	uint8_t reserved[2];
	uint32_t events_read;
	uint64_t queued_bytes;
};

struct connection_counts { /* in the pool */
	uint64_t requests, responses;
	uint32_t events;
	uint32_t pid, serial; /* pid in the client's namespace; counts the node's connections */
	uint32_t uid, gid;
	char program[20]; /* process name */
};

#define REQUEST_PADDING 1024u

struct service_kind {
	/* Request ids from this value on are rejected. */
	uint32_t request_count;
	/* Bit set of requests whose effect no client can query, so new connections need not wait for them. */
	uint32_t invisible_requests;
	/* Bit set of requests that get CS_ERR_TRY_AGAIN during a sync, on a connection that is not held. */
	uint32_t flow_controlled;
	/* Whether requests on existing connections are held during a sync. */
	bool waits_for_sync;
	/* Accepts a connection. Returns 0, or the errno with which to refuse it. */
	int (*open)(struct world *world, uint32_t connection);
	/* The client has closed the connection. */
	void (*close)(struct world *world, uint32_t connection);
	/*
	 * Serves a request. The caller has reserved space for one call into the core, and appended REQUEST_PADDING
	 * zero bytes. It must respond exactly once, or call connection_defer_response().
	 */
	void (*request)(struct world *world, uint32_t connection, const unsigned char *bytes, size_t size);
	/* The rest may be NULL. The size of the zero-initialized service_node_state(). */
	size_t (*node_bytes)(const struct world *world);
	/* Handles a service_event(). Space for one call into the core is reserved. */
	void (*event)(struct world *world, uint32_t node, uint32_t code);
	/*
	 * When a daemon exits, its connections still exist here, but nothing reaches them. The next four must not
	 * move the block; they schedule an event if they need space.
	 */
	void (*node_event)(struct world *world, enum node_news change, uint32_t node);
	void (*sync)(struct world *world, enum sync_news change, uint32_t node);
	void (*primary)(struct world *world, uint32_t node, bool quorate);
	void (*deliver)(struct world *world, uint32_t node, const struct message *message);
	void (*core_changed)(struct world *world, uint32_t node);
	void (*reach_changed)(struct world *world, uint32_t node);
};

enum cpg_event_code { CPG_THROTTLE_ENDS, CPG_TOKEN_ARRIVES }; /* for service_event() */

extern const struct service_kind service_votequorum, service_cmap, service_cfg, service_quorum, service_cpg;

/* ---- connection_counts.c ---- */
struct connection_counts *connection_counts(const struct world *world, uint32_t connection);
/* `peer` is the data of IN_CONNECT. `serial` is the node's connection count, including this one. */
void counts_begin(struct world *world, uint32_t connection, uint32_t serial, const void *peer, size_t size);
void counts_end(struct world *world, uint32_t connection);

/* ---- connection_clients.c: connections to libvotequorum and libquorum, as observers see them ---- */
enum client_library connection_library(const struct connection *connection);
/* Binds an unused scenario client to the connection. False: there is none. */
bool connection_take_client(struct world *world, uint32_t connection);
/* Adds the node, the client and the program. These three do nothing for a connection without a client. */
void connection_observe(struct world *world, uint32_t connection, struct observation observation);
void connection_observe_call(struct world *world, uint32_t connection, enum verb verb,
			     const struct vq_request *request);
void connection_observe_result(struct world *world, uint32_t connection, enum verb verb, int error);
/* Of a program's connection to any service. */
void connection_observe_request(struct world *world, uint32_t connection, const struct request_event *request);
/* The same, if it is a program's connection to cmap, cfg or cpg. Adds the library and the connection. */
void connection_observe_phase(struct world *world, uint32_t connection, struct request_event request);

/* ---- request_names.c ---- */
struct request_event request_of_call(const struct connection *connection, enum verb call);
/* Its function is empty if no fault can apply to it. */
struct request_event request_of_id(const struct connection *connection, uint32_t id);
/* The same for a whole request, which is followed by REQUEST_PADDING zeros. */
struct request_event request_of_bytes(const struct connection *connection, const unsigned char *bytes);
/* Adds what only the arguments show. */
void cmap_describe_request(const unsigned char *bytes, struct request_event *request);

/* ---- injected_errors.c ---- */
size_t injected_errors_size(const struct scenario *scenario);
/* So many zeroed bytes. These two functions also serve connections to real daemons. */
struct armed_faults;
void armed_faults_add(const struct world *world, struct armed_faults *faults, const struct step *step);
/* Counts a request whose phase is REQUEST_DELAYED or REQUEST_FAILED. Returns its fault and sets its step; or NULL. */
const struct step *armed_faults_take(const struct world *world, struct armed_faults *faults,
				     const struct connection *connection, struct request_event *request);
/* At the start of every step. */
void injected_errors_arm(struct world *world, const struct step *step);
/* Counts a call. Returns the step of the fault that it gets, or NULL. */
const struct step *injected_error_take(struct world *world, uint32_t connection, enum verb call);
void injected_error_observe(struct world *world, uint32_t connection, enum verb call, const struct step *fault);
/* Both for a request. Returns the error to respond with, or 0. LIBRARY also drops the connection. */
int injected_error_of_request(struct world *world, uint32_t connection, enum verb call);
/* The same for a request to cmap, cfg or cpg. For those of the other services, it returns 0. */
int injected_error_of_id(struct world *world, uint32_t connection, uint32_t id);
/* Observes and counts a request that has just arrived. Returns how long it must wait. */
uint64_t injected_delay_ns(struct world *world, uint32_t connection, struct request_event request);
/* Makes multicasts fail, if a fault for this connection says so by now. It may move the block. */
void injected_throttle_begin(struct world *world, uint32_t connection);
void injected_throttle_end(struct world *world, uint32_t node);
/* Whether the connection's program keeps retrying an injected error without a pause. */
bool injected_error_is_retried_hot(const struct world *world, uint32_t connection);

/* ---- cmap.c: the node's totem settings if a client has changed them, else NULL ---- */
const struct totem *cmap_totem(const struct world *world, uint32_t node);

/* ---- cmap_stats.c: a connection has opened, or is about to close ---- */
void stats_connection(struct world *world, uint32_t connection, bool opens);

/* ---- votequorum_requests.c: from a node's core to a connection ---- */
void votequorum_notify(struct world *world, uint32_t client, const struct vq_notification *notification);
void votequorum_deferred_reply(struct world *world, uint32_t client, const struct vq_reply *reply);

/* ---- decoding, for the messages of real daemons: the bytes are followed by REQUEST_PADDING zeros ---- */
#define DECODED_ENTRIES_MAX 65u /* the most real daemons, and a quorum device */
void votequorum_decode_request(const unsigned char *bytes, struct vq_request *request);
void votequorum_decode_info(const unsigned char *bytes, struct vq_info *info);
/* The result's kind is 0 for an unknown event. `entries` has space for DECODED_ENTRIES_MAX, and is zeroed. */
struct vq_notification votequorum_decode_event(const unsigned char *bytes, struct vq_entry *entries);
struct vq_notification quorum_decode_event(const unsigned char *bytes, struct vq_entry *entries, uint32_t *model);
/* Sets count and members. False: it is another event. */
bool cpg_decode_confchg(const struct world *world, const unsigned char *bytes, struct request_event *event);

/* ---- services.c ---- */
struct connection *connection_of(const struct world *world, uint32_t connection);
/* Iterates over the open connections to a node's service, by number. Start with NONE; ends with NONE. */
uint32_t connection_next(const struct world *world, enum corosync_service service, uint32_t node, uint32_t after);
#define EACH_CONNECTION(i, world, service, node)                                    \
	for (uint32_t i = connection_next(world, service, node, NONE); (i) != NONE; \
	     (i) = connection_next(world, service, node, i))
/* Associates the connection with the scenario client that represents it. */
void connection_bind_client(struct world *world, uint32_t connection, uint32_t client);
uint32_t connection_of_client(const struct world *world, uint32_t client);
/* `bytes` is the whole libqb message, including its header. */
void connection_respond(struct world *world, uint32_t connection, const void *bytes, size_t size);
/* A response that is only a header. */
void connection_respond_status(struct world *world, uint32_t connection, uint32_t id, int error);
/* A header followed by one number. */
void connection_respond_u32(struct world *world, uint32_t connection, uint32_t id, int error, uint32_t value);
void connection_respond_u64(struct world *world, uint32_t connection, uint32_t id, int error, uint64_t value);
void connection_send_event(struct world *world, uint32_t connection, const void *bytes, size_t size);
/* Hangs up. A response that follows at once still arrives. */
void connection_drop(struct world *world, uint32_t connection);
/* Sets or clears one reason to hold the requests of all current connections to a node's service. */
void service_hold(struct world *world, enum corosync_service service, uint32_t node, enum hold reason, bool held);
/* The response will be sent later. Further requests are queued until then. */
void connection_defer_response(struct world *world, uint32_t connection);

/* The zero-initialized injected_errors_size() bytes. */
void *injected_errors_state(const struct world *world);
void *service_node_state(const struct world *world, enum corosync_service service, uint32_t node);
/* Schedules event(); dropped if the daemon exits first. A `timer` does not keep the cluster from settling. */
void service_event(struct world *world, enum corosync_service service, uint32_t node, uint64_t time_ns, bool timer,
		   uint32_t code);

#endif
