#include "sim/stage/batch.h"

#include <pthread.h>

#include "sim/base/ensure.h"
#include "sim/base/parallel.h"
#include "sim/stage/twice.h"

struct batch_work {
	const struct batch *batch;
	struct run_result *results;
	uint32_t slots; /* in `results`: a single thread needs only one */
	pthread_mutex_t lock;
	pthread_cond_t changed;
	uint32_t running;
	uint64_t first_failure; /* with ends_batch, the lowest index that has failed so far; else UINT64_MAX */
	bool failure_delivered; /* with ends_batch */
	uint32_t retries; /* runs that are being repeated alone, or wait for that: no other run starts meanwhile */
};

/* With the lock held. */
static void run_one(struct batch_work *work, const struct scenario *scenario, struct run_result *result)
{
	work->running++;
	pthread_mutex_unlock(&work->lock);
	(work->batch->options.twice ? run_scenario_twice : run_scenario)(scenario, &work->batch->options, result);
	pthread_mutex_lock(&work->lock);
	work->running--;
}

/* With the lock held. Another run may have taken the memory that this one lacked. */
static void retry_alone(struct batch_work *work, const struct scenario *scenario, struct run_result *result)
{
	run_result_free(result);
	work->retries++;
	while (work->running)
		pthread_cond_wait(&work->changed, &work->lock);
	run_one(work, scenario, result);
	work->retries--;
}

static bool run_index(void *ctx, uint64_t index, uint32_t thread)
{
	struct batch_work *work = ctx;
	const struct batch *batch = work->batch;
	const struct scenario *scenario = batch->scenarios[index];
	struct run_result *result = &work->results[index % work->slots];

	(void)thread;
	pthread_mutex_lock(&work->lock);
	while (work->retries)
		pthread_cond_wait(&work->changed, &work->lock);
	if (index < work->first_failure && (!batch->options.stop || !atomic_load(batch->options.stop)))
		run_one(work, scenario, result);
	/* Real programs have side effects, and must not run twice. */
	if (result->out_of_memory && work->slots > 1 && !scenario_has_programs(scenario))
		retry_alone(work, scenario, result);
	if (batch->ends_batch && batch->ends_batch(batch->ctx, result) && index < work->first_failure)
		work->first_failure = index;
	pthread_cond_broadcast(&work->changed);
	pthread_mutex_unlock(&work->lock);
	return true;
}

static void deliver(void *ctx, uint64_t index)
{
	struct batch_work *work = ctx;
	const struct batch *batch = work->batch;
	struct run_result *result = &work->results[index % work->slots];

	if (result->scenario && !work->failure_delivered) {
		work->failure_delivered = batch->ends_batch && batch->ends_batch(batch->ctx, result);
		batch->done(batch->ctx, result);
	} else {
		batch->skipped(batch->ctx, batch->scenarios[index]);
	}
	run_result_free(result);
	*result = (struct run_result){0};
}

static void report_progress(void *ctx, uint64_t finished)
{
	const struct batch *batch = ((struct batch_work *)ctx)->batch;

	if (batch->progress)
		batch->progress(batch->ctx, (uint32_t)finished, batch->count);
}

/* Runs that share the host's files must keep their order. */
static uint32_t jobs_of(const struct batch *batch)
{
	const struct run_programs *programs = batch->options.programs;

	if (batch->jobs < 2 || batch->count < 2 || !programs || !programs->are_isolated)
		return batch->jobs;
	for (uint32_t i = 0; i < batch->count; i++)
		if (batch->scenarios[i]->program_count)
			return programs->are_isolated() ? batch->jobs : 1;
	return batch->jobs;
}

void batch_run(const struct batch *batch)
{
	const uint32_t jobs = jobs_of(batch);
	struct batch_work work = {.batch = batch,
				  .slots = jobs > 1 ? batch->count : 1,
				  .first_failure = UINT64_MAX,
				  .lock = PTHREAD_MUTEX_INITIALIZER,
				  .changed = PTHREAD_COND_INITIALIZER};

	work.results = allocate(work.slots, sizeof *work.results);
	parallel_for(&(struct parallel_loop){batch->count, jobs, run_index, deliver, report_progress, &work});
	free(work.results);
}
