/* Telling what is wrong in a file. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/mistake.h"
#include "sim/base/printable.h"

bool attempt(struct reading *reading, void (*part)(void *context), void *context)
{
	struct escape here;

	here.outer = reading->escape;
	reading->escape = &here;
	if (setjmp(here.jump) != 0) {
		reading->escape = here.outer;
		return false;
	}
	part(context);
	reading->escape = here.outer;
	return true;
}

void mistake_follows(struct reading *reading)
{
	ALWAYS(reading->failed);
	longjmp(reading->escape->jump, 1);
}

static bool is_before(struct position a, struct position b)
{
	if (position_file(a) != position_file(b))
		return position_file(a) < position_file(b);
	return a.line != b.line ? a.line < b.line : a.column < b.column;
}

const char *reading_path_at(const struct reading *reading, struct position at)
{
	return position_file(at) ? reading->bases[position_file(at) - 1] : reading->path;
}

static void write_message(const struct reading *reading, char *to, size_t room, struct position at,
			  const char *format, va_list arguments)
{
	const char *path = reading_path_at(reading, at);
	size_t used = 0;
	int n;

	if (at.line == 0)
		n = snprintf(to, room, "%s: ", path);
	else if (position_column(at) == 0)
		n = snprintf(to, room, "%s:%u: ", path, at.line);
	else
		n = snprintf(to, room, "%s:%u:%u: ", path, at.line, position_column(at));
	used = n < 0 ? 0 : (size_t)n < room ? (size_t)n : room - 1;
	n = vsnprintf(to + used, room - used, format, arguments);
	used += n < 0 ? 0 : (size_t)n < room - used ? (size_t)n : room - used - 1;
	if (reading->advice != NULL) {
		n = snprintf(to + used, room - used, "; %s", reading->advice);
		used += n < 0 ? 0 : (size_t)n < room - used ? (size_t)n : room - used - 1;
	}
	if (reading->variant[0] != '\0')
		(void)snprintf(to + used, room - used, " [%s]", reading->variant);
}

/*
 * Inserts it in their order; one that does not fit pushes out the last. A place may be parsed several times. It has one
 * error that ends the parsing, after any number of different ones that do not.
 */
static void add_error(struct scenario_errors *all, const struct scenario_error *error)
{
	uint32_t place = 0;

	for (; place < all->count && !is_before(error->at, all->list[place].at); place++) {
		const struct scenario_error *known = &all->list[place];

		if (!is_before(known->at, error->at) &&
		    ((!known->is_repaired && !error->is_repaired) ||
		     strncmp(known->message, error->message, strlen(known->message)) == 0))
			return;
	}
	if (all->count == SCENARIO_ERRORS_MAX)
		all->omitted++;
	if (place == SCENARIO_ERRORS_MAX)
		return;
	all->count += all->count < SCENARIO_ERRORS_MAX;
	memmove(&all->list[place + 1], &all->list[place], (all->count - 1 - place) * sizeof(*all->list));
	all->list[place] = *error;
}

static void report_error(struct reading *reading, struct position at, bool is_repaired, const char *format,
			 va_list arguments)
{
	struct scenario_error error = {.is_repaired = is_repaired};

	if (reading->parsed_file)
		at = position_in_file(at, reading->parsed_file);
	error.at = reading->within.line != 0 && !position_file(reading->within) ? reading->within : at;
	if (position_file(at) || position_file(reading->within))
		error.path_size = (uint32_t)strnlen(reading_path_at(reading, at), sizeof error.message - 1);
	write_message(reading, error.message, sizeof error.message, at, format, arguments);
	if (reading->all != NULL)
		add_error(reading->all, &error);
	if (reading->failed && !is_before(error.at, reading->first))
		return;
	(void)snprintf(reading->message, reading->message_size, "%s", error.message);
	reading->failed = true;
	reading->first = error.at;
}

void mistake(struct reading *reading, struct position at, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	report_error(reading, at, false, format, arguments);
	va_end(arguments);
	mistake_follows(reading);
}

void mistake_repaired(struct reading *reading, struct position at, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	report_error(reading, at, true, format, arguments);
	va_end(arguments);
	if (reading->all == NULL)
		mistake_follows(reading);
}

void *take(struct reading *reading, size_t count, size_t size)
{
	void *memory = arena_alloc(&reading->arena, count, size);

	if (memory == NULL)
		mistake(reading, (struct position){0, 0},
			"out of memory (the limit is %u MiB): use a smaller matrix, or split the file",
			ARENA_MAX >> 20);
	return memory;
}

void *take_doubled(struct reading *reading, void *list, size_t count, size_t size)
{
	if (count == 0)
		return take(reading, 1, size);
	return count & (count - 1) ? list : memcpy(take(reading, 2 * count, size), list, count * size);
}

char *take_text(struct reading *reading, const char *text, size_t size)
{
	char *copy = take(reading, size + 1, 1);

	memcpy(copy, text, size);
	return copy;
}

char *take_owned(struct reading *reading, char *text)
{
	char *copy = take_text(reading, text, strlen(text));

	free(text);
	return copy;
}

char *take_format(struct reading *reading, const char *format, ...)
{
	va_list arguments;
	char *text, probe[1];
	int size;

	va_start(arguments, format);
	size = vsnprintf(probe, sizeof(probe), format, arguments);
	va_end(arguments);
	ALWAYS(size >= 0);
	text = take(reading, (size_t)size + 1, 1);
	va_start(arguments, format);
	(void)vsnprintf(text, (size_t)size + 1, format, arguments);
	va_end(arguments);
	return text;
}

const char *quoted(struct reading *reading, const char *text, size_t size)
{
	char buffer[PRINTABLE_MAX];

	printable(text, size, buffer);
	return take_format(reading, "'%s'", buffer);
}
