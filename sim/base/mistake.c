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
	return a.line != b.line ? a.line < b.line : a.column < b.column;
}

static void write_message(const struct reading *reading, char *to, size_t room, struct position at,
			  const char *format, va_list arguments)
{
	size_t used = 0;
	int n;

	if (room == 0)
		return;
	if (at.line == 0)
		n = snprintf(to, room, "%s: ", reading->path);
	else if (at.column == 0)
		n = snprintf(to, room, "%s:%u: ", reading->path, at.line);
	else
		n = snprintf(to, room, "%s:%u:%u: ", reading->path, at.line, at.column);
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

/* Where it belongs in their order; one that does not fit pushes out the last. NULL: there is no room, or it is known. */
static struct scenario_error *find_room(struct scenario_errors *all, struct position at)
{
	uint32_t place = 0;

	while (place < all->count && is_before(all->list[place].at, at))
		place++;
	if (place < all->count && !is_before(at, all->list[place].at))
		return NULL;
	if (all->count == SCENARIO_ERRORS_MAX)
		all->omitted++;
	if (place == SCENARIO_ERRORS_MAX)
		return NULL;
	all->count += all->count < SCENARIO_ERRORS_MAX;
	memmove(&all->list[place + 1], &all->list[place], (all->count - 1 - place) * sizeof(*all->list));
	all->list[place].at = at;
	return &all->list[place];
}

void mistake(struct reading *reading, struct position at, const char *format, ...)
{
	struct position in_file = reading->within.line != 0 ? reading->within : at;
	struct scenario_error *one = reading->all != NULL ? find_room(reading->all, in_file) : NULL;
	va_list arguments;

	if (one != NULL) {
		va_start(arguments, format);
		write_message(reading, one->message, sizeof(one->message), at, format, arguments);
		va_end(arguments);
	}

	if (!reading->failed || is_before(in_file, reading->first)) {
		va_start(arguments, format);
		write_message(reading, reading->message, reading->message_size, at, format, arguments);
		va_end(arguments);
		reading->failed = true;
		reading->first = in_file;
	}
	longjmp(reading->escape->jump, 1);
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
