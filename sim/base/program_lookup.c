#include "sim/base/program_lookup.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

/* The interpreter after "#!". */
static bool read_script(const char *head, char name[PATH_MAX])
{
	size_t start = 2 + strspn(head + 2, " \t"), length = strcspn(head + start, " \t\n");

	snprintf(name, PATH_MAX, "%.*s", (int)length, head + start);
	return length > 0;
}

/* The dynamic linker that PT_INTERP names. */
static bool read_elf(int fd, const char *head, char name[PATH_MAX])
{
	ElfW(Ehdr) header;
	ElfW(Phdr) segment;

	memcpy(&header, head, sizeof header);
	for (unsigned i = 0; i < header.e_phnum; i++) {
		off_t at = (off_t)(header.e_phoff + (ElfW(Off))i * header.e_phentsize);

		if (pread(fd, &segment, sizeof segment, at) != (ssize_t)sizeof segment || segment.p_type != PT_INTERP)
			continue;
		return segment.p_filesz < PATH_MAX &&
		       pread(fd, name, segment.p_filesz, (off_t)segment.p_offset) == (ssize_t)segment.p_filesz;
	}
	return false;
}

/* ENOENT for a program that exists means that its interpreter is missing. */
static bool explain_missing_interpreter(const char *path, char message[EXEC_ERROR_SIZE])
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
		fail_with(message, EXEC_ERROR_SIZE,
			  "%s: the file has Windows line endings, so '%.*s' is not found; fix it with `sed -i "
			  "'s/\\r$//' %s`",
			  path, (int)length - 1, name, path);
	else if (is_script)
		fail_with(message, EXEC_ERROR_SIZE, "%s: bad interpreter: %s does not exist", path, name);
	else if (is_elf)
		fail_with(message, EXEC_ERROR_SIZE,
			  "%s: built for another system: its dynamic linker %s does not exist", path, name);
	return is_script || is_elf;
}

static bool lists_directory(const char *directories, const char *directory)
{
	while (*directories) {
		size_t length = strcspn(directories, ":");

		if (length == strlen(directory) && strncmp(directories, directory, length) == 0)
			return true;
		directories += length + (directories[length] == ':');
	}
	return false;
}

char *program_search_path(void)
{
	static const char *const sbin[] = {"/usr/local/sbin", "/usr/sbin", "/sbin"};
	const char *given = getenv("PATH"), *base = given && *given ? given : "/bin:/usr/bin";
	const size_t size = strlen(base) + sizeof ":/usr/local/sbin:/usr/sbin:/sbin";
	char *directories = allocate(size, 1);
	size_t length = (size_t)snprintf(directories, size, "%s", base);

	for (size_t i = 0; i < countof(sbin); i++)
		if (!lists_directory(base, sbin[i]))
			length += (size_t)snprintf(directories + length, size - length, ":%s", sbin[i]);
	return directories;
}

bool program_lookup(const char *program, int mode, char path[PATH_MAX])
{
	char *directories;
	bool found = false;

	if (strchr(program, '/')) {
		snprintf(path, PATH_MAX, "%s", program);
		return true;
	}
	directories = program_search_path();
	for (const char *at = directories; *at && !found;) {
		size_t length = strcspn(at, ":");

		snprintf(path, PATH_MAX, "%.*s/%s", (int)length, at, program);
		found = access(path, mode) == 0;
		at += length + (at[length] == ':');
	}
	free(directories);
	return found;
}

bool own_executable(char path[PATH_MAX])
{
	const ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - 1);

	path[length > 0 ? length : 0] = '\0';
	return *path == '/';
}

bool find_beside_executable(const char *const places[], char path[PATH_MAX])
{
	char self[PATH_MAX];
	struct stat status;

	if (!own_executable(self))
		return false;
	for (; *places; places++)
		if (snprintf(path, PATH_MAX, "%.*s/%s", (int)(strrchr(self, '/') - self), self, *places) < PATH_MAX &&
		    stat(path, &status) == 0)
			return true;
	return false;
}

void program_exec_error(const char *program, int error, char message[EXEC_ERROR_SIZE])
{
	const char *directories = getenv("PATH");
	char path[PATH_MAX];
	struct stat status;

	if (!program_lookup(program, F_OK, path))
		fail_with(message, EXEC_ERROR_SIZE, "%s: not found in PATH: %s", program,
			  directories ? directories : "/bin:/usr/bin");
	else if (stat(path, &status) == 0 && S_ISDIR(status.st_mode))
		fail_with(message, EXEC_ERROR_SIZE, "%s: is a directory", path);
	else if (error != ENOENT || !explain_missing_interpreter(path, message))
		fail_with(message, EXEC_ERROR_SIZE, "%s: %s", path, strerror(error));
}
