/* The steps of a sketch, without what is expected. */
#ifndef SIM_WRITING_NEW_SKETCH_PLAN_H
#define SIM_WRITING_NEW_SKETCH_PLAN_H

#include "core/votequorum.h"
#include "sim/writing/new/sketch.h"

/* On knet, the outcome is undecided if a daemon restarts just after it has joined. */
#define AFTER_THE_JOIN "\n    after: 1m"
#define PLAN_STEPS_MAX (3 + 3 * SKETCH_FAULTS_MAX)

struct plan_step {
	const char *comment; /* NULL: none */
	char text[400];      /* "crash: 3" */
};

struct sketch_plan {
	uint32_t count;
	struct plan_step steps[PLAN_STEPS_MAX];
	char description[512];
	char nodes[128];  /* "3" */
	char quorum[256]; /* "two_node: 1"; "": nothing */
	bool has_server;  /* its device votes by itself */
	enum vq_version version;
	uint32_t client_from; /* the step that opens the watcher's connection */
};

void plan_make(struct sketch_plan *plan, const struct sketch *sketch);

#endif
