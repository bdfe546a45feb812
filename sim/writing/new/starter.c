/*
 * A story is a list of steps with a place for what each expects. It is run without that; what is seen then is filled in.
 */
#include "sim/writing/new/starter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/votequorum.h"
#include "sim/base/ensure.h"
#include "sim/base/yaml_text.h"
#include "sim/writing/new/sketch.h"
#include "sim/stage/run.h"

#define NODES_TRIED 8u                    /* one by one; of more the first */
#define STEPS_MAX (2u * NODES_TRIED + 2u) /* of a story */

struct first_story {
	const char *name;
	char description[256];
	uint32_t count;
	char *steps[STEPS_MAX];   /* "crash: db1"; owned */
	char *expects[STEPS_MAX]; /* "{all: true}"; owned; NULL: not run yet, or no node is up */
};

/* ---- steps ---- */

static void put_node(const struct scenario *cluster, uint32_t node, FILE *to)
{
	if (cluster->nodes[node].called)
		yaml_put_text(cluster->nodes[node].called, to);
	else
		fprintf(to, "%u", cluster->nodes[node].nodeid);
}

static FILE *open_step(struct first_story *story, size_t *size)
{
	FILE *to = open_memstream(&story->steps[story->count++], size);

	ALWAYS_GETS(to != NULL);
	return to;
}

static void add_to_story(struct first_story *story, const char *text)
{
	size_t size;
	FILE *to = open_step(story, &size);

	fputs(text, to);
	ALWAYS_GETS(fclose(to) == 0);
}

static void add_about(struct first_story *story, const struct scenario *cluster, const char *verb, uint32_t node)
{
	size_t size;
	FILE *to = open_step(story, &size);

	fprintf(to, "%s: ", verb);
	put_node(cluster, node, to);
	ALWAYS_GETS(fclose(to) == 0);
}

static uint32_t tried(const struct scenario *cluster)
{
	return cluster->node_count < NODES_TRIED ? cluster->node_count : NODES_TRIED;
}

static void each_node(struct first_story *story, const struct scenario *cluster, const char *goes)
{
	add_to_story(story, "start: all");
	for (uint32_t node = 0; node < tried(cluster); node++) {
		add_about(story, cluster, goes, node);
		add_about(story, cluster, "start", node);
	}
}

static void split_cluster(struct first_story *story, const struct scenario *cluster)
{
	uint32_t half = (cluster->node_count + 1) / 2;
	size_t size;
	FILE *to;

	add_to_story(story, "start: all");
	to = open_step(story, &size);
	fputs("partition: [[", to);
	for (uint32_t node = 0; node < cluster->node_count; node++) {
		fputs(node == half ? "], [" : node ? ", " : "", to);
		put_node(cluster, node, to);
	}
	fputs("]]", to);
	ALWAYS_GETS(fclose(to) == 0);
	add_to_story(story, "heal: all");
}

static void lose_server(struct first_story *story, const struct scenario *cluster)
{
	add_to_story(story, "start: all");
	add_to_story(story, "crash: qnetd");
	add_about(story, cluster, "crash", cluster->node_count - 1);
	add_to_story(story, "start: qnetd");
	add_about(story, cluster, "start", cluster->node_count - 1);
}

/* Does a server vote? */
static bool has_server(const struct scenario *cluster)
{
	const struct vq_config *config = cluster->nodes[0].config;

	return config && config->device_model && strcmp(config->device_model, "net") == 0;
}

static uint32_t tell_stories(struct first_story stories[4], const struct scenario *cluster)
{
	const char *more = cluster->node_count > NODES_TRIED ? " Tried with the first eight." : "";
	uint32_t count = 0;

	stories[count] = (struct first_story){.name = "each-node-lost"};
	(void)snprintf(stories[count].description, sizeof stories->description,
		       "One node after the other loses power and comes back.%s", more);
	each_node(&stories[count++], cluster, "crash");
	stories[count] = (struct first_story){.name = "rolling-reboot"};
	(void)snprintf(stories[count].description, sizeof stories->description,
		       "Updates: one node after the other is stopped cleanly and started again.%s", more);
	each_node(&stories[count++], cluster, "stop");
	if (cluster->node_count > 1) {
		stories[count] = (struct first_story){
			.name = "split", .description = "The network splits the cluster in two, and is mended."};
		split_cluster(&stories[count++], cluster);
	}
	if (has_server(cluster)) {
		stories[count] = (struct first_story){
			.name = "server-lost",
			.description = "The server of the quorum device fails, and a node while it is away."};
		lose_server(&stories[count++], cluster);
	}
	return count;
}

/* ---- text ---- */

static char *write_stories(const struct starter_request *first, const struct first_story *stories, uint32_t count,
			   const struct run_result *results)
{
	char *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	fputs("# First scenarios for this cluster. What they expect is what the file leads to today: check that it "
	      "is what\n"
	      "# you want. When one fails later, a change of the file has changed it.\n",
	      to);
	for (uint32_t i = 0; i < count; i++) {
		if (i)
			fputs("---\n", to);
		sketch_put_hazards(results ? &results[i] : NULL, to);
		fprintf(to, "scenario: %s\ndescription: \"%s\"\n", stories[i].name, stories[i].description);
		sketch_put_findings(results ? &results[i] : NULL, to);
		fputs("cluster: {corosync_conf: ", to);
		yaml_put_text(first->conf, to);
		fputs("}\nsteps:\n", to);
		for (uint32_t k = 0; k < stories[i].count; k++) {
			fprintf(to, "  - %s\n", stories[i].steps[k]);
			if (stories[i].expects[k])
				fprintf(to, "    expect: {quorate: %s}\n", stories[i].expects[k]);
		}
	}
	ALWAYS_GETS(fclose(to) == 0);
	return text;
}

/* ---- what is seen ---- */

static int quorate(const struct world_view *view, uint32_t node)
{
	struct vq_info info;

	if (view->getinfo(view->world, node, 0, &info) != VQ_OK)
		return -1; /* it is down */
	return (info.flags & VQ_INFO_QUORATE) != 0;
}

struct first_seen {
	const struct scenario *cluster;
	struct first_story *story;
};

static void see_first_run(void *ctx, const struct world_view *view, const struct observation *observation)
{
	const struct first_seen *seen = ctx;
	uint32_t count[2] = {0}, node_count = seen->cluster->node_count;
	const char *between = "{";
	size_t size;
	FILE *to;

	if (observation->kind != OBSERVE_STEP_END)
		return;
	for (uint32_t node = 0; node < node_count; node++)
		if (quorate(view, node) >= 0)
			count[quorate(view, node)]++;
	if (!count[0] && !count[1])
		return;
	to = open_memstream(&seen->story->expects[observation->step], &size);
	ALWAYS_GETS(to != NULL);
	if (!count[0] || !count[1])
		fprintf(to, "{all: %s", count[1] ? "true" : "false");
	for (uint32_t node = 0; node < node_count && count[0] && count[1]; node++) {
		if (quorate(view, node) < 0)
			continue;
		fputs(between, to);
		put_node(seen->cluster, node, to);
		fputs(quorate(view, node) ? ": true" : ": false", to);
		between = ", ";
	}
	fputc('}', to);
	ALWAYS_GETS(fclose(to) == 0);
}

/* Runs each story of the text. */
static int run_stories(const struct starter_request *first, const char *text, struct first_story *stories,
		       struct run_result *results, struct scenario_set *set, char *message, size_t message_size)
{
	const struct run_options options = {0};

	if (scenario_parse(text, strlen(text), first->path, set, message, message_size) != 0)
		return -1;
	for (uint32_t i = 0; i < set->count; i++) {
		struct first_seen seen = {first->cluster, &stories[i]};
		struct run *run = run_begin(&set->scenarios[i], &options, &results[i]);

		if (!stories[i].expects[0])
			stage_observe(run_stage(run), (struct observer){.ctx = &seen, .observe = see_first_run});
		while (run_advance(run))
			;
		run_end(run);
	}
	return 0;
}

char *starter_write(const struct starter_request *first, char *message, size_t message_size)
{
	struct first_story stories[4];
	struct run_result results[4] = {0};
	struct scenario_set set;
	uint32_t count = tell_stories(stories, first->cluster);
	char *bare = write_stories(first, stories, count, NULL), *text = NULL;

	if (run_stories(first, bare, stories, results, &set, message, message_size) == 0) {
		text = write_stories(first, stories, count, results);
		for (uint32_t i = 0; i < count; i++)
			run_result_free(&results[i]);
		scenario_free(&set);
	}
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < stories[i].count; k++) {
			free(stories[i].steps[k]);
			free(stories[i].expects[k]);
		}
	free(bare);
	return text;
}
