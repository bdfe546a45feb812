/* A set of a file's pages, as sorted ranges of their indexes. */
#ifndef SIM_MACHINE_DISK_PAGE_SET_H
#define SIM_MACHINE_DISK_PAGE_SET_H

#include <stddef.h>
#include <stdint.h>

struct page_set { /* starts as zero */
	struct page_range *ranges;
	size_t count;
};

bool page_set_has(const struct page_set *set, uint64_t index);
/* Both take the pages from `first` up to `end`, exclusive. */
void page_set_add(struct page_set *set, uint64_t first, uint64_t end);
void page_set_remove(struct page_set *set, uint64_t first, uint64_t end);
void page_set_free(struct page_set *set);

#endif
