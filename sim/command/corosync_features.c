#include "sim/command/corosync_features.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/totem_options.h"
#include "sim/base/program_lookup.h"
#include "sim/programs/backend.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/live_run.h"

#define BUILDS_MAX 2u /* --real and --against */

static const char probe[] = "scenario: features\n"
			    "cluster: {nodes: 1}\n"
			    "steps:\n"
			    "  - run: {node: 1, command: [corosync], timeout: 1s}\n";

static uint32_t parse_features(const char *line, size_t size)
{
	static const struct {
		const char *heading, *word;
		uint32_t feature;
	} listed[] = {
		{"Built-in features:", " without_udpu", DAEMON_WITHOUT_UDPU},
		{"Built-in features:", " enforce_encryption", DAEMON_ENFORCES_ENCRYPTION},
		{"crypto models:", " openssl", DAEMON_HAS_OPENSSL},
		{"compression models:", " zlib", DAEMON_HAS_ZLIB},
		{"compression models:", " lz4", DAEMON_HAS_LZ4},
	};
	uint32_t features = 0;

	for (size_t i = 0; i < sizeof listed / sizeof *listed; i++)
		if (memmem(line, size, listed[i].heading, strlen(listed[i].heading)) &&
		    memmem(line, size, listed[i].word, strlen(listed[i].word)))
			features |= listed[i].feature;
	return features;
}

static uint32_t run_probe(const struct scenario *scenario)
{
	const struct live_settings settings = {.foreground_program = BACKEND_NO_PROGRAM};
	const struct run_options options = {.programs = &live_programs, .program_settings = &settings};
	struct run_result result;
	uint32_t features = 0;

	run_scenario(scenario, &options, &result);
	for (uint32_t i = 0; i < result.inputs.count; i++) {
		const struct incoming *input = &result.inputs.entries[i].incoming;

		if (input->kind == IN_LINE)
			features |= parse_features(input->data, input->size);
	}
	run_result_free(&result);
	return features;
}

static bool has_quorum_server(void)
{
	char path[PATH_MAX];

	return program_lookup("corosync-qdevice", X_OK, path) && program_lookup("corosync-qnetd", X_OK, path);
}

static uint32_t ask_program(const char *program)
{
	struct daemon_build *build = allocate(1, sizeof *build);
	const char *const plain[] = {program, "-v", NULL};
	const char *const loaded[] = {
		build->loader, "--library-path", build->libraries + strlen("LD_LIBRARY_PATH="), program, "-v", NULL};
	/* An instrumented build must start, and must not count this as coverage. */
	const char *variables[] = {"ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0", "GCOV_PREFIX=/run/gcov",
				   "LLVM_PROFILE_FILE=/run/profile", NULL, NULL};
	struct scenario_program command;
	struct scenario_set set;
	uint32_t features;
	char message[256];

	daemon_build_find(build, &(struct daemons_plan){.scenario = &(struct scenario){.daemons = program}});
	if (*build->libraries && !*build->loader)
		variables[3] = build->libraries;
	ALWAYS_GETS(scenario_parse(probe, strlen(probe), "", &set, message, sizeof message) == 0);
	command = set.scenarios->programs[0];
	command.arguments = *build->loader ? loaded : plain;
	command.variables = variables;
	set.scenarios->programs = &command;
	features = run_probe(set.scenarios) | (has_quorum_server() ? DAEMON_HAS_QNETD : 0);
	scenario_free(&set);
	free(build);
	return features;
}

uint32_t corosync_features(const char *program)
{
	static struct {
		char *program;
		uint32_t features;
	} builds[BUILDS_MAX];
	uint32_t i = 0;

	while (i < BUILDS_MAX && builds[i].program && strcmp(builds[i].program, program) != 0)
		i++;
	if (i == BUILDS_MAX)
		return ask_program(program);
	if (!builds[i].program) {
		builds[i].program = text_copy(program);
		builds[i].features = ask_program(program);
	}
	return builds[i].features;
}
