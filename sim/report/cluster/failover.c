#include "sim/report/cluster/failover.h"

#include "sim/base/text.h"

#define AT_ONCE_NS (100 * SCENARIO_MS)
#define PROXMOX_TIMEOUT_MS 60000u
#define PROXMOX_WATCHDOG_MS 50000u /* it is fed once in each round of 10 s */

static uint64_t tenths_of(uint64_t ns)
{
	return (ns / SCENARIO_MS + 50) / 100;
}

/* "49.5 s" */
static const char *format_seconds(const struct page *page, uint64_t ns)
{
	uint64_t tenths = tenths_of(ns);

	return tenths % 10 ? page_format(page, "%llu.%llu s", (unsigned long long)tenths / 10,
					 (unsigned long long)tenths % 10)
			   : page_format(page, "%llu s", (unsigned long long)tenths / 10);
}

static const char *format_pause(const struct page *page, uint64_t ns)
{
	if (ns < AT_ONCE_NS)
		return "no interruption";
	return page_format(page, "up to %s", format_seconds(page, ns));
}

const char *failover_time(const struct page *page, enum fault fault, bool alone)
{
	const struct fault_told *times = &(alone ? page->faults.alone : page->faults.served)[fault];
	const char *stall = fault == FAULT_SPLIT ? "until it heals" : "until it returns";
	const char *pause;

	if (!times->until_any.count)
		return stall;
	pause = format_pause(page, times->until_any.most_ns);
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

/* The failover time with these timeouts; 0: it leaves no margin. */
static uint64_t try_totem(const struct page *page, const struct totem *totem)
{
	struct scenario changed = *page->scenario;
	uint64_t failover_ns;

	changed.totem = *totem;
	if (!has_margin(&changed, (scenario_token_ms(&changed) + scenario_consensus_ms(&changed)) * SCENARIO_MS))
		return 0;
	failover_ns =
		faults_ask_one(&changed, page->served ? &page->device.conf : NULL, FAULT_POWER_LOSS).until_on.most_ns;
	return has_margin(&changed, failover_ns) ? failover_ns : 0;
}

/* The smallest change that is enough: the coefficient alone, else a shorter token, else both. Returns as try_totem(). */
static uint64_t find_shorter(const struct page *page, struct totem *shorter)
{
	static const uint32_t tokens_ms[] = {UINT32_MAX, 10000, 5000, TOTEM_TOKEN_MS};
	const struct totem *now = &page->scenario->totem;
	uint64_t failover_ns = 0;

	for (size_t i = 0; i < 2 * sizeof tokens_ms / sizeof *tokens_ms && !failover_ns; i++) {
		*shorter = *now;
		shorter->consensus_ms = 0;
		if (tokens_ms[i / 2] < now->token_ms)
			shorter->token_ms = tokens_ms[i / 2];
		if (i % 2 && now->token_coefficient_ms > SHORT_COEFFICIENT_MS)
			shorter->token_coefficient_ms = SHORT_COEFFICIENT_MS;
		failover_ns = try_totem(page, shorter);
	}
	return failover_ns;
}

static const char *advise(const struct page *page)
{
	const struct totem *now = &page->scenario->totem;
	struct text_stream stream;
	struct totem shorter;
	const uint64_t failover_ns = find_shorter(page, &shorter);
	bool has_token, has_coefficient;
	const char *time;
	FILE *to;

	if (!failover_ns)
		return page_format(page, "Reduce token, token_coefficient and consensus in the totem section%s.",
				   page->served ? ", and timeout and sync_timeout in the device section" : "");
	has_token = shorter.token_ms != now->token_ms;
	has_coefficient = shorter.token_coefficient_ms != now->token_coefficient_ms;
	time = format_seconds(page, failover_ns);
	to = text_open(&stream);
	if (has_token)
		fprintf(to, "Lower token. With token: %u", shorter.token_ms);
	if (has_coefficient)
		fprintf(to, "%s token_coefficient: %u", has_token ? " and" : "With", shorter.token_coefficient_ms);
	if (now->consensus_ms)
		fputs(has_token || has_coefficient ? " and without consensus" : "Without consensus", to);
	fprintf(to, " in the totem section, failover takes %s%s.", time,
		has_coefficient ? "; this requires low latency between all nodes" : "");
	return page_close(page, &stream);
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
	const char *pause, *again, *advice;

	if (page->software != SOFTWARE_PROXMOX || times->who == WHO_NOBODY ||
	    has_margin(page->scenario, times->until_on.most_ns))
		return;
	pause = format_seconds(page, times->until_on.most_ns);
	again = format_seconds(page, scenario_consensus_ms(page->scenario) * SCENARIO_MS);
	advice = advise(page);
	if (failover_outlasts_watchdog(page))
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s, but the watchdog on nodes with HA guests "
			      "expires after 50 to 60 s: ONE CRASH %s ALL OF THEM. %s",
			      pause, failover_always_resets(page) ? "RESETS" : "CAN RESET", advice);
	else if (page->conclusions.tolerance.best < 2)
		settings_warn(&page->settings, page->scenario, "watchdog",
			      "Failover after one crash takes up to %s. The watchdog on nodes with HA guests expires "
			      "after 50 to 60 s, so a further delay can reset all of them. %s",
			      pause, advice);
	else
		settings_warn(
			&page->settings, page->scenario, "watchdog",
			"Failover after one crash takes up to %s, and a second crash during that time adds up "
			"to %s. The watchdog on nodes with HA guests expires after 50 to 60 s, so two crashes can "
			"reset all of them. %s",
			pause, again, advice);
	page->settings.warnings[page->settings.warning_count - 1].advice = ADVICE_PROXMOX_CHANGE_TOKEN;
}
