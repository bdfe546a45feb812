/*
 * A thread blocks in dispatch, and wakes the main thread, which connects to ask. The first attempt to reconnect
 * is immediate. LEAKS_ON_ERROR, LEAKS_QUERIES, DEADLOCKS, AWAITS_CHANGE
 */
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <unistd.h>

static sem_t changed;

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	(void)handle, (void)context, (void)count, (void)nodes, (void)quorate;
#ifdef DEADLOCKS
	static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

	pthread_mutex_lock(&lock);
	if (quorate)
		pthread_mutex_unlock(&lock);
#endif
	sem_post(&changed);
}

static void *listen_for_changes(void *unused)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	votequorum_handle_t handle;

	for (unsigned int failures = 0;; sleep(failures++ > 0)) {
		if (votequorum_initialize(&handle, &callbacks) != CS_OK)
			continue;
		if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK) {
			failures = 0;
			votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
		}
#ifdef LEAKS_ON_ERROR
		else
			continue;
#endif
		votequorum_finalize(handle);
		sem_post(&changed);
	}
	return unused;
}

int main(void)
{
	pthread_t listener;

	sem_init(&changed, 0, 0);
	pthread_create(&listener, NULL, listen_for_changes, NULL);
	while (sem_wait(&changed) == 0) {
		quorum_handle_t handle;
		uint32_t type;
		int quorate = -1;

		if (quorum_initialize(&handle, NULL, &type) == CS_OK) {
			if (quorum_getquorate(handle, &quorate) != CS_OK)
				quorate = -1;
#ifndef LEAKS_QUERIES
			quorum_finalize(handle);
#endif
		}
		puts(quorate > 0 ? "serving" : "suspended");
#ifndef AWAITS_CHANGE
		if (quorate < 0) {
			sleep(1);
			sem_post(&changed);
		}
#endif
	}
	return 1;
}
