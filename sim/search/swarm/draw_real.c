/*
 * Events for real daemons, besides those of draw.c. Each is a short episode that leads up to one hard moment, since a
 * run is too expensive to wait until single faults happen to line up.
 */
#include <stdcountof.h>

#include "sim/conf/totem_options.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/write_conf.h"
#include "sim/search/swarm/draw_parts.h"
#include "sim/world/real/client_protocol.h"

#define SLOW_PATH_NS (2 * SCENARIO_MS)
#define PREEMPTED_MESSAGES_MAX 2u /* with more, a preempted run costs as much as ten others */

static uint32_t node_count(const struct draw *draw)
{
	return draw->drawn.scenario.node_count;
}

static bool has_knet(const struct draw *draw)
{
	return scenario_transport(&draw->drawn.scenario) == TRANSPORT_KNET;
}

/* The lowest node more often than others: it is the ring's representative. */
static uint32_t draw_node(struct draw *draw)
{
	return draw_one_in(draw, 4) ? 0 : draw_below(draw, node_count(draw));
}

static uint32_t draw_other_node(struct draw *draw, uint32_t node)
{
	return (node + 1 + draw_below(draw, node_count(draw) - 1)) % node_count(draw);
}

/* A step that begins when the cluster has settled. */
static struct step *settled_step(struct draw *draw, enum verb verb)
{
	uint32_t hurry = draw->hurry;
	struct step *step;

	draw->hurry = 0;
	step = draw_step(draw, verb);
	draw->hurry = hurry;
	return step;
}

static struct step *step_after(struct draw *draw, enum verb verb, uint64_t after_ns)
{
	struct step *step = draw_step(draw, verb);

	step->settle = false;
	step->has_after = true;
	step->after_ns = after_ns;
	return step;
}

uint32_t draw_peek_below(const struct draw *draw, uint32_t n)
{
	uint64_t stream = rng_stream(draw->random, draw->drawn.scenario.step_count);

	return (uint32_t)rng_below(&stream, n);
}

void draw_stop_method(struct draw *draw, struct step *step)
{
	if (draw->options->real && step->verb == VERB_STOP)
		step->via = (enum stop_method)draw_peek_below(draw, STOP_METHOD_COUNT);
	if (draw->options->real && step->verb == VERB_CRASH && step->wipe && draw_peek_below(draw, 3)) {
		step->wipe = false; /* a power loss can cost the ring id, too */
		step->unsynced = draw_peek_below(draw, 3) == 1 ? UNSYNCED_LOST : UNSYNCED_SOME;
		scenario_assume_writeback(&draw->drawn.scenario);
	}
}

/* Turns a crash into corosync-cfgtool -k. The next step has to wait until the cluster has settled. */
static void set_killer(struct step *step, uint32_t killer)
{
	step->process = step->has_killer = true;
	step->killer = killer;
}

static void draw_killer(const struct draw *draw, struct step *step)
{
	const uint32_t others = node_count(draw) - 1, drawn = draw_peek_below(draw, 2 * others);

	if (step->verb == VERB_CRASH && !draw->options->no_administrator && drawn < others)
		set_killer(step, (step->nodes.index[0] + 1 + drawn) % node_count(draw));
}

static struct step *on_node(struct draw *draw, struct step *step, uint32_t node)
{
	draw_one_node(draw, step, node);
	draw_stop_method(draw, step);
	if (step->verb != VERB_RESUME && step->verb != VERB_PAUSE)
		draw->up[node] = step->verb == VERB_START;
	draw->paused[node] = step->verb == VERB_PAUSE;
	return step;
}

/* Sets two groups: all other nodes, and this one. */
static void set_apart(struct draw *draw, struct step *step, uint32_t node)
{
	struct index_list *groups = draw_take(draw, 2, sizeof *groups);
	uint32_t *index = draw_take(draw, node_count(draw), sizeof *index);

	groups[0].index = index + 1;
	for (uint32_t i = 0; i < node_count(draw); i++)
		if (i != node)
			groups[0].index[groups[0].count++] = i;
	index[0] = node;
	groups[1] = (struct index_list){1, index};
	step->groups = groups;
	step->group_count = 2;
	draw->apart = true;
}

static void heal_after(struct draw *draw, uint64_t after_ns)
{
	draw->loses = draw->apart = false;
	(void)step_after(draw, VERB_HEAL, after_ns);
}

static const struct totem *totem_in_force(const struct draw *draw)
{
	return draw->totem ? draw->totem : &draw->drawn.scenario.totem;
}

static uint64_t token_ns(const struct draw *draw)
{
	return totem_times(totem_in_force(draw), node_count(draw)).token_ms * SCENARIO_MS;
}

/* From a tenth of the token timeout to four times as long. */
static uint64_t draw_duration_ns(struct draw *draw)
{
	return token_ns(draw) / 10 * (1 + draw_below(draw, 40));
}

/* ---- episodes; each begins with all nodes up and the network whole ---- */

/*
 * In a sync, a node sends about 6 packets for each member, or 4 with knet. The number before the sync varies: after a
 * start, knet first discovers the MTU.
 */
static void crash_after_packet(struct draw *draw, uint32_t node, bool has_started)
{
	struct step *step = on_node(draw, step_after(draw, VERB_CRASH, 0), node);
	uint32_t packets = 15 + 6 * node_count(draw);

	step->from_new_ring = !draw_one_in(draw, 3);
	if (step->from_new_ring)
		packets = (has_knet(draw) ? 4 : 6) * node_count(draw) + 1;
	else if (draw_one_in(draw, 3) || (has_started && has_knet(draw)))
		packets *= 4;
	step->packet = 1 + draw_below(draw, packets);
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

static void crash_during_rejoin(struct draw *draw)
{
	uint32_t node = draw_node(draw), how = draw_below(draw, 6);

	if (how == 0) {
		draw_killer(draw,
			    on_node(draw, settled_step(draw, draw_one_in(draw, 2) ? VERB_STOP : VERB_CRASH), node));
		(void)on_node(draw, settled_step(draw, VERB_START), node);
	} else if (how == 1) {
		(void)on_node(draw, settled_step(draw, VERB_PAUSE), node);
		(void)on_node(draw, settled_step(draw, VERB_RESUME), node);
	} else {
		set_apart(draw, settled_step(draw, VERB_PARTITION), node);
		(void)settled_step(draw, VERB_HEAL);
		draw->apart = false;
	}
	crash_after_packet(draw, draw_one_in(draw, 4) ? draw_other_node(draw, node) : node, how == 0);
}

/* A second node is lost while the others recover from the loss of the first. */
static void crash_during_leave(struct draw *draw)
{
	uint32_t node = draw_node(draw);

	(void)on_node(draw, settled_step(draw, draw_one_in(draw, 3) ? VERB_CRASH : VERB_STOP), node);
	crash_after_packet(draw, draw_other_node(draw, node), false);
}

/* If its own packets are late, the node hears the others before it has formed a ring of its own. */
static void restart_unnoticed(struct draw *draw)
{
	uint32_t node = draw_node(draw);
	bool delays = !has_knet(draw) && !draw_one_in(draw, 4);

	if (delays) {
		struct step *step = settled_step(draw, VERB_LINK);

		step->link_from = step->link_to = node;
		step->link_has_latency = true;
		step->link_latency_ns =
			4 * draw->drawn.scenario.network.latency_ns + (SCENARIO_MS << draw_below(draw, 3));
	}
	on_node(draw, delays ? step_after(draw, VERB_CRASH, 0) : draw_step(draw, VERB_CRASH), node)->process =
		draw_one_in(draw, 2);
	(void)on_node(draw, step_after(draw, VERB_START, token_ns(draw) / 10 * draw_below(draw, 12)), node);
	if (delays)
		heal_after(draw, token_ns(draw));
}

static void stop_and_start(struct draw *draw)
{
	uint32_t node = draw_node(draw), other = draw_other_node(draw, node);

	(void)on_node(draw, draw_step(draw, VERB_STOP), node);
	if (draw_one_in(draw, 3))
		(void)on_node(draw, step_after(draw, VERB_STOP, SCENARIO_MS * draw_below(draw, 4)), other);
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

static void kill_and_start(struct draw *draw)
{
	const uint32_t node = draw_node(draw), killer = draw_other_node(draw, node);

	set_killer(on_node(draw, settled_step(draw, VERB_CRASH), node), killer);
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

static void pause_and_resume(struct draw *draw)
{
	uint32_t node = draw_node(draw);

	on_node(draw, draw_step(draw, VERB_PAUSE), node)->freezes = draw_one_in(draw, 3);
	(void)on_node(draw,
		      draw_one_in(draw, 2) ? settled_step(draw, VERB_RESUME)
					   : step_after(draw, VERB_RESUME, draw_duration_ns(draw)),
		      node);
}

static void lose_packets(struct draw *draw)
{
	struct step *step = draw_step(draw, VERB_LINK);

	set_apart(draw, step, draw_node(draw));
	step->both_ways = !draw_one_in(draw, 3);
	step->link_has_loss = true;
	step->link_loss_ppm = 20000u << draw_below(draw, 5);
	draw->loses = true;
	if (draw_one_in(draw, 2))
		heal_after(draw, draw_duration_ns(draw));
}

/* The token passes, but large messages do not. knet adapts to a path that carries 576 bytes, but to none with less. */
static void limit_packet_size(struct draw *draw, uint32_t node)
{
	static const uint32_t mtus[] = {576, 1000, 1280, 1400}, knet_mtus[] = {440, 440, 520, 1000};
	struct step *step = draw_step(draw, VERB_LINK);

	set_apart(draw, step, node);
	step->both_ways = draw_one_in(draw, 2);
	step->link_has_mtu = true;
	step->link_mtu = (has_knet(draw) ? knet_mtus : mtus)[draw_below(draw, 4)];
	/* The token never rests while a frame is missing, and each rotation costs CPU time. */
	step->link_has_latency = draw->drawn.scenario.network.latency_ns < SLOW_PATH_NS;
	step->link_latency_ns = step->link_has_latency ? SLOW_PATH_NS : 0;
}

static void lose_large_packets(struct draw *draw)
{
	limit_packet_size(draw, draw_node(draw));
	heal_after(draw, draw_duration_ns(draw));
}

/* The next ring has to recover the fragments that one member lacks, or do without them. */
static void crash_amid_lost_fragments(struct draw *draw)
{
	const uint32_t receiver = draw_node(draw);
	const uint32_t node = draw_one_in(draw, 4) ? receiver : draw_other_node(draw, receiver);

	limit_packet_size(draw, receiver);
	(void)on_node(draw, step_after(draw, VERB_CRASH, SCENARIO_MS << draw_below(draw, 8)), node);
	heal_after(draw, token_ns(draw) / 4 * draw_below(draw, 4));
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

static void lose_one_link(struct draw *draw)
{
	uint32_t links = network_links(&draw->drawn.scenario);
	struct step *step;

	if (links < 2) {
		stop_and_start(draw);
		return;
	}
	step = draw_step(draw, VERB_LINK);
	set_apart(draw, step, draw_node(draw));
	step->both_ways = step->link_has_number = step->link_has_up = true;
	step->link_number = draw_below(draw, links);
	if (draw_one_in(draw, 2))
		heal_after(draw, draw_duration_ns(draw));
}

/* ---- reloads ---- */

static struct step *reload_all(struct draw *draw, const struct vq_config *config)
{
	struct step *step = settled_step(draw, VERB_RELOAD);

	draw_new_files(draw, step, config);
	step->totem = draw->totem;
	draw->file = config;
	return step;
}

/* A cluster that the user gave is reloaded unchanged. */
static void reload_settings(struct draw *draw)
{
	const struct scenario *scenario = &draw->drawn.scenario;
	const struct vq_config *config = draw->file, *first = scenario->nodes[scenario->node_count - 1].config;

	if (draw->options->base) {
		draw_new_files(draw, settled_step(draw, VERB_RELOAD), NULL);
		return;
	}
	if (draw_one_in(draw, 2) || config->device_model)
		draw->totem = draw_reloaded_totem(draw, totem_in_force(draw));
	else
		config = config != first && draw_one_in(draw, 2) ? first : draw_reloaded(draw, config);
	reload_all(draw, config);
}

static void change_cipher(struct draw *draw)
{
	draw->totem = draw_other_cipher(draw, totem_in_force(draw));
	reload_all(draw, draw->file);
}

static void remove_and_add_link(struct draw *draw)
{
	reload_all(draw, draw->file)->file_links = network_links(&draw->drawn.scenario) - 1;
	if (draw_one_in(draw, 2)) /* its daemon has never had the link */
		stop_and_start(draw);
	reload_all(draw, draw->file);
}

/* Votes and options decide about quorum only while a node is missing. */
static void administer_without_node(struct draw *draw)
{
	uint32_t node = draw_node(draw);
	bool may_wait = draw->file->wait_for_all || draw->file->two_node;

	draw->hurry = 0;
	draw_killer(draw, on_node(draw, draw_step(draw, draw_one_in(draw, 2) ? VERB_STOP : VERB_CRASH), node));
	if (may_wait && draw_one_in(draw, 3)) {
		uint32_t other = draw_other_node(draw, node);

		(void)on_node(draw, draw_step(draw, VERB_STOP), other);
		(void)on_node(draw, draw_step(draw, VERB_START), other);
		draw_one_node(draw, draw_step(draw, VERB_CANCEL_WAIT_FOR_ALL), other);
	} else if (draw_one_in(draw, 2) || !draw_votes_call(draw)) {
		reload_settings(draw);
	}
	(void)on_node(draw, draw_step(draw, VERB_START), node);
}

static const struct vq_config *without_node(struct draw *draw, const struct vq_config *config, uint32_t node)
{
	struct vq_config *smaller = draw_take(draw, 1, sizeof *smaller);
	struct vq_config_node *nodes = draw_take(draw, config->node_count, sizeof *nodes);
	uint32_t votes = 0;

	*smaller = *config;
	smaller->nodes = nodes;
	smaller->node_count = 0;
	for (uint32_t i = 0; i < config->node_count; i++)
		if (i != node) {
			nodes[smaller->node_count++] = config->nodes[i];
			votes += config->nodes[i].votes;
		}
	if (!votes) /* corosync would refuse the file */
		nodes[0].votes = 1;
	if (smaller->node_count == 2 && !config->device_model && draw_one_in(draw, 2)) { /* as pcs does */
		smaller->given |= VQ_KEY_TWO_NODE;
		smaller->two_node = 1;
	}
	return smaller;
}

/* A running node that is removed is a known defect, so it stops first. */
static void remove_and_add_node(struct draw *draw)
{
	const struct vq_config *all = draw->file;
	uint32_t node = draw_below(draw, node_count(draw));

	if (draw->options->base || all->device_model) {
		reload_settings(draw);
		return;
	}
	(void)on_node(draw, draw_step(draw, VERB_STOP), node);
	reload_all(draw, without_node(draw, all, node));
	reload_all(draw, all);
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

/* A node is down during a reload, and exits when it meets the others. It joins once it has the new file. */
static void start_with_old_file(struct draw *draw)
{
	const uint32_t node = draw_node(draw);
	struct step *step;

	(void)on_node(draw, settled_step(draw, draw_one_in(draw, 2) ? VERB_STOP : VERB_CRASH), node);
	draw->totem = draw_newer_version(draw, totem_in_force(draw));
	step = reload_all(draw, draw->file);
	step->nodes.count--;
	for (uint32_t i = node; i < step->nodes.count; i++)
		step->nodes.index[i] = i + 1;
	(void)on_node(draw, settled_step(draw, VERB_START), node);
	reload_all(draw, draw->file);
	(void)on_node(draw, settled_step(draw, VERB_START), node);
}

bool draw_growing_boot(struct draw *draw)
{
	uint32_t last = node_count(draw) - 1;
	const struct vq_config *smaller;
	struct step *step;

	if (draw->options->base || draw->options->no_administrator || !last || draw->file->device_model ||
	    !draw_one_in(draw, 8))
		return false;
	smaller = without_node(draw, draw->file, last);
	for (uint32_t i = 0; i < last; i++) {
		draw->nodes[i].config = smaller;
		draw->up[i] = true;
	}
	draw->nodes[last].later = (struct position){1, 1};
	draw->drawn.scenario.nodelist_count = last;
	step = settled_step(draw, VERB_START);
	draw_all_nodes(draw, step);
	step->nodes.count = last;
	step->together = true;
	reload_all(draw, draw->file);
	(void)on_node(draw, settled_step(draw, VERB_START), last);
	return true;
}

static bool device_may_operate(const struct vq_config *file)
{
	return file && !file->two_node && !file->last_man_standing && !file->auto_tie_breaker &&
	       !file->allow_downscale;
}

/* The reader learns of the extra information from the call's own message, or from a sync. */
static void publish_and_read(struct draw *draw)
{
	const uint32_t publisher = draw_below(draw, draw->callers), reader = draw_below(draw, draw->callers);
	const uint32_t node = draw->clients[publisher].node, other = draw_other_node(draw, node);
	const bool restarts = draw_one_in(draw, 2);

	(void)draw_call_of(draw, publisher, VERB_QDEVICE_REGISTER);
	if (restarts)
		(void)on_node(draw, draw_step(draw, draw_one_in(draw, 2) ? VERB_STOP : VERB_CRASH), other);
	draw_extra_info(draw, publisher, VERB_SET_EXTRA_INFO);
	if (restarts)
		(void)on_node(draw, draw_step(draw, VERB_START), other);
	draw->hurry = 0;
	(void)draw_call_of(draw, reader, VERB_TRACKSTART);
	draw_call_of(draw, reader, VERB_GET_EXTRA_INFO)->request.nodeid = draw->drawn.scenario.nodes[node].nodeid;
}

/* ---- choosing ---- */

static const struct {
	void (*draw)(struct draw *draw);
	uint32_t weight;
	bool is_administrative;
} episodes[] = {
	{crash_during_rejoin, 7, false}, {crash_during_leave, 1, false},     {restart_unnoticed, 2, false},
	{stop_and_start, 3, false},      {pause_and_resume, 2, false},       {lose_packets, 2, false},
	{lose_large_packets, 2, false},  {lose_one_link, 1, false},          {reload_settings, 4, true},
	{remove_and_add_node, 1, true},  {administer_without_node, 3, true}, {crash_amid_lost_fragments, 2, false},
};

#define EPISODE_COUNT ((uint32_t)countof(episodes))

void draw_episode_traits(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;

	if (scenario->daemon_features & DAEMON_HAS_EXTRA_INFO && !scenario->device && draw->drawn.seed % 4)
		scenario->version = VQ_VERSION_NEXT;
	draw->episodes = draw_below(draw, 1u << EPISODE_COUNT);
	draw->episodes |= draw_one_in(draw, 2); /* the first has the narrowest window */
	for (uint32_t i = 0; i < EPISODE_COUNT; i++)
		if (episodes[i].is_administrative && draw->options->no_administrator)
			draw->episodes &= ~(1u << i);
}

/* Few clusters have these features, so those that do get the matching episode often. False: none was drawn. */
static bool draw_episode_for_feature(struct draw *draw)
{
	const struct scenario *scenario = &draw->drawn.scenario;
	const struct totem *totem = totem_in_force(draw);
	const bool may_reload = !draw->options->base && !draw->options->no_administrator;

	if (scenario->version == VQ_VERSION_NEXT && draw->callers && device_may_operate(draw->file) &&
	    draw_one_in(draw, 3))
		publish_and_read(draw);
	else if (network_links(scenario) > 1 && draw_one_in(draw, 3))
		lose_one_link(draw);
	else if (network_links(scenario) > 1 && may_reload && draw_one_in(draw, 2))
		remove_and_add_link(draw);
	else if (totem_has_option(totem, TOTEM_FAIL_RECV) && scenario->workload.messages && draw_one_in(draw, 3))
		lose_large_packets(draw);
	else if (totem_has_option(totem, TOTEM_CRYPTO_CIPHER) && may_reload && draw_one_in(draw, 6))
		change_cipher(draw);
	else if (totem_has_option(&scenario->totem, TOTEM_CONFIG_VERSION) && may_reload && draw_one_in(draw, 6))
		start_with_old_file(draw);
	else
		return false;
	return true;
}

/* Before about one episode in twelve. For the others it consumes no random number. */
static void draw_machine_faults(struct draw *draw)
{
	const uint32_t drawn = draw_peek_below(draw, 64 * node_count(draw)), kind = drawn / node_count(draw);
	const int32_t sign = kind % 2 ? 1 : -1;
	struct step *step;

	if (kind == 4 && draw->drawn.scenario.workload.messages <= PREEMPTED_MESSAGES_MAX)
		draw->drawn.scenario.preemption = PREEMPT_ON;
	if (kind >= 4)
		return;
	step = settled_step(draw, VERB_CLOCK);
	draw_one_node(draw, step, drawn % node_count(draw));
	step->clock = kind < 2 ? (struct clock_fault){.jump_ns = sign * (int64_t)(3600000 * SCENARIO_MS)}
			       : (struct clock_fault){.has_drift = true, .drift_ppm = sign * 20000};
}

/* The rules on time have tight limits only for a change that nothing earlier can still disturb. */
static void wait_until_stable(struct draw *draw)
{
	const struct totem_times times = totem_times(totem_in_force(draw), node_count(draw));

	settled_step(draw, VERB_WAIT)->wait_ns = 2 * (times.token_ms + times.consensus_ms) * SCENARIO_MS;
}

bool draw_episode(struct draw *draw)
{
	const uint32_t hurry = draw->hurry;
	uint32_t total = 0, i = 0;

	for (uint32_t k = 0; k < EPISODE_COUNT; k++)
		total += draw->episodes >> k & 1 ? episodes[k].weight : 0;
	if (!total || node_count(draw) < 2 || draw_one_in(draw, 3))
		return false;
	for (uint32_t left = draw_below(draw, total);; i++) {
		uint32_t weight = draw->episodes >> i & 1 ? episodes[i].weight : 0;

		if (left < weight)
			break;
		left -= weight;
	}
	draw_recovery(draw);
	draw_machine_faults(draw);
	if (episodes[i].draw == stop_and_start ? !draw_one_in(draw, 4) : draw_one_in(draw, 3)) {
		wait_until_stable(draw);
		draw->hurry = 0;
	}
	if (!draw_episode_for_feature(draw))
		episodes[i].draw(draw);
	draw->hurry = hurry;
	return true;
}

/* ---- the focus ---- */

/* Left to chance, each would be missing from many short searches. */
enum run_focus focus_of_run(uint64_t run)
{
	static const enum run_focus turns[] = {FOCUS_NONE, FOCUS_KILL,     FOCUS_CALLS, FOCUS_CIPHER,   FOCUS_NONE,
					       FOCUS_LINK, FOCUS_MESSAGES, FOCUS_NONE,  FOCUS_NODELIST, FOCUS_NONE};

	return turns[run % countof(turns)];
}

static void (*const focus_episodes[FOCUS_COUNT])(struct draw *draw) = {
	[FOCUS_KILL] = kill_and_start,
	[FOCUS_CIPHER] = change_cipher,
	[FOCUS_LINK] = remove_and_add_link,
	[FOCUS_NODELIST] = remove_and_add_node,
};

bool focus_has_episode(const struct draw *draw)
{
	return focus_episodes[draw->focus] && node_count(draw) > 1 && !draw->options->no_administrator &&
	       (!draw->options->base || draw->focus == FOCUS_KILL);
}

void draw_focus_episode(struct draw *draw)
{
	draw_recovery(draw);
	focus_episodes[draw->focus](draw);
}
