#include "sim/stage/core_choice.h"

#include <pthread.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/stage/corosync_path.h"

struct loaded_core {
	struct loaded_core *next;
	struct real_core_build *build;
	struct stat file;
};

static struct loaded_core *loaded;
static struct real_core_build *default_build, *other_build;
static const char *default_argument;

static bool is_unchanged(const struct stat *a, const struct stat *b)
{
	return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
	       a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static struct real_core_build *load_once(const char *path, char error[REAL_CORE_ERROR_MAX])
{
	struct loaded_core found = {.next = loaded};

	if (stat(path, &found.file) == 0)
		for (const struct loaded_core *core = loaded; core; core = core->next)
			if (is_unchanged(&core->file, &found.file))
				return core->build;
	found.build = real_core_open(path, error);
	if (found.build)
		loaded = memcpy(allocate(1, sizeof found), &found, sizeof found);
	return found.build;
}

struct real_core_build *core_load(const char *given, char error[CORE_ERROR_MAX])
{
	static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
	char path[PATH_MAX], reason[REAL_CORE_ERROR_MAX];
	const char *problem = given ? corosync_path_find(given, path) : NULL;
	struct real_core_build *build = NULL;

	if (!given && !corosync_path_installed(path)) {
		(void)snprintf(
			error, CORE_ERROR_MAX,
			"corosync is not installed: install it, or specify its executable or an unpacked package");
		return NULL;
	}
	if (!problem) {
		corosync_path_unwrap(path);
		input_files_add(path);
		pthread_mutex_lock(&lock);
		build = load_once(path, reason);
		pthread_mutex_unlock(&lock);
	}
	if (!build)
		(void)snprintf(error, CORE_ERROR_MAX, "%.*s: %s", PATH_MAX - 3, problem ? given : path,
			       problem ? problem : reason);
	return build;
}

void core_choose_default(struct real_core_build *build, const char *given)
{
	default_build = build;
	default_argument = given;
}

struct real_core_build *core_default(void)
{
	return default_build;
}

const char *core_default_argument(void)
{
	return default_argument;
}

void core_choose_other(struct real_core_build *build)
{
	other_build = build;
}

struct real_core_build *core_other(void)
{
	return other_build;
}

const char *core_obstacle(const struct real_core_build *build, const struct scenario *scenario, struct position *at)
{
	*at = scenario->at;
	if (scenario->quirks_off &
	    ~(1u << VQ_QUIRK_DISPATCH_OUTLIVES_FINALIZE)) /* that one is the client library's */
		return "'quirks' and 'profile' change only the built-in core: remove them, or run on that core";
	if (scenario->version == VQ_VERSION_NEXT && !real_core_has_extra_info(build))
		return "'corosync: 3.2.0' needs a build that has extra information: remove it, or run on the "
		       "built-in "
		       "core";
	if (scenario->node_count > VQ_PROCESSORS_MAX)
		return "corosync has at most 384 nodes: use fewer, or run on the built-in core";
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const enum verb verb = scenario->steps[i].verb;

		if (verb != VERB_INJECT && (!verb_is_of_extra_info(verb) || scenario->version == VQ_VERSION_NEXT))
			continue;
		*at = scenario->steps[i].at;
		if (verb != VERB_INJECT)
			return "extra information needs 'corosync: 3.2.0': add that to the cluster, or run on the "
			       "built-in core";
		return "'inject' tests the built-in core's own message format: remove this step, or run on that core";
	}
	return NULL;
}

const char *core_kind(const struct real_core_build *build)
{
	return build ? "real" : "built-in";
}

const char *core_version(const struct real_core_build *build)
{
	return build ? real_core_version(build) : "3.1.7";
}
