#include "sim/programs/pacemaker/respawn_loop.h"

#include <stdio.h>
#include <string.h>

/* The length without a final period or the machine-readable details after " | ". */
static int message_length(const char *line)
{
	const char *details = strstr(line, " | ");
	size_t size = details ? (size_t)(details - line) : strlen(line);

	return (int)(size && line[size - 1] == '.' ? size - 1 : size);
}

/* Finds or adds the daemon. Returns NULL if the table is full. */
static struct daemon_exit_record *find_daemon(struct daemon_exits *exits, const char *name, size_t size)
{
	for (uint32_t i = 0; i < DAEMONS_MAX; i++) {
		struct daemon_exit_record *daemon = &exits->daemons[i];

		if (*daemon->name == '\0' && size < sizeof daemon->name)
			memcpy(daemon->name, name, size);
		if (strlen(daemon->name) == size && memcmp(daemon->name, name, size) == 0)
			return daemon;
	}
	return NULL;
}

/* A failed assertion rarely explains the cause, so it does not replace an earlier error. */
static void record_error(struct daemon_exits *exits, const char *line)
{
	const char *error = strstr(line, "error: ");
	struct daemon_exit_record *daemon = error ? find_daemon(exits, line, strcspn(line, " ")) : NULL;

	if (daemon && (*daemon->error == '\0' || !strstr(error, "Triggered fatal assertion")))
		snprintf(daemon->error, sizeof daemon->error, "%.*s", message_length(error + strlen("error: ")),
			 error + strlen("error: "));
}

/* "pacemakerd error: pacemaker-fenced[59] terminated with signal 6 (Aborted)" */
void respawn_parse_line(struct daemon_exits *exits, const char *line)
{
	const char *name = strncmp(line, "pacemakerd ", 11) == 0 ? strstr(line, ": pacemaker-") : NULL;
	const char *how = name ? strstr(name, "] terminated with signal ") : NULL;
	struct daemon_exit_record *daemon;

	if (name && !how)
		how = strstr(name, "] exited with status ");
	if (!how) {
		record_error(exits, line);
		return;
	}
	daemon = find_daemon(exits, name + 2, strcspn(name + 2, "["));
	if (!daemon)
		return;
	how = strstr(how, " with ") + 1;
	snprintf(daemon->how, sizeof daemon->how, "%.*s", message_length(how), how);
	daemon->count++;
}

bool respawn_loop_found(const struct daemon_exits *exits, const char *node, char *error, size_t error_size)
{
	for (uint32_t i = 0; i < DAEMONS_MAX; i++) {
		const struct daemon_exit_record *daemon = &exits->daemons[i];

		if (daemon->count < RESPAWN_LIMIT)
			continue;
		snprintf(error, error_size, "%s on %s exits repeatedly %s%s%s", daemon->name, node, daemon->how,
			 *daemon->error ? "; its last error: " : "", daemon->error);
		return true;
	}
	return false;
}
