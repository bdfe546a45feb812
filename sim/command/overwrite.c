#include "sim/command/overwrite.h"

#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/input_files.h"
#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/own_results.h"
#include "sim/command/result_origin.h"
#include "sim/stage/file_guard.h"

/* An option without a row is just as safe, but is refused only when its file is opened. */
static const struct {
	enum option_id option;
	enum file_content content; /* that it writes, and so may replace */
	const char *name;          /* of the file in the option's directory; NULL: the option names the file */
} outputs[] = {
	{OPTION_TRACE, CONTENT_OTHER, NULL},
	{OPTION_JUNIT, CONTENT_OTHER, NULL},
	{OPTION_JSON, CONTENT_OTHER, NULL},
	{OPTION_TAP, CONTENT_OTHER, NULL},
	{OPTION_MARKDOWN, CONTENT_OTHER, NULL},
	{OPTION_GITHUB, CONTENT_OTHER, NULL},
	{OPTION_GITLAB, CONTENT_OTHER, NULL},
	{OPTION_LINT_GITHUB, CONTENT_OTHER, NULL},
	{OPTION_LINT_GITLAB, CONTENT_OTHER, NULL},
	{OPTION_BASELINE, CONTENT_OTHER, NULL},
	{OPTION_STATS, CONTENT_OTHER, NULL},
	{OPTION_RECORDING, CONTENT_RECORDING, NULL},
	{OPTION_FINDINGS, CONTENT_FINDINGS, NULL},
	{OPTION_RESUME, CONTENT_CHECKPOINT, NULL},
	{OPTION_OUTPUT, CONTENT_SCENARIO, NULL}, /* its commands ask for --force */
	{OPTION_REPORT, CONTENT_OTHER, "index.html"},
	{OPTION_COVERAGE, CONTENT_OTHER, "coverage.html"},
	{OPTION_COVERAGE, CONTENT_OTHER, "coverage.json"},
	{OPTION_SUM_OUTPUT, CONTENT_OTHER, "coverage.html"},
	{OPTION_SUM_OUTPUT, CONTENT_OTHER, "coverage.json"},
	{OPTION_SUM_OUTPUT, CONTENT_OTHER, "lcov.info"},
};
#define OUTPUT_COUNT countof(outputs)

/* Read by commands that open their output only after the work. */
static const enum option_id inputs[] = {OPTION_LEARN, OPTION_LOAD, OPTION_AROUND_CIB, OPTION_CONF};

static const char *values[OPTION_COUNT]; /* the last one given */

void overwrite_note_option(enum option_id option, const char *value)
{
	values[option] = value;
	for (size_t i = 0; value && i < countof(inputs); i++)
		if (inputs[i] == option)
			input_files_add(value);
}

/* False: this output was not asked for, or goes to standard output. */
static bool path_of(size_t output, char path[PATH_MAX])
{
	const char *value = values[outputs[output].option], *name = outputs[output].name;

	return value && *value && strcmp(output_path(value), "-") != 0 &&
	       snprintf(path, PATH_MAX, "%s%s%s", value, name ? "/" : "", name ? name : "") < PATH_MAX;
}

static enum file_content content_written_to(const char *path)
{
	char claimed[PATH_MAX];

	for (size_t i = 0; i < OUTPUT_COUNT; i++)
		if (path_of(i, claimed) && strcmp(claimed, path) == 0)
			return outputs[i].content;
	return CONTENT_OTHER;
}

static bool is_named(const char *path)
{
	for (size_t i = 0; i < countof(values); i++)
		if (values[i] && strcmp(values[i], path) == 0)
			return true;
	return false;
}

const char *overwrite_refusal(const char *path)
{
	static char reason[PATH_MAX + 128];
	const char *refusal = file_guard_refusal(path, content_written_to(path));

	if (refusal || is_named(path) || !is_foreign_result(path))
		return refusal;
	(void)snprintf(reason, sizeof reason,
		       "would overwrite %s, which votesim has not written: name another directory, or remove that "
		       "file first",
		       path);
	return reason;
}

bool overwrite_is_report(const char *path)
{
	return content_written_to(path) == CONTENT_OTHER;
}

bool overwrite_is_result(const char *path)
{
	const enum file_content content = content_written_to(path);

	return content == CONTENT_RECORDING || content == CONTENT_FINDINGS;
}

static const char *name_of(size_t output)
{
	return option_table[outputs[output].option].name;
}

/* Devices and pipes may be named twice. */
static bool is_same_output(const char *path, const char *other)
{
	return is_same_file(path, other) || (strcmp(path, other) == 0 && access(path, F_OK) != 0);
}

static int check_output(size_t output, const char *path)
{
	char other[PATH_MAX];
	const char *reason;

	for (size_t i = 0; i < output; i++)
		if (path_of(i, other) && is_same_output(path, other))
			return usage_error("--%s and --%s would both write %s", name_of(i), name_of(output), path);
	reason = overwrite_refusal(path);
	return reason ? usage_error("--%s %s", name_of(output), reason) : 0;
}

int overwrite_check_options(char *const *operands, int count)
{
	char path[PATH_MAX];
	int status = 0;

	result_origin_set(operands, count, values[OPTION_ONLY]);
	for (int i = 0; i < count; i++) {
		const char *equals = strchr(operands[i], '='); /* ID=LOG */

		input_files_add(operands[i]);
		if (equals)
			input_files_add(equals + 1);
	}
	for (size_t i = 0; i < OUTPUT_COUNT && status == 0; i++)
		if (path_of(i, path))
			status = check_output(i, path);
	return status;
}
