#include "sim/report/code/compiler_tools.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/json_document.h"
#include "sim/base/text.h"
#include "sim/counters/build_files.h"
#include "sim/counters/flow_graph.h"
#include "sim/counters/host_tool.h"
#include "sim/report/code/tracefile.h"
#include "sim/report/code/unreached_regions.h"

struct module_reading {
	const char *path, *scratch;
	const struct module_counters *module;
	struct counter_layout layout;
	char gcov[PATH_MAX], llvm_profdata[PATH_MAX], llvm_cov[PATH_MAX];
	uint32_t llvm_major;
	struct source_coverage *coverage;
	char *why;
	size_t why_size;
};

/* ---- tools ---- */

/* The file formats change with each major version. Returns the tool's; 0: it is missing, or is not the wanted one. */
static uint32_t find_tool(const char *variable, const char *name, uint32_t wanted_major, char path[PATH_MAX])
{
	uint32_t major = host_tool_find(variable, name, wanted_major, path) ? host_tool_major(path) : 0;

	return !wanted_major || major == wanted_major ? major : 0;
}

static bool find_gcov(struct module_reading *reading)
{
	const uint32_t major = reading->layout.objects[0].gcc_major;

	if (major < GCC_MAJOR_MIN)
		return fail_with(reading->why, reading->why_size, "it was built with gcc %u: use gcc %u or newer",
				 major, GCC_MAJOR_MIN);
	return find_tool("GCOV", "gcov", major, reading->gcov) ||
	       fail_with(reading->why, reading->why_size,
			 "it was built with gcc %u, whose gcov is needed: install it (package gcc-%u), or set GCOV "
			 "to its "
			 "path",
			 major, major);
}

static bool find_llvm_tools(struct module_reading *reading)
{
	const uint32_t major = reading->layout.clang_major;
	char package[24] = "llvm";

	if (major && major < LLVM_MAJOR_MIN)
		return fail_with(reading->why, reading->why_size, "it was built with clang %u: use clang %u or newer",
				 major, LLVM_MAJOR_MIN);
	if (major)
		(void)snprintf(package, sizeof package, "llvm-%u", major);
	/* Older versions of llvm-profdata have no --version. */
	reading->llvm_major = find_tool("LLVM_COV", "llvm-cov", major, reading->llvm_cov);
	if (!counter_layout_choose_profile(&reading->layout, major ? major : reading->llvm_major, reading->why,
					   reading->why_size))
		return false;
	return (reading->llvm_major &&
		host_tool_find("LLVM_PROFDATA", "llvm-profdata", reading->llvm_major, reading->llvm_profdata)) ||
	       fail_with(reading->why, reading->why_size,
			 "it was built with clang, whose llvm-profdata and llvm-cov are needed: install them "
			 "(package %s), "
			 "or set LLVM_PROFDATA and LLVM_COV to their paths",
			 package);
}

static bool find_tools(struct module_reading *reading)
{
	if (reading->layout.llvm_counter_count && !elf_section(&reading->layout.elf, "__llvm_covmap"))
		return fail_with(
			reading->why, reading->why_size,
			"it has clang's counters, but no map to its sources: add -fcoverage-mapping to its flags");
	return (!reading->layout.object_count || find_gcov(reading)) &&
	       (!reading->layout.llvm_counter_count || find_llvm_tools(reading));
}

bool compiler_tools_check(const char *module_path, char *why, size_t why_size)
{
	struct module_reading reading = {.why = why, .why_size = why_size};
	bool is_ready;

	if (!counter_layout_open(&reading.layout, module_path))
		return !has_clang_gcov(module_path) ||
		       fail_with(why, why_size,
				 "clang's --coverage is not supported: build with -fprofile-instr-generate "
				 "-fcoverage-mapping, or with gcc");
	is_ready = find_tools(&reading);
	counter_layout_close(&reading.layout);
	return is_ready;
}

/* ---- paths ---- */

static struct covered_file *source_file(const struct module_reading *reading, const char *directory, const char *name)
{
	char *path = *name == '/' || !*directory ? text_copy(name) : text_format("%s/%s", directory, name);
	char *found = build_file_locate(reading->path, path);
	struct covered_file *file = source_coverage_file(reading->coverage, found ? found : path);

	free(found);
	free(path);
	return file;
}

static bool close_scratch_file(const struct module_reading *reading, FILE *file, const char *path)
{
	return (file && fclose(file) == 0) || fail_with_errno(reading->why, reading->why_size, "%s", path);
}

/* ---- gcov ---- */

/* gcov prints an underflow as a negative or as a huge number. */
static int64_t gcov_hits(struct json_document *json, const yaml_node_t *object, const char *key)
{
	return (int64_t)strtoull(json_member_text(json, object, key), NULL, 10);
}

static void add_gcov_line(struct covered_file *file, struct json_document *json, const yaml_node_t *line)
{
	const uint64_t number = json_member_count(json, line, "line_number");
	/* Up to gcc 12, the function that constructs a file's objects begins with two conditions of its own. */
	const bool is_generated =
		json_member(json, line, "function_name") &&
		strstr(json_member_text(json, line, "function_name"), "__static_initialization_and");
	const yaml_node_t *branch;
	struct text_stream edges;
	uint64_t *hits = NULL;

	(void)text_open(&edges);
	for (uint32_t i = 0; (branch = json_item(json, json_member(json, line, "branches"), i)); i++) {
		hits = doubled(hits, i, sizeof *hits);
		hits[i] = (uint64_t)gcov_hits(json, branch, "count");
		fputc(json_member_is_true(json, branch, "throw") ? EDGE_OF_EXCEPTION
		      : is_generated                             ? EDGE_OF_COMPILER
								 : EDGE_OF_SOURCE,
		      edges.file);
	}
	covered_file_add_line(file, number, gcov_hits(json, line, "count"));
	covered_file_add_edges(file, number, hits, text_close(&edges));
	free(edges.text);
	free(hits);
}

static void add_gcov_source(struct covered_file *file, struct json_document *json, const yaml_node_t *source)
{
	const yaml_node_t *line, *function;

	for (uint32_t i = 0; (line = json_item(json, json_member(json, source, "lines"), i)); i++)
		add_gcov_line(file, json, line);
	for (uint32_t i = 0; (function = json_item(json, json_member(json, source, "functions"), i)); i++)
		covered_file_add_function(file, json_member_text(json, function, "name"),
					  json_member_text(json, function, "demangled_name"),
					  json_member_count(json, function, "start_line"),
					  gcov_hits(json, function, "execution_count"));
}

static bool parse_gcov_json(const struct module_reading *reading, char *text)
{
	struct json_document json;
	const yaml_node_t *source;
	const char *directory;

	if (!*text)
		return true;
	if (!json_document_parse(&json, text, strlen(text)))
		return fail_with(reading->why, reading->why_size, "gcov's output is not valid JSON");
	directory = json_member_text(&json, json.root, "current_working_directory");
	for (uint32_t i = 0; (source = json_item(&json, json_member(&json, json.root, "files"), i)); i++)
		add_gcov_source(source_file(reading, directory, json_member_text(&json, source, "file")), &json,
				source);
	json_document_free(&json);
	return true;
}

static void add_coroutine(const void *reading, const char *directory, const char *source, uint32_t number)
{
	struct covered_line *line = covered_file_line(source_file(reading, directory, source), number);

	if (line)
		line->is_unmeasured = true;
}

static bool write_gcda(const struct module_reading *reading, const struct gcov_object *object, const char *path)
{
	FILE *file = fopen(path, "we");

	if (file)
		counter_layout_write_gcda(&reading->layout, object, reading->module->values, file);
	return close_scratch_file(reading, file, path);
}

static bool read_gcov_object(const struct module_reading *reading, const struct gcov_object *object)
{
	char *data = text_format("%s/object.gcda", reading->scratch),
	     *link = text_format("%s/object.gcno", reading->scratch);
	const char *const arguments[] = {reading->gcov, "--json-format", "--stdout", "--branch-probabilities", data,
					 NULL};
	char *notes = build_file_notes(reading->path, object, reading->why, reading->why_size), *json = NULL;
	bool is_read;

	if (notes && symlink(notes, link) != 0)
		(void)fail_with_errno(reading->why, reading->why_size, "%s", link);
	else if (notes && write_gcda(reading, object, data))
		json = host_tool_run(arguments, reading->why, reading->why_size);
	if (notes && !json && strstr(reading->why, "stamp mismatch"))
		(void)fail_with(reading->why, reading->why_size, "%s is from another build: rebuild the program",
				notes);
	is_read = json && parse_gcov_json(reading, json);
	if (is_read)
		notes_list_coroutines(notes, object->gcc_major, add_coroutine, reading);
	(void)unlink(data);
	(void)unlink(link);
	free(json);
	free(notes);
	free(link);
	free(data);
	return is_read;
}

/* ---- llvm-cov ---- */

static struct covered_file *llvm_source_file(const void *reading, const char *path)
{
	return source_file(reading, "", path);
}

static bool parse_lcov(const struct module_reading *reading, char *text)
{
	uint32_t line;
	const char *error = tracefile_parse(text, llvm_source_file, reading, &line);

	return !error || fail_with(reading->why, reading->why_size, "line %u of llvm-cov's output: %s", line, error);
}

static bool read_llvm_profile(const struct module_reading *reading)
{
	char *raw = text_format("%s/module.profraw", reading->scratch),
	     *indexed = text_format("%s/module.profdata", reading->scratch), *merged = NULL, *lcov = NULL;
	const char *const merge[] = {reading->llvm_profdata, "merge", "-o", indexed, raw, NULL};
	const char *const export[] = {reading->llvm_cov, "export", "-format=lcov", "-instr-profile", indexed,
				      reading->path,     NULL};
	FILE *file = fopen(raw, "we");
	bool is_read;

	if (file)
		counter_layout_write_profraw(&reading->layout, reading->module->values, file);
	if (close_scratch_file(reading, file, raw))
		merged = host_tool_run(merge, reading->why, reading->why_size);
	if (merged)
		lcov = host_tool_run(export, reading->why, reading->why_size);
	is_read = lcov && parse_lcov(reading, lcov);
	if (is_read)
		unreached_regions_subtract(reading->coverage, reading->module, &reading->layout, reading->llvm_major);
	(void)unlink(raw);
	(void)unlink(indexed);
	free(lcov);
	free(merged);
	free(indexed);
	free(raw);
	return is_read;
}

bool compiler_tools_read(const struct module_counters *module, const char *scratch, struct source_coverage *coverage,
			 char *why, size_t why_size)
{
	struct module_reading reading = {.path = module->path,
					 .scratch = scratch,
					 .module = module,
					 .coverage = coverage,
					 .why = why,
					 .why_size = why_size};
	bool is_read;

	if (!counter_layout_open(&reading.layout, module->path))
		return fail_with(why, why_size, "it exists only on a node: build it in the scenario's directory");
	is_read = (reading.layout.counter_count == module->count ||
		   fail_with(why, why_size, "it was rebuilt during the runs: run them again")) &&
		  find_tools(&reading) && (!reading.layout.llvm_counter_count || read_llvm_profile(&reading));
	for (uint32_t i = 0; is_read && i < reading.layout.object_count; i++)
		is_read = read_gcov_object(&reading, &reading.layout.objects[i]);
	counter_layout_close(&reading.layout);
	return is_read;
}
