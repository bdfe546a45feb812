#include "sim/programs/instance_activity.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/log_files.h"
#include "sim/programs/program_log.h"
#include "sim/world/program_event.h"

#define RUNNING_CLOCK_TOLERANCE_NS (100 * SCENARIO_MS) /* between the two copies of a line */
#define STANDARD_ERROR 1u

struct batch_item {
	char *text;
	size_t size;
	uint32_t flags; /* of an event; 0: it is a line */
	uint32_t stream;
	struct line_origin origin;
	bool has_copy; /* on standard error and in a message */
};

void activity_distribute(struct backend *backend)
{
	struct process_report report;

	for (uint32_t i = 0; i < backend->scenario->program_count && !backend->engine->intercepts_calls; i++)
		processes_report_vanished(&backend->programs[i]);
	while (report_ring_pop(backend->engine->reports, &report)) {
		struct instance_activity *activity;

		if (report.program >= backend->scenario->program_count)
			continue;
		activity = &backend->programs[report.program].activity;
		activity->reports = doubled(activity->reports, activity->report_count, sizeof report);
		activity->reports[activity->report_count++] = report;
	}
}

/* ---- collecting ---- */

static void add_item(struct instance_activity *activity, struct batch_item item)
{
	activity->items = doubled(activity->items, activity->item_count, sizeof item);
	activity->items[activity->item_count++] = item;
}

void activity_add_event(struct backend_program *program, uint32_t process, uint32_t flags, char *text)
{
	add_item(&program->activity, (struct batch_item){.text = text, .flags = flags, .origin.process = process});
}

/* Some runtimes handle faults all the time, so a handler is an event only if it prints. A relayed line may be older. */
static void announce_handler(struct backend_program *program)
{
	struct instance_activity *activity = &program->activity;

	if (!activity->handled_signal || !activity->origin.is_reported || activity->origin.is_relayed ||
	    activity->origin.process != activity->handler_process)
		return;
	activity_add_event(program, activity->handler_process, LOG_HANDLED,
			   text_format("%u is the signal whose handler runs", activity->handled_signal));
	activity->handled_signal = 0;
}

void activity_add_line(void *ctx, uint32_t stream, const char *line, size_t size)
{
	struct backend_program *program = ctx;

	announce_handler(program);
	if (backend_count_output(program, size))
		add_item(&program->activity, (struct batch_item){.text = memcpy(allocate(1, size + 1), line, size),
								 .size = size,
								 .stream = stream,
								 .origin = program->activity.origin});
}

/* Those of earlier starts come first. */
static struct process *pipes_of(struct backend_program *program, uint32_t number)
{
	return number < program->earlier_count ? &program->earlier[number] : &program->process;
}

static bool read_reported(struct backend_program *program, const struct process_report *report)
{
	bool has_read;

	if (report->action != ACTION_FINDS_OUTPUT)
		program->activity.origin = processes_find_origin(program, report->pid);
	if (report->action == ACTION_HANDLES) {
		program->activity.handler_process = program->activity.origin.process;
		program->activity.handled_signal = report->value;
	}
	has_read = report->action == ACTION_LOGS && program->log && program_log_receive(program->log);
	has_read |=
		report->action == ACTION_SPOOLS && log_files_receive(program->log_files, activity_add_line, program);
	for (uint32_t i = 0; report->action < ACTION_SPOOLS && i <= program->earlier_count; i++)
		has_read |= process_read_level(pipes_of(program, i), report->output, report->value, activity_add_line,
					       program);
	program->activity.origin = (struct line_origin){0};
	return has_read;
}

static bool read_unreported(struct backend_program *program)
{
	bool has_read = false;

	for (uint32_t i = 0; i <= program->earlier_count; i++) {
		struct process *pipes = pipes_of(program, i);

		has_read |= process_read(pipes, activity_add_line, program);
		if (!pipes->pid && !process_has_output(pipes))
			process_close_output(pipes, activity_add_line, program);
	}
	while (program->log && program_log_receive(program->log))
		has_read = true;
	while (log_files_receive(program->log_files, activity_add_line, program))
		has_read = true;
	return has_read;
}

/* ---- emitting ---- */

static void pair_copies(struct batch_item *items, const struct batch_item *end)
{
	for (struct batch_item *message = items; message < end; message++)
		for (struct batch_item *line = items;
		     message->stream == STREAM_OF_MESSAGES && !message->has_copy && line < end; line++)
			if (line->stream == STANDARD_ERROR && !line->has_copy &&
			    line_is_copy_of_message(line->text, message->text))
				line->has_copy = message->has_copy = true;
}

/* Of two copies in one batch, that on standard error counts: it may have more text. */
static bool is_second_copy(const struct backend_program *program, const struct batch_item *line)
{
	const struct engine *engine = program->backend->engine;
	const bool is_message = line->stream == STREAM_OF_MESSAGES;

	if (line->has_copy)
		return is_message;
	return (is_message || line->stream == STANDARD_ERROR) && program->log &&
	       program_log_has_had(program->log, line->text, is_message, engine_now_ns(engine),
				   engine->clock_runs ? RUNNING_CLOCK_TOLERANCE_NS : 0);
}

static void emit_item(const struct backend_program *program, const struct batch_item *item)
{
	const uint32_t index = (uint32_t)(program - program->backend->programs);

	/* The other output of `votesim exec` goes straight to the terminal. */
	if (item->stream == STREAM_OF_MESSAGES && index == program->backend->plan.foreground_program)
		(void)dprintf(STDERR_FILENO, "%s\n", item->text);
	backend_emit(program->backend,
		     &(struct incoming){.kind = item->flags ? IN_LOG : IN_LINE,
					.node = program->node,
					.program = index,
					.process = item->origin.process,
					.number = item->flags ? item->flags : 1u + (item->stream > 0),
					.data = item->text,
					.size = item->flags ? strlen(item->text) : item->size});
}

/*
 * The order of a batch is not known if
 *
 * 1. it has lines without a report, and lines of another stream; or
 * 2. a process has written some lines through a pipe, and others past it.
 */
static void emit_batch(struct backend_program *program)
{
	struct instance_activity *activity = &program->activity;
	uint64_t writers[2] = {0}; /* by is_relayed: a bit for each process */
	uint32_t streams = 0, lines = 0;
	bool has_unreported = false;
	char text[64];

	pair_copies(activity->items, activity->items + activity->item_count);
	for (struct batch_item *item = activity->items; item < activity->items + activity->item_count; item++) {
		const bool is_line = !item->flags && !is_second_copy(program, item);

		if (item->flags || is_line)
			emit_item(program, item);
		free(item->text);
		if (!is_line)
			continue;
		lines++;
		streams |= 1u << item->stream;
		has_unreported |= !item->origin.is_reported;
		writers[item->origin.is_relayed] |= UINT64_C(1) << item->origin.process;
	}
	free(activity->items);
	activity->items = NULL;
	activity->item_count = 0;
	if (!(has_unreported && streams & (streams - 1)) && !(writers[0] & writers[1]))
		return;
	(void)snprintf(text, sizeof text, "the last %u lines have no known order", lines);
	backend_emit_log(program, LOG_UNORDERED, text);
}

bool activity_collect(struct backend_program *program)
{
	struct instance_activity *activity = &program->activity;
	const bool clock_runs = program->backend->engine->clock_runs;
	bool has_read =
		clock_runs && read_unreported(program); /* no output is reported then, and it precedes an exit */

	for (uint32_t i = 0; i < activity->report_count; i++)
		if (activity->reports[i].action <= ACTION_LOGS)
			has_read |= read_reported(program, &activity->reports[i]);
		else
			processes_apply_report(program, &activity->reports[i]);
	free(activity->reports);
	activity->reports = NULL;
	activity->report_count = 0;
	if (has_read || !clock_runs) /* a running program may have written to one stream while another was read */
		has_read |= read_unreported(program);
	if (activity->item_count)
		emit_batch(program);
	return has_read;
}
