#include "sim/programs/pacemaker/pacemaker_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/cib/pacemaker_install.h"
#include "sim/cib/what_if.h"
#include "sim/base/new_file.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/node/keep_files.h"
#include "sim/base/text_file.h"

#define AGENTS "/usr/lib/ocf/resource.d" /* where Pacemaker looks for resource agents, */
#define FENCERS "/usr/sbin"              /* and for fencing agents */
#define STATE "/var/lib/pacemaker"
#define LOGS "/var/log/pacemaker"
#define STAND_IN PACEMAKER_FOLDER "/agent"
#define MACHINE PACEMAKER_FOLDER "/machine" /* with this machine's /usr, where nothing stands before it */
#define PATH_SIZE (PATH_MAX / 2)

__attribute__((format(printf, 3, 4))) static bool fail(char *why, size_t why_size, const char *format, ...)
{
	int error = errno;
	char what[PATH_MAX];
	va_list values;

	va_start(values, format);
	vsnprintf(what, sizeof what, format, values);
	va_end(values);
	snprintf(why, why_size, "%s: %s", what, strerror(error));
	return false;
}

/* Each of them, from the first / on. */
static bool make_folders(const char *path)
{
	char part[PATH_MAX];

	snprintf(part, sizeof part, "%s/", path);
	for (char *slash = strchr(part + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		if (mkdir(part, 0755) != 0 && errno != EEXIST)
			return false;
		*slash = '/';
	}
	return true;
}

/* ---- accounts ---- */

/* This machine's, but for one that is root: a user namespace may have that id alone. */
static bool write_accounts(const char *path, const char *machine, const char *name, const char *line)
{
	FILE *from = fopen(machine, "re"), *to = fopen(path, "we");
	char text[4096];
	size_t length = strlen(name);
	bool is_whole;

	while (from && to && fgets(text, sizeof text, from))
		if (strncmp(text, name, length) != 0 || text[length] != ':')
			fputs(text, to);
	if (from)
		fclose(from);
	if (!to)
		return false;
	fputs(line, to);
	is_whole = !ferror(to);
	return fclose(to) == 0 && is_whole;
}

/* ---- agents ---- */

/* As it was built, or installed: seen from the folder that votesim is in. */
static char *read_stand_in(size_t *size)
{
	static const char *const places[] = {"votesim-agent", "build/votesim-agent",
					     "../libexec/votesim/votesim-agent"};
	char self[PATH_SIZE], path[PATH_MAX];
	ssize_t length = readlink("/proc/self/exe", self, sizeof self - 1);
	char *slash, *bytes = NULL;
	const char *why;

	self[length > 0 ? length : 0] = '\0';
	slash = strrchr(self, '/');
	for (size_t i = 0; slash && !bytes && i < sizeof places / sizeof *places; i++) {
		snprintf(path, sizeof path, "%.*s/%s", (int)(slash - self), self, places[i]);
		bytes = file_read_bytes(path, 64u << 20, true, size, &why);
	}
	return bytes;
}

static bool copy_stand_in(char *why, size_t why_size)
{
	size_t size;
	char *bytes = read_stand_in(&size);
	bool is_whole = bytes && write_new_file(STAND_IN, bytes, size, 0755);

	if (!bytes)
		snprintf(why, why_size, "votesim-agent is missing: it belongs beside votesim (make all builds it)");
	else if (!is_whole)
		fail(why, why_size, STAND_IN);
	free(bytes);
	return is_whole;
}

static bool link_entry(const char *folder, const char *name, const char *target)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "%s/%s", folder, name);
	return symlink(target, path) == 0 || errno == EEXIST;
}

/* In `folder` a link for each file of `from`: to `target`, or to the file itself (NULL). What is there stays. */
static bool link_files(const char *folder, const char *from, const char *target)
{
	DIR *files = opendir(from);
	struct dirent *file;
	bool is_whole = files != NULL && make_folders(folder);

	while (is_whole && (file = readdir(files))) {
		char path[PATH_MAX];

		if (strcmp(file->d_name, ".") == 0 || strcmp(file->d_name, "..") == 0)
			continue;
		snprintf(path, sizeof path, "%s/%s", from, file->d_name);
		/* Files with a dot before their name are none that Pacemaker runs. */
		is_whole = link_entry(folder, file->d_name, target && file->d_name[0] != '.' ? target : path);
	}
	if (files)
		closedir(files);
	return is_whole;
}

static bool is_folder(const char *path)
{
	struct stat found;

	return stat(path, &found) == 0 && S_ISDIR(found.st_mode);
}

/* Resource agents of `from`, by PROVIDER/TYPE: the real ones, and before them what tells of their starts and stops. */
static bool link_providers(const char *from)
{
	DIR *providers = opendir(from);
	struct dirent *provider;
	bool is_whole = providers != NULL;

	while (is_whole && (provider = readdir(providers))) {
		char path[PATH_SIZE], folder[PATH_SIZE];

		snprintf(path, sizeof path, "%s/%s", from, provider->d_name);
		if (provider->d_name[0] == '.' || !is_folder(path))
			continue;
		snprintf(folder, sizeof folder, PACEMAKER_REAL "/%s", provider->d_name);
		is_whole = link_files(folder, path, NULL);
		snprintf(folder, sizeof folder, PACEMAKER_FOLDER AGENTS "/%s", provider->d_name);
		is_whole = is_whole && link_files(folder, path, STAND_IN);
	}
	if (providers)
		closedir(providers);
	return is_whole;
}

/* Whatever the CIB names is there, and nothing else. */
static bool link_stand_ins(const struct cib_agents *agents, char *why, size_t why_size)
{
	if (!make_folders(PACEMAKER_FOLDER AGENTS) || cib_agents_install(agents, PACEMAKER_FOLDER, STAND_IN) != 0)
		return fail(why, why_size, "stand-ins for agents");
	return true;
}

/* The user's own go before the machine's. */
static bool link_agents(const char *own, char *why, size_t why_size)
{
	if (own && !link_providers(own))
		return fail(why, why_size, "agents: %s", own);
	return link_providers(MACHINE AGENTS) || fail(why, why_size, AGENTS);
}

/* No real fencing agent runs on a virtual node: what it would turn off is real. */
static bool link_fencers(char *why, size_t why_size)
{
	DIR *files;
	struct dirent *file;
	bool is_whole = make_folders(PACEMAKER_FOLDER FENCERS) &&
			link_entry(PACEMAKER_FOLDER FENCERS, CIB_STUB_FENCE_AGENT, STAND_IN) &&
			link_entry(PACEMAKER_FOLDER FENCERS, FURNITURE_ORDERER, STAND_IN);

	files = is_whole ? opendir(FENCERS) : NULL;
	while (files && (file = readdir(files)))
		if (strncmp(file->d_name, "fence_", 6) == 0)
			is_whole = is_whole && link_entry(PACEMAKER_FOLDER FENCERS, file->d_name, STAND_IN);
	if (files)
		closedir(files);
	if (!is_whole || !link_files(PACEMAKER_FOLDER FENCERS, MACHINE FENCERS, NULL))
		return fail(why, why_size, FENCERS);
	return true;
}

/* ---- nodes ---- */

void furniture_log_path(uint32_t node, char path[NODE_PATH_MAX])
{
	node_private_path(node, LOGS "/pacemaker.log", path);
}

/* On its disk, which outlasts its crashes. */
static bool make_disk(uint32_t node, const struct disk_cib *cib)
{
	static const char *const folders[] = {STATE "/blackbox", STATE "/cib", STATE "/cores", STATE "/pengine",
					      LOGS};
	char path[NODE_PATH_MAX];

	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
		node_private_path(node, folders[i], path);
		if (!make_folders(path) || chmod(path, 0750) != 0)
			return false;
	}
	node_private_path(node, STATE "/cib/cib.xml", path);
	return write_new_file(path, cib->text, cib->size, 0600);
}

/* With another Pacemaker its files go before the machine's, and its libraries, too. */
static bool place_machine(char *why, size_t why_size)
{
	const char *other = pacemaker_root();
	char layers[PATH_SIZE + 64];

	if (!make_folders(MACHINE "/usr"))
		return fail(why, why_size, MACHINE);
	if (!other)
		return mount("/usr", MACHINE "/usr", NULL, MS_BIND | MS_REC, NULL) == 0 ||
		       fail(why, why_size, "/usr");
	snprintf(layers, sizeof layers, "lowerdir=%s/usr:/usr", other);
	return mount("votesim", MACHINE "/usr", "overlay", MS_RDONLY, layers) == 0 ||
	       fail(why, why_size, "%s/usr before this machine's", other);
}

/* What stand-ins are told from the start (agent/orders.c). */
static bool write_orders(const struct scenario_pacemaker *pacemaker)
{
	FILE *file = fopen(PACEMAKER_ORDERS, "we");
	char resource[256], action[64], seconds[32];
	bool is_whole;

	if (!file)
		return false;
	for (uint32_t i = 0; i < pacemaker->duration_count; i++)
		if (sscanf(pacemaker->durations[i], "%255s %63s %31s", resource, action, seconds) == 3)
			fprintf(file, "%s %s * %s -\n", resource, action, seconds);
	is_whole = !ferror(file);
	return fclose(file) == 0 && is_whole;
}

bool furniture_make(const struct scenario *scenario, const struct disk_cib *cib, const char *agents, char *why,
		    size_t why_size)
{
	if (!make_folders(PACEMAKER_FOLDER))
		return fail(why, why_size, PACEMAKER_FOLDER);
	if (!copy_stand_in(why, why_size))
		return false;
	if (!write_orders(scenario->pacemaker) ||
	    !write_accounts(PACEMAKER_FOLDER "/passwd", "/etc/passwd", "hacluster",
			    "hacluster:x:0:0::/var/lib/pacemaker:/usr/sbin/nologin\n") ||
	    !write_accounts(PACEMAKER_FOLDER "/group", "/etc/group", "haclient", "haclient:x:0:\n"))
		return fail(why, why_size, PACEMAKER_FOLDER);
	if (!place_machine(why, why_size))
		return false;
	node_files_add_private(STATE);
	node_files_add_private(LOGS);
	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (!make_disk(node, cib))
			return fail(why, why_size, STATE);
	return (cib->stands_in ? link_stand_ins(&cib->agents, why, why_size) : link_agents(agents, why, why_size)) &&
	       link_fencers(why, why_size);
}

static bool place_link(const char *from, const char *to, char *why, size_t why_size)
{
	return mount(from, to, NULL, MS_BIND | MS_REC, NULL) == 0 || fail(why, why_size, "%s", to);
}

bool furniture_place(char *why, size_t why_size)
{
	if (!make_folders("/run/resource-agents") || !make_folders("/run/crm"))
		return fail(why, why_size, "/run");
	keep_mark_generated("/run/resource-agents");
	keep_mark_generated("/run/crm");
	if (pacemaker_root() && !place_link(MACHINE "/usr", "/usr", why, why_size))
		return false;
	/* Last of all: programs are looked for below it. */
	return place_link(PACEMAKER_FOLDER "/passwd", "/etc/passwd", why, why_size) &&
	       place_link(PACEMAKER_FOLDER "/group", "/etc/group", why, why_size) &&
	       place_link(PACEMAKER_FOLDER AGENTS, AGENTS, why, why_size) &&
	       place_link(PACEMAKER_FOLDER FENCERS, FENCERS, why, why_size);
}
