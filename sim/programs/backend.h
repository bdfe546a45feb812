/*
 * The backend that runs real programs on virtual nodes. It turns what they do into inputs for the world, and carries
 * out the world's outputs (sim/world/outside.h).
 *
 * The process that opens it must be single-threaded and have no other children. All nodes die with that process.
 */
#ifndef SIM_PROGRAMS_BACKEND_H
#define SIM_PROGRAMS_BACKEND_H

#include <stddef.h>
#include <stdint.h>

#include "sim/machine/engine.h"
#include "sim/programs/instrumented/counter_reader.h"
#include "sim/scenario/scenario.h"
#include "sim/world/choice.h"
#include "sim/world/outside.h"

#define BACKEND_OUTPUT_MAX (64u << 20) /* bytes; a program that prints more fails the run */
#define BACKEND_NO_PROGRAM UINT32_MAX

struct backend_plan {
	enum time_mode time;
	uint32_t speed; /* see struct engine_plan */
	uint64_t seed;
	struct choice choice;       /* decides the order of threads, and the delay and loss of packets */
	const char *directory;      /* the programs' default working directory */
	const char *keep_directory; /* for backend_keep_files(), or NULL */
	const char
		*namespace_error; /* if set, run without namespaces, for this reason: see nodes_setup_was_denied() */
	bool programs_allowed;    /* see struct live_settings */
	uint32_t foreground_program; /* likewise */
	uint32_t packet_faults_max;  /* for real daemons: daemon_watch.faults_left */
	bool counts_code;            /* for backend_counters() */
	bool samples_programs;       /* see struct live_settings */

	const struct debug_request *debug; /* NULL: gdb does not open */
};

struct backend;

/* NULL: `why` has the error. */
struct backend *backend_open(const struct scenario *scenario, const struct backend_plan *plan, char *why,
			     size_t why_size);
void backend_close(struct backend *backend);
/* After the run: powers off all nodes and copies the files that they wrote to keep_directory. */
bool backend_keep_files(struct backend *backend, char *why, size_t why_size);
/* After the run: if programs have changed the host's files, powers off all nodes and undoes that. */
bool backend_undo_files(struct backend *backend, char *why, size_t why_size);
/* NULL without backend_plan.counts_code. */
struct counter_reader *backend_counters(const struct backend *backend);
/* What programs have to do without on this host; NULL: nothing. */
const char *backend_warning(const struct backend *backend);

/* The world that uses the backend must also report to this observer. */
struct observer backend_observer(struct backend *backend);
/* As in struct outside. The input's data is valid until the next call. */
bool backend_next(struct backend *backend, uint64_t until_ns, struct incoming *incoming);
void backend_send(struct backend *backend, const struct outgoing *outgoing);

#endif
