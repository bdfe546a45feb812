#include "sim/programs/monitor/quorum_callbacks.h"

#include <string.h>

#include "sim/world/observe.h"

static callback_reporter *reporter;

static struct real_message with_members(enum real_message_kind kind, struct library_ring ring, uint32_t count,
					const uint32_t *members)
{
	struct real_message message = {.kind = kind, .ring = {.nodeid = ring.nodeid, .seq = ring.seq}};

	for (; message.count < count && message.count <= REAL_NODES_MAX; message.count++)
		message.entries[message.count] = (struct vq_entry){
			members[message.count], kind == REAL_MSG_LIBQUORUM_QUORUM ? VQ_STATE_MEMBER : 0};
	return message;
}

/* A node that is no member gets an entry of its own, in ascending order. */
static void mark_node(struct real_message *message, uint32_t nodeid, enum entry_news change)
{
	struct vq_entry *entry = message->entries, *end = entry + message->count;

	while (entry < end && entry->nodeid < nodeid)
		entry++;
	if (entry < end && entry->nodeid == nodeid) {
		entry->state |= change;
	} else if (message->count <= REAL_NODES_MAX) {
		memmove(entry + 1, entry, (size_t)(end - entry) * sizeof *entry);
		*entry = (struct vq_entry){nodeid, change | ENTRY_GONE};
		message->count++;
	}
}

static void on_nodelist(library_handle from, struct library_ring ring, uint32_t count, const uint32_t *members,
			uint32_t joined_count, const uint32_t *joined, uint32_t left_count, const uint32_t *left)
{
	struct real_message message = with_members(REAL_MSG_LIBQUORUM_NODELIST, ring, count, members);

	for (uint32_t i = 0; i < joined_count && i <= REAL_NODES_MAX; i++)
		mark_node(&message, joined[i], ENTRY_JOINED);
	for (uint32_t i = 0; i < left_count && i <= REAL_NODES_MAX; i++)
		mark_node(&message, left[i], ENTRY_LEFT);
	reporter(from, &message);
}

static void on_quorum(library_handle from, uint32_t quorate, struct library_ring ring, uint32_t count,
		      const uint32_t *members)
{
	struct real_message message = with_members(REAL_MSG_LIBQUORUM_QUORUM, ring, count, members);

	message.quorate = quorate;
	reporter(from, &message);
}

static void on_quorum_of_model_0(library_handle from, uint32_t quorate, uint64_t ring_seq, uint32_t count,
				 uint32_t *members)
{
	on_quorum(from, quorate, (struct library_ring){.seq = ring_seq}, count, members);
}

int quorum_callbacks_connect(const struct libquorum_functions *functions, library_handle *connection, uint32_t model,
			     uint32_t wanted, callback_reporter *report)
{
	struct libquorum_callbacks model_0 = {wanted & 1u << VQ_QUORUM ? on_quorum_of_model_0 : NULL};
	struct libquorum_model model_1 = {.model = 1,
					  .quorum = wanted & 1u << VQ_QUORUM ? on_quorum : NULL,
					  .nodelist = wanted & 1u << VQ_NODELIST ? on_nodelist : NULL};
	uint32_t type;

	reporter = report;
	return model ? functions->model_initialize(connection, 1, wanted ? &model_1 : NULL, &type, NULL)
		     : functions->initialize(connection, wanted ? &model_0 : NULL, &type);
}
