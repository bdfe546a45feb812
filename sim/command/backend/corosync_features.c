#include "sim/command/backend/corosync_features.h"

#include <limits.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/conf/corosync_release.h"
#include "sim/conf/totem_options.h"
#include "sim/base/program_lookup.h"
#include "sim/programs/backend.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/live_run.h"

#define BUILDS_MAX 2u /* --real and --against */

struct build_facts {
	uint32_t features;
	char version[COROSYNC_RELEASE_MAX]; /* "": it prints none */
};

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

	for (size_t i = 0; i < countof(listed); i++)
		if (memmem(line, size, listed[i].heading, strlen(listed[i].heading)) &&
		    memmem(line, size, listed[i].word, strlen(listed[i].word)))
			features |= listed[i].feature;
	return features;
}

static struct build_facts run_probe(const struct scenario *scenario)
{
	const struct live_settings settings = {.foreground_program = BACKEND_NO_PROGRAM};
	const struct run_options options = {
		.keeps_warnings = true, .programs = &live_programs, .program_settings = &settings};
	struct run_result result;
	struct build_facts facts = {0};

	run_scenario(scenario, &options, &result);
	for (uint32_t i = 0; i < result.inputs.count; i++) {
		const struct incoming *input = &result.inputs.entries[i].incoming;
		char line[256];

		if (input->kind != IN_LINE)
			continue;
		facts.features |= parse_features(input->data, input->size);
		(void)snprintf(line, sizeof line, "%.*s", (int)input->size, (const char *)input->data);
		corosync_release_read(line, facts.version);
	}
	run_result_free(&result);
	return facts;
}

static bool has_quorum_server(void)
{
	char path[PATH_MAX];

	return program_lookup("corosync-qdevice", X_OK, path) && program_lookup("corosync-qnetd", X_OK, path);
}

static struct build_facts ask_program(const char *program)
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
	struct build_facts facts;
	char message[256];

	daemon_build_find(build, &(struct daemons_plan){.scenario = &(struct scenario){.daemons = program}});
	if (*build->libraries && !*build->loader)
		variables[3] = build->libraries;
	ALWAYS_GETS(scenario_parse(probe, strlen(probe), "", &set, message, sizeof message) == 0);
	command = set.scenarios->programs[0];
	command.arguments = *build->loader ? loaded : plain;
	command.variables = variables;
	set.scenarios->programs = &command;
	facts = run_probe(set.scenarios);
	if (has_quorum_server())
		facts.features |= DAEMON_HAS_QNETD;
	if (daemon_build_has_extra_info(build))
		facts.features |= DAEMON_HAS_EXTRA_INFO;
	scenario_free(&set);
	free(build);
	return facts;
}

static struct build_facts facts_of(const char *program)
{
	static struct {
		char *program;
		struct build_facts facts;
	} builds[BUILDS_MAX];
	uint32_t i = 0;

	while (i < BUILDS_MAX && builds[i].program && strcmp(builds[i].program, program) != 0)
		i++;
	if (i == BUILDS_MAX)
		return ask_program(program);
	if (!builds[i].program) {
		builds[i].program = text_copy(program);
		builds[i].facts = ask_program(program);
	}
	return builds[i].facts;
}

uint32_t corosync_features(const char *program)
{
	return facts_of(program).features;
}

const char *corosync_version(const char *program)
{
	static struct build_facts facts;

	facts = facts_of(program);
	return facts.version;
}

bool corosync_is_supported(const char *program, char *why, size_t why_size)
{
	const struct build_facts facts = facts_of(program);

	return !corosync_release_is_unsupported(facts.version) ||
	       fail_with(why, why_size, COROSYNC_RELEASE_UNSUPPORTED, facts.version);
}
