/*
 * usage: ends ENDING SIGNAL [forked | worker]
 *
 * A client that ends in that way when a peer leaves. It exits with 1 when it loses corosync.
 */
#define _GNU_SOURCE
#include <corosync/quorum.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *ending;
static int number;

static void raise_again(int signal_number)
{
	if (strcmp(ending, "restores") == 0)
		signal(signal_number, SIG_DFL);
	raise(signal_number);
}

static void *recurse(void *above)
{
	volatile char frame[256] = {1};

	return frame[0] && recurse((void *)frame) ? above : NULL;
}

static void overflow_small_stack(void)
{
	pthread_attr_t attributes;
	pthread_t thread;

	pthread_attr_init(&attributes);
	pthread_attr_setstacksize(&attributes, 32768);
	pthread_create(&thread, &attributes, recurse, NULL);
	pthread_join(thread, NULL);
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	sigset_t all;

	(void)handle, (void)quorate, (void)ring, (void)members;
	if (count != 2)
		return;
	if (strcmp(ending, "exits") == 0)
		exit(number);
	if (strcmp(ending, "overflows") == 0)
		overflow_small_stack();
	if (strcmp(ending, "blocks") == 0 && sigfillset(&all) == 0 && sigprocmask(SIG_BLOCK, &all, NULL) == 0)
		__builtin_trap();
	if (strcmp(ending, "resets") == 0)
		sigaction(number, &(struct sigaction){.sa_handler = raise_again, .sa_flags = SA_RESETHAND}, NULL);
	if (strcmp(ending, "reraises-at-once") == 0)
		sigaction(number,
			  &(struct sigaction){.sa_handler = raise_again, .sa_flags = SA_RESETHAND | SA_NODEFER},
			  NULL);
	if (strcmp(ending, "restores") == 0)
		signal(number, raise_again);
	raise(number);
}

int main(int count, char **arguments)
{
	quorum_handle_t handle;

	ending = arguments[1];
	number = atoi(arguments[2]);
	if (count > 3 && strcmp(arguments[3], "forked") == 0 && daemon(1, 1) != 0)
		return 2;
	if (count > 3 && strcmp(arguments[3], "worker") == 0 && fork() != 0)
		return pause();
	if (quorum_initialize(&handle, &(quorum_callbacks_t){on_quorum}, &(uint32_t){0}) == CS_OK &&
	    quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
		quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	return 1;
}
