/*
 * Threads take blocks of runs; each keeps a table of its own, and what they found is
 * added up at the end, so that it does not matter who ran what.
 */
#include "sim/search/swarm/swarm.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/base/thread.h"

#define BLOCK_MAX 256u
#define BLOCK_WORK (16u * 16 * BLOCK_MAX) /* a run takes as long as its nodes squared */
#define JOBS_MAX 256u
#define TELLINGS_MAX 16u

/* ---- a table of findings ---- */

static uint32_t bits(uint32_t number)
{
	uint32_t count = 0;

	for (; number; number &= number - 1)
		count++;
	return count;
}

static int compare_numbers(uint64_t a, uint64_t b)
{
	return (a > b) - (a < b);
}

static int by_importance(const void *x, const void *y)
{
	const struct swarm_finding *a = x, *b = y;
	const uint64_t keys[][2] = {
		{finding_is_defect(&b->found), finding_is_defect(&a->found)},
		{a->found.kind, b->found.kind},
		{a->found.rule, b->found.rule},
		{a->found.hazard, b->found.hazard},
		{a->found.why, b->found.why},
		{a->found.refusal, b->found.refusal},
		{a->features & FEATURE_ONE_WAY, b->features & FEATURE_ONE_WAY},
		{bits(a->features), bits(b->features)},
		{a->features, b->features},
		{run_number(&a->run), run_number(&b->run)},
	};

	for (uint32_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (keys[i][0] != keys[i][1])
			return compare_numbers(keys[i][0], keys[i][1]);
	return 0;
}

static struct swarm_finding *look_up(const struct swarm *swarm, const struct search_finding *found, uint32_t features)
{
	for (uint32_t i = 0; i < swarm->finding_count; i++)
		if (swarm->findings[i].features == features && cause_alike(&swarm->findings[i].found, found))
			return &swarm->findings[i];
	return NULL;
}

void swarm_add(struct swarm *swarm, const struct swarm_finding *finding)
{
	struct swarm_finding *known = look_up(swarm, &finding->found, finding->features);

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

/* ---- runs ---- */

struct worker {
	const struct swarm_options *options;
	struct swarm swarm;
	struct draw *draw;
	uint32_t told; /* findings of the run under way, each once */
	struct search_finding tellings[TELLINGS_MAX];
	struct signature_tracker *seen; /* only where one learns */
	struct swarm_shared *shared;
};

struct swarm_shared {
	atomic_uint_fast64_t next, done;
	atomic_bool starved;
	struct run_ranges *ranges; /* of the runs that are done */
	pthread_mutex_t lock;      /* of these, and of progress */
};

static void take_found(void *ctx, const struct search_finding *found)
{
	struct worker *worker = ctx;

	for (uint32_t i = 0; i < worker->told; i++)
		if (cause_alike(&worker->tellings[i], found))
			return;
	if (worker->told < TELLINGS_MAX)
		worker->tellings[worker->told++] = *found;
}

static void add_totals(struct find_totals *sum, const struct find_totals *part)
{
	sum->events += part->events;
	sum->callbacks += part->callbacks;
	sum->virtual_ns += part->virtual_ns;
	for (uint32_t i = 0; i < check_rule_count; i++)
		sum->exercised[i] += part->exercised[i];
}

/* Its reason is known: one of all runs with the same features stands for them. */
static bool has_reason(const struct search_finding *found)
{
	return found->kind == FINDING_NO_QUORUM && !finding_is_defect(found);
}

/* What is new of it? */
static void look_at_run(struct worker *worker, const struct drawn *drawn, uint64_t run)
{
	struct signature_tracker *seen = worker->seen;
	struct observer watcher = signature_tracker_observer(seen);

	signature_tracker_start(seen, drawn);
	find_watched(&drawn->scenario, choice_at_rates(&drawn->rates), drawn->seed, take_found, worker,
		     &worker->swarm.totals, &watcher);
	for (uint32_t i = 0; i < seen->count; i++)
		discoveries_add(&worker->swarm.sightings,
				(struct discovery){seen->list[i].sight, seen->list[i].events, run});
}

static void one_run(struct worker *worker, uint64_t number)
{
	const struct swarm_options *options = worker->options;
	struct run_name run = options->only      ? *options->only
			      : options->learned ? learning_run_name(options->learned, number)
						 : run_name_random(number);
	const struct drawn *drawn = draw_run(worker->draw, options->seed, &run);
	struct choice choice = choice_at_rates(&drawn->rates);

	worker->told = 0;
	if (options->learned)
		look_at_run(worker, drawn, number);
	else
		find(&drawn->scenario, choice, drawn->seed, take_found, worker, &worker->swarm.totals);
	for (uint32_t i = 0; i < worker->told; i++) {
		const struct search_finding *found = &worker->tellings[i];
		uint32_t features = has_reason(found) ? features_of(&drawn->scenario)
						      : features_needed(&drawn->scenario, choice, drawn->seed, found);

		swarm_add(&worker->swarm, &(struct swarm_finding){*found, features, 1, run});
	}
}

static void finish_block(struct worker *worker, uint64_t first, uint64_t runs)
{
	const struct swarm_options *options = worker->options;
	uint64_t done = atomic_fetch_add(&worker->shared->done, runs) + runs;

	pthread_mutex_lock(&worker->shared->lock);
	run_ranges_add(worker->shared->ranges, first, first + runs);
	if (options->progress)
		options->progress(options->ctx, done);
	pthread_mutex_unlock(&worker->shared->lock);
}

/* Runs that a thread takes at once; an interrupt waits for them. */
static uint64_t block_of(const struct draw_options *draw)
{
	uint64_t nodes = draw->base ? draw->base->node_count : draw->nodes_max, runs = BLOCK_WORK / (nodes * nodes);

	return runs < 1 ? 1 : runs > BLOCK_MAX ? BLOCK_MAX : runs;
}

static void do_runs(void *ctx)
{
	struct worker *worker = ctx;
	const struct swarm_options *options = worker->options;
	uint64_t block = block_of(&options->draw), at;

	worker->draw = draw_open(&options->draw);
	worker->swarm.totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
	if (options->learned) {
		worker->seen = allocate(1, sizeof *worker->seen);
		worker->seen->events_max = options->draw.events_max;
		memcpy(worker->seen->known, options->learned->known, sizeof worker->seen->known);
	}
	while (!(options->stop && atomic_load(options->stop)) && !atomic_load(&worker->shared->starved) &&
	       (at = atomic_fetch_add(&worker->shared->next, block)) < options->count) {
		uint64_t runs = options->count - at < block ? options->count - at : block;

		for (uint64_t i = 0; i < runs; i++)
			one_run(worker, options->first + at + i);
		finish_block(worker, options->first + at, runs);
	}
	draw_close(worker->draw);
	free(worker->seen);
}

/* When memory runs out all end, with what they have found. */
static void *play_random_stories(void *ctx)
{
	struct worker *worker = ctx;

	if (!memory_lasts(do_runs, worker))
		atomic_store(&worker->shared->starved, true);
	return NULL;
}

static void collect_findings(struct swarm *swarm, const struct swarm *part)
{
	if (!part->totals.exercised) /* memory ran out before its first run */
		return;
	for (uint32_t i = 0; i < part->finding_count; i++)
		swarm_add(swarm, &part->findings[i]);
	add_totals(&swarm->totals, &part->totals);
	discoveries_merge(&swarm->sightings, &part->sightings);
	for (uint32_t i = 0; i < part->done.count; i++)
		run_ranges_add(&swarm->done, part->done.list[i].first, part->done.list[i].end);
	swarm->runs += part->runs;
	swarm->starved = swarm->starved || part->starved;
}

/* What those need that have a reason, by the first run of each. */
static void look_at_reasons(const struct swarm_options *options, struct swarm *swarm)
{
	struct swarm looked = {0};
	struct draw *draw = draw_open(&options->draw);

	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		struct swarm_finding finding = swarm->findings[i];

		if (has_reason(&finding.found)) {
			const struct drawn *drawn = draw_run(draw, options->seed, &finding.run);

			finding.features = features_needed(&drawn->scenario, choice_at_rates(&drawn->rates),
							   drawn->seed, &finding.found);
		}
		swarm_add(&looked, &finding);
	}
	draw_close(draw);
	free(swarm->findings);
	swarm->findings = looked.findings;
	swarm->finding_count = looked.finding_count;
}

void swarm_play(const struct swarm_options *options, struct swarm *swarm)
{
	uint32_t jobs = options->jobs < JOBS_MAX ? options->jobs : JOBS_MAX;
	struct worker *workers = allocate(jobs, sizeof *workers);
	pthread_t threads[JOBS_MAX];
	struct swarm_shared shared = {.ranges = &swarm->done};

	memset(swarm, 0, sizeof *swarm);
	swarm->totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
	run_ranges_reserve(&swarm->done, jobs + 1); /* memory must not run out under the lock */
	atomic_init(&shared.next, 0);
	atomic_init(&shared.done, 0);
	atomic_init(&shared.starved, false);
	pthread_mutex_init(&shared.lock, NULL);
	for (uint32_t i = 0; i < jobs; i++) {
		workers[i].options = options;
		workers[i].shared = &shared;
		if (i > 0 && !thread_begin(&threads[i], play_random_stories, &workers[i]))
			jobs = i; /* fewer do the same work */
	}
	play_random_stories(&workers[0]);
	for (uint32_t i = 1; i < jobs; i++)
		pthread_join(threads[i], NULL);
	for (uint32_t i = 0; i < jobs; i++) {
		collect_findings(swarm, &workers[i].swarm);
		swarm_free(&workers[i].swarm);
	}
	swarm->runs = atomic_load(&shared.done);
	swarm->starved = atomic_load(&shared.starved);
	pthread_mutex_destroy(&shared.lock);
	free(workers);
}

void swarm_conclude(const struct swarm_options *options, struct swarm *swarm)
{
	look_at_reasons(options, swarm);
	if (swarm->finding_count)
		qsort(swarm->findings, swarm->finding_count, sizeof *swarm->findings, by_importance);
}

void swarm_learn(const struct swarm_options *options, const struct discoveries *before, struct swarm *swarm)
{
	struct swarm_options generation = *options;
	uint64_t end = options->first + options->count;
	struct discoveries all = {0};
	struct learning learned;

	memset(swarm, 0, sizeof *swarm);
	swarm->totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
	discoveries_merge(&all, before);
	learning_init(&learned, LEARNING_SIMULATED, options->seed, before, options->first);
	generation.learned = &learned;
	while (generation.first < end) {
		struct swarm part;

		generation.count = (end < learned.next.end ? end : learned.next.end) - generation.first;
		swarm_play(&generation, &part);
		generation.first += part.runs;
		discoveries_merge(&all, &part.sightings);
		collect_findings(swarm, &part);
		swarm_free(&part);
		if (generation.first < learned.next.end || swarm->starved)
			break; /* that was all, or it was stopped */
		learning_advance(&learned, &all);
	}
	learning_free(&learned);
	free(all.list);
}

void swarm_free(struct swarm *swarm)
{
	free(swarm->findings);
	free(swarm->wanted.list);
	free(swarm->done.list);
	free(swarm->errors);
	free(swarm->sightings.list);
	free(swarm->totals.exercised);
	memset(swarm, 0, sizeof *swarm);
}
