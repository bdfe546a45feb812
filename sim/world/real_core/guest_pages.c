/*
 * Which pages of a guest's data have changed since its boot. votequorum writes to a handful, of hundreds. The others
 * are write-protected, so that snapshots need not look at them; the first write to one is a fault that is handled here.
 */
#include <string.h>
#include <sys/mman.h>

#include "sim/base/ensure.h"
#include "sim/world/real_core/guest.h"

const char guest_zero_page[GUEST_PAGE_MAX] __attribute__((aligned(64)));

static void mark_all_writable(struct guest_pages *pages)
{
	for (uint32_t page = 0; page < pages->count; page++) {
		pages->is_writable[page] = true;
		pages->writable[page] = page;
	}
	pages->writable_count = pages->count;
}

void guest_pages_open(struct real_core *guest)
{
	struct guest_pages *pages = &guest->pages;

	pages->count = (uint32_t)((guest->build->data_end - guest->build->data_begin) / GUEST_PAGE);
	pages->booted = allocate(pages->count, sizeof *pages->booted);
	pages->is_writable = allocate(pages->count, sizeof *pages->is_writable);
	pages->writable = allocate(pages->count, sizeof *pages->writable);
	for (uint32_t page = 0; page < pages->count; page++)
		if (guest_page_has_changed(guest, page))
			pages->booted[page] = memcpy(allocate(1, GUEST_PAGE), guest_page(guest, page), GUEST_PAGE);
	mark_all_writable(pages);
}

void guest_pages_close(struct real_core *guest)
{
	for (uint32_t page = 0; page < guest->pages.count; page++)
		free(guest->pages.booted[page]);
	free(guest->pages.booted);
	free(guest->pages.is_writable);
	free(guest->pages.writable);
}

bool guest_page_has_changed(const struct real_core *guest, uint32_t page)
{
	return memcmp(guest_page(guest, page), guest_page_booted(guest, page), GUEST_PAGE) != 0;
}

static bool set_access(struct real_core *guest, uint32_t first, uint32_t count, int access)
{
	return mprotect(guest_page(guest, first), (size_t)count * GUEST_PAGE, access) == 0;
}

void guest_page_unprotect(struct real_core *guest, uint32_t page)
{
	struct guest_pages *pages = &guest->pages;
	uint32_t at = pages->writable_count;

	if (pages->is_writable[page])
		return;
	if (!set_access(guest, page, 1, PROT_READ | PROT_WRITE)) { /* the process has too many mappings */
		ALWAYS_GETS(set_access(guest, 0, pages->count, PROT_READ | PROT_WRITE));
		mark_all_writable(pages);
		return;
	}
	for (; at && pages->writable[at - 1] > page; at--)
		pages->writable[at] = pages->writable[at - 1];
	pages->writable[at] = page;
	pages->writable_count++;
	pages->is_writable[page] = true;
}

void guest_pages_protect(struct real_core *guest)
{
	struct guest_pages *pages = &guest->pages;
	uint32_t kept = 0;

	for (uint32_t i = 0, end; i < pages->writable_count; i = end) {
		const uint32_t first = pages->writable[i];
		bool is_protected;

		for (end = i; end < pages->writable_count && pages->writable[end] == first + (end - i); end++)
			if (guest_page_has_changed(guest, pages->writable[end]))
				break;
		is_protected = end > i && set_access(guest, first, end - i, PROT_READ);
		end += end == i;
		for (uint32_t page = first; page < first + (end - i); page++) {
			pages->is_writable[page] = !is_protected;
			if (!is_protected)
				pages->writable[kept++] = page;
		}
	}
	pages->writable_count = kept;
}

/* Its number; pages.count: the address is outside the data. */
static uint32_t page_at(const struct real_core *guest, uintptr_t address)
{
	const uintptr_t page = (address - (uintptr_t)guest_page(guest, 0)) / GUEST_PAGE;

	return page < guest->pages.count ? (uint32_t)page : guest->pages.count;
}

bool guest_pages_handle_fault(uintptr_t address)
{
	struct real_core *guest = running_guest;
	const uint32_t page = page_at(guest, address);

	if (page == guest->pages.count || guest->pages.is_writable[page])
		return false;
	guest_page_unprotect(guest, page);
	return true;
}

static bool is_zero_page(const struct real_core *guest, uint32_t page)
{
	return page < guest->pages.count && !guest->pages.booted[page] &&
	       !(guest->pages.is_writable[page] && guest_page_has_changed(guest, page));
}

/* The development branch clears 1.6 MB at each start. */
void *guest_memset(void *to, int byte, size_t size)
{
	if (byte || size < 2 * GUEST_PAGE)
		return memset(to, byte, size);
	for (char *at = to; size;) {
		const size_t rest = GUEST_PAGE - (uintptr_t)at % GUEST_PAGE, part = size < rest ? size : rest;

		if (!is_zero_page(running_guest, page_at(running_guest, (uintptr_t)at)))
			memset(at, 0, part);
		at += part;
		size -= part;
	}
	return to;
}
