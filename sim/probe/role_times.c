/*
 * A program that polls gives its role up after anything from no time to a whole period, by the moment of the loss. So the
 * losses come after waits of uneven lengths, and one of them is likely to fall early into a period of any length.
 */
#include "sim/probe/role_times.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/probe/client_survey.h"
#include "sim/scenario/project.h"

static void write_timed_system(FILE *to, const struct role_lines *role, const char *command, bool is_alone)
{
	(void)fprintf(to, "{scenario: init, cluster: {nodes: 3}, programs: {app: {run: %s, ", command);
	(void)fprintf(to, is_alone ? "node: %u}}, " : "node: all, boot: true}}, ", role->node);
	(void)fputs("needs_quorum: {program: app, within: 60s, from: ", to);
	yaml_put_text(role->from, to);
	(void)fputs(", until: ", to);
	yaml_put_text(role->until, to);
	(void)fputs(is_alone ? "}, steps: [start: all" : ", holders: one}, steps: [start: all", to);
}

/* `run` starts an instance that has exited, as its supervisor would. */
static void write_losses(FILE *to, uint32_t own)
{
	static const uint32_t waits_ms[] = {60000, 67310, 83770, 61130, 97590, 71930, 64470, 109210, 76650, 62890};
	const char *others = own == 1 ? "[2, 3]" : "[1, 2]";

	for (size_t i = 0; i < countof(waits_ms); i++) {
		(void)fprintf(to, ", wait: 5s, run: app, wait: %ums, ", waits_ms[i]);
		if (i % 3 == 2)
			(void)fprintf(to, "%s: %u, wait: 61s, start: %u", i % 2 ? "stop" : "kill", own, own);
		else
			(void)fprintf(to, "%s: %s, wait: 61s, start: %s", i % 3 ? "stop" : "crash", others, others);
	}
}

static void write_handovers(FILE *to, uint32_t own)
{
	(void)fprintf(to,
		      ", wait: 61s, isolate: %u, wait: 61s, heal: all, wait: 61s, stop: %u, wait: 61s, start: %u, "
		      "wait: 61s",
		      own, own, own);
}

static void ignore_observation(void *, const struct world_view *, const struct observation *)
{
}

static struct role_times time_run(const struct role_lines *role, const char *command, bool is_alone,
				  const struct run_options *options)
{
	struct role_times times = {};
	struct text_stream text;
	struct scenario_set set;
	struct run_result result;
	char error[256];

	write_timed_system(text_open(&text), role, command, is_alone);
	(is_alone ? write_losses : write_handovers)(text.file, role->node);
	(void)fputs("]}", text.file);
	(void)text_close(&text);
	ALWAYS_GETS(scenario_parse(text.text, text.size, PROJECT_FILE, &set, error, sizeof error) == 0);
	survey_run_observed(set.scenarios, options, (struct watcher){.observe = ignore_observation}, nullptr,
			    &result);
	times.release_ns = result.clients.slowest_release_ns;
	for (uint32_t i = 0; i < result.verdict_count; i++)
		if (result.verdicts[i].rule == RULE_TWO_HOLDERS)
			times.overlap_ns = result.clients.longest_overlap_ns;
	run_result_free(&result);
	scenario_free(&set);
	free(text.text);
	return times;
}

struct role_times role_times_measure(const struct role_lines *role, const char *command,
				     const struct run_options *options)
{
	struct role_times times;

	ALWAYS(role->from && role->until);
	times = time_run(role, command, true, options);
	if (role->holders == HOLDERS_ONE)
		times.overlap_ns = time_run(role, command, false, options).overlap_ns;
	return times;
}
