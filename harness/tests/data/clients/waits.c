/*
 * usage: waits HABIT
 *
 * Connects, and then waits or ends in one of the ways that a library which replaces libc functions can miss.
 */
#define _GNU_SOURCE
#include <corosync/votequorum.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static volatile sig_atomic_t is_ending;
static votequorum_handle_t handle;
static const char *habit;

static int has(const char *name)
{
	return strcmp(habit, name) == 0;
}

static void on_signal(int number)
{
	if (has("calls-in-handler"))
		votequorum_trackstop(handle); /* NOLINT(bugprone-signal-handler): real clients do */
	is_ending = number;
}

static void *recurse(void *outer)
{
	void *volatile frame[99] = {outer};

	frame[1] = is_ending ? NULL : recurse((void *)frame);
	return frame[1];
}

static void overflow_in_thread(void)
{
	pthread_t thread;
	sigset_t all;

	sigfillset(&all);
	pthread_sigmask(SIG_BLOCK, &all, NULL);
	pthread_create(&thread, NULL, recurse, NULL);
	pthread_join(thread, NULL);
}

static void wait_once(int silent)
{
	struct pollfd fds[2] = {{silent, POLLIN, 0}};
	volatile nfds_t count = 1; /* so _FORTIFY_SOURCE must check it at run time */
	char byte;

	if (has("sleeps"))
		sleep(9999);
	else if (has("reads") || has("reads-again"))
		(void)!read(silent, &byte, 1);
	else if (has("sleeps-raw"))
		syscall(SYS_ppoll, NULL, 0, &(struct timespec){.tv_nsec = 100000000}, NULL, 0);
	else
		poll(fds, count, has("polls-hot") ? 0 : 7000);
}

int main(int argc, char **argv)
{
	int ends[2];

	if (argc != 2 || pipe(ends) != 0 || votequorum_initialize(&handle, NULL) != CS_OK)
		return 2;
	habit = argv[1];
	signal(SIGABRT, on_signal);
	signal(SIGTERM, on_signal);
	if (has("reads"))
		sigaction(SIGTERM, &(struct sigaction){.sa_handler = on_signal}, NULL);
	if (has("aborts"))
		abort();
	if (has("overflows"))
		overflow_in_thread();
	for (int i = 0; has("reads-clock") && i < 200000; i++)
		time(NULL);
	while (!is_ending)
		wait_once(ends[0]);
	return 0;
}
