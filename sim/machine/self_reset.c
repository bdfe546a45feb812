#include "sim/machine/self_reset.h"

#include <stdio.h>
#include <string.h>

static const struct {
	enum power power;
	const char *cause;
} causes[POWER_REQUEST_COUNT] = {
	[POWER_REQUEST_REBOOT] = {POWER_CYCLE, "reboot(2) resets the node"},
	[POWER_REQUEST_POWER_OFF] = {POWER_OFF, "reboot(2) turns the node off"},
	[POWER_REQUEST_SYSRQ_REBOOT] = {POWER_CYCLE, "/proc/sysrq-trigger resets the node"},
	[POWER_REQUEST_SYSRQ_POWER_OFF] = {POWER_OFF, "/proc/sysrq-trigger turns the node off"},
	[POWER_REQUEST_WATCHDOG] = {POWER_CYCLE, "the watchdog resets the node"},
};

uint64_t self_reset_next_ns(const struct power_state *power)
{
	uint64_t next_ns = UINT64_MAX;

	for (uint32_t i = 0; power->is_used && i < POWER_NODES; i++)
		if (power->nodes[i].watchdog_ns && !power->nodes[i].request && !power->nodes[i].is_frozen &&
		    power->nodes[i].watchdog_ns < next_ns)
			next_ns = power->nodes[i].watchdog_ns;
	return next_ns;
}

static size_t describe_cause(const struct node_power *node, uint32_t request, char cause[SELF_RESET_CAUSE_BYTES])
{
	const unsigned long long fed_ms = node->fed_ns / 1000000;

	return (size_t)snprintf(cause, SELF_RESET_CAUSE_BYTES,
				request == POWER_REQUEST_WATCHDOG ? "%s; it was last fed at %llu.%03llu s" : "%s",
				causes[request].cause, fed_ms / 1000, fed_ms % 1000);
}

bool self_reset_next(struct power_state *power, uint64_t now_ns, struct incoming *incoming,
		     char cause[SELF_RESET_CAUSE_BYTES])
{
	for (uint32_t i = 0; power->is_used && i < POWER_NODES; i++) {
		struct node_power *node = &power->nodes[i];
		uint32_t request = node->request;

		if (!request && !node->is_frozen && node->watchdog_ns && node->watchdog_ns <= now_ns)
			node->request = request = POWER_REQUEST_WATCHDOG;
		if (!request || request >= POWER_REQUEST_COUNT || node->is_reported)
			continue;
		node->is_reported = 1;
		/* The node reboots even if its corosync was not running. */
		*incoming = (struct incoming){.kind = IN_POWER,
					      .node = i,
					      .reboot_mode = REBOOT_ALWAYS,
					      .power = causes[request].power,
					      .data = cause,
					      .size = describe_cause(node, request, cause)};
		return true;
	}
	return false;
}

void self_reset_clear(struct power_state *power, uint32_t node)
{
	if (power->is_used && node < POWER_NODES)
		memset(&power->nodes[node], 0, sizeof power->nodes[node]);
}
