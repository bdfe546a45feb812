/* A link goes up to the common ancestor directory, then down to the file. */
#include "sim/report/coverage/relative_link.h"

#include <stdio.h>
#include <string.h>

/* The length of the common ancestor directory in `file`, including its trailing '/'. */
static size_t common_prefix_length(const char *directory, const char *file)
{
	size_t same = 0;

	for (size_t i = 0; directory[i] == file[i] || (!directory[i] && file[i] == '/'); i++) {
		if (file[i] == '/')
			same = i + 1;
		if (!directory[i])
			break;
	}
	return same;
}

void coverage_link(char *text, size_t size, const char *directory, const char *file)
{
	size_t same = common_prefix_length(directory, file), used = 0;
	const char *rest = strlen(directory) > same ? directory + same : "";

	text[0] = '\0';
	for (size_t i = 0; rest[i] && used + 4 < size; i++)
		if (i == 0 || rest[i - 1] == '/')
			used += (size_t)snprintf(text + used, size - used, "../");
	snprintf(text + used, size - used, "%s", file + same);
}
