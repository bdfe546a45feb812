/* The main() of a program that holds many C tests. Called as NAME_test, it runs the test of NAME_test.c. */
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>

int main(int argc, char **argv)
{
	char symbol[256];
	int (*test)(int, char **);

	snprintf(symbol, sizeof symbol, "%s_main", program_invocation_short_name);
	*(void **)&test = dlsym(RTLD_DEFAULT, symbol);
	if (test)
		return test(argc, argv);
	fprintf(stderr, "%s: no test has this name; run a link to this program, such as build/core/quorum_test\n",
		argv[0]);
	return 2;
}
