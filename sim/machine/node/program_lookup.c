#include "sim/machine/node/program_lookup.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

__attribute__((format(printf, 2, 3))) static void tell(char words[EXEC_ERROR_SIZE], const char *format, ...)
{
	va_list values;

	va_start(values, format);
	vsnprintf(words, EXEC_ERROR_SIZE, format, values);
	va_end(values);
}

/* Behind "#!". */
static bool read_script(const char *head, char name[PATH_MAX])
{
	size_t begin = 2 + strspn(head + 2, " \t"), length = strcspn(head + begin, " \t\n");

	snprintf(name, PATH_MAX, "%.*s", (int)length, head + begin);
	return length > 0;
}

/* The loader that a program names. */
static bool read_elf(int fd, const char *head, char name[PATH_MAX])
{
	ElfW(Ehdr) header;
	ElfW(Phdr) part;

	memcpy(&header, head, sizeof header);
	for (unsigned i = 0; i < header.e_phnum; i++) {
		off_t at = (off_t)(header.e_phoff + (ElfW(Off))i * header.e_phentsize);

		if (pread(fd, &part, sizeof part, at) != (ssize_t)sizeof part || part.p_type != PT_INTERP)
			continue;
		return part.p_filesz < PATH_MAX &&
		       pread(fd, name, part.p_filesz, (off_t)part.p_offset) == (ssize_t)part.p_filesz;
	}
	return false;
}

/* The program is there, and what is to run it is not. */
static bool tell_interpreter(const char *path, char words[EXEC_ERROR_SIZE])
{
	char head[PATH_MAX] = "", name[PATH_MAX] = "";
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t size = fd < 0 ? -1 : pread(fd, head, sizeof head - 1, 0);
	bool is_script = size > 2 && strncmp(head, "#!", 2) == 0 && read_script(head, name);
	bool is_elf = size > (ssize_t)sizeof(ElfW(Ehdr)) && memcmp(head, ELFMAG, SELFMAG) == 0 &&
		      head[EI_CLASS] == (sizeof(void *) == 8 ? ELFCLASS64 : ELFCLASS32) && read_elf(fd, head, name);
	size_t length = strlen(name);

	if (fd >= 0)
		close(fd);
	if (is_script && name[length - 1] == '\r')
		tell(words,
		     "%s: its lines end as on Windows, so '%.*s' is not found: `sed -i 's/\\r$//' %s` mends that",
		     path, (int)length - 1, name, path);
	else if (is_script)
		tell(words, "%s: its first line names the interpreter %s, which is not there", path, name);
	else if (is_elf)
		tell(words, "%s: it was built for another system: its loader %s is not there", path, name);
	return is_script || is_elf;
}

bool program_lookup(const char *program, int mode, char path[PATH_MAX])
{
	const char *folders = getenv("PATH");

	if (strchr(program, '/')) {
		snprintf(path, PATH_MAX, "%s", program);
		return true;
	}
	for (folders = folders ? folders : "/bin:/usr/bin"; *folders;) {
		size_t length = strcspn(folders, ":");

		snprintf(path, PATH_MAX, "%.*s/%s", (int)length, folders, program);
		if (access(path, mode) == 0)
			return true;
		folders += length + (folders[length] == ':');
	}
	return false;
}

void program_exec_error(const char *program, int error, char words[EXEC_ERROR_SIZE])
{
	const char *folders = getenv("PATH");
	char path[PATH_MAX];
	struct stat found;

	if (!program_lookup(program, F_OK, path))
		tell(words, "%s: not found in any folder of PATH: %s", program, folders ? folders : "/bin:/usr/bin");
	else if (stat(path, &found) == 0 && S_ISDIR(found.st_mode))
		tell(words, "%s: this is a folder", path);
	else if (error != ENOENT || !tell_interpreter(path, words))
		tell(words, "%s: %s", path, strerror(error));
}
