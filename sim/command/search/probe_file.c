#include "sim/command/search/probe_file.h"

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/relative_path.h"
#include "sim/base/text.h"
#include "sim/command/cluster_file.h"
#include "sim/command/commands.h"
#include "sim/conf/conf.h"
#include "sim/probe/portable_command.h"
#include "sim/scenario/program_clients.h"
#include "sim/stage/findings/findings.h"
#include "sim/stage/referenced_files.h"

static int read_scenario_or_base(struct probe_file *file, const char *path, struct collection *collection)
{
	struct scenario_errors errors;
	char message[2048];

	if (scenario_read_request(&(struct read_request){path, .nameless = NAMELESS_IS_COMPLETED}, &file->set,
				  &errors)) {
		collection_add_errors(collection, path, &errors);
		return EXIT_USAGE;
	}
	if (findings_check(&file->set, message, sizeof message) != 0)
		return input_error("%s", message);
	if (file->set.count != 1 && !file->set.is_nameless) /* the matrix of a base is for its scenarios */
		return usage_error("expected one scenario, but %s contains %u", path, file->set.count);
	referenced_files_add(file->set.scenarios);
	return 0;
}

/* Of the program with this name, or with this command. Its count is 0 if there is none. */
static struct program_range find_declared(const struct scenario *scenario, const char *name, char *const *arguments)
{
	const struct scenario_program given = {.arguments = (const char *const *)arguments};
	struct program_range range = {0, 0};

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (!name && program->name && programs_have_same_command(program, &given))
			name = program_declared_name(program);
		if (name && program->name && program_is_named(program, name) && range.count++ == 0)
			range.first = i;
	}
	return range;
}

static int refuse_choice(const struct scenario *scenario, struct placed_text wanted, struct collection *collection)
{
	const char **names = (const char **)allocate(scenario->program_count + 1, sizeof *names);
	uint32_t count = 0;
	char *list;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].name &&
		    (!count || !program_is_named(&scenario->programs[i], names[count - 1])))
			names[count++] = program_declared_name(&scenario->programs[i]);
	list = count ? joined_words(names, count, ", ", " or ") : NULL;
	if (!count)
		collection_error_at(
			collection, scenario->path, scenario->at,
			"there is no program to probe: add one under 'programs', or give probe its command after --");
	else if (wanted.text)
		collection_error_at(collection, scenario->path, wanted.at,
				    "probe: there is no program '%s': write %s, or false", wanted.text, list);
	else
		collection_error_at(collection, scenario->path,
				    scenario_own_position(scenario, scenario->programs->at),
				    "probe tests one program: choose %s, as in 'test: {probe: %s}'", list, names[0]);
	free(list);
	free((void *)names);
	return EXIT_USAGE;
}

static int choose_program(const struct probe_file *file, struct client_probe *probe, struct collection *collection)
{
	const struct scenario *scenario = file->set.scenarios;
	const struct placed_text wanted = file->set.project->probe;
	struct program_range *probed = &probe->declared.probed;

	*probed = probe->arguments || wanted.text
			  ? find_declared(scenario, probe->arguments ? NULL : wanted.text, probe->arguments)
			  : declared_default_program(scenario);
	if (probe->arguments)
		return 0;
	if (!probed->count)
		return refuse_choice(scenario, wanted, collection);
	probe->is_declared = true;
	probe->arguments = (char **)(uintptr_t)scenario->programs[probed->first].arguments;
	probe->client.program.checks_exits |= scenario->programs[probed->first].checks_exits;
	return 0;
}

int probe_file_read(struct probe_file *file, struct client_probe *probe, struct collection *collection)
{
	const bool is_yaml = probe->conf && is_scenario_path(probe->conf);

	if (!probe->arguments && !is_yaml)
		return usage_error(
			"probe requires a program after --, or a file that has it: votesim probe [CONF] -- "
			"PROGRAM [ARG...], or votesim probe " PROJECT_FILE);
	if (!probe->conf)
		probed_cluster_parse("{nodes: 3}", &file->set);
	else if (is_yaml ? read_scenario_or_base(file, probe->conf, collection) ||
				   choose_program(file, probe, collection)
			 : cluster_file_read(probe->conf, &file->set))
		return EXIT_USAGE;
	if (probed_node_count(file->set.scenarios) < 2)
		return usage_error("%s has one node, so its membership never changes: probe needs two", probe->conf);
	probe->declared.scenario = file->set.scenarios;
	probe->declared.is_base = file->set.is_nameless;
	declared_claims_read(&probe->declared, &probe->client);
	if (probe->client.program.grace_ns > PROBE_GRACE_MAX_NS)
		return input_error("%s: probe cannot wait for a deadline of more than 1h: shorten it", probe->conf);
	return probe->conf ? cluster_file_starts(probe->conf, file->set.scenarios) : 0;
}

/* probe chooses its nodes, and when it starts. */
static void take_declared_program(struct probe_file *file, struct client_probe *probe)
{
	const struct scenario *whole = &file->relocated.scenario;
	const struct scenario_program *declared = &whole->programs[probe->declared.probed.first];
	struct scenario_program *program = &probe->client.program;
	struct scenario_program *others = allocate(whole->program_count, sizeof *others);

	free((void *)(uintptr_t)program->directory);
	program->directory = strcmp(declared->directory, ".") != 0 ? text_copy(declared->directory) : NULL;
	program->name = program_declared_name(declared);
	program->variables = declared->variables;
	program->user = declared->user;
	program->logs = program->logs ? program->logs : declared->logs;
	file->others = *whole;
	file->others.programs = others;
	file->others.program_count = 0;
	for (uint32_t i = 0; i < whole->program_count; i++)
		if (!range_has_program(probe->declared.probed, i))
			others[file->others.program_count++] = whole->programs[i];
	probe->client.cluster = &file->others;
}

int probe_file_relocate(struct probe_file *file, struct client_probe *probe, const char *directory)
{
	const struct scenario *scenario = file->set.scenarios;
	struct probed_client *client = &probe->client;

	if (!portable_command_set(&client->program, probe->arguments, directory))
		return cannot_write(directory);
	if (scenario->conf && scenario->conf->path)
		client->conf_path = relative_path(directory, scenario->conf->path);
	absolute_scenario_init(scenario, &file->relocated);
	absolute_scenario_relate(&file->relocated, scenario, directory);
	client->cluster = &file->relocated.scenario;
	if (probe->is_declared)
		take_declared_program(file, probe);
	/* Other programs have their nodes, which probe's own clusters may lack. */
	client->has_default_cluster = !probe->conf || (file->set.project && !file->set.project->has_cluster &&
						       !probed_cluster_has_programs(client->cluster));
	return 0;
}

void probe_file_free(struct probe_file *file)
{
	free((void *)(uintptr_t)file->others.programs);
	absolute_scenario_free(&file->relocated);
	scenario_free(&file->set);
}
