#include "sim/programs/instrumented/debug_info.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/text.h"

#define DEBUG_ROOT "/usr/lib/debug"
#define BUILD_ID_AT (sizeof(Elf64_Nhdr) + sizeof "GNU")

/* Returns `path`, or frees it. */
static char *if_debug_file(char *path)
{
	struct elf_file elf;
	const bool has_lines = elf_open(&elf, path) && elf_section(&elf, ".debug_line");

	elf_close(&elf);
	if (has_lines)
		return path;
	free(path);
	return NULL;
}

static char *find_by_build_id(const struct elf_file *elf)
{
	const Elf64_Shdr *section = elf_section(elf, ".note.gnu.build-id");
	const char *note = section ? elf_section_bytes(elf, section) : NULL;
	struct text_stream path;

	if (!note)
		return NULL;
	(void)fputs(DEBUG_ROOT "/.build-id/", text_open(&path));
	for (size_t i = BUILD_ID_AT; i < section->sh_size; i++)
		(void)fprintf(path.file, i == BUILD_ID_AT ? "%02x/" : "%02x", (unsigned char)note[i]);
	(void)fputs(".debug", path.file);
	return if_debug_file(text_close(&path));
}

char *debug_file_find(const struct elf_file *elf, const char *module)
{
	static const struct {
		const char *root, *subdirectory;
	} places[] = {{"", ""}, {"", ".debug/"}, {DEBUG_ROOT, ""}};
	const Elf64_Shdr *link = elf_section(elf, ".gnu_debuglink");
	const char *name = link ? elf_section_bytes(elf, link) : NULL;
	char *path = find_by_build_id(elf);

	for (size_t i = 0; i < countof(places) && name && !path; i++)
		path = if_debug_file(text_format("%s%.*s%s%.*s", places[i].root, (int)(basename(module) - module),
						 module, places[i].subdirectory, (int)link->sh_size, name));
	return path;
}

/* ---- line tables: as in unwinder.c, libdw is loaded on demand ---- */

struct dwarf_entry { /* Dwarf_Die */
	void *members[4];
};

#define DWARF_FUNCTIONS(F)                                                                       \
	F(void *, begin, int, int)                                                               \
	F(int, end, void *)                                                                      \
	F(int, get_units, void *, void *, void **, void *, void *, struct dwarf_entry *, void *) \
	F(int, haspc, struct dwarf_entry *, uint64_t)                                            \
	F(void *, getsrc_die, struct dwarf_entry *, uint64_t)                                    \
	F(const char *, linesrc, void *, void *, void *)                                         \
	F(int, lineno, void *, int *)

#define DWARF_MEMBER(result, name, ...) result (*(name))(__VA_ARGS__);
struct dwarf_functions {
	DWARF_FUNCTIONS(DWARF_MEMBER)
};

static pthread_mutex_t loading = PTHREAD_MUTEX_INITIALIZER;

static void lock_loading(void)
{
	pthread_mutex_lock(&loading);
}

static void unlock_loading(void)
{
	pthread_mutex_unlock(&loading);
}

/* A run that another thread forks in the middle of dlopen() could load no library itself. */
__attribute__((constructor)) static void exclude_forks_from_loading(void)
{
	pthread_atfork(lock_loading, unlock_loading, unlock_loading);
}

static bool load_dwarf(struct dwarf_functions *dwarf)
{
	void *library;

	lock_loading();
	library = dlopen(LIBDW, RTLD_NOW | RTLD_LOCAL);
	unlock_loading();
#define DWARF_LOOKUP(result, name, ...) &&(dwarf->name = (__typeof__(dwarf->name))dlsym(library, "dwarf_" #name))
	return library DWARF_FUNCTIONS(DWARF_LOOKUP);
}

/* Each unit is asked, because clang writes no index of their addresses. */
static char *search_units(const struct dwarf_functions *dwarf, void *session, uint64_t offset)
{
	struct dwarf_entry entry;

	for (void *unit = NULL; dwarf->get_units(session, unit, &unit, NULL, NULL, &entry, NULL) == 0;) {
		void *row = dwarf->haspc(&entry, offset) > 0 ? dwarf->getsrc_die(&entry, offset) : NULL;
		const char *file = row ? dwarf->linesrc(row, NULL, NULL) : NULL;
		int line;

		if (file && dwarf->lineno(row, &line) == 0 && line > 0)
			return text_format("%s:%d", file, line);
	}
	return NULL;
}

char *debug_source_line(const char *path, uint64_t offset)
{
	struct dwarf_functions dwarf;
	const int fd = load_dwarf(&dwarf) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	void *session;
	char *source;

	if (fd < 0)
		return NULL;
	session = dwarf.begin(fd, 0 /* DWARF_C_READ */);
	source = session ? search_units(&dwarf, session, offset) : NULL;
	(void)dwarf.end(session);
	close(fd);
	return source;
}
