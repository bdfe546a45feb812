#include "sim/counters/counter_layout.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/syscalls/counter_files.h"

#define COUNTERS_MAX (1u << 26) /* of a module; a damaged file may claim more */

static bool add_range(struct counter_layout *layout, uint64_t address, uint64_t count, uint32_t function)
{
	if (count > COUNTERS_MAX - layout->counter_count)
		return false;
	layout->ranges = doubled(layout->ranges, layout->range_count, sizeof *layout->ranges);
	layout->ranges[layout->range_count++] = (struct counter_range){
		address, (uint32_t)count, layout->counter_count, layout->object_count, function};
	layout->counter_count += (uint32_t)count;
	return true;
}

/* ---- gcc ----
 *
 * Each object file has a struct gcov_info in .data, which is found by its content, so a stripped file will do.
 */

/* 0: the linker has kept another object's copy of this function. */
static uint64_t function_at(const struct elf_file *elf, const struct gcov_object *object, uint32_t index)
{
	uint64_t function = elf_word_at(elf, object->functions + 8ull * index);

	return function && elf_word_at(elf, function + FUNCTION_OWNER) == object->info ? function : 0;
}

static uint32_t arc_count(const struct elf_file *elf, uint64_t function)
{
	return (uint32_t)elf_word_at(elf, function + FUNCTION_ARC_COUNT);
}

static bool find_functions(const struct elf_file *elf, struct gcov_object *object)
{
	for (uint64_t mergers = MERGERS_MIN; mergers <= MERGERS_MAX; mergers++) {
		uint64_t count = elf_word_at(elf, object->info + INFO_MERGERS + 8 * mergers);

		object->functions = elf_word_at(elf, object->info + INFO_MERGERS + 8 * mergers + 8);
		object->function_count = count < elf->size / 8 ? (uint32_t)count : 0;
		for (uint32_t i = 0; object->functions && i < object->function_count; i++)
			if (function_at(elf, object, i))
				return true;
	}
	return false;
}

static void add_object(struct counter_layout *layout, uint64_t info, uint64_t version)
{
	const struct elf_file *elf = &layout->elf;
	struct gcov_object object = {
		.data_path = elf_string_at(elf, elf_word_at(elf, info + INFO_PATH)),
		.gcc_major = (uint32_t)(((version >> 24) - 'A') * 10 + (version >> 16 & 0xff) - '0'),
		.first_counter = layout->counter_count,
		.info = info,
	};

	if (!object.data_path || !strstr(object.data_path, ".gcda") || !find_functions(elf, &object))
		return;
	for (uint32_t i = 0; i < object.function_count; i++) {
		uint64_t function = function_at(elf, &object, i);

		if (function &&
		    !add_range(layout, elf_word_at(elf, function + FUNCTION_ARCS), arc_count(elf, function),
			       (uint32_t)elf_word_at(elf, function + FUNCTION_ID)))
			return;
	}
	layout->objects = doubled(layout->objects, layout->object_count, sizeof *layout->objects);
	layout->objects[layout->object_count++] = object;
}

static void find_objects(struct counter_layout *layout)
{
	const Elf64_Shdr *data = elf_section(&layout->elf, ".data");
	const char *bytes = elf_section_bytes(&layout->elf, data);

	for (uint64_t at = bytes ? -data->sh_addr % 8 : 0; bytes && at + 8 <= data->sh_size; at += 8) {
		uint64_t word;

		memcpy(&word, bytes + at, sizeof word);
		if (is_gcov_version(word))
			add_object(layout, data->sh_addr + at, word);
	}
}

static void write_u32(FILE *to, uint64_t value)
{
	fwrite(&(uint32_t){(uint32_t)value}, sizeof(uint32_t), 1, to);
}

static void write_record_head(FILE *to, const struct gcov_object *object, uint32_t tag, uint32_t words)
{
	write_u32(to, tag);
	write_u32(to, object->gcc_major >= 12 ? 4 * words : words);
}

void counter_layout_write_gcda(const struct counter_layout *layout, const struct gcov_object *object,
			       const uint64_t *counters, FILE *to)
{
	enum { MAGIC = 0x67636461, TAG_FUNCTION = 0x01000000, TAG_ARCS = 0x01a10000 };
	const uint32_t tag_summary = 0xa1000000;
	const struct elf_file *elf = &layout->elf;
	const uint64_t stamp_and_checksum = elf_word_at(elf, object->info + INFO_STAMP);

	counters += object->first_counter;
	write_u32(to, MAGIC);
	write_u32(to, elf_word_at(elf, object->info));
	fwrite(&stamp_and_checksum, object->gcc_major >= 12 ? 8 : 4, 1, to);
	write_record_head(to, object, tag_summary, 2);
	write_u32(to, 1); /* runs */
	write_u32(to, 0); /* the largest counter, which only the optimizer uses */
	for (uint32_t i = 0; i < object->function_count; i++) {
		uint64_t function = function_at(elf, object, i);

		write_record_head(to, object, TAG_FUNCTION, function ? 3 : 0);
		if (!function)
			continue;
		fwrite(&(uint64_t){elf_word_at(elf, function + FUNCTION_ID)}, 8, 1, to); /* and the line's checksum */
		write_u32(to, elf_word_at(elf, function + FUNCTION_CFG_CHECKSUM));
		write_record_head(to, object, TAG_ARCS, 2 * arc_count(elf, function));
		counters += fwrite(counters, sizeof *counters, arc_count(elf, function), to);
	}
	write_u32(to, 0);
}

/* ---- clang: a raw profile is a header, followed by the module's sections ---- */

static void find_llvm_counters(struct counter_layout *layout)
{
	static const char compiler[] = "clang version ";
	const struct elf_file *elf = &layout->elf;
	const Elf64_Shdr *counters = elf_section(elf, LLVM_COUNTER_SECTION);
	const char *comment = elf_find_text(elf, ".comment", compiler);

	if (!counters || !elf_section_bytes(elf, elf_section(elf, "__llvm_prf_data")) ||
	    !elf_section_bytes(elf, elf_section(elf, "__llvm_prf_names")) ||
	    !add_range(layout, counters->sh_addr, counters->sh_size / 8, 0))
		return;
	layout->llvm_counter_count = layout->counter_count;
	layout->clang_major = comment ? (uint32_t)strtoul(comment + sizeof compiler - 1, NULL, 10) : 0;
}

bool counter_layout_choose_profile(struct counter_layout *layout, uint32_t llvm_major, char *why, size_t why_size)
{
	static const struct profile_format formats[] = {
		{8, 17, 48, 40},
		{9, 18, 64, 48},
		{10, 22, 64, 48},
		{11, LLVM_MAJOR_MAX, 72, 56},
	};
	/* The upper half has flags for other kinds of counters. A stripped module has only the version of its tools. */
	const uint64_t version = elf_variable(&layout->elf, "__llvm_profile_raw_version");

	for (layout->profile = formats; layout->profile < formats + countof(formats); layout->profile++)
		if (version ? version == layout->profile->version : llvm_major <= layout->profile->last_major)
			return true;
	layout->profile = nullptr;
	if (version > UINT32_MAX)
		return fail_with(why, why_size,
				 "its profile has the unsupported flags %#x: build it with no other profile options "
				 "than -fprofile-instr-generate -fcoverage-mapping",
				 (uint32_t)(version >> 32));
	if (version)
		return fail_with(why, why_size,
				 "its raw profile has the unsupported version %u: use clang %u to %u, or gcc",
				 (uint32_t)version, LLVM_MAJOR_MIN, LLVM_MAJOR_MAX);
	return fail_with(
		why, why_size,
		"it has no symbol for the version of its raw profile: do not strip it, or use clang %u to %u",
		LLVM_MAJOR_MIN, LLVM_MAJOR_MAX);
}

static void write_u64(FILE *to, uint64_t value)
{
	fwrite(&value, sizeof value, 1, to);
}

static void write_zeros(FILE *to, uint64_t count)
{
	while (count--)
		fputc(0, to);
}

void counter_layout_write_profraw(const struct counter_layout *layout, const uint64_t *counters, FILE *to)
{
	const struct elf_file *elf = &layout->elf;
	const Elf64_Shdr *data = elf_section(elf, "__llvm_prf_data"), *names = elf_section(elf, "__llvm_prf_names");
	const Elf64_Shdr *bitmap = elf_section(elf, "__llvm_prf_bits"); /* of MC/DC, which is not reported */
	const uint64_t bitmap_size = elf_section_bytes(elf, bitmap) ? bitmap->sh_size : 0;
	const uint32_t version = layout->profile->version;

	write_u64(to, 0xff6c70726f667281);
	write_u64(to, version);
	write_u64(to, 0); /* bytes of build ids */
	write_u64(to, data->sh_size / layout->profile->record_size);
	write_u64(to, 0); /* padding before the counters */
	write_u64(to, layout->llvm_counter_count);
	write_u64(to, 0); /* and after them */
	if (version >= 9) {
		write_u64(to, bitmap_size);
		write_u64(to, -bitmap_size % 8);
	}
	if (version >= 11)
		write_zeros(to, 24); /* no uniform counters, which only GPUs have */
	write_u64(to, names->sh_size);
	write_u64(to, layout->ranges[0].address - data->sh_addr);
	if (version >= 9)
		write_u64(to, (bitmap ? bitmap->sh_addr : 0) - data->sh_addr);
	write_u64(to, names->sh_addr);
	if (version >= 10)
		write_zeros(to, 16);          /* no virtual tables, and no names for them */
	write_u64(to, version >= 10 ? 2 : 1); /* the last kind of value profile */
	fwrite(elf_section_bytes(elf, data), 1, data->sh_size, to);
	fwrite(counters, sizeof *counters, layout->llvm_counter_count, to);
	write_zeros(to, bitmap_size + -bitmap_size % 8);
	fwrite(elf_section_bytes(elf, names), 1, names->sh_size, to);
	write_zeros(to, -names->sh_size % 8);
}

/* ---- both ---- */

bool counter_layout_open(struct counter_layout *layout, const char *path)
{
	*layout = (struct counter_layout){0};
	if (!elf_open(&layout->elf, path))
		return false;
	layout->is_fixed = ((const Elf64_Ehdr *)(const void *)layout->elf.bytes)->e_type == ET_EXEC;
	find_llvm_counters(layout);
	find_objects(layout);
	if (layout->counter_count)
		return true;
	counter_layout_close(layout);
	return false;
}

void counter_layout_close(struct counter_layout *layout)
{
	elf_close(&layout->elf);
	free(layout->ranges);
	free(layout->objects);
	*layout = (struct counter_layout){0};
}

uint32_t counter_layout_reference(const struct counter_layout *layout, uint64_t address)
{
	const uint64_t bytes = elf_word_at(&layout->elf, address);
	/* A distance counts from the end of the instruction, which may have one more byte. */
	const uint64_t relative = address + 5 + (uint64_t)(int32_t)(uint32_t)bytes;

	for (const struct counter_range *range = layout->ranges; range < layout->ranges + layout->range_count;
	     range++) {
		/* clang addresses the counters of a fixed-position executable absolutely. */
		const uint64_t absolute = range->first < layout->llvm_counter_count ? (uint32_t)bytes : 0;

		if (relative - range->address < 8ull * range->count && (relative - range->address) % 8 <= 1)
			return range->first + (uint32_t)((relative - range->address) / 8);
		if (layout->is_fixed && absolute - range->address < 8ull * range->count && absolute % 8 == 0)
			return range->first + (uint32_t)((absolute - range->address) / 8);
	}
	return UINT32_MAX;
}

const struct counter_range *counter_layout_range_of(const struct counter_layout *layout, uint32_t counter)
{
	const struct counter_range *range = layout->ranges;

	ALWAYS(counter < layout->counter_count);
	while (counter >= range->first + range->count)
		range++;
	return range;
}

bool has_clang_gcov(const char *path)
{
	struct elf_file elf;
	bool found = elf_open(&elf, path) && elf_find_text(&elf, ".strtab", "__llvm_gcov_ctr");

	elf_close(&elf);
	return found;
}
