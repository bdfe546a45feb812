#include "sim/stage/event_hash.h"

#include <endian.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/stage/trace.h"

#define PENDING_WORDS 1024u

struct event_hash {
	XXH3_state_t *state;
	uint32_t count;
	uint64_t pending[PENDING_WORDS]; /* little-endian */
};

struct event_hash *event_hash_new(void)
{
	struct event_hash *hash = allocate(1, sizeof *hash);

	hash->state = XXH3_createState();
	if (!hash->state) {
		free(hash);
		memory_out();
	}
	XXH3_128bits_reset(hash->state);
	return hash;
}

static void flush_words(struct event_hash *hash)
{
	XXH3_128bits_update(hash->state, hash->pending, hash->count * sizeof *hash->pending);
	hash->count = 0;
}

static inline void hash_word(struct event_hash *hash, uint64_t word)
{
	if (hash->count == PENDING_WORDS)
		flush_words(hash);
	hash->pending[hash->count++] = htole64(word);
}

static inline void hash_pair(struct event_hash *hash, uint32_t high, uint32_t low)
{
	hash_word(hash, (uint64_t)high << 32 | low);
}

static void hash_notification(struct event_hash *hash, const struct vq_notification *notification)
{
	hash_pair(hash, notification->kind, notification->count);
	hash_word(hash, notification->context);
	hash_word(hash,
		  notification->kind == VQ_EXPECTED_VOTES ? notification->expected_votes : notification->quorate);
	if (notification->kind == VQ_EXTRA_INFO) { /* read as numbers, its bytes would depend on the byte order */
		const struct vq_extra_info extra = vq_notification_extra_info(notification);

		hash_word(hash, extra.nodeid);
		hash_word(hash, XXH3_64bits(extra.bytes, extra.size));
		return;
	}
	for (uint32_t i = 0; i < notification->count; i++)
		hash_pair(hash, notification->entries[i].nodeid, notification->entries[i].state);
}

void event_hash_add(struct event_hash *hash, const struct observation *observation)
{
	if (trace_omits(observation))
		return;
	hash_word(hash, observation->time_ns);
	hash_pair(hash, (uint32_t)observation->kind << 16 | (uint32_t)observation->verb, observation->step);
	hash_pair(hash, observation->node, observation->client);
	hash_word(hash, observation->number);
	hash_pair(hash, observation->ring.nodeid, (uint32_t)observation->size);
	hash_word(hash, observation->ring.seq);
	for (uint32_t i = 0; observation->nodes && i < observation->count; i++)
		hash_word(hash, observation->nodes[i]);
	if (observation->notification)
		hash_notification(hash, observation->notification);
	if (observation->text)
		hash_word(hash, XXH3_64bits(observation->text, strlen(observation->text)));
}

void event_hash_end(struct event_hash *hash, const char trace_hash[33], char hex[33])
{
	flush_words(hash);
	XXH3_128bits_update(hash->state, trace_hash, 32);
	trace_hash_hex(hash->state, hex);
}

void event_hash_free(struct event_hash *hash)
{
	if (hash)
		XXH3_freeState(hash->state);
	free(hash);
}
