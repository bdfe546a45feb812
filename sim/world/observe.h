/*
 * What can be seen of a run from outside the nodes. The world tells each
 * observation once, in the order things happen; the trace writes it down, the
 * judge judges it, the reports draw it. None of them can act on the world.
 */
#ifndef SIM_WORLD_OBSERVE_H
#define SIM_WORLD_OBSERVE_H

#include "core/votequorum.h"
#include "sim/scenario/scenario.h"

enum observation_kind {
	/* the script */
	OBSERVE_STEP_BEGIN = 1, /* step */
	OBSERVE_STEP_END,       /* step; the cluster has settled when number is 1 */
	OBSERVE_RUN_END,
	/* ground truth: machines and network */
	OBSERVE_NODE_UP,      /* node; config: what its daemon was started with */
	OBSERVE_NODE_REFUSED, /* node; text: the message; number: enum vq_refusal, 0: corosync does not take the file */
	OBSERVE_NODE_DOWN,    /* node; number: enum down_cause; text: why, for an abort */
	OBSERVE_NODE_PAUSED,  /* node */
	OBSERVE_NODE_RESUMED, /* node */
	OBSERVE_REACH,        /* who can reach whom has changed: ask world_view.reaches. With a node: its programs have
				 changed real daemons' addresses, and `number` of these are now down or away */
	OBSERVE_RELOADED,     /* node; config */
	OBSERVE_CANCEL_WFA,   /* node: the key was set here */
	/* ground truth: rings (totem and the sync engine, not votequorum) */
	OBSERVE_RING,      /* node installs ring; nodes/count: members' ids, ascending */
	OBSERVE_ACTIVATED, /* node: the barrier of every member has come; ring */
	OBSERVE_HELD,      /* node: number 1: the device holds the sync, 0: released */
	/* what a node tells the layers beside it */
	OBSERVE_PRIMARY, /* node; number: quorate */
	OBSERVE_NOTICE,  /* node; number: enum vq_notice, text */
	OBSERVE_STORED,  /* node; number: tracked expected votes made durable */
	/* applications; client says whose */
	OBSERVE_CALL,     /* verb, request (NULL for calls that do not reach the daemon); context of context_set */
	OBSERVE_FAULT,    /* verb: the call that met number (enum vq_error) from the transport; context: its step */
	OBSERVE_REPLY,    /* verb, number: error; reply for getinfo; context for context_get; count: dispatched;
			   * data, size for get_extra_info;
			   * automatic: of a dispatch that the client did by itself, told by OBSERVE_CALL likewise */
	OBSERVE_QUEUED,   /* notification appended to the connection's queue; always told: the judge needs it */
	OBSERVE_CALLBACK, /* notification handed to the application */
	OBSERVE_CONSUMED, /* the same for a callback that is NULL */
	OBSERVE_CLIENT_DIED, /* number: the exit status of a real one that no step has killed */
	/* what the reader of a run has to know of its step: real clusters may do something else */
	OBSERVE_REMARK, /* text */
	/* quorum devices that vote by themselves, and their server */
	OBSERVE_DEVICE, /* node, or none: the server; number: enum device_deed; text: the same in words;
			 * ring: for which it is given or refused the vote */
	/* real programs: context says which, by its index in the scenario */
	OBSERVE_PROGRAM_STARTED, /* node */
	OBSERVE_PROGRAM_LINE,    /* node; text: a line of its output; number: 1 output, 2 errors */
	OBSERVE_PROGRAM_ENDED,   /* node; number: exit status, 128 + signal */
	OBSERVE_RESOURCE,   /* node; text: its name; number: enum resource_deed; context: on how many nodes at once
				  * it may be so */
	OBSERVE_FENCED,     /* node; number: enum power; context: 1 + the node that asked, 0: none did;
			     * text: how it has reset itself, or "" */
	OBSERVE_POWER_LOST, /* node: nothing on it runs any more */
	OBSERVE_LOG,        /* node; text: a line that its programs logged; context: enum machine_log */
	OBSERVE_GROUP, /* node; nodes/count: ids of those that have a process in its process group, as it sees that */
	OBSERVE_STORM, /* node; number: packets that its daemon has sent within a second, more than a ring needs;
			     * context: as many as it may */
	/* what is reported of real daemons for the checker alone */
	OBSERVE_SETTING,      /* node; text: a cmap key; number: its value from now on */
	OBSERVE_PACKET_FAULT, /* node: the sender; number: enum packet_fate */
	OBSERVE_SPIN, /* node; number: for how many ms its daemon has not slept; context: 1 if on unread input */
	OBSERVE_ADMIN_CALL, /* node; verb; number: its result, or VQ_PENDING when it is made. Of a kill and a stop there
			       is only the result; node is their target, and context 1 for a forced stop */
	OBSERVE_WORKLOAD,   /* node, or none; text: a report of the built-in workload (real/workload_protocol.h) */
	OBSERVE_TOTEM,      /* node, or none; number: enum srp_event (real/totem_event.h) */
	OBSERVE_READ,       /* node, client; count: its program has read so many more events, the oldest first */
	OBSERVE_REQUEST,    /* node; context: a program; data: struct request_event */
	OBSERVE_SENDER,     /* node, or none; number, context, text, size: see sender_event.h */
	/* messages and timers: to those that see SEES_MESSAGES */
	OBSERVE_SENT,      /* node; message bytes: data, size; number: 1 when a step says so, and no core */
	OBSERVE_DELIVERED, /* node; number: sender's nodeid; context: which in the ring's order; data, size */
	OBSERVE_TIMER,     /* node; number: enum vq_timer; it fires */
	/*
	 * All else that a node's core is told: to those that see SEES_CORE. What the core does in return
	 * follows each, before anybody's core is told anything else. OBSERVE_RING, _ACTIVATED, _DELIVERED
	 * and _TIMER come just before the core is told of them, too.
	 */
	OBSERVE_CORE_START,         /* node; config; number: tracked expected votes on its disk */
	OBSERVE_CORE_TURN,          /* node: its turn in the sync */
	OBSERVE_CORE_LEAVE,         /* node: it is to stop */
	OBSERVE_CORE_RELOAD,        /* node; config */
	OBSERVE_CORE_FAILED_RELOAD, /* node: only a real core learns of it, and must ignore it */
	OBSERVE_CORE_CANCEL_WFA,    /* node */
	OBSERVE_CORE_OPEN,          /* node, client: a connection */
	OBSERVE_CORE_CLOSE,         /* node, client */
	OBSERVE_CORE_REQUEST,       /* node, client; request; number: 1: totem's queue is full while it is served */
	/* what it does, besides OBSERVE_SENT, _QUEUED, _PRIMARY, _NOTICE and _STORED */
	OBSERVE_CORE_ANSWER,       /* node, client; number: VQ_OK: reply has it; VQ_PENDING: it comes later */
	OBSERVE_CORE_UNSENT,       /* node; data, size: a message that found the queue full */
	OBSERVE_CORE_PROCESSED,    /* node: its part of the sync is done */
	OBSERVE_CORE_TIMER_START,  /* node; number: enum vq_timer; context: milliseconds */
	OBSERVE_CORE_TIMER_CANCEL, /* node; number: enum vq_timer; it need not run */
	OBSERVE_CORE_ABORT,        /* node; text: how its daemon's assertion, or its code, fails */
	OBSERVE_CORE_CHECKED,      /* node; number: enum core_check; text: what is wrong, NULL: nothing */
	OBSERVE_KIND_COUNT
};

/* What the host of a real core checks, because no output shows it. */
enum core_check { CORE_CHECK_LOG, CORE_CHECK_NODELIST, CORE_CHECK_FIXED_KEYS, CORE_CHECK_HEAP };

enum device_deed {
	DEVICE_STARTS,
	DEVICE_ENDS,
	DEVICE_FINDS_SERVER,
	DEVICE_LOSES_SERVER,
	DEVICE_IS_DROPPED, /* by the server: it was silent for too long */
	DEVICE_GETS_VOTE,
	DEVICE_GETS_NO_VOTE,
	DEVICE_CASTS_VOTE, /* other than before */
	DEVICE_CASTS_NO_VOTE,
	SERVER_STARTS,
	SERVER_ENDS,
	SERVER_PAUSES,
	SERVER_RESUMES,
	DEVICE_IS_HEARD, /* by the server, which may judge otherwise now; context: enum device_says, count:
			  * what its heuristics came to, another number for each result */
	DEVICE_DEED_COUNT
};

/* What the server hears of a device. */
enum device_says { SAYS_RING = 1, SAYS_NODELIST, SAYS_HEURISTICS, SAYS_GOODBYE };

enum power { POWER_OFF, POWER_ON, POWER_CYCLE };

enum resource_deed { /* told where it counts for "is it there?": when a start begins, when a stop has ended */
		     RESOURCE_STARTS,
		     RESOURCE_RUNS,
		     RESOURCE_STOPPED,
		     RESOURCE_PROMOTES,
		     RESOURCE_PROMOTED,
		     RESOURCE_DEMOTED,
		     RESOURCE_FAILS, /* a start, stop or promotion has failed: data: NAME ACTION */
};

/* What a resource is on a node, in bits; 0: it is not there. */
enum resource_is {
	RESOURCE_IS_ON = 1,       /* from the moment a start begins until a stop has ended */
	RESOURCE_IS_RUNNING = 2,  /* its start has ended */
	RESOURCE_IS_PROMOTED = 4, /* from the moment a promotion begins */
	RESOURCE_IS_PRIMARY = 8,  /* its promotion has ended */
};

/* And what it is after that. Of failures only a check's says something new: it is there, and serves nobody. */
static inline uint32_t resource_after(uint32_t was, enum resource_deed deed)
{
	switch (deed) {
	case RESOURCE_STARTS:
		return was | RESOURCE_IS_ON;
	case RESOURCE_RUNS:
		return was | RESOURCE_IS_ON | RESOURCE_IS_RUNNING;
	case RESOURCE_STOPPED:
		return 0;
	case RESOURCE_PROMOTES:
		return was | RESOURCE_IS_ON | RESOURCE_IS_PROMOTED;
	case RESOURCE_PROMOTED:
		return was | RESOURCE_IS_ON | RESOURCE_IS_PROMOTED | RESOURCE_IS_PRIMARY;
	case RESOURCE_DEMOTED:
		return (was | RESOURCE_IS_ON) & ~(uint32_t)(RESOURCE_IS_PROMOTED | RESOURCE_IS_PRIMARY);
	case RESOURCE_FAILS:
		return was & ~(uint32_t)(RESOURCE_IS_RUNNING | RESOURCE_IS_PRIMARY);
	}
	return was;
}

/* Marks the lines that the world itself writes to a node's log. */
enum machine_log { LOG_OF_PROGRAMS, LOG_FROZEN, LOG_THAWED };

/* "off", "on", "reboot"; "starts", "runs", "stopped", ... */
const char *power_name(enum power power);
const char *resource_deed_name(enum resource_deed deed);

enum down_cause { DOWN_STOP = 1, DOWN_CRASH, DOWN_ABORT };

/*
 * What libquorum tells its clients is a notification, too. Its quorum has the ring, without a node id for model 0, and
 * members alone; its nodelist says by an entry's state who came and went. votequorum's nodelists have 0 there.
 */
enum entry_news {
	ENTRY_JOINED = 1,
	ENTRY_LEFT = 2,
	ENTRY_GONE = 4, /* it left, and is no member */
};

/* Has its state one of the bits `with`, if that is not 0, and none of `without`? */
static inline bool entry_is_listed(const struct vq_entry *entry, uint32_t with, uint32_t without)
{
	return (!with || entry->state & with) && !(entry->state & without);
}

static inline bool notification_is_of_libquorum(const struct vq_notification *notification)
{
	return notification->kind == VQ_QUORUM && notification->ring.seq != 0;
}

struct observation {
	enum observation_kind kind;
	uint32_t node;    /* index; UINT32_MAX: none */
	uint32_t client;  /* index; UINT32_MAX: none */
	uint32_t step;    /* the step under way */
	uint64_t time_ns; /* virtual, since the start of the run */
	uint64_t number;
	uint64_t context;
	enum verb verb;
	bool automatic;  /* OBSERVE_CALL, OBSERVE_REPLY: not asked for by a step */
	bool inside;     /* the same: made from inside a callback */
	uint8_t process; /* of a real program, as in program_event.h; 0: not known */
	uint32_t count;
	uint32_t program_plus_one; /* of a real client: 1 + the program that has this connection; 0: unknown */
	uint32_t model;            /* of a real libquorum client, in its callbacks and replies */
	struct vq_ring_id ring;
	const uint32_t *nodes;
	const char *text;
	const struct vq_config *config;
	const struct vq_request *request;
	const struct vq_reply *reply;
	const struct vq_notification *notification;
	const void *data;
	size_t size;
};

/* What an observer may ask at the moment of an observation. */
struct network_way { /* of packets, in one direction */
	bool is_open;
	uint32_t loss_ppm;
	uint64_t latency_ns, jitter_ns;
	uint64_t
		*last_ns; /* the last arrival on a link with its own latency, which delays no other link; else NULL */
};

struct world_view {
	const void *world;
	/* both up and unpaused, and packets pass both ways, directly */
	bool (*reaches)(const void *world, uint32_t node, uint32_t other);
	/* up and unpaused, but its ring does not go on, and no other has come: one direction of a path is cut */
	bool (*astray)(const void *world, uint32_t node);
	/* getinfo at a node, as a client of its own would be answered; VQ_ERR_LIBRARY when it is down */
	int (*getinfo)(const void *world, uint32_t node, uint32_t of, struct vq_info *info);
	/* nothing is under way but timers that only time can fire */
	bool (*settled)(const void *world);
	/* real programs take part, or what they did once */
	bool (*has_programs)(const void *world);
	/* from one node to another, whether they are up or not */
	struct network_way (*way)(const void *world, uint32_t from, uint32_t to);
	/* a `restart` has begun to stop it, and the cluster has not settled since it came back */
	bool (*is_restarting)(const void *world, uint32_t node);
};

enum observer_sees {
	SEES_CLUSTER,  /* what can be seen from outside the nodes */
	SEES_MESSAGES, /* messages and timers, too */
	SEES_CORE,     /* everything that a core is told and does */
};

struct observer {
	void *ctx;
	void (*observe)(void *ctx, const struct world_view *view, const struct observation *observation);
	enum observer_sees sees;
	/* Optional. Called between any two events of a scenario with `always` or `within`; `now` has only the time and
	 * the step. True: the step's `within` is not met yet, so the step goes on until its deadline. */
	bool (*sample)(void *ctx, const struct world_view *view, const struct observation *now);
	bool is_passive; /* it only reports: nothing that it asks of its view changes the run */
};

/* Of an OBSERVE_ADMIN_CALL. TRY_AGAIN and LIBRARY say nothing about the file. */
static inline bool is_refused_reload(const struct observation *call)
{
	return call->verb == VERB_RELOAD && call->number != VQ_PENDING && call->number != VQ_OK &&
	       call->number != VQ_ERR_TRY_AGAIN && call->number != VQ_ERR_LIBRARY;
}

#endif
