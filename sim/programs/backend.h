/*
 * Virtual nodes for real programs, and their time: what is below a run in which programs take part.
 *
 * Each node is a set of namespaces on this machine. All of it ends with the process that opened it, however that ends.
 * That process has one thread, and no other children.
 */
#ifndef SIM_PROGRAMS_BACKEND_H
#define SIM_PROGRAMS_BACKEND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"
#include "sim/world/choice.h"
#include "sim/world/outside.h"

#define BACKEND_OUTPUT_MAX (64u << 20) /* bytes of a program's whole output; one that prints more ends the run */
#define BACKEND_NO_PROGRAM UINT32_MAX

enum time_mode {
	TIME_MODE_STILL, /* stands while programs compute, one at a time, and goes on when all wait: the same on each run */
	TIME_MODE_RUNNING, /* goes on while programs compute, and jumps while all wait: races as in life */
	TIME_MODE_PACED,   /* follows the clock; a faster one while all wait */
};

struct backend_plan {
	enum time_mode time;
	uint32_t speed;              /* TIME_MODE_PACED: thousandths of the clock's: 1000 is as fast as that */
	uint64_t seed;               /* of what programs take for random */
	struct choice choice;        /* CHOOSE_PROGRAM, in still time; zeroed: they go on in turn */
	const char *directory;       /* where programs begin that name none */
	const char *keep_directory;  /* a folder for backend_keep_files(); NULL: there is none */
	const char *namespace_error; /* see nodes_setup_was_denied(): why; NULL: they are tried */
	bool programs_allowed;       /* see struct live_settings */
	uint32_t
		foreground_program; /* the program that has votesim's own input and output; BACKEND_NO_PROGRAM: none */
	/* In a node's own mount namespace as its machine comes up: what else it is to see there, on top of this machine's
	 * files. NULL: nothing. False: why not. */
	bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size);
	void *ctx;
};

struct backend;

/* NULL: why, in one line. */
struct backend *backend_open(const struct scenario *scenario, const struct backend_plan *plan, char *why,
			     size_t why_size);
void backend_close(struct backend *ground);
/* When the story is over: all nodes lose their power, and what each wrote goes into the plan's folder. False: why. */
bool backend_keep_files(struct backend *ground, char *why, size_t why_size);
/* What this machine does not allow, and what programs go without, in one line; NULL: nothing. */
const char *backend_warning(const struct backend *ground);

/* struct outside's functions; ctx is the ground. OUT_START with BACKEND_NO_PROGRAM begins the node's Pacemaker. What incoming points to is valid until the next call. */
/* To be told what happens in the run's own world; sees SEES_CLUSTER. */
struct observer backend_observer(struct backend *ground);

bool backend_next(void *ground, uint64_t question, uint64_t until_ns, struct incoming *incoming);
void backend_send(void *ground, const struct outgoing *outgoing);

#endif
