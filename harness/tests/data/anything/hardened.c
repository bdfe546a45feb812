/* Functions that _FORTIFY_SOURCE replaces, a self-pipe, and a system call that restarts after a signal. */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static int self_pipe[2];
static char bytes[64];

static void on_alarm(int number)
{
	(void)!write(self_pipe[1], &number, 1);
}

static double now(void)
{
	struct timespec time;

	clock_gettime(CLOCK_MONOTONIC, &time);
	return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static void report(const char *what, long result, double begin)
{
	printf("%s %ld %.3f\n", what, result, now() - begin);
}

int main(int count, char **arguments)
{
	struct sigaction action = {.sa_handler = on_alarm, .sa_flags = SA_RESTART};
	double begin = now();
	struct stat info;
	int ends[2];

	(void)!pipe(self_pipe);
	(void)!pipe(ends);
	sigaction(SIGALRM, &action, NULL);
	report("poll", poll(&(struct pollfd){ends[0], POLLIN, 0}, (nfds_t)count, 1000), begin);
	alarm(1);
	report("self-pipe", read(self_pipe[0], bytes, sizeof bytes), begin);
	alarm(1);
	if (fork() == 0) {
		sleep(2);
		(void)!write(ends[1], "x", 1);
		_exit(0);
	}
	report("read through a signal", read(ends[0], bytes, sizeof bytes), begin);
	fclose(fopen("/run/new", "w"));
	stat("/run/new", &info);
	printf("a new file is %ld s old, this is %s\n", (long)(time(NULL) - info.st_mtime),
	       arguments[0][0] ? "a program" : "");
	return 0;
}
