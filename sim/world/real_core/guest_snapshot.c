/*
 * A snapshot is the guest's state, its heap, and those pages of its data that are not zero: about ten of 250. It holds
 * addresses, so it is valid only for the guest that it was taken of.
 */
#include <string.h>

#include "sim/world/real_core/guest.h"

#define LAST_PAGE UINT64_MAX

static bool is_zero(const char *page)
{
	static const char zeros[GUEST_PAGE];

	return memcmp(page, zeros, GUEST_PAGE) == 0;
}

/* A snapshot has no counts, so nothing is counted twice. */
void guest_collect_counters(struct real_core *guest, bool counts)
{
	struct real_core_build *build = guest->build;
	uint64_t *sum = build->counters.sums;

	if (!build->counters.range_count)
		return;
	pthread_mutex_lock(&build->lock);
	for (uint32_t i = 0; i < build->counters.range_count; i++) {
		uint64_t *values = (void *)(guest->image + build->counters.ranges[i].address);

		for (uint32_t k = 0; k < build->counters.ranges[i].count; k++, sum++) {
			if (!values[k])
				continue;
			*sum += counts ? values[k] : 0;
			values[k] = 0;
		}
	}
	pthread_mutex_unlock(&build->lock);
}

static size_t put(unsigned char *snapshot, size_t at, const void *bytes, size_t size)
{
	if (snapshot)
		memcpy(snapshot + at, bytes, size);
	return at + size;
}

size_t real_core_save(struct real_core *guest, void *snapshot)
{
	size_t at = put(snapshot, 0, &guest->state, sizeof guest->state);

	guest_collect_counters(guest, true);
	at = put(snapshot, at, guest->heap, guest->state.heap.used);
	for (uint64_t page = guest->build->data_begin; page < guest->build->data_end; page += GUEST_PAGE)
		if (!is_zero(guest->image + page))
			at = put(snapshot, put(snapshot, at, &page, sizeof page), guest->image + page, GUEST_PAGE);
	return put(snapshot, at, &(uint64_t){LAST_PAGE}, sizeof(uint64_t));
}

static size_t get(const unsigned char *snapshot, size_t at, void *bytes, size_t size)
{
	memcpy(bytes, snapshot + at, size);
	return at + size;
}

size_t real_core_restore(struct real_core *guest, const void *snapshot)
{
	size_t at = get(snapshot, 0, &guest->state, sizeof guest->state);
	uint64_t saved_page;

	guest_collect_counters(guest, true);
	at = get(snapshot, at, guest->heap, guest->state.heap.used);
	at = get(snapshot, at, &saved_page, sizeof saved_page);
	for (uint64_t page = guest->build->data_begin; page < guest->build->data_end; page += GUEST_PAGE) {
		if (page == saved_page)
			at = get(snapshot, get(snapshot, at, guest->image + page, GUEST_PAGE), &saved_page,
				 sizeof saved_page);
		else if (!is_zero(guest->image + page))
			memset(guest->image + page, 0, GUEST_PAGE);
	}
	return at;
}
