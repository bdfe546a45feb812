/*
 * The situations of a program that runs on every node. The cluster is checked after a fault and after its repair, because
 * the next merge often hides the damage. Rows that look alike find different defects: `make sensitivity` measures that.
 */
#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/probe/scenario_template.h"

/* $soon outlasts a take-over, and $calm also the grace period after it. A check of requests prolongs its wait. */
#define UP "start: all$revive$setup; wait: $soon; "
#define STARTED "start: all$revive$setup; wait: $calm"
#define CALM "$revive; wait: $calm"
#define LATER "; wait: 10s; "
#define MUCH_LATER "; wait: $calm; "
#define FOR_LONG(fault, repair) UP fault MUCH_LATER repair CALM
#define BRIEFLY(fault, repair) UP fault "; " repair "| after: 500ms" CALM
#define KILL(node) "signal: {$at" node ": KILL}"
#define RERUN(node) "run: $at" node
#define RESTART(node) KILL(node) "; " RERUN(node) LATER
#define IN_TAKEOVER(step) UP "stop: $holder; " step "| after: $takeover"
#define IN_HANDBACK(step) UP "stop: $holder; wait: $soon; start: $holder; " step "| after: $handback"
/* A suspended instance holds an election or a transfer open, whatever the protocol is. */
#define SUSPEND(node) "signal: {$at" node ": STOP}; "
#define WITH_SLOW_PEER(node) SUSPEND("$other") RESTART(node)
#define HOLD UP WITH_SLOW_PEER("$successor")
#define CONTINUE "signal: {$at$other: CONT}"
#define MUTE(node) "fault: {program: $at" node ", library: cpg, error: TRY_AGAIN, for: 30s}"
#define MUTE_TWO MUTE("$holder") "; " MUTE("$other") "| after: 0s"
#define SENDS_FAIL (NEEDS_REQUESTS | FAILS_MULTICASTS | MAY_LEAVE_FAULT)
/* More requests and more time than any row has. `run` leaves living instances alone, but brings two rounds. */
#define LONG_USE STARTED "; repeat: {times: 14, steps: [run: $app, wait: 2s]}; wait: $outage; run: $app; wait: $calm"
#define FIVE_NODES "{nodes: 5}"

static const struct cluster_situation {
	uint32_t nodes; /* at least. With two, $other is $successor. */
	struct situation situation;
} cluster_situations[] = {
	{2, {"start", "All nodes start, and nothing fails.", STARTED, .flags = 0}},
	{2,
	 {"holder-crashed", "The holder's node crashes, and starts much later.",
	  FOR_LONG("crash: $holder", "start: $holder"), .flags = 0}},
	{2,
	 {"holder-isolated", "The holder's node is cut off for long.", FOR_LONG("isolate: $holder", "heal: all"),
	  .flags = 0}},
	{2,
	 {"holder-killed", "The holder is killed, and starts much later.",
	  FOR_LONG(KILL("$holder"), RERUN("$holder")), .flags = 0}},
	{2,
	 {"holder-frozen", "The holder's node is frozen for long.", FOR_LONG("freeze: $holder", "resume: $holder"),
	  .flags = NEEDS_INTERCEPTION}},
	{2,
	 {"holder-corosync-stopped", "The holder's corosync stops, and starts much later.",
	  FOR_LONG("stop: $holder", "start: $holder"), .flags = 0}},
	{2,
	 {"holder-corosync-paused", "The holder's corosync does not run for long.",
	  FOR_LONG("pause: $holder", "resume: $holder"), .flags = 0}},

	{2,
	 {"holder-crashed-briefly", "The holder's node reboots before the others notice.",
	  BRIEFLY("crash: $holder", "start: $holder"), .flags = 0}},
	{2,
	 {"holder-killed-briefly", "The holder is killed, and restarts at once.",
	  BRIEFLY(KILL("$holder"), RERUN("$holder")), .flags = 0}},
	{2,
	 {"holder-corosync-killed-briefly", "The holder's corosync is killed, and restarts at once.",
	  BRIEFLY("kill: $holder", "start: $holder"), .flags = 0}},
	{2,
	 {"holder-corosync-paused-briefly", "The holder's corosync does not run for three seconds.",
	  UP "pause: $holder; resume: $holder| after: 3s" CALM, .flags = 0}},
	{2,
	 {"other-killed-briefly", "Another instance is killed, and restarts at once.",
	  BRIEFLY(KILL("$other"), RERUN("$other")), .flags = 0}},

	{2,
	 {"other-isolated", "Another node is cut off for long.", FOR_LONG("isolate: $other", "heal: all"),
	  .flags = 0}},
	{2,
	 {"holder-starts-last", "The holder's node starts long after the others.",
	  "start: $others$revive; wait: $soon; start: $holder$revive$setup; wait: $calm", .flags = 0}},
	{2,
	 {"instances-start-together", "All instances are killed, and start at the same time.",
	  UP "signal: {$app: KILL}; run: $app; wait: $calm", .flags = 0}},
	{3,
	 {"all-apart", "Each node is alone, and then all merge.", FOR_LONG("partition: $apart", "heal: all"),
	  .flags = 0}},
	{2,
	 {"holder-fails-twice", "The holder's node is cut off twice.",
	  FOR_LONG("isolate: $holder", "heal: all") "; isolate: $holder; wait: $calm; heal: all" CALM, .flags = 0}},
	{3,
	 {"quorum-by-votes", "Quorum is lost and gained without a change of membership.",
	  UP "reload: {nodes: 7}; wait: $soon; setexpected: {node: $successor, votes: 3}" CALM,
	  .flags = NEEDS_DEFAULT_CLUSTER}},
	{3,
	 {"large-ids", "The nodes have large ids, and the holder's node crashes.",
	  STARTED "; crash: $holder; wait: $calm", NEEDS_DEFAULT_CLUSTER, LARGE_IDS}},
	{3,
	 {"quorum-device", "The cluster has a quorum device, and the holder's node crashes.",
	  STARTED "; crash: $holder; wait: $calm", NEEDS_DEFAULT_CLUSTER | ADDS_DEVICE, WITH_DEVICE}},
	{5,
	 {"majority-moves", "One node returns at the moment at which the holder's is cut off.",
	  FOR_LONG("isolate: $other; wait: $soon; isolate: $holder", "heal: all"), .flags = 0}},
	{5,
	 {"two-leave", "After a failover, the old and the new holder are cut off together.",
	  FOR_LONG("isolate: $holder; wait: $soon; heal: all$revive; wait: $soon; isolate: [$holder, $successor]",
		   "heal: all"),
	  .flags = 0}},
	{5,
	 {"two-frozen", "The holder's node and another are frozen for long.",
	  FOR_LONG("freeze: [$holder, $other]", "resume: [$holder, $other]"), .flags = NEEDS_INTERCEPTION}},

	{2,
	 {"takeover-holder-returns", "The holder returns while another instance takes over.",
	  IN_TAKEOVER("start: $holder") CALM, .flags = 0}},
	{3,
	 {"takeover-quorum-lost", "Quorum is lost while another instance takes over.",
	  IN_TAKEOVER("stop: $bystanders") "; wait: $calm; start: $bystanders" CALM, .flags = 0}},
	{5,
	 {"takeover-other-leaves", "A further node leaves while another instance takes over.",
	  IN_TAKEOVER("stop: $other") "; wait: $calm", .flags = 0}},
	{2,
	 {"takeover-clock-back", "The successor's clock is set back while it takes over.",
	  IN_TAKEOVER("clock: {node: $successor, jump: -1h}") "; wait: $calm",
	  .flags = NEEDS_HOLDERS | NEEDS_INTERCEPTION}},
	{2,
	 {"return-holder-leaves", "The holder returns, and leaves again during the hand-over.",
	  IN_HANDBACK("stop: $holder") "; wait: $calm", .flags = 0}},
	{3,
	 {"return-other-leaves", "The holder returns, and another node leaves during the hand-over.",
	  IN_HANDBACK("stop: $other") "; wait: $calm", .flags = 0}},

	{3, {"slow-peer", "One instance is suspended while another restarts.", HOLD CONTINUE CALM, .flags = 0}},
	{3,
	 {"slow-peer-dies", "One instance is suspended while the holder restarts, and then its node crashes.",
	  UP WITH_SLOW_PEER("$holder") "crash: $other; wait: $calm", .flags = 0}},
	{5,
	 {"slow-peer-second-join", "One instance is suspended while the holder restarts and a node joins.",
	  UP "crash: $spare; " WITH_SLOW_PEER("$holder") "start: $spare; wait: 10s; " CONTINUE CALM, .flags = 0}},
	{2,
	 {"multicasts-fail", "The holder restarts while libcpg returns CS_ERR_TRY_AGAIN to its successor.",
	  UP "fault: {program: $at$successor, library: cpg, error: TRY_AGAIN, for: 3s}; " KILL("$holder") "; " RERUN(
		  "$holder") "| after: 500ms" CALM,
	  .flags = FAILS_MULTICASTS | MAY_LEAVE_FAULT}},

	{3,
	 {"held-same-again", "One instance is suspended while another restarts twice.",
	  HOLD RESTART("$successor") CONTINUE CALM, .flags = NEEDS_REQUESTS}},
	{3,
	 {"held-joiner-dies", "One instance is suspended while another restarts, and is killed again.",
	  HOLD KILL("$successor") LATER CONTINUE MUCH_LATER RERUN("$successor") CALM, .flags = NEEDS_REQUESTS}},
	{3,
	 {"held-donor-dies", "One instance is suspended while another restarts, and then the holder is killed.",
	  HOLD KILL("$holder") LATER CONTINUE MUCH_LATER RERUN("$holder") CALM, .flags = NEEDS_REQUESTS}},
	{2,
	 {"held-by-donor", "The holder is suspended while another instance restarts, and is then killed.",
	  UP SUSPEND("$holder") RESTART("$successor") KILL("$holder") MUCH_LATER RERUN("$holder") CALM,
	  .flags = NEEDS_REQUESTS}},
	{2,
	 {"held-by-donor-briefly", "The holder is suspended while another instance restarts.",
	  UP SUSPEND("$holder") RESTART("$successor") "signal: {$at$holder: CONT}" CALM, .flags = NEEDS_REQUESTS}},
	{3,
	 {"held-merge-twice", "One instance is suspended while another node merges twice.",
	  UP "isolate: $successor" LATER SUSPEND(
		  "$other") "heal: all$revive" LATER "isolate: $successor; heal: all$revive" LATER CONTINUE CALM,
	  .flags = NEEDS_REQUESTS}},
	{3,
	 {"held-quorum-lost", "One instance is suspended while another restarts, and then each node is alone.",
	  HOLD "partition: $apart" LATER CONTINUE "; heal: all" CALM, .flags = NEEDS_REQUESTS}},
	{5,
	 {"held-second-leave", "One instance is suspended while two nodes stop, one after the other.",
	  UP SUSPEND("$other") "stop: $successor" LATER "stop: $spare" LATER CONTINUE "; wait: $calm",
	  .flags = NEEDS_REQUESTS}},
	{2,
	 {"held-request", "One instance is suspended while requests arrive, and is then killed.",
	  UP SUSPEND("$other") "wait: 10s; " KILL("$other") MUCH_LATER RERUN("$other") CALM,
	  .flags = NEEDS_REQUESTS}},

	{2,
	 {"sends-fail", "The multicasts of the holder and of another instance fail for 30 seconds.",
	  UP MUTE_TWO "; wait: 30s" CALM, .flags = SENDS_FAIL}},
	{2,
	 {"sends-fail-on-other", "The multicasts of another instance fail for 30 seconds.",
	  UP MUTE("$other") "; wait: 30s" CALM, .flags = SENDS_FAIL}},
	{3,
	 {"sends-fail-in-exchange", "The multicasts of two instances fail for 30 seconds, while a third joins.",
	  UP KILL("$successor") "; " MUTE_TWO "; " RERUN("$successor") "; wait: 30s" CALM, .flags = SENDS_FAIL}},
	{2,
	 {"sends-fail-then-killed", "The holder's multicasts fail, and then it is killed.",
	  FOR_LONG(MUTE("$holder") LATER KILL("$holder") "; wait: 20s", RERUN("$holder")), .flags = SENDS_FAIL}},
	{2,
	 {"sends-fail-then-isolated", "The holder's multicasts fail, and then its node is cut off.",
	  FOR_LONG(MUTE("$holder") LATER "isolate: $holder; wait: 20s", "heal: all"), .flags = SENDS_FAIL}},
};

static void add_for_cluster(struct client_writer *writer, struct situation situation, enum cluster_size size)
{
	char *name = text_format("cluster-%s", situation.name);

	situation.name = name;
	situation.flags |= ON_ALL_NODES | (size == CLUSTER_OF_FIVE ? HAS_FIVE_NODES : 0u);
	if (size == CLUSTER_OF_FIVE)
		situation.cluster = FIVE_NODES;
	situation_add(writer, &situation);
	free(name);
}

struct client_scenarios cluster_scenarios_survey(const struct probed_client *client,
						 const struct client_survey *survey, enum cluster_size size,
						 enum cluster_phase phase)
{
	const char *const steps[] = {[CLUSTER_STARTS] = "start: all$revive; wait: $grace; wait: $grace",
				     [CLUSTER_SERVES] = size == CLUSTER_AS_GIVEN ? LONG_USE : STARTED,
				     [CLUSTER_FAILS_OVER] =
					     UP "stop: $holder; wait: $grace; start: $holder; wait: $grace"};
	struct client_writer writer = {client, .survey = survey};

	add_for_cluster(&writer,
			(struct situation){"survey", "", steps[phase],
					   .flags = phase == CLUSTER_SERVES ? 0 : WITHOUT_COMMANDS},
			size);
	return writer.scenarios;
}

void cluster_scenarios_add(struct client_writer *writer)
{
	const uint32_t nodes = probed_node_count(writer->client->cluster);
	const size_t count =
		writer->survey->cluster.is_broken ? 1 : sizeof cluster_situations / sizeof *cluster_situations;
	struct situation start = cluster_situations->situation;

	if (writer->client->request &&
	    (writer->survey->cluster.is_broken || writer->survey->cluster.casts->fails_without_fault))
		start.steps = LONG_USE; /* the failure may take many requests */
	add_for_cluster(writer, start, CLUSTER_AS_GIVEN);
	for (const struct cluster_situation *each = cluster_situations + 1; each < cluster_situations + count;
	     each++) {
		if (!situation_applies(writer, &each->situation) ||
		    (each->situation.flags & FAILS_MULTICASTS && !writer->survey->cluster.has_multicast))
			continue;
		if (each->situation.flags & NEEDS_INTERCEPTION && !writer->client->has_interception)
			writer->scenarios.need_interception++;
		else if (each->nodes <= nodes)
			add_for_cluster(writer, each->situation, CLUSTER_AS_GIVEN);
		else if (writer->client->has_default_cluster && !writer->survey->cluster.is_limited_to_three)
			add_for_cluster(writer, each->situation, CLUSTER_OF_FIVE);
		else
			writer->scenarios.need_more_nodes++;
	}
}

bool probe_selects_cluster(const char *only)
{
	bool is_selected = false;

	for (size_t i = 0; i < sizeof cluster_situations / sizeof *cluster_situations && !is_selected; i++) {
		char *name = text_format(PROBE_PREFIX "cluster-%s", cluster_situations[i].situation.name);

		is_selected = probe_selects(only, name);
		free(name);
	}
	return is_selected;
}
