/* The stub agent. It acts as the agent whose name it was run under. */
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

/* "sbd" also names a fence agent, which gets its action from an option or standard input. */
static bool is_daemon(const char *name, int count, char **arguments)
{
	return strcmp(name, "sbd") == 0 && count > 1 &&
	       (strcmp(arguments[1], "watch") == 0 || strcmp(arguments[count - 1], "watch") == 0);
}

/* A command that runs an agent by hand lacks Pacemaker's environment, and must not get a stub for that. NULL: stubs. */
static const char *real_agents(char directory[PATH_MAX])
{
	if (getenv(AGENT_REAL) != NULL)
		return getenv(AGENT_REAL);
	return access(path_next_to_program(directory, AGENT_REAL_NAME), F_OK) == 0 ? directory : NULL;
}

int main(int count, char **arguments)
{
	/* The path given to execve(); arguments[0] can be anything. */
	const char *path = (const char *)getauxval(AT_EXECFN),
		   *name = strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;

	char directory[PATH_MAX];
	const char *agent = strstr(path, "/resource.d/"), *real = agent != NULL ? real_agents(directory) : NULL;

	if (agent != NULL && real != NULL)
		return wrapper_main(real, agent + strlen("/resource.d/"), arguments);
	if (agent != NULL)
		return resource_agent_main(count > 1 ? arguments[1] : "");
	if (is_daemon(name, count, arguments))
		return sbd_main(strcmp(arguments[1], "watch") == 0 && count > 2 ? arguments + 2 : NULL);
	if (count > 1 && strcmp(arguments[1], "order") == 0)
		return order_command(count - 2, arguments + 2);
	if (count > 1 && strcmp(arguments[1], "fail") == 0)
		return fail_command(count - 2, arguments + 2);
	if (count > 1 && strcmp(arguments[1], "forget") == 0)
		return forget_command();
	if (count > 1 && strcmp(arguments[1], "disconnect") == 0)
		return disconnect_command();
	return fence_agent_main(name, count, arguments);
}
