/* sbd without disks, as sbd(8) has it: the watchdog resets a node that has lost quorum or its Pacemaker, or that Pacemaker wants to
 * be fenced, for as long as the watchdog waits. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define PID_FILE "/run/sbd.pid" /* where Pacemaker looks */
#define USUAL_TIMEOUT "5"

static bool write_pid(void)
{
	FILE *file = fopen(PID_FILE, "we");

	if (file == NULL)
		return false;
	(void)fprintf(file, "%d\n", (int)getpid());
	return fclose(file) == 0;
}

/* Does one run already? It outlives a Pacemaker that is stopped. */
static bool is_there(void)
{
	FILE *file = fopen(PID_FILE, "re");
	char pid[32] = "";
	bool is_any = file != NULL && fgets(pid, sizeof(pid), file) != NULL && kill(atoi(pid), 0) == 0;

	if (file != NULL)
		(void)fclose(file);
	return is_any;
}

/* The caller goes on when the daemon can be found. */
static int begin_behind(char **then)
{
	char ready;
	int ends[2];
	pid_t child;

	if (!is_there()) {
		if (pipe(ends) != 0 || (child = fork()) < 0)
			return EXIT_FAILURE;
		if (child == 0) {
			(void)close(ends[0]);
			if (fork() != 0)
				_exit(0);
			if (!write_pid())
				_exit(EXIT_FAILURE);
			(void)close(ends[1]);
			(void)setsid();
			return -1;
		}
		(void)close(ends[1]);
		(void)waitpid(child, NULL, 0);
		(void)!read(ends[0], &ready, 1);
		(void)close(ends[0]);
	}
	(void)execv(then[0], then);
	perror(then[0]);
	return EXIT_FAILURE;
}

int play_sbd(char **then)
{
	const char *timeout = getenv("SBD_WATCHDOG_TIMEOUT");
	char answer[AGENT_LINE_MAX];
	int status = then == NULL ? -1 : begin_behind(then);

	if (status >= 0)
		return status;
	if (then == NULL && !write_pid()) {
		perror("sbd: " PID_FILE);
		return EXIT_FAILURE;
	}
	/* As long as it reaches its disks the others can turn the node off by these. */
	while (getenv("SBD_DEVICE") != NULL)
		(void)pause();
	/* A node that was never quorate has nothing to lose. */
	while (ask(answer, "health %s yes 0", node_name()) && ask(answer, "health %s no 0", node_name()) &&
	       ask(answer, "health %s yes %s", node_name(), timeout == NULL ? USUAL_TIMEOUT : timeout))
		if (strcmp(answer, "no") == 0)
			(void)ask(answer, "reset %s", node_name());
	(void)fprintf(stderr, "sbd: the simulator does not answer\n");
	return EXIT_FAILURE;
}
