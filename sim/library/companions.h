/*
 * What libvotesim exports for libvotesim-services, libvotesim-time and the Python package. It is no public interface: they are
 * built and installed together.
 */
#ifndef SIM_LIBRARY_COMPANIONS_H
#define SIM_LIBRARY_COMPANIONS_H

#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>

#pragma GCC visibility push(default)

/* ---- handles of any library. These functions return a cs_error_t. ---- */

enum library_api { API_VOTEQUORUM, API_QUORUM, API_CMAP, API_CFG, API_CPG };

struct library_handle {
	uint64_t number;
	enum library_api api;
};

int votesim_private_finalize(struct library_handle handle);
int votesim_private_dispatch(struct library_handle handle, int type);
int votesim_private_fd_get(struct library_handle handle, int *fd);
int votesim_private_context_get(struct library_handle handle, void **context);
int votesim_private_context_set(struct library_handle handle, void *context);
/* Fails the session, because the real function would crash on a NULL argument. */
int votesim_private_null(struct library_handle handle, const char *function);
/* Fails the session, because the simulator lacks this. */
int votesim_private_unsupported(struct library_handle handle, const char *function, const char *what);

/* ---- cmap, cfg and cpg ---- */

struct ipc_callbacks {
	/* Decodes an event, which it may modify, and calls the application. The library is not locked. Returns what a
 * dispatch of only this event does. */
	int (*deliver)(const struct ipc_callbacks *callbacks, uint64_t handle, unsigned char *event, size_t size);
	void (*functions[3])(void);
	uint32_t flags;
};

struct ipc_call {
	const char *function; /* names the step */
	const char *subject;  /* likewise, such as a key; may be NULL */
	const void *request;
	size_t request_size;
	void *response; /* NULL: the request has none. The rest of the buffer is zeroed. */
	size_t response_size;
	bool repeats_while_busy;
};

int votesim_private_connect(enum library_api api, const struct ipc_callbacks *callbacks, uint64_t *handle);
/* CS_ERR_LIBRARY if its daemon has gone while its simulation is open. */
int votesim_private_check(struct library_handle handle);
int votesim_private_callbacks(struct library_handle handle, struct ipc_callbacks *callbacks);
/* Returns the error of the connection, or else that in the response. */
int votesim_private_call(struct library_handle handle, const struct ipc_call *call);

/* ---- virtual time, in nanoseconds since the start of the selected session ---- */

#define TIME_NEVER UINT64_MAX

struct virtual_clock { /* called with the library locked */
	void (*start)(uint64_t now_ns);
	void (*stop)(void);
	void (*set)(uint64_t now_ns);
	uint64_t (*next_timer_ns)(void); /* TIME_NEVER: none is armed */
};

enum companion_wait {
	WAIT_READY,
	WAIT_TIMED_OUT,
	WAIT_INTERRUPTED, /* by a signal */
	WAIT_NOT_VIRTUAL, /* there is no session, or the library itself is the caller */
};

void votesim_private_use_clock(const struct virtual_clock *clock);
/* Waits until a descriptor is ready, or until the deadline. `signals` is as for ppoll(). */
enum companion_wait votesim_private_wait(const struct pollfd *fds, size_t count, uint64_t deadline_ns,
					 const sigset_t *signals);

/* ---- for the Python package ---- */

/* These keys merged with their bases, as JSON in which each scalar is a string. NULL on error. The caller frees it. */
char *votesim_private_merged_keys(const char *keys);
struct votesim;

/* False if votesim_scenario() would fail the session. */
bool votesim_private_can_save(struct votesim *sim);
/* The trace from `offset` on. What comes before that may be dropped. */
const char *votesim_private_read_trace(struct votesim *sim, uint64_t offset, size_t *size);
/* The test has seen the error of the call in this step of the trace, so it needs no warning. */
void votesim_private_accept_error(struct votesim *sim, uint64_t step, int error);
/* The caller raises an exception for each rejected step, which the test cannot overlook. So none fails the session. */
void votesim_private_raise_rejections(struct votesim *sim);
/* After votesim_finish(): what fails if the session is strict. */
const char *votesim_private_strict_failures(struct votesim *sim);
/* Undoes votesim_finish(), except that scheduled steps have run. */
void votesim_private_resume(struct votesim *sim);
/* Saves a scenario as $VOTESIM_SAVE does. Returns NULL, or why it could not. */
const char *votesim_private_save_in(const char *scenario, const char *directory);

#pragma GCC visibility pop

#endif
