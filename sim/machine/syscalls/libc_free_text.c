/* Text without a C library. */
#include "sim/machine/syscalls/kernel.h"

size_t text_size(const char *text)
{
	size_t size = 0;

	while (text[size])
		size++;
	return size;
}

bool text_begins(const char *text, const char *begin)
{
	while (*begin && *text == *begin)
		text++, begin++;
	return !*begin;
}

bool text_is(const char *a, const char *b)
{
	return text_begins(a, b) && text_size(a) == text_size(b);
}

char *text_add(char *to, const char *end, const char *text)
{
	while (*text && to + 1 < end)
		*to++ = *text++;
	*to = '\0';
	return to;
}

char *text_add_number(char *to, const char *end, uint64_t number)
{
	char digits[21], *at = digits + sizeof digits - 1;

	*at = '\0';
	do
		*--at = (char)('0' + number % 10);
	while (number /= 10);
	return text_add(to, end, at);
}

uint64_t text_number(const char *text)
{
	uint64_t number = 0;

	while (*text >= '0' && *text <= '9')
		number = number * 10 + (uint64_t)(*text++ - '0');
	return number;
}

_Noreturn void die(const char *why)
{
	static const char who[] = "votesim: ";

	K(write, 2, who, sizeof who - 1);
	K(write, 2, why, text_size(why));
	K(write, 2, "\n", 1);
	for (;;)
		K(exit_group, 126);
}
