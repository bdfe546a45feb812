/*
 * What real programs on the nodes and the world say to each other. Inputs come in, each at its moment; outputs go
 * out. The inputs of a run, fed once more, bring the same run without any program.
 */
#ifndef SIM_WORLD_OUTSIDE_H
#define SIM_WORLD_OUTSIDE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/world/observe.h"

enum corosync_service { /* of corosync, by its number there */
			SERVICE_CMAP = 0,
			SERVICE_CFG = 1,
			SERVICE_CPG = 2,
			SERVICE_QUORUM = 3,
			SERVICE_VOTEQUORUM = 5,
			SERVICE_COUNT
};

#define CONNECTIONS_MAX 4096u /* of real programs at once: their numbers are below it */

enum incoming_kind {
	/* connections to corosync's services */
	IN_CONNECT = 1, /* node, service; connection: a number that no open one has; data: whose it is, if known */
	IN_REQUEST,     /* connection; data: the whole request; the next comes after its answer */
	IN_CLOSE,       /* connection: from now on its number may be used again */
	/* programs: by their index in the scenario */
	IN_STARTED, /* program */
	IN_LINE,    /* program; data: a line of its output, without its end; number: 1 output, 2 errors */
	IN_ENDED,   /* program; number: exit status, 128 + the signal for one that a signal ended */
	IN_BUSY,    /* node; number: 1: its programs do what the next step waits for, 0: they are done */
	IN_STOPPED, /* node: after OUT_STOP its programs have ended, and corosync may stop */
	IN_POWER, /* node; number: enum power: fencing; program: UINT32_MAX: a reboot starts a node that is down, too;
		     * connection: 1 + the node that asked, 0: none did */
	IN_RESOURCE, /* node; number: enum resource_deed; data: the resource's name; program: on how many nodes at once */
	IN_LOG,      /* node; data: a line of its logs */
	IN_LOST,     /* data: why no program can go on: the run ends here, and fails */
	/* real daemons */
	IN_TOLD, /* node; program: the client that says so, UINT32_MAX: the observer beside its daemon; data: a line */
	IN_DAEMON_ENDED, /* node; number: exit status; data: what it said last of why */
};

struct incoming {
	uint64_t time_ns; /* not before the last, not after the moment that was asked for */
	enum incoming_kind kind;
	uint32_t node; /* index */
	uint32_t program;
	uint32_t connection;
	enum corosync_service service;
	uint32_t number;
	const void *data;
	size_t size;
};

enum outgoing_kind {
	OUT_ACCEPT = 1, /* connection; number: 0, or the errno with which it is refused */
	OUT_ANSWER,     /* connection; data: to its request */
	OUT_EVENT,      /* connection; data */
	OUT_HOLD,       /* node, service; number: 1: calls have to wait (a sync is under way), 0: no more */
	OUT_NODE,       /* node; number: enum node_news (participant.h) */
	OUT_START,      /* program */
	OUT_SIGNAL,     /* program; number */
	OUT_STOP,       /* node: its programs are to end before corosync does */
	OUT_END,        /* the story is over: every program is to end */
	OUT_TELL, /* node; program: a client, or UINT32_MAX as above; data: a command; none: the client is to die */
};

struct outgoing {
	enum outgoing_kind kind;
	uint32_t node;
	uint32_t program;
	uint32_t connection;
	enum corosync_service service;
	uint32_t number;
	const void *data; /* valid during the call */
	size_t size;
};

/* An input of a run, and where in the run it came. */
struct input_entry {
	uint64_t question;
	uint32_t begun; /* steps of the scenario by then; in a recording one more once the last step has ended */
	struct incoming incoming;
};

/* Those of a recording that was made with other timing: see playback.h. */
struct anchored_inputs {
	const struct input_entry *entries;
	uint32_t count;
	/* From this one on they may be a reaction to OUT_END, though `begun` does not say so; NULL: none. */
	const struct input_entry *maybe_shutdown;
};

struct outside {
	void *ctx;
	/* The next thing that comes at until_ns or before; false: all wait, and nothing comes until then. question: how
	 * often the world has asked: what keeps inputs needs nothing else to give them at the same place again. */
	bool (*next)(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *input);
	void (*put)(void *ctx, const struct outgoing *output); /* NULL: nobody is there */
	const struct anchored_inputs *anchored; /* not NULL: the world delivers these, and next() gives none */
};

#endif
