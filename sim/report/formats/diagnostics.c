#include "sim/report/formats/diagnostics.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

static bool is_new(struct diagnostics *diagnostics, const char *path, struct position at, const char *message)
{
	char *key = text_format("%u:%u:%s", at.line, at.column, message);
	uint32_t count;

	if (diagnostics->count && strcmp(diagnostics->all[diagnostics->count - 1].path, path) != 0)
		texts_free(&diagnostics->of_last_file);
	count = diagnostics->of_last_file.count;
	(void)texts_number(&diagnostics->of_last_file, key, strlen(key));
	free(key);
	return diagnostics->of_last_file.count > count;
}

void diagnostics_add(struct diagnostics *diagnostics, bool is_error, const char *id, const char *path,
		     struct position at, const char *problem, const char *advice)
{
	char *message = text_format("%s%s%s", problem, advice ? "; " : "", advice ? advice : "");

	if (!is_new(diagnostics, path, at, message)) {
		free(message);
		return;
	}
	diagnostics->all = doubled(diagnostics->all, diagnostics->count, sizeof *diagnostics->all);
	diagnostics->all[diagnostics->count++] = (struct diagnostic){is_error, id, text_copy(path), at, message};
}

void diagnostics_add_error(struct diagnostics *diagnostics, const char *path, struct position at, const char *message)
{
	diagnostics_add(diagnostics, true, "mistake", path, at, message_without_position(message, path), NULL);
}

void diagnostics_add_errors(struct diagnostics *diagnostics, const struct collection *collection)
{
	for (uint32_t i = 0; i < collection->mistakes; i++)
		diagnostics_add_error(diagnostics, collection->mistaken[i].path, collection->mistaken[i].at,
				      collection->mistaken[i].what);
}

void diagnostics_free(struct diagnostics *diagnostics)
{
	for (uint32_t i = 0; i < diagnostics->count; i++) {
		free(diagnostics->all[i].path);
		free(diagnostics->all[i].message);
	}
	free(diagnostics->all);
	texts_free(&diagnostics->of_last_file);
	*diagnostics = (struct diagnostics){0};
}
