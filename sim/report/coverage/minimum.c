/* Percentages are tenths of a per cent in whole numbers: no rounding decides. */
#include "sim/report/coverage/minimum.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/text_file.h"
#include "sim/report/code/source_formats.h"
#include "sim/scenario/project.h"

/* "87.5" or "87" as 875 or 870; -1: it is no such number from 0 to 100. */
static int read_permille(const char *text)
{
	char *end;
	unsigned long whole, tenth = 0;

	if (*text < '0' || *text > '9')
		return -1;
	whole = strtoul(text, &end, 10);
	if (*end == '.' && end[1] >= '0' && end[1] <= '9') {
		tenth = (unsigned long)(end[1] - '0');
		end += 2;
	}
	return *end || whole > 100 || whole * 10 + tenth > 1000 ? -1 : (int)(whole * 10 + tenth);
}

static int read_one(struct coverage_minimum *minimum, char *text, char *message, size_t size)
{
	char *equals = strchr(text, '='), list[256] = "";
	int permille;

	*equals = '\0';
	for (uint32_t i = 0; i < COVERAGE_MEASURES; i++) {
		if (strcmp(coverage_measures[i], text) != 0) {
			snprintf(list + strlen(list), sizeof list - strlen(list), "%s%s", i ? ", " : "",
				 coverage_measures[i]);
			continue;
		}
		permille = read_permille(equals + 1);
		if (permille < 0) {
			snprintf(message, size,
				 "%s expects a percentage, 0 to 100 with at most one decimal, not '%s'", text,
				 equals + 1);
			return -1;
		}
		minimum->asked[i] = true;
		minimum->permille[i] = (uint32_t)permille;
		return 0;
	}
	snprintf(message, size, "unknown kind '%s'; the kinds are %s", text, list);
	return -1;
}

/* Blanks and what stands after # are left out; false: nothing remains. */
static bool strip(char *line)
{
	char *to = line;

	for (const char *from = line; *from && *from != '#'; from++)
		if (*from != ' ' && *from != '\t' && *from != '\r')
			*to++ = *from;
	*to = '\0';
	return to != line;
}

static int read_lines(struct coverage_minimum *minimum, const char *path, char *text, char *message, size_t size)
{
	uint32_t number = 0, thresholds = 0;
	char wrong[512], *next;

	for (char *line = text; line; line = next) {
		number++;
		next = strpbrk(line, "\r\n");
		if (next && next[0] == '\r' && next[1] == '\n')
			next++;
		if (next)
			*next++ = '\0';
		if (!strip(line))
			continue;
		thresholds++;
		if (!strchr(line, '='))
			snprintf(wrong, sizeof wrong, "expected KIND=PERCENT, not '%s'", line);
		else if (read_one(minimum, line, wrong, sizeof wrong) == 0)
			continue;
		snprintf(message, size, "%s:%u: %s", path, number, wrong);
		return -1;
	}
	if (thresholds)
		return 0;
	snprintf(message, size, "%s contains no threshold: write a line KIND=PERCENT, such as flags=80", path);
	return -1;
}

/* The last job of a sharded `votesim test` applies the project's thresholds to the sum. It may have none. */
static int read_project(struct coverage_minimum *minimum, const char *path, char *message, size_t size)
{
	struct scenario_set set;
	int status = scenario_read_first_error(&(struct read_request){path, .nameless = NAMELESS_IS_BASE}, &set, message,
					       size);
	char wrong[512];

	for (uint32_t i = 0; status == 0 && i < set.project->coverage_min.count; i++) {
		const struct placed_text threshold = set.project->coverage_min.list[i];
		char *copy = text_format("%s", threshold.text);

		if ((status = read_one(minimum, copy, wrong, sizeof wrong)) != 0)
			(void)snprintf(message, size, "%s:%u: %s", path, threshold.at.line, wrong);
		free(copy);
	}
	scenario_free(&set);
	return status;
}

static int read_text_or_file(struct coverage_minimum *minimum, const char *text, char *message, size_t size)
{
	const bool is_file = !strchr(text, '=') || access(text, F_OK) == 0;
	const char *why = "out of memory";
	size_t length = 0;
	char *copy = is_file ? file_read(text, 1u << 20, false, &length, &why) : strdup(text);
	int status = -1;

	if (!copy)
		snprintf(message, size, "expected KIND=PERCENT or a file of such lines: cannot read '%s': %s", text,
			 why);
	else if (!is_file)
		status = read_one(minimum, copy, message, size);
	else if (strlen(copy) < length)
		snprintf(message, size, "%s contains NUL bytes: save it as UTF-8", text);
	else
		status = read_lines(minimum, text, copy + utf8_mark(copy, length), message, size);
	free(copy);
	return status;
}

int coverage_minimum_read(struct coverage_minimum *minimum, const char *text, char *message, size_t size)
{
	return (is_project_path(text) ? read_project : read_text_or_file)(minimum, text, message, size);
}

/* Why the figure would be too high, to be freed; or NULL. A coroutine's calls are counted, so functions are exact. */
static char *why_incomplete(const struct coverage_total *total, uint32_t measure)
{
	const bool needs_bodies = measure == COVERAGE_LINES || measure == COVERAGE_BRANCHES;

	return needs_bodies && total->code ? source_coverage_describe_unmeasured(total->code) : nullptr;
}

bool coverage_minimum_is_unmeasured(const struct coverage_minimum *minimum, const struct coverage_total *total,
				    uint32_t measure)
{
	const bool has_only_code = !total->runs && coverage_is_of_program(total);
	char *why = why_incomplete(total, measure);
	const bool is_incomplete = why != nullptr;

	free(why);
	return minimum->asked[measure] && (is_incomplete || !coverage_share(total, measure).all ||
					   (measure < COVERAGE_PROGRAM && has_only_code));
}

static const char *why_unmeasured(const struct coverage_total *total, uint32_t measure)
{
	if (measure < COVERAGE_PROGRAM && total->programs.count)
		return "no program tracks with that flag: name the flag that yours uses";
	if (measure < COVERAGE_PROGRAM)
		return "the inputs have only code coverage: add a directory of votesim run --coverage";
	if (measure == COVERAGE_PROGRAM)
		return total->programs.has_real_daemons
			       ? "calls to real daemons are not counted: run without --real"
			       : "no program connected to libvotequorum or libquorum: use votesim probe, or "
				 "--programs and a scenario that runs yours";
	if (coverage_share(total, COVERAGE_LINES).all)
		return measure == COVERAGE_BRANCHES ? "the instrumented code has no branch"
						    : "no input lists functions";
	if (total->code && total->code->excluded_count)
		return "all code is excluded";
	return "no instrumented program ran: build yours with gcc --coverage, and use votesim probe, or --programs "
	       "and a scenario that runs it";
}

char *coverage_minimum_missed(const struct coverage_minimum *minimum, const struct coverage_total *total,
			      uint32_t measure)
{
	if (!minimum->asked[measure])
		return NULL;

	const struct coverage_share share = coverage_share(total, measure);
	const uint32_t permille = coverage_permille(share), wanted = minimum->permille[measure];
	const uint32_t can = share.all - share.never;
	char *why = why_incomplete(total, measure);

	if (why) {
		char *text = text_format("--coverage-min %s cannot be checked, because %s: build with clang, or mark "
					 "a coroutine's first line with LCOV_EXCL_LINE",
					 coverage_measures[measure], why);

		free(why);
		return text;
	}
	if (coverage_minimum_is_unmeasured(minimum, total, measure))
		return text_format("--coverage-min %s cannot be checked, because %s", coverage_measures[measure],
				   why_unmeasured(total, measure));
	if (1000ull * share.filled >= (uint64_t)wanted * can)
		return NULL;
	return text_format("coverage of %s is %u.%u %% (%u of %u), below the required %u.%u %%",
			   coverage_measures[measure], permille / 10, permille % 10, share.filled, can, wanted / 10,
			   wanted % 10);
}
