/* Events count for the same steps as in the checker: a bare `expect` gets those that the step before has not checked. */
#include "sim/writing/update/step_recorder.h"

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/judge.h"
#include "sim/scenario/expect_keys.h"

#define OUTPUT_LINES_MAX 100u /* that are written for one program and step */

struct recorded_subject { /* of a client, a node or a program: what no expectation has covered yet */
	struct value_tree *events;
	uint32_t waited; /* so many of them came during a `wait`; of a program: before it */
	bool is_used;    /* by some expectation: otherwise nothing is kept */
	/* a client */
	struct value_tree *latest; /* callback of each kind */
	bool is_tracking, could_listen;
	/* a node */
	struct value_tree *refusal;
	/* a program */
	bool has_started;
	uint32_t status;
};

struct step_recorder {
	const struct judge *judge;
	const struct scenario *scenario;
	struct node_naming naming;
	struct observed *observed;
	struct recorded_subject *clients, *nodes, *programs; /* one block */
	uint32_t pending_count, step, ended_count;
	const struct world_view *view;
	struct value_tree *reply;
};

static struct value_tree *unknown_value(enum value_kind kind, const char *why)
{
	struct value_tree *value = value_new(NULL, kind, NULL, NULL);

	value->unknown = why;
	return value;
}

static void add_sighting(const struct step_recorder *recorder, struct sighting sighting)
{
	sighting.step = recorder->step;
	sighting.subject = sighting.subject ? sighting.subject : "";
	observed_add(recorder->observed, sighting);
}

static void add_for_node(const struct step_recorder *recorder, uint32_t node, struct sighting sighting)
{
	char id[NODE_ROOM];

	sighting.subject = named_node(recorder->naming, recorder->scenario->nodes[node].nodeid, id);
	if (sighting.key <= EXPECT_INFO && judge_node(recorder->judge, node)->up)
		sighting.group = "all";
	add_sighting(recorder, sighting);
}

/* ---- the state of the cluster ---- */

static bool is_true_now(const struct step_recorder *recorder, struct expectation condition)
{
	return condition_truth(recorder->judge, &condition, 0) == IS_TRUE;
}

static struct value_tree *seen_quorate(const struct step_recorder *recorder, uint32_t node)
{
	for (int quorate = 0; quorate < 2; quorate++) {
		const struct node_truth truth = {.node = node, .quorate = quorate};

		if (is_true_now(recorder, (struct expectation){.quorate_count = 1, .quorate = &truth}))
			return truth_value(NULL, NULL, quorate);
	}
	return unknown_value(VALUE_WORD, "the node does not answer, although no step has stopped it");
}

/* The nodes that `node` has as members, or those that run a resource. */
static struct value_tree *seen_nodes(const struct step_recorder *recorder, uint32_t node, const char *resource)
{
	uint32_t *nodeids = allocate(recorder->scenario->node_count, sizeof *nodeids), count = 0;
	struct value_tree *value;

	for (uint32_t i = 0; i < recorder->scenario->node_count; i++) {
		struct vq_info info;

		nodeids[count] = recorder->scenario->nodes[i].nodeid;
		count += resource ? resource_runs_on(recorder->judge, resource, i)
				  : recorder->view->getinfo(recorder->view->world, node, nodeids[count], &info) ==
						    VQ_OK &&
					    info.node_state == VQ_STATE_MEMBER;
	}
	value = nodes_value(recorder->naming, NULL, NULL, nodeids, count);
	free(nodeids);
	return value;
}

static void record_resource(const struct step_recorder *recorder, const struct resource_pattern *pattern,
			    const char *name)
{
	uint32_t *nodeids = allocate(pattern->nodes.count, sizeof *nodeids);

	for (uint32_t i = 0; i < pattern->nodes.count; i++)
		nodeids[i] = recorder->scenario->nodes[pattern->nodes.index[i]].nodeid;
	add_sighting(recorder, (struct sighting){.key = EXPECT_RESOURCES,
						 .at = pattern->at,
						 .subject = name,
						 .written = nodes_value(recorder->naming, NULL, NULL, nodeids,
									pattern->nodes.count),
						 .seen = seen_nodes(recorder, 0, name)});
	free(nodeids);
}

static void record_state(const struct step_recorder *recorder, const struct expectation *expect)
{
	const char *name;

	for (const struct node_truth *truth = expect->quorate; truth < expect->quorate + expect->quorate_count;
	     truth++)
		add_for_node(recorder, truth->node,
			     (struct sighting){.key = EXPECT_QUORATE,
					       .at = truth->at,
					       .written = truth_value(NULL, NULL, truth->quorate),
					       .seen = seen_quorate(recorder, truth->node)});
	for (const struct node_truth *truth = expect->members; truth < expect->members + expect->members_count;
	     truth++)
		add_for_node(recorder, truth->node,
			     (struct sighting){.key = EXPECT_MEMBERS,
					       .at = truth->at,
					       .written = nodes_value(recorder->naming, NULL, NULL, truth->members,
								      truth->count),
					       .seen = seen_nodes(recorder, truth->node, NULL)});
	for (const struct info_pattern *pattern = expect->info; pattern < expect->info + expect->info_count;
	     pattern++) {
		struct vq_info info;
		const int error = recorder->view->getinfo(recorder->view->world, pattern->node, pattern->of, &info);

		add_for_node(recorder, pattern->node,
			     (struct sighting){.key = EXPECT_INFO,
					       .at = pattern->at,
					       .written = info_value(recorder->naming, pattern, NULL),
					       .seen = error == VQ_OK
							       ? info_value(recorder->naming, pattern, &info)
							       : unknown_value(VALUE_FIELDS, "getinfo fails")});
	}
	for (uint32_t i = 0; i < expect->resource_count; i++) {
		const struct resource_pattern *pattern = &expect->resources[i];
		const bool is_all = expect->has_empty_values && strcmp(pattern->name, "*") == 0;

		if (!is_all)
			record_resource(recorder, pattern, pattern->name);
		for (uint32_t k = 0; is_all && (name = resource_seen(recorder->judge, k)); k++)
			record_resource(recorder, pattern, name);
	}
	if (expect->has_split_brain)
		add_sighting(
			recorder,
			(struct sighting){.key = EXPECT_SPLIT_BRAIN,
					  .at = expect->split_brain_at,
					  .written = truth_value(NULL, NULL, expect->split_brain),
					  .seen = truth_value(
						  NULL, NULL,
						  is_true_now(recorder, (struct expectation){.has_split_brain = true,
											     .split_brain = true}))});
}

/* ---- events ---- */

/* For a list of some events: those that stand for the written ones, or all if none does. */
static struct value_tree *chosen_events(const struct value_tree *written, const struct value_tree *events)
{
	struct value_tree *chosen = value_new(NULL, VALUE_LIST, NULL, NULL);
	uint32_t *pairs = value_align(written, events);

	for (uint32_t i = 0; i < written->count; i++)
		if (pairs[i] != VALUE_UNPAIRED)
			(void)value_copy(chosen, events->items[pairs[i]]);
	free(pairs);
	if (chosen->count)
		return chosen;
	value_free(chosen);
	chosen = value_copy(NULL, events);
	chosen->kind = written->count ? VALUE_LIST : VALUE_SOME;
	chosen->unknown = events->count ? NULL : "there is none in this step";
	return chosen;
}

static struct value_tree *latest_callbacks(const struct value_tree *written, const struct value_tree *latest)
{
	struct value_tree *ordered = value_new(NULL, VALUE_LIST, NULL, NULL), *chosen;

	for (uint32_t i = 0; i < written->count; i++)
		if (value_find(latest, written->items[i]))
			(void)value_copy(ordered, value_find(latest, written->items[i]));
	chosen = chosen_events(written, ordered->count ? ordered : latest);
	value_free(ordered);
	return chosen;
}

static void record_callbacks(const struct step_recorder *recorder, const struct callbacks_expected *expected)
{
	const struct scenario_client *client = &recorder->scenario->clients[expected->client];
	const struct recorded_subject *pending = &recorder->clients[expected->client];
	const struct step *step = &recorder->scenario->steps[recorder->step];
	const bool is_exact = expected->key == EXPECT_CALLBACKS;
	char id[NODE_ROOM],
		*subject =
			text_format("%s@%s", client->name,
				    named_node(recorder->naming, recorder->scenario->nodes[client->node].nodeid, id));
	struct sighting sighting = {
		.key = expected->key, .at = expected->at, .subject = subject, .group = client->name};

	sighting.written = value_new(NULL, VALUE_LIST, NULL, NULL);
	for (uint32_t i = 0; i < expected->count; i++)
		(void)pattern_value(recorder->naming, sighting.written, &expected->patterns[i]);
	sighting.seen = is_exact ? value_copy(NULL, pending->events)
			: expected->key == EXPECT_CALLBACKS_INCLUDE
				? chosen_events(sighting.written, pending->events)
				: latest_callbacks(sighting.written, pending->latest);
	sighting.passes = !expected->count &&
			  (!is_exact || (step->verb == VERB_NONE && pending->waited == pending->events->count));
	sighting.is_idle = !sighting.seen->count &&
			   (!is_exact || !pending->could_listen || (client->manual && step->verb != VERB_DISPATCH));
	add_sighting(recorder, sighting);
	free(subject);
}

/* A line that contains a written text stands for it. Of another, what a scenario can quote is kept. */
static void add_line(struct value_tree *lines, const char *line, const struct value_tree *written)
{
	size_t size = 0, length;
	uint32_t character;
	char *part;

	for (uint32_t i = 0; i < written->count; i++) {
		const char *text = written->items[(lines->count + i) % written->count]->text;

		if (line_contains(line, text)) {
			(void)value_new(lines, VALUE_TEXT, NULL, text);
			return;
		}
	}
	line += strspn(line, " \t");
	while (line[size] && strncmp(line + size, "${", 2) != 0 &&
	       (length = utf8_decode(line + size, strlen(line + size), &character)) && !is_control(character))
		size += length;
	part = text_format("%.*s", (int)size, line);
	if (size)
		(void)value_new(lines, VALUE_TEXT, NULL, part);
	free(part);
}

static struct sighting sighting_of_lines(const char *const *texts, uint32_t count, const struct value_tree *lines)
{
	struct sighting sighting = {.written = value_new(NULL, VALUE_LIST, NULL, NULL),
				    .seen = value_new(NULL, VALUE_LIST, NULL, NULL)};

	for (uint32_t i = 0; i < count; i++)
		(void)value_new(sighting.written, VALUE_TEXT, NULL, texts[i]);
	for (uint32_t i = 0; i < lines->count; i++) {
		const uint32_t before = sighting.seen->count;

		/* Real daemons log much else. */
		for (uint32_t k = 0; lines->items[i]->is_optional && k < count && sighting.seen->count == before; k++)
			if (k == before && strstr(lines->items[i]->text, texts[k]) && !log_is_of_a_notice(texts[k]))
				(void)value_new(sighting.seen, VALUE_TEXT, NULL, texts[k]);
		if (!lines->items[i]->is_optional)
			add_line(sighting.seen, lines->items[i]->text, sighting.written);
	}
	sighting.is_idle = !sighting.seen->count;
	return sighting;
}

static void record_log(const struct step_recorder *recorder, const struct log_pattern *pattern)
{
	struct sighting sighting =
		sighting_of_lines(pattern->lines, pattern->count, recorder->nodes[pattern->node].events);

	sighting.key = EXPECT_LOG;
	sighting.at = pattern->at;
	sighting.is_idle = sighting.is_idle && !judge_node(recorder->judge, pattern->node)->up;
	if (sighting.seen->count > LOG_LINES_MAX)
		sighting.seen->unknown = "there are too many lines";
	add_for_node(recorder, pattern->node, sighting);
}

static void record_refusal(const struct step_recorder *recorder, const struct refused_pattern *pattern)
{
	const struct value_tree *refusal = recorder->nodes[pattern->node].refusal;
	struct sighting sighting = {.key = EXPECT_REFUSED, .at = pattern->at, .is_idle = !refusal};

	sighting.written = value_new(NULL, VALUE_TEXT, NULL, pattern->message);
	sighting.seen = refusal ? value_copy(NULL, refusal) : unknown_value(VALUE_TEXT, "the node does not refuse");
	if (refusal && *pattern->message && strstr(refusal->text, pattern->message)) {
		value_free(sighting.seen);
		sighting.seen = value_copy(NULL, sighting.written);
	}
	add_for_node(recorder, pattern->node, sighting);
}

/* ---- real programs ---- */

static void add_for_program(const struct step_recorder *recorder, uint32_t program, struct sighting sighting)
{
	sighting.subject = recorder->scenario->programs[program].name;
	sighting.group = recorder->scenario->programs[program].instance_of;
	add_sighting(recorder, sighting);
}

static void record_output(const struct step_recorder *recorder, const struct output_pattern *pattern)
{
	const struct value_tree *printed = recorder->programs[pattern->program].events;
	struct sighting sighting = sighting_of_lines(pattern->lines, pattern->count, printed);
	struct value_tree *lines = sighting.seen;
	uint32_t found = 0;

	for (uint32_t i = 0; i < printed->count && found < pattern->count; i++)
		found += line_contains(printed->items[i]->text, pattern->lines[found]);
	sighting.key = EXPECT_OUTPUT;
	sighting.at = pattern->at;
	sighting.passes = found == pattern->count;
	sighting.seen = found && sighting.passes ? value_copy(NULL, sighting.written)
						 : chosen_events(sighting.written, lines);
	if (sighting.seen->count > OUTPUT_LINES_MAX + pattern->count)
		sighting.seen->unknown = "there are too many lines";
	value_free(lines);
	add_for_program(recorder, pattern->program, sighting);
}

static struct value_tree *status_value(uint32_t status)
{
	return status < STATUS_ANY ? value_number(NULL, NULL, status, NULL)
				   : value_new(NULL, VALUE_WORD, NULL, status == STATUS_ANY ? "any" : "running");
}

static void record_exit(const struct step_recorder *recorder, const struct exit_pattern *pattern)
{
	const struct recorded_subject *program = &recorder->programs[pattern->program];
	const bool is_any = pattern->status == STATUS_ANY && program->status != STATUS_RUNNING;
	struct sighting sighting = {.key = EXPECT_EXIT, .at = pattern->at, .is_idle = !program->has_started};

	sighting.written = status_value(pattern->status);
	sighting.seen = status_value(is_any ? STATUS_ANY : program->status);
	if (!program->has_started)
		sighting.seen->unknown = "the program was not started";
	else if (!is_any && (program->status == 126 || program->status == 127) && program->status != pattern->status)
		sighting.seen->unknown = "its exit status means that a program could not be executed";
	add_for_program(recorder, pattern->program, sighting);
}

/* ---- steps ---- */

static void forget_events(struct recorded_subject *pending)
{
	value_shift(pending->events, pending->events->count);
	pending->waited = 0;
	pending->could_listen = pending->is_tracking;
}

static void begin_recorded_step(struct step_recorder *recorder)
{
	const struct step *step = &recorder->scenario->steps[recorder->step];
	const struct expectation *before = recorder->step ? &step[-1].expect : NULL;
	const bool is_bare = before && step->verb == VERB_NONE;
	const bool keeps_output = before && step->verb == VERB_WAIT && !before->output_count;

	value_free(recorder->reply);
	recorder->reply = NULL;
	for (uint32_t i = 0; i < recorder->scenario->client_count; i++)
		if (!is_bare || expects_callbacks_of(before, i))
			forget_events(&recorder->clients[i]);
	for (uint32_t i = 0; i < recorder->scenario->node_count; i++) {
		if (!is_bare)
			forget_events(&recorder->nodes[i]);
		if (is_bare && !before->refused_count)
			continue;
		value_free(recorder->nodes[i].refusal);
		recorder->nodes[i].refusal = NULL;
	}
	for (uint32_t i = 0; i < recorder->scenario->program_count && !is_bare; i++) {
		struct recorded_subject *program = &recorder->programs[i];

		value_shift(program->events, keeps_output ? program->waited : program->events->count);
		program->waited = program->events->count;
	}
}

static void end_recorded_step(struct step_recorder *recorder)
{
	const struct step *step = &recorder->scenario->steps[recorder->step];
	const struct expectation *expect = &step->expect;

	recorder->ended_count++;
	record_state(recorder, expect);
	for (uint32_t i = 0; i < expect->callbacks_count; i++)
		if (expect_key_is_updated(expect->callbacks[i].key))
			record_callbacks(recorder, &expect->callbacks[i]);
	if (expect->reply.at.line)
		add_sighting(recorder,
			     (struct sighting){.key = EXPECT_REPLY,
					       .at = expect->reply.at,
					       .written = reply_value(recorder->naming, step, NULL),
					       .seen = recorder->reply
							       ? value_copy(NULL, recorder->reply)
							       : unknown_value(VALUE_FIELDS, "no reply arrives")});
	for (uint32_t i = 0; i < expect->refused_count; i++)
		record_refusal(recorder, &expect->refused[i]);
	for (uint32_t i = 0; i < expect->log_count; i++) {
		record_log(recorder, &expect->logs[i]);
		forget_events(&recorder->nodes[expect->logs[i].node]);
	}
	for (uint32_t i = 0; i < expect->output_count; i++) {
		record_output(recorder, &expect->outputs[i]);
		forget_events(&recorder->programs[expect->outputs[i].program]);
	}
	for (uint32_t i = 0; i < expect->exit_count; i++)
		record_exit(recorder, &expect->exits[i]);
}

static void note_callback(struct step_recorder *recorder, const struct observation *seen)
{
	struct recorded_subject *client = &recorder->clients[seen->client];
	const struct value_tree *callback = callback_value(recorder->naming, client->events, seen->notification);
	struct value_tree *latest = value_new(NULL, VALUE_LIST, NULL, NULL);

	client->waited += recorder->scenario->steps[recorder->step].verb == VERB_WAIT;
	for (uint32_t i = 0; i < client->latest->count; i++)
		if (strcmp(client->latest->items[i]->key, callback->key) != 0)
			(void)value_copy(latest, client->latest->items[i]);
	(void)value_copy(latest, callback);
	value_free(client->latest);
	client->latest = latest;
}

static void note_reply(struct step_recorder *recorder, const struct observation *seen)
{
	const struct step *step = &recorder->scenario->steps[recorder->step];
	struct recorded_subject *client = &recorder->clients[seen->client];

	if (seen->number == VQ_OK && seen->verb == VERB_TRACKSTART)
		client->is_tracking = client->could_listen = true;
	if (seen->number == VQ_OK && seen->verb == VERB_FINALIZE)
		client->is_tracking = false;
	if (step->expect.reply.at.line && !recorder->reply && reply_answers_step(seen, step))
		recorder->reply = reply_value(recorder->naming, step, seen);
}

static void record_observation(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct step_recorder *recorder = ctx;
	const struct scenario *scenario = recorder->scenario;
	struct recorded_subject *client =
		seen->client < scenario->client_count ? &recorder->clients[seen->client] : NULL;
	struct recorded_subject *node = seen->node < scenario->node_count ? &recorder->nodes[seen->node] : NULL;
	struct recorded_subject *program =
		seen->context < scenario->program_count ? &recorder->programs[seen->context] : NULL;

	recorder->view = view;
	if (seen->kind == OBSERVE_STEP_BEGIN) {
		recorder->step = seen->step;
		begin_recorded_step(recorder);
	} else if (seen->kind == OBSERVE_STEP_END) {
		end_recorded_step(recorder);
	} else if (seen->kind == OBSERVE_CALLBACK && client && client->is_used) {
		note_callback(recorder, seen);
	} else if (seen->kind == OBSERVE_REPLY && client) {
		note_reply(recorder, seen);
	} else if (seen->kind == OBSERVE_CLIENT_DIED && client) {
		client->is_tracking = false;
	} else if (seen->kind == OBSERVE_NODE_DOWN) {
		for (uint32_t i = 0; i < scenario->client_count; i++)
			recorder->clients[i].is_tracking &= scenario->clients[i].node != seen->node;
	} else if (seen->kind == OBSERVE_NODE_REFUSED && node) {
		value_free(node->refusal);
		node->refusal = value_new(NULL, VALUE_TEXT, NULL, seen->text);
	} else if ((seen->kind == OBSERVE_NOTICE || (seen->kind == OBSERVE_LOG && scenario->daemons)) && node &&
		   node->is_used) {
		value_new(node->events, VALUE_TEXT, NULL, seen->text)->is_optional = seen->kind == OBSERVE_LOG;
	} else if (seen->kind == OBSERVE_PROGRAM_LINE && program && program->is_used) {
		(void)value_new(program->events, VALUE_TEXT, NULL, seen->text);
	} else if ((seen->kind == OBSERVE_PROGRAM_STARTED || seen->kind == OBSERVE_PROGRAM_ENDED) && program) {
		program->has_started = true;
		program->status = seen->kind == OBSERVE_PROGRAM_ENDED ? (uint32_t)seen->number : STATUS_RUNNING;
	}
}

struct step_recorder *step_recorder_open(struct stage *stage, struct node_naming naming, struct observed *observed)
{
	const struct scenario *scenario = naming.scenario;
	const uint32_t count = scenario->client_count + scenario->node_count + scenario->program_count;
	struct recorded_subject *all = allocate(count, sizeof *all), *nodes = all + scenario->client_count;
	struct step_recorder *recorder = allocate(1, sizeof *recorder);

	*recorder = (struct step_recorder){
		&stage->judge,         scenario, naming, observed, all, nodes, nodes + scenario->node_count,
		.pending_count = count};
	for (uint32_t i = 0; i < count; i++) {
		all[i].events = value_new(NULL, VALUE_LIST, NULL, NULL);
		all[i].latest = value_new(NULL, VALUE_LIST, NULL, NULL);
	}
	for (const struct step *step = scenario->steps; step < scenario->steps + scenario->step_count; step++) {
		for (uint32_t i = 0; i < step->expect.callbacks_count; i++)
			all[step->expect.callbacks[i].client].is_used = true;
		for (uint32_t i = 0; i < step->expect.log_count; i++)
			nodes[step->expect.logs[i].node].is_used = true;
		for (uint32_t i = 0; i < step->expect.output_count; i++)
			recorder->programs[step->expect.outputs[i].program].is_used = true;
	}
	stage_observe(stage, (struct observer){.ctx = recorder, .observe = record_observation, .is_passive = true});
	return recorder;
}

uint32_t step_recorder_close(struct step_recorder *recorder)
{
	const uint32_t ended_count = recorder->ended_count;

	for (uint32_t i = 0; i < recorder->pending_count; i++) {
		value_free(recorder->clients[i].events);
		value_free(recorder->clients[i].latest);
		value_free(recorder->clients[i].refusal);
	}
	value_free(recorder->reply);
	free(recorder->clients);
	free(recorder);
	return ended_count;
}
