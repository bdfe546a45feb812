/*
 * votesim doctor: what works on this machine. Small scenarios are played with what people use, so the
 * answer is what they will get, and the reason is the one that they would be told.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/real_corosync.h"
#include "sim/programs/live_run.h"
#include "sim/machine/turns.h"

#define COLUMNS 80u
#define WORDS_AT 6u

#define CLUSTER "scenario: doctor\ncluster: {nodes: 2}\n"
#define PROGRAM "steps:\n  - start: all\n  - run: {node: 1, command: 'true'}\n    expect: {exit: 0}\n"
#define DATABASE                                                                                                   \
	"<cib validate-with=\"pacemaker-3.0\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\"><configuration>"     \
	"<crm_config><cluster_property_set id=\"o\"><nvpair id=\"o-s\" name=\"stonith-enabled\" value=\"false\"/>" \
	"</cluster_property_set></crm_config><nodes/><resources><primitive id=\"database\" class=\"ocf\" "         \
	"provider=\"heartbeat\" type=\"Dummy\"/></resources><constraints/></configuration><status/></cib>"

static const struct trial {
	const char *what;
	const char *scenario;
	const char *cib; /* NULL: it has none */
	bool real;
} trials[] = {
	{"programs on virtual nodes (--programs, votesim exec)", CLUSTER PROGRAM, NULL, false},
	{"Pacemaker on virtual nodes (explore --cib)",
	 CLUSTER "pacemaker: {cib: cib.xml, agents: stand-ins}\nsteps:\n  - start: all\n"
		 "    expect: {resources: {database: [1]}}\n",
	 DATABASE, false},
	{"the real corosync on virtual nodes (--real)",
	 CLUSTER "steps:\n  - start: all\n    expect: {quorate: {all: true}}\n", NULL, true},
};

/* Words below a line, as wide as the page. */
static void put_reason(const char *words)
{
	size_t column = 0;
	char *shown = printable_copy(words), *rest = shown;

	for (const char *word = strsep(&rest, " "); word; word = strsep(&rest, " ")) {
		/* The remedy begins a line, so that its command can be copied whole. */
		if (column && (column + 1 + strlen(word) > COLUMNS || strcmp(word, "allow") == 0)) {
			putchar('\n');
			column = 0;
		}
		column += (size_t)(column ? printf(" %s", word) : printf("%*s%s", (int)WORDS_AT, "", word));
	}
	putchar('\n');
	free(shown);
}

/* reason: NULL or "" where all is well. One that was told already is not told again. */
static bool tell(const char *what, bool works, const char *reason)
{
	static char told[1024];
	const char *again = reason && *told ? strstr(reason, told) : NULL;
	char *shorter = NULL;

	if (again && asprintf(&shorter, "%.*ssee above", (int)(again - reason), reason) < 0)
		memory_out();
	if (reason && !again)
		(void)snprintf(told, sizeof told, "%s", reason);
	printf("%-*s%s\n", (int)WORDS_AT, works ? reason && *reason ? "part" : "yes" : "NO", what);
	if (reason && *reason)
		put_reason(shorter ? shorter : reason);
	free(shorter);
	return works && !(reason && *reason);
}

static bool tell_result(const struct trial *trial, const struct run_result *result)
{
	if (result->stuck)
		return tell(trial->what, false, result->stuck);
	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (verdict_fails(&result->verdicts[i]))
			return tell(trial->what, false, result->verdicts[i].came);
	return tell(trial->what, true, result->limits);
}

static bool try(const struct trial *trial)
{
	const struct live_settings settings = {.foreground_program = BACKEND_NO_PROGRAM};
	const struct run_options options = {.programs = &live_programs, .program_settings = &settings};
	const char *corosync = trial->real ? real_corosync_find(NULL) : NULL;
	struct run_result result;
	struct scenario_set set;
	char message[1024];
	bool works;

	if (trial->real && !corosync)
		return tell(trial->what, false, "corosync is not installed here: apt-get install corosync");
	ALWAYS_GETS(scenario_parse(trial->scenario, strlen(trial->scenario), "doctor", &set, message,
				   sizeof message) == 0);
	set.scenarios->daemons = corosync;
	if (trial->cib)
		((struct scenario_pacemaker *)(uintptr_t)set.scenarios->pacemaker)->cib_text = trial->cib;
	run_scenario(set.scenarios, &options, &result);
	works = tell_result(trial, &result);
	run_result_free(&result);
	scenario_free(&set);
	return works;
}

int command_doctor(int argc, char **argv)
{
	int status = take_options(COMMAND_DOCTOR, argc, argv, NULL, NULL);
	const char *why;
	bool all = true;

	if (status)
		return status;
	if (optind < argc)
		return usage_error("doctor takes no arguments, not '%s'", argv[optind]);
	puts("What works on this machine:\n");
	tell("scenarios, explore, swarm and all else that needs no program", true, NULL);
	for (size_t i = 0; i < sizeof trials / sizeof *trials; i++)
		all &= try(&trials[i]);
	(void)turns_way(&why);
	all &= tell("the same run each time, with programs, too", !why, why);
	return all ? EXIT_HELD : EXIT_FAILED;
}
