#include "sim/conf/corosync_release.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PARTS 4u /* the last counts the commits since the release */

/* The line is: Corosync Cluster Engine, version '3.1.7' */
void corosync_release_read(const char *line, char version[COROSYNC_RELEASE_MAX])
{
	static const char label[] = "version '";
	const char *begin = strstr(line, label);

	if (begin)
		(void)sscanf(begin + strlen(label), "%63[-+.~_0-9A-Za-z]", version);
}

/* Returns how many numbers the version begins with. */
static uint32_t parse_parts(const char *version, unsigned long parts[PARTS])
{
	uint32_t count = 0;

	while (count < PARTS && isdigit((unsigned char)*version)) {
		char *end;

		parts[count++] = strtoul(version, &end, 10);
		if (*end != '.')
			break;
		version = end + 1;
	}
	return count;
}

bool corosync_release_is_at_most(const char *version, uint32_t major, uint32_t minor, uint32_t patch)
{
	const unsigned long limit[PARTS] = {major, minor, patch, 0};
	unsigned long parts[PARTS] = {0};

	if (parse_parts(version, parts) < 2) /* a commit id may begin with digits */
		return false;
	for (uint32_t i = 0; i < PARTS; i++)
		if (parts[i] != limit[i])
			return parts[i] < limit[i];
	return true;
}

bool corosync_release_is_unsupported(const char *version)
{
	return corosync_release_is_at_most(version, 3, 0, UINT32_MAX);
}
