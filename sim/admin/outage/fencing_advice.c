/* Advice on fence races and fence loops, and notes on the delays that decide a race. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/fence_devices.h"
#include "sim/cib/what_if.h"
#include "sim/admin/outage/advice_list.h"
#include "sim/admin/outage/reaction_delays.h"

#define BOTH_NODES 3u
#define REBOOTS_INTO_SPLIT \
	"A fenced node reboots, starts the cluster while the network is still split, and fences in turn."
#define FENCES_AFTER_REBOOT "A fenced node reboots, ignores quorum and fences in turn."

/* Whether each of two nodes may fence the other in a split. */
static bool both_can_fence(const struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;

	return outcome->node_count == 2 && !has_note(analysis, "not-fenced") &&
	       (outcome->pair_quorum == PAIR_TWO_NODE || has_note(analysis, "no-quorum-policy"));
}

/* pcmk_delay_max limits the sum of both delays, so only what it adds to pcmk_delay_base is random. */
static bool has_random_delay(const struct outcome *outcome, const char *device)
{
	const struct cib *cib = &outcome->cib;
	const struct cib_element *element = cib_by_id(cib->root, device);

	return element && cib_time_ms(cib_value(cib, element, "instance_attributes", "pcmk_delay_max")) >
				  cib_time_ms(cib_value(cib, element, "instance_attributes", "pcmk_delay_base"));
}

/* The user chooses the winner; as an example, use the first node that runs a single-instance service. */
static uint32_t winner_of(const struct outage_analysis *analysis)
{
	uint32_t initial_nodes = 0;

	for (uint32_t i = 0; i < analysis->group_count; i++)
		initial_nodes |= analysis->groups[i].everywhere ? 0 : analysis->groups[i].initial_nodes;
	return initial_nodes ? (uint32_t)__builtin_ctz(initial_nodes) : 0;
}

static bool has_devices_for_all(const struct outcome *outcome)
{
	for (uint32_t node = 0; node < outcome->node_count; node++)
		if (cib_fence_device(&outcome->cib, outcome->nodes[node]) == NULL)
			return false;
	return true;
}

static bool can_fence_node(const struct cib *cib, const char *device, const char *node)
{
	const char *at = cib_fence_device(cib, node);

	while (at != NULL && strcmp(at, device) != 0)
		at = cib_next_fence_device(cib, at, node);
	return at != NULL;
}

static bool has_parameter(const struct cib *cib, const char *device, const char *name)
{
	const struct cib_element *element = cib_by_id(cib->root, device);

	return element != NULL && cib_pair(cib, element, "instance_attributes", name) != NULL;
}

static bool unfences(const struct cib *cib, const struct cib_element *device)
{
	return fence_device_lookup(cib_inherited(cib, device, "type")).can & UNFENCES ||
	       strcmp(cib_meta(cib, device, "provides"), "unfencing") == 0;
}

/* What "--try delay" does: it delays every device that can fence the winner, and removes the delays that would use up its head start. */
static const char *describe_delays(struct outage_analysis *analysis, uint32_t winner)
{
	const struct outcome *outcome = analysis->outcome;
	const struct cib *cib = &outcome->cib;
	const char *name = outcome->nodes[winner], *set = "", *removed = "", *unfencing = "";

	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root)) {
		const char *id = cib_get(at, "id");
		bool is_delayed, has_base, has_max;

		if (!cib_is_fence_device(cib, at))
			continue;
		is_delayed = can_fence_node(cib, id, name);
		has_base = !is_delayed && has_parameter(cib, id, "pcmk_delay_base");
		has_max = has_parameter(cib, id, "pcmk_delay_max");
		if (is_delayed)
			set = append_name(
				analysis, set,
				can_fence_node(cib, id, outcome->nodes[!winner])
					? analysis_format(analysis, "pcmk_delay_base=%s:10s on %s", name, id)
					: analysis_format(analysis, "pcmk_delay_base=10s on %s", id));
		if (has_base)
			removed = append_name(analysis, removed,
					      analysis_format(analysis, "pcmk_delay_base from %s", id));
		if (has_max)
			removed = append_name(analysis, removed,
					      analysis_format(analysis, "pcmk_delay_max from %s", id));
		if ((is_delayed || has_base || has_max) && unfences(cib, at))
			unfencing = analysis_format(
				analysis,
				"%s %s unfences nodes, so any change of it RESTARTS EVERY RESOURCE on all nodes.",
				unfencing, id);
	}
	return analysis_format(analysis, "Set %s%s%s, so that %s survives a split.%s",
			       *set ? set : "pcmk_delay_base=10s for one node", *removed ? ", and remove " : "",
			       removed, analysis->nodes[winner], unfencing);
}

struct outage_advice with_fencing(struct outage_analysis *analysis, const char *cause)
{
	const struct outcome *outcome = analysis->outcome;
	const bool has_devices = has_note(analysis, "stonith-enabled") && has_devices_for_all(outcome);
	const char *name = outcome->cib.has_new_names ? "fencing" : "stonith", *delay = "";
	struct outage_advice advice =
		configure(cause, NULL, has_devices ? "property stonith-enabled=true" : "fencing");

	if (!has_devices && outcome->node_count == 2) {
		delay = " Set pcmk_delay_base=5s for one of the two nodes.";
	} else if (has_devices && both_can_fence(analysis) && longest_fencing_delay_ms(outcome) == 0) {
		advice.changes[1] = analysis_format(analysis, "delay %s=10", outcome->nodes[winner_of(analysis)]);
		delay = analysis_format(analysis, " %s", describe_delays(analysis, winner_of(analysis)));
	}
	advice.setting = analysis_format(analysis,
					 "Set the cluster property %s-enabled=true, with a working fencing device "
					 "for each node.%s Once fencing is enabled, Pacemaker at once fences each "
					 "node that it has not seen, or on which a stop has failed.",
					 name, delay);
	return advice;
}

/* The fixed delay before the node is fenced; 0 unless exactly one device can do that. */
static uint32_t fixed_delay_ms(const struct cib *cib, const char *node)
{
	const char *id = cib_fence_device(cib, node);
	const struct cib_element *device = id ? cib_by_id(cib->root, id) : NULL;

	if (device == NULL || cib_next_fence_device(cib, id, node) != NULL)
		return 0;
	return device_delay_ms(cib, device, node);
}

static const char *describe_race(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	const char *race = "Each node fences the other before it goes down itself.";
	uint32_t ms = fixed_delay_ms(&outcome->cib, outcome->nodes[0]);

	if (ms < 1000 || ms != fixed_delay_ms(&outcome->cib, outcome->nodes[1]))
		return race;
	return analysis_format(analysis, "The same delay of %u s applies to both nodes, so it favors neither. %s",
			       ms / 1000, race);
}

/* Whether the delay needs a value for one node, which the user's Pacemaker does not understand. */
static bool lacks_delay_by_node(const struct outcome *outcome, uint32_t winner)
{
	const struct cib_element *version = cib_property(&outcome->cib, "dc-version");
	const char *device = cib_fence_device(&outcome->cib, outcome->nodes[winner]);

	return version != NULL && *cib_get(version, "value") != '\0' &&
	       strverscmp(cib_get(version, "value"), "2.1.2") < 0 && device != NULL &&
	       can_fence_node(&outcome->cib, device, outcome->nodes[!winner]);
}

static struct outage_advice advise_delay(struct outage_analysis *analysis, uint32_t node)
{
	if (lacks_delay_by_node(analysis->outcome, node))
		return text_only(analysis_format(
			analysis, "%s Before Pacemaker 2.1.2, a shared device cannot favor one node with a delay.",
			describe_race(analysis)));
	return configure(describe_race(analysis), describe_delays(analysis, node),
			 analysis_format(analysis, "delay %s=10", analysis->outcome->nodes[node]));
}

static void advise_wait_for_all(struct outage_analysis *analysis, struct advice_list *candidates)
{
	if (analysis->outcome->lone_node == LONE_QUORATE)
		add_advice(candidates, configure("With two_node and wait_for_all: 0, a rebooted node is quorate "
						 "alone and fences the other.",
						 "Set wait_for_all: 1 in corosync.conf.", CIB_WAIT_FOR_ALL));
}

/* Two nodes that need each other for quorum cannot do without no-quorum-policy=ignore. */
static const char *describe_race_fallback(struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (analysis->outcome->node_count == 2 && analysis->outcome->pair_quorum == PAIR_NEEDS_BOTH &&
	    has_note(analysis, "no-quorum-policy"))
		return "Both nodes ignore quorum, which neither has alone, so each fences the other.";
	if (finding->retaliates)
		return REBOOTS_INTO_SPLIT;
	return analysis->outcome->node_count == 2
		       ? describe_race(analysis)
		       : "votesim does not know the cause. The timeline shows which nodes were fenced, and when.";
}

/* With two_node, a node lacks quorum only after a reboot. */
static bool ignores_quorum(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	return has_note(analysis, "no-quorum-policy") && (finding->retaliates || analysis->outcome->node_count != 2 ||
							  analysis->outcome->pair_quorum != PAIR_TWO_NODE);
}

void advise_fence_race(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates)
{
	if (ignores_quorum(analysis, finding))
		add_advice(
			candidates,
			respect_quorum(analysis,
				       finding->retaliates
					       ? FENCES_AFTER_REBOOT
					       : "With no-quorum-policy=ignore, a node without quorum fences too."));
	if (finding->retaliates)
		advise_wait_for_all(analysis, candidates);
	if (analysis->outcome->node_count == 2)
		add_advice(candidates, advise_delay(analysis, winner_of(analysis)));
	add_advice(candidates, text_only(describe_race_fallback(analysis, finding)));
}

void advise_fence_loop(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates)
{
	if (ignores_quorum(analysis, finding) && finding->retaliates)
		add_advice(candidates, respect_quorum(analysis, FENCES_AFTER_REBOOT));
	if (finding->retaliates) {
		advise_wait_for_all(analysis, candidates);
		add_advice(candidates,
			   set_property(analysis, REBOOTS_INTO_SPLIT,
					analysis->outcome->cib.has_new_names ? "fencing-action" : "stonith-action",
					"off"));
		add_advice(candidates, text_only(REBOOTS_INTO_SPLIT));
		return;
	}
	add_advice(candidates, ask(analysis_format(analysis, "votesim does not know the cause.%s To see what fails:",
						   quote_scheduler(analysis, finding)),
				   "crm_mon --one-shot --inactive --failcounts"));
}

static bool has_only_a_bmc(const struct cib *cib, const char *node)
{
	bool has_bmc = false;

	for (const char *id = cib_fence_device(cib, node); id != NULL; id = cib_next_fence_device(cib, id, node)) {
		const struct cib_element *element = cib_by_id(cib->root, id);
		const struct fence_device device =
			fence_device_lookup(element ? cib_inherited(cib, element, "type") : "");

		if (strcmp(device.power, "node") == 0)
			has_bmc = true;
		else if (!(device.can & CUTS_NOTHING))
			return false;
	}
	return has_bmc;
}

uint32_t nodes_with_only_a_bmc(const struct outcome *outcome)
{
	uint32_t nodes = 0;

	for (uint32_t node = 0; node < outcome->node_count; node++)
		nodes |= has_only_a_bmc(&outcome->cib, outcome->nodes[node]) ? 1u << node : 0;
	return nodes;
}

/* The nodes that were the only survivor of a lasting split in some run, without a watchdog deciding it. */
static uint32_t split_winners(const struct outage_analysis *analysis)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < analysis->split_count; i++) {
		uint32_t losers = analysis->splits[i].fenced | analysis->splits[i].left_up;

		if (analysis->splits[i].kind != OUTAGE_BRIEF_SPLIT && losers != 0 && analysis->splits[i].reset == 0)
			nodes |= BOTH_NODES & ~losers;
	}
	return nodes;
}

/* The first device that fences the node after a random delay, or NULL. */
static const char *random_device(const struct outcome *outcome, uint32_t node)
{
	const char *device = cib_fence_device(&outcome->cib, outcome->nodes[node]);

	while (device != NULL && !has_random_delay(outcome, device))
		device = cib_next_fence_device(&outcome->cib, device, outcome->nodes[node]);
	return device;
}

bool has_random_fencing_delay(const struct outcome *outcome)
{
	for (uint32_t node = 0; node < outcome->node_count; node++)
		if (random_device(outcome, node) != NULL)
			return true;
	return false;
}

const char *describe_chance(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	if (finding->problem != PROBLEM_FENCE_RACE || finding->by_watchdog || finding->by_itself)
		return "";
	for (uint32_t node = 0; node < analysis->outcome->node_count; node++)
		if (finding->nodes >> node & 1 && random_device(analysis->outcome, node) != NULL)
			return " With a random delay (pcmk_delay_max), it is a matter of chance whether they go down "
			       "at once.";
	return "";
}

/* The note says that it has no effect. */
static bool has_priority_delay(const struct cib *cib)
{
	return property_ms(cib, "priority-fencing-delay") != 0 &&
	       cib_find_note(cib, "priority-fencing-delay") == NULL;
}

/* A few runs may all have the same winner by chance. */
static bool favors_neither(const struct outcome *outcome)
{
	return random_device(outcome, 0) != NULL && random_device(outcome, 1) != NULL &&
	       !has_priority_delay(&outcome->cib) &&
	       fixed_delay_ms(&outcome->cib, outcome->nodes[0]) == fixed_delay_ms(&outcome->cib, outcome->nodes[1]);
}

/* A fence loop has no winner, but a brief split of the same cluster has. */
static bool has_brief_split_with_survivor(const struct outage_analysis *analysis)
{
	for (uint32_t i = 0; i < analysis->split_count; i++)
		if (analysis->splits[i].kind == OUTAGE_BRIEF_SPLIT && analysis->splits[i].fenced != 0 &&
		    analysis->splits[i].fenced != BOTH_NODES)
			return true;
	return false;
}

const char *describe_random_delay(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t winners = split_winners(analysis), node;
	const char *device;

	if (!both_can_fence(analysis) || (winners == 0 && !has_brief_split_with_survivor(analysis)) ||
	    (winners != BOTH_NODES && !favors_neither(outcome)))
		return NULL;
	node = random_device(outcome, 0) == NULL;
	device = random_device(outcome, node);
	if (device == NULL)
		return NULL;
	return analysis_format(analysis,
			       "Either node may survive, because %s has a random delay (pcmk_delay_max); both can go "
			       "down if their delays are nearly equal.",
			       device);
}

const char *describe_fixed_delay(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t winners = split_winners(analysis), winner = winners >> 1, ms;

	if (!both_can_fence(analysis) || winners == 0 || winners == BOTH_NODES ||
	    describe_random_delay(analysis) != NULL)
		return NULL;
	if (has_priority_delay(&outcome->cib))
		return analysis_format(analysis,
				       "With priority-fencing-delay, the node whose resources have the higher total "
				       "priority is fenced %u s later, also after a crash.",
				       property_ms(&outcome->cib, "priority-fencing-delay") / 1000);
	if (longest_fencing_delay_ms(outcome) == 0)
		return "No fencing delay favors either node, so the other one may be quicker in a real split.";
	ms = fixed_delay_ms(&outcome->cib, outcome->nodes[winner]);
	if (ms < 1000 || ms <= fixed_delay_ms(&outcome->cib, outcome->nodes[!winner]))
		return NULL;
	return analysis_format(analysis,
			       "%s has a head start, because %s waits %u s before it fences %s. A delay protects the "
			       "node that is to be fenced.",
			       analysis->nodes[winner], cib_fence_device(&outcome->cib, outcome->nodes[winner]),
			       ms / 1000, analysis->nodes[winner]);
}
