/* Formatting that the survey shares with the cluster report. The caller frees each result. */
#ifndef SIM_ADMIN_SURVEY_SURVEY_WORDS_H
#define SIM_ADMIN_SURVEY_SURVEY_WORDS_H

#include "sim/base/text.h"
#include "sim/scenario/scenario.h"

/* "2.2 s", "4 to 12 s" */
char *words_seconds(uint64_t min_ns, uint64_t max_ns);
/* The node's display name: "alpha" */
char *words_one_node(const struct scenario *scenario, uint32_t node);
/* `title`, such as "node ", or "" if the names begin with that word themselves. */
const char *words_title(const char *title, const char *names);

#endif
