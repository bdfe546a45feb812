/*
 * A run out of random numbers: its traits, its faults, the end of all faults.
 */
#include "sim/search/swarm/draw.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/version_1.h"
#include "sim/scenario/write_conf.h"
#include "sim/scenario/write_scenario.h"
#include "sim/search/explore/event_script.h"
#include "sim/search/swarm/draw_parts.h"

enum drawn_fault {
	FAULT_CRASH,
	FAULT_STOP,
	FAULT_RESTART, /* faster than the others notice */
	FAULT_PAUSE,
	FAULT_PARTITION,
	FAULT_ONE_WAY, /* one direction of one path is cut */
	FAULT_LOSSY,
	FAULT_RELOAD,
	FAULT_CANCEL_WAIT_FOR_ALL,
	FAULT_WAIT,
	FAULT_COUNT
};

#define UDPU_ONE_IN 4u
#define STEPS_PER_EVENT 2u
#define STEPS_PER_EPISODE 9u
#define STARTING_NS (1000 * SCENARIO_MS)
#define STEPS_BESIDE 20u                   /* start, first uses of clients, the end of all faults */
#define REST_NS (120000 * SCENARIO_MS)     /* beyond every timer's default */
#define LOSSY_REST_NS (5000 * SCENARIO_MS) /* where packets are lost, and the cluster may not settle for minutes */

static size_t steps_max(const struct draw_options *options)
{
	const size_t nodes = options->base ? options->base->node_count : options->nodes_max;
	const size_t devices = options->base ? 0 : nodes; /* that clients play */

	if (options->real)
		return STEPS_PER_EPISODE * options->events_max + STEPS_BESIDE;
	return (STEPS_PER_EVENT + RARE_STEPS_PER_EVENT(devices)) * options->events_max + STEPS_BESIDE +
	       RARE_STEPS_AT_START(devices);
}

static void *take_dirty(struct draw *draw, size_t count, size_t size)
{
	size_t bytes = (count * size + 15) & ~(size_t)15;
	void *memory = draw->memory + draw->used;

	ALWAYS(draw->room - draw->used >= bytes);
	draw->used += bytes;
	return memory;
}

void *draw_take(struct draw *draw, size_t count, size_t size)
{
	return memset(take_dirty(draw, count, size), 0, count * size);
}

uint32_t draw_byte_below(struct choice_bytes *bytes, uint32_t n)
{
	uint32_t value = 0;

	for (uint32_t range = n - 1; range; range >>= 8) {
		if (!bytes->size)
			return n - 1;
		value = value << 8 | *bytes->bytes++;
		bytes->size--;
	}
	return value % n;
}

static bool is_of_version_1(const struct draw *draw)
{
	return draw->run && draw->run->is_of_version_1;
}

uint64_t draw_meeting_ns(const struct draw *draw, bool follows_start)
{
	const struct scenario *scenario = &draw->drawn.scenario;
	const struct knet_settings settings = knet_settings_with(knet_settings_of_file(NULL, 0), &scenario->totem);
	const struct knet_times knet = knet_times(&settings, scenario_token_ms(scenario));
	const uint64_t setup_ns = follows_start ? (KNET_SETUP_MS + KNET_CHECK_MS) * SCENARIO_MS : 0;

	if (!scenario_has_knet(scenario) || draw->options->real || is_of_version_1(draw))
		return 0;
	return (knet.pongs - 1) * knet.period_ns + (setup_ns > knet.period_ns ? setup_ns : knet.period_ns) +
	       scenario->totem.join_ms * SCENARIO_MS;
}

static uint64_t merge_ns(const struct draw *draw)
{
	const uint32_t count = draw->drawn.scenario.step_count; /* with the step that is being drawn */
	const uint64_t with_knet_ns = draw_meeting_ns(draw, count > 1 && draw->steps[count - 2].verb == VERB_START);

	return with_knet_ns ? with_knet_ns : 200000000;
}

/* At once, in the midst of the sync after a join or a merge, soon, or late. */
static uint64_t moment_ns(struct draw *draw)
{
	switch (draw_below(draw, 6)) {
	case 0:
		return 0;
	case 1:
		return 4000ull * draw_below(draw, 256);
	case 2:
		return 50000000 + 4000ull * draw_below(draw, 256);
	case 3:
		return merge_ns(draw) + 4000ull * draw_below(draw, 256);
	case 4:
		return 10000000ull * draw_below(draw, 256);
	default:
		return 100000000ull * draw_below(draw, draw->options->real ? 40 : 150);
	}
}

static void rest_lossy(const struct draw *draw, struct step *step)
{
	if (!step->settle)
		return;
	step->settle = false;
	step->has_after = true;
	step->after_ns = draw->options->real ? LOSSY_REST_NS / 2 : LOSSY_REST_NS;
}

/* May a real daemon still be starting? Whether a client gets a connection then is a race that no rule decides. */
static bool follows_start(const struct draw *draw, const struct step *step)
{
	while (draw->options->real && step-- > draw->steps) {
		if (step->verb == VERB_START)
			return true;
		if (step->settle || step->after_ns >= STARTING_NS)
			return false;
	}
	return false;
}

struct step *draw_step(struct draw *draw, enum verb verb)
{
	struct scenario *scenario = &draw->drawn.scenario;
	struct step *step = memset(&draw->steps[scenario->step_count++], 0, sizeof *step);

	step->verb = verb;
	step->at = (struct position){scenario->step_count, 1};
	step->settle = draw_below(draw, 8) >= draw->hurry || (verb_is_call(verb) && follows_start(draw, step));
	if (!step->settle) {
		step->has_after = true;
		step->after_ns = moment_ns(draw);
	}
	if (draw->loses)
		rest_lossy(draw, step);
	return step;
}

/* ---- machines ---- */

void draw_one_node(struct draw *draw, struct step *step, uint32_t node)
{
	step->nodes.index = draw_take(draw, 1, sizeof *step->nodes.index);
	step->nodes.index[0] = node;
	step->nodes.count = 1;
}

static void draw_end_of(struct draw *draw, uint32_t node, enum verb verb)
{
	struct step *step = draw_step(draw, verb);

	draw_one_node(draw, step, node);
	step->wipe = draw_one_in(draw, 12);
	draw_stop_method(draw, step);
	draw->up[node] = draw->paused[node] = false;
}

static void draw_start(struct draw *draw, uint32_t node)
{
	draw_one_node(draw, draw_step(draw, VERB_START), node);
	draw->up[node] = true;
}

static void draw_restart(struct draw *draw, uint32_t node)
{
	struct step *step;

	draw_end_of(draw, node, draw_one_in(draw, 3) ? VERB_STOP : VERB_CRASH);
	draw_start(draw, node);
	step = &draw->steps[draw->drawn.scenario.step_count - 1];
	step->settle = false;
	step->has_after = true;
	step->after_ns = 1000000ull * draw_below(draw, 500);
}

/* Up nodes are hit, others come back. */
static void draw_machine(struct draw *draw, enum drawn_fault fault)
{
	uint32_t node = draw_below(draw, draw->drawn.scenario.node_count);

	if (draw->paused[node]) {
		draw_one_node(draw, draw_step(draw, VERB_RESUME), node);
		draw->paused[node] = false;
	} else if (!draw->up[node])
		draw_start(draw, node);
	else if (fault == FAULT_RESTART)
		draw_restart(draw, node);
	else if (fault == FAULT_PAUSE) {
		draw_one_node(draw, draw_step(draw, VERB_PAUSE), node);
		draw->paused[node] = true;
	} else
		draw_end_of(draw, node, fault == FAULT_STOP ? VERB_STOP : VERB_CRASH);
}

/* ---- network ---- */

static void draw_heal(struct draw *draw)
{
	draw->loses = draw->drawn.scenario.network.loss_ppm != 0;
	(void)draw_step(draw, VERB_HEAL);
	draw->apart = false;
}

void draw_partition(struct draw *draw, bool has_server)
{
	uint32_t nodes = draw->drawn.scenario.node_count, count = 2 + draw_one_in(draw, 4);
	struct step *step = draw_step(draw, VERB_PARTITION);
	struct index_list *groups = draw_take(draw, count + 1, sizeof *groups);
	uint32_t used = 0;

	for (uint32_t i = 0; i < count; i++)
		groups[i].index = draw_take(draw, nodes, sizeof *groups[i].index);
	for (uint32_t i = 0; i < nodes; i++) {
		struct index_list *group = &groups[draw_below(draw, count)];

		group->index[group->count++] = i;
	}
	for (uint32_t i = 0; i < count; i++)
		if (groups[i].count)
			groups[used++] = groups[i];
	step->groups = groups;
	step->server = has_server;
	step->server_group = has_server ? draw_below(draw, used + 1) : 0;
	step->group_count = used + (has_server && step->server_group == used); /* by itself */
	draw->apart = true;
}

static void draw_link(struct draw *draw, bool cut)
{
	uint32_t nodes = draw->drawn.scenario.node_count;
	struct step *step;

	if (nodes < 2)
		return;
	step = draw_step(draw, VERB_LINK);
	step->link_from = draw_below(draw, nodes);
	step->link_to = (step->link_from + 1 + draw_below(draw, nodes - 1)) % nodes;
	step->link_has_up = cut;
	step->link_has_loss = !cut;
	step->link_loss_ppm = cut ? 0 : 10000 * (1 + draw_below(draw, 60));
	if (!cut && draw_one_in(draw, 2)) {
		step->link_has_latency = true;
		step->link_latency_ns = 100000ull * (1 + draw_below(draw, 200));
	}
	draw->apart = true;
	draw->loses = draw->loses || !cut;
}

/* ---- administrators ---- */

void draw_new_files(struct draw *draw, struct step *step, const struct vq_config *config)
{
	uint32_t nodes = draw->drawn.scenario.node_count;
	const struct vq_config **files = draw_take(draw, nodes, sizeof *files);

	for (uint32_t i = 0; i < nodes; i++)
		files[i] = config ? config : draw->drawn.scenario.nodes[i].config;
	step->configs = files;
	step->nodes.index = draw_take(draw, nodes, sizeof *step->nodes.index);
	for (uint32_t i = 0; i < nodes; i++)
		step->nodes.index[step->nodes.count++] = i;
}

/* Sometimes on some nodes only. */
static void draw_reload(struct draw *draw)
{
	struct step *step = draw_step(draw, VERB_RELOAD);

	draw_new_files(draw, step, draw_reloaded(draw, draw->drawn.scenario.nodes[0].config));
	if (draw_one_in(draw, 3))
		step->nodes.count = 1 + draw_below(draw, step->nodes.count);
	draw->reloaded = true;
}

/* ---- a run ---- */

static void draw_event(struct draw *draw)
{
	enum drawn_fault fault = (enum drawn_fault)draw_below(draw, FAULT_COUNT);

	if (draw->calls && draw_one_in(draw, 3) && draw_call(draw))
		return;
	if (draw->options->real && draw_episode(draw))
		return;
	if (draw->served_faults && draw_one_in(draw, 2) && draw_served_fault(draw))
		return;
	while (!(draw->faults >> fault & 1))
		fault = (enum drawn_fault)((fault + 1) % FAULT_COUNT);
	switch (fault) {
	case FAULT_PARTITION:
	case FAULT_ONE_WAY:
	case FAULT_LOSSY:
		if (draw->apart && draw_one_in(draw, 3))
			draw_heal(draw);
		else if (fault == FAULT_PARTITION)
			draw_partition(draw, false);
		else
			draw_link(draw, fault == FAULT_ONE_WAY);
		break;
	case FAULT_RELOAD:
		draw_reload(draw);
		break;
	case FAULT_CANCEL_WAIT_FOR_ALL:
		draw_one_node(draw, draw_step(draw, VERB_CANCEL_WAIT_FOR_ALL),
			      draw_below(draw, draw->drawn.scenario.node_count));
		break;
	case FAULT_WAIT:
		draw_step(draw, VERB_WAIT)->wait_ns =
			SCENARIO_MS * (100ull << draw_below(draw, draw->options->real ? 8 : 10));
		break;
	default:
		draw_machine(draw, fault);
	}
}

/* votesim 1 drew no such fault for a user's cluster with knet. */
static bool fails_one_way(const struct draw *draw)
{
	struct scenario base;

	if (draw->options->real) /* with udpu it is a known defect */
		return scenario_has_knet(&draw->drawn.scenario);
	if (!draw->options->base || !is_of_version_1(draw))
		return true;
	base = *draw->options->base;
	version_1_pin(&base);
	return !scenario_has_knet(&base);
}

/* Those of events. An administrator's changes are rare: after them little is judged. */
static void draw_event_traits(struct draw *draw)
{
	static const uint32_t hurries[] = {0, 0, 1, 4, 7};

	draw->hurry = hurries[draw_below(draw, 5)];
	draw->faults = draw_below(draw, 1u << FAULT_COUNT) & ~(1u << FAULT_RELOAD | 1u << FAULT_CANCEL_WAIT_FOR_ALL);
	if (draw->options->real)
		draw_episode_traits(draw);
	else if (draw_one_in(draw, 8) && !draw->options->no_administrator)
		draw->faults |= 1u << FAULT_RELOAD;
	if (draw_one_in(draw, 16) && !draw->options->no_administrator)
		draw->faults |= 1u << FAULT_CANCEL_WAIT_FOR_ALL;
	if (!fails_one_way(draw))
		draw->faults &= ~(1u << FAULT_ONE_WAY);
	if (!(draw->faults & (1u << FAULT_CRASH | 1u << FAULT_STOP | 1u << FAULT_RESTART | 1u << FAULT_PARTITION)))
		draw->faults |= 1u << FAULT_PARTITION;
}

static void draw_traits(struct draw *draw)
{
	struct choice_rates *rates = &draw->drawn.rates;
	bool plain = draw_one_in(draw, 4);

	draw_event_traits(draw);
	for (uint32_t i = 0; i < CHOOSE_CALLER; i++)
		if (i != CHOOSE_PACKET) /* simulated daemons send none */
			rates->one_in[i] = plain || draw_one_in(draw, 2) ? 0 : 1u << draw_below(draw, 5);
	for (uint32_t i = CHOOSE_CALLER; i < CHOOSE_KIND_COUNT; i++) /* races, too, decide who forms a ring */
		rates->one_in[i] = rates->one_in[CHOOSE_MOVE];
	if (draw_one_in(draw, 8) && !(draw->options->real && draw->options->base) && draw->focus != FOCUS_MESSAGES) {
		draw->drawn.scenario.network.jitter_ns = 1000ull << draw_below(draw, 12);
		draw->drawn.scenario.network.loss_ppm = draw_one_in(draw, 2) ? 1000u << draw_below(draw, 8) : 0;
	}
	if (draw->options->real)
		draw_real_traits(draw);
	draw->loses = draw->drawn.scenario.network.loss_ppm != 0;
}

void draw_all_nodes(struct draw *draw, struct step *step)
{
	uint32_t nodes = draw->drawn.scenario.node_count;

	step->nodes.index = draw_take(draw, nodes, sizeof *step->nodes.index);
	while (step->nodes.count < nodes) {
		step->nodes.index[step->nodes.count] = step->nodes.count;
		step->nodes.count++;
	}
}

static void start_all(struct draw *draw, struct step *step)
{
	step->together = draw->loses; /* else each waits until the cluster has settled with the one before */
	draw_all_nodes(draw, step);
	for (uint32_t i = 0; i < step->nodes.count; i++)
		draw->up[i] = true;
}

/* All at once, or (so that there is some way to see them boot apart) one after the other, or without the last. */
static void draw_boot(struct draw *draw)
{
	struct step *step = draw_step(draw, VERB_START);

	step->settle = true;
	step->has_after = false;
	step->after_ns = 0;
	if (draw->loses)
		rest_lossy(draw, step);
	start_all(draw, step);
	step->together = !draw_one_in(draw, 8) || draw->loses;
	if (step->nodes.count > 1 && draw_one_in(draw, 8))
		draw->up[--step->nodes.count] = false;
}

static void expect_quorum(struct draw *draw, struct step *step)
{
	uint32_t nodes = draw->drawn.scenario.node_count;
	struct node_truth *truths = draw_take(draw, nodes, sizeof *truths);

	for (uint32_t i = 0; i < nodes; i++)
		truths[i] = (struct node_truth){.at = step->at, .node = i, .quorate = true};
	step->expect = (struct expectation){.at = step->at, .quorate_count = nodes, .quorate = truths};
}

static void resume_and_heal(struct draw *draw)
{
	uint32_t nodes = draw->drawn.scenario.node_count, paused = 0;
	struct step *step;

	for (uint32_t i = 0; i < nodes; i++)
		paused += draw->paused[i];
	if (paused) {
		step = draw_step(draw, VERB_RESUME);
		step->nodes.index = draw_take(draw, nodes, sizeof *step->nodes.index);
		for (uint32_t i = 0; i < nodes; i++)
			if (draw->paused[i])
				step->nodes.index[step->nodes.count++] = i;
	}
	memset(draw->paused, 0, nodes * sizeof *draw->paused);
	if (draw->apart)
		draw_heal(draw);
}

void draw_recovery(struct draw *draw)
{
	uint32_t nodes = draw->drawn.scenario.node_count;
	struct index_list down = {0, draw_take(draw, nodes, sizeof *down.index)};
	struct step *step;

	resume_and_heal(draw);
	for (uint32_t i = 0; i < nodes; i++) {
		if (!draw->up[i])
			down.index[down.count++] = i;
		draw->up[i] = true;
	}
	if (!down.count)
		return;
	step = draw_step(draw, VERB_START);
	step->nodes = down;
	step->together = down.count > 1;
}

static void end_all_faults(struct draw *draw)
{
	struct step *step;

	draw->hurry = 0;
	draw->drawn.faults_end = draw->drawn.scenario.step_count;
	if (draw->options->real) { /* the rules for real daemons say what must come of it */
		const struct totem_times times = totem_times(draw->totem ? draw->totem : &draw->drawn.scenario.totem,
							     draw->drawn.scenario.node_count);

		draw_recovery(draw);
		draw_served_end(draw);
		draw_step(draw, VERB_WAIT)->wait_ns = (times.token_ms + times.consensus_ms) * SCENARIO_MS;
		return;
	}
	resume_and_heal(draw);
	if (draw->reloaded)
		draw_new_files(draw, draw_step(draw, VERB_RELOAD), NULL);
	start_all(draw, draw_step(draw, VERB_START));
	draw_served_end(draw);
	step = draw_step(draw, VERB_WAIT);
	if (draw->drawn.scenario.network.loss_ppm) { /* chance goes on to break rings: nothing can be expected */
		step->wait_ns = LOSSY_REST_NS;
		return;
	}
	step->wait_ns = REST_NS;
	expect_quorum(draw, step);
}

static void take_base(struct draw *draw, const struct scenario *base)
{
	struct scenario *scenario = &draw->drawn.scenario;

	scenario->capacity = base->capacity;
	scenario->node_count = base->node_count;
	scenario->nodes = base->nodes;
	scenario->nodelist_count = base->nodelist_count;
	scenario->quirks_off = base->quirks_off;
	scenario->version = base->version;
	scenario->totem = base->totem;
	scenario->refusal = base->refusal;
	scenario->network = base->network;
	scenario->device = served_device(base);
	scenario->conf = draw->options->real || scenario_has_build_settings(base) ? base->conf : NULL;
	if (!scenario->conf && !is_of_version_1(draw))
		scenario->totem = scenario_standalone_totem(base);
}

static bool goes_on(const struct draw *draw)
{
	return !draw->bytes || draw->bytes->size > 0;
}

static uint64_t stream_of(uint64_t seed, uint64_t run)
{
	uint64_t stream = rng_stream(seed, 0) + run * 0xda942042e4dd58b5u;

	return rng_next(&stream);
}

/* From here on the story is its own. Returns how many events it has. */
static uint32_t begin_part(struct draw *draw, uint64_t run, uint32_t events)
{
	draw->random = stream_of(draw->seed, run);
	draw_event_traits(draw);
	return events + 1 + draw_below(draw, draw->options->events_max - events);
}

static void draw_events(struct draw *draw, uint32_t count)
{
	uint32_t *steps_after = draw_take(draw, draw->options->events_max + 1, sizeof *steps_after), part = 0, done;

	draw->drawn.steps_after = steps_after;
	for (done = 0;; done++) {
		steps_after[done] = draw->drawn.scenario.step_count;
		while (draw->run && part + 1 < draw->run->count && draw->run->parts[part].until == done)
			count = begin_part(draw, draw->run->parts[++part].run, done);
		if (!goes_on(draw) || (done >= count && !(draw->run && part + 1 < draw->run->count)))
			break;
		if (!done && focus_has_episode(draw))
			draw_focus_episode(draw);
		else
			draw_event(draw);
		draw_rare_event(draw);
	}
	draw->drawn.event_count = done;
}

/* It takes no random number, so that the rest of a stored run stays the same. */
static void draw_transport(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;

	if (is_of_version_1(draw))
		version_1_pin(scenario);
	else if (!draw->options->base)
		totem_set_transport(&scenario->totem,
				    draw->drawn.seed % UDPU_ONE_IN ? TRANSPORT_KNET : TRANSPORT_UDPU);
}

static const struct drawn *draw_story(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;
	uint32_t events;

	draw->apart = draw->reloaded = draw->server_is_down = draw->server_is_paused = false;
	draw->served_faults = 0;
	draw->focus = draw->options->real && draw->run ? focus_of_run(draw->run->parts[0].run) : FOCUS_NONE;
	if (draw->options->real) {
		scenario->preemption = draw->options->real->preemption;
		scenario->daemons = draw->options->real->daemons;
		scenario->daemon_features = draw->options->real->daemon_features;
	}
	if (draw->options->base)
		take_base(draw, draw->options->base);
	else
		draw_cluster(draw);
	if (!draw->options->real)
		draw_transport(draw);
	draw_rare_cluster(draw);
	draw->file = scenario->nodes[0].config;
	draw->totem = NULL;
	draw_traits(draw);
	draw_served_traits(draw);
	events = 1 + draw_below(draw, draw->options->events_max);
	if (draw->options->real && events <= draw->options->events_max / 2) /* so that the boot pays off */
		events += draw->options->events_max / 4;
	events += focus_has_episode(draw) && events < draw->options->events_max;
	draw->up = draw_take(draw, scenario->node_count, sizeof *draw->up);
	draw->paused = draw_take(draw, scenario->node_count, sizeof *draw->paused);
	draw->fails = draw_take(draw, scenario->node_count, sizeof *draw->fails);
	draw->steps = take_dirty(draw, steps_max(draw->options), sizeof *draw->steps);
	scenario->steps = draw->steps;
	if (!draw->options->real || !draw_growing_boot(draw))
		draw_boot(draw);
	draw_clients(draw);
	draw_rare_clients(draw);
	draw_events(draw, events);
	end_all_faults(draw);
	if (draw->options->base) {
		draw->steps[0].always_after = scenario_always(draw->options->base);
		draw->steps[0].sometimes = scenario_sometimes(draw->options->base);
	}
	return &draw->drawn;
}

static void begin_anew(struct draw *draw, struct choice_bytes *bytes)
{
	struct scenario *scenario = &draw->drawn.scenario;

	draw->bytes = bytes;
	draw->run = NULL;
	draw->used = 0;
	memset(&draw->drawn, 0, sizeof draw->drawn);
	scenario->path = scenario->name = "swarm";
	scenario->description = scenario->variant = "";
}

const struct drawn *draw_run(struct draw *draw, uint64_t seed, const struct run_name *run)
{
	begin_anew(draw, NULL);
	draw->run = run;
	draw->seed = seed;
	draw->random = stream_of(seed, run->parts[0].run);
	draw->drawn.seed = rng_next(&draw->random);
	return draw_story(draw);
}

const struct drawn *draw_from_bytes(struct draw *draw, struct choice_bytes *bytes)
{
	begin_anew(draw, bytes);
	draw->drawn.seed = draw_below(draw, 256);
	return draw_story(draw);
}

struct draw *draw_open(const struct draw_options *options)
{
	struct draw *draw = allocate(1, sizeof *draw);
	size_t nodes = options->base ? options->base->node_count : options->nodes_max;
	size_t steps = steps_max(options);
	size_t lists = 4 * (nodes + 4) * (sizeof(struct node_truth) + sizeof(void *));

	draw->options = options;
	draw->room = 65536 + steps * (sizeof(struct step) + sizeof(struct vq_config) + sizeof(struct totem) + lists);
	draw->memory = allocate(1, draw->room);
	return draw;
}

void draw_close(struct draw *draw)
{
	if (!draw)
		return;
	free(draw->memory);
	free(draw);
}
