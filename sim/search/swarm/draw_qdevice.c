/* Quorum devices that vote by themselves: their settings, and what happens to them, their server and the ways between. */
#include <stdio.h>

#include "sim/search/shrink/device_settings.h"
#include "sim/search/swarm/draw_parts.h"

#define DEVICE_NAME "corosync-qdevice"
#define SETTINGS_MAX 6u

enum served_fault {
	SERVED_SERVER,
	SERVED_DEVICE,
	SERVED_WAY,    /* between one node and the server: cut in one or both directions, slow, lossy */
	SERVED_SPLIT,  /* the server is on one side of it */
	SERVED_CHECKS, /* heuristics fail, or pass again */
	SERVED_COUNT
};

/* ---- settings ---- */

struct drawn_settings {
	struct conf_setting *list; /* by key */
	uint32_t count;
};

static void set_drawn(struct drawn_settings *settings, const char *key, const char *text)
{
	settings->list[settings->count++] = (struct conf_setting){key, text};
}

/* Those of another algorithm than ffsplit are rare: few have them. */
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

static const char *draw_breaker(struct draw *draw, uint32_t nodes)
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
		set_drawn(&settings, "heuristics.exec_check", "check");
		set_drawn(&settings, "heuristics.interval", draw_one_in(draw, 2) ? "5000" : "30000");
		set_drawn(&settings, "heuristics.mode", draw_one_in(draw, 3) ? "sync" : "on");
	}
	set_drawn(&settings, "net.algorithm", algorithm);
	if (draw_one_in(draw, 4))
		set_drawn(&settings, "net.keep_active_partition_tie_breaker", "off");
	if (draw_one_in(draw, 3))
		set_drawn(&settings, "net.tie_breaker", draw_breaker(draw, nodes));
	*device = device_of_settings(settings.list, settings.count);
	draw->drawn.scenario.device = device;
	return algorithm;
}

void draw_server(struct draw *draw, struct vq_config *config)
{
	const char *algorithm = draw_settings(draw, config->node_count);

	config->given |= VQ_KEY_DEVICE_MODEL;
	config->device_model = "net";
	if (algorithm[0] != 'l') { /* lms has as many as there are other nodes */
		config->given |= VQ_KEY_DEVICE_VOTES;
		config->device_votes = 1;
	}
	if (draw_one_in(draw, 2)) {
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

static void draw_one_way(struct draw *draw, uint32_t node, bool to_server, uint32_t what)
{
	struct step *step = draw_step(draw, VERB_LINK);

	step->server = true;
	step->link_from = to_server ? node : SERVER_INDEX;
	step->link_to = to_server ? SERVER_INDEX : node;
	step->link_has_up = what < 3;
	step->link_has_loss = what == 3;
	step->link_loss_ppm = what == 3 ? 10000 * (1 + draw_below(draw, 60)) : 0;
	step->link_has_latency = what == 4;
	step->link_latency_ns = what == 4 ? 1000000ull << draw_below(draw, 14) : 0;
}

/* Mostly it is cut whole: both directions at one moment. */
static void draw_way(struct draw *draw)
{
	uint32_t node = draw_below(draw, draw->drawn.scenario.node_count), what = draw_below(draw, 5);
	bool to_server = draw_one_in(draw, 2);
	struct step *step;

	draw_one_way(draw, node, to_server, what);
	draw->apart = true;
	if (what >= 2)
		return;
	draw_one_way(draw, node, !to_server, what);
	step = &draw->steps[draw->drawn.scenario.step_count - 1];
	step->settle = step->has_after = false;
	step->after_ns = 0;
}

static void draw_checks(struct draw *draw)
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
	uint32_t fault = draw_below(draw, SERVED_COUNT);

	if (!draw->drawn.scenario.device || !(draw->served_faults >> fault & 1))
		return false;
	switch ((enum served_fault)fault) {
	case SERVED_SERVER:
		draw_server_fault(draw);
		break;
	case SERVED_DEVICE:
		draw_device_fault(draw);
		break;
	case SERVED_WAY:
		draw_way(draw);
		break;
	case SERVED_SPLIT:
		draw_partition(draw, true);
		break;
	default:
		if (draw->drawn.scenario.device->mode == HEURISTICS_OFF)
			return false;
		draw_checks(draw);
	}
	return true;
}

void draw_served_traits(struct draw *draw)
{
	if (draw->drawn.scenario.device)
		draw->served_faults = draw_below(draw, 1u << SERVED_COUNT);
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
	if (draw->served_faults >> SERVED_DEVICE & 1)
		draw_all_nodes(draw, draw_step(draw, VERB_QDEVICE_START));
}
