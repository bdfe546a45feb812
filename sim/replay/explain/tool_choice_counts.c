/*
 * Counts the choices of one recording and of seeded runs of its scenario, for harness/conform/calibration.py.
 *
 * usage: tool_choice_counts SCENARIO RECORDING DEFAULT_RUN FIRST_SEED SEEDS
 *
 * Prints one line for each kind of choice:
 *   KIND  asked, other answers (recording)  asked, other answers, runs that ask, runs that differ (seeds)
 * DEFAULT_RUN is a recording of the default run. Exit status 1 if that run does not match it, 2 on an error.
 */
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/replay/explain/explain.h"
#include "sim/scenario/vocabulary.h"
#include "sim/stage/collect.h"
#include "sim/stage/stage.h"

static const struct explain_limits limits = {.states = 500000, .bytes = 1u << 30};

struct follower {
	const struct recording *recording;
	struct recording_progress *progress;
};

static void follow(void *ctx, const struct world_view *, const struct observation *observation)
{
	const struct follower *follower = ctx;

	recording_follow(follower->recording, follower->progress, observation);
}

static bool run_matches(const struct scenario *scenario, struct choice choice, uint64_t seed,
			const struct recording *recording)
{
	struct follower follower = {recording, allocate(1, recording_progress_size(recording))};
	struct stage stage = {0};
	bool matches;

	stage_open(&stage, &(struct stage_plan){.scenario = scenario,
						.choice = choice,
						.seed = seed,
						.observers = &(struct observer){.ctx = &follower, .observe = follow},
						.observer_count = 1});
	stage_run(&stage);
	matches = !follower.progress->failed && recording_complete(recording, follower.progress);
	stage_close(&stage);
	free(follower.progress);
	return matches;
}

/* explain() gives the rings of such a race as moves, so its result does not show whether the race occurred. */
static bool is_explained_by_outage(const struct scenario *scenario, const struct recording *recording, uint32_t asked)
{
	for (uint32_t number = 0; number < asked; number++) {
		struct choice_marks marks = {.count = 1, .marks = &(struct choice_made){CHOOSE_OUTAGE, number, 1}};

		if (run_matches(scenario, choice_from_marks(&marks), 0, recording))
			return true;
	}
	return false;
}

/* Only this kind is drawn, so that a difference is due to it. Movers are only asked after a move. */
static void print_seeded(const struct scenario *scenario, const struct recording *default_run, enum choice_kind kind,
			 uint64_t first_seed, uint64_t seeds)
{
	const struct choice_rates *seeded = choice_seeded.ctx;
	struct choice_rates rates = {.rare_one_in = seeded->rare_one_in};
	uint32_t asked = 0, others = 0, asking_runs = 0, different_runs = 0;

	rates.one_in[kind] = seeded->one_in[kind];
	if (kind == CHOOSE_MOVE)
		rates.one_in[CHOOSE_MOVER] = seeded->one_in[CHOOSE_MOVER];
	for (uint64_t seed = first_seed; seed < first_seed + seeds; seed++) {
		struct choice_recorder recorder = {.source = choice_at_rates(&rates)};

		different_runs += !run_matches(scenario, choice_recorded(&recorder), seed, default_run);
		for (uint32_t i = 0; i < recorder.count; i++)
			others += recorder.made[i].kind == kind;
		free(recorder.made);
		if (!recorder.asked[kind])
			break;
		asked += recorder.asked[kind];
		asking_runs++;
	}
	printf(" %u %u %u %u\n", asked, others, asking_runs, different_runs);
}

static _Noreturn void fail(const char *message)
{
	fprintf(stderr, "%s\n", message);
	exit(2);
}

static void read_recording(const char *path, const struct scenario *scenario, struct recording *recording)
{
	char message[1024];

	if (recording_read(path, scenario, limits.bytes, recording, message, sizeof message) != 0)
		fail(message);
}

int main(int argc, char **argv)
{
	struct choice_recorder defaults = {.source = choice_plain};
	struct recording real, default_run;
	struct explanation explanation;
	struct collection collection;
	const struct scenario *scenario;

	if (argc != 6)
		fail("expected SCENARIO RECORDING DEFAULT_RUN FIRST_SEED SEEDS");
	collect(&collection, argv + 1, 1, NULL);
	if (collection.mistakes || collection.run_count != 1)
		fail("expected one valid scenario");
	scenario = collection.runs[0];
	read_recording(argv[2], scenario, &real);
	read_recording(argv[3], scenario, &default_run);
	if (!run_matches(scenario, choice_recorded(&defaults), 0, &default_run))
		exit(1);
	explain(scenario, &real, &limits, &explanation);
	if (!explanation.found)
		fail("no order of events gives the recording");
	for (uint32_t kind = 0; kind < CHOOSE_KIND_COUNT; kind++) {
		uint32_t others = 0;

		for (uint32_t i = 0; i < explanation.choice_count; i++)
			others += explanation.choices[i].what == kind;
		if (kind == CHOOSE_OUTAGE && !others && explanation.choice_count)
			others = is_explained_by_outage(scenario, &real, defaults.asked[kind]);
		printf("%s %u %u", words_choices.words[kind].name,
		       explanation.token_order ? explanation.asked[kind] : defaults.asked[kind], others);
		print_seeded(scenario, &default_run, kind, strtoull(argv[4], NULL, 10), strtoull(argv[5], NULL, 10));
	}
	explanation_free(&explanation);
	recording_free(&real);
	recording_free(&default_run);
	collection_free(&collection);
	return 0;
}
