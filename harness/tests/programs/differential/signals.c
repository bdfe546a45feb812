/* Signal actions, masks, stacks and waits, and the calls that send signals. */
#include "frame.h"

#include <linux/futex.h>
#include <sys/file.h>
#include <sys/prctl.h>

#define AUTODISARM (1u << 31)

static bool is_catchable(int number)
{
	return number != SIGKILL && number != SIGSTOP && (number < 32 || number >= SIGRTMIN);
}

static bool is_blocked(int number)
{
	sigset_t mask;

	pthread_sigmask(SIG_BLOCK, NULL, &mask);
	return sigismember(&mask, number);
}

static bool is_pending(int number)
{
	sigset_t set;

	sigpending(&set);
	return sigismember(&set, number);
}

CASE(arguments)
{
	long action[4] = {0};

	SHOW(RAW(rt_sigaction, 0, action, NULL, 8));
	SHOW(RAW(rt_sigaction, 65, NULL, action, 8));
	SHOW(RAW(rt_sigaction, SIGKILL, action, NULL, 8));
	SHOW(RAW(rt_sigaction, SIGSTOP, NULL, action, 8));
	for (int number = 1; number <= SIGSYS; number += 10) { /* includes SIGSEGV and SIGSYS */
		SHOW(RAW(rt_sigaction, number, bad, NULL, 8));
		SHOW(RAW(rt_sigaction, number, NULL, bad, 8));
		SHOW(RAW(rt_sigaction, number, action, NULL, 4));
	}
	SHOW(RAW(rt_sigprocmask, 9, only(0), NULL, 8));
	SHOW(RAW(rt_sigprocmask, 9, NULL, NULL, 8));
	SHOW(RAW(rt_sigprocmask, SIG_BLOCK, only(0), NULL, 1));
	SHOW(RAW(rt_sigprocmask, SIG_BLOCK, bad, NULL, 8));
	SHOW(RAW(rt_sigprocmask, SIG_BLOCK, NULL, bad, 8));
	SHOW(RAW(rt_sigpending, bad, 8));
	SHOW(RAW(rt_sigpending, action, 9));
	SHOW(RAW(rt_sigsuspend, bad, 8));
	SHOW(RAW(rt_sigsuspend, only(0), 4));
	SHOW(RAW(rt_sigtimedwait, bad, NULL, NULL, 8));
	SHOW(RAW(rt_sigtimedwait, only(0), NULL, bad, 8));
	SHOW(RAW(rt_sigtimedwait, only(0), NULL, TIME(0, -1), 8));
	SHOW(RAW(rt_sigtimedwait, only(0), NULL, NULL, 4));
	SHOW(RAW(rt_sigtimedwait, only(0), NULL, TIME(0, MS), 8));
	SHOW(kill(getpid(), 65));
	SHOW(kill(INT_MAX, 0));
	SHOW(kill(INT_MIN, 0));
	SHOW(RAW(tkill, -1, 0));
	SHOW(RAW(tgkill, getpid(), 0, 0));
	SHOW(RAW(rt_sigqueueinfo, getpid(), SIGUSR1, bad));
	SHOW(RAW(pidfd_send_signal, CLOSED_FD, SIGKILL));
}

CASE(every_signal_can_be_caught_blocked_and_ignored)
{
	for (int number = 1; number <= SIGRTMAX; number++) {
		struct sigaction old;

		if (!is_catchable(number))
			continue;
		caught = 0;
		catch_signal(number, 0);
		kill(getpid(), number);
		printf("%d: caught %d", number, caught);
		sigprocmask(SIG_BLOCK, only(number), NULL);
		raise(number);
		raise(number);
		printf(", blocked %d, pending %d, caught %d", is_blocked(number), is_pending(number), caught);
		sigprocmask(SIG_UNBLOCK, only(number), NULL);
		sigaction(number, &(struct sigaction){.sa_handler = SIG_IGN}, &old);
		raise(number);
		printf(", then %d; old action %d\n", caught, old.sa_sigaction == count_signal);
		signal(number, SIG_DFL);
	}
}

CASE(default_actions)
{
	for (int number = 1; number <= 34; number += number == 31 ? 3 : 1) {
		pid_t child = CHILD(prctl(PR_SET_DUMPABLE, 0); poll(NULL, 0, -1));
		int status;

		await_state(child, 'S');
		kill(child, number);
		if (number == SIGCHLD || number == SIGCONT || number == SIGURG || number == SIGWINCH)
			kill(child, SIGRTMAX);
		waitpid(child, &status, WUNTRACED);
		printf("%d: %#x\n", number, status);
		if (WIFSTOPPED(status) && kill(child, SIGKILL) == 0)
			reap(child);
	}
	SHOW(reap(CHILD(prctl(PR_SET_DUMPABLE, 0); raise(SIGSYS))));
	SHOW(reap(CHILD(prctl(PR_SET_DUMPABLE, 0); abort())));
	SHOW(reap(CHILD(prctl(PR_SET_DUMPABLE, 0); *(volatile char *)bad = 0)));
}

static void report_state(int number)
{
	stack_t stack;

	sigaltstack(NULL, &stack);
	printf("in handler: own signal blocked %d, SIGUSR2 blocked %d, stack flags %#x\n", is_blocked(number),
	       is_blocked(SIGUSR2), stack.ss_flags);
	if (stack.ss_flags & SS_ONSTACK)
		SHOW(sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL));
}

CASE(flags_and_stacks)
{
	static const int flags[] = {0, SA_NODEFER, SA_ONSTACK, (int)SA_RESETHAND};
	stack_t stack = {malloc(1 << 17), 0, 1 << 17}, old;
	struct sigaction action = {.sa_handler = report_state};

	SHOW(sigaltstack(bad, NULL));
	SHOW(sigaltstack(NULL, bad));
	SHOW(sigaltstack(&(stack_t){stack.ss_sp, 0, 100}, NULL));
	SHOW(sigaltstack(&(stack_t){stack.ss_sp, 77, stack.ss_size}, NULL));
	SHOW(sigaltstack(&stack, &old) == 0 ? old.ss_flags : -1);
	sigaddset(&action.sa_mask, SIGUSR2);
	for (int i = 0; i < 4; i++) {
		action.sa_flags = flags[i];
		sigaction(SIGUSR1, &action, NULL);
		raise(SIGUSR1);
	}
	SHOW(signal(SIGUSR1, SIG_IGN) == SIG_DFL);
	stack.ss_flags = (int)AUTODISARM;
	action.sa_flags = SA_ONSTACK;
	sigfillset(&action.sa_mask);
	sigaltstack(&stack, NULL);
	sigaction(SIGUSR1, &action, NULL);
	raise(SIGUSR1);
	SHOW(sigaltstack(NULL, &old) == 0 ? old.ss_flags : -1);
	SHOW(sigaction(SIGUSR1, NULL, &action) == 0 && sigismember(&action.sa_mask, SIGSYS));
	sigprocmask(SIG_SETMASK, &action.sa_mask, NULL);
	SHOW(is_blocked(SIGKILL) || is_blocked(SIGSTOP));
}

CASE(restart)
{
	int ends[2], first = open("file", O_CREAT | O_RDWR, 0600), second = open("file", O_RDWR);
	char byte;

	pipe(ends);
	flock(first, LOCK_EX);
	catch_signal(SIGUSR1, 0);
	INTERRUPTED(read(ends[0], &byte, 1));
	INTERRUPTED(flock(second, LOCK_EX));
	INTERRUPTED(wait(NULL));
	catch_signal(SIGUSR1, SA_RESTART);
	SHOW_BLOCKED(read(ends[0], &byte, 1), kill(getppid(), SIGUSR1); usleep(5000); write(ends[1], "x", 1));
	SHOW_BLOCKED(flock(second, LOCK_EX), kill(getppid(), SIGUSR1); usleep(5000); flock(first, LOCK_UN));
	INTERRUPTED(pause());
	INTERRUPTED(sigsuspend(only(0)));
	INTERRUPTED(sigwaitinfo(only(SIGUSR2), NULL));
	catch_signal(SIGSYS, 0);
	SHOW_BLOCKED(pause(), kill(getppid(), SIGSYS));
	SHOW(last_signal.si_signo);
}

CASE(queues)
{
	siginfo_t info;
	sigset_t all;

	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, NULL);
	for (int i = 0; i < 4; i++)
		sigqueue(getpid(), SIGRTMIN + 1 - i % 2, (union sigval){.sival_int = i});
	raise(SIGSYS);
	while (SHOW(sigtimedwait(&all, &info, TIME(0, 0))) > 0)
		SHOW(info.si_code == SI_QUEUE ? info.si_value.sival_int : 0);
	raise(SIGUSR1);
	SHOW(reap(CHILD(_exit(is_pending(SIGUSR1) + 2 * is_blocked(SIGSYS)))));
	SHOW(sigwaitinfo(&all, bad));
	SHOW(is_pending(SIGUSR1));
	SHOW_BLOCKED(sigwaitinfo(&all, &info), kill(getppid(), SIGTERM));
}

static volatile pid_t receiver, sleeper;

static void note_receiver(int number)
{
	(void)number;
	receiver = gettid(); /* NOLINT(bugprone-signal-handler): a plain system call */
}

static void *sleep_in_thread(void *unused)
{
	sleeper = gettid();
	pause();
	return unused;
}

CASE(threads)
{
	pthread_t thread;

	signal(SIGUSR1, note_receiver);
	pthread_create(&thread, NULL, sleep_in_thread, NULL);
	while (!sleeper)
		usleep(1000);
	await_state(sleeper, 'S');
	INTERRUPTED(pause());
	SHOW(receiver == getpid());
	SHOW(tgkill(getppid(), sleeper, SIGKILL));
	pthread_kill(thread, SIGUSR1);
	pthread_join(thread, NULL);
	SHOW(receiver == sleeper);
	pthread_create(&thread, NULL, sleep_in_thread, NULL);
	pthread_cancel(thread);
	SHOW(pthread_join(thread, NULL));
}

CASE(groups_and_pidfds)
{
	pid_t first = CHILD(sleep(100)), second = CHILD(sleep(100)), third = CHILD(sleep(100));
	int pidfd = (int)RAW(pidfd_open, third);

	setpgid(first, first);
	setpgid(second, first);
	SHOW(killpg(first, SIGTERM));
	SHOW(reap(first) + reap(second));
	SHOW(killpg(first, SIGKILL));
	SHOW(RAW(pidfd_send_signal, pidfd, SIGKILL, NULL, 99));
	SHOW(RAW(pidfd_send_signal, pidfd, SIGKILL, (&(siginfo_t){.si_signo = SIGHUP, .si_code = SI_QUEUE})));
	SHOW_BLOCKED(poll(&(struct pollfd){pidfd, POLLIN, 0}, 1, LONG_MS), RAW(pidfd_send_signal, pidfd, SIGKILL));
	SHOW(kill(third, 0));
	SHOW(reap(third));
	SHOW(RAW(pidfd_send_signal, pidfd, SIGKILL));
}

CASE(another_user)
{
	pid_t victim = CHILD(sleep(100));

	if (can_become_nobody())
		SHOW(reap(CHILD(SHOW(setuid(NOBODY)); SHOW(kill(victim, SIGKILL)); SHOW(kill(victim, SIGSTOP));
				usleep(1000))));
	SHOW(waitpid(victim, NULL, WNOHANG | WUNTRACED));
}

static void raise_once_more(int number)
{
	sigset_t pending;

	if (caught++)
		return;
	raise(number);
	sigpending(&pending);
	SHOW(sigismember(&pending, number));
	SHOW(caught);
}

CASE(a_handler_blocks_its_own_signal)
{
	const int numbers[] = {SIGUSR1, SIGSEGV, SIGSYS};

	for (int i = 0; i < 6; i++) {
		caught = 0;
		sigaction(numbers[i / 2],
			  &(struct sigaction){.sa_handler = raise_once_more, .sa_flags = i % 2 * SA_NODEFER}, NULL);
		raise(numbers[i / 2]);
		SHOW(caught);
	}
}

CASE(a_directory_in_proc_serves_as_a_pidfd)
{
	pid_t child = CHILD(pause()), other = CHILD(pause());
	char path[32];
	int fd, status;

	snprintf(path, sizeof path, "/proc/%d", child);
	fd = open(path, O_DIRECTORY);
	SHOW(RAW(pidfd_send_signal, fd, SIGSTOP));
	SHOW(waitpid(child, &status, WUNTRACED) == child && WIFSTOPPED(status));
	SHOW(RAW(pidfd_send_signal, fd, SIGKILL));
	SHOW(reap(child));
	kill(other, SIGTERM);
	SHOW(reap(other));
}

static uint32_t was_handled;

static void wake_sender(int number)
{
	(void)number;
	was_handled = 1;
	RAW(futex, &was_handled, FUTEX_WAKE, 1);
}

static void *signal_after_each_handler(void *unused)
{
	sigprocmask(SIG_BLOCK, only(SIGUSR1), NULL);
	for (;;) {
		was_handled = 0;
		kill(getpid(), SIGUSR1);
		RAW(futex, &was_handled, FUTEX_WAIT, 0);
	}
	return unused;
}

CASE(time_passes_while_a_busy_thread_keeps_getting_signals)
{
	const int64_t until_ns = clock_ns(CLOCK_MONOTONIC) + 2 * MS;
	pthread_t sender;

	sigaction(SIGUSR1, &(struct sigaction){.sa_handler = wake_sender}, NULL);
	pthread_create(&sender, NULL, signal_after_each_handler, NULL);
	while (clock_ns(CLOCK_MONOTONIC) < until_ns)
		getpid();
	printf("it has passed\n");
}
