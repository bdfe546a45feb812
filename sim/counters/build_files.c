#include "sim/counters/build_files.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"

char *build_file_locate(const char *module, const char *path)
{
	char *found = *path == '/' ? realpath(path, NULL) : NULL;

	for (const char *end = path; !found && end; end = strchr(end + 1, '/')) {
		for (size_t length = strlen(module); !found && length-- > 1;) {
			char *candidate;

			if (module[length] != '/')
				continue;
			candidate = text_format("%.*s/%s", (int)length, module, end);
			found = realpath(candidate, NULL);
			free(candidate);
		}
	}
	return found;
}

/* The compiler wrote the notes next to the object file. -fprofile-dir turns that path into a name, with '#' for '/'. */
char *build_file_notes(const char *module, const struct gcov_object *object, char *why, size_t why_size)
{
	const char *name = basename(object->data_path), *data_path = *name == '#' ? name : object->data_path;
	char *path = text_format("%.*s.gcno", (int)(strlen(data_path) - strlen(".gcda")), data_path), *found;

	for (char *at = path; *name == '#' && (at = strchr(at, '#'));)
		*at = '/';
	found = build_file_locate(module, path);
	if (!found)
		(void)fail_with(why, why_size,
				"%s is missing: keep the .gcno files of the build where the compiler wrote them",
				path);
	free(path);
	return found;
}
