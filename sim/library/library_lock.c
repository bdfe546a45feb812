#include "sim/library/library_lock.h"

#include <pthread.h>
#include <stdatomic.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static atomic_uint contenders;
static _Thread_local struct {
	bool is_inside;
	int cancel_state; /* of the caller */
} thread;

void library_resume(void)
{
	pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &thread.cancel_state);
	pthread_mutex_lock(&lock);
}

void library_suspend(void)
{
	pthread_mutex_unlock(&lock);
	pthread_setcancelstate(thread.cancel_state, NULL);
}

void library_lock(void)
{
	thread.is_inside = true;
	contenders++;
	library_resume();
	contenders--;
}

void library_unlock(void)
{
	library_suspend();
	thread.is_inside = false;
}

int library_unlock_with(int result)
{
	library_unlock();
	return result;
}

bool library_is_entered(void)
{
	return thread.is_inside;
}

bool library_is_wanted(void)
{
	return contenders != 0;
}
