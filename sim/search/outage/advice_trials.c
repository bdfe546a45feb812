#include "sim/search/outage/advice_trials.h"

#include <string.h>

#include "sim/search/outage/outage_sequences.h"
#include "sim/search/outage/outage_text.h"

#define TRIED_MAX 6u  /* findings; each takes about as long as its story did */
#define TRY_MS 40000u /* of processor time, where nobody asked for more */
#define DEAR_MS 8000u /* a run: then up to the one that showed the finding, and no more */

/* Before anything failed. */
static bool has_run(const struct tell *tell, uint32_t service)
{
	for (uint32_t i = 0; i < tell->group_count; i++)
		if (tell_has(&tell->groups[i], service))
			return tell->groups[i].home != 0;
	return false;
}

/* Does anything go on at all times, but for the moments of a move? */
static bool goes_on(const struct tell *tell, const struct outcome_story *story)
{
	for (uint32_t play = 0; play < story->play_count; play++)
		for (uint32_t event = 0; event < story->event_count; event++) {
			const struct outcome_play *played = &story->plays[play];
			uint64_t until_ns = tell_until(story, played, event);
			uint32_t down = 0, all = 0;

			for (uint32_t i = 0; i < played->away_count; i++)
				down += has_run(tell, played->aways[i].service) &&
					played->aways[i].from_ns < until_ns &&
					(played->aways[i].lasts || played->aways[i].until_ns >= until_ns);
			for (uint32_t i = 0; i < tell->group_count; i++)
				all += tell->groups[i].home ? tell->groups[i].count : 0;
			if (down >= all)
				return false;
		}
	return true;
}

/* Who comes back ends the winner: one after the other instead of both at once, and no end of it. */
static bool end_in_turn(const struct outcome_story *story, uint32_t nodes)
{
	for (uint32_t play = 0; play < story->play_count; play++) {
		uint32_t fenced = 0;

		for (uint32_t i = 0; i < story->plays[play].down_count; i++)
			if (story->plays[play].downs[i].fenced)
				fenced |= nodes & 1u << story->plays[play].downs[i].node;
		if (fenced & (fenced - 1))
			return true;
	}
	return false;
}

/* Less harm is help, too: one node may not have room for all that ran on two. */
static enum tell_helps compare_harm(struct tell *tell, struct tell_finding *finding, struct tell *tried)
{
	const struct tell_finding *left = NULL;

	for (uint32_t i = 0; i < tried->finding_count; i++) {
		if (tried->findings[i].trouble == finding->trouble)
			return TELL_HELPS_NOT;
		if (!tell_is_mendable(&tried->findings[i]))
			continue;
		if (left != NULL || tried->findings[i].trouble != TELL_NOWHERE || finding->trouble > TELL_NOWHERE)
			return TELL_HELPS_NOT;
		left = &tried->findings[i];
	}
	for (uint32_t i = 0; finding->trouble == TELL_DUEL && i < tried->outcome->story_count; i++)
		if (end_in_turn(&tried->outcome->stories[i], finding->nodes))
			return TELL_HELPS_NOT;
	finding->still_down = NULL;
	if (left == NULL)
		return TELL_HELPS;
	finding->still_down = tell_text(tell, "%s", tell_finding_words(tried, left));
	return goes_on(tried, &tried->outcome->stories[left->story]) ? TELL_HELPS : TELL_HELPS_NOT;
}

/* Does the story come to a good end with that in place? */
static enum tell_helps try_mends(const struct outage_plan *plan, struct tell *now, struct tell_finding *finding,
				 const struct tell_advice *advice)
{
	const struct outcome_story *story = &now->outcome->stories[finding->story];
	struct outage_plan tried = *plan;
	const char *mends[OUTAGE_MENDS_MAX];
	enum tell_helps helps = TELL_NOT_TRIED;
	struct outcome outcome;
	struct tell tell;
	char why[2048];

	if (plan->mend_count + TELL_ADVICES_MAX > OUTAGE_MENDS_MAX)
		return TELL_NOT_TRIED;
	for (uint32_t i = 0; i < plan->mend_count; i++)
		mends[i] = plan->mends[i];
	mends[tried.mend_count++] = advice->mend;
	for (uint32_t i = 0; advice->also[i] != NULL; i++)
		mends[tried.mend_count++] = advice->also[i];
	tried.mends = mends;
	tried.only = story->name;
	tried.is_quick = tried.is_brief = false;
	tried.seeds =
		plan->is_quick && stories_run_ms(now->outcome) > DEAR_MS ? finding->play + 1 : story->play_count;
	if (!outage_play(&tried, &outcome, why, sizeof why))
		return TELL_NOT_TRIED;
	tell_make(&tell, &outcome);
	if (!outcome.stopped && tell.plays > tell.troubled)
		helps = compare_harm(now, finding, &tell);
	tell_free(&tell);
	outcome_free(&outcome);
	return helps;
}

/* A node that is up then: people would stand there. */
static uint32_t node_left(const struct tell *tell, const struct tell_finding *finding)
{
	const struct outcome_story *story = &tell->outcome->stories[finding->story];
	const struct outcome_play *play = &story->plays[finding->play];
	uint64_t now_ns = tell_until(story, play, finding->event) - 1;
	uint32_t node = 0, down = 0;

	for (uint32_t i = 0; i < play->down_count; i++)
		if (play->downs[i].from_ns <= now_ns && (play->downs[i].lasts || play->downs[i].until_ns > now_ns))
			down |= 1u << play->downs[i].node;
	while (node + 1 < tell->outcome->node_count && down >> node & 1)
		node++;
	return node;
}

/* Is everything back after that command? One node may not have room for all. */
static enum tell_helps look_after_command(struct tell *tell, struct tell_finding *finding,
					  const struct outcome_play *play)
{
	const struct outcome_story *story = &tell->outcome->stories[finding->story];
	const struct outcome_play *before = &story->plays[finding->play];
	uint64_t command_ns = play->event_ns[finding->event] + tell_until(story, before, finding->event) -
			      before->event_ns[finding->event];
	struct tell_group still = {.services = tell_room(tell, play->away_count, sizeof(*still.services))};
	bool any_back = false;

	for (uint32_t i = 0; i < play->away_count; i++) {
		const struct outcome_away *away = &play->aways[i];

		if (away->lasts && has_run(tell, away->service))
			still.services[still.count++] = away->service;
		any_back |= !away->lasts && away->from_ns < command_ns && away->until_ns > command_ns;
	}
	finding->still_down = still.count == 0 ? NULL : tell_services(tell, &still);
	return still.count == 0 || any_back ? TELL_HELPS : TELL_HELPS_NOT;
}

static enum tell_helps try_command(const struct outage_plan *plan, struct tell *tell, struct tell_finding *finding,
				   const char *command)
{
	struct outage_plan tried = *plan;
	enum tell_helps helps = TELL_NOT_TRIED;
	struct outcome outcome;
	char why[2048];

	tried.only = tell->outcome->stories[finding->story].name;
	tried.is_quick = tried.is_brief = false;
	tried.seeds = 1;
	tried.command = command;
	tried.command_event = finding->event;
	tried.command_node = node_left(tell, finding);
	if (!outage_play(&tried, &outcome, why, sizeof why))
		return TELL_NOT_TRIED;
	for (uint32_t i = 0; i < outcome.story_count && !outcome.stopped; i++) {
		const struct outcome_play *play = outcome.stories[i].plays;

		if (outcome.stories[i].play_count == 0 || play->trouble)
			continue;
		helps = look_after_command(tell, finding, play);
	}
	outcome_free(&outcome);
	return helps;
}

/* None of them did alone: what one mends may need the other. */
static bool mends_together_help(const struct outage_plan *plan, struct tell *tell, struct tell_finding *finding,
				const struct tell_advice *list, uint32_t count)
{
	const struct tell_advice all = tell_all_advices(tell, list, count);

	if (all.mend == NULL || try_mends(plan, tell, finding, &all) != TELL_HELPS)
		return false;
	finding->advice = TELL_ALL_ADVICES;
	finding->helps = TELL_HELPS;
	return true;
}

static void try_all(const struct outage_plan *plan, struct tell *tell, struct tell_finding *finding)
{
	struct tell_advice list[TELL_ADVICES_MAX];
	uint32_t count = tell_advices(tell, finding, list);

	for (finding->advice = 0; finding->advice < count; finding->advice++) {
		const struct tell_advice *advice = &list[finding->advice];

		if (advice->mend == NULL && mends_together_help(plan, tell, finding, list, finding->advice))
			return;
		if (advice->mend == NULL && !advice->ends_it) {
			finding->helps = TELL_NOT_TRIED;
			return;
		}
		finding->helps = advice->mend ? try_mends(plan, tell, finding, advice)
					      : try_command(plan, tell, finding, advice->command);
		if (finding->helps != TELL_HELPS_NOT)
			return;
	}
	finding->helps = TELL_NOT_TRIED; /* what is said then cannot be tried */
}

void advise_try(const struct outage_plan *plan, struct tell *tell)
{
	uint32_t tried = 0, spent_ms = 0;

	for (uint32_t i = 0; i < tell->finding_count && tried < TRIED_MAX; i++) {
		const struct outcome_story *story = &tell->outcome->stories[tell->findings[i].story];

		if ((plan->stop && *plan->stop) || (plan->is_quick && spent_ms >= TRY_MS))
			return;
		spent_ms += story->play_count * stories_run_ms(tell->outcome);
		try_all(plan, tell, &tell->findings[i]);
		tried++;
	}
}
