/*
 * Logs do not tell everything, so a scenario made of them may come to something else. Its steps say so, instead of
 * expecting what will not be.
 */
#include "sim/admin/logs/proof.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/stage/run.h"
#include "sim/judge/named_verdicts.h"

static struct told_step *step_written_as(struct lives_story *story, uint32_t step)
{
	for (uint32_t i = 0; i < story->count; i++)
		if (story->steps[i].written_as == step)
			return &story->steps[i];
	return NULL;
}

/* The node's expectations go; the first difference is told. */
static void doubt(struct lives_story *story, const struct members *members, const struct scenario *scenario,
		  const struct verdict *verdict)
{
	struct reading *reading = &members->record->reading;
	struct told_step *step = step_written_as(story, verdict->step);
	const struct member *member;
	struct verdict_words words;

	ALWAYS(step != NULL && verdict->node != UINT32_MAX);
	member = members_find(members, scenario->nodes[verdict->node].nodeid);
	if (!step->doubted)
		step->doubted = take(reading, members->count, sizeof *step->doubted);
	step->doubted[member - members->list] = true;
	if (step->doubt)
		return;
	words = verdict_words(scenario, verdict);
	step->doubt = take_format(reading,
				  "the logs lack something that matters here, such as votes or settings.\n"
				  "The logs show: %s\n"
				  "The run shows: %s",
				  words.expected, words.came);
	verdict_words_free(&words);
}

static void name_finding(struct skeleton *skeleton, struct reading *reading, uint32_t rule)
{
	for (uint32_t i = 0; i < skeleton->finding_count; i++)
		if (strcmp(skeleton->findings[i].rule, check_rules[rule].id) == 0)
			return;
	skeleton->findings =
		take_doubled(reading, skeleton->findings, skeleton->finding_count, sizeof *skeleton->findings);
	skeleton->findings[skeleton->finding_count++] = (struct finding){{1, 1}, check_rules[rule].id};
}

/* The logs show what has happened, so a race or a hazard in them is no error of the scenario. False: it has that tag. */
static bool add_tag(struct skeleton *skeleton, struct reading *reading, const struct verdict *verdict)
{
	const char *tag = verdict->warning ? warning_id(verdict->warning) : hazard_id(verdict->hazard);

	for (uint32_t i = 0; i < skeleton->tag_count; i++)
		if (strcmp(skeleton->tags[i], tag) == 0)
			return false;
	skeleton->tags = take_doubled(reading, skeleton->tags, skeleton->tag_count, sizeof *skeleton->tags);
	skeleton->tags[skeleton->tag_count++] = tag;
	return true;
}

/* Notes what comes out otherwise; false: nothing does. */
static bool play_skeleton(const char *text, size_t size, struct skeleton *skeleton, struct lives_story *story,
			  const struct members *members)
{
	static const struct run_options options = {.tries_choices = true};
	struct reading *reading = &members->record->reading;
	struct scenario_set set;
	struct run_result result;
	char message[256];
	struct run *run;
	uint32_t events = 0;
	bool noted = false;

	ALWAYS_GETS(scenario_parse(text, size, "recorded", &set, message, sizeof message) == 0);
	run = run_begin(set.scenarios, &options, &result);
	while (events < skeleton->events_most && run_advance(run))
		events++;
	run_end(run);
	for (uint32_t i = 0; i < result.verdict_count; i++) {
		const struct verdict *verdict = &result.verdicts[i];

		if (verdict_was_warning(verdict))
			continue;
		noted = noted || verdict_fails(verdict);
		if (verdict->kind == VERDICT_EXPECTATION)
			doubt(story, members, set.scenarios, verdict);
		else if (verdict->kind == VERDICT_BREACH)
			name_finding(skeleton, reading, verdict->rule);
	}
	/* Only now: a warning may be about an expectation that the next round leaves out. */
	for (uint32_t i = 0, count = noted ? 0 : result.verdict_count; i < count; i++)
		if (verdict_fails(&result.verdicts[i]))
			noted |= add_tag(skeleton, reading, &result.verdicts[i]);
	if (!skeleton->unplayed && (events == skeleton->events_most || result.stuck))
		noted = skeleton->unplayed = true;
	run_result_free(&result);
	scenario_free(&set);
	return noted;
}

struct proof {
	struct skeleton *skeleton;
	struct lives_story *story;
	const struct members *members;
	FILE *to;
};

static void write_once(void *context)
{
	const struct proof *proof = context;

	skeleton_write(proof->skeleton, proof->story, proof->members, proof->to);
}

void proof_write(struct skeleton *skeleton, struct lives_story *story, const struct members *members, FILE *to)
{
	struct reading *reading = &members->record->reading;
	struct proof proof = {skeleton, story, members, NULL};
	bool written, again = true;

	while (again) {
		struct text_stream stream;

		proof.to = text_open(&stream);
		written = attempt(reading, write_once, &proof);
		text_close(&stream);
		again = written && play_skeleton(stream.text, stream.size, skeleton, story, members);
		if (written && !again)
			fputs(stream.text, to);
		free(stream.text);
		if (!written)
			mistake_follows(reading);
	}
}
