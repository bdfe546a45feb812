#include "sim/admin/survey/trial.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/probe.h"
#include "sim/admin/survey/survive.h"

#define EVENTS_MAX 12u

/* ---- what is seen ---- */

static void note_trial_node(struct trial_node *node, const struct observation *observation)
{
	switch (observation->kind) {
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_DOWN:
		*node = (struct trial_node){.up = observation->kind == OBSERVE_NODE_UP,
					    .says_since_ns = observation->time_ns,
					    .casts_since_ns = observation->time_ns};
		break;
	case OBSERVE_RING:
		node->syncs = true;
		break;
	case OBSERVE_ACTIVATED:
		node->syncs = false;
		break;
	case OBSERVE_PRIMARY:
		if (node->says_quorate != (observation->number != 0))
			node->says_since_ns = observation->time_ns;
		node->says_quorate = observation->number != 0;
		break;
	case OBSERVE_DEVICE:
		if (observation->number != DEVICE_CASTS_VOTE && observation->number != DEVICE_CASTS_NO_VOTE)
			break;
		node->casts = observation->number == DEVICE_CASTS_VOTE;
		node->casts_since_ns = observation->time_ns;
		break;
	default:
		break;
	}
}

static void observe_trial(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct page_trial *trial = ctx;
	struct trial_node *node;
	bool goes_on;

	(void)view;
	/* who stops cleanly serves the ring until it says goodbye */
	if (observation->kind == OBSERVE_STEP_BEGIN ||
	    (observation->kind == OBSERVE_NODE_DOWN && observation->number == DOWN_STOP))
		trial->event_ns = observation->time_ns;
	if (observation->node >= trial->node_count)
		return;
	node = &trial->nodes[observation->node];
	note_trial_node(node, observation);
	goes_on = node->up && !node->syncs && node->says_quorate;
	if (goes_on != node->goes_on)
		node->goes_on_since_ns = observation->time_ns;
	node->goes_on = goes_on;
}

/* ---- the run ---- */

void trial_open(struct page_trial *trial, const struct scenario *scenario, const struct conf_device *device)
{
	uint32_t n = scenario->node_count;

	memset(trial, 0, sizeof *trial);
	trial->node_count = n;
	trial->server_node = SERVER_ON_NO_NODE;
	trial->late_loss_ns = survive_late_loss_ns(scenario);
	trial->nodes = arena_take(&trial->arena, n, sizeof *trial->nodes);
	trial->start = arena_take(&trial->arena, n, sizeof *trial->start);
	trial->order = arena_take(&trial->arena, n, sizeof *trial->order);
	trial->others = arena_take(&trial->arena, n, sizeof *trial->others);
	trial->groups = arena_take(&trial->arena, (size_t)2 * EVENTS_MAX, sizeof *trial->groups);
	for (uint32_t node = 0; node < n; node++)
		trial->order[node] = node;
	trial->probe =
		probe_create_watched(scenario, &(struct probe_service){.device = device},
				     &(struct observer){.ctx = trial, .observe = observe_trial}, 2 * EVENTS_MAX);
	memcpy(trial->start, trial->nodes, n * sizeof *trial->nodes);
}

void trial_close(struct page_trial *trial)
{
	probe_destroy(trial->probe);
	arena_free(trial->arena.blocks);
}

void trial_restart(struct page_trial *trial)
{
	probe_restart(trial->probe);
	memcpy(trial->nodes, trial->start, trial->node_count * sizeof *trial->nodes);
	trial->event_count = 0;
}

static void trial_event(struct page_trial *trial, struct step step)
{
	ALWAYS(trial->event_count < EVENTS_MAX);
	trial->event_count++;
	step = device_server_follows(step, trial->server_node);
	probe_do(trial->probe, &step);
	if (trial->late_loss_ns) {
		const uint64_t event_ns = trial->event_ns;

		probe_do(trial->probe, &(struct step){.verb = VERB_WAIT, .wait_ns = trial->late_loss_ns});
		trial->event_ns = event_ns;
	}
}

static struct index_list list_range(const struct page_trial *trial, struct node_range nodes)
{
	return (struct index_list){nodes.count, trial->order + nodes.first};
}

void trial_wait(struct page_trial *trial, uint64_t wait_ns)
{
	trial_event(trial, (struct step){.verb = VERB_WAIT, .wait_ns = wait_ns});
}

void trial_nodes(struct page_trial *trial, enum verb verb, struct node_range nodes)
{
	trial_event(trial, (struct step){.verb = verb, .nodes = list_range(trial, nodes), .together = true});
}

void trial_reboot(struct page_trial *trial, uint32_t node, uint64_t after_ns)
{
	struct index_list nodes = list_range(trial, (struct node_range){node, 1});

	trial->event_count += 2;
	ALWAYS(trial->event_count <= EVENTS_MAX);
	probe_do_both(trial->probe, &(struct step){.verb = VERB_CRASH, .nodes = nodes},
		      &(struct step){.verb = VERB_START, .nodes = nodes, .after_ns = after_ns});
}

static void split_trial(struct page_trial *trial, struct index_list one, struct index_list other, bool server)
{
	struct index_list *groups = &trial->groups[(size_t)2 * trial->event_count];

	groups[0] = one;
	groups[1] = other;
	trial_event(trial, (struct step){.verb = VERB_PARTITION,
					 .group_count = 2,
					 .groups = groups,
					 .server = server,
					 .server_group = 1});
}

void trial_split(struct page_trial *trial, uint32_t count)
{
	split_trial(trial, list_range(trial, (struct node_range){0, count}),
		    list_range(trial, (struct node_range){count, trial->node_count - count}), false);
}

void trial_cut_off(struct page_trial *trial, uint32_t node)
{
	for (uint32_t i = 0; i + 1 < trial->node_count; i++)
		trial->others[i] = i + (i >= node);
	split_trial(trial, list_range(trial, (struct node_range){node, 1}),
		    (struct index_list){trial->node_count - 1, trial->others}, true);
}

void trial_server(struct page_trial *trial, enum trial_end end)
{
	trial_event(trial, (struct step){.verb = end == SERVER_RETURNS ? VERB_START : VERB_CRASH,
					 .process = end == SERVER_DIES,
					 .server = true});
}

/* ---- answers ---- */

uint32_t trial_going(const struct page_trial *trial, struct node_range nodes)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < nodes.count; i++)
		count += trial->nodes[nodes.first + i].goes_on;
	return count;
}

uint64_t trial_until_on_ns(const struct page_trial *trial, struct node_range nodes)
{
	uint64_t last_ns = trial->event_ns;

	for (uint32_t i = 0; i < nodes.count; i++) {
		const struct trial_node *node = &trial->nodes[nodes.first + i];

		if (node->goes_on && node->goes_on_since_ns > last_ns)
			last_ns = node->goes_on_since_ns;
	}
	return last_ns - trial->event_ns;
}
