#include "sim/programs/corosync/daemon_process.h"

#include <gnu/libc-version.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOADER "ld-linux-x86-64.so.2"
#define WHY_BYTES 512u
#define ARGUMENTS_MAX (2 + REAL_NODES_MAX) /* of a monitor */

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
	for (size_t i = 0; i < countof(candidates); i++) {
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

/* Opens the first that these directories, separated by colons, have. */
static bool open_library(struct elf_file *library, const char *name, const char *directories)
{
	for (size_t length; *directories; directories += length + (directories[length] == ':')) {
		char path[PATH_MAX + 32];

		length = strcspn(directories, ":");
		snprintf(path, sizeof path, "%.*s/%s", (int)length, directories, name);
		if (elf_open(library, path))
			return true;
	}
	return false;
}

bool daemon_build_has_client_libraries(const struct daemon_build *build)
{
	return *build->libraries && !build->has_older_libc;
}

bool daemon_build_open_library(const struct daemon_build *build, const char *name, struct elf_file *library)
{
	static const char installed[] =
		"/usr/local/lib:/usr/local/lib64:/usr/lib/x86_64-linux-gnu:/usr/lib64:/usr/lib";
	const char *own = daemon_build_has_client_libraries(build) ? strchr(build->libraries, '=') + 1 : "";

	return open_library(library, name, own) || open_library(library, name, installed);
}

/* Does the libvotequorum that the build's clients load define or import this symbol? */
static bool library_has_symbol(const struct daemon_build *build, const char *symbol)
{
	struct elf_file library = {0};
	bool has_symbol;

	if (!daemon_build_open_library(build, "libvotequorum.so.8", &library))
		return false;
	has_symbol = elf_find_text(&library, ".dynstr", symbol) != NULL;
	elf_close(&library);
	return has_symbol;
}

bool daemon_build_has_extra_info(const struct daemon_build *build)
{
	return library_has_symbol(build, "votequorum_set_qdevice_extra_info");
}

/*
 * corosync-qdevice is the distribution's program, and gets the distribution's libraries. But those fail at a notification
 * of extra information, so it gets the build's if they have that, unless they need AddressSanitizer, which it lacks.
 */
static bool uses_own_libraries(const struct daemon_build *build, enum process_origin origin)
{
	return *build->libraries && !*build->loader &&
	       (origin != ORIGIN_DEVICE ||
		(daemon_build_has_extra_info(build) && !library_has_symbol(build, "__asan_")));
}

/* A build with its own C library needs its own loader. That cannot start votesim's programs if it is older than the host's. */
static bool uses_loader(const struct daemon_build *build, enum process_origin origin)
{
	return *build->loader && origin != ORIGIN_DEVICE && (origin == ORIGIN_DAEMON || !build->has_older_libc);
}

bool daemon_process_start(const struct daemon_build *build, enum process_origin origin, struct process *process,
			  uint32_t node, const char *const *arguments, const int *input)
{
	const struct daemons_plan *daemons = build->plan;
	const char *loaded[3 + ARGUMENTS_MAX + 1] = {build->loader, "--library-path",
						     build->libraries + strlen("LD_LIBRARY_PATH=")};
	/* corosync logs local time, which would otherwise depend on the host */
	const char *const variables[] = {"TZ=UTC0", "LC_ALL=C.UTF-8",
					 uses_own_libraries(build, origin) ? build->libraries : NULL, NULL};
	struct process_plan plan = {
		.arguments = uses_loader(build, origin) ? loaded : arguments,
		.variables = variables,
		.base_directory = daemons->directory,
		.line_max = input ? REAL_LINE_MAX : 0, /* what reads commands prints messages */
		.disables_aslr = true,
		.origin = origin,
		.input = input,
	};
	char why[WHY_BYTES];
	int status;

	for (size_t i = 0; arguments[i]; i++)
		loaded[3 + i] = arguments[i];
	if (!process_start(process, &daemons->machines[node], &plan, &status, why, sizeof why)) {
		daemon_report_loss(daemons, LOST_ERROR, why);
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

void daemon_report_line(const struct daemons_plan *plan, uint32_t node, uint32_t client, const char *line,
			size_t size)
{
	plan->on_input(
		plan->ctx,
		&(struct incoming){
			.kind = IN_CLIENT_MESSAGE, .node = node, .client = client, .data = line, .size = size});
}

void daemon_report(const struct daemons_plan *plan, uint32_t node, const struct real_message *message)
{
	char line[REAL_LINE_MAX];

	daemon_report_line(plan, node, CLIENT_MONITOR, line, real_message_format(message, line));
}

void daemon_report_loss(const struct daemons_plan *plan, enum lost_reason reason, const char *why)
{
	plan->on_input(plan->ctx,
		       &(struct incoming){.kind = IN_LOST, .lost_reason = reason, .data = why, .size = strlen(why)});
}

bool status_is_signal(int status)
{
	return status > 128 && status < 128 + NSIG;
}

const char *exit_status_text(int status, char text[REAL_TEXT_MAX])
{
	snprintf(text, REAL_TEXT_MAX, status_is_signal(status) ? "signal %d" : "exit status %d",
		 status_is_signal(status) ? status - 128 : status);
	return text;
}
