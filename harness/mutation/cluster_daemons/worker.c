/* The lowest living instance with quorum leads. One thread dispatches; another starts and stops the service, slowly. */
#include <pthread.h>
#include "group.h"

#ifdef OK_SLOW_STOP
#define STOP_S 25
#else
#define STOP_S 4
#endif

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t wake = PTHREAD_COND_INITIALIZER;
static bool wanted, is_dirty;
static unsigned refusals;

static void *work(void *unused)
{
	pthread_mutex_lock(&lock);
	for (;;) {
		while (!is_dirty) {
#ifdef UNLOCKS_TO_LOG
			pthread_mutex_unlock(&lock);
			say("idle");
			pthread_mutex_lock(&lock);
#endif
			pthread_cond_wait(&wake, &lock);
		}
		const bool goal = wanted;
		is_dirty = false;
		if (goal == active)
			continue;
		const unsigned refusals_before = refusals;
		pthread_mutex_unlock(&lock);
		sleep(STOP_S + goal); /* A start outlasts the predecessor's stop. */
		pthread_mutex_lock(&lock);
#ifdef DEAF_WHILE_STARTING
		is_dirty &= !goal;
#else
		if (goal && refusals != refusals_before)
			continue;
#endif
		set_role(goal);
#ifdef THREAD_ENDS
		if (!goal)
			return pthread_mutex_unlock(&lock), NULL;
#endif
	}
}

static void evaluate(void)
{
#if defined OK_HIGHEST
	const uint32_t leader = quorate && member_count ? members[member_count - 1] : 0;
#else
	const uint32_t leader = quorate ? lowest : 0;
#endif
	show_leader(leader);
	pthread_mutex_lock(&lock);
	wanted = leader && leader == me;
	refusals += !wanted;
	is_dirty = true;
	pthread_cond_signal(&wake);
	pthread_mutex_unlock(&lock);
}

static void on_quorum(void)
{
#ifdef GAIN_IGNORED
	if (!quorate)
#endif
		evaluate();
}

static void on_members(addresses left, size_t left_count, addresses joined, size_t joined_count)
{
	evaluate();
}
static void on_disconnect(void)
{
	evaluate();
}
static void on_message(uint32_t from, const struct message *message)
{
}
static void on_timer(void)
{
}

int main(void)
{
	pthread_create(&(pthread_t){0}, NULL, work, NULL);
	run_group();
}
