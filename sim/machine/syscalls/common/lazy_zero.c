#include "sim/machine/syscalls/common/lazy_zero.h"

#include <stdatomic.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/loaded_objects.h"

#ifdef __x86_64__
#define IS_X86_64 true
#else
#define IS_X86_64 false
#endif
#define PAGE_BYTES 4096ul
#define LAZY_MIN_BYTES (8 * PAGE_BYTES)
#define RECENT_BUFFERS 31u
#define RECENT_MAX_BYTES (32 * PAGE_BYTES)
/* libknet's table of descriptors has two million entries, of 16 or 24 bytes. Nothing else that it clears is as large. */
#define TABLE_MIN_BYTES (16ul << 20)
#define TABLE_OWN_BYTES (192 * PAGE_BYTES)
#define TABLE_PERIOD_BYTES (96 * PAGE_BYTES) /* a multiple of the size of an entry */

extern void *program_malloc(size_t size) __asm__("malloc") __attribute__((weak));
extern char asan_init[] __asm__("__asan_init") __attribute__((weak));
extern char msan_init[] __asm__("__msan_init") __attribute__((weak));
extern char tsan_init[] __asm__("__tsan_init") __attribute__((weak));

/* True: the pages now read as zeros. Pages that are in use are cheaper to write than to fault in again. */
static bool discard_pages(uintptr_t start, size_t size, bool is_heap)
{
	unsigned char is_resident = 0;

	if (K(mincore, start + (size / 2 & -PAGE_BYTES), PAGE_BYTES, &is_resident) != 0 || is_resident & 1)
		return false;
	/* MADV_FREE accepts only private anonymous memory; MADV_DONTNEED would restore a file's contents. */
	if (!is_heap && K(madvise, start, size, MADV_FREE) != 0)
		return K(madvise, start, size, MADV_REMOVE) == 0;
	return K(madvise, start, size, MADV_DONTNEED) == 0;
}

/* corosync clears the same buffers for each token, and asking the kernel about them would cost more than it saves. */
static bool was_cleared_before(uintptr_t start, size_t size)
{
	static _Atomic uintptr_t recent[RECENT_BUFFERS];

	return size <= RECENT_MAX_BYTES &&
	       atomic_exchange(&recent[start / PAGE_BYTES % RECENT_BUFFERS], start) == start;
}

static void *lazy_clear(void *to, size_t size, bool is_heap)
{
	uintptr_t start = ((uintptr_t)to + PAGE_BYTES - 1) & -PAGE_BYTES, end = ((uintptr_t)to + size) & -PAGE_BYTES;

	if (size < LAZY_MIN_BYTES || end < start || was_cleared_before(start, size) ||
	    !discard_pages(start, end - start, is_heap))
		return memset(to, 0, size);
	memset(to, 0, start - (uintptr_t)to);
	memset((void *)end, 0, (uintptr_t)to + size - end);
	return to;
}

static void *lazy_memset(void *to, int byte, size_t size)
{
	return byte ? memset(to, byte, size) : lazy_clear(to, size, false);
}

/*
 * libknet next writes the same value to every entry. Those beyond the first 32,768 are never used, so they can all lie in
 * the same few pages.
 */
static void share_table_pages(uintptr_t table, size_t size)
{
	long fd = K(memfd_create, "knet", MFD_CLOEXEC);

	if (fd < 0)
		return;
	if (K(ftruncate, fd, TABLE_PERIOD_BYTES) == 0)
		for (uintptr_t at = (table + TABLE_OWN_BYTES + PAGE_BYTES) & -PAGE_BYTES;
		     at + TABLE_PERIOD_BYTES <= table + size; at += TABLE_PERIOD_BYTES)
			K(mmap, at, TABLE_PERIOD_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED | MAP_POPULATE,
			  fd, 0);
	K(close, fd);
}

static void *knet_memset(void *to, int byte, size_t size)
{
	lazy_memset(to, byte, size);
	if (!byte && size >= TABLE_MIN_BYTES)
		share_table_pages((uintptr_t)to, size);
	return to;
}

static void *lazy_calloc(size_t count, size_t size)
{
	size_t total;
	void *memory;

	if (__builtin_mul_overflow(count, size, &total))
		total = SIZE_MAX; /* malloc() sets errno */
	memory = program_malloc(total);
	return memory ? lazy_clear(memory, total, true) : NULL;
}

/* libqb has set the file's size already, and the file is in memory. */
static int lazy_fallocate(void)
{
	return 0;
}

static uintptr_t replacement_for(const char *name)
{
	if (text_has_prefix(name, "posix_fallocate"))
		return (uintptr_t)lazy_fallocate;
	if (text_equals(name, "memset"))
		return (uintptr_t)lazy_memset;
	return text_equals(name, "calloc") ? (uintptr_t)lazy_calloc : 0;
}

static uintptr_t replacement_in_knet(const char *name)
{
	return text_equals(name, "memset") ? (uintptr_t)knet_memset : replacement_for(name);
}

void lazy_zero_install(void)
{
	if (!IS_X86_64 || !program_malloc || asan_init || msan_init || tsan_init)
		return;
	for (const struct link_map *object = first_object(); object; object = object->l_next) {
		bool is_knet = object_has_name(object, "libknet.so");

		if (is_knet || object_has_name(object, "libqb.so"))
			redirect_imports(object, is_knet ? replacement_in_knet : replacement_for, PAGE_BYTES);
		if (is_knet) /* then the executable is corosync */
			redirect_imports(first_object(), replacement_for, PAGE_BYTES);
	}
}
