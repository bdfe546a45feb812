/* Link a program with this file and -Wl,--wrap=main. Its main() then runs in a second thread, after the first has exited. */
#include <pthread.h>
#include <stdlib.h>

int __real_main(int argc, char **argv); // NOLINT(bugprone-reserved-identifier)

static pthread_t first;
static int argument_count;

static void *run_main(void *arguments)
{
	pthread_join(first, NULL);
	exit(__real_main(argument_count, arguments));
}

int __wrap_main(int argc, char **argv) // NOLINT(bugprone-reserved-identifier)
{
	pthread_t second;

	first = pthread_self();
	argument_count = argc;
	pthread_create(&second, NULL, run_main, argv);
	pthread_exit(NULL);
}
