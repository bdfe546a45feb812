/* wait, waitpid, wait4 and waitid; stopped children; SIGCHLD. */
#include "frame.h"

#include <sched.h>
#include <sys/socket.h>

#include <sys/epoll.h>

static siginfo_t info;

static long wait_for(idtype_t type, int id, int options)
{
	info.si_pid = -1;
	if (waitid(type, (id_t)id, &info, options) != 0)
		return -1;
	return info.si_pid ? info.si_code * 1000 + info.si_status : 0;
}

CASE(arguments)
{
	SHOW(wait(NULL));
	SHOW(waitpid(1, NULL, WNOHANG));
	SHOW(waitpid(-1, NULL, -1));
	SHOW(waitpid(INT_MIN, NULL, 0));
	SHOW(wait_for(P_ALL, 0, WNOHANG));
	SHOW(wait_for(P_ALL, 0, WEXITED));
	SHOW(wait_for(77, 0, WEXITED));
	SHOW(wait_for(P_PID, -1, WEXITED));
	SHOW(wait_for(P_PIDFD, 1, WEXITED));
	SHOW(RAW(wait4, CHILD(), bad));
	SHOW(RAW(wait4, CHILD(), NULL, 0, bad));
	SHOW(RAW(waitid, P_PID, CHILD(), bad, WEXITED));
	SHOW(RAW(waitid, P_PID, CHILD(), NULL, WEXITED));
	SHOW(wait(NULL));
}

CASE(options)
{
	pid_t child = CHILD(sleep(100)), leader = CHILD(sleep(100));
	int status = 77, pidfd = (int)RAW(pidfd_open, child, O_NONBLOCK);

	setpgid(leader, leader);
	SHOW(waitpid(child, &status, WNOHANG));
	SHOW(status);
	SHOW(wait_for(P_PID, child, WEXITED | WNOHANG));
	SHOW(wait_for(P_PIDFD, pidfd, WEXITED));
	SHOW(waitpid(child, NULL, __WCLONE));
	kill(child, SIGSTOP);
	await_state(child, 'T');
	SHOW(wait_for(P_PID, child, WSTOPPED | WNOWAIT));
	SHOW(waitpid(0, &status, WUNTRACED) == child ? status : 0);
	SHOW(waitpid(child, &status, WUNTRACED | WNOHANG));
	SHOW_BLOCKED(wait_for(P_PID, child, WCONTINUED), kill(child, SIGCONT));
	kill(child, SIGTERM);
	await_state(child, 'Z');
	SHOW(wait_for(P_PIDFD, pidfd, WEXITED | WNOWAIT));
	SHOW(wait_for(P_PGID, 0, WEXITED));
	SHOW(waitpid(0, NULL, 0));
	kill(leader, SIGINT);
	SHOW(waitpid(-leader, &status, 0) == leader ? status : 0);
	child = CHILD(usleep(2000); _exit(300));
	while (!waitpid(child, &status, WNOHANG))
		sched_yield();
	SHOW(status);
}

CASE(sigchld)
{
	pid_t child;

	catch_signal(SIGCHLD, 0);
	sigprocmask(SIG_BLOCK, only(SIGCHLD), NULL);
	child = CHILD(raise(SIGSTOP); sleep(100));
	sigsuspend(only(0));
	SHOW(last_signal.si_code);
	kill(child, SIGCONT);
	sigsuspend(only(0));
	SHOW(last_signal.si_code);
	catch_signal(SIGCHLD, SA_NOCLDSTOP);
	kill(child, SIGTSTP);
	await_state(child, 'T');
	kill(child, SIGKILL);
	sigsuspend(only(0));
	SHOW(last_signal.si_code);
	SHOW(reap(child));

	sigprocmask(SIG_UNBLOCK, only(SIGCHLD), NULL);
	child = WHEN_BLOCKED();
	SHOW(select(0, NULL, NULL, NULL, &(struct timeval){10, 0}));
	reap(child);
	signal(SIGCHLD, SIG_IGN);
	WHEN_BLOCKED();
	SHOW(wait(NULL));
	sigaction(SIGCHLD, &(struct sigaction){.sa_handler = SIG_DFL, .sa_flags = SA_NOCLDWAIT}, NULL);
	WHEN_BLOCKED();
	SHOW(wait(NULL));
}

static int stop_and_continue(pid_t child)
{
	await_state(child, 'S');
	kill(child, SIGSTOP);
	waitpid(child, NULL, WUNTRACED);
	kill(child, SIGCONT);
	return reap(child);
}

CASE(a_stop_interrupts_some_calls)
{
	struct epoll_event event;

	SHOW(stop_and_continue(CHILD(SHOW(epoll_wait(epoll_create1(0), &event, 1, LONG_MS)))));
	SHOW(stop_and_continue(CHILD(SHOW(sigtimedwait(only(SIGUSR1), NULL, TIME(10, 0))))));
	SHOW(stop_and_continue(CHILD(SHOW(usleep(50000)))));
}

CASE(many_children)
{
	int sum = 0;

	for (int i = 0; i < 40; i++)
		CHILD(_exit(i));
	for (int i = 0; i < 40; i++)
		sum += reap(-1);
	SHOW(sum);
}

static int ends[2], shared_value;

static int use_shared_memory(void *unused)
{
	char byte;

	(void)unused;
	read(ends[0], &byte, 1);
	shared_value = 7;
	close(ends[0]);
	socket(AF_UNIX, SOCK_DGRAM, 0); /* under that number */
	write(ends[0], "", 1);
	return 3;
}

CASE(a_child_may_share_memory_or_descriptors)
{
	static char stack[65536];
	const int flags[] = {CLONE_VM, CLONE_VM | CLONE_FILES, CLONE_FILES};

	for (int i = 0; i < 3; i++) {
		pid_t child;

		shared_value = 0;
		pipe(ends);
		SHOW(send(ends[0], "", 1, 0));
		child = clone(use_shared_memory, stack + sizeof stack, flags[i] | SIGCHLD, NULL);
		await_state(child, 'S');
		SHOW(write(ends[1], "", 1));
		SHOW(reap(child));
		SHOW(shared_value);
		SHOW(write(ends[0], "", 1));
	}
}
