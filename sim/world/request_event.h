/* The `data` of an OBSERVE_REQUEST: a request or a new connection of a real program, to any of corosync's services. */
#ifndef SIM_WORLD_REQUEST_EVENT_H
#define SIM_WORLD_REQUEST_EVENT_H

#include "sim/scenario/scenario.h"

#define FUNCTION_NAME_BYTES 40u
#define CONFCHG_MEMBERS_MAX 8u

enum request_phase {
	REQUEST_SENT,
	REQUEST_DELAYED,  /* at once, by a fault */
	REQUEST_RELEASED, /* its delay or its connection has ended; only `library` is valid */
	REQUEST_FAILED,   /* by a fault. A dispatch has only this phase. */
	REQUEST_UNSERVED, /* it connects while its real daemon is down; no other member is valid */
	/* Only of libcmap, libcfg and libcpg, whose connections have no other observations. */
	REQUEST_CONNECTED,
	REQUEST_CLOSED,  /* by the program, or by a fault; not by an exit of corosync */
	REQUEST_REFUSED, /* corosync itself has answered CS_ERR_TRY_AGAIN */
	/* Only of libcpg. */
	REQUEST_THROTTLED, /* by a fault: its multicasts fail from now on, as PROGRAM_FAILS_MULTICAST */
	REQUEST_UNTHROTTLED,
	REQUEST_MULTICAST,
	REQUEST_JOINED,
	REQUEST_LEFT,    /* not by an exit of corosync */
	REQUEST_CONFCHG, /* it is sent the members of its group */
	REQUEST_READ,    /* it has read events */
};

struct request_event {
	enum request_phase phase;
	enum client_library library;
	enum verb call;                     /* VERB_NONE: it is no verb */
	uint32_t step;                      /* of the fault */
	char function[FUNCTION_NAME_BYTES]; /* "cmap_get" */
	bool forces_gather;                 /* it sets cmap's runtime.force_gather */
	bool opens_statistics;              /* it selects cmap's map of statistics */
	uint32_t connection;
	uint32_t reads_live_key; /* a REQUEST_SENT to the simulated cmap, about a key that corosync itself changes */
	uint32_t count;          /* of the members of a confchg; of the events that are left after a read */
	uint32_t members[CONFCHG_MEMBERS_MAX]; /* the node indexes of the first ones */
};

/* As the key `call` of a fault names it: "iter_init". NULL: only `nth` can select it. */
const char *request_call_name(const struct request_event *request);
/* Does corosync refuse this function during a sync? */
bool request_is_flow_controlled(const struct request_event *request);

static inline bool request_is_injected(const struct request_event *request)
{
	return request->phase == REQUEST_DELAYED || request->phase == REQUEST_RELEASED ||
	       request->phase == REQUEST_FAILED || request->phase == REQUEST_THROTTLED ||
	       request->phase == REQUEST_UNTHROTTLED;
}

struct library_call;
/* VERB_NONE: it is no call that a scenario has. */
enum verb verb_of_library_call(const struct library_call *call);
/* What a client library returns (enum vq_error) if libqb fails with this errno, or with 0. */
int error_of_errno(uint32_t number);

#endif
