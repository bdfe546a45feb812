#include "sim/command/write/annotations.h"

#include <string.h>
#include <sys/stat.h>

#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/command/overwrite.h"

static bool looks_like_input(const char *word)
{
	const char *dot = strrchr(word, '.');
	struct stat status;

	return (dot && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0 || strcmp(dot, ".conf") == 0)) ||
	       (stat(word, &status) == 0 && S_ISDIR(status.st_mode));
}

/* Both `--github scenarios/`, as other linters have it, and `--github FILE scenarios/`, as `run` has it. */
static const char *github_path(const struct annotations *annotations)
{
	const char *next = optind < annotations->argc ? annotations->argv[optind] : NULL;

	if (!next || (next[0] == '-' && next[1]) || looks_like_input(next))
		return "-";
	optind++;
	return next;
}

int annotations_option(struct annotations *annotations, const struct option_given *given)
{
	const char *path = given->text ? given->text : github_path(annotations);

	if (looks_like_input(path))
		return usage_error("--%s expects a file for its report, not '%s', which looks like an input",
				   option_table[given->option].name, path);
	overwrite_note_option(given->option, path);
	annotations->paths[given->option == OPTION_LINT_GITHUB ? ANNOTATIONS_GITHUB : ANNOTATIONS_GITLAB] =
		output_path(path);
	return 0;
}

int annotations_open(struct annotations *annotations, bool json)
{
	annotations->messages = stdout;
	for (size_t i = 0; i < ANNOTATION_FORMATS; i++) {
		const char *path = annotations->paths[i];

		if (!path)
			continue;
		if (strcmp(path, "-") != 0) {
			annotations->files[i] = output_open(path);
			if (!annotations->files[i])
				return cannot_write(path);
			continue;
		}
		if (json || annotations->messages == stderr)
			return usage_error("only one of --json, --github and --gitlab can go to standard output");
		if (i == ANNOTATIONS_GITHUB)
			output_unguard();
		annotations->files[i] = stdout;
		annotations->messages = stderr;
	}
	return 0;
}

int annotations_close(struct annotations *annotations, int status)
{
	for (size_t i = 0; i < ANNOTATION_FORMATS; i++) {
		FILE *file = annotations->files[i];

		if (!file)
			continue;
		(i == ANNOTATIONS_GITHUB ? diagnostics_github : diagnostics_gitlab)(file, &annotations->diagnostics);
		if (output_close(file, annotations->paths[i]) != 0)
			status = EXIT_USAGE;
	}
	diagnostics_free(&annotations->diagnostics);
	return status;
}
