#include "sim/programs/corosync/ipc_names.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/loaded_objects.h"

#define LIBQB_FORMAT "/dev/shm/qb-%d-%d-%d-XXXXXX" /* the server's pid, the client's, and the descriptor */
#define RANDOM_LETTERS 6u
#define SERVER_PID 0 /* as SO_PEERCRED shows a process outside the node */

static struct {
	uint64_t random;
	uint32_t pid, connection;
} names;

__attribute__((format(printf, 3, 0))) static int format_text(char *text, size_t size, const char *format,
							     va_list arguments)
{
	if (strcmp(format, LIBQB_FORMAT) == 0)
		return snprintf(text, size, LIBQB_FORMAT, SERVER_PID, (int)names.pid, (int)names.connection);
	return vsnprintf(text, size, format, arguments);
}

__attribute__((format(printf, 3, 4))) static int plain_snprintf(char *text, size_t size, const char *format, ...)
{
	va_list arguments;
	int length;

	va_start(arguments, format);
	length = format_text(text, size, format, arguments);
	va_end(arguments);
	return length;
}

__attribute__((format(printf, 5, 6))) static int fortified_snprintf(char *text, size_t size, int, size_t capacity,
								    const char *format, ...)
{
	va_list arguments;
	int length;

	va_start(arguments, format);
	length = format_text(text, size < capacity ? size : capacity, format, arguments);
	va_end(arguments);
	return length;
}

static char *seeded_mkdtemp(char *path)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

	do {
		for (char *at = path + strlen(path) - RANDOM_LETTERS; *at; at++)
			*at = letters[splitmix64(++names.random) % (sizeof letters - 1)];
		if (mkdir(path, 0700) == 0)
			return path;
	} while (errno == EEXIST);
	return NULL;
}

static uintptr_t replace_naming(const char *function)
{
	if (strcmp(function, "snprintf") == 0)
		return (uintptr_t)plain_snprintf;
	if (strcmp(function, "__snprintf_chk") == 0)
		return (uintptr_t)fortified_snprintf;
	return strcmp(function, "mkdtemp") == 0 ? (uintptr_t)seeded_mkdtemp : 0;
}

void ipc_names_install(uint64_t seed)
{
	names.random = splitmix64(seed);
	for (const struct link_map *object = first_object(); object; object = object->l_next)
		if (object_has_name(object, "libqb.so"))
			redirect_imports(object, replace_naming, (uintptr_t)sysconf(_SC_PAGESIZE));
}

void ipc_names_set_client(uint32_t pid, uint32_t connection)
{
	names.pid = pid;
	names.connection = connection;
}
