/*
 * The guide for Proxmox VE. Without quorum its cluster file system, /etc/pve, is read-only, and after a minute the
 * watchdog resets a node with HA guests. Nodes do not fence each other, so only the loss of quorum keeps guests from
 * running twice.
 */
#include "sim/report/cluster/guide.h"

#include <stdlib.h>

#include "sim/base/text.h"
#include "sim/report/cluster/failover.h"
#include "sim/report/cluster/page_outages.h"
#include "sim/report/cluster/page_words.h"
#include "sim/conf/conf.h"

struct cluster {
	const struct page *page;
	uint32_t n;
	uint32_t spare;       /* how many nodes may be down, whichever they are */
	uint32_t best;        /* how many may be down if they are the right ones */
	uint32_t needed;      /* nodes needed after a power loss; more than n if even all are not enough */
	uint32_t split_steps; /* of the shortest simulated sequence that leads to a split brain; 0: none does */
};

/* "one of the 3 nodes", "any 2 of the 5 nodes" */
static char *format_any(uint32_t count, uint32_t n)
{
	return count == 1 ? text_format("one of the %u nodes", n) : text_format("any %u of the %u nodes", count, n);
}

static const char *who_loses(const struct cluster *cluster)
{
	if (cluster->n > 2)
		return cluster->best ? "other nodes can lose" : "other nodes lose";
	return cluster->best ? "other node can lose" : "other node loses";
}

/* Through a tie breaker, last_man_standing or its votes, the cluster outlives some losses of more than `spare`. */
static bool may_spare_more(const struct cluster *cluster)
{
	return survive_best_count(&cluster->page->answer.survive) > cluster->spare;
}

/* The condition under which `spare` nodes may be down. */
static const char *while_served(const struct cluster *cluster)
{
	return cluster->page->served && survive_count(&cluster->page->unserved.survive) < cluster->spare
		       ? " as long as the QDevice is up"
		       : "";
}

/* ---- what happens ---- */

#define WITHOUT_QUORUM "guests keep running but cannot be started or changed"
#define RESETS "Nodes with HA guests reset themselves."

/* The cluster survives the loss of some single nodes, but not of others. */
static char *lead_by_fatal_nodes(const struct cluster *cluster)
{
	const struct page *page = cluster->page;
	char *fatal = words_one_of(page->scenario, &page->answer.survive, true);
	char *text = text_format("Proxmox VE cluster with %u nodes. QUORUM IS LOST WITHOUT %s%s: " WITHOUT_QUORUM
				 ". " RESETS,
				 cluster->n, fatal,
				 words_qnetd_is_on_node(page) && page->answer.survive.fatal_count == 1 &&
						 page->answer.survive.is_fatal[device_server_node(page->scenario)]
					 ? ", which also runs qnetd"
					 : "");

	free(fatal);
	return text;
}

/* Any `spare` nodes may be down, and more if they have few votes. */
static char *lead_by_votes(const struct cluster *cluster)
{
	const struct survive_row *row = &cluster->page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE];
	char *voteless = words_without_vote(cluster->page), *any = format_any(cluster->spare, cluster->n);
	char *lost = words_nodes(cluster->page->scenario, row->lost, row->lost_count), *text;
	uint32_t voters = 0;

	for (uint32_t node = 0; node < cluster->n; node++)
		voters += classes_votes(&cluster->page->classes, node) != 0;
	if (voteless && words_voteless_are_spare(cluster->page))
		text = text_format("Proxmox VE cluster: the nodes without a vote (%s) may be down, and also any %u "
				   "of the %u with a vote.",
				   voteless, cluster->spare, voters);
	else
		text = text_format("Proxmox VE cluster: %s may be down%s. Beyond that it depends on their votes: "
				   "without %s, for example, quorum is lost.",
				   any, while_served(cluster), lost);
	free(voteless);
	free(any);
	free(lost);
	return text;
}

static char *lead(const struct cluster *cluster)
{
	const struct survive *survive = &cluster->page->answer.survive;
	char *any, *text;

	if (cluster->split_steps)
		return text_format("Proxmox VE cluster with %u nodes: HA GUESTS CAN RUN TWICE%s.", cluster->n,
				   cluster->split_steps > 1 ? " after several failures or recoveries in a row" : "");
	if (failover_outlasts_watchdog(cluster->page))
		return text_format("Proxmox VE cluster with %u nodes: ONE CRASH %s ALL NODES WITH HA GUESTS, because "
				   "failover takes longer than their watchdog allows.",
				   cluster->n, failover_resets(cluster->page));
	if (survive->fatal_count && survive->fatal_count < cluster->n)
		return lead_by_fatal_nodes(cluster);
	if (!cluster->spare)
		return text_format(
			"Proxmox VE cluster with %u nodes. IF ONE NODE IS DOWN, the %s quorum: " WITHOUT_QUORUM
			" there. " RESETS,
			cluster->n,
			cluster->n > 2 ? (may_spare_more(cluster) ? "others can lose" : "others lose")
				       : (may_spare_more(cluster) ? "other can lose" : "other loses"));
	if (!cluster->page->classes.equal_votes && cluster->best > cluster->spare &&
	    survive->rows[SURVIVE_CRASH_AT_ONCE].lost_count)
		return lead_by_votes(cluster);
	any = format_any(cluster->spare, cluster->n);
	text = cluster->spare + 1 == cluster->n
		       ? text_format("Proxmox VE cluster: %s may be down%s.", any, while_served(cluster))
		       : text_format("Proxmox VE cluster: %s may be down%s. If more are down, %s" WITHOUT_QUORUM
				     ". " RESETS,
				     any, while_served(cluster),
				     may_spare_more(cluster) ? "quorum can be lost: " : "");
	free(any);
	return text;
}

static void add_quorum(struct guide *guide, const struct cluster *cluster)
{
	const struct page_settings *settings = &cluster->page->settings;
	bool plain = words_one_vote_each(cluster->page) && settings->expected_votes == cluster->n;
	char *text;

	if (cluster->page->served)
		text = text_format("Requires %u of %u votes. The QDevice provides %u.", settings->quorum,
				   settings->expected_votes, settings->device_votes);
	else if (settings->flags & VQ_INFO_TWONODE)
		text = text_format("Each node%s is quorate alone, because of two_node.",
				   classes_has_voteless(&cluster->page->classes) ? " with a vote" : "");
	else
		text = text_format("Requires %u of the %u %s%s.%s", settings->quorum, settings->expected_votes,
				   plain ? "nodes" : "votes",
				   settings->flags & VQ_INFO_AUTO_TIE_BREAKER ? ", or the half that wins the tie"
									      : "",
				   cluster->page->answer.survive.has_late_loss
					   ? " last_man_standing can raise that after nodes are lost."
				   : settings->flags & VQ_INFO_LAST_MAN_STANDING
					   ? " last_man_standing lowers that after nodes are lost."
					   : "");
	guide_add(guide, "quorum", "quorum", text);
	guide_add(guide, "no-quorum", "loss of quorum",
		  text_format("Guests keep running, but /etc/pve is read-only: guests cannot be created, changed, "
			      "started or migrated, and firewall rules cannot be changed."));
}

static void add_ha(struct guide *guide, const struct cluster *cluster)
{
	if (cluster->split_steps)
		guide_add(guide, "ha", "HA guests",
			  text_format("CAN RUN TWICE: two partitions of this cluster can be quorate at the same "
				      "time. Each can then start the other's HA guests, on the same disks. Without "
				      "quorum, a node with HA guests resets itself after a minute. See "
				      "\"Split brain\" for what to do."));
	else
		guide_add(
			guide, "ha", "HA guests",
			text_format("A node with HA guests RESETS ITSELF after one minute without quorum, when "
				    "its watchdog expires. So can the HA master, and a node that had an HA guest in "
				    "the last 10 minutes. Other nodes stay up.%s",
				    page_hazards_not_met(cluster->page)
					    ? " In a split brain, which is not ruled out, HA guests would run twice."
					    : ""));
}

static char *fatal_for_some(const struct cluster *cluster)
{
	const struct survive_row *row = &cluster->page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE];
	char *fatal = words_nodes(cluster->page->scenario, row->lost, row->lost_count);
	char *text = text_format("It depends on the node. Without %s, for example, quorum is lost: no guest restarts "
				 "elsewhere, and nodes with HA guests reset themselves after a minute. If quorum "
				 "remains, the failed node's HA guests restart elsewhere after 2 to 3 minutes.",
				 fatal);

	free(fatal);
	return text;
}

static void add_node_fails(struct guide *guide, const struct cluster *cluster)
{
	char *text;

	if (failover_outlasts_watchdog(cluster->page))
		text = text_format("If it crashes, all other nodes with HA guests %sRESET THEMSELVES before the new "
				   "membership has formed: see \"Summary\".",
				   cluster->page->served ? "can " : "");
	else if (cluster->spare)
		text = text_format("%s HA guests restart on another node after 2 to 3 minutes. Its other guests "
				   "stay down until the node returns.",
				   faults_power_loss_races(&cluster->page->faults) ? "If quorum remains, its"
										   : "Its");
	else if (cluster->best && cluster->page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE].lost_count)
		text = fatal_for_some(cluster);
	else
		text = text_format("The %s quorum, so none of the failed node's guests restart elsewhere, not even "
				   "HA guests. %s",
				   who_loses(cluster),
				   cluster->n == 2 && !cluster->page->settings.device_votes
					   ? "If the surviving node has HA guests, it resets itself after a "
					     "minute. A two-node cluster needs a third vote: see below."
					   : "Nodes with HA guests then reset themselves after a minute.");
	guide_add(guide, "node-fails", "node failure", text);
}

static void add_switch_fails(struct guide *guide, const struct cluster *cluster)
{
	const struct conf *conf = cluster->page->scenario->conf;
	bool has_remote_qnetd = cluster->page->served && !words_qnetd_is_on_node(cluster->page);
	const struct page_answer *cut_off = has_remote_qnetd ? &cluster->page->unserved : &cluster->page->answer;
	uint32_t links = conf ? conf->link_count : 0;
	/* It has most of the votes, wins the tie, or runs qnetd. */
	bool one_continues = cut_off->survive.rows[SURVIVE_CRASH_AT_ONCE].best + 1 == cluster->n;
	const char *but = one_continues ? " but the one that is quorate alone" : "";

	if (cluster->split_steps == 1)
		return;
	if (links > 1 && cluster->page->limits.link_loss != LINK_LOSS_UNTESTED &&
	    !outages_survives_network(cluster->page))
		guide_add(
			guide, "switch-fails", "switch failure",
			text_format("Each node has %u links, but the loss of one network is %s. Nodes with HA guests "
				    "reset themselves after a minute without quorum.",
				    links, outages_network_text(cluster->page)));
	else if (links > 1)
		guide_add(guide, "switch-fails", "switch failure",
			  text_format(
				  "Each node has %u links. If they use different switches, the cluster is "
				  "unaffected as long as one works. If all links fail%s, every node%s loses quorum, "
				  "and those with HA guests reset themselves after a minute.",
				  links, has_remote_qnetd ? " and the QDevice is cut off too" : "", but));
	else
		guide_add(
			guide, "switch-fails", "switch failure",
			text_format("corosync has one link. If its network fails%s, every node%s loses quorum at "
				    "once. If this lasts about a minute, EVERY %snode with HA guests resets itself, "
				    "even if it is healthy.%s",
				    has_remote_qnetd ? " and the QDevice is cut off too" : "", but,
				    one_continues ? "other " : "",
				    scenario_has_knet(cluster->page->scenario) &&
						    cluster->page->limits.link_loss != LINK_LOSS_DROPS
					    ? " A second link through another switch (ring1_addr) prevents this."
					    : ""));
}

static void add_device_fails(struct guide *guide, const struct cluster *cluster)
{
	uint32_t spare = survive_count(&cluster->page->unserved.survive);

	if (!cluster->page->served)
		return;
	if (settings_need_device(&cluster->page->settings))
		guide_add(
			guide, "device-fails", "QDevice failure",
			text_format("ALL NODES LOSE QUORUM, because together they have too few votes. Those with HA "
				    "guests reset themselves after a minute."));
	else if (spare)
		guide_add(guide, "device-fails", "QDevice failure",
			  text_format("No immediate effect. Until it returns, any %u of the %u nodes may be down.",
				      spare, cluster->n));
	else
		guide_add(guide, "device-fails", "QDevice failure",
			  text_format("No immediate effect. Until it returns, %s.",
				      cluster->page->unserved.survive.rows[SURVIVE_CRASH_AT_ONCE].best
					      ? "the loss of one node can be too many"
					      : "all nodes must stay up"));
}

static void add_updates(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row;
	char *text;

	if (cluster->spare > 1)
		text = text_format("Reboot the nodes in turn; up to %u may be down at the same time%s. To see which "
				   "have rejoined, run:",
				   cluster->spare, while_served(cluster));
	else if (cluster->spare == 1)
		text = text_format("Reboot ONE node at a time%s. Before the next, check that it has rejoined:",
				   *while_served(cluster) ? ", and only while the QDevice is up" : "");
	else
		text = text_format(
			"While one node reboots, the %s quorum. First remove the guests on each remaining node from "
			"HA, and wait until ha-manager status shows that node's lrm as idle: its watchdog "
			"stays armed for about 10 minutes more, and would reset it after a minute without "
			"quorum. To check both, run:",
			who_loses(cluster));
	row = guide_add(guide, "updates", "updates", text);
	if (!cluster->spare)
		guide_command(row, text_format("ha-manager status"));
	guide_command(row, text_format("pvecm status"));
}

/* Do starting nodes become quorate exactly if they have the votes that the running cluster needs? */
static bool boots_by_votes(const struct cluster *cluster)
{
	const struct survive_row *boot = &cluster->page->answer.survive.rows[SURVIVE_RETURN];
	uint32_t quorum = cluster->page->settings.quorum;

	return boot->most_votes_lost < quorum && quorum <= boot->fewest_votes_kept;
}

static void add_power_cut(struct guide *guide, const struct cluster *cluster)
{
	uint32_t n = cluster->n, needed = cluster->needed;
	uint32_t fewest = cluster->page->answer.survive.rows[SURVIVE_RETURN].best;
	char *nodes, *text;

	if (needed > n) {
		text = text_format("No guest starts automatically, even when all nodes are back.");
	} else if (fewest < needed && (words_qnetd_is_on_node(cluster->page) || !boots_by_votes(cluster))) {
		text = text_format(
			"Guests with \"start at boot\" wait until %u to %u nodes are up, depending on which.%s",
			fewest, needed,
			words_qnetd_is_on_node(cluster->page)
				? " The QDevice votes only once the node with qnetd is up."
				: "");
	} else if (fewest < needed) {
		text = text_format("Guests with \"start at boot\" wait until nodes with %u vote%s are up.",
				   cluster->page->settings.quorum, cluster->page->settings.quorum == 1 ? "" : "s");
	} else if (needed == 1) {
		text = text_format("Guests with \"start at boot\" start as soon as their node %s.",
				   cluster->page->served ? "reaches the QDevice" : "is up");
	} else {
		nodes = needed < n ? format_any(needed, n) : text_format("%s", n == 2 ? "both nodes" : "all nodes");
		text = text_format(
			"Guests with \"start at boot\" wait until %s are up%s.", nodes,
			cluster->page->served && cluster->page->unserved.survive.rows[SURVIVE_RETURN].always > needed
				? " and reach the QDevice"
				: "");
		free(nodes);
	}
	guide_add(guide, "power-cut", "power outage", text);
}

/* ---- what to do ---- */

static void add_lone_node(struct guide *guide, const struct cluster *cluster)
{
	const bool is_alone = cluster->n - cluster->spare == 2;
	struct guide_row *row;
	char *votes, *device;

	if (cluster->spare + 1 >= cluster->n)
		return;
	device = guide_expected_device(cluster->page);
	votes = guide_remaining_votes(cluster->page, "pvecm status");
	row = guide_add(guide, "alone", cluster->n == 2 ? "other node is down" : "too few nodes left",
			text_format("To continue without the other nodes, run this command%s. Do so only if they "
				    "are definitely off; otherwise guests can run twice.%s",
				    votes      ? votes
				    : is_alone ? ""
					       : " with the number of remaining nodes",
				    device));
	guide_command(row, text_format("pvecm expected %s", votes ? "VOTES" : is_alone ? "1" : "NUMBER"));
	free(votes);
	free(device);
}

static void add_removal(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row =
		guide_add(guide, "remove", "removing a node",
			  text_format("%sA node that is off for good counts as failed until you run, with quorum:",
				      cluster->page->settings.device_votes
					      ? "If the node still works, first run pvecm qdevice remove; pvecm "
						"refuses that while a node is offline. "
					      : ""));

	guide_command(row, text_format("pvecm delnode NAME"));
}

/* An odd number of nodes needs no QDevice. */
static void add_third_vote(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row;
	char *first;

	if (cluster->page->settings.device_votes || cluster->n % 2 ||
	    (cluster->n > 2 && !cluster->page->classes.equal_votes))
		return;
	first = guide_before_device(cluster->page);
	row = guide_add(
		guide, "device", cluster->n == 2 ? "adding a third vote" : "adding a vote",
		text_format("%sA QDevice on a small host outside the cluster, such as a Raspberry Pi, %s. Run the "
			    "first command on that host, the second on all nodes, and the third on one node.",
			    first,
			    cluster->n == 2 ? "keeps one node quorate while the other is down"
					    : "keeps one half quorate after an even split"));
	free(first);
	guide_command(row, text_format("apt install corosync-qnetd"));
	guide_command(row, text_format("apt install corosync-qdevice"));
	guide_command(row, text_format("pvecm qdevice setup ADDRESS"));
}

static void add_editing(struct guide *guide, const struct cluster *cluster)
{
	const struct conf *conf = cluster->page->scenario->conf;
	char *version = conf && conf->config_version ? text_format("set config_version: %llu in it",
								   (unsigned long long)conf->config_version + 1)
						     : text_format("increment its config_version");
	struct guide_row *row = guide_add(
		guide, "file", "editing the file",
		text_format("Edit a copy, %s, and move it into place. This requires quorum. All nodes reload "
			    "it automatically, but some settings need a restart of corosync.",
			    version));

	free(version);
	guide_command(row, text_format("cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new"));
	guide_command(row, text_format("nano /etc/pve/corosync.conf.new"));
	guide_command(row, text_format("mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"));
}

void guide_proxmox(struct guide *guide, const struct page *page)
{
	const struct cluster cluster = {
		.page = page,
		.n = page->scenario->node_count,
		.spare = survive_count(&page->answer.survive),
		.best = page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE].best,
		.needed = page->answer.survive.rows[SURVIVE_RETURN].always,
		.split_steps = page_split_brain(page).fewest_steps,
	};

	if (cluster.n < 2) {
		guide->lead = text_format("Proxmox VE cluster with one node.%s",
					  page->settings.device_votes || page->settings.flags & VQ_INFO_TWONODE
						  ? ""
						  : " If you add a second, both must be up, unless a QDevice "
						    "provides a third vote.");
		add_editing(guide, &cluster);
		return;
	}
	guide->lead = lead(&cluster);
	add_quorum(guide, &cluster);
	add_ha(guide, &cluster);
	add_node_fails(guide, &cluster);
	add_switch_fails(guide, &cluster);
	add_device_fails(guide, &cluster);
	add_updates(guide, &cluster);
	add_power_cut(guide, &cluster);
	guide_add_unblock(guide, page, "guests", GUIDE_CANCEL_WAIT);
	add_lone_node(guide, &cluster);
	add_removal(guide, &cluster);
	add_third_vote(guide, &cluster);
	add_editing(guide, &cluster);
}
