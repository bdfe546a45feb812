/* A process that belongs to real daemons: begun on a node with what the build of corosync has beside it, and ended. */
#ifndef SIM_PROGRAMS_COROSYNC_DAEMON_PROCESS_H
#define SIM_PROGRAMS_COROSYNC_DAEMON_PROCESS_H

#include <limits.h>

#include "sim/programs/corosync/daemons.h"
#include "sim/machine/process.h"

struct daemon_build {
	const struct daemons_plan *plan;
	char libraries[PATH_MAX];   /* "LD_LIBRARY_PATH=…" of a build that has its own; "": it has none */
	char loader[PATH_MAX + 32]; /* with its own C library, which others do not share; "": with the machine's */
};

void daemon_build_find(struct daemon_build *build, const struct daemons_plan *plan);

/* input: what it reads; NULL: nothing. False: the world has been told why not. */
bool daemon_process_begin(const struct daemon_build *build, struct process *process, uint32_t node,
			  const char *const *arguments, const int *input);
void daemon_process_kill(const struct daemon_build *build, struct process *process);
void daemon_process_forget(struct process *process);

#endif
