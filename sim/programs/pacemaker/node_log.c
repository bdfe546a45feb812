#include "sim/programs/pacemaker/node_log.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/pacemaker/respawn_loop.h"
#include "sim/programs/pacemaker/pacemaker_files.h"

#define LINE_SIZE 4096u

struct node_log {
	uint32_t node;
	void (*tell)(void *ctx, const struct incoming *incoming);
	void *ctx;
	int fd; /* -1: there is none yet */
	bool is_busy;
	uint32_t decisions; /* since it last came to rest, as the next */
	struct daemon_ends ends;
	uint32_t size;
	char line[LINE_SIZE];
};

struct node_log *node_log_open(uint32_t node, void (*tell)(void *ctx, const struct incoming *incoming), void *ctx)
{
	struct node_log *log = allocate(1, sizeof *log);

	*log = (struct node_log){.node = node, .tell = tell, .ctx = ctx, .fd = -1};
	return log;
}

void node_log_close(struct node_log *log)
{
	if (log->fd >= 0)
		close(log->fd);
	free(log);
}

/* ---- what a line means ---- */

/* "Jan 01 00:00:01.000 NODE DAEMON   [PID] (FUNCTION) \tLEVEL: WORDS | DETAILS": what is known anyway is left out. */
static char *without_place(char *line)
{
	char *pid = strchr(line, '['), *words = pid ? strstr(pid, ") \t") : NULL, *end = pid, *daemon;

	if (!words)
		return line;
	while (end > line && end[-1] == ' ')
		end--;
	for (daemon = end; daemon > line && daemon[-1] != ' ';)
		daemon--;
	words[2] = ' ';
	words += 2 - (end - daemon);
	return memmove(words, daemon, (size_t)(end - daemon));
}

/* What people want to know of a story: who decides, who is fenced and why, what breaks. */
static bool matters(const char *words)
{
	static const char *const signs[] = {
		"Taking over DC status",  "will be fenced", "staying down", "was terminated (",
		"terminated with signal", "crit: ",         "emerg: ",
	};

	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (strstr(words, signs[i]))
			return true;
	return false;
}

/* The controller that decides is at rest in one state, those that follow in another. */
static void follow_controller(struct node_log *log, const char *words)
{
	const char *state = strstr(words, "State transition ");

	state = state ? strstr(state, " -> ") : NULL;
	if (!state)
		return;
	log->is_busy = strncmp(state, " -> S_IDLE", 10) != 0 && strncmp(state, " -> S_NOT_DC", 12) != 0;
	log->decisions += strncmp(state, " -> S_TRANSITION_ENGINE", 23) == 0;
}

/* Numbers for programs, behind a bar. */
static void cut_details(char *words)
{
	char *details = strstr(words, " | ");

	if (details)
		*details = '\0';
}

static void take_line(struct node_log *log)
{
	char *words;

	if (!log->size)
		return;
	log->line[log->size] = '\0';
	words = without_place(log->line);
	follow_controller(log, words);
	daemon_ends_hear(&log->ends, words);
	if (matters(words))
		cut_details(words);
	log->tell(log->ctx, &(struct incoming){.kind = IN_LOG,
					       .node = log->node,
					       .is_notable = matters(words),
					       .data = words,
					       .size = strlen(words)});
	log->size = 0;
}

/* ---- the file ---- */

void node_log_read(struct node_log *log)
{
	char bytes[16384], path[PATH_MAX];
	ssize_t count;

	if (log->fd < 0) {
		furniture_log_path(log->node, path);
		log->fd = open(path, O_RDONLY | O_CLOEXEC);
	}
	while (log->fd >= 0 && (count = read(log->fd, bytes, sizeof bytes)) > 0) {
		for (ssize_t i = 0; i < count; i++) {
			if (bytes[i] == '\n')
				take_line(log);
			else if (log->size < sizeof log->line - 1)
				log->line[log->size++] = bytes[i];
		}
	}
}

void node_log_begin(struct node_log *log)
{
	log->is_busy = true;
	log->size = 0;
}

void node_log_rests(struct node_log *log)
{
	log->decisions = 0;
	log->ends = (struct daemon_ends){0};
}

uint32_t node_log_decisions(const struct node_log *log)
{
	return log->decisions;
}

bool node_log_ends_again(const struct node_log *log, const char *node, char *why, size_t why_size)
{
	return daemon_ends_again(&log->ends, node, why, why_size);
}

bool node_log_is_busy(const struct node_log *log)
{
	return log->is_busy;
}
