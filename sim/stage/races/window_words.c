#include "sim/stage/races/window_words.h"

#include <inttypes.h>
#include <stdio.h>

#include "sim/base/amount.h"

#define TENTH_NS (100 * SCENARIO_MS)
#define HUNDREDTH_NS (10 * SCENARIO_MS)

static const char *const events[WINDOW_KIND_COUNT] = {
	[WINDOW_LOSS] = "the ring without a silent node forms",
	[WINDOW_LEAVE] = "the ring without a stopped node forms",
	[WINDOW_MERGE] = "the nodes form their common ring",
	[WINDOW_LINKS] = "knet's links come up and the nodes form their common ring",
	[WINDOW_RETURN] = "knet's links come up again after an outage",
	[WINDOW_DEVICE_LOST] = "qnetd gives up a silent node",
	[WINDOW_SERVER_LOST] = "a quorum device gives up qnetd",
	[WINDOW_RECONNECTION] = "a quorum device connects to qnetd again",
};

void window_describe(const struct scenario *scenario, const struct window_note *window, enum doubt doubt, char *text,
		     size_t size)
{
	const uint64_t from = window->from_ns / HUNDREDTH_NS;
	const uint64_t until = (window->until_ns + HUNDREDTH_NS - 1) / HUNDREDTH_NS;
	const uint32_t step = window->step < scenario->step_count ? window->step : scenario->step_count - 1;

	(void)snprintf(text, size,
		       "on real daemons, %s %" PRIu64 ".%02" PRIu64 " s to %" PRIu64 ".%02" PRIu64
		       " s after the step in line %u begins, and %s (%s). ",
		       events[window->kind], from / 100, from % 100, until / 100, until % 100,
		       scenario->steps[step].at.line, doubt_texts[doubt].condition, doubt_texts[doubt].id);
}

const char *window_advise(const struct scenario *scenario, const struct window_note *window,
			  char advice[WINDOW_ADVICE_MAX])
{
	const uint32_t step = window->step < scenario->step_count ? window->step : scenario->step_count - 1;
	char safe[DURATION_TEXT];

	duration_text((window->safe_ns + TENTH_NS - 1) / TENTH_NS * TENTH_NS, safe);
	if (window->is_deadline)
		(void)snprintf(advice, WINDOW_ADVICE_MAX, "write 'within: %s'", safe);
	else
		(void)snprintf(advice, WINDOW_ADVICE_MAX,
			       "wait until %s after the step in line %u or until the cluster has settled", safe,
			       scenario->steps[step].at.line);
	return advice;
}
