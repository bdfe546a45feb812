#include "sim/world/totem/join_checks.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/node_overrides.h"
#include "sim/world/conf_files.h"

#define MESSAGE_START "Received config version ("

static uint64_t running_version(const struct world *world, uint32_t node)
{
	return conf_file_version(world, node, node_of(world, node)->running_config);
}

static bool has_older_file(const struct world *world, uint32_t node)
{
	for (uint32_t other = 0; other < world->node_count; other++)
		if (node_of(world, other)->boots && running_version(world, other) > running_version(world, node))
			return true;
	return false;
}

/* A real daemon may be wrong, or a program may have edited a file. The checker decides that. */
static void warn_of_version(struct world *world, uint32_t node, const char *message, size_t size)
{
	char *text = text_format(
		has_older_file(world, node)
			? "node %u exits at its first ring with other nodes, because its corosync.conf is "
			  "older: \"%.*s\". Copy the current file to it, and start it again"
			: "node %u exits, although the scenario gives no node a newer corosync.conf: \"%.*s\"",
		world->scenario->nodes[node].nodeid, (int)size, message);

	observe_node(world, OBSERVE_REMARK, NONE, 0, text);
	free(text);
}

/* corosync.conf(5), config_version: only the first ring with others counts, not a merge after a split. */
void join_check_version(struct world *world, uint32_t node)
{
	const uint32_t slot = node_of(world, node)->ring, count = ring_of(world, slot)->member_count;
	uint64_t own, highest = 0;
	char *message;

	if (count < 2)
		return;
	node_of(world, node)->checks_version = 0;
	own = running_version(world, node);
	for (uint32_t i = 0; i < count; i++) {
		uint64_t version = running_version(world, ring_members(world, slot)[i]);

		highest = version > highest ? version : highest;
	}
	if (!own || own == highest)
		return;
	message = text_format(MESSAGE_START "%" PRIu64 ") is different than my config version (%" PRIu64 ")! Exiting",
			      highest, own);
	warn_of_version(world, node, message, strlen(message));
	free(message);
	daemon_stop_now(world, node);
}

bool join_check_log(struct world *world, uint32_t node, const char *line, size_t size)
{
	const char *message = size ? memmem(line, size, MESSAGE_START, strlen(MESSAGE_START)) : NULL;

	if (!message || !world->scenario->daemons || node >= world->node_count || !node_of(world, node)->up)
		return false;
	warn_of_version(world, node, message, size - (size_t)(message - line));
	node_of(world, node)->leaving = LEAVES;
	return true;
}

void join_warn_of_islands(struct world *world, const struct step *step)
{
	const struct scenario *scenario = world->scenario;

	for (uint32_t i = 0; step->verb == VERB_START && i < step->nodes.count; i++) {
		const uint32_t node = step->nodes.index[i];
		char *text;

		if (!scenario->nodes[node].island || !node_of(world, node)->up)
			continue;
		text = text_format("node %u cannot join the cluster: %s", scenario->nodes[node].nodeid,
				   island_reason(scenario, node));
		observe_node(world, OBSERVE_REMARK, NONE, 0, text);
		free(text);
	}
}
