#include "sim/judge/latest_callbacks.h"

#include <string.h>

#include "sim/scenario/program_clients.h"

/* One more than a pattern can list, so that a callback that was cut matches none. */
static uint32_t entry_capacity(const struct scenario *scenario, uint32_t kind)
{
	if (kind == VQ_EXTRA_INFO)
		return scenario->version == VQ_VERSION_NEXT ? 1 + VQ_EXTRA_INFO_MAX / sizeof(struct vq_entry) : 0;
	return kind == VQ_EXPECTED_VOTES ? 0 : scenario->node_count + 2;
}

/* Of a client's records of the kinds before this one. */
static size_t records_size(const struct scenario *scenario, uint32_t kind)
{
	size_t size = 0;

	for (uint32_t before = VQ_NODELIST; before < kind; before++)
		size += sizeof(struct seen_callback) + entry_capacity(scenario, before) * sizeof(struct vq_entry);
	return size;
}

/* No expectation can name the single connections of real programs, which come last. */
size_t latest_size(const struct scenario *scenario)
{
	uint32_t count = scenario->client_count;

	while (count && scenario->clients[count - 1].real)
		count--;
	return count * records_size(scenario, VQ_EXTRA_INFO + 1);
}

static struct seen_callback *record_of(const struct judge *judge, uint32_t client, uint32_t kind)
{
	return (void *)((char *)judge->check + judge->check->latest_at +
			client * records_size(judge->scenario, VQ_EXTRA_INFO + 1) +
			records_size(judge->scenario, kind));
}

void latest_record(const struct judge *judge)
{
	const struct vq_notification *came = judge->seen->notification;
	const uint32_t client = expected_client(judge->scenario, judge->seen->client, judge->seen->program_plus_one);
	struct seen_callback *record;

	if (judge->scenario->clients[client].real || came->kind < VQ_NODELIST || came->kind > VQ_EXTRA_INFO)
		return;
	record = record_of(judge, client, came->kind);
	memset(record + 1, 0, entry_capacity(judge->scenario, came->kind) * sizeof(struct vq_entry));
	callback_store(record, came, entry_capacity(judge->scenario, came->kind));
}

struct vq_notification latest_callback(const struct judge *judge, uint32_t client, uint32_t kind)
{
	return callback_load(record_of(judge, client, kind), entry_capacity(judge->scenario, kind));
}
