/* Which step last did something to a node, a client or the quorum server. Explanations name that step. */
#ifndef SIM_JUDGE_STEP_HISTORY_H
#define SIM_JUDGE_STEP_HISTORY_H

#include <stdint.h>

enum node_action {
	DID_START,
	DID_END, /* stop or crash */
	DID_RESTART,
	DID_PAUSE,
	DID_RELOAD,
	DID_START_DEVICE,
	DID_END_DEVICE,
	DID_PAUSE_DEVICE,
	DID_RESUME_DEVICE,
	/* by any client of the node */
	DID_UNREGISTER_DEVICE,
	DID_ADD_TRACKER,
	DID_SET_VOTES, /* setexpected or setvotes, with the result OK */
	NODE_ACTION_COUNT
};

enum client_action {
	DID_TRACKSTART,
	DID_TRACK, /* a trackstart with the result OK */
	DID_TRACKSTOP,
	DID_FINALIZE,
	DID_KILL,
	DID_FAULT,
	DID_RECEIVE, /* a callback; kept only if the scenario expects some */
	CLIENT_ACTION_COUNT
};

struct judge;

/* A step ends; a call has returned. */
void history_step_end(const struct judge *judge);
void history_reply(const struct judge *judge);

/* These count the current step too. NOBODY: no step did it. */
uint32_t last_at_node(const struct judge *judge, uint32_t node, enum node_action action);
uint32_t last_of_client(const struct judge *judge, uint32_t client, enum client_action action);
/* Without the current step. */
uint32_t earlier_at_node(const struct judge *judge, uint32_t node, enum node_action action);
/* The step that took the quorum server down; NOBODY: it is up. */
uint32_t server_down_since(const struct judge *judge);

/* NOBODY is earlier than every step. */
static inline uint32_t later_step(uint32_t a, uint32_t b)
{
	return a + 1 > b + 1 ? a : b;
}

static inline bool step_is_after(uint32_t a, uint32_t b)
{
	return a + 1 > b + 1;
}

#endif
