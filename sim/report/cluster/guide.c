#include "sim/report/cluster/guide.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/cluster/page.h"
#include "sim/report/cluster/page_words.h"

struct guide_row *guide_add(struct guide *guide, const char *id, const char *about, char *text)
{
	ALWAYS(guide->count < GUIDE_ROWS_MAX);
	guide->rows[guide->count] = (struct guide_row){.id = id, .about = about, .text = text};
	return &guide->rows[guide->count++];
}

void guide_command(struct guide_row *row, char *command)
{
	ALWAYS(row->command_count < GUIDE_COMMANDS_MAX);
	row->commands[row->command_count++] = command;
}

char *guide_before_device(const struct page *page)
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
	return text_close(&stream);
}

char *guide_remaining_votes(const struct page *page, const char *status_command)
{
	if (words_one_vote_each(page) && !page->served)
		return NULL;
	return text_format(" with the \"Total votes\" that %s shows%s", status_command,
			   classes_has_voteless(&page->classes) ? ", which must be at least one" : "");
}

char *guide_expected_device(const struct page *page)
{
	const struct page_settings *settings = &page->settings;
	const char *plural = settings->device_votes == 1 ? "" : "s";

	if (!settings->device_votes)
		return text_format("%s", "");
	if (settings->flags & VQ_INFO_WAIT_FOR_ALL || settings->device_votes + 1 >= settings->total_votes)
		return text_format(
			" corosync keeps expecting the device's vote%s, so this works only if the device votes.",
			plural);
	return text_format(
		" corosync keeps expecting the device's vote%s, so this works only if the device votes, or the "
		"remaining nodes have more than %u vote%s.",
		plural, settings->device_votes, plural);
}

void guide_add_unblock(struct guide *guide, const struct page *page, const char *workload, const char *command)
{
	const struct survive *survive = &page->answer.survive;
	const uint32_t n = page->scenario->node_count, spare = survive_count(survive);
	struct guide_row *row;

	if (!(page->settings.flags & VQ_INFO_WAIT_FOR_ALL) || !spare ||
	    survive->rows[SURVIVE_RETURN].always + spare <= n)
		return;
	if (n == 2)
		row = guide_add(
			guide, "alone", "only one node boots",
			text_format("It waits for the other (wait_for_all). To end the wait, run this command on "
				    "it. Do so only if the other node is definitely off; otherwise %s can run twice.",
				    workload));
	else
		row = guide_add(
			guide, "waiting", "not all nodes boot",
			text_format("The others can keep waiting for them (wait_for_all). If at least %u of the %u "
				    "nodes %s up%s, this command on one of them ends the wait. Run it only if the "
				    "missing nodes are definitely off; otherwise %s can run twice.",
				    n - spare, n, n - spare == 1 ? "is" : "are",
				    page->served ? " and qnetd is reachable" : "", workload));
	guide_command(row, text_format("%s", command));
}

void guide_make(struct guide *guide, const struct page *page)
{
	memset(guide, 0, sizeof *guide);
	if (page->software == SOFTWARE_PROXMOX)
		guide_proxmox(guide, page);
	else if (page->software == SOFTWARE_PACEMAKER)
		guide_pacemaker(guide, page);
}

void guide_free(struct guide *guide)
{
	for (uint32_t i = 0; i < guide->count; i++) {
		free(guide->rows[i].text);
		for (uint32_t j = 0; j < guide->rows[i].command_count; j++)
			free(guide->rows[i].commands[j]);
	}
	free(guide->lead);
	memset(guide, 0, sizeof *guide);
}
