#include "sim/report/code/demangling.h"

#include "sim/base/ensure.h"
#include "sim/counters/host_tool.h"

/* Together they keep a command line below the system's limit. */
#define SYMBOLS_PER_CALL 256u
#define SYMBOL_LENGTH_MAX 4096u

/* With --no-verbose, c++filt abbreviates std::ostream and the like as gcov does. */
static void demangle_batch(struct covered_function *const *functions, uint32_t count)
{
	char tool[PATH_MAX], why[8], *output, *rest;
	const char *arguments[SYMBOLS_PER_CALL + 3] = {tool, "--no-verbose"};

	if (!host_tool_find(NULL, "c++filt", 0, tool))
		return;
	for (uint32_t i = 0; i < count; i++)
		arguments[2 + i] = functions[i]->name;
	rest = output = host_tool_run(arguments, why, sizeof why);
	for (uint32_t i = 0; i < count && rest; i++) {
		const char *name = strsep(&rest, "\n");

		if (*name && strcmp(name, functions[i]->name) != 0)
			functions[i]->demangled = text_copy(name);
	}
	free(output);
}

void source_coverage_demangle(struct source_coverage *coverage)
{
	struct covered_function *batch[SYMBOLS_PER_CALL];
	uint32_t count = 0;

	for (uint32_t i = 0; i < coverage->file_count; i++) {
		covered_file_sort_functions(&coverage->files[i]);
		for (uint32_t k = 0; k < coverage->files[i].function_count; k++) {
			struct covered_function *function = &coverage->files[i].functions[k];

			if (covered_function_is_mangled(function) && !function->demangled &&
			    strlen(function->name) <= SYMBOL_LENGTH_MAX)
				batch[count++] = function;
			if (count == SYMBOLS_PER_CALL) {
				demangle_batch(batch, count);
				count = 0;
			}
		}
	}
	if (count)
		demangle_batch(batch, count);
}
