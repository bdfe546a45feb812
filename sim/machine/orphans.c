#include "sim/machine/orphans.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/machine/host_pids.h"
#include "sim/machine/process_marks.h"

#define AWAIT_MS 10000u /* a process can hang in the kernel */

static _Atomic bool has_adopted;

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
	has_adopted = prctl(PR_SET_CHILD_SUBREAPER, 1) == 0;
}

uint32_t reap_children(bool (*is_selected)(pid_t child))
{
	FILE *children = open_children();
	char *word = NULL;
	uint32_t count = 0;
	size_t size = 0;

	if (!children)
		return 0;
	while (getdelim(&word, &size, ' ', children) > 0) {
		const pid_t pid = (pid_t)strtol(word, NULL, 10);

		if (is_selected(pid))
			count += waitpid(pid, NULL, WNOHANG) >= 0;
	}
	free(word);
	(void)fclose(children);
	return count;
}

static bool is_of_node(pid_t child)
{
	const uint32_t on_node = innermost_pid((uint32_t)child);

	return (on_node && on_node != (uint32_t)child) || (is_marked(child) && !is_marked(getpid()));
}

void orphans_reap(void)
{
	(void)reap_children(is_of_node);
}

void orphans_await(void)
{
	for (uint32_t waited_ms = 0; has_adopted && reap_children(is_of_node) && waited_ms < AWAIT_MS; waited_ms++)
		usleep(1000);
}
