#include "sim/programs/pacemaker/pacemaker_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/program_lookup.h"
#include "sim/base/text.h"
#include "sim/cib/pacemaker_install.h"
#include "sim/cib/what_if.h"
#include "sim/base/new_file.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/node/keep_files.h"
#include "sim/base/text_file.h"
#include "sim/machine/node/overlay_tree.h"

#define AGENTS "/usr/lib/ocf/resource.d" /* where Pacemaker looks for resource agents */
#define FENCE_AGENTS "/usr/sbin"         /* and for fence agents */
#define STATE "/var/lib/pacemaker"
#define LOGS "/var/log/pacemaker"
#define STUB_AGENT PACEMAKER_DIR "/agent"
#define HOST PACEMAKER_DIR "/machine" /* has the host's /usr, without votesim's mounts over it */
#define PATH_SIZE (PATH_MAX / 2)

/* ---- accounts ---- */

/* Copies the host's file, with `name` mapped to id 0: a user namespace may have no other id. */
static bool write_accounts(const char *path, const char *host_file, const char *name, const char *line)
{
	FILE *from = fopen(host_file, "re"), *to = fopen(path, "we");
	char text[4096];
	size_t length = strlen(name);
	bool ok;

	while (from && to && fgets(text, sizeof text, from))
		if (strncmp(text, name, length) != 0 || text[length] != ':')
			fputs(text, to);
	if (from)
		fclose(from);
	if (!to)
		return false;
	fputs(line, to);
	ok = !ferror(to);
	return fclose(to) == 0 && ok;
}

/* ---- agents ---- */

/* Looks in the build tree and the install tree, relative to the votesim executable. */
static char *read_stub_agent(size_t *size)
{
	static const char *const places[] = {"votesim-agent", "build/votesim-agent",
					     "../libexec/votesim/votesim-agent", NULL};
	char path[PATH_MAX];
	const char *error;

	return find_beside_executable(places, path) ? file_read_bytes(path, 64u << 20, true, size, &error) : NULL;
}

static bool copy_stub_agent(char *error, size_t error_size)
{
	size_t size;
	char *bytes = read_stub_agent(&size);
	bool ok = bytes && write_new_file(STUB_AGENT, bytes, size, 0755);

	if (!bytes)
		snprintf(error, error_size,
			 "votesim-agent not found: it must be next to votesim ('make all' builds it)");
	else if (!ok)
		fail_with_errno(error, error_size, STUB_AGENT);
	free(bytes);
	return ok;
}

static bool link_entry(const char *directory, const char *name, const char *target)
{
	char path[PATH_MAX];

	snprintf(path, sizeof path, "%s/%s", directory, name);
	return symlink(target, path) == 0 || errno == EEXIST;
}

/* Links each name of `from` in `directory`: to `target`, or to the file if NULL. Keeps existing links. */
static bool link_files(const char *directory, const char *from, const char *target)
{
	DIR *files = opendir(from);
	struct dirent *file;
	bool ok = files != NULL && tree_make_directories(directory, 0755);

	while (ok && (file = readdir(files))) {
		char path[PATH_MAX];

		if (strcmp(file->d_name, ".") == 0 || strcmp(file->d_name, "..") == 0)
			continue;
		snprintf(path, sizeof path, "%s/%s", from, file->d_name);
		/* Dot files are helpers, not agents. */
		ok = link_entry(directory, file->d_name, target && file->d_name[0] != '.' ? target : path);
	}
	if (files)
		closedir(files);
	return ok;
}

static bool is_directory(const char *path)
{
	struct stat found;

	return stat(path, &found) == 0 && S_ISDIR(found.st_mode);
}

/* Links each PROVIDER/TYPE twice: the real agent under PACEMAKER_REAL, the wrapper where Pacemaker looks. */
static bool link_providers(const char *from)
{
	DIR *providers = opendir(from);
	struct dirent *provider;
	bool ok = providers != NULL;

	while (ok && (provider = readdir(providers))) {
		char path[PATH_SIZE], directory[PATH_SIZE];

		snprintf(path, sizeof path, "%s/%s", from, provider->d_name);
		if (provider->d_name[0] == '.' || !is_directory(path))
			continue;
		snprintf(directory, sizeof directory, PACEMAKER_REAL "/%s", provider->d_name);
		ok = link_files(directory, path, NULL);
		snprintf(directory, sizeof directory, PACEMAKER_DIR AGENTS "/%s", provider->d_name);
		ok = ok && link_files(directory, path, STUB_AGENT);
	}
	if (providers)
		closedir(providers);
	return ok;
}

/* Installs exactly the agents that the CIB names. */
static bool link_stubs(const struct cib_agents *agents, char *error, size_t error_size)
{
	if (!tree_make_directories(PACEMAKER_DIR AGENTS, 0755) ||
	    cib_agents_install(agents, PACEMAKER_DIR, STUB_AGENT) != 0)
		return fail_with_errno(error, error_size, "cannot install the stub agents");
	return true;
}

static bool has_only_files(const char *directory)
{
	char path[PATH_MAX];
	DIR *entries = opendir(directory);
	const struct dirent *entry;
	bool has_file = false, has_provider = false;

	while (entries && (entry = readdir(entries))) {
		snprintf(path, sizeof path, "%s/%s", directory, entry->d_name);
		if (entry->d_name[0] != '.')
			*(is_directory(path) ? &has_provider : &has_file) = true;
	}
	if (entries)
		closedir(entries);
	return has_file && !has_provider;
}

/* The user's agents take precedence over the host's. */
static bool link_agents(const char *user_directory, char *error, size_t error_size)
{
	if (user_directory && has_only_files(user_directory))
		return fail_with(
			error, error_size,
			"agents: %s has no subdirectory: put the agent ocf:PROVIDER:TYPE in PROVIDER/TYPE there",
			user_directory);
	if (user_directory && !link_providers(user_directory))
		return fail_with_errno(error, error_size, "agents: %s", user_directory);
	return link_providers(HOST AGENTS) || fail_with_errno(error, error_size, AGENTS);
}

/* Real fence agents are never run, because they would power off real machines. */
static bool link_fence_agents(char *error, size_t error_size)
{
	DIR *files;
	struct dirent *file;
	bool ok = tree_make_directories(PACEMAKER_DIR FENCE_AGENTS, 0755) &&
		  link_entry(PACEMAKER_DIR FENCE_AGENTS, CIB_STUB_FENCE_AGENT, STUB_AGENT) &&
		  link_entry(PACEMAKER_DIR FENCE_AGENTS, STUB_AGENT_COMMAND, STUB_AGENT);

	files = ok ? opendir(FENCE_AGENTS) : NULL;
	while (files && (file = readdir(files)))
		if (strncmp(file->d_name, "fence_", 6) == 0)
			ok = ok && link_entry(PACEMAKER_DIR FENCE_AGENTS, file->d_name, STUB_AGENT);
	if (files)
		closedir(files);
	if (!ok || !link_files(PACEMAKER_DIR FENCE_AGENTS, HOST FENCE_AGENTS, NULL))
		return fail_with_errno(error, error_size, FENCE_AGENTS);
	return true;
}

/* ---- nodes ---- */

void pacemaker_log_path(uint32_t node, char path[NODE_PATH_MAX])
{
	node_private_path(node, LOGS "/pacemaker.log", path);
}

/* Creates Pacemaker's directories and CIB on the node's disk, which survives crashes. */
static bool make_disk(uint32_t node, const struct initial_cib *cib)
{
	static const char *const directories[] = {STATE "/blackbox", STATE "/cib", STATE "/cores", STATE "/pengine",
						  LOGS};
	char path[NODE_PATH_MAX];

	for (size_t i = 0; i < countof(directories); i++) {
		node_private_path(node, directories[i], path);
		if (!tree_make_directories(path, 0755) || chmod(path, 0750) != 0)
			return false;
	}
	node_private_path(node, STATE "/cib/cib.xml", path);
	return write_new_file(path, cib->text, cib->size, 0600);
}

/* With --pacemaker, that installation's /usr, including its libraries, is overlaid on the host's. */
static bool mount_host_usr(char *error, size_t error_size)
{
	const char *root = pacemaker_root();
	char layers[PATH_SIZE + 64];

	if (!tree_make_directories(HOST "/usr", 0755))
		return fail_with_errno(error, error_size, HOST);
	if (!root)
		return mount("/usr", HOST "/usr", NULL, MS_BIND | MS_REC, NULL) == 0 ||
		       fail_with_errno(error, error_size, "/usr");
	snprintf(layers, sizeof layers, "lowerdir=%s/usr:/usr", root);
	return mount("votesim", HOST "/usr", "overlay", MS_RDONLY, layers) == 0 ||
	       fail_with_errno(error, error_size, "cannot overlay %s/usr on the host's /usr", root);
}

/* Writes the scenario's durations as the initial overrides (agent/action_overrides.c). */
static bool write_overrides(const struct scenario_pacemaker *pacemaker)
{
	FILE *file = fopen(PACEMAKER_OVERRIDES, "we");
	char resource[256], action[64], seconds[32];
	bool ok;

	if (!file)
		return false;
	for (uint32_t i = 0; i < pacemaker->duration_count; i++)
		if (sscanf(pacemaker->durations[i], "%255s %63s %31s", resource, action, seconds) == 3)
			fprintf(file, "%s %s * %s -\n", resource, action, seconds);
	ok = !ferror(file);
	return fclose(file) == 0 && ok;
}

bool pacemaker_files_create(const struct scenario *scenario, const struct initial_cib *cib, const char *agents,
			    char *error, size_t error_size)
{
	if (!tree_make_directories(PACEMAKER_DIR, 0755))
		return fail_with_errno(error, error_size, PACEMAKER_DIR);
	if (!copy_stub_agent(error, error_size))
		return false;
	if (!write_overrides(scenario->pacemaker) ||
	    !write_accounts(PACEMAKER_DIR "/passwd", "/etc/passwd", "hacluster",
			    "hacluster:x:0:0::/var/lib/pacemaker:/usr/sbin/nologin\n") ||
	    !write_accounts(PACEMAKER_DIR "/group", "/etc/group", "haclient", "haclient:x:0:\n"))
		return fail_with_errno(error, error_size, PACEMAKER_DIR);
	if (!mount_host_usr(error, error_size))
		return false;
	node_files_add_private(STATE);
	node_files_add_private(LOGS);
	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (!make_disk(node, cib))
			return fail_with_errno(error, error_size, STATE);
	return (cib->uses_stubs ? link_stubs(&cib->agents, error, error_size)
				: link_agents(agents, error, error_size)) &&
	       link_fence_agents(error, error_size);
}

static bool bind_mount(const char *from, const char *to, char *error, size_t error_size)
{
	return mount(from, to, NULL, MS_BIND | MS_REC, NULL) == 0 || fail_with_errno(error, error_size, "%s", to);
}

bool pacemaker_files_mount(char *error, size_t error_size)
{
	if (!tree_make_directories("/run/resource-agents", 0755) || !tree_make_directories("/run/crm", 0755))
		return fail_with_errno(error, error_size, "/run");
	keep_mark_generated("/run/resource-agents");
	keep_mark_generated("/run/crm");
	if (pacemaker_root() && !bind_mount(HOST "/usr", "/usr", error, error_size))
		return false;
	/* /usr/sbin is mounted last, because programs are looked up there. */
	return bind_mount(PACEMAKER_DIR "/passwd", "/etc/passwd", error, error_size) &&
	       bind_mount(PACEMAKER_DIR "/group", "/etc/group", error, error_size) &&
	       bind_mount(PACEMAKER_DIR AGENTS, AGENTS, error, error_size) &&
	       bind_mount(PACEMAKER_DIR FENCE_AGENTS, FENCE_AGENTS, error, error_size);
}
