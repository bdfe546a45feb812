/* Which stories are tried, and each as a scenario. */
#ifndef SIM_SEARCH_OUTAGE_OUTAGE_SEQUENCES_H
#define SIM_SEARCH_OUTAGE_OUTAGE_SEQUENCES_H

#include "sim/search/outage/outcome.h"

#define STORY_EVENTS_MAX 4u
#define STORY_MONITOR_LATER_S 60ull /* a kept story holds with a monitor that comes so much later, too */

struct story_script { /* what belongs to a story, and nobody else needs */
	struct outage_event events[STORY_EVENTS_MAX];
	uint32_t steps[STORY_EVENTS_MAX]; /* of the scenario: each event begins with it */
	uint32_t last;                    /* step: with its begin the story is over */
	bool by_chance;                   /* both sides act at once: more than one play tells more */
	uint32_t first;                   /* the story that begins with the same failure; OUTAGE_NOBODY: none */
};

/* Fills in outcome->stories, those first whose findings matter most; scripts go with them. */
const struct story_script *stories_make(struct outcome *outcome, const struct outage_plan *plan);

/* What a run costs, of processor time. */
uint32_t stories_run_ms(const struct outcome *outcome);

#endif
