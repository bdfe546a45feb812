/* A simulation and the connections of the code under test. Everything here requires library_lock(). */
#ifndef SIM_LIBRARY_SIMULATION_H
#define SIM_LIBRARY_SIMULATION_H

#include <pthread.h>

#include "sim/library/votesim.h"
#include "sim/stage/api_session.h"

struct votesim {
	struct api_session *session;
	unsigned int flags;
	pthread_t owner; /* the thread that opened it: only its blocking calls advance virtual time */
	uint32_t failures_reported;
	bool has_failed;
	char *error, *returned; /* the strings that the caller may hold */
	struct {                /* of the library call in progress */
		uint32_t client;
		enum verb verb;
		bool has_reply, has_callback;
		int error;
		struct vq_info info;
		struct vq_notification callback;
		struct vq_entry *entries;
	} call;
};

void library_lock(void);
void library_unlock(void);
/* Unlocks until another thread has changed a simulation. */
void library_wait(void);

/* Where new connections go; NULL, after printing an error, if no simulation is open. */
struct votesim *simulation_selected(uint32_t *nodeid);
/* session_run(), which also reports errors and failures, and updates the connections. Returns an enum votesim_status. */
int simulation_run(struct votesim *sim, const char *steps, enum session_until until);
/* The same for session_wait(). */
bool simulation_wait(struct votesim *sim, uint64_t deadline_ns, bool (*done)(void *ctx), void *ctx);
__attribute__((format(printf, 2, 3))) void simulation_error(struct votesim *sim, const char *format, ...);

#endif
