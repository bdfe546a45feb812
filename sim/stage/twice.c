#include "sim/stage/twice.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/stage/result_counts.h"

#define SHOWN_BYTES 400u   /* of an event */
#define CONTEXT_BYTES 100u /* before the difference, if the event is longer */

/* ---- the events of one run ---- */

struct logged_event {
	size_t start, size; /* of its line in the trace */
	uint64_t text_hash; /* the line may have only the beginning of a text */
	uint64_t time_ns;
	uint32_t step, node;
};

struct event_log {
	struct trace trace;
	struct logged_event *events;
	size_t count;
};

static void *begin_log(const struct scenario *scenario, const void *)
{
	struct event_log *log = allocate(1, sizeof *log);

	trace_init(&log->trace, scenario, true, true, false);
	return log;
}

static void log_event(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct event_log *log = ctx;
	const size_t start = log->trace.size;

	trace_observe(&log->trace, view, observation);
	if (log->trace.size == start)
		return;
	log->events = doubled(log->events, log->count, sizeof *log->events);
	log->events[log->count++] = (struct logged_event){
		.start = start,
		.size = log->trace.size - start - 1,
		.text_hash = observation->text ? XXH3_64bits(observation->text, strlen(observation->text)) : 0,
		.time_ns = observation->time_ns,
		.step = observation->step,
		.node = observation->node,
	};
}

static void *end_log(void *ctx)
{
	return ctx;
}

static void free_log(void *left)
{
	struct event_log *log = left;

	trace_free(&log->trace);
	free(log->events);
	free(log);
}

static const struct watcher log_watcher = {
	.sees = SEES_MESSAGES, .begin = begin_log, .observe = log_event, .end = end_log, .free = free_log};

/* ---- the comparison ---- */

static const char *line_of(const struct event_log *log, size_t index)
{
	return log->trace.text + log->events[index].start;
}

/* The number of equal bytes with which both lines begin. */
static size_t common_bytes(const struct event_log *first, const struct event_log *second, size_t index)
{
	size_t count = 0;

	while (index < first->count && index < second->count && count < first->events[index].size &&
	       count < second->events[index].size && line_of(first, index)[count] == line_of(second, index)[count])
		count++;
	return count;
}

static bool is_same_event(const struct event_log *first, const struct event_log *second, size_t index)
{
	const struct logged_event *one = &first->events[index], *other = &second->events[index];

	return one->size == other->size && one->text_hash == other->text_hash &&
	       memcmp(line_of(first, index), line_of(second, index), one->size) == 0;
}

static bool continues_character(char byte)
{
	return ((unsigned char)byte & 0xc0) == 0x80;
}

/* Appends the event, or its part around the byte `difference`. */
static void append_event(char text[512], const struct event_log *log, size_t index, size_t difference)
{
	const size_t used = strlen(text), size = index < log->count ? log->events[index].size : 0;
	const char *line = size ? line_of(log, index) : "";
	size_t from = difference + CONTEXT_BYTES > SHOWN_BYTES ? difference - CONTEXT_BYTES : 0;
	size_t to = size - from > SHOWN_BYTES ? from + SHOWN_BYTES : size;

	while (from && continues_character(line[from]))
		from--;
	while (to < size && continues_character(line[to]))
		to--;
	(void)snprintf(text + used, 512 - used, "%s%.*s%s%s", from ? "..." : "", (int)(to - from), line + from,
		       to < size ? "..." : "", size ? "" : "none, that run had ended");
}

static void describe_difference(struct verdict *verdict, const struct scenario *scenario,
				const struct event_log *first, const struct event_log *second, size_t index)
{
	const struct logged_event *event = index < first->count ? &first->events[index] : &second->events[index];
	const size_t difference = common_bytes(first, second, index);

	verdict->time_ns = event->time_ns;
	verdict->node = event->node;
	if (event->step < scenario->step_count) {
		verdict->step = event->step;
		verdict->at = scenario->steps[event->step].at;
	}
	(void)snprintf(verdict->expected, sizeof verdict->expected,
		       "event %zu as in the first run (--twice): ", index + 1);
	(void)snprintf(verdict->came, sizeof verdict->came, "in the second run: ");
	append_event(verdict->expected, first, index, difference);
	append_event(verdict->came, second, index, difference);
	if (index < first->count && difference == first->events[index].size)
		(void)snprintf(verdict->why, sizeof verdict->why, "the texts differ after their first %u bytes",
			       TRACE_TEXT_MAX);
}

/* False: the runs are the same. */
static bool find_difference(const struct run_result *one, const struct run_result *other, struct verdict *verdict)
{
	const struct event_log *first = run_left(one, &log_watcher), *second = run_left(other, &log_watcher);
	size_t index = 0;

	while (index < first->count && index < second->count && is_same_event(first, second, index))
		index++;
	if (index < first->count || index < second->count) {
		describe_difference(verdict, one->scenario, first, second, index);
		return true;
	}
	(void)snprintf(verdict->expected, sizeof verdict->expected,
		       "the hash of all events as in the first run (--twice): %s", one->events_hash);
	(void)snprintf(verdict->came, sizeof verdict->came, "in the second run: %s", other->events_hash);
	return strcmp(one->events_hash, other->events_hash) != 0;
}

/* ---- the two runs ---- */

static bool is_complete(const struct run_result *result)
{
	return !result->not_executed && !result->interrupted;
}

/* Nothing was compared, so the first run must not pass either. */
static void inherit_error(struct run_result *result, const struct run_result *second)
{
	free(result->words);
	result->words = text_format("in the second run (--twice): %s", second->stuck);
	result->stuck = result->words;
	run_result_count_stuck(result);
	result->stuck_step = second->stuck_step;
	result->not_executed = second->not_executed;
	result->interrupted = second->interrupted;
}

static void blame_host(const struct scenario *scenario, const struct run_programs *programs, struct verdict *verdict)
{
	const char *cause = scenario_has_programs(scenario) && programs && programs->why_runs_differ
				    ? programs->why_runs_differ()
				    : NULL;

	if (cause)
		(void)snprintf(verdict->why, sizeof verdict->why, "%s", cause);
}

static void run_again(const struct run_options *first_options, struct run_result *result)
{
	struct run_options options = *first_options;
	struct verdict verdict = verdict_of_scenario(result->scenario->at, 0);
	struct run_result second;

	options.trace = false;
	options.is_repetition = true;
	options.tries_choices = false;
	memset(options.watchers, 0, sizeof options.watchers);
	run_watch(&options, &log_watcher, NULL);
	run_scenario(result->scenario, &options, &second);
	if (!is_complete(&second)) {
		inherit_error(result, &second);
	} else if (find_difference(result, &second, &verdict)) {
		blame_host(result->scenario, options.programs, &verdict);
		run_result_add(result, &verdict);
	}
	run_result_free(&second);
}

void run_scenario_twice(const struct scenario *scenario, const struct run_options *options, struct run_result *result)
{
	struct run_options first = *options;

	first.hash_events = true;
	run_watch(&first, &log_watcher, NULL);
	run_scenario(scenario, &first, result);
	result->twice = true;
	if (is_complete(result))
		run_again(&first, result);
	for (uint32_t i = 0; i < RUN_WATCHERS_MAX; i++) /* reports keep the result until all runs have ended */
		if (result->left[i].watcher == &log_watcher) {
			free_log(result->left[i].what);
			result->left[i] = (struct run_left){0};
		}
}
