/*
 * A snapshot is the guest's state, its heap, and those parts of its data that have changed since its boot. It holds
 * addresses, so it is valid only for the guest that it was taken of.
 */
#include <string.h>

#include "sim/world/real_core/guest.h"

#define BLOCK_BYTES 256u /* spans consist of these */
#define NO_PAGE UINT32_MAX
/* A single run causes no page fault, which would stop a debugger. Later, pages that are written no more are protected again. */
#define FIRST_PROTECTION 16u
#define PROTECTION_PERIOD 1024u

struct data_span { /* followed by its bytes; it lies within one page. The last has no page, and no bytes. */
	uint32_t page;
	uint16_t begin, end; /* in blocks: a page can have 65,536 bytes */
};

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

static bool has_changed(const struct real_core *guest, uint32_t page, uint32_t begin)
{
	return memcmp(guest_page(guest, page) + begin, guest_page_booted(guest, page) + begin, BLOCK_BYTES) != 0;
}

static size_t put_spans(const struct real_core *guest, uint32_t page, unsigned char *snapshot, size_t at)
{
	for (uint32_t begin = 0, end; begin < GUEST_PAGE; begin = end + BLOCK_BYTES) {
		for (end = begin; end < GUEST_PAGE && has_changed(guest, page, end); end += BLOCK_BYTES)
			;
		if (end == begin)
			continue;
		at = put(snapshot, at,
			 &(struct data_span){page, (uint16_t)(begin / BLOCK_BYTES), (uint16_t)(end / BLOCK_BYTES)},
			 sizeof(struct data_span));
		at = put(snapshot, at, guest_page(guest, page) + begin, end - begin);
	}
	return at;
}

size_t real_core_save(struct real_core *guest, void *snapshot)
{
	size_t at = put(snapshot, 0, &guest->state, sizeof guest->state);

	guest_collect_counters(guest, true);
	at = put(snapshot, at, guest->heap, guest->state.heap.used);
	for (uint32_t i = 0; i < guest->pages.writable_count; i++)
		if (guest_page_has_changed(guest, guest->pages.writable[i]))
			at = put_spans(guest, guest->pages.writable[i], snapshot, at);
	return put(snapshot, at, &(struct data_span){.page = NO_PAGE}, sizeof(struct data_span));
}

static size_t get(const unsigned char *snapshot, size_t at, void *bytes, size_t size)
{
	memcpy(bytes, snapshot + at, size);
	return at + size;
}

typedef uint64_t word_pair __attribute__((vector_size(16), may_alias));

/* Each block is read first: mostly nothing has changed, and a page that was never written takes no memory. */
static void clear_blocks(void *bytes, size_t size)
{
	_Static_assert(BLOCK_BYTES == 16 * sizeof(word_pair), "as the loop reads them");
	for (word_pair *at = bytes, *end = at + size / sizeof *at; at < end; at += 16) {
		const word_pair any = (at[0] | at[1] | at[2] | at[3]) | (at[4] | at[5] | at[6] | at[7]) |
				      (at[8] | at[9] | at[10] | at[11]) | (at[12] | at[13] | at[14] | at[15]);

		if (any[0] | any[1])
			memcpy(at, guest_zero_page, BLOCK_BYTES);
	}
}

/* Once pages are protected, a writable one has been written, and overwriting it is faster than comparing it. */
static void reset(const struct real_core *guest, uint32_t page, size_t begin, size_t end)
{
	char *bytes = guest_page(guest, page);
	const char *booted = guest->pages.booted[page];
	const bool was_written = guest->pages.writable_count < guest->pages.count;

	if (was_written && booted)
		memcpy(bytes + begin, booted + begin, end - begin);
	else if (was_written)
		memset(bytes + begin, 0, end - begin);
	else if (!booted)
		clear_blocks(bytes + begin, end - begin);
	else if (memcmp(bytes + begin, booted + begin, end - begin) != 0)
		for (size_t at = begin; at < end; at += BLOCK_BYTES)
			memcpy(bytes + at, booted + at, BLOCK_BYTES);
}

static size_t get_page(struct real_core *guest, const unsigned char *snapshot, size_t at, struct data_span *span)
{
	const uint32_t page = span->page;
	size_t done = 0;

	guest_page_unprotect(guest, page);
	while (span->page == page) {
		const size_t begin = (size_t)span->begin * BLOCK_BYTES;

		reset(guest, page, done, begin);
		done = (size_t)span->end * BLOCK_BYTES;
		at = get(snapshot, at, guest_page(guest, page) + begin, done - begin);
		at = get(snapshot, at, span, sizeof *span);
	}
	reset(guest, page, done, GUEST_PAGE);
	return at;
}

size_t real_core_restore(struct real_core *guest, const void *snapshot)
{
	struct guest_pages *pages = &guest->pages;
	size_t at = get(snapshot, 0, &guest->state, sizeof guest->state);
	struct data_span span;

	guest_collect_counters(guest, true);
	at = get(snapshot, at, guest->heap, guest->state.heap.used);
	at = get(snapshot, at, &span, sizeof span);
	for (uint32_t next = 0, first_unsaved = 0;;) {
		for (; next < pages->writable_count && pages->writable[next] < span.page; next++)
			if (pages->writable[next] >= first_unsaved)
				reset(guest, pages->writable[next], 0, GUEST_PAGE);
		if (span.page == NO_PAGE)
			break;
		first_unsaved = span.page + 1;
		at = get_page(guest, snapshot, at, &span);
	}
	if (++pages->restores % PROTECTION_PERIOD == FIRST_PROTECTION && guest->build->allows_page_faults)
		guest_pages_protect(guest);
	return at;
}
