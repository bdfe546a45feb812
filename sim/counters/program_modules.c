#include "sim/counters/program_modules.h"

#include <stdlib.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/base/program_lookup.h"
#include "sim/base/elf_file.h"
#include "sim/counters/host_tool.h"

#define DYNAMIC_LINKER "/lib64/ld-linux-x86-64.so.2"

/* False: it was there already, or does not exist. */
static bool add_module(struct texts *modules, const char *path)
{
	const uint32_t known = modules->count;
	char resolved[PATH_MAX];

	return realpath(path, resolved) && texts_number(modules, resolved, strlen(resolved) + 1) == known;
}

/* The host's linker prints "NAME => PATH (ADDRESS)" for each library, and runs none of their code. */
static void add_libraries(struct texts *modules, const char *executable)
{
	char why[8], *list = host_tool_run((const char *const[]){DYNAMIC_LINKER, "--list", executable, NULL}, why,
					   sizeof why);

	for (char *rest = list, *line; (line = strsep(&rest, "\n"));) {
		char *arrow = strstr(line, " => "), *address = strrchr(line, '(');

		if (!address || address == line)
			continue;
		address[-1] = '\0';
		(void)add_module(modules, arrow ? arrow + strlen(" => ") : line + strspn(line, "\t"));
	}
	free(list);
}

/* False: it is no executable. */
static bool add_executable(struct texts *modules, const char *path)
{
	struct elf_file elf;

	if (!elf_open(&elf, path))
		return false;
	if (add_module(modules, path) && elf_section(&elf, ".interp"))
		add_libraries(modules, path);
	elf_close(&elf);
	return true;
}

void program_modules_add(struct texts *modules, const char *directory, const char *program)
{
	char *given = *program != '/' && strchr(program, '/') ? text_format("%s/%s", directory, program)
							      : text_format("%s", program);
	char path[PATH_MAX];

	if (program_lookup(given, X_OK, path) && !add_executable(modules, path)) {
		const char *name = basename(path);
		char *wrapped = text_format("%.*s.libs/%s", (int)(name - path), path, name);

		(void)add_executable(modules, wrapped);
		free(wrapped);
	}
	free(given);
}
