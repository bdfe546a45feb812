/* The stand-in for all that a CIB starts: a link to it has the name of whom it plays. */
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

/* sbd is an agent, too: as such it is told its action by an option or on standard input. */
static bool is_daemon(const char *name, int count, char **arguments)
{
	return strcmp(name, "sbd") == 0 && count > 1 &&
	       (strcmp(arguments[1], "watch") == 0 || strcmp(arguments[count - 1], "watch") == 0);
}

int main(int count, char **arguments)
{
	/* The path that was run; arguments[0] is whatever the caller likes. */
	const char *path = (const char *)getauxval(AT_EXECFN),
		   *name = strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;

	const char *agent = strstr(path, "/resource.d/"), *real = getenv(AGENT_REAL);

	if (agent != NULL && real != NULL)
		return watch_resource(real, agent + strlen("/resource.d/"), arguments);
	if (agent != NULL)
		return play_resource(count > 1 ? arguments[1] : "");
	if (is_daemon(name, count, arguments))
		return play_sbd(strcmp(arguments[1], "watch") == 0 && count > 2 ? arguments + 2 : NULL);
	if (count > 1 && strcmp(arguments[1], "order") == 0)
		return take_order(count - 2, arguments + 2);
	if (count > 1 && strcmp(arguments[1], "fail") == 0)
		return take_failure(count - 2, arguments + 2);
	if (count > 1 && strcmp(arguments[1], "forget") == 0)
		return forget_orders();
	return play_fencing(name, count, arguments);
}
