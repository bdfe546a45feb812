/* What IN_TAPPED reports of a connection between a program and a real daemon. */
#ifndef SIM_WORLD_REAL_TAPPED_CALL_H
#define SIM_WORLD_REAL_TAPPED_CALL_H

#define TAPPED_BYTES_MAX 1024u /* of a message; enough for any event about 64 nodes, except a confchg */

/* Recordings store these values. */
enum tapped_action {
	TAPPED_CONNECTS,  /* data: its process, as in program_event.h; the library reports the pid */
	TAPPED_CONNECTED, /* data: 0 or an errno */
	TAPPED_REQUESTS,  /* data: the request */
	TAPPED_RESPONSE,  /* data: the response */
	TAPPED_FAILURE,   /* in place of a response; data: an errno */
	TAPPED_EVENT,     /* the daemon has sent one; data: the event */
	TAPPED_READ,      /* the program has read one */
	TAPPED_CLOSED,    /* both sides may report it */
};

/* The thread has not done it yet, and waits for OUT_RELEASE. */
static inline bool tapped_action_waits(enum tapped_action action)
{
	return action == TAPPED_CONNECTS || action == TAPPED_REQUESTS;
}

#endif
