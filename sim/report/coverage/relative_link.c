/* The way up to the folder that both are in, then down. */
#include "sim/report/coverage/relative_link.h"

#include <stdio.h>
#include <string.h>

/* How many characters of the file's path are the folder that both are in, its '/' included. */
static size_t shared(const char *folder, const char *file)
{
	size_t same = 0;

	for (size_t i = 0; folder[i] == file[i] || (!folder[i] && file[i] == '/'); i++) {
		if (file[i] == '/')
			same = i + 1;
		if (!folder[i])
			break;
	}
	return same;
}

void coverage_link(char *text, size_t size, const char *folder, const char *file)
{
	size_t same = shared(folder, file), used = 0;
	const char *rest = strlen(folder) > same ? folder + same : "";

	text[0] = '\0';
	for (size_t i = 0; rest[i] && used + 4 < size; i++)
		if (i == 0 || rest[i - 1] == '/')
			used += (size_t)snprintf(text + used, size - used, "../");
	snprintf(text + used, size - used, "%s", file + same);
}
