#include "sim/command/interrupt.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

static void pause_ms(long ms)
{
	struct timespec time = {0, ms * 1000000};

	(void)nanosleep(&time, NULL);
}

/* A child that handles interrupts as a search does, but never finishes. */
static pid_t start_endless_search(void)
{
	int ready[2];
	char byte;
	pid_t child;

	assert_int_equal(pipe(ready), 0);
	child = fork();
	if (child == 0) {
		(void)interrupt_stops();
		(void)!write(ready[1], "", 1);
		for (;;)
			pause();
	}
	assert_int_equal(read(ready[0], &byte, 1), 1);
	close(ready[0]);
	close(ready[1]);
	return child;
}

static void signal_from_other_process(pid_t to, int number)
{
	pid_t sender = fork();

	if (sender == 0) {
		(void)kill(to, number);
		_exit(0);
	}
	assert_int_equal(waitpid(sender, NULL, 0), sender);
}

static void a_second_interrupt_exits_at_once(void **)
{
	pid_t search = start_endless_search();
	int status;

	assert_int_equal(kill(search, SIGTERM), 0);
	pause_ms(20);
	assert_int_equal(kill(search, SIGTERM), 0); /* as timeout(1) does */
	pause_ms(300);
	assert_int_equal(waitpid(search, &status, WNOHANG), 0);
	signal_from_other_process(search, SIGTERM);
	assert_int_equal(waitpid(search, &status, 0), search);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_second_interrupt_exits_at_once),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
