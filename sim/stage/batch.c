/*
 * Worker threads take the next scenario; the calling thread hands out results in
 * order as soon as the next one is there.
 */
#include "sim/stage/batch.h"

#include "sim/base/ensure.h"
#include "sim/base/thread.h"

#define JOBS_MAX 256u

struct batch_work {
	const struct batch *batch;
	struct run_result *results;
	bool *ended;
	uint32_t next;
	uint32_t ended_count;
	uint32_t running;
	uint32_t retries; /* runs that wait to be run again alone, or are: no other run starts meanwhile */
	pthread_mutex_t lock;
	pthread_cond_t changed;
};

static bool is_interrupted(const struct batch *batch)
{
	return batch->options.stop && atomic_load(batch->options.stop);
}

/* With the lock held. */
static void run_one(struct batch_work *work, uint32_t index)
{
	work->running++;
	pthread_mutex_unlock(&work->lock);
	run_scenario(work->batch->scenarios[index], &work->batch->options, &work->results[index]);
	pthread_mutex_lock(&work->lock);
	work->running--;
	pthread_cond_broadcast(&work->changed);
}

/* With the lock held. Another run may have taken the memory that this one lacked. */
static void retry_alone(struct batch_work *work, uint32_t index)
{
	run_result_free(&work->results[index]);
	work->retries++;
	while (work->running)
		pthread_cond_wait(&work->changed, &work->lock);
	run_one(work, index);
	work->retries--;
}

static void *worker(void *ctx)
{
	struct batch_work *work = ctx;
	const struct batch *batch = work->batch;

	pthread_mutex_lock(&work->lock);
	while (work->next < batch->count) {
		uint32_t mine = work->next++;

		while (work->retries)
			pthread_cond_wait(&work->changed, &work->lock);
		if (!is_interrupted(batch))
			run_one(work, mine);
		/* Real programs have effects, and must not run twice. */
		if (work->results[mine].out_of_memory && !scenario_has_programs(batch->scenarios[mine]))
			retry_alone(work, mine);
		work->ended[mine] = true;
		work->ended_count++;
		pthread_cond_broadcast(&work->changed);
	}
	pthread_mutex_unlock(&work->lock);
	return NULL;
}

static void hand_out(struct batch_work *work)
{
	const struct batch *batch = work->batch;

	pthread_mutex_lock(&work->lock);
	for (uint32_t i = 0; i < batch->count; i++) {
		for (;;) { /* runs may have ended while others were handed out, the last ones too */
			if (batch->progress)
				batch->progress(batch->ctx, work->ended_count, batch->count);
			if (work->ended[i])
				break;
			pthread_cond_wait(&work->changed, &work->lock);
		}
		pthread_mutex_unlock(&work->lock);
		if (work->results[i].scenario)
			batch->done(batch->ctx, &work->results[i]);
		else
			batch->skipped(batch->ctx, batch->scenarios[i]);
		run_result_free(&work->results[i]);
		pthread_mutex_lock(&work->lock);
	}
	pthread_mutex_unlock(&work->lock);
}

static void run_alone(const struct batch *batch)
{
	for (uint32_t i = 0; i < batch->count; i++) {
		struct run_result result;

		if (is_interrupted(batch)) {
			batch->skipped(batch->ctx, batch->scenarios[i]);
			continue;
		}
		run_scenario(batch->scenarios[i], &batch->options, &result);
		if (batch->progress)
			batch->progress(batch->ctx, i + 1, batch->count);
		batch->done(batch->ctx, &result);
		run_result_free(&result);
	}
}

void batch_run(const struct batch *batch)
{
	struct batch_work work = {.batch = batch};
	uint32_t jobs = batch->jobs < batch->count ? batch->jobs : batch->count, begun = 0;
	pthread_t threads[JOBS_MAX];

	jobs = jobs < JOBS_MAX ? jobs : JOBS_MAX;
	if (jobs <= 1) {
		run_alone(batch);
		return;
	}
	work.results = allocate(batch->count, sizeof *work.results);
	work.ended = allocate(batch->count, sizeof *work.ended);
	pthread_mutex_init(&work.lock, NULL);
	pthread_cond_init(&work.changed, NULL);
	while (begun < jobs && thread_begin(&threads[begun], worker, &work))
		begun++;
	if (begun)
		hand_out(&work);
	else
		run_alone(batch);
	for (uint32_t i = 0; i < begun; i++)
		pthread_join(threads[i], NULL);
	pthread_cond_destroy(&work.changed);
	pthread_mutex_destroy(&work.lock);
	free(work.results);
	free(work.ended);
}
