/* Finds the source position of each stop, and the file of its function. sim/counters/stopped_regions.c does the sums. */
#include "sim/report/code/unreached_regions.h"

#include <inttypes.h>
#include <stdcountof.h>
#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/counters/host_tool.h"
#include "sim/counters/stopped_regions.h"

struct stop_reading {
	const struct module_counters *module;
	const struct counter_layout *layout;
	uint32_t llvm_major;
	struct named_function {
		struct stopped_function stopped;
		const char *name; /* NULL: not known */
		bool is_in_frame; /* of the current stop: it is that function, or was inlined into it */
	} *functions;
	uint32_t function_count;
};

/* For each stop: two lines for each function there, with its name and FILE:LINE:COLUMN, and an empty one. Or NULL. */
static char *symbolize_stops(const struct stop_reading *reading)
{
	const struct module_counters *module = reading->module;
	char tool[PATH_MAX], why[8], *answer = NULL;
	char (*addresses)[24] = allocate(module->stop_count, sizeof *addresses);
	const char *const options[] = {tool, "--no-demangle", "--obj", module->path};
	const char **arguments =
		(const char **)allocate(1, sizeof options + (module->stop_count + 1) * sizeof *options);

	memcpy((void *)arguments, (const void *)options, sizeof options);
	for (uint64_t i = 0; i < module->stop_count; i++) {
		(void)snprintf(addresses[i], sizeof addresses[i], "0x%" PRIx64, module_stops(module)[i].address);
		arguments[countof(options) + i] = addresses[i];
	}
	if (host_tool_find(NULL, "llvm-symbolizer", reading->llvm_major, tool))
		answer = host_tool_run(arguments, why, sizeof why);
	free((void *)arguments);
	free(addresses);
	return answer;
}

/* Valid until the next call. NULL: the code does not refer to a counter of a known function at this address. */
static struct named_function *function_counted_at(struct stop_reading *reading, uint64_t address, uint32_t *counter)
{
	struct named_function added = {0};

	*counter = counter_layout_reference(reading->layout, address);
	if (*counter >= reading->layout->llvm_counter_count)
		return NULL;
	for (uint32_t i = 0; i < reading->function_count; i++)
		if (*counter - reading->functions[i].stopped.map.first_counter <
		    reading->functions[i].stopped.map.counter_count)
			return &reading->functions[i];
	if (!mapped_function_read(&added.stopped.map, reading->layout, *counter))
		return NULL;
	added.stopped.counters = reading->module->values + added.stopped.map.first_counter;
	reading->functions = doubled(reading->functions, reading->function_count, sizeof added);
	reading->functions[reading->function_count] = added;
	return &reading->functions[reading->function_count++];
}

/* 0: the counter belongs to a branch alone. */
static uint64_t start_of_counter(const struct mapped_function *map, uint32_t counter)
{
	for (const struct mapped_region *region = map->regions; region < map->regions + map->region_count; region++)
		if (region->kind == REGION_CODE && region->term == mapped_counter_term(counter - map->first_counter))
			return region->start;
	return 0;
}

/* Marks the functions of the frame. The counters that its code increments before and after the stop enclose that. */
static void scan_frame(struct stop_reading *reading, const struct code_stop *stop, uint64_t *from, uint64_t *to)
{
	uint32_t count = 0, counter;

	for (uint32_t i = 0; i < reading->function_count; i++)
		reading->functions[i].is_in_frame = false;
	for (uint64_t at = stop->function; at < stop->function + stop->function_size; at++) {
		struct named_function *function = function_counted_at(reading, at, &counter);
		const uint64_t start = function ? start_of_counter(&function->stopped.map, counter) : 0;

		if (function) {
			count += !function->is_in_frame;
			function->is_in_frame = true;
		}
		if (start && at < stop->address)
			*from = start;
		else if (start && !*to)
			*to = start;
	}
	if (count > 1 || (*to && *to <= *from)) /* optimized code is not in the order of its source */
		*from = *to = 0;
}

/* 0: the module has no debug information. */
static uint64_t parse_position(char *place)
{
	char *column = strrchr(place, ':'), *line = column ? memrchr(place, ':', (size_t)(column - place)) : NULL;
	const uint32_t number = line ? (uint32_t)strtoul(line + 1, NULL, 10) : 0;

	return number ? SOURCE_POSITION(number, MAX((uint32_t)strtoul(column + 1, NULL, 10), 1)) : 0;
}

/* A lambda lies within another function, so the innermost one has the position. */
static bool add_exact_stop(struct stop_reading *reading, const char *name, uint64_t position, uint64_t times)
{
	struct named_function *found = NULL;

	for (struct named_function *each = reading->functions;
	     each && each < reading->functions + reading->function_count; each++) {
		const struct mapped_region *body = each->stopped.map.regions;

		if (each->is_in_frame && body->start <= position && position <= body->end &&
		    (!found || body->start > found->stopped.map.regions->start))
			found = each;
	}
	if (!found)
		return false;
	found->name = name;
	stopped_function_add(&found->stopped, position, position, times);
	return true;
}

/* Consumes the symbolizer's lines about this stop. */
static void add_stop(struct stop_reading *reading, const struct code_stop *stop, char **symbols)
{
	const char *outermost = NULL;
	uint64_t from = 0, to = 0;
	bool is_placed = false;

	scan_frame(reading, stop, &from, &to);
	for (const char *name; (name = strsep(symbols, "\n")) && *name && *symbols; outermost = name)
		is_placed |= add_exact_stop(reading, name, parse_position(strsep(symbols, "\n")), stop->times);
	for (uint32_t i = 0; i < reading->function_count && !is_placed; i++) {
		struct named_function *function = &reading->functions[i];
		const struct mapped_region *body = function->stopped.map.regions;

		if (!function->is_in_frame)
			continue;
		function->name = from ? outermost : function->name;
		stopped_function_add(&function->stopped, from ? from : body->start, to ? to : body->end, stop->times);
	}
}

/* llvm-cov has listed the function with its first line, its name and its count. NULL: its file is not reported. */
static struct covered_file *file_of_function(struct source_coverage *coverage, const struct named_function *function)
{
	struct covered_file *found = NULL;
	uint32_t best = 0;

	for (struct covered_file *file = coverage->files; file < coverage->files + coverage->file_count; file++) {
		for (uint32_t i = 0; i < file->function_count; i++) {
			const struct covered_function *listed = &file->functions[i];
			const uint32_t score = 2u * (function->name && strcmp(listed->name, function->name) == 0) +
					       (listed->hits == *function->stopped.counters);

			if (listed->line == POSITION_LINE(function->stopped.map.regions->start) && score > best) {
				found = file;
				best = score;
			}
		}
	}
	return found;
}

static void subtract_hits(uint64_t *hits, uint64_t excess)
{
	*hits -= MIN(*hits, excess);
}

/*
 * Each condition has a true and a false branch. If macros or other instances of a template add theirs, the ranks are
 * not known. Then each false branch loses the excess, because only that kind is derived.
 */
static void subtract_branches(struct covered_line *line, const struct stopped_function *function, uint32_t number,
			      uint64_t line_excess)
{
	const struct mapped_function *map = &function->map;
	uint64_t most = line_excess;
	uint32_t count = 0, rank = 0;

	for (uint32_t i = 0; i < map->region_count; i++) {
		if (map->regions[i].kind == REGION_BRANCH && POSITION_LINE(map->regions[i].start) == number) {
			count += 2;
			most = MAX(most, stopped_function_branch_excess(function, i, false));
		}
	}
	for (uint32_t i = 0; i < map->region_count && count == line->branch_count; i++) {
		if (map->regions[i].kind == REGION_BRANCH && POSITION_LINE(map->regions[i].start) == number) {
			subtract_hits(&line->branch_hits[rank++], stopped_function_branch_excess(function, i, true));
			subtract_hits(&line->branch_hits[rank++], stopped_function_branch_excess(function, i, false));
		}
	}
	for (rank++; rank < line->branch_count; rank += 2)
		subtract_hits(&line->branch_hits[rank], most);
}

static void subtract_function(struct covered_file *file, const struct stopped_function *function)
{
	const struct mapped_region *body = function->map.regions;

	for (uint32_t i = POSITION_LINE(body->start); i <= POSITION_LINE(body->end) && i < file->line_end; i++) {
		const uint64_t excess = stopped_function_line_excess(function, i);

		subtract_hits(&file->lines[i].hits, excess);
		subtract_branches(&file->lines[i], function, i, excess);
	}
}

void unreached_regions_subtract(struct source_coverage *coverage, const struct module_counters *module,
				const struct counter_layout *layout, uint32_t llvm_major)
{
	struct stop_reading reading = {.module = module, .layout = layout, .llvm_major = llvm_major};
	char *symbols = module->stop_count ? symbolize_stops(&reading) : NULL, *rest = symbols;

	for (uint64_t i = 0; i < module->stop_count; i++)
		add_stop(&reading, &module_stops(module)[i], &rest);
	for (uint32_t i = 0; i < coverage->file_count; i++)
		covered_file_sort_functions(&coverage->files[i]);
	for (uint32_t i = 0; i < reading.function_count; i++) {
		struct covered_file *file = file_of_function(coverage, &reading.functions[i]);

		if (file)
			subtract_function(file, &reading.functions[i].stopped);
		stopped_function_free(&reading.functions[i].stopped);
	}
	free(reading.functions);
	free(symbols);
}
