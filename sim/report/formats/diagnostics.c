#include "sim/report/formats/diagnostics.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

void diagnostics_add(struct diagnostics *diagnostics, bool is_error, const char *id, const char *path,
		     struct position at, const char *problem, const char *advice)
{
	char *message;

	if (asprintf(&message, "%s%s%s", problem, advice ? "; " : "", advice ? advice : "") < 0)
		memory_out();
	for (uint32_t i = diagnostics->count; i > 0 && strcmp(diagnostics->all[i - 1].path, path) == 0; i--) {
		const struct diagnostic *earlier = &diagnostics->all[i - 1];

		if (earlier->at.line == at.line && earlier->at.column == at.column &&
		    strcmp(earlier->message, message) == 0) {
			free(message);
			return;
		}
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
	*diagnostics = (struct diagnostics){0};
}
