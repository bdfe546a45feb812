#include "sim/programs/corosync/daemon_process.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOADER "ld-linux-x86-64.so.2"
#define WHY_BYTES 512u

void daemon_process_forget(struct process *process)
{
	process_close_output(process, NULL, NULL);
}

static bool has_library(const char *folder, const char *name)
{
	char path[PATH_MAX + 32];

	snprintf(path, sizeof path, "%s/%s", folder, name);
	return access(path, F_OK) == 0;
}

/* A build has its libraries beside it, where it was installed to a folder, and where it was built. */
void daemon_build_find(struct daemon_build *build, const struct daemons_plan *plan)
{
	static const char *const places[] = {"../lib",
					     "../lib64",
					     "../lib/x86_64-linux-gnu",
					     "../lib/aarch64-linux-gnu",
					     "../lib/.libs",
					     "../common_lib/.libs",
					     "../../lib/.libs",
					     "../../common_lib/.libs"};
	const char *program = plan->scenario->daemons, *slash = strrchr(program, '/');
	char folder[PATH_MAX], *end = build->libraries;

	build->plan = plan;
	if (!slash)
		return;
	for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
		char whole[PATH_MAX];

		snprintf(folder, sizeof folder, "%.*s/%s", (int)(slash - program), program, places[i]);
		if (!realpath(folder, whole) ||
		    (!has_library(whole, "libcorosync_common.so.4") && !has_library(whole, "libvotequorum.so.8")))
			continue;
		end += snprintf(end, (size_t)(build->libraries + sizeof build->libraries - end), "%s%s",
				end == build->libraries ? "LD_LIBRARY_PATH=" : ":", whole);
		if (end >= build->libraries + sizeof build->libraries)
			break;
		if (has_library(whole, LOADER))
			snprintf(build->loader, sizeof build->loader, "%s/" LOADER, whole);
	}
}

bool daemon_process_begin(const struct daemon_build *build, struct process *process, uint32_t node,
			  const char *const *arguments, const int *input)
{
	const struct daemons_plan *daemons = build->plan;
	const bool has_own = *build->libraries && !*build->loader;
	/* its log tells the time in the machine's zone */
	const char *const variables[] = {"TZ=UTC0", "LC_ALL=C.UTF-8", has_own ? build->libraries : NULL, NULL};
	struct process_plan plan = {
		.arguments = arguments,
		.variables = variables,
		.base_directory = daemons->directory,
		.disables_aslr = true,
		.input = input,
	};
	char why[WHY_BYTES];
	int status;

	if (!process_start(process, &daemons->machines[node], &plan, &status, why, sizeof why)) {
		daemons->on_input(daemons->ctx, &(struct incoming){.kind = IN_LOST,
								   .node = node,
								   .lost_reason = LOST_ERROR,
								   .data = why,
								   .size = strlen(why)});
		return false;
	}
	engine_add_output_pipe(daemons->engine, process->outputs[0].fd);
	engine_add_output_pipe(daemons->engine, process->outputs[1].fd);
	engine_add_process(daemons->engine, process->pid);
	return true;
}

void daemon_process_kill(const struct daemon_build *build, struct process *process)
{
	int status;

	if (!process->pid)
		return;
	engine_signal(build->plan->engine, process->pid, SIGKILL);
	(void)process_reap(process, true, &status);
}
