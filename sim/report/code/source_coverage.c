#include "sim/report/code/source_coverage.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define LINE_NUMBER_MAX 10000000u /* #line can claim any */

static bool is_system_header(const char *path)
{
	static const char *const directories[] = {"/usr/include/", "/usr/lib/gcc/", "/usr/lib/llvm"};

	for (size_t i = 0; i < sizeof directories / sizeof *directories; i++)
		if (strncmp(path, directories[i], strlen(directories[i])) == 0)
			return true;
	return false;
}

struct covered_file *source_coverage_file(struct source_coverage *coverage, const char *path)
{
	if (is_system_header(path) || (coverage->is_wanted && !coverage->is_wanted(path)))
		return NULL;
	for (uint32_t i = 0; i < coverage->file_count; i++)
		if (strcmp(coverage->files[i].path, path) == 0)
			return &coverage->files[i];
	coverage->files = doubled(coverage->files, coverage->file_count, sizeof *coverage->files);
	coverage->files[coverage->file_count] = (struct covered_file){.path = text_copy(path)};
	return &coverage->files[coverage->file_count++];
}

static struct covered_line *line_at(struct covered_file *file, uint64_t number)
{
	if (!file || !number || number > LINE_NUMBER_MAX)
		return NULL;
	for (; file->line_end <= number; file->line_end++) {
		file->lines = doubled(file->lines, file->line_end, sizeof *file->lines);
		file->lines[file->line_end] = (struct covered_line){0};
	}
	file->lines[number].is_code = true;
	return &file->lines[number];
}

void covered_file_add_line(struct covered_file *file, uint64_t number, int64_t hits)
{
	struct covered_line *line = line_at(file, number);

	if (line && hits > 0)
		line->hits += (uint64_t)hits;
}

void covered_file_add_branch(struct covered_file *file, uint64_t number, uint32_t branch, int64_t hits)
{
	struct covered_line *line = line_at(file, number);

	for (; line && line->branch_count <= branch; line->branch_count++) {
		line->branch_hits = doubled(line->branch_hits, line->branch_count, sizeof *line->branch_hits);
		line->branch_hits[line->branch_count] = 0;
	}
	if (line && hits > 0)
		line->branch_hits[branch] += (uint64_t)hits;
}

static int by_path(const void *one, const void *other)
{
	return strcmp(((const struct covered_file *)one)->path, ((const struct covered_file *)other)->path);
}

void source_coverage_finish(struct source_coverage *coverage)
{
	const char *first, *last;
	uint32_t kept = 0;
	int length = 0;

	for (uint32_t i = 0; i < coverage->file_count; i++) {
		if (coverage->files[i].line_end)
			coverage->files[kept++] = coverage->files[i];
		else
			free(coverage->files[i].path);
	}
	coverage->file_count = kept;
	if (kept)
		qsort(coverage->files, kept, sizeof *coverage->files, by_path);
	first = kept ? coverage->files[0].path : "";
	last = kept ? coverage->files[kept - 1].path : "";
	for (int i = 0; first[i] && first[i] == last[i]; i++)
		if (first[i] == '/')
			length = i + 1;
	coverage->root = text_format("%.*s", length, first);
}

void source_coverage_free(struct source_coverage *coverage)
{
	for (uint32_t i = 0; i < coverage->file_count; i++) {
		for (uint32_t k = 0; k < coverage->files[i].line_end; k++)
			free(coverage->files[i].lines[k].branch_hits);
		free(coverage->files[i].lines);
		free(coverage->files[i].path);
	}
	free(coverage->files);
	free(coverage->root);
	*coverage = (struct source_coverage){0};
}

const char *source_coverage_name(const struct source_coverage *coverage, const struct covered_file *file)
{
	return file->path + strlen(coverage->root);
}

uint32_t covered_line_branches_hit(const struct covered_line *line)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < line->branch_count; i++)
		count += line->branch_hits[i] != 0;
	return count;
}

void covered_file_tally(const struct covered_file *file, struct code_tally *sum)
{
	for (uint32_t i = 0; i < file->line_end; i++) {
		sum->lines += file->lines[i].is_code;
		sum->lines_hit += file->lines[i].hits != 0;
		sum->branches += file->lines[i].branch_count;
		sum->branches_hit += covered_line_branches_hit(&file->lines[i]);
	}
}

struct code_tally source_coverage_tally(const struct source_coverage *coverage)
{
	struct code_tally sum = {0};

	for (uint32_t i = 0; i < coverage->file_count; i++)
		covered_file_tally(&coverage->files[i], &sum);
	return sum;
}

const char *format_percent(uint64_t hit, uint64_t all, char text[PERCENT_SIZE])
{
	const uint32_t permille = all ? (uint32_t)(1000 * hit / all) : 0;

	(void)snprintf(text, PERCENT_SIZE, "%u.%u %%", permille / 10, permille % 10);
	return all ? text : "-";
}
