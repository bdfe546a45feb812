#include "sim/admin/survey/surprises.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/admin/survey/page_device.h"
#include "sim/admin/survey/survey_words.h"

#define MOMENTS 10u /* of the clocks */

struct surprise_finder {
	struct surprises *surprises;
	const struct scenario *scenario;
	const struct conf_device *conf;
	const struct faults *faults;
	struct page_trial trial;
	struct node_range all, first, second; /* parts of a split */
};

static void add_surprise(struct surprise_finder *finder, const char *id, char *says)
{
	ALWAYS(finder->surprises->count < SURPRISES_MAX);
	finder->surprises->all[finder->surprises->count++] = (struct surprise){id, says};
}

#define SURPRISE(finder, id, ...) add_surprise(finder, id, text_format(__VA_ARGS__))

/* ---- who has the vote ---- */

static void find_first_boot(struct surprise_finder *finder)
{
	if (finder->faults->served[FAULT_BOOT_APART].who == WHO_BOOTS_FIRST)
		SURPRISE(finder, "first-boot",
			 "If the cluster boots while the network is split, the partition that is up first gets the "
			 "vote and keeps it, regardless of the tie breaker%s.",
			 finder->conf->keep_active ? " (keep_active_partition_tie_breaker)" : "");
}

static void find_lone_winner(struct surprise_finder *finder)
{
	if (finder->faults->served[FAULT_SPLIT].who == WHO_SOME)
		SURPRISE(finder, "lone-winner",
			 "After an even split, only the tie-breaker node itself gets the vote; the other nodes in "
			 "its half lose quorum too.");
}

/* Halves split, and those that go on lose power. */
static void lose_winners(struct surprise_finder *finder)
{
	struct page_trial *trial = &finder->trial;

	trial_restart(trial);
	trial_split(trial, finder->first.count);
	trial_nodes(trial, VERB_CRASH, trial_going(trial, finder->first) ? finder->first : finder->second);
}

static void find_not_asked_again(struct surprise_finder *finder)
{
	struct page_trial *trial = &finder->trial;

	if (finder->faults->served[FAULT_SPLIT].who == WHO_NOBODY || finder->first.count != finder->second.count)
		return;
	lose_winners(finder);
	if (trial_going(trial, finder->all))
		return;
	SURPRISE(finder, "not-asked-again",
		 "The partition that loses quorum in a split remains inquorate even if the other partition then "
		 "fails.");
}

/* The server votes for one that is gone: it has not noticed yet. */
static void find_power_loss(struct surprise_finder *finder)
{
	const struct fault_told *told = &finder->faults->served[FAULT_POWER_LOSS];
	char *node;

	if (!faults_power_loss_races(finder->faults))
		return;
	node = words_one_node(finder->scenario, told->fatal);
	SURPRISE(finder, "power-loss",
		 "If node %s loses power, the others can lose quorum too, because qnetd may decide before it notices "
		 "that the node is gone.",
		 node);
	free(node);
}

/* ---- boots ---- */

static void find_boot_alone(struct surprise_finder *finder)
{
	const struct vq_config *config = finder->scenario->nodes[0].config;
	struct page_trial *trial = &finder->trial;

	if (!config->wait_for_all)
		return;
	trial_restart(trial);
	trial_nodes(trial, VERB_CRASH, finder->all);
	trial_nodes(trial, VERB_START, finder->first);
	if (!trial_going(trial, finder->first))
		return;
	SURPRISE(finder, "boot-alone",
		 "wait_for_all does not hold back %s that %s alone and reach%s qnetd: quorum is "
		 "granted immediately. Only fencing ensures that the other nodes are down.",
		 finder->first.count == 1 ? "a node" : "half of the nodes",
		 finder->first.count == 1 ? "boots" : "boot", finder->first.count == 1 ? "es" : "");
}

/* ---- the server ---- */

static bool survives_without_device(const struct surprise_finder *finder)
{
	struct cluster_variant variant;
	enum who who;

	if (!variant_open(&variant, finder->scenario))
		return false;
	who = faults_ask_one(variant_without_device(&variant), NULL, FAULT_POWER_LOSS).who;
	variant_close(&variant);
	return who == WHO_OTHERS;
}

static void find_server_needed(struct surprise_finder *finder)
{
	if (finder->faults->alone[FAULT_POWER_LOSS].who != WHO_NOBODY || !survives_without_device(finder))
		return;
	SURPRISE(finder, "server-needed",
		 "While qnetd is down, the cluster does not survive the failure of one node, although it would "
		 "without a quorum device.");
}

/* The server ends and comes back, before or after the last node has failed. How many go on? */
static uint32_t return_server(struct surprise_finder *finder, bool before)
{
	struct page_trial *trial = &finder->trial;
	struct node_range last = {finder->all.count - 1, 1};

	trial_restart(trial);
	trial_server(trial, SERVER_DIES);
	if (before)
		trial_server(trial, SERVER_RETURNS);
	trial_nodes(trial, VERB_CRASH, last);
	if (!before)
		trial_server(trial, SERVER_RETURNS);
	return trial_going(trial, finder->all);
}

static bool find_late_return(struct surprise_finder *finder)
{
	if (finder->faults->served[FAULT_SERVER_ENDS].who != WHO_OTHERS || !return_server(finder, true) ||
	    return_server(finder, false))
		return false;
	SURPRISE(finder, "late-return",
		 "If qnetd exits, all nodes stay quorate, but the next node failure makes them all inquorate, and "
		 "restarting qnetd then does not help.");
	return true;
}

/* ---- time ---- */

#define BRIEF_NS (1000 * SCENARIO_MS)

static void find_both_quorate(struct surprise_finder *finder)
{
	const struct fault_told *told = &finder->faults->served[FAULT_CUT_OFF];
	char *time;

	if (!told->both.count || told->both.most_ns < BRIEF_NS)
		return;
	time = words_seconds(told->both.most_ns, told->both.most_ns);
	SURPRISE(finder, "both-quorate",
		 "A node that loses contact with the other nodes and qnetd at once still reports quorum "
		 "for up to %s after the others have taken over. Only fencing covers this interval.",
		 time);
	free(time);
}

#define REBOOT_NS (3000 * SCENARIO_MS)

/* From its loss of power until all go on. */
static uint64_t reboot_ns(struct page_trial *trial, uint64_t round_ns)
{
	uint64_t most_ns = 0;

	for (uint32_t moment = 0; moment < MOMENTS; moment++) {
		uint64_t on_ns;

		trial_restart(trial);
		trial_wait(trial, round_ns * moment / MOMENTS);
		trial_reboot(trial, 0, REBOOT_NS);
		on_ns = REBOOT_NS + trial_until_on_ns(trial, (struct node_range){0, trial->node_count});
		most_ns = on_ns > most_ns ? on_ns : most_ns;
	}
	return most_ns;
}

/* The server has not given up its old connection. */
static void find_quick_reboot(struct surprise_finder *finder)
{
	uint64_t round_ns = finder->faults->served[FAULT_SERVER_SILENT].until_off.most_ns / 2;
	uint64_t with_ns = reboot_ns(&finder->trial, round_ns), without_ns;
	struct page_trial plain;
	char *time;

	trial_open(&plain, finder->scenario, NULL);
	without_ns = reboot_ns(&plain, 0);
	trial_close(&plain);
	if (with_ns < without_ns + REBOOT_NS)
		return;
	time = words_seconds(with_ns, with_ns);
	SURPRISE(finder, "quick-reboot",
		 "A node that loses power and is back within seconds still blocks all nodes for up to %s, while "
		 "qnetd waits for its old connection to time out.",
		 time);
	free(time);
}

/* A device that goes counts for its part once more. */
static void find_device_stops(struct surprise_finder *finder)
{
	struct page_trial *trial = &finder->trial;
	struct node_range winners = finder->first, losers = finder->second;

	if (finder->faults->served[FAULT_SPLIT].who == WHO_SECOND_PART) {
		winners = finder->second;
		losers = finder->first;
	} else if (finder->faults->served[FAULT_SPLIT].who != WHO_FIRST_PART) {
		return;
	}
	if (winners.count != losers.count || winners.count < 2)
		return;
	trial_restart(trial);
	trial_split(trial, finder->first.count);
	trial_nodes(trial, VERB_QDEVICE_STOP, (struct node_range){winners.first, 1});
	trial_nodes(trial, VERB_QDEVICE_STOP, (struct node_range){losers.first + losers.count - 1, 1});
	if (trial_going(trial, losers))
		SURPRISE(finder, "device-stops",
			 "While the network is split, stopping corosync-qdevice on some nodes can move the vote to "
			 "the other partition.");
}

/* ---- what holds for every device ---- */

/* It reads its settings once, but for heuristics. */
static void find_reload(struct surprise_finder *finder)
{
	bool counts_votes = strcmp(finder->conf->algorithm, "ffsplit") == 0;

	SURPRISE(finder, "device-reload",
		 "corosync-qdevice reads the device section at startup; a reload applies only the heuristics. qnetd "
		 "rejects a node whose algorithm or tie_breaker differs from that of the connected nodes.%s",
		 counts_votes ? " A reload that changes the votes of the device or of a node makes it "
				"exit on all nodes."
			      : "");
}

static void find_distance(struct surprise_finder *finder)
{
	uint64_t most_ns = device_connect_ms(finder->scenario, finder->conf) * SCENARIO_MS / 3;
	char *time = words_seconds(most_ns, most_ns);

	SURPRISE(finder, "server-distance",
		 "A node whose round-trip time to qnetd is %s or more can never connect: the handshake "
		 "takes three round trips (more with TLS), and connect_timeout expires first.",
		 time);
	free(time);
}

void surprises_find(struct surprises *surprises, const struct scenario *scenario, const struct conf_device *conf,
		    const struct faults *faults)
{
	uint32_t n = scenario->node_count, half = faults_first_part(n);
	struct surprise_finder finder = {
		.surprises = surprises,
		.scenario = scenario,
		.conf = conf,
		.faults = faults,
		.all = {0, n},
		.first = {0, half},
		.second = {half, n - half},
	};

	memset(surprises, 0, sizeof *surprises);
	if (n < 2)
		return;
	trial_open(&finder.trial, scenario, conf);
	find_power_loss(&finder);
	find_both_quorate(&finder);
	find_first_boot(&finder);
	find_boot_alone(&finder);
	find_lone_winner(&finder);
	find_not_asked_again(&finder);
	if (!find_late_return(&finder)) /* which says as much */
		find_server_needed(&finder);
	find_quick_reboot(&finder);
	find_device_stops(&finder);
	find_reload(&finder);
	find_distance(&finder);
	trial_close(&finder.trial);
}

void surprises_free(struct surprises *surprises)
{
	for (uint32_t i = 0; i < surprises->count; i++)
		free(surprises->all[i].says);
	surprises->count = 0;
}
