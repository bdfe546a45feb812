#include "sim/report/code/source_coverage.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <sys/param.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/base/xxhash.h"

#define SOURCE_BYTES_MAX (64u << 20)

/* A compiler may be installed under any prefix, as conda and Red Hat's toolsets do. */
static bool is_system_header(const char *path)
{
	static const char *const patterns[] = {"/usr/include/*",           "/usr/lib/gcc/*",
					       "/usr/lib/llvm*",           "*/lib*/gcc/*/include*/*",
					       "*/lib*/clang/*/include/*", "*/include/c++/[0-9v]*/*",
					       "*/sysroot/usr/include/*"};

	for (size_t i = 0; i < countof(patterns); i++)
		if (fnmatch(patterns[i], path, 0) == 0)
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

void coverage_add_hits(uint64_t *sum, int64_t hits)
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
	coverage_add_hits(&line->hits, hits);
}

void covered_file_add_branches(struct covered_file *file, uint64_t number, const uint64_t *hits, uint32_t count)
{
	struct covered_line *line = covered_file_line(file, number);

	if (!line || !count || count < line->branch_count)
		return;
	line->is_code = true;
	if (count > line->branch_count) {
		free(line->branch_hits);
		line->branch_hits = allocate(count, sizeof *line->branch_hits);
		line->branch_count = count;
	}
	for (uint32_t i = 0; i < count; i++)
		coverage_add_hits(&line->branch_hits[i], (int64_t)hits[i]);
}

/* Removes the edges that are not the source's, if the list has them. Returns its new length. */
static uint32_t keep_source_edges(uint64_t *hits, uint32_t count, const char *edges)
{
	uint32_t kept = 0;

	if (!edges || strlen(edges) != count)
		return count;
	for (uint32_t i = 0; i < count; i++)
		if (edges[i] == EDGE_OF_SOURCE)
			hits[kept++] = hits[i];
	return kept;
}

static void learn_edges(struct covered_line *line, const char *edges)
{
	if (!edges || (line->edges && strlen(line->edges) >= strlen(edges)))
		return;
	free(line->edges);
	line->edges = text_copy(edges);
	line->branch_count = keep_source_edges(line->branch_hits, line->branch_count, edges);
}

static uint64_t *copy_hits(const uint64_t *hits, uint32_t count)
{
	return count ? memcpy(allocate(count, sizeof *hits), hits, count * sizeof *hits) : NULL;
}

void covered_file_add_edges(struct covered_file *file, uint64_t number, const uint64_t *hits, const char *edges)
{
	struct covered_line *line = covered_file_line(file, number);
	const uint32_t count = (uint32_t)strlen(edges);
	uint64_t *kept = copy_hits(hits, count);
	char *kinds = text_copy(edges);

	/* The other edge of a call is its normal return, which comes first. */
	for (uint32_t i = 0; i < count; i++) {
		const uint32_t other =
			i && (kinds[i - 1] == EDGE_OF_SOURCE || kinds[i - 1] == EDGE_UNREACHABLE) ? i - 1 : i + 1;

		if (kinds[i] == EDGE_OF_EXCEPTION && other < count && kinds[other] == EDGE_OF_SOURCE)
			kinds[other] = EDGE_OF_COMPILER;
	}
	if (line && kinds[strspn(kinds, (const char[]){EDGE_OF_SOURCE, '\0'})])
		learn_edges(line, kinds);
	covered_file_add_branches(file, number, kept, keep_source_edges(kept, count, kinds));
	free(kinds);
	free(kept);
}

void covered_file_add_function(struct covered_file *file, const char *name, const char *demangled, uint64_t line,
			       int64_t hits)
{
	if (!file || line > LINE_NUMBER_MAX)
		return;
	file->functions = doubled(file->functions, file->function_count, sizeof *file->functions);
	file->functions[file->function_count++] = (struct covered_function){
		.name = text_copy(name),
		.demangled = demangled && *demangled && strcmp(demangled, name) != 0 ? text_copy(demangled) : NULL,
		.line = (uint32_t)line,
		.hits = (uint64_t)MAX(hits, 0),
	};
}

bool covered_function_is_mangled(const struct covered_function *function)
{
	return strncmp(function->name, "_Z", 2) == 0;
}

const char *covered_function_label(const struct covered_function *function)
{
	return function->demangled ? function->demangled : function->name;
}

void covered_function_free(struct covered_function *function)
{
	free(function->name);
	free(function->demangled);
	*function = (struct covered_function){0};
}

static void absorb_function(struct covered_function *sum, struct covered_function *same)
{
	if (same->line && (!sum->line || same->line < sum->line))
		sum->line = same->line;
	if (same->demangled && !sum->demangled)
		sum->demangled = text_copy(same->demangled);
	coverage_add_hits(&sum->hits, (int64_t)same->hits);
	covered_function_free(same);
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
		if (by_function_name(last, next) != 0)
			*++last = *next;
		else
			absorb_function(last, next);
	}
	file->function_count = (uint32_t)(last + 1 - file->functions);
}

const struct covered_function *covered_file_function(const struct covered_file *file, const char *name)
{
	if (!file->function_count)
		return NULL;
	return bsearch(name, file->functions, file->function_count, sizeof *file->functions, compare_with_function);
}

/*
 * The variants of a constructor or destructor share one demangled name. The last in sorted order (C2, D2) has the
 * body, which runs whenever any of them does.
 */
static struct covered_function *find_by_demangled_name(const struct covered_file *file, const char *name)
{
	if (!strchr(name, '('))
		return NULL;
	for (uint32_t i = file->function_count; i-- > 0;)
		if (file->functions[i].demangled && strcmp(file->functions[i].demangled, name) == 0)
			return &file->functions[i];
	return NULL;
}

const struct covered_function *covered_file_counterpart(const struct covered_file *file,
							const struct covered_function *function)
{
	const struct covered_function *same = covered_file_function(file, function->name);

	if (same)
		return same;
	return function->demangled ? covered_file_function(file, function->demangled)
				   : find_by_demangled_name(file, function->name);
}

/* gcovr writes demangled names, and the other tools mangled ones. Needs sorted functions. */
static void join_demangled_functions(struct covered_file *file)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < file->function_count; i++) {
		struct covered_function *mangled = find_by_demangled_name(file, file->functions[i].name);

		if (mangled && !file->functions[i].demangled)
			absorb_function(mangled, &file->functions[i]);
	}
	for (uint32_t i = 0; i < file->function_count; i++)
		if (file->functions[i].name)
			file->functions[kept++] = file->functions[i];
	file->function_count = kept;
}

uint32_t source_coverage_add_input(struct source_coverage *sum, const char *name)
{
	sum->inputs = doubled(sum->inputs, sum->input_count, sizeof *sum->inputs);
	sum->inputs[sum->input_count] = text_copy(name);
	return sum->input_count++;
}

/* Before the line is added. An input without branches has not measured any, which is no conflict. */
static void note_line_input(struct covered_line *sum, const struct covered_line *line, uint32_t input)
{
	if (line->hits) {
		sum->run_by = doubled(sum->run_by, sum->run_by_count, sizeof *sum->run_by);
		sum->run_by[sum->run_by_count++] = input;
	}
	if (line->branch_count && sum->branch_count && line->branch_count != sum->branch_count) {
		sum->has_unpaired = true;
		sum->unpaired_input = line->branch_count < sum->branch_count ? input : sum->branch_input;
	}
	if (line->branch_count > sum->branch_count)
		sum->branch_input = input;
}

void covered_file_merge(struct covered_file *sum, const struct covered_file *file, uint32_t input)
{
	for (uint32_t i = 1; i < file->line_end; i++) {
		struct covered_line own = file->lines[i], *line = &own, *to = covered_file_line(sum, i);

		learn_edges(to, line->edges);
		line->branch_hits = copy_hits(line->branch_hits, line->branch_count);
		line->branch_count = keep_source_edges(line->branch_hits, line->branch_count, to->edges);
		note_line_input(to, line, input);
		to->is_unmeasured |= line->is_unmeasured;
		to->marker = MAX(to->marker, line->marker);
		to->checksum = MAX(to->checksum, line->checksum);
		if (line->is_code)
			covered_file_add_line(sum, i, (int64_t)line->hits);
		covered_file_add_branches(sum, i, line->branch_hits, line->branch_count);
		free(line->branch_hits);
	}
	for (uint32_t i = 0; i < file->function_count; i++)
		covered_file_add_function(sum, file->functions[i].name, file->functions[i].demangled,
					  file->functions[i].line, (int64_t)file->functions[i].hits);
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
	for (uint32_t i = 0; i < file->line_end; i++) {
		free(file->lines[i].branch_hits);
		free(file->lines[i].edges);
		free(file->lines[i].run_by);
	}
	for (uint32_t i = 0; i < file->function_count; i++)
		covered_function_free(&file->functions[i]);
	free(file->lines);
	free(file->functions);
	file->lines = NULL;
	file->functions = NULL;
	file->line_end = file->function_count = 0;
}

static bool has_code(const struct covered_file *file)
{
	uint32_t end = file->line_end;

	while (end && !file->lines[end - 1].is_code && !file->lines[end - 1].is_unmeasured)
		end--;
	return end > 0;
}

static int by_code_and_path(const void *left, const void *right)
{
	const struct covered_file *one = left, *other = right;
	const int order = has_code(other) - has_code(one);

	return order ? order : strcmp(one->path, other->path);
}

const char *covered_file_path_from(const struct covered_file *file, const char *directory)
{
	return strncmp(file->path, directory, strlen(directory)) == 0 ? file->path + strlen(directory) : NULL;
}

char *source_coverage_common_directory(const struct source_coverage *coverage, const char *top)
{
	char *common = NULL;

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		if (!covered_file_path_from(&coverage->files[i], top))
			continue;
		if (!common)
			common = text_copy(coverage->files[i].path);
		path_cut_to_common_directory(common, coverage->files[i].path);
	}
	return common;
}

char *source_working_directory(void)
{
	char here[PATH_MAX];

	return getcwd(here, sizeof here) && here[1] ? text_format("%s/", here) : NULL;
}

/* The working directory gives a file the same name, whatever else was measured. */
static char *choose_root(const struct source_coverage *coverage)
{
	char *root = source_working_directory();

	for (uint32_t i = 0; root && i < source_coverage_all_files(coverage); i++)
		if (covered_file_path_from(&coverage->files[i], root))
			return root;
	free(root);
	root = source_coverage_common_directory(coverage, "");
	return root ? root : text_copy("");
}

void source_coverage_finish(struct source_coverage *coverage)
{
	uint32_t kept = 0, with_code = 0;

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		struct covered_file *file = &coverage->files[i];

		if (has_code(file) || file->marked.lines || file->omitted.lines) {
			with_code += has_code(file);
			covered_file_sort_functions(file);
			join_demangled_functions(file);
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
	coverage->root = choose_root(coverage);
}

void source_coverage_free(struct source_coverage *coverage)
{
	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		covered_file_clear(&coverage->files[i]);
		free(coverage->files[i].path);
	}
	for (uint32_t i = 0; i < coverage->input_count; i++)
		free(coverage->inputs[i]);
	free(coverage->inputs);
	texts_free(&coverage->paths);
	free(coverage->files);
	free(coverage->root);
	*coverage = (struct source_coverage){0};
}

const char *source_coverage_name(const struct source_coverage *coverage, const struct covered_file *file)
{
	const char *name = covered_file_path_from(file, coverage->root);

	return name ? name : file->path;
}

uint32_t covered_file_missed_until(const struct covered_file *file, uint32_t first)
{
	uint32_t last = 0;

	for (uint32_t i = first; i < file->line_end && file->lines[first].is_code && !file->lines[i].hits; i++)
		if (file->lines[i].is_code)
			last = i;
	return last;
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
	struct code_tally sum = {.branches = source_coverage_edges(coverage, EDGE_UNREACHABLE)};

	for (uint32_t i = 0; i < source_coverage_all_files(coverage); i++) {
		const struct covered_file *file = &coverage->files[i];

		sum.lines += file->marked.lines + file->omitted.lines;
		sum.branches += file->marked.branches + file->omitted.branches;
		sum.functions += file->marked.functions + file->omitted.functions;
	}
	return sum;
}

uint64_t source_coverage_edges(const struct source_coverage *coverage, enum edge_kind kind)
{
	uint64_t count = 0;

	for (const struct covered_file *file = coverage->files; file && file < coverage->files + coverage->file_count;
	     file++)
		for (uint32_t i = 0; i < file->line_end; i++)
			for (const char *edge = file->lines[i].edges; edge && *edge; edge++)
				count += *edge == (char)kind;
	return count;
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
	char *here;

	if (file->digest)
		return;
	file->digest = source_digest(file->path);
	here = source_working_directory();
	if (here && covered_file_path_from(file, here))
		file->relative_length = (uint32_t)(strlen(file->path) - strlen(here));
	free(here);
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
