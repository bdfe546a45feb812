/* All stories, several at a time: each play is a run with real programs in a process of its own. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/cib/what_if.h"
#include "sim/cib/cib_values.h"
#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/search/outage/durations.h"
#include "sim/search/outage/service_record.h"
#include "sim/search/outage/outage_sequences.h"
#include "sim/programs/live_run.h"
#include "sim/conf/conf.h"
#include "sim/base/text_file.h"
#include "sim/base/thread.h"

#define JOBS_MAX 64u

struct playing {
	const struct outage_plan *plan;
	struct outcome *outcome;
	const struct story_script *scripts;
	int conf;             /* a file in memory: corosync.conf of the stories */
	pthread_mutex_t lock; /* of all below, and of the outcome */
	uint32_t next;        /* of the plays: stories with their first seed, then with the next */
	uint32_t played, begun;
	uint32_t broken;  /* plays that ended before anything had failed */
	bool is_hopeless; /* no story can even begin */
	bool stops;
};

/* ---- the CIB ---- */

struct preparing {
	struct reading reading;
	const struct outage_plan *plan;
	struct outcome *outcome;
};

static const char *take_written(struct reading *reading, const struct cib *cib)
{
	char *text = NULL;
	const char *kept;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	if (!to)
		memory_out();
	cib_write(to, cib->root);
	if (fclose(to) != 0)
		memory_out();
	kept = take_text(reading, text, size);
	free(text);
	return kept;
}

/* Is there a device that could end a node, and may it? */
static bool can_fence(const struct cib *cib)
{
	bool is_any = false;

	for (const struct cib_element *at = cib->root; at; at = cib_walk(at, cib->root)) {
		if (cib_is(at, "nvpair") && strcmp(cib_get(at, "name"), "stonith-enabled") == 0 &&
		    strcmp(cib_get(at, "value"), "false") == 0)
			return false;
		is_any |= (cib_is(at, "primitive") && strcmp(cib_get(at, "class"), "stonith") == 0) ||
			  strcmp(cib_get(at, "name"), "stonith-watchdog-timeout") == 0;
	}
	return is_any;
}

/* The user's file, with the names that the CIB has for nodes without one. */
static const char *name_nodes(struct reading *reading, const struct scenario *cluster, const struct cib_node *nodes)
{
	const char *why, *line, *text;
	size_t size;
	char *file;

	if (strcmp(cluster->path, "-") == 0)
		mistake(reading, (struct position){0, 0},
			"expected corosync.conf as a file beside this one, got standard input");
	file = file_read(cluster->path, 1u << 20, true, &size, &why);

	if (!file)
		mistake(reading, (struct position){0, 0}, "%s", why);
	text = "";
	line = take_text(reading, file, size);
	free(file);
	for (uint32_t number = 1; *line; number++) {
		size_t length = strcspn(line, "\n");

		text = take_format(reading, "%s%.*s\n", text, (int)length, line);
		for (uint32_t i = 0; cluster->conf && i < cluster->node_count; i++)
			if (cluster->conf->node_lines[i] == number && nodes[i].name &&
			    (!cluster->nodes[i].name || strcmp(nodes[i].name, cluster->nodes[i].name) != 0))
				text = take_format(reading, "%s        name: %s\n", text, nodes[i].name);
		line += length + (line[length] == '\n');
	}
	return text;
}

static void prepare(void *ctx)
{
	struct preparing *preparing = ctx;
	struct reading *reading = &preparing->reading;
	struct outcome *outcome = preparing->outcome;
	const struct scenario *cluster = preparing->plan->cluster;
	struct cib_node nodes[OUTAGE_NODES_MAX];
	bool resumes = false;

	for (uint32_t i = 0; i < cluster->node_count; i++)
		nodes[i] = (struct cib_node){cluster->nodes[i].nodeid, cluster->nodes[i].name};
	cib_read(reading, preparing->plan->cib_path, &outcome->cib);
	for (uint32_t i = 0; i < preparing->plan->mend_count; i++)
		if (strcmp(preparing->plan->mends[i], CIB_RESUME) == 0)
			resumes = true;
		else
			cib_apply_change(reading, &outcome->cib, preparing->plan->mends[i]);
	cib_rewrite(reading, &outcome->cib, nodes, cluster->node_count);
	outcome->is_brief = preparing->plan->is_brief && cib_has_temporary_state(&outcome->cib);
	if (resumes)
		cib_clear_temporary_state(&outcome->cib);
	else
		cib_defer_temporary_state(&outcome->cib);
	cib_services(reading, &outcome->cib, cluster->node_count, &outcome->services);
	outcome->node_count = cluster->node_count;
	for (uint32_t i = 0; i < cluster->node_count; i++)
		outcome->nodes[i] = nodes[i].name ? nodes[i].name : take_format(reading, "node%u", nodes[i].id);
	outcome->fences = can_fence(&outcome->cib);
	outcome->cib_text = take_written(reading, &outcome->cib);
	outcome->conf_text = name_nodes(reading, cluster, nodes);
	durations_read(reading, outcome, preparing->plan->durations);
}

static bool open_outcome(struct outcome *outcome, const struct outage_plan *plan, char *why, size_t why_size)
{
	struct preparing preparing = {
		.reading = {.path = plan->cib_path, .variant = "", .message = why, .message_size = why_size},
		.plan = plan,
		.outcome = outcome,
	};
	bool is_whole;

	*outcome = (struct outcome){.conf_path = plan->cluster->path,
				    .cib_path = plan->cib_path,
				    .mend_count = plan->mend_count,
				    .mends = plan->mends};
	if (plan->cluster->node_count > OUTAGE_NODES_MAX) {
		snprintf(why, why_size, "%s: expected at most %u nodes for a page about services, got %u",
			 plan->cluster->path, OUTAGE_NODES_MAX, plan->cluster->node_count);
		return false;
	}
	is_whole = attempt(&preparing.reading, prepare, &preparing);
	outcome->memory = preparing.reading.arena;
	return is_whole;
}

/* ---- one play ---- */

/* The scenario with that file in place of the one that stands beside it when people keep it. */
static char *name_conf(const struct playing *playing, const char *scenario)
{
	static const char beside[] = "corosync_conf: corosync.conf";
	const char *at = strstr(scenario, beside);
	char *text;

	ALWAYS(at != NULL);
	if (asprintf(&text, "%.*scorosync_conf: /proc/self/fd/%d%s", (int)(at - scenario), scenario, playing->conf,
		     at + strlen(beside)) < 0)
		memory_out();
	return text;
}

static void open_conf(struct playing *playing)
{
	const char *text = playing->outcome->conf_text;

	playing->conf = memfd_create("corosync.conf", MFD_CLOEXEC);
	ALWAYS_GETS(playing->conf >= 0);
	if (write(playing->conf, text, strlen(text)) != (ssize_t)strlen(text))
		memory_out();
}

/* As the scenario that people can keep, but for files: these are the user's, and read already. */
static void read_story(const struct playing *playing, const char *kept, struct scenario_set *set)
{
	char *text = name_conf(playing, kept);
	struct scenario *scenario;
	struct scenario_pacemaker *pacemaker;
	struct scenario_node *nodes;
	char message[1024];
	bool is_scenario =
		scenario_parse(text, strlen(text), playing->outcome->conf_path, set, message, sizeof message) == 0;

	if (!is_scenario)
		fprintf(stderr, "%s\n", message);
	ALWAYS(is_scenario);
	free(text);
	scenario = set->scenarios;
	pacemaker = (struct scenario_pacemaker *)(uintptr_t)scenario->pacemaker;
	pacemaker->cib_text = playing->outcome->cib_text;
	pacemaker->continue_unsettled = true;
	nodes = (struct scenario_node *)(uintptr_t)scenario->nodes;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		nodes[i].name = playing->outcome->nodes[i];
}

struct attempted_story {
	const struct playing *playing;
	const struct scenario *scenario;
	const struct run_options *options;
	struct run_result *result;
	bool is_over; /* the story; its cluster would go on, perhaps for ever */
};

static bool is_over(const struct playing *playing)
{
	return playing->stops || (playing->plan->stop && *playing->plan->stop);
}

static void run_story(void *ctx)
{
	const struct attempted_story *attempted = ctx;
	struct run *run = run_begin(attempted->scenario, attempted->options, attempted->result);

	while (!attempted->is_over && !is_over(attempted->playing) && run_advance(run))
		;
	run_end(run);
}

static void *keep_outcome(struct outcome *outcome, const void *list, size_t count, size_t size)
{
	void *memory = arena_alloc(&outcome->memory, count, size);

	if (!memory)
		memory_out();
	if (count)
		memcpy(memory, list, count * size);
	return memory;
}

/* From the run's memory into the outcome's. */
static void take_play(struct outcome *outcome, struct outcome_story *story, const struct run_result *result)
{
	struct outcome_play play = *(const struct outcome_play *)run_left(result, &record_watcher);
	const char *trouble = result->words ? result->words : result->stuck;

	play.seed = result->seed;
	play.not_executed = result->not_executed || (trouble && !play.end_ns);
	play.trouble = trouble ? keep_outcome(outcome, trouble, strlen(trouble) + 1, 1) : NULL;
	play.remark = play.remark ? keep_outcome(outcome, play.remark, strlen(play.remark) + 1, 1) : NULL;
	play.event_ns = keep_outcome(outcome, play.event_ns, story->event_count, sizeof *play.event_ns);
	play.stays = keep_outcome(outcome, play.stays, play.stay_count, sizeof *play.stays);
	play.aways = keep_outcome(outcome, play.aways, play.away_count, sizeof *play.aways);
	play.twices = keep_outcome(outcome, play.twices, play.twice_count, sizeof *play.twices);
	play.stales = keep_outcome(outcome, play.stales, play.stale_count, sizeof *play.stales);
	play.downs = keep_outcome(outcome, play.downs, play.down_count, sizeof *play.downs);
	story->plays[story->play_count++] = play;
	outcome->virtual_ns += play.end_ns;
}

/* Memory ran out, and the run has left nothing. */
static void add_failed_play(struct outcome *outcome, struct outcome_story *story, uint64_t seed)
{
	uint64_t *event_ns = arena_alloc(&outcome->memory, story->event_count, sizeof *event_ns);

	if (!event_ns)
		memory_out();
	memset(event_ns, 0, story->event_count * sizeof *event_ns);
	story->plays[story->play_count++] = (struct outcome_play){
		.seed = seed, .trouble = "memory ran out", .not_executed = true, .event_ns = event_ns};
}

static void play_story(struct playing *playing, uint32_t number, uint64_t seed)
{
	struct outcome *outcome = playing->outcome;
	struct outcome_story *story = &outcome->stories[number];
	const struct live_settings live = {.foreground_program = BACKEND_NO_PROGRAM};
	struct run_options options = {.has_seed = true,
				      .seed = seed,
				      .programs = &live_programs,
				      .program_settings = &live,
				      .stop = playing->plan->stop};
	struct run_result result = {0};
	struct scenario_set set;
	struct attempted_story attempted = {playing, NULL, &options, &result, false};
	const struct record_settings record = {outcome, story, &playing->scripts[number], &attempted.is_over};
	bool has_result;

	read_story(playing, story->scenario, &set);
	attempted.scenario = set.scenarios;
	run_watch(&options, &record_watcher, &record);
	has_result = memory_lasts(run_story, &attempted);
	pthread_mutex_lock(&playing->lock);
	if (!is_over(playing) && has_result)
		take_play(outcome, story, &result);
	else if (!is_over(playing))
		add_failed_play(outcome, story, seed);
	pthread_mutex_unlock(&playing->lock);
	run_result_free(&result);
	scenario_free(&set);
}

/* ---- which is next ---- */

static bool story_shows(const struct outcome *outcome, const struct outcome_story *story)
{
	for (uint32_t i = 0; i < story->play_count; i++) {
		if (story->plays[i].twice_count)
			return true;
		for (uint32_t away = 0; away < story->plays[i].away_count; away++)
			if (story->plays[i].aways[away].lasts &&
			    outcome_ran(outcome, &story->plays[i], story->plays[i].aways[away].service))
				return true;
	}
	return false;
}

/* Without races the first play tells all; and whoever knows of a finding by one failure needs none by that and another. */
static bool is_needless(const struct playing *playing, uint32_t number, uint32_t round)
{
	const struct story_script *script = &playing->scripts[number];
	struct outcome_story *story = &playing->outcome->stories[number];

	if (playing->plan->only && strcmp(story->name, playing->plan->only) != 0)
		return true;
	if (round > 0 && playing->outcome->is_brief)
		return true;
	if (round > 0)
		return !script->by_chance || story->needless_by != OUTAGE_NOBODY;
	if (script->first != OUTAGE_NOBODY &&
	    story_shows(playing->outcome, &playing->outcome->stories[script->first]))
		story->needless_by = script->first;
	return story->needless_by != OUTAGE_NOBODY;
}

/* Those that have begun, and those that are still to come as far as is known now. */
static uint32_t count_plays(const struct playing *playing)
{
	uint32_t count = playing->begun;

	for (uint32_t i = playing->next; i < playing->outcome->story_count * playing->plan->seeds; i++)
		count += !is_needless(playing, i % playing->outcome->story_count, i / playing->outcome->story_count);
	return count;
}

static bool tell_played(struct playing *playing, uint32_t story)
{
	const struct outage_plan *plan = playing->plan;

	return !plan->progress ||
	       plan->progress(plan->ctx, playing->outcome, story, playing->played, count_plays(playing));
}

/* False: all are played, or being played. */
static bool take_next(struct playing *playing, uint32_t *story, uint64_t *seed)
{
	uint32_t stories = playing->outcome->story_count;

	while (!playing->stops && playing->next < stories * playing->plan->seeds) {
		uint32_t mine = playing->next++;

		if (is_needless(playing, mine % stories, mine / stories))
			continue;
		playing->begun++;
		*story = mine % stories;
		*seed = 1 + mine / stories;
		return true;
	}
	return false;
}

#define BROKEN_ENOUGH 2u /* all stories begin alike */

static bool is_hopeless(struct playing *playing, uint32_t story)
{
	const struct outcome_story *told = &playing->outcome->stories[story];
	const struct outcome_play *play = told->play_count ? &told->plays[told->play_count - 1] : NULL;

	playing->broken += play && play->trouble && !play->event_ns[0];
	return playing->broken >= BROKEN_ENOUGH || (play && play->trouble && !play->end_ns);
}

static void *play_next_stories(void *ctx)
{
	struct playing *playing = ctx;
	uint32_t story;
	uint64_t seed;

	pthread_mutex_lock(&playing->lock);
	while (take_next(playing, &story, &seed)) {
		playing->outcome->begun = playing->outcome->stories[story].name;
		playing->stops = playing->stops || !tell_played(playing, OUTAGE_NOBODY);
		pthread_mutex_unlock(&playing->lock);
		play_story(playing, story, seed);
		pthread_mutex_lock(&playing->lock);
		playing->played++;
		playing->is_hopeless |= is_hopeless(playing, story);
		playing->stops = playing->stops || playing->is_hopeless || !tell_played(playing, story);
	}
	pthread_mutex_unlock(&playing->lock);
	return NULL;
}

/* ---- all ---- */

static void play_all(struct playing *playing)
{
	uint32_t jobs = playing->plan->jobs < JOBS_MAX ? playing->plan->jobs : JOBS_MAX, begun = 0;
	pthread_t threads[JOBS_MAX];

	while (begun + 1 < jobs && thread_begin(&threads[begun], play_next_stories, playing))
		begun++;
	play_next_stories(playing);
	while (begun)
		pthread_join(threads[--begun], NULL);
}

/* Why no story could be played at all; NULL: one could. */
static const char *outage_obstacle(const struct outcome *outcome)
{
	const char *why = "no story was played";

	for (uint32_t i = 0; i < outcome->story_count; i++)
		for (uint32_t play = 0; play < outcome->stories[i].play_count; play++) {
			if (outcome->stories[i].plays[play].end_ns)
				return NULL;
			why = outcome->stories[i].plays[play].trouble;
		}
	return why;
}

bool outage_play(const struct outage_plan *plan, struct outcome *outcome, char *why, size_t why_size)
{
	struct playing playing = {.plan = plan, .outcome = outcome, .lock = PTHREAD_MUTEX_INITIALIZER};
	const char *words;

	if (!open_outcome(outcome, plan, why, why_size)) {
		outcome_free(outcome);
		return false;
	}
	playing.scripts = stories_make(outcome, plan);
	open_conf(&playing);
	play_all(&playing);
	close(playing.conf);
	outcome->stopped = is_over(&playing) && !playing.is_hopeless;
	words = outcome->stopped ? NULL : outage_obstacle(outcome);
	if (!words)
		return true;
	snprintf(why, why_size, "%s", words);
	outcome_free(outcome);
	return false;
}
