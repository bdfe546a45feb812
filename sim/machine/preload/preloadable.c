/* Programs that the loader gives no library: static ones, and those that run with others' rights. */
#include "sim/machine/preload/preloadable.h"

#include <elf.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#define SCRIPTS_MAX 5 /* that are run by one another */

static const char *refusal_of_elf(int fd, const char *head, ssize_t size)
{
	ElfW(Ehdr) header;
	ElfW(Phdr) part;

	if (size < (ssize_t)sizeof header)
		return NULL;
	memcpy(&header, head, sizeof header);
	if (header.e_ident[EI_CLASS] != (sizeof(void *) == 8 ? ELFCLASS64 : ELFCLASS32))
		return "is for another kind of machine than votesim";
	for (unsigned i = 0; i < header.e_phnum; i++) {
		off_t at = (off_t)(header.e_phoff + (ElfW(Off))i * header.e_phentsize);

		if (pread(fd, &part, sizeof part, at) == (ssize_t)sizeof part && part.p_type == PT_INTERP)
			return NULL;
	}
	return "is linked statically";
}

/* The program that a script names in its first line. */
static bool read_interpreter(const char *head, char *path, size_t size)
{
	size_t begin = 2 + strspn(head + 2, " \t"), length = strcspn(head + begin, " \t\r\n");

	if (head[0] != '#' || head[1] != '!' || !length || length >= size)
		return false;
	memcpy(path, head + begin, length);
	path[length] = '\0';
	return true;
}

static const char *refusal_for(const char *path, int scripts)
{
	char head[PATH_MAX] = "", interpreter[PATH_MAX];
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	struct stat state;
	const char *why = NULL;
	ssize_t size;

	if (fd < 0)
		return NULL;
	size = pread(fd, head, sizeof head - 1, 0);
	if (fstat(fd, &state) == 0 && state.st_mode & (S_ISUID | S_ISGID))
		why = "runs with its owner's rights";
	else if (fgetxattr(fd, "security.capability", NULL, 0) > 0)
		why = "runs with rights of its own";
	else if (size > SELFMAG && memcmp(head, ELFMAG, SELFMAG) == 0)
		why = refusal_of_elf(fd, head, size);
	else if (scripts && read_interpreter(head, interpreter, sizeof interpreter))
		why = refusal_for(interpreter, scripts - 1);
	close(fd);
	return why;
}

const char *preload_obstacle(const char *path)
{
	return refusal_for(path, SCRIPTS_MAX);
}

const char *preload_obstacle_in_path(const char *name)
{
	const char *folders = getenv("PATH");
	char path[PATH_MAX];

	if (strchr(name, '/'))
		return preload_obstacle(name);
	for (folders = folders ? folders : "/bin:/usr/bin"; *folders;) {
		size_t length = strcspn(folders, ":");

		snprintf(path, sizeof path, "%.*s/%s", (int)length, folders, name);
		if (access(path, X_OK) == 0)
			return preload_obstacle(path);
		folders += length + (folders[length] == ':');
	}
	return NULL;
}
