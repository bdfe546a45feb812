/* Which of the operators' events a scenario allows, and the state that they leave its cluster in. */
#include <stdcountof.h>
#include <sys/param.h>

#include "sim/judge/programs/client_rules.h"
#include "sim/scenario/request_keys.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/operator_events.h"

#define PATIENCE_MARGIN_NS (2000 * SCENARIO_MS)

bool operator_is_client(const struct scenario *scenario, uint32_t program)
{
	const struct scenario_program *declared = &scenario->programs[program];

	return declared->grace_ns && declared->name && !declared->located && declared->node < scenario->node_count;
}

static const struct vq_config *last_config(const struct scenario *scenario)
{
	for (uint32_t i = scenario->step_count; i-- > 0;)
		if (scenario->steps[i].verb == VERB_RELOAD && !scenario->steps[i].refused &&
		    scenario->steps[i].configs[0])
			return scenario->steps[i].configs[0];
	return scenario->nodes[0].config;
}

static bool has_device(const struct scenario *scenario)
{
	const char *model = last_config(scenario)->device_model;

	return model && *model;
}

static bool waits_for_all(const struct vq_config *config)
{
	return config->given & VQ_KEY_WAIT_FOR_ALL ? config->wait_for_all : config->two_node;
}

static bool has_any_signal(const struct inject_target *target)
{
	for (uint32_t i = 0; target->baseline.clients && i < target->scenario->program_count; i++)
		if (target->baseline.clients[i].signals)
			return true;
	return false;
}

const char *operator_obstacle(const struct inject_target *target, enum inject_kind kind)
{
	const struct scenario *scenario = target->scenario;
	const uint32_t of_votes = KIND_BIT(SET_EXPECTED) | KIND_BIT(CANCEL_WAIT);
	const uint32_t administrative = of_votes | KIND_BIT(RELOAD);
	const struct kind_obstacle obstacles[] = {
		{administrative, target->has_no_administrator, "--no-administrator leaves them out"},
		{administrative, scenario->pacemaker != NULL, "Pacemaker runs"},
		{KIND_BIT(RELOAD), inject_has_step(scenario, VERB_RELOAD), "the scenario has a reload step"},
		{of_votes, has_device(scenario), "the cluster has a quorum device"},
		{KIND_BIT(CANCEL_WAIT), !waits_for_all(last_config(scenario)), "the cluster has no wait_for_all"},
		{KIND_BIT(CANCEL_WAIT), scenario->requests != NULL, "a forced quorum may lose requests"},
		{KIND_BIT(LIBRARY_ERROR), scenario->daemons != NULL, "it needs the simulated corosync"},
		{KIND_BIT(SIGNAL), !has_any_signal(target), "no client catches HUP, INT, USR1 or USR2"},
	};

	return inject_first_obstacle(obstacles, countof(obstacles), kind);
}

/* With other settings, corosync might refuse the new file, or the files would differ in more than their nodelists. */
static bool has_plain_nodelist(const struct scenario *scenario)
{
	const struct vq_config *config = scenario->nodes[0].config;

	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (scenario->nodes[i].config != config || scenario->nodes[i].overrides)
			return false;
	return !scenario->conf && !scenario->has_islands && !has_device(scenario) &&
	       config->node_count == scenario->node_count &&
	       !(config->given & (VQ_KEY_EXPECTED_VOTES | VQ_KEY_AUTO_TIE_BREAKER_NODE)) &&
	       !(config->auto_tie_breaker && config->last_man_standing);
}

/* The groups of the scenario's own partitions would lack the node. */
static bool can_grow(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (scenario->nodes[i].nodeid == UINT32_MAX)
			return false;
	return has_plain_nodelist(scenario) && scenario->node_count < MIN(INJECT_NODES_MAX, scenario->capacity) &&
	       !inject_has_step(scenario, VERB_PARTITION) && !inject_has_step(scenario, VERB_LINK);
}

/* A new node has no instance, which the others might wait for, or might elect. */
static bool expects_service(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		if (scenario->quorum_needs[i].resumes)
			return true;
	return scenario_counts_holders(scenario) || scenario->progress || scenario->agreement_count ||
	       scenario->requests;
}

static void follow_own_step(struct operated_cluster *cluster, const struct step *step)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < step->nodes.count && !step->located; i++)
		nodes |= 1u << step->nodes.index[i];
	if (step->verb == VERB_START || step->verb == VERB_RESTART) {
		cluster->up |= nodes;
		cluster->startable |= nodes;
		cluster->unpowered &= ~nodes;
	} else if (step->verb == VERB_STOP || step->verb == VERB_CRASH) {
		cluster->up &= ~nodes;
		cluster->unpowered |= step->verb == VERB_CRASH && !step->process ? nodes : 0;
	} else if (step->verb == VERB_RELOAD) { /* it may have removed those that are down */
		cluster->startable &= cluster->up;
	}
	if (step->verb == VERB_PAUSE && !step->for_ns)
		cluster->paused |= nodes;
	cluster->paused &= step->verb == VERB_RESUME ? ~nodes : cluster->up;
}

struct operated_cluster operated_cluster_of(const struct scenario *scenario)
{
	struct operated_cluster cluster = {.scenario = scenario,
					   .config = last_config(scenario),
					   .listed = (uint32_t)((1ull << scenario->node_count) - 1),
					   .added = can_grow(scenario) ? 1u << scenario->node_count : 0};

	for (uint32_t i = 0; i < scenario->step_count; i++)
		follow_own_step(&cluster, &scenario->steps[i]);
	cluster.startable |= expects_service(scenario) ? 0 : cluster.added;
	return cluster;
}

uint32_t operated_votes(const struct operated_cluster *cluster, uint32_t nodes)
{
	const struct vq_config *config = cluster->config;
	uint32_t votes = (uint32_t)__builtin_popcount(nodes);

	for (uint32_t i = 0; i < config->node_count; i++) {
		const int node = scenario_node_index(cluster->scenario, config->nodes[i].nodeid);

		if (node >= 0 && nodes >> node & 1)
			votes += config->nodes[i].votes - 1;
	}
	return votes;
}

static bool is_subset(uint32_t nodes, uint32_t of)
{
	return nodes && !(nodes & ~of);
}

/* An operator lowers the quorum only while the missing nodes are down. Even then, they may have the latest writes. */
static bool may_lower_quorum(const struct operated_cluster *cluster)
{
	return !cluster->is_split && !cluster->scenario->requests;
}

static bool apply_reload(struct operated_cluster *cluster, const struct inject_fault *event)
{
	if (cluster->is_split || !cluster->up)
		return false;
	if (event->amount == CHANGE_NOTHING)
		return true;
	if (event->amount == CHANGE_RAISES
		    ? !is_subset(event->nodes, (cluster->startable | cluster->added) & ~cluster->listed)
		    : !is_subset(event->nodes, cluster->listed & cluster->startable & ~cluster->up) ||
			      !has_plain_nodelist(cluster->scenario) || !may_lower_quorum(cluster) ||
			      !operated_votes(cluster, cluster->listed & ~event->nodes))
		return false;
	cluster->listed ^= event->nodes;
	return true;
}

static bool apply_to_votes(struct operated_cluster *cluster, const struct inject_fault *event)
{
	if (!is_subset(event->nodes, cluster->up) || cluster->is_split)
		return false;
	if (event->amount == CHANGE_RAISES) /* corosync refuses a value that would cost the cluster its quorum */
		return cluster->up == cluster->listed && operated_votes(cluster, cluster->up) > 1;
	if (!may_lower_quorum(cluster) || cluster->up == cluster->listed || !operated_votes(cluster, cluster->up))
		return false;
	cluster->is_forced = true;
	return true;
}

static bool apply_start(struct operated_cluster *cluster, uint32_t nodes)
{
	if (!is_subset(nodes, cluster->listed & cluster->startable & ~cluster->up))
		return false;
	cluster->up |= nodes;
	cluster->unpowered &= ~nodes;
	cluster->is_forced &= cluster->up != cluster->listed;
	return true;
}

/* Pacemaker fences a node that stays away, and its services must have recovered when the run ends. */
static bool apply_departure(struct operated_cluster *cluster, const struct inject_fault *event)
{
	if (!is_subset(event->nodes, cluster->up) || cluster->scenario->pacemaker)
		return false;
	if (event->kind != INJECT_PARTITION) {
		cluster->up &= ~event->nodes;
		cluster->unpowered |= event->kind == INJECT_CRASH ? event->nodes : 0;
		return true;
	}
	if (cluster->is_split || cluster->is_forced || cluster->up == event->nodes)
		return false;
	cluster->is_split = true;
	return true;
}

bool operated_cluster_apply(struct operated_cluster *cluster, const struct inject_fault *event)
{
	const bool was_split = cluster->is_split;

	switch (event->kind) {
	case INJECT_RELOAD:
		return apply_reload(cluster, event);
	case INJECT_SET_EXPECTED:
	case INJECT_CANCEL_WAIT:
		return apply_to_votes(cluster, event);
	case INJECT_RESTART:
		return is_subset(event->nodes, cluster->up);
	case INJECT_SIGNAL:
	case INJECT_LIBRARY_ERROR:
		return !(cluster->unpowered >> cluster->scenario->programs[event->program].node & 1);
	case INJECT_KILL_PROGRAM:
		return cluster->up >> cluster->scenario->programs[event->program].node & 1;
	default:
		break;
	}
	if (!event->is_repair)
		return apply_departure(cluster, event);
	if (event->kind != INJECT_PARTITION)
		return apply_start(cluster, event->nodes);
	cluster->is_split = false;
	return was_split;
}

uint64_t operator_patience_ns(const struct scenario *scenario)
{
	uint64_t longest_ns =
		MAX(sender_grace_ns(scenario), scenario->progress ? 2 * scenario->progress->every_ns : 0);

	for (uint32_t i = 0; i < scenario->program_count; i++)
		longest_ns = MAX(longest_ns, scenario->programs[i].grace_ns + RETRY_SLACK_NS);
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		longest_ns = MAX(longest_ns, quorum_need_deadline_ns(&scenario->quorum_needs[i]));
	for (uint32_t i = 0; i < scenario->agreement_count; i++)
		longest_ns = MAX(longest_ns, scenario->agreements[i].within_ns);
	return longest_ns + PATIENCE_MARGIN_NS;
}
