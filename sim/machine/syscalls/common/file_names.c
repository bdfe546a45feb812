#include "sim/machine/syscalls/common/file_names.h"

#include "sim/machine/syscalls/kernel.h"

const char *last_component(const char *path)
{
	const char *name = path;

	for (; *path; path++)
		if (path[0] == '/' && path[1] && path[1] != '/')
			name = path + 1;
	return name;
}

bool name_contains(const char *name, const char *part)
{
	while (*name && !text_has_prefix(name, part))
		name++;
	return *name;
}

static bool has_extension(const char *name, const char *extension)
{
	const size_t size = text_length(name), extension_size = text_length(extension);

	return size >= extension_size && text_equals(name + size - extension_size, extension);
}

/* coverage.py appends the host, the pid and a random part, whereas .coverage.yml is some other tool's configuration. */
static bool names_part_of_coverage_py(const char *name)
{
	if (!text_has_prefix(name, ".coverage."))
		return false;
	while (*name && (*name < '0' || *name > '9'))
		name++;
	return *name;
}

bool names_coverage_data(const char *name)
{
	return text_equals(name, ".coverage") || text_equals(name, ".coverage-journal") ||
	       names_part_of_coverage_py(name) || text_has_prefix(name, "tmp.covmeta.") ||
	       text_has_prefix(name, "tmp.covcounters.") || has_extension(name, ".gcda") ||
	       has_extension(name, ".profraw") || text_equals(name, "jacoco.exec") ||
	       text_has_prefix(name, "covmeta.") || text_has_prefix(name, "covcounters.");
}

bool may_name_data(const char *path)
{
	if (text_has_prefix(path, "/var/log/") || text_has_prefix(path, "/var/cache/") ||
	    text_has_prefix(path, "/var/lib/corosync/") || text_has_prefix(path, "/var/lib/pacemaker/") ||
	    has_extension(path, ".pid") || has_extension(path, ".lock") || name_contains(path, "/__pycache__"))
		return false;
	return !has_extension(path, ".log") || text_has_prefix(path, "/var/lib/"); /* such as a write-ahead log */
}
