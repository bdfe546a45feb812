#include "sim/admin/survey/survey_words.h"

#include <stdlib.h>
#include <strings.h>

#include "sim/base/text.h"
#include "sim/search/findings/unique_names.h"

#define SHORT_TENTHS 100u /* longer times are rounded to whole seconds */

static char *format_tenths(uint64_t tenths, bool whole)
{
	if (whole)
		return text_format("%u", (uint32_t)((tenths + 5) / 10));
	return tenths % 10 ? text_format("%u.%u", (uint32_t)(tenths / 10), (uint32_t)(tenths % 10))
			   : text_format("%u", (uint32_t)(tenths / 10));
}

char *words_seconds(uint64_t min_ns, uint64_t max_ns)
{
	const uint64_t tenth_ns = 100 * SCENARIO_MS;
	uint64_t min = (min_ns + tenth_ns / 2) / tenth_ns, max = (max_ns + tenth_ns / 2) / tenth_ns;
	char *from = format_tenths(min, max >= SHORT_TENTHS), *to = format_tenths(max, max >= SHORT_TENTHS);
	char *text = strcmp(from, to) == 0 ? text_format("%s s", to) : text_format("%s to %s s", from, to);

	free(from);
	free(to);
	return text;
}

const char *words_title(const char *title, const char *names)
{
	return strncasecmp(names, "node", strlen("node")) == 0 ? "" : title;
}

char *words_one_node(const struct scenario *scenario, uint32_t node)
{
	struct text_stream stream;

	put_node(scenario, node, NAMES_INSTEAD, text_open(&stream));
	return text_close(&stream);
}
