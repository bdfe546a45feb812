/* libvotequorum's functions. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/yaml_text.h"
#include "sim/library/client_calls.h"
#include "sim/scenario/read/keys/extra_info_key.h"

#define QUOTED_NAME_SIZE (4 * DEVICE_NAME_SIZE + 4)

static struct library_handle handle_of(uint64_t handle)
{
	return (struct library_handle){handle, API_VOTEQUORUM};
}

/* The callback's pointer is not const, so it gets a copy. */
static void deliver_extra_info(const struct votequorum_model_data *data, uint64_t handle,
			       const struct vq_notification *event)
{
	const struct vq_extra_info info = vq_notification_extra_info(event);
	unsigned char bytes[VQ_EXTRA_INFO_MAX] = {0};

	data->extra_info(handle, event->context, info.nodeid, info.size, memcpy(bytes, info.bytes, info.size));
}

static void deliver(const struct connection_callbacks *all, uint64_t handle, const struct vq_notification *event,
		    uint32_t *lists)
{
	const struct votequorum_callbacks *callbacks = &all->votequorum.callbacks;
	struct abi_node nodes[event->count + 1];

	for (uint32_t i = 0; i < event->count; i++) {
		nodes[i] = (struct abi_node){event->entries[i].nodeid, event->entries[i].state};
		lists[i] = event->entries[i].nodeid;
	}
	if (event->kind == VQ_QUORUM && callbacks->quorum)
		callbacks->quorum(handle, event->context, event->quorate, event->count, nodes);
	else if (event->kind == VQ_NODELIST && callbacks->nodelist)
		callbacks->nodelist(handle, event->context, (struct abi_ring_id){event->ring.nodeid, event->ring.seq},
				    event->count, lists);
	else if (event->kind == VQ_EXPECTED_VOTES && callbacks->expected_votes)
		callbacks->expected_votes(handle, event->context, event->expected_votes);
	else if (event->kind == VQ_EXTRA_INFO && all->votequorum.extra_info)
		deliver_extra_info(&all->votequorum, handle, event);
}

int votequorum_initialize(uint64_t *handle, const struct votequorum_callbacks *callbacks)
{
	struct connection_callbacks all = {.library = LIBRARY_VOTEQUORUM, .deliver = deliver};

	if (callbacks)
		all.votequorum.callbacks = *callbacks;
	return client_open(handle, &all);
}

/* As in corosync, the model number is not checked. */
int votequorum_model_initialize(uint64_t *handle, const struct votequorum_model_data *data)
{
	struct connection_callbacks all = {.library = LIBRARY_VOTEQUORUM, .deliver = deliver};

	if (data)
		all.votequorum = *data;
	return client_open(handle, &all);
}

int votequorum_finalize(uint64_t handle)
{
	return votesim_private_finalize(handle_of(handle));
}

int votequorum_dispatch(uint64_t handle, int type)
{
	return votesim_private_dispatch(handle_of(handle), type);
}

int votequorum_fd_get(uint64_t handle, int *fd)
{
	return votesim_private_fd_get(handle_of(handle), fd);
}

int votequorum_context_get(uint64_t handle, void **context)
{
	return votesim_private_context_get(handle_of(handle), context);
}

int votequorum_context_set(uint64_t handle, void *context)
{
	return votesim_private_context_set(handle_of(handle), context);
}

int votequorum_getinfo(uint64_t handle, unsigned int nodeid, struct abi_info *info)
{
	struct vq_info got;
	int error;

	if (!info)
		return votesim_private_null(handle_of(handle), "getinfo");
	error = client_call(handle_of(handle), VERB_GETINFO, &got, ", of: %u", nodeid);
	if (error != VQ_OK)
		return error;
	*info = (struct abi_info){
		got.node_id,     got.node_state, got.node_votes, got.node_expected_votes, got.highest_expected,
		got.total_votes, got.quorum,     got.flags,      got.qdevice_votes,       ""};
	memcpy(info->qdevice_name, got.qdevice_name, strnlen(got.qdevice_name, DEVICE_NAME_SIZE - 1));
	return VQ_OK;
}

int votequorum_setexpected(uint64_t handle, unsigned int expected_votes)
{
	return client_call(handle_of(handle), VERB_SETEXPECTED, NULL, ", votes: %u", expected_votes);
}

int votequorum_setvotes(uint64_t handle, unsigned int nodeid, unsigned int votes)
{
	return client_call(handle_of(handle), VERB_SETVOTES, NULL, ", of: %u, votes: %u", nodeid, votes);
}

int votequorum_trackstart(uint64_t handle, uint64_t context, unsigned int flags)
{
	static const char *const names[] = {"0",
					    "[CURRENT]",
					    "[CHANGES]",
					    "[CURRENT, CHANGES]",
					    "[CHANGES_ONLY]",
					    "[CURRENT, CHANGES_ONLY]",
					    "[CHANGES, CHANGES_ONLY]",
					    "[CURRENT, CHANGES, CHANGES_ONLY]"};
	char number[16];

	(void)snprintf(number, sizeof number, "%u", flags);
	return client_call(handle_of(handle), VERB_TRACKSTART, NULL, ", flags: %s, context: %" PRIu64,
			   flags < 8 ? names[flags] : number, context);
}

int votequorum_trackstop(uint64_t handle)
{
	return client_call(handle_of(handle), VERB_TRACKSTOP, NULL, "%s", "");
}

/* The library rejects a name that is missing or too long just as it rejects an empty one. */
static const char *quote(const char *name, char quoted[QUOTED_NAME_SIZE])
{
	FILE *to = fmemopen(quoted, QUOTED_NAME_SIZE, "w");

	ALWAYS_GETS(to != NULL);
	yaml_put_text(name && strlen(name) < DEVICE_NAME_SIZE ? name : "", to);
	ALWAYS(fclose(to) == 0);
	return quoted;
}

int votequorum_qdevice_register(uint64_t handle, const char *name)
{
	char quoted[QUOTED_NAME_SIZE];

	return client_call(handle_of(handle), VERB_QDEVICE_REGISTER, NULL, ", name: %s", quote(name, quoted));
}

int votequorum_qdevice_unregister(uint64_t handle, const char *name)
{
	char quoted[QUOTED_NAME_SIZE];

	return client_call(handle_of(handle), VERB_QDEVICE_UNREGISTER, NULL, ", name: %s", quote(name, quoted));
}

int votequorum_qdevice_update(uint64_t handle, const char *old_name, const char *new_name)
{
	char old_quoted[QUOTED_NAME_SIZE], new_quoted[QUOTED_NAME_SIZE];

	return client_call(handle_of(handle), VERB_QDEVICE_UPDATE, NULL, ", name: %s, new_name: %s",
			   quote(old_name, old_quoted), quote(new_name, new_quoted));
}

int votequorum_qdevice_poll(uint64_t handle, const char *name, unsigned int cast_vote, struct abi_ring_id ring)
{
	char quoted[QUOTED_NAME_SIZE];

	return client_call(handle_of(handle), VERB_QDEVICE_POLL, NULL,
			   ", name: %s, cast_vote: %s, ring: {nodeid: %u, seq: %" PRIu64 "}", quote(name, quoted),
			   cast_vote ? "true" : "false", ring.nodeid, ring.seq);
}

int votequorum_qdevice_master_wins(uint64_t handle, const char *name, unsigned int allow)
{
	char quoted[QUOTED_NAME_SIZE];

	return client_call(handle_of(handle), VERB_QDEVICE_MASTER_WINS, NULL, ", name: %s, allow: %s",
			   quote(name, quoted), allow ? "true" : "false");
}

int votequorum_set_qdevice_extra_info(uint64_t handle, uint32_t size, const void *bytes)
{
	/* The real library rejects a size that is too large without reading the bytes. */
	static const unsigned char too_large[VQ_EXTRA_INFO_MAX + 1];
	struct vq_extra_info info = {.size = bytes ? size : 0, .bytes = bytes};
	char keys[2 * sizeof too_large + 32] = "";
	struct yaml yaml = {fmemopen(keys, sizeof keys, "w"), true};

	ALWAYS_GETS(yaml.to != NULL);
	if (info.size > VQ_EXTRA_INFO_MAX)
		info = (struct vq_extra_info){.size = sizeof too_large, .bytes = too_large};
	write_extra_info(&yaml, info);
	ALWAYS(fclose(yaml.to) == 0);
	return client_call(handle_of(handle), VERB_SET_EXTRA_INFO, NULL, "%s", keys);
}

int votequorum_get_qdevice_extra_info(uint64_t handle, unsigned int nodeid, uint32_t *size, void *bytes)
{
	return size && bytes ? client_get_extra_info(handle_of(handle), nodeid, size, bytes) : VQ_ERR_INVALID_PARAM;
}
