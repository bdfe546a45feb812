#include "sim/search/swarm/stored_findings.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

/* Checks and variants are numbered by each build, so they only break ties. 0: the findings differ. */
static uint32_t likeness(const struct search_finding *stored, const struct search_finding *found)
{
	if (!findings_match(stored, found,
			    BY_RULE)) /* in files up to 1.4.0, each instance has a subject of its own */
		return stored->kind == FINDING_EXIT && strcmp(stored->verdict.came, found->verdict.came) == 0;
	return 1u + findings_match(stored, found, SAME_CAUSE) +
	       2u * (strcmp(stored->verdict.came, found->verdict.came) == 0);
}

bool stored_finding_match(struct search_finding *stored, const struct search_finding *found, uint32_t count)
{
	const struct search_finding *best = NULL;

	for (uint32_t i = 0; i < count; i++)
		if (likeness(stored, &found[i]) > (best ? likeness(stored, best) : 0))
			best = &found[i];
	if (best)
		*stored = *best;
	return best != NULL;
}

/* Findings that were alike in their file stay alike, also if only some of their runs reproduce them. */
static void renumber(struct swarm_finding *finding, const struct swarm *swarm, const struct swarm_finding *stored)
{
	for (uint32_t i = 0; i < swarm->finding_count; i++)
		if (!swarm->findings[i].is_unreproduced && stored[i].origin == finding->origin &&
		    findings_match(&stored[i].found, &finding->found, SAME_CAUSE)) {
			finding->found.verdict.check = swarm->findings[i].found.verdict.check;
			finding->found.verdict.variant = swarm->findings[i].found.verdict.variant;
			return;
		}
}

void stored_findings_confirm(const struct swarm_options *options, struct swarm *swarm)
{
	struct swarm_finding *stored = allocate(swarm->finding_count, sizeof *stored);

	for (uint32_t i = 0; i < swarm->finding_count; i++) {
		struct swarm_finding *finding = &swarm->findings[i];

		stored[i] = *finding;
		if (!finding->origin || options->workload->reproduce(options, finding)) {
			finding->origin = 0;
		} else {
			*finding = stored[i];
			finding->is_unreproduced = true;
		}
	}
	for (uint32_t i = 0; i < swarm->finding_count; i++)
		if (swarm->findings[i].is_unreproduced)
			renumber(&swarm->findings[i], swarm, stored);
	free(stored);
}
