/*
 * Virtual nodes for real programs, and their time: what is below a run in which programs take part.
 *
 * Each node is a set of namespaces on this machine. All of it ends with the process that opened it, however that ends.
 * That process has one thread, and no other children.
 */
#ifndef SIM_PROGRAMS_GROUND_H
#define SIM_PROGRAMS_GROUND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/scenario/scenario.h"
#include "sim/world/choice.h"
#include "sim/world/outside.h"

#define GROUND_OUTPUT_MAX (64u << 20) /* bytes of a program's whole output; one that prints more ends the run */
#define GROUND_NO_PROGRAM UINT32_MAX

enum ground_time {
	GROUND_STILL, /* stands while programs compute, one at a time, and goes on when all wait: the same on each run */
	GROUND_RUNNING, /* goes on while programs compute, and jumps while all wait: races as in life */
	GROUND_PACED,   /* follows the clock; a faster one while all wait */
};

struct ground_plan {
	enum ground_time time;
	uint32_t speed;        /* GROUND_PACED: thousandths of the clock's: 1000 is as fast as that */
	uint64_t seed;         /* of what programs take for random */
	struct choice choice;  /* CHOOSE_PROGRAM, in still time; zeroed: they go on in turn */
	const char *folder;    /* where programs begin that name none */
	const char *keep;      /* a folder for ground_keep(); NULL: there is none */
	const char *no_nodes;  /* see nodes_are_refused(): why; NULL: they are tried */
	bool programs_allowed; /* see struct live_settings */
	uint32_t as_is;        /* the program that has votesim's own input and output; GROUND_NO_PROGRAM: none */
	/* In a node's own mount namespace as its machine comes up: what else it is to see there, on top of this machine's
	 * files. NULL: nothing. False: why not. */
	bool (*furnish)(void *ctx, uint32_t node, char *why, size_t why_size);
	void *ctx;
};

struct ground;

/* NULL: why, in one line. */
struct ground *ground_open(const struct scenario *scenario, const struct ground_plan *plan, char *why,
			   size_t why_size);
void ground_close(struct ground *ground);
/* When the story is over: all nodes lose their power, and what each wrote goes into the plan's folder. False: why. */
bool ground_keep(struct ground *ground, char *why, size_t why_size);
/* What this machine does not allow, and what programs go without, in one line; NULL: nothing. */
const char *ground_remark(const struct ground *ground);

/* struct outside's functions; ctx is the ground. OUT_START with GROUND_NO_PROGRAM begins the node's Pacemaker. What incoming points to is valid until the next call. */
/* To be told what happens in the run's own world; sees SEES_CLUSTER. */
struct observer ground_observer(struct ground *ground);

bool ground_next(void *ground, uint64_t question, uint64_t until_ns, struct incoming *incoming);
void ground_put(void *ground, const struct outgoing *outgoing);

#endif
