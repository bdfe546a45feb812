#include "sim/conf/unsimulated.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_file.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"

#define MS_NS UINT64_C(1000000)
#define ETHERNET_MTU 1500u
#define NETWORK_DELAY_MS 50u
#define HARMLESS_SEND_JOIN_MS 80u /* what corosync.conf(5) suggests for large rings */

struct given {
	uint32_t value, line;
	bool is_of_scenario;
};

static struct given given_at(const struct conf_value *value)
{
	return value ? (struct given){.value = (uint32_t)value->number, .line = value->line} : (struct given){0};
}

static struct given given_option(const struct unsimulated_cluster *cluster, enum totem_option option, uint32_t link)
{
	const struct totem_option_key *key = &totem_option_keys[option];

	if (totem_has_option(cluster->totem, option))
		return (struct given){.value = cluster->totem->options[option], .is_of_scenario = true};
	if (!cluster->map)
		return (struct given){0};
	return given_at(key->is_per_link ? conf_map_find(cluster->map, "totem.interface.%u.%s", link, key->name)
					 : conf_map_find(cluster->map, "totem.%s", key->name));
}

static void add(struct unsimulated *found, struct given given, bool changes_results, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
static void add(struct unsimulated *found, struct given given, bool changes_results, const char *format, ...)
{
	struct unsimulated_setting *setting = &found->settings[found->count++];
	va_list arguments;

	ALWAYS(found->count <= UNSIMULATED_MAX);
	*setting = (struct unsimulated_setting){given.line, given.is_of_scenario, changes_results, ""};
	va_start(arguments, format);
	(void)vsnprintf(setting->text, sizeof setting->text, format, arguments);
	va_end(arguments);
}

static void find_heartbeat(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const struct totem_times times = totem_times(cluster->totem, cluster->nodelist_count);
	const struct given failures = given_option(cluster, TOTEM_HEARTBEAT_FAILURES, 0);
	const uint32_t delay_ms = given_option(cluster, TOTEM_MAX_NETWORK_DELAY, 0).value;
	const uint64_t timeout_ms = failures.value * times.retransmit_ms + (delay_ms ? delay_ms : NETWORK_DELAY_MS);

	if (failures.value && timeout_ms < times.token_ms)
		add(found, failures, true,
		    "heartbeat_failures_allowed: %u is not simulated. It cuts the time to detect a failure from %llu "
		    "ms to %llu ms, so real nodes are dropped that much sooner than votesim shows.",
		    failures.value, (unsigned long long)times.token_ms, (unsigned long long)timeout_ms);
}

bool unsimulated_has_heartbeats(const struct conf_map *map, const struct totem *totem, uint32_t nodelist_count)
{
	const struct unsimulated_cluster cluster = {.map = map, .totem = totem, .nodelist_count = nodelist_count};
	struct unsimulated found = {0};

	find_heartbeat(&cluster, &found);
	return found.count != 0;
}

static void find_send_join(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const struct given delay = given_option(cluster, TOTEM_SEND_JOIN, 0);

	if (delay.value > HARMLESS_SEND_JOIN_MS)
		add(found, delay, true,
		    "send_join: %u is not simulated. It delays join messages, so real nodes can be dropped by "
		    "shorter "
		    "outages and pauses than votesim shows.",
		    delay.value);
}

/* If only one of the two is set, the other follows the token timeout, and easily ends up on the wrong side. */
static void find_ping_timeout(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const uint64_t token_ms = totem_times(cluster->totem, cluster->nodelist_count).token_ms;

	for (uint32_t link = 0; cluster->has_knet && link < CONF_LINKS; link++) {
		const struct given timeout = given_option(cluster, TOTEM_PING_TIMEOUT, link),
				   interval = given_option(cluster, TOTEM_PING_INTERVAL, link);
		const struct knet_settings settings =
			knet_settings_with(knet_settings_of_file(cluster->map, link), cluster->totem);
		const struct knet_times times = knet_times(&settings, token_ms);
		const uint64_t timeout_ms = times.timeout_ns / MS_NS, interval_ms = times.interval_ns / MS_NS,
			       gap_ms = interval_ms > KNET_CHECK_MS ? interval_ms : KNET_CHECK_MS;

		if ((!timeout.value && !interval.value) || timeout_ms >= gap_ms)
			continue;
		add(found, timeout.value && !interval.is_of_scenario ? timeout : interval, true,
		    "knet_ping_timeout (%llu ms) is shorter than the time between pings (%llu ms). knet can then "
		    "mark healthy links down, and THE NODES MAY NEVER STAY JOINED; this is not simulated.",
		    (unsigned long long)timeout_ms, (unsigned long long)gap_ms);
		return;
	}
}

/* knet fragments what netmtu lets through, so only its own key counts there. */
static void find_jumbo_frames(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const enum totem_option option = cluster->has_knet ? TOTEM_KNET_MTU : TOTEM_NETMTU;
	const struct given mtu = given_option(cluster, option, 0);

	if (mtu.value > ETHERNET_MTU)
		add(found, mtu, false,
		    "%s: %u needs jumbo frames on the whole path, which votesim assumes. If a switch lacks them, "
		    "small packets pass and large ones are lost: corosync logs \"Retransmit List\", and the cluster "
		    "stalls. Test each path with ping -4 -M do -s %u.",
		    totem_option_keys[option].name, mtu.value, mtu.value - 28);
}

static void find_multicast(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const struct conf_value *transport = conf_map_get(cluster->map, "totem.transport");

	if ((transport ? strcmp(transport->text, "udp") == 0 : cluster->is_corosync2) &&
	    strcmp(conf_map_text(cluster->map, "totem.interface.0.broadcast", ""), "yes") != 0)
		add(found, given_at(transport), false,
		    "The cluster uses multicast, and votesim assumes that it works. Switches with IGMP snooping and "
		    "no querier can stop it after a few minutes; transport: udpu, and knet in corosync 3, do not "
		    "need it.");
}

static void find_sctp(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	for (uint32_t link = 0; cluster->has_knet && link < CONF_LINKS; link++) {
		const struct conf_value *protocol =
			conf_map_find(cluster->map, "totem.interface.%u.knet_transport", link);

		if (!protocol || strcmp(protocol->text, "sctp") != 0)
			continue;
		add(found, given_at(protocol), false,
		    "knet_transport: sctp is not simulated; the times are those of udp. A node whose kernel lacks "
		    "SCTP cannot use the link.");
		return;
	}
}

static void find_watchdog(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	const struct conf_value *device = conf_map_get(cluster->map, "resources.watchdog_device");

	if (device && *device->text && strcmp(device->text, "off") != 0)
		add(found, given_at(device), false,
		    "watchdog_device is not simulated. It can reset a node whose corosync hangs, even if the node "
		    "would stay a member.");
}

void unsimulated_find(const struct unsimulated_cluster *cluster, struct unsimulated *found)
{
	found->count = 0;
	find_heartbeat(cluster, found);
	find_send_join(cluster, found);
	find_ping_timeout(cluster, found);
	find_jumbo_frames(cluster, found);
	if (!cluster->map)
		return;
	find_multicast(cluster, found);
	find_sctp(cluster, found);
	find_watchdog(cluster, found);
}
