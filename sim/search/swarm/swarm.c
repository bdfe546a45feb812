/*
 * Threads take blocks of runs. Each thread collects its own findings, and these are merged at the end, so it does not
 * matter which thread executed which run.
 */
#include "sim/search/swarm/swarm.h"

#include <pthread.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/base/parallel.h"

/* ---- the table of findings ---- */

void swarm_init(struct swarm *swarm)
{
	*swarm = (struct swarm){.totals.exercised = allocate(check_rule_count, sizeof(uint64_t)),
				.counters = CODE_COUNTERS_EMPTY};
}

struct swarm_finding *swarm_look_up(const struct swarm *swarm, const struct swarm_finding *finding)
{
	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		struct swarm_finding *known = &swarm->findings[i];

		if (known->features == finding->features && known->origin == finding->origin &&
		    known->is_unreproduced == finding->is_unreproduced &&
		    findings_match(&known->found, &finding->found, SAME_CAUSE))
			return known;
	}
	return NULL;
}

void swarm_add(struct swarm *swarm, const struct swarm_finding *finding)
{
	struct swarm_finding *known = swarm_look_up(swarm, finding);

	if (!known) {
		swarm->findings = realloc(swarm->findings, (swarm->finding_count + 1) * sizeof *swarm->findings);
		ALWAYS_GETS(swarm->findings != NULL);
		swarm->findings[swarm->finding_count++] = *finding;
		return;
	}
	known->runs += finding->runs;
	if (run_number(&finding->run) < run_number(&known->run)) {
		known->run = finding->run;
		known->found = finding->found;
	}
}

void swarm_add_error(struct swarm *swarm, const struct swarm_error *error)
{
	uint32_t at = swarm->error_count;

	while (at && swarm->errors[at - 1].run > error->run)
		at--;
	if (at && swarm->errors[at - 1].run == error->run)
		return;
	swarm->errors = doubled(swarm->errors, swarm->error_count, sizeof *error);
	memmove(&swarm->errors[at + 1], &swarm->errors[at], (swarm->error_count++ - at) * sizeof *error);
	swarm->errors[at] = *error;
}

static int by_first_run(const void *x, const void *y)
{
	const struct swarm_finding *a = x, *b = y;

	return (run_number(&a->run) > run_number(&b->run)) - (run_number(&a->run) < run_number(&b->run));
}

void swarm_sort_by_run(struct swarm *swarm)
{
	if (swarm->finding_count)
		qsort(swarm->findings, swarm->finding_count, sizeof *swarm->findings, by_first_run);
}

void swarm_merge(struct swarm *swarm, const struct swarm *part)
{
	if (!part->totals.exercised) /* its thread executed no run */
		return;
	for (uint32_t i = 0; i < part->finding_count; i++)
		swarm_add(swarm, &part->findings[i]);
	for (uint32_t i = 0; i < part->error_count; i++)
		swarm_add_error(swarm, &part->errors[i]);
	swarm->totals.events += part->totals.events;
	swarm->totals.callbacks += part->totals.callbacks;
	swarm->totals.virtual_ns += part->totals.virtual_ns;
	for (uint32_t i = 0; i < check_rule_count; i++)
		swarm->totals.exercised[i] += part->totals.exercised[i];
	for (uint32_t i = 0; i < SOMETIMES_MAX; i++)
		swarm->totals.sometimes.runs[i] += part->totals.sometimes.runs[i];
	for (uint32_t i = 0; i < INJECT_KIND_COUNT; i++)
		swarm->fault_runs[i] += part->fault_runs[i];
	discoveries_merge(&swarm->discoveries, &part->discoveries);
}

/* ---- the loop ---- */

struct swarm_loop {
	const struct swarm_options *options;
	struct swarm_worker *workers;
	uint64_t first, end, block_size;
	pthread_mutex_t lock; /* protects the swarm, and serializes progress reports */
	struct swarm *swarm;
};

struct swarm_block {
	struct swarm_worker *worker;
	uint64_t first, end;
	bool is_executed;
};

static bool is_stopped(const struct swarm_options *options)
{
	return options->stop && atomic_load(options->stop);
}

static void execute_block(void *ctx)
{
	struct swarm_block *block = ctx;
	struct swarm_worker *worker = block->worker;
	const struct swarm_options *options = worker->options;
	bool is_executed = true;

	if (!worker->part.totals.exercised) {
		worker->part.totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
		if (options->workload->open)
			options->workload->open(worker);
	}
	for (uint64_t run = block->first; run < block->end; run++) {
		struct run_name name = options->only      ? *options->only
				       : worker->learning ? learning_run_name(worker->learning, run)
							  : run_name_random(run);

		is_executed &= options->workload->run(worker, &name);
	}
	block->is_executed = is_executed;
}

/* When memory runs out, all threads stop and keep what they have found. */
static bool run_block(void *ctx, uint64_t index, uint32_t thread)
{
	struct swarm_loop *loop = ctx;
	struct swarm *swarm = loop->swarm;
	struct swarm_block block = {.worker = &loop->workers[thread],
				    .first = loop->first + index * loop->block_size};
	bool has_memory;

	if (is_stopped(loop->options))
		return false;
	block.end = loop->end - block.first < loop->block_size ? loop->end : block.first + loop->block_size;
	has_memory = memory_lasts(execute_block, &block);
	pthread_mutex_lock(&loop->lock);
	swarm->out_of_memory |= !has_memory;
	if (block.is_executed) {
		swarm->runs += block.end - block.first;
		run_ranges_add(&swarm->done, block.first, block.end);
	}
	if (loop->options->progress)
		loop->options->progress(loop->options, swarm->runs);
	pthread_mutex_unlock(&loop->lock);
	return has_memory;
}

static void run_range(const struct swarm_options *options, const struct learning *learning, uint64_t first,
		      uint64_t end, struct swarm *swarm)
{
	const struct swarm_workload *workload = options->workload;
	struct swarm_loop loop = {.options = options,
				  .workers = allocate(options->jobs, sizeof *loop.workers),
				  .first = first,
				  .end = end,
				  .block_size = workload->block_size ? workload->block_size(options) : 1,
				  .lock = PTHREAD_MUTEX_INITIALIZER,
				  .swarm = swarm};

	for (uint32_t i = 0; i < options->jobs; i++)
		loop.workers[i] = (struct swarm_worker){.options = options, .learning = learning};
	parallel_for(&(struct parallel_loop){.count = (end - first + loop.block_size - 1) / loop.block_size,
					     .jobs = options->jobs,
					     .body = run_block,
					     .ctx = &loop});
	for (uint32_t i = 0; i < options->jobs; i++) {
		if (loop.workers[i].state)
			workload->close(&loop.workers[i]);
		swarm_merge(swarm, &loop.workers[i].part);
		swarm_free(&loop.workers[i].part);
	}
	free(loop.workers);
}

/* Each generation is complete before the next one starts, because the next is derived from its discoveries. */
static void run_generations(const struct swarm_options *options, struct swarm *swarm)
{
	uint64_t first = options->first, end = first + options->count;
	struct discoveries all = {0};
	struct learning learning;

	discoveries_merge(&all, options->earlier);
	learning_init(&learning, options->workload->learning, options->seed, &all, first);
	for (;;) {
		run_range(options, &learning, first, end < learning.next.end ? end : learning.next.end, swarm);
		first = learning.next.end;
		if (first >= end || swarm->out_of_memory || is_stopped(options))
			break;
		discoveries_merge(&all, &swarm->discoveries);
		learning_advance(&learning, &all);
	}
	learning_free(&learning);
	free(all.list);
}

void swarm_run(const struct swarm_options *options, struct swarm *swarm)
{
	swarm_init(swarm);
	run_ranges_add(&swarm->wanted, options->first, options->first + options->count);
	run_ranges_reserve(&swarm->done, options->jobs + 1); /* so that it need not grow when memory is short */
	if (options->earlier)
		run_generations(options, swarm);
	else
		run_range(options, NULL, options->first, options->first + options->count, swarm);
	if (!options->first && swarm->runs)
		swarm->generations = options->workload->learning;
	swarm_sort_by_run(swarm);
}

void swarm_free(struct swarm *swarm)
{
	for (uint32_t i = 0; i < swarm->origin_count; i++)
		free(swarm->origins[i].done.list);
	free(swarm->origins);
	free(swarm->findings);
	free(swarm->wanted.list);
	free(swarm->done.list);
	free(swarm->errors);
	free(swarm->discoveries.list);
	free(swarm->totals.exercised);
	code_counters_free(&swarm->counters);
	memset(swarm, 0, sizeof *swarm);
}

void swarm_result_free(struct swarm_result *result)
{
	free(result->title);
	free(result->observed);
	free(result->explanation);
	shrunk_free(&result->shrunk);
	shrunk_real_free(&result->shrunk_real);
	scenario_free(&result->drawn);
	memset(result, 0, sizeof *result);
}
