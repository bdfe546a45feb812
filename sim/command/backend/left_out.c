#include "sim/command/backend/left_out.h"

#include "sim/base/ensure.h"
#include "sim/command/commands.h"

static bool is_named(const struct scenario *scenario, char *const *paths, int path_count)
{
	for (int i = 0; i < path_count; i++)
		if (strcmp(scenario->path, paths[i]) == 0)
			return true;
	return false;
}

static void print_obstacle(const struct backend_limits *limits, const struct scenario *scenario, struct position at,
			   const char *reason)
{
	print_escaped_line(stderr, "%s:%u:%u: not with %s: %s", scenario_path_at(scenario, at), at.line,
			   position_column(at), limits->option, reason);
}

/* All runs of a matrix have the same reason, which is printed once. */
static bool repeats_previous(const struct scenario *const *skipped, uint32_t count, const struct scenario *scenario)
{
	return count && strcmp(skipped[count - 1]->path, scenario->path) == 0 &&
	       skipped[count - 1]->at.line == scenario->at.line;
}

static bool has_run_of(const struct collection *collection, const char *path)
{
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (strcmp(collection->runs[i]->path, path) == 0)
			return true;
	return false;
}

/* Prints the reasons for files that the command line names. False: one of those files has no run left. */
static bool report_skipped(const struct backend_limits *limits, const struct collection *collection,
			   const struct scenario *const *skipped, uint32_t count, char *const *paths, int path_count)
{
	bool are_all_named = true, all_files_have_runs = true;

	for (uint32_t i = 0; i < count; i++) {
		struct position at;
		const char *reason = limits->find_obstacle(skipped[i], &at);

		if (!is_named(skipped[i], paths, path_count)) {
			are_all_named = false;
			continue;
		}
		all_files_have_runs = all_files_have_runs && has_run_of(collection, skipped[i]->path);
		if (!repeats_previous(skipped, i, skipped[i]))
			print_obstacle(limits, skipped[i], at, reason);
	}
	if (count && all_files_have_runs)
		fprintf(stderr, "votesim: skipped %u run%s that %s%s\n", count, count == 1 ? "" : "s",
			limits->which_runs, are_all_named ? "" : "; pass a file by name to see the reason");
	return all_files_have_runs;
}

int left_out_select(const struct backend_limits *limits, struct collection *collection, char *const *paths,
		    int path_count)
{
	uint32_t kept = 0, total = collection->run_count;
	const struct scenario **skipped = allocate(total + 1, sizeof(const struct scenario *));
	bool all_files_have_runs;

	for (uint32_t i = 0; i < total; i++) {
		struct position at;
		const char *obstacle = limits->find_obstacle(collection->runs[i], &at);

		if (!obstacle) {
			collection->runs[kept++] = collection->runs[i];
			continue;
		}
		skipped[i - kept] = collection->runs[i];
		collection_skip(collection, collection->runs[i], obstacle);
	}
	collection->run_count = kept;
	all_files_have_runs = collection->skips_are_known ||
			      report_skipped(limits, collection, skipped, total - kept, paths, path_count);
	free(skipped);
	return all_files_have_runs ? 0 : EXIT_USAGE;
}

int left_out_require(const struct backend_limits *limits, const struct scenario *scenario)
{
	struct position at;
	const char *reason = limits->find_obstacle(scenario, &at);

	if (!reason)
		return 0;
	print_obstacle(limits, scenario, at, reason);
	return EXIT_USAGE;
}
