#include "sim/base/relative_path.h"

#include <limits.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

/* Of the first `size` bytes of the path. The result ends with '/'. False: they name no directory. */
static bool resolve_directory(const char *path, size_t size, char resolved[PATH_MAX + 1])
{
	char *directory = text_format("%.*s%s", (int)size, path, size ? "/." : ".");
	const bool exists = realpath(directory, resolved) != NULL;

	free(directory);
	if (exists && resolved[1])
		memcpy(resolved + strlen(resolved), "/", 2);
	return exists;
}

char *relative_path(const char *directory, const char *path)
{
	char from[PATH_MAX + 1], to[PATH_MAX + 1];
	const char *name = "";
	struct text_stream text;
	size_t common = 0;

	if (!resolve_directory(path, strlen(path), to))
		name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
	if (!resolve_directory(directory, strlen(directory), from) ||
	    !resolve_directory(path, strlen(path) - strlen(name), to))
		return NULL;
	for (size_t i = 0; from[i] && from[i] == to[i]; i++)
		common = from[i] == '/' ? i + 1 : common;
	(void)text_open(&text);
	for (const char *slash = from + common; (slash = strchr(slash, '/')); slash++)
		fputs("../", text.file);
	fprintf(text.file, "%s%s", to + common, name);
	if (ftell(text.file) == 0)
		fputs("./", text.file);
	(void)text_close(&text);
	text.text[text.size - !*name] = '\0';
	return text.text;
}

void path_cut_to_common_directory(char *common, const char *path)
{
	size_t length = 0;

	for (size_t i = 0; common[i] && common[i] == path[i]; i++)
		if (common[i] == '/')
			length = i + 1;
	common[length] = '\0';
}
