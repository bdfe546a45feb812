/*
 * See "LLVM Code Coverage Mapping Format". __llvm_prf_data says which counters a function has, and __llvm_covfun has
 * its regions. Both know the function by a hash of its name and one of its structure.
 */
#include "sim/counters/coverage_mapping.h"

#include "sim/base/ensure.h"

/* The low two bits of a term. */
enum { TERM_ZERO, TERM_COUNTER, TERM_DIFFERENCE, TERM_SUM };
/* In place of a zero term, a region may have the kind of a special one. */
enum { EXPANSION_BIT = 4, KIND_CODE = 0, KIND_BRANCH = 4, KIND_DECISION = 5, KIND_DECISION_BRANCH = 6 };

#define GAP_BIT (1u << 31)
#define MAPPING_HEADER_BYTES 28u

struct mapping_reader {
	const uint8_t *at, *end;
	bool is_damaged;
};

static uint32_t read_mapping_number(struct mapping_reader *reader)
{
	uint64_t value = 0;

	for (uint32_t shift = 0; shift < 64 && reader->at < reader->end; shift += 7) {
		value |= (uint64_t)(*reader->at & 0x7f) << shift;
		if (!(*reader->at++ & 0x80))
			return (uint32_t)value;
	}
	reader->is_damaged = true;
	return 0;
}

static void skip_mapping_numbers(struct mapping_reader *reader, uint32_t count)
{
	while (count-- && !reader->is_damaged)
		(void)read_mapping_number(reader);
}

/* False: the region has no count, as for code that the preprocessor has skipped. A macro's comes from its own file. */
static bool read_region_terms(struct mapping_reader *reader, struct mapped_region *region)
{
	const uint32_t header = read_mapping_number(reader), kind = header >> 3;

	region->term = header & 3 ? header : TERM_ZERO;
	region->macro = !(header & 3) && header & EXPANSION_BIT ? kind : 0;
	if (header & 3 || region->macro || kind == KIND_CODE)
		return true;
	if (kind != KIND_BRANCH && kind != KIND_DECISION_BRANCH) {
		skip_mapping_numbers(reader, kind == KIND_DECISION ? 2 : 0);
		return false;
	}
	region->kind = REGION_BRANCH;
	region->term = read_mapping_number(reader);
	region->false_term = read_mapping_number(reader);
	skip_mapping_numbers(reader, kind == KIND_DECISION_BRANCH ? 3 : 0);
	return region->term || region->false_term; /* the condition is not constant */
}

/* Returns the first. Only the function's own file keeps the others. */
static struct mapped_region read_regions(struct mapped_function *function, struct mapping_reader *reader, bool is_own)
{
	struct mapped_region first = {0};
	uint32_t line = 0;

	for (uint32_t count = read_mapping_number(reader); count && !reader->is_damaged; count--) {
		struct mapped_region region = {0};
		const bool is_counted = read_region_terms(reader, &region);
		uint32_t line_count, column;

		line += read_mapping_number(reader);
		region.start = SOURCE_POSITION(line, read_mapping_number(reader));
		line_count = read_mapping_number(reader);
		column = read_mapping_number(reader);
		region.end = SOURCE_POSITION(line + line_count, column & ~GAP_BIT);
		if (column & GAP_BIT)
			region.kind = REGION_GAP;
		if (!first.end)
			first = region;
		if (!is_counted || !is_own)
			continue;
		function->regions = doubled(function->regions, function->region_count, sizeof region);
		function->regions[function->region_count++] = region;
	}
	return first;
}

/* The first file of a mapping is the function's own, and each other is the text of a macro. */
static void read_files(struct mapped_function *function, struct mapping_reader *reader, uint32_t count)
{
	struct mapped_region *firsts = allocate(count, sizeof *firsts);

	for (uint32_t i = 0; i < count; i++)
		firsts[i] = read_regions(function, reader, i == 0);
	for (uint32_t i = 0; i < function->region_count; i++) {
		struct mapped_region *region = &function->regions[i];

		for (uint32_t depth = 0; region->macro && region->macro < count && depth < count; depth++) {
			region->term = firsts[region->macro].term;
			region->macro = firsts[region->macro].macro;
		}
	}
	free(firsts);
}

static int by_start_and_size(const void *left, const void *right)
{
	const struct mapped_region *one = left, *other = right;

	if (one->start != other->start)
		return one->start < other->start ? -1 : 1;
	if (one->end != other->end)
		return one->end > other->end ? -1 : 1;
	return (int)one->kind - (int)other->kind;
}

static bool parse_mapping(struct mapped_function *function, struct mapping_reader reader)
{
	const uint32_t file_count = read_mapping_number(&reader);

	skip_mapping_numbers(&reader, file_count);
	for (uint32_t count = read_mapping_number(&reader); count && !reader.is_damaged; count--) {
		function->expressions =
			doubled(function->expressions, function->expression_count, sizeof *function->expressions);
		function->expressions[function->expression_count][0] = read_mapping_number(&reader);
		function->expressions[function->expression_count++][1] = read_mapping_number(&reader);
	}
	if (!reader.is_damaged)
		read_files(function, &reader, file_count);
	if (reader.is_damaged || !function->region_count)
		return false;
	qsort(function->regions, function->region_count, sizeof *function->regions, by_start_and_size);
	return true;
}

/* Each record has the hash of the name, the size of the mapping, that of the structure, and that of the file names. */
static bool find_mapping(const struct elf_file *elf, uint64_t name, uint64_t structure, struct mapping_reader *reader)
{
	const Elf64_Shdr *section = elf_section(elf, "__llvm_covfun");
	const uint8_t *bytes = (const uint8_t *)elf_section_bytes(elf, section);
	uint32_t size;

	for (uint64_t at = 0; bytes && at + MAPPING_HEADER_BYTES <= section->sh_size;
	     at += (MAPPING_HEADER_BYTES + size + 7) & ~7ull) {
		memcpy(&size, bytes + at + 8, sizeof size);
		if (size > section->sh_size - at - MAPPING_HEADER_BYTES)
			return false;
		if (memcmp(bytes + at, &name, 8) != 0 || memcmp(bytes + at + 12, &structure, 8) != 0)
			continue;
		*reader = (struct mapping_reader){.at = bytes + at + MAPPING_HEADER_BYTES};
		reader->end = reader->at + size;
		return true;
	}
	return false;
}

bool mapped_function_read(struct mapped_function *function, const struct counter_layout *layout, uint32_t counter)
{
	const struct elf_file *elf = &layout->elf;
	const Elf64_Shdr *data = elf_section(elf, "__llvm_prf_data");
	const uint64_t record_size = layout->profile->record_size, count_offset = layout->profile->count_offset;

	for (uint64_t at = data->sh_addr; at + record_size <= data->sh_addr + data->sh_size; at += record_size) {
		const uint64_t first = (at + elf_word_at(elf, at + 16) - layout->ranges->address) / 8;
		const uint32_t count = (uint32_t)elf_word_at(elf, at + count_offset);
		struct mapping_reader reader;

		if (first > counter || counter - first >= count || first + count > layout->llvm_counter_count)
			continue;
		memset(function, 0, sizeof *function);
		function->first_counter = (uint32_t)first;
		function->counter_count = count;
		if (find_mapping(elf, elf_word_at(elf, at), elf_word_at(elf, at + 8), &reader) &&
		    parse_mapping(function, reader))
			return true;
		mapped_function_free(function);
	}
	return false;
}

void mapped_function_free(struct mapped_function *function)
{
	free(function->regions);
	free(function->expressions);
	memset(function, 0, sizeof *function);
}

/* No sound term is deeper than the number of expressions. */
static uint64_t evaluate_term(const struct mapped_function *function, uint32_t term, const uint64_t *counters,
			      uint32_t depth)
{
	const uint32_t index = term >> 2, kind = term & 3;
	uint64_t left, right;

	if (kind == TERM_COUNTER && index < function->counter_count)
		return counters[index];
	if (kind < TERM_DIFFERENCE || index >= function->expression_count || depth > function->expression_count)
		return 0;
	left = evaluate_term(function, function->expressions[index][0], counters, depth + 1);
	right = evaluate_term(function, function->expressions[index][1], counters, depth + 1);
	return kind == TERM_SUM ? left + right : left - right;
}

int64_t mapped_term_value(const struct mapped_function *function, uint32_t term, const uint64_t *counters)
{
	return (int64_t)evaluate_term(function, term, counters, 0);
}

uint32_t mapped_counter_term(uint32_t counter)
{
	return counter << 2 | TERM_COUNTER;
}
