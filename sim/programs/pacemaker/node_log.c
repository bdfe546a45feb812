#include "sim/programs/pacemaker/node_log.h"

#include <fcntl.h>
#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/cib/redact.h"
#include "sim/programs/pacemaker/respawn_loop.h"
#include "sim/programs/pacemaker/pacemaker_files.h"

#define LINE_SIZE 4096u

struct node_log {
	uint32_t node;
	void (*emit)(void *ctx, const struct incoming *incoming);
	void *ctx;
	int fd; /* -1: the file does not exist yet */
	bool is_busy;
	bool has_real_agents;
	uint32_t transitions; /* since node_log_reset_counters(), like `exits` */
	struct daemon_exits exits;
	uint32_t size;
	char line[LINE_SIZE];
};

struct node_log *node_log_open(uint32_t node, bool has_real_agents,
			       void (*emit)(void *ctx, const struct incoming *incoming), void *ctx)
{
	struct node_log *log = allocate(1, sizeof *log);

	*log = (struct node_log){
		.node = node, .emit = emit, .ctx = ctx, .fd = -1, .has_real_agents = has_real_agents};
	return log;
}

void node_log_close(struct node_log *log)
{
	if (log->fd >= 0)
		close(log->fd);
	free(log);
}

/* ---- parsing ---- */

/* Reduces "Jan 01 00:00:01.000 NODE DAEMON [PID] (FUNCTION) LEVEL: MESSAGE" to "DAEMON LEVEL: MESSAGE". */
static char *strip_prefix(char *line)
{
	char *pid = strchr(line, '['), *message = pid ? strstr(pid, ") \t") : NULL, *end = pid, *daemon;

	if (!message)
		return line;
	while (end > line && end[-1] == ' ')
		end--;
	for (daemon = end; daemon > line && daemon[-1] != ' ';)
		daemon--;
	message[2] = ' ';
	message += 2 - (end - daemon);
	return memmove(message, daemon, (size_t)(end - daemon));
}

/* The lines that users want to see: who is DC, who is fenced and why, and what crashes. */
static bool is_important(const char *message)
{
	static const char *const patterns[] = {
		"Taking over DC status",  "will be fenced", "staying down", "was terminated (",
		"terminated with signal", "crit: ",         "emerg: ",
	};

	for (size_t i = 0; i < countof(patterns); i++)
		if (strstr(message, patterns[i]))
			return true;
	return false;
}

/* An idle controller is in S_IDLE on the DC, and in S_NOT_DC elsewhere. */
static void track_controller_state(struct node_log *log, const char *message)
{
	const char *state = strstr(message, "State transition ");

	state = state ? strstr(state, " -> ") : NULL;
	if (!state)
		return;
	log->is_busy = strncmp(state, " -> S_IDLE", 10) != 0 && strncmp(state, " -> S_NOT_DC", 12) != 0;
	log->transitions += strncmp(state, " -> S_TRANSITION_ENGINE", 23) == 0;
}

/* Drops the machine-readable details after " | ". */
static void cut_details(char *message)
{
	char *details = strstr(message, " | ");

	if (details)
		*details = '\0';
}

/* The wrapper of a real agent is killed with it, so only the log shows that a monitor has timed out. */
static void report_monitor_timeout(const struct node_log *log, const char *message)
{
	static const char result[] = "Result of monitor operation for ";
	const char *resource = log->has_real_agents ? strstr(message, result) : NULL;
	char failure[LINE_SIZE];
	int size;

	if (!resource || !strstr(resource, ": Timed Out"))
		return;
	resource += strlen(result);
	size = snprintf(failure, sizeof failure, "%.*s check", (int)strcspn(resource, " :"), resource);
	log->emit(log->ctx, &(struct incoming){.kind = IN_RESOURCE,
					       .node = log->node,
					       .instances_max = 1,
					       .resource_event = RESOURCE_FAILS,
					       .data = failure,
					       .size = (size_t)size});
}

static void process_line(struct node_log *log)
{
	char *redacted, *message;

	if (!log->size)
		return;
	log->line[log->size] = '\0';
	/* Only for real agents does Pacemaker have the passwords of the CIB. */
	redacted = log->has_real_agents ? cib_redact_log_line(log->line) : NULL;
	message = strip_prefix(redacted ? redacted : log->line);
	track_controller_state(log, message);
	report_monitor_timeout(log, message);
	respawn_parse_line(&log->exits, message);
	if (is_important(message))
		cut_details(message);
	log->emit(log->ctx, &(struct incoming){.kind = IN_LOG,
					       .node = log->node,
					       .is_notable = is_important(message),
					       .data = message,
					       .size = strlen(message)});
	free(redacted);
	log->size = 0;
}

/* ---- the file ---- */

void node_log_read(struct node_log *log)
{
	char bytes[16384], path[PATH_MAX];
	ssize_t count;

	if (log->fd < 0) {
		pacemaker_log_path(log->node, path);
		log->fd = open(path, O_RDONLY | O_CLOEXEC);
	}
	while (log->fd >= 0 && (count = read(log->fd, bytes, sizeof bytes)) > 0) {
		for (ssize_t i = 0; i < count; i++) {
			if (bytes[i] == '\n')
				process_line(log);
			else if (log->size < sizeof log->line - 1)
				log->line[log->size++] = bytes[i];
		}
	}
}

void node_log_restart(struct node_log *log)
{
	log->is_busy = true;
	log->size = 0;
}

void node_log_reset_counters(struct node_log *log)
{
	log->transitions = 0;
	log->exits = (struct daemon_exits){0};
}

uint32_t node_log_transitions(const struct node_log *log)
{
	return log->transitions;
}

bool node_log_has_respawn_loop(const struct node_log *log, const char *node, char *error, size_t error_size)
{
	return respawn_loop_found(&log->exits, node, error, error_size);
}

bool node_log_is_busy(const struct node_log *log)
{
	return log->is_busy;
}
