#include "sim/programs/pacemaker/cluster_facts.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/judge/pacemaker/data_copies.h"
#include "sim/scenario/node_name.h"

enum quorum { QUORUM_UNKNOWN, QUORUM_YES, QUORUM_NO };

struct known_resource {
	char *name;
	struct copies *copies;
	uint32_t primary; /* last promoted there; UINT32_MAX: never */
};

struct sbd_view { /* what diskless sbd knows of corosync besides quorum */
	bool needs_both_nodes, distrusts_device;
	bool has_seen_peer, is_alone;
};

struct facts {
	const struct scenario *scenario;
	enum quorum *quorum; /* per node, like the next three */
	bool *has_mains;
	bool *must_self_fence;
	struct sbd_view *sbd;
	uint32_t watchdog_s; /* 0: no diskless sbd runs */
	uint32_t resource_count;
	struct known_resource *resources; /* those that agents have reported */
};

struct facts *facts_new(const struct scenario *scenario)
{
	struct facts *facts = allocate(1, sizeof *facts);

	facts->scenario = scenario;
	facts->quorum = allocate(scenario->node_count, sizeof *facts->quorum);
	facts->has_mains = allocate(scenario->node_count, sizeof *facts->has_mains);
	facts->must_self_fence = allocate(scenario->node_count, sizeof *facts->must_self_fence);
	facts->sbd = allocate(scenario->node_count, sizeof *facts->sbd);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		facts->has_mains[i] = true;
	return facts;
}

void facts_set_watchdog(struct facts *facts, uint32_t watchdog_s)
{
	facts->watchdog_s = watchdog_s;
}

void facts_free(struct facts *facts)
{
	if (!facts)
		return;
	for (uint32_t i = 0; i < facts->resource_count; i++) {
		free(facts->resources[i].name);
		free(facts->resources[i].copies);
	}
	free(facts->resources);
	free(facts->quorum);
	free(facts->has_mains);
	free(facts->must_self_fence);
	free(facts->sbd);
	free(facts);
}

static void on_step(struct facts *facts, const struct step *step)
{
	if (step->verb != VERB_CRASH || step->nodes.count < facts->scenario->node_count)
		return;
	for (uint32_t i = 0; i < facts->scenario->node_count; i++)
		facts->has_mains[i] = false;
}

static void on_config(struct facts *facts, uint32_t node, const struct vq_config *config)
{
	if (!facts->watchdog_s || !config)
		return;
	facts->sbd[node].needs_both_nodes = sbd_needs_both_nodes(config);
	facts->sbd[node].distrusts_device = sbd_excessive_sync_timeout_s(config, facts->watchdog_s) != 0;
}

static bool sbd_distrusts_quorum(const struct sbd_view *sbd)
{
	return sbd->distrusts_device || (sbd->needs_both_nodes && sbd->has_seen_peer && sbd->is_alone);
}

static const char *text_after(const char *text, const char *prefix)
{
	const char *at = strstr(text, prefix);

	return at ? at + strlen(prefix) : NULL;
}

/* The NODE of "Waiting 10s for NODE to self-fence", or of "Cluster node NODE will be fenced: db failed there". */
static const char *unclean_node(const char *text, const char **end)
{
	const char *waits = text_after(text, "Waiting ");
	const char *name = waits ? text_after(waits, " for ") : NULL;

	if (name && (*end = strstr(name, " to self-fence")))
		return name;
	name = text_after(text, "Cluster node ");
	*end = name && strstr(name, " failed there") ? strstr(name, " will be fenced: ") : NULL;
	return *end ? name : NULL;
}

/* A node that is reachable has the same CIB as the DC, so its sbd also finds it unclean. */
static void on_log(struct facts *facts, const struct world_view *view, const struct observation *observation)
{
	const char *status = text_after(observation->text, "pacemakerd has ended with status ");
	const char *end = NULL, *name = unclean_node(observation->text, &end);
	char buffer[NODE_NAME_SIZE];

	if (status && strcmp(status, "0") != 0)
		facts->must_self_fence[observation->node] = true;
	for (uint32_t node = 0; name && node < facts->scenario->node_count; node++) {
		const char *other = name_of_node(facts->scenario, node, buffer);

		if (strlen(other) == (size_t)(end - name) && strncmp(other, name, (size_t)(end - name)) == 0 &&
		    view->reaches(view->world, observation->node, node))
			facts->must_self_fence[node] = true;
	}
}

/* NULL if no agent has reported it yet. */
static struct known_resource *find_resource(const struct facts *facts, const char *resource)
{
	for (uint32_t i = 0; i < facts->resource_count; i++)
		if (strcmp(facts->resources[i].name, resource) == 0)
			return &facts->resources[i];
	return NULL;
}

static void add_resource(struct facts *facts, const struct world_view *view, const char *name)
{
	struct copies *copies = allocate(1, copies_size(facts->scenario->node_count));

	copies_init(copies, facts->scenario->node_count);
	copies_observe(copies, name, view, &(struct observation){.kind = OBSERVE_REACH});
	facts->resources = doubled(facts->resources, facts->resource_count, sizeof *facts->resources);
	facts->resources[facts->resource_count++] = (struct known_resource){text_copy(name), copies, UINT32_MAX};
}

static void update_resources(struct facts *facts, const struct world_view *view,
			     const struct observation *observation)
{
	if (observation->kind == OBSERVE_RESOURCE && observation->number != RESOURCE_FAILS &&
	    !find_resource(facts, observation->text))
		add_resource(facts, view, observation->text);
	for (uint32_t i = 0; i < facts->resource_count; i++)
		copies_observe(facts->resources[i].copies, facts->resources[i].name, view, observation);
	if (observation->kind == OBSERVE_RESOURCE && observation->number == RESOURCE_PROMOTED)
		find_resource(facts, observation->text)->primary = observation->node;
}

void facts_observe(struct facts *facts, const struct world_view *view, const struct observation *observation)
{
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		on_step(facts, &facts->scenario->steps[observation->step]);
		break;
	case OBSERVE_NODE_UP:
		facts->has_mains[observation->node] = true;
		facts->must_self_fence[observation->node] = false;
		facts->sbd[observation->node] = (struct sbd_view){0};
		on_config(facts, observation->node, observation->config);
		break;
	case OBSERVE_RELOADED:
		on_config(facts, observation->node, observation->config);
		break;
	case OBSERVE_RING:
		facts->sbd[observation->node].is_alone = observation->count == 1;
		facts->sbd[observation->node].has_seen_peer |= observation->count > 1;
		break;
	case OBSERVE_LOG:
		on_log(facts, view, observation);
		break;
	case OBSERVE_NODE_DOWN:
		facts->quorum[observation->node] = QUORUM_UNKNOWN;
		facts->must_self_fence[observation->node] |= observation->number != DOWN_STOP;
		break;
	case OBSERVE_PRIMARY:
		facts->quorum[observation->node] = observation->number ? QUORUM_YES : QUORUM_NO;
		break;
	default:
		break;
	}
	update_resources(facts, view, observation);
}

bool facts_is_healthy(const struct facts *facts, uint32_t node)
{
	return facts->quorum[node] == QUORUM_YES && !facts_is_unhealthy(facts, node);
}

bool facts_is_unhealthy(const struct facts *facts, uint32_t node)
{
	return facts->quorum[node] == QUORUM_NO || facts->must_self_fence[node] ||
	       sbd_distrusts_quorum(&facts->sbd[node]);
}

bool facts_sbd_cannot_start(const struct facts *facts, uint32_t node)
{
	return facts->sbd[node].distrusts_device;
}

bool facts_has_mains(const struct facts *facts, uint32_t node)
{
	return facts->has_mains[node];
}

bool facts_has_stale_data(const struct facts *facts, const char *resource, uint32_t node)
{
	const struct known_resource *known = find_resource(facts, resource);

	return known && copies_is_older(known->copies, node);
}

uint32_t facts_last_primary(const struct facts *facts, const char *resource)
{
	const struct known_resource *known = find_resource(facts, resource);

	return known ? known->primary : UINT32_MAX;
}
