#include "sim/command/backend/real_core_option.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/program_lookup.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/backend/left_out.h"
#include "sim/conf/build_settings.h"
#include "sim/report/words/core_words.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/corosync_path.h"

static struct {
	struct real_core_build *build; /* NULL: its option was not given */
	const char *given;
} builds[CHANGED_BUILD + 1];

static const char *find_obstacle(const struct scenario *scenario, struct position *at)
{
	const char *obstacle = core_obstacle(builds[BASE_BUILD].build, scenario, at);

	return obstacle || !builds[CHANGED_BUILD].build ? obstacle
							: core_obstacle(builds[CHANGED_BUILD].build, scenario, at);
}

static const struct backend_limits limits = {"--real-core", "only the built-in core can perform", find_obstacle};

/* What `make run` or the CI action has unpacked, if no corosync is installed. */
static bool find_unpacked(char path[PATH_MAX])
{
	static const char *const places[] = {"build/corosync", "../libexec/votesim/corosync", NULL};
	char directory[PATH_MAX];

	return !corosync_path_installed(path) && find_beside_executable(places, directory) &&
	       corosync_path_find(directory, path) == NULL;
}

struct real_core_build *real_core_option_load(const char *given, char error[CORE_ERROR_MAX])
{
	char unpacked[PATH_MAX];

	return core_load(!given && find_unpacked(unpacked) ? unpacked : given, error);
}

static int load_build(enum compared_build which, const char *given)
{
	char error[CORE_ERROR_MAX];

	builds[which].given = given;
	builds[which].build = real_core_option_load(given, error);
	if (!builds[which].build) {
		fputs(which == BASE_BUILD ? "votesim: --real-core: " : "votesim: --against: ", stderr);
		put_printable(stderr, error);
		fputc('\n', stderr);
		return EXIT_USAGE;
	}
	real_core_allow_page_faults(builds[which].build);
	if (given)
		conf_expect_build_settings();
	return 0;
}

int real_core_option_parse(const char *given)
{
	const int status = load_build(BASE_BUILD, given);

	core_choose_default(builds[BASE_BUILD].build, given);
	return status;
}

int real_core_option_against(const char *given)
{
	if (!core_default())
		return usage_error(
			"--against requires --real-core or --real-core=PROGRAM, the build to compare with");
	return load_build(CHANGED_BUILD, given);
}

struct real_core_build *real_core_option_build(enum compared_build which)
{
	return builds[which].build;
}

void real_core_option_compare(enum compared_build which)
{
	core_choose_default(builds[which].build, builds[which].given);
	core_choose_other(builds[which == BASE_BUILD ? CHANGED_BUILD : BASE_BUILD].build);
}

bool real_core_option_has_extra_info(void)
{
	return builds[BASE_BUILD].build && real_core_has_extra_info(builds[BASE_BUILD].build) &&
	       (!builds[CHANGED_BUILD].build || real_core_has_extra_info(builds[CHANGED_BUILD].build));
}

static const char *unsupported_by(enum compared_build which)
{
	return builds[which].build ? real_core_unsupported(builds[which].build) : NULL;
}

/* Two builds that need the same end at the same places, and the rest of their comparison holds. */
int real_core_option_finish(int status)
{
	const char *base = unsupported_by(BASE_BUILD), *changed = unsupported_by(CHANGED_BUILD);
	const bool is_shared = status == EXIT_HELD && base && changed && strcmp(base, changed) == 0;

	if (!base && !changed)
		return status;
	(void)fflush(stdout);
	fputs("votesim: ", stderr);
	put_printable(stderr,
		      is_shared ? "warning" : real_core_path(builds[base ? BASE_BUILD : CHANGED_BUILD].build));
	fputs(": ", stderr);
	put_printable(stderr, base ? base : changed);
	fputs(is_shared ? ", which both builds use, so nothing after that call was compared: use --real\n"
			: ", which this build uses, so the results say nothing about it: use --real\n",
	      stderr);
	return is_shared ? status : EXIT_USAGE;
}

int real_core_option_exclude(void)
{
	if (!core_default())
		return 0;
	return usage_error("--real runs whole daemons, and --real-core only their votequorum: use one of them");
}

int real_core_option_select(struct collection *collection, char *const *paths, int path_count)
{
	return core_default() ? left_out_select(&limits, collection, paths, path_count) : 0;
}

int real_core_option_require(const struct scenario *scenario)
{
	return core_default() ? left_out_require(&limits, scenario) : 0;
}

void real_core_option_print(FILE *to)
{
	if (!core_default())
		return;
	fputs("Core: ", to);
	put_printable(to, core_description());
	fputs(".\n", to);
}
