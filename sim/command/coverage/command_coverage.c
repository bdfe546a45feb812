/* votesim coverage. Nothing is written until every input has been read and checked. */
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/command/backend/stale_coverage.h"
#include "sim/command/commands.h"
#include "sim/command/coverage/code_sum.h"
#include "sim/command/options.h"
#include "sim/command/output.h"
#include "sim/command/overwrite.h"
#include "sim/report/coverage/coverage_files.h"
#include "sim/report/coverage/minimum.h"
#include "sim/report/formats/report.h"

/* A missed threshold reaches a CI service in the same forms as from votesim run. */
static const struct {
	enum option_id option;
	void (*write)(FILE *file, const struct results *results);
} sum_formats[] = {
	{OPTION_MARKDOWN, report_markdown_coverage},
	{OPTION_JUNIT, report_junit},
	{OPTION_GITHUB, report_github},
	{OPTION_GITLAB, report_gitlab},
};
#define SUM_FORMAT_COUNT countof(sum_formats)

struct coverage_command {
	const char *report_paths[SUM_FORMAT_COUNT];
	FILE *reports[SUM_FORMAT_COUNT];
	bool is_stdout_taken;
	enum coverage_detail detail;
	struct coverage_minimum minimum;
	struct coverage_total total;
	struct code_coverage code;
	struct results results; /* only figures and missed thresholds */
};

static int parse_coverage_option(void *ctx, const struct option_given *given)
{
	struct coverage_command *command = ctx;
	char message[1024];

	for (size_t i = 0; i < SUM_FORMAT_COUNT; i++) {
		if (sum_formats[i].option == given->option) {
			command->report_paths[i] = output_path(given->text);
			return 0;
		}
	}
	switch (given->option) {
	case OPTION_SUM_OUTPUT:
		command->code.directory = given->text;
		return *given->text && strcmp(given->text, "-") != 0 ? 0 : bad_value(given, "a directory");
	case OPTION_SUM_QUIET:
		command->detail = COVERAGE_BRIEF;
		return 0;
	case OPTION_SUM_VERBOSE:
		command->detail = COVERAGE_FULL;
		return 0;
	case OPTION_COVERAGE_EXCLUDE:
		return code_coverage_add_exclusion(given->text);
	case OPTION_COVERAGE_MIN:
		if (coverage_minimum_read(&command->minimum, given->text, message, sizeof message) != 0)
			return usage_error("--coverage-min: %s", message);
		return 0;
	default:
		option_without_code(given);
	}
}

static int by_input_path(const void *one, const void *other)
{
	return strcmp(((const struct coverage_input *)one)->path, ((const struct coverage_input *)other)->path);
}

/* Sorted, so that the order of the operands changes no byte of the result. */
static int add_up_operands(struct coverage_command *command, char **operands, uint32_t count)
{
	struct coverage_input *inputs = allocate(count, sizeof *inputs);
	int status = 0;

	for (uint32_t i = 0; i < count; i++)
		inputs[i].path = operands[i];
	qsort(inputs, count, sizeof *inputs, by_input_path);
	for (uint32_t i = 0; i < count && status == 0; i++)
		status = coverage_input_read(&inputs[i], &command->total);
	if (status == 0)
		status = code_sum_add_up(&command->code, inputs, count);
	program_coverage_join_probed(&command->total.programs);
	for (uint32_t i = 0; i < count; i++)
		source_coverage_free(&inputs[i].sources);
	free(inputs);
	return status;
}

static int check_thresholds(struct coverage_command *command, const char *operand)
{
	const char *path = command->total.source_count ? command->total.sources[0].path : operand;
	int status = EXIT_HELD;

	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		struct job_failure failure = {JOB_COVERAGE_TOO_LOW, .path = path,
					      .message =
						      coverage_minimum_missed(&command->minimum, &command->total, i)};

		(void)snprintf(failure.name, sizeof failure.name, "coverage of %s", coverage_measures[i]);
		if (failure.message)
			results_fail(&command->results, failure);
		if (coverage_minimum_is_unmeasured(&command->minimum, &command->total, i))
			status = EXIT_USAGE;
	}
	return status == EXIT_HELD && command->results.failure_count ? EXIT_FAILED : status;
}

static struct coverage_places places_of_sum(const struct coverage_command *command)
{
	return (struct coverage_places){command->code.directory, NULL,
					source_coverage_all_files(&command->code.sources) ? CODE_COVERAGE_PAGE
											  : NULL};
}

static int write_overview(const struct coverage_command *command, const char *name,
			  void (*write_report)(FILE *to, const struct coverage_total *total,
					       const struct coverage_places *places))
{
	const struct coverage_places places = places_of_sum(command);
	char *path = text_format("%s/%s", places.folder, name);
	FILE *file = output_open(path);
	int status;

	if (file)
		write_report(file, &command->total, &places);
	status = file ? output_close(file, path) : cannot_write(path);
	free(path);
	return status;
}

static int open_sum_report(struct coverage_command *command, size_t format)
{
	const char *path = command->report_paths[format];

	if (strcmp(path, "-") != 0) {
		command->reports[format] = output_open(path);
		return command->reports[format] ? 0 : cannot_write(path);
	}
	if (command->is_stdout_taken)
		return usage_error("only one of the reports can go to standard output");
	if (sum_formats[format].option == OPTION_GITHUB)
		output_unguard();
	command->reports[format] = stdout;
	command->is_stdout_taken = true;
	return 0;
}

static int write_sum(struct coverage_command *command)
{
	const struct coverage_places places = places_of_sum(command);

	for (size_t i = 0; i < SUM_FORMAT_COUNT; i++)
		if (command->report_paths[i] && open_sum_report(command, i) != 0)
			return EXIT_USAGE;
	if (places.folder && (output_folder(places.folder) != 0 || code_coverage_write_sources(&command->code) != 0 ||
			      write_overview(command, "coverage.json", coverage_write_json) != 0 ||
			      write_overview(command, "coverage.html", coverage_write_page) != 0))
		return EXIT_USAGE;
	if (places.folder)
		stale_coverage_remove(places.folder);
	coverage_add_to_results(&command->results, &command->total, &places);
	for (size_t i = 0; i < SUM_FORMAT_COUNT; i++) {
		if (!command->reports[i])
			continue;
		sum_formats[i].write(command->reports[i], &command->results);
		if (output_close(command->reports[i], command->report_paths[i]) != 0)
			return EXIT_USAGE;
	}
	return 0;
}

static int report_sum(struct coverage_command *command, const char *operand)
{
	const int status = check_thresholds(command, operand);
	FILE *to;
	char *page;

	if (write_sum(command) != 0)
		return EXIT_USAGE;
	to = command->is_stdout_taken ? stderr : stdout;
	page = command->code.directory ? text_format("%s/coverage.html", command->code.directory) : NULL;
	code_coverage_print(&command->code, to);
	coverage_tell(to, &command->total, page, NULL, command->detail);
	free(page);
	(void)fflush(to);
	for (uint32_t i = 0; i < command->results.failure_count; i++)
		fprintf(stderr, "votesim: %s\n", command->results.failures[i].message);
	return status;
}

int command_coverage(int argc, char **argv)
{
	struct coverage_command command = {.detail = COVERAGE_NORMAL, .code.is_optional = true};
	int status = take_options(COMMAND_COVERAGE, argc, argv, parse_coverage_option, &command);

	if (status)
		return status;
	if (optind == argc)
		return usage_error("coverage requires directories of --coverage, or lcov tracefiles");
	coverage_total_init(&command.total, &command.minimum);
	command.total.code = &command.code.sources;
	status = add_up_operands(&command, argv + optind, (uint32_t)(argc - optind));
	if (status == 0) /* the files in the directories are known as inputs only now */
		status = overwrite_check_options(NULL, 0);
	if (status == 0)
		status = report_sum(&command, argv[optind]);
	results_free(&command.results);
	coverage_total_free(&command.total);
	source_coverage_free(&command.code.sources);
	return status;
}
