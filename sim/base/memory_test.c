/* How a process ends when an assertion fails, or when memory runs out. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"

#define EXIT_CONTINUED 77
#define OUTPUT_SIZE 256

static const char *this_program;

static void fork_and_run_out(void *ctx)
{
	pid_t child = fork();

	if (child == 0)
		memory_out();
	waitpid(child, ctx, 0);
}

/* Runs after exec: valgrind would override the exit status of a forked child, which leaks its parent's memory. */
static int run_case(const char *name, int stale_errno)
{
	int status = 0;

	errno = stale_errno;
	if (strcmp(name, "assert") == 0)
		ALWAYS(stale_errno == 0);
	if (strcmp(name, "get") == 0)
		ALWAYS_GETS(stale_errno == 0);
	return memory_lasts(fork_and_run_out, &status) ? WEXITSTATUS(status) : EXIT_CONTINUED;
}

/* Runs a case in a new process. Returns its exit status, and its stderr in `output`. */
static int status_of_case(const char *name, int stale_errno, char output[OUTPUT_SIZE])
{
	int ends[2], status = 0;
	char number[16];
	ssize_t size;
	pid_t child;

	(void)snprintf(number, sizeof number, "%d", stale_errno);
	assert_int_equal(pipe(ends), 0);
	child = fork();
	if (child == 0) {
		dup2(ends[1], STDERR_FILENO);
		execl(this_program, this_program, name, number, (char *)NULL);
		_exit(EXIT_FAILURE);
	}
	close(ends[1]);
	assert_int_equal(waitpid(child, &status, 0), child);
	size = read(ends[0], output, OUTPUT_SIZE - 1);
	output[size > 0 ? size : 0] = '\0';
	close(ends[0]);
	return WEXITSTATUS(status);
}

static void a_stale_errno_hides_no_assertion(void **)
{
	static const int errors[] = {ENOMEM, EMFILE, ENFILE};
	char output[OUTPUT_SIZE];

	for (size_t i = 0; i < countof(errors); i++) {
		assert_int_equal(status_of_case("assert", errors[i], output), EXIT_INTERNAL);
		assert_non_null(strstr(output, "internal error at sim/base/memory_test.c:"));
		assert_int_equal(status_of_case("get", errors[i], output), 2);
		assert_null(strstr(output, "internal error"));
	}
	assert_int_equal(status_of_case("get", EINVAL, output), EXIT_INTERNAL);
}

static void a_child_does_not_return_into_its_parents_work(void **)
{
	char output[OUTPUT_SIZE];

	assert_int_equal(status_of_case("fork", 0, output), 2);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stale_errno_hides_no_assertion),
		cmocka_unit_test(a_child_does_not_return_into_its_parents_work),
	};

	if (argc == 3)
		return run_case(argv[1], (int)strtol(argv[2], NULL, 10));
	this_program = argv[0];
	return cmocka_run_group_tests(tests, NULL, NULL);
}
