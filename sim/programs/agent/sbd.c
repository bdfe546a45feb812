/*
 * A stub of sbd, following sbd(8). Without disks, it resets the node if, for a whole watchdog timeout, the node is
 * inquorate, has lost its Pacemaker, or is to be fenced.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

#define PID_FILE "/run/sbd.pid" /* where Pacemaker looks */
#define DEFAULT_TIMEOUT_S "5"

static bool write_pid(void)
{
	FILE *file = fopen(PID_FILE, "we");

	if (file == NULL)
		return false;
	(void)fprintf(file, "%d\n", (int)getpid());
	return fclose(file) == 0;
}

/* sbd outlives a stopped Pacemaker, so it may be running already. */
static bool is_running(void)
{
	FILE *file = fopen(PID_FILE, "re");
	char pid[32] = "";
	bool running = file != NULL && fgets(pid, sizeof(pid), file) != NULL && kill(atoi(pid), 0) == 0;

	if (file != NULL)
		(void)fclose(file);
	return running;
}

/* Executes the command once the pid file exists. Returns -1 in the daemon, or an exit status on failure. */
static int daemonize_and_exec(char **command)
{
	char ready;
	int pipe_fds[2];
	pid_t child;

	if (!is_running()) {
		if (pipe(pipe_fds) != 0 || (child = fork()) < 0)
			return EXIT_FAILURE;
		if (child == 0) {
			(void)close(pipe_fds[0]);
			if (fork() != 0)
				_exit(0);
			if (!write_pid())
				_exit(EXIT_FAILURE);
			(void)close(pipe_fds[1]);
			(void)setsid();
			return -1;
		}
		(void)close(pipe_fds[1]);
		(void)waitpid(child, NULL, 0);
		(void)!read(pipe_fds[0], &ready, 1);
		(void)close(pipe_fds[0]);
	}
	(void)execv(command[0], command);
	perror(command[0]);
	return EXIT_FAILURE;
}

int sbd_main(char **command)
{
	const char *timeout = getenv("SBD_WATCHDOG_TIMEOUT");
	char response[AGENT_LINE_MAX];
	int status;

	/* The real sbd never detaches in this case, and systemd does not start Pacemaker without it. */
	if (getenv(AGENT_SBD_DISTRUSTS) != NULL && !is_running()) {
		(void)fprintf(stderr, "sbd does not start: the quorum device's sync_timeout exceeds the watchdog "
				      "timeout\n");
		return EXIT_FAILURE;
	}
	status = command == NULL ? -1 : daemonize_and_exec(command);
	if (status >= 0)
		return status;
	if (command == NULL && !write_pid()) {
		perror("sbd: " PID_FILE);
		return EXIT_FAILURE;
	}
	/* With disks, other nodes fence this one through them, so it never resets itself. */
	while (getenv("SBD_DEVICE") != NULL)
		(void)pause();
	/* A node that has never been quorate is not reset. */
	while (simulator_request(response, "health %s yes 0", node_name()) &&
	       simulator_request(response, "health %s no 0", node_name()) &&
	       simulator_request(response, "health %s yes %s", node_name(),
				 timeout == NULL ? DEFAULT_TIMEOUT_S : timeout))
		if (strcmp(response, "no") == 0)
			(void)simulator_request(response, "reset %s", node_name());
	(void)fprintf(stderr, "sbd: no response from the simulator\n");
	return EXIT_FAILURE;
}
