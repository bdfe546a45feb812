#include "sim/machine/preload/common/preloadable.h"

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

#define SCRIPTS_MAX 5 /* nested interpreters */

static const char *elf_obstacle(int fd, const char *head, ssize_t size)
{
	ElfW(Ehdr) header;
	ElfW(Phdr) segment;

	if (size < (ssize_t)sizeof header)
		return NULL;
	memcpy(&header, head, sizeof header);
	if (header.e_ident[EI_CLASS] != (sizeof(void *) == 8 ? ELFCLASS64 : ELFCLASS32))
		return "is built for a different architecture than votesim";
	for (unsigned i = 0; i < header.e_phnum; i++) {
		off_t at = (off_t)(header.e_phoff + (ElfW(Off))i * header.e_phentsize);

		if (pread(fd, &segment, sizeof segment, at) == (ssize_t)sizeof segment && segment.p_type == PT_INTERP)
			return NULL;
	}
	return "is linked statically";
}

/* Parses the #! line. */
static bool read_interpreter(const char *head, char *path, size_t size)
{
	size_t begin = 2 + strspn(head + 2, " \t"), length = strcspn(head + begin, " \t\r\n");

	if (head[0] != '#' || head[1] != '!' || !length || length >= size)
		return false;
	memcpy(path, head + begin, length);
	path[length] = '\0';
	return true;
}

static const char *find_obstacle(const char *path, int scripts)
{
	char head[PATH_MAX] = "", interpreter[PATH_MAX];
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	struct stat status;
	const char *obstacle = NULL;
	ssize_t size;

	if (fd < 0)
		return NULL;
	size = pread(fd, head, sizeof head - 1, 0);
	if (fstat(fd, &status) == 0 && status.st_mode & (S_ISUID | S_ISGID))
		obstacle = "is setuid or setgid";
	else if (fgetxattr(fd, "security.capability", NULL, 0) > 0)
		obstacle = "has file capabilities";
	else if (size > SELFMAG && memcmp(head, ELFMAG, SELFMAG) == 0)
		obstacle = elf_obstacle(fd, head, size);
	else if (scripts && read_interpreter(head, interpreter, sizeof interpreter))
		obstacle = find_obstacle(interpreter, scripts - 1);
	close(fd);
	return obstacle;
}

const char *preload_obstacle(const char *path)
{
	return find_obstacle(path, SCRIPTS_MAX);
}

const char *preload_obstacle_in_path(const char *name)
{
	const char *directories = getenv("PATH");
	char path[PATH_MAX];

	if (strchr(name, '/'))
		return preload_obstacle(name);
	for (directories = directories ? directories : "/bin:/usr/bin"; *directories;) {
		size_t length = strcspn(directories, ":");

		snprintf(path, sizeof path, "%.*s/%s", (int)length, directories, name);
		if (access(path, X_OK) == 0)
			return preload_obstacle(path);
		directories += length + (directories[length] == ':');
	}
	return NULL;
}
