#include "sim/scenario/line_text.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/node_names.h"

#include <ctype.h>
#include <signal.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/read/hints/advice.h"
#include "sim/scenario/read/hints/key_hints.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_fault.h"
#include "sim/scenario/command_line.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/stepwise.h"

#define PROGRAMS_MAX 1000u
#define USER_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."

/* ---- programs ---- */

/* A list is an argv; a string is a command line. */
static const char *const *read_arguments(struct reader *reader, const struct tree *tree, const char *key)
{
	const char **arguments;

	if (tree->kind == TREE_SCALAR) {
		const char *line = read_text(reader, tree, key);

		if (*line == '\0')
			expected(reader, tree, key, "a command");
		return command_line_arguments(&reader->reading, line);
	}
	expect_list(reader, tree, key, "a program and its arguments");
	if (tree->count == 0)
		expected(reader, tree, key, "a program and its arguments");
	arguments = take(&reader->reading, tree->count + 1, sizeof(*arguments));
	for (uint32_t i = 0; i < tree->count; i++)
		arguments[i] = read_text(reader, tree->items[i], key);
	return arguments;
}

/* [NAME=value, ...], as Docker Compose has it. */
static const struct tree *repair_variables(struct reader *reader, const struct tree *list)
{
	struct tree *map = new_collection(reader, TREE_MAP, list->at, list->count);

	for (uint32_t i = 0; i < list->count; i++) {
		const char *text = read_text(reader, list->items[i], "env"), *end = text + strcspn(text, "=");

		add_pair(map, new_scalar(reader, list->at, take_text(&reader->reading, text, (size_t)(end - text))),
			 new_scalar(reader, list->at, end + (*end == '=')));
	}
	mistake_repaired(&reader->reading, list->at,
			 "env: expected a mapping of names to values, found a list: write %s", flow(reader, map));
	return map;
}

static const char *const *read_variables(struct reader *reader, const struct tree *tree)
{
	const char **variables;

	if (tree->kind == TREE_LIST)
		tree = repair_variables(reader, tree);
	expect_map(reader, tree, "env", "names to values");
	variables = take(&reader->reading, tree->count + 1, sizeof(*variables));
	for (uint32_t i = 0; i < tree->count; i++) {
		const struct tree *name = tree->items[2 * i], *value = tree->items[2 * i + 1];

		if (name->size == 0 || strchr(name->text, '=') != NULL)
			mistake(&reader->reading, name->at, "env: %s is not a valid variable name",
				quoted(&reader->reading, name->text, name->size));
		variables[i] = take_format(&reader->reading, "%s=%s", name->text,
					   tree_is_null(value) ? "" : read_text(reader, value, "env"));
	}
	return variables;
}

static const char *read_user(struct reader *reader, const struct field *user)
{
	if (user == NULL)
		return NULL;
	if (user->tree->size == 0 || user->text[strspn(user->text, USER_CHARACTERS)] != '\0')
		expected(reader, user->tree, "user", "a user name: letters, digits, '_', '-' and '.'");
	return user->text;
}

/* Appends an empty program to the scenario. */
static struct scenario_program *add_program(struct reader *reader, struct position at)
{
	struct scenario *scenario = reader->scenario;
	struct scenario_program *programs;

	if (scenario->program_count == PROGRAMS_MAX)
		mistake(&reader->reading, at, "more than %u programs", PROGRAMS_MAX);
	programs = take_copy(&reader->reading, scenario->programs, scenario->program_count, 1, sizeof(*programs));
	scenario->programs = programs;
	programs[scenario->program_count].at = at;
	return &programs[scenario->program_count++];
}

static void read_boot(struct reader *reader, const struct fields *fields, struct scenario_program *program)
{
	const struct field *ready_after = field(fields, "ready_after");

	program->boots = field_number(fields, "boot", false);
	if (ready_after == NULL)
		return;
	if (!program->boots)
		mistake_repaired(&reader->reading, ready_after->tree->at,
				 "ready_after: applies only to a program that starts at boot: add 'boot: true'");
	program->has_ready_after = true;
	program->ready_after_ns = ready_after->number;
}

static uint64_t read_grace(struct reader *reader, const struct field *client_rules)
{
	const struct tree *tree = client_rules ? client_rules->tree : NULL;
	uint64_t grace_ns;

	if (tree == NULL)
		return 0;
	if (tree->kind == TREE_MAP || tree->kind == TREE_LIST || *tree->text < '0' || *tree->text > '9')
		return read_bool(reader, tree, "client_rules") ? CLIENT_GRACE_NS : 0;
	grace_ns = read_duration(reader, tree, "client_rules");
	if (!grace_ns)
		mistake(&reader->reading, tree->at,
			"client_rules: no program recovers in no time: write true, or 5s");
	return grace_ns;
}

static void reject_taken_name(struct reader *reader, const struct scenario_program *added)
{
	for (const struct scenario_program *other = reader->scenario->programs; other < added; other++)
		if (strcmp(other->name, added->name) == 0)
			mistake(&reader->reading, added->at, "programs: two programs are named %s: rename one",
				quoted(&reader->reading, added->name, strlen(added->name)));
}

/* Adds an instance of the program on each of the nodes. */
static void add_instances(struct reader *reader, const struct scenario_program *program, const struct tree *tree)
{
	struct index_list nodes;

	reader->server_named = false;
	nodes = read_nodes(reader, tree, "node");
	if (nodes.count == 0 && !reader->server_named)
		mistake(&reader->reading, tree->at, "node: the list is empty");
	for (uint32_t i = 0; i < nodes.count + reader->server_named; i++) {
		struct scenario_program *instance = add_program(reader, program->at);

		*instance = *program;
		instance->node = i < nodes.count ? nodes.index[i] : SERVER_INDEX;
		instance->instance_of = program->name;
		instance->name = take_format(&reader->reading, "%s@%s", program->name,
					     i < nodes.count ? called(reader, instance->node) : "qnetd");
		reject_taken_name(reader, instance);
	}
	reader->server_named = false;
}

static const char *const *read_logs(struct reader *reader, const struct tree *tree)
{
	const uint32_t count = tree->kind == TREE_LIST ? tree->count : 1;
	const char **paths = take(&reader->reading, count + 1, sizeof(*paths));

	if (count == 0 || count > PROGRAM_LOGS_MAX)
		mistake(&reader->reading, tree->at, "log: the list has %u files: write 1 to %u", count,
			PROGRAM_LOGS_MAX);
	for (uint32_t i = 0; i < count; i++) {
		const struct tree *item = tree->kind == TREE_LIST ? tree->items[i] : tree;

		paths[i] = read_one_line(reader, item, "log");
		if (!*basename(paths[i]))
			expected(reader, item, "log", "the path of a file, such as /var/log/app.log");
	}
	return paths;
}

struct program_key {
	struct reader *reader;
	const struct fields *fields;
	struct scenario_program *program;
	const char *name;
};

static void read_program_key(void *context)
{
	const struct program_key *key = context;
	const struct field *given = field(key->fields, key->name);

	if (same_key(key->name, "run"))
		key->program->arguments = read_arguments(key->reader, given->tree, "run");
	else if (same_key(key->name, "env") && given != NULL)
		key->program->variables = read_variables(key->reader, given->tree);
	else if (same_key(key->name, "log") && given != NULL)
		key->program->logs = read_logs(key->reader, given->tree);
	else if (same_key(key->name, "user"))
		key->program->user = read_user(key->reader, given);
	else if (same_key(key->name, "client_rules"))
		key->program->grace_ns = read_grace(key->reader, given);
}

static void read_check_exits(struct reader *reader, const struct fields *fields, struct scenario_program *program)
{
	const struct field *given = field(fields, "check_exits");

	program->checks_exits = given && given->number;
	if (!program->checks_exits || program->grace_ns)
		return;
	if (field(fields, "client_rules"))
		mistake(&reader->reading, given->tree->at,
			"check_exits: it adds to the client rules, which are off: write 'client_rules: true'");
	program->grace_ns = CLIENT_GRACE_NS;
}

/* `entry` is a mapping with one pair. */
static void read_program(struct reader *reader, const struct tree *entry)
{
	const struct tree *name = entry->items[0], *value = entry->items[1], *nodes;
	struct scenario_program program = {.at = name->at}, *added;
	struct fields fields;

	if (value->kind == TREE_SCALAR && !tree_is_null(value)) {
		const struct tree *everywhere = with_pair(reader, new_collection(reader, TREE_MAP, value->at, 0),
							  "node", new_scalar(reader, value->at, "all"));

		value = with_pair(reader, everywhere, "run", value);
		mistake_repaired(&reader->reading, value->at, "a program: expected a mapping: write %s",
				 flow(reader, value));
	}
	fields_read(reader, &words_program, value, &fields);
	program.name = read_one_line(reader, name, "programs");
	for (uint32_t i = 0; i < words_program.count; i++)
		(void)attempt(&reader->reading, read_program_key,
			      &(struct program_key){reader, &fields, &program, words_program.words[i].name});
	program.directory = field_text(&fields, "folder");
	read_boot(reader, &fields, &program);
	read_check_exits(reader, &fields, &program);
	nodes = field(&fields, "node")->tree;
	if (names_several_nodes(reader, nodes)) {
		add_instances(reader, &program, nodes);
		return;
	}
	program.node = read_node(reader, nodes, "node");
	added = add_program(reader, name->at);
	*added = program;
	reject_taken_name(reader, added);
}

/* [{name: app, run: ...}, ...] */
static const struct tree *repair_program_list(struct reader *reader, const struct tree *list)
{
	struct tree *map = new_collection(reader, TREE_MAP, list->at, list->count);

	for (uint32_t i = 0; i < list->count; i++) {
		const struct tree *item = list->items[i], *name = tree_get(item, "name");
		struct tree *rest = new_collection(reader, TREE_MAP, item->at, item->count);

		if (name == NULL || name->kind != TREE_SCALAR)
			return list;
		for (size_t k = 0; k < item->count; k++)
			if (item->items[2 * k + 1] != name)
				add_pair(rest, item->items[2 * k], item->items[2 * k + 1]);
		add_pair(map, name, rest);
	}
	mistake_repaired(&reader->reading, list->at,
			 "programs: expected a mapping, found a list: make each name a key, as in '%s: {node: all, "
			 "run: ./daemon}'",
			 map->count ? flow(reader, map->items[0]) : "app");
	return map;
}

void read_programs(struct reader *reader, const struct tree *tree)
{
	if (tree->kind == TREE_LIST)
		tree = repair_program_list(reader, tree);
	expect_map(reader, tree, "programs", "names to programs, as in agent: {node: 1, run: ./agent}");
	reader->takes_server = reader->names_program_node = true;
	for (uint32_t i = 0; i < tree->count; i++)
		if (!attempt_part(reader, read_program,
				  &(struct tree){.kind = TREE_MAP, .count = 1, .items = tree->items + 2 * (size_t)i}))
			reader->programs_incomplete = true;
	reader->takes_server = reader->names_program_node = false;
}

void add_idle_commands(struct reader *reader)
{
	static const char *const arguments[] = {"true", NULL};

	for (uint32_t node = 0; node < reader->scenario->node_count; node++) {
		struct scenario_program *command = add_program(reader, reader->scenario->at);

		command->node = node;
		command->arguments = arguments;
	}
}

void read_requires(struct reader *reader, const struct tree *tree)
{
	struct required_package *packages;

	expect_map(reader, tree, "requires", "packages to a command or file of each, as in {etcd-server: etcd}");
	packages = take(&reader->reading, tree->count + 1, sizeof(*packages));
	for (uint32_t i = 0; i < tree->count; i++) {
		packages[i].at = tree->items[2 * i]->at;
		packages[i].name = read_one_line(reader, tree->items[2 * i], "requires");
		packages[i].file = read_one_line(reader, tree->items[2 * i + 1], "requires");
		if (*packages[i].file == '\0' || (*packages[i].file != '/' && strchr(packages[i].file, '/') != NULL))
			expected(reader, tree->items[2 * i + 1], "requires", "a command name or an absolute path");
	}
	reader->scenario->package_count = tree->count;
	reader->scenario->packages = packages;
}

/* ---- locating nodes by resource ---- */

void require_pacemaker(struct reader *reader, const struct tree *tree, const char *key)
{
	if (reader->scenario->pacemaker == NULL)
		mistake(&reader->reading, tree->at,
			"%s: requires Pacemaker: add 'pacemaker: {cib: FILE}' to the scenario", key);
}

static uint32_t located_index(struct reader *reader, const struct located *located)
{
	uint32_t count = reader->scenario->located_count;

	for (uint32_t i = 0; i < count; i++)
		if (strcmp(reader->located[i]->resource, located->resource) == 0)
			return i;
	reader->located = take_copy(&reader->reading, reader->located, count, 1, sizeof(*reader->located));
	reader->located[count] = located;
	return reader->scenario->located_count++;
}

const struct located *read_located(struct reader *reader, const struct tree *tree)
{
	struct located *located;
	bool primary;

	if (tree->kind != TREE_MAP || tree->count != 1)
		return NULL;
	primary = strcmp(tree->items[0]->text, "primary") == 0;
	if (!primary && strcmp(tree->items[0]->text, "has") != 0)
		return NULL;
	require_pacemaker(reader, tree, tree->items[0]->text);
	located = take(&reader->reading, 1, sizeof(*located));
	located->primary = primary;
	located->resource = read_one_line(reader, tree->items[1], tree->items[0]->text);
	located->number = located_index(reader, located);
	return located;
}

/* ---- steps ---- */

/* Rejects a command line where a program name is expected. */
static void reject_command_line(struct reader *reader, const struct tree *text)
{
	static const char *const expected[] = {"pvecm expected ", "pvecm e ", "corosync-quorumtool -e ",
					       "pcs quorum expected-votes "};
	const char *node = example_node(reader);

	for (size_t i = 0; i < countof(expected); i++)
		if (strncmp(text->text, expected[i], strlen(expected[i])) == 0)
			mistake(&reader->reading, text->at,
				"run: to set expected votes, write 'setexpected: {node: %s, votes: %s}' with a node "
				"that is up",
				node, text->text + strlen(expected[i]));
	if (strpbrk(text->text, " /") != NULL)
		mistake(&reader->reading, text->at,
			"run: a command needs a node: write 'run: {node: %s, command: %s}'", node,
			flow(reader, text));
}

/* Its count is 0 if no program has this name. */
static struct program_range programs_named(const struct scenario *scenario, const char *name)
{
	struct program_range range = {0, 0};

	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (program->name != NULL && strcmp(program->name, name) == 0)
			return (struct program_range){i, 1};
		if (program->instance_of != NULL && strcmp(program->instance_of, name) == 0 && range.count++ == 0)
			range.first = i;
	}
	return range;
}

/* `app@2`, with the node's id or name. Its count is 0 if there is no program `app`. */
static struct program_range find_instance(struct reader *reader, const struct tree *name, const char *mark)
{
	const char *program = take_text(&reader->reading, name->text, (size_t)(mark - name->text));
	const struct program_range range = programs_named(reader->scenario, program);
	uint32_t node = SERVER_INDEX;

	if (range.count == 0)
		return range;
	if (strcmp(mark + 1, "qnetd") != 0)
		node = read_node(reader, new_scalar(reader, name->at, mark + 1), program);
	for (uint32_t i = range.first; i < range.first + range.count; i++)
		if (reader->scenario->programs[i].node == node)
			return (struct program_range){i, 1};
	mistake(&reader->reading, name->at, "unknown program %s: %s does not run on node %s: add it to its 'node'",
		quoted(&reader->reading, name->text, name->size), program, mark + 1);
}

struct program_range find_programs(struct reader *reader, const struct tree *name)
{
	struct program_range range = programs_named(reader->scenario, name->text);
	const char *words[PROGRAMS_MAX];
	uint32_t count = 0;

	if (range.count == 0 && strrchr(name->text, '@') != NULL)
		range = find_instance(reader, name, strrchr(name->text, '@'));
	if (range.count > 0)
		return range;
	for (uint32_t i = 0; i < reader->scenario->program_count; i++) {
		const struct scenario_program *program = &reader->scenario->programs[i];
		const char *known = program->instance_of != NULL ? program->instance_of : program->name;

		if (known != NULL && (count == 0 || words[count - 1] != known))
			words[count++] = known;
	}
	reject_command_line(reader, name);
	if (reader->programs_incomplete)
		mistake_follows(&reader->reading);
	if (count == 0)
		mistake(&reader->reading, name->at,
			"unknown program %s: define it under 'programs', as in 'programs: {%s: {node: 1, run: "
			"./%s}}', or write run: {node: 1, command: ...}",
			quoted(&reader->reading, name->text, name->size), name->text, name->text);
	mistake_word(&reader->reading, name->at, "program", name->text, words, count);
}

static void read_step_programs(struct reader *reader, const struct tree *name, struct step *step)
{
	const struct program_range range = find_programs(reader, name);

	step->program = range.first;
	step->more_instances = range.count - 1;
}

static uint64_t read_timeout(struct reader *reader, const struct field *timeout)
{
	if (timeout == NULL)
		return 0;
	if (timeout->number == 0)
		mistake(&reader->reading, timeout->tree->at, "timeout: cannot be 0: write a duration such as 2h");
	return timeout->number;
}

static bool is_same_text(const char *one, const char *other)
{
	return one && other ? strcmp(one, other) == 0 : one == other;
}

static bool is_same_command(const struct scenario_program *one, const struct scenario_program *other)
{
	size_t i = 0;

	while (one->arguments[i] && is_same_text(one->arguments[i], other->arguments[i]))
		i++;
	if (one->located && other->located ? one->located->number != other->located->number ||
						     one->located->primary != other->located->primary
					   : one->located != other->located)
		return false;
	return !one->arguments[i] && !other->arguments[i] && one->node == other->node &&
	       one->is_concurrent == other->is_concurrent && one->timeout_ns == other->timeout_ns &&
	       is_same_text(one->name, other->name) && is_same_text(one->directory, other->directory) &&
	       is_same_text(one->user, other->user);
}

/*
 * Returns its index. Before a step that waits for the cluster to settle, all earlier commands have exited. A concurrent
 * one has exited before any step.
 */
static uint32_t add_step_program(struct reader *reader, const struct scenario_program *program,
				 const struct step *step)
{
	const struct scenario *scenario = reader->scenario;
	const bool may_repeat = program->name || ((step->settle || step->during) && scenario_is_stepwise(scenario));

	for (uint32_t i = 0; may_repeat && i < scenario->program_count; i++)
		if (scenario->programs[i].arguments && is_same_command(&scenario->programs[i], program))
			return i;
	if (program->name && programs_named(scenario, program->name).count)
		mistake(&reader->reading, program->at,
			"program: two programs are named %s: rename one, or start the first with 'run: %s'",
			quoted(&reader->reading, program->name, strlen(program->name)), program->name);
	*add_program(reader, program->at) = *program;
	return scenario->program_count - 1;
}

static void read_program_name(struct reader *reader, const struct tree *name, struct scenario_program *program)
{
	program->name = read_one_line(reader, name, "program");
	if (*program->name == '\0' || strchr(program->name, '@') != NULL)
		expected(reader, name, "program", "a name without '@'");
	if (program->located != NULL)
		mistake(&reader->reading, name->at, "program: needs a fixed node: write the node's id or name");
	if (program->timeout_ns)
		mistake(&reader->reading, name->at,
			"'program' and 'timeout' in one step: a program keeps running, so remove one of them");
}

void read_run_step(struct reader *reader, const struct tree *value, struct step *step)
{
	struct scenario_program program = {.at = value->at, .is_concurrent = step->during};
	struct fields fields;

	if (value->kind != TREE_MAP) {
		(void)read_text(reader, value, "run");
		read_step_programs(reader, value, step);
		return;
	}
	fields_read(reader, &words_run, value, &fields);
	program.located = read_located(reader, field(&fields, "node")->tree);
	reader->takes_server = reader->names_program_node = true;
	if (program.located == NULL)
		program.node = read_node(reader, field(&fields, "node")->tree, "node");
	reader->takes_server = reader->names_program_node = false;
	program.arguments = read_arguments(reader, field(&fields, "command")->tree, "command");
	program.user = read_user(reader, field(&fields, "user"));
	program.directory = field_text(&fields, "folder");
	program.timeout_ns = read_timeout(reader, field(&fields, "timeout"));
	if (field(&fields, "program") != NULL)
		read_program_name(reader, field(&fields, "program")->tree, &program);
	step->input = field_text(&fields, "input");
	if (step->input != NULL && program.name != NULL)
		mistake(&reader->reading, field(&fields, "input")->tree->at,
			"'program' and 'input' in one step: only a command takes input, so remove one of them");
	step->program = add_step_program(reader, &program, step);
}

void extend_command_timeout(struct reader *reader, const struct step *step, uint64_t within_ns)
{
	struct scenario_program *program =
		(struct scenario_program *)(uintptr_t)&reader->scenario->programs[step->program];

	if (program->name == NULL && program->timeout_ns == 0 && within_ns > COMMAND_TIMEOUT_NS)
		program->timeout_ns = within_ns;
}

/* ---- resource failures ---- */

/* A `fail` step runs a command that instructs the stub agents: sim/programs/agent/action_overrides.c. */
#define FAIL_COMMAND "votesim-agent"
#define FAIL_TIMEOUT_NS (6 * COMMAND_TIMEOUT_NS) /* it waits for a monitor, whose interval may be long */

static const char *read_times(struct reader *reader, const struct field *times)
{
	if (times == NULL)
		return "1";
	if (times->tree->kind == TREE_SCALAR && strcmp(times->tree->text, "cleanup") == 0)
		return times->tree->text;
	return take_format(&reader->reading, "%llu",
			   (unsigned long long)read_number(reader, times->tree, "times", 1, 1000000));
}

static const char *read_failing_action(struct reader *reader, const struct field *action)
{
	static const char *const words[][2] = {
		{"monitor", "monitor"}, {"hang", "check"}, {"stop", "stop"}, {"start", "start"}};

	for (size_t i = 0; action != NULL && action->tree->kind == TREE_SCALAR && i < countof(words); i++)
		if (strcmp(action->tree->text, words[i][0]) == 0)
			return words[i][1];
	if (action != NULL)
		expected(reader, action->tree, "action", "monitor, hang, start or stop");
	return "monitor";
}

void read_fail_step(struct reader *reader, const struct tree *value, struct step *step)
{
	struct scenario_program *program;
	struct located *located = take(&reader->reading, 1, sizeof(*located));
	const char **arguments = take(&reader->reading, 7, sizeof(*arguments)), *action = "monitor", *times = "1";
	struct fields fields;

	if (reader->scenario->pacemaker == NULL || !reader->scenario->pacemaker->stub_agents)
		mistake(&reader->reading, value->at,
			"fail: requires stub agents: add 'pacemaker: {cib: FILE, agents: " PROGRAM_STUB_AGENTS
			"}' to the scenario");
	if (value->kind == TREE_MAP) {
		fields_read(reader, &words_fail, value, &fields);
		located->resource = read_one_line(reader, field(&fields, "resource")->tree, "resource");
		action = read_failing_action(reader, field(&fields, "action"));
		times = read_times(reader, field(&fields, "times"));
	} else {
		located->resource = read_one_line(reader, value, "fail");
	}
	program = add_program(reader, value->at);
	if (strcmp(action, "start") != 0) { /* a resource whose start fails may not be running anywhere */
		located->number = located_index(reader, located);
		program->located = located;
	}
	arguments[0] = FAIL_COMMAND;
	arguments[1] = "fail";
	arguments[2] = located->resource;
	arguments[3] = action;
	arguments[4] = times;
	arguments[5] = "wait"; /* the step lasts until a monitor detects the failure */
	program->arguments = arguments;
	program->timeout_ns = FAIL_TIMEOUT_NS;
	step->verb = VERB_RUN;
	step->program = reader->scenario->program_count - 1;
}

static const struct name signals[] = {
	{"HUP", SIGHUP},   {"INT", SIGINT},   {"QUIT", SIGQUIT}, {"KILL", SIGKILL}, {"USR1", SIGUSR1},
	{"USR2", SIGUSR2}, {"TERM", SIGTERM}, {"CONT", SIGCONT}, {"STOP", SIGSTOP},
};
static const struct names names_signals = {"signal", "SIG", signals, countof(signals)};

const char *signal_name(int number)
{
	return name_of_value(&names_signals, (uint32_t)number);
}

void read_signal(struct reader *reader, const struct tree *value, struct step *step)
{
	expect_map(reader, value, "signal", "a program to a signal, as in {agent: TERM}");
	if (value->count != 1)
		mistake(&reader->reading, value->at, "signal: one program at a time, as in {agent: TERM}");
	read_step_programs(reader, value->items[0], step);
	step->signal = (int)read_name(reader, value->items[1], "signal", &names_signals);
	if (signal_name(step->signal) == NULL)
		(void)expected(reader, value->items[1], "signal", "a signal such as TERM");
}

/* ---- Pacemaker ---- */

bool program_is_duration(const char *text)
{
	char seconds[32], more;

	return sscanf(text, "%*s %*s %31s %c", seconds, &more) == 1 && *seconds >= '0' && *seconds <= '9' &&
	       seconds[strspn(seconds, "0123456789.")] == '\0' && strchr(seconds, '.') == strrchr(seconds, '.');
}

static void read_durations(struct reader *reader, const struct tree *tree, struct scenario_pacemaker *pacemaker)
{
	const char **durations;

	if (!pacemaker->stub_agents)
		mistake(&reader->reading, tree->at,
			"durations: real agents take their own time; this key requires 'agents: " PROGRAM_STUB_AGENTS
			"'");
	expect_list(reader, tree, "durations", "strings: " PROGRAM_DURATION);
	durations = take(&reader->reading, tree->count + 1, sizeof(*durations));
	for (uint32_t i = 0; i < tree->count; i++) {
		durations[i] = read_one_line(reader, tree->items[i], "durations");
		if (!program_is_duration(durations[i]))
			expected(reader, tree->items[i], "durations", PROGRAM_DURATION);
	}
	pacemaker->duration_count = tree->count;
	pacemaker->durations = durations;
}

void read_pacemaker(struct reader *reader, const struct tree *tree)
{
	struct scenario_pacemaker *pacemaker = take(&reader->reading, 1, sizeof(*pacemaker));
	const struct field *fencing;
	struct fields fields;

	fields_read(reader, &words_pacemaker, tree, &fields);
	pacemaker->at = tree->at;
	pacemaker->cib = field(&fields, "cib")->text;
	fencing = field(&fields, "fencing");
	if (fencing != NULL && strcmp(fencing->text, "votesim") != 0 && strcmp(fencing->text, "cib") != 0)
		expected(reader, fencing->tree, "fencing",
			 "votesim (its own fencing device) or cib (the devices in the CIB)");
	pacemaker->fences = fencing != NULL && strcmp(fencing->text, "votesim") == 0;
	pacemaker->agents = field_text(&fields, "agents");
	pacemaker->stub_agents = pacemaker->agents != NULL && strcmp(pacemaker->agents, PROGRAM_STUB_AGENTS) == 0;
	if (pacemaker->stub_agents)
		pacemaker->agents = NULL;
	if (field(&fields, "durations") != NULL)
		read_durations(reader, field(&fields, "durations")->tree, pacemaker);
	reader->scenario->pacemaker = pacemaker;
}

/* ---- connections of programs to libvotequorum and libquorum ---- */

static void add_library_clients(struct reader *reader, const bool *runs, enum client_library library, uint32_t count)
{
	for (uint32_t node = 0; node < reader->scenario->node_count; node++)
		for (uint32_t i = 0; runs[node] && i < count; i++)
			client_add_real(reader, node, library, i + 1);
}

void add_real_clients(struct reader *reader)
{
	const struct scenario *scenario = reader->scenario;
	bool *runs = take(&reader->reading, scenario->node_count, sizeof(*runs));
	uint32_t count = 0, most;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		for (uint32_t node = 0; node < scenario->node_count; node++)
			runs[node] = runs[node] || scenario->programs[i].located != NULL ||
				     node == scenario->programs[i].node;
	for (uint32_t node = 0; node < scenario->node_count; node++)
		count += runs[node];
	most = scenario->client_count < CLIENTS_MAX ? (CLIENTS_MAX - scenario->client_count) / (count + !count) : 0;
	add_library_clients(reader, runs, LIBRARY_VOTEQUORUM,
			    most - most / 5 < PROGRAM_CLIENTS_PER_NODE ? most - most / 5 : PROGRAM_CLIENTS_PER_NODE);
	add_library_clients(reader, runs, LIBRARY_QUORUM,
			    most / 5 < PROGRAM_QUORUM_CLIENTS_PER_NODE ? most / 5 : PROGRAM_QUORUM_CLIENTS_PER_NODE);
	assign_program_faults(reader);
}

/* ---- adding a program from the command line ---- */

static const struct scenario_client *with_real_clients(const struct scenario *from, uint32_t node, uint32_t *count)
{
	const uint32_t added = PROGRAM_CLIENTS_PER_NODE + PROGRAM_QUORUM_CLIENTS_PER_NODE;
	struct scenario_client *clients = allocate(from->client_count + added, sizeof(*clients));

	*count = from->client_count;
	if (from->client_count > 0)
		memcpy(clients, from->clients, from->client_count * sizeof(*clients));
	for (uint32_t i = 0; i < from->client_count; i++)
		if (from->clients[i].real && from->clients[i].node == node)
			return clients;
	for (uint32_t i = 0; i < added && node != SERVER_INDEX; i++)
		clients[(*count)++] = (struct scenario_client){
			.name = i < PROGRAM_CLIENTS_PER_NODE ? "program" : "libquorum program",
			.node = node,
			.library = i < PROGRAM_CLIENTS_PER_NODE ? LIBRARY_VOTEQUORUM : LIBRARY_QUORUM,
			.real = true,
			.callbacks = scenario_callbacks(from)};
	return clients;
}

/* Copies the steps, with space at the end for the step of scenario_await_added() and its exit pattern. */
static struct step *copy_steps_with_spare(const struct scenario *from)
{
	struct step *steps = allocate(1, (from->step_count + 1) * sizeof(*steps) + sizeof(struct exit_pattern));

	memcpy(steps, from->steps, from->step_count * sizeof(*steps));
	return steps;
}

void scenario_add_program(const struct scenario *from, const struct scenario_program *program, struct scenario *to)
{
	struct scenario_program *programs = allocate(from->program_count + 1, sizeof(*programs));

	*to = *from;
	if (from->program_count > 0)
		memcpy(programs, from->programs, from->program_count * sizeof(*programs));
	programs[to->program_count++] = *program;
	to->programs = programs;
	to->clients = with_real_clients(from, program->node, &to->client_count);
	to->steps = copy_steps_with_spare(from);
}

void scenario_await_added(struct scenario *scenario, uint64_t limit_ns)
{
	struct step *step = (struct step *)(uintptr_t)&scenario->steps[scenario->step_count++];
	struct exit_pattern *ends = (struct exit_pattern *)(void *)(step + 1);
	const struct position at = scenario->at;

	*ends = (struct exit_pattern){at, scenario->program_count - 1, STATUS_ANY};
	*step = (struct step){
		.verb = VERB_WAIT,
		.at = at,
		.name = "wait until the program exits",
		.settle = true,
		.expect = {.at = at, .exit_count = 1, .exits = ends, .within_at = at, .within_ns = limit_ns},
	};
}

void scenario_free_added(struct scenario *scenario)
{
	free((void *)(uintptr_t)scenario->programs);
	free((void *)(uintptr_t)scenario->clients);
	free((void *)(uintptr_t)scenario->steps);
}
