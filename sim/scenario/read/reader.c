/* Reading a file of scenarios: documents, runs of their matrices, what stands at the top of each. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/conf/conf_values.h"
#include "sim/base/text_file.h"
#include "sim/scenario/read/bases.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/node_overrides.h"
#include "sim/scenario/read/client_steps.h"
#include "sim/scenario/read/hints/key_repair.h"
#include "sim/scenario/read/keys/read_project.h"
#include "sim/scenario/read/matrix.h"
#include "sim/scenario/read/keys/read_programs.h"
#include "sim/scenario/read/keys/read_properties.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/stepwise.h"
#include "sim/scenario/read/keys/read_repeat.h"
#include "sim/scenario/seed.h"
#include "sim/scenario/read/short_forms.h"
#include "sim/scenario/stepwise.h"
#include "sim/scenario/read/keys/workload_key.h"
#include "sim/scenario/version_1.h"

/* ---- what others ask of a scenario -------------------------------------------------- */

int scenario_node_index(const struct scenario *scenario, uint32_t nodeid)
{
	uint32_t low = 0, high = scenario->node_count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (scenario->nodes[middle].nodeid < nodeid)
			low = middle + 1;
		else
			high = middle;
	}
	return low < scenario->node_count && scenario->nodes[low].nodeid == nodeid ? (int)low : -1;
}

bool scenario_is_served(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (scenario->clients[i].qdevice)
			return true;
	return false;
}

bool scenario_has_programs(const struct scenario *scenario)
{
	return scenario->program_count > 0 || scenario->pacemaker != NULL || scenario->daemons != NULL;
}

bool scenario_has_user_programs(const struct scenario *scenario)
{
	/* A session gets its commands one by one, and must not change its defaults with the first. */
	return scenario->program_count > 0 || (scenario->pacemaker && !scenario->pacemaker->stub_agents) ||
	       scenario_is_stepwise(scenario);
}

bool scenario_has_server(const struct scenario *scenario)
{
	const char *model = scenario->nodes[0].config->device_model;

	return scenario->device != NULL || (model != NULL && strcmp(model, "net") == 0);
}

bool scenario_has_server_programs(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].node == SERVER_INDEX)
			return true;
	return false;
}

bool scenario_serves_programs(const struct scenario *scenario)
{
	return (scenario_has_programs(scenario) || scenario->has_ipc) && !scenario->daemons;
}

const struct conf_device *scenario_device(const struct scenario *scenario)
{
	if (scenario->device != NULL || scenario->real_device != NULL)
		return scenario->device != NULL ? scenario->device : scenario->real_device;
	return scenario->conf != NULL ? &scenario->conf->device : NULL;
}

const struct conf_device *scenario_node_device(const struct scenario *scenario, uint32_t node,
					       const struct step *reload)
{
	const struct conf_device *own =
		reload && reload->devices ? reload->devices[node] : scenario->nodes[node].device;

	return own ? own : scenario_device(scenario);
}

struct corosync_conf scenario_conf(const struct scenario *scenario, uint32_t node, uint32_t reload)
{
	const struct step *step = reload ? &scenario->steps[reload - 1] : NULL;

	return (struct corosync_conf){
		.device = scenario_node_device(scenario, node, step),
		.config = step ? step->configs[node] : scenario->nodes[node].config,
		.totem = step && step->totem ? step->totem : &scenario->totem,
		.refusal = scenario->refusal,
	};
}

uint64_t scenario_token_ms(const struct scenario *scenario)
{
	return totem_times(&scenario->totem, scenario->nodelist_count).token_ms;
}

uint64_t scenario_consensus_ms(const struct scenario *scenario)
{
	return totem_times(&scenario->totem, scenario->nodelist_count).consensus_ms;
}

bool scenario_has_timers(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const struct vq_config *config = scenario->nodes[i].config;

		if (config->last_man_standing || (config->device_model && *config->device_model))
			return true;
	}
	return false;
}

/* ---- top-level keys -------------------------------------------------------------------- */

struct scenario_document {
	struct reader *reader;
	const struct tree *tree;
	struct bases bases;
	struct matrix matrix;
	uint32_t run;
	const struct scenario *first; /* run */
	uint64_t steps_before;        /* of the documents before */
	bool has_lost_key;            /* its keys could not be repaired, so a missing one may be among them */
};

struct part_attempt {
	struct reader *reader;
	void (*read)(struct reader *reader, const struct tree *tree);
	const struct tree *tree;
};

static void read_attempted_part(void *context)
{
	const struct part_attempt *part = context;

	part->read(part->reader, part->tree);
}

bool attempt_part(struct reader *reader, void (*read)(struct reader *reader, const struct tree *tree),
		  const struct tree *tree)
{
	return attempt(&reader->reading, read_attempted_part, &(struct part_attempt){reader, read, tree});
}

static const struct tree *needed(const struct scenario_document *document, const char *key)
{
	const struct reading *reading = &document->reader->reading;
	const struct tree *value = tree_get(document->tree, key);

	if (value == NULL && !document->has_lost_key && (reading->all != NULL || !reading->failed))
		value = repair_missing(document->reader, &words_scenario, document->tree, key);
	if (value == NULL)
		mistake_follows(&document->reader->reading);
	return value;
}

static void check_keys(void *context)
{
	struct scenario_document *document = context;
	const struct tree *tree = document->tree;

	if (tree_is_null(tree))
		mistake(&document->reader->reading, tree->at, "empty document: expected a scenario");
	expect_map(document->reader, tree, "a scenario", "keys such as scenario, cluster and steps");
	document->has_lost_key = true;
	document->tree = top_level_keys(document->reader, tree);
	document->has_lost_key = false;
}

static void read_seed(struct reader *reader, const struct tree *tree)
{
	enum amount result = AMOUNT_NONE;

	if (tree->kind != TREE_SCALAR || tree_is_null(tree))
		expected(reader, tree, "seed", "a number or a string");
	if (!tree->text_only)
		result = amount_integer(tree->text, &reader->scenario->seed);
	if (result == AMOUNT_NEGATIVE)
		mistake(&reader->reading, tree->at, "seed: a numeric seed must be 0 to %llu",
			(unsigned long long)UINT64_MAX);
	if (result != AMOUNT_OK && !seed_from_text(tree->text, &reader->scenario->seed))
		expected(reader, tree, "seed", "a number or a string");
	reader->scenario->has_seed = true;
}

static void read_tags(struct reader *reader, const struct tree *tree)
{
	uint32_t count = tree->kind == TREE_LIST ? tree->count : 1;
	const char **tags = take(&reader->reading, count, sizeof(*tags));

	if (tree->kind == TREE_MAP)
		expected(reader, tree, "tags", "a list of words");
	for (uint32_t i = 0; i < count; i++)
		tags[i] = read_one_line(reader, tree->kind == TREE_LIST ? tree->items[i] : tree, "tags");
	reader->scenario->tags = tags;
	reader->scenario->tag_count = count;
}

static void read_findings(struct reader *reader, const struct tree *tree)
{
	struct finding *findings;

	expect_list(reader, tree, "findings", "rules that the run violates");
	findings = take(&reader->reading, tree->count, sizeof(*findings));
	for (uint32_t i = 0; i < tree->count; i++) {
		findings[i] = (struct finding){tree->items[i]->at, read_text(reader, tree->items[i], "findings")};
		for (uint32_t j = 0; j < i; j++)
			if (strcmp(findings[j].rule, findings[i].rule) == 0)
				mistake(&reader->reading, findings[i].at, "findings: %s is listed twice",
					quoted(&reader->reading, findings[i].rule, tree->items[i]->size));
	}
	reader->scenario->findings = findings;
	reader->scenario->finding_count = tree->count;
}

static void read_name_of(void *context)
{
	const struct scenario_document *document = context;
	struct reader *reader = document->reader;
	const struct tree *name = needed(document, "scenario");

	reader->scenario->name = read_one_line(reader, name, "scenario");
	if (name->size == 0)
		expected(reader, name, "scenario", "a name");
}

static void read_description(struct reader *reader, const struct tree *tree)
{
	if (!tree_is_null(tree))
		reader->scenario->description = read_text(reader, tree, "description");
}

static void read_simulated_only(struct reader *reader, const struct tree *reason)
{
	reader->scenario->simulated_only = read_one_line(reader, reason, "simulated_only");
	if (reason->size == 0 || tree_is_null(reason) || amount_is_bool(reason->text, &(bool){false}))
		expected(reader, reason, "simulated_only", "the reason why real daemons cannot run the scenario");
	reader->scenario->simulated_only_at = reason->at;
}

static void read_strict(struct reader *reader, const struct tree *tree)
{
	reader->scenario->strict = read_bool(reader, tree, "strict");
}

static void read_network_key(struct reader *reader, const struct tree *tree)
{
	struct network *network = &reader->scenario->network;
	struct fields fields;

	fields_read(reader, &words_network, tree, &fields);
	network->latency_ns = field_number(&fields, "latency", network->latency_ns);
	network->jitter_ns = field_number(&fields, "jitter", 0);
	network->loss_ppm = (uint32_t)field_number(&fields, "loss", 0);
}

/* These are optional, and depend on no other key. */
static const struct {
	const char *name;
	void (*read)(struct reader *reader, const struct tree *tree);
} plain_keys[] = {
	{"description", read_description}, {"seed", read_seed},
	{"choices", read_choices},         {"tags", read_tags},
	{"findings", read_findings},       {"simulated_only", read_simulated_only},
	{"strict", read_strict},           {"network", read_network_key},
	{"workload", read_workload},
};

static void read_totem_of(void *context)
{
	const struct scenario_document *document = context;
	const struct tree *totem = tree_get(document->tree, "totem");

	if (totem != NULL)
		read_totem(document->reader, totem, &document->reader->scenario->totem);
	check_transport(document->reader, totem);
	find_islands(document->reader);
}

static void flatten_steps_of(void *context)
{
	const struct scenario_document *document = context;

	flatten_steps(document->reader, tree_get(document->tree, "steps"));
}

static void read_cluster_of(void *context)
{
	const struct scenario_document *document = context;
	const struct tree *cluster = needed(document, "cluster");

	read_cluster(document->reader, cluster, document->reader->flat_trees);
	expand_client_steps(document->reader);
}

static void read_programs_of(void *context)
{
	const struct scenario_document *document = context;
	const struct tree *programs = tree_get(document->tree, "programs"),
			  *pacemaker = tree_get(document->tree, "pacemaker");

	(void)attempt_part(document->reader, read_machine_settings, document->tree);
	if (tree_get(document->tree, "requires") != NULL)
		(void)attempt_part(document->reader, read_requires, tree_get(document->tree, "requires"));
	if (programs != NULL && !attempt_part(document->reader, read_programs, programs))
		document->reader->programs_incomplete = true;
	if (scenario_is_stepwise(document->reader->scenario))
		add_idle_commands(document->reader);
	if (pacemaker != NULL)
		read_pacemaker(document->reader, pacemaker);
}

static void read_steps_of(void *context)
{
	const struct scenario_document *document = context;

	read_steps(document->reader, needed(document, "steps"));
	if (document->reader->scenario->step_count == 0) /* after an error */
		return;
	add_real_clients(document->reader);
	read_properties(document->reader, document->tree);
}

/* ---- runs -------------------------------------------------------------------------------- */

static void begin_run(struct reader *reader, struct scenario *scenario, struct position at)
{
	reader->scenario = scenario;
	reader->nodes = NULL;
	reader->names = NULL;
	reader->groups = NULL;
	reader->name_count = reader->name_room = 0;
	reader->files = NULL;
	reader->devices = NULL;
	reader->totem = NULL;
	reader->running = NULL;
	reader->spans_steps = false;
	reader->clients = NULL;
	reader->client_uses = NULL;
	reader->client_room = 0;
	reader->renamed_client = NULL;
	reader->clients_incomplete = reader->programs_incomplete = false;
	reader->flat_trees = NULL;
	reader->flat_count = 0;
	reader->began_ns = reader->earliest_ns = 0;
	reader->located = NULL;
	scenario->path = reader->reading.path;
	scenario->description = "";
	scenario->variant = reader->reading.variant;
	scenario->at = at;
	scenario->capacity = VQ_PROCESSORS_MAX;
	scenario->totem = TOTEM_DEFAULTS;
	scenario->network = (struct network){100000, 0, 0};
}

static void check_step_keys(struct reader *reader, const struct tree *step)
{
	const struct tree *expect = tree_get(repair_keys(reader, &words_step, step, &(bool){false}), "expect");

	if (expect != NULL)
		(void)repair_keys(reader, &words_expect, expect, &(bool){false});
}

static void check_program_keys(struct reader *reader, const struct tree *program)
{
	struct fields fields;

	fields_read(reader, &words_program, program, &fields);
}

/* What can be checked without knowing the nodes. */
static void check_keys_alone(struct reader *reader, const struct tree *programs)
{
	reader->scenario->node_count = 0;
	for (size_t i = 0; programs != NULL && programs->kind == TREE_MAP && i < programs->count; i++)
		(void)attempt_part(reader, check_program_keys, programs->items[2 * i + 1]);
	for (uint32_t i = 0; i < reader->flat_count; i++)
		(void)attempt_part(reader, check_step_keys, reader->flat[i].tree);
}

static void note_bases(void *context)
{
	const struct scenario_document *document = context;
	struct scenario *scenario = document->reader->scenario;

	scenario->base_count = document->bases.count;
	scenario->bases = document->reader->reading.bases;
	scenario->extends_at = tree_get(document->bases.documents[0], "extends")->at;
	scenario->inherited = inherited_tags(document->reader, document->tree);
}

/* The parts of a document one after the other, so that of the mistakes in
 * several of them the one that stands first in the file is told. */
static void read_run(struct scenario_document *document, struct scenario *scenario, bool with_steps)
{
	struct reading *reading = &document->reader->reading;

	begin_run(document->reader, scenario, document->tree->at);
	if (document->bases.count)
		(void)attempt(reading, note_bases, document);
	(void)attempt(reading, read_name_of, document);
	for (size_t i = 0; i < sizeof plain_keys / sizeof *plain_keys; i++) {
		const struct tree *value = tree_get(document->tree, plain_keys[i].name);

		if (value != NULL)
			(void)attempt_part(document->reader, plain_keys[i].read, value);
	}
	(void)attempt(reading, flatten_steps_of, document);
	if (!attempt(reading, read_cluster_of, document))
		check_keys_alone(document->reader, tree_get(document->tree, "programs"));
	else if (attempt(reading, read_programs_of, document) && with_steps)
		(void)attempt(reading, read_steps_of, document);
	(void)attempt(reading, read_totem_of, document); /* over what a corosync.conf says */
}

void read_head(struct reader *reader, const struct tree *document, struct scenario *scenario)
{
	struct scenario_document whole = {.reader = reader, .tree = document};

	(void)attempt(&reader->reading, check_keys, &whole);
	read_run(&whole, scenario, false);
}

static bool has_stepwise_tag(const struct tree *document)
{
	const struct tree *tags = tree_get(document, "tags");

	for (uint32_t i = 0; tags != NULL && tags->kind == TREE_LIST && i < tags->count; i++)
		if (strcmp(tags->items[i]->text, STEPWISE_TAG) == 0)
			return true;
	return false;
}

static void apply_matrix(void *context)
{
	struct scenario_document *document = context;
	struct reading *reading = &document->reader->reading;

	reading->variant = matrix_variant(reading, &document->matrix, document->run);
	document->matrix.keeps_unknown = !document->matrix.given && has_stepwise_tag(document->tree);
	document->tree = bases_flattened(document->reader, &document->bases, &document->matrix, document->run);
}

/* After the first run's values were put in: a name that is only misspelt is told as that. */
static void refuse_unused(void *context)
{
	const struct scenario_document *document = context;

	document->reader->reading.variant = "";
	matrix_refuse_unused(&document->reader->reading, &document->matrix, document->tree);
}

/* Told after the first run, not when there is no memory for the others. */
static void refuse_many_steps(void *context)
{
	const struct scenario_document *document = context;
	uint32_t steps = document->first->step_count, runs = document->matrix.runs;
	uint64_t all = document->steps_before + (uint64_t)steps * runs;

	document->reader->reading.variant = "";
	if (all > MATRIX_STEPS_MAX)
		mistake(&document->reader->reading, document->first->at,
			"too large: %u runs of %u steps exceed the limit of %u steps per file; use a smaller matrix, "
			"or split it over several files",
			runs, steps, MATRIX_STEPS_MAX);
}

static void read_matrix(void *context)
{
	struct scenario_document *document = context;

	bases_read(document->reader, document->tree, &document->bases);
	document->tree = bases_merged(document->reader, &document->bases);
	matrix_read(&document->reader->reading, document->tree, &document->matrix);
}

/* ---- bases and project files ---- */

struct first_document {
	struct scenario_document *document;
	struct scenario_set *set;
	enum nameless_file nameless;
};

static void read_project_settings(void *context)
{
	const struct first_document *first = context;
	const struct scenario_document *document = first->document;
	struct reader *reader = document->reader;
	const struct tree *test = tree_get(document->tree, "test"), *programs = tree_get(document->tree, "programs");
	struct project_settings *settings = take(&reader->reading, 1, sizeof(*settings));

	if (first->set->project == NULL)
		first->set->project = settings;
	settings->has_programs = programs != NULL && (programs->kind != TREE_MAP || programs->count > 0);
	settings->has_cluster = tree_get(document->tree, "cluster") != NULL;
	settings->properties = declared_properties(reader, document->tree);
	if (test != NULL)
		read_test_key(reader, matrix_apply(&reader->reading, &document->matrix, 0, test), settings);
}

static void check_as_base(void *context)
{
	const struct scenario_document *document = context;

	base_check_keys(document->reader, document->tree);
}

/* What its bases lack too is added to the file's own document. */
static void complete_document(void *context)
{
	struct scenario_document *document = context;
	struct reader *reader = document->reader;
	const struct tree *own = document->bases.documents[0], *cluster = tree_get(document->tree, "cluster");
	const struct tree *none = new_collection(reader, TREE_MAP, own->at, 0), *own_cluster = tree_get(own, "cluster");
	struct tree *steps = new_collection(reader, TREE_LIST, own->at, 1);

	steps->items[steps->count++] = with_pair(reader, none, "start", new_scalar(reader, own->at, "all"));
	own = with_pair(reader, own, "scenario", new_scalar(reader, own->at, "project"));
	if (cluster == NULL ||
	    (cluster->kind == TREE_MAP && !tree_get(cluster, "nodes") && !tree_get(cluster, "corosync_conf")))
		own = with_pair(reader, own, "cluster",
				with_pair(reader, cluster != NULL && own_cluster != NULL ? own_cluster : none, "nodes",
					  new_scalar(reader, own->at, "3")));
	if (tree_get(document->tree, "steps") == NULL)
		own = with_pair(reader, own, "steps", steps);
	document->bases.documents[0] = own;
}

/* Returns whether the document is to be read as a scenario. */
static bool prepare_nameless(const struct first_document *first)
{
	struct scenario_document *document = first->document;
	struct reading *reading = &document->reader->reading;
	const struct project_settings *project = first->set->project;

	if (first->nameless == NAMELESS_IS_ERROR ||
	    (first->nameless == NAMELESS_MAY_BE_BASE && tree_get(document->tree, "steps") != NULL))
		return true;
	if (first->nameless == NAMELESS_IS_COMPLETED ||
	    (first->nameless == NAMELESS_IS_PROJECT && project->has_programs && !project->is_probe_off))
		return attempt(reading, complete_document, document);
	(void)attempt(reading, check_as_base, document);
	return false;
}

static struct scenario *make_room(struct reader *reader, struct scenario_set *set, uint32_t more)
{
	if (set->count + more > reader->scenario_room) {
		reader->scenario_room = 2 * (set->count + more);
		set->scenarios = take_copy(&reader->reading, set->scenarios, set->count,
					   reader->scenario_room - set->count, sizeof(*set->scenarios));
	}
	return set->scenarios + set->count;
}

static void read_document(struct reader *reader, const struct tree *tree, struct scenario_set *set,
			  enum nameless_file nameless)
{
	struct scenario_document whole = {.reader = reader, .tree = tree, .steps_before = reader->steps};
	struct first_document first = {&whole, set, nameless};
	struct scenario *to;

	reader->scenario = NULL;
	if (!attempt(&reader->reading, check_keys, &whole) && (tree->kind != TREE_MAP || tree->reference))
		return;
	if (!attempt(&reader->reading, read_matrix, &whole))
		return;
	(void)attempt(&reader->reading, read_project_settings, &first);
	if (set->project != NULL && tree_get(whole.tree, "scenario") == NULL && !prepare_nameless(&first))
		return;
	to = make_room(reader, set, whole.matrix.runs);
	memset(to, 0, whole.matrix.runs * sizeof *to); /* a document with errors may have used them */
	whole.first = to;
	for (uint32_t run = 0; run < whole.matrix.runs; run++) {
		struct scenario_document document = whole;

		document.run = run;
		if (!attempt(&reader->reading, apply_matrix, &document))
			return;
		if (run == 0 && (nameless == NAMELESS_IS_ERROR || tree_get(whole.tree, "scenario") != NULL))
			(void)attempt(&reader->reading, refuse_unused, &whole);
		reader->reading.variant = matrix_variant(&reader->reading, &whole.matrix, run);
		read_run(&document, &to[run], true);
		if (reader->reading.failed)
			return;
		if (run == 0 && !attempt(&reader->reading, refuse_many_steps, &whole))
			return;
	}
	reader->reading.variant = "";
	reader->steps += (uint64_t)to->step_count * whole.matrix.runs;
	set->count += whole.matrix.runs;
}

/* ---- files ------------------------------------------------------------------------------- */

struct scenario_file {
	struct reader *reader;
	struct tree_stream *stream;
	struct scenario_set *set;
	const char *text;
	size_t size;
	uint32_t versions; /* of corosync, for a corosync.conf */
	bool allows_paste;
	enum nameless_file nameless;
};

static void open_stream(void *context)
{
	struct scenario_file *file = context;

	if (file->size > TREE_BYTES_MAX)
		mistake(&file->reader->reading, (struct position){0, 0}, "file too large: more than %u bytes",
			TREE_BYTES_MAX);
	file->reader->reading.path =
		take_text(&file->reader->reading, file->reader->reading.path, strlen(file->reader->reading.path));
	if (file->reader->allows_empty_values)
		file->set->text = take_text(&file->reader->reading, file->text, file->size);
	file->stream = tree_open(&file->reader->reading, file->text, file->size);
}

static void read_documents(void *context)
{
	struct scenario_file *file = context;
	const struct tree *tree = tree_next(file->stream);
	enum nameless_file nameless = file->nameless;

	file->set->is_nameless =
		tree != NULL && tree->kind == TREE_MAP && !tree_get(tree, "scenario") && !tree_get(tree, "name");
	if (file->set->is_nameless && nameless == NAMELESS_IS_SKIPPED)
		return;
	if (tree == NULL)
		mistake(&file->reader->reading, (struct position){1, 1}, "empty file: expected a scenario");
	for (; tree != NULL; tree = tree_next(file->stream)) {
		const uint32_t before = file->set->count;

		read_document(file->reader, tree, file->set, file->set->is_nameless ? nameless : NAMELESS_IS_ERROR);
		nameless = NAMELESS_IS_ERROR; /* a base has one document */
		for (uint32_t i = before; i < file->set->count; i++)
			version_1_migrate_generated(&file->set->scenarios[i], before ? NULL : file->text, file->size);
		file->reader->reading.variant = "";
		if (file->reader->reading.failed &&
		    (file->reader->reading.all == NULL || file->reader->reading.all->omitted))
			return;
	}
}

static void begin_reading(struct reader *reader, const char *path, struct scenario_set *set, char *message,
			  size_t message_size)
{
	memset(set, 0, sizeof(*set));
	memset(reader, 0, sizeof(*reader));
	reader->reading.message = message;
	reader->reading.message_size = message_size;
	reader->reading.variant = "";
	reader->reading.path = path;
}

static int end_reading(const struct reader *reader, struct scenario_set *set)
{
	set->memory = reader->reading.arena.blocks;
	set->stale = reader->stale;
	if (!reader->reading.failed)
		return 0;
	scenario_free(set);
	set->mistake = reader->reading.first;
	return -1;
}

/* Into `message` alone, or with all errors. */
static int parse_scenarios(const struct read_request *request, struct scenario_set *set, char *message,
			   size_t message_size, struct scenario_errors *all)
{
	struct reader reader;
	struct scenario_file file = {.reader = &reader,
				     .set = set,
				     .text = request->text,
				     .size = request->size,
				     .nameless = request->nameless};
	const char *why = "";
	char *text = file.text ? NULL : file_read(request->path, TREE_BYTES_MAX, false, &file.size, &why);

	begin_reading(&reader, request->path, set, message, message_size);
	if (file.text == NULL && (file.text = text) == NULL) {
		(void)snprintf(message, message_size, "%s: %s", request->path, why);
		return -1;
	}
	reader.reading.all = all;
	reader.allows_empty_values = request->allows_empty_values;
	reader.extended = request->extended;
	if (attempt(&reader.reading, open_stream, &file)) {
		(void)attempt(&reader.reading, read_documents, &file);
		tree_close(file.stream);
	}
	free(text);
	return end_reading(&reader, set);
}

int scenario_read_request(const struct read_request *request, struct scenario_set *set, struct scenario_errors *errors)
{
	struct scenario_error whole_file = {0};
	int result;

	errors->count = errors->omitted = 0;
	result = parse_scenarios(request, set, whole_file.message, sizeof(whole_file.message), errors);
	if (result != 0 && errors->count == 0) /* there was nothing to read */
		errors->list[errors->count++] = whole_file;
	return result;
}

int scenario_read_first_error(const struct read_request *request, struct scenario_set *set, char *message,
			      size_t message_size)
{
	return parse_scenarios(request, set, message, message_size, NULL);
}

int scenario_read(const char *path, struct scenario_set *set, char *message, size_t message_size)
{
	return parse_scenarios(&(struct read_request){.path = path}, set, message, message_size, NULL);
}

int scenario_parse(const char *text, size_t size, const char *path, struct scenario_set *set, char *message,
		   size_t message_size)
{
	return parse_scenarios(&(struct read_request){.path = path, .text = text ? text : "", .size = size}, set,
			       message, message_size, NULL);
}

int scenario_parse_with_empty(const char *text, const char *path, struct scenario_set *set, char *message,
			      size_t message_size)
{
	return parse_scenarios(&(struct read_request){path, text, strlen(text), .allows_empty_values = true}, set,
			       message, message_size, NULL);
}

int scenario_parse_all(const char *text, size_t size, const char *path, struct scenario_set *set,
		       struct scenario_errors *mistakes)
{
	return scenario_read_request(&(struct read_request){.path = path, .text = text ? text : "", .size = size}, set,
				     mistakes);
}

bool is_project_path(const char *path)
{
	return strcmp(basename(path), PROJECT_FILE) == 0;
}

static void read_conf_file(void *context)
{
	const struct scenario_file *file = context;
	struct reader *reader = file->reader;
	struct scenario *scenario = make_room(reader, file->set, 1);
	struct step *start = take(&reader->reading, 1, sizeof(*start));

	begin_run(reader, scenario, (struct position){0, 0});
	scenario->path = take_text(&reader->reading, reader->reading.path, strlen(reader->reading.path));
	scenario->name = scenario->path;
	read_conf_cluster(reader, scenario->path, file->text, file->versions, file->allows_paste);
	start->verb = VERB_START;
	start->settle = true;
	start->nodes.count = scenario->node_count;
	start->nodes.index = take(&reader->reading, scenario->node_count, sizeof(*start->nodes.index));
	for (uint32_t i = 0; i < scenario->node_count; i++)
		start->nodes.index[i] = i;
	scenario->steps = start;
	scenario->step_count = 1;
	file->set->count = 1;
}

static int read_conf_path(const char *path, struct scenario_file file, char *message, size_t message_size)
{
	struct reader reader;

	file.reader = &reader;
	begin_reading(&reader, path, file.set, message, message_size);
	(void)attempt(&reader.reading, read_conf_file, &file);
	return end_reading(&reader, file.set);
}

int scenario_read_conf_for(const char *path, uint32_t versions, struct scenario_set *set, char *message,
			   size_t message_size)
{
	return read_conf_path(path, (struct scenario_file){.set = set, .versions = versions}, message, message_size);
}

int scenario_read_pasted_conf(const char *path, uint32_t versions, struct scenario_set *set, char *message,
			      size_t message_size)
{
	return read_conf_path(path, (struct scenario_file){.set = set, .versions = versions, .allows_paste = true},
			      message, message_size);
}

int scenario_parse_conf(const char *text, const char *path, struct scenario_set *set, char *message,
			size_t message_size)
{
	return read_conf_path(path, (struct scenario_file){.set = set, .text = text, .allows_paste = true}, message,
			      message_size);
}

void scenario_free(struct scenario_set *set)
{
	arena_free(set->memory);
	memset(set, 0, sizeof(*set));
}
