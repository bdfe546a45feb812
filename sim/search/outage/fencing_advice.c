/* Advice on fence races and fence loops, and notes on the delays that decide a race. */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/fence_devices.h"
#include "sim/cib/what_if.h"
#include "sim/search/outage/advice_list.h"
#include "sim/search/outage/reaction_delays.h"

#define BOTH_NODES 3u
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

/* The trial has the delay that the text asks for. */
struct outage_advice with_fencing(struct outage_analysis *analysis, const char *before, const char *purpose)
{
	const struct outcome *outcome = analysis->outcome;
	const struct cib_note *disabled = cib_find_note(&outcome->cib, "stonith-enabled");
	bool has_devices = disabled != NULL && has_devices_for_all(outcome);
	bool needs_delay = both_can_fence(analysis) && (!has_devices || longest_fencing_delay_ms(outcome) == 0);
	const char *delay =
		needs_delay ? " Delay the fencing of one node (pcmk_delay_base), or both can go down in a split."
			    : "";
	struct outage_advice advice;

	if (!has_devices) {
		advice = ask(analysis_format(
				     analysis,
				     "%sConfigure fencing, so that %s.%s Choose one of the available fence agents:",
				     before, purpose, delay),
			     QUERY_FENCE_AGENTS_PCS);
		advice.crmsh = QUERY_FENCE_AGENTS_CRMSH;
		advice.change = "fencing";
		advice.needs_devices = true;
		return advice;
	}
	advice = configure(analysis,
			   analysis_format(analysis, "%sUse the fencing devices that the CIB has, so that %s.%s",
					   before, purpose, delay),
			   disabled->advice, "property stonith-enabled=true");
	if (needs_delay)
		advice.also[0] = analysis_format(analysis, "delay %s=10", outcome->nodes[winner_of(analysis)]);
	return advice;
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

/* Appends the commands that make `base` the device's only delay; "": none. A random delay could cancel it out. */
static void set_delay(struct outage_analysis *analysis, struct outage_advice *advice, const char *device,
		      const char *base)
{
	const struct cib *cib = &analysis->outcome->cib;

	if (has_parameter(cib, device, "pcmk_delay_max"))
		append_commands(analysis, advice,
				ADVICE(ADVICE_DELETE_DEVICE_PARAMETER, "DEVICE", device, "NAME", "pcmk_delay_max"));
	if (*base != '\0' || has_parameter(cib, device, "pcmk_delay_base"))
		append_commands(analysis, advice,
				ADVICE(*base != '\0' ? ADVICE_SET_DEVICE_PARAMETER : ADVICE_DELETE_DEVICE_PARAMETER,
				       "DEVICE", device, "NAME", "pcmk_delay_base", "VALUE", base));
}

/* Delays every device that can fence the winner, because Pacemaker may use any. Other delays would use up its head start. */
static void set_delays(struct outage_analysis *analysis, struct outage_advice *advice, uint32_t winner)
{
	const struct outcome *outcome = analysis->outcome;
	const struct cib *cib = &outcome->cib;
	const char *name = outcome->nodes[winner];

	for (const char *device = cib_fence_device(cib, name); device != NULL;
	     device = cib_next_fence_device(cib, device, name))
		set_delay(analysis, advice, device,
			  can_fence_node(cib, device, outcome->nodes[!winner])
				  ? analysis_format(analysis, "%s:10s", name)
				  : "10s");
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if (cib_is_fence_device(cib, at) && !can_fence_node(cib, cib_get(at, "id"), name))
			set_delay(analysis, advice, cib_get(at, "id"), "");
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

static const char *describe_equal_delays(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t ms = fixed_delay_ms(&outcome->cib, outcome->nodes[0]);

	if (outcome->node_count != 2 || ms < 1000 || ms != fixed_delay_ms(&outcome->cib, outcome->nodes[1]))
		return "";
	return analysis_format(analysis, "The same delay of %u s applies to both nodes, so it favors neither. ",
			       ms / 1000);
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
	const struct outcome *outcome = analysis->outcome;
	bool needs_device = lacks_delay_by_node(outcome, node);
	struct outage_advice advice = {.change = analysis_format(analysis, "delay %s=10", outcome->nodes[node])};

	if (needs_device)
		advice.text =
			analysis_format(analysis,
					"Choose the node that should survive, for example %s, and delay only its "
					"fencing. Before Pacemaker 2.1.2 that needs a separate device for each "
					"node, with its own pcmk_host_list and no other delay. Set the delay on the "
					"device that fences %s:",
					analysis->nodes[node], analysis->nodes[node]);
	else
		advice.text = analysis_format(
			analysis,
			"%sChoose the node that should survive, for example %s, and delay its fencing by 10 s more "
			"than that of the other node. Use a longer delay if it takes longer to fence the other node.",
			describe_equal_delays(analysis), analysis->nodes[node]);
	if (needs_device || cib_fence_device(&outcome->cib, outcome->nodes[node]) == NULL)
		set_delay(analysis, &advice, "DEVICE", "10s");
	else
		set_delays(analysis, &advice, node);
	return advice;
}

static void advise_wait_for_all(struct outage_analysis *analysis, struct advice_list *candidates)
{
	struct outage_advice advice = configure(analysis,
						"With two_node and wait_for_all: 0, a rebooted node is quorate alone "
						"and fences the other. Set wait_for_all: 1 in corosync.conf.",
						ADVICE(ADVICE_WAIT_FOR_ALL), CIB_WAIT_FOR_ALL);

	advice.needs_stopped_cluster = true;
	if (analysis->outcome->lone_node == LONE_QUORATE)
		add_advice(candidates, advice);
}

/* Two nodes that need each other for quorum cannot do without no-quorum-policy=ignore. */
static const char *describe_race_fallback(struct outage_analysis *analysis, bool has_tried)
{
	if (analysis->outcome->node_count == 2 && analysis->outcome->pair_quorum == PAIR_NEEDS_BOTH &&
	    has_note(analysis, "no-quorum-policy"))
		return "Both nodes ignore quorum, because neither has it alone. Set two_node: 1 in corosync.conf, "
		       "then no-quorum-policy=stop, and delay the fencing of one node (pcmk_delay_base). votesim has "
		       "not tried this; run it again with the changed files.";
	return analysis_format(analysis, "%s Check in the timeline which nodes were fenced, and when.",
			       has_tried ? NO_CHANGE_HELPS : "votesim does not know the cause.");
}

void advise_fence_race(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates)
{
	if (has_note(analysis, "no-quorum-policy"))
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
	add_advice(candidates, text_only(describe_race_fallback(analysis, candidates->count != 0)));
}

void advise_fence_loop(struct outage_analysis *analysis, const struct outage_finding *finding,
		       struct advice_list *candidates)
{
	if (has_note(analysis, "no-quorum-policy") && finding->retaliates)
		add_advice(candidates, respect_quorum(analysis, FENCES_AFTER_REBOOT));
	if (finding->retaliates) {
		advise_wait_for_all(analysis, candidates);
		add_advice(candidates,
			   set_property(analysis,
					"Keep a fenced node from rejoining by itself: do not start the cluster at "
					"boot, or make fencing power the node off:",
					ADVICE_SET_PROPERTY, "stonith-action", "off"));
		add_advice(candidates, configure(analysis,
						 "Do not start the cluster at boot, so that a fenced node stays out "
						 "until the network is repaired.",
						 ADVICE(ADVICE_NO_START_AT_BOOT), NULL));
		return;
	}
	add_advice(candidates, ask(analysis_format(analysis,
						   "votesim does not know the cause.%s Keep the node out of the "
						   "cluster until it is fixed. To see what fails:",
						   quote_scheduler(analysis, finding)),
				   QUERY_RESOURCES));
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
	return analysis_format(
		analysis,
		"Either node may survive, because %s has a random delay (pcmk_delay_max); both can go down if their "
		"delays are nearly equal. To choose the survivor, %s.",
		device,
		can_fence_node(&outcome->cib, device, outcome->nodes[!node])
			? "replace it with pcmk_delay_base=NODE:10s. That needs Pacemaker 2.1.2; before, use a "
			  "device for each node. A value without a node delays both equally"
			: "remove the random delays, and set pcmk_delay_base only on the device that fences it");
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
			       "node that is to be fenced; for %s to survive, delay its fencing instead.",
			       analysis->nodes[winner], cib_fence_device(&outcome->cib, outcome->nodes[winner]),
			       ms / 1000, analysis->nodes[winner], analysis->nodes[!winner]);
}
