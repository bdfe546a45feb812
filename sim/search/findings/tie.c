/* What nodes remember is not asked of them, which could not tell, but followed from their rings. */
#include "sim/search/findings/tie.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void tie_start(struct explored_tie *tie, const struct vq_config *config)
{
	tie->config = config;
	tie->lowest = tie->highest = 0;
	tie->count = tie->before_count = 0;
	tie->activated = false;
}

void tie_remember(struct explored_tie *tie, const struct vq_info *info)
{
	if (!tie->activated || info->total_votes < info->quorum)
		return;
	tie->lowest = tie->members[0];
	tie->highest = tie->members[tie->count - 1];
}

void tie_ring(struct explored_tie *tie, const uint32_t *members, uint32_t count)
{
	uint32_t *before = tie->members;

	tie->members = tie->before;
	tie->before = before;
	tie->before_count = tie->count;
	memcpy(tie->members, members, count * sizeof *members);
	tie->count = count;
	tie->activated = false;
}

static bool is_among(const uint32_t *members, uint32_t count, uint32_t nodeid)
{
	for (uint32_t i = 0; i < count; i++)
		if (members[i] == nodeid)
			return true;
	return false;
}

/* The first of the list that is here decides, unless one listed before it was here until now. */
static void list_says(const struct explored_tie *tie, bool quorate, char text[WHY_TEXT])
{
	const char *at = tie->config->auto_tie_breaker_node;
	uint32_t missed = 0;

	for (char *end;; at = end) {
		uint32_t nodeid = (uint32_t)strtoul(at, &end, 10);

		if (end == at)
			return;
		if (is_among(tie->members, tie->count, nodeid)) {
			if (quorate && !missed)
				(void)snprintf(text, WHY_TEXT,
					       "node %u, the first of '%s' in this partition, decides", nodeid,
					       tie->config->auto_tie_breaker_node);
			else if (!quorate && missed)
				(void)snprintf(text, WHY_TEXT, "node %u, listed before node %u, was in this partition until now",
					       missed, nodeid);
			return;
		}
		if (!missed && is_among(tie->before, tie->before_count, nodeid))
			missed = nodeid;
	}
}

void tie_says(const struct explored_tie *tie, const struct vq_info *info, char text[WHY_TEXT])
{
	const char *node = tie->config->auto_tie_breaker_node;
	bool highest = node && strcmp(node, "highest") == 0, quorate = info->flags & VQ_INFO_QUORATE;
	uint32_t nodeid = highest ? tie->highest : tie->lowest;
	bool here = is_among(tie->members, tie->count, nodeid);

	text[0] = 0;
	if (!(info->flags & VQ_INFO_AUTO_TIE_BREAKER) || info->total_votes >= info->quorum ||
	    info->total_votes != info->highest_expected / 2)
		return;
	if (node && !highest && strcmp(node, "lowest") != 0)
		list_says(tie, quorate, text);
	else if (nodeid && here == quorate)
		(void)snprintf(text, WHY_TEXT, "node %u, the %s when the votes last sufficed, is %sin this partition",
			       nodeid, highest ? "highest" : "lowest", here ? "" : "not ");
}
