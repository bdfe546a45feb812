#include "sim/programs/open_descriptors.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/machine/engine.h"
#include "sim/machine/living_thread.h"
#include "sim/machine/program_ops.h"

struct open_descriptor {
	uint64_t identity[3]; /* pid, number, and the inode of a socket or pipe; a file's inode may be reused */
	uint32_t generation;
	uint32_t first_count; /* of its process */
};

static int compare_identities(const void *one, const void *other)
{
	return memcmp(one, other, offsetof(struct open_descriptor, generation));
}

static bool has_several_threads(pid_t pid)
{
	struct stat tasks;
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	return stat(path, &tasks) == 0 && tasks.st_nlink > 3; /* it has two links, and one for each thread */
}

static void add_descriptors_of(struct open_descriptors *list, pid_t pid, uint32_t generation)
{
	const bool has_threads = has_several_threads(pid);
	char path[64];
	DIR *entries;

	(void)snprintf(path, sizeof path, "/proc/%d/fd", (int)living_thread_of(pid));
	entries = opendir(path);
	if (!entries)
		return;
	for (const struct dirent *entry; (entry = readdir(entries));) {
		struct stat file = {0};

		if (entry->d_name[0] == '.')
			continue;
		(void)fstatat(dirfd(entries), entry->d_name, &file, 0);
		list->all = doubled(list->all, list->count, sizeof *list->all);
		list->all[list->count++] =
			(struct open_descriptor){{(uint64_t)pid, strtoull(entry->d_name, NULL, 10),
						  S_ISSOCK(file.st_mode) || S_ISFIFO(file.st_mode) ? file.st_ino : 0},
						 .generation = generation};
		list->count_of_threads += has_threads && !S_ISSOCK(file.st_mode);
	}
	closedir(entries);
}

/* The descriptors of one process begin at `first`, and end the list. */
static void add_growth(struct open_descriptors *list, uint32_t first, const struct open_descriptors *old)
{
	uint32_t first_count = list->count - first;

	if (!first_count)
		return;
	for (uint32_t i = 0; i < old->count; i++)
		if (old->all[i].identity[0] == list->all[first].identity[0])
			first_count = old->all[i].first_count;
	for (uint32_t i = first; i < list->count; i++)
		list->all[i].first_count = first_count;
	list->growth += (int32_t)(list->count - first) - (int32_t)first_count;
}

void open_descriptors_update(struct open_descriptors *list, struct engine *engine, uint32_t program,
			     uint32_t generation)
{
	const struct open_descriptors old = *list;
	pid_t pids[PROGRAM_PROCESSES_MAX];

	*list = (struct open_descriptors){0};
	for (size_t i = engine->programs->list(engine, program, pids, PROGRAM_PROCESSES_MAX); i-- > 0;) {
		const uint32_t first = list->count;

		add_descriptors_of(list, pids[i], generation);
		add_growth(list, first, &old);
	}
	list->first_count = old.count ? old.first_count : list->count;
	for (uint32_t i = 0; i < list->count && old.count; i++) {
		const struct open_descriptor *known =
			bsearch(&list->all[i], old.all, old.count, sizeof *old.all, compare_identities);

		if (known)
			list->all[i].generation = known->generation;
	}
	if (list->count)
		qsort(list->all, list->count, sizeof *list->all, compare_identities);
	free(old.all);
}

uint32_t open_descriptors_generations(const struct open_descriptors *list, uint32_t limit)
{
	bool *is_counted = allocate(limit + 1, sizeof *is_counted);
	uint32_t count = 0;

	for (uint32_t i = 0; i < list->count; i++) {
		const uint32_t generation = list->all[i].generation;

		if (generation < limit && !is_counted[generation]) {
			is_counted[generation] = true;
			count++;
		}
	}
	free(is_counted);
	return count;
}
