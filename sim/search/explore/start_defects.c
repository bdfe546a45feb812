#include "sim/search/explore/start_defects.h"

#include "sim/base/ensure.h"
#include "sim/judge/rules.h"
#include "sim/search/explore/probe.h"
#include "sim/stage/core_choice.h"

/* Any other violation at the start is one of the cluster's configuration. */
static bool blames_build(const struct verdict *verdicts, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		if (verdict_blames_build(&verdicts[i]) || verdicts[i].rule == RULE_NO_ABORT)
			return true;
	return false;
}

static bool is_working(struct probe *probe, uint32_t node_count)
{
	const struct explore_node *nodes = probe_nodes(probe);

	for (uint32_t node = 0; node < node_count; node++)
		if (nodes[node].component == UINT32_MAX)
			return false;
	return probe_quorate(probe) > 0;
}

bool start_defects_find(const struct scenario *scenario, struct exploration *exploration)
{
	struct probe *probe = probe_create(scenario, 1);
	uint32_t count, refused;
	const struct verdict *verdicts = probe_verdicts(probe, &count);
	bool works = true;

	*exploration = (struct exploration){.findings = allocate(count, sizeof *exploration->findings)};
	/* A refusal is an error of the input, unless only the changed one of two builds refuses it. */
	if ((!probe_refusal(probe, &refused) || core_other()) && blames_build(verdicts, count)) {
		for (uint32_t i = 0; i < count; i++)
			if (verdicts[i].kind == VERDICT_BREACH)
				exploration->findings[exploration->finding_count++].verdict = verdicts[i];
		works = is_working(probe, scenario->node_count);
	}
	probe_destroy(probe);
	return works;
}
