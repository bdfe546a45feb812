/* The guide for Pacemaker. Its facts come from the manuals of Pacemaker, pcs, crmsh and sbd. */
#include "sim/report/cluster/guide.h"

#include <stdlib.h>

#include "sim/report/cluster/page_words.h"
#include "sim/report/cluster/page.h"
#include "sim/base/shell_word.h"
#include "sim/conf/conf.h"

static bool uses_crmsh(const struct page *page)
{
	return page->scenario->conf && page->scenario->conf->maker == CONF_MAKER_CRMSH;
}

static void add_lone_node(struct guide *guide, const struct page *page)
{
	struct guide_row *row;
	char *votes, *device;

	if (survive_count(&page->answer.survive) + 1 >= page->scenario->node_count)
		return;
	device = guide_expected_device(page);
	votes = guide_remaining_votes(page, "corosync-quorumtool -s");
	row = guide_add(guide, "alone", "only one node left",
			text_format("To make it quorate alone, run this command on it%s. Do so only if the other "
				    "nodes are definitely off; otherwise resources can run twice.%s",
				    votes ? votes : "", device));
	guide_command(row,
		      text_format("%s %s", uses_crmsh(page) ? "corosync-quorumtool -e" : "pcs quorum expected-votes",
				  votes ? "VOTES" : "1"));
	free(votes);
	free(device);
}

static void add_device(struct guide *guide, const struct page *page)
{
	struct guide_row *row;
	char *first;

	if (page->settings.device_votes || page->scenario->node_count % 2 || !page->classes.equal_votes)
		return;
	first = guide_before_device(page);
	row = guide_add(
		guide, "device", "adding a vote",
		text_format(
			"%sA quorum device on a host outside the cluster keeps one half quorate after an "
			"even split. Install corosync-qnetd on that host and corosync-qdevice on all nodes%s",
			first,
			uses_crmsh(page)
				? ", then run on one node:"
				: ". The host also needs pcs and pcsd, and the nodes must be authenticated to it. "
				  "Run the first command there and the second on one node."));
	free(first);
	if (uses_crmsh(page)) {
		guide_command(row, text_format("crm cluster init qdevice --qnetd-hostname ADDRESS"));
		return;
	}
	guide_command(row, text_format("pcs qdevice setup model net --enable --start"));
	guide_command(row, text_format("pcs quorum device add model net host=ADDRESS algorithm=ffsplit"));
}

/* corosync does not answer its clients while a quorum device delays the sync phase. */
static void add_watchdog(struct guide *guide, const struct page *page)
{
	const struct vq_config *config = page->scenario->nodes[0].config;
	uint32_t sync_ms = config->given & VQ_KEY_DEVICE_SYNC_TIMEOUT ? config->device_sync_timeout_ms
								      : VQ_DEVICE_SYNC_TIMEOUT_MS;
	char *time;

	if (page->settings.flags & VQ_INFO_TWONODE && page->scenario->node_count == 2)
		guide_add(guide, "watchdog", "sbd",
			  text_format("With two_node, diskless sbd counts a lone node as without quorum: when one "
				      "node is lost, the watchdog RESETS THE OTHER. If you use sbd, give it a disk, "
				      "or replace two_node with a third vote."));
	if (!page->served)
		return;
	time = words_seconds(sync_ms * SCENARIO_MS, sync_ms * SCENARIO_MS);
	guide_add(guide, "watchdog", "sbd",
		  text_format("If you use sbd, its watchdog must outlast a membership change that the quorum device "
			      "delays: set SBD_WATCHDOG_TIMEOUT (default 5 s) higher than sync_timeout, which is %s.",
			      time));
	free(time);
}

static void add_node_fails(struct guide *guide, const struct page *page)
{
	const struct survive_row *crash = &page->answer.survive.rows[SURVIVE_CRASH_AT_ONCE];
	const bool suits_two_node = settings_warning(&page->settings, "even-votes") &&
				    settings_suit_two_node(page->scenario, &page->classes, page->software);

	guide_add(guide, "node-fails", "node failure",
		  crash->best ? text_format("%s the node, and only then starts its resources elsewhere, unless "
					    "fencing is disabled.",
					    survive_count(&page->answer.survive)
						    ? "The quorate partition fences"
						    : "If the rest is still quorate, it fences")
			      : text_format("The rest loses quorum. By default it then neither fences the node nor "
					    "takes over its resources.%s",
					    suits_two_node
						    ? " With working fencing, two_node: 1 lets either continue alone."
						    : ""));
}

static void add_services(struct guide *guide, const struct page *page)
{
	struct guide_row *row =
		guide_add(guide, "services", "your resources",
			  text_format("To see how failures affect them, add the Pacemaker configuration:"));
	struct text_stream stream;
	FILE *to = text_open(&stream);

	put_votesim(to, "explore ");
	put_shell_word(to, page->path);
	fputs(" --cib cib.xml", to);
	text_close(&stream);
	guide_command(row,
		      text_format("%s", uses_crmsh(page) ? "cibadmin --query > cib.xml" : "pcs cluster cib cib.xml"));
	guide_command(row, stream.text);
}

void guide_pacemaker(struct guide *guide, const struct page *page)
{
	struct guide_row *row;

	if (page->scenario->node_count < 2)
		return;
	guide_add(guide, "no-quorum", "loss of quorum",
		  text_format("Pacemaker stops the resources on an inquorate node, unless no-quorum-policy says "
			      "otherwise. Diskless sbd resets such a node by default."));
	add_node_fails(guide, page);
	add_watchdog(guide, page);
	row = guide_add(guide, "status", "quorum status", text_format("To check it, run:"));
	guide_command(row, text_format("corosync-quorumtool -s"));
	add_lone_node(guide, page);
	guide_add_unblock(guide, page, "resources", uses_crmsh(page) ? GUIDE_CANCEL_WAIT : "pcs quorum unblock");
	add_device(guide, page);
	add_services(guide, page);
}
