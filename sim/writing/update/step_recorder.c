#include "sim/writing/update/step_recorder.h"

#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/xxhash.h"
#include "sim/judge/callback_text.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/pacemaker/fenced_nodes.h"
#include "sim/judge/injected_faults.h"
#include "sim/judge/latest_callbacks.h"
#include "sim/scenario/write/expect_values.h"
#include "sim/writing/update/time_stamps.h"
#include "sim/writing/update/value_match.h"
#include "sim/scenario/program_clients.h"

#define OUTPUT_LINES_MAX 100u /* that are written for one program and step */

struct step_event {
	struct step_event *next;
	enum observation_kind kind;
	enum expect_key key;
	uint32_t owner;
	uint32_t step;      /* that checks it */
	uint32_t last_step; /* that does instead, if the update leaves out the key of that one */
	bool is_in_wait;
	const char *text;
	struct vq_notification callback;
};

struct step_recorder {
	struct value_maker maker; /* its arena is emptied whenever no event waits for a later step */
	const struct scenario *scenario;
	const struct judge *judge;
	const struct world_view *view;
	struct observed *observed;
	bool is_example;
	uint32_t step, ended_count;
	struct step_event *events, **end;
	uint32_t last_checking_step;
	struct value_tree *reply;
	uint64_t *members_before; /* by client: latest_members() when the last step with a verb began */
	uint32_t *statuses;       /* by program: 1 + its status; 0: it was not started */
};

static struct value_tree *unknown_value(const struct step_recorder *recorder, enum value_kind kind, const char *why)
{
	struct value_tree *value = value_new(recorder->maker.arena, kind);

	value->unknown = why;
	return value;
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
			return value_truth(recorder->maker.arena, quorate);
	}
	return unknown_value(recorder, VALUE_WORD, "the node does not answer, although no step has stopped it");
}

/* The nodes that run a resource; without one, those that `node` has as members. */
static struct value_tree *seen_nodes(const struct step_recorder *recorder, uint32_t node, const char *resource)
{
	struct value_tree *nodes = value_new(recorder->maker.arena, VALUE_SET);

	for (uint32_t i = 0; i < recorder->scenario->node_count; i++) {
		const uint32_t nodeid = recorder->scenario->nodes[i].nodeid;
		struct vq_info info;

		if (resource ? resource_runs_on(recorder->judge, resource, i)
			     : recorder->view->getinfo(recorder->view->world, node, nodeid, &info) == VQ_OK &&
				       info.node_state == VQ_STATE_MEMBER)
			(void)value_put(nodes, NULL, node_value(recorder->maker, nodeid));
	}
	return nodes;
}

static struct value_tree *seen_fenced(const struct step_recorder *recorder)
{
	struct value_tree *nodes = value_new(recorder->maker.arena, VALUE_SET);

	for (uint32_t i = 0; i < recorder->scenario->node_count; i++)
		if (node_was_fenced(recorder->judge, i))
			(void)value_put(nodes, NULL,
					node_value(recorder->maker, recorder->scenario->nodes[i].nodeid));
	return nodes;
}

static uint32_t usual_info_fields(const struct info_pattern *pattern)
{
	return pattern->of ? 1u << INFO_NODE_STATE | 1u << INFO_NODE_VOTES
			   : 1u << INFO_NODE_EXPECTED_VOTES | 1u << INFO_TOTAL_VOTES | 1u << INFO_QUORUM;
}

static struct value_tree *seen_info(const struct step_recorder *recorder, struct info_pattern pattern)
{
	if (recorder->view->getinfo(recorder->view->world, pattern.node, pattern.of, &pattern.info) != VQ_OK)
		return unknown_value(recorder, VALUE_FIELDS, "getinfo fails");
	pattern.given = pattern.given ? pattern.given : usual_info_fields(&pattern);
	return info_value(recorder->maker, &pattern);
}

static void see_node(const struct step_recorder *recorder, enum expect_key key, const struct expect_item *item,
		     struct subject_fact *fact)
{
	const struct seen_node *node = judge_node(recorder->judge, item->owner);

	fact->seen = key == EXPECT_QUORATE   ? seen_quorate(recorder, item->owner)
		     : key == EXPECT_MEMBERS ? seen_nodes(recorder, item->owner, NULL)
					     : seen_info(recorder, *(const struct info_pattern *)(const void *)item);
	fact->group = node->up ? "all" : NULL;
	fact->is_idle = recorder->is_example && (node->paused || !node->up);
}

/* ---- events ---- */

/* The first from `event` on that the current step checks for this key and subject. */
static const struct step_event *find_event(const struct step_recorder *recorder, const struct step_event *event,
					   enum expect_key key, uint32_t owner)
{
	while (event && (event->key != key || event->owner != owner || recorder->step < event->step ||
			 recorder->step > event->last_step))
		event = event->next;
	return event;
}

/* For a list of some events: those that stand for the written ones, or all if none does. */
static struct value_tree *some_events(const struct value_tree *written, struct value_tree *events)
{
	struct value_tree *chosen = value_new(events->arena, VALUE_LIST);
	uint32_t *pairs = value_align(written, events);

	for (uint32_t i = 0; i < written->count; i++)
		if (pairs[i] != VALUE_UNPAIRED)
			(void)value_put(chosen, written->items[i]->key, events->items[pairs[i]]);
	free(pairs);
	if (chosen->count)
		return chosen;
	events->kind = written->count ? VALUE_LIST : VALUE_SOME;
	events->unknown = events->count ? NULL : "there is none in this step";
	return events;
}

static uint32_t example_fields(const struct vq_notification *callback)
{
	uint32_t fields = callback->context ? PATTERN_CONTEXT : 0;

	if (callback->kind == VQ_QUORUM)
		fields |= notification_is_of_libquorum(callback) ? PATTERN_MEMBERS : PATTERN_NODES;
	for (uint32_t i = 0; callback->kind == VQ_NODELIST && i < callback->count; i++)
		fields |= callback->entries[i].state ? PATTERN_JOINED | PATTERN_LEFT : 0;
	return fields;
}

/* It gets the fields that the file has chosen for its kind, and a list of bare names stays one. */
static void put_callback(const struct step_recorder *recorder, struct value_tree *list,
			 const struct callbacks_expected *expected, struct vq_notification callback)
{
	struct vq_entry *entries = value_memory(list->arena, callback.count, sizeof *entries);
	uint32_t *changes = value_memory(list->arena, callback.count, 2 * sizeof *changes), own = 0, any = 0;
	bool is_listed = false;
	struct callback_pattern pattern;

	for (uint32_t i = 0; i < expected->count; i++) {
		any |= expected->patterns[i].given;
		own |= expected->patterns[i].kind == callback.kind ? expected->patterns[i].given : 0;
		is_listed |= expected->patterns[i].kind == callback.kind;
	}
	if (!is_listed && (any || !expected->count))
		own = usual_fields(callback.kind) | (recorder->is_example ? example_fields(&callback) : 0);
	pattern = received_pattern(&callback, own, entries, changes, callback.count);
	(void)value_put(list, callback_name(callback.kind), pattern_value(recorder->maker, &pattern));
	list->prefers_block = recorder->is_example;
}

/* Those of the written kinds; of all kinds, if the client has received none of these. */
static struct value_tree *latest_callbacks(const struct step_recorder *recorder,
					   const struct callbacks_expected *expected)
{
	struct value_tree *list = value_new(recorder->maker.arena, VALUE_LIST);

	for (uint32_t i = 0; recorder->judge->check->latest_at && i < expected->count + VQ_EXTRA_INFO; i++) {
		const uint32_t kind = i < expected->count ? expected->patterns[i].kind : i - expected->count + 1;
		const struct vq_notification latest = latest_callback(recorder->judge, expected->client, kind);

		if (i == expected->count && list->count)
			break;
		if (latest.kind &&
		    (i < expected->count || !latest_is_outdated(recorder->judge, expected->client, kind)))
			put_callback(recorder, list, expected, latest);
	}
	return list;
}

/* A digest of the client's latest nodelist. */
static uint64_t latest_members(const struct step_recorder *recorder, uint32_t client)
{
	struct vq_notification latest = {0};

	if (recorder->judge->check->latest_at && !recorder->scenario->clients[client].real)
		latest = latest_callback(recorder->judge, client, VQ_NODELIST);
	return latest.count ? XXH3_64bits(latest.entries, latest.count * sizeof *latest.entries) : 0;
}

/* What can replace an exact list. Only the latest nodelist and quorum describe a state. */
static void see_substitutes(const struct step_recorder *recorder, const struct callbacks_expected *expected,
			    struct subject_fact *fact)
{
	static const uint32_t kinds[] = {VQ_NODELIST, VQ_QUORUM};

	fact->some = value_new(recorder->maker.arena, VALUE_SOME);
	fact->some->prefers_block = fact->seen->prefers_block;
	fact->some->items = fact->seen->items;
	fact->some->count = fact->seen->count;
	fact->last = value_new(recorder->maker.arena, VALUE_SOME);
	for (size_t i = 0; recorder->judge->check->latest_at && i < countof(kinds); i++) {
		const struct vq_notification latest = latest_callback(recorder->judge, expected->client, kinds[i]);
		struct callback_pattern fields = {.kind = kinds[i], .given = usual_fields(kinds[i])};

		for (uint32_t k = 0; k < expected->count; k++)
			fields.given |= expected->patterns[k].kind == kinds[i] ? expected->patterns[k].given : 0;
		if (latest.kind && !latest_is_outdated(recorder->judge, expected->client, kinds[i]))
			put_callback(recorder, fact->last,
				     &(struct callbacks_expected){.count = expected->count > 0, .patterns = &fields},
				     latest);
	}
	fact->keeps_members =
		latest_members(recorder, expected->client) == recorder->members_before[expected->client];
	fact->may_be_empty = !expected->count && recorder->scenario->steps[recorder->step].expect.has_empty_values;
}

/* Returns whether the checker accepts it in any case. */
static bool see_callbacks(const struct step_recorder *recorder, const struct callbacks_expected *expected,
			  struct subject_fact *fact)
{
	const struct scenario_client *client = &recorder->scenario->clients[expected->client];
	const struct step *step = &recorder->scenario->steps[recorder->step];
	const enum verb verb = step->verb;
	bool is_all_from_wait = verb == VERB_NONE;

	fact->group = client->name;
	fact->seen = expected->key == EXPECT_CALLBACKS_LAST ? latest_callbacks(recorder, expected)
							    : value_new(recorder->maker.arena, VALUE_LIST);
	for (const struct step_event *event = recorder->events;
	     takes_callbacks(expected) && (event = find_event(recorder, event, EXPECT_CALLBACKS, expected->client));
	     event = event->next) {
		put_callback(recorder, fact->seen, expected, event->callback);
		is_all_from_wait &= event->is_in_wait;
	}
	if (expected->key != EXPECT_CALLBACKS)
		fact->seen = some_events(fact->written, fact->seen);
	else
		see_substitutes(recorder, expected, fact);
	fact->is_restarted = verb == VERB_RESTART && index_list_has(&step->nodes, client->node);
	fact->is_idle = !fact->seen->count && (expected->key != EXPECT_CALLBACKS ||
					       !client_could_listen(recorder->judge, expected->client) ||
					       (client->manual && verb != VERB_DISPATCH && !recorder->is_example));
	return !expected->count && (expected->key != EXPECT_CALLBACKS || is_all_from_wait);
}

/* A line that contains a written text stands for it. Of another, what a scenario can quote is kept. */
static void put_line(struct value_tree *lines, const char *line, const struct value_tree *written)
{
	const char *text = NULL;
	size_t size = 0, length;
	uint32_t character;

	for (uint32_t i = 0; i < written->count && !text; i++)
		if (line_contains(line, written->items[(lines->count + i) % written->count]->text))
			text = written->items[(lines->count + i) % written->count]->text;
	line += strspn(line, " \t");
	while (line[size] && strncmp(line + size, "${", 2) != 0 &&
	       (length = utf8_decode(line + size, strlen(line + size), &character)) && !is_control(character))
		size += length;
	if (text || size)
		value_put(lines, NULL, value_new(lines->arena, VALUE_LINE))->text =
			text ? text : value_format(lines->arena, "%.*s", (int)size, line);
}

/* Of a daemon or a program. Returns whether the written ones are among them, in order. */
static bool see_lines(const struct step_recorder *recorder, enum expect_key key, uint32_t owner,
		      struct subject_fact *fact)
{
	struct value_tree *const *texts = fact->written->items, *lines = value_new(recorder->maker.arena, VALUE_LIST);
	uint32_t found = 0;

	for (const struct step_event *event = recorder->events; (event = find_event(recorder, event, key, owner));
	     event = event->next) {
		const char *next = lines->count < fact->written->count ? texts[lines->count]->text : NULL;

		found += found < fact->written->count && line_contains(event->text, texts[found]->text);
		if (event->kind != OBSERVE_LOG)
			put_line(lines, key == EXPECT_OUTPUT ? after_time_stamp(event->text) : event->text,
				 fact->written);
		else if (next && strstr(event->text, next) &&
			 !log_is_of_a_notice(next)) /* real daemons log much else */
			(void)value_put(lines, NULL, texts[lines->count]);
	}
	fact->seen = lines;
	fact->is_idle = !lines->count;
	return found == fact->written->count;
}

static void see_log(const struct step_recorder *recorder, uint32_t node, struct subject_fact *fact)
{
	(void)see_lines(recorder, EXPECT_LOG, node, fact);
	fact->is_idle &= !judge_node(recorder->judge, node)->up;
	if (fact->seen->count > LOG_LINES_MAX)
		fact->seen->unknown = "there are too many lines";
}

/* Of a heartbeat, one line is enough. */
static void drop_repeated_lines(struct value_tree *lines)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < lines->count; i++)
		if (!kept || strcmp(lines->items[kept - 1]->text, lines->items[i]->text) != 0)
			lines->items[kept++] = lines->items[i];
	lines->count = kept;
}

/* Only an empty list is filled in. A written line that is missing is what the scenario is there to find. */
static bool see_output(const struct step_recorder *recorder, uint32_t program, struct subject_fact *fact)
{
	const bool passes = see_lines(recorder, EXPECT_OUTPUT, program, fact);

	if (fact->written->count) {
		fact->seen = passes ? fact->written : unknown_value(recorder, VALUE_LIST, observed_missing_line);
		return passes;
	}
	fact->seen = some_events(fact->written, fact->seen);
	drop_repeated_lines(fact->seen);
	if (fact->seen->count > OUTPUT_LINES_MAX)
		fact->seen->unknown = "there are too many lines";
	return true;
}

static void see_refusal(const struct step_recorder *recorder, uint32_t node, struct subject_fact *fact)
{
	const struct step_event *event = find_event(recorder, recorder->events, EXPECT_REFUSED, node);

	fact->is_idle = !event;
	if (!event)
		fact->seen = unknown_value(recorder, VALUE_TEXT, "the node does not refuse");
	else if (*fact->written->text && strstr(event->text, fact->written->text))
		fact->seen = fact->written;
	else
		fact->seen = value_word(recorder->maker.arena, VALUE_TEXT, event->text);
}

static void see_exit(const struct step_recorder *recorder, const struct exit_pattern *pattern,
		     struct subject_fact *fact)
{
	const uint32_t status = recorder->statuses[pattern->program] - 1;
	const bool is_any = pattern->status == STATUS_ANY && status != STATUS_RUNNING;

	fact->seen = status_value(recorder->maker, is_any ? STATUS_ANY : status);
	fact->is_idle = !recorder->statuses[pattern->program];
	if (fact->is_idle)
		fact->seen->unknown = "the program was not started";
	else if (!is_any && (status == 126 || status == 127) && status != pattern->status)
		fact->seen->unknown = "its exit status means that a program could not be executed";
}

/* With the written fields, or else the usual ones, as far as the reply has them. */
static struct value_tree *seen_reply(const struct step_recorder *recorder, const struct step *step,
				     const struct observation *seen)
{
	struct reply_pattern reply = step->expect.reply;
	const bool is_empty = !check_compares_reply(&reply), is_ok = seen->number == VQ_OK;

	if (reply.error != (int)seen->number && injected_fault_waiting(recorder->judge, reply.error))
		return unknown_value(recorder, VALUE_FIELDS, "the fault that injects this error has not been used");
	reply.error = is_empty || reply.error ? (int)seen->number : 0;
	reply.has_context |= is_empty && is_ok && step->verb == VERB_CONTEXT_GET;
	reply.context = seen->context;
	reply.dispatched = seen->count;
	reply.has_quorate |= is_empty && step->verb == VERB_GETQUORATE;
	if (is_empty && step->verb == VERB_GETINFO)
		reply.info.given = usual_info_fields(&reply.info);
	if (is_ok && seen->reply)
		reply.info.info = seen->reply->info;
	else
		reply.info.given = reply.has_quorate = false;
	reply.quorate = reply.info.info.flags & VQ_INFO_QUORATE;
	if (reply.extra.bytes || (is_empty && step->verb == VERB_GET_EXTRA_INFO))
		reply.extra = (struct vq_extra_info){0, (uint32_t)seen->size,
						     !is_ok       ? NULL
						     : seen->size ? seen->data
								  : ""};
	return reply_value(recorder->maker, &reply);
}

/* ---- steps ---- */

/* The id of the subject's node, if a group or a range may stand for that in its key; otherwise 0. */
static uint32_t joinable_node(const struct scenario *scenario, enum expect_key key, uint32_t owner)
{
	if (expect_key_is(key, ABOUT_CLIENT) && !scenario->clients[owner].real)
		return scenario->nodes[scenario->clients[owner].node].nodeid;
	return expect_key_is(key, ABOUT_NODE | ABOUT_DAEMON) ? scenario->nodes[owner].nodeid : 0;
}

/* `app` can stand for a program only in an expectation that is about all its instances. */
static const char *program_group(const struct scenario *scenario, const struct expectation *expect,
				 enum expect_key key, uint32_t program)
{
	const char *name = scenario->programs[program].instance_of;
	uint32_t missing = 0;

	for (uint32_t i = 0; i < scenario->program_count; i++)
		missing += scenario->programs[i].instance_of == name;
	for (uint32_t i = 0; i < expect_count(expect, key); i++)
		missing -= scenario->programs[expect_item_at(expect, key, i)->owner].instance_of == name;
	return missing ? NULL : name;
}

static void record_item(const struct step_recorder *recorder, const struct expectation *expect, enum expect_key key,
			const void *pattern)
{
	const struct expect_item *item = pattern;
	struct subject_fact fact = {.written = expected_value(recorder->maker, expect, key, item)};
	bool passes = false;

	if (expect_key_is(key, ABOUT_NODE))
		see_node(recorder, key, item, &fact);
	else if (expect_key_is(key, ABOUT_CLIENT))
		passes = see_callbacks(recorder, pattern, &fact);
	else if (key == EXPECT_REPLY)
		fact.seen =
			recorder->reply ? recorder->reply : unknown_value(recorder, VALUE_FIELDS, "no reply arrives");
	else if (key == EXPECT_REFUSED)
		see_refusal(recorder, item->owner, &fact);
	else if (key == EXPECT_LOG)
		see_log(recorder, item->owner, &fact);
	else if (key == EXPECT_OUTPUT)
		passes = see_output(recorder, item->owner, &fact);
	else if (key == EXPECT_EXIT)
		see_exit(recorder, pattern, &fact);
	else if (key == EXPECT_FENCED)
		fact.seen = seen_fenced(recorder);
	else if (key == EXPECT_RESOURCES)
		fact.seen = seen_nodes(recorder, 0, fact.written->key);
	else
		fact.seen = value_truth(
			recorder->maker.arena,
			is_true_now(recorder, (struct expectation){.has_split_brain = 1, .split_brain = true}));
	if (expect_key_is(key, ABOUT_PROGRAM))
		fact.group = program_group(recorder->scenario, expect, key, item->owner);
	fact.seen->key = fact.written->key;
	fact.seen->has_text_key = fact.written->has_text_key;
	fact.seen->nodeid = joinable_node(recorder->scenario, key, item->owner);
	fact.is_wrong = !passes && !value_matches(fact.written, fact.seen);
	observed_add(recorder->observed, recorder->step, key, item->at, fact);
}

static void record_step(struct step_recorder *recorder)
{
	const struct expectation *expect = &recorder->scenario->steps[recorder->step].expect;

	if (expect->has_empty_values && expect->resource_count && strcmp(expect->resources->name, "*") == 0) {
		struct resource_pattern each = *expect->resources;

		for (uint32_t i = 0; (each.name = resource_seen(recorder->judge, i)); i++)
			record_item(recorder, expect, EXPECT_RESOURCES, &each);
	}
	for (enum expect_key key = 0; key < EXPECT_KEY_COUNT; key++)
		for (uint32_t i = 0, count = expect_count(expect, key); expect_key_is_updated(key) && i < count; i++)
			if (key != EXPECT_RESOURCES || strcmp(expect->resources[i].name, "*") != 0)
				record_item(recorder, expect, key, expect_item_at(expect, key, i));
	recorder->ended_count++;
	recorder->reply = NULL;
	if (recorder->last_checking_step > recorder->step)
		return;
	arena_free(recorder->maker.arena->blocks);
	*recorder->maker.arena = (struct arena){0};
	recorder->events = NULL;
	recorder->end = &recorder->events;
}

static uint32_t checking_step(const struct scenario *scenario, uint32_t step, enum expect_key key, uint32_t owner)
{
	return key == EXPECT_OUTPUT ? step_for_output(scenario, step, owner)
				    : step_for_event(scenario, step, key, owner);
}

static void keep_event(struct step_recorder *recorder, const struct observation *seen, enum expect_key key,
		       uint32_t owner)
{
	const struct scenario *scenario = recorder->scenario;
	const uint32_t step = checking_step(scenario, recorder->step, key, owner);
	struct arena *arena = recorder->maker.arena;
	struct step_event *event;

	if (!scenario->steps[step].expect.at.line)
		return;
	event = *recorder->end = value_memory(arena, 1, sizeof *event);
	*event = (struct step_event){.kind = seen->kind, .key = key, .owner = owner, .step = step};
	event->last_step = checking_step(recorder->judge->scenario, recorder->step, key, owner);
	event->is_in_wait = scenario->steps[recorder->step].verb == VERB_WAIT;
	event->text = value_format(arena, "%s", seen->text ? seen->text : "");
	if (key == EXPECT_CALLBACKS) {
		const size_t size = seen->notification->count * sizeof(struct vq_entry);

		event->callback = *seen->notification;
		event->callback.entries =
			size ? memcpy(value_memory(arena, size, 1), event->callback.entries, size) : NULL;
	}
	recorder->end = &event->next;
	if (event->last_step > recorder->last_checking_step)
		recorder->last_checking_step = event->last_step;
}

static void begin_recorded_step(struct step_recorder *recorder, uint32_t step)
{
	recorder->step = step;
	for (uint32_t i = 0; i < recorder->scenario->client_count && !is_bare_expect(recorder->scenario, step); i++)
		recorder->members_before[i] = latest_members(recorder, i);
}

static void record_observation(void *ctx, const struct world_view *view, const struct observation *seen)
{
	struct step_recorder *recorder = ctx;
	const struct scenario *scenario = recorder->scenario;
	const struct step *step = &scenario->steps[recorder->step];
	const bool is_of_node = seen->node < scenario->node_count,
		   is_of_program = seen->context < scenario->program_count;

	recorder->view = view;
	if (seen->kind == OBSERVE_STEP_BEGIN)
		begin_recorded_step(recorder, seen->step);
	else if (seen->kind == OBSERVE_STEP_END)
		record_step(recorder);
	else if (seen->kind == OBSERVE_CALLBACK)
		keep_event(recorder, seen, EXPECT_CALLBACKS,
			   expected_client(recorder->scenario, seen->client, seen->program_plus_one));
	else if (seen->kind == OBSERVE_REPLY && step->expect.reply.at.line && !recorder->reply &&
		 reply_answers_step(seen, step))
		recorder->reply = seen_reply(recorder, step, seen);
	else if (seen->kind == OBSERVE_NODE_REFUSED && is_of_node)
		keep_event(recorder, seen, EXPECT_REFUSED, seen->node);
	else if ((seen->kind == OBSERVE_NOTICE || (seen->kind == OBSERVE_LOG && scenario->daemons)) && is_of_node)
		keep_event(recorder, seen, EXPECT_LOG, seen->node);
	else if (seen->kind == OBSERVE_PROGRAM_LINE && is_of_program)
		keep_event(recorder, seen, EXPECT_OUTPUT, (uint32_t)seen->context);
	else if (seen->kind == OBSERVE_PROGRAM_STARTED && is_of_program)
		recorder->statuses[seen->context] = 1 + STATUS_RUNNING;
	else if (seen->kind == OBSERVE_PROGRAM_ENDED && is_of_program)
		recorder->statuses[seen->context] = 1 + (uint32_t)seen->number;
}

/* The user's own spelling decides: a corosync.conf has names that a scenario need not use. */
static bool uses_node_names(const struct scenario *scenario, const char *text)
{
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (scenario->nodes[i].called && strstr(text, scenario->nodes[i].called))
			return true;
	return false;
}

uint32_t record_run(struct run *run, uint64_t event_limit, const struct scenario_set *set, struct observed *observed,
		    bool is_example)
{
	const struct scenario *scenario = &set->scenarios[observed->variant];
	struct stage *stage = run_stage(run);
	struct arena arena = {0};
	struct step_recorder recorder = {.maker = {&arena, scenario, uses_node_names(scenario, set->text), true},
					 .scenario = scenario,
					 .judge = &stage->judge,
					 .observed = observed,
					 .is_example = is_example,
					 .end = &recorder.events,
					 .members_before = allocate(scenario->client_count, sizeof(uint64_t)),
					 .statuses = allocate(scenario->program_count, sizeof(uint32_t))};

	observed->run++;
	stage_observe(stage, (struct observer){.ctx = &recorder, .observe = record_observation, .is_passive = true});
	while (world_events(stage->world) <= event_limit && run_advance(run))
		;
	run_end(run);
	arena_free(arena.blocks);
	free(recorder.members_before);
	free(recorder.statuses);
	return recorder.ended_count;
}
