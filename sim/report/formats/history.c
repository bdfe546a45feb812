/*
 * An observation is told in the middle of what a node does, so what came of it is
 * asked for when the next observation comes, and of every node when a step ends.
 */
#include "sim/report/formats/history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/printable.h"
#include "sim/report/formats/checker_events.h"
#include "sim/report/words/program_events.h"
#include "sim/stage/program_account.h"
#include "sim/world/request_event.h"
#include "sim/scenario/track_flags.h"

static void append_event(struct history *history, struct history_event event)
{
	if (history->have_steps_ended) /* stopping the programs is a moment of its own */
		event.step = history->scenario->step_count;
	history->events = doubled(history->events, history->count, sizeof *history->events);
	history->events[history->count++] = event;
}

static void append_history(struct history *history, const struct observation *at, const char *text, size_t size)
{
	append_event(history, (struct history_event){at->time_ns, at->step, at->node, at->client,
						     texts_number(&history->texts, text, size)});
}

uint32_t history_text(struct history *history, char *text)
{
	const uint32_t number = texts_number(&history->texts, text, strlen(text));

	free(text);
	return number;
}

void history_add(struct history *history, uint32_t node, uint32_t text)
{
	append_event(history,
		     (struct history_event){history->touched_ns, history->touched_step, node, UINT32_MAX, text});
}

/* Frees the text, which is printable but for its newlines. NULL: there is no such member. */
static void print_member(FILE *to, const char *key, char *text)
{
	if (!text)
		return;
	fprintf(to, ",\"%s\":\"", key);
	for (const char *at = text; *at; at++) {
		if (strchr("\"\\\n", *at))
			fputc('\\', to);
		fputc(*at == '\n' ? 'n' : *at, to);
	}
	fputc('"', to);
	free(text);
}

void history_print_name(FILE *to, const char *key, const char *name)
{
	print_member(to, key, printable_copy(name));
}

/* The words of the trace: what follows a line's head, up to its brace. NULL: the trace says nothing of it. */
static char *words_of(struct history *history, const struct world_view *view, const struct observation *observation,
		      size_t *size)
{
	struct trace *trace = &history->trace;
	size_t skip;

	trace->size = 0;
	trace_observe(trace, view, observation);
	if (trace->size == 0)
		return NULL;
	skip = trace->head_size + strlen(",");
	*size = trace->size - skip - strlen("}\n");
	return trace->text + skip;
}

/* ---- states of nodes ---- */

/* A getinfo's words without those that are the same at all times, so that nodes in the same state share a text. */
static void tell_state(struct history *history, const struct world_view *view, const struct observation *at,
		       const struct vq_info *info)
{
	static const char before[] = "\"event\":\"state\",", first[] = "\"node_votes\"";
	const struct vq_reply reply = {.error = VQ_OK, .info = *info};
	struct observation told = {
		.kind = OBSERVE_REPLY,
		.node = at->node,
		.client = UINT32_MAX,
		.verb = VERB_GETINFO,
		.number = VQ_OK,
		.reply = &reply,
	};
	size_t size, skip;
	char *words = words_of(history, view, &told, &size), *fields;

	ALWAYS(words != NULL);
	fields = memmem(words, size, first, strlen(first));
	ALWAYS(fields != NULL && (size_t)(fields - words) >= strlen(before));
	skip = (size_t)(fields - words) - strlen(before);
	memcpy(words + skip, before, strlen(before));
	append_history(history, at, words + skip, size - skip);
}

static void ask_state(struct history *history, const struct world_view *view, uint32_t node, uint64_t time_ns,
		      uint32_t step)
{
	const struct observation at = {.time_ns = time_ns, .step = step, .node = node, .client = UINT32_MAX};
	struct vq_info *last = &history->last[node];
	struct vq_info info;

	memset(&info, 0, sizeof info);
	if (view->getinfo(view->world, node, 0, &info) != VQ_OK) {
		last->node_id = 0;
		return;
	}
	if (memcmp(&info, last, sizeof info) == 0)
		return;
	*last = info;
	tell_state(history, view, &at, &info);
}

static void ask_states(struct history *history, const struct world_view *view, const struct observation *observation)
{
	if (history->touched != UINT32_MAX)
		ask_state(history, view, history->touched, history->touched_ns, history->touched_step);
	history->touched = observation->node;
	history->touched_ns = observation->time_ns;
	history->touched_step = observation->step;
	if (observation->kind != OBSERVE_STEP_END && observation->kind != OBSERVE_RUN_END)
		return;
	for (uint32_t node = 0; node < history->scenario->node_count; node++)
		ask_state(history, view, node, observation->time_ns, observation->step);
}

/* ---- who reaches whom ---- */

/* Marks all that can be reached from a node, over others; false when not each of them reaches each directly. */
static bool mark_group(const struct world_view *view, uint32_t node_count, uint32_t first, uint32_t *group,
		       uint32_t *found)
{
	uint64_t pairs = 0, count = 1;

	found[0] = first;
	group[first] = first + 1;
	for (uint64_t done = 0; done < count; done++)
		for (uint32_t other = 0; other < node_count; other++) {
			if (other == found[done] || !view->reaches(view->world, found[done], other))
				continue;
			pairs++;
			if (group[other])
				continue;
			group[other] = first + 1;
			found[count++] = other;
		}
	return pairs == count * (count - 1);
}

static void put_groups(FILE *to, const struct scenario *scenario, const struct world_view *view)
{
	uint32_t *group = allocate(scenario->node_count, sizeof *group);
	uint32_t *found = allocate(scenario->node_count, sizeof *found);
	bool whole = true;

	fputs("\"event\":\"reach\",\"groups\":[", to);
	for (uint32_t first = 0; first < scenario->node_count; first++) {
		if (group[first])
			continue;
		whole = mark_group(view, scenario->node_count, first, group, found) && whole;
		fprintf(to, "%s[%u", first ? "," : "", scenario->nodes[first].nodeid);
		for (uint32_t other = first + 1; other < scenario->node_count; other++)
			if (group[other] == first + 1)
				fprintf(to, ",%u", scenario->nodes[other].nodeid);
		fputc(']', to);
	}
	fprintf(to, "],\"whole\":%d", whole);
	free(group);
	free(found);
}

static void tell_reach(struct history *history, const struct world_view *view, const struct observation *observation)
{
	struct text_stream groups;

	put_groups(text_open(&groups), history->scenario, view);
	(void)text_close(&groups);
	append_history(history, observation, groups.text, groups.size);
	free(groups.text);
}

/* ---- programs ---- */

static const char *untraced_name(const struct observation *event)
{
	if (event->kind == OBSERVE_LOG && LOG_BEGINS_HANDLER(event->number))
		return "signal";
	if (event->kind != OBSERVE_REQUEST)
		return event->kind == OBSERVE_READ ? "read" : "stack";
	return ((const struct request_event *)event->data)->phase == REQUEST_FAILED ? "fault" : "call";
}

static void add_account_event(struct history *history, const struct world_view *view, const struct observation *event)
{
	struct text_stream text;
	FILE *to = text_open(&text);
	size_t size;
	const char *words = words_of(history, view, event, &size);

	ALWAYS(words || trace_omits(event));
	if (words)
		fwrite(words, 1, size, to);
	else
		fprintf(to, "\"event\":\"%s\"", untraced_name(event));
	history_print_name(to, "owner", trace_program_name(history->scenario, account_owner(event)));
	if (event->kind != OBSERVE_PROGRAM_LINE)
		print_member(to, "account", program_event_text(history->scenario, event));
	print_member(to, "stack", program_event_stack(event));
	history_add(history, event->node, history_text(history, text_close(&text)));
}

static void add_signals(struct history *history, const struct observation *observation)
{
	struct observation signal;

	for (uint32_t i = 0; history->judge && i < history->scenario->program_count; i++) {
		struct text_stream text;

		if (!account_signal(history->judge, observation, i, &signal))
			continue;
		(void)fputs("\"event\":\"signal\"", text_open(&text));
		history_print_name(text.file, "owner", trace_program_name(history->scenario, i));
		print_member(text.file, "account", program_event_text(history->scenario, &signal));
		history_add(history, signal.node, history_text(history, text_close(&text)));
	}
}

/* The report can select only a moment that has an event, and a deadline or a check may come while nothing happens. */
static void insert_moment(struct history *history, struct history_moment moment)
{
	const uint64_t time_ns = moment.time_ns;
	const char *name = moment.is_deadline ? "deadline" : "check";
	uint64_t at = history->count;

	while (at && history->events[at - 1].time_ns > time_ns)
		at--;
	if (!at || at == history->count || history->events[at - 1].time_ns == time_ns)
		return;
	history->events = doubled(history->events, history->count, sizeof *history->events);
	memmove(&history->events[at + 1], &history->events[at], (history->count++ - at) * sizeof *history->events);
	history->events[at] = (struct history_event){time_ns, history->events[at - 1].step, UINT32_MAX, UINT32_MAX,
						     history_text(history, text_format("\"event\":\"%s\"", name))};
}

/* ---- all ---- */

static bool is_message(const struct observation *observation)
{
	return observation->kind == OBSERVE_SENT || observation->kind == OBSERVE_DELIVERED ||
	       observation->kind == OBSERVE_TIMER;
}

/* From the first that is left out on none of its kind is kept: there are no gaps. */
static bool is_left_out(struct history *history, const struct observation *observation)
{
	if (is_message(observation)) {
		if (history->messages_end_ns == UINT64_MAX && history->count >= HISTORY_WITH_MESSAGES_MAX)
			history->messages_end_ns = observation->time_ns;
		return history->messages_end_ns != UINT64_MAX;
	}
	if (history->end_ns == UINT64_MAX && history->count >= HISTORY_MAX)
		history->end_ns = observation->time_ns;
	return history->end_ns != UINT64_MAX;
}

/* A trace has no arguments, and its released lines must stay as they are. */
static void add_trackstart(struct history *history, const struct observation *call, const char *words, size_t size)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	fwrite(words, 1, size, to);
	fputs(",\"arguments\":\"", to);
	track_flags_print(call->request->flags, to);
	if (!client_links_libquorum(history->scenario, call->client))
		fprintf(to, ", context %llu", (unsigned long long)call->request->context);
	fputc('"', to);
	(void)text_close(&text);
	append_history(history, call, text.text, text.size);
	free(text.text);
}

static void history_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct history *history = ctx;
	const char *words;
	size_t size;

	if (is_left_out(history, observation))
		return;
	ask_states(history, view, observation);
	if (!is_message(observation))
		checker_events_observe(history->checker, view, observation);
	if (account_owner(observation) != NO_ACCOUNT) {
		add_account_event(history, view, observation);
		return;
	}
	if (observation->program_plus_one) /* its account has the same in another event */
		return;
	if (observation->kind == OBSERVE_REACH) {
		tell_reach(history, view, observation);
		return;
	}
	words = words_of(history, view, observation, &size);
	if (words && observation->kind == OBSERVE_CALL && observation->verb == VERB_TRACKSTART && observation->request)
		add_trackstart(history, observation, words, size);
	else if (words)
		append_history(history, observation, words, size);
	history->have_steps_ended |=
		history->scenario->program_count && is_end_of_steps(history->scenario, observation);
	if (observation->kind == OBSERVE_STEP_BEGIN || is_end_of_steps(history->scenario, observation))
		add_signals(history, observation);
}

static void history_verdict(void *ctx, const struct verdict *verdict)
{
	struct history *history = ctx;

	checker_events_verdict(history->checker, verdict);
	if (!verdict->violated_ns && !verdict->programs[0])
		return;
	history->moments = doubled(history->moments, history->moment_count, sizeof *history->moments);
	history->moments[history->moment_count++] = (struct history_moment){
		verdict_moment_ns(verdict), verdict->violated_ns || verdict->expectation == EXPECTED_PROGRESS};
}

static void history_sample(void *ctx, const struct judge *judge)
{
	struct history *history = ctx;

	history->judge = judge;
	if (history->end_ns == UINT64_MAX)
		checker_events_sample(history->checker, judge);
}

static void *begin_history(const struct scenario *scenario, const void *settings)
{
	struct history *history = allocate(1, sizeof *history);

	(void)settings;
	history->scenario = scenario;
	history->touched = UINT32_MAX;
	history->messages_end_ns = history->end_ns = UINT64_MAX;
	history->last = allocate(scenario->node_count + 1, sizeof *history->last);
	history->checker = checker_events_new(history);
	trace_init(&history->trace, scenario, true, true, false);
	return history;
}

bool history_is_whole(const struct history *history, char *what, size_t size)
{
	bool all = history->end_ns != UINT64_MAX;
	uint64_t end_ns = all ? history->end_ns : history->messages_end_ns;

	if (end_ns == UINT64_MAX)
		return true;
	snprintf(what, size, "the run is too long, so %s after %llu.%06llu s are omitted",
		 all ? "all events" : "messages between nodes", (unsigned long long)(end_ns / 1000000000u),
		 (unsigned long long)(end_ns % 1000000000u / 1000u));
	return false;
}

static void *end_history(void *ctx)
{
	struct history *history = ctx;

	for (uint32_t i = 0; i < history->moment_count; i++)
		insert_moment(history, history->moments[i]);
	return history;
}

static void free_history(void *left)
{
	struct history *history = left;

	checker_events_free(history->checker);
	free(history->events);
	free(history->moments);
	free(history->last);
	texts_free(&history->texts);
	trace_free(&history->trace);
	free(history);
}

const struct watcher history_watcher = {.sees = SEES_MESSAGES,
					.begin = begin_history,
					.observe = history_observe,
					.judged = history_verdict,
					.sample = history_sample,
					.end = end_history,
					.free = free_history};
