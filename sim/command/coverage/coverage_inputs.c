#include "sim/command/coverage/coverage_inputs.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/report/code/demangling.h"
#include "sim/report/code/source_manifest.h"
#include "sim/report/coverage/coverage_files.h"
#include "sim/report/coverage/stored_total.h"

#define INPUT_BYTES_MAX (1u << 30)
#define LINES_UNKNOWN UINT64_MAX

struct input_reading {
	struct coverage_input *input;
	struct coverage_total *total;
	const char *tracefile;
	bool has_code, has_manifest;
	uint64_t lines; /* that the tracefile must have: one that ends after any record looks complete */
};

/* A relative path starts at the working directory, or else beside the tracefile. */
static struct covered_file *find_traced_file(const void *ctx, const char *path)
{
	const struct input_reading *reading = ctx;
	char *found = realpath(path, NULL);
	struct covered_file *file;

	if (!found && *path != '/') {
		char *beside = text_format("%.*s%s", (int)(basename(reading->tracefile) - reading->tracefile),
					   reading->tracefile, path);

		found = realpath(beside, NULL);
		free(beside);
	}
	file = source_coverage_file(&reading->input->sources, found ? found : path);
	free(found);
	return file;
}

/* NULL after a message. */
static char *read_input_file(const char *path, size_t *size)
{
	const char *why;
	char *text = file_read(path, INPUT_BYTES_MAX, false, size, &why);

	if (!text)
		(void)input_error("votesim: cannot read %s: %s", path, why);
	return text;
}

static int read_tracefile(const struct input_reading *reading)
{
	const char *path = reading->tracefile, *error = "expected an lcov tracefile, not binary data";
	uint32_t line = 1;
	uint64_t lines;
	size_t size;
	char *text = read_input_file(path, &size);

	if (!text)
		return EXIT_USAGE;
	if (*text == '{' || *text == '<')
		error = "expected an lcov tracefile; for a report of --coverage, name its directory";
	else if (strlen(text) == size)
		error = tracefile_parse(text + utf8_mark(text, size), find_traced_file, reading, &line);
	free(text);
	if (error)
		return input_error("votesim: %s:%u: %s", path, line, error);
	lines = source_coverage_tally(&reading->input->sources).lines;
	if (reading->lines == LINES_UNKNOWN && !lines)
		return input_error("votesim: %s has no lines of code: check the command that wrote it", path);
	if (reading->lines != LINES_UNKNOWN && lines != reading->lines)
		return input_error(
			"votesim: %s has %llu lines of code, but was written with %llu: write the directory again",
			path, (unsigned long long)lines, (unsigned long long)reading->lines);
	return 0;
}

static void expect_lines(struct input_reading *reading, struct json_document *json)
{
	const yaml_node_t *files = json_member(json, json->root, "files"), *file;

	reading->lines = files ? 0 : LINES_UNKNOWN;
	for (uint32_t i = 0; files && (file = json_item(json, files, i)); i++)
		reading->lines += json_member_count(json, file, "lines");
}

static int use_overview(struct input_reading *reading, struct json_document *json, const char *path)
{
	const uint64_t format = json_member_count(json, json->root, "format");

	if (format > COVERAGE_FORMAT)
		return input_error("votesim: %s was written by a newer votesim: use that version", path);
	coverage_total_read(reading->total, json, reading->input->path);
	/* Files that this report does not account for are left over from an earlier one. */
	reading->has_code = json_member(json, json->root, "code") != NULL;
	reading->has_manifest &= reading->has_code && format >= 7;
	expect_lines(reading, json);
	return 0;
}

static int use_manifest(struct input_reading *reading, struct json_document *json, const char *)
{
	source_manifest_read(json, find_traced_file, reading);
	expect_lines(reading, json);
	return 0;
}

static int read_json_file(struct input_reading *reading, const char *path,
			  int (*use)(struct input_reading *reading, struct json_document *json, const char *path))
{
	struct json_document json = {.is_damaged = true};
	int status = 0;
	size_t size;
	char *text = read_input_file(path, &size);

	if (!text)
		return EXIT_USAGE;
	if (json_document_parse(&json, text, size)) {
		status = use(reading, &json, path);
		json_document_free(&json);
	}
	free(text);
	if (status == 0 && json.is_damaged)
		return input_error("votesim: %s is damaged, or is not from votesim: write the directory again", path);
	return status;
}

/* exec and the searches write only the files about code. */
static int read_coverage_directory(struct input_reading reading)
{
	const char *directory = reading.input->path;
	char *overview = text_format("%s/coverage.json", directory),
	     *page = text_format("%s/coverage.html", directory);
	char *tracefile = text_format("%s/lcov.info", directory),
	     *manifest = text_format("%s/" SOURCE_MANIFEST, directory);
	int status = 0;

	reading.tracefile = tracefile;
	reading.has_code = access(tracefile, F_OK) == 0;
	reading.has_manifest = access(manifest, F_OK) == 0;
	if (access(overview, F_OK) == 0 || access(page, F_OK) == 0)
		status = read_json_file(&reading, overview, use_overview);
	else if (!reading.has_code)
		status = input_error(
			"votesim: %s has neither coverage.json nor lcov.info: name a directory that --coverage wrote",
			directory);
	if (status == 0 && reading.has_manifest)
		status = read_json_file(&reading, manifest, use_manifest);
	if (status == 0 && reading.has_code)
		status = read_tracefile(&reading);
	else if (status == 0 && access(tracefile, F_OK) == 0)
		print_escaped_line(
			stderr,
			"votesim: warning: %s is from another run than coverage.json: to add it, name the file",
			tracefile);
	free(manifest);
	free(tracefile);
	free(page);
	free(overview);
	return status;
}

int coverage_input_read(struct coverage_input *input, struct coverage_total *total)
{
	const struct input_reading reading = {input, total, input->path, .lines = LINES_UNKNOWN};
	const int status = is_directory(input->path) ? read_coverage_directory(reading) : read_tracefile(&reading);

	source_coverage_demangle(&input->sources);
	source_coverage_finish(&input->sources);
	return status;
}
