/* A guest's malloc(). Its heap is part of its snapshot, so a restart leaks nothing. */
#include <string.h>

#include "sim/world/real_core/guest.h"

#define IN_USE 0x75736564u
#define UNUSED 0x66726565u
#define SMALL_CLASSES 16u /* in steps of 16 bytes; the larger ones double */

struct guest_block {
	uint32_t magic, class;
	struct guest_block *next_free;
};

static size_t class_bytes(uint32_t class)
{
	return class < SMALL_CLASSES ? 16 * ((size_t)class + 1) : (size_t)512 << (class - SMALL_CLASSES);
}

static uint32_t class_of(size_t size)
{
	uint32_t class = size <= 16 * SMALL_CLASSES ? (uint32_t)(size - (size != 0)) / 16 : SMALL_CLASSES;

	while (class_bytes(class) < size)
		class++;
	return class;
}

static struct guest_block *checked_block(void *block, uint32_t magic, const char *problem)
{
	const struct guest_block *header = block;
	const uintptr_t offset = (uintptr_t)block - (uintptr_t)running_guest->heap;

	if (offset >= running_guest->state.heap.used || offset % 16 || header->magic != magic ||
	    header->class >= GUEST_HEAP_CLASSES)
		guest_fail("%s", problem);
	return block;
}

static struct guest_block *block_in_use(void *memory)
{
	return checked_block((struct guest_block *)memory - 1, IN_USE, "it frees memory that is not allocated");
}

void *guest_malloc(size_t size)
{
	struct guest_heap *heap = &running_guest->state.heap;
	const uint32_t class = class_of(size < GUEST_HEAP_BYTES ? size : GUEST_HEAP_BYTES);
	const size_t bytes = sizeof(struct guest_block) + class_bytes(class);
	struct guest_block *block = heap->free_blocks[class];

	if (block) {
		heap->free_blocks[class] = checked_block(block, UNUSED, "it has corrupted its heap")->next_free;
	} else {
		if (bytes > GUEST_HEAP_BYTES - heap->used)
			guest_fail("it allocates more than %u MiB", GUEST_HEAP_BYTES >> 20);
		block = memset(running_guest->heap + heap->used, 0, bytes); /* hides what an earlier run left */
		heap->used += bytes;
	}
	heap->allocated += class_bytes(class);
	*block = (struct guest_block){.magic = IN_USE, .class = class};
	return block + 1;
}

void *guest_calloc(size_t count, size_t size)
{
	const size_t bytes = size && count > GUEST_HEAP_BYTES / size ? GUEST_HEAP_BYTES : count * size;

	return memset(guest_malloc(bytes), 0, bytes);
}

void guest_free(void *memory)
{
	struct guest_block *block = memory ? block_in_use(memory) : NULL;

	if (!block)
		return;
	block->magic = UNUSED;
	running_guest->state.heap.allocated -= class_bytes(block->class);
	block->next_free = running_guest->state.heap.free_blocks[block->class];
	running_guest->state.heap.free_blocks[block->class] = block;
}

void *guest_realloc(void *old, size_t size)
{
	const size_t old_size = old ? class_bytes(block_in_use(old)->class) : 0;
	void *memory;

	if (old && size <= old_size)
		return old;
	memory = guest_malloc(size);
	if (old)
		memcpy(memory, old, old_size);
	guest_free(old);
	return memory;
}

char *guest_strdup(const char *text)
{
	const size_t size = strlen(text) + 1;

	return memcpy(guest_malloc(size), text, size);
}
