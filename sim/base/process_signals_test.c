#include "sim/base/process_signals.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

static volatile sig_atomic_t offers, is_first_interested;

/* Each appends a decimal digit, so the number shows who was asked, and in which order. */
static bool first_client(int, siginfo_t *, void *)
{
	offers = offers * 10 + 1;
	return is_first_interested;
}

static bool last_client(int, siginfo_t *, void *)
{
	offers = offers * 10 + 2;
	return false;
}

static void earlier_handler(int)
{
	offers = offers * 10 + 3;
}

static int offers_of(int number)
{
	offers = 0;
	assert_int_equal(raise(number), 0);
	return offers;
}

static void a_later_claim_does_not_replace_an_earlier_one(void **)
{
	(void)signal(SIGUSR1, earlier_handler);
	signals_claim(SIGNALS_GUARD, first_client, (const int[]){SIGUSR1, 0});
	signals_claim(SIGNALS_INTERRUPT, last_client, (const int[]){SIGUSR1, 0});
	assert_int_equal(offers_of(SIGUSR1), 123);
	is_first_interested = true;
	assert_int_equal(offers_of(SIGUSR1), 1);
	is_first_interested = false;
	signals_release(SIGNALS_GUARD);
	assert_int_equal(offers_of(SIGUSR1), 23);
}

static void an_ignored_signal_still_reaches_its_client_each_time(void **)
{
	(void)signal(SIGURG, SIG_IGN);
	signals_claim(SIGNALS_GUARD, first_client, (const int[]){SIGURG, 0});
	assert_true(signals_was_ignored(SIGURG));
	assert_int_equal(offers_of(SIGURG), 1);
	assert_int_equal(offers_of(SIGURG), 1);
}

static void a_signal_that_nobody_handles_ends_the_process(void **)
{
	const pid_t child = fork();
	int status;

	if (child == 0) {
		(void)signal(SIGHUP, SIG_DFL);
		signals_claim(SIGNALS_INTERRUPT, last_client, (const int[]){SIGHUP, 0});
		(void)raise(SIGHUP);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGHUP);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_later_claim_does_not_replace_an_earlier_one),
		cmocka_unit_test(an_ignored_signal_still_reaches_its_client_each_time),
		cmocka_unit_test(a_signal_that_nobody_handles_ends_the_process),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
