#include "sim/machine/node/service_unit.h"

#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/new_file.h"
#include "sim/machine/node/overlay_tree.h"

#define RUNTIME_KEY "\nRuntimeDirectory="

/* A name with a specifier, such as %i, is left out. */
static void create_unit_directory(const char *name, size_t length, uid_t uid, gid_t gid)
{
	char path[PATH_MAX];

	(void)snprintf(path, sizeof path, "/run/%.*s", (int)length, name);
	if (!strchr(path, '%') && !strstr(path, "..") && access(path, F_OK) != 0 && tree_make_directories(path, 0755))
		(void)!chown(path, uid, gid); /* with one mapped id, it is the user's anyway */
}

void service_unit_create_directories(const char *executable, uid_t uid, gid_t gid)
{
	static const char *const places[] = {"/etc", "/usr/local/lib", "/usr/lib", "/lib"};
	char path[PATH_MAX], unit[16384] = "";
	struct stat status;

	for (size_t i = 0; i < countof(places) && !*unit; i++) {
		(void)snprintf(path, sizeof path, "%s/systemd/system/%s.service", places[i], basename(executable));
		if (stat(path, &status) == 0 && S_ISREG(status.st_mode))
			read_file_once(path, unit, sizeof unit);
	}
	for (const char *at = unit; (at = strstr(at, RUNTIME_KEY));) {
		at += strlen(RUNTIME_KEY);
		for (size_t length; (length = strcspn(at += strspn(at, " "), " \n")); at += length)
			create_unit_directory(at, length, uid, gid);
	}
}
