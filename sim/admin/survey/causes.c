#include "sim/admin/survey/causes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"

/* ---- settings ---- */

/* "quorum_votes (lines 9, 14)": of nodes that do not have one vote. */
static void put_votes(const struct scenario *scenario, FILE *to)
{
	const struct vq_config *config = scenario->nodes[0].config;
	uint32_t lines = 0, told = 0;

	fputs("quorum_votes", to);
	for (uint32_t tell = 0; tell <= 1; tell++)
		for (uint32_t i = 0; scenario->conf && i < config->node_count; i++) {
			uint32_t line = config->nodes[i].votes != 1 ? scenario->conf->votes_lines[i] : 0;

			if (tell && line)
				fprintf(to, "%s%u", told++ ? ", " : lines > 1 ? " (lines " : " (line ", line);
			lines += !tell && line;
		}
	fputs(told ? ")" : "", to);
}

/* The votes are those of the device: a node's own are quorum_votes. */
static const struct conf_key *key_named(const char *name)
{
	const struct conf_key *named = NULL;

	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (key->kind != CONF_TEXT && strcmp(key->name, name) == 0)
			named = key;
	return named;
}

static void put_setting(const struct scenario *scenario, const char *name, FILE *to)
{
	const struct vq_config *config = scenario->nodes[0].config;
	const struct conf_key *key = key_named(name);
	uint32_t line;

	if (strcmp(name, "quorum_votes") == 0) {
		put_votes(scenario, to);
		return;
	}
	if (strcmp(name, "algorithm") == 0) {
		fprintf(to, "algorithm%s%s", scenario->conf && scenario->conf->device.algorithm ? ": " : "",
			scenario->conf && scenario->conf->device.algorithm ? scenario->conf->device.algorithm : "");
		return;
	}
	fputs(name, to);
	if (!key || !conf_is_set(config, key))
		return;
	fprintf(to, ": %u", conf_number(key, config));
	line = scenario->conf ? conf_line(scenario->conf, key->bit) : 0;
	if (line)
		fprintf(to, " (line %u)", line);
}

char *cause_setting(const struct scenario *scenario, const char *key)
{
	struct text_stream stream;

	put_setting(scenario, key, text_open(&stream));
	return text_close(&stream);
}

char *cause_expand(const struct scenario *scenario, const char *text)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz_";
	struct text_stream stream;
	FILE *to = text_open(&stream);

	while (*text) {
		size_t plain = strcspn(text, "@"), length;
		char name[32];

		fwrite(text, 1, plain, to);
		text += plain;
		if (!*text)
			break;
		length = strspn(++text, letters);
		ALWAYS(length < sizeof name);
		memcpy(name, text, length);
		name[length] = 0;
		put_setting(scenario, name, to);
		text += length;
	}
	return text_close(&stream);
}

/* ---- hazards ---- */

static const struct {
	const char *brief, *says;
} hazards[HAZARD_COUNT] = {
	[0] = {"a quorum of more than 255", "Quorum exceeds 255, and corosync 3.1.7 keeps only its lowest 8 bits."},
	[HAZARD_LAST_MAN] = {"@last_man_standing without wait_for_all",
			     "@last_man_standing without wait_for_all: nodes that were lost can rejoin each other "
			     "and become quorate without the rest. votequorum(5): \"It is essential to enable WFA "
			     "when using LMS in High Availability clusters.\""},
	[HAZARD_DOWNSCALE] = {"@allow_downscale",
			      "@allow_downscale lowers quorum when a node is stopped cleanly. votequorum(5): \"THIS "
			      "FEATURE IS INCOMPLETE AND CURRENTLY UNSUPPORTED.\""},
	[HAZARD_TWO_NODE] = {"@two_node", "@two_node: each node stays quorate when it cannot reach the other. "
					  "votequorum(5): \"quorum is set artificially to 1\"."},
	[HAZARD_FILES_DIFFER] =
		{"configurations that differ between the nodes",
		 "The nodes' configurations differ. votequorum(5) requires the same values on all nodes."},
	[HAZARD_ADMINISTRATOR] =
		{"an administrator's command in one partition",
		 "An administrator lowered expected votes, or cancelled wait_for_all, in one partition."},
	[HAZARD_STORED] =
		{"stored expected votes",
		 "@expected_votes_tracking keeps a value that is larger than the remaining cluster. votequorum(5): "
		 "the file \"can be deleted if you really do need to reduce the expected votes\"."},
	[HAZARD_DEVICE] = {"a quorum device that votes in both partitions",
			   "The quorum device votes in both partitions. votequorum allows this, and only with "
			   "ffsplit does corosync-qnetd restrict its vote to one partition."},
	[HAZARD_EXPECTED_VOTES] =
		{"@expected_votes, which is less than the votes of the nodes",
		 "@expected_votes is less than the votes of the nodes, so nodes that start without the others "
		 "mistake too few votes for a majority. votequorum(5): \"the quorum.expected_votes value will "
		 "override the one calculated from the nodelist\"."},
	[HAZARD_TWO_NODE_OF_MORE] =
		{"@two_node, which is meant for two-node clusters",
		 "@two_node in a cluster of more than two nodes makes any one or two of them quorate on their own. "
		 "votequorum(5) intends it for the \"two node cluster\": \"quorum is set artificially to 1\"."},
	[HAZARD_WAITS_ALONE] =
		{"@wait_for_all with a quorum device",
		 "@wait_for_all with a quorum device: a starting node waits until it has seen all nodes, while the "
		 "device keeps the others quorate. votequorum(5): \"quorate for the first time only after all nodes "
		 "have been visible at least once at the same time\"."},
	[HAZARD_DEVICE_UNSEEN] = {"a quorum device's votes, which a starting node does not expect",
				  "A starting node does not expect the quorum device's votes until it has seen them, "
				  "so it becomes quorate with fewer votes than the other members need."},
	[HAZARD_UNEVEN_TIE] =
		{"@auto_tie_breaker with unequal votes",
		 "@auto_tie_breaker with unequal votes: a partition with fewer votes than the rest can count as one "
		 "half. votequorum(5) describes halves \"assuming each node has 1 vote\"."},
};

/* Its server gives the vote to several parts by itself: only ffsplit never does. */
static const char device_says[] = "The quorum device votes in both partitions: with @algorithm, qnetd does this when "
				  "partitions merge that it has evaluated separately.";

static bool is_servers_doing(const struct scenario *scenario, uint32_t hazard)
{
	const char *algorithm = scenario->conf ? scenario->conf->device.algorithm : NULL;

	return hazard == HAZARD_DEVICE && algorithm && strcmp(algorithm, "ffsplit") != 0;
}

char *hazard_brief(const struct scenario *scenario, uint32_t hazard)
{
	if (is_servers_doing(scenario, hazard))
		return cause_expand(scenario, "@algorithm, with which the quorum device can vote in both partitions");
	return cause_expand(scenario, hazards[hazard].brief ? hazards[hazard].brief : "");
}

char *hazard_says(const struct scenario *scenario, uint32_t hazard)
{
	if (is_servers_doing(scenario, hazard))
		return cause_expand(scenario, device_says);
	return cause_expand(scenario, hazards[hazard].says ? hazards[hazard].says : "");
}
