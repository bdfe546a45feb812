/* A simulation and the connections of the code under test. Everything here requires library_lock(). */
#ifndef SIM_LIBRARY_SIMULATION_H
#define SIM_LIBRARY_SIMULATION_H

#include <pthread.h>

#include "sim/library/library_lock.h"
#include "sim/library/votesim.h"
#include "sim/stage/session/api_session.h"

/* Of one call. Periodic events, such as a quorum device's polls, would otherwise keep it waiting forever. */
#define BLOCK_MAX_NS (3600000 * SCENARIO_MS)

struct client_handle;

struct votesim {
	struct api_session *session;
	unsigned int flags;
	pthread_t owner;  /* the thread that opened it */
	uint64_t binding; /* what identifies it to bound threads (selected_node.c); 0: there are none */
	struct votesim *next_bound;
	uint32_t failures_reported;
	bool is_stuck_reported, is_finished, has_failed;
	bool caller_raises;     /* see votesim_private_raise_rejections() */
	char *misuse;           /* the first error of the test that fails the session, or NULL */
	const char *warning;    /* see simulation_warn() */
	char *error, *returned; /* the strings that the caller may hold */
	struct {                /* of the libvotequorum or libquorum call in progress */
		const struct client_handle *caller;
		enum verb verb;
		bool has_reply, has_callback;
		int error;
		struct vq_info info;
		uint32_t extra_size;
		unsigned char extra[VQ_EXTRA_INFO_MAX];
		struct vq_notification callback;
		struct vq_entry *entries;
	} call;
};

/* Where new connections go; NULL, after printing an error, if no simulation is open. */
struct votesim *simulation_selected(uint32_t *nodeid);
/* session_call(), which also reports errors and failures, and updates the connections. False: the step was rejected,
 * which fails the session. */
bool simulation_call(struct votesim *sim, const char *step);
/* The same for session_wait() and session_sleep(). */
bool simulation_wait(struct votesim *sim, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx);
bool simulation_sleep(struct votesim *sim, uint64_t until_ns, bool (*done)(void *ctx), void *ctx);
__attribute__((format(printf, 2, 3))) void simulation_error(struct votesim *sim, const char *format, ...);
/* The last error fails the session. */
void simulation_fail(struct votesim *sim);
/* The library's form of the warning `preempted`, which fails a strict session. Only the first is reported. `text` is static. */
void simulation_warn(struct votesim *sim, const char *text);

#endif
