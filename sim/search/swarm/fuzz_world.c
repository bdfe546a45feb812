/*
 * Fuzzes the whole world: bytes draw a story as `votesim swarm` has them, and more
 * bytes make every choice in it. The first byte says which kind: one like those of
 * `votesim swarm`, with or without an administrator, or a wild one, in which anything goes.
 *
 * The oracles are the assertions of world, core and judge, and two of its own: a run
 * ends, and from a snapshot taken on the way it ends in the same state again; and the
 * judge: a breach is a crash, and comes with the scenario that shows it. Not so what real
 * corosync breaks, too (reports/results/explored.md).
 * VOTESIM_FUZZ_TRACE=1 shows scenario and trace of any input.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/check.h"
#include "sim/scenario/write_scenario.h"
#include "sim/stage/stage.h"
#include "sim/stage/trace.h"
#include "sim/search/swarm/draw.h"

struct run {
	const struct drawn *drawn;
	struct choice_bytes bytes;
	struct choice_recorder choices;
	bool again; /* what was judged before */
};

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* ---- choices ---- */

/* Bytes, but for packets' jitter and loss: those a scenario takes from its seed. */
static uint32_t choose_from_run(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct run *run = ctx;
	struct choice source = choice_plain;

	if (what != CHOOSE_JITTER && what != CHOOSE_LOSS)
		source = choice_from_bytes(&run->bytes);
	return source.choose(source.ctx, streams, n, what);
}

/* ---- judging ---- */

/* As a scenario that shows the same. */
static void show_story(struct run *run)
{
	struct scenario scenario = run->drawn->scenario;
	const char *unsaid;

	choice_recorder_sort(&run->choices);
	scenario.has_choices = true;
	scenario.choices = run->choices.made;
	scenario.choice_count = run->choices.count;
	scenario.has_seed = true;
	scenario.seed = run->drawn->seed;
	unsaid = scenario_write(&scenario, NULL, stderr);
	if (unsaid)
		fprintf(stderr, "the scenario cannot be written: %s\n", unsaid);
}

static bool registers_device(const struct scenario *scenario, uint32_t client)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == VERB_QDEVICE_REGISTER && scenario->steps[i].client == client)
			return true;
	return false;
}

static bool has_voteless_nodes(const struct vq_config *config)
{
	for (uint32_t i = 0; config && config->last_man_standing && i < config->node_count; i++)
		if (config->nodes[i].votes == 0)
			return true;
	return false;
}

/* When its window is over, last_man_standing expects a vote of each node, also of those that have none, at the start or after
 * a reload: `votesim run --real` shows the same. */
static bool counts_nodes_without_votes(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		if (has_voteless_nodes(scenario->nodes[i].config))
			return true;
		for (uint32_t k = 0; k < scenario->step_count; k++)
			if (scenario->steps[k].verb == VERB_RELOAD && scenario->steps[k].configs &&
			    has_voteless_nodes(scenario->steps[k].configs[i]))
				return true;
	}
	return false;
}

/* What real daemons do as well: two quorate parts, members of one ring that disagree, ties that are none, two
 * assertions, and a registration that is never answered (harness/conform/truth/BEHAVIOUR.md, 44 to 47, 58 and 59). */
static bool daemons_break(const struct run *run, const struct verdict *verdict)
{
	static const char *const rules[] = {"I1", "I2", "I3", "no-abort"};
	const char *rule = check_rules[verdict->rule].id;

	for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
		if (strcmp(rules[i], rule) == 0)
			return true;
	if (strcmp(rule, "I7") == 0 && counts_nodes_without_votes(&run->drawn->scenario))
		return true;
	return strcmp(rule, "answered") == 0 && registers_device(&run->drawn->scenario, verdict->client);
}

static void fail_on_breach(void *ctx, const struct verdict *verdict)
{
	struct run *run = ctx;

	if (verdict->kind != VERDICT_BREACH || daemons_break(run, verdict))
		return;
	show_story(run);
	fprintf(stderr, "%s, step %u: expected %s, got %s\n", check_rules[verdict->rule].id, verdict->step,
		verdict->expected, verdict->came);
	abort();
}

static void show(void *ctx, const struct world_view *view, const struct observation *observation)
{
	const struct run *run = ctx;
	struct trace trace;

	if (run->again)
		return;
	trace_init(&trace, &run->drawn->scenario, true, true, false);
	trace_observe(&trace, view, observation);
	fwrite(trace.text, 1, trace.size, stderr);
	trace_free(&trace);
}

/* ---- running ---- */

static uint32_t advance(struct stage *stage, uint32_t most)
{
	uint32_t advanced = 0;

	while (advanced < most && stage_advance(stage))
		advanced++;
	return advanced;
}

static void run_twice(struct stage *stage, struct run *run, uint32_t first)
{
	struct stage_copy copy = {0};
	struct choice_bytes there;
	uint64_t hash[2], again[2];

	advance(stage, first);
	stage_save(stage, &copy);
	there = run->bytes;
	ALWAYS(advance(stage, 1000000) < 1000000); /* a run ends */
	world_hash(stage->world, hash);
	run->again = true;
	stage_restore(stage, &copy);
	run->bytes = there;
	stage_run(stage);
	world_hash(stage->world, again);
	ALWAYS(memcmp(hash, again, sizeof hash) == 0);
	stage_copy_free(&copy);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
	static const struct draw_options options[] = {
		{.nodes_min = 1, .nodes_max = 5, .events_max = 8, .no_administrator = true},
		{.nodes_min = 1, .nodes_max = 5, .events_max = 16, .wild = true},
		{.nodes_min = 1, .nodes_max = 5, .events_max = 8},
	};
	static struct draw *draws[3];
	uint32_t kind = size ? bytes[0] & 1 ? 1 : bytes[0] & 2 : 0;
	struct run run = {0};
	struct observer story = {.ctx = &run, .observe = show};
	struct stage stage = {0};
	bool tells = getenv("VOTESIM_FUZZ_TRACE") != NULL;
	uint32_t first = size ? 4u * (bytes[0] & ~3u) : 0;

	if (!draws[kind])
		draws[kind] = draw_open(&options[kind]);
	if (size)
		run.bytes = (struct choice_bytes){bytes + 1, size - 1};
	run.drawn = draw_from_bytes(draws[kind], &run.bytes);
	run.choices.source = (struct choice){&run, choose_from_run};
	if (tells)
		show_story(&run);
	stage_open(&stage, &(struct stage_plan){.scenario = &run.drawn->scenario,
						.choice = choice_recorded(&run.choices),
						.seed = run.drawn->seed,
						.report = fail_on_breach,
						.ctx = &run,
						.observers = &story,
						.observer_count = tells});
	run_twice(&stage, &run, first);
	stage_close(&stage);
	free(run.choices.made);
	return 0;
}
