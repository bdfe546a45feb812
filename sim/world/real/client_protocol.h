/*
 * The protocol between the world and the processes that it drives on the nodes of a real cluster:
 *
 *   client    one process for each client of the scenario; it calls libvotequorum or libquorum
 *   monitor   one process beside each daemon; it reports rings and quorum, answers queries and acts as the administrator
 *   device    corosync-qdevice; sim/programs/corosync/devices.c controls it and translates its log
 *
 * The world sends commands (OUT_COMMAND) and receives messages (IN_CLIENT_MESSAGE). Recordings store each message as a line
 * of text, so messages travel in that form; only client_protocol.c knows it. Commands are never stored.
 */
#ifndef SIM_WORLD_REAL_CLIENT_PROTOCOL_H
#define SIM_WORLD_REAL_CLIENT_PROTOCOL_H

#include "core/votequorum.h"
#include "sim/scenario/scenario.h"

#define REAL_NODES_MAX 64u
#define REAL_TEXT_MAX 512u                            /* bytes, with the final NUL */
#define REAL_LINE_MAX (2048u + 2 * VQ_EXTRA_INFO_MAX) /* bytes of a message's text form, with the final NUL */

enum client_feature {                                  /* a further bit of scenario.daemon_features */
		      DAEMON_HAS_EXTRA_INFO = 0x20000, /* the libvotequorum that clients load has the calls */
};

/* Why a run was given up. */
#define REAL_STORM_TEXT "the daemons keep flooding the network while their rings form"

enum real_command_kind {
	/* to a client */
	REAL_CMD_CALL, /* call */
	REAL_CMD_KILL,
	/* to a monitor */
	REAL_CMD_QUERY, /* round: reply with REAL_MSG_NODE_INFO for each node, then REAL_MSG_QUERY_DONE */
	REAL_CMD_RELOAD,
	REAL_CMD_CANCEL_WAIT_FOR_ALL,
	REAL_CMD_KILL_NODE, /* nodeid */
	/* about all nodes: reply with REAL_MSG_DELIVERED; each replaces the last */
	REAL_CMD_AWAIT_DELIVERY, /* delivery */
	/* to a device */
	REAL_CMD_DEVICE_START,
	REAL_CMD_DEVICE_STOP,
	REAL_CMD_DEVICE_KILL,
	REAL_CMD_DEVICE_PAUSE,
	REAL_CMD_DEVICE_RESUME,
	REAL_CMD_DEVICE_HEURISTICS, /* heuristics: how they behave from now on */
};

struct real_call {
	uint32_t step; /* repeated in the messages about this call */
	enum verb verb;
	uint32_t dispatch_type;
	bool daemon_is_up;         /* so a refused connection is worth retrying */
	struct vq_request request; /* the arguments; that of context_set is in `context` */
	uint32_t extra_size;       /* of set_extra_info; one byte too many stands for any larger size */
	unsigned char extra[VQ_EXTRA_INFO_MAX + 1];
};

struct real_command {
	uint32_t size; /* in a pipe: how many bytes of this struct were sent; the rest is zero */
	enum real_command_kind kind;
	union {
		uint32_t round, nodeid;
		struct {
			bool fail;
			uint64_t duration_ns;
		} heuristics;
		struct {
			uint64_t nodes; /* as bits; 0: no reply is wanted */
			bool needs_rotation;
		} delivery;
		struct real_call call;
	};
};

/* Each comment lists the members of struct real_message that the kind uses. */
enum real_message_kind {
	REAL_MSG_UNKNOWN,
	/* from clients and monitors */
	REAL_MSG_NODELIST,       /* context, ring, entries: only their nodeid */
	REAL_MSG_QUORUM,         /* context, quorate, entries */
	REAL_MSG_EXPECTED_VOTES, /* context, expected_votes */
	REAL_MSG_NO_LIBRARY,     /* text: the error of dlopen() or dlsym() */
	/* from clients */
	REAL_MSG_EXTRA_INFO,         /* context, nodeid, extra */
	REAL_MSG_LIBQUORUM_NODELIST, /* ring, entries: their states are enum entry_news */
	REAL_MSG_LIBQUORUM_QUORUM,   /* quorate, ring, entries */
	REAL_MSG_CALL,               /* origin, step, verb */
	REAL_MSG_REPLY,  /* origin, step, verb, error, context, dispatched; on success info or extra, by the verb */
	REAL_MSG_EXITED, /* value: its status; from the backend */
	/* from monitors */
	REAL_MSG_CONNECTED,  /* its daemon has started */
	REAL_MSG_GROUP,      /* entries: the nodes whose monitor is in the monitors' process group */
	REAL_MSG_NODE_INFO,  /* nodeid, error; info on success */
	REAL_MSG_QUERY_DONE, /* round */
	REAL_MSG_RELOAD_BEGIN,
	REAL_MSG_RELOAD_END, /* error */
	REAL_MSG_CANCEL_BEGIN,
	REAL_MSG_CANCEL_END,   /* error */
	REAL_MSG_KILL_END,     /* nodeid, error */
	REAL_MSG_SHUTDOWN_END, /* error, value: 1 if it was forced; from a process of its own */
	REAL_MSG_SETTING,      /* value, text: its key (daemon_settings.h) */
	/* about a node's daemon, from the scheduler, with each query */
	REAL_MSG_SPIN, /* value: for how many ms it has not slept; has_input */
	/* from the scheduler too, about a daemon that has unloaded votequorum; value: as above */
	REAL_MSG_EXIT_SPINS,
	REAL_MSG_EXIT_HANGS, /* it is killed now */
	/* from the scheduler too, about a daemon that has computed until it was preempted */
	REAL_MSG_RUNAWAY,
	/* about a node's traffic, from the network */
	REAL_MSG_STORM,        /* packets, packet_limit */
	REAL_MSG_PACKET_FAULT, /* value: the enum packet_fate of a datagram that it has sent on an open path */
	REAL_MSG_ADDRESSES,    /* value: how many of the cluster's addresses are down, missing or on another node */
	/* from its daemon's packets, in the order of enum srp_event */
	REAL_MSG_GATHER,      /* value, text */
	REAL_MSG_RECOVERY,    /* ring, entries: only their nodeid */
	REAL_MSG_OPERATIONAL, /* likewise */
	REAL_MSG_LEAVE,
	REAL_MSG_TOKEN_START, /* ring, value */
	REAL_MSG_DELIVERED,
	REAL_MSG_UNDECODED, /* about all nodes: no more of these will come */
	/* about a node's device */
	REAL_MSG_DEVICE_CONNECTED,
	REAL_MSG_DEVICE_DISCONNECTED,
	REAL_MSG_DEVICE_GOT_ACK,  /* ring */
	REAL_MSG_DEVICE_GOT_NACK, /* ring */
	REAL_MSG_DEVICE_CASTS_ACK,
	REAL_MSG_DEVICE_CASTS_NACK,
	REAL_MSG_DEVICE_CASTS_NOTHING,
	REAL_MSG_DEVICE_EXITED, /* text: its last error, or "" */
	REAL_MSG_KIND_COUNT
};

/* What made a client call the library. The values are the letters of the text form. */
enum call_origin { CALL_BY_STEP = 's', CALL_AUTOMATIC = 'a', CALL_IN_CALLBACK = 'i' };

/* What a client has seen of its handle: the `context` in the reply of a finalize or a dispatch. 0: nothing. */
enum handle_report { HANDLE_WAS_CLOSED = 1, HANDLE_STAYS_CONNECTED, HANDLE_DIFFERS_IN_CALLBACK };

struct real_message {
	enum real_message_kind kind;
	enum call_origin origin;
	enum verb verb;
	int32_t error; /* enum vq_error */
	uint32_t step, dispatched, quorate, expected_votes, nodeid, round, packets, packet_limit, value, has_input;
	uint64_t context;
	struct vq_ring_id ring;
	struct vq_info info;
	uint32_t count; /* of entries, or bytes of extra */
	union {
		struct vq_entry entries[REAL_NODES_MAX + 1]; /* the nodes and the quorum device */
		char text[REAL_TEXT_MAX];
		unsigned char extra[VQ_EXTRA_INFO_MAX];
	};
};

/* `line` has no newline and needs no NUL. Anything that is not a message yields REAL_MSG_UNKNOWN. */
void real_message_parse(struct real_message *message, const void *line, size_t size);
/* Returns the length of the line, which has no newline. */
size_t real_message_format(const struct real_message *message, char line[REAL_LINE_MAX]);

#endif
