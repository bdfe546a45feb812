/* Wraps a real resource agent to log where it runs: from the beginning of a start to the end of a stop, and as its monitors find. */
#include <errno.h>
#include <limits.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/programs/agent/stub_agent.h"

extern char **environ;

/* The contents of a state file. */
#define RUNNING "running"
#define FAILED "failed"

static bool changes_state(const char *action)
{
	static const char *const actions[] = {"start",      "stop",         "promote", "demote",
					      "migrate_to", "migrate_from", NULL};

	return text_is_in(action, actions);
}

static bool is_probe(void)
{
	const char *interval = getenv("OCF_RESKEY_CRM_meta_interval");

	return interval == NULL || atoi(interval) <= 0;
}

static int run_agent(const char *path, char **arguments)
{
	pid_t child;
	int status;

	if (posix_spawn(&child, path, NULL, NULL, arguments, environ) != 0)
		return OCF_ERR_INSTALLED;
	while (waitpid(child, &status, 0) < 0)
		if (errno != EINTR)
			return OCF_ERR_GENERIC;
	return WIFEXITED(status) ? WEXITSTATUS(status) : OCF_ERR_GENERIC;
}

static void log_success(const char *id, const char *action)
{
	log_action(id, action, "begins", 0);
	log_action(id, action, "ends", OCF_SUCCESS);
}

/*
 * Only changes are logged: the resource's state file has what the simulator knows. The file is absent while the agent
 * runs, so that a success is logged again after Pacemaker has killed a monitor at its timeout.
 */
static int run_monitor(const char *id, char **arguments)
{
	char known[16] = "";
	int status;

	state_read(id, known, sizeof(known));
	state_remove(id);
	status = run_agent(arguments[0], arguments);
	if (status == OCF_SUCCESS || status == OCF_RUNNING_PROMOTED || status == OCF_DEGRADED ||
	    status == OCF_DEGRADED_PROMOTED) {
		if (strcmp(known, RUNNING) != 0) {
			log_success(id, "start");
			if (status == OCF_RUNNING_PROMOTED || status == OCF_DEGRADED_PROMOTED)
				log_success(id, "promote");
		}
		(void)state_write(id, RUNNING);
	} else if (*known != '\0' || !is_probe()) {
		if (status == OCF_NOT_RUNNING || strcmp(known, FAILED) != 0)
			log_action(id, status == OCF_NOT_RUNNING ? "monitor" : "check", "ends", status);
		if (status != OCF_NOT_RUNNING)
			(void)state_write(id, FAILED);
	}
	return status;
}

int wrapper_main(const char *directory, const char *name, char **arguments)
{
	const char *action = arguments[0] != NULL && arguments[1] != NULL ? arguments[1] : "";
	char path[PATH_MAX], id[256];
	int status;

	(void)snprintf(path, sizeof(path), "%s/%s", directory, name);
	arguments[0] = path;
	if (!changes_state(action) && strcmp(action, "monitor") != 0) {
		(void)execv(path, arguments);
		return OCF_ERR_INSTALLED;
	}
	resource_id(id, sizeof(id));
	if (!changes_state(action))
		return run_monitor(id, arguments);
	log_action(id, action, "begins", 0);
	status = run_agent(path, arguments);
	log_action(id, action, "ends", status);
	if (status == OCF_SUCCESS && (strcmp(action, "stop") == 0 || strcmp(action, "migrate_to") == 0))
		state_remove(id);
	else if (status == OCF_SUCCESS)
		(void)state_write(id, RUNNING);
	return status;
}
