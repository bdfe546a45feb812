#include "sim/world/real_core/guest_text.h"

#include <stdio.h>
#include <string.h>

#define NUMBER_BYTES sizeof "4294967295"
#define NODE_PREFIX "nodelist.node."

static char *print_number(char *to, unsigned number)
{
	char digits[NUMBER_BYTES], *first = digits + sizeof digits;

	do
		*--first = (char)('0' + number % 10);
	while (number /= 10);
	while (first < digits + sizeof digits)
		*to++ = *first++;
	return to;
}

/* -1: the format has more than %u, or the result may not fit. */
static int print_numbers(char *to, size_t size, const char *format, va_list arguments)
{
	char *at = to;

	for (; *format; format++) {
		if (size - (size_t)(at - to) < NUMBER_BYTES || (*format == '%' && format[1] != 'u'))
			return -1;
		if (*format != '%') {
			*at++ = *format;
			continue;
		}
		at = print_number(at, va_arg(arguments, unsigned));
		format++;
	}
	if (!size)
		return -1;
	*at = '\0';
	return (int)(at - to);
}

int guest_vsnprintf(char *to, size_t size, const char *format, va_list arguments)
{
	va_list copy;
	int length;

	va_copy(copy, arguments);
	length = print_numbers(to, size, format, copy);
	va_end(copy);
	return length < 0 ? vsnprintf(to, size, format, arguments) : length;
}

int guest_snprintf(char *to, size_t size, const char *format, ...)
{
	va_list arguments;
	int length;

	va_start(arguments, format);
	length = guest_vsnprintf(to, size, format, arguments);
	va_end(arguments);
	return length;
}

/* Reads a key such as nodelist.node.12.name. False: it is any other text, and nothing was stored. */
static bool scan_node_key(const char *text, va_list arguments)
{
	const char *digits = text + strlen(NODE_PREFIX), *at = digits, *end;
	unsigned position = 0;

	if (strncmp(text, NODE_PREFIX, strlen(NODE_PREFIX)) != 0)
		return false;
	for (; *at >= '0' && *at <= '9' && at - digits < 9; at++)
		position = 10 * position + (unsigned)(*at - '0');
	if (at == digits || *at++ != '.')
		return false;
	for (end = at; *end > ' '; end++)
		;
	if (*end || end == at)
		return false;
	*va_arg(arguments, unsigned *) = position;
	memmove(va_arg(arguments, char *), at, (size_t)(end - at) + 1);
	return true;
}

int guest_sscanf(const char *text, const char *format, ...)
{
	va_list arguments;
	int count;

	va_start(arguments, format);
	count = strcmp(format, NODE_PREFIX "%u.%s") == 0 && scan_node_key(text, arguments)
			? 2
			: vsscanf(text, format, arguments);
	va_end(arguments);
	return count;
}
