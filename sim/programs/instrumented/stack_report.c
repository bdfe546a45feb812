#include "sim/programs/instrumented/stack_report.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/living_thread.h"
#include "sim/programs/instrumented/debugger.h"
#include "sim/programs/instrumented/symbolizer.h"
#include "sim/programs/instrumented/unwinder.h"
#include "sim/world/log_flags.h"

#define STACK_FRAMES_MAX 8u
#define LATER_FRAMES_MAX 3u /* of the other threads of a hanging request */
#define THREAD_GROUPS_MAX 2u

struct taken_stack {
	FILE *to;
	bool may_be_in_handler, is_in_wrapper; /* of a signal handler, in the library of an engine */
	char *runtime_frame; /* the outermost of the C library's frames since the last of the program */
	char function[200];  /* the innermost one outside the system's libraries and any signal handler */
};

static bool is_system_library(const char *module)
{
	return strncmp(module, "/usr/lib", strlen("/usr/lib")) == 0 || strncmp(module, "/lib", strlen("/lib")) == 0;
}

/* Of the C library, only the function that the program has called is of interest: abort(), but not raise(). */
static void take_frame(void *ctx, const struct unwound_frame *frame)
{
	struct taken_stack *stack = ctx;
	char *line = text_format("\n#%" PRIx64 " %.*s %s", frame->offset, (int)strcspn(frame->symbol, " @\n"),
				 frame->symbol, frame->module);

	if (is_runtime_module(frame->module)) {
		stack->is_in_wrapper |=
			stack->may_be_in_handler && (strcmp(basename(frame->module), "turns.so") == 0 ||
						     strstr(frame->symbol, "call_crash_handler"));
		free(stack->runtime_frame);
		stack->runtime_frame = strcmp(basename(frame->module), "turns.so") == 0 ? NULL : text_copy(line);
	} else {
		if (stack->is_in_wrapper) {
			(void)fputs("\n" LOG_HANDLER_PART, stack->to);
			*stack->function = '\0';
		}
		stack->may_be_in_handler =
			strncmp(basename(frame->module), "libqb.", strlen("libqb.")) != 0; /* turns.so wraps it */
		stack->is_in_wrapper = false;
		(void)fprintf(stack->to, "%s%s", stack->runtime_frame ? stack->runtime_frame : "", line);
		free(stack->runtime_frame);
		stack->runtime_frame = NULL;
		if (!*stack->function && !is_system_library(frame->module))
			(void)snprintf(stack->function, sizeof stack->function, "%s", frame->symbol);
	}
	free(line);
}

static void take_thread(struct taken_stack *stack, FILE *to, pid_t thread)
{
	char why[200];

	*stack = (struct taken_stack){.to = to};
	if (!unwind_thread(thread, take_frame, stack, why, sizeof why))
		(void)fprintf(to, "\nnot available: %s", why);
	free(stack->runtime_frame);
}

char *stack_report_take(pid_t process, pid_t thread, const char *what, bool adds_main, bool starts_debugger)
{
	struct text_stream text;
	struct taken_stack stack;

	(void)fputs(what, text_open(&text));
	if (adds_main && thread != process && living_thread_of(process) == process) {
		take_thread(&stack, text.file, process);
		(void)fputs("\n" LOG_THREAD_PART, text.file);
	}
	take_thread(&stack, text.file, thread);
	if (starts_debugger)
		debugger_attach(process, thread, stack.function);
	return text_close(&text);
}

struct thread_group { /* with equal stacks */
	struct program_thread first;
	struct taken_stack stack;
	char *frames;
	uint32_t count;
};

static struct thread_group begin_group(struct program_thread thread)
{
	struct thread_group group = {thread, .count = 1};
	struct text_stream text;

	take_thread(&group.stack, text_open(&text), thread.tid);
	group.frames = text_close(&text);
	return group;
}

/* NULL: there is none. */
static struct thread_group *find_group(struct thread_group *groups, size_t count, const char *frames)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(groups[i].frames, frames) == 0)
			return &groups[i];
	return NULL;
}

/* A thread that runs only the system's libraries, such as libqb's logger, is idle. */
static size_t group_threads(const struct program_thread *threads, size_t count, struct thread_group *groups)
{
	size_t group_count = 0;

	for (size_t i = 0; i < count; i++) {
		const struct thread_group group = begin_group(threads[i]);
		struct thread_group *equal = find_group(groups, group_count, group.frames);

		if (equal)
			equal->count++;
		if (!equal && *group.stack.function && group_count < THREAD_GROUPS_MAX)
			groups[group_count++] = group;
		else
			free(group.frames);
	}
	return group_count;
}

char *stack_report_take_waiting(const struct program_thread *waiting, size_t count, struct program_thread busiest,
				bool starts_debugger)
{
	struct thread_group groups[THREAD_GROUPS_MAX], last;
	const size_t group_count = group_threads(waiting, count, groups);
	struct text_stream text;

	if (!group_count)
		return stack_report_take(busiest.pid, busiest.tid, "hangs", true, starts_debugger);
	(void)fputs("hangs", text_open(&text));
	for (size_t i = 0; i < group_count; i++) {
		if (groups[i].count > 1)
			(void)fprintf(text.file, "\n%u %swaiting threads:", groups[i].count, i ? "other " : "");
		else if (i)
			(void)fputs("\nanother waiting thread:", text.file);
		(void)fputs(groups[i].frames, text.file);
	}
	last = begin_group(busiest);
	if (!find_group(groups, group_count, last.frames))
		(void)fprintf(text.file, "\nthe %s thread:%s", busiest.tid == busiest.pid ? "main" : "busiest",
			      last.frames);
	free(last.frames);
	if (starts_debugger)
		debugger_attach(groups->first.pid, groups->first.tid, groups->stack.function);
	for (size_t i = 0; i < group_count; i++)
		free(groups[i].frames);
	return text_close(&text);
}

struct printed_stack {
	FILE *to;
	uint32_t count, limit;
	bool is_complete, has_lines;
};

/* source: FILE:LINE, or NULL. */
static void print_frame(struct printed_stack *stack, const char *function, const char *source,
			const struct unwound_frame *frame)
{
	(void)fprintf(stack->to, LOG_PART_SEPARATOR "#%u ", stack->count++);
	if (source)
		(void)fprintf(stack->to, "%.200s at %s", function, basename(source));
	else if (*function)
		(void)fprintf(stack->to, "%.200s (%s)", function, basename(frame->module));
	else
		(void)fprintf(stack->to, "%s+0x%" PRIx64, basename(frame->module), frame->offset);
	stack->has_lines |= source != NULL;
	stack->is_complete = stack->count == stack->limit || strcmp(function, "main") == 0;
}

/* One frame can stand for several inlined functions. */
static void print_functions(struct printed_stack *stack, char *line)
{
	struct unwound_frame frame = {.offset = strtoull(strsep(&line, " ") + 1, NULL, 16)};
	char *symbols, *rest;

	frame.symbol = strsep(&line, " ");
	frame.module = line;
	if (!frame.module) /* the rest of a path with a newline */
		return;
	rest = symbols = symbolize(frame.module, frame.offset);
	for (const char *function; !stack->is_complete && (function = strsep(&rest, "\n")) && rest;) {
		char *source = strsep(&rest, "\n");

		print_frame(stack, *function == '?' ? frame.symbol : function,
			    trim_source_line(source) ? source : NULL, &frame);
	}
	free(symbols);
}

char *stack_report_symbolize(const char *taken)
{
	struct text_stream text;
	struct printed_stack stack = {.to = text_open(&text), .limit = STACK_FRAMES_MAX};
	char *lines = text_copy(taken), *rest = lines;

	(void)fputs(strsep(&rest, "\n"), stack.to);
	while (rest) {
		char *line = strsep(&rest, "\n");

		if (stack.count && *line != '#' && *line && line[strlen(line) - 1] == ':') /* the next thread */
			stack = (struct printed_stack){
				stack.to, .has_lines = stack.has_lines,
				.limit = strcmp(line, LOG_THREAD_PART) == 0 ? STACK_FRAMES_MAX : LATER_FRAMES_MAX};
		if (stack.is_complete)
			continue;
		if (*line == '#')
			print_functions(&stack, line);
		else
			(void)fprintf(stack.to, LOG_PART_SEPARATOR "%s", line);
	}
	if (stack.count && !stack.has_lines)
		(void)fprintf(stack.to, LOG_PART_SEPARATOR "for files and lines, %s",
			      symbolizer_is_installed() ? "build the program with -g, and do not strip it"
							: "install binutils, which has addr2line");
	free(lines);
	return text_close(&text);
}
