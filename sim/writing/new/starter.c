/* Each scenario expects all nodes to be quorate after each step, which is then corrected as by `run --update`. */
#include "sim/writing/new/starter.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "core/votequorum.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/conf/totem_options.h"
#include "sim/writing/new/sketch.h"

#define NODES_TRIED 8u /* larger clusters: only the first ones */
#define EXPECTS_QUORUM "\n    expect: {quorate: true}\n"

static void write_node(const struct scenario *cluster, uint32_t node, FILE *to)
{
	if (cluster->nodes[node].called)
		yaml_put_text(cluster->nodes[node].called, to);
	else
		fprintf(to, "%u", cluster->nodes[node].nodeid);
}

static void write_node_step(const struct scenario *cluster, const char *verb, uint32_t node, FILE *to)
{
	fprintf(to, "  - %s: ", verb);
	write_node(cluster, node, to);
	fputs(cluster->node_count > 1 || strcmp(verb, "start") == 0 ? EXPECTS_QUORUM : "\n", to);
}

static void each_node(const struct scenario *cluster, const char *verb, FILE *to)
{
	for (uint32_t node = 0; node < cluster->node_count && node < NODES_TRIED; node++) {
		write_node_step(cluster, verb, node, to);
		write_node_step(cluster, "start", node, to);
	}
}

static void split_cluster(const struct scenario *cluster, FILE *to)
{
	fputs("  - partition: [[", to);
	for (uint32_t node = 0; node < cluster->node_count; node++) {
		fputs(node == (cluster->node_count + 1) / 2 ? "], [" : node ? ", " : "", to);
		write_node(cluster, node, to);
	}
	fputs("]]" EXPECTS_QUORUM "  - heal: all" EXPECTS_QUORUM, to);
}

static void lose_server(const struct scenario *cluster, FILE *to)
{
	fputs("  - crash: qnetd" EXPECTS_QUORUM, to);
	write_node_step(cluster, "crash", cluster->node_count - 1, to);
	fputs(cluster->node_count > 1 ? "  - start: qnetd" EXPECTS_QUORUM : "  - start: qnetd\n", to);
	write_node_step(cluster, "start", cluster->node_count - 1, to);
}

static bool has_quorum_server(const struct scenario *cluster)
{
	const struct vq_config *config = cluster->nodes[0].config;

	return config && config->device_model && strcmp(config->device_model, "net") == 0;
}

struct starter {
	const char *name, *description;
	bool applies;
	const char *verb; /* for each node in turn; NULL: write_steps */
	void (*write_steps)(const struct scenario *cluster, FILE *to);
};

static bool write_starter(const struct starter_request *request, const struct starter *starter, FILE *file,
			  char *message, size_t message_size)
{
	struct text_stream draft;
	FILE *to = text_open(&draft);
	char *text;

	fprintf(to, "scenario: %s\ndescription: \"%s%s\"\ncluster: {corosync_conf: ", starter->name,
		starter->description,
		starter->verb && request->cluster->node_count > NODES_TRIED
			? " Only the first eight nodes are tested."
			: "");
	yaml_put_text(request->conf, to);
	fputs("}\nsteps:\n  - start: all" EXPECTS_QUORUM, to);
	if (starter->verb)
		each_node(request->cluster, starter->verb, to);
	else
		starter->write_steps(request->cluster, to);
	text = sketch_fill_in(text_close(&draft), request->path, message, message_size);
	free(draft.text);
	if (!text)
		return false;
	fputs(text, file);
	free(text);
	return true;
}

char *starter_write(const struct starter_request *request, char *message, size_t message_size)
{
	const struct starter starters[] = {
		{"each-node-lost", "Each node in turn loses power and restarts.", true, "crash", NULL},
		{"rolling-reboot", "Rolling update: each node in turn is stopped cleanly and restarted.", true,
		 "stop", NULL},
		{"split", "The network splits the cluster in two, then heals.", request->cluster->node_count > 1,
		 NULL, split_cluster},
		{"server-lost", "The quorum server fails, and a node fails while it is down.",
		 has_quorum_server(request->cluster), NULL, lose_server},
	};
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs("# Starter scenarios for this cluster. The expectations record how the configuration behaves today: "
	      "check that\n"
	      "# this is what you want. If one fails later, a configuration change has altered the behaviour.\n",
	      to);
	fprintf(to, "# The transport is %s, as the corosync.conf selects.\n",
		totem_transport_names[scenario_transport(request->cluster)]);
	for (size_t i = 0; i < countof(starters); i++) {
		if (!starters[i].applies)
			continue;
		fputs(i ? "---\n" : "", to);
		if (!write_starter(request, &starters[i], to, message, message_size)) {
			free(text_close(&stream));
			return NULL;
		}
	}
	return text_close(&stream);
}
