/*
 * The settings of one knet link, and the times that follow from them (corosync.conf(5): knet_ping_interval,
 * knet_ping_timeout, knet_pong_count, knet_link_priority, link_mode).
 */
#ifndef SIM_CONF_KNET_SETTINGS_H
#define SIM_CONF_KNET_SETTINGS_H

#include "sim/conf/conf_map.h"
#include "sim/conf/totem.h"

#define KNET_CHECK_MS 200u /* knet looks at its links this often */
#define KNET_SETUP_MS 300u /* from the start of a daemon until it has set its links up */
/* Of a simulated limit. Above it, links that return one by one can break a real ring (harness.conform.outages). */
#define KNET_SAFE_PERCENT 80u

struct knet_settings {                    /* as configured */
	uint32_t interval_ms, timeout_ms; /* 0: derived from the token timeout */
	uint32_t pong_count;
	uint32_t priority;
	bool sends_on_all; /* link_mode: active */
};

/* map: of the corosync.conf; NULL: there is none. */
struct knet_settings knet_settings_of_file(const struct conf_map *map, uint32_t link);
/* A scenario's `totem` takes precedence. */
struct knet_settings knet_settings_with(struct knet_settings settings, const struct totem *totem);

struct knet_times {
	uint64_t interval_ns; /* knet_ping_interval */
	uint64_t period_ns;   /* between pings: that, rounded up to the next check */
	uint64_t timeout_ns;  /* for a pong */
	uint64_t detect_ns;   /* from the last pong until the link is marked down */
	uint64_t down_ns;     /* the shortest outage that is certain to take the link down */
	uint32_t pongs;       /* that bring it up again */
};
struct knet_times knet_times(const struct knet_settings *settings, uint64_t token_ms);

#endif
