#include "sim/command/search/campaign_inputs.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/command/options.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/command/backend/real_corosync.h"
#include "sim/conf/conf.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/base/program_lookup.h"
#include "sim/stage/core_choice.h"

struct campaign_inputs {
	const char *path;     /* NULL: random clusters */
	const char *corosync; /* NULL: simulated */
	uint32_t versions;    /* of --corosync */
	bool has_cib;
};

static bool is_option(const char *word, const char *name)
{
	size_t length = strlen(name);

	return strncmp(word, name, length) == 0 && (word[length] == '\0' || word[length] == '=');
}

static int parse_inputs(struct campaign_inputs *inputs, int count, char *const *words)
{
	for (int i = 0; i < count; i++) {
		const char *value = strchr(words[i], '=');

		if (strcmp(words[i], "--") == 0) {
			inputs->path = i + 1 < count ? words[i + 1] : NULL;
			break;
		}
		inputs->has_cib |= is_option(words[i], "--cib");
		if (is_option(words[i], "--corosync") && value &&
		    take_corosync(&(struct option_given){.option = OPTION_COROSYNC, .text = value + 1},
				  &inputs->versions))
			return EXIT_USAGE;
		if (is_option(words[i], "--real-core") && real_core_option_parse(value ? value + 1 : NULL))
			return EXIT_USAGE;
		if (!is_option(words[i], "--real"))
			continue;
		inputs->corosync = real_corosync_find(value ? value + 1 : NULL);
		if (!inputs->corosync)
			return EXIT_USAGE;
	}
	return 0;
}

static void print_program_path(struct json *json, const char *key, const char *program)
{
	char path[PATH_MAX];

	if (program_lookup(program, X_OK, path))
		json_text(json, key, path);
}

static void print_builds(struct json *json, const struct campaign_inputs *inputs, const struct scenario *scenario)
{
	char self[PATH_MAX];

	json_open(json, "builds", '{');
	if (realpath("/proc/self/exe", self))
		json_text(json, "votesim", self);
	if (core_default())
		json_text(json, "corosync", real_core_path(core_default()));
	if (inputs->corosync)
		print_program_path(json, "corosync", inputs->corosync);
	if (inputs->corosync && (!scenario || scenario_is_served(scenario))) { /* random clusters have them too */
		print_program_path(json, "corosync-qdevice", "corosync-qdevice");
		print_program_path(json, "corosync-qnetd", "corosync-qnetd");
	}
	if (inputs->has_cib || (scenario && scenario->pacemaker))
		json_text(json, "pacemakerd", "/usr/sbin/pacemakerd");
	json_close(json, '}');
}

/* The directories in which a build of corosync has its own libraries. */
static void print_library_path(struct json *json, const char *corosync)
{
	const struct scenario scenario = {.daemons = corosync};
	const struct daemons_plan plan = {.scenario = &scenario};
	struct daemon_build build = {0};
	const char *equals;

	daemon_build_find(&build, &plan);
	equals = strchr(build.libraries, '=');
	if (equals)
		json_text(json, "library_path", equals + 1);
}

static void print_word_list(struct json *json, const char *key, const char *const *words)
{
	json_open(json, key, '[');
	for (; words && *words; words++)
		json_text(json, NULL, *words);
	json_close(json, ']');
}

static void print_path_keys(struct json *json, const struct scenario *scenario)
{
	if (scenario->conf)
		json_text(json, "corosync_conf", scenario->conf->path);
	if (scenario->pacemaker) {
		json_text(json, "cib", scenario->pacemaker->cib);
		json_text(json, "agents", scenario->pacemaker->agents);
		json_bool(json, "has_real_agents", !scenario->pacemaker->stub_agents);
	}
	json_open(json, "programs", '[');
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		json_open(json, NULL, '{');
		print_word_list(json, "arguments", scenario->programs[i].arguments);
		print_word_list(json, "variables", scenario->programs[i].variables);
		json_text(json, "folder", scenario->programs[i].directory);
		json_close(json, '}');
	}
	json_close(json, ']');
}

int campaign_describe_inputs(int count, char *const *words)
{
	struct campaign_inputs inputs = {0};
	struct json json = {.to = stdout};
	struct scenario_set set;
	int status = parse_inputs(&inputs, count, words);

	if (!status && inputs.path)
		status = cluster_file_read_for(inputs.path, inputs.versions, &set);
	if (status)
		return status;
	json_open(&json, NULL, '{');
	print_builds(&json, &inputs, inputs.path ? &set.scenarios[0] : NULL);
	if (inputs.corosync)
		print_library_path(&json, inputs.corosync);
	if (inputs.path && is_scenario_path(inputs.path))
		print_path_keys(&json, &set.scenarios[0]);
	json_bool(&json, "is_conf", inputs.path && !is_scenario_path(inputs.path));
	json_close(&json, '}');
	putchar('\n');
	if (inputs.path)
		scenario_free(&set);
	return 0;
}
