#include "sim/judge/real_only.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/program_event.h"
#include "sim/world/request_event.h"

#define USE_REAL ": run the scenario with --real"

static const struct {
	const char *hint;
	const char *signs[4]; /* the kernel cuts the name of a process to 15 bytes */
} real_only_features[] = {
	[REAL_ONLY_LOG] = {"the simulated corosync logs only a few lines of votequorum, and to no file" USE_REAL,
			   {"corosync.log"}},
	[REAL_ONLY_DEVICE_TOOL] = {"the simulated corosync-qdevice and corosync-qnetd have no sockets for their "
				   "tools" USE_REAL,
				   {"corosync-qdevic", "corosync-qnetd-", "is QDevice running?"}},
	[REAL_ONLY_BLACKBOX] = {"the simulated corosync has no flight data for corosync-blackbox" USE_REAL,
				{"corosync-blackb"}},
	[REAL_ONLY_STATISTICS] = {.hint = "the simulated corosync has no statistics of latency, packets, tokens or "
					  "scheduling" USE_REAL},
	[REAL_ONLY_FORCE_GATHER] = {.hint = "the simulated corosync ignores runtime.force_gather" USE_REAL},
};

enum real_only real_only_mentioned(const struct scenario *scenario, const char *text)
{
	for (size_t i = 0; !scenario->daemons && i < countof(real_only_features); i++)
		for (const char *const *sign = real_only_features[i].signs; *sign; sign++)
			if (strstr(text, *sign) && (i != REAL_ONLY_DEVICE_TOOL || scenario_is_served(scenario)))
				return (enum real_only)i;
	return REAL_ONLY_NOTHING;
}

enum real_only real_only_observed(const struct judge *judge)
{
	const struct program_event *event = program_event_of(judge->seen, (uint32_t)judge->seen->context);
	const struct request_event *request = judge->seen->data;

	if (event->kind == PROGRAM_EXECUTES)
		return real_only_mentioned(judge->scenario, event->name);
	if (judge->seen->kind != OBSERVE_REQUEST)
		return REAL_ONLY_NOTHING;
	if (request->opens_statistics)
		return REAL_ONLY_STATISTICS;
	return request->forces_gather ? REAL_ONLY_FORCE_GATHER : REAL_ONLY_NOTHING;
}

const char *real_only_hint(enum real_only feature)
{
	ALWAYS(feature != REAL_ONLY_NOTHING);
	return real_only_features[feature].hint;
}
