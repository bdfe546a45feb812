/*
 * The situations of a program that runs on every node. The cluster is checked after a fault and after its repair, because
 * the next merge often hides the damage. Rows that look alike find different defects: `make sensitivity` measures that.
 */
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/probe/scenario_template.h"
#include "sim/scenario/request_keys.h"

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

/* A power loss comes after a check, whose words must survive it. Instances that exit afterwards get a second start. */
#define CHECKED STARTED "$aged; "
#define OFF(unsynced) "crash: {node: all, unsynced: " unsynced "}"
#define BOOT(nodes) "; start: {nodes: " nodes ", together: true}"
#define THEN_BOOT(nodes) "; wait: $stagger" BOOT(nodes)
#define BOOT_LAST(role) "$but" role THEN_BOOT("$" role) LAST_CHECK
#define LAST_CHECK "; wait: $soon; run: $app; wait: $calm"
#define REBOOT(unsynced) OFF(unsynced) BOOT("all") LAST_CHECK
#define HOLDER_LAST BOOT("$others") BOOT_LAST("holder")
#define STALE_FIRST(stale, last)                                                                                    \
	CHECKED "isolate: " stale "; wait: $calm$aged; " OFF("lost") "; heal: all" BOOT(stale) THEN_BOOT("$middle") \
		BOOT_LAST(last)
#define STALE_OF_TWO(stale, last) \
	CHECKED "stop: " stale "; wait: $soon; " OFF("lost") BOOT(stale) THEN_BOOT(last) LAST_CHECK
#define ALONE(wait)                                                                                                  \
	CHECKED "crash: {node: $holder, unsynced: lost}; wait: $soon; isolate: $holder; start: $holder; wait: " wait \
		"; heal: all" LAST_CHECK
/* A slow flush holds a daemon between two writes. A round comes a second after each of these steps. */
#define SLOW "disk: {node: all, slow: 1s}; "
#define TORN(delay) OFF("some") "| after: " delay
#define AGAIN "; heal: all" BOOT("all") "$revive; wait: $soon; "
#define IN_WRITE(delay) SLOW TORN(delay) AGAIN
#define IN_CHANGE(delay) SLOW "stop: $other; " TORN(delay) AGAIN
#define IN_RECOVERY(delay) BOOT("all") "; " TORN(delay)
#define TWO_ROUNDS "; run: $at$holder; wait: 2s"
#define POWER (NEEDS_REQUESTS | TESTS_DISKS)
#define OUTAGE (POWER | CUTS_ALL_POWER)

static const struct cluster_situation {
	uint32_t nodes; /* at least. With two, $other is $successor. */
	struct situation situation;
} cluster_situations[] = {
	{2, {"start", "All nodes start, and nothing fails.", STARTED, .flags = HAS_NO_FAULT}},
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
	{2,
	 {"equal-pids", "All instances have the same pid, as in containers. They start together, and a node crashes.",
	  "start: {nodes: all, together: true}$revive$setup; wait: $calm; crash: $holder; wait: $calm; start: "
	  "$holder" CALM,
	  .flags = HAS_EQUAL_PIDS}},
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
	 {"multicasts-fail-in-join", "The multicasts of two instances fail for 30 seconds, while a node joins.",
	  UP "stop: $successor; wait: $soon; " MUTE_TWO "; start: $successor; wait: 30s" CALM,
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

	{2,
	 {"burst", "Each instance gets several requests at once.", STARTED, .flags = NEEDS_REQUESTS | SENDS_BURST}},

	{2,
	 {"power-reboot", "All nodes reboot, and their disks lose nothing.", CHECKED REBOOT("kept"),
	  .flags = OUTAGE | KEEPS_UNSYNCED | IS_REBOOT}},
	{2,
	 {"power-loss", "All nodes lose power, and what they have not flushed.", CHECKED REBOOT("lost"),
	  .flags = OUTAGE | SHOWS_SHARED_DATA}},
	{2,
	 {"power-stale-holder-first", "The holder misses writes, all nodes lose power, and the holder starts first.",
	  STALE_FIRST("$holder", "other"), .flags = OUTAGE}},
	{2,
	 {"power-stale-other-first", "Another node misses writes, all nodes lose power, and that node starts first.",
	  STALE_FIRST("$other", "holder"), .flags = OUTAGE}},
	{2,
	 {"power-holder-ahead",
	  "Only the holder gets many requests, all nodes lose power, and the holder starts last.",
	  CHECKED "$suspension" TWO_ROUNDS TWO_ROUNDS TWO_ROUNDS TWO_ROUNDS "; " OFF("kept") HOLDER_LAST,
	  .flags = OUTAGE | KEEPS_UNSYNCED}},
	{2,
	 {"power-slow-backups", "All nodes lose power while only the holder has flushed, and the holder starts last.",
	  CHECKED "disk: {node: $others, slow: 5s}; " OFF("lost") "| after: 3s; heal: all" HOLDER_LAST,
	  .flags = OUTAGE}},
	{2,
	 {"power-in-writes", "All nodes lose power six times while they write.",
	  CHECKED IN_WRITE("1500ms") IN_WRITE("2500ms") IN_WRITE("3500ms") IN_WRITE("4500ms") IN_WRITE("5500ms")
		  IN_WRITE("6500ms") REBOOT("lost"),
	  .flags = OUTAGE}},
	{2,
	 {"power-in-change", "All nodes lose power four times, just after one has left.",
	  CHECKED IN_CHANGE("500ms") IN_CHANGE("1500ms") IN_CHANGE("2500ms") IN_CHANGE("3500ms") REBOOT("lost"),
	  .flags = OUTAGE}},
	{2,
	 {"power-in-recovery", "All nodes lose power, and six more times while they start.",
	  CHECKED SLOW TORN("1500ms") IN_RECOVERY("800ms") IN_RECOVERY("1800ms") IN_RECOVERY("2800ms") IN_RECOVERY(
		  "3800ms") IN_RECOVERY("4800ms") IN_RECOVERY("5800ms") "; heal: all" BOOT("all") LAST_CHECK,
	  .flags = OUTAGE}},
	{2,
	 {"power-holder-alone", "The holder's node loses power, and starts while it is cut off.", ALONE("$calm"),
	  .flags = POWER}},
	{2,
	 {"power-disk-full", "All disks are full, and then all nodes lose power.",
	  CHECKED "disk: {node: all, full: true}; wait: 12s; " OFF("lost") "; heal: all" BOOT("all") LAST_CHECK,
	  .flags = OUTAGE}},
};

#define IN_CLAIM(step) "start: {nodes: all, together: true}; " step "; wait: $calm"
#define IN_RELEASE(jump) UP "stop: $voters; clock: {node: $holder, jump: " jump "}| after: $release; wait: $calm"

constexpr uint64_t CLUSTER_TIMER_MIN_NS = 500 * SCENARIO_MS; /* a step gives the programs 300 ms to react */

enum role_timer { TIMER_OF_CLAIM, TIMER_OF_TAKEOVER, TIMER_OF_RELEASE };

/* For a timer that runs only among peers. The scenarios of a lone instance aim at all others. */
static const struct {
	enum role_timer timer;
	struct cluster_situation row;
} timer_situations[] = {
	{TIMER_OF_CLAIM,
	 {2,
	  {"claim-quorum-lost", "Quorum is lost while the first holder waits to take its role.",
	   IN_CLAIM("stop: $voters"), .flags = 0}}},
	{TIMER_OF_CLAIM,
	 {2,
	  {"claim-corosync-stopped", "corosync stops while the first holder waits to take its role.",
	   IN_CLAIM("stop: $holder"), .flags = 0}}},
	{TIMER_OF_TAKEOVER,
	 {2,
	  {"takeover-corosync-stopped", "The successor's corosync stops while it takes over.",
	   IN_TAKEOVER("stop: $successor") "; wait: $calm", .flags = 0}}},
	{TIMER_OF_RELEASE,
	 {2,
	  {"loss-clock-back", "Quorum is lost, and the holder's clock is set back before it has given up its role.",
	   IN_RELEASE("-1h"), .flags = NEEDS_INTERCEPTION}}},
	{TIMER_OF_RELEASE,
	 {2,
	  {"loss-clock-forward",
	   "Quorum is lost, and the holder's clock is set forward before it has given up its role.", IN_RELEASE("1h"),
	   .flags = NEEDS_INTERCEPTION}}},
};

/* Both of two nodes would keep quorum after a cut, and a check of one node compares no states. */
static const char *const steps_of_two[][2] = {
	{"power-stale-holder-first", STALE_OF_TWO("$holder", "$other")},
	{"power-stale-other-first", STALE_OF_TWO("$other", "$holder")},
	{"power-holder-alone", ALONE("$soon")},
};

static void add_for_cluster(struct client_writer *writer, struct situation situation, enum cluster_size size)
{
	char *name = text_format("cluster-%s", situation.name);

	for (size_t i = 0; i < countof(steps_of_two); i++)
		if (probed_node_count(writer->client->cluster) == 2 &&
		    strcmp(situation.name, steps_of_two[i][0]) == 0)
			situation.steps = steps_of_two[i][1];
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
	static const char wiped[] =
		CHECKED OFF("lost") BOOT("all") "; crash: {node: all, wipe: true}" BOOT("all") LAST_CHECK;
	const uint32_t flags[] = {[CLUSTER_STARTS] = WITHOUT_COMMANDS,
				  [CLUSTER_FAILS_OVER] = WITHOUT_COMMANDS,
				  [CLUSTER_REBOOTS] = OUTAGE | SHOWS_SHARED_DATA};
	static const char fails_over[] = UP "stop: $holder; wait: $grace; start: $holder; wait: $grace";
	const char *const steps[] = {[CLUSTER_STARTS] = "start: all$revive; wait: $grace; wait: $grace",
				     [CLUSTER_SERVES] = size == CLUSTER_AS_GIVEN ? LONG_USE : STARTED,
				     [CLUSTER_VARIES_WORDS] = (STARTED),
				     [CLUSTER_FAILS_OVER] = fails_over,
				     [CLUSTER_REBOOTS] = client->is_durable ? wiped : CHECKED REBOOT("kept")};
	struct probed_client surveyed = *client;
	struct client_writer writer = {&surveyed, .survey = survey};
	char *request = NULL;

	if (phase == CLUSTER_VARIES_WORDS) /* Both runs start tr, so that they differ in nothing but the words. */
		surveyed.request = request =
			text_format(REQUEST_VARIABLE "=$(echo $" REQUEST_VARIABLE " | tr 0123456789 %s); %s",
				    survey->cluster.has_digest ? "1234567890" : "0123456789", client->request);
	add_for_cluster(&writer, (struct situation){"survey", "", steps[phase], .flags = flags[phase]}, size);
	free(request);
	return writer.scenarios;
}

/* The account of what was checked says why. */
static bool is_left_out(const struct client_writer *writer, const struct situation *situation)
{
	const struct cluster_survey *survey = &writer->survey->cluster;

	if (survey->needs_reboot && situation->flags & IS_REBOOT)
		return false;
	return (situation->flags & FAILS_MULTICASTS && !survey->has_multicast) ||
	       (situation->flags & TESTS_DISKS && !writer->client->has_disks) ||
	       (situation->flags & CUTS_ALL_POWER && !survey->keeps);
}

static bool runs_only_among_peers(const struct client_writer *writer, enum role_timer timer)
{
	const struct client_survey *survey = writer->survey;
	const struct cluster_cast *cast = survey->cluster.casts;

	if (!writer->client->active || survey->cluster.is_broken)
		return false;
	if (timer == TIMER_OF_RELEASE)
		return cast->release_ns >= CLUSTER_TIMER_MIN_NS && !survey_delays_release(survey);
	for (enum survey_moment moment = 0; moment < MOMENT_COUNT; moment++)
		if (moment_delays_role(&survey->moments[moment]))
			return false;
	return (timer == TIMER_OF_CLAIM ? cast->claim_ns : cast->takeover_ns) >= CLUSTER_TIMER_MIN_NS;
}

static void add_row(struct client_writer *writer, const struct cluster_situation *row)
{
	if (!situation_applies(writer, &row->situation) || is_left_out(writer, &row->situation))
		return;
	if (row->situation.flags & NEEDS_INTERCEPTION && !writer->client->has_interception)
		writer->scenarios.need_interception++;
	else if (row->nodes <= probed_node_count(writer->client->cluster))
		add_for_cluster(writer, row->situation, CLUSTER_AS_GIVEN);
	else if (writer->client->has_default_cluster && !writer->survey->cluster.is_limited_to_three)
		add_for_cluster(writer, row->situation, CLUSTER_OF_FIVE);
	else
		writer->scenarios.need_more_nodes++;
}

void cluster_scenarios_add(struct client_writer *writer)
{
	const size_t count = writer->survey->cluster.is_broken ? 1 : countof(cluster_situations);
	struct situation start = cluster_situations->situation;

	if (writer->client->request &&
	    (writer->survey->cluster.is_broken || writer->survey->cluster.casts->fails_without_fault))
		start.steps = LONG_USE; /* the failure may take many requests */
	add_for_cluster(writer, start, CLUSTER_AS_GIVEN);
	for (size_t i = 1; i < count; i++)
		add_row(writer, &cluster_situations[i]);
	for (size_t i = 0; i < countof(timer_situations); i++)
		if (runs_only_among_peers(writer, timer_situations[i].timer))
			add_row(writer, &timer_situations[i].row);
}

static bool selects_row(const char *only, const struct cluster_situation *row, uint32_t excluded_flags)
{
	char *name = text_format(PROBE_PREFIX "cluster-%s", row->situation.name);
	const bool is_selected = !(row->situation.flags & excluded_flags) && probe_selects(only, name);

	free(name);
	return is_selected;
}

/* Does it match a row that has none of these flags? */
static bool selects_row_without(const char *only, uint32_t flags)
{
	for (size_t i = 0; i < countof(cluster_situations); i++)
		if (selects_row(only, &cluster_situations[i], flags))
			return true;
	for (size_t i = 0; i < countof(timer_situations); i++)
		if (selects_row(only, &timer_situations[i].row, flags))
			return true;
	return false;
}

bool probe_selects_cluster(const struct probed_client *client, const char *only)
{
	return selects_row_without(only, client->request ? 0 : TESTS_DISKS | SENDS_BURST);
}

bool probe_selects_only_outages(const char *only)
{
	return selects_row_without(only, 0) && !selects_row_without(only, CUTS_ALL_POWER);
}
