#include "sim/report/code/source_versions.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

static bool are_known_and_differ(uint64_t one, uint64_t other)
{
	return one && other && one != other;
}

static bool source_line_has(const char *source, uint32_t number, const char *text)
{
	while (--number && (source = strchr(source, '\n')))
		source++;
	return source && memmem(source, strcspn(source, "\n"), text, strlen(text));
}

/* gcc gives the line of the name, and clang that of the brace. #if can choose between two definitions. */
static bool can_start_at_both(const char *source, const struct covered_function *function, uint32_t first,
			      uint32_t second)
{
	const char *word =
		covered_function_is_mangled(function) || strchr(function->name, '(') ? "(" : function->name;

	return source_line_has(source, first, word) &&
	       (source_line_has(source, second, word) ||
		(source_line_has(source, second, "{") && !source_line_has(source, first, "{")));
}

static bool has_moved_function(const struct covered_file *one, const struct covered_file *other)
{
	char *source = NULL;
	bool has_moved = false;

	for (uint32_t i = 0; i < one->function_count && !has_moved; i++) {
		const struct covered_function *own = &one->functions[i], *same = covered_file_counterpart(other, own);

		if (!same || !are_known_and_differ(own->line, same->line))
			continue;
		if (!source)
			source = covered_file_source(other->digest ? other : one, &(const char *){NULL});
		has_moved = !source ||
			    !can_start_at_both(source, own, MIN(own->line, same->line), MAX(own->line, same->line));
	}
	free(source);
	return has_moved;
}

static bool has_extra_lines(const struct covered_file *file, const struct covered_file *other)
{
	for (uint32_t i = 0; i < file->line_end; i++)
		if (file->lines[i].is_code &&
		    (i >= other->line_end || (!other->lines[i].is_code && other->lines[i].marker != MARKER_LINE)))
			return true;
	return false;
}

enum version_match source_versions_compare(const struct covered_file *one, const struct covered_file *other)
{
	if (one->digest && other->digest)
		return one->digest == other->digest ? VERSIONS_AGREE : VERSIONS_DIFFER;
	if (one->version && other->version)
		return one->version == other->version ? VERSIONS_AGREE : VERSIONS_DIFFER;
	if (strcmp(one->path, other->path) != 0 &&
	    are_known_and_differ(source_digest(one->path), source_digest(other->path)))
		return VERSIONS_DIFFER;
	for (uint32_t i = 0; i < MIN(one->line_end, other->line_end); i++)
		if (are_known_and_differ(one->lines[i].checksum, other->lines[i].checksum))
			return VERSIONS_DIFFER;
	if (has_moved_function(one, other))
		return VERSIONS_DIFFER;
	return has_extra_lines(one, other) && has_extra_lines(other, one) ? VERSIONS_UNCERTAIN : VERSIONS_AGREE;
}
