#include "sim/programs/instrumented/sanitizer_report.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/programs/instrumented/symbolizer.h"

#define UBSAN_ERROR ": runtime error: "
#define TSAN_WARNING "WARNING: ThreadSanitizer: "
#define FRAMES_MAX 8u
#define ORIGIN_FRAMES_MAX 2u
#define ORIGINS_MAX 2u
#define HEX_DIGITS "0123456789abcdef"
#define ADDRESS_DIGITS_MIN 6u

struct stack_frame {
	char function[96]; /* "": not known */
	char location[96]; /* FILE:LINE, or MODULE+OFFSET */
	bool is_own; /* in the program's sources, not in a system header or a library without debug information */
};

struct call_stack {
	const char *event; /* such as "freed"; NULL for the stack of the error */
	uint32_t count, capacity;
	bool has_main;
	struct stack_frame frames[FRAMES_MAX];
};

struct parsed_report {
	const char *program;
	bool is_ubsan, is_tsan;
	char kind[64], detail[200];
	char location[96]; /* UBSan knows it without debug information */
	struct call_stack stacks[1 + ORIGINS_MAX];
	uint32_t stack_count;
	struct call_stack *current; /* NULL: frames are skipped */
};

static bool starts_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

static bool starts_with_any(const char *text, const char *const *prefixes)
{
	while (*prefixes && !starts_with(text, *prefixes))
		prefixes++;
	return *prefixes != NULL;
}

bool sanitizer_report_begins(const char *line)
{
	return strstr(line, UBSAN_ERROR) || strstr(line, "ERROR: AddressSanitizer: ") ||
	       strstr(line, "ERROR: UndefinedBehaviorSanitizer: ") || strstr(line, TSAN_WARNING) ||
	       strstr(line, "ERROR: ThreadSanitizer: ");
}

char *sanitizer_scrub(const char *line)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (starts_with(line, "==") && strstr(line + 2, "=="))
		line = strstr(line + 2, "==") + 2;
	while (*line) {
		size_t digits = starts_with(line, "0x") ? strspn(line + 2, HEX_DIGITS) : 0;

		if (digits >= ADDRESS_DIGITS_MIN) {
			fputs("ADDRESS", to);
			line += 2 + digits;
		} else {
			fputc(*line++, to);
		}
	}
	return text_close(&stream);
}

/* ---- frames ---- */

/* A static runtime is part of the executable. Its interceptors have the names of libc's functions, and no lines. */
static bool is_runtime_function(const char *function, const char *source, bool has_line)
{
	static const char *const prefixes[] = {
		"__asan",         "__ubsan",       "__tsan",       "__sanitizer",     "__interceptor",
		"___interceptor", "printf_common", "operator new", "operator delete", NULL};
	static const char *const names[] = {"_start", "malloc", "calloc", "realloc", "free", "strdup", NULL};

	return starts_with_any(function, prefixes) || (!has_line && text_is_in(function, names)) ||
	       strstr(source, "compiler-rt/") || strstr(source, "libsanitizer/");
}

static void add_frame(struct call_stack *stack, const char *function, char *source, const char *module,
		      uint64_t offset)
{
	const bool has_line = trim_source_line(source);
	struct stack_frame *frame;

	if (stack->count == stack->capacity || is_runtime_function(function, source, has_line))
		return;
	frame = &stack->frames[stack->count++];
	frame->is_own = has_line && !starts_with(source, "/usr/include/");
	(void)snprintf(frame->function, sizeof frame->function, "%s", starts_with(function, "??") ? "" : function);
	if (has_line)
		(void)snprintf(frame->location, sizeof frame->location, "%s", basename(source));
	else
		(void)snprintf(frame->location, sizeof frame->location, "%.70s+0x%" PRIx64, basename(module), offset);
	stack->has_main |= strcmp(function, "main") == 0;
}

/* "#NUMBER OFFSET MODULE" */
static void parse_frame(struct call_stack *stack, const char *line)
{
	char *module, *symbols, *rest;
	const uint64_t offset = strtoull(line + strcspn(line, " "), &module, 16);

	module += *module == ' ';
	if (*module != '/' && *module != '.')
		return;
	if (stack->count == stack->capacity || stack->has_main || is_runtime_module(module))
		return;
	rest = symbols = symbolize(module, offset);
	for (const char *function; (function = strsep(&rest, "\n")) && rest;)
		add_frame(stack, function, strsep(&rest, "\n"), module, offset);
	free(symbols);
}

/* ---- the other lines ---- */

static void add_detail(struct parsed_report *report, const char *text, size_t size)
{
	char *part = text_format("%.*s", (int)size, text), *scrubbed = sanitizer_scrub(part);
	size_t used = strlen(report->detail);

	(void)snprintf(report->detail + used, sizeof report->detail - used, "%s%s", used ? ", " : "", scrubbed);
	free(scrubbed);
	free(part);
}

/* "FILE:LINE:COLUMN: runtime error: MESSAGE" */
static void parse_ubsan_error(struct parsed_report *report, char *line)
{
	char *error = strstr(line, UBSAN_ERROR), *colon;
	const char *message = error + strlen(UBSAN_ERROR), *name;

	add_detail(report, message, strlen(message));
	*error = '\0';
	name = basename(line);
	colon = strchr(name, ':');
	if (colon && isdigit((unsigned char)colon[1]))
		(void)snprintf(report->location, sizeof report->location, "%.*s",
			       (int)(colon + 1 + strspn(colon + 1, "0123456789") - name), name);
}

static void begin_origin(struct parsed_report *report, const char *event)
{
	if (report->stack_count > ORIGINS_MAX)
		return;
	report->current = &report->stacks[report->stack_count++];
	*report->current = (struct call_stack){.event = event, .capacity = FRAMES_MAX / 2};
}

static void parse_description(struct parsed_report *report, const char *line)
{
	const char *at;

	if ((starts_with(line, "READ of size") || starts_with(line, "WRITE of size")) && (at = strstr(line, " at ")))
		add_detail(report, line, (size_t)(at - line));
	else if (starts_with(line, "0x") && (at = strstr(line, " is located ")))
		add_detail(report, at + strlen(" is located "),
			   strstr(at, " defined in")
				   ? (size_t)(strstr(at, " defined in") - at) - strlen(" is located ")
				   : strcspn(at + strlen(" is located "), "[") - 1);
	else if ((at = strstr(line, "caused by a ")) && strstr(at, " memory access"))
		add_detail(report, at + strlen("caused by a "), strcspn(at + strlen("caused by a "), "."));
	else if (strstr(line, "points to the zero page"))
		add_detail(report, "through a null pointer", strlen("through a null pointer"));
	else if (strstr(line, "<== Memory access") && (at = strchr(line, '\''))) /* the variable on the stack */
		add_detail(report, at, (size_t)(strstr(line, " <== ") > at ? strstr(line, " <== ") - at : 0));
	else if (starts_with(line, "  Previous "))
		begin_origin(report,
			     strstr(line, "write of size") ? "written by another thread" : "read by another thread");
	else if ((starts_with(line, "  Write of size") || starts_with(line, "  Read of size")) &&
		 (at = strstr(line, " at ")))
		add_detail(report, line + 2, (size_t)(at - line) - 2);
	else if (starts_with(line, "freed by thread"))
		begin_origin(report, "freed");
	else if (strstr(line, "allocated by thread"))
		begin_origin(report, "allocated");
}

static void parse_line(struct parsed_report *report, char *line)
{
	if (*line == '#') {
		if (report->current)
			parse_frame(report->current, line);
	} else if (starts_with(line, SANITIZER_SUMMARY)) {
		const char *kind = strstr(line + strlen(SANITIZER_SUMMARY), ": ");

		kind = kind ? kind + 2 : "error";
		report->is_ubsan = starts_with(line, SANITIZER_SUMMARY "Undefined");
		report->is_tsan = starts_with(line, SANITIZER_SUMMARY "Thread");
		if (!*report->kind)
			(void)snprintf(report->kind, sizeof report->kind, "%.*s", (int)strcspn(kind, " :"), kind);
	} else if (starts_with(line, TSAN_WARNING)) { /* "data race (pid=2)" */
		line += strlen(TSAN_WARNING);
		(void)snprintf(report->kind, sizeof report->kind, "%.*s", (int)strcspn(line, "(") - 1, line);
	} else if (strstr(line, UBSAN_ERROR)) {
		parse_ubsan_error(report, line);
	} else if (!*line && report->current && report->current->count) {
		report->current = NULL;
	} else {
		parse_description(report, line);
	}
}

/* ---- the result ---- */

/* The first frame in the program's own sources, or else the first frame. */
static uint32_t top_frame(const struct call_stack *stack)
{
	for (uint32_t i = 0; i < stack->count; i++)
		if (stack->frames[i].is_own)
			return i;
	return 0;
}

static void write_frame(FILE *to, const char *function, const char *location)
{
	fprintf(to, "%s%s%s", function, *function ? " at " : "", location);
}

static char *format_place(const struct parsed_report *report)
{
	const struct stack_frame *top = &report->stacks[0].frames[top_frame(&report->stacks[0])];
	const char *location = *report->location ? report->location : top->location;

	if (!*top->function && !*location)
		return text_format("%s in %s", report->kind, report->program);
	return text_format("%s%s%s%s%s", report->kind, *top->function ? " in " : "", top->function,
			   *location ? " at " : "", location);
}

static void write_origin(FILE *to, const struct call_stack *stack)
{
	const uint32_t top = top_frame(stack);

	for (uint32_t i = top; i < stack->count && i < top + ORIGIN_FRAMES_MAX; i++) {
		if (i == top)
			fprintf(to, LOG_PART_SEPARATOR "%s in ", stack->event);
		else
			fputs(", called from ", to);
		write_frame(to, stack->frames[i].function, stack->frames[i].location);
	}
}

static char *format_report(const struct parsed_report *report, const char *place)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fprintf(to, "%s" LOG_PART_SEPARATOR "%s%sin the program %s", place, report->detail,
		*report->detail ? ", " : "", report->program);
	for (uint32_t i = 0; i < report->stacks[0].count; i++) {
		fprintf(to, LOG_PART_SEPARATOR "#%u ", i);
		write_frame(to, report->stacks[0].frames[i].function, report->stacks[0].frames[i].location);
	}
	for (uint32_t i = 1; i < report->stack_count; i++)
		write_origin(to, &report->stacks[i]);
	return text_close(&stream);
}

char *sanitizer_report_rewrite(struct incoming *input, struct texts *places)
{
	struct parsed_report report = {.stacks[0].capacity = FRAMES_MAX, .stack_count = 1};
	char *raw = text_format("%.*s", (int)input->size, (const char *)input->data), *rest = raw, *place, *text;
	const uint32_t known = places->count;

	report.current = &report.stacks[0];
	report.program = strsep(&rest, "\n");
	while (rest)
		parse_line(&report, strsep(&rest, "\n"));
	place = format_place(&report);
	text = format_report(&report, place);
	if (texts_number(places, place, strlen(place)) < known)
		input->is_notable |= LOG_REPEATED;
	if (report.is_ubsan)
		input->is_notable |= LOG_UBSAN;
	if (report.is_tsan)
		input->is_notable |= LOG_TSAN;
	input->data = text;
	input->size = strlen(text);
	free(place);
	free(raw);
	return text;
}
