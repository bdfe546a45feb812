#include "sim/scenario/read/keys/workload_key.h"

static void read_limit(struct reader *reader, const struct fields *fields, const char *key, uint32_t most,
		       uint32_t *value)
{
	if (field(fields, key) != NULL)
		*value = (uint32_t)read_number(reader, field(fields, key)->tree, key, 0, most);
}

void read_workload(struct reader *reader, const struct tree *tree)
{
	struct scenario_workload *workload = &reader->scenario->workload;
	struct fields fields;

	if (tree->kind == TREE_SCALAR && !tree_is_null(tree)) {
		if (read_bool(reader, tree, "workload"))
			*workload = WORKLOAD_DEFAULTS;
		return;
	}
	expect_map(reader, tree, "workload", "keys such as seed and messages, or true");
	fields_read(reader, &words_workload, tree, &fields);
	*workload = WORKLOAD_DEFAULTS;
	workload->has_seed = field(&fields, "seed") != NULL;
	if (workload->has_seed)
		workload->seed = field(&fields, "seed")->number;
	read_limit(reader, &fields, "messages", WORKLOAD_INTENSITY_MAX, &workload->messages);
	read_limit(reader, &fields, "clients", WORKLOAD_INTENSITY_MAX, &workload->clients);
	read_limit(reader, &fields, "calls", WORKLOAD_INTENSITY_MAX, &workload->calls);
	read_limit(reader, &fields, "max_size", WORKLOAD_SIZE_MAX, &workload->max_size);
	if (!workload->messages && !workload->clients && !workload->calls)
		mistake(&reader->reading, tree->at,
			"workload: messages, clients and calls are all 0, so it would do nothing: raise one, or "
			"remove "
			"'workload'");
}

static void write_unless(struct yaml *yaml, const char *key, uint32_t value, uint32_t usual)
{
	if (value != usual)
		yaml_number(yaml, key, value);
}

void write_workload(struct yaml *yaml, const struct scenario_workload *workload)
{
	const struct scenario_workload usual = WORKLOAD_DEFAULTS;

	if (!workload->is_on || (!workload->messages && !workload->clients && !workload->calls))
		return;
	yaml->comma = false;
	yaml_open(yaml, "workload", '{');
	if (workload->has_seed)
		yaml_number(yaml, "seed", workload->seed);
	write_unless(yaml, "messages", workload->messages, usual.messages);
	write_unless(yaml, "clients", workload->clients, usual.clients);
	write_unless(yaml, "calls", workload->calls, usual.calls);
	write_unless(yaml, "max_size", workload->max_size, usual.max_size);
	yaml_close(yaml, '}');
	fputc('\n', yaml->to);
}

void dump_workload(struct json *json, const struct scenario_workload *workload)
{
	if (!workload->is_on)
		return;
	json_open(json, "workload", '{');
	if (workload->has_seed)
		json_number(json, "seed", workload->seed);
	json_number(json, "messages", workload->messages);
	json_number(json, "clients", workload->clients);
	json_number(json, "calls", workload->calls);
	json_number(json, "max_size", workload->max_size);
	json_close(json, '}');
}
