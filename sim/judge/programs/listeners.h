/*
 * Tells the callers of one instance apart, for the rule `deaf`. A *listener* is a part of a program that follows the
 * cluster through a connection of its own. It outlives that connection, and a later connection takes its place.
 */
#ifndef SIM_JUDGE_PROGRAMS_LISTENERS_H
#define SIM_JUDGE_PROGRAMS_LISTENERS_H

#include "sim/scenario/scenario.h"

#define LISTENERS_MAX 16u               /* further connections are not followed */
#define LASTING_NS (4000 * SCENARIO_MS) /* a connection or process that ends sooner may have been meant to */

enum listener_kind {
	LISTENER_UNUSED,
	LISTENER_BRIEF, /* its last connection was closed on purpose, or its process has ended */
	LISTENER_ASKS,
	LISTENER_POLLS, /* it has asked again without a change */
	LISTENER_TRACKS,
};

struct client_listener {
	uint64_t since_ns;              /* when its connection first asked, or began to track */
	uint64_t asked_ns, interval_ns; /* the latest query of that connection; between the last two polls */
	uint64_t failed_ns, behind_since_ns;
	uint32_t client_plus_one; /* its connection; 0: it has none */
	uint8_t kind, library, process;
	uint8_t is_tracking;
	uint8_t has_error;  /* the latest query or trackstart of its connection has failed */
	uint8_t is_owed;    /* it has failed, and has not resumed tracking or polling */
	uint8_t is_behind;  /* it has missed a change since then */
	uint8_t has_lasted; /* it has tracked for some seconds */
	uint8_t is_new;     /* its present connection is its first */
	uint8_t reserved[3];
};

struct listeners {
	uint64_t changed_ns; /* the latest change of the node */
	uint64_t has_brief_tracker;
	struct client_listener all[LISTENERS_MAX];
};

struct listener_call {
	uint64_t time_ns;
	uint64_t started_ns; /* of its process */
	uint32_t client;
	uint8_t library, process;
};

enum trackstart_phase { TRACKSTART_CALLED, TRACKSTART_FAILED, TRACKSTART_DONE };

void listeners_note_query(struct listeners *listeners, struct listener_call call, bool has_failed);
/* Only with flags that ask for changes. */
void listeners_note_trackstart(struct listeners *listeners, struct listener_call call, enum trackstart_phase phase);
/* The program has called finalize or trackstop. */
void listeners_note_close(struct listeners *listeners, struct listener_call call);
/* The connection has broken. */
void listeners_note_loss(struct listeners *listeners, uint32_t client, uint64_t now_ns);
void listeners_note_change(struct listeners *listeners, uint64_t now_ns);
/* The duties of a process end with it, unless it continues in an heir (0: it has none). */
void listeners_note_exit(struct listeners *listeners, uint32_t process, uint32_t heir);

/* Has one of them asked to track in this library, and does not track? */
bool listeners_lack_tracker(const struct listeners *listeners, enum client_library library);
/* Of those that have failed and have no successor, the one that has been behind for the longest; or NULL. */
const struct client_listener *listeners_find_behind(const struct listeners *listeners);

#endif
