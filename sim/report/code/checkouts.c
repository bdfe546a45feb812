/*
 * A tracefile does not say where its checkout begins, and a file name alone proves nothing: many directories have a
 * main.c. So whole directories are moved. Each file votes for the moves that lead to a copy of it, and the move with
 * the most votes is made: first to the working directory, then to the files that the sum already has.
 */
#include "sim/report/code/checkouts.h"

#include <sys/param.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/report/code/source_versions.h"

struct directory_move {
	char *from, *to; /* owned; each is empty or ends with a slash */
	uint32_t votes;
	size_t shared;              /* bytes of the paths that it keeps, summed over the files that it pairs */
	bool has_strong_evidence;   /* it pairs files with the same digest, or with more in common than a name */
	bool has_working_directory; /* one of its ends is or was that of votesim, and so the top of a checkout */
	bool has_differences;       /* it pairs files that are not the same */
};

struct path_mapping {
	const struct source_coverage *sum;
	const struct covered_file *files; /* of the input */
	char **paths;                     /* by file; NULL: it has not been placed yet */
	uint32_t count;
	struct texts move_keys; /* numbered like the moves */
	struct directory_move *moves;
};

static bool is_below(const char *path, const char *directory)
{
	return *directory ? strncmp(path, directory, strlen(directory)) == 0 : *path != '/';
}

/* The move from `path` to `target`, which share their last `shared` bytes. */
static struct directory_move *move_between(struct path_mapping *mapping, const char *path, const char *target,
					   size_t shared)
{
	const int from = (int)(strlen(path) - shared), to = (int)(strlen(target) - shared);
	char *key = text_format("%.*s\n%.*s", from, path, to, target);
	const uint32_t count = mapping->move_keys.count, number = texts_number(&mapping->move_keys, key, strlen(key));

	free(key);
	if (number == count) {
		mapping->moves = doubled(mapping->moves, count, sizeof *mapping->moves);
		mapping->moves[count] = (struct directory_move){.from = text_format("%.*s", from, path),
								.to = text_format("%.*s", to, target)};
	}
	mapping->moves[number].shared += shared;
	return &mapping->moves[number];
}

/* The length of the start of `directory` that is a Git checkout on this host; 0: none is. */
static size_t repository_length(const char *directory)
{
	for (size_t length = strlen(directory); length; length--) {
		char *marker = directory[length - 1] == '/' ? text_format("%.*s.git", (int)length, directory) : NULL;
		const bool exists = marker && access(marker, F_OK) == 0;

		free(marker);
		if (exists)
			return length;
	}
	return 0;
}

/* Do the files use both directories? If one contains the other, a file counts for the inner one. */
static bool spans_move(const struct covered_file *files, uint32_t count, const struct directory_move *move)
{
	const bool is_from_longer = strlen(move->from) > strlen(move->to);
	const char *inner = is_from_longer ? move->from : move->to, *outer = is_from_longer ? move->to : move->from;
	bool has_inner = false, has_outer = false;

	for (uint32_t i = 0; i < count; i++) {
		has_inner |= is_below(files[i].path, inner);
		has_outer |= is_below(files[i].path, outer) && !is_below(files[i].path, inner);
	}
	return has_inner && has_outer;
}

/* From /p/tests/ to /p/src/, while /p/lib/ shows that the checkout is /p/. */
static bool has_third_sibling(const struct source_coverage *sum, const struct directory_move *move)
{
	size_t parent = 0;

	for (size_t i = 0; move->from[i] && move->from[i] == move->to[i]; i++)
		parent = move->from[i] == '/' ? i + 1 : parent;
	for (uint32_t i = 0; parent > 1 && i < sum->file_count; i++)
		if (strncmp(sum->files[i].path, move->to, parent) == 0 && !is_below(sum->files[i].path, move->to))
			return true;
	return false;
}

static bool is_within_one_checkout(const struct path_mapping *mapping, const struct directory_move *move)
{
	const size_t length = move->has_differences ? repository_length(move->from) : 0;

	if (length && length == repository_length(move->to) && strncmp(move->from, move->to, length) == 0)
		return true;
	if (!move->has_strong_evidence && !move->has_working_directory && move->votes == 1 &&
	    has_third_sibling(mapping->sum, move))
		return true;
	return spans_move(mapping->files, mapping->count, move) ||
	       spans_move(mapping->sum->files, mapping->sum->file_count, move);
}

/* Among equals, the move that keeps more of each path wins. */
static int by_votes(const void *left, const void *right)
{
	const struct directory_move *one = left, *other = right;
	const int order = strcmp(one->from, other->from);

	if (one->votes != other->votes)
		return one->votes > other->votes ? -1 : 1;
	if (one->shared != other->shared)
		return one->shared > other->shared ? -1 : 1;
	return order ? order : strcmp(one->to, other->to);
}

/* An input can need several moves, such as one for its sources and one for its build directory. */
static void make_moves(struct path_mapping *mapping)
{
	if (mapping->moves)
		qsort(mapping->moves, mapping->move_keys.count, sizeof *mapping->moves, by_votes);
	for (uint32_t i = 0; i < mapping->move_keys.count; i++) {
		struct directory_move *move = &mapping->moves[i];
		bool is_made = move->votes && !is_within_one_checkout(mapping, move);

		for (uint32_t k = 0; is_made && k < mapping->count; k++) /* two directories must not become one */
			is_made = !mapping->paths[k] || !is_below(mapping->paths[k], move->to);
		for (uint32_t k = 0; is_made && k < mapping->count; k++)
			if (!mapping->paths[k] && is_below(mapping->files[k].path, move->from))
				mapping->paths[k] =
					text_format("%s%s", move->to, mapping->files[k].path + strlen(move->from));
		free(move->from);
		free(move->to);
	}
	free(mapping->moves);
	mapping->moves = NULL;
	texts_free(&mapping->move_keys);
}

static uint64_t digest_of(const struct covered_file *file)
{
	return file->digest ? file->digest : source_digest(file->path);
}

static void vote_for_local_copies(struct path_mapping *mapping, const struct covered_file *file, const char *here)
{
	const uint64_t digest = digest_of(file);

	for (const char *slash = strchr(file->path, '/'); slash; slash = strchr(slash + 1, '/')) {
		char *local = text_format("%s%s", here, slash);
		const uint64_t local_digest = strcmp(local, file->path) != 0 ? source_digest(local) : 0;

		if (local_digest) {
			struct directory_move *move = move_between(mapping, file->path, local, strlen(slash + 1));

			move->has_working_directory = true;
			move->votes += !digest || digest == local_digest;
			move->has_strong_evidence |= digest == local_digest || strchr(slash + 1, '/');
			move->has_differences |= digest && digest != local_digest;
		}
		free(local);
	}
}

/* The bytes of the whole components with which both paths end. */
static size_t shared_end(const char *one, const char *other)
{
	size_t shared = 0;

	for (size_t i = strlen(one), k = strlen(other), size = 1; i && k && one[--i] == other[--k]; size++)
		if ((!i || one[i - 1] == '/') && (!k || other[k - 1] == '/'))
			shared = size;
	return shared;
}

/* Two versions of a source share most functions. Files without telling functions need other evidence. */
static bool is_same_source(const struct covered_file *one, const struct covered_file *other, bool has_other_evidence)
{
	const uint32_t mains = covered_file_function(one, "main") && covered_file_function(other, "main");
	const uint32_t most = MAX(one->function_count, other->function_count) - mains;
	uint32_t common = 0;

	if (!one->function_count || !other->function_count || !most)
		return has_other_evidence;
	for (uint32_t i = 0; i < one->function_count; i++)
		common += covered_file_counterpart(other, &one->functions[i]) != NULL;
	return 2 * (common - mains) >= most;
}

static bool were_measured_in_one_directory(const struct covered_file *one, const struct covered_file *other)
{
	const size_t length = strlen(one->path) - one->relative_length;

	return one->relative_length && other->relative_length &&
	       length == strlen(other->path) - other->relative_length && strncmp(one->path, other->path, length) == 0;
}

static bool have_one_relative_path(const struct covered_file *one, const struct covered_file *other, size_t shared)
{
	return one->relative_length && one->relative_length == other->relative_length &&
	       one->relative_length <= shared;
}

static void vote_for_copies_in_sum(struct path_mapping *mapping, const struct covered_file *file)
{
	for (uint32_t i = 0; i < mapping->sum->file_count; i++) {
		const struct covered_file *other = &mapping->sum->files[i];
		const size_t shared = shared_end(file->path, other->path);
		struct directory_move *move;
		bool agree;

		if (!shared)
			continue;
		agree = source_versions_compare(file, other) == VERSIONS_AGREE;
		move = move_between(mapping, file->path, other->path, shared);
		if (agree || !were_measured_in_one_directory(file, other))
			move->votes += is_same_source(file, other,
						      agree || have_one_relative_path(file, other, shared) ||
							      shared > strlen(basename(file->path)));
		move->has_strong_evidence |= shared > strlen(basename(file->path)) ||
					     (digest_of(file) && digest_of(file) == digest_of(other));
		move->has_working_directory |= file->relative_length == shared || other->relative_length == shared;
		move->has_differences |= !agree;
	}
}

char **checkouts_map_paths(const struct source_coverage *sum, const struct source_coverage *input)
{
	const uint32_t count = source_coverage_all_files(input);
	struct path_mapping mapping = {sum, input->files, allocate(count, sizeof(char *)), .count = count};
	char *here = realpath(".", NULL);

	for (uint32_t i = 0; i < count; i++) {
		const char *path = input->files[i].path;

		if (texts_contain(&sum->paths, path, strlen(path)))
			mapping.paths[i] = text_copy(path);
		else if (here && here[1])
			vote_for_local_copies(&mapping, &input->files[i], here);
	}
	make_moves(&mapping);
	for (uint32_t i = 0; i < count; i++)
		if (!mapping.paths[i])
			vote_for_copies_in_sum(&mapping, &input->files[i]);
	make_moves(&mapping);
	for (uint32_t i = 0; i < count; i++)
		if (!mapping.paths[i])
			mapping.paths[i] = text_copy(input->files[i].path);
	free(here);
	return mapping.paths;
}
