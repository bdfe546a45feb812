/*
 * votesim doctor: reports what works on this host. It runs a small scenario for each feature, so the result and the
 * error message are those that a user of the feature would get.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/commands.h"
#include "sim/command/backend/corosync_features.h"
#include "sim/command/options.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/programs/live_run.h"
#include "sim/machine/turns.h"

#define COLUMNS 80u
#define INDENT 6u

#define CLUSTER "scenario: doctor\ncluster: {nodes: 2}\n"
/* Listing the processes gives a warning where a node has no /proc of its own. */
#define PROGRAM "steps:\n  - start: all\n  - run: {node: 1, command: 'ls /proc'}\n    expect: {exit: 0}\n"
#define DATABASE_CIB                                                                                               \
	"<cib validate-with=\"pacemaker-3.0\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\"><configuration>"     \
	"<crm_config><cluster_property_set id=\"o\"><nvpair id=\"o-s\" name=\"stonith-enabled\" value=\"false\"/>" \
	"</cluster_property_set></crm_config><nodes/><resources><primitive id=\"database\" class=\"ocf\" "         \
	"provider=\"heartbeat\" type=\"Dummy\"/></resources><constraints/></configuration><status/></cib>"

static const struct feature_check {
	const char *feature;
	const char *scenario;
	const char *cib; /* NULL: no Pacemaker */
	bool real;
} checks[] = {
	{"programs on virtual nodes (probe, --programs, votesim exec)", CLUSTER PROGRAM, NULL, false},
	{"Pacemaker on virtual nodes (explore --cib)",
	 CLUSTER "pacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n  - start: all\n"
		 "    expect: {resources: {database: [1]}}\n",
	 DATABASE_CIB, false},
	{"the real corosync on virtual nodes (--real)",
	 CLUSTER "steps:\n  - start: all\n    expect: {quorate: {all: true}}\n", NULL, true},
};

static void print_wrapped(const char *text)
{
	size_t column = 0;
	char *printable = printable_copy(text), *rest = printable;

	for (const char *word = strsep(&rest, " "); word; word = strsep(&rest, " ")) {
		/* The remedy ("allow ...") starts a new line, so that its command can be copied in one piece. */
		if (column && (column + 1 + strlen(word) > COLUMNS || strcmp(word, "allow") == 0)) {
			putchar('\n');
			column = 0;
		}
		column += (size_t)(column ? printf(" %s", word) : printf("%*s%s", (int)INDENT, "", word));
	}
	putchar('\n');
	free(printable);
}

/*
 * reason: NULL or "" if there is no problem. A repeated reason is abbreviated. Returns true if the feature works
 * fully.
 */
static bool print_status(const char *feature, bool works, const char *reason)
{
	static char last_reason[1024];
	const char *repeated = reason && *last_reason ? strstr(reason, last_reason) : NULL;
	char *shorter = NULL;

	if (repeated && asprintf(&shorter, "%.*ssee above", (int)(repeated - reason), reason) < 0)
		memory_out();
	if (reason && !repeated)
		(void)snprintf(last_reason, sizeof last_reason, "%s", reason);
	printf("%-*s%s\n", (int)INDENT, works ? reason && *reason ? "part" : "yes" : "NO", feature);
	if (reason && *reason)
		print_wrapped(shorter ? shorter : reason);
	free(shorter);
	return works && !(reason && *reason);
}

static bool print_result(const struct feature_check *check, const struct run_result *result)
{
	if (result->stuck)
		return print_status(check->feature, false, result->stuck);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]))
			return print_status(check->feature, false, result->verdicts[i].came);
	for (uint32_t i = 0; i < result->verdict_count && !result->limits; i++)
		if (result->verdicts[i].kind == VERDICT_WARNING &&
		    result->verdicts[i].warning == WARNING_REFUSED_SYSCALL)
			return print_status(check->feature, true, result->verdicts[i].came);
	return print_status(check->feature, true, result->limits);
}

static bool run_check(const struct feature_check *check)
{
	const struct live_settings settings = {.foreground_program = BACKEND_NO_PROGRAM};
	const struct run_options options = {
		.keeps_warnings = true, .programs = &live_programs, .program_settings = &settings};
	const char *corosync;
	struct run_result result;
	struct scenario_set set;
	char message[1024];
	bool works;

	if (live_programs_left_out())
		return print_status(check->feature, false, live_programs_left_out());
	corosync = check->real ? real_corosync_lookup(NULL, message, sizeof message) : NULL;
	if (check->real && !corosync)
		return print_status(check->feature, false, message);
	ALWAYS_GETS(scenario_parse(check->scenario, strlen(check->scenario), "doctor", &set, message,
				   sizeof message) == 0);
	set.scenarios->daemons = corosync;
	set.scenarios->daemon_features = corosync ? corosync_features(corosync) : 0;
	if (check->cib)
		((struct scenario_pacemaker *)(uintptr_t)set.scenarios->pacemaker)->cib_text = check->cib;
	run_scenario(set.scenarios, &options, &result);
	works = print_result(check, &result);
	run_result_free(&result);
	scenario_free(&set);
	return works;
}

static bool check_real_core(void)
{
	char error[CORE_ERROR_MAX];
	const bool works = real_core_option_load(NULL, error) != NULL;

	return print_status("corosync's own votequorum (--real-core)", works, works ? NULL : error);
}

int command_doctor(int argc, char **argv)
{
	int status = take_options(COMMAND_DOCTOR, argc, argv, NULL, NULL);
	const char *why = turns_unavailable();
	bool all_work = true;

	if (status)
		return status;
	if (optind < argc)
		return usage_error("doctor takes no arguments, not '%s'", argv[optind]);
	puts("What works on this host:\n");
	print_status("scenarios, explore, swarm and everything else without real programs", true, NULL);
	all_work &= check_real_core();
	for (size_t i = 0; i < countof(checks); i++)
		all_work &= run_check(&checks[i]);
	all_work &= print_status("deterministic runs with real programs (system call interception)", !why,
				 why ? why : live_programs.why_runs_differ());
	return all_work ? EXIT_HELD : EXIT_FAILED;
}
