#include "sim/programs/corosync/daemon_process.h"

#include <gnu/libc-version.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/elf_file.h"

#define LOADER "ld-linux-x86-64.so.2"
#define WHY_BYTES 512u

void daemon_process_close(struct process *process)
{
	process_close_output(process, NULL, NULL);
}

static bool has_library(const char *directory, const char *name)
{
	char path[PATH_MAX + 32];

	snprintf(path, sizeof path, "%s/%s", directory, name);
	return access(path, F_OK) == 0;
}

/* Is the C library in this directory older than the one that votesim's own programs are linked with? */
static bool has_older_libc(const char *directory)
{
	static const char label[] = " release version ";
	char path[PATH_MAX + 32], version[16] = "";
	struct elf_file libc = {0};
	const char *at;

	snprintf(path, sizeof path, "%s/libc.so.6", directory);
	if (!elf_open(&libc, path))
		return false;
	at = memmem(libc.bytes, libc.size > sizeof version ? libc.size - sizeof version : 0, label, strlen(label));
	if (at)
		memcpy(version, at + strlen(label), sizeof version - 1);
	elf_close(&libc);
	return *version && strverscmp(version, gnu_get_libc_version()) < 0;
}

static void add_library_directory(struct daemon_build *build, const char *directory, const char *subdirectory)
{
	const size_t used = strlen(build->libraries);

	snprintf(build->libraries + used, sizeof build->libraries - used, "%s%s%s",
		 used ? ":" : "LD_LIBRARY_PATH=", directory, subdirectory);
}

/* Looks for the build's libraries where an installation or a built source tree has them. */
void daemon_build_find(struct daemon_build *build, const struct daemons_plan *plan)
{
	static const char *const candidates[] = {"../lib",
						 "../lib64",
						 "../lib/x86_64-linux-gnu",
						 "../lib/aarch64-linux-gnu",
						 "../lib/.libs",
						 "../common_lib/.libs",
						 "../../lib/.libs",
						 "../../common_lib/.libs"};
	const char *program = plan->scenario->daemons, *slash = strrchr(program, '/');
	char directory[PATH_MAX];

	build->plan = plan;
	if (!slash)
		return;
	for (size_t i = 0; i < sizeof candidates / sizeof *candidates; i++) {
		char resolved[PATH_MAX];

		snprintf(directory, sizeof directory, "%.*s/%s", (int)(slash - program), program, candidates[i]);
		if (!realpath(directory, resolved) || (!has_library(resolved, "libcorosync_common.so.4") &&
						       !has_library(resolved, "libvotequorum.so.8")))
			continue;
		add_library_directory(build, resolved, "");
		if (has_library(resolved, "kronosnet")) /* an older libknet looks for its plugins in this path */
			add_library_directory(build, resolved, "/kronosnet");
		if (!has_library(resolved, LOADER))
			continue;
		snprintf(build->loader, sizeof build->loader, "%s/" LOADER, resolved);
		build->has_older_libc = has_older_libc(resolved);
	}
}

bool daemon_build_has_usable_loader(const struct daemon_build *build)
{
	return *build->loader && !build->has_older_libc;
}

/* Opens the first that these directories, separated by colons, have. */
static bool open_libvotequorum(struct elf_file *library, const char *directories)
{
	for (size_t length; *directories; directories += length + (directories[length] == ':')) {
		char path[PATH_MAX + 32];

		length = strcspn(directories, ":");
		snprintf(path, sizeof path, "%.*s/libvotequorum.so.8", (int)length, directories);
		if (elf_open(library, path))
			return true;
	}
	return false;
}

bool daemon_build_has_extra_info(const struct daemon_build *build)
{
	static const char installed[] =
		"/usr/local/lib:/usr/local/lib64:/usr/lib/x86_64-linux-gnu:/usr/lib64:/usr/lib";
	const char *own = *build->libraries && !build->has_older_libc ? strchr(build->libraries, '=') + 1 : "";
	struct elf_file library = {0};
	bool has_calls;

	if (!open_libvotequorum(&library, own) && !open_libvotequorum(&library, installed))
		return false;
	has_calls = elf_find_text(&library, ".dynstr", "votequorum_set_qdevice_extra_info") != NULL;
	elf_close(&library);
	return has_calls;
}

bool daemon_process_start(const struct daemon_build *build, struct process *process, uint32_t node,
			  const char *const *arguments, const int *input)
{
	const struct daemons_plan *daemons = build->plan;
	const bool has_own_libraries = *build->libraries && !*build->loader;
	/* corosync logs local time, which would otherwise depend on the host */
	const char *const variables[] = {"TZ=UTC0", "LC_ALL=C.UTF-8", has_own_libraries ? build->libraries : NULL,
					 NULL};
	struct process_plan plan = {
		.arguments = arguments,
		.variables = variables,
		.base_directory = daemons->directory,
		.line_max = input ? REAL_LINE_MAX : 0, /* what reads commands prints messages */
		.disables_aslr = true,
		.is_corosync = true,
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

void daemon_report(const struct daemons_plan *plan, uint32_t node, const struct real_message *message)
{
	char line[REAL_LINE_MAX];
	size_t size = real_message_format(message, line);

	plan->on_input(plan->ctx, &(struct incoming){.kind = IN_CLIENT_MESSAGE,
						     .node = node,
						     .client = CLIENT_MONITOR,
						     .data = line,
						     .size = size});
}
