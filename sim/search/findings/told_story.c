/* Stories: one more run, seen through getinfo at the end of each step. */
#include "sim/search/findings/told_story.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_wrap.h"
#include "sim/search/findings/unique_names.h"
#include "sim/search/findings/tie.h"
#include "sim/stage/run.h"
#include "sim/judge/named_verdicts.h"

struct story_teller {
	const struct scenario *scenario;
	struct told_story *story;
	struct explored_tie *ties; /* by node */
	char (*ring)[WHY_TEXT];    /* by node: the members of its ring; empty: it is down */
	char (*belief)[WHY_TEXT];  /* likewise, now */
	char *told;                /* what was told last */
};

/* ---- a moment ---- */

static void take_ring(struct story_teller *teller, const struct world_view *view,
		      const struct observation *observation)
{
	char *text = teller->ring[observation->node];
	struct vq_info info;

	if (view->getinfo(view->world, observation->node, 0, &info) == VQ_OK)
		tie_remember(&teller->ties[observation->node], &info);
	tie_ring(&teller->ties[observation->node], observation->nodes, observation->count);
	text[0] = 0;
	for (uint32_t i = 0; i < observation->count && strlen(text) < WHY_TEXT - 16; i++)
		(void)snprintf(text + strlen(text), WHY_TEXT - strlen(text), "%s%u", i ? " " : "",
			       observation->nodes[i]);
}

static void take_beliefs(struct story_teller *teller, const struct world_view *view)
{
	for (uint32_t i = 0; i < teller->scenario->node_count; i++) {
		struct vq_info info;
		char tie[WHY_TEXT];

		teller->belief[i][0] = 0;
		if (view->getinfo(view->world, i, 0, &info) != VQ_OK) {
			teller->ring[i][0] = 0;
			continue;
		}
		tie_remember(&teller->ties[i], &info);
		tie_says(&teller->ties[i], &info, tie);
		why_believes(&info, tie, teller->belief[i]);
	}
}

static bool nodes_together(const struct story_teller *teller, uint32_t a, uint32_t b)
{
	return strcmp(teller->ring[a], teller->ring[b]) == 0 && strcmp(teller->belief[a], teller->belief[b]) == 0;
}

/* "1 2" with names, "alpha beta", or addresses: "1 (10.0.0.1) 2 (10.0.0.2)" */
static void put_ids(const struct story_teller *teller, const char *ids, FILE *to)
{
	const char *between = "";
	char id[NODE_ROOM], *end;

	while (*ids) {
		uint32_t nodeid = (uint32_t)strtoul(ids, &end, 10);
		int node = scenario_node_index(teller->scenario, nodeid);

		fputs(between, to);
		if (node >= 0 && !teller->scenario->nodes[node].called)
			put_node(teller->scenario, (uint32_t)node, NAMES_BESIDE, to);
		else
			fputs(nodeid_called(teller->scenario, nodeid, id), to);
		between = " ";
		ids = end;
	}
}

/* Nodes of one ring and one mind, in one line. */
static void put_group(const struct story_teller *teller, uint32_t first, FILE *to)
{
	char who[WHY_TEXT] = "";

	for (uint32_t i = first; i < teller->scenario->node_count && strlen(who) < WHY_TEXT - 16; i++)
		if (nodes_together(teller, first, i))
			(void)snprintf(who + strlen(who), WHY_TEXT - strlen(who), "%s%u", who[0] ? " " : "",
				       teller->scenario->nodes[i].nodeid);
	put_ids(teller, who, to);
	if (teller->ring[first][0] && strcmp(who, teller->ring[first]) != 0) {
		fputs(" (in the ring of ", to);
		put_ids(teller, teller->ring[first], to);
		fputc(')', to);
	}
	fprintf(to, ": %s\n", teller->belief[first][0] ? teller->belief[first] : "down");
}

static char *moment(const struct story_teller *teller)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < teller->scenario->node_count; i++) {
		uint32_t first = 0;

		while (!nodes_together(teller, first, i))
			first++;
		if (first == i)
			put_group(teller, i, to);
	}
	return text_close(&stream);
}

static void end_of_step(struct story_teller *teller, const struct world_view *view, uint32_t step)
{
	char *text;

	take_beliefs(teller, view);
	text = moment(teller);
	if (teller->told && strcmp(text, teller->told) == 0) {
		free(text);
		return;
	}
	teller->told = teller->story->after[step] = text;
}

static void watch_story(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct story_teller *teller = ctx;

	if (observation->kind == OBSERVE_NODE_UP)
		tie_start(&teller->ties[observation->node], observation->config);
	else if (observation->kind == OBSERVE_ACTIVATED)
		teller->ties[observation->node].activated = true;
	else if (observation->kind == OBSERVE_RING)
		take_ring(teller, view, observation);
	else if (observation->kind == OBSERVE_STEP_END && observation->number == 1)
		end_of_step(teller, view, observation->step);
}

/* ---- the whole ---- */

static void put_lines(const char *label, const char *text, FILE *to)
{
	fprintf(to, "%-9s ", label);
	print_hanging_indent(to, text, 10);
}

static char *head_of(const struct scenario *scenario, const struct search_finding *found)
{
	struct verdict_words words = verdict_words(scenario, &found->verdict);
	struct text_stream stream;
	FILE *to = text_open(&stream);

	finding_print_title(found, to);
	fputc('\n', to);
	put_lines("expected", words.expected, to);
	put_lines("got", words.came, to);
	if (words.why[0])
		put_lines("why", words.why, to);
	verdict_words_free(&words);
	if (found->reason[0])
		put_lines("why", found->reason, to);
	if (found->rule < check_rule_count) {
		fprintf(to, "rule      %s\n", check_rules[found->rule].id);
		put_lines("source", check_rules[found->rule].source, to);
	}
	return text_close(&stream);
}

/* Where it was found, behind what is told there. */
static void mark_step(const struct scenario *scenario, struct told_story *story, const struct search_finding *found)
{
	struct verdict_words words;
	char *text, **place;

	if (found->verdict.step >= story->count)
		return;
	words = verdict_words(scenario, &found->verdict);
	place = &story->after[found->verdict.step];
	text = text_format("%s^ %s: %s\n", *place ? *place : "",
			   found->rule < check_rule_count ? check_rules[found->rule].id : "here", words.came);
	verdict_words_free(&words);
	free(*place);
	*place = text;
}

static void make_ties(struct story_teller *teller)
{
	size_t count = teller->scenario->node_count;

	teller->ties = allocate(count, sizeof *teller->ties);
	for (size_t i = 0; i < count; i++) {
		teller->ties[i].members = allocate(count, sizeof *teller->ties->members);
		teller->ties[i].before = allocate(count, sizeof *teller->ties->before);
	}
}

static void free_ties(struct story_teller *teller)
{
	for (uint32_t i = 0; i < teller->scenario->node_count; i++) {
		free(teller->ties[i].members);
		free(teller->ties[i].before);
	}
	free(teller->ties);
}

void story_make(const struct scenario *scenario, const struct search_finding *found, struct told_story *story)
{
	struct story_teller teller = {.scenario = scenario, .story = story};
	const struct run_options options = {0};
	struct choice_marks marks;
	struct stage stage = {0};

	memset(story, 0, sizeof *story);
	story->count = scenario->step_count;
	story->after = allocate(story->count, sizeof *story->after);
	teller.ring = allocate(scenario->node_count, sizeof *teller.ring);
	teller.belief = allocate(scenario->node_count, sizeof *teller.belief);
	make_ties(&teller);
	stage_open(&stage,
		   &(struct stage_plan){.scenario = scenario,
					.choice = run_choice(scenario, &options, &marks),
					.seed = scenario->seed,
					.observers = &(struct observer){.ctx = &teller, .observe = watch_story},
					.observer_count = 1});
	stage_run(&stage);
	stage_close(&stage);
	free(teller.ring);
	free(teller.belief);
	free_ties(&teller);
	if (found) {
		story->head = head_of(scenario, found);
		mark_step(scenario, story, found);
	}
	story->notes = (struct write_notes){.head = story->head, .after_step = (const char *const *)story->after};
}

void story_free(struct told_story *story)
{
	for (uint32_t i = 0; i < story->count; i++)
		free(story->after[i]);
	free(story->after);
	free(story->head);
	memset(story, 0, sizeof *story);
}

void story_write(const struct scenario *scenario, const struct search_finding *found, FILE *to)
{
	struct told_story story;

	story_make(scenario, found, &story);
	ALWAYS_GETS(scenario_write(scenario, &story.notes, to) == NULL);
	story_free(&story);
}
