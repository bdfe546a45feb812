/* Controls where libqb's server maps the ring buffers of the next connection. */
#include "sim/programs/corosync/ipc.h"

#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>

#define PAGE_BYTES 4096u
#define TABLE_PAGES 512u                    /* pages per page table */
#define CHANNEL_PAGES (TABLE_PAGES / 2 + 1) /* each channel is mapped twice in a row */
#define MARGIN_PAGES 32u                    /* exceeds the offset between a connection's first and last channel */

/* mmap() returns the highest free range, so reserving pages at its top shifts all later mappings down. */
void channel_memory_place(void)
{
	const size_t size = 2 * (size_t)CHANNEL_PAGES * PAGE_BYTES;
	char *next = mmap(NULL, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	uint32_t page;

	if (next == MAP_FAILED)
		return;
	munmap(next, size);
	page = (uint32_t)((uintptr_t)next / PAGE_BYTES % TABLE_PAGES);
	if (page < MARGIN_PAGES)
		page += TABLE_PAGES;
	if (page > TABLE_PAGES - CHANNEL_PAGES)
		(void)mmap(next + size - (page + CHANNEL_PAGES - TABLE_PAGES) * (size_t)PAGE_BYTES,
			   (page + CHANNEL_PAGES - TABLE_PAGES) * (size_t)PAGE_BYTES, PROT_NONE,
			   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED_NOREPLACE, -1, 0);
}
