#include "sim/world/services/access.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/log_flags.h"
#include "sim/world/services/cmap_map.h"

#define IMMEDIATE_DENIALS_MAX 200u
#define DENIAL_PAUSE_NS SCENARIO_MS

static void release_text(struct world *world, const struct node_access *access, uint32_t reference)
{
	if (reference && reference != access->on_disk && reference != access->in_force)
		pool_free(world, reference, strlen(pool_at(world, reference)) + 1);
}

void access_read_files(struct world *world, uint32_t node)
{
	struct node_access *access = access_of(world, node);
	const uint32_t before = access->in_force;

	access->in_force = access->on_disk;
	release_text(world, access, before);
}

/* Frees the text. It may move the block. */
static uint32_t store_text(struct world *world, char *text)
{
	const size_t size = strlen(text) + 1;
	uint32_t reference;

	world_reserve(world, 0, 2 * size + 64);
	reference = pool_take(world, size);
	memcpy(pool_at(world, reference), text, size);
	free(text);
	return reference;
}

/* Each id ends with a space, which `length` includes. */
static bool lists_id(const char *ids, const char *id, size_t length)
{
	for (const char *end; (end = strchr(ids, ' ')); ids = end + 1)
		if (strncmp(ids, id, length) == 0)
			return true;
	return false;
}

void access_drop_removed(struct world *world, uint32_t node)
{
	const struct node_access before = *access_of(world, node);
	const char *id;
	char *kept;
	uint32_t reference;

	if (!before.in_force || before.in_force == before.on_disk)
		return;
	id = pool_at(world, before.in_force);
	kept = allocate(strlen(id) + 1, 1);
	for (const char *end; (end = strchr(id, ' ')); id = end + 1)
		if (lists_id(pool_at(world, before.on_disk), id, (size_t)(end + 1 - id)))
			strncat(kept, id, (size_t)(end + 1 - id));
	reference = store_text(world, kept);
	access_of(world, node)->in_force = reference;
	release_text(world, access_of(world, node), before.in_force);
}

void access_input(struct world *world, const struct incoming *input)
{
	const uint32_t reference = store_text(world, input_text(input));
	struct node_access *access = access_of(world, input->node);
	const uint32_t before = access->on_disk;

	access->on_disk = reference;
	release_text(world, access, before);
	if (input->is_initial)
		access_read_files(world, input->node);
}

bool access_keys(const struct world *world, uint32_t node, struct key_list *list)
{
	const uint32_t reference = access_of(world, node)->in_force;
	char key[KEY_SIZE];

	if (!reference)
		return false;
	for (const char *id = pool_at(world, reference), *end; (end = strchr(id, ' ')); id = end + 1) {
		(void)snprintf(key, sizeof key, "uidgid.config.%.*s", (int)(end - id), id);
		list_u8(list, key, true);
	}
	return true;
}

static bool has_grant(const struct world *world, uint32_t node, const char *prefix, uint32_t id)
{
	const struct value value = map_get(world, node, key_name(prefix, id, ""));

	return value.type == VALUE_U8 && *(const uint8_t *)value.bytes == 1;
}

static bool is_privileged(const struct connection_counts *peer)
{
	return peer->uid == 0 || peer->gid == 0;
}

static void log_denial(struct world *world, uint32_t node, const struct connection_counts *peer)
{
	struct node_access *access = access_of(world, node);
	const uint64_t now_ns = state_of(world)->now_ns;
	char line[sizeof LOG_DENIED_TEXT + 24];

	if (access->denials < IMMEDIATE_DENIALS_MAX && now_ns - access->denied_ns >= DENIAL_PAUSE_NS)
		access->denials = 0;
	access->denials++;
	access->denied_ns = now_ns;
	(void)snprintf(line, sizeof line, LOG_DENIED_TEXT "%u:%u", peer->uid, peer->gid);
	observe_node(world, OBSERVE_LOG, node, 0, line);
}

bool access_check(struct world *world, uint32_t connection)
{
	const struct connection_counts peer = *connection_counts(world, connection);
	const uint32_t node = connection_of(world, connection)->node;

	if (is_privileged(&peer))
		return true;
	cmap_refresh(world, node);
	world_reserve_call(world);
	if (has_grant(world, node, "uidgid.uid.", peer.uid) ||
	    has_grant(world, node, "uidgid.config.uid.", peer.uid) ||
	    has_grant(world, node, "uidgid.gid.", peer.gid) || has_grant(world, node, "uidgid.config.gid.", peer.gid))
		return true;
	log_denial(world, node, &peer);
	return false;
}

bool access_is_retried_hot(const struct world *world, uint32_t connection)
{
	const struct node_access *access = access_of(world, connection_of(world, connection)->node);

	return access->denials >= IMMEDIATE_DENIALS_MAX &&
	       connection_of(world, connection)->phase == CONNECTION_PENDING &&
	       state_of(world)->now_ns - access->denied_ns < DENIAL_PAUSE_NS &&
	       !is_privileged(connection_counts(world, connection));
}
