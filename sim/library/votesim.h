/*
 * libvotesim: a simulated corosync cluster inside your unit test.
 *
 * The library also exports the functions of libvotequorum and libquorum. Link it instead of those, and the code under test
 * talks to a simulated node, in one ordinary process and in virtual time. Between its calls, the test injects faults:
 *
 *     struct votesim *sim = votesim_open("{cluster: {nodes: 3}}");
 *     votesim_step(sim, "start: all");
 *     votesim_on_node(sim, 3);
 *     votequorum_initialize(&handle, &callbacks);
 *     votequorum_trackstart(handle, 7, CS_TRACK_CHANGES);
 *     votesim_step(sim, "partition: [[1, 2], [3]]");
 *     votequorum_dispatch(handle, CS_DISPATCH_ALL);
 *     assert_int_equal(votesim_close(sim), 0);
 *
 * Two optional libraries extend it: votesim-services has libcmap, libcfg and libcpg, and with votesim-time the sleeps, polls
 * and clocks of the process follow virtual time.
 *
 * Steps are written as in a scenario file: see votesim-scenario(5). Errors and failures are printed to standard error.
 * All functions are thread-safe. A returned string is valid until the next call for the same simulation.
 */
#ifndef VOTESIM_H
#define VOTESIM_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

struct votesim;

/* The same values as the exit statuses of votesim(1). */
enum votesim_status {
	VOTESIM_OK = 0,
	VOTESIM_FAILED = 1,  /* an expectation or a rule failed */
	VOTESIM_INVALID = 2, /* bad input; nothing was done, and votesim_close() will fail */
};

/*
 * Creates a simulation with every node down, and makes its first node the one that clients connect to. `scenario` is a
 * scenario in YAML, of which only `cluster` is required; any steps in it are run. Returns NULL on error.
 */
struct votesim *votesim_open(const char *scenario);

#define VOTESIM_QUIET 1u       /* print nothing: the caller reads votesim_error() */
#define VOTESIM_NO_SCHEDULE 2u /* votesim_begin() lets time pass until the last of its steps has started */
struct votesim *votesim_open_flags(const char *scenario, unsigned int flags);

/*
 * Chooses the votequorum that the nodes run. `real_core` is "1" for that of the installed corosync, the path of another
 * build, or "0" for the built-in core. With NULL, as in the two functions above, $VOTESIM_REAL_CORE has that value.
 */
struct votesim *votesim_open_core(const char *scenario, unsigned int flags, const char *real_core);

/*
 * Runs the final checks, and frees the simulation. Returns VOTESIM_FAILED if any expectation or rule has failed since it was
 * opened, if a step or an argument was rejected, or for a warning or a hazard that the scenario's `tags` do not accept.
 * Handles that are still open then return CS_ERR_LIBRARY, as if their daemon had died. If $VOTESIM_SAVE names a
 * directory, the session is saved there as a scenario.
 *
 * With cmocka, call it in the test or in the test's own teardown. cmocka 1.1.5 does not count a failed group teardown.
 */
int votesim_close(struct votesim *sim);

/* Runs one step, or a YAML list of steps, until the cluster has settled, and checks any `expect`. */
int votesim_step(struct votesim *sim, const char *step);
#ifdef __GNUC__
__attribute__((format(printf, 2, 3)))
#endif
int votesim_stepf(struct votesim *sim, const char *format, ...);

/*
 * Starts a step, and returns before any virtual time has passed. Library calls then happen in the middle of the change, and
 * a blocking dispatch advances time to the next callback. The next step may use `after`, `at` or `settle: false`; by default
 * it waits for the cluster to settle. The `expect` of a begun step is checked when the next step or library call starts.
 *
 * A step with `after` or `at`, and the rest of a list, is scheduled: it starts when virtual time gets there. votesim_step()
 * and votesim_close() first run what is still scheduled.
 */
int votesim_begin(struct votesim *sim, const char *step);

/* Lets virtual time pass, but returns early when a client has a new callback or reply, or has lost its daemon. */
int votesim_advance(struct votesim *sim, uint64_t duration_ns);

/* Later calls of votequorum_initialize() and the like connect to this node: in the calling thread, and in all unbound ones. */
int votesim_on_node(struct votesim *sim, uint32_t nodeid);

/*
 * Binds the calling thread, and the threads that it creates from now on, to this node. The binding ends with the simulation, or
 * when the thread itself calls votesim_on_node() or votesim_open().
 */
int votesim_thread_on_node(struct votesim *sim, uint32_t nodeid);

/* 1 if the node is quorate; 0 if it is inquorate or down; -1 if there is no such node. */
int votesim_quorate(struct votesim *sim, uint32_t nodeid);

/* Virtual time since the start, in nanoseconds. */
uint64_t votesim_now_ns(struct votesim *sim);

/*
 * The message of the last error or failure, or "". With NULL, that of this thread's last votesim_open(), votesim_close(), or
 * attempt to connect without a simulation.
 */
const char *votesim_error(struct votesim *sim);

/*
 * The session so far as a scenario file, library calls included. `votesim run` reproduces the session from it.
 *
 * A session may be of any length, but a file has at most 100,000 steps and 16 MiB. Beyond that, votesim_scenario(),
 * votesim_save(), votesim_trace() and $VOTESIM_SAVE fail the session.
 */
const char *votesim_scenario(struct votesim *sim);
/*
 * Writes that file. It replaces a saved session, but no input, and nothing that looks like another scenario, a corosync.conf,
 * a CIB, a log or a program: the result is then VOTESIM_INVALID.
 */
int votesim_save(struct votesim *sim, const char *path);

/* ---- for language bindings ---- */

/*
 * votesim_save() for the text of votesim_scenario(), also after the simulation was closed. After VOTESIM_INVALID,
 * votesim_error(NULL) has the reason, and errno is EEXIST if the file must not be replaced.
 */
int votesim_save_text(const char *scenario, const char *path);

/* The trace so far, as `votesim run --trace` writes it. It only ever grows. It is not NUL-terminated. */
const char *votesim_trace(struct votesim *sim, size_t *size);

/*
 * A JSON list with an object for each node: nodeid, name, up, quorate, members; and `info`, the reply of getinfo, if the node
 * is up.
 */
const char *votesim_nodes(struct votesim *sim);

/* The final checks of votesim_close(), without freeing the simulation. No step can follow. */
int votesim_finish(struct votesim *sim);

/* Frees the simulation without checking or saving it. */
void votesim_discard(struct votesim *sim);

/* The hazards, warnings and notes that `votesim run` would print. Complete after votesim_finish(). */
const char *votesim_notes(struct votesim *sim);

#ifdef __cplusplus
}
#endif

#endif
