/*
 * What operators do to a cluster, and to a daemon: they configure, reload, force quorum, and send signals. A small client
 * gets few of these rows, because each applies only if the survey has seen that it can matter.
 *
 * No row leaves two partitions with quorum: votes are lowered, and a wait is cancelled, only while the others are down.
 */
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/probe/instance_steps.h"
#include "sim/probe/scenario_template.h"

#define THEN "; wait: $resume; "
#define RESTART "stop: $own; wait: 1s; start: $own; wait: $grace"
/* A program may start a timer when a node fails, so the node returns once before it expires, and once after. */
#define FAILURES "crash: $peer; wait: 1s; start: $peer; wait: $grace; crash: $peer; wait: $grace; start: $peer" THEN
#define CANCEL "cancel_wait_for_all: $own"
#define SUSPENDED(steps) "signal: {$app: STOP}; " steps "; signal: {$app: CONT}"
#define LINK_DOWN(number) "link: {between: [[$own], [$peer]], number: " number ", up: false}"
#define RELOAD_AND_LEAVE(quorum) "reload: {quorum: " quorum "}" THEN "stop: $peer; wait: $grace; start: $peer"
#define RECONFIGURED(quorum)             \
	STARTUP RELOAD_AND_LEAVE(quorum) \
	THEN RELOAD_AND_LEAVE("{}") "; wait: $grace"

#define THREE_NODES "{nodes: 3}"
#define TWO_NODES "{nodes: 2}"
#define RELOADS (NEEDS_DEFAULT_CLUSTER | HAS_CONFIG_VERSION)

enum program_trait {
	ANY_CLIENT,
	READS_EVENTS = 1,
	READS_CMAP = 2,
	HAS_TIMER = 4,
	OUTLIVES_COROSYNC = 8,
	RUNS_ON_KNET = 16,
};

static const struct operator_situation {
	uint32_t traits; /* it needs all of them */
	struct situation situation;
} operator_situations[] = {
	{READS_EVENTS,
	 {"suspended-during-change",
	  "The program is busy while a node leaves, and while it joins, so events pile up.",
	  STARTUP SUSPENDED("stop: $peer") THEN SUSPENDED("start: $peer") "; wait: $grace; " SUSPENDED(
		  "stop: $peer; start: $peer") "; wait: $grace",
	  .flags = 0}},
	{READS_EVENTS,
	 {"suspended-during-loss",
	  "The program is busy while quorum is lost, and while it returns, so events pile up.",
	  STARTUP SUSPENDED(LOSE) "; wait: $grace; " SUSPENDED("start: $voters") "; wait: $grace", .flags = 0}},
	{READS_EVENTS | OUTLIVES_COROSYNC,
	 {"suspended-during-restart", "The program is busy while a node leaves and corosync restarts.",
	  STARTUP SUSPENDED("stop: $peer; kill: $own; start: $own") "; wait: $grace; start: $peer; wait: $grace",
	  .flags = 0}},

	{ANY_CLIENT,
	 {"forced-quorum", "An administrator forces quorum. The nodes return one by one, and the first fails again.",
	  ALONE "setexpected: {node: $own, votes: $lowered}" THEN "start: $rest" THEN
		"stop: $rest; wait: $grace; start: $voters; wait: $grace",
	  .flags = MAY_REFUSE_CALL}},
	{ANY_CLIENT,
	 {"two-node", "With two_node, the peer fails briefly and for long, and then corosync restarts.",
	  STARTUP FAILURES RESTART, NEEDS_DEFAULT_CLUSTER, "{nodes: 2, quorum: {two_node: 1}}"}},
	{ANY_CLIENT,
	 {"wait-for-all", "With wait_for_all, a node is away at a start and at a restart. The wait is cancelled.",
	  "start: $majority; run: $app; wait: $grace; " CANCEL THEN "start: $peer" THEN FAILURES
	  "stop: $peer; " RESTART "; " CANCEL "; wait: $grace",
	  NEEDS_DEFAULT_CLUSTER, "{nodes: 3, quorum: {wait_for_all: 1}}"}},
	/* The program may prefer the node with the most votes. */
	{ANY_CLIENT,
	 {"unequal-votes", "The nodes have one, no and two votes. The peer fails, and then corosync restarts.",
	  STARTUP FAILURES RESTART, NEEDS_DEFAULT_CLUSTER | MAY_STAY_IDLE,
	  "{nodes: [1, {nodeid: 2, quorum_votes: 0}, {nodeid: 3, quorum_votes: 2}]}"}},
	{ANY_CLIENT,
	 {"two-nodes-quorum-device", "One of two nodes starts alone with a quorum device. Later, both others fail.",
	  STARTUP_ALONE "stop: qnetd; wait: $resume; start: qnetd; wait: $grace; start: $peer" THEN
			"crash: $peer" THEN "crash: qnetd; wait: $grace; start: $voters; wait: $grace",
	  NEEDS_DEFAULT_CLUSTER | ADDS_DEVICE,
	  "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}"}},
	{ANY_CLIENT,
	 {"reload-removes-running-node", "A reload removes a node that still runs. Later, quorum is lost.",
	  STARTUP "reload: {nodes: $majority}; wait: $grace; stop: $peer" THEN "stop: $bystanders; wait: $grace",
	  .flags = NEEDS_DEFAULT_CLUSTER | REMOVES_RUNNING_NODE}},

	{READS_CMAP | RUNS_ON_KNET,
	 {"two-links", "The nodes have two links. One fails, and then the other.",
	  STARTUP LINK_DOWN("1") "; wait: $grace; heal: all" THEN LINK_DOWN("0") THEN FINAL_CHANGE,
	  NEEDS_DEFAULT_CLUSTER, "{nodes: 3, links: 2}"}},
	{READS_CMAP,
	 {"reload-adds-node", "A reload adds a node, which starts and stops. Another reload removes it.",
	  STARTUP "reload: {nodes: 4}" THEN "start: 4" THEN "stop: 4" THEN "reload: {nodes: 3}" THEN FINAL_CHANGE,
	  RELOADS, THREE_NODES}},
	{READS_CMAP,
	 {"reload-without-quorum", "Without quorum, a reload removes a stopped node, and another adds it again.",
	  STARTUP "stop: $others" THEN "reload: {nodes: $majority}" THEN
		  "reload: {nodes: 3}; wait: $grace; start: $others; wait: $grace",
	  RELOADS, THREE_NODES}},
	{READS_CMAP,
	 {"reload-two-node", "A reload adds two_node, and another removes it. After each, the peer leaves.",
	  RECONFIGURED("{two_node: 1}"), RELOADS, TWO_NODES}},
	{READS_CMAP,
	 {"reload-quorum-device",
	  "A reload adds a quorum device, and another removes it. After each, the peer leaves.",
	  RECONFIGURED("{device: {model: net, votes: 1, sync_timeout: 3000}}"), RELOADS | ADDS_DEVICE, TWO_NODES}},

	{HAS_TIMER,
	 {"idle-hour", "Nothing happens for more than an hour. Then a node leaves and joins, and quorum is lost.",
	  STARTUP "wait: " IDLE_TEXT "; " FINAL_CHANGE "; crash: $voters; wait: $grace", .flags = 0}},
};

/* The signal comes no earlier than the survey has seen its handler. */
static const struct signal_situation {
	uint32_t traits;
	const char *name, *words;
	const char *before, *after; /* the steps around the signal */
} signal_situations[] = {
	{ANY_CLIENT, "alone", "", SETTLED, "wait: $grace; " FINAL_CHANGE},
	{ANY_CLIENT, "before-loss", " just before quorum is lost", SETTLED,
	 "stop: $voters; wait: $grace; start: $voters; wait: $grace"},
	{OUTLIVES_COROSYNC, "without-corosync", " while corosync is away", SETTLED "stop: $own; wait: 5s; ",
	 "wait: 1s; start: $own; wait: $grace; " FINAL_CHANGE},
};

/* The pause between two starts of a tool is probe's own. */
bool needs_idle_hour(const struct probed_client *client, const struct client_survey *survey)
{
	return survey->processes.has_timer && !client->is_repeated;
}

static bool uses_library(const struct client_survey *survey, enum client_library library)
{
	for (enum survey_moment moment = 0; moment < MOMENT_COUNT; moment++)
		for (uint32_t i = 0; i < survey->moments[moment].count; i++)
			if (survey->moments[moment].list[i].event.library == library)
				return true;
	return false;
}

static uint32_t traits_of(const struct client_writer *writer)
{
	const struct client_survey *survey = writer->survey;
	const uint64_t *calls = survey->calls[SURVEY_CHANGES];
	const bool has_events = (calls[LIBRARY_VOTEQUORUM] | calls[LIBRARY_QUORUM]) >> VERB_DISPATCH & 1;

	return (has_events || survey->reads_group ? READS_EVENTS : 0u) |
	       (uses_library(survey, LIBRARY_CMAP) ? READS_CMAP : 0u) |
	       (needs_idle_hour(writer->client, survey) && process_survey_affords_idling(&survey->processes)
			? HAS_TIMER
			: 0u) |
	       (survey->processes.outlives_corosync ? OUTLIVES_COROSYNC : 0u) |
	       (scenario_transport(writer->client->cluster) == TRANSPORT_KNET ? RUNS_ON_KNET : 0u);
}

static void add_signal(struct client_writer *writer, const struct signal_situation *row, const char *signal)
{
	situation_add_derived(writer, text_format("sig%s-%s", signal, row->name),
			      text_format("The program gets SIG%s%s.", signal, row->words),
			      text_format("%ssignal: {$app: %s}; %s", row->before, signal, row->after),
			      MAY_STAY_IDLE | SENDS_SIGNAL);
}

void operator_scenarios_add(struct client_writer *writer)
{
	const uint32_t traits = traits_of(writer);

	for (size_t i = 0; i < countof(operator_situations); i++)
		if (!(operator_situations[i].traits & ~traits) &&
		    situation_applies(writer, &operator_situations[i].situation))
			situation_add(writer, &operator_situations[i].situation);
	for (int number = 1; number < 32; number++)
		for (size_t i = 0; i < countof(signal_situations); i++)
			if (writer->survey->processes.caught_signals >> number & 1 &&
			    !(signal_situations[i].traits & ~traits))
				add_signal(writer, &signal_situations[i], signal_name(number));
}
