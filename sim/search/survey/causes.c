#include "sim/search/survey/causes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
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
	char *text;
	size_t size;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	put_setting(scenario, key, to);
	fclose(to);
	return text;
}

char *cause_expand(const struct scenario *scenario, const char *text)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz_";
	char *expanded;
	size_t size;
	FILE *to = open_memstream(&expanded, &size);

	ALWAYS_GETS(to != NULL);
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
	fclose(to);
	return expanded;
}

/* ---- hazards ---- */

static const struct {
	const char *brief, *says, *advice;
} hazards[HAZARD_COUNT] = {
	[0] = {"a quorum of more than 255",
	       "Quorum is more than 255, and corosync 3.1.7 keeps the last 8 bits of it.",
	       "Give the nodes fewer votes."},
	[HAZARD_LAST_MAN] = {"@last_man_standing without wait_for_all",
			     "@last_man_standing without wait_for_all: nodes that were lost meet again, and are "
			     "quorate without the others. votequorum(5): \"It is essential to enable WFA when using "
			     "LMS in High Availability clusters.\"",
			     "Write wait_for_all: 1 into the quorum section, and look at this page again: it helps "
			     "against some of these ways only."},
	[HAZARD_DOWNSCALE] = {"@allow_downscale",
			      "@allow_downscale lowers quorum when a node is stopped cleanly. votequorum(5): \"THIS "
			      "FEATURE IS INCOMPLETE AND CURRENTLY UNSUPPORTED.\"",
			      "Remove @allow_downscale."},
	[HAZARD_TWO_NODE] = {"@two_node",
			     "@two_node: each of the two nodes goes on alone when it does not reach the other. "
			     "votequorum(5): \"quorum is set artificially to 1\".",
			     "Have fencing that works on both nodes, with a delay on one of them, or a third vote: a "
			     "node or a quorum device."},
	[HAZARD_FILES_DIFFER] =
		{"configurations that differ between the nodes",
		 "The nodes' configurations differ. votequorum(5) wants the same values on all nodes.",
		 "Make corosync.conf the same on all nodes."},
	[HAZARD_ADMINISTRATOR] = {"an administrator's command on one side",
				  "An administrator lowered expected votes, or cancelled wait_for_all, on one side.",
				  "Do so only when the other nodes are known to be down."},
	[HAZARD_STORED] = {"expected votes that were stored",
			   "@expected_votes_tracking keeps a value larger than the cluster that is left. "
			   "votequorum(5): the file \"can be deleted if you really do need to reduce the expected "
			   "votes\".",
			   "Delete ev_tracking on the nodes that are left."},
	[HAZARD_DEVICE] =
		{"a quorum device that votes on both sides",
		 "The quorum device votes on both sides. votequorum lets it; corosync-qnetd gives its vote to one "
		 "part only with ffsplit.",
		 "See that no other cluster of the same cluster_name uses the device's server."},
	[HAZARD_EXPECTED_VOTES] =
		{"@expected_votes, which is less than the votes of the nodes",
		 "@expected_votes is less than the votes of the nodes: nodes that start without the "
		 "others take too few votes for a majority. votequorum(5): \"the "
		 "quorum.expected_votes value will override the one calculated from the nodelist\".",
		 "Remove @expected_votes. corosync counts the votes in the nodelist by itself."},
	[HAZARD_TWO_NODE_OF_MORE] =
		{"@two_node, which is for clusters of two nodes",
		 "@two_node in a cluster of more than two nodes: one or two of them are quorate by "
		 "themselves. votequorum(5) has it for the \"two node cluster\": \"quorum is set "
		 "artificially to 1\".",
		 "Remove @two_node."},
	[HAZARD_WAITS_ALONE] =
		{"@wait_for_all with a quorum device",
		 "@wait_for_all with a quorum device: a node that starts waits until it has seen all, while the "
		 "device keeps the others quorate. votequorum(5): \"quorate for the first time only after all nodes "
		 "have been visible at least once at the same time\".",
		 "Start all nodes, or remove @wait_for_all: with ffsplit the device's server keeps a split cluster "
		 "from being quorate twice."},
	[HAZARD_DEVICE_UNSEEN] = {"a quorum device's votes, which a node that starts does not expect",
				  "A node that starts does not expect the quorum device's votes before it has seen "
				  "them, and is quorate "
				  "with fewer votes than the others on its ring.",
				  "Have the quorum device vote on all nodes: see that its server runs."},
	[HAZARD_UNEVEN_TIE] =
		{"@auto_tie_breaker among nodes of different votes",
		 "@auto_tie_breaker among nodes of different votes: a part with fewer votes than the "
		 "rest can pass for one half. votequorum(5) speaks of halves \"assuming each node has 1 "
		 "vote\".",
		 "Give each node one vote (remove @quorum_votes), or remove @auto_tie_breaker."},
};

/* Its server gives the vote to several parts by itself: only ffsplit never does. */
static const char device_says[] =
	"The quorum device votes on both sides: its server does so with @algorithm, when parts of "
	"the cluster meet that it has judged one by one.";
static const char device_advice[] = "Use algorithm: ffsplit with votes: 1, which gives the vote to one part only.";

static bool is_servers_doing(const struct scenario *scenario, uint32_t hazard)
{
	const char *algorithm = scenario->conf ? scenario->conf->device.algorithm : NULL;

	return hazard == HAZARD_DEVICE && algorithm && strcmp(algorithm, "ffsplit") != 0;
}

char *hazard_brief(const struct scenario *scenario, uint32_t hazard)
{
	return cause_expand(scenario, hazards[hazard].brief ? hazards[hazard].brief : "");
}

char *hazard_says(const struct scenario *scenario, uint32_t hazard)
{
	if (is_servers_doing(scenario, hazard))
		return cause_expand(scenario, device_says);
	return cause_expand(scenario, hazards[hazard].says ? hazards[hazard].says : "");
}

char *hazard_advice(const struct scenario *scenario, uint32_t hazard)
{
	if (is_servers_doing(scenario, hazard))
		return cause_expand(scenario, device_advice);
	return cause_expand(scenario, hazards[hazard].advice ? hazards[hazard].advice : "");
}
