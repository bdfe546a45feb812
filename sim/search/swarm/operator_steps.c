/* Appends the events of an operator's plan to the scenario, as steps. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/scenario/tags.h"
#include "sim/search/swarm/inject_kinds.h"
#include "sim/search/swarm/operator_events.h"

#define CLIENT_NAME_SIZE 32u
#define THROTTLED_NS (30000 * SCENARIO_MS)

static struct step *add_on_nodes(struct inject_builder *builder, enum verb verb, uint32_t nodes)
{
	struct step *step = inject_add_step(builder, verb);

	step->nodes = inject_node_list(nodes);
	return step;
}

static uint32_t all_nodes(const struct inject_builder *builder)
{
	return (uint32_t)((1ull << builder->built->scenario.node_count) - 1);
}

/* ---- reloads ---- */

/* The node gets its file with the first reload that lists it. */
static void declare_added_node(struct inject_builder *builder)
{
	const struct scenario *own = builder->scenario;
	struct scenario_node *nodes = inject_allocate(builder, own->node_count + 1, sizeof *nodes);
	uint32_t highest = 0;

	memcpy(nodes, own->nodes, own->node_count * sizeof *nodes);
	for (uint32_t i = 0; i < own->node_count; i++)
		highest = MAX(highest, nodes[i].nodeid);
	nodes[own->node_count] = (struct scenario_node){.nodeid = highest + 1, .later = {1, 1}};
	builder->built->scenario.nodes = builder->built->nodes = nodes;
	builder->built->scenario.node_count++;
}

static const struct vq_config *config_with_nodes(struct inject_builder *builder,
						 const struct operated_cluster *cluster)
{
	struct vq_config *config = inject_allocate(builder, 1, sizeof *config);
	struct vq_config_node *nodes = inject_allocate(builder, INJECT_NODES_MAX, sizeof *nodes);

	*config = *cluster->config;
	config->nodes = nodes;
	config->node_count = 0;
	for (uint32_t node = 0; node < INJECT_NODES_MAX; node++)
		if (cluster->listed >> node & 1)
			nodes[config->node_count++] = (struct vq_config_node){
				builder->built->scenario.nodes[node].nodeid, operated_votes(cluster, 1u << node)};
	if (config->node_count != 2) { /* as pcs does */
		config->given &= ~(uint32_t)VQ_KEY_TWO_NODE;
		config->two_node = 0;
	}
	return config;
}

static void add_reload(struct inject_builder *builder, const struct operated_cluster *cluster)
{
	const struct scenario *own = builder->scenario;
	const uint32_t own_nodes = (uint32_t)((1ull << own->node_count) - 1);
	const struct vq_config *changed = cluster->listed == own_nodes ? NULL : config_with_nodes(builder, cluster);
	const struct vq_config **files = inject_allocate(builder, own->node_count + 1, sizeof(void *));
	struct scenario_node *added = builder->built->nodes ? &builder->built->nodes[own->node_count] : NULL;

	for (uint32_t i = 0; i < own->node_count; i++)
		files[i] = changed ? changed : own->nodes[i].config;
	if (added && !added->config && cluster->listed & cluster->added)
		added->config = changed;
	if (added && added->config)
		files[own->node_count] = files[0];
	add_on_nodes(builder, VERB_RELOAD, files[own->node_count] ? all_nodes(builder) : own_nodes)->configs = files;
}

/* ---- other events ---- */

/* Each call has a new client, as with corosync-quorumtool: an earlier one may have lost its connection. */
static void add_set_expected(struct inject_builder *builder, const struct operated_cluster *cluster,
			     const struct inject_fault *event)
{
	struct scenario *scenario = &builder->built->scenario;
	struct scenario_client *clients = inject_allocate(builder, scenario->client_count + 1, sizeof *clients);
	char *name = inject_allocate(builder, CLIENT_NAME_SIZE, 1);
	struct step *step = inject_add_step(builder, VERB_SETEXPECTED);

	(void)snprintf(name, CLIENT_NAME_SIZE, "swarm-operator-%u",
		       scenario->client_count - builder->scenario->client_count + 1);
	memcpy(clients, scenario->clients, scenario->client_count * sizeof *clients);
	step->client = scenario->client_count++;
	step->request.votes = operated_votes(cluster, cluster->up) + (event->amount == CHANGE_RAISES);
	clients[step->client] = (struct scenario_client){.name = name,
							 .node = (uint32_t)__builtin_ctz(event->nodes),
							 .callbacks = scenario_callbacks(scenario)};
	scenario->clients = clients;
}

static void add_library_error(struct inject_builder *builder, const struct inject_fault *event)
{
	const struct library_error *error = &builder->baseline->clients[event->program].errors[event->amount];
	struct step *step = inject_add_step(builder, VERB_FAULT);

	step->fault_programs = (struct program_range){event->program, 1};
	step->fault_has_library = true;
	step->fault_library = error->library;
	step->fault_call = error->call;
	step->fault_function = error->function;
	step->fault_error = error->error;
	if (error->throttles) {
		step->fault_for_ns = THROTTLED_NS;
		return;
	}
	step->fault_nth = event->skipped ? event->skipped + 1 : 0;
	step->fault_repeats = event->repeats;
}

/* The search does not know what a signal means. The program may exit, or give up its role, so no service is expected. */
static void waive_service(struct inject_builder *builder)
{
	struct scenario *scenario = &builder->built->scenario;
	struct quorum_need *needs = inject_allocate(builder, scenario->quorum_need_count + 1, sizeof *needs);
	const char **tags = inject_allocate(builder, scenario->tag_count + 1, sizeof(void *));

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		needs[i] = scenario->quorum_needs[i];
		needs[i].resumes = false;
		needs[i].holders = HOLDERS_ANY;
		needs[i].overlap_ns = OVERLAP_DEFAULT_NS;
	}
	scenario->quorum_needs = needs;
	scenario->agreement_count = 0;
	scenario->progress = NULL;
	scenario->requests = NULL;
	if (scenario_has_tag(scenario, ENDS_AT_SIGNAL_TAG))
		return;
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		tags[i] = scenario->tags[i];
	tags[scenario->tag_count++] = ENDS_AT_SIGNAL_TAG;
	scenario->tags = tags;
}

static void add_partition(struct inject_builder *builder, uint32_t nodes)
{
	struct step *step = inject_add_step(builder, VERB_PARTITION);
	struct index_list *groups = allocate(2, sizeof *groups);

	groups[0] = inject_node_list(nodes);
	groups[1] = inject_node_list(all_nodes(builder) & ~nodes);
	step->groups = groups;
	step->group_count = 2;
}

static void add_repair(struct inject_builder *builder, const struct inject_fault *event, uint32_t unpowered)
{
	if (event->kind == INJECT_PARTITION) {
		(void)inject_add_step(builder, VERB_HEAL);
	} else if (event->kind == INJECT_KILL_PROGRAM) {
		inject_add_step(builder, VERB_RUN)->program = event->program;
	} else {
		(void)add_on_nodes(builder, VERB_START, event->nodes);
		inject_add_restarts(builder, event, event->nodes & unpowered);
	}
}

static void add_action(struct inject_builder *builder, const struct operated_cluster *cluster,
		       const struct inject_fault *event)
{
	struct step *step;

	switch (event->kind) {
	case INJECT_RELOAD:
		add_reload(builder, cluster);
		break;
	case INJECT_SET_EXPECTED:
		add_set_expected(builder, cluster, event);
		break;
	case INJECT_CANCEL_WAIT:
		(void)add_on_nodes(builder, VERB_CANCEL_WAIT_FOR_ALL, event->nodes);
		break;
	case INJECT_RESTART:
		step = add_on_nodes(builder, VERB_RESTART, event->nodes);
		step->has_down = true;
		step->down_ns = (uint64_t)event->amount;
		break;
	case INJECT_SIGNAL:
		step = inject_add_step(builder, VERB_SIGNAL);
		step->program = event->program;
		step->signal = (int)event->amount;
		waive_service(builder);
		break;
	case INJECT_LIBRARY_ERROR:
		add_library_error(builder, event);
		break;
	case INJECT_PARTITION:
		add_partition(builder, event->nodes);
		break;
	default:
		step = add_on_nodes(builder, event->kind == INJECT_STOP ? VERB_STOP : VERB_CRASH, event->nodes);
		step->process = event->kind == INJECT_KILL;
	}
}

/* ---- plans ---- */

static bool adds_node(struct operated_cluster cluster, const struct inject_plan *plan)
{
	for (uint32_t i = 0; i < plan->count * (1 + plan->repetitions); i++)
		if (operated_cluster_apply(&cluster, &plan->faults[i % plan->count]) &&
		    cluster.listed & cluster.added)
			return true;
	return false;
}

/* The events assume that the nodes that are up can reach each other. */
static void end_own_faults(struct inject_builder *builder, const struct operated_cluster *cluster)
{
	const struct scenario *own = builder->scenario;

	for (uint32_t i = own->step_count; i-- > 0 && own->steps[i].verb != VERB_HEAL;)
		if (own->steps[i].verb == VERB_LINK ||
		    (own->steps[i].verb == VERB_PARTITION && !own->steps[i].for_ns)) {
			(void)inject_add_step(builder, VERB_HEAL);
			break;
		}
	if (cluster->paused)
		(void)add_on_nodes(builder, VERB_RESUME, cluster->paused);
}

/* starts: where each event begins; may be NULL. */
static void add_round(struct inject_builder *builder, const struct inject_plan *plan,
		      struct operated_cluster *cluster, uint32_t *starts)
{
	uint64_t wait_ns = 0;

	for (uint32_t i = 0; i < plan->count; i++) {
		const struct inject_fault *event = &plan->faults[i];
		const uint32_t unpowered = cluster->unpowered;
		const bool is_possible = operated_cluster_apply(cluster, event);

		if (is_possible && wait_ns)
			inject_add_step(builder, VERB_WAIT)->wait_ns = wait_ns;
		if (starts)
			starts[i] = builder->count;
		if (!is_possible)
			continue;
		if (event->is_repair)
			add_repair(builder, event, unpowered);
		else
			add_action(builder, cluster, event);
		wait_ns = event->duration_ns;
	}
	inject_add_step(builder, VERB_WAIT)->wait_ns = operator_patience_ns(builder->scenario);
}

void operator_add_steps(struct inject_builder *builder, const struct inject_plan *plan)
{
	struct operated_cluster cluster = operated_cluster_of(builder->scenario);
	const uint32_t first = builder->count;

	if (adds_node(cluster, plan))
		declare_added_node(builder);
	end_own_faults(builder, &cluster);
	for (uint32_t round = 0; round <= plan->repetitions; round++)
		add_round(builder, plan, &cluster, round ? NULL : builder->built->fault_steps);
	inject_mark_steps(builder, first);
}
