#include "sim/stage/node_warnings.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

static const struct {
	enum warning_kind kind;
	const char *fix;
} warnings[] = {
	{WARNING_REFUSED_SYSCALL, "if the program copes with that, add the tag refused-syscall"},
	{WARNING_PREEMPTED, "give the program less to compute at a time, or add the tag preempted"},
	{WARNING_SHARED_DATA,
	 "keep the data on the node's own disk, write 'unsynced: kept', or add the tag shared-data"},
	{WARNING_OUT_OF_MEMORY, "raise 'memory' in 'cluster', or add the tag out-of-memory"},
};

char *node_warning_line(enum warning_kind kind, const char *text)
{
	return text_format("votesim: [%s] %s", warning_id(kind), text);
}

static struct verdict verdict_at(const struct scenario *scenario, const struct input_entry *entry)
{
	const uint32_t step = entry->steps_begun - 1;

	return (struct verdict){
		.kind = VERDICT_WARNING,
		.rule = UINT32_MAX,
		.step = step < scenario->step_count ? step : UINT32_MAX,
		.node = entry->incoming.node < scenario->node_count ? entry->incoming.node : UINT32_MAX,
		.client = UINT32_MAX,
		.time_ns = entry->incoming.time_ns,
		.at = step < scenario->step_count ? scenario->steps[step].at : scenario->at,
	};
}

void node_warnings_report(const struct scenario *scenario, const struct inputs *inputs, check_report *report,
			  void *ctx)
{
	for (size_t w = 0; w < countof(warnings); w++) {
		char *prefix = node_warning_line(warnings[w].kind, "");
		const size_t size = strlen(prefix);
		const uint32_t count = warning_is_accepted(scenario, warnings[w].kind) ? 0 : inputs->count;

		for (uint32_t i = 0; i < count; i++) {
			const struct incoming *line = &inputs->entries[i].incoming;
			struct verdict verdict;

			if (line->kind != IN_LOG || line->size < size || memcmp(line->data, prefix, size) != 0)
				continue;
			verdict = verdict_at(scenario, &inputs->entries[i]);
			verdict.warning = warnings[w].kind;
			(void)snprintf(verdict.came, sizeof verdict.came, "%.*s", (int)(line->size - size),
				       (const char *)line->data + size);
			(void)snprintf(verdict.why, sizeof verdict.why, "%s", warnings[w].fix);
			report(ctx, &verdict);
		}
		free(prefix);
	}
}
