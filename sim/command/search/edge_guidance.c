#include "sim/command/search/edge_guidance.h"

#include <inttypes.h>

int edge_guidance_begin(struct program_options *options, const struct scenario *scenario)
{
	options->coverage.counters = CODE_COUNTERS_EMPTY;
	options->live.counters = &options->coverage.counters;
	return code_coverage_open(&options->coverage, &options->live, &scenario, 1);
}

int edge_guidance_decide(struct program_options *options, bool *is_instrumented)
{
	*is_instrumented = options->coverage.counters.module_count > 0;
	if (!*is_instrumented)
		options->live.counters = NULL;
	return code_coverage_require(&options->coverage);
}

int edge_guidance_end(struct program_options *options, bool has_learned, int status, FILE *to)
{
	uint64_t all, reached;

	code_counters_totals(&options->coverage.counters, &all, &reached);
	if (all && has_learned)
		fprintf(to, "The search was guided by code coverage, and reached %" PRIu64 " of %" PRIu64 " edges.\n",
			reached, all);
	status = code_coverage_finish(&options->coverage, status, to);
	code_counters_free(&options->coverage.counters);
	return status;
}
