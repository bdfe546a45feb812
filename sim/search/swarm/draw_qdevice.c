/* Random settings and faults for corosync-qdevice, its qnetd server, and the links between them. */
#include <stdio.h>

#include "sim/search/shrink/device_settings.h"
#include "sim/search/swarm/draw_parts.h"

#define DEVICE_NAME "corosync-qdevice"
#define SETTINGS_MAX 6u

enum qdevice_fault {
	QDEVICE_FAULT_SERVER,
	QDEVICE_FAULT_DEVICE,
	QDEVICE_FAULT_LINK,       /* between one node and the server: cut in one or both directions, slow, lossy */
	QDEVICE_FAULT_PARTITION,  /* the server is on one side of it */
	QDEVICE_FAULT_HEURISTICS, /* heuristics fail, or pass again */
	QDEVICE_FAULT_COUNT
};

/* ---- settings ---- */

struct drawn_settings {
	struct conf_setting *list; /* sorted by key */
	uint32_t count;
};

static void add_setting(struct drawn_settings *settings, const char *key, const char *text)
{
	settings->list[settings->count++] = (struct conf_setting){key, text};
}

/* Mostly ffsplit and lms, as in real clusters. */
static const char *draw_algorithm(struct draw *draw, uint32_t nodes)
{
	switch (draw_below(draw, 8)) {
	case 0:
	case 1:
	case 2:
		return "lms";
	case 3:
		return nodes == 2 ? "2nodelms" : "ffsplit";
	case 4:
		return draw_one_in(draw, 4) ? "test" : "ffsplit";
	default:
		return "ffsplit";
	}
}

static const char *draw_tie_breaker(struct draw *draw, uint32_t nodes)
{
	char *text;

	if (draw_one_in(draw, 2))
		return "highest";
	text = draw_take(draw, 1, 16);
	(void)snprintf(text, 16, "%u", 1 + draw_below(draw, nodes));
	return text;
}

static const char *draw_settings(struct draw *draw, uint32_t nodes)
{
	struct drawn_settings settings = {draw_take(draw, SETTINGS_MAX, sizeof *settings.list), 0};
	const char *algorithm = draw_algorithm(draw, nodes);
	struct conf_device *device = draw_take(draw, 1, sizeof *device);

	if (draw_one_in(draw, 3)) {
		add_setting(&settings, "heuristics.exec_check", "check");
		add_setting(&settings, "heuristics.interval", draw_one_in(draw, 2) ? "5000" : "30000");
		add_setting(&settings, "heuristics.mode", draw_one_in(draw, 3) ? "sync" : "on");
	}
	add_setting(&settings, "net.algorithm", algorithm);
	if (draw_one_in(draw, 4))
		add_setting(&settings, "net.keep_active_partition_tie_breaker", "off");
	if (draw_one_in(draw, 3))
		add_setting(&settings, "net.tie_breaker", draw_tie_breaker(draw, nodes));
	*device = device_of_settings(settings.list, settings.count);
	draw->drawn.scenario.device = device;
	return algorithm;
}

void draw_server(struct draw *draw, struct vq_config *config)
{
	const char *algorithm = draw_settings(draw, config->node_count);

	config->given |= VQ_KEY_DEVICE_MODEL;
	config->device_model = "net";
	if (algorithm[0] != 'l') { /* with lms the device has one vote less than there are nodes */
		config->given |= VQ_KEY_DEVICE_VOTES;
		config->device_votes = 1;
	}
	if (draw_one_in(draw, 2) || draw->options->real) {
		config->given |= VQ_KEY_DEVICE_TIMEOUT | VQ_KEY_DEVICE_SYNC_TIMEOUT;
		config->device_timeout_ms = 2500;
		config->device_sync_timeout_ms = 7500;
	}
}

void draw_devices(struct draw *draw, struct scenario_client *clients)
{
	for (uint32_t node = 0; node < draw->drawn.scenario.node_count; node++)
		clients[node] = (struct scenario_client){
			.name = DEVICE_NAME,
			.node = node,
			.qdevice = true,
			.callbacks = CLIENT_ALL_CALLBACKS,
		};
}

/* ---- faults ---- */

static void server_step(struct draw *draw, enum verb verb)
{
	struct step *step = draw_step(draw, verb);

	step->server = true;
	step->process = verb == VERB_CRASH && draw_one_in(draw, 2);
}

static void draw_server_fault(struct draw *draw)
{
	static const enum verb ends[] = {VERB_CRASH, VERB_CRASH, VERB_STOP};

	if (draw->server_is_down) {
		server_step(draw, VERB_START);
		draw->server_is_down = false;
	} else if (draw->server_is_paused) {
		server_step(draw, VERB_RESUME);
		draw->server_is_paused = false;
	} else if (draw_one_in(draw, 3)) {
		server_step(draw, VERB_PAUSE);
		draw->server_is_paused = true;
	} else {
		server_step(draw, ends[draw_below(draw, 3)]);
		draw->server_is_down = true;
	}
}

static void draw_device_fault(struct draw *draw)
{
	static const enum verb verbs[] = {VERB_QDEVICE_START, VERB_QDEVICE_START, VERB_QDEVICE_STOP,
					  VERB_QDEVICE_KILL};

	draw_one_node(draw, draw_step(draw, verbs[draw_below(draw, 4)]),
		      draw_below(draw, draw->drawn.scenario.node_count));
}

static void draw_link_direction(struct draw *draw, uint32_t node, bool to_server, uint32_t effect)
{
	struct step *step = draw_step(draw, VERB_LINK);

	step->server = true;
	step->link_from = to_server ? node : SERVER_INDEX;
	step->link_to = to_server ? SERVER_INDEX : node;
	step->link_has_up = effect < 3;
	step->link_has_loss = effect == 3;
	step->link_loss_ppm = effect == 3 ? 10000 * (1 + draw_below(draw, 60)) : 0;
	step->link_has_latency = effect == 4;
	step->link_latency_ns = effect == 4 ? 1000000ull << draw_below(draw, 14) : 0;
}

/* effect 0 and 1: cut in both directions at once; 2: cut in one direction; 3: lossy; 4: slow. */
static void draw_link_fault(struct draw *draw)
{
	uint32_t node = draw_below(draw, draw->drawn.scenario.node_count), effect = draw_below(draw, 5);
	bool to_server = draw_one_in(draw, 2);
	struct step *step;

	draw_link_direction(draw, node, to_server, effect);
	draw->apart = true;
	if (effect >= 2)
		return;
	draw_link_direction(draw, node, !to_server, effect);
	step = &draw->steps[draw->drawn.scenario.step_count - 1];
	step->settle = step->has_after = false;
	step->after_ns = 0;
}

static void draw_heuristics_change(struct draw *draw)
{
	uint32_t node = draw_below(draw, draw->drawn.scenario.node_count);
	struct step *step = draw_step(draw, VERB_HEURISTICS);

	draw_one_node(draw, step, node);
	if (!draw->fails[node])
		step->fails = step->nodes;
	draw->fails[node] = !draw->fails[node];
}

bool draw_served_fault(struct draw *draw)
{
	uint32_t fault = draw_below(draw, QDEVICE_FAULT_COUNT);

	if (!draw->drawn.scenario.device || !(draw->served_faults >> fault & 1))
		return false;
	switch ((enum qdevice_fault)fault) {
	case QDEVICE_FAULT_SERVER:
		draw_server_fault(draw);
		break;
	case QDEVICE_FAULT_DEVICE:
		draw_device_fault(draw);
		break;
	case QDEVICE_FAULT_LINK:
		draw_link_fault(draw);
		break;
	case QDEVICE_FAULT_PARTITION:
		draw_partition(draw, true);
		break;
	default:
		if (draw->drawn.scenario.device->mode == HEURISTICS_OFF)
			return false;
		draw_heuristics_change(draw);
	}
	return true;
}

void draw_served_traits(struct draw *draw)
{
	if (draw->drawn.scenario.device)
		draw->served_faults = draw_below(draw, 1u << QDEVICE_FAULT_COUNT);
}

/* ---- the end of all faults ---- */

void draw_served_end(struct draw *draw)
{
	uint32_t nodes = draw->drawn.scenario.node_count;
	bool any = false;

	if (!draw->drawn.scenario.device)
		return;
	if (draw->server_is_paused)
		server_step(draw, VERB_RESUME);
	if (draw->server_is_down)
		server_step(draw, VERB_START);
	for (uint32_t node = 0; node < nodes; node++)
		any = any || draw->fails[node];
	if (any)
		draw_all_nodes(draw, draw_step(draw, VERB_HEURISTICS));
	if (draw->served_faults >> QDEVICE_FAULT_DEVICE & 1)
		draw_all_nodes(draw, draw_step(draw, VERB_QDEVICE_START));
}
