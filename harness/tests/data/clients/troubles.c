/* A sound client, until another node leaves. Its argument selects what goes wrong then. */
#include <corosync/quorum.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <unistd.h>

static const char *trouble = "";
static uint32_t member_count;
static bool has_departure;
static volatile sig_atomic_t must_stop;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t never = PTHREAD_COND_INITIALIZER;

static bool is(const char *name)
{
	return strcmp(trouble, name) == 0;
}

static void *wait_for_leader(void *unused)
{
	pthread_mutex_lock(&lock);
	pthread_cond_wait(&never, &lock);
	return unused;
}

static void *wait_for_work(void *unused)
{
	pthread_mutex_lock(&lock);
	pthread_cond_wait(&never, &lock);
	return unused;
}

static void on_abort(int number)
{
	char line[] = "backtrace: frame ?\n";

	for (int i = 0; i < 12; i++) {
		line[sizeof line - 3] = (char)('a' + i);
		(void)!write(STDERR_FILENO, line, sizeof line - 1);
	}
	if (is("panics-slowly"))
		sleep(2);
	(void)signal(number, SIG_DFL);
	(void)raise(number);
}

static void on_term(int number)
{
	must_stop = number;
}

static void on_departure(void)
{
	volatile int largest = INT_MAX;
	volatile size_t size = 8;

	has_departure = true;
	if (is("panics") || is("panics-slowly")) {
		puts("PANIC: a peer has left");
		abort();
	}
	if (is("overflows"))
		printf("%d\n", largest + (int)member_count);
	if (is("overruns")) {
		char *bytes = malloc(size);

		bytes[size] = 1;
		free(bytes);
	}
	for (int i = 0; is("waits") && i < 3; i++)
		pthread_create(&(pthread_t){0}, NULL, wait_for_leader, NULL);
	if (is("traces"))
		(void)ptrace(PTRACE_TRACEME, 0, NULL, NULL);
	if (is("leaks"))
		(void)open("/dev/null", O_RDONLY);
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	printf("members: %u\n", count);
	if (count < member_count)
		on_departure();
	member_count = count;
}

static void follow(quorum_handle_t handle)
{
	struct pollfd ready = {.events = POLLIN};

	if (quorum_trackstart(handle, CS_TRACK_CHANGES) != CS_OK) {
		if (is("gives-up"))
			exit(1);
		return;
	}
	quorum_fd_get(handle, &ready.fd);
	while (!must_stop && quorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		poll(&ready, !(has_departure && is("dozes")), has_departure && is("spins") ? 0 : -1);
}

int main(int argc, char **argv)
{
	quorum_handle_t handle;

	trouble = argc > 1 ? argv[1] : "";
	setlinebuf(stdout);
	(void)signal(SIGABRT, on_abort);
	(void)signal(SIGTERM, is("stays") ? SIG_IGN : on_term);
	for (int i = 0; is("waits") && i < 8; i++)
		pthread_create(&(pthread_t){0}, NULL, wait_for_work, NULL);
	while (!must_stop) {
		if (quorum_initialize(&handle, &(quorum_callbacks_t){on_quorum}, &(uint32_t){0}) == CS_OK) {
			follow(handle);
			quorum_finalize(handle);
		}
		if (!is("hurries"))
			usleep(500000);
	}
	for (int i = 0; i < 9; i++)
		printf("cleaning up %d\n", i);
	if (is("dies-last"))
		(void)raise(SIGSEGV);
}
