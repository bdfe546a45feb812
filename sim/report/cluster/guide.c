#include "sim/report/cluster/guide.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/cluster/page.h"
#include "sim/report/cluster/page_words.h"

struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, const char *text)
{
	ALWAYS(guide->count < GUIDE_ROWS_MAX);
	guide->rows[guide->count] = (struct guide_row){.id = id, .about = about, .text = text};
	return &guide->rows[guide->count++];
}

const char *guide_before_device(const struct page *page)
{
	const struct vq_config *config = page->scenario->nodes[0].config;
	/* pcs removes two_node itself. */
	const char *const keys[] = {config->two_node && page->software != SOFTWARE_PACEMAKER ? "two_node" : NULL,
				    config->auto_tie_breaker ? "auto_tie_breaker" : NULL,
				    config->last_man_standing ? "last_man_standing" : NULL,
				    config->allow_downscale ? "allow_downscale" : NULL,
				    config->given & VQ_KEY_EXPECTED_VOTES ? "expected_votes" : NULL};
	/* Without a nodelist, corosync needs expected_votes. */
	const char *first =
		settings_lack_nodelist(page->scenario) ? "First add a nodelist, then remove " : "First remove ";
	struct text_stream stream;
	FILE *to = text_open(&stream);
	uint32_t count = 0;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (keys[i])
			fprintf(to, "%s%s", count++ ? " and " : first, keys[i]);
	if (count)
		fprintf(to, " from corosync.conf%s. ",
			config->auto_tie_breaker || config->last_man_standing || config->allow_downscale
				? "; a reload does not apply that, only a restart of corosync"
				: "");
	if (!words_one_vote_each(page))
		fprintf(to, "%s give each node one vote. ", count ? "Also" : "First");
	return page_close(page, &stream);
}

static const char *expected_device(const struct page *page)
{
	const struct page_settings *settings = &page->settings;
	const uint32_t votes = settings->device_votes;
	const char *plural = votes == 1 ? "" : "s";

	if (!votes)
		return "";
	return page_format(
		page, " corosync keeps expecting the device's vote%s, so this works only if the device votes%s.",
		plural,
		settings->flags & VQ_INFO_WAIT_FOR_ALL || votes + 1 >= settings->total_votes
			? ""
			: page_format(page, ", or the remaining nodes have more than %u vote%s", votes, plural));
}

static struct advice for_software(const struct page *page, struct advice advice)
{
	return page->software == SOFTWARE_PROXMOX ? advice_on_proxmox(advice) : advice;
}

static void add_end_of_wait(struct guide *guide, const struct page *page)
{
	const uint32_t n = page->scenario->node_count, enough = n - page->conclusions.tolerance.spare;
	struct guide_row *row =
		n == 2 ? guide_add(guide, "alone", "only one node boots",
				   "It waits for the other (wait_for_all). This command on it ends the wait.")
		       : guide_add(guide, "waiting", "not all nodes boot",
				   page_format(page,
					       "The others can keep waiting for them (wait_for_all). If at least %u "
					       "of the %u nodes %s up%s, this command on one of them ends the wait.",
					       enough, n, enough == 1 ? "is" : "are",
					       page->served ? " and qnetd is reachable" : ""));

	row->advice[0] = for_software(page, ADVICE(ADVICE_END_WAIT));
}

void guide_add_recovery(struct guide *guide, const struct page *page)
{
	const uint32_t n = page->scenario->node_count, enough = n - page->conclusions.tolerance.spare;
	const bool counts_nodes = words_one_vote_each(page) && !page->served;
	const char *with = enough == 2 ? "" : " with the number of remaining nodes";

	if (!counts_nodes)
		with = page_format(page, " with the \"Total votes\" that %s shows%s",
				   page->software == SOFTWARE_PROXMOX ? QUERY_PROXMOX_QUORUM : QUERY_QUORUM,
				   classes_has_voteless(&page->classes) ? ", which must be at least one" : "");
	if (page->conclusions.waits_at_boot)
		add_end_of_wait(guide, page);
	if (enough > 1)
		guide_add(guide, "alone", n == 2 ? "other node is down" : "too few nodes left",
			  page_format(page, "To continue without the other nodes, run this command%s.%s", with,
				      expected_device(page)))
			->advice[0] = for_software(page, ADVICE(ADVICE_EXPECTED_VOTES, "VOTES",
								!counts_nodes ? NULL
								: enough == 2 ? "1"
									      : "NUMBER"));
}

void guide_make(struct guide *guide, const struct page *page)
{
	*guide = (struct guide){.tools = ADVICE_PCS};
	if (page->software == SOFTWARE_PROXMOX)
		guide_proxmox(guide, page);
	else if (page->software == SOFTWARE_PACEMAKER)
		guide_pacemaker(guide, page);
}
