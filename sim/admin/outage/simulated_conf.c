#include "sim/admin/outage/simulated_conf.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/cib/cib_values.h"
#include "sim/cib/location_rules.h"
#include "sim/cib/rewrite.h"
#include "sim/conf/conf.h"

/* ---- the nodes ---- */

static int compare_ids(const void *a, const void *b)
{
	const struct cib_node *one = a, *other = b;

	return one->id != other->id ? (one->id > other->id) - (one->id < other->id) : strcmp(one->name, other->name);
}

static uint32_t nodes_of_cib(struct reading *reading, const struct cib *cib, struct cib_node *nodes)
{
	uint32_t count = 0;

	for (const struct cib_element *at = cib_first_in(cib, "nodes"); at != NULL; at = at->next) {
		if (strcmp(cib_get(at, "type"), "remote") == 0)
			continue;
		if (count == OUTAGE_NODES_MAX)
			mistake(reading, (struct position){at->line, 0}, "--cib supports at most %u nodes",
				OUTAGE_NODES_MAX);
		nodes[count++] =
			(struct cib_node){(uint32_t)strtoul(cib_get(at, "id"), NULL, 10), cib_get(at, "uname")};
	}
	qsort(nodes, count, sizeof *nodes, compare_ids);
	return count;
}

uint32_t simulated_nodes(struct reading *reading, const struct scenario *cluster, struct cib *cib,
			 struct cib_node *nodes)
{
	const uint32_t count = cluster->conf && !cluster->conf->node_count ? nodes_of_cib(reading, cib, nodes) : 0;

	if (count) {
		cib_note(reading, cib, CIB_CHANGED, "no-nodelist", "", 0,
			 "corosync.conf has no nodelist, so the nodes are those of the CIB.");
		return count;
	}
	for (uint32_t i = 0; i < cluster->node_count; i++)
		nodes[i] = (struct cib_node){cluster->nodes[i].nodeid, cluster->nodes[i].name};
	return cluster->node_count;
}

/* ---- a file of corosync 3 ---- */

/* The node whose section begins in this line, or -1. The file's order is not the cluster's, which is by id. */
static int node_at_line(const struct scenario *cluster, uint32_t line)
{
	for (uint32_t i = 0; cluster->conf && i < cluster->conf->node_count; i++)
		if (cluster->conf->node_lines[i] == line)
			return scenario_node_index(cluster, cluster->conf->nodes[i].nodeid);
	return -1;
}

/* The user's corosync.conf, with node names added from the CIB, and wait_for_all turned on if `waits`. */
static const char *rewrite_conf(struct reading *reading, const struct scenario *cluster, const struct cib_node *nodes,
				bool waits)
{
	const char *line = cluster->conf->text, *text = "";

	for (uint32_t number = 1; *line; number++) {
		size_t length = strcspn(line, "\n");
		int i = node_at_line(cluster, number);

		if (!waits || number != conf_line(cluster->conf, VQ_KEY_WAIT_FOR_ALL))
			text = take_format(reading, "%s%.*s\n", text, (int)length, line);
		if (i >= 0 && nodes[i].name &&
		    (!cluster->nodes[i].name || strcmp(nodes[i].name, cluster->nodes[i].name) != 0))
			text = take_format(reading, "%s        name: %s\n", text, nodes[i].name);
		if (waits && number == cluster->conf->provider_line)
			text = take_format(reading, "%s    wait_for_all: 1\n", text);
		line += length + (line[length] == '\n');
	}
	return text;
}

/* ---- a file of corosync 2, which corosync 3 would refuse ---- */

struct conf_translation {
	const struct conf *conf;
	const struct cib_node *nodes; /* with their original ids */
	uint32_t count;
	bool waits;
	FILE *to;
};

/* The section's first key after `line`, or NULL. section: "quorum." */
static const struct conf_value *next_key(const struct conf_map *map, const char *section, uint32_t line)
{
	const struct conf_value *next = NULL;

	for (const struct conf_value *at = map->slots; at < map->slots + map->room; at++)
		if (at->path && strncmp(at->path, section, strlen(section)) == 0 &&
		    !strchr(at->path + strlen(section), '.') && at->line > line && (!next || at->line < next->line))
			next = at;
	return next;
}

/* Words such as "lowest" stay, and an id that no node has still names none. */
static void write_renumbered(const struct conf_translation *translation, const char *ids)
{
	for (char *end; *(ids += strspn(ids, " ")) >= '0' && *ids <= '9'; ids = end) {
		const unsigned long id = strtoul(ids, &end, 10);
		uint32_t node = 0;

		while (node < translation->count && translation->nodes[node].id != id)
			node++;
		fprintf(translation->to, " %u", node + 1);
	}
	fprintf(translation->to, "%s%s", *ids ? " " : "", ids);
}

/* Of totem only the timeouts and limits remain: the network and its encryption are the simulation's. */
static void open_section(const struct conf_translation *translation, const char *name, const char *section)
{
	const bool is_totem = strcmp(name, "totem") == 0;

	fprintf(translation->to, "%s {\n", name);
	for (const struct conf_value *at = NULL;
	     (at = next_key(&translation->conf->map, section, at ? at->line : 0)) != NULL;) {
		const char *key = at->path + strlen(section);

		if (is_totem && strcmp(key, "cluster_name") != 0 && (!at->is_number || strcmp(key, "nodeid") == 0))
			continue;
		if (translation->waits && strcmp(key, "wait_for_all") == 0)
			continue;
		fprintf(translation->to, "    %s:", key);
		if (strcmp(key, "auto_tie_breaker_node") == 0 || strcmp(key, "tie_breaker") == 0)
			write_renumbered(translation, at->text);
		else
			fprintf(translation->to, " %s", at->text);
		fputc('\n', translation->to);
	}
}

static void write_translation(const struct conf_translation *translation, const struct scenario *cluster)
{
	const struct conf *conf = translation->conf;
	FILE *to = translation->to;

	fputs("# Translated from a file of corosync 2.\n", to);
	open_section(translation, "totem", "totem.");
	fputs(conf_map_get(&conf->map, "totem.transport") ? "    transport: udpu\n}\n" : "}\n", to);
	open_section(translation, "quorum", "quorum.");
	fputs(translation->waits ? "    wait_for_all: 1\n" : "", to);
	if (conf_map_get(&conf->map, "quorum.device.model")) {
		open_section(translation, "device", "quorum.device.");
		open_section(translation, "net", "quorum.device.net.");
		fputs("}\n", to);
		open_section(translation, "heuristics", "quorum.device.heuristics.");
		fputs("}\n}\n", to);
	}
	fputs("}\nnodelist {\n", to);
	for (uint32_t i = 0; i < translation->count; i++) {
		uint32_t votes = conf_map_number(&conf->map, "quorum.votes", 1);

		for (uint32_t listed = 0; listed < conf->node_count; listed++)
			if (conf->nodes[listed].nodeid == cluster->nodes[i].nodeid)
				votes = conf->nodes[listed].votes;
		fprintf(to,
			"    node {\n        name: %s\n        nodeid: %u\n        quorum_votes: %u\n        "
			"ring0_addr: 192.0.2.%u\n    }\n",
			translation->nodes[i].name, i + 1, votes, i + 1);
	}
	fputs("}\n", to);
}

const char *simulated_conf(struct reading *reading, const struct scenario *cluster, struct cib *cib,
			   struct cib_node *nodes, uint32_t count, bool waits)
{
	struct text_stream stream;
	const char *text;

	if (strcmp(cluster->path, "-") == 0)
		mistake(reading, (struct position){0, 0},
			"--cib requires corosync.conf as a file, not on standard input");
	ALWAYS(cluster->conf != NULL);
	if (!cluster->conf->is_corosync2)
		return rewrite_conf(reading, cluster, nodes, waits);
	write_translation(&(struct conf_translation){cluster->conf, nodes, count, waits, text_open(&stream)},
			  cluster);
	text = take_owned(reading, text_close(&stream));
	for (uint32_t i = 0; i < count; i++)
		nodes[i].id = i + 1;
	cib_assign_node_ids(reading, cib, nodes, count);
	return text;
}
