/*
 * Each scenario is first run without expectations. The quorum state observed after each step then becomes its
 * expectation.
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

#define NODES_TRIED 8u                    /* larger clusters: only the first ones */
#define STEPS_MAX (2u * NODES_TRIED + 2u) /* per scenario */

struct starter_draft {
	const char *name;
	char description[256];
	uint32_t count;
	char *steps[STEPS_MAX];   /* "crash: db1"; owned */
	char *expects[STEPS_MAX]; /* "{all: true}"; owned; NULL: not run yet, or no node is up */
};

/* ---- steps ---- */

static void write_node(const struct scenario *cluster, uint32_t node, FILE *to)
{
	if (cluster->nodes[node].called)
		yaml_put_text(cluster->nodes[node].called, to);
	else
		fprintf(to, "%u", cluster->nodes[node].nodeid);
}

static FILE *open_step(struct starter_draft *draft, size_t *size)
{
	FILE *to = open_memstream(&draft->steps[draft->count++], size);

	ALWAYS_GETS(to != NULL);
	return to;
}

static void add_step(struct starter_draft *draft, const char *text)
{
	size_t size;
	FILE *to = open_step(draft, &size);

	fputs(text, to);
	ALWAYS_GETS(fclose(to) == 0);
}

static void add_node_step(struct starter_draft *draft, const struct scenario *cluster, const char *verb,
			  uint32_t node)
{
	size_t size;
	FILE *to = open_step(draft, &size);

	fprintf(to, "%s: ", verb);
	write_node(cluster, node, to);
	ALWAYS_GETS(fclose(to) == 0);
}

static uint32_t nodes_tried(const struct scenario *cluster)
{
	return cluster->node_count < NODES_TRIED ? cluster->node_count : NODES_TRIED;
}

static void each_node(struct starter_draft *draft, const struct scenario *cluster, const char *verb)
{
	add_step(draft, "start: all");
	for (uint32_t node = 0; node < nodes_tried(cluster); node++) {
		add_node_step(draft, cluster, verb, node);
		add_node_step(draft, cluster, "start", node);
	}
}

static void split_cluster(struct starter_draft *draft, const struct scenario *cluster)
{
	uint32_t half = (cluster->node_count + 1) / 2;
	size_t size;
	FILE *to;

	add_step(draft, "start: all");
	to = open_step(draft, &size);
	fputs("partition: [[", to);
	for (uint32_t node = 0; node < cluster->node_count; node++) {
		fputs(node == half ? "], [" : node ? ", " : "", to);
		write_node(cluster, node, to);
	}
	fputs("]]", to);
	ALWAYS_GETS(fclose(to) == 0);
	add_step(draft, "heal: all");
}

static void lose_server(struct starter_draft *draft, const struct scenario *cluster)
{
	add_step(draft, "start: all");
	add_step(draft, "crash: qnetd");
	add_node_step(draft, cluster, "crash", cluster->node_count - 1);
	add_step(draft, "start: qnetd");
	add_node_step(draft, cluster, "start", cluster->node_count - 1);
}

static bool has_quorum_server(const struct scenario *cluster)
{
	const struct vq_config *config = cluster->nodes[0].config;

	return config && config->device_model && strcmp(config->device_model, "net") == 0;
}

static uint32_t make_drafts(struct starter_draft drafts[4], const struct scenario *cluster)
{
	const char *note = cluster->node_count > NODES_TRIED ? " Only the first eight nodes are tested." : "";
	uint32_t count = 0;

	drafts[count] = (struct starter_draft){.name = "each-node-lost"};
	(void)snprintf(drafts[count].description, sizeof drafts->description,
		       "Each node in turn loses power and restarts.%s", note);
	each_node(&drafts[count++], cluster, "crash");
	drafts[count] = (struct starter_draft){.name = "rolling-reboot"};
	(void)snprintf(drafts[count].description, sizeof drafts->description,
		       "Rolling update: each node in turn is stopped cleanly and restarted.%s", note);
	each_node(&drafts[count++], cluster, "stop");
	if (cluster->node_count > 1) {
		drafts[count] = (struct starter_draft){
			.name = "split", .description = "The network splits the cluster in two, then heals."};
		split_cluster(&drafts[count++], cluster);
	}
	if (has_quorum_server(cluster)) {
		drafts[count] = (struct starter_draft){
			.name = "server-lost",
			.description = "The quorum server fails, and a node fails while it is down."};
		lose_server(&drafts[count++], cluster);
	}
	return count;
}

/* ---- text ---- */

static char *write_drafts(const struct starter_request *request, const struct starter_draft *drafts, uint32_t count,
			  const struct run_result *results)
{
	char *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	fputs("# Starter scenarios for this cluster. The expectations record how the configuration behaves today: "
	      "check that\n"
	      "# this is what you want. If one fails later, a configuration change has altered the behaviour.\n",
	      to);
	for (uint32_t i = 0; i < count; i++) {
		if (i)
			fputs("---\n", to);
		sketch_put_hazards(results ? &results[i] : NULL, to);
		fprintf(to, "scenario: %s\ndescription: \"%s\"\n", drafts[i].name, drafts[i].description);
		sketch_put_findings(results ? &results[i] : NULL, to);
		fputs("cluster: {corosync_conf: ", to);
		yaml_put_text(request->conf, to);
		fputs("}\nsteps:\n", to);
		for (uint32_t k = 0; k < drafts[i].count; k++) {
			fprintf(to, "  - %s\n", drafts[i].steps[k]);
			if (drafts[i].expects[k])
				fprintf(to, "    expect: {quorate: %s}\n", drafts[i].expects[k]);
		}
	}
	ALWAYS_GETS(fclose(to) == 0);
	return text;
}

/* ---- observing the runs ---- */

static int quorate(const struct world_view *view, uint32_t node)
{
	struct vq_info info;

	if (view->getinfo(view->world, node, 0, &info) != VQ_OK)
		return -1; /* the node is down */
	return (info.flags & VQ_INFO_QUORATE) != 0;
}

struct starter_observer {
	const struct scenario *cluster;
	struct starter_draft *draft;
};

static void record_expectation(void *ctx, const struct world_view *view, const struct observation *observation)
{
	const struct starter_observer *observer = ctx;
	uint32_t count[2] = {0}, node_count = observer->cluster->node_count;
	const char *separator = "{";
	size_t size;
	FILE *to;

	if (observation->kind != OBSERVE_STEP_END)
		return;
	for (uint32_t node = 0; node < node_count; node++)
		if (quorate(view, node) >= 0)
			count[quorate(view, node)]++;
	if (!count[0] && !count[1])
		return;
	to = open_memstream(&observer->draft->expects[observation->step], &size);
	ALWAYS_GETS(to != NULL);
	if (!count[0] || !count[1])
		fprintf(to, "{all: %s", count[1] ? "true" : "false");
	for (uint32_t node = 0; node < node_count && count[0] && count[1]; node++) {
		if (quorate(view, node) < 0)
			continue;
		fputs(separator, to);
		write_node(observer->cluster, node, to);
		fputs(quorate(view, node) ? ": true" : ": false", to);
		separator = ", ";
	}
	fputc('}', to);
	ALWAYS_GETS(fclose(to) == 0);
}

/* Runs every scenario of `text`, and fills in the drafts' expectations. */
static int run_drafts(const struct starter_request *request, const char *text, struct starter_draft *drafts,
		      struct run_result *results, struct scenario_set *set, char *message, size_t message_size)
{
	const struct run_options options = {0};

	if (scenario_parse(text, strlen(text), request->path, set, message, message_size) != 0)
		return -1;
	for (uint32_t i = 0; i < set->count; i++) {
		struct starter_observer observer = {request->cluster, &drafts[i]};
		struct run *run = run_begin(&set->scenarios[i], &options, &results[i]);

		if (!drafts[i].expects[0])
			stage_observe(run_stage(run),
				      (struct observer){.ctx = &observer, .observe = record_expectation});
		while (run_advance(run))
			;
		run_end(run);
	}
	return 0;
}

char *starter_write(const struct starter_request *request, char *message, size_t message_size)
{
	struct starter_draft drafts[4];
	struct run_result results[4] = {0};
	struct scenario_set set;
	uint32_t count = make_drafts(drafts, request->cluster);
	char *bare = write_drafts(request, drafts, count, NULL), *text = NULL;

	if (run_drafts(request, bare, drafts, results, &set, message, message_size) == 0) {
		text = write_drafts(request, drafts, count, results);
		for (uint32_t i = 0; i < count; i++)
			run_result_free(&results[i]);
		scenario_free(&set);
	}
	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < drafts[i].count; k++) {
			free(drafts[i].steps[k]);
			free(drafts[i].expects[k]);
		}
	free(bare);
	return text;
}
