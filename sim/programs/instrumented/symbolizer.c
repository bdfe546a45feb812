#include "sim/programs/instrumented/symbolizer.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/base/elf_file.h"
#include "sim/counters/host_tool.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct texts questions;
static char **answers; /* by question */

/* In a stripped file addr2line names the nearest exported function, which is often the wrong one. */
static bool has_symbols(const char *module)
{
	struct elf_file elf;
	bool found = elf_open(&elf, module) && elf_section(&elf, ".symtab");

	elf_close(&elf);
	return found;
}

static bool find_tool(char path[PATH_MAX])
{
	return host_tool_find(NULL, "addr2line", 0, path) || host_tool_find(NULL, "llvm-addr2line", 0, path);
}

bool symbolizer_is_installed(void)
{
	char path[PATH_MAX];

	return find_tool(path);
}

static char *ask_tool(const char *module, uint64_t offset)
{
	char tool[PATH_MAX], address[24], why[8], *answer = NULL;

	(void)snprintf(address, sizeof address, "0x%" PRIx64, offset);
	if (has_symbols(module) && find_tool(tool))
		answer = host_tool_run((const char *const[]){tool, "-f", "-i", "-C", "-e", module, address, NULL},
				       why, sizeof why);
	return answer ? answer : text_copy("??\n??:0\n");
}

char *symbolize(const char *module, uint64_t offset)
{
	struct stat status = {0};
	char *question, *answer;
	uint32_t known, number;

	(void)stat(module, &status); /* under --watch it may have been rebuilt */
	question = text_format("%" PRIx64 " %lld.%ld %s", offset, (long long)status.st_mtim.tv_sec,
			       status.st_mtim.tv_nsec, module);
	pthread_mutex_lock(&lock);
	known = questions.count;
	number = texts_number(&questions, question, strlen(question));
	if (number == known) {
		answers = doubled(answers, known, sizeof *answers);
		answers[number] = ask_tool(module, offset);
	}
	answer = text_copy(answers[number]);
	pthread_mutex_unlock(&lock);
	free(question);
	return answer;
}

bool trim_source_line(char *source)
{
	char *discriminator = strstr(source, " (discriminator"), *colon = strrchr(source, ':');

	if (discriminator)
		*discriminator = '\0';
	return colon && *source != '?' && strtoul(colon + 1, NULL, 10) > 0;
}

bool is_runtime_module(const char *module)
{
	static const char *const prefixes[] = {"libasan.", "libubsan.", "libtsan.",   "libclang_rt.",
					       "libc.so",  "libc-",     "libpthread", "libstdc++.",
					       "ld-linux", "turns.so",  "clock.so"};

	for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
		if (strncmp(basename(module), prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return false;
}
