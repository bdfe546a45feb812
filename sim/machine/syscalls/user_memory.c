#include "sim/machine/syscalls/user_memory.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/ioctl.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"

#define CACHED_PAGES 128u

static struct checked_page {
	uint64_t start, backing;
	bool is_readable, is_writable, has_backing;
} pages[CACHED_PAGES];

static struct checked_page *cached_page(uint64_t address)
{
	uint64_t number = address / PAGE_BYTES;
	/* Thread stacks lie a large power of two apart. */
	struct checked_page *page = &pages[(number ^ number >> 9) % CACHED_PAGES];

	if (page->start != number * PAGE_BYTES)
		*page = (struct checked_page){.start = number * PAGE_BYTES};
	return page;
}

/* ---- access ---- */

static bool check_page(uint64_t address, bool writes)
{
	const long invalid_how = -1, no_change = FUTEX_OP(FUTEX_OP_OR, 0, FUTEX_OP_CMP_EQ, 0);
	struct checked_page *page = cached_page(address);
	uint64_t word = address & ~7ull;

	if (address < PAGE_BYTES)
		return false;
	if (writes && !page->is_writable)
		page->is_writable = K(futex, word, FUTEX_WAKE_OP_PRIVATE, 0, 0, word, no_change) >= 0;
	if (!writes && !page->is_readable)
		page->is_readable = page->is_writable || K(rt_sigprocmask, invalid_how, word, 0, 8) == -EINVAL;
	return writes ? page->is_writable : page->is_readable;
}

static bool check_range(uint64_t start, size_t size, bool writes)
{
	if (start + size < start)
		return false;
	for (uint64_t at = start; at < start + size; at = (at | (PAGE_BYTES - 1)) + 1)
		if (!check_page(at, writes))
			return false;
	return true;
}

bool can_read(const void *start, size_t size)
{
	return check_range((uint64_t)start, size, false);
}

bool can_write(void *start, size_t size)
{
	return check_range((uint64_t)start, size, true);
}

long copy_to_program(void *to, const void *from, size_t size)
{
	if (!can_write(to, size))
		return -EFAULT;
	memcpy(to, from, size);
	return 0;
}

/* ---- what backs a page ---- */

struct mapping_query { /* struct procmap_query, of Linux 6.11 */
	uint64_t size, query_flags, address;
	uint64_t start, end, flags, page_size, offset, inode;
	uint32_t major, minor, name_size, build_id_size;
	uint64_t name, build_id;
};
#define QUERY_MAPPING _IOWR('f', 17, struct mapping_query)
#define MAPPING_IS_SHARED 8u

/* Parses a number in base 10 or 16, and skips the separator behind it. */
static uint64_t parse_field(const char **at, unsigned base)
{
	uint64_t value = 0;

	for (; (**at >= '0' && **at <= '9') || (**at >= 'a' && **at <= 'f'); ++*at)
		value = value * base + (uint64_t)(**at <= '9' ? **at - '0' : **at - 'a' + 10);
	++*at;
	return value;
}

/* A line of /proc/self/maps. True: it holds the address. */
static bool parse_mapping(const char *line, struct mapping_query *query)
{
	query->start = parse_field(&line, 16);
	query->end = parse_field(&line, 16);
	query->flags = line[3] == 's' ? MAPPING_IS_SHARED : 0;
	line += sizeof "rw-p";
	query->offset = parse_field(&line, 16);
	query->major = (uint32_t)parse_field(&line, 16);
	query->minor = (uint32_t)parse_field(&line, 16);
	query->inode = parse_field(&line, 10);
	return query->start <= query->address && query->address < query->end;
}

static bool search_mappings(long fd, struct mapping_query *query)
{
	char text[2048] = {0}, line[128] = {0};
	size_t length = 0;
	long size;

	while ((size = K(read, fd, text, sizeof text)) > 0)
		for (long i = 0; i < size; i++) {
			if (length < sizeof line - 1)
				line[length++] = text[i];
			if (text[i] != '\n')
				continue;
			if (parse_mapping(line, query))
				return true;
			length = 0;
		}
	return false;
}

static uint64_t find_backing(uint64_t address)
{
	const uint64_t mixer = 0x9e3779b97f4a7c15ull;
	struct mapping_query query = {.size = sizeof query, .address = address};
	long fd = K(openat, AT_FDCWD, "/proc/thread-self/maps", O_RDONLY | O_CLOEXEC);
	bool is_found = fd >= 0 && (K(ioctl, fd, QUERY_MAPPING, &query) == 0 || search_mappings(fd, &query));
	uint64_t file = (((uint64_t)query.major << 32 | query.minor) * mixer + query.inode) * mixer;

	if (fd >= 0)
		K(close, fd);
	if (!is_found)
		return BACKING_UNKNOWN;
	if (!(query.flags & MAPPING_IS_SHARED))
		return BACKING_PRIVATE;
	return ((file + (query.offset + address - query.start) / PAGE_BYTES) * mixer >> 16) + BACKING_UNKNOWN + 1;
}

uint64_t page_backing(uint64_t address)
{
	struct checked_page *page = cached_page(address);

	if (!page->has_backing)
		page->backing = find_backing(page->start);
	page->has_backing = page->backing != BACKING_UNKNOWN;
	return page->backing;
}

/* ---- calls that change mappings ---- */

static void forget_pages(uint64_t start, uint64_t size)
{
	for (size_t i = 0; i < CACHED_PAGES; i++)
		if (pages[i].start - start < size)
			pages[i] = (struct checked_page){0};
}

SYSCALL_HANDLER(sys_change_mapping)
{
	if (number == SYS_mremap || number == SYS_shmat || number == SYS_shmdt)
		forget_pages(0, UINT64_MAX);
	else if (number != SYS_mmap || args[3] & MAP_FIXED)
		forget_pages((uint64_t)args[0], (uint64_t)args[1]);
	if (number == SYS_shmat || number == SYS_shmdt)
		return ipc_times_after_call(number, args, pass_to_kernel(context, number, args));
	return pass_to_kernel(context, number, args);
}
