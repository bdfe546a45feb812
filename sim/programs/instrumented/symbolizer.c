#include "sim/programs/instrumented/symbolizer.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/counters/host_tool.h"
#include "sim/programs/instrumented/debug_info.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct texts questions;
static char **answers; /* by question */

static bool is_named_like(const char *module, const char *const *prefixes)
{
	while (*prefixes && strncmp(basename(module), *prefixes, strlen(*prefixes)) != 0)
		prefixes++;
	return *prefixes != NULL;
}

/* A frame with a source line counts as the program's own, so the installed debug files of these are not used. */
static bool is_platform_module(const char *module)
{
	static const char *const prefixes[] = {"libqb.",   "libquorum.", "libvotequorum.",      "libcpg.",
					       "libcmap.", "libcfg.",    "libcorosync_common.", NULL};

	return is_runtime_module(module) || is_named_like(module, prefixes);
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

static char *run_tool(const char *module, uint64_t offset)
{
	char tool[PATH_MAX], address[24], why[8];

	(void)snprintf(address, sizeof address, "0x%" PRIx64, offset);
	if (!find_tool(tool))
		return NULL;
	return host_tool_run((const char *const[]){tool, "-f", "-i", "-C", "-e", module, address, NULL}, why,
			     sizeof why);
}

/*
 * If a unit of DWARF 5 begins with code from a header, addr2line 2.40 names the unit's main file for that code. So the
 * innermost location comes from libdw. NULL: the answer has no source line.
 */
static char *with_true_source(const char *answer, const char *debug_file, uint64_t offset)
{
	char *lines = text_copy(answer), *rest = lines, *function = strsep(&rest, "\n"),
	     *source = strsep(&rest, "\n");
	char *corrected = NULL;

	if (rest && trim_source_line(source)) {
		char *true_source = debug_source_line(debug_file, offset);

		corrected = text_format("%s\n%s\n%s", function, true_source ? true_source : source, rest);
		free(true_source);
	}
	free(lines);
	return corrected;
}

static char *ask_tool(const char *module, uint64_t offset)
{
	struct elf_file elf;
	const bool is_elf = elf_open(&elf, module), has_symbols = is_elf && elf_section(&elf, ".symtab");
	char *separate = is_elf && !elf_section(&elf, ".debug_line") && !is_platform_module(module)
				 ? debug_file_find(&elf, module)
				 : NULL;
	char *raw = has_symbols || separate ? run_tool(module, offset) : NULL;
	char *answer = raw ? with_true_source(raw, separate ? separate : module, offset) : NULL;

	/* In a stripped file addr2line names the nearest exported function, which is often the wrong one. */
	if (!answer)
		answer = text_copy(raw && has_symbols ? raw : "??\n??:0\n");
	elf_close(&elf);
	free(separate);
	free(raw);
	return answer;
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

/* The first source line of the answer that has this last component, or any if that is NULL. */
static char *find_source(const char *answer, const char *short_source)
{
	char *lines = text_copy(answer), *rest = lines, *found = NULL;

	while (!found && strsep(&rest, "\n") && rest) {
		char *source = strsep(&rest, "\n");

		if (trim_source_line(source) && (!short_source || strcmp(basename(source), short_source) == 0))
			found = text_copy(source);
	}
	free(lines);
	return found;
}

char *symbolizer_source_at(const char *module, uint64_t offset)
{
	char *answer = symbolize(module, offset), *source = find_source(answer, NULL);

	free(answer);
	return source;
}

/* Threads ask in any order, so of several paths with that name and line the first in the alphabet counts. */
char *symbolizer_full_source(const char *short_source)
{
	char *found = NULL;

	pthread_mutex_lock(&lock);
	for (uint32_t i = 0; i < questions.count; i++) {
		char *source = find_source(answers[i], short_source), *other = source;

		if (source && (!found || strcmp(source, found) < 0)) {
			other = found;
			found = source;
		}
		free(other);
	}
	pthread_mutex_unlock(&lock);
	return found;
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
					       "ld-linux", "turns.so",  "clock.so",   NULL};

	return is_named_like(module, prefixes);
}
