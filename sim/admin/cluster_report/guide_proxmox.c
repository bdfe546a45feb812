/*
 * The guide for Proxmox VE. Without quorum its cluster file system, /etc/pve, is read-only, and within a minute the
 * watchdog resets a node with HA guests. Nodes do not fence each other, so only the loss of quorum keeps guests from
 * running twice.
 */
#include "sim/admin/cluster_report/guide.h"

#include "sim/base/text.h"
#include "sim/admin/cluster_report/failover.h"
#include "sim/admin/cluster_report/printer.h"
#include "sim/admin/cluster_report/page_words.h"
#include "sim/conf/conf.h"

/* "one of the 3 nodes", "any 2 of the 5 nodes" */
static const char *format_any(const struct page *page, uint32_t count, uint32_t n)
{
	return count == 1 ? page_format(page, "one of the %u nodes", n)
			  : page_format(page, "any %u of the %u nodes", count, n);
}

static const char *who_loses(const struct page *page)
{
	if (page->scenario->node_count > 2)
		return page->conclusions.tolerance.best ? "other nodes can lose" : "other nodes lose";
	return page->conclusions.tolerance.best ? "other node can lose" : "other node loses";
}

/* Through a tie breaker, last_man_standing or its votes, the cluster outlives some losses of more than `spare`. */
static bool may_spare_more(const struct page *page)
{
	return survive_best_count(&page->answer.survive) > page->conclusions.tolerance.spare;
}

/* The condition under which `spare` nodes may be down. */
static const char *while_served(const struct page *page)
{
	return page->conclusions.unserved.spare < page->conclusions.tolerance.spare ? " as long as the QDevice is up"
										    : "";
}

#define WITHOUT_QUORUM "guests keep running but cannot be started or changed"
#define RESETS "Nodes with HA guests reset themselves."

/* The cluster survives the loss of some single nodes, but not of others. */
static const char *lead_by_fatal_nodes(const struct page *page)
{
	const char *fatal = words_one_of(page, &page->answer.survive, true);

	return page_format(
		page, "Proxmox VE cluster with %u nodes. QUORUM IS LOST WITHOUT %s%s: " WITHOUT_QUORUM ". " RESETS,
		page->scenario->node_count, fatal,
		words_qnetd_is_on_node(page) && page->answer.survive.fatal_count == 1 &&
				page->answer.survive.is_fatal[device_server_node(page->scenario)]
			? ", which also runs qnetd"
			: "");
}

/* Any `spare` nodes may be down, and more if they have few votes. */
static const char *lead_by_votes(const struct page *page)
{
	const uint32_t n = page->scenario->node_count;
	const struct survive_row *row = &page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE];
	const char *voteless = words_without_vote(page),
		   *any = format_any(page, page->conclusions.tolerance.spare, n);
	const char *lost = words_nodes(page, row->lost, row->lost_count), *text;
	uint32_t voters = 0;

	for (uint32_t node = 0; node < n; node++)
		voters += classes_votes(&page->classes, node) != 0;
	if (voteless && words_voteless_are_spare(page))
		text = page_format(page,
				   "Proxmox VE cluster: the nodes without a vote (%s) may be down, and also any %u "
				   "of the %u with a vote.",
				   voteless, page->conclusions.tolerance.spare, voters);
	else
		text = page_format(page,
				   "Proxmox VE cluster: %s may be down%s. Beyond that it depends on their votes: "
				   "without %s, for example, quorum is lost.",
				   any, while_served(page), lost);
	return text;
}

static const char *lead(const struct page *page)
{
	const struct tolerance *tolerance = &page->conclusions.tolerance;
	const uint32_t n = page->scenario->node_count;
	const struct survive *survive = &page->answer.survive;
	const char *any;

	if (page->conclusions.split_steps)
		return page_format(
			page, "Proxmox VE cluster with %u nodes: HA GUESTS CAN RUN TWICE%s.", n,
			page->conclusions.split_steps > 1 ? " after several failures or recoveries in a row" : "");
	if (failover_outlasts_watchdog(page))
		return page_format(page,
				   "Proxmox VE cluster with %u nodes: ONE CRASH %s ALL NODES WITH HA GUESTS, because "
				   "failover takes longer than their watchdog allows.",
				   n, failover_always_resets(page) ? "RESETS" : "CAN RESET");
	if (tolerance->class == TOLERANCE_UNEVEN)
		return lead_by_fatal_nodes(page);
	if (!tolerance->spare)
		return page_format(
			page,
			"Proxmox VE cluster with %u nodes. IF ONE NODE IS DOWN, the %s quorum: " WITHOUT_QUORUM
			" there. " RESETS,
			n,
			n > 2 ? (may_spare_more(page) ? "others can lose" : "others lose")
			      : (may_spare_more(page) ? "other can lose" : "other loses"));
	if (!page->classes.equal_votes && tolerance->best > tolerance->spare &&
	    survive->rows[SURVIVE_CRASH_AT_ONCE].lost_count)
		return lead_by_votes(page);
	any = format_any(page, tolerance->spare, n);
	return tolerance->class == TOLERANCE_ALL_BUT_ONE
		       ? page_format(page, "Proxmox VE cluster: %s may be down%s.", any, while_served(page))
		       : page_format(page,
				     "Proxmox VE cluster: %s may be down%s. If more are down, %s" WITHOUT_QUORUM
				     ". " RESETS,
				     any, while_served(page), may_spare_more(page) ? "quorum can be lost: " : "");
}

static void add_quorum(struct guide *guide, const struct page *page)
{
	const struct page_settings *settings = &page->settings;
	bool plain = words_one_vote_each(page) && settings->expected_votes == page->scenario->node_count;
	const char *text;

	if (page->served)
		text = page_format(page, "Requires %u of %u votes. The QDevice provides %u.", settings->quorum,
				   settings->expected_votes, settings->device_votes);
	else if (settings->flags & VQ_INFO_TWONODE)
		text = page_format(page, "Each node%s is quorate alone, because of two_node.",
				   classes_has_voteless(&page->classes) ? " with a vote" : "");
	else
		text = page_format(
			page, "Requires %u of the %u %s%s.%s", settings->quorum, settings->expected_votes,
			plain ? "nodes" : "votes",
			settings->flags & VQ_INFO_AUTO_TIE_BREAKER ? ", or the half that wins the tie" : "",
			page->answer.survive.has_late_loss ? " last_man_standing can raise that after nodes are lost."
			: settings->flags & VQ_INFO_LAST_MAN_STANDING
				? " last_man_standing lowers that after nodes are lost."
				: "");
	guide_add(guide, "quorum", "quorum", text);
	guide_add(guide, "no-quorum", "loss of quorum",
		  "Guests keep running, but /etc/pve is read-only: guests cannot be created, changed, started or "
		  "migrated, and firewall rules cannot be changed.");
}

static void add_ha(struct guide *guide, const struct page *page)
{
	if (page->conclusions.split_steps)
		guide_add(guide, "ha", "HA guests",
			  "CAN RUN TWICE: two partitions of this cluster can be quorate at the same time. Each can "
			  "then start the other's HA guests, on the same disks. Without quorum, a node with HA "
			  "guests resets itself within a minute.");
	else
		guide_add(
			guide, "ha", "HA guests",
			page_format(page,
				    "A node with HA guests RESETS ITSELF after 50 to 60 s without quorum, when its "
				    "watchdog expires. So can the HA master, and a node that had an HA guest in the "
				    "last 10 minutes. Other nodes stay up.%s",
				    page->conclusions.open_hazards
					    ? " In a split brain, which is not ruled out, HA guests would run twice."
					    : ""));
}

static const char *fatal_for_some(const struct page *page)
{
	const struct survive_row *row = &page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE];
	const char *fatal = words_nodes(page, row->lost, row->lost_count);

	return page_format(page,
			   "It depends on the node. Without %s, for example, quorum is lost: no guest restarts "
			   "elsewhere, and nodes with HA guests reset themselves within a minute. If quorum remains, "
			   "the failed node's HA guests restart elsewhere after 2 to 3 minutes.",
			   fatal);
}

static void add_node_fails(struct guide *guide, const struct page *page)
{
	const char *text;

	if (failover_outlasts_watchdog(page))
		text = page_format(page,
				   "If it crashes, all other nodes with HA guests %sRESET THEMSELVES before the new "
				   "membership has formed: see \"Summary\".",
				   !failover_always_resets(page) ? "can " : "");
	else if (page->conclusions.tolerance.spare)
		text = page_format(page,
				   "%s HA guests restart on another node after 2 to 3 minutes. Its other guests stay "
				   "down until the node returns.",
				   faults_power_loss_races(&page->faults) ? "If quorum remains, its" : "Its");
	else if (page->conclusions.tolerance.best && page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE].lost_count)
		text = fatal_for_some(page);
	else
		text = page_format(page,
				   "The %s quorum, so none of the failed node's guests restart elsewhere, not even "
				   "HA guests. %s",
				   who_loses(page),
				   page->scenario->node_count == 2 && !page->settings.device_votes
					   ? "If the surviving node has HA guests, it resets itself within a minute."
					   : "Nodes with HA guests then reset themselves within a minute.");
	guide_add(guide, "node-fails", "node failure", text);
}

static void add_switch_fails(struct guide *guide, const struct page *page)
{
	const struct conf *conf = page->scenario->conf;
	bool has_remote_qnetd = page->served && !words_qnetd_is_on_node(page);
	const struct tolerance *cut_off =
		has_remote_qnetd ? &page->conclusions.unserved : &page->conclusions.tolerance;
	uint32_t links = conf ? conf->link_count : 0;
	/* It has most of the votes, wins the tie, or runs qnetd. */
	bool one_continues = cut_off->best + 1 == page->scenario->node_count;
	const char *but = one_continues ? " but the one that is quorate alone" : "";

	if (page->conclusions.split_steps == 1)
		return;
	if (links > 1 && page->limits.link_loss != LINK_LOSS_UNTESTED && !outages_survives_network(page))
		guide_add(guide, "switch-fails", "switch failure",
			  page_format(page,
				      "Each node has %u links, but the loss of one network is %s. Nodes with HA "
				      "guests reset themselves within a minute without quorum.",
				      links, outages_network_text(page)));
	else if (links > 1)
		guide_add(guide, "switch-fails", "switch failure",
			  page_format(page,
				      "Each node has %u links. If they use different switches, the cluster is "
				      "unaffected as long as one works. If all links fail%s, every node%s loses "
				      "quorum, and those with HA guests reset themselves within a minute.",
				      links, has_remote_qnetd ? " and the QDevice is cut off too" : "", but));
	else
		guide_add(guide, "switch-fails", "switch failure",
			  page_format(page,
				      "corosync has one link. If its network fails%s, every node%s loses quorum at "
				      "once. If this lasts about 50 s, EVERY %snode with HA guests resets itself, "
				      "even if it is healthy.%s",
				      has_remote_qnetd ? " and the QDevice is cut off too" : "", but,
				      one_continues ? "other " : "",
				      scenario_has_knet(page->scenario) && page->limits.link_loss != LINK_LOSS_DROPS
					      ? " A second link through another switch (ring1_addr) prevents this."
					      : ""));
}

static void add_device_fails(struct guide *guide, const struct page *page)
{
	uint32_t spare = page->conclusions.unserved.spare;

	if (!page->served)
		return;
	if (page->conclusions.needs_device)
		guide_add(guide, "device-fails", "QDevice failure",
			  "ALL NODES LOSE QUORUM, because together they have too few votes. Those with HA guests "
			  "reset themselves within a minute.");
	else if (spare)
		guide_add(guide, "device-fails", "QDevice failure",
			  page_format(page,
				      "No immediate effect. Until it returns, any %u of the %u nodes may be down.",
				      spare, page->scenario->node_count));
	else
		guide_add(guide, "device-fails", "QDevice failure",
			  page_format(page, "No immediate effect. Until it returns, %s.",
				      page->conclusions.unserved.best ? "the loss of one node can be too many"
								      : "all nodes must stay up"));
}

static void add_updates(struct guide *guide, const struct page *page)
{
	const uint32_t spare = page->conclusions.tolerance.spare;

	if (spare)
		guide_add(guide, "updates", "updates",
			  page_format(page, "Quorum remains while %s%s. To see which nodes have rejoined:",
				      spare == 1 ? "ONE node at a time reboots"
						 : page_format(page, "up to %u nodes reboot at the same time", spare),
				      while_served(page)))
			->queries[0] = "pvecm status";
	else
		guide_add(guide, "updates", "updates",
			  page_format(page,
				      "While one node reboots, the %s quorum, and nodes with HA guests would reset "
				      "themselves.",
				      who_loses(page)));
}

/* Do starting nodes become quorate exactly if they have the votes that the running cluster needs? */
static bool boots_by_votes(const struct page *page)
{
	const struct survive_row *boot = &page->answer.survive.rows[SURVIVE_RETURN];
	uint32_t quorum = page->settings.quorum;

	return boot->most_votes_lost < quorum && quorum <= boot->fewest_votes_kept;
}

static void add_power_cut(struct guide *guide, const struct page *page)
{
	uint32_t n = page->scenario->node_count, needed = page->conclusions.tolerance.boot_any;
	uint32_t fewest = page->conclusions.tolerance.boot_best;
	const char *nodes, *text;

	if (needed > n) {
		text = "No guest starts automatically, even when all nodes are back.";
	} else if (fewest < needed && (words_qnetd_is_on_node(page) || !boots_by_votes(page))) {
		text = page_format(
			page, "Guests with \"start at boot\" wait until %u to %u nodes are up, depending on which.%s",
			fewest, needed,
			words_qnetd_is_on_node(page) ? " The QDevice votes only once the node with qnetd is up."
						     : "");
	} else if (fewest < needed) {
		text = page_format(page, "Guests with \"start at boot\" wait until nodes with %u vote%s are up.",
				   page->settings.quorum, page->settings.quorum == 1 ? "" : "s");
	} else if (needed == 1) {
		text = page_format(page, "Guests with \"start at boot\" start as soon as their node %s.",
				   page->served ? "reaches the QDevice" : "is up");
	} else {
		nodes = needed < n ? format_any(page, needed, n) : n == 2 ? "both nodes" : "all nodes";
		text = page_format(page, "Guests with \"start at boot\" wait until %s are up%s.", nodes,
				   page->conclusions.unserved.boot_any > needed ? " and reach the QDevice" : "");
	}
	guide_add(guide, "power-cut", "power outage", text);
}

void guide_proxmox(struct guide *guide, const struct page *page)
{
	if (page->scenario->node_count < 2) {
		guide->lead = page_format(
			page, "Proxmox VE cluster with one node.%s",
			page->settings.device_votes || page->settings.flags & VQ_INFO_TWONODE
				? ""
				: " If you add a second, both must be up, unless a QDevice provides a third vote.");
		return;
	}
	guide->lead = lead(page);
	add_quorum(guide, page);
	add_ha(guide, page);
	add_node_fails(guide, page);
	add_switch_fails(guide, page);
	add_device_fails(guide, page);
	add_updates(guide, page);
	add_power_cut(guide, page);
}
