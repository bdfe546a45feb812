#include "sim/base/parallel.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/thread.h"

struct parallel_pool {
	const struct parallel_loop *loop;
	pthread_mutex_t lock; /* protects the members below */
	pthread_cond_t changed;
	uint64_t next, end; /* the indices that are still to be handed out */
	uint64_t finished;
	bool *is_finished; /* by index; only with loop->deliver */
	uint32_t workers;
};

static void *work(void *ctx)
{
	struct parallel_pool *pool = ctx;
	uint32_t thread;

	pthread_mutex_lock(&pool->lock);
	thread = pool->workers++;
	while (pool->next < pool->end) {
		uint64_t index = pool->next++;
		bool continues;

		pthread_mutex_unlock(&pool->lock);
		continues = pool->loop->body(pool->loop->ctx, index, thread);
		pthread_mutex_lock(&pool->lock);
		if (!continues)
			pool->end = pool->next;
		pool->finished++;
		if (pool->is_finished)
			pool->is_finished[index] = true;
		pthread_cond_signal(&pool->changed);
	}
	pthread_mutex_unlock(&pool->lock);
	return NULL;
}

static void deliver_in_order(struct parallel_pool *pool)
{
	const struct parallel_loop *loop = pool->loop;

	pthread_mutex_lock(&pool->lock);
	for (uint64_t index = 0; index < pool->end;) {
		if (loop->progress)
			loop->progress(loop->ctx, pool->finished);
		if (!pool->is_finished[index]) {
			pthread_cond_wait(&pool->changed, &pool->lock);
			continue;
		}
		pthread_mutex_unlock(&pool->lock);
		loop->deliver(loop->ctx, index++);
		pthread_mutex_lock(&pool->lock);
	}
	pthread_mutex_unlock(&pool->lock);
}

static void run_serially(const struct parallel_loop *loop)
{
	bool continues = true;

	for (uint64_t index = 0; index < loop->count && continues; index++) {
		continues = loop->body(loop->ctx, index, 0);
		if (loop->progress)
			loop->progress(loop->ctx, index + 1);
		if (loop->deliver)
			loop->deliver(loop->ctx, index);
	}
}

void parallel_for(const struct parallel_loop *loop)
{
	struct parallel_pool pool = {.loop = loop,
				     .lock = PTHREAD_MUTEX_INITIALIZER,
				     .changed = PTHREAD_COND_INITIALIZER,
				     .end = loop->count};
	uint32_t jobs = loop->jobs < PARALLEL_JOBS_MAX ? loop->jobs : PARALLEL_JOBS_MAX, started = 0;
	pthread_t threads[PARALLEL_JOBS_MAX];

	if (jobs > loop->count)
		jobs = (uint32_t)loop->count;
	if (jobs > 1 && loop->deliver)
		pool.is_finished = allocate(loop->count, sizeof *pool.is_finished);
	/* The calling thread is one of the workers, unless it has results to deliver. */
	while (jobs > 1 && started < jobs - !loop->deliver && thread_begin(&threads[started], work, &pool))
		started++;
	if (!started)
		run_serially(loop);
	else if (loop->deliver)
		deliver_in_order(&pool);
	else
		work(&pool);
	while (started)
		pthread_join(threads[--started], NULL);
	free(pool.is_finished);
}
