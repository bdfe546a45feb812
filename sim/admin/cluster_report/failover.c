#include "sim/admin/cluster_report/failover.h"

#include <stdcountof.h>

#include "sim/admin/cluster_report/page_words.h"

#define AT_ONCE_NS (100 * SCENARIO_MS)
#define PROXMOX_TIMEOUT_MS 60000u
#define PROXMOX_WATCHDOG_MS 50000u /* it is fed once in each round of 10 s */

static const char *format_seconds(const struct page *page, uint64_t ns)
{
	return words_tenths(page, (ns / SCENARIO_MS + 50) / 100);
}

const char *failover_time(const struct page *page, enum fault fault, bool alone)
{
	const struct fault_told *times = &(alone ? page->faults.alone : page->faults.served)[fault];
	const char *stall = fault == FAULT_SPLIT ? "until it heals" : "until it returns";
	const char *pause;

	if (!times->until_any.count)
		return stall;
	pause = times->until_any.most_ns < AT_ONCE_NS
			? "no interruption"
			: page_format(page, "up to %s", format_seconds(page, times->until_any.most_ns));
	return times->can_stall
		       ? page_format(page, "%s, or %s", pause, stall)
		       : page_format(page, "%s%s", pause,
				     times->who == WHO_BOTH_PARTS || times->can_split ? ", then SPLIT BRAIN" : "");
}

const char *failover_explanation(const struct page *page)
{
	const struct scenario *scenario = page->scenario;
	const char *token = format_seconds(page, scenario_token_ms(scenario) * SCENARIO_MS);
	const char *consensus = format_seconds(page, scenario_consensus_ms(scenario) * SCENARIO_MS);

	return page_format(page,
			   "A failure is detected after the token timeout (%s). The remaining nodes then form a new "
			   "membership within the consensus timeout (%s).%s%s",
			   token, consensus,
			   scenario->nodelist_count <= 2 || !scenario->totem.token_coefficient_ms ? ""
			   : scenario->totem.consensus_ms ? " The token timeout grows with the number of nodes."
							  : " Both timeouts grow with the number of nodes.",
			   page->served ? " The quorum device's timers can add to that. Their moments are sampled, "
					  "so a failover can take a little longer."
					: "");
}

uint64_t failover_watchdog_ns(const struct page *page)
{
	return page->software == SOFTWARE_PROXMOX ? PROXMOX_WATCHDOG_MS * SCENARIO_MS : 0;
}

#define SHORT_COEFFICIENT_MS 125u

/* A second crash during the consensus phase restarts that phase. */
static bool has_margin(const struct scenario *scenario, uint64_t failover_ns)
{
	return failover_ns / SCENARIO_MS + scenario_consensus_ms(scenario) < PROXMOX_WATCHDOG_MS;
}

static bool leaves_margin(const struct page *page, const struct totem *totem)
{
	struct scenario changed = *page->scenario;

	changed.totem = *totem;
	return has_margin(&changed, (scenario_token_ms(&changed) + scenario_consensus_ms(&changed)) * SCENARIO_MS) &&
	       has_margin(&changed,
			  faults_ask_one(&changed, page->served ? &page->device.conf : NULL, FAULT_POWER_LOSS)
				  .until_on.most_ns);
}

/* The smallest change that is enough: the coefficient alone, else a shorter token, else both. */
bool failover_find_shorter(const struct page *page, struct totem *shorter)
{
	static const uint32_t tokens_ms[] = {UINT32_MAX, 10000, 5000, TOTEM_TOKEN_MS};
	const struct totem *now = &page->scenario->totem;

	for (size_t i = 0; i < 2 * countof(tokens_ms); i++) {
		*shorter = *now;
		shorter->consensus_ms = 0;
		if (tokens_ms[i / 2] < now->token_ms)
			shorter->token_ms = tokens_ms[i / 2];
		if (i % 2 && now->token_coefficient_ms > SHORT_COEFFICIENT_MS)
			shorter->token_coefficient_ms = SHORT_COEFFICIENT_MS;
		if (leaves_margin(page, shorter))
			return true;
	}
	return false;
}

bool failover_outlasts_watchdog(const struct page *page)
{
	const struct fault_told *times = &page->faults.served[FAULT_POWER_LOSS];

	return page->software == SOFTWARE_PROXMOX && times->who != WHO_NOBODY &&
	       times->until_on.most_ns / SCENARIO_MS >= PROXMOX_WATCHDOG_MS;
}

bool failover_always_resets(const struct page *page)
{
	return !page->served &&
	       page->faults.served[FAULT_POWER_LOSS].until_on.most_ns / SCENARIO_MS >= PROXMOX_TIMEOUT_MS;
}

void failover_warn(struct page *page)
{
	const struct fault_told *times = &page->faults.served[FAULT_POWER_LOSS];
	const char *pause, *again;

	if (page->software != SOFTWARE_PROXMOX || times->who == WHO_NOBODY ||
	    has_margin(page->scenario, times->until_on.most_ns))
		return;
	pause = format_seconds(page, times->until_on.most_ns);
	again = format_seconds(page, scenario_consensus_ms(page->scenario) * SCENARIO_MS);
	if (failover_outlasts_watchdog(page))
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s, but the watchdog on nodes with HA guests "
			      "expires after 50 to 60 s: ONE CRASH %s ALL OF THEM.",
			      pause, failover_always_resets(page) ? "RESETS" : "CAN RESET");
	else if (page->conclusions.tolerance.best < 2)
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s. The watchdog on nodes with HA guests expires "
			      "after 50 to 60 s, so a further delay can reset all of them.",
			      pause);
	else
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s, and a second crash during that time adds up "
			      "to %s. The watchdog on nodes with HA guests expires after 50 to 60 s, so two crashes "
			      "can reset all of them.",
			      pause, again);
}
