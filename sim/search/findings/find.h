/* One run under the judge, for programs that run very many. */
#ifndef SIM_SEARCH_FINDINGS_FIND_H
#define SIM_SEARCH_FINDINGS_FIND_H

#include "sim/search/findings/search_finding.h"
#include "sim/stage/sometimes_tally.h"
#include "sim/stage/stage.h"

struct find_totals {
	uint64_t events, callbacks, virtual_ns;
	struct sometimes_tally sometimes;
	uint64_t *exercised; /* by rule; may be NULL */
};

typedef void find_report(void *ctx, const struct search_finding *found);

/* Run to the end; each finding is told as it comes. totals (may be NULL) is added to. */
void find(const struct scenario *scenario, struct choice choice, uint64_t seed, find_report *report, void *ctx,
	  struct find_totals *totals);
/* The same, while somebody looks on. */
void find_watched(const struct scenario *scenario, struct choice choice, uint64_t seed, find_report *report,
		  void *ctx, struct find_totals *totals, const struct observer *watcher);
typedef bool find_wanted(const void *ctx, const struct search_finding *found);
/* Does it show something that is wanted? The run ends there. first: as it showed here. */
bool find_first(const struct scenario *scenario, struct choice choice, uint64_t seed, find_wanted *is_wanted,
		const void *ctx, struct search_finding *first);

#endif
