#include "sim/replay/explain/explained_run.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/stage/sometimes_tally.h"

struct explained_run {
	const struct recording *recording;
	const struct explanation *explanation;
	struct recording_progress *progress;
	uint64_t asked;   /* questions that the search has decided */
	uint32_t applied; /* of the explanation's choices */
};

static uint32_t choose_as_explained(void *ctx, uint64_t *streams, uint32_t n, enum choice_kind what)
{
	struct explained_run *run = ctx;
	const struct explanation *explanation = run->explanation;

	if (!explain_decides(what))
		return choice_plain.choose(NULL, streams, n, what);
	run->asked++;
	if (run->applied == explanation->choice_count || explanation->choices[run->applied].number != run->asked)
		return 0;
	return explanation->choices[run->applied++].picked;
}

static void follow_recording(void *ctx, const struct world_view *, const struct observation *observation)
{
	const struct explained_run *run = ctx;

	recording_follow(run->recording, run->progress, observation);
}

void explained_run_check(const struct scenario *scenario, const struct recording *recording,
			 const struct explanation *explanation, const atomic_int *stop, struct run_result *result)
{
	struct explained_run explained = {recording, explanation,
					  .progress = allocate(1, recording_progress_size(recording))};
	const struct run_options options = {.choice = {&explained, choose_as_explained}, .stop = stop};
	struct run *run = run_begin(scenario, &options, result);
	struct sometimes_tally tally = {0};

	ALWAYS(explanation->found);
	world_steady(run_stage(run)->world);
	world_token_order(run_stage(run)->world, explanation->token_order);
	stage_observe(run_stage(run), (struct observer){.ctx = &explained, .observe = follow_recording});
	while (run_advance(run))
		;
	run_end(run);
	ALWAYS(!explained.progress->failed); /* it is the same run */
	free(explained.progress);
	sometimes_tally_add(&tally, result->sometimes);
	sometimes_fail_unreached(&tally, 1, result);
}
