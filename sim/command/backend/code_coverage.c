#include "sim/command/backend/code_coverage.h"

#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/backend/stale_coverage.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/counters/counter_layout.h"
#include "sim/counters/program_modules.h"
#include "sim/report/code/compiler_tools.h"
#include "sim/report/code/demangling.h"
#include "sim/report/code/exclusions.h"
#include "sim/report/code/source_formats.h"
#include "sim/report/code/source_manifest.h"
#include "sim/stage/core_choice.h"

#define WHY_SIZE (PATH_MAX + 256)
#define NOT_INSTRUMENTED                                                                               \
	"no instrumented code ran: build corosync or your program with gcc --coverage, or with clang " \
	"-fprofile-instr-generate -fcoverage-mapping"

static const char **excluded_patterns;
static uint32_t excluded_pattern_count;

static int module_error(const char *module, const char *why)
{
	return input_error("votesim: --coverage: %s: %s", module, why);
}

/* ---- before the runs ---- */

int code_coverage_add_exclusion(const char *pattern)
{
	if (!*pattern)
		return usage_error("--coverage-exclude expects a pattern, such as 'third_party/*', not ''");
	excluded_patterns = doubled(excluded_patterns, excluded_pattern_count, sizeof *excluded_patterns);
	excluded_patterns[excluded_pattern_count++] = pattern;
	return 0;
}

/* Of a shell command, any word may name a program. */
static void add_modules_of_command(struct texts *modules, const char *directory, const char *const *arguments)
{
	char *command =
		arguments[1] && strcmp(arguments[1], "-c") == 0 && arguments[2] ? text_copy(arguments[2]) : NULL;

	program_modules_add(modules, directory, arguments[0]);
	for (char *rest = command, *word; (word = strsep(&rest, " \t\n;&|()'\""));)
		if (*word)
			program_modules_add(modules, directory, word);
	free(command);
}

static void add_modules_of(struct texts *modules, const struct scenario *scenario)
{
	const char *slash = strrchr(scenario->path, '/');

	if (scenario->daemons)
		program_modules_add(modules, ".", scenario->daemons);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const char *own = scenario->programs[i].directory ? scenario->programs[i].directory : ".";
		char *directory = text_format("%.*s%s", slash && *own != '/' ? (int)(slash + 1 - scenario->path) : 0,
					      scenario->path, own);

		add_modules_of_command(modules, directory, scenario->programs[i].arguments);
		free(directory);
	}
}

static int check_tools(const struct scenario *const *runs, uint32_t count)
{
	struct texts modules = {0};
	char why[WHY_SIZE];
	int status = 0;

	for (uint32_t i = 0; i < count; i++)
		add_modules_of(&modules, runs[i]);
	for (uint32_t i = 0; i < modules.count && status == 0; i++) {
		size_t size;
		const char *module = texts_get(&modules, i, &size);

		if (!compiler_tools_check(module, why, sizeof why))
			status = module_error(module, why);
	}
	texts_free(&modules);
	return status;
}

static int check_directory_name(const char *directory)
{
	if (!*directory || strcmp(directory, "-") == 0)
		return usage_error("--coverage expects a directory, not '%s'", directory);
	return 0;
}

static int begin_counting(struct code_coverage *coverage)
{
	if (coverage->is_open)
		return 0;
	if (coverage->directory && output_folder(coverage->directory) != 0)
		return EXIT_USAGE;
	coverage->counters = CODE_COUNTERS_EMPTY;
	coverage->is_open = true;
	return 0;
}

static bool count_in_core(struct code_coverage *coverage, const struct counter_layout *layout)
{
	coverage->core = module_counters_new(real_core_path(core_default()), layout->counter_count);
	coverage->core_ranges = allocate(layout->range_count, sizeof *coverage->core_ranges);
	for (uint32_t i = 0; i < layout->range_count; i++)
		coverage->core_ranges[i] =
			(struct real_core_counter_range){layout->ranges[i].address, layout->ranges[i].count};
	return real_core_count(core_default(), (struct real_core_counters){coverage->core_ranges, layout->range_count,
									   coverage->core->values});
}

/* A build that was named and is not instrumented is reported at the end. Nobody expects that of the installed one. */
static int open_core(struct code_coverage *coverage)
{
	const char *path = real_core_path(core_default());
	struct counter_layout layout;
	char why[WHY_SIZE];
	bool is_counted;

	if (!compiler_tools_check(path, why, sizeof why))
		return module_error(path, why);
	if (!counter_layout_open(&layout, path))
		return core_default_argument() || !coverage->is_optional ? begin_counting(coverage) : 0;
	is_counted = count_in_core(coverage, &layout);
	counter_layout_close(&layout);
	return is_counted ? begin_counting(coverage) : module_error(path, "its counters lie outside its data");
}

int code_coverage_open_core(struct code_coverage *coverage)
{
	int status;

	if (!coverage->directory || !core_default())
		return code_coverage_refuse(coverage);
	status = check_directory_name(coverage->directory);
	if (status == 0)
		status = open_core(coverage);
	return status || coverage->core ? status : code_coverage_require(coverage);
}

void code_coverage_collect_core(struct code_coverage *coverage, struct code_counters *to)
{
	if (!coverage->core)
		return;
	code_counters_add(to, coverage->core);
	memset(coverage->core->values, 0, coverage->core->count * sizeof *coverage->core->values);
}

int code_coverage_open(struct code_coverage *coverage, struct live_settings *live, const struct scenario *const *runs,
		       uint32_t count)
{
	const struct scenario *with_programs = NULL;
	int status;

	if (!coverage->directory && !coverage->has_minimum)
		return 0;
	if (coverage->directory && check_directory_name(coverage->directory) != 0)
		return EXIT_USAGE;
	for (uint32_t i = 0; i < count && !with_programs; i++)
		if (scenario_has_programs(runs[i]))
			with_programs = runs[i];
	if (core_default() && open_core(coverage) != 0)
		return EXIT_USAGE;
	if (!with_programs)
		return coverage->is_optional ? 0 : code_coverage_refuse(coverage);
	if (!live_will_intercept(with_programs, live)) {
		fputs("votesim: --coverage: the code of real programs is measured only with system call "
		      "interception, "
		      "and not with --time running\n",
		      stderr);
		return coverage->is_optional ? 0 : EXIT_USAGE;
	}
	status = check_tools(runs, count);
	if (status == 0)
		status = begin_counting(coverage);
	if (status)
		return status;
	live->counters = &coverage->counters;
	return 0;
}

int code_coverage_refuse(const struct code_coverage *coverage)
{
	if (!coverage->directory)
		return 0;
	return usage_error("--coverage measures the code of real programs here, and needs --real, --real-core or a "
			   "scenario with "
			   "programs; for what scenarios cover, use votesim run --coverage");
}

int code_coverage_require(const struct code_coverage *coverage)
{
	if (!coverage->is_open || coverage->is_optional || coverage->counters.module_count || coverage->core)
		return 0;
	fputs("votesim: --coverage: " NOT_INSTRUMENTED "\n", stderr);
	return EXIT_USAGE;
}

/* ---- after the runs ---- */

/* --real-core runs no other file of corosync. */
static bool is_core_source(const char *path)
{
	const char *slash = strrchr(path, '/');

	return text_is_in(slash ? slash + 1 : path, (const char *const[]){"votequorum.c", "vsf_quorum.c", NULL});
}

static bool read_module(struct code_coverage *coverage, const struct module_counters *module, const char *scratch,
			char why[WHY_SIZE])
{
	const bool is_core = core_default() && strcmp(module->path, real_core_path(core_default())) == 0;
	const uint32_t input = source_coverage_add_input(&coverage->sources, module->path);
	struct source_coverage own = {.is_wanted = is_core ? is_core_source : NULL};
	const bool is_read = compiler_tools_read(module, scratch, &own, why, WHY_SIZE);

	for (uint32_t i = 0; i < own.file_count; i++)
		covered_file_merge(source_coverage_file(&coverage->sources, own.files[i].path), &own.files[i], input);
	source_coverage_free(&own);
	return is_read;
}

/* A module that cannot be read does not cost the others their report. */
static int read_modules(struct code_coverage *coverage)
{
	const char *base = getenv("TMPDIR");
	char *scratch = text_format("%s/votesim-XXXXXX", base && *base == '/' ? base : "/tmp"), why[WHY_SIZE];
	const bool has_scratch = mkdtemp(scratch) != NULL;
	int status = has_scratch ? 0 : cannot_write(scratch);

	for (uint32_t i = 0; has_scratch && i < coverage->counters.module_count; i++)
		if (!read_module(coverage, coverage->counters.modules[i], scratch, why))
			status = module_error(coverage->counters.modules[i]->path, why);
	if (has_scratch)
		(void)rmdir(scratch);
	free(scratch);
	return status;
}

void code_coverage_exclude(struct code_coverage *coverage)
{
	source_coverage_finish(&coverage->sources);
	for (uint32_t i = 0; i < coverage->sources.file_count; i++)
		covered_file_identify(&coverage->sources.files[i]);
	source_coverage_exclude(&coverage->sources, excluded_patterns, excluded_pattern_count, stderr);
}

static int write_summary_file(const struct code_coverage *coverage, const char *name,
			      void (*write_report)(FILE *to, const struct source_coverage *sources))
{
	char *path = text_format("%s/%s", coverage->directory, name);
	FILE *file = output_open(path);
	int status;

	if (file)
		write_report(file, &coverage->sources);
	status = file ? output_close(file, path) : cannot_write(path);
	free(path);
	return status;
}

/* The index follows the last source. */
static int write_source_page(const struct code_coverage *coverage, uint32_t index)
{
	const bool is_index = index == coverage->sources.file_count;
	char *name = is_index ? text_copy(SOURCE_INDEX_PAGE) : source_page_name(&coverage->sources, index);
	char *path = text_format("%s/code/%s", coverage->directory, name);
	FILE *file = output_open(path);
	int status;

	if (file && is_index)
		source_coverage_write_index(file, &coverage->sources, coverage->is_optional);
	else if (file)
		source_coverage_write_page(file, &coverage->sources, index, coverage->is_optional);
	status = file ? output_close(file, path) : cannot_write(path);
	free(path);
	free(name);
	return status;
}

int code_coverage_write_sources(const struct code_coverage *coverage)
{
	int status;

	if (!coverage->directory || !source_coverage_all_files(&coverage->sources))
		return 0;
	status = write_summary_file(coverage, "cobertura.xml", source_coverage_write_cobertura);
	if (status == 0)
		status = write_summary_file(coverage, "lcov.info", source_coverage_write_lcov);
	if (status == 0)
		status = write_summary_file(coverage, SOURCE_MANIFEST, source_manifest_write);
	for (uint32_t i = 0; i <= coverage->sources.file_count && status == 0; i++)
		status = write_source_page(coverage, i);
	if (status == 0 && !coverage->is_optional)
		stale_coverage_remove(coverage->directory);
	return status;
}

int code_coverage_read(struct code_coverage *coverage)
{
	const int status = coverage->is_open && coverage->counters.module_count ? read_modules(coverage) : 0;

	source_coverage_demangle(&coverage->sources);
	return status;
}

int code_coverage_write(struct code_coverage *coverage)
{
	int status;

	if (!coverage->is_open || !coverage->counters.module_count)
		return code_coverage_require(coverage);
	status = code_coverage_read(coverage);
	code_coverage_exclude(coverage);
	source_coverage_warn_of_mixed_builds(stderr, &coverage->sources);
	return code_coverage_write_sources(coverage) != 0 ? EXIT_USAGE : status;
}

void code_coverage_print(const struct code_coverage *coverage, FILE *to)
{
	if (source_coverage_all_files(&coverage->sources))
		source_coverage_print(to, &coverage->sources);
	if (coverage->sources.file_count && coverage->directory)
		print_escaped_line(to, "each line: %s/%s; for CI servers: cobertura.xml and lcov.info",
				   coverage->directory, coverage->is_optional ? "coverage.html" : CODE_COVERAGE_PAGE);
	if (coverage->is_open && coverage->is_optional && !coverage->counters.module_count)
		fputs("code coverage: " NOT_INSTRUMENTED "\n", to);
}

void code_coverage_close(struct code_coverage *coverage, FILE *to)
{
	if (!coverage->is_open)
		return;
	if (to)
		code_coverage_print(coverage, to);
	source_coverage_free(&coverage->sources);
	code_counters_free(&coverage->counters);
	if (coverage->core)
		(void)real_core_count(core_default(), (struct real_core_counters){0});
	free(coverage->core);
	free(coverage->core_ranges);
	coverage->core = NULL;
	coverage->core_ranges = NULL;
	coverage->is_open = false;
}

int code_coverage_finish(struct code_coverage *coverage, int status, FILE *to)
{
	/* After an error, that no code ran is no news. */
	if ((status != EXIT_USAGE || coverage->counters.module_count) && code_coverage_write(coverage) != 0)
		status = EXIT_USAGE;
	code_coverage_close(coverage, to);
	return status;
}

int code_coverage_report(const char *directory, const struct code_counters *counters, FILE *to)
{
	struct code_coverage coverage = {.directory = directory, .is_open = true, .counters = CODE_COUNTERS_EMPTY};

	if (check_directory_name(directory) != 0 || output_folder(directory) != 0)
		return EXIT_USAGE;
	code_counters_merge(&coverage.counters, counters);
	return code_coverage_finish(&coverage, 0, to);
}
