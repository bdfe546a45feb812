#include "sim/search/survey/survey_words.h"

#include <stdarg.h>

#include "sim/base/ensure.h"
#include "sim/search/explore/unique_names.h"

char *words_format(const char *format, ...)
{
	va_list arguments;
	char *text;

	va_start(arguments, format);
	ALWAYS_GETS(vasprintf(&text, format, arguments) >= 0);
	va_end(arguments);
	return text;
}

#define SHORT_TENTHS 100u /* longer times are rounded to whole seconds */

static char *format_tenths(uint64_t tenths, bool whole)
{
	if (whole)
		return words_format("%u", (uint32_t)((tenths + 5) / 10));
	return tenths % 10 ? words_format("%u.%u", (uint32_t)(tenths / 10), (uint32_t)(tenths % 10))
			   : words_format("%u", (uint32_t)(tenths / 10));
}

char *words_seconds(uint64_t min_ns, uint64_t max_ns)
{
	const uint64_t tenth_ns = 100 * SCENARIO_MS;
	uint64_t min = (min_ns + tenth_ns / 2) / tenth_ns, max = (max_ns + tenth_ns / 2) / tenth_ns;
	char *from = format_tenths(min, max >= SHORT_TENTHS), *to = format_tenths(max, max >= SHORT_TENTHS);
	char *text = strcmp(from, to) == 0 ? words_format("%s s", to) : words_format("%s to %s s", from, to);

	free(from);
	free(to);
	return text;
}

char *words_one_node(const struct scenario *scenario, uint32_t node)
{
	char *text;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	ALWAYS_GETS(file != NULL);
	put_node(scenario, node, NAMES_INSTEAD, file);
	fclose(file);
	return text;
}
