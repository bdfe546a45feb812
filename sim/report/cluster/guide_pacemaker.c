/* The guide for Pacemaker. Its facts come from the manuals of Pacemaker, pcs, crmsh and sbd. */
#include "sim/report/cluster/guide.h"

#include "sim/base/shell_word.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/report/cluster/page_words.h"

#define SBD_DEFAULT_S 5u

/* corosync does not answer its clients while a quorum device delays the sync phase. */
static void add_watchdog(struct guide *guide, const struct page *page)
{
	const uint32_t sync_ms = conf_effective(page->scenario->nodes[0].config, VQ_KEY_DEVICE_SYNC_TIMEOUT);
	const uint32_t seconds = sync_ms / 1000 + SBD_MARGIN_S;
	const char *two_node =
		page->settings.flags & VQ_INFO_TWONODE && page->scenario->node_count == 2
			? "With two_node, diskless sbd counts a lone node as without quorum: when one node is lost, "
			  "the watchdog RESETS THE OTHER. Give it a disk, or replace two_node with a third vote. "
			: "";
	struct guide_row *row;

	if (!page->served && page->conclusions.device != ROLE_ADVISED)
		return;
	row = guide_add(guide, "watchdog", "sbd",
			page_format(page,
				    "%sIf you use sbd, its watchdog timeout (default %u s) must exceed the quorum "
				    "device's sync_timeout, which is %s. If it does not, raise it%s.",
				    two_node, SBD_DEFAULT_S,
				    page_keep(page, words_seconds(sync_ms * SCENARIO_MS, sync_ms * SCENARIO_MS)),
				    page->served ? "" : " BEFORE you add a device"));
	row->advice[0] =
		ADVICE(ADVICE_SBD_TIMEOUT, "SECONDS", page_format(page, "%u", seconds), "TWICE_THAT",
		       page_format(page, "%u", 2 * seconds), "THRICE_THAT", page_format(page, "%u", 3 * seconds));
	row->advice[1] = row->advice[0];
	row->advice[1].id = ADVICE_SBD_DISK_TIMEOUT;
}

static void add_node_fails(struct guide *guide, const struct page *page)
{
	const struct tolerance *tolerance = &page->conclusions.tolerance;
	const bool suits_two_node = settings_warning(&page->settings, "even-votes") &&
				    settings_suit_two_node(page->scenario, &page->classes, page->software);

	guide_add(guide, "node-fails", "node failure",
		  tolerance->best
			  ? page_format(page,
					"%s the node, and only then starts its resources elsewhere, unless fencing "
					"is disabled.",
					tolerance->spare ? "The quorate partition fences"
							 : "If the rest is still quorate, it fences")
			  : page_format(page,
					"The rest loses quorum. By default it then neither fences the node nor takes "
					"over its resources.%s",
					suits_two_node
						? " With working fencing, two_node: 1 lets either continue alone."
						: ""));
}

static void add_services(struct guide *guide, const struct page *page)
{
	struct guide_row *row = guide_add(guide, "services", "your resources",
					  "To see how failures affect them, add the Pacemaker configuration:");
	struct text_stream stream;
	FILE *to = text_open(&stream);

	put_votesim(to, "explore ");
	put_shell_word(to, page->path);
	fputs(" --cib cib.xml", to);
	row->queries[0] = guide->tools == ADVICE_CRMSH ? QUERY_SAVE_CIB : QUERY_SAVE_CIB_PCS;
	row->queries[1] = page_close(page, &stream);
}

void guide_pacemaker(struct guide *guide, const struct page *page)
{
	if (page->scenario->node_count < 2)
		return;
	if (page->scenario->conf && page->scenario->conf->maker == CONF_MAKER_CRMSH)
		guide->tools = ADVICE_CRMSH;
	guide_add(guide, "no-quorum", "loss of quorum",
		  "Pacemaker stops the resources on an inquorate node, unless no-quorum-policy says otherwise. "
		  "Diskless sbd resets such a node by default.");
	add_node_fails(guide, page);
	guide_add(guide, "status", "quorum status", "To check it, run:")->queries[0] = QUERY_QUORUM;
	guide_add_recovery(guide, page);
	add_watchdog(guide, page);
	if (page->conclusions.device == ROLE_ADVISED)
		guide_add(guide, "device", "adding a vote",
			  page_format(page,
				      "%sA quorum device on a host outside the cluster keeps one half quorate after "
				      "an even split.",
				      guide_before_device(page)))
			->advice[0] = ADVICE(ADVICE_ADD_DEVICE);
	add_services(guide, page);
}
