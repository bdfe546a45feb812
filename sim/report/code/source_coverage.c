#include "sim/report/code/source_coverage.h"

#include <sys/param.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/xxhash.h"

#define SOURCE_BYTES_MAX (64u << 20)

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
	uint32_t number;

	NEVER(coverage->root);
	if (is_system_header(path) || (coverage->is_wanted && !coverage->is_wanted(path)))
		return NULL;
	number = texts_number(&coverage->paths, path, strlen(path));
	if (number < coverage->file_count)
		return &coverage->files[number];
	coverage->files = doubled(coverage->files, coverage->file_count, sizeof *coverage->files);
	coverage->files[coverage->file_count] = (struct covered_file){.path = text_copy(path)};
	return &coverage->files[coverage->file_count++];
}

struct covered_line *covered_file_line(struct covered_file *file, uint64_t number)
{
	if (!file || !number || number > LINE_NUMBER_MAX)
		return NULL;
	for (; file->line_end <= number; file->line_end++) {
		file->lines = doubled(file->lines, file->line_end, sizeof *file->lines);
		file->lines[file->line_end] = (struct covered_line){0};
	}
	return &file->lines[number];
}

static void add_hits(uint64_t *sum, int64_t hits)
{
	if (hits > 0)
		*sum = MIN(*sum + (uint64_t)hits, (uint64_t)INT64_MAX);
}

void covered_file_add_line(struct covered_file *file, uint64_t number, int64_t hits)
{
	struct covered_line *line = covered_file_line(file, number);

	if (!line)
		return;
	line->is_code = true;
	add_hits(&line->hits, hits);
}

void covered_file_add_branch(struct covered_file *file, uint64_t number, uint32_t branch, int64_t hits)
{
	struct covered_line *line = covered_file_line(file, number);

	if (!line)
		return;
	line->is_code = true;
	for (; line->branch_count <= branch; line->branch_count++) {
		line->branch_hits = doubled(line->branch_hits, line->branch_count, sizeof *line->branch_hits);
		line->branch_hits[line->branch_count] = 0;
	}
	add_hits(&line->branch_hits[branch], hits);
}

void covered_file_add_function(struct covered_file *file, const char *name, uint64_t line, int64_t hits)
{
	if (!file || line > LINE_NUMBER_MAX)
		return;
	file->functions = doubled(file->functions, file->function_count, sizeof *file->functions);
	file->functions[file->function_count++] =
		(struct covered_function){text_copy(name), (uint32_t)line, (uint64_t)MAX(hits, 0)};
}

static int compare_with_function(const void *name, const void *function)
{
	return strcmp(name, ((const struct covered_function *)function)->name);
}

static int by_function_name(const void *one, const void *other)
{
	return compare_with_function(((const struct covered_function *)one)->name, other);
}

void covered_file_sort_functions(struct covered_file *file)
{
	struct covered_function *last = file->functions;

	if (!file->function_count)
		return;
	qsort(file->functions, file->function_count, sizeof *file->functions, by_function_name);
	for (struct covered_function *next = last + 1; next < file->functions + file->function_count; next++) {
		if (by_function_name(last, next) != 0) {
			*++last = *next;
			continue;
		}
		if (next->line && (!last->line || next->line < last->line))
			last->line = next->line;
		add_hits(&last->hits, (int64_t)next->hits);
		free(next->name);
	}
	file->function_count = (uint32_t)(last + 1 - file->functions);
}

const struct covered_function *covered_file_function(const struct covered_file *file, const char *name)
{
	if (!file->function_count)
		return NULL;
	return bsearch(name, file->functions, file->function_count, sizeof *file->functions, compare_with_function);
}

void covered_file_merge(struct covered_file *sum, const struct covered_file *file)
{
	for (uint32_t i = 1; i < file->line_end; i++) {
		const struct covered_line *line = &file->lines[i];
		struct covered_line *to = covered_file_line(sum, i);

		to->marker = MAX(to->marker, line->marker);
		to->checksum = MAX(to->checksum, line->checksum);
		if (line->is_code)
			covered_file_add_line(sum, i, (int64_t)line->hits);
		for (uint32_t k = 0; k < line->branch_count; k++)
			covered_file_add_branch(sum, i, k, (int64_t)line->branch_hits[k]);
	}
	for (uint32_t i = 0; i < file->function_count; i++)
		covered_file_add_function(sum, file->functions[i].name, file->functions[i].line,
					  (int64_t)file->functions[i].hits);
	covered_file_sort_functions(sum);
	sum->digest = MAX(sum->digest, file->digest);
	if (!sum->relative_length)
		sum->relative_length = file->relative_length;
	sum->version = MAX(sum->version, file->version);
	code_tally_raise(&sum->marked, file->marked);
	code_tally_raise(&sum->omitted, file->omitted);
}

void covered_file_clear(struct covered_file *file)
{
	for (uint32_t i = 0; i < file->line_end; i++)
		free(file->lines[i].branch_hits);
	for (uint32_t i = 0; i < file->function_count; i++)
		free(file->functions[i].name);
	free(file->lines);
	free(file->functions);
	file->lines = NULL;
	file->functions = NULL;
	file->line_end = file->function_count = 0;
}

static bool has_code(const struct covered_file *file)
{
	uint32_t end = file->line_end;

	while (end && !file->lines[end - 1].is_code)
		end--;
	return end > 0;
}

static int by_code_and_path(const void *left, const void *right)
{
	const struct covered_file *one = left, *other = right;
	const int order = has_code(other) - has_code(one);

	return order ? order : strcmp(one->path, other->path);
}

static char *common_directory(const struct covered_file *files, uint32_t count)
{
	const char *first = count ? files[0].path : "";
	size_t length = strlen(first);

	for (uint32_t i = 0; i < count; i++)
		while (length && (first[length - 1] != '/' || strncmp(first, files[i].path, length) != 0))
			length--;
	return text_format("%.*s", (int)length, first);
}

void source_coverage_finish(struct source_coverage *coverage)
{
	uint32_t kept = 0, with_code = 0;

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		struct covered_file *file = &coverage->files[i];

		if (has_code(file) || file->marked.lines || file->omitted.lines) {
			with_code += has_code(file);
			covered_file_sort_functions(file);
			coverage->files[kept++] = *file;
		} else {
			covered_file_clear(file);
			free(file->path);
		}
	}
	coverage->file_count = with_code;
	coverage->excluded_count = kept - with_code;
	if (kept)
		qsort(coverage->files, kept, sizeof *coverage->files, by_code_and_path);
	free(coverage->root);
	coverage->root = common_directory(coverage->files, kept);
}

void source_coverage_free(struct source_coverage *coverage)
{
	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		covered_file_clear(&coverage->files[i]);
		free(coverage->files[i].path);
	}
	texts_free(&coverage->paths);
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
	sum->functions += file->function_count;
	for (uint32_t i = 0; i < file->function_count; i++)
		sum->functions_hit += file->functions[i].hits != 0;
}

struct code_tally source_coverage_tally(const struct source_coverage *coverage)
{
	struct code_tally sum = {0};

	for (uint32_t i = 0; i < coverage->file_count; i++)
		covered_file_tally(&coverage->files[i], &sum);
	return sum;
}

struct code_tally source_coverage_excluded(const struct source_coverage *coverage)
{
	struct code_tally sum = {0};

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		const struct covered_file *file = &coverage->files[i];

		sum.lines += file->marked.lines + file->omitted.lines;
		sum.branches += file->marked.branches + file->omitted.branches;
		sum.functions += file->marked.functions + file->omitted.functions;
	}
	return sum;
}

void code_tally_raise(struct code_tally *tally, struct code_tally other)
{
	tally->lines = MAX(tally->lines, other.lines);
	tally->branches = MAX(tally->branches, other.branches);
	tally->functions = MAX(tally->functions, other.functions);
}

static char *read_source(const char *path, uint64_t *digest, const char **why)
{
	size_t size;
	char *text = file_read_bytes(strcmp(path, "-") == 0 ? "./-" : path, SOURCE_BYTES_MAX, true, &size, why);

	*digest = text ? XXH3_64bits(text, size) >> 11 | 1 : 0; /* 53 bits survive any tool for JSON */
	return text;
}

uint64_t source_digest(const char *path)
{
	uint64_t digest = 0;

	if (access(path, R_OK) == 0) /* or the path would join the inputs that each output is compared with */
		free(read_source(path, &digest, &(const char *){NULL}));
	return digest;
}

void covered_file_identify(struct covered_file *file)
{
	char here[PATH_MAX];

	if (file->digest)
		return;
	file->digest = source_digest(file->path);
	if (getcwd(here, sizeof here) && strncmp(file->path, here, strlen(here)) == 0 &&
	    file->path[strlen(here)] == '/')
		file->relative_length = (uint32_t)strlen(file->path + strlen(here) + 1);
}

char *covered_file_source(const struct covered_file *file, const char **why)
{
	uint64_t digest;
	char *text = read_source(file->path, &digest, why);

	if (!text || !file->digest || digest == file->digest)
		return text;
	*why = "it has changed since it was measured";
	free(text);
	return NULL;
}

const char *format_percent(uint64_t hit, uint64_t all, char text[PERCENT_SIZE])
{
	const uint32_t permille = all ? (uint32_t)(1000 * hit / all) : 0;

	(void)snprintf(text, PERCENT_SIZE, "%u.%u %%", permille / 10, permille % 10);
	return all ? text : "-";
}
