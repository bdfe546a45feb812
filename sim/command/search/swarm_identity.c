#include "sim/command/search/swarm_identity.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text_file.h"
#include "sim/base/xxhash.h"
#include "sim/command/findings/absolute_scenario.h"
#include "sim/command/findings/search_messages.h"
#include "sim/conf/conf.h"
#include "sim/base/program_lookup.h"
#include "sim/scenario/write_scenario.h"
#include "sim/stage/core_choice.h"

struct swarm_inputs {
	const struct swarm_options *options;
	const struct scenario *scenario;
	const struct live_settings *live;
	const struct swarm_command
		*source; /* describe the scenario by the files and options of this command; may be NULL */
};

static void write_file_digest(const char *path, FILE *to)
{
	FILE *file = fopen(path, "rbe");
	uint64_t digest = 0;
	char block[16384];

	if (!file)
		return;
	while (!feof(file) && !ferror(file)) {
		size_t size = fread(block, 1, sizeof block, file);

		digest = XXH3_64bits_withSeed(block, size, digest);
	}
	(void)fclose(file);
	fprintf(to, "%" PRIx64 "\n", digest);
}

/* In a source tree the program is a libtool wrapper script, and the binary is in .libs next to it. */
static void write_build(const char *program, FILE *to)
{
	const char *slash = strrchr(program, '/');
	char path[PATH_MAX];

	if (!slash) {
		if (program_lookup(program, X_OK, path))
			write_file_digest(path, to);
		return;
	}
	write_file_digest(program, to);
	if (snprintf(path, sizeof path, "%.*s/.libs%s", (int)(slash - program), program, slash) < PATH_MAX)
		write_file_digest(path, to);
}

static void write_cib_digest(const struct scenario *scenario, FILE *to)
{
	struct absolute_scenario absolute;

	absolute_scenario_init(scenario, &absolute);
	write_file_digest(absolute.cib, to);
	absolute_scenario_free(&absolute);
}

/* A pipe cannot be read again. */
static bool is_regular_file(const char *path)
{
	struct stat file;

	return strcmp(path, "-") != 0 && stat(path, &file) == 0 && S_ISREG(file.st_mode);
}

/* Stored findings have the digest of the file as it is, while conf->text has a made-up key. */
static void write_conf_text(const struct conf *conf, FILE *to)
{
	const char *why;
	size_t size;
	char *text = conf->path && is_regular_file(conf->path)
			     ? file_read_bytes(conf->path, strlen(conf->text), true, &size, &why)
			     : NULL;

	fputs(text ? text : conf->text, to);
	free(text);
}

static void write_without_paths(const struct scenario *scenario, FILE *to)
{
	struct scenario copy = *scenario;
	struct scenario_pacemaker pacemaker;

	copy.name = "swarm";
	copy.description = "";
	if (scenario->pacemaker) {
		write_cib_digest(scenario, to);
		pacemaker = *scenario->pacemaker;
		pacemaker.cib = "cib";
		pacemaker.agents = pacemaker.agents ? "agents" : NULL;
		copy.pacemaker = &pacemaker;
	}
	if (copy.writeback_ns == WRITEBACK_LINUX_NS) /* a search assumes it, so older findings files lack it */
		copy.writeback_ns = 0;
	(void)scenario_write(&copy, &(struct write_notes){.is_identity = true}, to);
	if (scenario->conf)
		write_conf_text(scenario->conf, to);
}

static void write_source(const struct swarm_command *command, const struct scenario *scenario, FILE *to)
{
	fprintf(to, "source %d %d %d %u\n", command->programs.corosync != NULL, command->programs.preempts,
		command->cib != NULL, command->versions);
	if (command->path)
		write_file_digest(command->path, to);
	if (scenario->pacemaker)
		write_cib_digest(scenario, to);
	if (scenario->conf)
		write_conf_text(scenario->conf, to);
}

static void write_inputs(const void *ctx, FILE *to)
{
	const struct swarm_inputs *inputs = ctx;
	const struct draw_options *draw = &inputs->options->draw;
	const struct scenario *scenario = inputs->scenario;

	fprintf(to, "%" PRIu64 "\n", inputs->options->seed);
	if (core_default())
		fprintf(to, "core %" PRIx64 "\n", real_core_digest(core_default()));
	if (scenario && inputs->source)
		write_source(inputs->source, scenario, to);
	else if (scenario)
		write_without_paths(scenario, to);
	if (!scenario || !scenario_has_programs(scenario) || draw->real)
		fprintf(to, "%u %u %u %d\n", draw->nodes_min, draw->nodes_max, draw->events_max,
			draw->no_administrator);
	if (!scenario || !scenario_has_programs(scenario))
		return;
	/* Findings of votesim 1, which ignored the option here, match by the digest of the source. */
	if (draw->no_administrator && scenario_has_client_rules(scenario) && !inputs->source)
		fputs("no administrator\n", to);
	if (inputs->live->has_time && inputs->live->time != TIME_MODE_STILL)
		fprintf(to, "%d %u\n", (int)inputs->live->time, inputs->live->speed);
	if (!scenario->daemons)
		return;
	fprintf(to, "%d\n", inputs->live->programs_allowed); /* the commands of a corosync.conf run only then */
	write_build(scenario->daemons, to);
}

static void add_digest(struct search_identity *identity, const struct swarm_inputs *inputs)
{
	char *text = print_to_string(write_inputs, inputs);
	const uint64_t digest = XXH3_64bits(text, strlen(text));

	free(text);
	if (!identity->count || digest != identity->digests[0])
		identity->digests[identity->count++] = digest;
}

/* Release 692dd24e did not distinguish a `fault` for the default client from one that names no client. */
static void add_digest_of_692dd24e(struct search_identity *identity, struct swarm_inputs inputs)
{
	struct scenario scenario = *inputs.scenario;
	struct step *steps = allocate(scenario.step_count, sizeof *steps);

	for (uint32_t i = 0; i < scenario.step_count; i++) {
		steps[i] = scenario.steps[i];
		steps[i].fault_is_shared |= steps[i].verb == VERB_FAULT && !steps[i].fault_programs.count;
	}
	scenario.steps = steps;
	inputs.scenario = &scenario;
	add_digest(identity, &inputs);
	free(steps);
}

struct search_identity swarm_identity(const struct swarm_command *command, const struct scenario *scenario)
{
	struct swarm_inputs inputs = {&command->options, scenario, &command->programs.live, NULL};
	struct search_identity identity = {0};

	add_digest(&identity, &inputs);
	if (!scenario)
		return identity;
	add_digest_of_692dd24e(&identity, inputs);
	inputs.source = command;
	if (!command->path || is_regular_file(command->path))
		add_digest(&identity, &inputs);
	return identity;
}
