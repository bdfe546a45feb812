// Signal handlers that make system calls during waits with a temporary signal mask; timer overruns; thread cancellation.
#include <csignal>
#include <cstdio>
#include <ctime>
#include <poll.h>
#include <pthread.h>
#include <sys/select.h>
#include <unistd.h>

static int handled;

static void handle(int)
{
	char line[512];
	int size = std::snprintf(line, sizeof line, "handler %d\n", ++handled);

	usleep(1000);
	if (write(1, line, size) != size)
		_exit(1);
}

struct Guard {
	~Guard()
	{
		std::puts("destructor runs");
	}
};

static void *wait_to_be_cancelled(void *)
{
	Guard guard;

	for (;;)
		pause();
}

int main()
{
	struct sigaction action = {};
	struct sigevent event = {};
	struct itimerspec every_second = {{1, 0}, {1, 0}};
	struct timespec timeout = {9, 0};
	sigset_t none, blocked;
	pthread_t thread;
	timer_t timer;

	sigemptyset(&none);
	sigemptyset(&blocked);
	sigaddset(&blocked, SIGALRM);
	sigaddset(&blocked, SIGUSR1);
	sigprocmask(SIG_BLOCK, &blocked, nullptr);
	action.sa_handler = handle;
	sigaction(SIGALRM, &action, nullptr);
	for (int i = 0; i < 3; i++) {
		alarm(1);
		int got = i == 0   ? sigsuspend(&none)
			  : i == 1 ? ppoll(nullptr, 0, &timeout, &none)
				   : pselect(0, nullptr, nullptr, nullptr, &timeout, &none);
		std::printf("%d after %d\n", got, handled);
	}
	sigprocmask(SIG_BLOCK, nullptr, &none);
	std::printf("blocked %d\n", sigismember(&none, SIGALRM));

	event.sigev_signo = SIGUSR1;
	timer_create(CLOCK_MONOTONIC, &event, &timer);
	timer_settime(timer, 0, &every_second, nullptr);
	sleep(3);
	sigwaitinfo(&blocked, nullptr);
	std::printf("overrun %d\n", timer_getoverrun(timer));

	pthread_create(&thread, nullptr, wait_to_be_cancelled, nullptr);
	sleep(1);
	pthread_cancel(thread);
	pthread_join(thread, nullptr);
}
