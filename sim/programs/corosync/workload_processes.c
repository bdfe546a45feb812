#include "sim/programs/corosync/workload_processes.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/turns.h"
#include "sim/world/real/workload_protocol.h"

static const unsigned char workload_program[] = {
#embed "workload"
};
#define PROGRAM_NAME "workload"

struct workload_host {
	const struct daemons_plan *plan;
	struct process process;
	uint32_t node;
	int input;                 /* the pipe for its commands; -1: it is not running */
	int input_reader;          /* stays open, so that a command for a process that has exited raises no SIGPIPE */
	char error[REAL_TEXT_MAX]; /* the last line of its standard error */
};

struct workload_processes {
	const struct daemon_build *build;
	bool is_written;
	struct workload_host hosts[];
};

struct workload_processes *workload_processes_open(const struct daemon_build *build)
{
	const uint32_t count = build->plan->scenario->node_count;
	struct workload_processes *workload;

	if (!build->plan->scenario->workload.is_on)
		return NULL;
	workload = allocate(1, sizeof *workload + count * sizeof *workload->hosts);
	workload->build = build;
	for (uint32_t node = 0; node < count; node++)
		workload->hosts[node] =
			(struct workload_host){.plan = build->plan, .process = NO_PROCESS, .node = node, .input = -1};
	return workload;
}

static void close_host(struct workload_host *host)
{
	if (host->input >= 0) {
		close(host->input);
		close(host->input_reader);
	}
	host->input = -1;
	daemon_process_close(&host->process);
}

void workload_processes_close(struct workload_processes *workload)
{
	for (uint32_t node = 0; workload && node < workload->build->plan->scenario->node_count; node++)
		close_host(&workload->hosts[node]);
	free(workload);
}

static void fail_run(const struct workload_host *host, const char *reason)
{
	char why[REAL_TEXT_MAX + 64];

	(void)snprintf(why, sizeof why, "the workload cannot run: %s", reason);
	daemon_report_loss(host->plan, LOST_ERROR, why);
}

static void start_host(struct workload_processes *workload, struct workload_host *host)
{
	char program[PATH_MAX];
	const char *const arguments[] = {program, NULL};
	int ends[2];

	(void)snprintf(program, sizeof program, "%s/" PROGRAM_NAME, nodes_run_directory());
	if (!workload->is_written &&
	    !engine_write_file(PROGRAM_NAME, workload_program, sizeof workload_program, 0755)) {
		fail_run(host, strerror(errno));
		return;
	}
	workload->is_written = true;
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	host->input = ends[1];
	host->input_reader = ends[0];
	(void)fcntl(host->input, F_SETFL, O_NONBLOCK); /* a frozen node reads nothing */
	(void)daemon_process_start(workload->build, ORIGIN_WORKLOAD, &host->process, host->node, arguments, &ends[0]);
}

static void write_command(const struct workload_host *host, const struct workload_command *command)
{
	if (host->input < 0)
		return;
	(void)!write(host->input, command, sizeof *command);
	turns_wake_process(host->plan->engine, host->process.pid);
}

void workload_processes_send(struct workload_processes *workload, const struct outgoing *outgoing)
{
	struct workload_host *host = &workload->hosts[outgoing->node];

	if (host->input < 0)
		start_host(workload, host);
	write_command(host, outgoing->data);
}

void workload_processes_daemon_gone(struct workload_processes *workload, uint32_t node)
{
	static const struct workload_command gone = {.cue = CUE_DAEMON_GONE};

	if (workload)
		write_command(&workload->hosts[node], &gone);
}

void workload_processes_power_off(struct workload_processes *workload, uint32_t node)
{
	if (!workload)
		return;
	daemon_process_kill(workload->build, &workload->hosts[node].process);
	close_host(&workload->hosts[node]);
}

static void on_line(void *ctx, uint32_t stream, const char *line, size_t size)
{
	struct workload_host *host = ctx;

	if (stream == 0)
		daemon_report_line(host->plan, host->node, CLIENT_WORKLOAD, line, size);
	else
		(void)snprintf(host->error, sizeof host->error, "%.*s", (int)size, line);
}

static bool collect_host(struct workload_host *host)
{
	bool has_output;
	int status;

	if (!process_had_activity(&host->process))
		return false;
	has_output = process_read(&host->process, on_line, host);
	if (has_output)
		turns_wake_writers(host->plan->engine, host->node); /* it may be blocked on the full pipe */
	if (!process_reap(&host->process, false, &status))
		return has_output;
	process_read(&host->process, on_line, host);
	close_host(host);
	fail_run(host, *host->error ? host->error : "its first process has exited");
	return true;
}

bool workload_processes_collect(struct workload_processes *workload)
{
	bool has_output = false;

	for (uint32_t node = 0; workload && node < workload->build->plan->scenario->node_count; node++)
		has_output |= collect_host(&workload->hosts[node]);
	return has_output;
}
