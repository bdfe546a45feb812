#include "sim/command/coverage/code_sum.h"

#include "sim/base/ensure.h"
#include "sim/command/commands.h"
#include "sim/report/code/checkouts.h"
#include "sim/report/code/source_formats.h"
#include "sim/report/code/source_versions.h"

/* Kept until the end, because the versions of an excluded source do not matter. */
struct source_origin {
	const char *first, *other; /* the first input with this source, and the one that agrees least */
	enum version_match match;
};

/* The input with the most files shows best which directories belong to one checkout. */
static int by_file_count(const void *left, const void *right)
{
	const struct coverage_input *one = left, *other = right;
	const uint32_t own = source_coverage_all_files(&one->sources),
		       others = source_coverage_all_files(&other->sources);

	if (own != others)
		return own > others ? -1 : 1;
	return strcmp(one->path, other->path);
}

static void note_version(struct covered_file *sum, struct source_origin *origin, const struct covered_file *file,
			 const char *input)
{
	const enum version_match match = origin->first ? source_versions_compare(sum, file) : VERSIONS_AGREE;

	if (match > origin->match)
		*origin = (struct source_origin){origin->first, input, match};
	if (!origin->first || (origin->match == VERSIONS_AGREE && file->digest && !sum->digest))
		origin->first = input;
	if (!origin->other && !file->digest && !sum->digest && strcmp(sum->path, file->path) != 0)
		sum->digest = source_digest(file->path); /* the source at the new path may be another version */
}

static void add_input(struct source_coverage *sum, struct source_origin *origins, const struct coverage_input *input)
{
	char **paths = checkouts_map_paths(sum, &input->sources);
	const uint32_t number = source_coverage_add_input(sum, input->path);

	for (uint32_t i = 0; i < source_coverage_all_files(&input->sources); i++) {
		struct covered_file *file = source_coverage_file(sum, paths[i]);

		if (file) {
			note_version(file, &origins[file - sum->files], &input->sources.files[i], input->path);
			covered_file_merge(file, &input->sources.files[i], number);
		}
		free(paths[i]);
	}
	free(paths);
}

static int check_versions(struct source_coverage *sum, const struct source_origin *origins)
{
	for (uint32_t i = 0; i < sum->file_count; i++) {
		const char *path = sum->files[i].path, *name = source_coverage_name(sum, &sum->files[i]);
		const struct source_origin *origin = &origins[texts_number(&sum->paths, path, strlen(path))];

		if (origin->match == VERSIONS_DIFFER)
			return input_error("votesim: %s and %s are from different versions of %s: measure both with "
					   "the same sources",
					   origin->first, origin->other, name);
		if (origin->match == VERSIONS_UNCERTAIN)
			print_escaped_line(stderr,
					   "votesim: warning: %s and %s list different lines of %s: check that they "
					   "used the same sources and compiler flags",
					   origin->first, origin->other, name);
	}
	return 0;
}

int code_sum_add_up(struct code_coverage *sum, struct coverage_input *inputs, uint32_t count)
{
	struct source_origin *origins;
	size_t files = 0;
	int status;

	for (uint32_t i = 0; i < count; i++)
		files += source_coverage_all_files(&inputs[i].sources);
	origins = allocate(files, sizeof *origins);
	sum->sources.is_sum = true;
	qsort(inputs, count, sizeof *inputs, by_file_count);
	for (uint32_t i = 0; i < count; i++)
		add_input(&sum->sources, origins, &inputs[i]);
	code_coverage_exclude(sum);
	status = check_versions(&sum->sources, origins);
	if (status == 0)
		source_coverage_warn_of_mixed_builds(stderr, &sum->sources);
	free(origins);
	return status;
}
