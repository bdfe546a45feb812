#include "sim/conf/knet_settings.h"

#include <string.h>

#include "sim/conf/totem_options.h"

#define MS_NS UINT64_C(1000000)
#define DEFAULT_PONG_COUNT 2u
#define DEFAULT_PRIORITY 1u

static uint32_t link_number(const struct conf_map *map, uint32_t link, const char *key, uint32_t otherwise)
{
	const struct conf_value *value = conf_map_find(map, "totem.interface.%u.%s", link, key);

	return value ? (uint32_t)value->number : otherwise;
}

struct knet_settings knet_settings_of_file(const struct conf_map *map, uint32_t link)
{
	uint32_t priority;

	if (!map)
		return (struct knet_settings){.pong_count = DEFAULT_PONG_COUNT, .priority = DEFAULT_PRIORITY};
	priority = link_number(map, link, "knet_link_priority", 0);
	return (struct knet_settings){
		.interval_ms = link_number(map, link, "knet_ping_interval", 0),
		.timeout_ms = link_number(map, link, "knet_ping_timeout", 0),
		.pong_count = link_number(map, link, "knet_pong_count", DEFAULT_PONG_COUNT),
		.priority = priority ? priority : DEFAULT_PRIORITY, /* corosync takes 0 for unset */
		.sends_on_all = strcmp(conf_map_text(map, "totem.link_mode", ""), "active") == 0,
	};
}

static uint32_t option_or(const struct totem *totem, enum totem_option option, uint32_t otherwise)
{
	return totem_has_option(totem, option) ? totem->options[option] : otherwise;
}

struct knet_settings knet_settings_with(struct knet_settings settings, const struct totem *totem)
{
	settings.interval_ms = option_or(totem, TOTEM_PING_INTERVAL, settings.interval_ms);
	settings.timeout_ms = option_or(totem, TOTEM_PING_TIMEOUT, settings.timeout_ms);
	settings.pong_count = option_or(totem, TOTEM_PONG_COUNT, settings.pong_count);
	if (totem_has_option(totem, TOTEM_LINK_MODE))
		settings.sends_on_all = strcmp(totem_option_word(totem, TOTEM_LINK_MODE), "active") == 0;
	return settings;
}

static uint64_t divide_up(uint64_t value, uint64_t unit)
{
	return value ? (value + unit - 1) / unit : 1;
}

/* Measured with corosync 3.1.7 and knet 1.25: a link needs one pong more than knet_pong_count. */
struct knet_times knet_times(const struct knet_settings *settings, uint64_t token_ms)
{
	const uint64_t check_ns = KNET_CHECK_MS * MS_NS, token_ns = token_ms * MS_NS;
	uint64_t count = settings->pong_count ? settings->pong_count : DEFAULT_PONG_COUNT, lost_pings;
	struct knet_times times = {
		.interval_ns = settings->interval_ms ? settings->interval_ms * MS_NS : token_ns / (2 * count),
		.timeout_ns = settings->timeout_ms ? settings->timeout_ms * MS_NS : token_ns / count,
		.pongs = (uint32_t)count + 1,
	};

	times.period_ns = divide_up(times.interval_ns, check_ns) * check_ns;
	times.detect_ns = divide_up(times.timeout_ns, check_ns) * check_ns;
	lost_pings = divide_up(times.detect_ns, times.period_ns) - 1;
	times.down_ns = (lost_pings ? lost_pings : 1) * times.period_ns;
	return times;
}
