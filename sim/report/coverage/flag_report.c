/* Every value of the flags is listed, whether a scenario used it or not. */
#include "sim/report/coverage/flag_report.h"

#include <stdlib.h>

#include "sim/base/shell_word.h"
#include "sim/base/text.h"
#include "sim/report/coverage/flag_behaviours.h"

/* A longer list of gaps would wrap; the HTML report has them all. */
#define GAPS_LISTED_MAX 2u

static uint64_t times_exercised(const struct coverage_total *total, uint32_t behaviour)
{
	return total->cells[coverage_table(COVERAGE_BEHAVIOURS)->first + behaviour].count;
}

static void print_group(FILE *to, const struct coverage_total *total, struct flag_group group)
{
	uint32_t gaps = 0, listed = 0;

	for (uint32_t i = group.first; i < group.first + group.count; i++)
		gaps += !times_exercised(total, i);
	fprintf(to, "  %-20s %2u of %u", group.name, group.count - gaps, group.count);
	if (gaps)
		fputs(group.count < 10 ? "   " : "  ", to);
	if (gaps == group.count) {
		fputs("not exercised\n", to);
		return;
	}
	for (uint32_t i = group.first; i < group.first + group.count && listed < GAPS_LISTED_MAX; i++)
		if (!times_exercised(total, i))
			fprintf(to, "%s%s", listed++ ? ", " : "missing: ", flag_behaviours[i].name);
	if (gaps > listed)
		fprintf(to, " and %u more", gaps - listed);
	fputc('\n', to);
}

/* The trailing slash makes `new` write into a directory even if there is only one gap. */
static void print_command(FILE *to, const struct coverage_total *total, uint32_t gaps, const char *scenarios)
{
	const size_t size = scenarios ? strlen(scenarios) : 0;
	char *directory =
		text_format("%s%sflag-gaps/", size ? scenarios : "", size && scenarios[size - 1] != '/' ? "/" : "");
	const char *separator = "";

	if (gaps == 1)
		fputs("  to close the gap: ", to);
	else
		fprintf(to, "  to close all %u gaps: ", gaps);
	put_votesim(to, "new --behaviour ");
	if (gaps == FLAG_BEHAVIOUR_COUNT)
		fputs("all", to);
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT && gaps < FLAG_BEHAVIOUR_COUNT; i++)
		if (!times_exercised(total, i)) {
			fprintf(to, "%s%s", separator, flag_behaviours[i].name);
			separator = ",";
		}
	fputs(" -o ", to);
	put_shell_word(to, directory);
	fputc('\n', to);
	free(directory);
}

static uint32_t count_next(const struct coverage_total *total)
{
	uint32_t exercised = 0;

	for (uint32_t i = 0; i < NEXT_BEHAVIOUR_COUNT; i++)
		exercised += total->next_counts[i] != 0;
	return exercised;
}

static void print_next(FILE *to, const struct coverage_total *total, bool is_brief)
{
	fprintf(to, "flag coverage of corosync 3.2.0: %u of %u further behaviours exercised\n", count_next(total),
		NEXT_BEHAVIOUR_COUNT);
	for (uint32_t i = 0; i < NEXT_BEHAVIOUR_COUNT && !is_brief; i++)
		if (!total->next_counts[i])
			fprintf(to, "  missing: %s\n", next_behaviours[i].description);
}

void flag_report_print(FILE *to, const struct coverage_total *total, const char *scenarios, bool is_brief)
{
	struct coverage_share share = coverage_share(total, COVERAGE_BEHAVIOURS);
	uint32_t permille = coverage_permille(share);

	if (!coverage_flags_apply(total)) {
		fputs("flag coverage: does not apply, because only clients of libquorum ran\n", to);
		return;
	}
	fprintf(to, "flag coverage: %u.%u %% (%u of %u documented flag behaviours exercised)\n", permille / 10,
		permille % 10, share.filled, share.all);
	for (struct flag_group group = flag_group_at(0); group.count && !is_brief;
	     group = flag_group_at(group.first + group.count))
		print_group(to, total, group);
	if (share.filled < share.all && !total->programs.count) /* those scenarios would run no program */
		print_command(to, total, share.all - share.filled, scenarios);
	if (total->has_next)
		print_next(to, total, is_brief);
}

static void write_behaviour(struct json *json, const struct flag_behaviour *behaviour, uint64_t count)
{
	json_open(json, NULL, '{');
	json_text(json, "name", behaviour->name);
	json_text(json, "flags", flag_value_name(behaviour->flags));
	json_text(json, "description", behaviour->description);
	json_text(json, "source", behaviour->source);
	json_number(json, "count", count);
	json_close(json, '}');
}

void flag_report_json(struct json *json, const struct coverage_total *total)
{
	json_open(json, "behaviours", '[');
	for (uint32_t i = 0; i < FLAG_BEHAVIOUR_COUNT; i++)
		write_behaviour(json, &flag_behaviours[i], times_exercised(total, i));
	json_close(json, ']');
	if (!total->has_next)
		return;
	json_open(json, "next_behaviours", '[');
	for (uint32_t i = 0; i < NEXT_BEHAVIOUR_COUNT; i++)
		write_behaviour(json, &next_behaviours[i], total->next_counts[i]);
	json_close(json, ']');
}
