/* The `data` of an OBSERVE_REQUEST: a request or a new connection of a real program, to any of corosync's services. */
#ifndef SIM_WORLD_REQUEST_EVENT_H
#define SIM_WORLD_REQUEST_EVENT_H

#include "sim/scenario/scenario.h"

#define FUNCTION_NAME_BYTES 40u

enum request_phase {
	REQUEST_SENT,
	REQUEST_DELAYED,  /* at once, by a fault */
	REQUEST_RELEASED, /* its delay or its connection has ended; only `library` is valid */
	REQUEST_FAILED,   /* by a fault. A dispatch has only this phase. */
};

struct request_event {
	enum request_phase phase;
	enum client_library library;
	enum verb call;                     /* VERB_NONE: a fault cannot name it */
	uint32_t step;                      /* of the fault */
	char function[FUNCTION_NAME_BYTES]; /* "cmap_get" */
};

#endif
