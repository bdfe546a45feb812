/*
 * The guide for Proxmox VE. Without quorum its cluster file system, /etc/pve, is read-only, and after a minute the
 * watchdog resets a node with HA guests. Nodes do not fence each other, so only the loss of quorum keeps guests from
 * running twice.
 */
#include "sim/report/cluster/guide.h"

#include <stdlib.h>

#include "sim/judge/rules.h"
#include "sim/report/cluster/page.h"
#include "sim/report/cluster/page_words.h"
#include "sim/conf/conf.h"

struct cluster {
	const struct page *page;
	uint32_t n;
	uint32_t spare;  /* how many nodes may be down, whichever they are */
	uint32_t needed; /* nodes needed after a power loss; more than n if even all are not enough */
	bool splits;     /* a split brain is possible */
};

static bool can_split(const struct page *page)
{
	for (uint32_t i = 0; i < page->answer.ways.count; i++)
		if (page->answer.ways.ways[i].rule == RULE_I1)
			return true;
	return page_hazards_not_met(page) != 0;
}

/* "one of the 3 nodes", "any 2 of the 5 nodes" */
static char *format_any(uint32_t count, uint32_t n)
{
	return count == 1 ? words_format("one of the %u nodes", n) : words_format("any %u of the %u nodes", count, n);
}

/* ---- what happens ---- */

static char *lead(const struct cluster *cluster)
{
	static const char stopped[] = "guests run on, but none can be started or changed";
	char *any, *text;

	if (cluster->splits)
		return words_format("A cluster of Proxmox VE with %u nodes, whose HA GUESTS CAN RUN TWICE.",
				    cluster->n);
	if (!cluster->spare)
		return words_format(
			"A cluster of Proxmox VE with %u nodes. WHEN ONE IS OFF, %s: %s there.", cluster->n,
			cluster->n == 2 ? "the other one has no quorum" : "the others can lose quorum", stopped);
	any = format_any(cluster->spare, cluster->n);
	text = cluster->spare + 1 == cluster->n
		       ? words_format("A cluster of Proxmox VE: %s may be off%s.", any,
				      cluster->page->served ? ", while the QDevice is up" : "")
		       : words_format("A cluster of Proxmox VE: %s may be off. When more are off, %s.", any, stopped);
	free(any);
	return text;
}

static void add_quorum(struct guide *guide, const struct cluster *cluster)
{
	const struct page_settings *settings = &cluster->page->settings;
	bool plain = cluster->page->classes.equal_votes && cluster->page->classes.class[0].votes == 1;
	char *text;

	if (cluster->page->served)
		text = words_format("%u of %u votes must be together. The QDevice has %u of them.", settings->quorum,
				    settings->expected_votes, settings->device_votes);
	else if (settings->quorum == 1)
		text = words_format("Each node has it by itself, because of two_node.");
	else
		text = words_format("%u of the %u %s must see each other.", settings->quorum,
				    settings->expected_votes, plain ? "nodes" : "votes");
	guide_add(guide, "quorum", "quorum", text);
	guide_add(
		guide, "no-quorum", "no quorum",
		words_format("Guests run on. But /etc/pve is read-only: no guest can be created, changed, started or "
			     "migrated, and nobody's password or firewall can be changed."));
}

static void add_ha(struct guide *guide, const struct cluster *cluster)
{
	if (cluster->splits)
		guide_add(
			guide, "ha", "HA guests",
			words_format("CAN RUN TWICE: two parts of this cluster can have quorum at the same time, and "
				     "then each starts the HA guests of the other, on the same disks. Take out the "
				     "setting that brings this: see \"Split brain\"."));
	else
		guide_add(
			guide, "ha", "HA guests",
			words_format("A node that runs HA guests RESETS ITSELF when it has been without quorum for a "
				     "minute: its watchdog runs out. Nodes without HA guests stay up."));
}

static void add_node_fails(struct guide *guide, const struct cluster *cluster)
{
	char *text;

	if (cluster->spare)
		text = words_format(
			"Its HA guests start on another node after 2 to 3 minutes. Its other guests wait for "
			"their node.");
	else
		text = words_format("The %s quorum, so nothing of it starts elsewhere, HA guests neither. %s",
				    cluster->n == 2 ? "other one has no" : "others can lose",
				    cluster->n == 2
					    ? "If the other one runs HA guests, it resets itself after a minute. "
					      "Two nodes need a third vote: see below."
					    : "Nodes that run HA guests then reset themselves after a minute.");
	guide_add(guide, "node-fails", "a node fails", text);
}

static void add_switch_fails(struct guide *guide, const struct cluster *cluster)
{
	const struct conf *conf = cluster->page->scenario->conf;
	uint32_t links = conf ? conf->link_count : 0;

	if (cluster->splits)
		return;
	if (links > 1)
		guide_add(guide, "switch-fails", "the switch fails",
			  words_format(
				  "Each node has %u links. If they go over different switches, nothing happens while "
				  "one works. Without any link no node has quorum, and after a minute all nodes that "
				  "run HA guests reset themselves.",
				  links));
	else
		guide_add(guide, "switch-fails", "the switch fails",
			  words_format(
				  "All nodes lose quorum at once%s. If that lasts longer than a minute, EVERY node "
				  "that "
				  "runs HA guests resets itself, however healthy it is. A second link over another "
				  "switch (ring1_addr) prevents that.",
				  cluster->page->served ? ", if the QDevice is behind it, too" : ""));
}

static void add_device_fails(struct guide *guide, const struct cluster *cluster)
{
	uint32_t spare = survive_count(&cluster->page->unserved.survive);

	if (!cluster->page->served)
		return;
	if (spare)
		guide_add(
			guide, "device-fails", "the QDevice fails",
			words_format("Nothing happens at once. Until it is back, any %u of the %u nodes may be off.",
				     spare, cluster->n));
	else
		guide_add(guide, "device-fails", "the QDevice fails",
			  words_format("Nothing happens at once. Until it is back, no node may be off."));
}

static void add_updates(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row;
	char *text;

	if (cluster->spare > 1)
		text = words_format(
			"Reboot one node after the other; up to %u may be off at the same time. This shows who is "
			"back:",
			cluster->spare);
	else if (cluster->spare == 1)
		text = words_format("Reboot ONE node at a time, and the next when this shows that it is back:");
	else
		text = words_format(
			"While one node reboots, the %s quorum. First take the guests there out of HA, or the node "
			"resets itself after a minute. This shows who has quorum:",
			cluster->n == 2 ? "other one has no" : "others can lose");
	row = guide_add(guide, "updates", "updates", text);
	guide_command(row, words_format("pvecm status"));
}

static void add_power_cut(struct guide *guide, const struct cluster *cluster)
{
	uint32_t n = cluster->n, needed = cluster->needed;
	char *nodes, *text;

	if (needed > n) {
		text = words_format("No guest starts by itself, not even with all nodes back.");
	} else if (needed == 1) {
		text = words_format("Guests with \"start at boot\" start as soon as their node %s.",
				    cluster->page->served ? "reaches the QDevice" : "is up");
	} else {
		nodes = needed < n ? format_any(needed, n) : words_format("%s", n == 2 ? "both nodes" : "all nodes");
		text = words_format("Guests with \"start at boot\" wait until %s are up%s.", nodes,
				    cluster->page->served ? " and reach the QDevice" : "");
		free(nodes);
	}
	guide_add(guide, "power-cut", "after a power cut", text);
}

/* ---- what to do ---- */

static void add_lone_node(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row;

	if (cluster->spare + 1 >= cluster->n)
		return;
	row = guide_add(
		guide, "alone", cluster->n == 2 ? "the other is off" : "too few are left",
		words_format("To work without the others, type this%s. Only when the others are surely off: else "
			     "guests can run twice.",
			     cluster->n == 2 ? "" : " with the number of nodes that are left"));
	guide_command(row, words_format("pvecm expected 1"));
}

/* An odd number of nodes needs no QDevice. */
static void add_third_vote(struct guide *guide, const struct cluster *cluster)
{
	struct guide_row *row;

	if (cluster->page->settings.device_votes || cluster->n % 2 || !cluster->page->classes.equal_votes)
		return;
	row = guide_add(
		guide, "device", cluster->n == 2 ? "a third vote" : "one more vote",
		words_format(
			"%sA QDevice on a small machine that is no node, such as a Raspberry Pi, %s. Type the first "
			"command on that machine, the second on all nodes, the third on one node.",
			cluster->page->settings.flags & VQ_INFO_TWONODE ? "First take two_node out of the file. "
									: "",
			cluster->n == 2 ? "keeps one node working while the other is off"
					: "lets one half go on when the network splits into halves"));
	guide_command(row, words_format("apt install corosync-qnetd"));
	guide_command(row, words_format("apt install corosync-qdevice"));
	guide_command(row, words_format("pvecm qdevice setup ADDRESS"));
}

static void add_editing(struct guide *guide, const struct cluster *cluster)
{
	const struct conf *conf = cluster->page->scenario->conf;
	struct guide_row *row;

	row = guide_add(
		guide, "file", "change the file",
		conf && conf->config_version
			? words_format(
				  "Change a copy, write config_version: %llu into it, and move it back. All nodes "
				  "load it by themselves. That needs quorum.",
				  (unsigned long long)conf->config_version + 1)
			: words_format(
				  "Change a copy, raise its config_version by one, and move it back. All nodes load "
				  "it by themselves. That needs quorum."));
	guide_command(row, words_format("cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new"));
	guide_command(row, words_format("nano /etc/pve/corosync.conf.new"));
	guide_command(row, words_format("mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"));
}

void guide_proxmox(struct guide *guide, const struct page *page)
{
	const struct cluster cluster = {
		.page = page,
		.n = page->scenario->node_count,
		.spare = survive_count(&page->answer.survive),
		.needed = page->answer.survive.rows[SURVIVE_RETURN].always,
		.splits = can_split(page),
	};

	if (cluster.n < 2) {
		guide->lead =
			words_format("A cluster of Proxmox VE with one node. With a second one both must be up, "
				     "unless a QDevice has a third vote.");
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
	add_lone_node(guide, &cluster);
	add_third_vote(guide, &cluster);
	add_editing(guide, &cluster);
}
