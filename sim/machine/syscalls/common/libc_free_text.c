/* String functions that need no libc. */
#include "sim/machine/syscalls/kernel.h"

size_t text_length(const char *text)
{
	size_t size = 0;

	while (text[size])
		size++;
	return size;
}

bool text_has_prefix(const char *text, const char *prefix)
{
	while (*prefix && *text == *prefix)
		text++, prefix++;
	return !*prefix;
}

bool text_equals(const char *a, const char *b)
{
	return text_has_prefix(a, b) && text_length(a) == text_length(b);
}

char *text_append(char *to, const char *end, const char *text)
{
	while (*text && to + 1 < end)
		*to++ = *text++;
	*to = '\0';
	return to;
}

char *text_append_number(char *to, const char *end, uint64_t number)
{
	char digits[21], *at = digits + sizeof digits - 1;

	*at = '\0';
	do
		*--at = (char)('0' + number % 10);
	while (number /= 10);
	return text_append(to, end, at);
}

uint64_t text_parse_number(const char *text)
{
	uint64_t number = 0;

	while (*text >= '0' && *text <= '9')
		number = number * 10 + (uint64_t)(*text++ - '0');
	return number;
}

const char *descriptor_link(long fd, char link[DESCRIPTOR_LINK_SIZE])
{
	const char *end = link + DESCRIPTOR_LINK_SIZE;

	text_append_number(text_append(link, end, "/proc/thread-self/fd/"), end, (uint32_t)fd);
	return link;
}

_Noreturn void die(const char *message)
{
	static const char prefix[] = "votesim: ";

	K(write, 2, prefix, sizeof prefix - 1);
	K(write, 2, message, text_length(message));
	K(write, 2, "\n", 1);
	for (;;)
		K(exit_group, 126);
}
