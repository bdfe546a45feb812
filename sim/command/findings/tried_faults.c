#include "sim/command/findings/tried_faults.h"

#include <inttypes.h>
#include <string.h>

#include "sim/search/swarm/inject_kinds.h"

static bool has_counts(const struct swarm *swarm)
{
	for (uint32_t kind = 0; kind < INJECT_KIND_COUNT; kind++)
		if (swarm->fault_runs[kind])
			return true;
	return false;
}

/* NULL: it was tried, or is not reported. */
static const char *why_not_tried(const struct swarm_options *options, const struct swarm *swarm, uint32_t kind)
{
	const char *obstacle = inject_obstacle(options->target, (enum inject_kind)kind);

	if (swarm->fault_runs[kind] || !inject_is_reported(options->target, (enum inject_kind)kind))
		return NULL;
	return obstacle ? obstacle : "not drawn in these runs";
}

/* One line for each reason. */
static void print_not_tried(FILE *to, const struct swarm_options *options, const struct swarm *swarm)
{
	uint32_t printed = 0;

	for (uint32_t first = 0; first < INJECT_KIND_COUNT; first++) {
		const char *reason = why_not_tried(options, swarm, first);

		if (!reason || printed >> first & 1)
			continue;
		for (uint32_t kind = first; kind < INJECT_KIND_COUNT; kind++) {
			const char *other = why_not_tried(options, swarm, kind);

			if (!other || strcmp(other, reason) != 0)
				continue;
			fprintf(to, "%s%s", kind == first ? "not tried: " : ", ", inject_kind_ids[kind]);
			printed |= 1u << kind;
		}
		fprintf(to, " (%s)\n", reason);
	}
}

void tried_faults_print(FILE *to, const struct swarm_options *options, const struct swarm *swarm)
{
	if (!has_counts(swarm))
		return;
	for (uint32_t kind = 0, count = 0; kind < INJECT_KIND_COUNT; kind++)
		if (swarm->fault_runs[kind])
			fprintf(to, "%s%s %" PRIu64, count++ ? ", " : "runs with each fault: ", inject_kind_ids[kind],
				swarm->fault_runs[kind]);
	fputc('\n', to);
	if (!options->only)
		print_not_tried(to, options, swarm);
}

void tried_faults_write_json(struct json *json, const struct swarm_options *options, const struct swarm *swarm)
{
	if (!has_counts(swarm))
		return;
	json_open(json, "faults", '[');
	for (uint32_t kind = 0; kind < INJECT_KIND_COUNT; kind++) {
		if (!inject_is_reported(options->target, (enum inject_kind)kind))
			continue;
		json_open(json, NULL, '{');
		json_text(json, "kind", inject_kind_ids[kind]);
		json_number(json, "runs", swarm->fault_runs[kind]);
		json_text(json, "not_tried", why_not_tried(options, swarm, kind));
		json_close(json, '}');
	}
	json_close(json, ']');
}
