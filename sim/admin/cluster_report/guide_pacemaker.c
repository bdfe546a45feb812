/* The guide for Pacemaker. Its facts come from the manuals of Pacemaker and sbd. */
#include "sim/admin/cluster_report/guide.h"

#include "sim/base/shell_word.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/admin/cluster_report/page_words.h"

#define SBD_DEFAULT_S 5u

/* corosync does not answer its clients while a quorum device delays the sync phase. */
static void add_watchdog(struct guide *guide, const struct page *page)
{
	const uint64_t sync_ns =
		conf_effective(page->scenario->nodes[0].config, VQ_KEY_DEVICE_SYNC_TIMEOUT) * SCENARIO_MS;

	if (page->served)
		guide_add(guide, "watchdog", "sbd",
			  page_format(page,
				      "If you use sbd, its watchdog timeout (default %u s) must exceed the quorum "
				      "device's sync_timeout, which is %s. Otherwise diskless sbd RESETS ALL NODES.",
				      SBD_DEFAULT_S, page_keep(page, words_seconds(sync_ns, sync_ns))));
	else if (page->settings.flags & VQ_INFO_TWONODE && page->scenario->node_count == 2)
		guide_add(guide, "watchdog", "sbd",
			  "With two_node, diskless sbd counts a lone node as without quorum: when one node is lost, "
			  "the watchdog RESETS THE OTHER.");
}

static void add_node_fails(struct guide *guide, const struct page *page)
{
	const struct tolerance *tolerance = &page->conclusions.tolerance;

	guide_add(
		guide, "node-fails", "node failure",
		tolerance->best
			? page_format(page,
				      "%s the node, if fencing is enabled, and then starts its resources elsewhere.",
				      tolerance->spare ? "The quorate partition fences"
						       : "If the rest is still quorate, it fences")
			: "The rest loses quorum. By default it then neither fences the node nor takes over its "
			  "resources.");
}

static void add_services(struct guide *guide, const struct page *page)
{
	struct guide_row *row =
		guide_add(guide, "services", "your resources", "To see how failures affect them, add the CIB:");
	struct text_stream stream;
	FILE *to = text_open(&stream);

	put_votesim(to, "explore ");
	put_shell_word(to, page->path);
	fputs(" --cib cib.xml", to);
	row->queries[0] = "cibadmin --query > cib.xml";
	row->queries[1] = page_close(page, &stream);
}

void guide_pacemaker(struct guide *guide, const struct page *page)
{
	if (page->scenario->node_count < 2)
		return;
	guide_add(guide, "no-quorum", "loss of quorum",
		  "By default, Pacemaker stops the resources on an inquorate node (no-quorum-policy), and diskless "
		  "sbd resets it.");
	add_node_fails(guide, page);
	guide_add(guide, "status", "quorum status", "corosync-quorumtool -s shows it.");
	add_watchdog(guide, page);
	add_services(guide, page);
}
