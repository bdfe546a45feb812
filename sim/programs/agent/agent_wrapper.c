/* Wraps a real resource agent to log where it runs: from the beginning of a start to the end of a stop. */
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

static bool changes_state(const char *action)
{
	static const char *const actions[] = {"start",      "stop",         "promote", "demote",
					      "migrate_to", "migrate_from", NULL};

	return text_is_in(action, actions);
}

static bool is_recurring_monitor(const char *action)
{
	const char *interval = getenv("OCF_RESKEY_CRM_meta_interval");

	return strcmp(action, "monitor") == 0 && interval != NULL && atoi(interval) > 0;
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

int wrapper_main(const char *directory, const char *name, char **arguments)
{
	const char *action = arguments[0] != NULL && arguments[1] != NULL ? arguments[1] : "";
	char path[PATH_MAX], id[256];
	int status;

	(void)snprintf(path, sizeof(path), "%s/%s", directory, name);
	arguments[0] = path;
	if (!changes_state(action) && !is_recurring_monitor(action)) {
		(void)execv(path, arguments);
		return OCF_ERR_INSTALLED;
	}
	resource_id(id, sizeof(id));
	if (changes_state(action))
		log_action(id, action, "begins", 0);
	status = run_agent(path, arguments);
	if (changes_state(action) || status == OCF_NOT_RUNNING)
		log_action(id, action, "ends", status);
	return status;
}
