#include "sim/scenario/write/write_programs.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/program_clients.h"

/* ---- YAML ---- */

/* A key that may need quotes. Its value follows without a key. */
static void write_name(struct yaml *yaml, const char *name)
{
	yaml_text(yaml, NULL, name);
	fputs(": ", yaml->to);
	yaml->comma = false;
}

void open_named(struct yaml *yaml, const char *name, char bracket)
{
	write_name(yaml, name);
	yaml_open(yaml, NULL, bracket);
}

static void write_texts(struct yaml *yaml, const char *key, const char *const *texts)
{
	yaml_open(yaml, key, '[');
	for (; *texts; texts++)
		yaml_text(yaml, NULL, *texts);
	yaml_close(yaml, ']');
}

static void write_variables(struct yaml *yaml, const char *const *variables)
{
	yaml_open(yaml, "env", '{');
	for (; variables && *variables; variables++) {
		size_t size = strcspn(*variables, "=");
		char *name = strndup(*variables, size);

		ALWAYS_GETS(name != NULL);
		write_name(yaml, name);
		yaml_text(yaml, NULL, *variables + size + 1);
		free(name);
	}
	yaml_close(yaml, '}');
}

/* Of a program and the instances that follow it. */
static void write_program_nodes(struct yaml *yaml, const struct scenario *scenario,
				const struct scenario_program *program)
{
	const char *name = program->instance_of;
	char id[NODE_ROOM];

	if (!name) {
		yaml_word(yaml, "node", node_called(scenario, program->node, id));
		return;
	}
	yaml_open(yaml, "node", '[');
	for (; program < scenario->programs + scenario->program_count && program->instance_of == name; program++)
		yaml_word(yaml, NULL, node_called(scenario, program->node, id));
	yaml_close(yaml, ']');
}

static void write_program(struct yaml *yaml, const struct scenario *scenario, const struct scenario_program *program)
{
	fputs("  ", yaml->to);
	yaml->comma = false;
	open_named(yaml, program_declared_name(program), '{');
	write_program_nodes(yaml, scenario, program);
	write_texts(yaml, "run", program->arguments);
	if (program->variables)
		write_variables(yaml, program->variables);
	if (program->directory)
		yaml_text(yaml, "folder", program->directory);
	if (program->logs)
		write_texts(yaml, "log", program->logs);
	if (program->user)
		yaml_text(yaml, "user", program->user);
	if (program->boots)
		yaml_bool(yaml, "boot", true);
	if (program->has_ready_after)
		yaml_duration(yaml, "ready_after", program->ready_after_ns);
	if (program->grace_ns == CLIENT_GRACE_NS)
		yaml_bool(yaml, "client_rules", true);
	else if (program->grace_ns)
		yaml_duration(yaml, "client_rules", program->grace_ns);
	if (program->checks_exits)
		yaml_bool(yaml, "check_exits", true);
	yaml_close(yaml, '}');
	fputc('\n', yaml->to);
}

static void write_requires(struct yaml *yaml, const struct scenario *scenario)
{
	yaml->comma = false;
	yaml_open(yaml, "requires", '{');
	for (uint32_t i = 0; i < scenario->package_count; i++) {
		write_name(yaml, scenario->packages[i].name);
		yaml_text(yaml, NULL, scenario->packages[i].file);
	}
	yaml_close(yaml, '}');
	fputc('\n', yaml->to);
}

static void write_pacemaker(struct yaml *yaml, const struct scenario_pacemaker *pacemaker)
{
	yaml->comma = false;
	yaml_open(yaml, "pacemaker", '{');
	yaml_text(yaml, "cib", pacemaker->cib);
	if (pacemaker->fences)
		yaml_word(yaml, "fencing", "votesim");
	if (pacemaker->stub_agents)
		yaml_word(yaml, "agents", PROGRAM_STUB_AGENTS);
	if (pacemaker->duration_count) {
		yaml_open(yaml, "durations", '[');
		for (uint32_t i = 0; i < pacemaker->duration_count; i++)
			yaml_text(yaml, NULL, pacemaker->durations[i]);
		yaml_close(yaml, ']');
	}
	if (pacemaker->agents)
		yaml_text(yaml, "agents", pacemaker->agents);
	yaml_close(yaml, '}');
	fputc('\n', yaml->to);
}

void write_programs(struct yaml *yaml, const struct scenario *scenario)
{
	bool has_header = false;

	if (scenario->package_count)
		write_requires(yaml, scenario);
	for (uint32_t i = 0; i < scenario->program_count; i++) {
		const struct scenario_program *program = &scenario->programs[i];

		if (!program->name || (i && program->instance_of && program->instance_of == program[-1].instance_of))
			continue;
		if (!has_header)
			fputs("programs:\n", yaml->to);
		has_header = true;
		write_program(yaml, scenario, program);
	}
	if (scenario->pacemaker)
		write_pacemaker(yaml, scenario->pacemaker);
}

void write_located(struct yaml *yaml, const char *key, const struct located *located)
{
	yaml_open(yaml, key, '{');
	yaml_text(yaml, located->primary ? "primary" : "has", located->resource);
	yaml_close(yaml, '}');
}

void write_program_step(struct yaml *yaml, const struct scenario *scenario, const struct step *step)
{
	char id[NODE_ROOM];
	const struct scenario_program *program = &scenario->programs[step->program];
	const char *name = range_name(scenario->programs, step_programs(step));

	if (step->verb == VERB_SIGNAL) {
		yaml_open(yaml, "signal", '{');
		write_name(yaml, name);
		yaml_word(yaml, NULL, signal_name(step->signal));
		yaml_close(yaml, '}');
	} else if (name) {
		yaml_text(yaml, "run", name);
	} else {
		yaml_open(yaml, "run", '{');
		if (program->located)
			write_located(yaml, "node", program->located);
		else
			yaml_word(yaml, "node", node_called(scenario, program->node, id));
		write_texts(yaml, "command", program->arguments);
		if (step->input)
			yaml_text(yaml, "input", step->input);
		if (program->directory)
			yaml_text(yaml, "folder", program->directory);
		if (program->user)
			yaml_text(yaml, "user", program->user);
		if (program->timeout_ns)
			yaml_duration(yaml, "timeout", program->timeout_ns);
		yaml_close(yaml, '}');
	}
}

/* ---- JSON ---- */

static void dump_texts(struct json *json, const char *key, const char *const *texts)
{
	json_open(json, key, '[');
	for (; texts && *texts; texts++)
		json_text(json, NULL, *texts);
	json_close(json, ']');
}

void dump_located(struct json *json, const struct located *located)
{
	if (!located)
		return;
	json_open(json, "located", '{');
	json_text(json, located->primary ? "primary" : "has", located->resource);
	json_close(json, '}');
}

void dump_programs(struct json *json, const struct scenario *scenario)
{
	if (scenario->program_count) {
		json_open(json, "programs", '[');
		for (uint32_t i = 0; i < scenario->program_count; i++) {
			const struct scenario_program *program = &scenario->programs[i];

			json_open(json, NULL, '{');
			json_text(json, "name", program->name);
			if (program->located)
				dump_located(json, program->located);
			else if (program->node == SERVER_INDEX)
				json_text(json, "node", "qnetd");
			else
				json_number(json, "node", scenario->nodes[program->node].nodeid);
			dump_texts(json, "run", program->arguments);
			dump_texts(json, "env", program->variables);
			json_text(json, "folder", program->directory);
			if (program->logs)
				dump_texts(json, "log", program->logs);
			if (program->user != NULL)
				json_text(json, "user", program->user);
			if (program->timeout_ns)
				json_number(json, "timeout_ns", program->timeout_ns);
			if (program->boots)
				json_bool(json, "boot", true);
			if (program->has_ready_after)
				json_number(json, "ready_after_ns", program->ready_after_ns);
			if (program->grace_ns)
				json_number(json, "grace_ns", program->grace_ns);
			if (program->checks_exits)
				json_bool(json, "check_exits", true);
			json_close(json, '}');
		}
		json_close(json, ']');
	}
	if (scenario->package_count) {
		json_open(json, "requires", '{');
		for (uint32_t i = 0; i < scenario->package_count; i++)
			json_text(json, scenario->packages[i].name, scenario->packages[i].file);
		json_close(json, '}');
	}
	if (scenario->pacemaker) {
		json_open(json, "pacemaker", '{');
		json_text(json, "cib", scenario->pacemaker->cib);
		json_bool(json, "fences", scenario->pacemaker->fences);
		json_text(json, "agents",
			  scenario->pacemaker->stub_agents ? PROGRAM_STUB_AGENTS : scenario->pacemaker->agents);
		json_open(json, "durations", '[');
		for (uint32_t i = 0; i < scenario->pacemaker->duration_count; i++)
			json_text(json, NULL, scenario->pacemaker->durations[i]);
		json_close(json, ']');
		json_close(json, '}');
	}
}

void dump_program_step(struct json *json, const struct step *step)
{
	json_number(json, "program", step->program);
	if (step->more_instances)
		json_number(json, "instances", step_programs(step).count);
	if (step->verb == VERB_SIGNAL)
		json_text(json, "signal", signal_name(step->signal));
}
