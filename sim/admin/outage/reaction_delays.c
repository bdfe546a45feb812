#include "sim/admin/outage/reaction_delays.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/cib/cib_values.h"

#define ORDINARY_MS 30000u /* the waits of a fault sequence allow for this much */
#define KDUMP_TIMEOUT_MS 60000u
#define EXTRA_MAX_S 3600u

/* pcmk_delay_base is one time, or a list such as "alfa:10s;bravo:0". */
static uint32_t base_delay_ms(const char *base, const char *node)
{
	size_t size = strlen(node);

	if (strchr(base, ':') == NULL)
		return cib_time_ms(base);
	for (; *(base += strspn(base, "; \t")) != '\0'; base += strcspn(base, "; \t"))
		if (strncasecmp(base, node, size) == 0 && base[size] == ':') {
			char time[32];

			(void)snprintf(time, sizeof time, "%.*s", (int)strcspn(base + size + 1, "; \t"),
				       base + size + 1);
			return cib_time_ms(time);
		}
	return 0;
}

static uint32_t parameter_ms(const struct cib *cib, const struct cib_element *device, const char *name)
{
	return cib_time_ms(cib_value(cib, device, "instance_attributes", name));
}

uint32_t device_delay_ms(const struct cib *cib, const struct cib_element *device, const char *node)
{
	return base_delay_ms(cib_value(cib, device, "instance_attributes", "pcmk_delay_base"), node) +
	       parameter_ms(cib, device, "delay");
}

uint32_t property_ms(const struct cib *cib, const char *name)
{
	const struct cib_element *pair = cib_property(cib, name);

	return pair == NULL ? 0 : cib_time_ms(cib_get(pair, "value"));
}

/* Pacemaker may try the node's devices one after the other. */
static uint64_t fencing_ms(const struct cib *cib, const char *node)
{
	uint64_t sum = 0;

	for (const char *id = cib_fence_device(cib, node); id != NULL; id = cib_next_fence_device(cib, id, node)) {
		const struct cib_element *device = cib_by_id(cib->root, id);
		uint32_t timeout_ms;

		if (device == NULL)
			continue;
		timeout_ms = parameter_ms(cib, device, "timeout");
		sum += device_delay_ms(cib, device, node);
		sum += parameter_ms(cib, device, "pcmk_delay_max");
		if (strcmp(cib_inherited(cib, device, "type"), "fence_kdump") == 0)
			sum += timeout_ms ? timeout_ms : KDUMP_TIMEOUT_MS;
	}
	return sum;
}

uint64_t longest_fencing_delay_ms(const struct outcome *outcome)
{
	uint64_t ms = 0;

	for (uint32_t node = 0; node < outcome->node_count; node++) {
		uint64_t of_node = fencing_ms(&outcome->cib, outcome->nodes[node]);

		ms = of_node > ms ? of_node : ms;
	}
	return ms;
}

uint32_t reaction_extra_s(const struct outcome *outcome, const struct scenario *cluster)
{
	static const char *const properties[] = {"priority-fencing-delay", "stonith-watchdog-timeout",
						 "transition-delay", "dc-deadtime"};
	uint64_t ms = outcome->fences ? longest_fencing_delay_ms(outcome) : 0;

	for (size_t i = 0; i < countof(properties); i++)
		ms += property_ms(&outcome->cib, properties[i]);
	ms += scenario_token_ms(cluster) + scenario_consensus_ms(cluster);
	ms = ms > ORDINARY_MS ? ms - ORDINARY_MS : 0;
	return ms / 1000 < EXTRA_MAX_S ? (uint32_t)(ms / 1000) : EXTRA_MAX_S;
}
