#include "sim/report/cluster/failover.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"

#define AT_ONCE_NS (100 * SCENARIO_MS)
#define PROXMOX_WATCHDOG_MS 60000u

static uint64_t tenths_of(uint64_t ns)
{
	return (ns / SCENARIO_MS + 50) / 100;
}

/* "49.5 s" */
static char *format_seconds(uint64_t ns)
{
	uint64_t tenths = tenths_of(ns);

	return tenths % 10
		       ? text_format("%llu.%llu s", (unsigned long long)tenths / 10, (unsigned long long)tenths % 10)
		       : text_format("%llu s", (unsigned long long)tenths / 10);
}

static char *format_pause(uint64_t ns)
{
	char *time, *text;

	if (ns < AT_ONCE_NS)
		return text_format("no interruption");
	time = format_seconds(ns);
	text = text_format("up to %s", time);
	free(time);
	return text;
}

char *failover_time(const struct page *page, enum fault fault, bool alone)
{
	const struct fault_told *times = &(alone ? page->faults.alone : page->faults.served)[fault];
	const char *stall = fault == FAULT_SPLIT ? "until it heals" : "until it returns";
	char *pause, *text;

	if (!times->until_any.count)
		return text_format("%s", stall);
	pause = format_pause(times->until_any.most_ns);
	text = times->can_stall
		       ? text_format("%s, or %s", pause, stall)
		       : text_format("%s%s", pause, times->who == WHO_BOTH_PARTS ? ", then SPLIT BRAIN" : "");
	free(pause);
	return text;
}

char *failover_explanation(const struct page *page)
{
	const struct scenario *scenario = page->scenario;
	char *token = format_seconds(scenario_token_ms(scenario) * SCENARIO_MS);
	char *consensus = format_seconds(scenario_consensus_ms(scenario) * SCENARIO_MS), *text;

	text = text_format("A failure is detected after the token timeout (%s). The remaining nodes then form a new "
			   "membership within the consensus timeout (%s).%s",
			   token, consensus,
			   scenario->nodelist_count <= 2 || !scenario->totem.token_coefficient_ms ? ""
			   : scenario->totem.consensus_ms ? " The token timeout grows with the number of nodes."
							  : " Both timeouts grow with the number of nodes.");
	free(token);
	free(consensus);
	return text;
}

uint64_t failover_watchdog_ns(const struct page *page)
{
	return page->software == SOFTWARE_PROXMOX ? PROXMOX_WATCHDOG_MS * SCENARIO_MS : 0;
}

#define SHORT_COEFFICIENT_MS 125u

/* Does the watchdog outlast a failover, even with a second crash? */
static bool is_short_enough(const struct scenario *scenario, const struct totem *totem)
{
	const struct totem_times times = totem_times(totem, scenario->nodelist_count);

	return times.token_ms + 2 * (times.consensus_ms + times.join_ms) < PROXMOX_WATCHDOG_MS;
}

/* The smallest change that is enough: the coefficient alone, else a shorter token, else both. */
static bool find_shorter(const struct scenario *scenario, struct totem *shorter)
{
	static const uint32_t tokens_ms[] = {UINT32_MAX, 10000, 5000, TOTEM_TOKEN_MS};
	const struct totem *now = &scenario->totem;

	for (size_t i = 0; i < 2 * sizeof tokens_ms / sizeof *tokens_ms; i++) {
		*shorter = *now;
		shorter->consensus_ms = 0;
		if (tokens_ms[i / 2] < now->token_ms)
			shorter->token_ms = tokens_ms[i / 2];
		if (i % 2 && now->token_coefficient_ms > SHORT_COEFFICIENT_MS)
			shorter->token_coefficient_ms = SHORT_COEFFICIENT_MS;
		if (is_short_enough(scenario, shorter))
			return true;
	}
	return false;
}

static char *advise(const struct scenario *scenario)
{
	const struct totem *now = &scenario->totem;
	struct text_stream stream;
	struct totem_times times;
	struct totem shorter;
	bool has_token, has_coefficient;
	char *time;
	FILE *to;

	if (!find_shorter(scenario, &shorter) || memcmp(&shorter, now, sizeof shorter) == 0)
		return text_format("Reduce token, token_coefficient and consensus in the totem section.");
	has_token = shorter.token_ms != now->token_ms;
	has_coefficient = shorter.token_coefficient_ms != now->token_coefficient_ms;
	times = totem_times(&shorter, scenario->nodelist_count);
	time = format_seconds((times.token_ms + times.consensus_ms) * SCENARIO_MS);
	to = text_open(&stream);
	if (has_token)
		fprintf(to, "Lower token. With token: %u", shorter.token_ms);
	if (has_coefficient)
		fprintf(to, "%s token_coefficient: %u", has_token ? " and" : "With", shorter.token_coefficient_ms);
	if (now->consensus_ms)
		fputs(has_token || has_coefficient ? " and without consensus" : "Without consensus", to);
	fprintf(to, " in the totem section, failover takes %s%s.", time,
		has_coefficient ? "; this requires low latency between all nodes" : "");
	free(time);
	return text_close(&stream);
}

bool failover_outlasts_watchdog(const struct page *page)
{
	const struct fault_told *times = &page->faults.served[FAULT_POWER_LOSS];

	return page->software == SOFTWARE_PROXMOX && times->who != WHO_NOBODY &&
	       times->until_on.most_ns / SCENARIO_MS >= PROXMOX_WATCHDOG_MS;
}

/* A second crash during the consensus phase restarts that phase. */
void failover_warn(struct page *page)
{
	const struct fault_told *times = &page->faults.served[FAULT_POWER_LOSS];
	uint64_t most_ms = times->until_on.most_ns / SCENARIO_MS, again_ms = scenario_consensus_ms(page->scenario);
	char *pause, *again, *advice;

	if (page->software != SOFTWARE_PROXMOX || times->who == WHO_NOBODY ||
	    most_ms + again_ms < PROXMOX_WATCHDOG_MS)
		return;
	pause = format_seconds(times->until_on.most_ns);
	again = format_seconds(again_ms * SCENARIO_MS);
	advice = advise(page->scenario);
	if (failover_outlasts_watchdog(page))
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s, but the watchdog on nodes with HA guests "
			      "expires after 60 s: ONE CRASH RESETS ALL OF THEM. %s",
			      pause, advice);
	else
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s, and a second crash during that time adds up "
			      "to %s. The watchdog on nodes with HA guests expires after 60 s, so two crashes can "
			      "reset all of them. %s",
			      pause, again, advice);
	free(pause);
	free(again);
	free(advice);
}
