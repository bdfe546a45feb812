/* Lists the paths at which Pacemaker looks for a CIB's agents, and installs the stub agent at each. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"

#define SBD "usr/sbin/sbd"
#define WATCHDOG_MS 5000u /* sbd's default timeout */

struct agent_list {
	struct reading *reading;
	struct cib_agents *agents;
};

static void add_agent_path(const struct agent_list *list, const char *path)
{
	struct cib_agents *agents = list->agents;

	for (uint32_t i = 0; i < agents->count; i++)
		if (strcmp(agents->paths[i], path) == 0)
			return;
	agents->paths = take_doubled(list->reading, agents->paths, agents->count, sizeof(*agents->paths));
	agents->paths[agents->count++] = path;
}

/* Whether no component is empty, too long, "." or "..". */
static bool is_safe_path(const char *name)
{
	size_t size = strcspn(name, "/");

	if (size == 0 || size > 200 || (size == 1 && *name == '.') || (size == 2 && memcmp(name, "..", 2) == 0))
		return false;
	return name[size] == '\0' || is_safe_path(name + size + 1);
}

static void check_agent_name(struct reading *reading, const struct cib_element *element, const char *name,
			     bool is_path)
{
	if (!is_safe_path(name) || (!is_path && strchr(name, '/') != NULL))
		mistake(reading, (struct position){element->line, 0}, "expected an agent name, got %s",
			quoted(reading, name, strlen(name)));
}

/* Pacemaker looks up a legacy plugin such as external/sbd by its full name, but runs it by its last component. */
static void add_device(const struct agent_list *list, const struct cib_element *device)
{
	const char *type = cib_get(device, "type"), *last = strrchr(type, '/');

	check_agent_name(list->reading, device, type, true);
	add_agent_path(list, take_format(list->reading, "usr/sbin/%s", type));
	if (last != NULL)
		add_agent_path(list, take_format(list->reading, "usr/sbin/%s", last + 1));
	list->agents->fabric |= cib_is_fabric(type);
	list->agents->sbd_disks |= strcmp(type, "external/sbd") == 0 || strcmp(type, "fence_sbd") == 0;
	list->agents->sbd |= list->agents->sbd_disks;
}

static void add_agent(const struct agent_list *list, const struct cib_element *element)
{
	const char *provider = cib_get(element, "provider"), *type = cib_get(element, "type");

	if (strcmp(cib_get(element, "class"), "stonith") == 0) {
		add_device(list, element);
		return;
	}
	check_agent_name(list->reading, element, provider, false);
	check_agent_name(list->reading, element, type, false);
	add_agent_path(list, take_format(list->reading, "usr/lib/ocf/resource.d/%s/%s", provider, type));
}

static int compare_paths(const void *one, const void *other)
{
	return strcmp(*(const char *const *)one, *(const char *const *)other);
}

void cib_agents(struct reading *reading, const struct cib *cib, struct cib_agents *agents)
{
	struct agent_list list = {reading, agents};
	const struct cib_element *timeout = cib_property(cib, "stonith-watchdog-timeout");
	int32_t watchdog_timeout = timeout == NULL ? 0 : cib_number(cib_get(timeout, "value"), 0);

	*agents = (struct cib_agents){0};
	for (const struct cib_element *at = cib->root; at != NULL; at = cib_walk(at, cib->root))
		if ((cib_is(at, "primitive") || cib_is(at, "template")) && cib_has(at, "class"))
			add_agent(&list, at);
	if (watchdog_timeout != 0) {
		agents->sbd = true;
		agents->watchdog_ms = watchdog_timeout < 0 ? WATCHDOG_MS : cib_time_ms(cib_get(timeout, "value")) / 2;
	}
	agents->sbd |= cib_has_bare_sbd(cib);
	if (agents->sbd) {
		add_agent_path(&list, SBD);
		agents->watchdog_ms = agents->watchdog_ms == 0 ? WATCHDOG_MS : agents->watchdog_ms;
	}
	if (agents->count > 0)
		qsort(agents->paths, agents->count, sizeof(*agents->paths), compare_paths);
}

static int make_parent_directories(char *path)
{
	for (char *end = strchr(path + 1, '/'); end != NULL; end = strchr(end + 1, '/')) {
		int result;

		*end = '\0';
		result = mkdir(path, 0755);
		*end = '/';
		if (result != 0 && errno != EEXIST)
			return -1;
	}
	return 0;
}

/* sbd must be a copy: Pacemaker checks the daemon's executable, and a symlink would resolve to another name. */
static int copy_program(const char *program, const char *path)
{
	int from = open(program, O_RDONLY | O_CLOEXEC),
	    to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0755);
	ssize_t copied = 1;

	while (from >= 0 && to >= 0 && copied > 0)
		copied = sendfile(to, from, NULL, 1u << 20);
	if (from >= 0)
		(void)close(from);
	return to >= 0 && close(to) == 0 && from >= 0 && copied == 0 ? 0 : -1;
}

static int install_agent(const char *program, char *path, bool is_daemon)
{
	if (make_parent_directories(path) != 0)
		return -1;
	return is_daemon ? copy_program(program, path) : symlink(program, path);
}

int cib_agents_install(const struct cib_agents *agents, const char *directory, const char *program)
{
	int result = 0;

	for (uint32_t i = 0; i < agents->count && result == 0; i++) {
		char *path = text_format("%s/%s", directory, agents->paths[i]);

		result = install_agent(program, path, strcmp(agents->paths[i], SBD) == 0);
		free(path);
	}
	return result;
}
