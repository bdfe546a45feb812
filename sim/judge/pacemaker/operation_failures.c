#include "sim/judge/pacemaker/operation_failures.h"

#include <stdcountof.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define RESULT ": Result of " /* OPERATION operation for RESOURCE on NODE: RESULT | DETAILS */
#define OUTPUT " output [ "   /* after RESOURCE_OPERATION_INTERVAL@NODE; lines end with \n, as two characters */

bool is_operation_line(const char *line)
{
	return strncmp(line, "pacemaker-controld ", strlen("pacemaker-controld ")) == 0 &&
	       (strstr(line, RESULT) || strstr(line, OUTPUT));
}

/* Pacemaker 3 capitalizes these. */
static bool is_normal(const char *result)
{
	static const char *const results[] = {"ok", "not running", "promoted", "master", "cancelled"};
	const size_t length = strcspn(result, "(|");

	for (size_t i = 0; i < countof(results); i++)
		if (strncasecmp(result, results[i], strlen(results[i])) == 0 && length <= strlen(results[i]) + 1)
			return true;
	return false;
}

static void store_result(struct operation_failure *failure, const char *resource, const char *text)
{
	char operation[32], name[128], node[64];
	const char *result, *details;
	int length = 0;

	if (sscanf(text, "%31s operation for %127s on %63[^:]: %n", operation, name, node, &length) != 3 || !length ||
	    strcmp(name, resource) != 0 || is_normal(text + length))
		return;
	result = text + length;
	details = strstr(result, " | ");
	*failure = (struct operation_failure){0};
	(void)snprintf(failure->result, sizeof failure->result, "%s on %s: %.*s", operation, node,
		       (int)(details ? (size_t)(details - result) : strlen(result)), result);
}

static void store_output(struct operation_failure *failure, const char *resource, const char *line)
{
	const char *marker = strstr(line, OUTPUT), *key = marker, *start = marker + strlen(OUTPUT);
	const char *end = start + strlen(start);

	while (key > line && key[-1] != ' ')
		key--;
	if (!*failure->result || *failure->output || strncmp(key, resource, strlen(resource)) != 0 ||
	    key[strlen(resource)] != '_')
		return;
	while (end - start >= 2 && (strncmp(end - 2, " ]", 2) == 0 || strncmp(end - 2, "\\n", 2) == 0))
		end -= 2;
	if (end - start >= (ptrdiff_t)FAILURE_TEXT_SIZE)
		start = end - (FAILURE_TEXT_SIZE - 1);
	memcpy(failure->output, start, (size_t)(end - start));
}

void operation_failure_update(struct operation_failure *failure, const char *resource, const char *line)
{
	if (strstr(line, OUTPUT))
		store_output(failure, resource, line);
	else if (strstr(line, RESULT))
		store_result(failure, resource, strstr(line, RESULT) + strlen(RESULT));
}
