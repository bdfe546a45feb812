#include "sim/programs/corosync/channel_memory.h"

#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>

#define PAGE 4096u
#define TABLE 512u              /* pages that one table has */
#define CHANNEL (TABLE / 2 + 1) /* pages; each is mapped twice in a row */
#define CHANNELS 32u            /* pages by which the last of a connection lies lower than the first, and more */

/* The kernel gives the highest place that is free, so one that is taken moves all that come. */
void channel_memory_place(void)
{
	const size_t size = 2 * (size_t)CHANNEL * PAGE;
	char *next = mmap(NULL, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	uint32_t page;

	if (next == MAP_FAILED)
		return;
	munmap(next, size);
	page = (uint32_t)((uintptr_t)next / PAGE % TABLE);
	if (page < CHANNELS)
		page += TABLE;
	if (page > TABLE - CHANNEL)
		(void)mmap(next + size - (page + CHANNEL - TABLE) * (size_t)PAGE,
			   (page + CHANNEL - TABLE) * (size_t)PAGE, PROT_NONE,
			   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_FIXED_NOREPLACE, -1, 0);
}
