#include "sim/command/run/job_outputs.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/whole_file.h"
#include "sim/command/commands.h"
#include "sim/command/backend/stale_coverage.h"
#include "sim/command/coverage/code_sum.h"
#include "sim/command/output.h"
#include "sim/report/coverage/cells_watch.h"
#include "sim/report/formats/history.h"
#include "sim/report/formats/html.h"
#include "sim/report/formats/report.h"

/* ---- options ---- */

bool job_outputs_add_minimum(struct job_outputs *outputs, const char *text, char *message, size_t size)
{
	const bool *asked = outputs->coverage.minimum.asked;

	if (coverage_minimum_read(&outputs->coverage.minimum, text, message, size) != 0)
		return false;
	outputs->code.has_minimum = asked[COVERAGE_LINES] || asked[COVERAGE_BRANCHES] || asked[COVERAGE_FUNCTIONS];
	outputs->code.is_optional = outputs->measures_coverage = true;
	return true;
}

bool job_outputs_drop_thresholds(struct job_outputs *outputs)
{
	bool had_any = false;

	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++)
		had_any |= outputs->coverage.minimum.asked[i];
	outputs->coverage.minimum = (struct coverage_minimum){0};
	return had_any;
}

static struct report_file *report_of(struct job_outputs *outputs, const char *format)
{
	uint32_t i = 0;

	ALWAYS(report_format_count <= REPORTS_MAX);
	while (strcmp(report_formats[i].option, format) != 0)
		ALWAYS(++i < report_format_count);
	return &outputs->reports[i];
}

int job_outputs_option(struct job_outputs *outputs, const struct option_given *given)
{
	char message[1024];

	switch (given->option) {
	case OPTION_TRACE:
		outputs->trace_path = output_path(given->text);
		return 0;
	case OPTION_REPORT:
		outputs->page_folder = given->text;
		outputs->reporting = true;
		return 0;
	case OPTION_COVERAGE:
		outputs->coverage.folder = outputs->code.directory = given->text;
		outputs->code.is_optional = outputs->measures_coverage = true;
		return 0;
	case OPTION_COVERAGE_MIN:
		return job_outputs_add_minimum(outputs, given->text, message, sizeof message)
			       ? 0
			       : usage_error("--coverage-min: %s", message);
	case OPTION_JUNIT:
	case OPTION_JSON:
	case OPTION_TAP:
	case OPTION_MARKDOWN:
	case OPTION_GITHUB:
	case OPTION_GITLAB:
		report_of(outputs, option_table[given->option].name)->path = output_path(given->text);
		outputs->reporting = true;
		outputs->hashes_events |= given->option == OPTION_JSON;
		return 0;
	default:
		return OPTION_IS_OF_RUN;
	}
}

static int check_folder(const char *option, const char *folder)
{
	if (folder && (!*folder || strcmp(folder, "-") == 0))
		return usage_error("%s expects a directory, not '%s'", option, folder);
	return 0;
}

int job_outputs_check_options(const struct job_outputs *outputs)
{
	const int status = check_folder("--report", outputs->page_folder);

	return status ? status : check_folder("--coverage", outputs->coverage.folder);
}

bool job_outputs_use_stdout(const struct job_outputs *outputs)
{
	for (uint32_t i = 0; i < report_format_count; i++)
		if (outputs->reports[i].path && strcmp(outputs->reports[i].path, "-") == 0)
			return true;
	return outputs->trace_path && strcmp(outputs->trace_path, "-") == 0;
}

void job_outputs_watch(const struct job_outputs *outputs, struct run_options *options, bool counts_coverage)
{
	options->trace = outputs->trace_path != NULL;
	options->hash_events = outputs->hashes_events;
	if (outputs->page_folder)
		run_watch(options, &history_watcher, NULL);
	if (outputs->measures_coverage && counts_coverage)
		run_watch(options, &coverage_watcher, NULL);
}

/* ---- files ---- */

/* "-" is standard output: all words go to standard error then. */
static int open_output(struct job_outputs *outputs, const char *path, FILE **file)
{
	if (!path)
		return 0;
	if (strcmp(path, "-") != 0) {
		*file = output_open(path);
		return *file ? 0 : cannot_write(path);
	}
	if (outputs->takes_stdout)
		return usage_error("only one of --trace and the reports can go to standard output");
	if (file == &report_of(outputs, "github")->file)
		output_unguard();
	*file = stdout;
	outputs->takes_stdout = true;
	return 0;
}

static int open_in(const char *folder, const char *name, char path[PATH_MAX], FILE **file)
{
	if (!folder)
		return 0;
	errno = ENAMETOOLONG;
	if (snprintf(path, PATH_MAX, "%s/%s", folder, name) >= PATH_MAX)
		return cannot_write(folder);
	*file = output_open(path);
	return *file ? 0 : cannot_write(path);
}

int job_outputs_open(struct job_outputs *outputs)
{
	struct coverage_files *coverage = &outputs->coverage;
	int status = 0;

	outputs->is_open = true;
	outputs->takes_stdout = false;
	outputs->failure = NULL;
	if (outputs->measures_coverage)
		coverage_total_init(&coverage->total, &coverage->minimum);
	if (outputs->page_folder) /* first: other files may be meant for them */
		status = output_folder(outputs->page_folder);
	if (status == 0 && coverage->folder)
		status = output_folder(coverage->folder);
	if (status == 0)
		status = open_output(outputs, outputs->trace_path, &outputs->trace);
	for (uint32_t i = 0; i < report_format_count && status == 0; i++)
		status = open_output(outputs, outputs->reports[i].path, &outputs->reports[i].file);
	if (status == 0)
		status = open_in(outputs->page_folder, "index.html", outputs->page_path, &outputs->page);
	if (status == 0)
		status = open_in(coverage->folder, "coverage.html", coverage->page_path, &coverage->page);
	if (status == 0)
		status = open_in(coverage->folder, "coverage.json", coverage->json_path, &coverage->json);
	return status;
}

static struct coverage_places coverage_places_of(const struct job_outputs *outputs)
{
	return (struct coverage_places){outputs->coverage.folder, outputs->page_folder,
					source_coverage_all_files(&outputs->code.sources) ? CODE_COVERAGE_PAGE
											  : NULL};
}

static void write_coverage_page(void *ctx)
{
	const struct job_outputs *outputs = ctx;
	const struct coverage_places places = coverage_places_of(outputs);

	coverage_write_page(outputs->coverage.page, &outputs->coverage.total, &places);
}

static void write_coverage_json(void *ctx)
{
	const struct job_outputs *outputs = ctx;
	const struct coverage_places places = coverage_places_of(outputs);

	coverage_write_json(outputs->coverage.json, &outputs->coverage.total, &places);
}

static int close_coverage(struct job_outputs *outputs)
{
	const struct coverage_files *files = &outputs->coverage;
	int status = 0;

	if (!files->folder)
		return 0;
	if (output_write(files->page, files->page_path, write_coverage_page, outputs) != 0)
		status = EXIT_USAGE;
	if (output_write(files->json, files->json_path, write_coverage_json, outputs) != 0)
		status = EXIT_USAGE;
	if (status == 0)
		stale_coverage_remove(files->folder);
	return status;
}

struct result_file { /* a report, or the page */
	const struct results *results;
	void (*write)(FILE *to, const struct results *results);
	FILE *file;
	const char *path;
};

static void write_result(void *ctx)
{
	const struct result_file *result = ctx;

	result->write(result->file, result->results);
}

static void warn_of_omitted_events(const struct results *results)
{
	for (uint32_t i = 0; i < results->count; i++) {
		char what[HISTORY_WORDS];

		if (!history_is_whole(run_left(&results->runs[i], &history_watcher), what, sizeof what))
			print_escaped_line(stderr, "votesim: the report omits some events of %s: %s",
					   results->runs[i].scenario->name, what);
	}
}

/* Returns their number. */
static uint32_t list_results(const struct job_outputs *outputs, struct result_file files[REPORTS_MAX + 1])
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < report_format_count; i++)
		if (outputs->reports[i].file)
			files[count++] = (struct result_file){&outputs->results, report_formats[i].write,
							      outputs->reports[i].file, outputs->reports[i].path};
	if (outputs->page)
		files[count++] =
			(struct result_file){&outputs->results, page_write, outputs->page, outputs->page_path};
	return count;
}

/* It cannot be written a second time. */
static bool is_stream(const struct result_file *result)
{
	return result->file == stdout || whole_file_is_direct(result->file);
}

/* Without the failure it would look whole, so it is removed if it cannot be written again. */
static void write_again(struct result_file result)
{
	char *path = realpath(result.path, NULL);

	if (path && whole_file_has_name(result.path)) {
		result.file = whole_file_open(path);
		if (result.file && !memory_lasts(write_result, &result))
			whole_file_fail(result.file, ENOMEM);
		if (!result.file || whole_file_close_named(result.file) != 0)
			(void)unlink(path);
	}
	free(path);
}

int job_outputs_close(struct job_outputs *outputs)
{
	const struct coverage_places places = coverage_places_of(outputs);
	struct result_file files[REPORTS_MAX + 1];
	const uint32_t count = list_results(outputs, files);
	bool streams[REPORTS_MAX + 1], has_failed;

	if (outputs->coverage.total.runs)
		coverage_add_to_results(&outputs->results, &outputs->coverage.total, &places);
	has_failed = outputs->trace && output_close(outputs->trace, outputs->trace_path) != 0;
	for (uint32_t i = 0; i < count; i++)
		if (!(streams[i] = is_stream(&files[i])))
			has_failed |= output_write(files[i].file, files[i].path, write_result, &files[i]) != 0;
	if (outputs->page)
		warn_of_omitted_events(&outputs->results);
	has_failed |= close_coverage(outputs) != 0;
	has_failed |= output_name_results() != 0;
	if (has_failed)
		results_fail(
			&outputs->results,
			(struct job_failure){JOB_OUTPUT_UNWRITTEN, "all results are written",
					     outputs->results.count ? outputs->results.runs->scenario->path : ".",
					     text_copy("a file of the results could not be written")});
	for (uint32_t i = 0; i < count && has_failed; i++)
		if (!streams[i])
			write_again(files[i]);
	for (uint32_t i = 0; i < count; i++)
		if (streams[i])
			has_failed |= output_write(files[i].file, files[i].path, write_result, &files[i]) != 0;
	if (has_failed)
		outputs->failure = "a file could not be written";
	return has_failed ? EXIT_USAGE : 0;
}

int job_outputs_write_mistakes(struct job_outputs *outputs, const struct collection *collection)
{
	if (outputs->is_open || job_outputs_open(outputs) == 0) {
		results_keep_mistakes(&outputs->results, collection, outputs->page_folder != NULL);
		(void)job_outputs_close(outputs);
	}
	job_outputs_free(outputs);
	return EXIT_USAGE;
}

void job_outputs_fail(struct job_outputs *outputs, struct job_failure failure, const char *summary)
{
	results_fail(&outputs->results, failure);
	if (!outputs->failure)
		outputs->failure = summary;
}

/* ---- coverage ---- */

/* The runs' own code is one more input of the sum. */
static int write_code_with_inputs(struct job_outputs *outputs)
{
	struct coverage_files *files = &outputs->coverage;
	struct coverage_input *inputs = allocate(files->input_count + 1, sizeof *inputs);
	int status = code_coverage_read(&outputs->code);

	inputs[0] = (struct coverage_input){.path = files->folder, .sources = outputs->code.sources};
	outputs->code.sources = (struct source_coverage){0};
	source_coverage_finish(&inputs[0].sources);
	for (uint32_t i = 0; i < inputs[0].sources.file_count; i++)
		covered_file_identify(&inputs[0].sources.files[i]);
	for (uint32_t i = 1; i <= files->input_count && status == 0; i++) {
		inputs[i].path = files->inputs[i - 1];
		status = coverage_input_read(&inputs[i], &files->total);
	}
	if (status == 0)
		status = code_sum_add_up(&outputs->code, inputs, files->input_count + 1);
	for (uint32_t i = 0; i <= files->input_count; i++)
		source_coverage_free(&inputs[i].sources);
	free(inputs);
	return status ? status : code_coverage_write_sources(&outputs->code);
}

int job_outputs_check_coverage(struct job_outputs *outputs, const char *path)
{
	struct code_coverage *code = &outputs->code;
	struct coverage_files *files = &outputs->coverage;
	int status;

	if (!outputs->measures_coverage)
		return 0;
	code_coverage_collect_core(code, &code->counters);
	status = files->input_count ? write_code_with_inputs(outputs) : code_coverage_write(code);
	if (status)
		job_outputs_fail(outputs,
				 (struct job_failure){JOB_OUTPUT_UNWRITTEN, "code coverage is written", path,
						      text_copy("the code coverage could not be written")},
				 "a file could not be written");
	files->total.code = &code->sources;
	program_coverage_join_probed(&files->total.programs);
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		const bool is_unmeasured = coverage_minimum_is_unmeasured(&files->minimum, &files->total, i);
		struct job_failure failure = {JOB_COVERAGE_TOO_LOW, .path = path,
					      .message = coverage_minimum_missed(&files->minimum, &files->total, i)};

		(void)snprintf(failure.name, sizeof failure.name, "coverage of %s", coverage_measures[i]);
		if (failure.message)
			job_outputs_fail(outputs, failure,
					 is_unmeasured ? "coverage was not measured" : "coverage is too low");
		status = is_unmeasured ? EXIT_USAGE : status;
	}
	return status;
}

static void free_coverage(struct job_outputs *outputs)
{
	code_coverage_close(&outputs->code, NULL);
	source_coverage_free(&outputs->code.sources);
	coverage_total_free(&outputs->coverage.total);
}

void job_outputs_drop_coverage(struct job_outputs *outputs)
{
	free_coverage(outputs);
	outputs->coverage.folder = NULL;
	outputs->measures_coverage = false;
}

void job_outputs_print_coverage(struct job_outputs *outputs, FILE *to, enum coverage_detail detail)
{
	const struct coverage_files *files = &outputs->coverage;
	const bool has_code = source_coverage_all_files(&outputs->code.sources);

	if (!outputs->measures_coverage)
		return;
	if (has_code)
		code_coverage_print(&outputs->code, to);
	coverage_tell(to, &files->total, files->folder ? files->page_path : NULL, files->scenarios, detail);
	if (!has_code)
		code_coverage_print(&outputs->code, to);
	(void)fflush(to);
	job_outputs_print_missed(outputs);
}

void job_outputs_print_missed(const struct job_outputs *outputs)
{
	for (uint32_t i = 0; i < outputs->results.failure_count; i++)
		if (outputs->results.failures[i].kind == JOB_COVERAGE_TOO_LOW)
			(void)fprintf(stderr, "votesim: %s\n", outputs->results.failures[i].message);
}

void job_outputs_free(struct job_outputs *outputs)
{
	free_coverage(outputs);
	results_free(&outputs->results);
	outputs->is_open = false;
}
