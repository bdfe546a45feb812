/*
 * The interface between the world and the real programs on its nodes. Programs produce inputs, each at a virtual time, and
 * the world sends them outputs. Feeding the same inputs again reproduces the run without any program (real/README.md).
 */
#ifndef SIM_WORLD_OUTSIDE_H
#define SIM_WORLD_OUTSIDE_H

#include <stddef.h>
#include <stdint.h>

#include "sim/world/observe.h"

/* corosync's own service ids. */
enum corosync_service {
	SERVICE_CMAP = 0,
	SERVICE_CFG = 1,
	SERVICE_CPG = 2,
	SERVICE_QUORUM = 3,
	SERVICE_VOTEQUORUM = 5,
	SERVICE_COUNT
};

#define CONNECTIONS_MAX 4096u /* IPC connections that are open at the same time; their numbers are below this */

#define CLIENT_MONITOR UINT32_MAX /* as `client`: the monitor process beside a real daemon (real/client_protocol.h) */
#define CLIENT_WORKLOAD (UINT32_MAX - 1) /* as `client`: a node's workload (real/workload_protocol.h) */
#define REBOOT_ALWAYS UINT32_MAX         /* as `reboot_mode`: also boot a node whose corosync was not running */

/* Why the programs of a run cannot continue. */
enum lost_reason {
	LOST_STUCK,       /* their own behaviour: the run fails */
	LOST_ERROR,       /* votesim could not start or supervise them: the run has no verdict */
	LOST_INTERRUPTED, /* see run_options.stop */
};

/* Of a node's corosync.conf. Recordings store these values. */
enum conf_state {
	CONF_AS_WRITTEN, /* by votesim */
	CONF_EDITED,
	CONF_UNSIMULATED, /* edited in a way that only a real daemon can apply */
};

/* Recordings store these values. Each comment lists the members of struct incoming that the kind uses. */
enum incoming_kind {
	/* IPC with the simulated corosync */
	IN_CONNECT = 1, /* node, service, connection: an unused number; is_of_program, program; data: the peer's
			 * identity, if known */
	IN_REQUEST,     /* connection; data: one whole request; the next one follows its reply */
	IN_CLOSE,       /* connection, whose number is now free */
	/* programs */
	IN_STARTED, /* node, program */
	IN_LINE,    /* node, program, process, stream; data: a line of output without its newline */
	IN_EXITED,  /* node, program, exit_status */
	IN_BUSY,    /* node, is_busy: the next step has to wait for its Pacemaker */
	IN_STOPPED, /* node: after OUT_STOP its programs have exited, so corosync may stop */
	IN_POWER, /* node, power, reboot_mode, requester_plus_one: fencing, or a node that resets itself; data: how */
	IN_RESOURCE, /* node, resource_event, instances_max; data: the resource's name */
	IN_LOG,      /* node, is_notable; data: a log line */
	IN_LOST,     /* lost_reason; data: the error message; the run ends here */
	/* real daemons */
	IN_CLIENT_MESSAGE, /* node, client; data: a message of real/client_protocol.h in its text form */
	IN_DAEMON_EXITED,  /* node, exit_status; data: its last error message */
	/* IPC with the simulated corosync, continued */
	IN_READ, /* connection, read_count: its program has read so many more events */
	/* a node's files, for the simulated corosync */
	IN_CONF,   /* node, conf_state; data: the text of its corosync.conf, if that is CONF_EDITED */
	IN_UIDGID, /* node, is_initial; data: whom its files admit, as in "uid.1 gid.107 " */
	/* real daemons, continued */
	IN_TAPPED, /* node, program, service, connection: unique in the run; tapped_action, data: real/tapped_call.h */
	/* the commands of `requests` and `agree` */
	IN_SENDER, /* node, command, number, data: see sender_event.h */
};

/* A recording stores each union as one column, named after the union's first member. */
struct incoming {
	uint64_t time_ns; /* not before the previous input, and not after the query's until_ns */
	enum incoming_kind kind;
	uint32_t node; /* index */
	union {
		uint32_t program;       /* index in the scenario */
		uint32_t client;        /* index in the scenario, or CLIENT_MONITOR */
		uint32_t instances_max; /* on how many nodes the resource may be in this state at once */
		uint32_t reboot_mode;   /* REBOOT_ALWAYS; any other value leaves a node down that was down */
	};
	union {
		uint32_t connection;
		uint32_t process;            /* see program_event.h */
		uint32_t command;            /* its number in the run */
		uint32_t requester_plus_one; /* 1 + the node that requested the fencing; 0: none did */
	};
	enum corosync_service service;
	union {
		uint32_t number;      /* only for code that copies an input of any kind */
		uint32_t stream;      /* 1: standard output, 2: standard error */
		uint32_t exit_status; /* 128 + N after signal N */
		uint32_t is_busy;
		uint32_t
			is_of_program; /* 1 + its process; 0: it is no program of the scenario, or the recording does not say */
		uint32_t read_count;
		uint32_t tapped_action;
		uint32_t is_notable; /* not 0: worth showing to the user; see log_flags.h */
		uint32_t is_initial; /* the daemon has started with it */
		enum conf_state conf_state;
		enum power power;
		enum resource_deed resource_event;
		enum lost_reason lost_reason;
	};
	const void *data;
	size_t size;
};

/* Each comment lists the members of struct outgoing that the kind uses. */
enum outgoing_kind {
	OUT_ACCEPT = 1, /* node, service, connection, error */
	OUT_REPLY,      /* node, service, connection; data: the reply to its request */
	OUT_EVENT,      /* node, service, connection; data */
	OUT_HOLD,       /* node, service, is_held: requests have to wait, as during a sync */
	OUT_NODE,       /* node, node_event */
	OUT_START,      /* node, program; UINT32_MAX: the node's Pacemaker */
	OUT_SIGNAL,     /* node, program, signal */
	OUT_STOP,       /* node: stop its programs, because corosync is about to stop */
	OUT_END,        /* the last step has ended: stop all programs */
	OUT_COMMAND,    /* node, client; data: a command of real/client_protocol.h */
	OUT_DROP,       /* node, service, connection: hang up; IN_CLOSE follows */
	OUT_BAD_CONF,   /* node: its daemon reads a file that is CONF_UNSIMULATED; IN_LOST follows */
	OUT_THROTTLE,   /* node, service, is_held: multicasts fail, but other requests are served */
	OUT_RELEASE,    /* node, connection: the call that IN_TAPPED has announced may proceed */
	OUT_ROUND,      /* a fault or a repair is about to begin: send a round of requests */
};

struct outgoing {
	enum outgoing_kind kind;
	uint32_t node;
	union {
		uint32_t program;
		uint32_t client;
	};
	uint32_t connection;
	enum corosync_service service;
	union {
		uint32_t number; /* only for code that copies an output of any kind */
		uint32_t error;  /* the errno with which the connection is refused; 0: it is accepted */
		uint32_t is_held;
		uint32_t node_event; /* enum node_news (participant.h) */
		uint32_t signal;
	};
	const void *data; /* valid during the call */
	size_t size;
};

/* An input and its position in the run. */
struct input_entry {
	uint64_t query;       /* the call of outside.next() that returned it */
	uint32_t steps_begun; /* by then; in a recording one more after the last step has ended */
	struct incoming incoming;
};

/* The inputs of a recording that was made with different timing: see real/playback.h. */
struct anchored_inputs {
	const struct input_entry *entries;
	uint32_t count;
	/* This entry and the later ones may be reactions to OUT_END, although their step count does not show it; or NULL. */
	const struct input_entry *maybe_shutdown;
};

struct outside {
	void *ctx;
	/*
	 * Returns the next input that occurs by until_ns; false if all programs stay blocked until then. `query` counts the
	 * calls. The world is deterministic, so a replay only has to return each input at the same query.
	 */
	bool (*next)(void *ctx, uint64_t query, uint64_t until_ns, struct incoming *input);
	void (*send)(void *ctx, const struct outgoing *output); /* NULL: outputs are dropped */
	const struct anchored_inputs *anchored; /* if set, the world delivers these itself, and next() returns none */
};

#endif
