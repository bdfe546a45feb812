#include "sim/machine/orphans.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/machine/host_pids.h"

/* The kernel gives orphans to the main thread. NULL: it has no such list. */
static FILE *open_children(void)
{
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/self/task/%d/children", getpid());
	return fopen(path, "re");
}

void orphans_adopt(void)
{
	FILE *children = open_children();

	if (!children)
		return;
	(void)fclose(children);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
}

void orphans_reap(void)
{
	FILE *children = open_children();
	char *word = NULL;
	size_t size = 0;

	if (!children)
		return;
	while (getdelim(&word, &size, ' ', children) > 0) {
		const uint32_t pid = (uint32_t)strtoul(word, NULL, 10), on_node = innermost_pid(pid);

		if (on_node && on_node != pid)
			waitpid((pid_t)pid, NULL, WNOHANG);
	}
	free(word);
	(void)fclose(children);
}
