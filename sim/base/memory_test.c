/* How a process ends when an assertion fails, or when memory runs out. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"

#define EXIT_CONTINUED 77
#define WORDS_SIZE 256

static int stale_errno;

/* The exit status of a child that calls `part`, and what it printed. */
static int status_of_child(void (*part)(void), char words[WORDS_SIZE])
{
	int ends[2], status = 0;
	ssize_t size;
	pid_t child;

	assert_int_equal(pipe(ends), 0);
	child = fork();
	if (child == 0) {
		dup2(ends[1], STDERR_FILENO);
		part();
		_exit(EXIT_CONTINUED);
	}
	close(ends[1]);
	assert_int_equal(waitpid(child, &status, 0), child);
	size = read(ends[0], words, WORDS_SIZE - 1);
	words[size > 0 ? size : 0] = '\0';
	close(ends[0]);
	return WEXITSTATUS(status);
}

static void fail_assertion(void)
{
	errno = stale_errno;
	ALWAYS(stale_errno == 0);
}

static void fail_to_get(void)
{
	errno = stale_errno;
	ALWAYS_GETS(stale_errno == 0);
}

static void a_stale_errno_hides_no_assertion(void **state)
{
	static const int errors[] = {ENOMEM, EMFILE, ENFILE};
	char words[WORDS_SIZE];

	(void)state;
	for (size_t i = 0; i < sizeof errors / sizeof *errors; i++) {
		stale_errno = errors[i];
		assert_int_equal(status_of_child(fail_assertion, words), EXIT_INTERNAL);
		assert_non_null(strstr(words, "internal error at sim/base/memory_test.c:"));
		assert_int_equal(status_of_child(fail_to_get, words), 2);
		assert_null(strstr(words, "internal error"));
	}
	stale_errno = EINVAL;
	assert_int_equal(status_of_child(fail_to_get, words), EXIT_INTERNAL);
}

static void fork_and_run_out(void *ctx)
{
	char words[WORDS_SIZE];

	*(int *)ctx = status_of_child(memory_out, words);
}

static void a_child_does_not_return_into_its_parents_work(void **state)
{
	int status = 0;

	(void)state;
	if (!memory_lasts(fork_and_run_out, &status))
		_exit(EXIT_CONTINUED);
	assert_int_equal(status, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stale_errno_hides_no_assertion),
		cmocka_unit_test(a_child_does_not_return_into_its_parents_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
