#include "sim/machine/syscalls/counter_files.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>

#include "sim/machine/preload/own_sanitizers.h"
#include "sim/machine/runtime_options.h"
#include "sim/machine/syscalls/call_frames.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/turn.h"

#define REGIONS_MAX 256u
#define SECTIONS_MAX 256u
#define PAGE_MASK ((uint64_t)COUNTER_PAGE_BYTES - 1)

struct counter_region {
	char *data;
	uint64_t start, bias;               /* where the module begins, and what its addresses are moved by */
	uint64_t initialized_end;           /* the address at which .data ends */
	struct counter_file_header *header; /* the first page of its file */
	char *copy;                         /* during a fork: the child's header and data */
};

static struct counter_region regions[REGIONS_MAX];
static uint32_t region_count;
static bool is_enabled, is_loading;
static bool has_llvm_counters;
static uint16_t thread_by_slot[SHARED_THREADS]; /* 1 + the index of its struct stopped_thread; 0: it has none yet */
static uint16_t thread_count, forked_thread;

static bool is_error(long result)
{
	return result < 0 && result > -4096;
}

/* ---- the files ---- */

static long create_file(void)
{
	static uint32_t serial;
	char path[400], *end = path + sizeof path;
	long fd;

	do {
		char *at = path + text_length(run_directory_path(path, end, COUNTER_DIRECTORY "/"));

		at = text_append(text_append_number(at, end, my_slot()->host_pid), end, "-");
		text_append_number(at, end, serial++);
		fd = K(openat, AT_FDCWD, path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	} while (fd == -EEXIST);
	return fd;
}

/* NULL on failure. */
static char *map_new_file(uint64_t size)
{
	long fd = create_file(), at = -EIO;

	if (fd < 0)
		return NULL;
	if (K(ftruncate, fd, size) == 0)
		at = K(mmap, 0, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	K(close, fd);
	return is_error(at) ? NULL : (char *)at;
}

/* The target is zeroed. Most of a large .bss is too, and so takes no memory. */
static void copy_nonzero(char *to, const char *from, uint64_t size)
{
	for (uint64_t i = 0; i < size / 8; i++)
		if (((const uint64_t *)(const void *)from)[i])
			((uint64_t *)(void *)to)[i] = ((const uint64_t *)(const void *)from)[i];
}

static bool move_over(char *copy, char *data, uint64_t size)
{
	return !is_error(K(mremap, copy + COUNTER_PAGE_BYTES, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, data));
}

static struct stopped_thread *stopped_threads(struct counter_file_header *header)
{
	return (struct stopped_thread *)(void *)((char *)header + COUNTER_PAGE_BYTES + header->size);
}

/* `region` has the addresses of the module. */
static void add_region(const char *module, struct counter_region region, uint64_t address, uint64_t size)
{
	char *copy = region_count < REGIONS_MAX ? map_new_file(counter_file_size(size)) : NULL;

	if (!copy)
		die("cannot create a file for the coverage counters");
	region.data = (char *)(region.bias + address);
	region.header = (struct counter_file_header *)(void *)copy;
	region.header->address = address;
	region.header->size = size;
	text_append(region.header->module, region.header->module + sizeof region.header->module, module);
	copy_nonzero(copy + COUNTER_PAGE_BYTES, region.data, size);
	if (!move_over(copy, region.data, size))
		die("cannot map the file of the coverage counters");
	regions[region_count++] = region;
}

/* Its data is elsewhere by now, and another mapping may lie in that gap. */
static void unmap_rest(struct counter_file_header *header)
{
	K(munmap, stopped_threads(header), COUNTED_THREADS_MAX * sizeof(struct stopped_thread));
	K(munmap, header, COUNTER_PAGE_BYTES);
}

/* ---- finding the instrumented modules ---- */

struct data_sections {
	Elf64_Shdr data, bss, llvm_counters, frames, frame_table; /* zero: there is none */
};

static bool read_sections(long fd, struct data_sections *found)
{
	static Elf64_Shdr sections[SECTIONS_MAX];
	static char names[8192];
	Elf64_Ehdr header = {0};
	long size;

	if (K(pread64, fd, &header, sizeof header, 0) != sizeof header || memcmp(&header, ELFMAG, SELFMAG) != 0 ||
	    header.e_shnum > SECTIONS_MAX || header.e_shstrndx >= header.e_shnum)
		return false;
	size = header.e_shnum * (long)sizeof *sections;
	if (K(pread64, fd, sections, size, header.e_shoff) != size)
		return false;
	size = K(pread64, fd, names, sizeof names - 1, sections[header.e_shstrndx].sh_offset);
	if (size <= 0)
		return false;
	names[size] = '\0';
	for (uint32_t i = 0; i < header.e_shnum; i++) {
		const char *name = sections[i].sh_name < size ? names + sections[i].sh_name : "";

		if (text_equals(name, ".data"))
			found->data = sections[i];
		else if (text_equals(name, ".bss"))
			found->bss = sections[i];
		else if (text_equals(name, LLVM_COUNTER_SECTION))
			found->llvm_counters = sections[i];
		else if (text_equals(name, ".eh_frame"))
			found->frames = sections[i];
		else if (text_equals(name, ".eh_frame_hdr"))
			found->frame_table = sections[i];
	}
	return true;
}

static bool has_gcov_info(uint64_t start, uint64_t end)
{
	for (uint64_t at = (start + 7) & ~7ull; at + 8 <= end; at += 8)
		if (is_gcov_version(*(const uint64_t *)at))
			return true;
	return false;
}

static uint64_t section_end(const Elf64_Shdr *section)
{
	return section->sh_addr + section->sh_size;
}

/* For a private, writable mapping of a file. */
static void inspect_mapping(uint64_t start, uint64_t end, uint64_t offset, const char *path, uint64_t module_start)
{
	struct data_sections found = {0};
	long fd = K(openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	bool is_elf = fd >= 0 && read_sections(fd, &found);
	const Elf64_Shdr *first = found.data.sh_size ? &found.data : &found.llvm_counters;
	uint64_t bias, last;

	if (fd >= 0)
		K(close, fd);
	/* A loader maps from the data segment on; a program that maps an ELF file to read it starts at offset 0. */
	if (!is_elf || !offset || !first->sh_size || first->sh_offset < offset ||
	    first->sh_offset + first->sh_size > offset + (end - start))
		return;
	bias = start + (first->sh_offset - offset) - first->sh_addr;
	if (!found.llvm_counters.sh_size && !has_gcov_info(bias + first->sh_addr, bias + section_end(first)))
		return;
	last = section_end(&found.bss) > section_end(first) ? section_end(&found.bss) : section_end(first);
	if (section_end(&found.llvm_counters) > last)
		last = section_end(&found.llvm_counters);
	if (!found.frame_table.sh_size && !bias)
		call_frames_set_unsorted(found.frames.sh_addr, found.frames.sh_size);
	has_llvm_counters |= found.llvm_counters.sh_size != 0;
	add_region(path,
		   (struct counter_region){
			   .start = module_start, .bias = bias, .initialized_end = bias + section_end(first)},
		   first->sh_addr & ~PAGE_MASK, ((last + PAGE_MASK) & ~PAGE_MASK) - (first->sh_addr & ~PAGE_MASK));
}

/* Also skips the separator after the number. */
static uint64_t parse_hex(const char **text)
{
	uint64_t value = 0;

	for (; (**text >= '0' && **text <= '9') || (**text >= 'a' && **text <= 'f'); ++*text)
		value = value << 4 | (uint64_t)(**text <= '9' ? **text - '0' : **text - 'a' + 10);
	*text += **text != '\0';
	return value;
}

/* "START-END rw-p OFFSET DEVICE INODE PATH". Data that was moved before is shared, so it does not match again. */
static void inspect_line(const char *line, uint64_t *module_start)
{
	uint64_t start = parse_hex(&line), end = parse_hex(&line), offset;
	const char *mode = line;

	line += sizeof "rw-p";
	offset = parse_hex(&line);
	while (*line && *line != '/')
		line++;
	if (!*line || mode[3] != 'p')
		return;
	if (!offset)
		*module_start = start;
	if (mode[2] == 'x')
		call_frames_add_code(start, end, *module_start);
	if (text_has_prefix(mode, "rw-p "))
		inspect_mapping(start, end, offset, line, *module_start);
}

static void scan_mappings(void)
{
	static char chunk[4096], line[4096 + 128];
	long fd = K(openat, AT_FDCWD, "/proc/thread-self/maps", O_RDONLY | O_CLOEXEC), size;
	uint64_t module_start = 0;
	size_t length = 0;

	if (fd < 0)
		return;
	call_frames_forget_code(0, UINT64_MAX);
	while ((size = K(read, fd, chunk, sizeof chunk)) > 0) {
		for (long i = 0; i < size; i++) {
			if (chunk[i] == '\n') {
				line[length] = '\0';
				inspect_line(line, &module_start);
				length = 0;
			} else if (length < sizeof line - 1) {
				line[length++] = chunk[i];
			}
		}
	}
	K(close, fd);
}

void counter_files_start(void)
{
	char path[400];

	is_enabled = K(access, run_directory_path(path, path + sizeof path, COUNTER_DIRECTORY), 0) == 0;
	if (is_enabled)
		scan_mappings();
	counter_files_note_resume();
}

static void forget_regions(uint64_t start, uint64_t size)
{
	call_frames_forget_code(start, size);
	for (uint32_t i = region_count; i-- > 0;) {
		if ((uint64_t)regions[i].data - start >= size)
			continue;
		regions[i].header->thread_count = 0; /* no thread is in a library that is unloaded */
		unmap_rest(regions[i].header);
		regions[i] = regions[--region_count];
	}
}

/* The dynamic linker closes a library when it has mapped all of it, and before any of its code runs. */
static void follow_libraries(long number, const long args[6])
{
	if (number == SYS_mmap && args[2] & PROT_EXEC && !(args[3] & MAP_ANONYMOUS)) {
		is_loading = true;
	} else if (number == SYS_close && is_loading) {
		is_loading = false;
		scan_mappings();
	} else if (number == SYS_munmap) {
		forget_regions((uint64_t)args[0], (uint64_t)args[1]);
	}
}

/* ---- where the threads have stopped ---- */

/* The caller's entry in the region's file. NULL: there is no room. */
static struct stopped_thread *my_entry(const struct counter_region *region)
{
	uint16_t *number = &thread_by_slot[my_slot() - shared->threads];

	if (!*number) {
		*number = forked_thread ? forked_thread : ++thread_count;
		forked_thread = 0;
	}
	if (*number > COUNTED_THREADS_MAX) {
		region->header->is_incomplete = 1;
		return NULL;
	}
	if (region->header->thread_count < *number)
		region->header->thread_count = *number;
	return &stopped_threads(region->header)[*number - 1];
}

/* `ctx` is the kind of the next frame in instrumented code. A crash in strlen() interrupts its caller, too. */
static bool add_stopped_frame(void *ctx, const struct call_frame *frame)
{
	enum stop_kind *kind = ctx;

	if (frame->is_interrupted)
		*kind = STOP_INTERRUPTED;
	for (const struct counter_region *region = regions; region < regions + region_count; region++) {
		const bool is_inside = frame->address >= region->start && frame->address < (uint64_t)region->data;
		struct stopped_thread *thread = is_inside ? my_entry(region) : NULL;

		if (thread && thread->frame_count++ < STOPPED_FRAMES_MAX)
			thread->frames[thread->frame_count - 1] = (struct stopped_frame){
				(uint32_t)(frame->address - region->bias),
				frame->function ? (uint32_t)(frame->function - region->bias) : 0,
				(uint32_t)frame->function_size, *kind};
		if (is_inside)
			*kind = STOP_IN_CALL;
	}
	return true;
}

static void set_running(bool is_running)
{
	for (uint32_t i = 0; i < region_count; i++) {
		struct stopped_thread *thread = my_entry(&regions[i]);

		if (thread) {
			thread->is_running = is_running;
			thread->frame_count = 0;
		}
	}
}

/* gcc expects that a call may not return, so an ordinary wait needs no walk unless clang has built a module. */
static void note_stop(enum stop_kind kind, bool is_wait)
{
	if (!region_count || thread_data()->spawned)
		return;
	set_running(false);
	if (has_llvm_counters || !is_wait)
		call_frames_walk(add_stopped_frame, &kind);
}

void counter_files_note_stop(int signal)
{
	note_stop(signal == SIGABRT ? STOP_ABORTED : STOP_IN_CALL, !signal);
}

void counter_files_note_resume(void)
{
	if (region_count && !thread_data()->spawned)
		set_running(true);
}

/* ---- system calls ---- */

void counter_files_before_call(long number)
{
	if (number == SYS_exit_group || number == SYS_exit || number == SYS_execve || number == SYS_execveat)
		note_stop(number == SYS_exit_group && own_sanitizers() ? STOP_INTERRUPTED : STOP_IN_CALL, false);
	else if (number == SYS_kill || number == SYS_tgkill || number == SYS_reboot)
		note_stop(STOP_IN_CALL, true);
}

long counter_files_after_call(long number, const long args[6], long result)
{
	counter_files_note_resume();
	if (is_enabled && !is_error(result))
		follow_libraries(number, args);
	if (number == SYS_openat && result == -ENOTDIR && text_has_prefix((const char *)args[1], GCOV_SINK "/"))
		return K(memfd_create, "gcov", MFD_CLOEXEC);
	return result;
}

/* ---- fork ---- */

/* The parent makes the copy, because it continues before the child runs. */
void counter_files_before_fork(void)
{
	note_stop(STOP_IN_CALL, true);
	for (uint32_t i = 0; i < region_count; i++) {
		struct counter_region *region = &regions[i];
		uint64_t size = counter_file_size(region->header->size);

		region->copy = map_new_file(size);
		/* After chroot(), or without a free descriptor, the child still works, but is not counted. */
		if (!region->copy)
			region->copy =
				(char *)K(mmap, 0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
		if (is_error((long)region->copy))
			die("cannot copy the coverage counters for a new process");
		memcpy(region->copy, region->header, COUNTER_PAGE_BYTES);
		copy_nonzero(region->copy + COUNTER_PAGE_BYTES, region->data, region->header->size);
		memcpy(stopped_threads((struct counter_file_header *)(void *)region->copy),
		       stopped_threads(region->header), region->header->thread_count * sizeof(struct stopped_thread));
	}
}

/* NULL: they are not all in the region. */
static uint64_t *words_at(const struct counter_region *region, uint64_t address, uint64_t count)
{
	const uint64_t offset = address - (uint64_t)region->data, size = region->header->size;

	return offset % 8 == 0 && offset < size && count <= (size - offset) / 8 ? (uint64_t *)address : NULL;
}

/* `fields` may be the number of an object's functions and their table. If so, each function points back to `info`. */
static void clear_arcs(const struct counter_region *region, uint64_t info, const uint64_t *fields)
{
	const uint64_t *table = fields ? words_at(region, fields[1], fields[0]) : NULL;

	for (uint64_t i = 0; table && i < fields[0]; i++) {
		const uint64_t *function = words_at(region, table[i], FUNCTION_ARCS / 8 + 1);
		uint64_t count, *arcs;

		if (!function || function[FUNCTION_OWNER / 8] != info)
			continue;
		count = (uint32_t)function[FUNCTION_ARC_COUNT / 8];
		arcs = words_at(region, function[FUNCTION_ARCS / 8], count);
		if (arcs)
			memset(arcs, 0, count * sizeof *arcs);
	}
}

/* The parent's file keeps what ran before the fork. gcc does the same for fork(), but not for daemon() and its like. */
static void clear_gcov_counters(const struct counter_region *region)
{
	for (uint64_t info = (uint64_t)region->data; info + 8 <= region->initialized_end; info += 8) {
		if (!is_gcov_version(*(const uint64_t *)info))
			continue;
		for (uint64_t mergers = MERGERS_MIN; mergers <= MERGERS_MAX; mergers++)
			clear_arcs(region, info, words_at(region, info + INFO_MERGERS + 8 * mergers, 2));
	}
}

void counter_files_after_fork(long result)
{
	/* The child continues the caller under another slot. The other threads stay stopped for ever. */
	if (result == 0 && region_count) {
		forked_thread = thread_by_slot[my_slot() - shared->threads];
		memset(thread_by_slot, 0, sizeof thread_by_slot);
	}
	for (uint32_t i = 0; i < region_count; i++) {
		struct counter_region *region = &regions[i];
		uint64_t size = region->header->size;

		if (result != 0) {
			K(munmap, region->copy, counter_file_size(size));
			continue;
		}
		if (!move_over(region->copy, region->data, size))
			die("cannot map the file of the coverage counters");
		unmap_rest(region->header);
		region->header = (struct counter_file_header *)(void *)region->copy;
		clear_gcov_counters(region);
	}
}
