/*
 * Random events in random clusters after random ones: the states that come of all their
 * ways and what is shown on them are those of a plain enumeration, which takes forks for the
 * same only when world and judge are byte for byte. Both count the same ways. Forks taken
 * for the same too easily are noticed.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/testing_brief.h"
#include "sim/base/ensure.h"
#include "sim/search/explore/events.h"
#include "sim/search/explore/explore.h"
#include "sim/search/explore/interleave.h"
#include "sim/world/fake_choice_list.h"
#include "sim/world/rng.h"
#include "sim/base/xxhash.h"

enum {
	KNOWN_MAX = 1 << 20,
	MANY_KNOWN = 1 << 23,
	FINALS_MAX = 4096,
	QUESTIONS_MAX = 64,
	BEFORE_MAX = 2,
	RULES = 64,
	HAZARDS = 16
};

struct results { /* of all ways of an event */
	uint64_t ways, runs;
	uint64_t finals[FINALS_MAX][2];
	uint32_t final_count;
	bool shown[RULES][HAZARDS];
};

struct known { /* a fork, and the ways from it */
	uint64_t hash[2], ways;
};

struct trial {
	struct scenario_set set;
	struct scenario scenario;
	struct scenario_client clients[8];
	struct step steps[BEFORE_MAX + 3]; /* start, what comes before, the event; the last is never reached */
	uint32_t all[8];
	uint32_t event; /* its step */
	struct events events;
	struct stage stage;
	struct stage_copy start;
	struct results *results;
	bool judging, breached;
	struct known *known; /* by hash */
	uint32_t known_count, known_limit, known_room;
	bool judge_counts;
	bool exact; /* ends are told apart by all that is in them, not only by what can still matter */
};

static void take_verdict(void *ctx, const struct verdict *verdict)
{
	struct trial *trial = ctx;

	if (!trial->judging || (verdict->kind != VERDICT_BREACH && verdict->kind != VERDICT_HAZARD))
		return;
	trial->results->shown[verdict->rule][verdict->hazard] = true;
	trial->breached = trial->breached || verdict->kind == VERDICT_BREACH;
}

static void hash_essences(const struct trial *trial, uint64_t hash[2])
{
	const struct world *world = trial->stage.world;
	void *essence = allocate(1, world_essence_size(world));
	uint64_t words[3 * 8] = {0};
	XXH128_hash_t digest;

	for (uint32_t node = 0; node < trial->scenario.node_count; node++) {
		world_essence(world, node, trial->scenario.client_count != 0, essence);
		world_essence_digest(essence, words + 3 * node);
		words[3 * node + 2] = world_group(world, node);
	}
	digest = XXH3_128bits(words, sizeof words);
	hash[0] = digest.low64;
	hash[1] = digest.high64;
	free(essence);
}

static void add_final(struct trial *trial)
{
	struct results *results = trial->results;
	uint64_t hash[2];
	uint32_t i = 0;

	if (trial->exact)
		world_hash_settled(trial->stage.world, hash);
	else
		hash_essences(trial, hash);
	hash[0] += trial->breached;
	while (i < results->final_count && memcmp(results->finals[i], hash, sizeof hash) != 0)
		i++;
	ALWAYS(i < FINALS_MAX);
	results->final_count += i == results->final_count;
	memcpy(results->finals[i], hash, sizeof hash);
}

/* ---- a plain enumeration ---- */

static struct known *find_known(struct trial *trial)
{
	uint64_t hash[2];
	XXH128_hash_t judge = XXH3_128bits(trial->stage.check, trial->judge_counts ? trial->stage.check_bytes : 0);
	uint32_t at;

	world_hash(trial->stage.world, hash);
	hash[0] ^= judge.low64 + trial->breached;
	hash[1] ^= judge.high64;
	for (at = (uint32_t)hash[0] % trial->known_room; trial->known[at].ways; at = (at + 1) % trial->known_room)
		if (memcmp(trial->known[at].hash, hash, sizeof hash) == 0)
			return &trial->known[at];
	memcpy(trial->known[at].hash, hash, sizeof hash);
	return &trial->known[at];
}

static bool goes_on(struct trial *trial)
{
	return world_step(trial->stage.world) <= trial->event && stage_advance(&trial->stage);
}

static uint64_t count_from_here(struct trial *trial);

/* Every answer to what is asked here; the last that can be raised is, until none can be. */
static uint64_t count_from_fork(struct trial *trial, const struct stage_copy *here, bool breached)
{
	uint32_t taken[QUESTIONS_MAX] = {0}, asked[QUESTIONS_MAX], last = 1;
	struct choice_list list = {.taken = taken, .asked = asked, .asked_capacity = QUESTIONS_MAX};
	uint64_t ways = 0;

	while (last && trial->known_count <= trial->known_limit) {
		list.asked_count = 0;
		stage_restore(&trial->stage, here);
		trial->breached = breached;
		world_choose(trial->stage.world, choice_from_list(&list));
		ALWAYS(goes_on(trial) && list.asked_count > 0 && list.asked_count <= QUESTIONS_MAX);
		trial->results->runs++;
		for (last = list.asked_count; last && taken[last - 1] + 1 == asked[last - 1]; last--)
			;
		ways += count_from_here(trial);
		if (!last)
			break;
		taken[last - 1]++;
		memset(taken + last, 0, (QUESTIONS_MAX - last) * sizeof *taken);
		list.taken_count = last;
	}
	return ways;
}

static uint64_t count_from_here(struct trial *trial)
{
	struct choice_list nothing = {0};
	struct stage_copy here = {0};
	struct known *known;
	bool breached;
	uint64_t ways;

	do {
		stage_save(&trial->stage, &here);
		breached = trial->breached;
		world_choose(trial->stage.world, choice_from_list(&nothing));
		if (!goes_on(trial)) {
			add_final(trial);
			stage_copy_free(&here);
			return 1;
		}
	} while (nothing.asked_count == 0);
	stage_restore(&trial->stage, &here);
	trial->breached = breached;
	known = find_known(trial);
	ways = known->ways;
	if (!ways && ++trial->known_count <= trial->known_limit) {
		ways = count_from_fork(trial, &here, breached);
		stage_restore(&trial->stage, &here);
		trial->breached = breached;
		find_known(trial)->ways = ways;
	}
	stage_copy_free(&here);
	return ways;
}

/* False: it has more forks than the limit. */
static bool enumerate(struct trial *trial, struct results *results)
{
	memset(results, 0, sizeof *results);
	memset(trial->known, 0, trial->known_room * sizeof *trial->known);
	trial->known_count = 0;
	trial->results = results;
	trial->judging = true;
	trial->breached = false;
	world_halt(trial->stage.world, false);
	stage_restore(&trial->stage, &trial->start);
	results->ways = count_from_here(trial);
	return trial->known_count <= trial->known_limit;
}

/* ---- as exploration does it ---- */

static void interleave(struct trial *trial, uint32_t bits, struct results *results)
{
	struct interleaver *interleaver = interleaver_create(trial->exact, 0);
	struct explore_interleavings done;

	memset(results, 0, sizeof *results);
	trial->results = results;
	trial->judging = true;
	world_choose(trial->stage.world, interleaver_choice(interleaver));
	interleaver_trust(interleaver, bits);
	interleaver_begin(interleaver, &trial->stage, &trial->start, trial->event, 1u << 24);
	while (interleaver_next(interleaver)) {
		trial->breached = false;
		if (interleaver_run(interleaver, &trial->breached))
			add_final(trial);
	}
	done = interleaver_done(interleaver);
	assert_int_equal(done.dropped, 0);
	results->ways = done.ways;
	results->runs = done.runs;
	interleaver_destroy(interleaver);
}

/* ---- random cases ---- */

static void open_world(struct trial *trial)
{
	struct scenario *scenario = &trial->scenario;

	stage_open(&trial->stage,
		   &(struct stage_plan){
			   .scenario = scenario, .choice = choice_token, .report = take_verdict, .ctx = trial});
	while (world_step(trial->stage.world) < trial->event)
		ALWAYS(stage_advance(&trial->stage));
	stage_save(&trial->stage, &trial->start);
}

static const struct step *first_of(const struct events *events, enum verb verb)
{
	uint32_t i = 0;

	while (events->steps[i].verb != verb)
		ALWAYS(++i < events->count);
	return &events->steps[i];
}

/* verbs: of what comes before and of the event; NULL: random ones. */
static void open_trial(struct trial *trial, const char *cluster, uint64_t *random, const enum verb *verbs,
		       uint32_t before)
{
	char text[512], message[1024] = "";
	struct scenario *scenario = &trial->scenario;

	snprintf(text, sizeof text, "scenario: s\ncluster: %s\nsteps: [{start: all}]\n", cluster);
	if (scenario_parse(text, strlen(text), "interleave_test.yaml", &trial->set, message, sizeof message) != 0)
		fail_msg("%s", message);
	*scenario = trial->set.scenarios[0];
	events_make_for(&trial->events, scenario, events_called_for(scenario));
	/* as an explorer has it: who can make no call is not there */
	scenario->client_count = trial->exact || events_called_for(scenario) ? scenario->node_count : 0;
	scenario->clients = trial->clients;
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		trial->clients[node] = (struct scenario_client){.name = EXPLORE_CLIENT, .node = node};
		trial->all[node] = node;
	}
	trial->event = 1 + before;
	scenario->steps = trial->steps;
	scenario->step_count = before + 3;
	trial->steps[0] = (struct step){
		.verb = VERB_START, .together = true, .settle = true, .nodes = {scenario->node_count, trial->all}};
	for (uint32_t i = 1; i <= trial->event; i++)
		trial->steps[i] = verbs ? *first_of(&trial->events, verbs[i - 1])
					: trial->events.steps[rng_below(random, trial->events.count)];
	trial->steps[trial->event + 1] = (struct step){.verb = VERB_NONE, .settle = true};
	open_world(trial);
}

static void close_trial(struct trial *trial)
{
	stage_close(&trial->stage);
	stage_copy_free(&trial->start);
	events_free(&trial->events);
	scenario_free(&trial->set);
}

static const char *const clusters[] = {
	"{nodes: 2}",
	"{nodes: 2, quorum: {two_node: 1}}",
	"{nodes: 2, quorum: {wait_for_all: 1}}",
	"{nodes: 2, quorum: {device: {model: net, votes: 1}}}",
	"{nodes: 2, quorum: {auto_tie_breaker: 1}}",
	"{nodes: 2, quorum: {last_man_standing: 1}}",
	"{nodes: 3}",
	"{nodes: 3, quorum: {two_node: 1}}",
	"{nodes: 3, quorum: {wait_for_all: 1}}",
	"{nodes: 3, quorum: {last_man_standing: 1, wait_for_all: 1}}",
	"{nodes: 3, quorum: {allow_downscale: 1}}",
	("{nodes: [{nodeid: 1, quorum_votes: 3}, {nodeid: 2, quorum_votes: 2}, {nodeid: 3, quorum_votes: 2}], "
	 "quorum: {auto_tie_breaker: 1, wait_for_all: 1}}"),
	"{nodes: 4}",
	"{nodes: 4, quorum: {auto_tie_breaker: 1}}",
	"{nodes: 4, quorum: {last_man_standing: 1, auto_tie_breaker: 1}}",
	"{nodes: 4, quorum: {expected_votes_tracking: 1}}",
};
#define CLUSTERS (sizeof clusters / sizeof *clusters)

static bool has_final(const struct results *results, const uint64_t hash[2])
{
	for (uint32_t i = 0; i < results->final_count; i++)
		if (memcmp(results->finals[i], hash, sizeof results->finals[i]) == 0)
			return true;
	return false;
}

static bool same_results(const struct results *a, const struct results *b)
{
	for (uint32_t i = 0; i < a->final_count; i++)
		if (!has_final(b, a->finals[i]))
			return false;
	return a->final_count == b->final_count && a->ways == b->ways &&
	       memcmp(a->shown, b->shown, sizeof a->shown) == 0;
}

static uint32_t cases(void)
{
	if (getenv("INTERLEAVE_CASES"))
		return (uint32_t)atoi(getenv("INTERLEAVE_CASES"));
	return 12 / one_in(12) * CLUSTERS;
}

static void all_that_can_come_is_found(void **unused)
{
	static struct known known[KNOWN_MAX];
	static struct results plain, quick;
	uint64_t random = rng_stream(1, 0), ways = 0, plain_runs = 0, runs = 0;
	uint32_t compared = 0, unsound = 0, skipped = 0;

	(void)unused;
	for (uint32_t i = 0; i < cases(); i++) {
		struct trial trial = {.known = known,
				      .known_room = KNOWN_MAX,
				      .known_limit = 5000,
				      .judge_counts = true,
				      .exact = i / CLUSTERS % 2 != 0};

		open_trial(&trial, clusters[i % CLUSTERS], &random, NULL,
			   (uint32_t)rng_below(&random, BEFORE_MAX + 1));
		if (enumerate(&trial, &plain)) {
			interleave(&trial, 128, &quick);
			if (!same_results(&plain, &quick))
				fail_msg("case %u, %s: %llu ways to %u states, but %llu to %u", i,
					 clusters[i % CLUSTERS], (unsigned long long)plain.ways, plain.final_count,
					 (unsigned long long)quick.ways, quick.final_count);
			ways += quick.ways;
			plain_runs += plain.runs;
			runs += quick.runs;
			compared++;
			interleave(&trial, 3, &quick);
			unsound += !same_results(&plain, &quick);
		} else {
			skipped++;
		}
		close_trial(&trial);
	}
	print_message("%u cases, %u more too large: %llu ways, %llu runs of the plain enumeration, %llu here; "
		      "%u noticed unsound\n",
		      compared, skipped, (unsigned long long)ways, (unsigned long long)plain_runs,
		      (unsigned long long)runs, unsound);
	assert_true(compared > cases() / 2);
	assert_true(runs < plain_runs);
	assert_true(unsound > 0);
}

/* So many that they are known apart by the world alone; 17 s each, so only when INTERLEAVE_CASES asks for more. */
static void two_nodes_come_together(void **unused)
{
	static const char *const pairs[] = {"{nodes: 2, quorum: {wait_for_all: 1}}",
					    "{nodes: 2, quorum: {auto_tie_breaker: 1}}"};
	static const enum verb split_and_heal[] = {VERB_PARTITION, VERB_HEAL};
	static struct results plain, quick;

	(void)unused;
	if (!getenv("INTERLEAVE_CASES"))
		skip();
	for (uint32_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
		struct trial trial = {.known_room = MANY_KNOWN, .known_limit = MANY_KNOWN / 2};

		trial.known = allocate(MANY_KNOWN, sizeof *trial.known);
		open_trial(&trial, pairs[i], NULL, split_and_heal, 1);
		assert_true(enumerate(&trial, &plain));
		interleave(&trial, 128, &quick);
		print_message("%s: %llu ways, %u forks and %llu runs of the plain enumeration, %llu runs here\n",
			      pairs[i], (unsigned long long)quick.ways, trial.known_count,
			      (unsigned long long)plain.runs, (unsigned long long)quick.runs);
		assert_true(same_results(&plain, &quick));
		close_trial(&trial);
		free(trial.known);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(all_that_can_come_is_found),
		cmocka_unit_test(two_nodes_come_together),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
