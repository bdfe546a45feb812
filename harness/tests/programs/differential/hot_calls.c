/* Calls that libc has made so often that they no longer raise SIGSYS on a node (sim/machine/syscalls/direct_calls.h). */
#include "frame.h"

#include <sys/epoll.h>
#include <sys/socket.h>

#define OFTEN 200

static int pair[2], epoll;

static void repeat_calls(void)
{
	char byte;

	socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
	epoll = epoll_create1(0);
	epoll_ctl(epoll, EPOLL_CTL_ADD, pair[0], &(struct epoll_event){.events = EPOLLIN});
	for (int i = 0; i < OFTEN; i++) {
		send(pair[1], "x", 1, 0);
		epoll_wait(epoll, &(struct epoll_event){0}, 1, 0);
		ppoll(&(struct pollfd){pair[0], POLLIN, 0}, 1, NULL, NULL);
		recv(pair[0], &byte, 1, 0);
		poll(NULL, 0, 0);
		nanosleep(TIME(0, 1), NULL);
	}
}

CASE(results_and_errors)
{
	char text[8] = "";

	repeat_calls();
	SHOW(send(pair[1], "abc", 3, 0));
	SHOW(recv(pair[0], text, sizeof text, 0));
	puts(text);
	SHOW(recv(pair[0], text, sizeof text, MSG_DONTWAIT));
	SHOW(recv(CLOSED_FD, text, sizeof text, 0));
	SHOW(send(pair[1], bad, 1, 0));
	SHOW(epoll_wait(epoll, &(struct epoll_event){0}, 1, 5));
	SHOW_BLOCKED(recv(pair[0], text, sizeof text, 0), send(pair[1], "ab", 2, 0));
}

CASE(interrupted_and_restarted)
{
	char byte;

	repeat_calls();
	catch_signal(SIGUSR1, 0);
	INTERRUPTED(recv(pair[0], &byte, 1, 0));
	INTERRUPTED(nanosleep(TIME(10, 0), NULL));
	catch_signal(SIGUSR1, SA_RESTART);
	INTERRUPTED(epoll_wait(epoll, &(struct epoll_event){0}, 1, LONG_MS));
	SHOW_BLOCKED(recv(pair[0], &byte, 1, 0), kill(getppid(), SIGUSR1); await_state(getppid(), 'S');
		     send(pair[1], "x", 1, 0));
	SHOW(caught);
}

CASE(temporary_signal_mask)
{
	sigset_t mask;

	repeat_calls();
	catch_signal(SIGUSR1, 0);
	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	raise(SIGUSR1);
	SHOW(nanosleep(TIME(0, MS), NULL));
	SHOW(caught);
	SHOW(ppoll(NULL, 0, TIME(10, 0), only(0)));
	SHOW(caught);
	sigprocmask(SIG_BLOCK, NULL, &mask);
	SHOW(sigismember(&mask, SIGUSR1));
	SHOW(sigismember(&mask, SIGUSR2));
}

/* SIGUSR2 would end the process, but the handler's mask blocks it. */
static void wait_in_handler(int number)
{
	(void)number;
	SHOW_BLOCKED(epoll_wait(epoll, &(struct epoll_event){0}, 1, LONG_MS), kill(getppid(), SIGUSR2);
		     send(pair[1], "x", 1, 0));
	signal(SIGUSR2, SIG_IGN);
}

static void poll_in_handler(int number)
{
	(void)number;
	caught += poll(NULL, 0, 1) == 0;
}

CASE(mask_of_a_handler)
{
	sigset_t mask;

	repeat_calls();
	sigaction(SIGUSR1, &(struct sigaction){.sa_handler = wait_in_handler, .sa_mask = *only(SIGUSR2)}, NULL);
	raise(SIGUSR1);
	sigaction(SIGUSR1, &(struct sigaction){.sa_handler = poll_in_handler, .sa_mask = *only(SIGALRM)}, NULL);
	catch_signal(SIGALRM, 0);
	alarm(1);
	raise(SIGUSR1);
	SHOW(poll(NULL, 0, LONG_MS));
	SHOW(caught);
	sigprocmask(SIG_BLOCK, NULL, &mask);
	SHOW(sigisemptyset(&mask));
}

CASE(broken_pipe)
{
	repeat_calls();
	sigaction(SIGPIPE, &(struct sigaction){.sa_handler = poll_in_handler}, NULL);
	close(pair[0]);
	SHOW(send(pair[1], "x", 1, MSG_NOSIGNAL));
	SHOW(caught);
	SHOW(send(pair[1], "x", 1, 0));
	SHOW(caught);
}

CASE(cpu_timer)
{
	repeat_calls();
	sigaction(SIGPROF, &(struct sigaction){.sa_handler = poll_in_handler}, NULL);
	setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {0, 100}}, NULL);
	while (!caught)
		getpid();
	SHOW(caught);
}

static _Atomic pid_t waiting_thread;

static void say(void *text)
{
	puts(text);
}

static void *wait_for_ever(void *unused)
{
	pthread_cleanup_push(say, "the cleanup handler runs");
	repeat_calls();
	waiting_thread = gettid();
	epoll_wait(epoll, &(struct epoll_event){0}, 1, -1);
	pthread_cleanup_pop(0);
	return unused;
}

CASE(cancelled_thread)
{
	pthread_t thread;
	void *result = NULL;

	pthread_create(&thread, NULL, wait_for_ever, NULL);
	while (!waiting_thread)
		usleep(1000);
	await_state(waiting_thread, 'S');
	const int cancel_error = pthread_cancel(thread); /* shown later: the thread prints too */

	SHOW(pthread_join(thread, &result));
	SHOW(cancel_error);
	SHOW(result == PTHREAD_CANCELED);
}

CASE(after_fork)
{
	char byte;

	repeat_calls();
	SHOW(reap(CHILD(_exit((int)send(pair[1], "ab", 2, 0)))));
	SHOW(recv(pair[0], &byte, 1, 0));
	SHOW(reap(CHILD(close(pair[0]); shutdown(pair[1], SHUT_WR); send(pair[1], "x", 1, 0))));
}
