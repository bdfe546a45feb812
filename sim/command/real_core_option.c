#include "sim/command/real_core_option.h"

#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/command/commands.h"
#include "sim/command/left_out.h"
#include "sim/report/words/core_words.h"
#include "sim/stage/core_choice.h"
#include "sim/stage/corosync_path.h"

static const struct backend_limits limits = {"--real-core", "only the built-in core can perform", core_obstacle};

/* What `make run` or the CI action has unpacked, if no corosync is installed. */
static bool find_unpacked(char path[PATH_MAX])
{
	static const char *const places[] = {"build/corosync", "../libexec/votesim/corosync"};
	char self[PATH_MAX];
	bool is_found = false;

	if (corosync_path_installed(path) || !realpath("/proc/self/exe", self))
		return false;
	for (size_t i = 0; !is_found && i < sizeof places / sizeof *places; i++) {
		char *directory = text_format("%.*s/%s", (int)(strrchr(self, '/') - self), self, places[i]);

		is_found = corosync_path_find(directory, path) == NULL;
		free(directory);
	}
	return is_found;
}

int real_core_option_parse(const char *given)
{
	char error[CORE_ERROR_MAX], unpacked[PATH_MAX];
	struct real_core_build *build = core_load(!given && find_unpacked(unpacked) ? unpacked : given, error);

	if (build) {
		core_choose_default(build, given);
		return 0;
	}
	fputs("votesim: --real-core: ", stderr);
	put_printable(stderr, error);
	fputc('\n', stderr);
	return EXIT_USAGE;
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
